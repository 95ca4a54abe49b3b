"""Signs that can be read, but hardly mean what they are read as (读得懂却可疑的符号): people are asked."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from itertools import combinations

import numpy as np
import numpy.typing as npt

from tally.ballots.foreign_signs import cells_of, often
from tally.domain.election import Method
from tally.domain.legend import FAMILIES, WORDS, Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.sheets.grid import Grid
from tally.sheets.markup.sheet_scan import FORMULA_ROWS

Cells = npt.NDArray[np.bool_]

_MANY = 5  # ballots: fewer may be those of single electors


def doubtful_signs(
    grid: Grid, rows: npt.NDArray[np.int64], columns: Sequence[int], used: Sequence[int], method: Method, seats: int
) -> list[Problem]:
    """Ask of signs that hardly any elector draws, where they stand on one ballot in ten: the sign that abstains for
    more than half of the candidates (T510), as ○ approves in other places, or no sign (T875), which does so too;
    question marks (T855), which programs write for a sign that they cannot save; and a typist's own sign beside the one
    that it stands for (T874).

    `used` are the texts in the cells of these `rows`, one for each ballot, and `columns`.
    """

    def holding(codes: list[int]) -> npt.NDArray[np.bool_]:
        """Mark the cells that hold one of some texts, by candidate and ballot; nothing where there are none."""
        return grid.marked(grid.among(codes), columns, rows) if codes else np.zeros(0, dtype=bool)

    def cells(signs: Collection[str]) -> npt.NDArray[np.bool_]:
        return holding([code for code in used if fold(grid.texts[code]) in signs])

    problems, legend = [], method.legend
    if legend.own_signs.get("1") == "○" != legend.own_signs.get("0", "○") and "○" in legend.approve:
        problems += _circles_among_figures(grid, rows, columns, cells(("○",)), cells(("1",)), cells(("0",)))
    for own, drawn in () if problems else legend.own_signs.items():
        both = [cells((sign,)) for sign in (own, drawn) if sign or legend.empty is Mark.APPROVE]
        mixed = both[0].any(axis=0) & both[1].any(axis=0) if len(both) > 1 and all(map(len, both)) else False
        approves = bool(drawn) and drawn in legend.approve  # then one such ballot tells: nobody approves in two ways
        if count := int(np.count_nonzero(mixed)) if approves else often(mixed):
            problems.append(_of_one_meaning(grid, own, drawn, count))
        elif approves and own in FAMILIES and all(map(len, both)):
            problems += _drawn_by_electors(grid, rows, own, drawn, *both)
        elif own == "0" != drawn != "○" and len(both[0]) and "○" in legend.approve and len(circles := cells(("○",))):
            beside = int(np.count_nonzero(both[0].any(axis=0) & circles.any(axis=0)))
            linked = not drawn and _are_formulas(grid, rows, columns, both[0])  # a link to an empty cell gives 0
            problems += () if linked else _nought_for_a_circle(grid, beside)
        elif own == "0" != drawn != "○" and len(both[0]) and "○" in legend.approve:
            ones = cells([sign for sign, means in legend.own_signs.items() if means == "○"])
            problems += _noughts_and_crosses(
                grid, rows, both[0], cells(legend.oppose), ones, same=drawn in legend.oppose
            )
    opposing = [own for own, drawn in legend.typed if own.isdecimal() and drawn in legend.oppose]
    choosing = [own for own, drawn in legend.typed if drawn in legend.approve and not problems]
    for signs in (opposing, choosing + ["赞成"] * (not grid.coded) if choosing else []):
        problems += _two_codes(grid, {sign: cells((sign,)) for sign in signs}) if signs[1:] else []
    if method.foreign_marks == "read" and "√" not in legend.meanings and len(ticks := cells(("√",))):
        problems += _among_ticks(grid, rows, ticks, cells(legend.approve))
    if legend.empty is Mark.APPROVE and not problems:
        spelt = cells([sign for sign, means in {**WORDS, **legend.meanings}.items() if sign and means is Mark.APPROVE])
        problems += _blank_beside_approvals(grid, spelt, cells(("",)), drawn=any(legend.approve))
    if "○" in legend.approve and legend.oppose and not (problems or grid.coded) and len(words := cells(("赞成",))):
        problems += _circles_among_words(grid, words, cells(("○",)))
    ink = tuple(sign for sign in legend.abstain if sign)
    abstaining = cells((*ink, *(own for own, drawn in legend.own_signs.items() if drawn in ink)))
    inks = np.asarray(abstaining.sum(axis=0))
    mostly = 2 * inks > max(len(columns), 2)
    if count := often(mostly) or int(np.count_nonzero(mostly & (inks == seats))):  # a full ballot tells by itself
        found = say(
            "有{count}张票一多半候选人填的是{signs}：按现在的画法是弃权，票上画的很可能是赞成（{cells}……）",
            count=count,
            signs=ink,
            cells=tuple(grid.address(*cell) for cell in cells_of(abstaining & mostly, rows, columns)[:3]),
        )
        remedy = say(
            "对照选票：录入员用 {signs} 代替赞成的，把这些格{mend}，真是弃权的不要动；"
            "票上就是这样画的，核对 legend 是不是照大会通过的选举办法抄的",
            signs=ink,
            mend=say("改为 {sign}", sign=legend.approve[0]) if legend.approve[0] else say("里的符号删去"),
        )
        if legend.empty is Mark.APPROVE and len(gaps := cells(("",))) and gaps[:, mostly].any():
            remedy = say("{remedy}。改正时，先在这些票空着的格照票面写“弃权”，再删符号", remedy=remedy)
        problems.append(warning("T510", grid.place(), found, remedy))
    elif legend.empty is Mark.APPROVE and ink and seats < len(columns) and len(inked := cells(ink)):
        crossed = cells(legend.oppose)
        alone = (inked.sum(axis=0) == seats) & ~(crossed.any(axis=0) if len(crossed) else np.False_)
        if count := often(alone) or _in_a_row(alone, rows):
            found = say(
                "有{count}张票只有{signs}，个数正是应选名额：按现在的画法是弃权，空着的才是赞成",
                count=count,
                signs=ink,
            )
            remedy = say("对照选票：录入员用它表示选了谁的，照选票上画的改正这些票")
            problems.append(warning("T510", grid.place(), found, remedy))
    approving = [sign for sign, means in legend.meanings.items() if means is Mark.APPROVE]
    empty, chosen = (np.asarray(cells(signs).sum(axis=0)) for signs in (("",), approving))
    left = (2 * empty > len(columns)) & (empty < len(columns)) & (2 * chosen < seats)
    if legend.empty is not Mark.APPROVE and (count := often(left)) >= _MANY:
        found = say("有{count}张票一多半候选人没有符号：按现在的画法是弃权，票上空白的很可能是赞成", count=count)
        # The typist's first and last ballots may have too many crosses to be among those that were noticed.
        stretch = np.cumsum(np.broadcast_to(chosen, len(rows)) > 0)
        theirs = rows[left | (np.isin(stretch, stretch[left]) & (chosen == 0) & (empty < len(columns)))]
        remedy = say(
            "对照选票：录入员省去了 {sign} 的，先在弃权的格写“弃权”，再选中 {cells}，"
            "把空格全部替换为 {sign}（Ctrl+H）；"
            "票上就是空白的，核对 legend 是不是照大会通过的选举办法抄的",
            sign=legend.approve[0],
            cells=f"{grid.address(int(theirs[0]), min(columns))}:{grid.address(int(theirs[-1]), max(columns))}",
        )
        problems.append(warning("T875", grid.place(), found, remedy))
    asked = holding([code for code in used if grid.texts[code].strip() == "?"])  # ？ is what people write
    asked = asked[:, np.diff(rows, prepend=-1) != 0] if len(asked) else asked  # a cell is one, whatever its 张数
    if often(asked.any(axis=0)) >= (_MANY if grid.sheet else 1):  # a workbook loses none, unless it came from a text
        found = say("有{count}格是问号，多半是另存时丢了的符号（如✔）", count=int(np.count_nonzero(asked)))
        remedy = say("从原来的录入表计票（.xlsx），或对照选票补录；确是看不清的，写“无法辨认”")
        problems.append(warning("T855", grid.place(), found, remedy))
    return problems


def _in_a_row(marked: Cells, rows: npt.NDArray[np.int64]) -> int:
    """Return how many ballots are marked, if many rows running are: a typist began so, and was put right."""
    stretches = (~marked).cumsum()[marked & (np.diff(rows, prepend=-1) != 0)]
    return int(np.count_nonzero(marked)) if np.bincount(stretches, minlength=1).max() >= _MANY else 0


def _of_one_meaning(grid: Grid, own: str, drawn: str, count: int) -> Problem:
    """Ask of ballots with two signs that are read as one: whoever types √ for ○ seldom types ○ too, unless it means
    something else to him. The election file says that it does not, so the count goes on; but a cell left empty beside √
    is no approval that anybody typed."""
    if not drawn:
        found = say("有{count}张票上既有 {own} 又有空格，按 typed 都读作赞成", count=count, own=own)
        remedy = say(
            "录入员写 {own} 表示赞成的，空格多半不是赞成：对照选票，弄清空格在这些票上是什么意思，写上符号", own=own
        )
        return error("T874", grid.place(), found, remedy)
    found = say("有{count}张票上既有 {own} 又有 {drawn}，按 typed 都读作一个意思", count=count, own=own, drawn=drawn)
    remedy = say(
        "录入员写 {own} 代替 {drawn} 的，很少再写 {drawn}：公布以前对照几张选票；"
        "{drawn} 是别的意思的，改正录入表，重新计票",
        own=own,
        drawn=drawn,
    )
    return warning("T874", grid.place(), found, remedy)


def _two_codes(grid: Grid, signs: Mapping[str, Cells]) -> list[Problem]:
    """Ask of ballots with two `signs` of typists for one answer: the rarer means it only in another typist's sheet."""
    used = sorted((sign for sign in signs if len(signs[sign])), key=lambda sign: -np.count_nonzero(signs[sign]))
    for usual, rare in combinations(used, 2):
        if count := int(np.count_nonzero(signs[usual].any(axis=0) & signs[rare].any(axis=0))):
            remedy = say(
                "公布以前对照几张选票，看 {sign} 是什么；是别的意思的，改正 typed 或这些格，重新计票", sign=rare
            )
            return [replace(_of_one_meaning(grid, usual, rare, count), remedy=remedy)]
    return []


