"""What somebody sees who looks at a Word file: its words, paragraph by paragraph, and how each of them looks.

Words can be hidden, and others shown, without a change of the text: by a style, by the numbering of lists, by a frame
over a table. So all that reaches a letter is followed through the styles. What programs put there by merely saving is
left out by name; whatever else there is counts.
"""

from __future__ import annotations

import io
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from hashlib import sha256
from itertools import accumulate, chain
from posixpath import basename, dirname, join, normpath
from xml.etree.ElementTree import Element, fromstring
from zipfile import ZipFile

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.sheets.markup.archive import stands_behind
from tally.sheets.shown.beside_cells import told_of_file
from tally.sheets.shown.fonts import shows_other_signs
from tally.sheets.shown.word_form import WORD, ill_formed


def _all(names: str) -> frozenset[str]:
    return frozenset(names.split())


_READ = _all("header footer comments footnotes endnotes")
MOST_BYTES = 64 << 20  # unpacked; a paper has one
_PLAIN_2010 = "463ae0928cf0d84775dbf8cf18d6c3029f6707c81bf590f6d6dd8757a5e93f15"  # once printed along, and hid nothing
_IN_DIGITS = regex(r"(?i)\\\* *(arabic|mergeformat)\b")  # what a page number is anyway, and some programs spell out
_FLOWS = _all("body p r tbl tr tc smartTag footnote endnote comment")
_FORMS = _all("pPr rPr tblPr tblPrEx trPr tcPr")
_PAPER = _all(  # what a section may say of its pages: nothing that is seen on them
    "pgSz pgMar pgBorders cols docGrid headerReference footerReference type pgNumType formProt textDirection titlePg "
    "paperSrc rtlGutter bidi vAlign noEndnote footnotePr endnotePr"
)
_SILENT = _FORMS | _all(
    "tblGrid proofErr bookmarkStart bookmarkEnd lastRenderedPageBreak smartTagPr separator continuationSeparator"
)
_NO_LOOK = _all(  # leaves no mark on the words, or is what programs add when they save
    "lang noProof kern szCs bCs iCs rPr keepNext keepLines pageBreakBefore widowControl suppressAutoHyphens snapToGrid "
    "adjustRightInd autoSpaceDE autoSpaceDN overflowPunct kinsoku wordWrap topLinePunct outlineLvl tabs jc sectPr "
    "contextualSpacing pStyle rStyle tblStyle tblStyleRowBandSize tblStyleColBandSize tblW tblLook tblLayout "
    "spacing.before spacing.after spacing.beforeAutospacing spacing.afterAutospacing "
    "tblBorders tblInd.type gridSpan tcW tcBorders cantSplit tblHeader cnfStyle rFonts.hint rFonts.cstheme"
)
_AS_USUAL = _all(
    "color=auto color=000000 spacing.line=240 spacing.lineRule=auto u=none w=100 effect=none vertAlign=baseline "
    "em=none textAlignment=auto textAlignment=baseline ligatures=none ligatures=standardContextual "
    "highlight=none textDirection=lrTb shd=clear shd=nil shd.fill=auto shd.color=auto trHeight.hRule=auto "
    "trHeight.hRule=atLeast vAlign=top"
)
_WITHIN = {  # twentieths of a point
    **dict.fromkeys(("spacing.before", "spacing.after"), range(1501)),
    **dict.fromkeys(("pgSz.w", "pgSz.h"), range(11000, 24000)),
    **{f"pgMar.{side}": range(3001) for side in ("top", "bottom", "left", "right", "gutter", "header", "footer")},
    **dict.fromkeys(("tcW.w", "gridCol.w"), range(150, 16000)),
    "cols.num": range(2),
    "titlePg": range(1),
}
_WITHOUT_WORDS = ("pPr.numPr.numId", "pPr.framePr", "pPr.shd")  # a label, or something that can lie over other words
_SWITCHES = _all("b i caps smallCaps strike dstrike outline shadow emboss imprint vanish")
_ON = ("1", "true", "on")
Look = Mapping[str, str]


@frozen
class Seen:
    """A Word file as people see it; `looks` has also what stands beside the words, such as pictures."""

    words: tuple[tuple[str, ...], ...]
    looks: tuple[object, ...]


@frozen
class _Link:
    """A part that another one names: by which id, what it is to it, where it stands; `away` when that is outside."""

    id: str
    kind: str
    target: str
    away: bool


