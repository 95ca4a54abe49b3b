"""What a layout has passed over when it arranged a sheet as plain tables (没有读到的行、列).

A plain table answers for every column: it reads it, or refuses it. So this looks from the outside, whatever the layout:
at the lines that cross the ballots and are in no table, and at the committee that is written over a line that is.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import TIMES_HEADING, TO_VOID, VOID_HEADING
from tally.ballots.ballot_numbers import in_short, number_key
from tally.ballots.heading_words import BOOKKEEPING, CHECKED, WRITE_IN, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import turned
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.office_titles import committees_in
from tally.ballots.remarks import Pile
from tally.domain.election import Contest
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid
from tally.sheets.looks.colours import UNDRESSED
from tally.sheets.table import Flaw

_CUT_UP = ("side-by-side", "transposed", "stacked")  # layouts; forms speak of their unread questions themselves
_VOID, _VALID = regex("(?<!部分)无效|废"), regex("有效(?!票?数)")
_NUMBERS, _SIZES = regex("(?<![监计唱投写])票[^箱袋人员处符]{0,2}号"), regex("^(?!累计).*([票张份]数|[小合]计)")
_SOMEBODY_AT_WORK = regex("[录核监计唱签校长办]|提交|填写")
_A_TITLE = regex(r"[:：].|\d{3}|\d张|[盖公]章|[单表]$|[镇乡道][党纪]工?委$")
_NOTED = regex(r"(.{2,12}?)\s*([(（].{0,2}[党纪](?:工?委|律检查委员会)?(?:委员)?[)）])")
_YES = ("是", "√", "1", "○", "y", "true", "有效", "有效票", "正常", "合格")
_NO = ("", "否", "0", "无", "/", "-", "—", "n", "false", "有效", "正常")
_TIERS, _MOST, _SHORT = 3, 200_000, 16  # cells that head a line; cells of a sheet; characters of a heading


def passed_over(sheet: Grid, piles: Sequence[Pile], layout: str) -> Iterator[Problem]:
    """Warn of such lines where they bear on the `piles`, which are all that were read from the sheet (T885)."""
    piles = [pile for pile in piles if pile.batch.ballots]
    if sheet.origin is not None or sheet.codes.size > _MOST or layout == "long":
        return
    if len({one.across for one in piles}) != 1:
        return
    across = piles[0].across
    grid = turned(sheet) if across else sheet  # now each ballot is a row
    for pile in piles:
        yield from _under_another_committee(grid, pile, alone=len(piles) == 1)
    if layout not in (*_CUT_UP, "form", "names"):
        return
    lines = [pile.cells[across][0].tolist() for pile in piles]
    rows = sorted(set[int]().union(*lines))
    read = {at for one in piles for at in np.unique(one.cells[not across]).tolist()}
    for column in sorted({*range(grid.columns)} - read):
        cells = {row: grid.text(row, column).strip() for row in rows}
        heading = "".join(_heads(grid, rows[0], column)[-1:])
        if struck := [row for row in rows if cells[row].isdecimal() and grid.flaws.get((row, column)) is Flaw.STRUCK]:
            found, remedy = say("这一格被划掉，这一行的票却没有"), say("不算的，删去这张票；仍然算的，取消删除线")
            yield warning("T885", grid.place(struck[0], column), found, remedy)
        elif layout in _CUT_UP and (odd := _coloured(grid, column, cells, read)):
            found = say(
                "这几个号的颜色与别的不同，票都已照常计入：{numbers}", numbers=in_short([cells[row] for row in odd])
            )
            yield warning(
                "T882", grid.place(odd[0], column), found, say("问录入的人颜色是什么意思；不算的，删去这张票")
            )
        elif layout in _CUT_UP and any(cells.values()) and (todo := _to_be_read(heading, cells, piles, lines)):
            called = heading or next(filter(is_likely_name, cells.values()), "")
            found = say("“{heading}”的各格没有读入，像是关系到票怎样算", heading=called)
            yield warning("T885", grid.place(max(rows[0] - 1, 0), column), found, todo)


def of_another_committee(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where the sheet of one contest has another committee in brackets behind 整票无效 or 另选他人 (T885).
    Behind a candidate it says where he works."""
    own = committees_in(contest.office)

    def is_anothers(text: str) -> bool:
        noted = _NOTED.fullmatch(text.strip())
        bears = noted is not None and (is_write_in(noted[1]) or kind_of(noted[1]) == "void")
        return bears and bool(committees_in(text) - own)

    if own and (codes := [code for code in grid.texts.words if is_anothers(grid.texts[code])]):
        for column, row in np.argwhere(grid.among(codes)[grid.codes]).tolist():
            if grid.codes[column, row + 1 :].any() or grid.text(row, 0).isdecimal():  # a heading, or a ballot's row
                yield _counted_for(contest, grid.place(row, column), grid.text(row, column).strip())
                return


