"""Two people's votes under one name written in (同名的另选他人), where that would decide a seat (w8).

A sheet sees its own cells only, and one team may have had all the ballots for one of the two.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import combinations

from tally.ballots.written_cells import TELL_APART, counted_as_one
from tally.counting.canvass import Canvass
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.namesakes import keys_meant

_MOST_NOTES = 64
_SORTS = ("^[男女]性?$", "族$")  # notes that contradict only their like


def two_of_a_name(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a name elected or tied whose notes may mean two people, and of one that the settings call both eligible
    and not (T512)."""
    said = [one.found.values.get("name") for one in canvass.remarks if one.code == "T512"]
    for result in canvass.results:
        contest, count = result.contest, result.count
        if count is None:
            continue
        for who in (*result.outcome.elected, *result.outcome.tied):
            notes = sorted(note for key, note in count.notes if key == who)
            if who not in said and (contrary := _contrary(notes[:_MOST_NOTES])):
                yield counted_as_one(contest.office, str(who), contrary)
        for key in sorted(count.write_ins.keys() & keys_meant(contest.eligible) & keys_meant(contest.ineligible)):
            found = say("“{name}”在 eligible 和 ineligible 里都有，按没有被选举权的一个人计", name=key)
            remedy = say("{one}；{rest}", one=say("是一个人的，删去不对的那一处"), rest=TELL_APART)
            yield warning("T512", contest.office, found, remedy, "w8")


def _contrary(notes: Sequence[str]) -> tuple[str, ...]:
    """Return two notes that need not be of one person.

    >>> _contrary(["大", "小"]), _contrary(["女", "男"]), _contrary(["女", "财政所", "财政所所长"])
    (('大', '小'), ('女', '男'), ())
    """
    sorts = {note: [bool(re.search(sort, note)) for sort in _SORTS] for note in notes}
    return next(((a, b) for a, b in combinations(notes, 2) if sorts[a] == sorts[b] and a not in b and b not in a), ())
