"""Warnings about the files that a counted one was made from (核定、转换时的提醒).

`reconcile --apply` and `convert` keep the marks and lose what stood round them: colours, notes, hand counts. Whoever
counts may be somebody else, and sees a clean file.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from tally.ballots.answers.senders import sent_twice
from tally.ballots.ballot_file import BallotFile, read_ballot_file
from tally.ballots.by_hand.which_ballots import other_result
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, warning
from tally.records import journal
from tally.records.beside.unused_ballots import MOST_BALLOTS
from tally.records.vote_chain import OUT
from tally.sheets.paths import SheetPath

# These are of the marks themselves, which were settled since, and of which the count asks again.
_OF_THE_MARKS = frozenset({"T378", "T510", "T681", "T684", "T855", "T874", "T875", "T876", "T880", "T881", "T883"})
_PREFIXED = "T893"  # every ballot kept its 票号, and a ruling that lacks the team is refused
_IN_WORDS = {
    "T219": say("T219（姓名的顺序与选票上的不同，可能照位置录错了人）"),
    "T511": say("T511（原来的文件里的裁定没有带过来，也没有照它计）"),
    "T512": say("T512（同名的另选他人按一个人计）"),
    "T613": say("T613（票号变过，裁定可能落在别的票上；或核定的有疑问）"),
    "T885": say("T885（表上另写着话，没有照它计）"),
}


def said_when_made(election: Election, record: Mapping[str, Any], said: Sequence[Problem]) -> Iterator[Problem]:
    """Repeat what was said when a file of a record was made, unless it is `said` now. The journal has only the codes:
    the words are those of the sources as they were, and where these do not give them the codes are named (T890)."""
    files = {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}
    known = {(problem.code, str(problem.found)) for problem in said}
    with suppress(Problems, OSError, KeyError, AttributeError, TypeError):  # no journal, or not as it was written
        copies = [line for line in journal.read(election.folder / OUT) if line.get("act") == "copied"]
        for path, made in _steps(copies, files):
            codes = {*made["details"].get("warned", ())} - _OF_THE_MARKS - {_PREFIXED}
            again = [one for one in _of_sources(election, made["inputs"]) if one.code in codes] if codes else []
            for problem in again:
                if (key := (problem.code, str(problem.found))) not in known:
                    known.add(key)
                    yield problem
            if rest := tuple(_IN_WORDS.get(code, code) for code in sorted(codes - {one.code for one in again})):
                found = say(
                    "由 {sources} 做出这一份时提醒过 {codes}，在这一份里已经看不出",
                    sources=tuple(made["inputs"]),
                    codes=rest,
                )
                yield warning("T890", path, found, say("还没有查的，再核定或转换一次，看提醒的话；查过的，不用改"))
        converted = [made for path, made in _steps(copies, files) if made["details"]["sha256"] == files.get(path)]
        sources = dict(one for made in converted if len(made["inputs"]) == 1 for one in made["inputs"].items())
        ballots = sum(file.get("ballots", 0) for file in record["inputs"] if file["role"] == "ballots")
        if (
            len({*sources.values()} - {*files.values()}) > 1
            and len(converted) == len(files)
            and ballots <= MOST_BALLOTS
        ):
            yield from (
                one for one in _of_all_sources(election, sources, ballots) if (one.code, str(one.found)) not in known
            )


def _steps(copies: Sequence[journal.Line], files: Mapping[str, str]) -> Iterator[tuple[str, journal.Line]]:
    """Yield each file with the line by which it was last made, and so on for the files that it was made from."""
    wanted = dict(files)
    for line in reversed(copies):
        made = line["details"]
        for path in [path for path, digest in wanted.items() if made["path"] == path or made["sha256"] == digest]:
            yield path, line
            del wanted[path]
            wanted |= line["inputs"]


def _of_sources(election: Election, sources: Mapping[str, str]) -> Iterator[Problem]:
    return (
        one for read in _as_they_were(election, sources) for one in read.problems if one.severity is Severity.WARNING
    )


def _of_all_sources(election: Election, sources: Mapping[str, str], ballots: int) -> Iterator[Problem]:
    """Warn of what files that were converted one by one show only together: a sender in two, the hall's hand count."""
    files = [*_as_they_were(election, sources)]
    piles = [pile for read in files for pile in read.piles]
    if sum(pile.ballots for pile in piles) == ballots:  # else only some of their sheets were converted
        yield from sent_twice(column for read in files for column in read.senders)
        grids = {one.grid.place(): one.grid for read in files for _, one in read.noted}
        yield from (one for one in other_result([*grids.values()], piles, election) if one.code == "T857")


def _as_they_were(election: Election, sources: Mapping[str, str]) -> Iterator[BallotFile]:
    for name, digest in sources.items():
        if (path := election.folder / name).is_file() and journal.sha256(path) == digest:
            yield read_ballot_file(election, SheetPath(path), entry=True)
