"""How a workbook is dressed (样子): its sheets, what of them is printed, its fonts, the spaces round its texts.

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
}
_FOR_TEXT = re.compile(
    "(?!.*(symbol|ding|符号))(.*([宋黑楷圆體]|等线|苹方|hei|song|kai|ming|gothic|sans|serif|cjk)|simsun|nsimsun|dengxian"
    "|pingfang|wenquanyi|calibri|cambria|carlito|caladea|aptos|arial|times|helvetica|tahoma|segoe ui|lohit|mangal|$)",
    re.IGNORECASE,
)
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
    """Yield the font or the print area that an element of an .xlsx or .ods workbook names."""
    tag = str(part.tag).rpartition("}")[2]
    said = {key.rpartition("}")[2]: value for key, value in part.attrib.items()}
    font = said.get("val" if tag in ("name", "rFont") else "font-family", "")
    font = said.get("typeface", font) if said.get("script", "Hans") == "Hans" else ""  # a theme has one for each script
    if not font.startswith("+") and not _FOR_TEXT.match(font := font.strip("'")):  # +mn-lt stands for the theme's
        yield f"font:{font}"
    if area := part.text if said.get("name") == "_xlnm.Print_Area" else said.get("print-ranges"):
        yield "printed:" + _TO_THE_END.sub(r"\1\3:\2\4", re.sub("['$]", "", area))
