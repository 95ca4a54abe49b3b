"""A workbook beside a count that cannot be read as its ballots (另外的表): rulings, another vote, words on 票号."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from pathlib import Path

from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import COVER, HEADER_WITHIN
from tally.ballots.rulings.rulings_file import is_a_blank_form
from tally.domain.count import in_the_balance
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.recorded import Record
from tally.records import journal
from tally.records.beside.parts import TELLING
from tally.records.beside.recorded_count import MOST_FILES, REMEDY, UNREAD, RecordedCount
from tally.sheets.grid import Grid
from tally.sheets.workbook import open_workbook

_ONE_WAY = 4  # ballots; two typists who slip equally often have so many on one side once in eight times


def said_in_tables(count: RecordedCount, path: Path, shown: str) -> Iterator[Problem]:
    """Warn of a list of rulings, and of any other table that says what was not counted so."""
    from tally.double_entry.entry import entry_of
    from tally.double_entry.settled_by_hand import is_followed, is_left_blank, mended_one_way
    from tally.double_entry.settlement_sheet import SHEET
    from tally.records.beside.tables import RULE, has_marks_under_names, in_a_table, of_unseen_ballots

    book = open_workbook(path, shown)
    grids = [*map(book.grid, book.sheet_names[:MOST_FILES])]
    if any(row < grid.rows - 1 for grid in grids for row in grid.rows_with("认定为".__eq__, HEADER_WITHIN)):
        yield from () if is_a_blank_form(path) else [warning("T511", shown, say("表头像是裁定，没有读入"), RULE)]
        return
    another = any(_is_another_vote(grid, count.record) for grid in [one for one in grids if one.sheet != COVER][:1])
    if another or any(has_marks_under_names(grid, count.election) for grid in grids):
        later = {journal.sha256(one) for one in count.election.folder.glob(f"next/*/**/*{path.suffix}")}
        if journal.sha256(path) not in later:
            yield warning("T873", shown, UNREAD, REMEDY)
        return
    if SHEET in book.sheet_names and not count.away and not count.counted.refused:
        entry, double = entry_of(count.election, count.counted), count.record["entry"] == "double"
        if is_left_blank(table := book.table(SHEET)):
            yield from _made_to_agree(
                count.record, shown, mended_one_way(table, count.election, entry) if double else ()
            )
            return
        if is_followed(table, count.election, entry, double=double):
            return
    ruled = {str(ruling["ballot"]) for ruling in count.record.get("rulings", ())}
    seen = any(pile.seen for piles in count.counted.piles.values() for pile in piles)
    unseen = (one for grid in grids if not seen for one in of_unseen_ballots(grid, ruled))
    noted = (one for grid in grids for one in in_a_table(grid, count.election, ruled, count.ruled))
    yield from islice(chain(unseen, noted), 1)


def _made_to_agree(record: Record, shown: str, mended: Iterable[tuple[str, str, Sequence[str]]]) -> Iterator[Problem]:
    """Warn of several differences that were all removed in one entry, where as many votes turn a seat (T883)."""
    contests = {kept["office"]: kept for kept in record["contests"]}
    for office, side, numbers in (one for one in mended if len(one[2]) >= _ONE_WAY and one[0] in contests):
        kept = contests[office]
        people = [who for who in (*kept["candidates"], *kept["write_ins"]) if who.get("eligible") is not False]
        bar = kept.get("places") or kept["seats"], kept["majority"]["need"] or 1
        votes = {who["name"]: who.get("approve") or 0 for who in people}
        moved = dict.fromkeys(votes, len(numbers))
        if names := in_the_balance(votes, *bar, moved, moved):
            found = say(
                "这份核对单没有填，{office}票号{numbers}的差异现在都照{side}录入计；这关系到{names}是否当选",
                office=office,
                numbers=in_short(numbers),
                side=side,
                names=tuple(sorted(names)),
            )
            yield warning("T883", shown, found, say("是照另一份录入改的，逐张对照原票再改；逐张看过的，不用改"))


def _is_another_vote(grid: Grid, record: Record) -> bool:
    """Whether a sheet has a whole pile of rows under the names of some candidates: no list of rulings has."""
    return any(
        grid.rows > min(TELLING, kept["ballots"]["collected"] - 1)
        and sum(who["name"] in grid.row_texts(row) for who in kept["candidates"]) > 1
        for kept in record.get("contests", ())
        for row in grid.rows_with("票号".__eq__, HEADER_WITHIN)
    )
