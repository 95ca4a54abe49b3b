"""What an .xlsx workbook consists of when every program reads it alike (认得的部分), and what else is in one.

Fast readers take an element by its name and a part by its usual place; office programs follow links, skip strangers
and settle contradictions each in its own way. No saving brings those (`form:`). What programs add of their own, and
nobody here can judge, is named and accuses nobody (`unread:`).
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from posixpath import basename, dirname, join, normpath
from xml.etree.ElementTree import Element, fromstring
from zipfile import ZipFile

from tally.domain.regex import regex
from tally.sheets.table import column_of

BOOK, STYLES, TEXTS, THEME = "xl/workbook.xml", "xl/styles.xml", "xl/sharedStrings.xml", "xl/theme/theme1.xml"
_USUAL = {"officeDocument": BOOK, "styles": STYLES, "sharedStrings": TEXTS, "theme": THEME}
_LINKED = regex(  # compared elsewhere, or never shown
    "worksheet|drawing|vmlDrawing|comments|table|hyperlink|image|calcChain|printerSettings|person|customXml.*|.*roperties"
)
_SPACES = (
    "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}",
    "{http://purl.oclc.org/ooxml/spreadsheetml/main}",
)
_HOLDS = {  # each once, or with a star any number of times
    holder: frozenset(held.split())
    for holder, held in {
        "workbook": "fileVersion fileSharing workbookPr workbookProtection bookViews sheets definedNames calcPr "
        "fileRecoveryPr oleSize",
        "worksheet": "sheetPr dimension sheetViews sheetFormatPr cols* sheetData sheetCalcPr sheetProtection "
        "protectedRanges sortState mergeCells phoneticPr conditionalFormatting* dataValidations hyperlinks autoFilter "
        "pageMargins pageSetup headerFooter rowBreaks colBreaks ignoredErrors drawing legacyDrawing tableParts "
        "printOptions",
        "styleSheet": "numFmts fonts fills borders cellStyleXfs cellXfs cellStyles dxfs tableStyles colors",
        **{f"{one}s": f"{one}*" for one in ("sheet", "col", "numFmt", "font", "fill", "border", "dxf")},
        **dict.fromkeys(("cellXfs", "cellStyleXfs"), "xf*"),
        **dict.fromkeys(
            ("font", "rPr"),
            "name rFont charset family b i strike outline shadow condense extend color sz u vertAlign scheme",
        ),
        "xf": "alignment protection",
        "fill": "patternFill gradientFill",
        "patternFill": "fgColor bgColor",
        "sst": "si*",
        **dict.fromkeys(("si", "is"), "t r* rPh* phoneticPr"),
        "r": "rPr t",
        "rPh": "t",
        "sheetData": "row*",
        "row": "c*",
        "c": "f v is",
        **dict.fromkeys(("t", "v", "f", "phoneticPr"), ""),
    }.items()
}
# Within a cell and a text the format fixes the order: some readers stop at what should come last, and others read on.
_IN_ORDER = ("c", "si", "is", "r")
_PLACE = {name: at for at, name in enumerate(("f", "v", "is", "rPr", "t", "r", "rPh", "phoneticPr", "extLst"))}
_ASIDE = regex(  # what Excel, WPS and LibreOffice note for themselves
    "extLst|ext|AlternateContent|Choice|absPath|alternateUrls|absoluteUrl|relativeUrl|revisionPtr|extCalcPr|calcFeatures"
    "|feature|workbookPr|ArchID|PLV|version|id"
)
_OWN_NOTES = regex("Ignorable|Preserve.*|dyDescent|knownFonts|uid|id|space")
_NO_ELEMENT = regex(rb"<!|<\?(?!xml )|\0|^[^>]*encoding=.(?!utf-?8)", re.IGNORECASE)


@lru_cache(1024)
def local(name: str) -> str:
    """Return the name of an element or an attribute without its namespace."""
    return name.rpartition("}")[2]


def links(package: ZipFile, part: str) -> Iterator[tuple[str, str, str]]:
    """Yield id, kind and place of what a part names; "" is the file itself."""
    listed = join(dirname(part), "_rels", f"{basename(part)}.rels")
    for link in fromstring(package.read(listed)) if listed in package.namelist() else ():
        target = normpath(join("/", dirname(part), link.get("Target", ""))).lstrip("/")
        yield link.get("Id", ""), link.get("Type", "").rpartition("/")[2], target


def strange_links(package: ZipFile) -> Iterator[str]:
    """Yield the parts that are there twice, lie elsewhere than usual, or are of no known kind."""
    names = package.namelist()
    spelled = sorted(name.lower().replace("\\", "/").lstrip("/") for name in names)
    yield from (f"form:{name}" for name, following in pairwise(spelled) if name == following)
    unlinked = {STYLES, TEXTS, THEME}.intersection(names)
    for part in ("", *names):
        known = set()
        for key, kind, target in links(package, part):
            usual = re.fullmatch(r"xl/worksheets/.*\.xml" if kind == "worksheet" else _USUAL.get(kind, ".*"), target)
            if key in known or not usual:
                yield f"form:{target}"
            elif kind not in _USUAL and not _LINKED.fullmatch(kind):
                yield f"unread:{kind}"
            known.add(key)
            unlinked.discard(_USUAL.get(kind, ""))
    yield from (f"form:{name}" for name in unlinked)


def strange_elements(root: Element, content: bytes) -> Iterator[str]:
    """Yield what is not known to be read alike in a sheet, the list of sheets, the styles or the shared texts."""
    if local(root.tag) not in _HOLDS:
        return
    space = root.tag.removesuffix(local(root.tag))
    if space not in _SPACES or _NO_ELEMENT.search(content):
        yield f"form:{local(root.tag)}"
    yield from _strangers(root, space)
    rows = root.findall("{*}sheetData/*")
    formats = sorted(int(one.get("numFmtId", 0)) for one in root.iterfind("{*}numFmts/*"))
    if not _rising(formats) or not _rising([int(row.attrib["r"]) for row in rows if "r" in row.attrib]):
        yield f"form:{local(root.tag)}"
    shared = [one for one in root.iterfind("{*}sheetData/*/*/{*}f") if one.get("t") == "shared"]
    own = [one.get("si") for one in shared if one.text]
    if len({*own}) < len(own) or not all(re.fullmatch("0|[1-9][0-9]{0,8}", one.get("si", "")) for one in shared):
        yield "form:f.si"  # two formulas under one number
    for row in rows:
        columns = [cell.get("r", "").removesuffix(row.get("r", "")) for cell in row if "r" in cell.attrib]
        placed = len(columns) in (0, len(row)) and all(map(str.isalpha, columns))
        if not placed or not _rising([column_of(one.encode()) for one in columns]):
            yield "form:row/c"


def _rising(numbers: list[int]) -> bool:
    return all(one < following for one, following in pairwise(numbers))


def _strangers(part: Element, space: str) -> Iterator[str]:
    tag, met = local(part.tag), set()
    held = _HOLDS.get(tag)
    foreign = (local(key) for key in part.attrib if "}" in key and held is not None)
    yield from (f"form:{tag}.{key}" for key in foreign if not _OWN_NOTES.fullmatch(key))
    for inner in part:
        name = local(inner.tag)
        if (name == "extLst" and inner is part[-1]) or (tag == "workbook" and inner.tag != space + name):
            added = [local(one.tag) for one in inner.iter() if not _ASIDE.fullmatch(local(one.tag))]
            yield from (f"unread:{one}" for one in added[:1] if tag != "styleSheet")
            yield from (f"form:{name}/{one}" for one in added if one in ("sheet", "row", "c", "v", "si", "t", "xf"))
        elif inner.tag != space + name or not (
            held is None or f"{name}*" in held or (name in held and name not in met)
        ):
            yield f"form:{tag}/{name}"
        elif len(inner) or inner.attrib:
            yield from _strangers(inner, space)
        met.add(name)
    if met >= {"t", "r"} or (tag == "c" and ("v" if part.get("t") == "inlineStr" else "is") in met):
        yield f"form:{tag}"  # two texts for one cell
    elif len(met) > 1 and tag in _IN_ORDER:
        places = [_PLACE.get(local(inner.tag), 0) for inner in part]
        yield from [f"form:{tag}"] if places != sorted(places) else ()
