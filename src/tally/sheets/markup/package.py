"""An .xlsx file as the package it is: opened with suspicion, its sheets scanned before any reader sees a cell."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import cached_property, lru_cache, partial
from itertools import islice
from typing import IO, TypeVar
from xml.etree import ElementTree

from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place
from tally.domain.regex import regex
from tally.sheets.looks.print_area import printed_rows
from tally.sheets.looks.styles import Colours, Looks, read_styles, rich_texts
from tally.sheets.markup.archive import (
    ALIKE,
    BROKEN,
    MOST_STYLES,
    SAVE_AGAIN,
    Archive,
    relations_of,
)
from tally.sheets.markup.cell_check import check_cells
from tally.sheets.markup.shared_texts import lengths_of_texts, volume_of_texts
from tally.sheets.markup.sheet_scan import (
    CHUNK,
    MOST_FLAWS,
    CrowdedSheet,
    DamagedSheet,
    Passed,
    Scan,
    scan_sheet,
)
from tally.sheets.markup.two_faced import two_faced

WORKBOOK = "xl/workbook.xml"
RELATIONS = "_rels/.rels"
MOST_SHEETS = 500
NO_SHEETS = (
    say("工作簿里没有工作表，或者多于{most}张", most=MOST_SHEETS),
    say("把录着选票的工作表复制到新的工作簿，再计票"),
)
MOST_TEXT = 1 << 30  # bytes of all cells of a sheet
_SHEET = regex(rb"<(?:[\w.-]+:)?sheet\s")
_PRINT_AREA = "_xlnm.Print_Area"
_MANUAL = regex(rb"calcMode=.manual")

T = TypeVar("T")


@frozen
class SheetPart:
    """A worksheet: its name, where its XML stands, whether users see it, its print area as the file has it."""

    name: str
    part: str
    visible: bool
    print_area: str = ""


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
        scan.printed = printed_rows(sheet.print_area) if sheet.print_area else ()
        return scan

    def shell(self, sheet: SheetPart) -> bytes:
        """Return a workbook of what a reader loads besides a sheet, once `check_shared_parts` has passed."""
        shell = io.BytesIO()
        needed = {RELATIONS, relations_of(self._main), *self._shared} & self.names - {sheet.part}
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
        elements = [*self._elements(self._main)] if listed <= MOST_SHEETS else []
        areas = {one.get("localSheetId"): one.text or "" for one in elements if one.get("name") == _PRINT_AREA}
        sheets = []
        for at, element in enumerate(one for one in elements if _local(one.tag) == "sheet"):
            relation_id = next((value for key, value in element.attrib.items() if _local(key) == "id"), "")
            part = targets.get(relation_id)
            if part is None:
                continue
            if part not in self.names:
                raise self.damaged(element.get("name", part))
            visible = element.get("state", "visible") == "visible"
            sheets.append(SheetPart(element.get("name", ""), part, visible, areas.get(str(at), "")))
        if not sheets:
            raise self.refuse("T304", *NO_SHEETS)
        if len({sheet.part for sheet in sheets}) < len(sheets):  # as many times the work as names, and no more ballots
            raise self.damaged(self._main)
        return tuple(sheets)


@lru_cache(4)
def _looks(styles: ElementTree.Element | None, theme: bytes) -> Looks:
    """Return the looks of styles, which the workbooks made from one template share."""
    return Looks(colours=Colours(theme)) if styles is None else read_styles(styles, Colours(theme))


def _local(name: str) -> str:
    return name.rpartition("}")[2]
