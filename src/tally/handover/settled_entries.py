"""What a reader is told of the agreed entries of a count (核定后的录入表): whether each follows from its sources."""

from __future__ import annotations

import os
from collections.abc import Collection, Hashable, Iterator
from pathlib import Path

from tally.ballots.ballot_numbers import in_short
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, info, place, warning
from tally.double_entry.settled_again import Settling, settled_again
from tally.handover.evidence import AsCounted, Evidence
from tally.handover.settled_as_read import settled_as_read
from tally.records import compared_files

SEE_THE_PAPER = say("核定得对不对，照票号看原票")
ASK = say("问监票人为什么不同；照票号看原票")


@frozen
class Settled:
    """The agreed entries that follow from their sources, those that did before an announced correction, the rest."""

    following: tuple[Settling, ...]
    corrected: tuple[Settling, ...]
    doubted: tuple[Settling, ...]

    @classmethod
    def of(cls, evidence: Evidence, changed: Collection[str]) -> Settled:
        """Settle each agreed entry again, without the files that were `changed` after sealing."""
        there = {name: digest for name, digest in evidence.there.items() if name not in changed}

        def again(count: AsCounted) -> Iterator[Settling]:
            return settled_again(count.election, count.entry, there, evidence.versions.paths)

        now = [*again(evidence.count)]
        left = {one.file: one for one in now if not one.follows}
        then = {one.file: one for count in evidence.earlier if left for one in again(count) if one.follows}
        return cls(
            tuple(one for one in now if one.follows),
            tuple(then[file] for file in left if file in then),
            tuple(one for file, one in left.items() if file not in then),
        )

    def sheets(self, evidence: Evidence) -> dict[Hashable, str]:
        """Return on which sheet the ballots of a source were settled, by their `Versions.ballots`."""
        both = (*self.following, *self.corrected)
        return {evidence.versions.ballots(digest): _sheet(one) for one in both for digest in one.hashes}

    @property
    def hashes(self) -> set[str]:
        """The files from which an agreed entry follows, or did."""
        return {digest for one in (*self.following, *self.corrected) for digest in one.hashes}

    def as_read(self, evidence: Evidence, answered: Collection[str]) -> Iterator[Problem]:
        """Yield what was read in each sheet that an agreed entry follows, or did, or that has `answered` a rival."""
        sheets = {name: evidence.there.get(name, "") for name in sorted(answered)}
        sheets |= {_sheet(one): one.hashes[-1] for one in (*self.following, *self.corrected)}
        for name, digest in sheets.items():
            if path := evidence.versions.paths.get(digest):
                yield from settled_as_read(path, name)

    def told(self, root: Path, handled: Collection[str], answered: Collection[str]) -> Iterator[Problem]:
        """Yield T615. Of sources that were `handled` after sealing the seal has spoken; of the sheets that have
        `answered` for a rival entry, it is said there."""
        for one in self.doubted:
            yield from _not_following(one, root, handled)
        for one in (one for one in self.following if one.ballots and _sheet(one) not in answered):
            yield info("T615", one.file, duly_settled(_differing(one), [_sheet(one)]), SEE_THE_PAPER)
        for one in self.corrected:
            found = say(
                "{found}。更正以前计的与 {sheets} 相符；此后的改动写在公布单上",
                found=_differing(one),
                sheets=_sheet(one),
            )
            yield info("T615", one.file, found, SEE_THE_PAPER)


def duly_settled(found: Message, sheets: Collection[str]) -> Message:
    """Go on to say that the differences `found` are counted as they were settled."""
    return say("{found}。不同之处已经核定，所计的与 {sheets} 相符", found=found, sheets=(*sorted(sheets),))


def _sheet(settling: Settling) -> str:
    kept = compared_files.inside(settling.kept_sheet, settling.sheet)
    return place(compared_files.FILE, kept) if settling.kept_sheet else settling.sheet


def _differing(settling: Settling) -> Message:
    return say("两份录入不同的票号或组别：{numbers}", numbers=in_short(settling.ballots) or say("没有"))


def _not_following(settling: Settling, root: Path, handled: Collection[str]) -> Iterator[Problem]:
    sources = (*settling.entries, settling.sheet)
    if settling.untouched:
        yield warning("T615", settling.file, say("照 {files} 再核定一次，得出的不是这一份", files=sources), ASK)
    elif not any(name in handled for name in sources):
        gone = tuple(name for name in sources if ".." in name or not os.path.lexists(root / name))
        why = say("{files} 不在原处", files=gone) if gone else say("{files} 现在互相对不上", files=sources)
        found = say("不能再核定一次：{why}。这一份是不是照核对单核定的，没有核对", why=why)
        yield warning("T615", settling.file, found, say("照签了字的核对单，逐行对照这一份；向组织方要核定时的文件"))
