"""What is said of two entries beside their differences (核对时的提醒)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterator
from dataclasses import replace

from tally.ballots.of_one_name import counted_as_one
from tally.ballots.rulings.rulings_file import left_behind, read_rulings
from tally.domain.count import Tallied
from tally.domain.election import Election
from tally.domain.problem import Problem, Severity, errors_among, refuse
from tally.domain.remedies import MORE_THAN_ISSUED
from tally.double_entry.compare import Comparison
from tally.names.namesakes import contrary_notes


def of_the_entries(election: Election, compared: Comparison) -> list[Problem]:
    """Return what was said in reading either entry. A row too many in only one is a difference, and no word against
    the election."""
    sizes = {
        tuple(sum(pile.ballots for pile in entry.piles(contest)) for contest in election.contests)
        for entry in compared.entries
    }
    said = [problem for entry in compared.entries for problem in entry.problems]
    both = all(any(one.remedy == MORE_THAN_ISSUED for one in entry.problems) for entry in compared.entries)
    said += _two_of_a_name(election, compared, [one.found.values.get("name") for one in said if one.code == "T512"])
    return [one for one in said if both or len(sizes) == 1 or one.remedy != MORE_THAN_ISSUED]


def _two_of_a_name(election: Election, compared: Comparison, told: Container[object]) -> Iterator[Problem]:
    """Warn of notes beside a name that may mean two people (T512): they are not compared, nor all of them kept."""
    for contest in election.contests:
        notes = defaultdict(set)
        for pile in (pile for entry in compared.entries for pile in entry.piles(contest)):
            for key, note in (
                pile.count.notes if isinstance(pile, Tallied) else ((one.key, one.note) for one in pile.write_ins)
            ):
                notes[key].add(note)
        for key in sorted(notes):
            if key and key not in told and (contrary := contrary_notes(notes[key])):
                yield counted_as_one(contest.office, key, contrary)


def of_the_rulings(election: Election, compared: Comparison, *, settling: bool) -> list[Problem]:
    """Warn of the first entry's rulings that cannot be read, and of those that only the second has (T511).

    Raises `Problems` when `settling`: a ruling that is not read would not follow its ballot to a new number.
    """
    first, second = compared.entries
    ruled = read_rulings(election, first.sheets)
    unread = [one for one in errors_among(ruled.problems) if one.code != "T830"]  # open lines wait for the count
    refuse(unread if settling else ())
    warned = [replace(one, severity=Severity.WARNING) for one in unread]
    return warned + left_behind(election, second.sheets, ruled.rulings)