def seen(content: bytes) -> Seen:
    """Return what somebody sees who opens a Word file; a damaged one raises ValueError, KeyError or BadZipFile."""
    with ZipFile(io.BytesIO(content)) as package:
        if stands_behind(package):
            raise ValueError(package.namelist()[0])
        names = package.namelist()
        if sum(entry.file_size for entry in package.infolist()) > MOST_BYTES:
            raise ValueError("too large for a paper")
        (main,) = {link.target for link in _links(package, "") if link.kind == "officeDocument"}
        linked = [link for name in names for link in _links(package, name)]
        besides = sorted(link.target for link in linked if _is_strange(package, link))
        besides += told_of_file(package)
        (styles,) = (link.target for link in _links(package, main) if link.kind == "styles")
        usual = _seen(package, main, styles)
        for link in linked:  # the styles that Word 2010 follows
            if link.kind == "stylesWithEffects" and sha256(package.read(link.target)).hexdigest() != _PLAIN_2010:
                besides += [link.kind] if _seen(package, main, link.target) != usual else []
    return Seen(usual.words, (*usual.looks, *besides))


def _is_strange(package: ZipFile, link: _Link) -> bool:
    """Whether a link leads out of the file, to letters of its own, to a text in another form, or to others' styles."""
    if link.kind == "settings":
        return b"linkStyles" in package.read(link.target)
    misspelt = link.kind != link.kind.lower() and link.kind.lower() in {*_READ, "styles", "settings", "numbering"}
    return misspelt or link.kind.lower() in ("afchunk", "font") or (link.away and link.kind != "attachedTemplate")


def _seen(package: ZipFile, main: str, styles: str) -> Seen:
    """Return what somebody sees whose program begins with the part `main` and follows these styles."""
    known = _Styles(root := fromstring(package.read(styles)))
    parts = dict.fromkeys([main, *(link.target for link in _links(package, main) if link.kind in _READ)])
    pages = [_Page(package, part, known) for part in parts]
    pages = sorted((page for page in pages if any(page.words) or page.beside), key=lambda page: page.words)
    looks = tuple((*page.looks, *sorted(page.beside)) for page in pages)
    return Seen(tuple(tuple(page.words) for page in pages), (*looks, *ill_formed(root)))


def _astray(root: Element, links: list[_Link]) -> Iterator[str]:
    """Yield the heads and feet of pages that lead to no part which is read as one, or to two."""
    for kind in ("header", "footer"):
        for one in root.iterfind(f".//{{*}}{kind}Reference"):
            ids = [value for key, value in one.attrib.items() if key.endswith("id")]
            if [link.kind for link in links if link.id in ids] != [kind]:
                yield kind


def _links(package: ZipFile, part: str) -> list[_Link]:
    """Return what a part names, "" the file itself."""
    listed = join(dirname(part), "_rels", f"{basename(part)}.rels")
    return [
        _Link(
            link.get("Id", ""),
            link.get("Type", "").rpartition("/")[2],
            normpath(join("/", dirname(part), link.get("Target", ""))).lstrip("/"),
            link.get("TargetMode") == "External",
        )
        for link in (fromstring(package.read(listed)) if listed in package.namelist() else ())
    ]


class _Styles:
    """The styles of a file, each on top of those that it is based on."""

    def __init__(self, styles: Element) -> None:
        self.by_id = {_of(style, "styleId"): style for style in styles.iterfind("{*}style")}
        defaults = ((_of(one, "type"), key) for key, one in self.by_id.items() if _of(one, "default") in _ON)
        self.usual = dict(defaults)  # what has no style of its own looks as these say
        self.names = Counter(_of(name, "val").lower() for name in styles.iterfind("{*}style/{*}name"))
        self.common: Look = {}
        for form in styles.iterfind("{*}docDefaults/*/*"):
            self.common = _over(self.common, form)

    def over(self, look: Look, key: str, above: tuple[str, ...] = ()) -> Look:
        """Return a look with a style laid over it, a table's with what it says of first rows and the like."""
        style = self.by_id.get(key)
        if style is None or key in above:
            return look
        if any(self.names[_of(name, "val").lower()] > 1 for name in style.iterfind("{*}name")):
            look = {**look, "style.name": key}  # LibreOffice goes by the name, and may take the other one
        for base in style.iterfind("{*}basedOn"):
            look = self.over(look, _of(base, "val"), (*above, key))
        for part in style:
            look = _over(look, part, in_style=True) if _name(part) in _FORMS else look
            for form in part if _name(part) == "tblStylePr" else ():
                look = _over(look, form, of=_of(part, "type"), in_style=True)
        return look


