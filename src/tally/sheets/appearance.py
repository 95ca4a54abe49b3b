"""A workbook's formatting as a list of traits (样子), to tell later whether it was made to show something else.

None of it changes a ballot, so it holds up no count; all of it can show a reader something else. Saving may drop some
of it, and brings nothing new but the fonts in which that computer sets ordinary text. So what is plain is listed
here, and whatever else is new is named. An unknown font is named and accuses nobody: programs fall back on many.
"""

from __future__ import annotations

import io
import re
from collections.abc import Collection, Iterator, Mapping
from hashlib import sha256
from pathlib import Path
from xml.etree.ElementTree import Element, ParseError, fromstring
from zipfile import ZipFile, is_zipfile

from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.sheets.fonts import is_ordinary, shows_other_signs
from tally.sheets.package import BROKEN
from tally.sheets.stored_results import false_results
from tally.sheets.styles import Colours, change_of, read_styles
from tally.sheets.table import Flaw, address, column_of
from tally.sheets.workbook import open_workbook

WORKBOOKS = frozenset({".xlsx", ".xlsm", ".xls", ".et", ".ods", ".csv"})
MOST_BYTES = 16 << 20  # unpacked; nobody reads a larger one by eye
KINDS: Mapping[str, Message] = {
    "sheet": say("工作表"),
    "printed": say("打印区域"),
    "font": say("字体"),
    "spaces": say("字前后的空格"),
    "unknown": say("不常见的字体"),
    "crossed": say("格里的斜线"),
    "covered": say("盖住格的底纹"),
    "indented": say("格里的缩进"),
    "turned": say("字的旋转"),
    "sized": say("字号"),
    "form": say("不常见的格式"),
    "flat": say("压扁的行高"),
    "narrow": say("挤窄的列宽"),
    "guide": say("藏在格里的注音"),
    "unread": say("读不了的部分，样子没有核对"),
    "masked": say("让一列里的字显示成别样的格式"),
    "result": say("公式算不出的结果"),
}
_STYLES, _THEME = "xl/styles.xml", "xl/theme/theme1.xml"
_FORMS = ("font", "rPr", "fill", "border", "alignment", "sheetView")
_PLAIN = regex(  # what a form may say, as `element.attribute=value`; colours and strokes are read with cells
    r"(?!sz).*=(0|false|none)|(b|i|u|strike|name|rFont|family|charset|scheme|\w*[cC]olor|pane|selection|border)\..*"
    r"|(left|right|top|bottom|start|end|vertical|horizontal|stop|gradientFill)\..*|sz\.val=([6-9]|[12]\d)(\.\d+)?"
    r"|vertAlign\.val=baseline|patternFill\.patternType=(solid|gray125)"  # the last is in every workbook, and unused
    r"|alignment\.(vertical=.*|wrapText=.*|readingOrder=1|horizontal=(general|left|center|right))"
    r"|sheetView\.(?!rightToLeft).*"
)
_HOLDS = {  # what carries a cell's text. Fast readers take any element by its name; office programs skip a stranger
    "sst": ("si", "extLst"),
    **dict.fromkeys(("si", "is"), ("t", "r", "rPh", "phoneticPr")),
    "r": ("rPr", "t"),
    "sheetData": ("row",),
    "row": ("c", "extLst"),
    "c": ("f", "v", "is", "extLst"),
    **dict.fromkeys(("t", "v"), ()),
}
_CALLED = {
    "diagonal": "crossed",
    "patternType": "covered",
    "indent": "indented",
    "textRotation": "turned",
    "sz": "sized",
}
_LEAST = {  # points and letters in which a sign is still read; no round figures, which saving would cross
    "defaultRowHeight": ("flat", 6.4),
    "ht": ("flat", 6.4),
    "defaultColWidth": ("narrow", 1.4),
    "width": ("narrow", 1.4),
}
_AS_IT_IS = regex(r"(General|@|(#,##)?0+(\.0+)?(_.|\\? )?)(;[^;=<>@]+)?", re.IGNORECASE)  # number formats
_BUILT_IN = dict.fromkeys(("0", "1", "2", "3", "4", "49"), "General")  # those of them that have only a number
_TO_THE_END = regex(r"([A-Z]+)1:([A-Z]+)1048576|A(\d+):(?:XFD|AMJ)(\d+)")  # whole columns or rows, spelled out


def appearance(path: Path) -> list[str] | None:
    """Return a workbook's traits, such as `font:Symbol`; None for another file, a vast or a damaged one."""
    try:
        if path.suffix.lower() not in WORKBOOKS or _size(path) > MOST_BYTES:
            return None
        return sorted({*_of_sheets(path), *(of_package(path.read_bytes()) if is_zipfile(path) else ())})
    except (*BROKEN, KeyError, Problems, ParseError):
        return None


def new_in(path: Path, before: Collection[str] | None) -> list[str]:
    """Return the traits of a workbook that it did not have before; none where nobody knows what it had."""
    if before is None or not path.is_file():
        return []
    return [trait for trait in appearance(path) or [f"unread:{path.name}"] if trait not in before]


def misleads(traits: Collection[str]) -> bool:
    """Whether there is a trait among these that no saving brings."""
    return any(not trait.startswith(("unknown:", "unread:")) for trait in traits)


def in_words(traits: Collection[str]) -> tuple[Message, ...]:
    """Name traits."""
    parts = (trait.partition(":") for trait in sorted(traits))
    return tuple(say("{kind}“{which}”", kind=KINDS[kind], which=which) for kind, _, which in parts)


def but_for(same: Message, traits: Collection[str]) -> Message:
    """Return the sentence that a file is the same, with what is new in it."""
    return say("{same}；但不只是保存，还多了：{new}", same=same, new=in_words(traits)) if traits else same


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


