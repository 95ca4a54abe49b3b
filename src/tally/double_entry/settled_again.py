"""An agreed entry made once more from what it says it was made from (再核定一次).

Its fingerprints show that nobody changed it by accident. Anybody can paste other ones.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PurePath

from tally.ballots.files.paths import SUFFIXES
from tally.ballots.heading_words import COVER
from tally.ballots.which_sheets import AGREEMENT
from tally.domain.count import AnyPile
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.problem import Problems
from tally.double_entry.agreed import fingerprint_of, fingerprinted, sources_of
from tally.double_entry.alignment import Content
from tally.double_entry.compare import compare
from tally.double_entry.difference import papers
from tally.double_entry.entry import Entry, compared_columns
from tally.double_entry.respelt import read_as_spelt_then
from tally.double_entry.settled_by_hand import is_followed
from tally.double_entry.settlement import numbered_through, settle
from tally.double_entry.settlement_sheet import COLUMNS, read_settled
from tally.folder.columns import read_rows
from tally.names.normalise import name_key
from tally.sheets.table import Table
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
    hashes: tuple[str, ...] = ()  # of the files that were read
    kept_sheet: str = ""  # the sheet's hash, if only its original is left


def settled_again(
    election: Election, counted: Entry, there: Mapping[str, str], originals: Mapping[str, Path]
) -> Iterator[Settling]:
    """Yield what each agreed entry comes to. It may name any file of this computer: only those `there` are opened,
    and the `originals`, by their hashes. Entries are read as they were; the sheet as readers find it, if they do."""
    for table in (one for one in counted.sheets if one.sheet.strip() == AGREEMENT):
        first, second, sheets = (_where_now(side, there) for side in sources_of(table))
        files = {_file(name): digest for name, digest in (first | second).items()}
        settling = Settling(table.file, (*files,), sheet := min(sheets, default=""))
        read = {name: one if one in originals else there.get(name, "") for name, one in files.items()}
        with suppress(Problems):
            digest, applied = there.get(sheet, ""), sheets.get(sheet, "")
            if applied in originals and not _is_about(originals.get(digest), files.values()):
                digest = applied  # it is gone, or the next team's sheet has taken its name
            if first and second and {*read.values(), digest} <= {*originals}:
                paths = {name: originals[one] for name, one in read.items()}
                entries = [_as_compared(election, side, paths) for side in (first, second)]
                known = replace(settling, hashes=(*read.values(), digest), untouched=files == read)
                known = replace(known, kept_sheet="" if digest == there.get(sheet) else digest)
                settling = _settled(election, counted, known, entries, originals[digest])
        yield settling


def _is_about(sheet: Path | None, entries: Iterable[str]) -> bool:
    """Whether a settled sheet bears the hash of any of some entries."""
    book = open_workbook(sheet, sheet.name) if sheet else None
    return book is not None and not {*entries}.isdisjoint(
        text for one in book.sheet_names for text in book.grid(one).texts
    )


def _file(name: str) -> str:
    return name.rpartition("#")[0] if PurePath(name).suffix.lower() not in SUFFIXES else name


def _where_now(named: Mapping[str, str], there: Mapping[str, str]) -> dict[str, str]:
    moved = {digest: name for name, digest in there.items()}
    now = {name: _file(name) for name in named}
    now |= {name: moved.get(named[name], file) for name, file in now.items() if there.get(file) != named[name]}
    return {now[name] + name.removeprefix(_file(name)): digest for name, digest in named.items()}


def _settled(election: Election, counted: Entry, settling: Settling, entries: Sequence[Entry], sheet: Path) -> Settling:
    compared = compare(election, *entries)
    settling = replace(settling, ballots=papers(compared.differences))
    if COVER in open_workbook(sheet, settling.sheet).sheet_names:
        typed = (one for one in election.contests if any(_holds(settling.file, pile) for pile in counted.piles(one)))
        election = replace(election, contests=(*typed,))  # another committee's ballots may have been scanned
        return replace(settling, follows=_as_typed_again(election, counted, entries, sheet))
    table, names = read_settled(sheet, election)[1], {name_key(old): new for old, new in entries[0].respelt.items()}
    if names:
        table = replace(table, rows=tuple(tuple(names.get(name_key(one), one) for one in row) for row in table.rows))
    if numbers := _by_number(election, counted, entries, table):
        return replace(settling, follows=True, ballots=numbers)
    agreed = settle(election, compared, table)[0]
    agreed += tuple(numbered_through(one, election) for one in agreed if one.anew)
    own = {
        (fingerprinted(pile), fingerprint_of(pile, contest))
        for contest in election.contests
        for pile in counted.piles(contest)
        if _holds(settling.file, pile)
    }
    return replace(settling, follows=own <= {pair for one in agreed for pair in one.fingerprints})


def _holds(file: str, pile: AnyPile) -> bool:
    return pile.name.partition(" › ")[0] == file


def _as_compared(election: Election, hashes: Mapping[str, str], paths: Mapping[str, Path]) -> Entry:
    """Read an entry with the hashes by which the settled sheet knows it: it may have been saved since."""
    entry = read_as_spelt_then(election, [f"{paths[_file(name)]}{name.removeprefix(_file(name))}" for name in hashes])
    return replace(entry, files=tuple(InputFile("ballots", _file(name), digest) for name, digest in hashes.items()))


def _as_typed_again(election: Election, counted: Entry, entries: Sequence[Entry], third: Path) -> bool:
    """Whether each ballot is counted as both typed it, or else as in a `third` entry: so the desk settles them."""
    again = Entry({}, {}, (), ())
    with suppress(Problems):  # it is empty where both agreed throughout
        again = read_as_spelt_then(election, [str(third)])
    ballots = _side_by_side(election, counted, *entries, again)
    return all(own == (first if first == second else settled or first) for _, (own, first, second, settled) in ballots)


def _by_number(election: Election, counted: Entry, entries: Sequence[Entry], sheet: Table) -> tuple[str, ...]:
    """Return the 票号 that differ, if each cell is counted as both typed it or else as settled: any of the
    three may have been sorted since."""
    ballots = [*_side_by_side(election, counted, *entries)]
    rows = sum(len(pile.first_of_rows()) for piles in counted.batches.values() for pile in piles)
    sizes = {sum(pile.ballots for one in election.contests for pile in each.piles(one)) for each in (counted, *entries)}
    if (
        any(counted.tallied.values())
        or len(sizes) > 1
        or rows != len(ballots)
        or not all(all(sides) for _, sides in ballots)
    ):
        return ()
    cells = (cell for _, sides in ballots for cell in zip(*sides, strict=True))
    differ = [first != second for own, first, second in cells if not own == first == second]
    listed = sum(bool(row["number"]) for row in read_rows(sheet, COLUMNS).rows)
    follows = differ == [True] * listed and is_followed(sheet, election, counted, double=False)
    return tuple(number for number, (_, first, second) in ballots if first != second and follows)


def _side_by_side(election: Election, *entries: Entry) -> Iterator[tuple[str, list[Content]]]:
    """Yield each 票号 of the first entry with what every entry has under it; nothing where one lacks it."""
    for contest in election.contests:
        columns = compared_columns(contest, *entries)
        typed = [{one.number: one.content for one in entry.ballots(contest, columns)} for entry in entries]
        yield from ((number, [one.get(number, ()) for one in typed]) for number in typed[0])