class _Page:
    """One part of a file, read through: its paragraphs, and each stretch of words with its look."""

    def __init__(self, package: ZipFile, name: str, styles: _Styles) -> None:
        self.package, self.name, self.styles = package, name, styles
        self.words: list[str] = []
        self.looks: list[tuple[str, frozenset[tuple[str, str]]]] = []
        self.beside: list[tuple[str, ...]] = []  # pictures, and whatever else is no text
        self.field = ""  # "begin" in what a field is told, which is not shown; "separate" in what it shows
        self._read(root := fromstring(package.read(name)), styles.common)
        self.beside += [("tblW",)] * any(_too_wide(root))
        self.beside += [("form", one) for one in (*ill_formed(root), *_astray(root, _links(package, name)))]
        self.words = [" ".join(text.split()) for text in self.words]

    def _read(self, element: Element, look: Look) -> None:
        for part in element:
            kind = part.tag.removeprefix(WORD) if "}" in part.tag else "?"
            self.beside += [(kind, str(len(self.words)), one) for one in _arranged(part)]
            if kind in _FLOWS:
                self.words += [""] if kind == "p" else []
                self._read(part, inner := self._look(part, look))
                if kind == "p" and not self.words[-1].strip():
                    shown = {key.split(".")[1] for key in inner if key.startswith(_WITHOUT_WORDS)}
                    self.beside += [(name, str(len(self.words))) for name in shown]
            elif kind in ("t", "instrText", "tab", "br"):
                told = kind == "instrText" or self.field == "begin"
                self._write(
                    _IN_DIGITS.sub("", part.text or " ") if told else part.text or " ",
                    {**look, "field": kind} if told else look,
                )
                spaces = filter(str.isspace, part.text or "") if kind == "t" else ()  # enough push a name off the page
                self.beside += [(space, str(len(self.words))) for space in spaces]
            elif kind == "fldSimple":  # Word's short way of saving a field
                for run in part.findall("{*}r") or [part]:
                    self._write(_IN_DIGITS.sub("", _of(part, "instr")), {**self._look(run, look), "field": "instrText"})
                self.field = "separate"
                self._read(part, look)
                self.field = "end"
            elif kind == "fldChar":
                self.field = _of(part, "fldCharType")
            elif kind in ("drawing", "pict"):
                self.beside.append((kind, *self._picture(part)))
            elif kind == "sectPr":
                self.beside += [(name,) for name in map(_name, part) if name not in _PAPER]
            elif kind not in _SILENT:
                self.beside.append((kind, *part.attrib.values(), *part.itertext()))

    def _look(self, part: Element, look: Look) -> Look:
        """Return how that looks which stands in a paragraph, a run, a table, a row or a cell."""
        forms = [form for form in part if _name(form) in _FORMS]
        named = [_of(one, "val") for form in forms for one in form if _name(one) in ("pStyle", "rStyle", "tblStyle")]
        kind = {"p": "paragraph", "r": "character", "tbl": "table"}.get(_name(part), "")
        named = [key for key in named if key in self.styles.by_id and _of(self.styles.by_id[key], "type") == kind]
        for style in named or [self.styles.usual.get(kind, "")]:
            look = self.styles.over(look, style)
        for form in forms:
            look = _over(look, form)
        return look

    def _write(self, text: str, look: Look) -> None:
        if self.field == "separate" and text.strip().isdigit() and self.words[-1].rstrip().endswith(("PAGE", "PAGES")):
            return  # every program works out the number of the page by itself
        self.words[-1] += text
        bare, shown = "".join(text.split()), frozenset(look.items())
        if bare and self.looks and self.looks[-1][1] == shown:
            self.looks[-1] = (self.looks[-1][0] + bare, shown)
        elif bare:
            self.looks.append((bare, shown))

    def _picture(self, drawn: Element) -> Iterator[str]:
        """Yield what a picture shows: whether it stands in the line or over it, its words, its file."""
        links = {link.id: link.target for link in _links(self.package, self.name)}
        for part in drawn.iter():
            if _name(part) in ("inline", "anchor", "txbx", "txbxContent", "textbox", "imagedata"):
                yield _name(part)
            yield from filter(None, (part.get("string"), (part.text or "").strip()))
            if _name(part) == "blip":
                yield sha256(self.package.read(links[_of(part, "embed")])).hexdigest()


