"""Cells that no rule reads as a mark (T339), and what to write: in the cell, or once under `[input] typed`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from itertools import product

from tally.ballots.ballot_columns import times_of, with_void
from tally.ballots.suspicion import each
from tally.ballots.typed_signs import MANY, MEANINGS, typed_line, typed_signs
from tally.domain.legend import Legend, Mark, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid
from tally.sheets.markup.sheet_scan import FORMULA_ROWS

_NOT_CHOSEN = frozenset({"0", "否", "N", "FALSE", "-", "不选", "未选", "未选中"})  # a × was drawn, or nothing
_STROKES = frozenset({"/", "\\", "-", "—"})
_NO_SIGNS = frozenset('"〃同废')  # ditto and void stand for no one mark
_NO_MARK = regex(r"效|废|同[上前左]|\d\d|[#=]")
_OFTEN, _WORD = 20, 12  # cells that make a word a sign; its characters


def unread_marks(
    grid: Grid,
    cells: Sequence[tuple[int, int, str]],
    legend: Legend,
    *,
    with_empty: bool = True,
    with_opposing: bool = True,
    with_approving: bool = True,
) -> list[Problem]:
    """Return the problems of cells (row, column, text) that no rule reads (T339), each with what to write.

    Where no cell is left empty (`with_empty`), 0 may stand for the empty space as well as for ×; without any 1 it may
    be a ○ that was typed with the wrong key. Where nobody is opposed (`with_opposing`), a stroke may be a ×; where
    nobody would be approved of (`with_approving`), no sign has its usual meaning.
    """
    if not cells:
        return []
    texts = sorted({fold(text) for _, _, text in cells})
    if _are_heaps(cells):
        heaps = say("这一列不像符号：是同样的票有几张的，表头改为“张数”；是候选人的，照选票改录符号")
        return each(
            cells, lambda cell: error("T339", grid.place(*cell[:2]), say("读不懂“{text}”", text=cell[2]), heaps)
        )
    typed = typed_signs(texts, legend)
    told_apart = "" in legend.approve and Mark.APPROVE in typed.values()  # the empty space has its sign already
    not_chosen = () if with_empty or told_apart else _NOT_CHOSEN
    unsure = {text: "" for text in texts if text in typed and text.upper() in not_chosen}
    unsure |= {text: "" for text in texts if text in _STROKES and "+" not in texts and not with_opposing}
    if told_apart and with_empty and not with_opposing and {*map(typed.get, texts)} == {Mark.APPROVE}:
        unsure = dict.fromkeys(texts, "")  # beside cells that approve by being empty, a lone 1 may well strike out
    if "0" in texts and Mark.APPROVE not in map(typed.get, texts) and "○" in legend.meanings:
        unsure["0"] = "○"
    # What programs write for a formula that they do not reckon; among many other results it is a link to an empty cell.
    unreckoned = (
        texts == ["0"] and len(cells) <= grid.formulas and (grid.formulas < 2 * len(cells) or not with_opposing)
    )
    if unreckoned and not _were_reckoned(grid, cells):
        own = say("这些格是公式，存下的结果都是 0，多半没有算过：用表格软件打开、重新计算并保存，再计票")
        return each(cells, lambda cell: error("T339", grid.place(*cell[:2]), say("读不懂“{text}”", text="0"), own))
    own, other = _asking(texts, legend, unsure) if unsure else _typed_remedy(texts, legend), _legend_remedy(legend)
    if unsure.get("0") and not with_empty:  # what a link to an empty cell gives
        line = typed_line(texts, legend, {**unsure, "0": ""})
        own = say("{remedy}。表里没有一个空格：0 是没有画符号的，写 {line}", remedy=own, line=line)

    if with_empty and not with_opposing and {*map(typed.get, texts)} == {Mark.APPROVE} and legend.empty is Mark.ABSTAIN:
        own = say("{remedy}。空格按弃权计：票上是不赞成的，要补录", remedy=own)
    if with_approving and len(cells) < MANY < grid.rows:
        own = say("只有这几格，多半是打错的：照选票改正就行。不是的，{rather}", rather=own)
    usual = typed if with_approving or unsure or Mark.APPROVE in typed.values() else {}
    usual = {} if len(unsure) > 1 and not with_opposing else usual  # they cannot all mean the same
    usual = {} if {"0", "1", "2"} <= {*texts} else usual  # either of 0 and 2 may oppose
    remedies = _of_unheard_signs([fold(text) for _, _, text in cells], usual, legend) or dict.fromkeys(typed, own)

    def problem(cell: tuple[int, int, str]) -> Problem:
        row, column, text = cell
        found = say("读不懂“{text}”", text=text.strip()[:20])
        return error("T339", grid.place(row, column), found, remedies.get(fold(text)) or with_void(other, text))

    return each(cells, problem)


def _are_heaps(cells: Sequence[tuple[int, int, str]]) -> bool:
    """Whether all cells stand in one column, and hold various figures, some greater than any that stands for a mark."""
    times = {times_of(text) or 0 for _, _, text in cells}
    columns = {column for _, column, _ in cells}
    return len(columns) == 1 and len(times) > 2 and 0 not in times and max(times) > len(MEANINGS)


def _of_unheard_signs(cells: Sequence[str], usual: Collection[str], legend: Legend) -> dict[str, Message]:
    """Return one remedy for all signs where many cells hold some that have no usual meaning. The line that it gives is
    refused until people have said what each stands for."""
    times = Counter(cells)
    words = {sign for sign in times if times[sign] >= _OFTEN and len(sign) <= _WORD and not _NO_MARK.search(sign)}
    words |= {
        sign for sign in times if words and len(sign) <= _WORD and times[sign] >= MANY and not _NO_MARK.search(sign)
    }
    signs = sorted(
        sign for sign in times.keys() - _NO_SIGNS if sign in usual or sign in words or len(sign.removeprefix("-")) <= 1
    )
    if len(signs) > MANY or all(sign in usual or times[sign] < MANY for sign in signs):
        return {}
    remedy = say(
        "录入员用的记号，在 election.toml 的 [input] 下写 {line}，把 … 换成选票上画的符号（没有画的，删去 …）；"
        "选票上就是这样画的，录为“无法辨认”，由监票人裁定",
        line=typed_line(signs, legend, dict.fromkeys(signs, "…")),
    )
    return dict.fromkeys(signs, remedy)


def _typed_remedy(texts: Collection[str], legend: Legend) -> Message:
    meant = tuple(say("{sign} 是{means}", sign=sign, means=MEANINGS[mark])
                  for sign, mark in typed_signs(texts, legend).items())  # fmt: skip
    return say(
        "录入员用的记号，在 election.toml 的 [input] 下写 {line}（{meant}；不是这个意思的先改）；"
        "选票上就是这样画的，录为“无法辨认”，由监票人裁定",
        line=typed_line(texts, legend),
        meant=meant,
    )


def _asking(texts: Collection[str], legend: Legend, unsure: Mapping[str, str]) -> Message:
    """Ask for which sign of the ballot each typed one stands: the one that opposes, or what it may be as well."""
    opposing = next(sign for sign in (*legend.oppose, "×") if sign)
    meant = tuple(
        say("{sign} 是 {drawn}", sign=typed, drawn=drawn) if drawn else say("{sign} 是没有画符号", sign=typed)
        for typed, drawn in unsure.items()
    )
    return say(
        "先对照选票，弄清录入员写的 {signs} 代替的是什么：{meant}，在 election.toml 的 [input] 下写 {line}；"
        "是 {opposing}，写 {other}；选票上就是这样画的，录为“无法辨认”，由监票人裁定",
        signs=tuple(unsure),
        meant=meant,
        line=typed_line(texts, legend, unsure),
        opposing=opposing,
        other=typed_line(texts, legend, dict.fromkeys(unsure, opposing)),
    )


def _legend_remedy(legend: Legend) -> Message:
    return say(
        "赞成：{approve}，不赞成：{oppose}，弃权：{abstain}；看不清的写“无法辨认”",
        approve=_signs(legend.approve),
        oppose=_signs(legend.oppose),
        abstain=_signs(legend.abstain),
    )


def _signs(signs: tuple[str, ...]) -> Message:
    shown = [sign for sign in signs if sign]
    if "" in signs:
        return say("{signs}或留空", signs=tuple(shown)) if shown else say("留空")
    return Message("{signs}", {"signs": tuple(shown)})


def _were_reckoned(grid: Grid, noughts: Sequence[tuple[int, int, str]]) -> bool:
    """Whether formulas beside those that give 0, in their rows and columns, give a sign."""
    first = noughts[:FORMULA_ROWS]
    rows, columns = {row for row, _, _ in first}, {column for _, column, _ in first}
    formulas = (at for at in product(rows, columns) if grid.cell_of(*at) in grid.formula_cells)
    return any(grid.text(*at).strip() not in ("", "0") for at in formulas)
