"""Headings over names that say more than is read of them: 候选人（不赞成）, or 不赞成 in the row above 姓名.

Columns with like headings are read as one list. What people wrote to tell two of them apart must not be lost in that.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import APPROVE
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.sheets.grid import Grid

_NO_APPROVAL = regex(
    r"[^\d:：]{0,4}?([不未没]有?(赞成|同意|勾?选|[画划打])|反对|弃权|[划画去差]掉|划去|淘汰|[×✗✘叉△]|[xX]$"
    r"|无效|废|辨认|不清|模糊|存疑|更正)[^\d:：]{0,6}"
)
_AN_INSTRUCTION = regex("不[写填录用含]|除外|多选|另[写填列]")
_COUNTED = regex(r"[\d一二三四五六七八九十第名位个人续\s]")
_BARE = regex(r"(候选人|姓名|人选|名单)\d*")  # beside 赞成的候选人 these may be anybody
_ABOVE = 2  # rows


def qualified_lists(grid: Grid, row: int, columns: Mapping[int, str]) -> Iterator[Problem]:
    """Refuse `columns` of names, each with the answer it is read as, whose bracket is unlike that of their fellows, or
    of which a bracket or a cell above says that they are not approved of (T686)."""
    remedy = say(
        "表头只写一行，不加括号：“赞成的候选人”“不赞成的候选人”“弃权的候选人”；"
        "更正的改在原来那一格；无效票在“整票无效”一列写原因；看不清的由监票人裁定；两种选票各用一张工作表"
    )
    explicit = any(
        folded(grid.text(row, column)).startswith(("赞成", "同意", "所选", "选中", "推选")) for column in columns
    )
    first: dict[str, str] = {}
    above = [at for at in range(max(row - _ABOVE, 0), row) if not any(map(str.isdecimal, grid.row_texts(at)))]
    for column, answer in columns.items():
        note = normalise(grid.text(row, column)).note
        bare = _COUNTED.sub("", note)
        words = {row: note} | {at: "".join(grid.text(at, column).split()) for at in above}
        odd = [at for at, text in words.items() if answer == APPROVE and _denies(text)]
        odd += [row] if bare not in ("", first.setdefault(answer, bare)) else []
        heading = folded(grid.text(row, column))
        if explicit and answer == APPROVE and not odd and _BARE.fullmatch(heading):
            odd, words = [row], {row: heading}
        for at in odd[:1]:
            found = say("表头里写着“{text}”，这一列却会读作{answer}的人", text=words[at][:20], answer=answer)
            yield error("T686", grid.place(at, column), found, remedy)


def _denies(text: str) -> bool:
    return bool(_NO_APPROVAL.fullmatch(text)) and not _AN_INSTRUCTION.search(text)
