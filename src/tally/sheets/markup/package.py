"""An .xlsx file as the package it is: opened with suspicion, its sheets scanned before any reader sees a cell."""

from __future__ import annotations

import io
import re
import zipfile
import zlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property, lru_cache, partial
from itertools import islice
from posixpath import normpath
from typing import IO, TypeVar
from xml.etree import ElementTree

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, place
from tally.domain.regex import regex
from tally.sheets.looks.notes import Notes, comments_of, shapes_of
from tally.sheets.looks.styles import Colours, Looks, read_styles, rich_texts
from tally.sheets.markup.cell_check import check_cells
from tally.sheets.markup.shared_texts import lengths_of_texts, volume_of_texts
from tally.sheets.markup.sheet_scan import (
    CHUNK,
    MOST_FLAWS,
    MOST_TABLES,
    CrowdedSheet,
    DamagedSheet,
    Passed,
    Scan,
    note_sorting,
    scan_sheet,
)
from tally.sheets.markup.two_faced import two_faced

WORKBOOK = "xl/workbook.xml"
RELATIONS = "_rels/.rels"
LARGEST = 4 << 30
SUSPECT_SIZE, SUSPECT_RATIO = 32 << 20, 100  # sheets shrink to a tenth or a twentieth, whatever they hold
SMALL_PART = 64 << 20
MOST_SHEETS = 500
NO_SHEETS = (
    say("工作簿里没有工作表，或者多于{most}张", most=MOST_SHEETS),
    say("把录着选票的工作表复制到新的工作簿，再计票"),
)
MOST_STYLES, MOST_NOTES = 32 << 20, 16 << 20  # bytes
MOST_TEXT = 1 << 30  # bytes of all cells of a sheet
_SHEET = regex(rb"<(?:[\w.-]+:)?sheet\s")
_MANUAL = regex(rb"calcMode=.manual")
ALIKE = 1 << 14  # bytes of a part that other workbooks may have as it is
SAVE_AGAIN = say("用表格软件打开，另存为新的 .xlsx 再试；打不开的，向录入员要原文件")

T = TypeVar("T")

BROKEN = (zipfile.BadZipFile, zlib.error, EOFError, OSError, NotImplementedError, ValueError, RuntimeError)


@frozen
class SheetPart:
    """A worksheet: its name, where its XML stands, whether users see it."""

    name: str
    part: str
    visible: bool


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
        folder, listed = part.rpartition("/")[0], _relations_of(part)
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


