"""What a Word file consists of when every program reads it alike (认得的写法), and what else is in one.

Of words outside a text, a run within a bookmark or two styles under one id, one program shows this and another that.
No saving brings them, so they are named and not interpreted. `known_parts` does the same for workbooks.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from tally.domain.regex import regex
from tally.sheets.markup.known_parts import local

WORD = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
_STORIES = "body hdr ftr tc footnote endnote comment sdtContent"
_LINES = "p smartTag hyperlink fldSimple ins del sdtContent"
_STANDS_IN = {
    held: frozenset(holders.split())
    for some, holders in {
        "body": "document",
        "footnote endnote comment": "footnotes endnotes comments",
        "p tbl": _STORIES,
        "tr": "tbl",
        "tc": "tr",
        "r smartTag fldSimple": _LINES,
        "t instrText fldChar br separator continuationSeparator": "r",
        "tab": "r tabs",
        "sectPr": "body pPr",
        "pPr": "p style tblStylePr pPrDefault",
        "rPr": "r pPr style tblStylePr rPrDefault sdtPr sdtEndPr",
        "tblPr": "tbl style tblStylePr",
        "trPr tblPrEx": "tr style tblStylePr",
        "tcPr": "tc style tblStylePr",
        "pStyle": "pPr",
        "rStyle": "rPr",
        "tblStyle": "tblPr",
        "style docDefaults": "styles",
    }.items()
    for held in some.split()
}
_TEXT = regex("t|instrText|delText")
_EMPTY = regex("t|instrText|tab|br|fldChar|proofErr|bookmark.*|lastRenderedPageBreak|.*[sS]eparator")
_FORM = regex(".*Pr(Ex)?|tblGrid|style|docDefaults|.PrDefault")
_REPEATED = regex("gridCol|tab|attr|.*erReference|tblStylePr|style|col")
_SHOWN = regex("drawing|pict|object|AlternateContent|sym|oMath.*|sdt|ruby|altChunk|.*Hyphen|ptab|cr|delText")
_EFFECT = regex("ligatures|text(Fill|Outline)|glow|shadow|reflection|.*3d|num(Form|Spacing)|cntxtAlts|collapsed")
_OWN_NOTES = regex("Ignorable|paraId|textId|space|id|restartNumberingAfterBreak")
_FIELDS = regex("(begin(instrText)+(separate)?end)*")


def ill_formed(root: Element) -> list[str]:
    """Return what is not known to be read alike in a text, a page's head or foot, or the styles."""
    strange = {*_strangers(root, in_form=False), *_styles_twice(root)}
    for paragraph in root.iter(f"{WORD}p"):
        steps = (one for one in paragraph.iter() if local(one.tag) in ("fldChar", "instrText"))
        if not _FIELDS.fullmatch("".join(one.get(f"{WORD}fldCharType") or local(one.tag) for one in steps)):
            strange.add("fldChar")
    return sorted(strange if root.tag.startswith(WORD) else {local(root.tag)})


def _strangers(part: Element, *, in_form: bool) -> Iterator[str]:
    tag = local(part.tag)
    in_form = in_form or bool(_FORM.fullmatch(tag))
    foreign = (local(key) for key in part.attrib if not key.startswith(WORD))
    yield from (f"{tag}.{key}" for key in foreign if not _OWN_NOTES.fullmatch(key))
    loose = ("" if _TEXT.fullmatch(tag) else part.text, *(inner.tail for inner in part))
    if "".join(filter(None, loose)).strip(" \t\r\n") or (len(part) and _EMPTY.fullmatch(tag)):
        yield tag
    met: dict[str, Element] = {}
    for inner in part:
        name = local(inner.tag)
        if _SHOWN.fullmatch(name) or inner.tag != WORD + name:  # among the words, it is compared as it stands
            effect = _EFFECT.fullmatch(name) and not any(one.tag.startswith(WORD) for one in inner.iter())
            if (in_form or tag == "styles") and not effect:
                yield f"{tag}/{name}"
            continue
        late = tag in ("p", "r", "tc", "tbl") and name == f"{tag}Pr" and inner is not part[0]
        once = (in_form or _FORM.fullmatch(name) or name == "body") and not _REPEATED.fullmatch(name)
        first = met.setdefault(name, inner)
        contradicts = once and first is not inner and (len(inner) or first.attrib != inner.attrib)
        if late or contradicts or tag not in _STANDS_IN.get(name, (tag,)):
            yield f"{tag}/{name}"
        yield from _strangers(inner, in_form=in_form)


def _styles_twice(root: Element) -> Iterator[str]:
    """Yield the ids that two styles have, and the kinds of which two are the usual one."""
    styles = root.findall(f"{WORD}style")
    usual = (one.get(f"{WORD}type") for one in styles if one.get(f"{WORD}default") in ("1", "true", "on"))
    for called in (Counter(usual), Counter(one.get(f"{WORD}styleId") for one in styles)):
        yield from (f"style {name}" for name, times in called.items() if times > 1)
