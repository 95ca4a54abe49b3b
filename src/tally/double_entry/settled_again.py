"""An agreed entry made once more from what it says it was made from (再核定一次).

Its fingerprints show that nobody changed it by accident. Anybody can paste other ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.ballots.ballot_file import AGREEMENT
from tally.ballots.headings import COVER
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.problem import Problems
from tally.double_entry.agreed import fingerprint_of, fingerprinted, sources_of
from tally.double_entry.compare import compare
from tally.double_entry.entry import Entry, compared_columns, read_entry
from tally.double_entry.settlement import read_settled, settle
from tally.sheets.workbook import open_workbook


@frozen
class Settling:
    """A counted `file`, both `entries` and the `sheet` that settles them; whether it `follows` from these, and
    whether the entries are `untouched` since they were compared. Neither, where they cannot be settled."""

    file: str
    entries: tuple[str, ...]
    sheet: str
    follows: bool = False
    untouched: bool = False
    ballots: tuple[str, ...] = ()  # in which the entries differ


def settled_again(election: Election, counted: Entry, there: Mapping[str, str]) -> Iterator[Settling]:
    """Yield what each agreed entry comes to. It may name any file of this computer: only those `there` are opened,
    which are known by their hashes where they were moved or renamed."""
    moved = {digest: name for name, digest in there.items()}
    for table in (one for one in counted.sheets if one.sheet.strip() == AGREEMENT):
        first, second, sheets = (
            {name if name in there and name != table.file else moved.get(one, name): one for name, one in side.items()}
            for side in sources_of(table)
        )
        settling = Settling(table.file, (*first, *second), min(sheets, default=""))
        with suppress(Problems):
            if first and second and sheets and {*first, *second, *sheets} <= {*there}:
                untouched = {*first.items(), *second.items()} <= {*there.items()}
                settling = replace(_settled(election, counted, settling, (first, second)), untouched=untouched)
        yield settling


def _settled(election: Election, counted: Entry, settling: Settling, sides: Sequence[Mapping[str, str]]) -> Settling:
    entries, sheet = [_as_compared(election, side) for side in sides], settling.sheet
    compared = compare(election, *entries)
    settling = replace(settling, ballots=(*dict.fromkeys(one.paper for one in compared.differences if one.ballot),))
    if COVER in open_workbook(election.folder / sheet, sheet).sheet_names:
        return replace(settling, follows=_as_typed_again(election, counted, entries, sheet))
    agreed = settle(election, compared, read_settled(election.folder / sheet, election)[1])[0]
    own = {
        (fingerprinted(pile), fingerprint_of(pile, contest))
        for contest in election.contests
        for pile in counted.piles(contest)
        if pile.name.partition(" › ")[0] == settling.file
    }
    return replace(settling, follows=own <= {pair for one in agreed for pair in one.fingerprints})


def _as_compared(election: Election, hashes: Mapping[str, str]) -> Entry:
    """Read an entry with the hashes by which the settled sheet knows it: it may have been saved since."""
    entry = read_entry(election, [str(election.folder / path) for path in hashes])
    return replace(entry, files=tuple(replace(one, sha256=hashes.get(one.path, "")) for one in entry.files))


def _as_typed_again(election: Election, counted: Entry, entries: Sequence[Entry], third: str) -> bool:
    """Whether each ballot is counted as both typed it, or else as in a `third` entry: so the desk settles them."""
    again = Entry({}, {}, (), ())
    with suppress(Problems):  # it is empty where both agreed throughout
        again = read_entry(election, [str(election.folder / third)])
    for contest in election.contests:
        columns = compared_columns(contest, counted, *entries, again)
        own, first, second, settled = (
            {one.number: one.content for one in entry.ballots(contest, columns)} for entry in (counted, *entries, again)
        )
        if any(
            own.get(key) != (one if one == second.get(key) else settled.get(key, one)) for key, one in first.items()
        ):
            return False
    return True
