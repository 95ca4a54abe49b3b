"""An entry workbook with fewer people than the list whose margin is proved (录入表少了人).

A count refuses it. But the margin is proved before that, and the headings may be the later word on who stands.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import takewhile

from tally.ballots.notes.other_seats import against_its_seats
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, place, warning
from tally.folder.seats_said import to_elect
from tally.names.normalise import name_key
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import contest_surplus, still_standing
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_FILE = "ballots.xlsx"
_SMALL = 1 << 18  # bytes
_SHEETS, _ROWS = 8, 8  # looked into
_NUMBERS = frozenset({"票号", "序号", "编号"})


def fewer_columns(election: Election, book: RuleBook) -> Iterator[Problem]:
    """Warn where the headings of ballots.xlsx lack so many candidates that a margin which holds would not (T894),
    and where a title above them has other seats (T878)."""
    with suppress(Problems, OSError):
        if (path := election.folder / _FILE).stat().st_size <= _SMALL:
            workbook = open_workbook(path, _FILE)
            for table in map(workbook.table, workbook.sheet_names[:_SHEETS]):
                for contest in election.contests:
                    margin, names = contest_surplus(book, election, contest), _lacking(table, contest)
                    if margin.holds and margin.candidates - len(names) < margin.need_candidates:
                        found = say(
                            "表头里没有{names}；选票上也没有的话，{office}的差额就不够了",
                            names=names,
                            office=contest.office,
                        )
                        remedy = say("对照一张选票：没有这个人的，改正候选人名单，再核对差额；有的，在录入表里添上一列")
                        yield warning("T894", place(_FILE, table.sheet), found, remedy, margin.rule)
                    elif table.sheet == contest.office:
                        yield from _other_seats(table, contest)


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