def _over(look: Look, form: Element, of: str = "", *, in_style: bool = False) -> Look:
    """Return a look with what one element says of paragraphs, letters or cells laid over it."""
    said, kind = dict(_said(form)), of + _name(form).removesuffix("Ex")  # WPS repeats a table's form in each row
    named = {f"{kind}.{name}Theme" for name in said}  # a font by its name takes the place of the theme's
    changed = {key: value for key, value in look.items() if key not in named}
    for name, written in said.items():
        key, bare = f"{kind}.{name}", name.partition(".")[0]
        value = written.upper() if name.endswith(("Shade", "Tint")) else written  # hexadecimal, in either case
        if (bare in _NO_LOOK or name in _NO_LOOK) and not _is_beyond(name, value):
            continue
        for_text = bare == "rFonts" and not name.lower().endswith("theme") and not shows_other_signs(value)
        if for_text or value in ("0", "false", "off") or f"{name}={value}" in _AS_USUAL:
            if not (in_style and name in _SWITCHES):  # switched on twice is off, and the other way round
                changed.pop(key, None)
        else:
            changed[key] = value
    return changed


def _arranged(part: Element) -> Iterator[str]:
    """Yield what an element does to where words stand: a new line, cells under other headings, a page without room."""
    kind = _name(part)
    if kind in ("tab", "br", "cr") and _of(part, "type") != "page":
        yield ""
    if kind == "tbl":  # programs drop lines of the grid at which no cell ends
        ends = [list(accumulate(map(_span, row.iterfind("{*}tc")))) for row in part.iterfind("{*}tr")]
        lines = sorted(set(chain(*ends)))
        yield str([[*map(lines.index, row)] for row in ends])
    for page in [part] if kind in ("sectPr", "tblGrid") else part.iterfind("{*}pPr/{*}sectPr"):
        yield from (name for name, value in _said(page) if _is_beyond(name, value))


def _too_wide(root: Element) -> Iterator[bool]:
    """Yield whether each table is wider than a page has room for, by its grid, its own width or a row's cells."""

    def twips(parts: Iterable[Element], key: str = "w") -> list[int]:
        return [int(_of(one, key)) for one in parts if _of(one, key).isdecimal() and _of(one, "type") != "pct"]

    page = max(twips(root.iterfind(".//{*}pgSz")), default=_WITHIN["pgSz.w"].stop)
    room = page - min(twips(root.iterfind(".//{*}pgMar"), "left"), default=0)
    for table in root.iterfind(".//{*}tbl"):
        rows = (row.iterfind("{*}tc/{*}tcPr/{*}tcW") for row in table.iterfind("{*}tr"))
        ways = (table.iterfind("{*}tblGrid/*"), table.iterfind("{*}tblPr/{*}tblW"), *rows)
        yield max(sum(twips(parts)) for parts in ways) > room


def _span(cell: Element) -> int:
    return sum(int(_of(one, "val")) for one in cell.iterfind("{*}tcPr/{*}gridSpan")) or 1


def _is_beyond(name: str, value: str) -> bool:
    """Whether what programs round or add by themselves goes so far that it takes words out of sight or crosses them."""
    if name in _WITHIN:
        return value != "false" and (not value.isdecimal() or int(value) not in _WITHIN[name])
    return name in ("tcBorders.tl2br", "tcBorders.tr2bl") and value not in ("nil", "none")


def _said(form: Element, above: str = "") -> Iterator[tuple[str, str]]:
    """Yield what an element says, by name: ("sz", "36"), ("spacing.line", "486"), ("vanish", "1")."""
    for part in form:
        name = above + _name(part)
        said = {key.rpartition("}")[2]: value for key, value in part.attrib.items()}
        if not said and not len(part):
            yield name, "1"
        for key, value in said.items():
            yield name if key == "val" else f"{name}.{key}", "1" if value in _ON else value
        yield from _said(part, f"{name}.")


def _name(part: Element) -> str:
    return str(part.tag).rpartition("}")[2]


def _of(part: Element, attribute: str) -> str:
    return next((value for key, value in part.attrib.items() if key.rpartition("}")[2] == attribute), "")
