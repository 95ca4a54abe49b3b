"""Where a sheet has something for each candidate that people worked out by hand (手工数的得票).

It stands beside the names, under them, behind each in a text, or is a list of the elected. A figure next to a name is
taken for votes unless its heading says otherwise: people have no end of words for counting again, and few for ages.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.by_hand.respelt import respelt
from tally.ballots.foot import CHECK_OF_TOTALS, is_called_total
from tally.ballots.hand_spellings import (
    UNSAID,
    bare_key,
    by_surnames,
    called_elected,
    counted_again,
    in_figures,
    listed_as_elected,
    of_another_contest,
    rows_of_the_elected,
    stroke_by_stroke,
    without_names,
)
from tally.ballots.headings import COVER, folded
from tally.ballots.layouts.layout import kind_of, stands
from tally.ballots.layouts.tally_blocks import IN_STROKES
from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_result, is_total
from tally.sheets.grid import Grid

WITHHELD = ("oppose", "abstain", "unclear")
_LINES = 100
_MOST_WORDS = 5_000  # distinct texts of a sheet that people look through themselves
_NAME, _HEADING, _SENTENCE = 20, 60, 400  # characters
_FIGURE = regex(r"\d{1,9}(\.\d+)?[票%]?")
_WHOLE = regex(r"\d{1,9}票?")
_TEAM = regex(
    r"(?!.*[合总小共]计).{1,8}(组|箱|团|点|支部|村|社区)(得票数?|赞成票?)?|(第|组|票?箱)?[\d一二三四五六七八九十]{1,2}[号摞]?"
)
_SO_FAR = regex(r"前\d|累计|[截唱][至到]|全部")
# Between a name and its votes.
_GOT = "(?:同志|[(（][男女][)）])?[(（:：]?(?:[共获]?得(?:票数?|赞成票?)?|赞成票?)?[:：]?[(（_＿…]{0,8}"
_CALLED = r"((?<=[:：])\d{1,4}(?![\d岁年月号.:：-])|\d{1,9}(?=票))"
_BARE = r"(\d{2,3})(?![\d岁年月号室房张人名.:：-])"
_SUMS_UP = regex(
    r"\D[:：]\s*\d|[合总小共]计|得票|票数|率|名次|排名|\d票|[当落]选|唱票(?![人员])|复核[:：]\D+\d|[(（]\d\d+[)）]"
)
Found = tuple[Cell, list[str]]
VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
RANKS = ("名次", "排名", "排序")
_ABOVE = 3  # rows over the headings
_ABREAST = 8  # cells next to a name
_SIGNED = regex(r"[-+]?\d{1,6}票?")
_NO_VOTES = regex(
    "[龄岁号码年月日率比%％序排座桌室房楼层页差元费额]|地点|电话|手机|时间|笔画|[名届]次|[得评总]分|分数|人数|半数"
    "|[领需未]|实到|收回|有效"
    "|不赞成|不同意|反对|弃权|无效|×|另选|其中|[组类性]别|小组$|代表团$|选区|推荐|预选|测评"
)
_OTHER_LISTS = regex(
    "名册|(代表|候选人|人员)名单|主席[团台]|签到|简[历介]|座[位次]|分工|住宿|通讯|推荐|(?<!经)预选|测评|考[察核]|上一?[届次]"
    "|酝酿|[联政]审|征求意见|代表构成"
)
_STRANGERS = 8  # so many may be written in, or sign


def may_sum_up(grid: Grid) -> bool:
    """Whether a sheet of ballots has any of the words with which people sum it up."""
    words = grid.texts.words
    if len(words) > _MOST_WORDS or not grid.rows:
        return False
    ends = (*range(grid.rows)[:_ABOVE], *range(grid.rows)[-_ABREAST:])
    last = (*(grid.text(row, 0) for row in ends), *grid.row_texts(0)[-_ABREAST:])
    if grid.text(grid.rows - 1, 1).isdecimal() and is_likely_name(grid.text(grid.rows - 1, 0)):
        return True
    texts = [grid.texts[code] for code in words]
    labels = (*last, *(text for text in texts if len(text) < _NAME and not kind_of(text)))  # 赞成 may be a mark
    return bool(_SUMS_UP.search(" ".join(texts))) or any(called_sums(label) or _follows(label) for label in labels)


def called_sums(label: str) -> bool:
    """Whether a label heads totals: whatever makes the reader leave a row out must have it compared."""
    return not label.isdecimal() and (kind_of(label) == "approve" or is_called_total(label))


def _follows(label: str) -> bool:
    return is_result(label) or CHECK_OF_TOTALS.fullmatch(label) is not None


@frozen
class Noted:
    """What stands for each candidate, in the ballot's order, under the heading in a cell."""

    grid: Grid
    cell: Cell
    texts: Sequence[str]

    @property
    def heading(self) -> str:
        """The heading as it is compared."""
        return folded(self.grid.text(*self.cell))

    @property
    def kind(self) -> str:
        """The answer that the heading names, if any; 票数 is that of the strokes before it."""
        before = self.grid.text(self.cell[0], self.cell[1] - 1) if self.cell[1] and self.heading in VOTES else ""
        if self.heading == "×" and "person" in map(kind_of, self.grid.row_texts(self.cell[0])):  # no ballot's
            return "oppose"
        return kind_of(
            before if IN_STROKES.search(before) else re.sub("票?数?([合总小共统累]计|总数|汇总)$", "", self.heading)
        )

    @property
    def place(self) -> str:
        """Where the heading stands."""
        return self.grid.place(*self.cell)

    @property
    def figures(self) -> list[int]:
        """The whole numbers, none unless all are such."""
        return [int(text.removesuffix("票")) for text in self.texts] if all(map(_WHOLE.fullmatch, self.texts)) else []

    @property
    def votes(self) -> dict[int, int]:
        """The whole numbers by candidate, also where only some have one, or one that is to be taken away."""
        said = {at: text.removesuffix("票") for at, text in enumerate(self.texts) if text != UNSAID}
        return {at: int(text) for at, text in said.items()} if all(map(_SIGNED.fullmatch, said.values())) else {}


