"""Delimited text (CSV, TSV) as spreadsheet programs in China save it: UTF-8, GB 18030 or "Unicode text".

Delimited text parsed by Arrow, several times as fast as row by row, where both see the same cells in it.
"""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import islice
from typing import TYPE_CHECKING, Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place, warning
from tally.domain.regex import regex
from tally.sheets.inert import as_written, may_hold_inert
from tally.sheets.table import address

if TYPE_CHECKING:
    from tally.sheets.grid import Grid

DELIMITERS = ",\t;"
LONGEST_FIELD = 1 << 20
LONG_TEXT = 16 << 20  # bytes; a longer text is parsed by Arrow where it may be
LOOKED_AT = 30
_OF_A_BALLOT = regex(r"\s*(\w{0,4}-?\d+|[^\w\s]|[OoXx〇]|)\s*")  # a 票号 or a mark
_FEW = 10  # whole rows for each short one; more of these, and whoever wrote them omits what is empty
_SEP = regex(r"\Asep=[,;\t]\r?\n")  # tells Excel the delimiter, which shows no such row
_QUOTED = regex(r'"[^"]*"')


def read_delimited(data: bytes, shown: str, *, quoted: bool = True) -> tuple[list[list[str]], tuple[Problem, ...]]:
    """Return the rows of a text file and remarks on how it was read.

    Raises `Problems`: T314 when no encoding fits, T315 when the text is not a table, T304 when it holds zero bytes.
    An encoding other than UTF-8 is said (T313), because a name of two characters can be valid in both.
    So are a few rows that are shorter than the rest (T315).
    Without `quoted` a quotation mark may be part of a text, as where a format's files are written by many hands.
    The apostrophe before a text that would else be run as a formula is no part of it.
    """
    text, remarks = decode(data, shown)
    _refuse_zero_bytes(text, shown)
    csv.field_size_limit(LONGEST_FIELD)
    # Line ends that Windows has translated twice, and the end mark of its `copy a+b`.
    text = text.replace("\r\r\n", "\r\n").removesuffix("\x1a")
    delimiter = delimiter_of(text)
    try:
        rows = list(csv.reader(io.StringIO(_SEP.sub("", text), newline=""), delimiter=delimiter, strict=True))
    except csv.Error as reason:
        if not quoted:
            return [row for line in text.splitlines() for row in _rows_of(line, delimiter)], remarks
        raise Problems(
            [
                error(
                    "T315",
                    shown,
                    say("不是完整的表格文本（{reason}）", reason=str(reason)),
                    say("检查引号是否成对，或另存为 .xlsx"),
                )
            ]
        ) from None
    if may_hold_inert(text):
        rows = [[*map(as_written, row)] for row in rows]
    if quoted and '"' in text and text.count("\n") > len(rows):
        remarks += tuple(islice(_swallowed(rows, delimiter, shown), 1))
    return rows, (*remarks, *_uneven_rows(rows, shown)) if quoted else remarks


def _swallowed(rows: Sequence[Sequence[str]], delimiter: str, shown: str) -> Iterator[Problem]:
    """Warn of a cell that holds whole rows (T315): two ditto marks make one text of all that stands between them."""
    for number, row in enumerate(rows):
        for column, text in (cell for cell in enumerate(row) if "\n" in cell[1] and len(row) > 3):
            if count := sum(line.count(delimiter) == len(row) - 1 for line in text.split("\n")[1:]):
                found = say("这一格的引号把下面{count}行都括了进去，这些行没有读入", count=count)
                yield warning("T315", place(shown, address(number, column)), found, say("用记事本删去多余的引号"))


def _uneven_rows(rows: Sequence[Sequence[str]], shown: str) -> Iterator[Problem]:
    """Warn of a few ballots' rows with fewer or more cells than the others (T315): where a comma was lost or added,
    what follows it has moved under other names."""
    widths = Counter(map(len, rows))
    if len(widths) < 2:
        return
    [(usual, times)] = widths.most_common(1)
    odd = [at for at, row in enumerate(rows) if 1 < len(row) != usual and any(row) and _OF_A_BALLOT.fullmatch(row[0])]
    odd = odd if _FEW * len(odd) <= times else []
    if short := [at for at in odd if len(rows[at]) < usual]:
        found = say("有{count}行比别的行少几格，缺的当作末尾空着", count=len(short))
        yield warning("T315", place(shown, address(short[0])), found, say("核对这几行有没有漏掉逗号、错了列；补齐逗号"))
    # A row that ends in words is longer for them: a remark, a name written in.
    if long := [at for at in odd if usual < len(rows[at]) <= usual + 2 and not rows[at][-1].strip()]:
        found = say("有{count}行比别的行多几格", count=len(long))
        yield warning("T315", place(shown, address(long[0])), found, say("核对这几行有没有多打逗号、错了列"))


def _rows_of(line: str, delimiter: str) -> list[list[str]]:
    """Return a line's cells; where its quotation marks are not in pairs, they are what was written."""
    try:
        return list(csv.reader([line], delimiter=delimiter, strict=True))
    except csv.Error:
        return [line.split(delimiter)]


def read_lines(data: bytes, shown: str) -> tuple[list[list[str]], tuple[Problem, ...]]:
    """Return the lines of a text file, each as a row of one cell, and remarks on how it was read (T304, T314)."""
    text, remarks = decode(data, shown)
    _refuse_zero_bytes(text, shown)
    return [[line] for line in text.splitlines()], remarks


