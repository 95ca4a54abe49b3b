"""What else a list of candidates says (名单里另外写着的), for whoever proves a margin or counts with it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import chain, filterfalse

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.notes.other_occasion import of_another_congress
from tally.ballots.notes.unused import KEPT, Unused, as_notes, both_ends, discreet, quoted_line, texts_of
from tally.ballots.rulings.rulings_file import holds_rulings
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.weighty_words import UNDOES, weight
from tally.domain.election import Election
from tally.domain.kinds import Stage
from tally.domain.problem import Problem, Problems
from tally.domain.regex import regex
from tally.folder.further_sheets import PRIVATE
from tally.folder.set_apart import set_apart, sheets_passed_over
from tally.names.brackets import describes
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import NO_MORE
from tally.sheets.grid import Grid
from tally.sheets.workbook import open_workbook

_SHEETS = 12  # that are looked at
# Other columns that single somebody out tell of health, kin or a reprimand. 备注 itself is read.
_OF_REMARKS = regex("|其[他它]|附?注|提示|备注.{1,2}|(调整|变[动更]|更正|最新|提名|参选)?(情况)?(说明)?|.{0,4}意见")
_A_TITLE = regex(
    "(?s)(?!.*(初步|考察|草案|讨论稿|推荐|[候替递]补|备选|[镇乡]长|主席|两委|上一?届|现任|[监计]票)).*名单"
)  # of the list itself, and not of one that came before it
_A_TERM, _A_TOWN = (
    regex("第[一二三四五六七八九十]{1,3}届"),
    regex(r"[^\W\d乡全我本届年的]{2}(?:[镇乡]|街道)(?=[党纪]工?委)"),
)
_A_YEAR = regex(r"(20\d\d)年")
_STANDS = regex(
    "(拟任)?(副?书记|纪委书记|委员|(正式|新?提名|推荐|(候选人)?预备)?(候选人|人选))|.*([差等]额|[留连]任|新进)"
)
_A_RESULT = regex(r"\d{1,3}票?|[当落]选")
_OF_A_ROLE = regex("候选人|人选|拟任|工作人员")
_ON_EVERY_LIST = regex(
    r"\W*(按?姓氏笔[画划]\w{0,3}|(填[报表写]|制表|审核|联系|报送|负责)?(人|单位|日期|时间|电话)"
    r"(\W?盖章\W?)?[:：][^\s，。；]{0,24}|[-\d年月日]{8,11})\W*"
)


def beside_lists(election: Election, sheets: Container[str]) -> Iterator[Unused]:
    """Yield the remarks on candidates, and the lines of the lists' own `sheets` (places) that not every list has.
    Other sheets of their workbooks may tell of kin or health."""
    yield from remarks_on_candidates(election, election.remarks)
    yield from headings_of_few(election)
    for one in beside_candidates(election):
        if one.tabs:
            yield one
        elif one.place in sheets and (texts := tuple(text for text in one.texts if not _is_on_every_list(text))):
            yield replace(one, texts=texts, count=len(texts))


def _is_on_every_list(line: str) -> bool:
    words = line.replace("： ", "：").split()
    return bool(NO_MORE.fullmatch("".join(words))) or all(map(_ON_EVERY_LIST.fullmatch, words))


def beside_candidates(election: Election) -> Iterator[Unused]:
    """Yield the lines round the candidate lists, but for their titles, and what their workbooks say of ballots."""
    own = own_names(election)
    people = [who.key for contest in election.contests for who in contest.candidates]
    told = " ".join(str(one.found.values.get("remark")) for one in election.remarks if one.code == "T279")
    listed = {"姓名", "name", *map(name_key, own)}
    yield from headings_of_few(election)
    for file, sheets in sheets_passed_over(election).items():
        yield Unused(file, tuple(quoted_line([discreet(sheet)]) for sheet in sheets), len(sheets), tabs=True)
    for name in dict.fromkeys(file.path for file in election.inputs if file.role == "candidates"):
        with suppress(Problems):  # a list in a text
            book = open_workbook(election.folder / name, name)
            for grid in map(book.grid, filterfalse(PRIVATE.search, book.sheet_names[:_SHEETS])):
                rows = [texts_of(grid, grid.codes[:, row]) for row in both_ends(np.arange(grid.rows))]
                apart = [
                    texts for texts in rows if listed.isdisjoint(map(name_key, texts)) or _is_of_seats(texts, election)
                ]
                notes = (texts for texts in apart if 0 < len(texts) <= 2 and not _is_its_title(texts[-1], election))
                lines = (quoted_line(texts) for texts in notes if not is_likely_name(texts[-1]))  # of another vote
                undoing = (line for line in _undoing(texts for texts in apart if texts[2:]) if "票" in line)
                boxes = () if len(apart) < len(rows) else _undoing([[*grid.shapes.values()]])  # on the list: T808
                if NUMBER_HEADING not in grid.texts:
                    yield from (
                        as_notes(grid, (*undoing, *lines, *_singled_out(grid, people, told), *boxes), own)
                        if grid.visible
                        else ()
                    )
                elif rows[1:] and not holds_rulings(grid.sheet) and not any(map("".join(chain(*rows)).count, people)):
                    heads = next((texts for texts in rows if NUMBER_HEADING in texts), [NUMBER_HEADING])
                    yield from as_notes(grid, (quoted_line(heads), *_undoing(rows)), own)  # the rest may be of people


def _is_its_title(text: str, election: Election) -> bool:
    old = any(int(year) < election.date.year - 1 for year in _A_YEAR.findall(text))
    own = " ".join((election.title, election.unit, election.term, *(one.office for one in election.contests)))
    own += " 预选" * (election.stage is not Stage.FORMAL)
    occasions = (*_A_TERM.findall(text), *_A_TOWN.findall(text), *re.findall("预选(?!产生)|出席.{1,12}代表", text))
    other = old or of_another_congress(text, election) or any(words not in own for words in occasions)
    return bool(_A_TITLE.fullmatch(text)) and not other


def _is_of_seats(texts: Sequence[str], election: Election) -> bool:
    """Whether a row gives an office another number than its seats and its candidates: 党委委员 6."""
    return any(
        texts[0] == one.office and texts[1] not in (str(one.seats), str(len(one.candidates)))
        for one in (election.contests if len(texts) == 2 and texts[1].isdecimal() else ())
    )


def headings_of_few(election: Election) -> Iterator[Unused]:
    """Yield the headings that set few candidates apart, where no warning does. Who is meant stays off the screen."""
    told = {name_key(str(one.found.values.get("name"))) for one in election.remarks if one.code == "T279"}
    for one in set_apart(election):
        if not (one.gone or told.issuperset(one.names)):
            yield Unused(one.place, (quoted_line([one.words]),), 1)


def _singled_out(grid: Grid, people: Sequence[str], told: str) -> Iterator[str]:
    """Yield what a further column of remarks says of just one or two candidates, unless it was `told`."""
    named = grid.told(lambda text: name_key(text) in people)[grid.codes[:KEPT, :KEPT]]
    if not named.any():
        return
    names = int(named.sum(axis=1).argmax())
    rows = np.flatnonzero(named[names]).tolist()
    for column in range(len(named)):
        heading = next((text for row in range(rows[0])[::-1] if (text := grid.text(row, column).strip())), "")
        cells = [(grid.text(row, names), text) for row in rows if (text := grid.text(row, column).strip())]
        if len(cells) <= min(2, len(rows) // 3) and _OF_REMARKS.fullmatch(heading):
            words = (cell for cell in cells if not (cell[1].isascii() or describes(cell[1]) or cell[1] in told))
            yield from (quoted_line([name, heading, text]) for name, text in words)


def _undoing(rows: Iterable[Sequence[str]]) -> Iterator[str]:
    return (quoted_line([text]) for texts in rows for text in texts if weight(text) == UNDOES)


def remarks_on_candidates(election: Election, said: Iterable[Problem]) -> Iterator[Unused]:
    """Yield the 备注 of candidates that more than describe them, but for those of which something was `said`."""
    told = {one.found.values.get("name") for one in said if one.code == "T279"}
    for contest in election.contests:
        times = Counter(who.remark for who in contest.candidates)
        rare = [who for who in contest.candidates if 2 * times[who.remark] <= times.total() and who.name not in told]
        called = any(text.endswith("候选人") and 2 * often > times.total() for text, often in times.items())
        others = [who for who in rare if not _STANDS.match(who.remark.replace(contest.office[:2], "", 1))]
        roles = [who for who in others if called or _OF_A_ROLE.search(who.remark)]
        counted = [who.name for who in contest.candidates if _A_RESULT.fullmatch(who.remark) and who.name not in told]
        odd = {*counted, *(who.name for who in rare if who in roles or not describes(who.remark, (who,)))}
        if texts := tuple(quoted_line([who.name, who.remark or "—"]) for who in contest.candidates if who.name in odd):
            yield Unused(f"{contest.office}候选人", texts, len(texts), REMARK_HEADING, first=True)
