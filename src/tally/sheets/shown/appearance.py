"""A workbook's formatting as a list of traits (样子), to tell later whether it was made to show something else.

None of it changes a ballot, so it holds up no count; all of it can show a reader something else. Saving may drop some
of it, and brings nothing new but the fonts in which that computer sets ordinary text. So what is plain is listed,
and whatever else is new is named. An unknown font is named and accuses nobody: programs fall back on many.
"""

from __future__ import annotations

import io
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from hashlib import sha256
from pathlib import Path
from xml.etree.ElementTree import Element, ParseError, fromstring
from zipfile import ZipFile, is_zipfile

from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.sheets.markup.archive import BROKEN
from tally.sheets.markup.known_parts import BOOK, local, strange_elements, strange_links
from tally.sheets.markup.stored_results import doubted_results
from tally.sheets.shown.cell_traits import cell_traits, spaces_round
from tally.sheets.shown.fonts import is_ordinary, shows_other_signs
from tally.sheets.table import address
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
    "slid": say("拉高以后上下错开的行"),
    "narrow": say("挤窄的列宽"),
    "guide": say("藏在格里的注音"),
    "unread": say("读不了的部分，样子没有核对"),
    "masked": say("让一列里的字显示成别样的格式"),
    "result": say("公式算不出的结果"),
    "cut": say("装不下格里的字、可能看成别的字的列"),
    "tight": say("装不下格里的字的列"),
    "rule": say("可能盖住字的条件格式"),
    "condition": say("改过或新加的条件格式"),
    "heading": say("与表头不同的表格列名"),
    "drawn": say("图形、批注"),
    "picture": say("另一张图片"),
    "table": say("套用的表格"),
    "coloured": say("涂的颜色"),
    "textless": say("不显示文字的数字格式"),
    "unchecked": say("没有验算的公式结果"),
}
_FORMS: Mapping[str, Message] = {  # as spreadsheet programs call them
    "shrinkToFit": say("缩小字体填充"),
    "strike": say("删除线"),
    "u": say("下划线"),
    "vertAlign": say("上标、下标"),
    "rightToLeft": say("从右到左"),
    "showZeros": say("不显示零"),
    "workbook/definedNames": say("定义的名称"),
    "readingOrder": say("文字方向"),
    **dict.fromkeys(("horizontal", "vertical", "justifyLastLine"), say("对齐方式")),
    **dict.fromkeys(("outline", "shadow", "condense", "extend"), say("字的特殊效果")),
}
_DRAWING_RULES = {"colorScale": say("色阶"), "dataBar": say("数据条"), "iconSet": say("图标集")}
_ONLY_NAMED = ("unknown:", "unread:", "unchecked:", "picture:", "table:", "coloured:", "textless:", "tight:")
_WITHOUT_ROOM = ("cut:", "tight:")
_GROWTH = 4  # by saving; what is stuffed beyond that is not let off for its size
_NAMED = 8
_ROUNDING = 0.8  # of the room that a text had, saving leaves more than this
_LEAST = {  # points and letters in which a sign is still read; no round figures, which saving would cross
    "defaultRowHeight": ("flat", 6.4),
    "ht": ("flat", 6.4),
    "defaultColWidth": ("narrow", 1.4),
    "width": ("narrow", 1.4),
}
_TO_THE_END = regex(r"([A-Z]+)1:([A-Z]+)1048576|A(\d+):(?:XFD|AMJ)(\d+)")  # whole columns or rows, spelled out


def appearance(path: Path, most: int = MOST_BYTES) -> list[str] | None:
    """Return a workbook's traits, such as `font:Symbol`; None for another file, a vast or a damaged one."""
    try:
        if path.suffix.lower() not in WORKBOOKS or _size(path) > most:
            return None
        return sorted({*_of_sheets(path), *(of_package(path.read_bytes()) if is_zipfile(path) else ())})
    except (*BROKEN, KeyError, Problems, ParseError):
        return None


def new_in(path: Path, before: Collection[str] | None) -> list[str]:
    """Return the traits of a workbook that it did not have before; none where nobody knows what it had."""
    if before is None or not path.is_file():
        return []
    return new_among(appearance(path, _GROWTH * MOST_BYTES) or [f"form:{path.name}"], before)


def new_among(traits: Iterable[str], before: Collection[str]) -> list[str]:
    """Return the traits that were not there before; of texts that are cut, those with clearly less room."""
    room = dict(map(_room, (trait for trait in before if trait.startswith(_WITHOUT_ROOM))))
    new = sorted(set(traits).difference(before))
    cuts = {trait: _room(trait) for trait in new if trait.startswith(_WITHOUT_ROOM)}
    rounded = {trait for trait, (place, share) in cuts.items() if share >= _ROUNDING * room.get(place, 100) - 1}
    explained = any(trait.startswith(("flat:", "narrow:", "sized:")) for trait in new)
    return [trait for trait in new if trait not in (cuts if explained else rounded)]


