"""What to do about two parts that hold one pile (留哪一份): no file says which of them is the copy."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping

from tally.counting.patterns import KEPT
from tally.counting.pile_count import PileCount
from tally.counting.twice.copies import Copy
from tally.counting.twice.rows_twice import Parts, with_distinct
from tally.domain.election import Election
from tally.domain.message import Message, say


def what_to_do(election: Election, parts: Parts, copy: Copy, usual: Message) -> Message:
    """Return the remedy for a certain copy: the `usual` one unless a part can be spared; first, where they differ."""
    (_, first), (name, second) = ([*parts.items()][at] for at in (copy.first, copy.second))
    if leave := _which_to_leave(election, parts, copy):
        distinct = with_distinct(election, name)
        usual = say("{leave}；核对过，确是两摞票的，写 [input] distinct = [{distinct}]", leave=leave, distinct=distinct)
    elif copy.alike < min(max(pile.read for pile in part.values()) for part in (first, second)):
        usual = say("另存以后留下的旧行，删去；{remedy}", remedy=usual)
    unlike = {election.contest(key).office: count for key, count in _unlike(first, second).items()}
    how = tuple(
        say("{office}至少{count}张不同", office=office, count=count)
        if count
        else say("{office}全都相同", office=office)
        for office, count in unlike.items()
    )
    return say("两份都对照原票（{how}）。{remedy}", how=how, remedy=usual) if any(unlike.values()) else usual


def _unlike(first: Mapping[str, PileCount], second: Mapping[str, PileCount]) -> dict[str, int]:
    """Return by contest how many ballots have no like in the other part, where both have equally many."""
    return {
        key: (Counter(pile.patterns.order.tolist()) - Counter(second[key].patterns.order.tolist())).total()
        for key, pile in first.items()
        if key in second and 0 < pile.patterns.ballots == second[key].patterns.ballots <= KEPT
    }


def _which_to_leave(election: Election, parts: Parts, copy: Copy) -> Message | None:
    """Say so where a whole part can be spared: it is all in the other, and stands in the place of no team's."""
    sizes = [(max(pile.read for pile in part.values()), name) for name, part in parts.items()]
    (few, smaller), (many, larger) = sorted((sizes[copy.first], sizes[copy.second]))
    entered = max(sum(part[one.id].read for part in parts.values() if one.id in part) for one in election.contests)
    spare = entered > (election.attendance.present or 0)
    if copy.alike == few < many and (spare or not election.title):  # a trial count knows no number of ballots
        leave = say(
            "{smaller} 的票都在 {larger} 里：先后存的，只计改好的（不一定是票多的）；"
            "合并表和各组的表，只计一种；多粘的行，删去",
            larger=larger,
            smaller=smaller,
        )
        sheet = larger.replace(" › ", "#")
        named = say(
            "{leave}。是合并表、要只计它的，写 {sheet}，别的选票的工作表也照这样写在后面", leave=leave, sheet=sheet
        )
        return named if sheet != larger else leave
    if spare and few == many and 10 * copy.alike > 9 * few:
        return say("同一摞票只计改好的那一份，另一份移走；是另一个人录的，写在 --second 后面核对")
    return None