def _drawn_by_electors(
    grid: Grid, rows: npt.NDArray[np.int64], own: str, drawn: str, typed: Cells, prescribed: Cells
) -> list[Problem]:
    """Ask of single ballots with a sign of `typed` among those of a typist who does not use it: the line was written
    for somebody else, and here the sign is on the paper. A longer stretch is that other typist's."""
    odd, usual = typed.any(axis=0), prescribed.any(axis=0)
    stretch, firsts = usual.cumsum(), np.diff(rows, prepend=-1) != 0  # one heap shows no other typist
    single = rows[odd & (np.bincount(stretch[odd & firsts], minlength=len(rows) + 1)[stretch] < _MANY)].tolist()
    if not 0 < len(single) < np.count_nonzero(usual):
        return []
    found = say(
        "前后的票录的是 {drawn}，{cells}等{count}张却是 {own}，按 typed 也计作了 {drawn}",
        cells=tuple(grid.address(row) for row in [*dict.fromkeys(single)][:_MANY]),
        count=len(single),
        own=own,
        drawn=drawn,
    )
    remedy = say("对照这几张选票：是选举人这样画的，录为“无法辨认”，由监票人裁定；是录入员代替的，不用改")
    return [warning("T874", grid.place(), found, remedy)]


def _blank_beside_approvals(grid: Grid, spelt: Cells, empty: Cells, *, drawn: bool) -> list[Problem]:
    """Ask of empty cells that approve where the typist spells approvals out, unless electors may have `drawn` one."""
    count = 0 if drawn or not (len(spelt) and len(empty)) else np.count_nonzero(spelt.any(axis=0) & empty.any(axis=0))
    found = say("有{count}张票写明了赞成，却还有空格；空格也读作赞成", count=int(count))
    return [warning("T874", grid.place(), found, say("对照这几张选票：空格是弃权的，写上弃权的符号"))] if count else []


