"""Ballots that were changed after they were compared and before they were counted (核对以后、计票以前的改动).

Each original that was kept is followed to the next version of its file, until one is counted or duly settled.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, info, place, warning
from tally.double_entry.compare import compare
from tally.double_entry.difference import Difference
from tally.double_entry.entry import Entry
from tally.handover.evidence import MOST_FILES, Evidence
from tally.handover.settled_entries import ASK, SEE_THE_PAPER
from tally.records import compared_files
from tally.records.corrected.ballot_changes import entry_changes
from tally.records.journal import Line
from tally.records.resaved.saved_again import cells_changed, listed

_NAMED = 12  # ballots


def are_kept(lines: Sequence[Line], evidence: Evidence) -> bool:
    """Whether all entries that lines of the journal have compared or made can be read as they were."""
    return all(evidence.versions.entry(digest) for line in lines for digest in _entries(line).values())


def changed_before(lines: Sequence[Line], evidence: Evidence, settled: Collection[str]) -> Iterator[Problem]:
    """Name what was changed in entries, and those that are gone (T615); a remark where only differences were mended."""
    final = {*evidence.announced, *settled}
    for at, line in enumerate(lines):
        for name, digest in _entries(line).items():
            if end := _next_version(name, digest, lines[at:], evidence, final):
                yield from _replaced(line, name, end, evidence, settled)
            elif end is not None:
                yield from _left_behind(line, name, evidence, settled)
    yield from _respelt(lines, evidence)


def beside_the_counted(rival: Problem, lines: Sequence[Line], evidence: Evidence) -> Problem:
    """Add to the warning of an unused entry that it is the other half of a comparison, whose first is counted."""
    ballots = evidence.versions.ballots
    counted = {ballots(one.sha256) for one in evidence.count.entry.files}
    for entries in map(_entries, lines) if rival.severity is Severity.WARNING and rival.place in evidence.there else ():
        others = {name: ballots(one) for name, one in entries.items()}
        own = others.pop(rival.place, None)
        if own == ballots(evidence.there[rival.place]) and others and {*others.values()} <= counted:
            found = say(
                "{found}。按工作日志，它与 {files} 核对过，当时就不同；所计的与当时的 {files} 逐张相同",
                found=rival.found,
                files=(*others,),
            )
            return replace(rival, found=found)
    return rival


def _replaced(line: Line, name: str, end: str, evidence: Evidence, settled: Collection[str]) -> Iterator[Problem]:
    """Say how an entry of a line differs from the version that came in its place, unless the announcement does."""
    versions, beside = evidence.versions, _entries(line)
    digest = beside.pop(name)
    if not (then := versions.entry(digest)):
        yield from _by_cells(name, digest, end, evidence)
    elif not (now := versions.entry(end)):
        yield from _left_behind(line, name, evidence, settled)
    elif not {versions.ballots(digest), versions.ballots(end)} <= evidence.ever_counted():
        yield _changed(name, then, now, [*beside.values()], evidence)


def _left_behind(line: Line, name: str, evidence: Evidence, settled: Collection[str]) -> Iterator[Problem]:
    """Speak of an entry of a line that went into nothing: it is a rival settlement, or it is gone."""
    ballots, digest = evidence.versions.ballots, _entries(line)[name]
    if not (then := evidence.versions.entry(digest)):
        return
    if _is_settled_otherwise(line, evidence, settled):
        changes = _changes(then, evidence.count.entry.as_far_as(then), evidence)
        found = say("同样的录入还核定出过这一份，没有计它")
        yield warning("T615", name, say("{found}。从它到所计的：{changes}", found=found, changes=changes), ASK)
    elif ballots(digest) not in map(ballots, (*evidence.announced, *settled, *evidence.there.values())):
        yield _gone(name, digest, then, evidence)


def _respelt(lines: Sequence[Line], evidence: Evidence) -> Iterator[Problem]:
    """Name the candidates whom entries, kept or lying there, spell otherwise than the count."""
    files = [pair for some in (*map(_entries, lines), evidence.there, evidence.packed) for pair in some.items()]
    for name, digest in files[:MOST_FILES]:
        if digest not in evidence.announced and (entry := evidence.versions.entry(digest)) and entry.respelt:
            names = tuple(map("→".join, entry.respelt.items()))
            found = say("候选人的姓名后来改过：{names}；各票的符号已当作同一个人的比较", names=names)
            yield warning("T615", name, found, say("对照原票上印的姓名"))


def _next_version(
    name: str, digest: str, lines: Sequence[Line], evidence: Evidence, final: Collection[str]
) -> str | None:
    """Return the hash with which a file next holds other ballots, "" if it never does; None if before that it went
    into a count or a settlement as one of the `final` ones."""
    ballots = evidence.versions.ballots
    for line in lines:
        if ballots(now := compared_files.files_of(line).get(name, digest)) != ballots(digest):
            return now
        used = line["act"] != "checked" or line["details"].get("settled")
        if used and name in line["inputs"] and ballots(digest) in map(ballots, final):
            return None
    return "" if ballots(now := evidence.there.get(name, digest)) == ballots(digest) else now


def _is_settled_otherwise(line: Line, evidence: Evidence, settled: Collection[str]) -> bool:
    """Whether a line made an agreed entry that was never counted, from entries that were `settled` for the count."""
    if line["act"] != "copied" or len(line["inputs"]) < 2 or (made := line["details"]["sha256"]) in settled:
        return False
    ballots = evidence.versions.ballots
    shared = {*map(ballots, line["inputs"].values())} & {*map(ballots, settled)}
    return bool(shared) and ballots(made) not in evidence.ever_counted()


def _entries(line: Line) -> dict[str, str]:
    if line["act"] == "copied":
        return {line["details"]["path"]: line["details"]["sha256"]}
    return dict(line["inputs"]) if line["details"].get("what") == "entries" else {}


def _changed(name: str, then: Entry, now: Entry, beside: Sequence[str], evidence: Evidence) -> Problem:
    changes, changed = _changes(then, now, evidence), _cells(then, now, evidence)
    differed = (_cells(then, other, evidence) for other in map(evidence.versions.entry, beside) if other)
    if changed and changed <= min(differed, key=len, default=set()):
        return info("T615", name, say("核对以后，只改了两份录入不同的地方：{changes}", changes=changes), SEE_THE_PAPER)
    if evidence.count.record["entry"] == "double" and _is_continued(then, now, evidence):
        found = say("核对过的票都没有改，那以后又加了票：{changes}", changes=changes)
        return warning("T615", name, found, say("总张数与签了字的收回张数对照；加的票，照票号看原票"))
    return warning("T615", name, say("核对、核定或转存以后又改过：{changes}", changes=changes), ASK)


def _is_continued(then: Entry, now: Entry, evidence: Evidence) -> bool:
    with suppress(Problems):
        found = compare(evidence.count.election, then, now).differences
        return {one.kind for one in found} == {Difference.MISSING_IN_A}
    return False


def _by_cells(name: str, then: str, now: str, evidence: Evidence) -> Iterator[Problem]:
    """Name the cells changed since a version that today's settings cannot read: it has another candidate."""
    paths = evidence.versions.paths
    if then in paths and evidence.versions.entry(now) and (cells := cells_changed(paths[then], paths[now])):
        yield warning("T615", name, say("核对、核定或转存以后又改过：{changes}", changes=listed(cells)), ASK)


