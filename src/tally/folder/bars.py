"""Words that take somebody's right to be elected away (没有被选举权), wherever a table of people or a note has them.

No more than these words is ever quoted: the rest of a row may be an illness or an address, and the screen the hall's.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Container, Iterator, Sequence

from tally.domain.regex import regex
from tally.sheets.table import Table

NO_MEMBER = regex(r"列席|特邀|旁听|预备(党员|期)|非党员|已(转出|调离)|(?<!\w)(群众|(入党)?积极分子|发展对象)(?!\w)")
LONGEST = 200  # characters that are looked at
SHORT = 20  # characters of a remark; longer cells tell of a life
SURE = regex(  # in whatever list they stand; the other words are in many a life and many a post
    "留置(?!看护|场所|中心|保障|管理|专班)|逮捕|判刑|留党[察查]看|留察|开除党籍|双开|除名|退党|劝退|去世|病故|已故|死亡|未转正|预备党员|预备期(?![满是已])|已转出|^已调离$|不得当选"
    "|([无没]有?|不具[有备])被?选举权|(取消|终止|停止|暂停).{0,4}(资格|权利|党籍)|(资格|权利)已?被?(取消|终止|停止)"
)
_PERHAPS = regex("开除|立案|转出|调离|受.{0,6}处分|处分(人员|名单)")
_ASIDE = regex(  # what people add to a post, cut short
    r"[(（\[【，,、;；/\s:：—-]\s*(预备|待转正|非党|党外|非中共|无党派|(?:共青)?团员|群众|列席)"
    r"(?:党员|人士|干部)?\s*(?:[)）\]】，,、;；/]|$)"
)
_DENIED = regex(  # before such words; 因非法集资被 and 未缴党费被 deny nothing
    "((没|未|无|不存在|不是)([曾经有受到过被因和或及、]|任何|违[纪法]|发现|党纪|政务|组织|立案|[审调]查|处分|采取|留置|逮捕)*|非)$"
)
_AT_WORK = regex("(负责|办理|查办|牵头|主持|宣读|分管|发展|培养)[^被]*$")  # the discipline committee detains others
_OF_KIN = regex("([父母]亲?|[家亲][属人]|爱人|配偶|丈夫|妻子)(因病|已)?$")
_OVER = regex("(?<![未待])转正$|转为正式|预备期满(?!.{0,3}[未待不])|[已，](解除(?!.{0,4}(职务|合同))|恢复)|已满")
_VOUCHES = regex("承办|经办|介绍|联系")  # headings
_OF_THE_RIGHT = regex(
    "(是否|有无)?(具?有|为|已)?(被选举权|(代表|参选|候选人)资格|(资格)?审查(结果|意见)?|通过|正式党员|转正)"
)
_OF_STANDING = regex("身份|政治面貌|党员(类[别型]|状态)|党籍")
_YES, _NO = ("是", "有", "√"), ("否", "无", "没有", "×", "不合格", "未通过", "不通过")
_A_SECTION = regex(r"\W?[一二三四五六七八九十]\W.+")
_HEADINGS = 5  # rows


def bar(text: str) -> str:
    """Return the words of a text that take somebody's rights away, the surest first.

    >>> [bar(text) for text in ("因病住院，已转出", "立案并留置", "未曾受过处分", "办理留置案件")]
    ['已转出', '留置', '', '']
    """
    clauses = re.split("[，,。；;|]", text[:LONGEST])
    found = (said for words in (SURE, _PERHAPS, NO_MEMBER) for clause in clauses for said in words.finditer(clause))
    return next((said[0] for said in found if not is_undone(said.string[: said.start()])), "")


def surely_bars(text: str) -> str:
    """Return the bar in a short cell of somebody's own row, where it can hardly be part of a life or a post.

    >>> [surely_bars(text) for text in ("老党员，已故", "特邀代表", "特邀监督员", "2019年调离原单位")]
    ['已故', '特邀', '', '']
    >>> [surely_bars(text) for text in ("东村委员（预备）", "副镇长，党外", "民兵连长（预备役）", "党外干部科科长")]
    ['预备', '党外', '', '']
    """
    aside = _ASIDE.search(text) if len(text) <= LONGEST and not _OVER.search(text.rstrip("）) ")) else None
    if aside and not (aside[0][0] == "、" and is_undone(text[: aside.start()])):  # 负责党员、团员 is a task
        return aside[1]
    words = bar(text) if len(text) <= SHORT and not _OVER.search(text) else ""
    return words if SURE.search(words) or text.strip().removeprefix(words) in ("", "代表", "人员") else ""


def barred_alone(table: Table, rows: Collection[int], *, but: Container[int]) -> dict[int, str]:
    """Return by row the bar in a short cell of any column `but` some. What half a column says, such as 预备 beside the
    day of joining, is how that column is filled."""
    cells = ((row, at, text) for row in sorted(rows) for at, text in enumerate(table.rows[row]) if at not in but)
    bars = [(row, at, words) for row, at, text in cells if 0 < len(text) <= SHORT and (words := surely_bars(text))]
    times = Counter(at for _, at, _ in bars)
    return {row: words for row, at, words in bars if 2 * times[at] < len(rows)}


def is_undone(before: str) -> bool:
    """Whether the words before a bar deny it, or make it somebody else's."""
    return any(words.search(before) for words in (_DENIED, _AT_WORK, _OF_KIN))


def barred_rows(sheet: Table, file: str = "") -> Iterator[tuple[int, Sequence[str], str]]:
    """Yield each row with a bar, the cells that may name whom it means, and the bar: it stands in the row, in a cell
    with its heading, over the names, or in what the section, the sheet or its `file` is called."""
    titles = (sheet.sheet, *("".join(texts) for texts in sheet.rows[:2] if sum(map(bool, texts)) == 1), file)
    called = next(filter(None, (bar_of_all(title) for title in titles if not _A_SECTION.match(title))), "")
    heads = next((row for row in sheet.rows[:_HEADINGS] if any(_bare(text).endswith("姓名") for text in row)), ())
    headings, section = [*map(_bare, heads)], ""
    people = [at for at, text in enumerate(headings) if text.endswith("姓名") and not _VOUCHES.search(text)]
    over = {at: words for at in people if (words := bar_of_all(headings[at]))}
    for number, texts in ((number, texts) for number, texts in enumerate(sheet.rows) if any(texts)):
        if _A_SECTION.match(texts[0]) and not any(texts[1:]):
            section = bar_of_all(texts[0])
        own = bar("|".join(filter(None, texts))) or next(filter(None, map(_answered, headings, texts)), "")
        if words := own or section or called:  # other columns name a father, or whoever vouches
            yield number, [name for at in people if (name := sheet.text(number, at))] or texts, words
        else:
            yield from ((number, (text,), over[at]) for at, text in enumerate(texts) if text and at in over)


def _bare(text: str) -> str:
    return "".join(text[:LONGEST].split())


def bar_of_all(title: str) -> str:
    """Return the bar in what a list is called, unless it lists others too."""
    return bar(title) if all(map(bar, re.split("[及和与含]", title[:LONGEST]))) else ""


def _answered(heading: str, cell: str) -> str:
    """Return a cell with its heading where the two are a bar: 是否有被选举权：否."""
    text = cell.strip()
    denied = text in _NO and _OF_THE_RIGHT.fullmatch(heading) and not (text in ("无", "没有") and "审查" in heading)
    asked = text in _YES and "满" not in heading and bar(heading.removeprefix("有无"))
    return f"{heading}：{text}" if denied or asked or (text == "预备" and _OF_STANDING.search(heading)) else ""
