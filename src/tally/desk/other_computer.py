"""What a typist's file from another computer (带来的底账) has that this one has not.

A number says little: either side may have struck a ballot out since the file was last brought. A ballot is known by
the marks (`slips`) under which pages saved it, the first time and at each correction.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import field, replace

from tally.desk.entries import Entries, Renumbering
from tally.desk.typed import TypedBallot
from tally.domain.frozen import frozen


@frozen
class Brought:
    """Ballots under their numbers here, each with its mark: `new` ones, and those `corrected` there alone. `disputed`
    are, by mark, the numbers that each side has typed without knowing of the other: two papers may well look alike.
    """

    new: list[tuple[TypedBallot, str]] = field(default_factory=list)
    corrected: list[tuple[TypedBallot, str]] = field(default_factory=list)
    disputed: dict[str, int] = field(default_factory=dict)


def struck_there(theirs: Entries, here: Entries) -> Renumbering | None:
    """Return the first ballot that came from there and was struck out there since; those that came with it move.
    None where another was struck out here: that may be the second of the same two."""
    shared = {number for slip, number in here.slips.items() if slip and slip in theirs.slips}
    struck = () if _struck(here, theirs) else _struck(theirs, here).values()
    return Renumbering(min(struck), twice=True, through=max(shared)) if struck else None


def _struck(one: Entries, other: Entries) -> dict[str, int]:
    """Return by mark the numbers under which the `other` side still has ballots that `one` has struck out."""
    return {slip: number for slip, number in other.slips.items() if slip and number and one.slips.get(slip) == 0}


def brings(theirs: Entries, here: Entries) -> Brought:
    """Return what their ballots come to; both are of the same people. What was changed here alone stands."""
    brought = Brought(disputed={f"struck {slip}": number for slip, number in _struck(theirs, here).items()})
    history, mine = defaultdict[int, list[str]](list), here.last_slips
    for slip, number in theirs.slips.items():
        history[number] += [slip] if slip else []
    marks, own = (one.marks(theirs.form) if theirs.form else {} for one in (theirs, here))
    for ballot in theirs.numbered:
        *earlier, slip = history[ballot.number] or [""]
        known = [one for one in history[ballot.number] if one in here.slips]
        number = here.slips[known[-1]] if known else ballot.number
        if not number or (slip in known and mine[number] != slip):
            continue
        if number not in here.ballots:
            brought.new.append((ballot, slip))
        elif mine.get(number) in earlier:
            brought.corrected.append((replace(ballot, number=number), slip))
        elif own[number] != marks[ballot.number] or (slip and not known):
            brought.disputed[slip or repr(ballot)] = number
    return brought


def written_over(then: Entries, now: Entries) -> set[str]:
    """Return the marks of the ballots in a file that took the place of this one, where this one had others under
    their numbers that it knows nothing of. Lines that were changed by hand have their own message."""
    if now.problems or now.form is None or not now.form.has_people_of(then.form):
        return set()
    lost = [number for number, slip in then.last_slips.items() if slip and slip not in now.slips]
    before, after, slips = then.marks(now.form) if lost else {}, now.marks(now.form) if lost else {}, now.last_slips
    return {slips[number] for number in lost if number in slips and before.get(number) != after.get(number)}
