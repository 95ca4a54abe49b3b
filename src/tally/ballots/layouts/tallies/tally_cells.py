"""The numbers on a tally sheet (计票单): of ballots beside their labels, of votes in a person's row."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from tally.ballots.hand_spellings import STROKES, are_strokes
from tally.ballots.layouts.tallies.number_labels import NUMBERS, number_said
from tally.ballots.layouts.tallies.tally_blocks import FIGURES, Block
from tally.ballots.remarks import NOTHING
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.sheets.grid import Grid
from tally.sheets.looks.misleading import REFUSED, misleading

MOST = 100_000_000


def says_a_number(texts: Sequence[str]) -> bool:
    """Tell whether a row below the people says 有效, 无效 or 领回 and is nobody's."""
    return any(number_said(cell, kind) is not None for cell in texts for kind in NUMBERS)


def has_numbers(grid: Grid, block: Block) -> bool:
    """Whether any of 领回, 有效 and 无效 is given for a team."""
    return not all(isinstance(labelled(grid, block, kind), Problem) for kind in NUMBERS)


def labelled(grid: Grid, block: Block, kind: str) -> tuple[int, str] | Problem:
    """Return the number written in or beside its label, and where it stands."""
    # Over the first team's 序号 the whole hall's number may stand, so the columns of the figures are asked first.
    for first, last in (block.across or (0, grid.columns - 1), *filter(None, [block.whole])):
        if own := _rows_saying(grid, block, kind, first, last):
            break
    if block.room and (abreast := _all_in_a_row(grid, block, *block.room)):
        (first, last), own = block.room, abreast
    for row in sorted(own or block.lines[kind], key=lambda row: _how_general(grid.row_texts(row), kind)):
        texts = grid.row_texts(row)
        for column, text in enumerate(texts[: last + 1]):
            inside = number_said(text, kind)
            if inside is None or (column < first and _has_own(texts[first : last + 1], kind)):
                continue
            if inside and column < first:
                continue  # the number of a team to the left
            start = max(column + 1, first)
            next_to = next((at for at in range(start, last + 1) if texts[at].strip()), column)
            next_to = _of_all_teams(texts, next_to, block)
            beside = texts[next_to].strip() if next_to > column else ""
            if (row, start) in grid.flaws and grid.flaws[row, start].lost:
                return _not_a_number(grid, row, start, say("错误值或没有结果的公式"))
            if (
                not inside
                and (not beside or says_a_number([beside]))
                and grid.text(row + 1, column).strip().isdecimal()
            ):
                row, next_to, beside = row + 1, column, grid.text(row + 1, column).strip()  # labels over their numbers
            number = inside or beside.removesuffix("张").strip()
            if number.isdecimal() and len(number) < 20 and int(number) <= MOST:
                at = column if inside else next_to
                if (flaw := grid.flaws.get((row, at))) and flaw in REFUSED:
                    return misleading(grid, {(row, at): flaw}, [row], [at])[0]
                return int(number), grid.place(row, at)
            return _not_a_number(
                grid, row, column if inside else max(next_to, min(start, last)), say("“{text}”", text=number[:20])
            )
    label = {"drawn": say("领回"), "valid": say("有效"), "invalid": say("无效")}[kind]
    found, remedy = say("计票单上没有“{label}”的张数", label=label), say("计票单上写明：领回选票、有效、无效各几张")
    if any(number_said(text, kind) is not None for text in grid.texts):
        found = say("分不清哪一个“{label}”张数是这一组的", label=label)
        remedy = say("每个组写明自己的领回、有效、无效，都写在候选人的上面，或都写在下面")
    return error("T372", grid.place(block.row), found, remedy, "I4")


def _rows_saying(grid: Grid, block: Block, kind: str, first: int, last: int) -> list[int]:
    return [row for row in block.lines[kind] if _has_own(grid.row_texts(row)[first : last + 1], kind)]


def _all_in_a_row(grid: Grid, block: Block, first: int, last: int) -> list[int]:
    """Return the rows that give a team's three numbers, beginning over its table and running out of it to the right."""
    rows = set.intersection(*({*_rows_saying(grid, block, kind, first, last)} for kind in NUMBERS))
    end = (block.across or (first, last))[1] + 1
    lines = ((row, grid.row_texts(row)) for row in sorted(rows))
    return [row for row, texts in lines if says_a_number(texts[first:end]) and any(texts[end : last + 1])]


