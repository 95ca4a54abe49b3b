"""Warnings where a sheet's name, title or notes contradict the count: it says other signs, other seats."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.hand_spellings import in_figures
from tally.ballots.heading_words import HEADER_WITHIN, WRITE_IN, folded
from tally.ballots.notes.sign_keys import against_the_legend, keys_in
from tally.ballots.remarks import Pile
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark, fold
from tally.domain.message import Message, say
from tally.domain.numerals import as_stated
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.folder.seats_said import other_seats, out_of, to_elect
from tally.sheets.grid import Grid
from tally.sheets.table import Area

_COVER = ("应选", "实到", "发出", "收回")
_AGAINST = regex("不赞成|不同意|反对|([未不没]得|失|扣|差额|落选|否决|×)票|[划差]掉|[划画打][×叉]")
_A_BAND = regex("(不赞成|不同意|反对)票?")  # over the names
_OVER_THE_NAMES = 3  # rows
_BOTH = regex("党工?委(委员)?[、和与及 ]*纪工?委|两委")
_PRESENT = regex(
    r"(?:实到|(?<!应)(?:到会|出席|参加[选投][举票]的?))(?:名额|人数|代表|[党纪委员]{2,4})?[:：\s]*(\d{1,6})[名人]"
)
_LABEL = regex(r"(应选|差额|实到|发出|收回|过?半数|当选线)(名额|人数|代表|选?票|[张票]数|线)?[:：]?")
_AWAY = regex(r"应到(?:人数|代表|党员)?[:：\s]*(\d{1,6})[名人]\W[^\d]{0,10}(?:请假|缺席)[:：\s]*(\d{1,6})[名人]\W*$")
_MAJORITY = regex(r"(?:半数|当选线|当选票数)(?:票数?|线)?[为是即:：(（\s]*(\d{1,6})(?:票|\W|$)")
_SURPLUS = regex(r"差额(?:人数)?[:：\s]*(\d{1,3})[名人]")
_STANDING = regex(r"(?<![记长席])候选人(?:人数)?[共:：\s]*(\d{1,3})[名人]")
_ISSUED = regex(r"(?:发出|实发|发放|分发|下发)了?(?:选票)?[:：\s]*(\d{1,6})张")


def called_opposed(grid: Grid, name: str, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn where a sheet without any opposing mark speaks of votes against, and never of votes for (T878): in a vote
    between two, nothing else shows that those crossed out were ticked."""
    noughts = piles and "0" in grid.texts and not grid.told(lambda text: fold(text) in ("○", "×")).any()
    banded = noughts and any(map(_A_BAND.fullmatch, grid.words_within(_OVER_THE_NAMES)))
    called = noughts and _AGAINST.search(f"{name} {grid.sheet}".replace("差额", ""))
    unsaid = _none_opposed(piles) or banded or called
    words = [name, grid.sheet, *map(grid.texts.__getitem__, grid.texts.words)] if unsaid else []
    against = next((text for text in words if _AGAINST.search(text)), None)
    if against and not any(re.search("(?<!不)(赞成|同意)|(?<![未不没])得票", text) for text in words):
        found = say("写着“{text}”，表里的符号却都读作赞成", text=against.strip()[:30])
        found = found if _none_opposed(piles) else say("写着“{text}”，请核对表里的 1 和 0 哪个是赞成", **found.values)
        yield warning("T878", grid.place(), found, say("对照选票：录的是不赞成的，改成每个人都照选票录入符号"))


def _none_opposed(piles: Sequence[Pile]) -> bool:
    return bool(piles) and all(
        pile.batch.ballots and not (pile.batch.marks == int(Mark.OPPOSE)).any() for pile in piles
    )


def other_key(grid: Grid, name: str, election: Election) -> list[Problem]:
    """Warn where a note, or the `name` of the file or the sheet, says of a sign that it approves and it is not read so,
    or the other way round (T878)."""
    said = next(
        (part for note in keys_in(grid, name) for part in against_the_legend(note, election.method.legend)), None
    )
    remedy = say("对照选票：录入员是照这句话录的，把符号换成票上的再计票；不是的，删去这句话")
    return [] if said is None else [_otherwise(election, grid.place(), said, remedy)]


def other_key_aside(grid: Grid, election: Election) -> list[Problem]:
    """Do the same for a sheet without ballots, where the typists had signs of their own: one that explains the signs
    of the ballot may be of any vote."""
    return other_key(grid, "", election) if election.method.legend.typed else []


