"""Words that take somebody's right to be elected away (没有被选举权), wherever a table of people or a note has them.

No more than these words is ever quoted: the rest of a row may be an illness or an address, and the screen the hall's.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tally.domain.regex import regex
from tally.sheets.table import Table

NO_MEMBER = regex(r"列席|特邀|旁听|预备(党员|期)|非党员|已(转出|调离)|(?<!\w)(群众|(入党)?积极分子|发展对象)(?!\w)")
LONGEST = 200  # characters that are looked at
_BARS = regex(
    "留置|逮捕|留党察看|开除|除名|立案|转出|调离|去世|病故|未转正|[无没]有?被?选举权|受.{0,6}处分|处分(人员|名单)"
    "|(取消|终止|停止|暂停).{0,4}(资格|权利)|(资格|权利)已?被?(取消|终止|停止)"
)
_CLEARS = regex("(没有?|未|无)(受|被(?!选)|发现|处分|立案|留置|逮捕|留党)|非预备")
_OF_THE_RIGHT = regex("(是否|有无)?(具?有|为|已)?(被选举权|(代表|参选|候选人)资格|资格审查(结果|意见)?|正式党员|转正)")
_OF_STANDING = regex("身份|政治面貌|党员(类[别型]|状态)|党籍")
_YES, _NO = ("是", "有", "√"), ("否", "无", "没有", "×", "不合格", "未通过", "不通过")
_HEADINGS = 5  # rows


def bar(text: str) -> str:
    """Return the words of a text that take somebody's rights away.

    >>> bar("因病住院，已转出"), bar("没有受过处分")
    ('转出', '')
    """
    clauses = (one for one in re.split("[，,。；;|]", text[:LONGEST]) if not _CLEARS.search(one))
    return next((said[0] for one in clauses if (said := _BARS.search(one) or NO_MEMBER.search(one))), "")


def barred_rows(sheet: Table) -> Iterator[tuple[int, Sequence[str], str]]:
    """Yield each row with a bar, the cells that may name whom it means, and the bar: it stands in the row, in a cell
    with its heading, over the names, or in what the sheet is called."""
    titles = (sheet.sheet, *("".join(texts) for texts in sheet.rows[:2] if sum(map(bool, texts)) == 1))
    called = next(filter(None, map(_of_all, titles)), "")
    heads = next((row for row in sheet.rows[:_HEADINGS] if any(_bare(text).endswith("姓名") for text in row)), ())
    headings = [*map(_bare, heads)]
    over = {at: words for at, text in enumerate(headings) if text.endswith("姓名") and (words := _of_all(text))}
    for number, texts in enumerate(sheet.rows):
        if words := bar("|".join(texts)) or next(filter(None, map(_answered, headings, texts)), called):
            yield number, texts, words
        else:
            yield from ((number, (text,), over[at]) for at, text in enumerate(texts) if text and at in over)


def _bare(text: str) -> str:
    return "".join(text[:LONGEST].split())


def _of_all(title: str) -> str:
    """Return the bar in what a list is called, unless it lists others too."""
    return "" if re.search("[及和与含]", title) else bar(title)


def _answered(heading: str, cell: str) -> str:
    """Return a cell with its heading where the two are a bar: 是否有被选举权：否."""
    text = cell.strip()
    denied = text in _NO and _OF_THE_RIGHT.fullmatch(heading)
    affirmed = (text in _YES and bar(heading)) or (text == "预备" and _OF_STANDING.search(heading))
    return f"{heading}：{text}" if denied or affirmed else ""
