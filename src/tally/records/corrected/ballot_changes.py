"""Which ballots, and which of their cells, were changed between a replaced record and the new one (更正).

Sums may agree although ballots were changed: a vote taken from one ballot and given to another.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import reduce
from itertools import filterfalse, groupby
from pathlib import Path
from typing import Any

from tally.ballots.ballot_columns import NUMBER_HEADING, TIMES_HEADING
from tally.ballots.ballot_numbers import in_short
from tally.domain.check_code import figure_code
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.double_entry.compare import AnyMatched, compare
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry, Typed, read_entry
from tally.double_entry.pile_order import in_one_order
from tally.double_entry.reconcile import Matched
from tally.double_entry.team_entry import other_figures
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records.as_recorded import as_recorded
from tally.records.corrected.comparable import in_any_order, of_one_kind
from tally.records.corrected.relisted import relisted, under_present_ids
from tally.records.originals import laid_out
from tally.records.resaved.saved_again import changed_since, dressed_since
from tally.records.respelt import winners_respelt
from tally.records.store import FILE, read_record
from tally.records.verifying.named_inputs import inputs_of
from tally.sheets.shown.appearance import misleads

_IN_A_LINE, _ON_A_PAGE = 5, 20  # ballots
Row = tuple[Message | str, tuple[Message, ...], int]  # its name, what was changed, how many of its ballots were not


@frozen
class ContestChanges:
    """What was changed on the ballots of one contest: a sentence for each ballot, and how many are as they were."""

    contest: str
    office: str
    ballots: tuple[Message, ...]
    left: int
    whole: bool = True  # else some piles could not be compared

    @property
    def sentence(self) -> Message:
        """Return all changes as one sentence, ballots left alone at its end."""
        if not self.ballots:
            return say("{office}：{count}张选票都没有改动", office=self.office, count=self.left)
        last = say("其余{count}张未改", count=self.left)
        parts = reversed((*self.ballots, last) if self.left else self.ballots)
        changes = reduce(lambda rest, one: say("{one}；{rest}", one=one, rest=rest), parts)
        return say("{office} {changes}", office=self.office, changes=changes)


def ballot_changes(
    old: Mapping[str, Any], beside_old: Path, new: Mapping[str, Any], beside_new: Path
) -> tuple[ContestChanges, ...] | None:
    """Compare the ballots of two records by the originals kept beside each; None where they cannot be compared."""
    with laid_out(old, beside_old) as first, laid_out(new, beside_new) as second:
        if first is None or second is None:
            return None
        try:
            election = as_recorded(read_election(second / ELECTION), new)
            entries = [relisted(_entry(old, first), read_election(first / ELECTION), election), _entry(new, second)]
            known = {one["id"] for one in under_present_ids(old, new)["contests"]}
            if known < {one.id for one in election.contests}:  # a contest was added
                election = replace(election, contests=tuple(one for one in election.contests if one.id in known))
            return entry_changes(election, *entries)
        except Problems:
            return None


def entry_changes(election: Election, old: Entry, new: Entry) -> tuple[ContestChanges, ...]:
    """Compare two versions of an entry. Raises `Problems` as `compare` does."""
    then, now, retyped = of_one_kind(old, new)
    compared, found = compare(election, *in_one_order(then, now)), []
    for contest in (contest for contest in election.contests if new.piles(contest)):
        rows = [row for matched in compared.matched if matched.contest.id == contest.id for row in _rows(matched)]
        rows += [(file, (say("换了录法（逐票、计票单），不能逐张比较"),), 0) for file in retyped.get(contest.id, ())]
        sentences = tuple(
            say("{ballot}：{changes}", ballot=name, changes=changes) for name, changes, _ in rows if changes
        )
        found.append(
            ContestChanges(contest.id, contest.office, sentences, sum(left for _, _, left in rows), not retyped)
        )
    return tuple(found)


def _entry(record: Mapping[str, Any], root: Path) -> Entry:
    files = {number: root / entry["path"] for number, entry in enumerate(record["inputs"])}
    return read_entry(as_recorded(read_election(root / ELECTION), record), inputs_of(record, "ballots", files))


def _rows(matched: AnyMatched) -> Iterator[Row]:
    if isinstance(matched, Matched):
        yield from _ballots(matched)
        return
    gone, come = ([pair[side] for pair in matched.pairs if not pair[1 - side]] for side in (0, 1))
    # A team that has gone where another has come was renamed: `in_one_order` has laid like beside like.
    renamed = [*filter(all, matched.pairs), *zip(gone, come, strict=False)]
    for old, new in renamed if len(gone) == len(come) else matched.pairs:
        alone = [Found(Difference.CELL, matched.contest, "", old, new)]
        changes = tuple(map(_change, other_figures(matched.contest, old, new) if old and new else alone))
        if team := new or old:
            name = say("计票单{number}", number=team.number) if team.number.isdecimal() else team.number  # no 票号
            yield name or team.place(), changes, 0 if changes else team.pile.ballots


def _ballots(matched: Matched) -> Iterator[Row]:
    """Yield the rows of single ballots. Where the 票号 are still the same, each is compared with itself: two typists
    may have slipped by a row, but a correction is checked against the paper with that number."""
    before, after = ([one for pair in matched.pairs if (one := pair[side])] for side in (0, 1))
    now, pairs = {one.key: one for one in after}, matched.pairs
    if len(before) == len(after) == len(now) and now.keys() == {one.key for one in before}:
        pairs = tuple((one, now[one.key]) for one in before)
    elif not any(one.number for one in (*before, *after)):
        pairs = in_any_order(pairs)
    several = any(one.pile for one in (*before, *after))
    renumbered = {(one.first, one.second) for one in matched.differences if one.column == NUMBER_HEADING}
    both = ((old, new) for old, new in pairs if old and new and old.number and new.number)
    others = [(old, new) for old, new in both if old.key[1] != new.key[1]]
    renumbered.update(others)
    shifted: set[tuple[Typed | None, Typed | None]] = set()
    for run in _shifted(others):
        then, since = (f"{first.number}—{last.number}" for first, last in zip(run[0], run[-1], strict=True))
        name = _name(replace(run[0][0], number=then, times=1), several=several)
        yield name, (say("票号依次改为{numbers}", numbers=since),), 0
        shifted.update(run)
    for columns_of, some in _exchanged(pairs).items() if not several else ():
        names = tuple(Found(Difference.CELL, matched.contest, column, None, None).heading for column in columns_of)
        numbers = say("票号{ballot}", ballot=in_short([old.number for old, _ in some], most=len(some)))
        yield numbers, (say("{names}两列的符号对调", names=names),), 0
        pairs = tuple(filterfalse({*some}.__contains__, pairs))
    for old, new in pairs:
        columns, left = [""], 0
        if old and new:
            columns = [column for column, a, b in zip(old.columns, old.content, new.content, strict=True) if a != b]
            if (old, new) in shifted and not columns:
                continue
            columns += [NUMBER_HEADING] if (old, new) in renumbered else []
            left = min(old.times, new.times) if set(columns) <= {TIMES_HEADING} else 0
        if ballot := old or new:
            changes = tuple(_change(Found(Difference.CELL, matched.contest, column, old, new)) for column in columns)
            name = _name(ballot, several=several)
            if old and new and changes and not old.number:
                name = _moved(old, new, before, after)
            yield name, changes, left


def _exchanged(pairs: Iterable[tuple[Typed | None, Typed | None]]) -> dict[tuple[str, ...], list[tuple[Typed, Typed]]]:
    """Return by two columns the ballots in which just these have changed places, where one by one they fill a page."""
    found: dict[tuple[str, ...], list[tuple[Typed, Typed]]] = {}
    for old, new in ((old, new) for old, new in pairs if old and new and old.number and old.key == new.key):
        cells = {column: (a, b) for column, a, b in zip(old.columns, old.content, new.content, strict=True) if a != b}
        if len(both := [*cells.values()]) == 2 and both[0] == both[1][::-1]:
            found.setdefault(tuple(cells), []).append((old, new))
    return {columns: some for columns, some in found.items() if len(some) > _ON_A_PAGE}


def _moved(old: Typed, new: Typed, before: Sequence[Typed], after: Sequence[Typed]) -> Message | str:
    """Return where a corrected row without 票号 stood and stands; once rows have moved, any equal one may be it."""
    name, (then, since) = _name(old, several=False), (one.place().rpartition(" › ")[2] for one in (old, new))
    if then == since:
        return name
    if any(sum(other.content == one.content for other in rows) > 1 for one, rows in ((old, before), (new, after))):
        return say("{then}（现在是{now}；没有票号，也可能是画法相同的另一行）", then=name, now=since)
    return say("{then}（现在是{now}）", then=name, now=since)


def _shifted(renumbered: Sequence[tuple[Typed, Typed]]) -> Iterator[list[tuple[Typed, Typed]]]:
    """Yield the stretches, too long to be told one by one, whose 票号 ran on before and run on now."""

    def start(found: tuple[int, tuple[Typed, Typed]]) -> list[object]:
        at, pair = found
        return [(pile, key - at if isinstance(key, int) else key) for pile, key in (one.key for one in pair)]

    runs = ([pair for _, pair in run] for _, run in groupby(enumerate(renumbered), start))
    return (run for run in runs if len(run) > _IN_A_LINE)


def _name(ballot: Typed, *, several: bool) -> Message | str:
    """Return what a row is found by; of `several` piles each has its own numbers."""
    name: Message | str = say("票号{ballot}", ballot=ballot.number) if ballot.number else ballot.place()
    if several and ballot.number:
        name = say("{pile} {ballot}", pile=ballot.batch.name, ballot=name)
    return say("{ballot}（{count}张）", ballot=name, count=ballot.times) if ballot.times > 1 else name


def _change(found: Found) -> Message:
    if found.first is None or found.second is None:
        return say("删去") if found.second is None else say("新加的一张")
    old, new = (text or say("空") for text in (found.a, found.b))
    if found.a == found.b:
        return say("{column} {sign} 没有改，计法变了", column=found.heading, sign=old)
    return say("{column} {old}→{new}", column=found.heading, old=old, new=new)


def files_changed(old: Mapping[str, Any], new: Mapping[str, Any]) -> list[str]:
    """Return the inputs that were changed, added or dropped."""
    before = {file["path"]: file["sha256"] for file in old["inputs"]}
    after = {file["path"]: file["sha256"] for file in new["inputs"]}
    return sorted(path for path in {**before, **after} if before.get(path) != after.get(path))


def files_saved(old: Mapping[str, Any], beside_old: Path, new: Mapping[str, Any], beside_new: Path) -> set[str]:
    """Return those of the `files_changed` that were merely opened and saved, by the originals beside each record."""
    others = {*files_changed(old, new)}
    with laid_out(new, beside_new) as now:
        files = ((entry, now / entry["path"]) for entry in old["inputs"] if now and entry["path"] in others)
        return {
            entry["path"]
            for entry, file in files
            if changed_since(entry, file, beside_old) == () and not misleads(dressed_since(entry, file, beside_old))
        }


def files_in_words(
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    paths: Collection[str],
    changed: Callable[[tuple[str, ...]], Message],
    saved: Collection[str],
) -> Message:
    """Name some of the `files_changed`. One that is no longer counted, or is so now, may be just as it was: only the
    others are called `changed`, unless they were merely `saved`."""
    before, after = ({file["path"] for file in side["inputs"]} for side in (old, new))
    votes = {file["path"] for file in new["inputs"] if file["role"] == "previous"} & before
    both, come, gone, followed, same = (
        tuple(path for path in paths if path in some)
        for some in ((before & after) - votes - {*saved}, after - before, before - after, votes, {*saved} - votes)
    )
    parts = [changed(both)] if both else []
    parts += [say("{files} 只是重新保存过", files=same)] if same else []
    parts += [say("所承接的那次投票的记录换了（{files}）", files=followed)] if followed else []
    parts += [say("新用的文件 {files}", files=come)] if come else []
    parts += [say("不再用的文件 {files}", files=gone)] if gone else []
    return reduce(lambda one, rest: say("{one}；{rest}", one=one, rest=rest), parts)


def other_files(old: Mapping[str, Any], new: Mapping[str, Any], saved: Collection[str] = ()) -> list[Message]:
    """Return the sentence that names all inputs in which two records differ, if there are any."""
    files = files_changed(old, new)
    return (
        [files_in_words(old, new, files, lambda some: say("改动过的文件：{files}", files=some), saved)] if files else []
    )


def compared_with_now(kept: Path) -> Message | None:
    """Return how the replaced record in a folder differs from the present one: first in what it came to, then in its
    ballots, where that can be told in a line. Rulings and settings change a result without any ballot."""
    with suppress(Problems):
        out = kept.parents[1]
        old, new = read_record(kept / FILE), read_record(out / FILE)
        found = ballot_changes(old, kept, new, out) or ()
        few = sum(len(one.ballots) for one in found) <= _IN_A_LINE
        others = [] if any(one.ballots for one in found) else other_files(old, new, files_saved(old, kept, new, out))
        parts = (_came_to(old, new), *(one.sentence for one in found if few), *others)
        return reduce(lambda one, rest: say("{one}；{rest}", one=one, rest=rest), parts)
    return None


def _came_to(old: Mapping[str, Any], new: Mapping[str, Any]) -> Message:
    """Compare each contest with itself, wherever it stands in the record and whatever it is called."""
    now, ids = (
        {one["id"]: one for one in new["contests"]},
        [one["id"] for one in under_present_ids(old, new)["contests"]],
    )
    if sorted(ids) != sorted(now):
        return say("当选人不同")
    pairs = [(one, now[key]) for one, key in zip(old["contests"], ids, strict=True)]
    if others := [pair for pair in pairs if {*pair[0]["outcome"]["elected"]} != {*pair[1]["outcome"]["elected"]}]:
        found = [winners_respelt(*pair) for pair in others]
        names = tuple(dict.fromkeys(f"{before}→{after}" for some in found for before, after in some.items()))
        return say("当选人的姓名改了（{names}），本人的得票没有变", names=names) if all(found) else say("当选人不同")
    if any(figure_code(one) != figure_code(other) for one, other in pairs):
        return say("当选人相同，得票表不同")
    return say("得票和当选人都相同")
