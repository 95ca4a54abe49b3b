"""Which ballots, and which of their cells, were changed between a replaced record and the new one (更正).

Sums may agree although ballots were changed: a vote taken from one ballot and given to another.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import reduce
from pathlib import Path
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.double_entry.compare import compare
from tally.double_entry.entry import Entry, read_entry
from tally.double_entry.reconcile import Difference, Found
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records import journal
from tally.records.originals import laid_out
from tally.records.publish import REPLACED
from tally.records.store import FILE, read_record
from tally.records.verify import as_collected, inputs_of


@frozen
class ContestChanges:
    """What was changed on the ballots of one contest: a sentence for each ballot, and how many are as they were."""

    contest: str
    office: str
    ballots: tuple[Message, ...]
    left: int

    @property
    def sentence(self) -> Message:
        """Return all changes as one sentence, ballots left alone at its end."""
        if not self.ballots:
            return say("{office}：{count}张选票都没有改动", office=self.office, count=self.left)
        last = say("其余{count}张未改", count=self.left)
        changes = reduce(lambda rest, one: say("{one}；{rest}", one=one, rest=rest), reversed(self.ballots), last)
        return say("{office} {changes}", office=self.office, changes=changes)


def ballot_changes(
    old: Mapping[str, Any], beside_old: Path, new: Mapping[str, Any], beside_new: Path
) -> tuple[ContestChanges, ...] | None:
    """Compare the ballots of two records by the originals kept beside each; None where they cannot be compared."""
    with laid_out(old, beside_old) as first, laid_out(new, beside_new) as second:
        if first is None or second is None:
            return None
        try:
            election = as_collected(read_election(second / ELECTION), new)
            entries = [_entry(old, first), _entry(new, second)]
            compared = compare(election, *entries)
        except Problems:
            return None
    return tuple(
        _of_contest(contest.id, contest.office, [one for one in compared.differences if one.contest.id == contest.id],
                    sum(pile.ballots for pile in entries[1].piles(contest)))
        for contest in election.contests
        if entries[1].piles(contest)
    )  # fmt: skip


def _entry(record: Mapping[str, Any], root: Path) -> Entry:
    files = {number: root / entry["path"] for number, entry in enumerate(record["inputs"])}
    return read_entry(as_collected(read_election(root / ELECTION), record), inputs_of(record, "ballots", files))


def _of_contest(key: str, office: str, found: Sequence[Found], ballots: int) -> ContestChanges:
    by_ballot: dict[str, list[Found]] = {}
    for difference in found:
        by_ballot.setdefault(difference.ballot, []).append(difference)
    gone = sum(one.kind is Difference.MISSING_IN_B for one in found)
    sentences = tuple(
        say("票号{ballot}：{changes}", ballot=ballot, changes=tuple(map(_change, changes)))
        for ballot, changes in by_ballot.items()
    )
    return ContestChanges(key, office, sentences, max(0, ballots - len(by_ballot) + gone))


def _change(found: Found) -> Message:
    match found.kind:
        case Difference.MISSING_IN_A:
            return say("新加的一张")
        case Difference.MISSING_IN_B:
            return say("删去")
        case Difference.TWICE:
            return say("重复的一张")
        case Difference.SWAPPED:
            return say("与票号{other}对调", other=found.b)
        case Difference.CELL:
            old, new = (text or say("空") for text in (found.a, found.b))
            return say("{column} {old}→{new}", column=found.heading, old=old, new=new)


def files_changed(old: Mapping[str, Any], new: Mapping[str, Any]) -> list[str]:
    """Return the inputs that were changed, added or dropped."""
    before = {file["path"]: file["sha256"] for file in old["inputs"]}
    after = {file["path"]: file["sha256"] for file in new["inputs"]}
    return sorted(path for path in {**before, **after} if before.get(path) != after.get(path))


def corrections(folder: Path, record: Mapping[str, Any]) -> tuple[Message, ...]:
    """Return what was corrected since the first count, a sentence for each count that was replaced, in their order.

    The journal of the out folder tells which record took the place of which.
    """
    try:
        replaced = [line["details"] for line in journal.read(folder) if line.get("act") == "replaced"]
    except Problems:  # no journal
        return ()
    found: list[Message] = []
    new, beside = record, folder
    for details in reversed(replaced):
        old_folder = folder / REPLACED / str(details.get("old"))
        if details.get("new") != new["check_code"] or not (old_folder / FILE).is_file():
            continue
        old = read_record(old_folder / FILE)
        found.insert(0, _correction(old, new, ballot_changes(old, old_folder, new, beside)))
        new, beside = old, old_folder
    return tuple(found)


def _correction(old: Mapping[str, Any], new: Mapping[str, Any], ballots: Sequence[ContestChanges] | None) -> Message:
    codes = {"old": old["check_code"], "new": new["check_code"]}
    changed = [contest.sentence for contest in ballots or () if contest.ballots]
    if changed:
        return say("重新计票（{old} 改为 {new}）：{changes}。", **codes, changes=tuple(changed))
    files = tuple(files_changed(old, new))
    if ballots is None:
        return say("重新计票（{old} 改为 {new}）：改动的文件 {files}，原来的选票没有留存。", **codes, files=files)
    return say("重新计票（{old} 改为 {new}）：选票没有改动，改动的文件 {files}。", **codes, files=files)
