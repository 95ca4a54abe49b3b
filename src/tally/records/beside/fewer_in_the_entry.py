"""An entry workbook by which fewer people stand than on the list whose margin is proved (录入表少了人).

A count refuses it, or shows its notes. But the margin is proved before that, and the workbook may be the later word on
who stands.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from itertools import chain, takewhile

from tally.ballots.notes.other_seats import against_its_seats
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, place, warning
from tally.folder.leaving_words import speaks_against
from tally.folder.seats_said import to_elect
from tally.names.normalise import name_key
from tally.records.beside.other_candidates import stands_no_longer
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import Surplus, contest_surplus, still_standing
from tally.sheets.small_files import is_small
from tally.sheets.table import Flaw, Table
from tally.sheets.workbook import open_workbook

_FILE = "ballots.xlsx"
_SHEETS, _ROWS = 8, 8  # looked into
_NOTE, _BARE = 200, 4  # characters of a note, and of one that has no room for a name
_NUMBERS = frozenset({"票号", "序号", "编号"})


def fewer_in_the_entry(election: Election, book: RuleBook) -> Iterator[Problem]:
    """Warn where a margin which holds would not by ballots.xlsx: its headings lack candidates (T894), or it notes that
    they have left (T885); and where a title above the headings has other seats (T878)."""
    with suppress(Problems, OSError):
        if is_small(path := election.folder / _FILE):
            workbook = open_workbook(path, _FILE)
            tables = [*map(workbook.table, workbook.sheet_names[:_SHEETS])]
            notes = [note for table in tables for note in _on_leaving(table)]
            asked = {name_key(str(one.found.values.get("name"))) for one in election.remarks if one.code == "T279"}
            for contest in election.contests:
                margin = contest_surplus(book, election, contest)
                yield from (one for table in tables for one in _against_the_headings(table, contest, margin))
                standing = [who for who in still_standing(contest) if who.key not in asked]
                gone = {who.name: where for where, key in notes for who in standing if who.key in key}
                if _breaks(margin, gone):
                    yield stands_no_longer(next(iter(gone.values())), (*gone,), contest, margin)


def _breaks(margin: Surplus, gone: Collection[str]) -> bool:
    return margin.holds and margin.candidates - len(gone) < margin.need_candidates


def _against_the_headings(table: Table, contest: Contest, margin: Surplus) -> Iterator[Problem]:
    if _breaks(margin, names := _lacking(table, contest)):
        found = say("表头里没有{names}；选票上也没有的话，{office}的差额就不够了", names=names, office=contest.office)
        remedy = say("对照一张选票：没有这个人的，改正候选人名单，再核对差额；有的，在录入表里添上一列")
        yield warning("T894", place(_FILE, table.sheet), found, remedy, margin.rule)
    elif table.sheet == contest.office:
        yield from _other_seats(table, contest)


def _on_leaving(table: Table) -> Iterator[tuple[str, str]]:
    """Yield the cells that say that somebody has left, with the words among which the name would be: their own, the
    cell's before them, the heading's above them. A name struck out says so too."""
    against = {text for text in {*chain(*table.rows)} if len(text) <= _NOTE and speaks_against(text)}
    cells = {(at, column) for at, row in enumerate(table.rows) for column, text in enumerate(row) if text in against}
    for row, column in sorted(cells):
        text = table.text(row, column)
        above = table.text(row - 1, column) if 0 < row < _ROWS else ""
        before = table.text(row, column - 1) if column and not above else ""
        yield table.place(row, column), _keyed(text + (above + before) * (len(text) <= _BARE))
    marked = [at for at, text in table.comments.items() if speaks_against(text[:_NOTE])]
    marked += (at for at, flaw in table.untrusted.items() if flaw is Flaw.STRUCK and at[0] < _ROWS)
    for at in marked:
        yield table.place(*at), _keyed(table.text(*at) + table.comments.get(at, ""))


def _keyed(text: str) -> str:
    return "".join(text[:_NOTE].split())


def _other_seats(table: Table, contest: Contest) -> Iterator[Problem]:
    above = takewhile(_NUMBERS.isdisjoint, table.rows[:_ROWS])
    return against_its_seats(to_elect(text for row in above for text in row), place(_FILE, table.sheet), contest)


def _lacking(table: Table, contest: Contest) -> tuple[str, ...]:
    """Return whom the headings do not name, where they name most of a contest's candidates."""
    standing = [*still_standing(contest)]
    for head in [at for at, row in enumerate(table.rows[:_ROWS]) if not _NUMBERS.isdisjoint(row)][:1]:
        number = next(at for at, text in enumerate(table.rows[head]) if text in _NUMBERS)
        # Names may stand under their committee; in a row with a 票号 they are a ballot's.
        for row in table.rows[head : head + (1 if table.text(head + 1, number) else 2)]:
            headings = " ".join(name_key(text[:100]) for text in row if text)
            lacking = tuple(who.name for who in standing if name_key(who.name) not in headings)
            if 2 * len(lacking) < len(standing):
                return lacking
    return ()