def other_figures(grid: Grid, election: Election) -> Iterator[Problem]:
    """Warn where a note on a first vote's sheet has other seats, more candidates, people or ballots than the count, or
    another majority (T878)."""
    if election.previous or election.preliminary:
        return
    titles = stating(grid, "选设到席发参半差额")
    for said in _against_the_ballot(titles, f"{grid.file} {grid.sheet}", election.contests):
        yield _otherwise(election, grid.place(), said, say("对照选举办法，核对应选名额和候选人"))
    if not election.title and len(election.contests) == 1:
        for said in filter(_BOTH.search, grid.words_within(2)):
            remedy = say("两种选票并排的，在表头上面加一行，各在第一名候选人上面写“党委委员”“纪委委员”；不是的，不用改")
            yield _otherwise(election, grid.place(), said.strip()[:30], remedy)
    for said in _against_the_hall(titles, election):
        yield _otherwise(election, grid.place(), said, LOOK_FOR_THE_MISSING)


def stating(grid: Grid, letters: str) -> list[str]:
    """Return a sheet's texts with some of the `letters`, written one way; of a label also the figure beside it."""
    words = [text for code in grid.texts.words if not set(text := grid.texts[code]).isdisjoint(letters)]
    texts = [*words, *grid.margins]
    for label in filter(_LABEL.fullmatch, words):
        for column, row in np.argwhere(grid.codes == grid.texts.index(label))[:1].tolist():
            figure, more = (grid.text(row, column + step).strip() for step in (1, 2))
            texts += [label + figure] if figure.isdecimal() and (more == figure or not more.isdecimal()) else []
    return [as_stated(text) for text in texts if len(text) > 2]


def _against_the_ballot(titles: Sequence[str], sheet: str, contests: Sequence[Contest]) -> Iterator[str]:
    seats, standing = {one.seats for one in contests}, {len(one.candidates) for one in contests}
    yield from (words for words, number in to_elect(titles) if number not in seats)
    for number in sorted(standing):
        theirs = (one.seats for one in contests if len(one.candidates) == number)
        yield from filter(None, [other_seats(out_of((sheet, *titles), number), theirs)])
    if not any(one.withdrawn for one in contests):
        surplus = {len(one.candidates) - one.seats for one in contests}
        for pattern, numbers in ((_SURPLUS, surplus), (_STANDING, standing)):
            stated = [(said[0], int(said[1])) for text in titles for said in pattern.finditer(text)]
            yield from filter(None, [other_seats(stated, {*numbers, sum(numbers)})])


