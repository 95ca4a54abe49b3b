"""Opens every file of people and ballots, whatever its format: read once, hashed, and never written.

Everything is parsed from the bytes that were hashed. Two readers stand behind the door for .xlsx, one for ordinary
sheets and one, by Arrow columns, for sheets with a million cells; .ods and .xls have their own. All give the same grid.

Which sheet of a workbook is meant: the one that is named, or the only one there is.

Files of ballots that are not read, known by how they begin, each with the way on.
"""

from __future__ import annotations

import hashlib
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from tally.domain.failure import reason_of
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error
from tally.sheets.formats.approval_lists import LISTS, read_lists
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.table import Table

if TYPE_CHECKING:
    from tally.sheets.grid import Grid
import re

LINES = frozenset({".soc", ".soi", ".toc", ".toi", ".cat", ".abif"})  # text whose commas part no cells
TABLES = frozenset({".csv", ".tsv", ".txt"})
DELIMITED = TABLES | LINES | {".pb", ".cvr"}
_TABLES = frozenset({".xlsx", ".xls", ".et", ".ods", ".csv", ".parquet"})
_LOOKED_AT = 1000  # files beside one that is not there
_ZIP, _OLE = b"PK\x03\x04", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_OLD = frozenset({".xls", ".et"})


class Workbook(Protocol):
    """A file of sheets: what was read of it is fixed by its SHA-256."""

    shown: str
    sha256: str

    @property
    def problems(self) -> tuple[Problem, ...]:
        """What is to be said of the file as a whole."""

    @property
    def sheet_names(self) -> tuple[str, ...]:
        """The sheets in their order; a delimited file holds one, named as the file."""

    def table(self, sheet: str) -> Table:
        """Return a sheet of people; raises `Problems`."""

    def grid(self, sheet: str) -> Grid:
        """Return a sheet of ballots; raises `Problems`."""


def open_workbook(path: Path, shown: str) -> Workbook:
    """Open a file of sheets, named `shown` in problems.

    Raises `Problems`: T300 missing, T301 a folder or device, T302 not readable, T303 empty, T304 not what its name
    says, T305 protected by a password, T306 damaged, T307 too large, T308 a lock file, T309 a format that is
    not read; and those of `read_delimited`, `read_opendocument` and `read_binary_workbook`.
    """
    data = _read(path, shown)
    sha256 = hashlib.sha256(data).hexdigest()
    suffix = path.suffix.lower()
    if data.startswith(_OLE):
        return _ole(data, suffix, shown, sha256)
    if suffix in DELIMITED:
        if data.startswith(_ZIP):
            raise _refuse("T304", shown, say("名为 {suffix}，内容却是工作簿", suffix=suffix), say("扩展名改为 .xlsx"))
        return Delimited(data, shown, sha256, path.stem)
    if suffix in LISTS and (sheets := read_lists(data, shown, path.stem, suffix)) is not None:
        return StoredWorkbook(sheets, shown, sha256, len(data), apart=True)
    if not data.startswith(_ZIP):
        if known := strange(data, shown):
            raise Problems([known])
        raise _refuse(
            "T304",
            shown,
            say("不是 Excel 工作簿（.xlsx、.xls）或 .ods 表格"),
            say("按真实格式改好扩展名，或另存为 .xlsx 或 .csv"),
        )
    if suffix == ".xls":
        raise _refuse("T304", shown, say("名为 {suffix}，内容却不是", suffix=suffix), say("按真实格式改好扩展名"))
    if suffix == ".ods":
        from tally.sheets.formats.ods import read_opendocument

        return StoredWorkbook(read_opendocument(data, shown), shown, sha256, len(data))
    if suffix == ".xlsb":
        from tally.sheets.formats.xlsb import read_xlsb

        return StoredWorkbook(read_xlsb(data, shown), shown, sha256, len(data))
    from tally.sheets.formats.xlsx import Spreadsheet

    return Spreadsheet(data, shown, sha256)


class Delimited:
    """A delimited text file as a workbook of one sheet."""

    def __init__(self, data: bytes, shown: str, sha256: str, stem: str) -> None:
        from tally.sheets.delimited import read_delimited, read_lines

        self.shown = shown
        self.sha256 = sha256
        self.sheet_names = (stem,)
        suffix = Path(shown).suffix.lower()
        self._rows: list[list[str]] = []
        self._grid = self._long(data) if suffix in TABLES else None
        if suffix in LINES:
            self._rows, self.problems = read_lines(data, shown)
        elif self._grid is None:
            self._rows, self.problems = read_delimited(data, shown, quoted=suffix != ".pb")

    def _long(self, data: bytes) -> Grid | None:
        """Return the grid of a long text that Arrow may parse."""
        from tally.sheets.delimited import LONG_TEXT, decode

        if len(data) <= LONG_TEXT:
            return None
        from tally.sheets.delimited import NotPlainError, plain_grid

        text, self.problems = decode(data, self.shown)
        try:
            return plain_grid(text, self.shown)
        except NotPlainError:
            return None

    def table(self, sheet: str) -> Table:
        """Return the rows as a table."""
        grid = self._grid
        rows = map(tuple, self._rows) if grid is None else map(grid.row_texts, range(grid.rows))
        return Table(self.shown, "", tuple(rows))

    def grid(self, sheet: str) -> Grid:
        """Return the rows as a grid."""
        from tally.sheets.grid import grid_of_rows

        return grid_of_rows(self.shown, "", self._rows) if self._grid is None else self._grid


