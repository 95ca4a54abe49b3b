"""另选他人 over 姓名 and 符号 (两行的表头): as the ballot prints it, and as no row of headings says it."""

from __future__ import annotations

from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_ABOVE = regex(r"另选他?人?\d?")
_NAME = regex(r"(另选)?(人?姓名|名字|人选)\d?")
_SIGN = regex(r"(画票|画写|所画)?(符号|意见|标记|画票)\d?")


def parted_heading(grid: Grid, row: int) -> list[Problem]:
    """Refuse write-in columns that are headed in two rows (T331), one of which is the `row` of the candidates' names.

    All that would be said of their cells has this one cause.
    """
    for upper in (row - 1, row):
        above, below = (["".join(grid.text(at, column).split()) for column in range(grid.columns)]
                        for at in (upper, upper + 1))  # fmt: skip
        first = next((at for at, text in enumerate(above) if _ABOVE.fullmatch(text)), len(above))
        cells, box = list[str](), 0
        for column, text in enumerate(below[first:], first):
            if not (_NAME.fullmatch(text) or _SIGN.fullmatch(text)):
                break
            box += _NAME.fullmatch(text) is not None
            cells.append(f"{grid.address(row, column)} 另选他人{box or 1}{'符号' * bool(_SIGN.fullmatch(text))}")
        if cells:
            found = say("“{heading}”的表头分成了两行", heading=above[first])
            remedy = say(
                "取消表头的合并，改写这几格：{cells}；再删去第{other}行，只写在那一行的表头（如票号）先移到第{row}行",
                cells=tuple(cells),
                other=grid.row_number(2 * upper + 1 - row),
                row=grid.row_number(row),
            )
            return [error("T331", grid.place(upper, first), found, remedy)]
    return []