def noted_for_each(grid: Grid, contest: Contest) -> Iterator[Noted]:
    """Yield each heading under which a sheet has something for every candidate."""
    return (Noted(grid, *found) for found in _found(grid, contest))


def teams_together(noted: Sequence[Noted]) -> Iterator[Noted]:
    """Yield the sums of what seem to be teams' figures: columns headed by a team each, or lists under one heading,
    be it in several sheets. The greatest of these may be their sum already."""
    alike: dict[str, list[Noted]] = defaultdict(list)
    for one in (one for one in noted if one.figures and not (one.heading in VOTES and one.kind in WITHHELD)):
        alike["" if _TEAM.fullmatch(re.sub("[合小共]计$", "", one.heading)) else f" {one.heading}"].append(one)
        if not (one.kind or _are_votes(one.heading) or _SO_FAR.search(one.heading)) and may_be_votes(
            one.grid, one.heading
        ):
            alike[one.grid.place()].append(one)  # teams are called after anything: people, quarters, 票号
    for teams in alike.values():
        for some in (teams, sorted(teams, key=lambda one: sum(one.figures))[:-1]):
            if len(some) > 1:
                sums = map(sum, zip(*(one.figures for one in some), strict=True))
                yield replace(some[0], texts=[f"{votes}票" for votes in sums])


def _found(grid: Grid, contest: Contest) -> Iterator[Found]:
    if len(grid.texts.words) <= _MOST_WORDS:
        grid = respelt(grid, contest)
        words = [grid.texts[code][:_SENTENCE] for code in grid.texts.words]
        together = "|".join("".join(text.split()) for text in words)
        titles = f"{grid.sheet} {grid.text(0, 0)[:_LINES]}", title_of(grid)
        yield from listed_as_elected(titles, contest, [*words, *rows_of_the_elected(grid, words)])
        yield from (*called_elected(grid.sheet, contest, words), *_behind_names(grid, contest, together))
        keys = {*map(name_key, words)}
        named = [who.key in together or who.key in keys for who in contest.candidates]
        if all(named):
            yield from _beside_names(grid, contest)
            yield from _under_names(grid, contest)
            yield from (*stroke_by_stroke(grid, contest), *counted_again(grid, contest))
        # One or two who stand for both offices, in the other one's list.
        guests = 0 < sum(named) <= 2 and sum(map(is_likely_name, keys)) > 3 * sum(named)
        if all(named) or grid.sheet == COVER or not (guests or of_another_contest([grid.sheet, *words], contest)):
            yield from _next_to_names(grid, contest) if any(named) else without_names(grid, contest, VOTES)
            yield from by_surnames(grid, contest, together)


