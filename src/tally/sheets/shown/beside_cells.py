"""What a workbook tells a reader beside its cells: page headers, hints that open at a cell, names of areas.

Nothing of it is counted and all of it can mislead, so it is compared where a file is not as it was counted or printed.
Which cells hold a formula belongs here, too: it may show another sign tomorrow.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from itertools import chain
from posixpath import join, normpath
from xml.etree.ElementTree import Element, fromstring
from zipfile import ZipFile

from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.sheets.looks.page_margins import SETTING

HEADER, HINTS, LINKS, NAMES = say("页眉页脚"), say("单元格的输入提示"), say("链接"), say("定义的名称")
FROZEN, MERGED, MORE = say("冻结窗格藏起的行列"), say("合并的格"), say("别的内容")
FLAT, INDENTED = say("压得看不见的行列"), say("缩进到看不见的格")
FORMULA, GUIDED, CHARTS = say("公式"), say("显示着拼音"), say("图表")
HIDDEN = say("隐藏")
ABOUT = say("文件属性里的标题、备注")
THEME, PALE = say("主题颜色"), say("让字看不见")
_THEME = regex(r"xl/theme/theme\d*\.xml")
_PALE = regex(rb"""<a:dk1>\s*<a:srgbClr val=["'](?:[C-F][0-9A-F]){3}["']""", re.IGNORECASE)  # what text is set in
_CELLS = regex(rb"<((?:[\w.-]+:)?sheetData)\b.*</\1\s*>", re.DOTALL)
_COMPUTED = regex(
    rb"""<(?:[\w.-]+:)?c\s[^>]*?\br=["']([A-Z]{1,3}[0-9]{1,7})["'][^>]*>\s*<(?:[\w.-]+:)?f(?=[\s/>])"""
    rb"(?![^>]*>(?:TRUE|FALSE)\(\)<)"  # how LibreOffice saves a truth
)
_DRAWN = regex("picture|oleObjects|controls|sparklineGroups|slicerList|timelineRefs|webPublishItems")
_FLAT = regex(
    rb"""<(?:[\w.-]+:)?(?:row\s[^>]*?\bht=["'][0-3]?(?:\.\d*)?|col\s[^>]*?\bwidth=["']0?\.[0-6]\d*)["'][^>]*>"""
)
_REST_FLAT = regex(
    rb"""<(?:[\w.-]+:)?sheetFormatPr\s[^>]*?(?:zeroHeight=["'](?:1|true)|defaultColWidth=["']0?(?:\.[0-6]\d*)?["'])"""
)
_NUMBERED = regex(rb"""\s(?:r|min)=["'](\d+)["']""")
_FAR = 10  # steps of indentation; a mark goes out of its cell
_GUIDE = regex(rb"""<(?:[\w.-]+:)?c\s(?=[^>]*\sph=["'](?:1|true)["'])[^>]*?\br=["'](\w+)["']""")
_PROPERTIES, _SHOWN = "docProps/core.xml", regex("title|subject|keywords|description|category|contentStatus")
_GIVEN = "_xlnm."  # names that programs give by themselves: what is printed, on which pages, a filter


def told_beside(data: bytes) -> dict[Message | str, Message | str]:
    """Return what an .xlsx workbook tells beside its cells, by where it stands; of a cell, whether it is a formula."""
    with ZipFile(io.BytesIO(data)) as package:
        book = fromstring(package.read("xl/workbook.xml"))
        links = fromstring(package.read("xl/_rels/workbook.xml.rels"))
        targets = {link.get("Id"): normpath(join("/xl", link.get("Target", ""))).lstrip("/") for link in links}
        found: dict[Message | str, Message | str] = {NAMES: _listed(_names(book)), CHARTS: _listed(_charts(package))}
        found[ABOUT] = _listed(iter(told_of_file(package)))
        themes = (package.read(name) for name in package.namelist() if _THEME.fullmatch(name))
        found[THEME] = PALE if any(map(_PALE.search, themes)) else ""
        for sheet in book.iterfind("{*}sheets/{*}sheet"):
            name = sheet.get("name", "")
            found[name] = HIDDEN if sheet.get("state", "visible") != "visible" else ""
            part = next((targets.get(value) for key, value in sheet.attrib.items() if key.endswith("}id")), None)
            if part is not None and re.search("(work|chart)sheets", part):
                whole = package.read(part)
                for kind, words in _told(fromstring(_CELLS.sub(b"", whole, count=1)), _centred(package, whole)):
                    found[say("{sheet}的{kind}", sheet=name, kind=kind)] = _listed(words)
                found[say("{sheet}的{kind}", sheet=name, kind=FLAT)] = _listed(_numbers(whole))
                found |= {f"{name}!{at.decode()}": FORMULA for at in _COMPUTED.findall(whole)}
                found |= {f"{name}!{at}": INDENTED for at in _indented(package, whole)}
                found |= {f"{name}!{at.decode()}": GUIDED for at in _GUIDE.findall(whole)}
    return {place: words for place, words in found.items() if words}


def told_of_file(package: ZipFile) -> list[str]:
    """Return title, subject, keywords and remarks of an office file, which folders show beside its name."""
    if _PROPERTIES not in package.namelist():
        return []
    parts = fromstring(package.read(_PROPERTIES))
    return [part.text for part in parts if part.text and _SHOWN.fullmatch(str(part.tag).rpartition("}")[2])]


def _charts(package: ZipFile) -> Iterator[str]:
    """Yield what each chart says, by its number."""
    parts = sorted(name for name in package.namelist() if re.fullmatch(r"xl/charts/chart\d*\.xml", name))
    for number, name in enumerate(parts, start=1):
        texts = (part.text or "" for part in fromstring(package.read(name)).iter() if str(part.tag).endswith("}t"))
        yield f"{number} {''.join(texts)}"


def _numbers(sheet: bytes) -> Iterator[str]:
    """Yield the rows and columns of a sheet that are too flat or narrow for a sign, as numbers."""
    if _REST_FLAT.search(sheet):
        yield "其余"
    for squeezed in _FLAT.findall(sheet):
        number = _NUMBERED.search(squeezed)
        yield f"{'行' if b'row' in squeezed[:12] else '列'}{number[1].decode() if number else '?'}"


def _indented(package: ZipFile, sheet: bytes) -> Iterator[str]:
    """Yield the cells whose style pushes what they hold out of sight."""
    styles = fromstring(package.read("xl/styles.xml")) if "xl/styles.xml" in package.namelist() else ()
    looks = [one for part in styles if str(part.tag).endswith("}cellXfs") for one in part]
    pushed = [at for at, one in enumerate(looks) for part in one if int(part.get("indent") or 0) >= _FAR]
    if pushed:
        numbers = "|".join(map(str, pushed)).encode()
        cells = re.compile(
            rb"""<(?:[\w.-]+:)?c\s(?=[^>]*\ss=["'](?:%b)["'])[^>]*?\br=["'](\w+)["'][^>]*[^/]>""" % numbers
        )
        yield from (at.decode() for at in cells.findall(sheet))


def _centred(package: ZipFile, sheet: bytes) -> Iterator[str]:
    """Yield the areas across which a text is centred (跨列居中): they look merged, and LibreOffice saves them so."""
    if "xl/styles.xml" not in package.namelist() or b"centerContinuous" not in (
        styles := package.read("xl/styles.xml")
    ):
        return
    looks = enumerate(fromstring(styles).iterfind("{*}cellXfs/*"))
    across = {str(at) for at, one in looks if one.find("*[@horizontal='centerContinuous']") is not None}
    for row in fromstring(sheet).iterfind("{*}sheetData/*"):
        kinds = "".join("-" if cell.get("s") not in across else "T" if len(cell) else "_" for cell in row)
        yield from (f"{row[one.start()].get('r')}:{row[one.end() - 1].get('r')}" for one in re.finditer("T_+", kinds))


def _names(book: Element) -> Iterator[str]:
    for named in book.iterfind("{*}definedNames/{*}definedName"):
        name = named.get("name", "")
        if not name.startswith(_GIVEN) and named.get("hidden") not in ("1", "true"):
            yield f"{name}={named.text}".replace("'", "")


def _told(sheet: Element, centred: Iterator[str]) -> Iterator[tuple[Message, Iterator[str]]]:
    """Yield what the XML of a sheet without its cells tells, kind by kind."""
    parts = [(str(part.tag).rpartition("}")[2], part) for part in sheet.iter()]
    headers = (
        SETTING.sub("", part.text or "") for name, part in parts if re.fullmatch("(odd|even|first)(Head|Foot)er", name)
    )
    yield HEADER, headers
    hints = (part.get(key, "") for name, part in parts if name == "dataValidation"
             for key in ("promptTitle", "prompt", "errorTitle", "error"))  # fmt: skip
    yield HINTS, hints
    links = (part for name, part in parts if name == "hyperlink")
    yield LINKS, (" ".join(link.get(key, "") for key in ("ref", "location", "tooltip")) for link in links)
    yield FROZEN, (at for name, part in parts if name == "sheetView" for at in _frozen_from(part))
    yield MERGED, chain(centred, (part.get("ref", "") for name, part in parts if name == "mergeCell"))
    yield MORE, (name for name, _ in parts if _DRAWN.fullmatch(name))


def _frozen_from(view: Element) -> Iterator[str]:
    """Yield where a view begins if nobody can scroll back from there; the way that is not frozen, everybody can."""
    at = view.get("topLeftCell", "A1")
    column = at.rstrip("0123456789")
    moved = {"xSplit": column != "A", "ySplit": at != f"{column}1"}
    for pane in view.iterfind("{*}pane"):
        if "frozen" in pane.get("state", "") and any(moved[way] and pane.get(way, "0") != "0" for way in moved):
            yield at


def _listed(words: Iterator[str]) -> str:
    return "，".join(sorted({" ".join(one.split()) for one in words} - {""}))