def _among_ticks(grid: Grid, rows: npt.NDArray[np.int64], ticks: Cells, prescribed: Cells) -> list[Problem]:
    """Ask of ballots that approve mostly with √, where that is read, and have the `prescribed` approval too."""
    few = prescribed.sum(axis=0)
    mixed = rows[(few > 0) & (ticks.sum(axis=0) > few)].tolist()
    found = say("从这一行起有{count}张票用 √ 表示赞成，却夹着 ○ 或空格，也读作了赞成", count=len(mixed))
    remedy = say("对照这几张选票：那几格是弃权的，改写“弃权”")
    return [warning("T874", grid.place(row), found, remedy) for row in mixed[:1]]


def _circles_among_words(grid: Grid, words: Cells, circles: Cells) -> list[Problem]:
    """Ask of a few ○ on ballots whose approvals are spelt out: in other places that sign abstains."""
    drawn = circles.sum(axis=0)
    count = int(np.count_nonzero((drawn > 0) & (words.sum(axis=0) > drawn)))
    found = say("有{count}张票写的是“赞成”，却夹着 ○；○ 也读作赞成", count=count)
    return [warning("T874", grid.place(), found, say("对照这几张选票：○ 是弃权的，改写“弃权”"))] if count else []


def _are_formulas(grid: Grid, rows: npt.NDArray[np.int64], columns: Sequence[int], cells: Cells) -> bool:
    """Whether some cells all hold formulas, as far down as that is known."""
    places = (grid.cell_of(int(rows[ballot]), columns[at]) for at, ballot in np.argwhere(cells[:, :FORMULA_ROWS]))
    known = {place for place in places if place[0] < FORMULA_ROWS}
    return bool(known) and known <= grid.formula_cells