def _gone(name: str, digest: str, then: Entry, evidence: Evidence) -> Problem:
    kept = place(compared_files.FILE, compared_files.inside(digest, name))
    found = say("核对过这份录入，它却不在这个选举目录里；当时的样子留在 {kept}", kept=kept)
    counted = (evidence.versions.entry(one.sha256) for one in evidence.count.entry.files)
    apart = [(len(_cells(then, one, evidence)), one) for one in (evidence.count.entry, *counted) if one]
    if near := min((pair for pair in apart if pair[0]), key=lambda pair: pair[0], default=None):
        found = say("{found}。从它到所计的：{changes}", found=found, changes=_changes(then, near[1], evidence))
    return warning("T615", name, found, ASK)


def _cells(first: Entry, second: Entry, evidence: Evidence) -> set[Hashable]:
    """Return where in the first entry another one differs; nowhere if they cannot be compared."""
    with suppress(Problems):
        found = compare(evidence.count.election, first, second).differences
        return {(one.contest.id, one.first.place() if one.first else one.ballot, one.column) for one in found}
    return set()


def _changes(then: Entry, now: Entry, evidence: Evidence) -> tuple[Message, ...]:
    told = []
    with suppress(Problems):
        for one in (one for one in entry_changes(evidence.count.election, then, now) if one.ballots):
            more = [say("还有{count}张不同", count=len(rest))] if (rest := one.ballots[_NAMED:]) else []
            told.append(replace(one, ballots=(*one.ballots[:_NAMED], *more)).sentence)
    return (*told,) or (say("不能逐张比较"),)
