"""Where a paper from an own template may show something else than its words (自备模板的样子).

Dark letters of a size to be read, in lines with room for them, are ordinary. All else is named, with its words.
"""

from __future__ import annotations

import io
from collections.abc import Iterator
from xml.etree.ElementTree import fromstring
from zipfile import ZipFile

from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.sheets.shown.beside_cells import told_of_file
from tally.sheets.shown.word_seen import seen

_ORDINARY = regex(
    r"rPr\.(b|i|u|rFonts\.\w+[tT]heme)=.*|rPr\.color=(..[0-7].[0-7].)|tcPr\.v(Align|Merge)=.*|.*\.(type|lineRule)=.*"
    r"|trPr\.trHeight=.*"
)
_WITHIN = (  # half points of letters, else twentieths of a point
    (regex(r"rPr\.sz"), range(14, 145)),
    (regex(r"pPr\.spacing\.line"), range(200, 1201)),
    (regex(r"pPr\.ind\.\w+"), range(1281)),
    (regex(r".*(CellMar|tcMar)\.\w+\.w|tblPr\.tblInd\.w"), range(201)),
)
_PICTURE, _NUMBERED, _OTHER = say("图形、批注"), say("自动编号"), say("不常见的格式")
_CALLED = {"color": say("字的颜色"), "vanish": say("隐藏的字"), "sz": say("字号"), "shd": say("涂的颜色"),
           "rFonts": say("字体"), "numPr": _NUMBERED, "drawing": _PICTURE, "pict": _PICTURE}  # fmt: skip
_IN_THE_FLOW = ("tab", "br", "tbl")
_WORDED = regex(r"(?<!%)\w")
_OF_A_PICTURE = regex("[0-9a-f]{64}|inline|anchor|imagedata")  # without words
_QUOTED = 20


def unusual_looks(paper: bytes, built_in: bytes) -> tuple[Message, ...]:
    """Name what is not ordinary in a Word file, nor in the program's own paper, kind by kind."""
    ours = set(_unusual(built_in))
    named: dict[str, list[Message | str]] = {}
    for kind, words in _unusual(paper):
        if (kind, words) not in ours:
            shown = say("图片") if _OF_A_PICTURE.fullmatch(words) else words[:_QUOTED]
            named.setdefault(kind if kind in _CALLED else "", []).append(shown)
    if "numPr" in named:
        named["numPr"] = [*_labels(paper)] or named["numPr"]
    return tuple(
        say("{kind}“{which}”", kind=_CALLED.get(kind, _OTHER), which=tuple(dict.fromkeys(each)))
        for kind, each in named.items()
    )


def _unusual(paper: bytes) -> Iterator[tuple[str, str]]:
    with ZipFile(io.BytesIO(paper)) as package:
        unprinted = [*told_of_file(package)]
    for page in (one for one in seen(paper).looks if one not in unprinted):
        for one in page if isinstance(page, tuple) else [(str(page),)]:
            if isinstance(one[-1], frozenset):
                odd = (key for key, value in sorted(one[-1]) if not _is_ordinary(key, value))
                yield from ((key.partition(".")[2].partition(".")[0], one[0]) for key in odd)
            elif one[0].strip() and one[0] not in _IN_THE_FLOW:
                yield one[0], one[-1]


def _is_ordinary(key: str, value: str) -> bool:
    within = value.isdecimal() and any(which.fullmatch(key) and int(value) in usual for which, usual in _WITHIN)
    return within or _ORDINARY.fullmatch(f"{key}={value}") is not None


def _labels(paper: bytes) -> Iterator[str]:
    """Yield the words that lists put before their paragraphs."""
    with ZipFile(io.BytesIO(paper)) as package:
        parts = [fromstring(package.read(name)) for name in package.namelist() if name.endswith(".xml")]
    labels = (text for part in parts for one in part.iterfind(".//{*}lvlText") for text in one.attrib.values())
    return (text for text in labels if _WORDED.search(text))