def _counted_for(contest: Contest, where: str, text: str) -> Problem:
    found = say("这里写着“{text}”，却按{office}的选票计了", text=text, office=contest.office)
    return warning("T885", where, found, say("把它移到那种选票的候选人后面；写错的，改正表头"))


def _heads(grid: Grid, first: int, column: int) -> list[str]:
    """Return the short texts over a column's `first` ballot; longer ones, and lines such as 单位：…, are titles."""
    texts = (grid.text(row, column).strip() for row in range(max(first - _TIERS, 0), first))
    return [text for text in texts if 0 < len(text) <= _SHORT and not _A_TITLE.search(text)]


def _coloured(grid: Grid, column: int, cells: Mapping[int, str], read: set[int]) -> list[int]:
    """Return the few rows whose running number has a colour of its own, which no cell that was `read` there has."""
    if not grid.colours or not all(map(str.isdecimal, cells.values())) or len({*cells.values()}) < len(cells):
        return []
    dresses = {row: grid.colours.get((row, column), UNDRESSED) for row in cells}
    [(usual, _)] = Counter(dresses.values()).most_common(1)
    odd = [row for row, dress in dresses.items() if dress not in (usual, UNDRESSED)]
    few = odd if 4 * len(odd) < len(cells) else []
    return [row for row in few if all(grid.colours.get((row, at)) != dresses[row] for at in read)]


def _under_another_committee(grid: Grid, pile: Pile, *, alone: bool) -> Iterator[Problem]:
    """Warn of void reasons or names written in that are headed as the other committee's; of 张数 too, where the pile is
    `alone` on its sheet."""
    own, origin = committees_in(pile.contest.office), pile.batch.origin
    for heading, at in pile.batch.columns.items() if own else ():
        if heading == VOID_HEADING or heading.startswith(WRITE_IN) or (alone and heading == TIMES_HEADING):
            rows = pile.cells[pile.across][0]
            column = at if origin is None else origin.cell(0, at)[not pile.across]
            heads = _heads(grid, int(rows.min()), column)
            named = committees_in(" ".join(heads))
            if named and not named & own and grid.codes[column].take(rows, mode="clip").any():
                yield _counted_for(pile.contest, grid.place(int(rows.min()) - 1, column), " ".join(heads))


def _to_be_read(
    heading: str, cells: Mapping[int, str], piles: Sequence[Pile], lines: Sequence[Sequence[int]]
) -> Message | None:
    """Return how to have a column read whose `cells`, by row, say something else than the piles; their ballots stand
    in these `lines`."""
    ballots = [*zip(piles, lines, strict=True)]
    if _VOID.search(heading) or _VALID.search(heading):
        void = {row for pile, rows in ballots for row, out in zip(rows, pile.void, strict=True) if out}
        sound = _NO if _VOID.search(heading) else _YES
        against = {row for row, text in cells.items() if fold(text).lower() not in sound}
        total = [row for row, text in cells.items() if text][:1] == [min(cells)] and cells[min(cells)][:1].isdecimal()
        return TO_VOID if against - void and not (total and not all(cells.values())) else None
    if _NUMBERS.search(heading):
        typed = ([number_key(cells[row]) for row in dict.fromkeys(rows)] for _, rows in ballots)
        taken = [[number_key(text) for _, text in pile.batch.typed_numbers()] for pile in piles]
        other = all(cells.values()) and not any(one in taken for one in typed)
        return say("是选票上的号、裁定也照它写的，改叫“票号”，删去别的编号；不是的，不用改") if other else None
    if _SIZES.search(heading) and all(text.isdecimal() and len(text) < 10 for text in cells.values()):
        many = max(map(int, cells.values())) > sum(len(pile.contest.candidates) for pile in piles)
        return say("是同样的票有几张的，改叫“张数”，每种选票各用一张工作表") if many else None
    people = {who.key for pile in piles for who in pile.contest.candidates}
    [(name, times)] = Counter(filter(None, cells.values())).most_common(1)
    working = folded(heading) in BOOKKEEPING | CHECKED or _SOMEBODY_AT_WORK.search(heading)
    written = times > 2 and not all(cells.values()) and is_likely_name(name) and name not in people and not working
    return say("是另选的人的，改叫“另选他人1”，移到那种选票的候选人后面") if written else None