def decode(data: bytes, shown: str) -> tuple[str, tuple[Problem, ...]]:
    """Return a text, and a remark (T313) when it was not UTF-8; raises `Problems` (T314).

    A byte order mark is believed, then UTF-8 is tried, then GB 18030: detectors are wrong on short lists of names.
    """
    marked = data.startswith((b"\xff\xfe", b"\xfe\xff"))
    attempts = {"utf-16": "UTF-16"} if marked else {"utf-8-sig": "UTF-8", "gb18030": "GB 18030"}
    for codec, name in attempts.items():
        try:
            text = data.decode(codec)
        except UnicodeDecodeError:
            continue
        if name == "UTF-8":
            return text, ()
        found = say("按 {encoding} 编码读入", encoding=name)
        return text, (warning("T313", shown, found, say("核对姓名显示是否正确")),)
    raise Problems(
        [
            error(
                "T314",
                shown,
                say("文字编码读不出：既不是 UTF-8，也不是 GB 18030 或 UTF-16"),
                say("用表格软件打开，另存为 .xlsx 或“CSV UTF-8”"),
            )
        ]
    )


def _refuse_zero_bytes(text: str, shown: str) -> None:
    if "\0" in text:
        remedy = say("按文件的真实格式改好扩展名，或另存为 .xlsx 或 .csv")
        raise Problems([error("T304", shown, say("内容不是文本"), remedy)])


def delimiter_of(text: str) -> str:
    """Return the delimiter that most of the first lines hold equally often; of two as good, the first line's.

    A single line does not tell: titles, places and lists of names have commas of their own.
    """
    lines = [_QUOTED.sub("", line) for line in text.splitlines()[:LOOKED_AT]]
    if any("\t," in line or ",\t" in line for line in lines) and not any(
        re.search(r"[^,\t]\t+[^,\t]", line) for line in lines
    ):
        return ","  # exports put a tab beside each value, so that it stays a text
    used = [[line.count(delimiter) for line in lines if delimiter in line] for delimiter in DELIMITERS]
    agreeing = [max(map(counts.count, counts), default=0) for counts in used]
    first = next((line for line in lines if any(delimiter in line for delimiter in DELIMITERS)), "")
    return max(DELIMITERS, key=lambda delimiter: (agreeing[DELIMITERS.index(delimiter)], first.count(delimiter)))


class NotPlainError(Exception):
    """Python's reader might see other cells in a text, or might refuse it."""


@cache
def _quoted(delimiter: str) -> re.Pattern[bytes]:
    """Return the pattern of a cell in quotes, from where a cell may begin to where one may end."""
    mark = re.escape(delimiter.encode())
    return re.compile(rb'(?:(?<=%b)|(?<=\n)|\A)"(?:[^"]|"")*+"(?=%b|\r?\n|\Z)' % (mark, mark))


def first_row(text: str, delimiter: str) -> tuple[str, ...]:
    """Return the cells of the first row; raises `NotPlainError`."""
    csv.field_size_limit(LONGEST_FIELD)
    try:
        cells = next(csv.reader(io.StringIO(text, newline=""), delimiter=delimiter, strict=True), [])
    except csv.Error:
        raise NotPlainError from None
    if not cells:
        raise NotPlainError
    return tuple(cells)


def columns_of(data: bytes, delimiter: str, width: int) -> Sequence[Any]:
    """Return the Arrow columns of texts of some rows of UTF-8; an empty line is a row of empty cells.

    Raises `NotPlainError` where there are zero bytes, a carriage return alone, quotes elsewhere than around whole
    cells, texts kept from being run as formulas, rows of another width, bytes that are no UTF-8.
    """
    import pyarrow
    from pyarrow import csv as arrow

    quotes = data.count(b'"')
    if b"\0" in data or data.count(b"\r") != data.count(b"\r\n") or may_hold_inert(data):
        raise NotPlainError
    if quotes and quotes != sum(cell[0].count(b'"') for cell in _quoted(delimiter).finditer(data)):
        raise NotPlainError
    names = [str(at) for at in range(width)]
    try:
        table = arrow.read_csv(
            io.BytesIO(data),
            arrow.ReadOptions(use_threads=False, block_size=len(data) + 1, column_names=names),
            arrow.ParseOptions(delimiter=delimiter, newlines_in_values=True, ignore_empty_lines=False),
            arrow.ConvertOptions(column_types=dict.fromkeys(names, pyarrow.string()), strings_can_be_null=False),
        )
    except pyarrow.ArrowException:
        raise NotPlainError from None
    return list(table.columns)


def plain_grid(text: str, shown: str) -> Grid:
    """Return a whole text as a grid; raises `NotPlainError`."""
    from tally.sheets.grid import grid_of_texts

    delimiter = delimiter_of(text)
    heading = first_row(text, delimiter)
    columns = columns_of(text.encode(), delimiter, len(heading))
    return checked(grid_of_texts(shown, "", heading, [column.slice(1) for column in columns]))


def checked(grid: Grid) -> Grid:
    """Return the grid unless a cell holds more than Python's reader takes; raises `NotPlainError`."""
    if any(len(text) > LONGEST_FIELD for text in grid.texts):
        raise NotPlainError
    return grid