def of_package(whole: bytes) -> Iterator[str]:
    """Yield the traits that the parts of an office file have."""
    with ZipFile(io.BytesIO(whole)) as package:
        if "xl/workbook.xml" in package.namelist():
            try:
                yield from (f"result:{at} {shown}" for at, shown in false_results(whole).items())
            except (TypeError, IndexError):
                yield "unread:=…"
        masking = _masking_styles(package)
        for name in package.namelist():
            content = package.read(name)
            if content.startswith((b"\0\1\0\0", b"OTTO", b"ttcf", b"wOF")):  # brought along, under whatever name
                yield f"font:{sha256(content).hexdigest()[:12]}"
            elif name.endswith(".xml") and content:
                root = fromstring(content)
                for part in root.iter():
                    yield from _of_element(part)
                yield from (f"masked:{column}" for column in _masked(root, *masking))


def _masked(sheet: Element, always: Collection[str], at_times: Collection[str]) -> Iterator[str]:
    """Yield the columns with cells in such styles. LibreOffice gives a cell without one that of its row or column."""
    columns = [one for one in sheet.iterfind("{*}cols/*") if one.get("style") in always]
    for row in sheet.iterfind("{*}sheetData/*") if always else ():
        for cell in filter(len, row):
            letters = cell.get("r", "").rstrip("0123456789")
            at = column_of(letters.encode())
            handed = (one.get("style") for one in columns if int(one.attrib["min"]) <= at <= int(one.attrib["max"]))
            if cell.get("s", next(handed, row.get("s", "0"))) in always:
                yield letters
    if any(rule.get("dxfId") in at_times or any(map(_masks, rule)) for rule in sheet.iterfind(".//{*}cfRule")):
        yield "*"


def _masking_styles(package: ZipFile) -> tuple[set[str], set[str]]:
    """Return the styles and conditional ones that do not show a cell as it is: as a day, 82 votes are 22."""
    parts = {name: package.read(name) for name in (_STYLES, _THEME) if name in package.namelist()}
    styles = fromstring(parts.get(_STYLES, b"<none/>"))
    own = {one.get("numFmtId", ""): one.get("formatCode", "") for one in styles.iterfind("{*}numFmts/*")}
    plain = {number for number, code in (_BUILT_IN | own).items() if _AS_IT_IS.fullmatch(code)}
    looks = read_styles(styles, Colours(parts.get(_THEME, b""))).styles
    unseen = {at for at, look in looks.items() if look.flaw in (Flaw.STRUCK, Flaw.UNSEEN)}
    cells = enumerate(styles.iterfind("{*}cellXfs/*"))
    always = {str(at) for at, one in cells if one.get("numFmtId", "0") not in plain or at in unseen}
    return always, {str(at) for at, one in enumerate(styles.iterfind("{*}dxfs/*")) if _masks(one)}


def _masks(change: Element) -> bool:
    codes = (one.get("formatCode", "") for one in change.iterfind("{*}numFmt"))
    return change_of(change, Colours()).flaw is not None or not all(map(_AS_IT_IS.fullmatch, codes))


def _of_element(part: Element) -> Iterator[str]:
    """Yield the fonts, the forms or the print area that an element of an office file names."""
    tag = str(part.tag).rpartition("}")[2]
    said = {key.rpartition("}")[2]: value for key, value in part.attrib.items()}
    font = said.get("val" if tag in ("name", "rFont") else "font-family", "")
    font = said.get("typeface", font) if said.get("script", "Hans") == "Hans" else ""  # a theme has one for each script
    for name in [said.get(script, "") for script in ("ascii", "hAnsi", "eastAsia")] if tag == "rFonts" else [font]:
        if name and not is_ordinary(name) and not (tag == "name" and "wordprocessingml" in part.tag):
            yield ("font:" if shows_other_signs(name) else "unknown:") + name.strip("'")
    if "spreadsheetml" in part.tag:
        yield from _of_cells(tag, part)
    elif tag in ("sst", "sheetData"):
        yield f"form:{tag}"
    if area := part.text if said.get("name") == "_xlnm.Print_Area" else said.get("print-ranges"):
        yield "printed:" + _TO_THE_END.sub(r"\1\3:\2\4", re.sub("['$]", "", area))


def _of_cells(tag: str, part: Element) -> Iterator[str]:
    """Yield what an element of an .xlsx workbook does to cells that is not plain."""
    for one in part.iter() if tag in _FORMS else ():
        name = one.tag.rpartition("}")[2]
        for key, value in one.attrib.items():
            if not _PLAIN.fullmatch(f"{name}.{key}={value}"):
                kind = _CALLED.get(name) or _CALLED.get(key)
                yield f"{kind}:{value.removesuffix('.0')}" if kind else f"form:{name if key == 'val' else key}"
    for inner in part if tag in _HOLDS else ():
        if inner.tag.removeprefix(part.tag.removesuffix(tag)) not in _HOLDS[tag] or "}" not in inner.tag:
            yield f"form:{tag}/{inner.tag.rpartition('}')[2]}"
    if tag == "gradientFill":
        yield f"covered:{part.get('type', 'linear')}"
    if tag == "rPh":
        yield "guide:" + "".join(part.itertext())
    for key in _LEAST.keys() & part.attrib.keys() if part.get("hidden") not in ("1", "true") else ():
        kind, least = _LEAST[key]
        size = float(part.attrib[key])
        if size < least and (size or part.get("customHeight") in ("1", "true")):  # by its place: programs round sizes
            yield f"{kind}:{part.get('r') or part.get('min') or '*'}"