def _against_the_hall(titles: Sequence[str], election: Election) -> Iterator[str]:
    present = election.attendance.present or 0
    issued = [contest.issued or present for contest in election.contests]
    for text in titles if present or max(issued) else ():
        yield from (said[0] for said in _PRESENT.finditer(text) if 0 < present < int(said[1]))
        yield from (said[0] for said in _ISSUED.finditer(text) if 0 < max(issued) < int(said[1]) != sum(issued))
        away = None if _PRESENT.search(text) else _AWAY.search(text)
        if away and 0 < present < int(away[1]) - int(away[2]):
            yield away[0]
        halves = {number // 2 + more for number in (present, *issued) for more in (0, 1)}
        halves |= {(election.attendance.entitled or 0) // 2 + more for more in (0, 1)}
        yield from (said[0] for said in _MAJORITY.finditer(text) if int(said[1]) not in halves)


def other_cover(cover: Grid, election: Election) -> Iterator[Problem]:
    """Warn where the cover of an entry workbook has other signs, more ballots collected than the count is to have, or
    other seats than a first vote; where nobody has stated those issued, also of more ballots or people (T878)."""
    for row in cover.rows_with(("赞成", "弃权").__contains__, HEADER_WITHIN, digits=False):
        answer, signs = cover.text(row, 0), cover.text(row, 1)
        keys = (f"{sign}为{answer}" for sign in re.findall("空白|留空|[○√×]", signs))
        if any(any(against_the_legend(key, election.method.legend)) for key in keys):
            yield _otherwise(election, cover.place(row, 1), f"{answer} {signs}", say("对照选票上的说明，核对 legend"))
    trial = not election.title
    for contest in election.contests:
        unstated = trial or not (contest.issued or contest.collected or election.previous or election.preliminary)
        most = {"收回": election.ballots_due(contest), "实到": election.attendance.entitled if unstated else 0}
        most["发出"] = 0 if not trial and (contest.issued or contest.collected) else most["收回"]
        for label, number, where in on_cover(cover, contest, election, _COVER):
            if number > (most.get(label) or number):
                yield _otherwise(election, where, f"{label}{number}", LOOK_FOR_THE_MISSING)
            elif label == "应选" and not (election.previous or election.preliminary) and number != contest.seats:
                yield _otherwise(election, where, f"{label}{number}", say("对照选举办法，核对应选名额"))


def on_cover(
    cover: Grid, contest: Contest, election: Election, wanted: Sequence[str]
) -> Iterator[tuple[str, int, str]]:
    """Yield a contest's figures with label and place: below the label in its row; 实到 also beside the label."""
    for head in cover.rows_with(wanted.__contains__, HEADER_WITHIN, digits=False):
        labels = cover.row_texts(head)
        below = range(head + 1, head + 1 + len(election.contests))
        for column in (labels.index(label) for label in wanted if label in labels):
            cells = [(row, column) for row in below if cover.text(row, 0) == contest.office]
            cells += [(head, column + 1)] if labels[column] == "实到" and contest is election.contests[0] else []
            for cell in cells:
                if said := re.fullmatch(r"(\d{1,9})[张名人票]?", in_figures(cover.text(*cell).strip())):
                    yield labels[column], int(said[1]), cover.place(*cell)


def _otherwise(election: Election, where: str, said: str, remedy: Message) -> Problem:
    if not election.title:  # a trial count has no election.toml to speak of
        return warning("T878", where, say("表里写着“{text}”，试算却不是这样算的", text=said), remedy)
    return warning("T878", where, say("表里写着“{text}”，按 election.toml 却不是这样读的", text=said), remedy)


def cut_off(grid: Grid, area: Area) -> list[Problem]:
    """Warn where the area named of a sheet ends just before a filled column that belongs to its ballots (T879)."""
    for row in range(area.first_row, min(area.first_row + HEADER_WITHIN, area.last_row, grid.rows)):
        for column in range(area.last_column + 1, grid.columns):
            heading = folded(grid.text(row, column))
            if ballot_column(heading) in (None, "number") and not heading.startswith(WRITE_IN):
                break
            if ballot_column(heading) != "remark" and grid.codes[column, row + 1 : area.last_row + 1].any():
                found = say("“{heading}”一列填有内容，却在写明的范围以外，没有读入", heading=heading[:20])
                return [warning("T879", grid.place(row, column), found, say("是这些选票的，把范围扩大到这一列"))]
    return []


def headless(grid: Grid, election: Election) -> Iterator[Problem]:
    """Warn of a sheet that begins with marks, or with the names chosen on one ballot after another, and has no
    headings: somebody went on typing there (T879)."""
    legend = election.method.legend
    names = {who.name for contest in election.contests for who in contest.candidates}
    for row in grid.rows_with(str.strip, HEADER_WITHIN)[:1]:
        texts = [text.strip() for text in grid.row_texts(row) if text.strip()]
        signs = sum(fold(text) in legend.meanings or fold(text) == "√" for text in texts)
        coded = len(texts) > 3 and {*texts[1:]} <= {"0", "1"} and "1" in texts[1:]
        corrects = signs and texts[0].isdecimal() and not names.isdisjoint(texts)  # 34 何秋分 ○
        if (
            signs > 1
            or coded
            or corrects
            or (not re.search("说明|示例", grid.sheet) and _marks_alone(grid, row))
            or _chosen_in_cells(grid, row, names)
        ):
            found = say("这张工作表像是选票，却没有表头，没有读入")
            if any("赞成的" in text for text in texts):
                found = say("这张工作表像是选票，却没有“票号”一列，没有读入")
            yield warning("T879", grid.place(row), found, say("是选票的，接到录入表的末尾"))


def _marks_alone(grid: Grid, top: int) -> bool:
    """Whether several of the first rows, under whatever words, hold nothing but a number and both kinds of marks."""
    rows = (fold("".join(grid.row_texts(row))[:200]) for row in range(top, min(top + 9, grid.rows)))
    return sum(re.fullmatch(r"(?=.*[○√])(?=.*×)[\d-]*[○√×]+", row) is not None for row in rows) > 2


def _chosen_in_cells(grid: Grid, top: int, names: set[str]) -> bool:
    """Whether the first rows, but for a title, are each one cell with nothing but several candidates, or with one
    who comes again and again."""
    rows = ([text for text in grid.row_texts(row) if text.strip()] for row in range(top + 1, min(top + 9, grid.rows)))
    lists = [
        re.findall(r"\w+", texts[-1]) if not "".join(texts[:-1]).strip("0123456789") else [] for texts in rows if texts
    ]
    again = "得票" not in grid.sheet and any(lists.count([name]) > 2 for name in names)
    return again or (len(lists) > 1 and all(len(some) > 1 and names.issuperset(some) for some in lists[:3]))
