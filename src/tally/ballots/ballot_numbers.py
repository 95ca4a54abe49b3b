"""票号, the number given to a ballot at the counting table: how two are compared, and what is no such number."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Sequence

import numpy as np

from tally.ballots.ballot_columns import with_void
from tally.ballots.suspicion import each
from tally.domain.legend import FAMILIES, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid, Rows

_MONTH, _NTH = "(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)", r"([012]?\d|3[01])"
_DATE = regex(  # as it is stored, and as it is shown, which is what a .csv gets
    r"\d{4}-\d\d-\d\d([ T].*)?|\d\d:\d\d:\d\d|(\d{4}年)?\d\d?月\d\d?日|\d{4}年\d\d?月"
    rf"|{_NTH}-{_MONTH}(-\d\d)?|{_MONTH}-\d\d|20\d\d/(0?\d|1[012])/{_NTH}|{_NTH}/{_NTH}/20\d\d"
)
_TWO_NUMBERS = regex(r"(?<=\d)\s+(?=\d)(?!\d{3})|(?<=[①-⑳])\s*(?=[①-⑳])")  # 3 5 is not 35; 1 005 is 1005
_OF_A_RESULT = regex(r"半数|过半|[当落]选|得票|名次|排名|[第前后]\d+[名位]|[≥＞>]\s*\d+票|\d票以上")
WITHHELD = (
    "不赞成|不同意|反对|弃权|[划涂]掉|划去?|[不未没][选投]|差(?!额)"  # heaps are called after whom they leave out
)
_OF_A_HEAP = regex(rf"(?>{WITHHELD})(?!票|人?数|[合小总]计)\w\w.*|零散|散票|其[他余]|全(选|赞成)")
_NUMBERING = regex(r"[\dA-Za-z]")
# 7号, 第7号, 7., No.7 and #7 are 7, and so is what somebody noted beside it: 7补录, 7（作废）, 7*
_WORDED = regex(
    r"(?!\d+张)(?:第|no\.?|[#'‘’`]|选?票号?:?)?(\d+)[号张.、]?\(?(?:补录?|重录?|改|更正|空白|作?废|无效|票|[*?!])*\)?"
)

MOST_SHOWN = 10


def number_key(text: str) -> int | str:
    """Return a 票号 as it is compared: 001, １, 1号 and 1 are one number, A-7 and ａ-7 another.

    >>> number_key("001"), number_key("１"), number_key("第1号"), number_key(" A-7 "), number_key("ａ -7")
    (1, 1, 1, 'a-7', 'a-7')
    >>> number_key("7重录"), number_key("7（作废）"), number_key("7甲")
    (7, 7, '7甲')
    >>> number_key("第7号/03") == number_key("7/3")  # the third ballot of a row that stands for several
    True
    """
    bare = text.strip()
    row, stroke, nth = bare.rpartition("/")
    if stroke and nth.isdecimal() and len(nth) < 10:
        return f"{number_key(row)}/{int(nth)}"
    if not bare.isdecimal():
        bare = _TWO_NUMBERS.sub("、", bare)
        plain = bare if bare.isascii() else unicodedata.normalize("NFKC", bare)
        bare = "".join(plain.casefold().split())
        worded = _WORDED.fullmatch(bare)
        bare = worded[1] if worded else bare
    return int(bare) if bare.isdecimal() and len(bare) < 4000 else bare


def row_number(ballot: str) -> str:
    """Return the 票号 of the row that a ballot is one of several equal ones of: 7 for the ballot 7/3 (张数).

    >>> row_number("7/3"), row_number("7")
    ('7', '7')
    """
    row, stroke, nth = ballot.rpartition("/")
    return row if stroke and nth.strip().isdecimal() else ballot


def in_short(numbers: Sequence[str], most: int = MOST_SHOWN) -> str:
    """Return 票号 in a few words: what follows one on another as a range, and only the first so many of them.

    >>> in_short(["3", "4", "5", "6", "9"]), in_short(["A-1", "A-3"])
    ('3—6、9', 'A-1、A-3')
    >>> in_short(["第1组-9", "第1组-10", "第2组-11"])
    '第1组-9—第1组-10、第2组-11'
    """
    runs: list[list[str]] = []
    for number in numbers:
        if runs and _follows(number, runs[-1][-1]):
            runs[-1].append(number)
        else:
            runs.append([number])
    shown = [run[0] if len(run) == 1 else f"{run[0]}—{run[-1]}" for run in runs[:most]]
    return "、".join(shown) + ("……" if len(runs) > most else "")


def _follows(number: str, before: str) -> bool:
    (pile, _, own), (its_pile, _, other) = number.rpartition("-"), before.rpartition("-")
    return pile == its_pile and isinstance(key := number_key(own), int) and number_key(other) == key - 1


def shape(text: str) -> str:
    """Return how a 票号 is made: what it is, with one 0 for whatever digits stand in a row.

    >>> shape("１2"), shape("A-7"), shape("第二组")
    ('0', 'a-0', '第二组')
    """
    key = number_key(text)
    return "0" if isinstance(key, int) else re.sub(r"\d+", "0", key)


def unlike_numbers(grid: Grid, column: int, unmarked: Iterable[int], marked: Sequence[int]) -> list[Problem]:
    """Refuse rows without a mark whose 票号 is made like none of those with marks (T343): what parts the ballots of two
    teams, or a total nobody filled in, would count as a blank ballot."""
    rows = [row for row in unmarked if grid.text(row, column).strip()]
    known = {shape(grid.texts[code]) for code in grid.used(grid.codes[column, marked])} if rows else set()
    strange = [row for row in rows if shape(grid.text(row, column)) not in known]
    return each(strange, lambda row: unlike_number(grid, row, column, grid.text(row, column).strip()))


def unlike_number(grid: Grid, row: int, column: int, number: str) -> Problem:
    """Return the problem of a 票号 made like no other, in a row without a mark (T343)."""
    return error(
        "T343",
        grid.place(row, column),
        say("“{number}”不像票号，这一行又没有符号", number=number[:20]),
        with_void(say("不是选票的，删去这一行；是空白票的，备注写“空白票”"), number),
    )


def plain_numbers(texts: Sequence[str]) -> Rows | None:
    """Return 票号 that are all written in plain digits as whole numbers, None where any is not.

    >>> plain_numbers(["001", "2"]), plain_numbers(["1", ""]), plain_numbers(["１"])
    (array([1, 2]), None, None)
    """
    joined = "".join(texts)
    if not (joined.isascii() and joined.isdecimal()) or not set(map(len, texts)) <= set(range(1, 19)):
        return None
    return np.fromstring(" ".join(texts), dtype=np.int64, sep=" ")


def check_numbers(grid: Grid, column: int, rows: Rows, *, of_heaps: bool = False) -> list[Problem]:
    """Return the problems of the numbers in a column: T343 no number of a ballot, T344 one number twice.

    Those `of_heaps` may be words that say how a heap is marked.
    """
    texts = [grid.texts[code] for code in grid.codes[column, rows].tolist()]
    whole = plain_numbers(texts)
    if whole is not None and _all_differ(whole):
        return []
    found = zip(rows.tolist(), texts, strict=True)
    filled = [(row, text.strip()) for row, text in found if text.strip()]
    mangled = [(row, text) for row, text in filled if is_mangled(text)]
    wordy = [one for one in wordy_numbers(filled) if not (of_heaps and _OF_A_HEAP.fullmatch(one[1]))]
    first: dict[int | str, int] = {}
    seen = [(row, text, first.setdefault(number_key(text), row)) for row, text in filled]
    twice = [again for again in seen if again[0] != again[2]] if len(first) < len(seen) else []

    def met_before(again: tuple[int, str, int]) -> Problem:
        row, text, before = again
        found = say("票号{number}已在第{row}行用过", number=text[:20], row=grid.row_number(before))
        if grid.row_number(before) == grid.row_number(row):  # ballots stand beside one another
            found = say("票号{number}已在 {cell} 用过", number=text[:20], cell=grid.address(before, column))
        return error(
            "T344",
            grid.place(row, column),
            found,
            say("核对是否重复录入了同一张票；几个组各从1编起的，票号前面加上组名（二组-1），或一组一张工作表"),
        )

    return (
        each(mangled, lambda number: mangled_number(grid, number[0], column, number[1]))
        + each(wordy, lambda number: wordy_number(grid, number[0], column, number[1]))
        + each(twice, met_before)
    )


def wordy_numbers(filled: Sequence[tuple[int, str]]) -> list[tuple[int, str]]:
    """Return those 票号, with their rows, that have neither digit nor letter, or are signs or the label of a result
    (前4名), where others are not."""
    wordy = [
        (row, text)
        for row, text in filled
        if not _NUMBERING.search(text) or set(fold(text)) <= set(FAMILIES) or _OF_A_RESULT.search(text)
    ]
    return wordy if len(wordy) < len(filled) else []


def wordy_number(grid: Grid, row: int, column: int, number: str) -> Problem:
    """Return the problem of a 票号 that is a word or a sign (T343)."""
    return error(
        "T343",
        grid.place(row, column),
        say("“{number}”像是选举的结果，不是票号", number=number[:20])
        if _OF_A_RESULT.search(number) and _NUMBERING.search(number)
        else say("“{number}”不像票号：别的票号里有数字或字母", number=number[:20]),
        with_void(say("照选票改正票号；不是选票的，删去这一行"), number),
    )


def _all_differ(numbers: Rows) -> bool:
    ordered = np.sort(numbers)
    return bool((ordered[1:] != ordered[:-1]).all())


def is_mangled(text: str) -> bool:
    """Whether a 票号 is what a spreadsheet program made of it: a date, a time, a fraction, a negative number.

    >>> [is_mangled(text) for text in ("2026-01-02", "01:02:00", "-3", "1.5", "1-2", "A-7")]
    [True, True, True, True, False, False]
    """
    return not text.removesuffix(".").isdecimal() and (
        text.lstrip("-").replace(".", "", 1).isdecimal() or _DATE.fullmatch(text) is not None
    )


def mangled_number(grid: Grid, row: int, column: int, number: str) -> Problem:
    """Return the problem of a 票号 that is no number of a ballot (T343)."""
    return error(
        "T343",
        grid.place(row, column),
        say("票号“{number}”像是被表格软件改成了日期或小数", number=number[:20]),
        say("是“组.号”的，把这一列设为“文本”，照选票写成 1-1、1-10：小数分不清 1.1 和 1.10")
        if re.fullmatch(r"\d\d?\.\d{1,3}", number)
        and grid.text(row - 1, column).count(".") + grid.text(row + 1, column).count(".")
        else say("把这一列设为“文本”，照选票重新填写；一行代表几张同样的票（如1-6）的，另加“张数”一列"),
    )
