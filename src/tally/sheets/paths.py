"""How files are named: by users on the command line, by the election file, and in records and messages.

Files at an address: `s3://bucket/ballots.parquet` and whatever fsspec knows, as paths of universal_pathlib.

Such a path is used like one of this machine. Nothing is looked for on a network unless an address says so.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache
from os.path import realpath, relpath, sep
from pathlib import Path
from threading import Thread
from typing import Any, cast

from tally.domain.frozen import frozen
from tally.domain.installed import installing
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error
from tally.domain.regex import regex
from tally.sheets.table import Area, address

_AREA = regex(r"\$?([A-Za-z]{1,3})\$?([1-9][0-9]{0,6}):\$?([A-Za-z]{1,3})\$?([1-9][0-9]{0,6})")


@frozen
class SheetPath:
    """`file#sheet` or `file#sheet!B3:K160`: a file and, when named, one sheet of it, and a part of that."""

    file: Path
    sheet: str | None = None
    area: Area | None = None

    @classmethod
    def parse(cls, text: str) -> SheetPath:
        """Split a written path, or an address (raises `Problems`, T915–T917).

        >>> SheetPath.parse("candidates.xlsx#党委委员").sheet
        '党委委员'
        >>> SheetPath.parse("a.xlsx#党委委员!B3:K160").area
        Area(first_row=2, first_column=1, last_row=159, last_column=10)
        """
        at = answering if is_address(text) else Path
        if stands(at(text)):
            return cls(at(text))
        file, mark, sheet = text.rpartition("#")
        if not mark or not file:
            return cls(at(text))
        name, mark, cells = sheet.rpartition("!")
        area = _area(cells) if mark else None
        return cls(at(file), name or None, area) if area else cls(at(file), sheet)

    def __str__(self) -> str:
        """Return the path as it is written.

        >>> str(SheetPath.parse("a.xlsx#党委委员!B3:K160")), str(SheetPath.parse("a.xlsx"))
        ('a.xlsx#党委委员!B3:K160', 'a.xlsx')
        """
        return str(self.file) if self.part is None else f"{self.file}#{self.part}"

    @property
    def part(self) -> str | None:
        """Return what was written after the #, None when the whole file was named."""
        if self.area is None:
            return self.sheet
        area = self.area
        first, last = address(area.first_row, area.first_column), address(area.last_row, area.last_column)
        return f"{self.sheet or ''}!{first}:{last}"


def stands(path: Path) -> bool:
    """Tell whether something stands at a path; nothing does where no name may be so long."""
    try:
        return path.exists()
    except OSError:
        return False


def stamp_of(path: Path) -> tuple[int, ...] | None:
    """Return how a file's system tells that it is another one or was written to; None where it does not, or where
    nothing stands."""
    try:
        stat = path.stat() if isinstance(path, Path) else None
    except OSError:
        return None
    return None if stat is None else (stat.st_ino, stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns)


def area_of(part: str) -> Area | None:
    """Return the cells that a part of a file names, as it stands behind the #; None where it names a whole sheet.

    >>> area_of("党委委员!B3:K160"), area_of("党委委员")
    (Area(first_row=2, first_column=1, last_row=159, last_column=10), None)
    """
    _, mark, cells = part.rpartition("!")
    return _area(cells) if mark else None


def _area(text: str) -> Area | None:
    match = _AREA.fullmatch(text)
    if match is None:
        return None
    first, last = (int(match[2]) - 1, _column(match[1])), (int(match[4]) - 1, _column(match[3]))
    return Area(min(first[0], last[0]), min(first[1], last[1]), max(first[0], last[0]), max(first[1], last[1]))


def _column(letters: str) -> int:
    number = 0
    for letter in letters.upper():
        number = number * 26 + ord(letter) - 64
    return number - 1


@lru_cache(256)  # asked for each of a folder's files
def _resolved(folder: Path) -> str:
    return realpath(folder) + sep


def shown_path(path: Path, folder: Path) -> str:
    """Return the path as messages name it: relative to the election's folder with `/`, else the name alone, as of a
    file at an address. Raises `Problems` (T302) of a name that is no text.

    >>> shown_path(Path("town/ballots/a.xlsx"), Path("town")), shown_path(Path("typed/b.xlsx"), Path("town"))
    ('ballots/a.xlsx', 'b.xlsx')
    """
    found = recorded_path(path, folder)
    return path.name if found.startswith("../") else found