def more_void_below(grid: Grid, block: Block, void: int) -> Iterator[Problem]:
    """Warn of a second figure right below that of a team's `void` ballots, and greater: 无效票 0, 废票 3 (T857)."""
    lines = ([text.strip() for text in block.own(grid.row_texts(row)) if text] for row in block.lines["invalid"])
    for row, (above, texts) in zip(block.lines["invalid"][1:], pairwise(lines), strict=False):
        both = all(len(one) == 2 and number_said(one[0], "invalid") == "" for one in (above, texts))
        if both and above[1] == str(void) and texts[1].isdecimal() and int(texts[1][:9]) > void:
            found = say("表里写着“{text}”，录入的票里有{count}张无效", text="".join(texts)[:20], count=void)
            yield warning("T857", grid.place(row), found, CHECK_THE_TALLY_SHEET)


def _of_all_teams(texts: Sequence[str], first: int, block: Block) -> int:
    """Return the column of the approvals where its number follows those of teams from the `first` on; else that.
    Subtotals may stand among them; I2 tests the number."""
    cells = [text.strip().removesuffix("张") for text in texts[first : block.columns["approve"] + 1]]
    numbers = [text for text in cells if text not in NOTHING or text.isdecimal()]
    plain = len(cells) > 2 and cells[-1].isdecimal() and all(map(str.isdecimal, numbers))
    return block.columns["approve"] if plain else first


def _how_general(texts: Sequence[str], kind: str) -> tuple[bool, bool]:
    """Order rows that give one number: a cell filled in beside its label, then a title, then what is of the hall."""
    return "全场" in "".join(texts), not any(number_said(a, kind) == "" and b.isdecimal() for a, b in pairwise(texts))


def _has_own(texts: Sequence[str], kind: str) -> bool:
    return any(number_said(text, kind) is not None for text in texts)


def figures_of(
    grid: Grid, block: Block, row: int, columns: Mapping[str, int], *, write_in: bool, valid: int | None = None
) -> tuple[dict[str, int], list[Problem]]:
    """Return a person's votes by answer, and the cells that hold no number (T372).

    Where the approvals and what else is filled in make up all `valid` ballots, an empty cell can only be a nought.
    """
    numbers: dict[str, int] = {}
    problems = []
    texts = {kind: as_read(grid, block, kind, grid.text(row, columns[kind])) for kind in FIGURES if kind in columns}
    whole = sum(int(text) for text in texts.values() if text.isdecimal() and len(text) < 20) == valid
    for kind, text in texts.items():
        if write_in and (kind != "approve" or block.across) and (text in NOTHING or set(text) <= set("-—－/")):
            continue
        if text.isdecimal() and len(text) < 20 and int(text) <= MOST:
            numbers[kind] = int(text)
        elif whole and not text and kind != "approve" and (row, columns[kind]) not in grid.flaws:
            numbers[kind] = 0
        elif grid.flaws.get((row, columns[kind])) not in REFUSED:
            problems.append(_not_a_number(grid, row, columns[kind], say("“{text}”", text=text[:20])))
    return numbers, problems


def as_read(grid: Grid, block: Block, kind: str, cell: str) -> str:
    """Return a cell of figures in digits where it can be. On a form for strokes none is no vote, and a cell that is
    ruled off is none either, but for the approvals; I2 tests that."""
    text = cell.strip().removesuffix("票").rstrip()
    if kind != "approve" and text and text in NOTHING:
        return "0"
    strokes = are_strokes(text) and (text or kind != "approve") and block.in_strokes(grid)
    return str(figure_in(text)) if strokes else text


def figure_in(text: str) -> int:
    """Return the number in a cell that was read as a figure: digits, or strokes.

    >>> figure_in("57票"), figure_in("正正 丅"), figure_in("")
    (57, 12, 0)
    """
    digits = text.strip().removesuffix("票").rstrip()
    return int(digits) if digits.isdecimal() else sum(STROKES.get(sign, 0) for sign in text)


def _not_a_number(grid: Grid, row: int, column: int, what: Message) -> Problem:
    return error(
        "T372",
        grid.place(row, column),
        say("这里应是一个数，写的是{what}", what=what),
        say("照计票单填数字；一票也没有的写 0"),
    )
