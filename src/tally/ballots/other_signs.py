"""Signs that are none of those prescribed: did the typist use others than the ballot has, or did the elector (c7)?

The first is said once in the election file, `[input] typed`; on the second the scrutineers rule.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from itertools import product
from json import dumps

import numpy as np
import numpy.typing as npt
from numpy.lib.stride_tricks import sliding_window_view

from tally.ballots.ballot_columns import times_of, with_void
from tally.ballots.form_headings import UNANSWERED
from tally.ballots.suspicion import LISTED_AT_MOST, each
from tally.domain.election import Method
from tally.domain.legend import WORDS, Legend, Mark, fold, read_mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid
from tally.sheets.markup.sheet_scan import FORMULA_ROWS

# What typists write for the three answers, in sets that are used together.
_SETS: Sequence[Sequence[tuple[str, Mark]]] = (
    (("1", Mark.APPROVE), ("2", Mark.OPPOSE), ("3", Mark.ABSTAIN)),
    (("1", Mark.APPROVE), ("0", Mark.OPPOSE)),
    (("√", Mark.APPROVE), ("×", Mark.OPPOSE)),
    (("是", Mark.APPROVE), ("否", Mark.OPPOSE)),
    (("同意", Mark.APPROVE), ("不同意", Mark.OPPOSE)),
    (("Y", Mark.APPROVE), ("N", Mark.OPPOSE)),
    (("TRUE", Mark.APPROVE), ("FALSE", Mark.ABSTAIN)),  # a box that was ticked or not
    (("+", Mark.APPROVE), ("-", Mark.OPPOSE)),
    (("打勾", Mark.APPROVE), ("打叉", Mark.OPPOSE)),
    (("打钩", Mark.APPROVE), ("划掉", Mark.OPPOSE)),
    (("选", Mark.APPROVE), ("不选", Mark.ABSTAIN)),
    (("选中", Mark.APPROVE), ("未选中", Mark.ABSTAIN)),
    (("已选", Mark.APPROVE), ("未选", Mark.ABSTAIN)),
    (("勾", Mark.APPROVE), ("叉", Mark.OPPOSE)),
    (("对", Mark.APPROVE), ("错", Mark.OPPOSE)),
    (("赞", Mark.APPROVE), ("反", Mark.OPPOSE)),
    (("圈", Mark.APPROVE), ("叉", Mark.OPPOSE)),
    (("CHECKED", Mark.APPROVE), ("UNCHECKED", Mark.ABSTAIN)),
    (("V", Mark.APPROVE),),
    (("☑", Mark.APPROVE), ("□", Mark.ABSTAIN)),
    *((("✅", Mark.APPROVE),), (("❌", Mark.OPPOSE),)),
    (("弃", Mark.ABSTAIN),),
    *((("/", Mark.ABSTAIN),), (("—", Mark.ABSTAIN),), (("空", Mark.ABSTAIN),), (("无", Mark.ABSTAIN),)),
    *(((sign, Mark.ABSTAIN),) for sign in ("\\", *sorted(UNANSWERED))),
)
_NOT_CHOSEN = frozenset({"0", "否", "N", "FALSE", "-", "不选", "未选", "未选中"})  # a × was drawn, or nothing
_OPTION = regex(r"^\(?[A-Da-d1-4][.、):]?|(?<=..)(票|\([○×√]\))$")  # round a form's answers: A.赞成, 赞成（○）
_ANSWERS = {**WORDS, "同意": Mark.APPROVE, "不同意": Mark.OPPOSE}
_STROKES = frozenset({"/", "\\", "-", "—"})
_NO_SIGNS = frozenset('"〃同废')  # ditto and void stand for no one mark
_NO_MARK = regex(r"效|废|同[上前左]|\d\d|[#=]")
_OFTEN, _WORD = 20, 12  # cells that make a word a sign; its characters
_SHOWN = 3
_A_STRETCH = 3  # ballots
_MANY = 5  # signs, or cells with one of them
_WORDS = {Mark.APPROVE: say("赞成"), Mark.OPPOSE: say("不赞成"), Mark.ABSTAIN: say("弃权")}


def typed_signs(signs: Collection[str], legend: Legend) -> Mapping[str, Mark]:
    """Return what typists usually mean by signs that the legend does not have, and by those that go with them; nothing
    where anybody could only guess.

    >>> from tally.domain.legend import L1
    >>> [[*typed_signs(signs, L1)] for signs in (["1"], ["2", "1"], ["√", "×"], ["昨天"])]
    [['1', '0'], ['1', '2', '3'], ['√'], []]
    """
    own = {fold(sign) for sign in signs} - legend.meanings.keys() - WORDS.keys()
    known = {sign.upper(): sign for sign in own}
    found: dict[str, Mark] = {}
    for together in _SETS:
        seen = [known[sign] for sign, _ in together if sign in known and known[sign] not in found]
        if not seen or (len(together) == 3 and not {"2", "3"} & own):  # 1 alone does not tell 1, 0 from 1, 2, 3
            continue
        as_typed = str.lower if seen[0].islower() else str.title if seen[0].istitle() else str
        for upper, mark in together:
            sign = known.get(upper, as_typed(upper))
            if sign not in legend.meanings:
                found.setdefault(sign, mark)
    options = ((sign, _OPTION.sub("", sign)) for sign in sorted(own))
    return found | {sign: _ANSWERS[word] for sign, word in options if _ANSWERS.get(word) in _WORDS}


def typed_line(signs: Collection[str], legend: Legend, meant: Mapping[str, str] | None = None) -> str:
    """Return the line of the election file that says what the typists' own signs stand for, those told before among
    them; "" where nobody knows. `meant` says of some for which sign of the ballot they stand; then no others go with
    these `signs`.

    >>> from tally.domain.legend import L1
    >>> typed_line(["√"], L1), typed_line(["0", "1"], L1)
    ('typed = { "√" = "○" }', 'typed = { "1" = "○", "0" = "×" }')
    """
    drawn = {mark: next((sign for sign, means in legend.meanings.items() if means is mark), "") for mark in _WORDS}
    own = {sign: drawn[mark] for sign, mark in typed_signs(signs, legend).items() if meant is None or sign in signs}
    own |= meant or {}
    pairs = [
        f'{dumps(_spelt(sign), ensure_ascii=False)} = "{means}"' for sign, means in (dict(legend.typed) | own).items()
    ]
    return f"typed = {{ {', '.join(pairs)} }}" if own else ""


def _spelt(sign: str) -> str:
    """Return a word with the letter that was folded as if it were a ring.

    >>> _spelt(fold("off")), _spelt("○")
    ('off', '○')
    """
    word = sign.replace("○", "O" if sign.isupper() else "o")
    return word if word.isascii() and word.isalpha() and sign.strip("○") else sign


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
    if with_approving and len(cells) < _MANY < grid.rows:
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
    return (
        len({column for _, column, _ in cells}) == 1 and len(times) > 2 and 0 not in times and max(times) > len(_WORDS)
    )


def _of_unheard_signs(cells: Sequence[str], usual: Collection[str], legend: Legend) -> dict[str, Message]:
    """Return one remedy for all signs where many cells hold some that have no usual meaning. The line that it gives is
    refused until people have said what each stands for."""
    times = Counter(cells)
    words = {sign for sign in times if times[sign] >= _OFTEN and len(sign) <= _WORD and not _NO_MARK.search(sign)}
    words |= {
        sign for sign in times if words and len(sign) <= _WORD and times[sign] >= _MANY and not _NO_MARK.search(sign)
    }
    signs = sorted(
        sign for sign in times.keys() - _NO_SIGNS if sign in usual or sign in words or len(sign.removeprefix("-")) <= 1
    )
    if len(signs) > _MANY or all(sign in usual or times[sign] < _MANY for sign in signs):
        return {}
    remedy = say(
        "录入员用的记号，在 election.toml 的 [input] 下写 {line}，把 … 换成选票上画的符号（没有画的，删去 …）；"
        "选票上就是这样画的，录为“无法辨认”，由监票人裁定",
        line=typed_line(signs, legend, dict.fromkeys(signs, "…")),
    )
    return dict.fromkeys(signs, remedy)


def _typed_remedy(texts: Collection[str], legend: Legend) -> Message:
    meant = tuple(say("{sign} 是{means}", sign=sign, means=_WORDS[mark])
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


def foreign_signs(
    grid: Grid,
    rows: npt.NDArray[np.int64],
    columns: Sequence[int],
    marks: npt.NDArray[np.uint8],
    legend: Legend,
    ballots: npt.NDArray[np.int64] | None = None,
) -> list[Problem]:
    """Ask whose signs they are that are known but not prescribed, on many ballots or some in a row (T681, a warning).

    One elector in many draws another sign than the one prescribed; a typist who does so does it on every ballot.
    T809 (said) lists all the cells. `ballots` has the row of each, where some rows stand for several.
    """
    foreign = marks == Mark.FOREIGN
    some = foreign.any(axis=0)
    if not (
        often(some)
        or _in_a_row(some & ~(marks == Mark.APPROVE).any(axis=0))
        or (ballots is not None and often(np.isin(ballots, rows[some])))
    ):
        return []
    cells = [(int(rows[ballot]), columns[at]) for ballot, at in np.argwhere(foreign.T).tolist()]
    codes = {int(grid.codes[column, row]) for row, column in cells}
    signs = tuple(sorted({fold(grid.texts[code]) for code in codes}))
    shown = tuple(grid.address(*cell) for cell in cells[:_SHOWN])
    found = say("有{count}格填的是{signs}，不是规定的符号：{cells}……", count=len(cells), signs=signs, cells=shown)
    line = typed_line(signs, legend)
    drawn = tuple(sign for sign in legend.approve if sign)
    approving = (marks == Mark.APPROVE).any(axis=0)
    if line and drawn and (often(approving) or (approving & foreign.any(axis=0)).any()):
        found = say("{found}（也有填{drawn}的：先对照选票弄清各是什么意思）", found=found, drawn=drawn)
    ruled = say("是选举人这样画的，由监票人裁定（tally doubtful 列出各票）")
    times = Counter(fold(grid.text(*cell)) for cell in cells)
    unheard = [sign for sign in signs if sign not in typed_signs(signs, legend) and times[sign] >= _MANY]
    lines: object = line or _for_each_answer(signs[0], legend)
    if unheard and (line or unheard[1:]):  # one line is to settle them all
        line = typed_line(signs, legend, dict.fromkeys(unheard, "…"))
        lines = say("{line}，把 … 换成选票上画的符号", line=line)
    asked = say("是录入员用它代替的，在 election.toml 的 [input] 下写 {line}；{ruled}", line=lines, ruled=ruled)
    every = say("不是规定符号的各格：{cells}", cells=tuple(grid.address(*cell) for cell in cells[:LISTED_AT_MOST]))
    return [warning("T681", grid.place(), found, asked), *[info("T809", grid.place(), every)] * (len(cells) > _SHOWN)]


def _in_a_row(marked: npt.NDArray[np.bool_]) -> bool:
    """Whether some ballots follow each other, as those of somebody who took over the typing do."""
    return len(marked) >= _A_STRETCH and bool(sliding_window_view(marked, _A_STRETCH).all(axis=1).any())


def foreign_beside_names(
    grid: Grid, rows: npt.NDArray[np.int64], columns: Sequence[int], method: Method
) -> list[Problem]:
    """Ask the same where many names are written in, all with one sign that is not prescribed."""
    used = grid.used(*(grid.codes[column, rows] for column in columns)) if columns else ()
    signs = {fold(grid.texts[code]) for code in used} - {""}
    if len(signs) != 1 or read_mark(min(signs), method.legend, method.foreign_marks) is not Mark.FOREIGN:
        return []
    signed = ~grid.marked(grid.blank(), columns, rows)
    some = signed.any(axis=0)
    marks = (signed[:, some] * Mark.FOREIGN).astype(np.uint8)
    return foreign_signs(grid, rows[some], columns, marks, method.legend) if some.sum() >= _MANY else []


def _for_each_answer(sign: str, legend: Legend) -> tuple[Message, ...]:
    """Return a line for each answer that a sign without a usual meaning may stand for."""
    answers = zip((legend.approve, legend.oppose, legend.abstain), _WORDS.values(), strict=True)
    return tuple(
        say("{line}（是{means}的）", line=typed_line([sign], legend, {sign: drawn[0]}), means=means)
        for drawn, means in answers
        if drawn
    )


def often(marked: object) -> int:
    """Return how many ballots are marked, nought where it may be those of single electors."""
    ballots = np.atleast_1d(np.asarray(marked))
    count = int(np.count_nonzero(ballots))
    return count if count >= 2 and 10 * count >= len(ballots) else 0


def _were_reckoned(grid: Grid, noughts: Sequence[tuple[int, int, str]]) -> bool:
    """Whether formulas beside those that give 0, in their rows and columns, give a sign."""
    first = noughts[:FORMULA_ROWS]
    rows, columns = {row for row, _, _ in first}, {column for _, column, _ in first}
    formulas = (at for at in product(rows, columns) if grid.cell_of(*at) in grid.formula_cells)
    return any(grid.text(*at).strip() not in ("", "0") for at in formulas)
