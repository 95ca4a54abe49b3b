"""Corrections that a new count takes back (改回去了): an old file copied over the new one, rulings that got lost."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from tally.ballots.ballot_numbers import number_key
from tally.counting.patterns import KEPT
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import FEW, Problem, Problems, warning
from tally.domain.recorded import Record
from tally.double_entry.entry import Entry, compared_columns, read_entry
from tally.records import journal
from tally.records.dry_run import not_replaced
from tally.records.originals import laid_out
from tally.records.respelt import winners_respelt
from tally.records.store import FILE, as_typed
from tally.records.typed_over import left_beside, left_from_before, typed_anew
from tally.records.typed_since import moved_rulings


def undone(older: Record, record: Record, out: Path, election: Election) -> Iterator[Problem]:
    """Compare a record with the `older` one that still stands in `out`. Warn where others are elected for want of
    something that one was given (T873), and of rulings whose ballot has another number now (T511), and of
    what was not typed over with the rest (T877). Else say who is elected now in place of whom (T691)."""
    files, now = _ballots(older), _ballots(record)
    yield from _other_winners(older, record, out)
    ruled = any(one in record["rulings"] for one in older.get("rulings", ()))
    by_hand = all(one["ballots"]["collected"] <= KEPT for one in (*older["contests"], *record["contests"]))
    retyped, rows = list[tuple[Batch, Batch]](), list[Problem]()
    if files != now and (ruled or by_hand):
        with suppress(Problems), laid_out(older, out) as root:
            if root:
                entries = _entry(election, older, root), _entry(election, record, election.folder)
                yield from _renumbered(older, record, election, entries) if ruled else ()
                rows += left_from_before(election, *entries) if by_hand else ()
                retyped += typed_anew(*entries) if by_hand else ()
    for then, pile in retyped:
        again = (one for one in older.get("rulings", ()) if one in record["rulings"] and one["contest"] == pile.contest)
        own = (one["ballot"] for one in again if (one.get("file") or "") in pile.name)
        yield from left_beside(then, pile, {*map(number_key, own)})
    piles = not_replaced(older, record, {pile.name for _, pile in retyped}) if files != now else ()
    yield from (*rows, *(one for one in piles if not any(row.place.startswith(one.place) for row in rows)))


def still_standing(older: Record, record: Record) -> Iterator[Problem]:
    """Warn where a count is written elsewhere, and the `older` one that would be printed elects others (T873)."""
    pairs = zip(older["contests"], record["contests"], strict=False) if older["election"] == record["election"] else ()
    for old, new in pairs:
        if names := tuple(sorted({*old["outcome"]["elected"]} ^ {*new["outcome"]["elected"]})):
            found = say(
                "这里还是上一次的结果，{office}的当选人与这一次不同：{names}", office=new["office"], names=names
            )
            yield warning("T873", f"out/{FILE}", found, say("打印、封存的是这一份：要用新的，不加 --out 再计一次"))


def _other_winners(older: Record, record: Record, out: Path) -> Iterator[Problem]:
    files, now = _ballots(older), _ballots(record)
    others = not files.keys() <= now.keys()
    for old, new in zip(older["contests"], record["contests"], strict=False):
        if {*old["outcome"]["elected"]} == {*new["outcome"]["elected"]}:
            continue
        given: list[object] = []
        then, counted = old["ballots"], new["ballots"]
        unsaid = (then["collected_from"], counted["collected_from"]) == ("given", "files")
        # With the same files, settings included, another number was given on the command line alone.
        if others or unsaid or (then["collected"] != counted["collected"] and _hashes(older) <= _hashes(record)):
            given += [*[*files][:FEW], *["…"] * (len(files) > FEW), say("收回{count}张", count=then["collected"])]
        else:
            given += [say("改过的 {file}（现在又是改以前的）", file=file) for file in _as_before(files, now, out)]
            if not given and files != now and _stood_before(new, out):
                given.append(say("更正过的选票（现在的得票又与更正以前的相同）"))
        if lost := _ruled(older, old["id"]) - _ruled(record, old["id"]):
            given.append(say("票号{ballots}的裁定", ballots=tuple(sorted({number for number, _ in lost}))))
        if given:
            found = say(
                "{office}的当选人与上一次计票不同；那一次给出的是：{given}", office=new["office"], given=tuple(given)
            )
            yield warning("T873", FILE, found, say("核对哪一次给出的是对的；是上一次的，照那样重新计票"))
        elif not winners_respelt(old, new):
            yield _others_elected(old, new)


def _others_elected(old: Record, new: Record) -> Problem:
    """Say whom a new count has seated and unseated; nobody holds two tables of names against each other by eye."""
    then, now = old["outcome"]["elected"], new["outcome"]["elected"]
    come, gone = tuple(name for name in now if name not in then), tuple(name for name in then if name not in now)
    changes = [say("{names}现在当选", names=come)] * bool(come) + [say("{names}不再当选", names=gone)] * bool(gone)
    found = say("这是重新计票，{office}的结果变了：{changes}", office=new["office"], changes=tuple(changes))
    return warning("T691", FILE, found, say("改动对的，以这一次为准；没有想到会变的，看改了什么：tally diff"))


def _ballots(record: Record) -> dict[str, str]:
    return {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}


def _hashes(record: Record) -> set[str]:
    return {file["sha256"] for file in record["inputs"]}


def _ruled(record: Record, contest: str) -> set[tuple[str, str]]:
    return {(one["ballot"], one["column"]) for one in record.get("rulings", ()) if one["contest"] == contest}


def _stood_before(contest: Record, out: Path) -> bool:
    """Whether a contest has the very table of votes that a correction has replaced: people go on in an old copy."""
    code = contest.get("figure_code")
    records = (path.read_bytes() for path in out.glob(f"*/*/{FILE}") if path.is_file())
    return bool(code) and any(f'"{code}"'.encode() in record for record in records)


def _as_before(last: Mapping[str, str], now: Mapping[str, str], out: Path) -> Iterator[str]:
    """Yield the files that differ from the last count's, and are what a count before it read."""
    with suppress(Problems):
        read = {file for line in journal.read(out) if line.get("act") == "loaded" for file in line["inputs"].items()}
        yield from (path for path in last if last[path] != now[path] and (path, now[path]) in read)


def _renumbered(older: Record, record: Record, election: Election, entries: tuple[Entry, Entry]) -> Iterator[Problem]:
    """Warn where the marks that were ruled on have left their 票号 and turned up under another."""
    for contest in election.contests:
        columns = compared_columns(contest, *entries)
        old, new = ({one.key: one.content for one in entry.ballots(contest, columns)} for entry in entries)
        changed = {key: content for key, content in new.items() if old.get(key) != content}
        arrived = {*changed.values()}
        moved = {key[1] for key in changed if old.get(key) in arrived}
        ruled = _ruled(older, contest.id) & _ruled(record, contest.id)
        yield from moved_rulings(contest.office, {number for number, _ in ruled if number_key(number) in moved})


def _entry(election: Election, record: Record, root: Path) -> Entry:
    files = (file for file in record["inputs"] if file["role"] == "ballots")
    return read_entry(election, [as_typed(file, root / file["path"]) for file in files])
