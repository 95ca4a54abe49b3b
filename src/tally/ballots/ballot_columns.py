"""The columns that speak of a whole ballot (票号, 张数, 整票无效, 备注), each declared once.

Headings, layouts, Parquet, the comparison of two entries and of two records all ask `BALLOT_COLUMNS`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping
from functools import lru_cache

from tally.ballots.heading_words import in_a_corner
from tally.domain.ballot import VoidReason
from tally.domain.frozen import frozen
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex

NUMBER_HEADING, TIMES_HEADING, VOID_HEADING, REMARK_HEADING = "票号", "张数", "整票无效", "备注"
VOID_WORDS = {
    "无法辨认": VoidReason.UNREADABLE,
    "非本次选票": VoidReason.WRONG_FORM,
    "有记号": VoidReason.MARKED,
    "破损": VoidReason.DAMAGED,
    "其他": VoidReason.OTHER,
    "超选": VoidReason.OVERVOTE,
}
_OVERVOTED = ("所选人数多于应选名额", "所选人数多于应选人数", "多选")  # as the papers and the regulation put it
_IN_PART = regex(r"^\s*(部分|[此该本][格栏项人])(无效|作废)\s*$")
TO_VOID = say("无效票要在“整票无效”一列逐张写明原因，写在别处不算；不是无效票的，不用写")
# May also say how many people a ballot chose, or how many votes somebody got.
UNSURE_TIMES = frozenset(
    {"票数", "人数", "数量", "选票数", "选票数量", "次数", "出现次数", "个数", "计数", "频数", "频次", "份", "相同票"}
    | {"计数项:票号", "计数项:序号", "count", "weight", "ballots", "quantity"}
)
_ALIKE = [word + of for word in ("同样", "相同", "一样", "同类", "重复", "代表") for of in ("", "的")]
SURE_TIMES = frozenset(
    {f"{alike}{ballot}{unit}数" for alike in ("", *_ALIKE) for ballot in ("", "票", "选票") for unit in "张份"}
    | {f"{alike}{ballot}数" for alike in _ALIKE for ballot in ("票", "选票")}
    | {f"{this}{heap}{unit}数" for this in "本该此每" for heap in "类种" for unit in ("张", "票", "票张")}
    | {"重复次数", "几张", "copies"}
)
_OF_NUMBERS = ("票號", "选票号", "选票号码", "选票编号", "选票序号", "编号")
_IN_A_CORNER = in_a_corner("票号", "选票编号", "选票", "编号")
OF_VALIDITY = regex("[有无]效|废|状态")
_SO_MANY = regex(r"([0-9０-９]{1,8})\s*[张份]?")


@frozen(eq=False)
class BallotColumn:
    """A column under `heading`, or under one of its `synonyms` (without spaces, in small letters).

    `meaning` gives what a cell's text, stripped, means; None where nothing reads it, and then `refusal(place, text)` is
    the problem. Two entries and two records are compared by meanings, so a column without is not compared. An empty
    cell means what a sheet without the column does.

    What is `on_the_paper` was seen on one contest's ballot: a row that holds nothing else is a typed ballot, and where
    contests share a row each needs its own column. Any other holds for the whole row.
    """

    heading: str
    synonyms: tuple[str, ...] = ()
    meaning: Callable[[str], Hashable | None] | None = None
    refusal: Callable[[str, str], Problem] | None = None
    on_the_paper: bool = False


def times_of(text: str) -> int | None:
    """Return for how many equal ballots a row stands.

    >>> [times_of(text) for text in ("", "6", "６张", "0", "1.5")]
    [1, 6, 6, None, None]
    """
    match = _SO_MANY.fullmatch(text or "1")
    return (int(match[1]) or None) if match else None


def _void_reason(text: str) -> Hashable | None:
    return (VoidReason.OVERVOTE if fold(text) in _OVERVOTED else VOID_WORDS.get(fold(text))) if text else ""


def with_void(remedy: Message, text: str) -> Message:
    """Return the advice to delete a text; where it may say which ballots are void, how to say that comes first."""
    if _IN_PART.search(text):
        return say("只是一格无效的，在那一格写“无法辨认”，不要填“整票无效”；{rest}", rest=remedy)
    return say("{one}；{rest}", one=TO_VOID, rest=remedy) if OF_VALIDITY.search(text) else remedy


def with_times(remedy: Message, texts: Iterable[str]) -> Message:
    """Return the advice to delete a column; where its texts may be numbers of equal ballots, how to say that comes
    first: without them each heap would be counted as one ballot."""
    times = {times_of(text) for text in texts if text != "0"}  # a team may have none of a heap
    if None in times or times <= {1}:
        return remedy
    return say("{one}；{rest}", one=say("是同样的票有几张的，表头改为“张数”，不要删去"), rest=remedy)


def _no_void_reason(where: str, text: str) -> Problem:
    remedy = say("填：{words}；不是整票无效的留空", words=tuple(VOID_WORDS))
    if "党委" in text or "纪委" in text:  # without these words it would void the ballot of whoever has the column
        remedy = say("这一列只管一种选票；每种选票各用一列“整票无效”，紧接在自己的候选人后面。{remedy}", remedy=remedy)
    return error("T340", where, say("读不懂整票无效的原因“{text}”", text=text), remedy)


BALLOT_COLUMNS: Mapping[str, BallotColumn] = {
    "number": BallotColumn(
        NUMBER_HEADING,
        (*_OF_NUMBERS, *_IN_A_CORNER, "ballot", "ballotno", "ballotno.", "ballot#", "ballotid"),
    ),
    "void": BallotColumn(VOID_HEADING, ("void",), _void_reason, _no_void_reason, on_the_paper=True),
    "times": BallotColumn(TIMES_HEADING, (*SURE_TIMES, *UNSURE_TIMES), times_of),  # refused as a whole column
    "remark": BallotColumn(REMARK_HEADING, ("remark", "remarks")),
}


@lru_cache(maxsize=32768)
def ballot_column(heading: str) -> str | None:
    """Return which kind of `BALLOT_COLUMNS` a folded heading announces, or may announce.

    >>> [ballot_column(text) for text in ("张数", "同样的选票张数", "份数", "票数", "得票数", "票号")]
    ['times', 'times', 'times', 'times', None, 'number']
    """
    kinds = (kind for kind, column in BALLOT_COLUMNS.items() if heading == column.heading or heading in column.synonyms)
    return next(kinds, None)


def is_of_the_row(kind: str) -> bool:
    """Tell whether a kind is one of `BALLOT_COLUMNS` that is not on the paper."""
    return kind in BALLOT_COLUMNS and not BALLOT_COLUMNS[kind].on_the_paper


def meanings() -> dict[str, Callable[[str], Hashable | None]]:
    """Return what the cells mean, by the heading of each column that is compared."""
    return {column.heading: column.meaning for column in BALLOT_COLUMNS.values() if column.meaning}