def _beside_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the columns beside a list of the candidates; where it stands once for each team, those of every list."""
    rows, lists = _at_the_ends(grid.rows), list[tuple[int, ...]]()
    for column in _at_the_ends(grid.columns):
        texts = [grid.text(row, column) for row in rows]
        keys = [bare_key(text[:_NAME]) for text in texts]
        if listed := _lists_among(keys, contest):
            lists = listed
            before = [*map(folded, grid.row_texts(head := max(rows[min(lists[0])] - 1, 0))[:column])] or [""]
            # Ranks stand before the names; votes too, unless they are those of a list further left.
            bare = column == 1 and min(lists[0]) == 0 and before[-1].isdecimal() and int(before[-1][:9]) > len(keys)
            if bare or before[-1] in RANKS or (_are_votes(before[-1]) and "person" not in map(kind_of, before)):
                yield (head, column - 1), [grid.text(rows[line], column - 1).strip() for line in lists[0]]
        elif any(kind_of(text) == "person" for text in texts):  # another list begins
            lists = []
        else:
            for lines in lists:
                above = (row for row in range(min(lines)) if texts[row].strip() and not texts[row].isdecimal())
                head, noted = max(above, default=0), [in_figures(texts[line].strip()) for line in lines]
                apart = head < min(lines) - 1 and texts[head] in ("○", "×", "√")  # the last ballot above them
                head = min(lines) - 1 if apart else head
                yield (rows[head], column), (_are_votes(texts[head]) and _of_some(noted)) or noted


def _lists_among(keys: Sequence[str], contest: Contest) -> list[tuple[int, ...]]:
    """Return the lines of the candidates for each time that a column lists them all. Where some stand there more often,
    among the elected or for another office too, a list is only what has nobody between them."""
    places = [[at for at, key in enumerate(keys) if key == who.key] for who in contest.candidates]
    if not all(places) or len({*map(len, places)}) == 1:
        return [*zip(*places, strict=False)]
    wanted, found, start = [who.key for who in contest.candidates], list[tuple[int, ...]](), 0
    while start <= len(keys) - len(wanted):
        whole = {*(stretch := keys[start : start + len(wanted)])} == {*wanted}
        found += [tuple(start + stretch.index(key) for key in wanted)] if whole else []
        start += len(wanted) if whole else 1
    return found


def _are_votes(heading: str) -> bool:
    return folded(heading) in VOTES or kind_of(heading) == "approve" or is_total(heading)


def _of_some(texts: Sequence[str]) -> list[str]:
    """Return the votes where they are filled in for some people and left empty for the others, else nothing."""
    filled = [*filter(None, texts)]
    if not 0 < len(filled) < len(texts) or not all(map(_WHOLE.fullmatch, filled)):
        return []
    return [f"{text.removesuffix('票')}票" if text else UNSAID for text in texts]


def _under_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the rows of figures, called sums or apart from any ballots, in each one's first column."""
    columns: list[int] = []
    apart = numbered = False
    for row in _at_the_ends(grid.rows):
        texts = [text.strip() for text in grid.row_texts(row)[:_LINES]]
        if (named := _first_naming(texts, contest)) is not None:
            yield from () if named == columns else _labelled_rows(grid, range(max(row - _ABOVE, 0), row), named)
            columns, numbered = named, "number" in map(kind_of, texts)
            yield from _over_names(grid, row, columns) if row and not numbered else ()
        elif columns and kind_of(texts[0]) == "number" and all(is_likely_name(texts[at]) for at in sorted(columns)[:2]):
            columns = []  # the table of another contest begins
        elif columns and _follows(texts[0]):
            yield from _labelled_rows(grid, [row], columns)
        elif columns and (noted := _figures_under(texts, columns)):
            labels = [*enumerate(texts[: min(columns)])]
            answers = (at for at, text in labels if kind_of(text) in WITHHELD)  # 不赞成 | 合计
            label = next(answers, next((at for at, text in labels if _SUMS_UP.search(text) or called_sums(text)), None))
            if apart or label is not None or grid.rows == 2 or (not numbered and max(map(len, noted)) > 1):
                yield (row, label or 0), noted
        apart = apart or (bool(columns) and not any(texts))


