"""What an OpenDocument workbook (.ods) tells beside its cells: page headers, hints, names of areas, formulas."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from hashlib import sha256
from xml.etree.ElementTree import fromstring
from zipfile import ZipFile

from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.sheets.shown.beside_cells import FORMULA, HEADER, HINTS, NAMES

_PAGES = regex(r"<style:(header|footer)(?:-left|-first)?(?:\s[^>]*)?(?<!/)>(.*?)</style:\1", re.DOTALL)
_HINT = regex(r"<table:(help|error)-message[^>]*(?<!/)>(.*?)</table:\1-message>", re.DOTALL)
_NAME = regex(r"<table:named-(?:range|expression)\s[^>]*>")
_WORKED_OUT = regex(r"<text:(page-number|page-count|date|time|sheet-name|file-name)\b.*?</text:\1>", re.DOTALL)
_NUMBERS = "{urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0}"
_FORMULA = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}formula"
_FORMATS = say("数字格式添了字")
_TAG = regex("<[^>]*>")


def told_in_opendocument(data: bytes) -> dict[Message | str, Message | str]:
    """Return what the workbook tells beside its cells, by what kind of thing it is."""
    with ZipFile(io.BytesIO(data)) as package:
        styles = package.read("styles.xml").decode() if "styles.xml" in package.namelist() else ""
        content = package.read("content.xml").decode()
    pages = (_words(_WORKED_OUT.sub("", found[1])) for found in _PAGES.findall(styles))
    hints = (_words(found[1]) for found in _HINT.findall(content))
    found = {HEADER: pages, HINTS: hints, NAMES: _NAME.findall(content), _FORMATS: _figures_added(content, styles)}
    listed = {kind: "，".join(sorted({*words} - {""})) for kind, words in found.items()}
    cells = fromstring(content).iterfind(f".//*[@{_FORMULA}]") if "formula" in content else ()
    if formulas := [cell.attrib[_FORMULA] for cell in cells]:
        listed[FORMULA] = f"×{len(formulas)}（{sha256(str(formulas).encode()).hexdigest()[:16]}）"
    return {kind: words for kind, words in listed.items() if words}


def _figures_added(*parts: str) -> Iterator[str]:
    """Yield the digits that number formats put round a figure or in its place, and by what they divide it."""
    for part in (one for one in parts if "datastyle" in one):
        for one in fromstring(part).iterfind(f".//{_NUMBERS}*"):
            yield "".join(filter(str.isdigit, one.text or "")) or one.get(f"{_NUMBERS}display-factor", "")


def _words(marked_up: str) -> str:
    return " ".join(_TAG.sub(" ", marked_up).split())