def recorded_path(path: Path, folder: Path) -> str:
    """Return the path as records name a file that later commands must find again: from the election's folder, `../`
    leading out of it; the name alone of a file at an address or on another drive. Raises `Problems` (T302).

    >>> recorded_path(Path("typed/b.xlsx"), Path("town"))
    '../typed/b.xlsx'
    """
    if not isinstance(path, Path):
        return str(path.name)
    try:
        whole, start = realpath(path), _resolved(folder.absolute())
        found = (whole.removeprefix(start) if whole.startswith(start) else relpath(whole, start)).replace(sep, "/")
    except ValueError:
        found = path.name
    try:
        found.encode()
    except UnicodeEncodeError:
        said, remedy = say("文件名不是 UTF-8，记录里写不出"), say("改名以后再试")
        raise Problems([error("T302", found, said, remedy)]) from None
    return found


ANSWERS_WITHIN = 15.0  # seconds
FETCHED_AT_ONCE = 4 << 20  # bytes kept of each open file; s3fs would keep fifty MiB
_ADDRESS = regex(r"[a-z][a-z0-9+.-]*://", re.IGNORECASE)
_PASSWORD = regex(r"://[^/@]*:[^/@]*@")


def is_address(text: str) -> bool:
    """Tell whether a text is an address and no path of this machine.

    >>> is_address("s3://ballots/a.parquet"), is_address("ballots/a.parquet")
    (True, False)
    """
    return _ADDRESS.match(text) is not None


def at_address(text: str) -> Path:
    """Return the file or folder at an address.

    Raises `Problems`: T915 a package is missing, T916 no such kind, T918 a password in the address, which every record
    and message would show.
    """
    if _PASSWORD.search(text):
        found, remedy = say("地址里写着密码"), say("把密码交给这种存储自己的配置或环境变量，地址里不要写")
        raise Problems([error("T918", _PASSWORD.sub("://***@", text), found, remedy)])
    try:
        from upath import UPath
    except ImportError:
        raise _missing(text, "universal-pathlib") from None
    scheme, rest = text.split("://", 1)
    try:
        return cast(Path, UPath(f"{scheme.lower()}://{rest}"))
    except ImportError as reason:  # fsspec names the package that an address of this kind takes
        raise _missing(text, reason.name or str(reason)) from None
    except ValueError:
        found = say("不认识这种地址")
        raise Problems([error("T916", text, found, say("核对 :// 前面的部分，例如 s3://、gs://"))]) from None


def answering(text: str) -> Path:
    """Return what stands at an address once something answers there and lets itself be read.

    Raises also T917 where nothing answers, or nothing stands at an address that names no file.
    """
    path = at_address(text)
    told: list[Exception | None] = []

    def ask() -> None:
        try:
            _touch(path)
            told.append(None)
        except Exception as reason:  # every service has errors of its own, few of them OSErrors
            told.append(reason)

    asking = Thread(target=ask, daemon=True)  # some services try again for minutes
    asking.start()
    asking.join(ANSWERS_WITHIN)
    if told == [None] or (told and isinstance(told[0], FileNotFoundError) and path.suffix):
        return path
    if told and isinstance(told[0], ImportError):
        raise _missing(text, told[0].name or " ".join(str(told[0]).split()))
    raise Problems(
        [error("T917", text, _silence(told), say("核对地址、权限和网络；也可以把文件取到本机，再写本机的路径"))]
    )


def _touch(path: Path) -> None:
    if path.is_dir():
        next(iter(path.iterdir()), None)
        return
    with path.open("rb") as file:
        file.read(1)


def _silence(told: Sequence[Exception | None]) -> Message:
    if not told:
        return say("这个地址没有应答")
    if isinstance(told[0], FileNotFoundError):
        return say("这个地址上什么也没有")
    reason = " ".join(str(told[0]).split())[:120] or type(told[0]).__name__
    return say("这个地址没有应答：{reason}", reason=reason)


def opened(path: Path) -> Any:
    """Return what Arrow reads: the path itself of a file of this machine, which is mapped, else the open file."""
    return path if isinstance(path, Path) else streamed(path)


def streamed(path: Path) -> Any:
    """Open a file wherever it stands, so that little of it is in memory at a time."""
    return path.open("rb") if isinstance(path, Path) else path.open("rb", block_size=FETCHED_AT_ONCE)


def _missing(text: str, name: str) -> Problems:
    found = say("读这种地址要用的 {name} 没有装", name=name)
    return Problems([error("T915", text, found, say("安装：{line}；或把文件取到本机", line=installing(name)))])
