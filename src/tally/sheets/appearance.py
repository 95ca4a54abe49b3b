"""How a workbook is dressed (样子): its sheets, what of them is printed, fonts of signs, spaces, forms of cells.

None of it changes a ballot, so it holds up no count; all of it can show a reader something else. Saving may drop some
of it, and brings nothing new but the fonts in which that computer sets ordinary text. Whatever else is new is named.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from hashlib import sha256
from pathlib import Path
from xml.etree.ElementTree import Element, ParseError, fromstring
from zipfile import ZipFile, is_zipfile

from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.sheets.package import BROKEN
from tally.sheets.table import address
from tally.sheets.workbook import open_workbook

WORKBOOKS = frozenset({".xlsx", ".xlsm", ".xls", ".et", ".ods", ".csv"})
MOST_BYTES = 16 << 20  # unpacked; nobody reads a larger one by eye
KINDS: Mapping[str, Message] = {
    "sheet": say("工作表"),
    "printed": say("打印区域"),
    "font": say("字体"),
    "spaces": say("字前后的空格"),
    "crossed": say("格里的斜线"),
    "covered": say("盖住格的底纹"),
    "indented": say("格里的缩进"),
    "turned": say("字的旋转"),
    "flat": say("压扁的行高"),
}
_OF_SIGNS = re.compile(  # “Segoe UI Symbol” and its like draw ○ as ○, and are what programs fall back on for it
    "^symbol|dings|dingbat|mt ?extra|marlett|bookshelf|ms outlook|specialty|sorts|standard symbols|d050000l|euclid"
    "|bar ?code|blank|符号",
    re.IGNORECASE,
)
_PLAIN = ("0", "none", "solid", "gray125")  # the last is in every workbook, and unused
_OF_CELLS = {  # by element and attribute
    ("diagonal", "style"): "crossed",
    ("patternFill", "patternType"): "covered",
    ("alignment", "indent"): "indented",
    ("alignment", "textRotation"): "turned",
}
_FLAT = re.compile(r"[0-3](\.\d*)?")  # points; no sign is read in a lower row
_TO_THE_END = re.compile(r"([A-Z]+)1:([A-Z]+)1048576|A(\d+):(?:XFD|AMJ)(\d+)")  # whole columns or rows, spelled out


def appearance(path: Path) -> list[str] | None:
    """Return a workbook's traits, such as `font:Symbol`; None for another file, a vast or a damaged one."""
    try:
        if path.suffix.lower() not in WORKBOOKS or _size(path) > MOST_BYTES:
            return None
        return sorted({*_of_sheets(path), *(_of_package(path) if is_zipfile(path) else ())})
    except (*BROKEN, KeyError, Problems, ParseError):
        return None


def new_in(path: Path, before: Collection[str] | None) -> tuple[Message, ...]:
    """Name the traits of a workbook that it did not have before; none where nobody knows what it had."""
    if before is None:
        return ()
    traits = (trait.partition(":") for trait in appearance(path) or () if trait not in before)
    return tuple(say("{kind}“{which}”", kind=KINDS[kind], which=which) for kind, _, which in traits)


def shows_other_signs(font: str) -> bool:
    """Whether a font draws something else than the letters set in it.

    Those that computers have are few; the fonts that programs fall back on are without number.
    """
    return _OF_SIGNS.search(font.strip("'@ ")) is not None


def _size(path: Path) -> int:
    if not is_zipfile(path):
        return path.stat().st_size
    with ZipFile(path) as package:
        return sum(part.file_size for part in package.infolist())


def _of_sheets(path: Path) -> Iterator[str]:
    """Yield the sheets, and spaces by their column: rows may be sorted otherwise."""
    workbook = open_workbook(path, path.name)
    for name in workbook.sheet_names:
        yield f"sheet:{name}"
        for column, text in {cell for row in workbook.table(name).rows for cell in enumerate(row)}:
            if text.strip() and (spaces := len(lines := text.replace("\r", "")) - len(lines.strip())):
                yield f"spaces:{name}!{address(0, column).rstrip('1')} ×{spaces}"


def _of_package(path: Path) -> Iterator[str]:
    with ZipFile(path) as package:
        for name in package.namelist():
            content = package.read(name)
            if content.startswith((b"\0\1\0\0", b"OTTO", b"ttcf", b"wOF")):  # brought along, under whatever name
                yield f"font:{sha256(content).hexdigest()[:12]}"
            elif name.endswith(".xml") and content:
                for part in fromstring(content).iter():
                    yield from _of_element(part)


def _of_element(part: Element) -> Iterator[str]:
    """Yield the font, the form of cells or the print area that an element of an .xlsx or .ods workbook names."""
    tag = str(part.tag).rpartition("}")[2]
    said = {key.rpartition("}")[2]: value for key, value in part.attrib.items()}
    font = said.get("val" if tag in ("name", "rFont") else "font-family", "")
    font = said.get("typeface", font) if said.get("script", "Hans") == "Hans" else ""  # a theme has one for each script
    if shows_other_signs(font):
        yield "font:" + font.strip("'")
    for key, value in said.items():
        if (tag, key) in _OF_CELLS and value not in _PLAIN:
            yield f"{_OF_CELLS[tag, key]}:{value}"
    if tag == "gradientFill":
        yield f"covered:{said.get('type', 'linear')}"
    if said.get("customHeight") in ("1", "true") and _FLAT.fullmatch(height := said.get("defaultRowHeight", "")):
        yield f"flat:{height}"
    if area := part.text if said.get("name") == "_xlnm.Print_Area" else said.get("print-ranges"):
        yield "printed:" + _TO_THE_END.sub(r"\1\3:\2\4", re.sub("['$]", "", area))