class Package(Archive):
    """A checked package.

    Raises `Problems` when it is opened: those of `Archive`, and T304 not a workbook. `sheets` are the worksheets in
    their order; chart sheets are left out.
    """

    def __init__(self, data: bytes, shown: str) -> None:
        super().__init__(data, shown)
        self._main = self._main_part()
        self._folder, _, file = self._main.rpartition("/")
        if self._main not in self.names or b"spreadsheetml" not in self.small(self._main):
            remedy = say("另存为 .xlsx 或 .csv；是压缩包的，解开后给出里面的文件")
            raise self.refuse("T304", say("不是 Excel 工作簿（.xlsx）"), remedy)
        if file.lower() != "workbook.xml":  # the readers know it by this name
            found = say("工作簿的主部件是 {part}，不是 xl/workbook.xml，读不了", part=self._main)
            raise self.refuse("T304", found, SAVE_AGAIN)
        self._manual = _MANUAL.search(self.small(self._main)) is not None
        self._rich = set[str]()  # the parts with fonts within texts
        relations = self._relations(self._main)
        self._beside = dict(relations.values())  # what all sheets share, by its kind
        self.sheets = self._read_sheets(
            {number: part for number, (kind, part) in relations.items() if kind == "worksheet"}
        )

    def _main_part(self) -> str:
        """Return the part that the package says is its workbook, which is where other programs look for it."""
        found = [
            relation.get("Target", "").lstrip("/")
            for relation in (self._elements(RELATIONS) if RELATIONS in self.names else ())
            if relation.get("Type", "").endswith("/officeDocument")
        ]
        if len(set(found)) > 1:
            raise self.damaged(RELATIONS)
        return found[0] if found else WORKBOOK

    def two_faced(self) -> tuple[Problem, ...]:
        """Return that programs would read different things from this file (T899); nothing where they would not."""
        try:
            parts = tuple(dict.fromkeys(two_faced(self._zip, self._main, [sheet.part for sheet in self.sheets])))
        except (*BROKEN, ElementTree.ParseError):  # damaged, which is said when it is read
            return ()
        found = say(
            "这个文件里有表格软件不会存出的写法（在 {parts}）：同一格，打开看到的可能是○，程序读到的却是×", parts=parts
        )
        remedy = say("问清文件是谁、用什么做的；用表格软件打开，另存为新的 .xlsx，与原票核对以后再用")
        return (error("T899", self.shown, found, remedy),) if parts else ()

    def scan(self, sheet: SheetPart, passed: Passed | None = None) -> Scan:
        """Scan a sheet whole, its checksum included; raises `Problems` (T306, T307, T311, T804)."""
        scan = self._through(sheet, partial(scan_sheet, looks=self.looks, passed=passed))
        scan.manual, prompts, scan.comments = self._manual, scan.comments, {}
        self.add_notes(sheet.part, scan)
        scan.comments = prompts | scan.comments
        return scan

    def shell(self, sheet: SheetPart) -> bytes:
        """Return a workbook of what a reader loads besides a sheet, once `check_shared_parts` has passed."""
        shell = io.BytesIO()
        needed = {RELATIONS, _relations_of(self._main), *self._shared} & self.names - {sheet.part}
        with zipfile.ZipFile(shell, "w") as parts:
            for name in sorted(needed):
                parts.writestr(name, self._zip.read(name))
        return shell.getvalue()

    def check_cells(self, sheet: SheetPart, scan: Scan) -> None:
        """Look at a sheet cell by cell; raises `Problems` (T306, T311)."""
        self._through(sheet, lambda stream: check_cells(stream, scan.flaws))

    def _through(self, sheet: SheetPart, read: Callable[[IO[bytes]], T]) -> T:
        try:
            with self._zip.open(sheet.part) as stream:
                return read(stream)
        except DamagedSheet:
            where = place(self.shown, sheet.name)
            raise Problems([error("T311", where, say("工作表的内容不合格式"), SAVE_AGAIN)]) from None
        except CrowdedSheet:
            where = place(self.shown, sheet.name)
            found = say("超过{count}格是错误值、没有结果的公式，或看到的与存下的不同", count=MOST_FLAWS)
            remedy = say("这不像录入表；是的，重新计算后把内容按数值粘贴到新工作簿")
            raise Problems([error("T804", where, found, remedy)]) from None
        except BROKEN:
            raise self.damaged(sheet.name) from None

    @cached_property
    def looks(self) -> Looks:
        """How the workbook's styles and texts make cells look; raises `Problems` (T306, T307)."""
        styles, texts, theme = (self._beside.get(kind, "") for kind in ("styles", "sharedStrings", "theme"))
        if styles in self.names and self.size(styles) > MOST_STYLES:
            remedy = say("把选票行复制到新工作簿（选择性粘贴：数值）再存")
            raise self.refuse("T307", say("单元格样式多得打不开"), remedy)
        root = self._root(styles) if styles in self.names else None
        looks = _looks(root, self.small(theme) if theme in self.names else b"")
        if texts in self._rich:
            return replace(looks, texts=rich_texts(self._zip.read(texts), looks.colours))
        return looks

    def check_shared_parts(self) -> None:
        """Read what a reader loads besides the sheet (texts, styles) to its end; raises `Problems` of a damaged one."""
        for name in self._shared:
            try:
                with io.BytesIO(self.small(name)) if self.size(name) < ALIKE else self._zip.open(name) as stream:
                    while piece := stream.read(CHUNK):
                        if b"rPr" in piece:
                            self._rich.add(name)
            except BROKEN:
                raise self.damaged(name) from None

    @cached_property
    def _shared(self) -> list[str]:
        return [name for name in self.names if name.rpartition("/")[0] == self._folder]

    @property
    def shared_size(self) -> int:
        """The bytes of what a reader loads besides the sheet."""
        return sum(map(self.size, self._shared))

    @property
    def longest_text(self) -> int:
        """The bytes of the longest text that cells may share; raises `Problems` (T306)."""
        return max(self._lengths, default=0) if self._beside.get("sharedStrings") in self.names else 0

    def refuse_swollen(self, sheet: SheetPart, scan: Scan) -> None:
        """Refuse a sheet whose cells share long texts so often that no memory holds them all (T307)."""
        texts = self._beside.get("sharedStrings", "")
        harmless = MOST_TEXT // max(scan.values, 1)  # so long a text may stand in every cell
        if texts not in self.names or self.size(texts) <= harmless:
            return
        long = {number: length for number, length in enumerate(self._lengths) if length > harmless}
        if long and self._through(sheet, partial(volume_of_texts, lengths=long)) > MOST_TEXT:
            found, remedy = say("各格的文字合起来大得不像录入表"), say("删去很长的文字，或把选票行复制到新工作簿")
            raise Problems([error("T307", place(self.shown, sheet.name), found, remedy)])

    @cached_property
    def _lengths(self) -> list[int]:
        try:
            return lengths_of_texts(self._zip.read(self._beside["sharedStrings"]))
        except BROKEN:
            raise self.damaged(self._beside["sharedStrings"]) from None

    def _read_sheets(self, targets: Mapping[str, str]) -> tuple[SheetPart, ...]:
        listed = sum(1 for _ in islice(_SHEET.finditer(self.small(self._main)), MOST_SHEETS + 1))
        sheets = []
        for element in self._elements(self._main) if listed <= MOST_SHEETS else ():
            if _local(element.tag) != "sheet":
                continue
            relation_id = next((value for key, value in element.attrib.items() if _local(key) == "id"), "")
            part = targets.get(relation_id)
            if part is None:
                continue
            if part not in self.names:
                raise self.damaged(element.get("name", part))
            sheets.append(SheetPart(element.get("name", ""), part, element.get("state", "visible") == "visible"))
        if not sheets:
            raise self.refuse("T304", *NO_SHEETS)
        if len({sheet.part for sheet in sheets}) < len(sheets):  # as many times the work as names, and no more ballots
            raise self.damaged(self._main)
        return tuple(sheets)


@lru_cache(64)
def _parsed(text: bytes) -> ElementTree.Element:
    """Return the root of a small part, which is the same in all workbooks of one program."""
    return ElementTree.fromstring(text)


@lru_cache(4)
def _looks(styles: ElementTree.Element | None, theme: bytes) -> Looks:
    """Return the looks of styles, which the workbooks made from one template share."""
    return Looks(colours=Colours(theme)) if styles is None else read_styles(styles, Colours(theme))


def _relations_of(part: str) -> str:
    folder, _, file = part.rpartition("/")
    return normpath(f"{folder}/_rels/{file}.rels")


def _local(name: str) -> str:
    return name.rpartition("}")[2]
