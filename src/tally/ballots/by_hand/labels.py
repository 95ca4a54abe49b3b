"""What headings and titles say of the figures under them (名目): votes, sums, ranks, or something else altogether."""

from __future__ import annotations

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.remarks import Cell
from tally.ballots.total_rows import CHECK_OF_TOTALS, is_called_total
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_result, is_total
from tally.sheets.grid import Grid

WITHHELD = ("oppose", "abstain", "unclear")
LINES = 100
MOST_WORDS = 5_000  # distinct texts of a sheet that people look through themselves
LONGEST_NAME = 20  # characters
WHOLE = regex(r"\d{1,9}票?")
SUMS_UP = regex(
    r"\D[:：]\s*\d|[合总小共]计|得票|票数|率|名次|排名|\d票|[当落]选|唱票(?![人员])|复核[:：]\D+\d|[(（]\d\d+[)）]"
)
Found = tuple[Cell, list[str]]
VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
RANKS = frozenset(of + rank for of in ("", "总", "得票", "票数") for rank in ("名次", "排名", "排序"))
ABOVE = 3  # rows over the headings
ABREAST = 8  # cells next to a name
SIGNED = regex(r"[-+]?\d{1,6}票?")
_NO_VOTES = regex(
    "[龄岁号码年月日率比%％序排座桌室房楼层页差元费额]|地点|电话|手机|时间|笔画|[名届]次|[得评总]分|分数|人数|半数"
    "|[领需未]|实到|收回|有效"
    "|不赞成|不同意|反对|弃权|无效|×|另选|其中|[组类性]别|小组$|代表团$|选区|推荐|预选|测评"
)
_OTHER_LISTS = regex(
    "名册|(代表|候选人|人员)名单|主席[团台]|签到|简[历介]|座[位次]|分工|住宿|通讯|推荐|(?<!经)预选|测评|考[察核]|上一?[届次]"
    "|酝酿|[联政]审|征求意见|代表构成"
)


def may_sum_up(grid: Grid) -> bool:
    """Whether a sheet of ballots has any of the words with which people sum it up."""
    words = grid.texts.words
    if len(words) > MOST_WORDS or not grid.rows:
        return False
    ends = (*range(grid.rows)[:ABOVE], *range(grid.rows)[-ABREAST:])
    last = (*(grid.text(row, 0) for row in ends), *grid.row_texts(0)[-ABREAST:])
    if grid.text(grid.rows - 1, 1).isdecimal() and is_likely_name(grid.text(grid.rows - 1, 0)):
        return True
    texts = [grid.texts[code] for code in words]
    labels = (*last, *(text for text in texts if len(text) < LONGEST_NAME and not kind_of(text)))  # 赞成 may be a mark
    return bool(SUMS_UP.search(" ".join(texts))) or any(called_sums(label) or follows(label) for label in labels)


def called_sums(label: str) -> bool:
    """Whether a label heads totals: whatever makes the reader leave a row out must have it compared."""
    return not label.isdecimal() and (kind_of(label) == "approve" or is_called_total(label))


def follows(label: str) -> bool:
    """Whether a label heads what follows from totals: ranks, results, a check."""
    return is_result(label) or CHECK_OF_TOTALS.fullmatch(label) is not None


def are_votes(heading: str) -> bool:
    """Whether a heading calls its figures approvals, or their sum."""
    return folded(heading) in VOTES or kind_of(heading) == "approve" or is_total(heading)


def title_of(grid: Grid) -> str:
    """Return all that a sheet is called: its file's name, its own, its first cell."""
    return f"{grid.file.rpartition('/')[2]} {grid.sheet} {''.join(grid.text(0, 0)[:LINES].split())}"


def may_be_votes(grid: Grid, heading: str) -> bool:
    """Whether figures under a heading may be approvals in this vote."""
    known = heading in VOTES or kind_of(heading) in ("", "approve")
    return known and not _NO_VOTES.search(heading) and not is_other_list(grid)


def is_other_list(grid: Grid) -> bool:
    """Whether a sheet is called one of the lists that name the same people for other ends."""
    return _OTHER_LISTS.search(title_of(grid)) is not None