def _over_names(grid: Grid, row: int, columns: Sequence[int]) -> Iterator[Found]:
    """Yield the figures right above a last row of names, where the ballot has its signs; they do not number them."""
    noted = _figures_under([text.strip() for text in grid.row_texts(row - 1)], columns)
    if noted and "1" not in noted and not any(grid.text(row + 1, column) for column in columns):
        yield (row - 1, 0), noted


def _labelled_rows(grid: Grid, rows: Iterable[int], columns: Sequence[int]) -> Iterator[Found]:
    """Yield the rows that are called votes, ranks, rates or results, with what they have for each candidate."""
    for row in rows if min(columns) else ():
        texts = [text.strip() for text in grid.row_texts(row)[:_LINES]]
        if _follows(texts[0]):
            yield (row, 0), [texts[column] for column in columns]
        elif called_sums(texts[0]) and (noted := _figures_under(texts, columns)):
            yield (row, 0), noted


def _figures_under(texts: Sequence[str], columns: Sequence[int]) -> list[str]:
    """Return a row's figures for everybody, or for some where it is called votes; nothing of any other row."""
    noted = [in_figures(text) if len(text := texts[column]) > 2 else text for column in columns]  # no sign is so long
    if all(map(_FIGURE.fullmatch, noted)):
        return noted
    some = _of_some(noted)
    return (
        some
        if some
        and any(_are_votes(text) or called_sums(text) or kind_of(text) in WITHHELD for text in texts[: min(columns)])
        else []
    )


