"""The files of a new election folder (`tally init`)."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from tally.documents.entries.ballot_sheets import sheet_title
from tally.documents.templates import environment
from tally.domain.command_line import argument
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.message import Translate, say
from tally.domain.numerals import ordinal
from tally.domain.problem import Problems, error
from tally.folder.candidates import COLUMNS as CANDIDATES
from tally.folder.candidates import INTRODUCTION
from tally.folder.columns import Column
from tally.folder.team import COLUMNS, TEAM_SHEET
from tally.records.atomic import write_atomically
from tally.rules.candidate_surplus import verify_margin
from tally.rules.rulebook import load_rule_book
from tally.sheets.inert import inert

if TYPE_CHECKING:
    from openpyxl import Workbook
    from openpyxl.worksheet.worksheet import Worksheet

BOOK = "jiceng-2020"
_KEYS = ("name", "gender", "ethnic_group", "born", "post", "position", "remark")
_LISTED = tuple(column for column in CANDIDATES if column.key in _KEYS)
_WORD = "党委委员"  # whoever says it in English gets English headings
_PLACE = re.compile(r"(?:中国共产党|中共)?([\u3400-\u9fff]{1,20}(?:镇|乡|街道|苏木))(?:党委|党工委|委员会)?")


@frozen
class NewElection:
    """What is known of an election before it has a folder; texts are empty where nobody said them."""

    contests: tuple[Contest, ...]
    day: date
    entitled: int
    present: int | None
    title: str = ""
    unit: str = ""
    term: str = ""
    legend: str = "L1"
    typed: tuple[tuple[str, str], ...] = ()
    several_files: bool = False
    from_rows: bool = False  # nobody said how many are `present`: it is the number of ballots typed
    ballots: tuple[str, ...] = ()  # the files, or their sheets, as a count in the folder is given them

    @property
    def listed(self) -> bool:
        """Whether the candidates are known, in the order in which they stand on the ballots."""
        return any(contest.candidates for contest in self.contests)


def party_unit(place: str) -> str:
    """Return the Party's organisation of a town or street from its name, "" where the text names none.

    >>> party_unit("柳溪镇"), party_unit("中共柳溪街道党工委"), party_unit("my-congress")
    ('中国共产党柳溪镇', '中国共产党柳溪街道', '')
    """
    found = _PLACE.fullmatch(place)
    return f"中国共产党{found[1]}" if found else ""


def titles(unit: str, congress: int | None) -> tuple[str, str]:
    """Return how a congress and its term are called, empty where that is not known.

    >>> titles("中国共产党柳溪镇", 5)
    ('中国共产党柳溪镇第五次代表大会', '第五届')
    """
    number = f"第{ordinal(congress)}" if congress else ""
    usual = f"{unit}{number}次代表大会" if unit and number else f"{unit}代表大会" if unit else ""
    return usual, f"{number}届" if number else ""


def scaffold(election: NewElection, translate: Translate = str) -> Mapping[str, bytes]:
    """Return the files of a new folder by name, in the language of the translation; the least number of candidates
    stands beside the seats."""
    sandbox = environment(translate, markup=False)
    sandbox.globals["quoted"] = lambda text: json.dumps(text, ensure_ascii=False)
    book = load_rule_book(BOOK)
    contests = [
        {
            "contest": contest,
            "sheet": sheet_title(contest),
            "need": verify_margin(book, contest.kind, contest.seats, 0).need_candidates,
        }
        for contest in election.contests
    ]
    english = translate(_WORD) != _WORD
    context = {
        "election": election,
        "as_listed": election.listed or english,  # surname strokes are of Chinese names
        "contests": contests,
        "files": " ".join(map(argument, election.ballots)) or "ballots.xlsx",
        "offices": [contest.office for contest in election.contests],
    }
    return {
        "election.toml": sandbox.get_template("init/election.toml").render(context).encode("utf-8"),
        "candidates.xlsx": _candidates(election.contests, english=english),
        "roster.xlsx": _team(english=english),
        "README.md": sandbox.get_template("init/README.md").render(context).encode("utf-8"),
    }


def write_scaffold(directory: Path, files: Mapping[str, bytes]) -> list[Path]:
    """Write the files; raises `Problems` (T650) rather than replace a file that is there."""
    there = [directory / name for name in files if (directory / name).exists()]
    if there:
        found, remedy = say("已经有这个文件，没有覆盖"), say("换一个目录名，或先把它移走")
        raise Problems([error("T650", str(path), found, remedy) for path in there])
    for name, content in files.items():
        write_atomically(directory / name, content)
    return [directory / name for name in files]


def _candidates(contests: Sequence[Contest], *, english: bool) -> bytes:
    """Return the workbook of candidates, a sheet for each contest, with the names that are known."""
    from openpyxl import Workbook
    from openpyxl.worksheet.datavalidation import DataValidation

    from tally.documents.workbooks import workbook_bytes

    workbook = Workbook()
    workbook.remove(workbook.worksheets[0])
    for contest in contests:
        sheet = _headed(workbook, sheet_title(contest), candidate_headings(english=english))
        for row, candidate in enumerate(contest.candidates, start=2):
            sheet.cell(row, 1, inert(candidate.name))
        genders = DataValidation(type="list", formula1='"男,女"', allow_blank=True)
        genders.add("B2:B200")
        sheet.add_data_validation(genders)
    return workbook_bytes(workbook)


def _team(*, english: bool) -> bytes:
    """Return the workbook of the roster with an empty sheet 班子, which `tally check` looks at once it is filled in."""
    from openpyxl import Workbook

    from tally.documents.workbooks import workbook_bytes

    workbook = Workbook()
    workbook.remove(workbook.worksheets[0])
    _headed(workbook, TEAM_SHEET, _headings(COLUMNS, english=english))
    return workbook_bytes(workbook)


def candidate_headings(*, english: bool = False) -> tuple[str, ...]:
    """Return what stands over a new list of candidates.

    >>> candidate_headings()[:4], candidate_headings(english=True)[:4]
    (('姓名', '性别', '民族', '出生年月'), ('name', 'gender', 'ethnic group', 'born'))
    """
    return _headings([*_LISTED, *INTRODUCTION], english=english)


def _headings(columns: Sequence[Column], *, english: bool) -> tuple[str, ...]:
    return tuple(next(text for text in column.headings if text.isascii() is english) for column in columns)


def _headed(workbook: Workbook, title: str, headings: Sequence[str]) -> Worksheet:
    """Add a sheet to type into, its cells texts so that a spreadsheet keeps 1990-05 as it is typed."""
    from openpyxl.styles import Font
    from openpyxl.utils import get_column_letter

    sheet: Worksheet = workbook.create_sheet(title)
    sheet.append(list(headings))
    sheet.freeze_panes = "B2"
    for number, heading in enumerate(headings, start=1):
        letter = get_column_letter(number)
        sheet.column_dimensions[letter].width = 24 if heading in ("单位及职务", "position") else 12
        sheet.column_dimensions[letter].number_format = "@"
        sheet[f"{letter}1"].font = Font(bold=True)
    return sheet