def _nought_for_a_circle(grid: Grid, ballots: int) -> list[Problem]:
    """Ask of ballots with 0 beside ○: `typed` may be for another typist, and this one hit the key next to O."""
    found = say("有{count}张票上既有 0 又有 ○：这里的 0 多半是打错的 ○，按 typed 却不是", count=ballots)
    return [warning("T874", grid.place(), found, say("对照这几张选票，把 0 改成票上画的符号"))] if ballots else []


def _circles_among_figures(
    grid: Grid, rows: npt.NDArray[np.int64], columns: Sequence[int], circles: Cells, ones: Cells, noughts: Cells
) -> list[Problem]:
    """Ask of ○, as the letter O is read, that stands only on ballots which approve with 1: there it is a mistyped 0."""
    if not (len(circles) and len(ones) and len(noughts)) or (circles.any(axis=0) & ~ones.any(axis=0)).any():
        return []
    found = say(
        "录的是 1、0，却有{count}格是 ○ 或字母 O，已按赞成计，多半是打错的 0：{cells}",
        count=int(np.count_nonzero(circles)),
        cells=tuple(grid.address(*cell) for cell in cells_of(circles, rows, columns)[:_MANY]),
    )
    return [warning("T874", grid.place(), found, say("对照这几张选票，把这些格改成 1 或 0，重新计票"))]


def _noughts_and_crosses(
    grid: Grid, rows: npt.NDArray[np.int64], noughts: Cells, crosses: Cells, ones: Cells, *, same: bool
) -> list[Problem]:
    """Ask of ballots with nothing but 0 and ×, where whoever types 1 hardly types ×: they are another typist's, whose 0
    is a ○. One such ballot tells only if the two signs are read as the `same`."""
    crossed, chosen = (cells.any(axis=0) for cells in (crosses, ones))
    odd = rows[noughts.any(axis=0) & crossed & ~chosen].tolist()
    if len(odd) <= np.count_nonzero(crossed & chosen) + (not same):
        return []
    found = say("从这一行起有{count}张票只有 0 和 ×：这里的 0 多半是打错的 ○，按 typed 却不是", count=len(odd))
    return [warning("T874", grid.place(odd[0]), found, say("对照这几张选票，把 0 改成票上画的符号"))]
