"""Rows beside the headings that tell who the candidates are (职务、性别): neither ballots nor names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from tally.ballots.heading_words import folded
from tally.domain.legend import FAMILIES
from tally.domain.regex import regex
from tally.names.brackets import describes
from tally.names.normalise import ADDED
from tally.names.titles import ends_as_post_or_unit, is_likely_name
from tally.sheets.grid import Grid

_SIGNS = 3  # 1, 2 and 3 may be a typist's signs; a longer series numbers the columns
_OF_THE_VOTES = regex(r"不[算计]|[不未]当选|落选|列席|(?<![\da-zA-Z.])[-+＋－]\d{1,3}票?$")
PERSONAL = frozenset(
    {"性别", "民族", "年龄", "出生年月", "出生日期", "学历", "党派", "单位", "工作单位", "单位及职务", "单位职务"}
    | {"职务", "现任职务", "拟任职务", "类别", "政治面貌", "入党时间", "党龄", "籍贯", "文化程度"}
)


def tells_of_people(label: str, cells: Sequence[str]) -> bool:
    """Tell whether most cells of a row, one for each candidate, say who they are. Without a label only posts do.

    >>> tells_of_people("性别", ["男", "女"]), tells_of_people("", ["镇长", "财政所所长", "已退出"])
    (True, True)
    >>> tells_of_people("职务", ["○", "×"]), tells_of_people("7", ["镇长", "镇长"]), tells_of_people("", ["1", "1"])
    (False, False, False)
    """
    said = [text for cell in cells if (text := "".join(cell.split()))]
    if not FAMILIES.keys().isdisjoint(said):  # a ballot after all
        return False
    if folded(label) in PERSONAL:
        return 2 * sum(map(describes, said)) > len(said)
    if any(map(str.isdecimal, label)):
        return False
    bare = (ADDED.sub("", text) for text in said)  # 同志 is no post
    posts = (text for text in bare if len(text) > 1 and not is_likely_name(text))
    return 2 * sum(map(ends_as_post_or_unit, posts)) > len(cells)


def against_the_candidates(rows: Iterable[Mapping[tuple[int, int], str]]) -> dict[tuple[int, int], str]:
    """Return the cells of such rows that speak of somebody's votes or right to them, in however usual words.

    >>> against_the_candidates([{(1, 0): "职务", (1, 1): "书记", (1, 2): "委员", (1, 3): "委员 不计"}])
    {(1, 3): '委员 不计'}
    """
    found: dict[tuple[int, int], str] = {}
    for row in rows:
        if own := {cell: text for cell, text in row.items() if _OF_THE_VOTES.search(text)}:
            label, *others = row.values()
            found |= own if tells_of_people(label, others) else {}
    return found


def is_about(grid: Grid, row: int, people: Sequence[int]) -> bool:
    """Tell whether a row tells of those whose marks stand in the columns `people`, and holds no more than its label."""
    texts = grid.row_texts(row)
    beside = [text for column, text in enumerate(texts) if text.strip() and column not in people]
    figures = [text.strip("()（）号") for text in texts if text not in ("", "栏次", "序号", "编号")]
    if len(figures) >= len(people) > _SIGNS and figures == [str(at + 1) for at in range(len(figures))]:
        return True
    return len(beside) <= 1 and tells_of_people("".join(beside), [texts[column] for column in people])
