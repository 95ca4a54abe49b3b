"""The zip that every workbook is: opened with suspicion, and no entry unpacked beyond what a sheet may hold."""

from __future__ import annotations

import io
import re
import zipfile
import zlib
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice
from posixpath import normpath
from typing import IO
from xml.etree import ElementTree

from tally.domain.message import Message, say
from tally.domain.problem import Problems, error
from tally.sheets.looks.notes import Notes, comments_of, shapes_of
from tally.sheets.markup.sheet_scan import MOST_TABLES, Scan, note_sorting

LARGEST = 4 << 30
SUSPECT_SIZE, SUSPECT_RATIO = 32 << 20, 100  # sheets shrink to a tenth or a twentieth, whatever they hold
SMALL_PART = 64 << 20
MOST_STYLES, MOST_NOTES = 32 << 20, 16 << 20  # bytes
ALIKE = 1 << 14  # bytes of a part that other workbooks may have as it is
SAVE_AGAIN = say("用表格软件打开，另存为新的 .xlsx 再试；打不开的，向录入员要原文件")
BROKEN = (zipfile.BadZipFile, zlib.error, EOFError, OSError, NotImplementedError, ValueError, RuntimeError)


def stands_behind(package: zipfile.ZipFile) -> bool:
    """Whether something else comes before a zip in its file: programs show that, and libraries read the zip."""
    return min((entry.header_offset for entry in package.infolist()), default=0) > len(b"PK00")


class Archive:
    """A zip whose entries were looked at before any is unpacked.

    Raises `Problems` when it is opened: T305 protected by a password, T306 damaged, T307 larger than any ballot sheet.
    """

    def __init__(self, data: bytes, shown: str) -> None:
        self.shown = shown
        try:
            self._zip = zipfile.ZipFile(io.BytesIO(data))
        except BROKEN:
            raise self.refuse("T306", say("文件不完整或已损坏，打不开"), SAVE_AGAIN) from None
        for entry in self._zip.infolist():  # as programs on Windows have written them
            entry.filename = entry.filename.replace("\\", "/")
            self._zip.NameToInfo[entry.filename] = entry
        self.names = frozenset(entry.filename for entry in self._zip.infolist())  # of the parts
        self._read: dict[str, bytes] = {}
        self._check_entries()

    def size(self, part: str) -> int:
        """Return the bytes of a part, unpacked."""
        return self._zip.getinfo(part).file_size

    def small(self, part: str) -> bytes:
        """Return a small part whole; raises `Problems` (T306)."""
        try:
            if self._zip.getinfo(part).file_size > SMALL_PART:
                raise self.damaged(part)
            content = self._read.get(part) or self._zip.read(part)
        except (KeyError, *BROKEN):
            raise self.damaged(part) from None
        return self._read.setdefault(part, content) if len(content) < ALIKE else content

    def stream(self, part: str) -> IO[bytes]:
        """Open a part; reading it on may raise what `BROKEN` lists."""
        return self._zip.open(part)

    def damaged(self, part: str) -> Problems:
        """Return that a part cannot be read whole (T306)."""
        return self.refuse("T306", say("文件已损坏：{part} 读不完整", part=part), SAVE_AGAIN)

    def refuse(self, code: str, found: Message, remedy: Message) -> Problems:
        """Return one problem of the file, to be raised."""
        return Problems([error(code, self.shown, found, remedy)])

    def add_notes(self, sheet: str, scan: Scan, binary: Callable[[bytes], Notes] | None = None) -> None:
        """Add to the scan of a sheet's part its comments, which may be `binary`, its shapes, and how its tables were
        sorted (T306, T307)."""
        related = self._relations(sheet).values()
        tables = (part for kind, part in related if kind == "table" and part in self.names and not binary)
        for part in islice(tables, MOST_TABLES):
            note_sorting(self.small(part) if self.size(part) < ALIKE << 2 else b"", scan)
        for kind, part in related:
            if kind in ("comments", "threadedComment", "drawing") and part in self.names:
                if self.size(part) > MOST_NOTES:
                    found, remedy = say("批注或图形多得不像录入表"), say("删去批注和图形，或把选票行复制到新工作簿")
                    raise self.refuse("T307", found, remedy)
                if binary and kind == "comments":
                    notes = binary(self.small(part))
                else:
                    notes = (shapes_of if kind == "drawing" else comments_of)(self._root(part))
                over = scan.shapes if kind == "drawing" else scan.comments
                over |= {at: text for at, text in notes.items() if kind != "comments" or at not in over}

    def _relations(self, part: str) -> dict[str, tuple[str, str]]:
        """Return what a part names by an id: of which kind it is, and where it stands."""
        folder, listed = part.rpartition("/")[0], relations_of(part)
        found = {}
        for relation in self._elements(listed) if listed in self.names else ():
            target = relation.get("Target", "")
            joined = target.lstrip("/") if target.startswith("/") else normpath(f"{folder}/{target}")
            found[relation.get("Id", "")] = (relation.get("Type", "").rpartition("/")[2], joined)
        return found

    def _elements(self, part: str) -> Iterator[ElementTree.Element]:
        return self._root(part).iter()

    def _root(self, part: str) -> ElementTree.Element:
        text = self.small(part)
        if re.search(rb"<!\s*(DOCTYPE|ENTITY)", text):
            raise self.damaged(part)
        try:
            return _parsed(text) if len(text) < ALIKE else ElementTree.fromstring(text)
        except ElementTree.ParseError:
            raise self.damaged(part) from None

    def _check_entries(self) -> None:
        entries = self._zip.infolist()
        names = {entry.filename.lower() for entry in entries}
        if any(entry.flag_bits & 1 for entry in entries):
            raise self.refuse("T305", say("文件有打开密码"), say("用表格软件打开，取消密码后另存"))
        if stands_behind(self._zip):
            raise self.refuse("T306", say("文件不完整或已损坏，打不开"), SAVE_AGAIN)
        if len(names) != len(entries):
            raise self.refuse("T306", say("文件里有重复的部件，已损坏或被改动"), SAVE_AGAIN)
        sizes = [(entry.file_size, entry.compress_size) for entry in entries]
        whole = sum(size for size, _ in sizes), sum(packed for _, packed in sizes)
        if whole[0] > LARGEST or any(
            size > SUSPECT_SIZE and size > SUSPECT_RATIO * packed for size, packed in (*sizes, whole)
        ):
            raise self.refuse(
                "T307",
                say("解开后大得不像录入表，没有打开"),
                say("核对是不是录入表；是的，把选票行复制到新工作簿再存"),
            )


@lru_cache(64)
def _parsed(text: bytes) -> ElementTree.Element:
    """Return the root of a small part, which is the same in all workbooks of one program."""
    return ElementTree.fromstring(text)


def relations_of(part: str) -> str:
    """Return the name of the entry that lists what a part refers to."""
    folder, _, file = part.rpartition("/")
    return normpath(f"{folder}/_rels/{file}.rels")
