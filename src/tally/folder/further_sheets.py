"""The sheets beside a list of candidates (名单旁边的工作表), and the words with which they take somebody off it.

They may tell of health, kin or a reprimand. So of what stands in them only such words are ever repeated.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from tally.domain.election import Election
from tally.domain.problem import Problems, place
from tally.domain.regex import regex
from tally.folder.leaving_words import A_VERDICT, BEHIND_A_NAME, OF_A_LIFE, ROUND_A_NAME, leaving
from tally.folder.roster import ROSTER
from tally.folder.team import DEPUTIES_SHEET, TEAM_SHEET
from tally.names.titles import is_likely_name
from tally.sheets.small_files import is_small
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_SHEETS, ROWS, COLUMNS = 12, 300, 64  # looked at
_FEW = 2  # people
PRIVATE = regex("体检|健康|病|处分|廉政|违纪|信访|举报|立案|留置")  # in what a sheet or a file is called
_OF_ANOTHER_VOTE = regex("[党纪]工?委委员|([党纪]委)?副?书记")  # sheets


def sheets_of_lists(election: Election) -> Iterator[Table]:
    """Yield the sheets that people see; of a large workbook those that are called after an office, or for leaving."""
    for name in dict.fromkeys(file.path for file in election.inputs if file.role == "candidates"):
        yield from _tables(election, name, *(contest.office for contest in election.contests))


def further_sheets(election: Election) -> list[Table]:
    """Return those that hold something and are no list of this vote, nor called after another of the day."""
    others = (table for table in sheets_of_lists(election) if place(table.file, table.sheet) not in election.lists)
    return [table for table in others if any(map(any, table.rows)) and not _OF_ANOTHER_VOTE.fullmatch(table.sheet)]


def beside_the_roster(election: Election) -> list[Table]:
    """Return the sheets of the roster's workbook that hold something and are none of its lists."""
    tables = _tables(election, ROSTER, TEAM_SHEET)
    return [one for one in tables if any(map(any, one.rows)) and one.sheet not in (TEAM_SHEET, DEPUTIES_SHEET)][1:]


def lists_ballots(table: Table) -> bool:
    """Whether such a sheet has a column of 票号: then it is read as ballots or rulings, and not for its people."""
    return any("票号" in row for row in table.rows[:ROWS])


def said_to_leave(election: Election, people: Collection[str]) -> Iterator[tuple[str, str, tuple[str]]]:
    """Yield place, words and name where such a sheet, or the roster's workbook, has words for leaving behind one or
    two of the `people` (keys)."""
    named = re.compile(rf"(?<!人：)(?P<name>{'|'.join(map(re.escape, sorted(people)))})(同志)?")
    for table in (*further_sheets(election), *_tables(election, ROSTER, TEAM_SHEET)) if people else ():
        rows = enumerate(table.rows[:ROWS]) if not PRIVATE.search(table.sheet) else ()
        found = [(table.place(at), words, (name,)) for at, row in rows for name, words in _in_a_row(row, named)]
        yield from found if len(found) <= _FEW else ()


def _in_a_row(row: Collection[str], named: re.Pattern[str]) -> Iterator[tuple[str, str]]:
    """Yield a name with the words right behind it, or in a later cell before anybody else's name."""
    line = "|".join(filter(None, row))[: 50 * COLUMNS].replace(" ", "").replace("\u3000", "")
    for one in () if OF_A_LIFE.search(line) else named.finditer(line):
        behind, *cells = line[one.end() :].split("|")
        said = BEHIND_A_NAME.match(behind) or ROUND_A_NAME.match(line, max(one.start() - len("取消"), 0))
        voted = any(cell in ("同意", "通过") for cell in cells)  # then 不同意 heads a figure
        for cell in cells if not behind and line[one.start() - 1 : one.start()] in ("", "|") else ():
            if said or is_likely_name(cell):
                break
            said = BEHIND_A_NAME.match(cell) or (None if voted else A_VERDICT.match(cell))
        yield from [(one["name"], said["words"])] if said else ()


def _tables(election: Election, name: str, *wanted: str) -> tuple[Table, ...]:
    with suppress(Problems, OSError):  # a list in a text
        stat = (election.folder / name).stat()
        return _read((election.folder / name).absolute(), name, wanted, stat.st_size, stat.st_mtime_ns)
    return ()


@lru_cache(maxsize=4)  # one command asks several times; the desk asks again when the file has changed
def _read(path: Path, name: str, wanted: tuple[str, ...], _size: int, _saved: int) -> tuple[Table, ...]:
    book, tables, small = open_workbook(path, name), [], is_small(path)
    for sheet in (one for one in book.sheet_names[:_SHEETS] if small or one in wanted or leaving(one)):
        with suppress(Problems):  # one that is no list must not hide the next
            tables.append(book.table(sheet))
    return tuple(table for table in tables if table.visible)
