"""An agreed entry made once more from what it says it was made from (再核定一次).

Its fingerprints show that nobody changed it by accident. Anybody can paste other ones.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace

from tally.ballots.ballot_file import AGREEMENT
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.problem import Problems
from tally.double_entry.agreed import fingerprint_of, fingerprinted, sources_of
from tally.double_entry.compare import compare
from tally.double_entry.entry import Entry, read_entry
from tally.double_entry.settlement import read_settled, settle


@frozen
class Settling:
    """A counted `file`, both `entries` and the `sheet` that settles them; whether it `follows` from these, and
    whether the entries are `untouched` since they were compared."""

    file: str
    entries: tuple[str, ...]
    sheet: str
    follows: bool
    untouched: bool


def settled_again(election: Election, counted: Entry, there: Collection[str]) -> Iterator[Settling]:
    """Yield what each agreed entry comes to whose sources are all `there` and can still be settled."""
    for table in (one for one in counted.sheets if one.sheet.strip() == AGREEMENT):
        first, second, sheets = sources_of(table)
        if first and second and sheets and {*first, *second, *sheets} <= {*there}:
            with suppress(Problems):
                yield _settling(election, counted, table.file, (first, second), min(sheets))


def _settling(election: Election, counted: Entry, file: str, sides: tuple[dict[str, str], ...], sheet: str) -> Settling:
    hashes = {path: digest for side in sides for path, digest in side.items()}
    entries = [read_entry(election, [str(election.folder / path) for path in side]) for side in sides]
    # The sheet knows the entries by their hashes, and they may have been saved since.
    as_compared = (
        replace(entry, files=tuple(replace(one, sha256=hashes.get(one.path, "")) for one in entry.files))
        for entry in entries
    )
    agreed = settle(election, compare(election, *as_compared), read_settled(election.folder / sheet, election)[1])[0]
    own = {
        (fingerprinted(pile), fingerprint_of(pile, contest))
        for contest in election.contests
        for pile in counted.piles(contest)
        if pile.name.partition(" › ")[0] == file
    }
    untouched = all(one.sha256 == hashes.get(one.path) for entry in entries for one in entry.files)
    return Settling(file, (*hashes,), sheet, own <= {pair for one in agreed for pair in one.fingerprints}, untouched)
