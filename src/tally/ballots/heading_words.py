"""What the columns of a ballot sheet are called that are nobody's (表头用语), and how headings are compared."""

from __future__ import annotations

from functools import lru_cache

from tally.domain.regex import regex
from tally.names.normalise import normalise


def in_a_corner(*numbers: str) -> list[str]:
    """Return the texts of a cell with a line through it (斜线表头), which heads both the people and such numbers."""
    pairs = (pair for who in ("候选人", "姓名") for number in numbers for pair in ((who, number), (number, who)))
    return [line.join(pair) for pair in pairs for line in ("", "\\", "/")]


HEADER_WITHIN = 50
SIGNED = regex(r"\s*(总?[监计唱记]票[人员]|录入[人员]?|复核人?)\s*[:：]")
WRITE_IN, SIGN = "另选他人", "符号"  # 另选他人1, 另选他人1符号
COVER = "封面"  # the first sheet of an entry workbook: the figures of the count, and who typed
# The 票号 where there is no other, else never read.
COUNTING = frozenset(
    {"序号", "id", "no", "no.", "选票", "票型", "票序", "票次", "顺序号", "流水号", *in_a_corner("序号")}
)
NEVER_READ = frozenset({"行", "已选", "提示"})
HINTS = ("缺票号", "票号重复", "超选", "空白票请在备注写明")  # what the entry workbook works out under 提示
FILE_OF_ORIGIN = (
    "source.name",
    "源.名称",
    "来源文件",
    "文件名",
    "文件名称",
    "扫描文件",
    "图片",
    "图像",
)  # added by programs
# What a counting table writes down for itself beside the ballots.
BOOKKEEPING = frozenset(
    {"录入人", "录入员", "录入时间", "录入日期", "复核人", "复核员", "核对人", "校对人", "时间", "日期", "组别", "小组"}
    | {"计票组", "票箱", "箱号", "票箱号", "页码", "页", "代表团", "选区", "批次", "批号", "扫描时间"}
    | {"投票箱", "捆号", "包号", "录入人签字", "录入员签字", "计票人签字", "监票人签字"}
    | {"监票人", "监票员", "计票人", "计票员", "唱票人", "唱票员", "记票人", "记票员", "审核人", *FILE_OF_ORIGIN}
)
# Verdicts on each ballot, by what a tick under them means: see `checked_columns`.
CHECKED = frozenset(
    {"是否复核", "是否核对", "有效/无效", "结论"}
    | {done + result for done in ("复核", "核对", "校对", "审核", "校验", "检查", "判定") for result in ("", "结果")}
)
VALID = frozenset({"是否有效", "有效", "有效票", "有效性", "是否有效票", "有效否"})
VOID = frozenset({"是否无效", "是否无效票", "是否废票", "是否作废"})
OVERVOTED = frozenset({"是否超选", "是否多选", "超选", "多选", "超选否", "超选检查", "超选判断"})
VERDICTS = CHECKED | VALID | VOID | OVERVOTED
NOTES = frozenset({"说明", "情况", "情况说明", "核对情况", "附注"})  # the 备注 where there is no other, else never read


@lru_cache(32768)  # every layout asks this of the same first rows
def folded(text: str) -> str:
    """Return a heading as it is compared: without spaces, in small letters.

    >>> folded(" 票　号 "), folded("Ballot #")
    ('票号', 'ballot#')
    """
    if text.isascii() and text.isalnum():
        return text.lower()
    return "".join(normalise(text).written.split()).lower() if text.strip() else ""
