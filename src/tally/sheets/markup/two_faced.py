"""An .xlsx workbook that shows one sign and is counted as another (一格两样): no spreadsheet program saves one.

Where a file gives two texts for a cell, or two parts for one, each program takes its own. Whoever laid the sheet beside
the paper ballots would have checked something else than was counted. Merely unusual forms are in `known_parts`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from posixpath import dirname, join
from xml.etree.ElementTree import Element, ParseError, fromstring
from zipfile import ZipFile

from tally.domain.regex import regex
from tally.sheets.markup.known_parts import links, local, strange_elements

MOST_BYTES = 2 << 20  # of a part: some thousand ballots; a larger sheet nobody checks by eye
_OF_TEXTS = regex(  # cells that stand twice and two values in one are refused when they are read
    r"form:(?!(row/c|c/v)$)((sheets|sst|si|is|r|t|sheetData|row|c|v)/.*|si|is|r|c|c\.[rts]|row\.r"
    r"|.*/(sheets|sheet|sheetData|row|c|v|si|t))"
)
# Parsing would take as long as the count; so the cells and texts that every program writes are passed over.
_TEXT = rb'<t(?: xml:space="preserve")?>[^<]*+</t>'
_ATTRIBUTES = rb'(?: (?!xmlns)(?:[a-zA-Z]++|x14ac:dyDescent)="[^"<]*+")*+ ?'
_INDEX, _NUMBER = rb"[0-9]{1,9}+", rb"-?[0-9]*+\.?[0-9]*+(?:[eE][-+]?[0-9]++)?"
_FORMULA = rb"(?:<f%b(?:/>|>[^<]*+</f>))?" % _ATTRIBUTES
_PLAIN_CELL = (
    rb'<c r="[A-Z0-9]++"(?: s="[0-9]++")?(?: t="inlineStr"(?:><is>%b</is></c>| ?/>|></c>)'
    rb'| t="s"><v>%b</v></c>| t="str">%b<v>[^<]*+</v></c>'
    rb'|(?: t="n")?(?: ?/>|>%b(?:<v>%b</v>|<v ?/>)?</c>))' % (_TEXT, _INDEX, _FORMULA, _FORMULA, _NUMBER)
)
_VALUES = {"s": regex(_INDEX), "n": regex(_NUMBER), "b": regex(rb"[01]|true|false")}  # of 1_0 one reads 1, another 10
_ESCAPED = regex(
    rb"&#0*(?:4[89]|5[0-7]|6[5-9]|[78]\d|9[07-9]|1[01]\d|12[0-2]);|&#x0*(?:3\d|[46][1-9a-fA-F]|[57][\daA]);"
)
_ROUNDABOUT = regex(
    r"(^|/)\.*/(?!$)|^xl/xl/|[&%#?][^/]*\.(xml|rels)$"
)  # a name that one follows, another takes as it is
_ASIDE = regex(rb"<!|<\?(?!xml )")  # what looks plain inside a comment is none
_PLAIN = regex(
    rb"(?<=<sheetData>)(?:<row%b(?:/>|>(?:%b)*+</row>))++|(?:<si>%b</si>)++" % (_ATTRIBUTES, _PLAIN_CELL, _TEXT)
)


def two_faced(package: ZipFile, main: str, sheets: Sequence[str]) -> Iterator[str]:
    """Yield the parts of a workbook that programs take differently; `main` is the one that lists the `sheets`."""
    names = package.namelist()
    spelled = [name.lower().lstrip("/") for name in names]
    yield from (name for name, times in Counter(spelled).items() if times > 1)
    yield from filter(_ROUNDABOUT.search, spelled)
    linked = [*links(package, main)]
    texts = [target for _, kind, target in linked if kind == "sharedStrings"]
    usual = join(dirname(main), "sharedStrings.xml").lower()  # fast readers look there, whatever the file says
    if (
        usual in spelled
        and [name.lower() for name in texts] != [usual]
        and _has_texts(package, names[spelled.index(usual)])
    ):
        yield usual
    if len({key for key, _, _ in linked}) < len(linked):
        yield main
    for name in (name for name in (main, *texts, *sheets) if name in names):
        if package.getinfo(name).file_size <= MOST_BYTES and _contradicts_itself(package.read(name)):
            yield name


def _has_texts(package: ZipFile, name: str) -> bool:
    with package.open(name) as part:
        return b"si>" in part.read(MOST_BYTES)


def _contradicts_itself(content: bytes) -> bool:
    rest = content if _ASIDE.search(content) else _PLAIN.sub(b"", content, 1)
    try:
        root = fromstring(rest)
        found = [*strange_elements(root, rest)]
    except (ParseError, ValueError):  # damaged, which the reader says
        return False
    two_sheets = any([*map(local, sheet.attrib)].count("id") > 1 for sheet in root.iterfind(".//{*}sheet"))
    odd = _ESCAPED.search(rest) or not all(map(_is_read_alike, root.iterfind("{*}sheetData/*/{*}c")))
    return bool(two_sheets or odd) or any(map(_OF_TEXTS.fullmatch, found))


def _is_read_alike(cell: Element) -> bool:
    """Whether the numbers in a cell, of its format, its shared text or its value, are written as numbers are."""
    value, form = cell.findtext("{*}v"), _VALUES.get(cell.get("t", "n"))
    styled = _VALUES["s"].fullmatch(cell.get("s", "0").encode())
    return bool(styled and (not value or form is None or form.fullmatch(value.encode())))
