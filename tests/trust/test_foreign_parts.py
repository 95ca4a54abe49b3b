"""Parts of a file that one program reads and another skips, and papers that are no files of their kind."""

from __future__ import annotations

import io
from zipfile import ZipFile

import pytest

from tally.documents.read_alike import tells
from tally.sheets.shown.appearance import misleads, of_package

SPACES = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:x="urn:x"'


@pytest.mark.parametrize(
    ("root", "inside", "foreign"),
    [
        ("sst", "<si><t>甲</t><phoneticPr/></si><si><r><t>乙</t></r></si>", False),
        ("sst", "<x:si><t>甲</t></x:si>", True),
        ("sst", '<si xmlns=""><t>甲</t></si>', True),
        ("sst", "<si><x:t>甲</x:t></si>", True),
        ("worksheet", "<sheetData><row><c><v>1</v></c></row></sheetData>", False),
        ("worksheet", "<sheetData><row><c><v>1</v><x:v>2</x:v></c></row></sheetData>", True),
        ("worksheet", "<x:sheetData/>", True),
    ],
)
def test_a_text_that_office_programs_skip_is_named(root: str, inside: str, foreign: bool) -> None:
    with ZipFile(whole := io.BytesIO(), "w") as package:
        package.writestr("xl/part.xml", f"<{root} {SPACES}>{inside}</{root}>")
    assert misleads([*of_package(whole.getvalue())]) is foreign


@pytest.mark.parametrize("suffix", [".pdf", ".docx", ".xlsx"])
def test_plain_text_under_the_name_of_a_paper_tells_nothing(suffix: str) -> None:
    assert not tells(suffix, b"7K3M", ["7K3M"])