def _read(path: Path, shown: str) -> bytes:
    if path.name.startswith("~$"):
        raise _refuse(
            "T308", shown, say("这是表格软件打开文件时的临时文件"), say("关闭表格软件，改用不带 ~$ 的那个文件")
        )
    try:
        if path.is_dir() or (path.exists() and not path.is_file()):
            raise _refuse("T301", shown, say("不是文件"), say("写明文件名，例如 ballots.xlsx"))
        data = path.read_bytes()
    except FileNotFoundError:
        raise not_there(path, shown) from None
    except (OSError, ValueError) as reason:  # a name with a nought byte is a ValueError
        why = reason_of(reason)
        raise _refuse(
            "T302", shown, say("文件读不出（{reason}）", reason=why), say("核对权限，或复制一份再试")
        ) from None
    if not data:
        raise _refuse("T303", shown, say("文件是空的"), say("向录入员要完整的文件"))
    return data


def not_there(path: Path, shown: str) -> Problems:
    """Return the refusal of a file that is not there (T300), with those beside it whose names are most like its."""
    from difflib import get_close_matches

    beside: list[str] = []
    with suppress(OSError):
        files = islice(path.parent.iterdir(), _LOOKED_AT)
        beside = [file.name for file in files if file.suffix.lower() in _TABLES and file.name[0] not in "~."]
    remedy = say("核对文件名和所在文件夹")
    if alike := get_close_matches(path.name, beside, cutoff=0):
        remedy = say("{remedy}；那里有：{files}", remedy=remedy, files=(*alike, *("…" * (len(beside) > len(alike)))))
    return _refuse("T300", shown, say("找不到这个文件"), remedy)


def _ole(data: bytes, suffix: str, shown: str, sha256: str) -> Workbook:
    """Open an OLE file: Excel 97–2003, or a newer workbook that is encrypted."""
    if _ENCRYPTED in data:
        raise _refuse("T305", shown, say("文件有打开密码"), say("用表格软件打开，取消密码后另存为 .xlsx"))
    if suffix not in _OLD:
        raise _refuse("T309", shown, say("是旧格式的工作簿（.xls）"), say("扩展名改为 .xls，或用表格软件另存为 .xlsx"))
    from tally.sheets.formats.xls import read_binary_workbook

    return StoredWorkbook(read_binary_workbook(data, shown), shown, sha256, len(data))


def _refuse(code: str, where: str, found: Message, remedy: Message) -> Problems:
    return Problems([error(code, where, found, remedy)])


def the_sheet(workbook: Workbook, named: str | None, asked_at: str) -> str:
    """Return the name of the sheet meant.

    Raises `Problems`: T265 (at `asked_at`) one of several that nobody named, T266 a name that no sheet has.
    """
    names = tuple(workbook.sheet_names)
    if not named and len(names) > 1:
        untold, remedy = say("没有写明用哪张工作表"), say("写成 文件名#工作表名；文件里有：{sheets}", sheets=names)
        raise Problems([error("T265", asked_at, untold, remedy)])
    if named and named not in names:
        unknown = say("没有名为“{sheet}”的工作表", sheet=named)
        raise Problems([error("T266", workbook.shown, unknown, say("文件里有：{sheets}", sheets=names))])
    return named or names[0]


LOOKED_AT = 4096
_CSV = say("在导出它的系统里改为导出 CSV 或 Excel，或用表格软件另存为 .xlsx")
_KINDS: tuple[tuple[str, Message | str, Message], ...] = (
    (
        r'\s*\{[^{}]*"sessions"\s*:',
        say("Dominion 的 CVR JSON（CvrExport）"),
        say("在 Dominion 系统里另导出 CSV 的 CVR；或用 RCTab 转成 CSV 再读"),
    ),
    (
        r"[\s\S]*castvoterecordreport",
        say("NIST 通用格式（CDF）的逐票记录"),
        say("在导出它的系统里改为导出 CSV；或用 RCTab 转成 CSV 再读"),
    ),
    (
        r"[\s\S]*<cvr[\s>]",
        say("Hart Verity 的逐票 XML（一票一个文件）"),
        say("用 RCTab 转成一份 CSV 再读"),
    ),
    (r"%pdf", "PDF", say("给出 PDF 所据的表格，或对照选票录入")),
    (r"\s*(<!doctype html|<html)", say("网页（有的系统把它叫作 .xls）"), say("用表格软件打开，另存为 .xlsx")),
    (r"\s*<", "XML", _CSV),
    (r"\s*[\[{]", "JSON", _CSV),
    (r"(\x89png|\xff\xd8\xff|ii\*|gif8)", say("图片"), say("对照图片录入；程序不识别图片")),
    (r"\x1f\x8b|7z\xbc\xaf|rar!", say("压缩文件"), say("解开后给出里面的文件")),
)


def strange(data: bytes, shown: str) -> Problem | None:
    """Return that a file is of a known kind that is not read (T309), None when it is of none."""
    head = data[:LOOKED_AT].removeprefix(b"\xef\xbb\xbf").decode("latin-1").lower()
    for pattern, name, remedy in _KINDS:
        if re.match(pattern, head):
            return error("T309", shown, say("是{format}，这种文件不读", format=name), remedy)
    return None
