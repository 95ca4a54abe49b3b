"""Word files that were edited as texts, so that one reader finds the printed words and another shows others."""

from __future__ import annotations

import io
import re
from collections.abc import Callable
from functools import cache
from pathlib import Path
from zipfile import ZipFile

import docx
import pytest

from building import a_whole_folder
from running import tally
from tally.sheets.shown.word_seen import seen
from trust.test_what_papers_show import rewritten

pytestmark = pytest.mark.long

TEXT, STYLES, LINKS = "word/document.xml", "word/styles.xml", "word/_rels/document.xml.rels"
VOTES, MORE, X = "<w:t>82</w:t>", "<w:r><w:t>1</w:t></w:r>", 'xmlns:x="urn:x"'
BEGIN, END = (f'<w:fldChar w:fldCharType="{kind}"/>' for kind in ("begin", "end"))
NORMAL = '<w:style w:type="paragraph" w:default="1" w:styleId="Normal">'
HIDING = '<w:style w:type="paragraph" w:styleId="{}"><w:name w:val="{}"/><w:rPr><w:vanish/></w:rPr></w:style>'


@cache
def paper() -> bytes:
    made = docx.Document()
    made.add_paragraph("82")
    made.add_paragraph()
    made.sections[0].header.is_linked_to_previous = False
    made.save(whole := io.BytesIO())
    return whole.getvalue()


@pytest.mark.parametrize(
    ("part", "old", "new"),
    [
        (TEXT, VOTES, "<w:t>82<w:x/>0</w:t>"),
        (TEXT, VOTES, f"{VOTES}0"),
        (TEXT, VOTES, f"{BEGIN}{BEGIN}{END}{VOTES}{END}"),
        (TEXT, f"<w:r>{VOTES}</w:r>", VOTES),
        (TEXT, VOTES, f"<w:r>{VOTES}</w:r>"),
        (TEXT, "<w:r>", f"<w:bookmarkStart>{MORE}</w:bookmarkStart><w:r>"),
        (TEXT, "<w:r>", f"<w:pPr><w:tabs>{MORE}</w:tabs></w:pPr><w:r>"),
        (TEXT, VOTES, f'<w:rPr><w:vanish {X} x:val="0"/></w:rPr>{VOTES}'),
        (TEXT, VOTES, f'<w:rPr><w:vanish/><x:vanish {X} w:val="0"/></w:rPr>{VOTES}'),
        (TEXT, VOTES, f'<w:rPr><w:vanish/><w:vanish w:val="0"/></w:rPr>{VOTES}'),
        (TEXT, VOTES, f'<w:rPr><w:vanish/></w:rPr>{VOTES}<w:rPr><w:vanish w:val="0"/></w:rPr>'),
        (TEXT, "<w:p/>", '<w:p><w:pPr><w:framePr w:w="900" w:h="900"/></w:pPr></w:p>'),
        (STYLES, NORMAL, HIDING.format("Normal", "other") + NORMAL),
        (STYLES, NORMAL, HIDING.format("other", "Normal") + NORMAL),
        (LINKS, '/header"', '/Header"'),
        (LINKS, '/header"', '/other"'),
    ],
)
def test_what_no_saving_brings_is_not_the_printed_paper(part: str, old: str, new: str) -> None:
    assert seen(rewritten(paper(), {part: (old, new)})) != seen(paper())


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("<w:p>", '<w:p w14:paraId="1A" w14:textId="77" w:rsidR="0B">\n  '),
        ("<w:r>", '<w:bookmarkStart w:id="0" w:name="_GoBack"/><w:bookmarkEnd w:id="0"/><w:r>'),
        (VOTES, f'<w:rPr><w14:ligatures w14:val="none"/></w:rPr><w:lastRenderedPageBreak/>{VOTES}'),
        (VOTES, '<w:t xml:space="preserve">8</w:t></w:r><w:r><w:t>2</w:t>'),
    ],
)
def test_what_saving_brings_is(old: str, new: str) -> None:
    assert seen(rewritten(paper(), {TEXT: (old, new)})) == seen(paper())


def by_word(text: str) -> str:
    """Word leaves out what is usual, and writes a field in one element, with what it came to."""
    field = r'<w:r><w:fldChar w:fldCharType="begin"/><w:instrText>(\w+)</w:instrText>.*?</w:r>'
    short = r'<w:fldSimple w:instr=" \1 "><w:r><w:rPr><w:noProof/></w:rPr><w:t>1</w:t></w:r></w:fldSimple>'
    return re.sub(field, short, text.replace(' w:hRule="atLeast"', ""))


def by_wps(text: str) -> str:
    """WPS repeats a table's margins in each row, and a colour of the theme as a fill."""

    def repeated(table: re.Match[str]) -> str:
        return table[0].replace("<w:tr>", f"<w:tr><w:tblPrEx>{table[1]}</w:tblPrEx>")

    fill = '<w14:textFill><w14:solidFill><w14:schemeClr w14:val="tx1"/></w14:solidFill></w14:textFill>'
    text = re.sub("<w:color [^>]*themeColor[^>]*>", rf"\g<0>{fill}", text)
    return re.sub("<w:tbl>.*?(<w:tblCellMar>.*?</w:tblCellMar>).*?</w:tbl>", repeated, text)


@pytest.mark.long
@pytest.mark.parametrize("saved", [by_word, by_wps])
def test_sealed_papers_in_the_spelling_of_office_programs(saved: Callable[[str], str], tmp_path: Path) -> None:
    a_whole_folder(tmp_path)
    for command in (("count", "ballots.xlsx"), ("report",), ("seal",)):
        assert tally(*command, cwd=tmp_path).status == 0
    for path in tmp_path.glob("out/*.docx"):
        with ZipFile(path) as package:
            texts = {name: package.read(name).decode() for name in (TEXT, STYLES, "word/footer1.xml")}
        path.write_bytes(rewritten(path.read_bytes(), {name: (text, saved(text)) for name, text in texts.items()}))
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "保存过" in run.err) == (0, True), run.err
