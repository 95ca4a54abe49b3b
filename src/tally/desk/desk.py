"""One election folder as the desk sees it: the election as its files stand now, and what has been typed."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tally.desk.access import TYPISTS
from tally.desk.entries import Entries
from tally.desk.entry_log import EntryLog, entry_file
from tally.desk.shift import first_shift, is_turned_over
from tally.desk.typed import Form, TypedBallot, signs_of
from tally.documents.sources import OUT
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place
from tally.folder.election import FILE, read_election
from tally.records.store import ENTRIES
from tally.records.store import FILE as RECORD

FIRST, SECOND = TYPISTS.values()
SETTLED = "核对"
"""The third entry: ballots on which the two differed, typed once more from the paper."""


@frozen
class Slipped:
    """Two entries that slipped apart (错开): who has one more ballot, who has not, and its number."""

    longer: str
    shorter: str
    number: int


class Desk:
    """The folder of one election. Whatever is asked is read from the files, so that other programs may work on them."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder.absolute()
        self._known: tuple[object, Election] | None = None
        self._logs: dict[tuple[str, str], EntryLog] = {}

    def election(self) -> Election:
        """Return the election, who is present known or not; raises `Problems` with all that is wrong in its files."""
        stamp = tuple(map(_stamp, sorted(path for path in self.folder.glob("*.*") if path.suffix in READ)))
        known = self._known
        if known is None or known[0] != stamp:
            known = self._known = stamp, read_election(self.folder / FILE, before_the_vote=True)
        return known[1]

    def files(self) -> object:
        """Return what changes whenever a file does that the boards are made from."""
        kept = [*self.folder.glob("*.*"), *(self.folder / ENTRIES).glob("*.json*"), self.folder / OUT / RECORD]
        found = []
        for path in sorted(kept):
            with suppress(OSError):  # it is being replaced
                found.append(_stamp(path))
        return found

    def log(self, contest: Contest, typist: str) -> EntryLog:
        """Return the file of a typist's ballots of a contest."""
        signs = signs_of(self.election().method.legend)
        known = self._logs.get((contest.id, typist))
        if known is None or known.signs != signs:
            known = self._logs[contest.id, typist] = EntryLog(entry_file(self.folder, contest.id, typist), signs)
        return known

    def typed(self, contest: Contest, typist: str) -> Entries:
        """Return what a typist has typed of a contest; raises `Problems` when it cannot be read, or the contest
        has other candidates now (T844)."""
        entries = self.log(contest, typist).read()
        if Form.of(contest).has_people_of(entries.form):
            return entries
        if entries.ballots:
            raise Problems([_other_form(entries, contest)])
        return replace(entries, form=None)  # all that was tried on the other form is struck out

    def is_double(self, contest: Contest) -> bool:
        """Whether a second typist has begun with a contest."""
        return self.first_of(contest) == FIRST and bool(self.typed(contest, SECOND).ballots)

    def first_of(self, contest: Contest) -> str:
        """Return whose entry of a contest is the first: the second typist's, where the two have shared the contests
        out (一人录一种) and the first has not begun with this one."""
        alone = self.typed(contest, SECOND).ballots and not self.typed(contest, FIRST).ballots
        return SECOND if alone and any(self.typed(one, FIRST).ballots for one in self.election().contests) else FIRST

    def first_entry(self, contest: Contest) -> Entries:
        """Return that entry."""
        return self.typed(contest, self.first_of(contest))

    def both(self, contest: Contest) -> frozenset[int]:
        """Return the numbers of the ballots that both typists have typed."""
        first, second = (self.typed(contest, typist).ballots.keys() for typist in (FIRST, SECOND))
        return frozenset(first & second)

    def typed_lines(self, contest: Contest, number: int) -> list[int | str]:
        """Return in which line of each typist's file a ballot stands now, nought where it has none; then under which
        mark, since a file that was begun anew has the same lines."""
        both = [self.typed(contest, typist) for typist in (FIRST, SECOND)]
        return [*(one.lines.get(number, 0) for one in both), *(one.last_slips.get(number, "") for one in both)]

    def settled(self, contest: Contest) -> frozenset[int]:
        """Return the numbers of the ballots that were settled, and that no typist has corrected or renumbered since."""
        third = self.typed(contest, SETTLED)
        between = {number: third.settles.get(line) for number, line in third.lines.items()}
        now = {number: self.typed_lines(contest, number) for number in between}  # earlier versions kept less
        return frozenset(number for number, then in between.items() if then in (None, now[number][:2], now[number]))

    def differing(self, contest: Contest) -> list[int]:
        """Return the numbers of the ballots that the two typists have otherwise, and nobody has settled since."""
        first, second = (self.typed(contest, typist) for typist in (FIRST, SECOND))
        unsettled = self.both(contest) - self.settled(contest)
        return sorted(number for number in unsettled if not first.agrees(second, number))

    def marks(self, contest: Contest, typist: str) -> dict[int, TypedBallot]:
        """Return a typist's ballots by number, those that differed as they were settled from the paper."""
        form = Form.of(contest)
        first, second, third = (self.typed(contest, one) for one in (FIRST, SECOND, SETTLED))
        settled = (number for number in self.both(contest) & self.settled(contest) if not first.agrees(second, number))
        from_the_paper = third.marks(form)
        return self.typed(contest, typist).marks(form) | {number: from_the_paper[number] for number in settled}

    def is_turned_over(self, contest: Contest) -> bool:
        """Whether the two typists took the pile from its two ends."""
        return is_turned_over(self.marks(contest, FIRST), self.marks(contest, SECOND))

    def slipped(self, contest: Contest) -> Slipped | None:
        """Return the first ballot that only one typist has though both went on after it, or that is more than were
        collected; None where nothing tells of one."""
        first, second = (self.typed(contest, typist) for typist in (FIRST, SECOND))
        missing = self.missing(contest)
        if self.differing(contest) and (shift := first_shift(self.marks(contest, FIRST), self.marks(contest, SECOND))):
            longer, shorter = (FIRST, SECOND) if shift.longer == 0 else (SECOND, FIRST)
            return Slipped(longer, shorter, shift.number)
        for longer, shorter, entries in ((FIRST, SECOND, first), (SECOND, FIRST, second)):
            last = max(entries.ballots, default=0)
            if contest.collected is not None and len(entries.ballots) > contest.collected and last in missing[shorter]:
                return Slipped(longer, shorter, last)
        return None

    def missing(self, contest: Contest) -> Mapping[str, list[int]]:
        """Return by typist the numbers that only the other one has."""
        first, second = (self.typed(contest, typist).ballots.keys() for typist in (FIRST, SECOND))
        return {FIRST: sorted(second - first), SECOND: sorted(first - second)}


def _other_form(entries: Entries, contest: Contest) -> Problem:
    names = entries.form.candidates if entries.form else ()
    found = say(
        "候选人名单在录入以后改过；已录的{count}张是按原来的名单录的：{names}", count=len(entries.ballots), names=names
    )
    remedy = say("名单改错了的，改回来；选票确实换过的，把 {file} 移到别处，重新录入", file=f"{ENTRIES}/{entries.file}")
    if Form.of(contest).respells(entries.form):
        remedy = say("是同一个人，只改了字的，由主持人在“候选人”页认定；{remedy}", remedy=remedy)
    return error("T844", place(contest.office, entries.file), found, remedy)


READ = (".toml", ".xlsx", ".csv", ".tsv")


def _stamp(path: Path) -> tuple[str, int, int]:
    stat = path.stat()
    return path.name, stat.st_size, stat.st_mtime_ns