def _room(trait: str) -> tuple[str, int]:
    place, _, share = trait.partition(":")[2].rpartition(" ")
    return place, int(share.removesuffix("%"))


def misleads(traits: Collection[str]) -> bool:
    """Whether there is a trait among these that neither saving nor reading with a marker brings."""
    return any(not trait.startswith(_ONLY_NAMED) for trait in traits)


def in_words(traits: Collection[str]) -> tuple[Message, ...]:
    """Name traits, kind by kind."""
    named: dict[str, list[str | Message]] = {}
    for kind, _, which in (trait.partition(":") for trait in sorted(traits)):
        if (shown := _which(kind, which.strip())) not in named.setdefault(kind, []):
            named[kind].append(shown)
    few = {kind: (*each[:_NAMED], "…") if each[_NAMED:] else tuple(each) for kind, each in named.items()}
    return tuple(say("{kind}“{which}”", kind=KINDS[kind], which=which) for kind, which in few.items())


def _which(kind: str, which: str) -> Message | str:
    """Return a trait without what only a file's insides have: hashes, English names, columns by their number."""
    name, _, where = which.partition(" ")
    if kind == "form":
        called = _FORMS.get(name) or say("表格软件里没有名称的写法（文件内部的 {name}）", name=name)
        return say("{pile} {ballot}", pile=called, ballot=where) if where else called
    if f"{kind}:" in _WITHOUT_ROOM:
        return which.rpartition(" (")[0]
    if kind == "narrow" and which.isdecimal():
        return address(0, int(which) - 1).rstrip("1")
    if kind == "font" and re.fullmatch("[0-9a-f]{12}", which):
        return say("文件自己带的")
    sheet, _, last = which.rpartition(" ")
    if kind == "rule" and last in _DRAWING_RULES:
        return say("{pile} {ballot}", pile=sheet, ballot=_DRAWING_RULES[last])
    return {"covered": where, "crossed": where, "picture": sheet}.get(kind) or which


def but_for(same: Message, traits: Collection[str]) -> Message:
    """Return the sentence that a file is the same, with what is new in it."""
    if traits and not misleads(traits):
        return say("{same}；还多了（保存或查看时也会留下）：{new}", same=same, new=in_words(traits))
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
            yield from spaces_round(text, f"{name}!{address(0, column).rstrip('1')}")


def of_package(whole: bytes) -> Iterator[str]:
    """Yield the traits that the parts of an office file have."""
    with ZipFile(io.BytesIO(whole)) as package:
        if BOOK in package.namelist():
            yield from strange_links(package)
            try:
                yield from cell_traits(package)
            except (LookupError, ValueError, OverflowError, ParseError):
                yield "form:sheetData"
            try:
                false, unknown = doubted_results(whole)
                yield from (f"result:{at} {shown}" for at, shown in false.items())
                yield from (f"unchecked:{at} {shown}" for at, shown in unknown.items())
            except (TypeError, LookupError, ValueError):
                yield "unread:=…"
        for name in package.namelist():
            content = package.read(name)
            if content.startswith((b"\0\1\0\0", b"OTTO", b"ttcf", b"wOF")):  # brought along, under whatever name
                yield f"font:{sha256(content).hexdigest()[:12]}"
            elif name.endswith(".xml") and content:
                yield from _of_part(name, content)


def _of_part(name: str, content: bytes) -> Iterator[str]:
    """Yield the traits of one part; one that cannot be read is no cover for the others."""
    try:
        root = fromstring(content)
        yield from strange_elements(root, content)
        for part in (one for one in root.iter() if local(one.tag) not in ("c", "v", "is", "t")):  # nearly all are
            yield from _of_element(part)
    except (ParseError, ValueError):
        yield f"unread:{name}"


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
    if area := part.text if said.get("name") == "_xlnm.Print_Area" else said.get("print-ranges"):
        yield "printed:" + _TO_THE_END.sub(r"\1\3:\2\4", re.sub("['$]", "", area))


def _of_cells(tag: str, part: Element) -> Iterator[str]:
    """Yield what an element of an .xlsx workbook does to cells that is not plain."""
    if tag == "rPh":
        yield "guide:" + "".join(part.itertext())
    for key in _LEAST.keys() & part.attrib.keys() if part.get("hidden") not in ("1", "true") else ():
        kind, least = _LEAST[key]
        size = float(part.attrib[key])
        if size < least and (size or part.get("customHeight") in ("1", "true")):  # by its place: programs round sizes
            yield f"{kind}:{part.get('r') or part.get('min') or '*'}"