def _first_naming(texts: Sequence[str], contest: Contest) -> list[int] | None:
    """Return the first heading that names each candidate, if each has one of their own."""
    bare = [name_key(text[:_NAME]) + "".join(text.split()) if 0 < len(text) <= _HEADING else "" for text in texts]
    found = [next((at for at, text in enumerate(bare) if who.key in text), -1) for who in contest.candidates]
    if len({*found} - {-1}) < len(found):
        return None
    # Who stands in two contests has a column among the people of each.
    middle = sorted(found)[len(found) // 2] if found else 0
    others = [at for at, text in enumerate(texts) if _is_anothers(text, contest)]
    for who, at in enumerate(found):
        if any(at < other < middle for other in others) or _is_anothers(texts[at], contest):
            again = (later for later in range(at + 1, len(bare)) if contest.candidates[who].key in bare[later])
            found[who] = next((later for later in again if not _is_anothers(texts[later], contest)), at)
    return found


def _is_anothers(heading: str, contest: Contest) -> bool:
    """Whether a heading begins with the other committee, or names somebody who does not stand in this contest."""
    office = re.match(r"[\d\W]*([党纪])工?委", heading)
    return office[1] not in contest.office if office else is_likely_name(heading) and not stands(heading, [contest])


def _behind_names(grid: Grid, contest: Contest, together: str) -> Iterator[Found]:
    """Yield the figures that follow the names within texts: 何秋分88、陈大雪（86票）; of some people alone, where
    each is called 票 or follows a colon, or two stand side by side."""
    found = [{*re.findall(rf"{re.escape(who.key)}{_GOT}(\d{{1,9}})", together)} for who in contest.candidates]
    if all(len(figures) == 1 for figures in found):
        yield (0, 0), [f"{figures.pop()}票" for figures in found]
    elif any(found):
        names = "|".join(re.escape(who.key) for who in contest.candidates)
        in_a_row = re.search(rf"({names})\d\d+[、，,;；]?({names}){_BARE}", together)
        figure = _BARE if in_a_row else _CALLED
        votes = ({*re.findall(rf"{re.escape(who.key)}{_GOT}{figure}", together)} for who in contest.candidates)
        there = grid.told(lambda text: in_a_row and in_a_row[0] in "".join(text.split()))
        row, column = next(iter(np.argwhere(there[grid.codes].T).tolist()), (0, 0))
        yield (row, column), [f"{figures.pop()}票" if len(figures) == 1 else UNSAID for figures in votes]


def _at_the_ends(lines: int) -> list[int]:
    """Return the first and the last of a sheet's rows or columns: people sum up before the ballots, or behind them."""
    return sorted({*range(min(lines, _LINES)), *range(max(0, lines - _LINES // 2), lines)})


def title_of(grid: Grid) -> str:
    """Return all that a sheet is called: its file's name, its own, its first cell."""
    return f"{grid.file.rpartition('/')[2]} {grid.sheet} {''.join(grid.text(0, 0)[:_LINES].split())}"


def may_be_votes(grid: Grid, heading: str) -> bool:
    """Whether figures under a heading may be approvals in this vote."""
    known = heading in VOTES or kind_of(heading) in ("", "approve")
    return known and not _NO_VOTES.search(heading) and not is_other_list(grid)


def is_other_list(grid: Grid) -> bool:
    """Whether a sheet is called one of the lists that name the same people for other ends."""
    return _OTHER_LISTS.search(title_of(grid)) is not None


def _lists_others(grid: Grid, contest: Contest) -> bool:
    """Whether a sheet is a list of people among whom some happen to be candidates."""
    people = {text for code in grid.texts.words if is_likely_name(text := grid.texts[code])}
    return len(people - {who.key for who in contest.candidates}) > _STRANGERS


def _next_to_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the figures behind or below names, wherever these stand, but for rows and columns that name everybody."""
    keys = {who.key for who in contest.candidates}
    told = grid.told(lambda text: len(text) <= _NAME and bare_key(text) in keys)
    cells = np.argwhere(told[grid.codes])
    if len(cells) > _LINES:  # ballots that are written in names
        return
    names = {(row, column): bare_key(grid.text(row, column)) for column, row in cells.tolist()}
    for column in {column for _, column in names}:  # somebody who stands for both offices, in the other one's list
        own = [cell for cell in names if cell[1] == column]
        listed = sum(is_likely_name(grid.texts[code]) for code in grid.used(grid.codes[column]))
        if len(own) <= 2 and listed > 2 * len(own) and len(names) >= len(keys) + len(own):
            names = {cell: key for cell, key in names.items() if cell not in own}
    found = [*_behind(names, grid.text, len(keys))]
    turned = _behind({cell[::-1]: key for cell, key in names.items()}, lambda at, row: grid.text(row, at), len(keys))
    for cell, heading, votes in found or [(cell[::-1], heading, votes) for cell, heading, votes in turned]:
        if is_total(heading) and any(kind_of(text) in WITHHELD for text in grid.row_texts(cell[0])):
            continue  # of all answers
        called_votes = heading in VOTES or kind_of(heading) == "approve"
        if called_votes or (may_be_votes(grid, heading) and not _lists_others(grid, contest)):
            yield (cell[0], cell[1]), [votes.get(who.key, UNSAID) for who in contest.candidates]


def _behind(
    names: dict[Cell, str], text: Callable[[int, int], str], people: int
) -> Iterator[tuple[Cell, str, dict[str, str]]]:
    """Yield each heading with its cell and the figures under it; a list may go on in further columns headed alike."""
    whole = {
        (side, at)
        for side in (0, 1)
        for at in {cell[side] for cell in names}
        if len({key for cell, key in names.items() if cell[side] == at}) == people
    }
    lists: dict[tuple[int, int, str], list[tuple[Cell, str, str]]] = defaultdict(list)
    for (row, column), key in names.items():
        for at in range(column + 1, column + _ABREAST) if whole.isdisjoint({(0, row), (1, column)}) else ():
            if (row, at) in names or kind_of(text(row, at)) == "person":
                break
            if _SIGNED.fullmatch(figure := in_figures(text(row, at).strip())):
                head = _heading_row(text, row, column, at)
                cell = (head if head >= 0 else row, at)
                lists[head, at - column, folded(text(head, at))].append((cell, key, f"{figure.rstrip('票')}票"))
                if head < 0:  # without headings, only the first figure is taken for approvals
                    break
    for (_, _, heading), lines in lists.items():
        if len(votes := {key: figure for _, key, figure in lines}) == len(lines):
            yield lines[0][0], heading, votes


def _heading_row(text: Callable[[int, int], str], row: int, names: int, figures: int) -> int:
    """Return the row of the words over a figure; −1 where there are none, or only far above an empty line."""
    for up in range(row - 1, max(row - _LINES, -1), -1):
        if _is_words(text(up, figures)):
            return up
        if not text(up, names).strip() and not any(text(up - step, figures) for step in range(min(up + 1, _ABREAST))):
            break
    return -1


def _is_words(text: str) -> bool:
    return bool(text.strip()) and not _SIGNED.fullmatch(in_figures(text.strip()))
