"""The ballots of an election that still wait for a ruling: those just named, or those of its last count.

The ballots of a record once more (重读选票): the piles as they were counted, rulings laid on.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.counting.canvass import Canvass, canvass_counts, preconditions, void_before_counting
from tally.counting.doubtful import Waiting, waiting_ballots
from tally.counting.missing import with_collected
from tally.counting.piles import read_piles, refuse_errors
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problems, error, refuse
from tally.domain.ruling import Ruling
from tally.records.as_recorded import as_collected
from tally.records.atomic import SEAL
from tally.records.sealed.later_votes import counted_again_alike
from tally.records.store import FILE, leads_out, read_record
from tally.records.understood import single_ballots
from tally.records.verifying.named_inputs import ballot_files, input_problems, inputs_of, located

UNDECIDED = "T830"  # a box of a scan that waits for a person: here it is listed, not refused


def waiting(
    election: Election, paths: Sequence[str], *, anew: bool = False, elsewhere: frozenset[str] = frozenset()
) -> tuple[Canvass, Mapping[str, Sequence[Waiting]]]:
    """Return the canvass with all rulings given so far, and by contest the ballots that still wait.

    Without `paths` the files are those of the record in `out/`, as they stand now. How many ballots were collected is
    taken from that record unless the election was changed since or the user tells it `anew`. Contests whose ballots are
    `elsewhere` are left out.
    Raises `Problems`: T601 no record either, T606 a file that is nowhere, and whatever a count would refuse.
    """
    path = election.folder / "out" / FILE
    if path.is_file():
        with suppress(Problems):  # a record that is damaged is told where it is needed
            record = read_record(path)
            as_counted = {file["sha256"] for file in record["inputs"]} >= {file.sha256 for file in election.inputs}
            told = {contest.id: contest.collected for contest in election.contests if contest.collected is not None}
            election = with_collected(as_collected(election, record), {} if as_counted and not anew else told)
            election = replace(election, finished=path.with_name(SEAL).is_file() and not paths)
    skip = void_before_counting(election) | elsewhere
    files = list(paths) or (_of_last_count(election) if len(skip) < len(election.contests) else [])
    counted = read_piles(election, files, skip, keep=True)
    problems = [problem for problem in counted.problems if problem.code != UNDECIDED]
    refuse_errors(problems, before=preconditions(election))
    election = replace(election, contests=tuple(one for one in election.contests if one.id not in elsewhere))
    canvass = canvass_counts(election, counted.counts, [*election.remarks, *problems])
    batches = single_ballots(counted.adjudicated(election))
    return canvass, {
        result.contest.id: waiting_ballots(election, result, batches.get(result.contest.id, ()))
        for result in canvass.results
    }


def _of_last_count(election: Election) -> list[str]:
    path = election.folder / "out" / FILE
    if not path.is_file():
        found, remedy = say("还没有计票记录"), say("写上录入表，如：tally doubtful ballots.xlsx；或先运行 tally count")
        raise Problems([error("T601", path.name, found, remedy)])
    record = read_record(path)
    places = {number: located(file, election.folder, path.parent) for number, file in enumerate(record["inputs"])}
    lost = [
        file["path"]
        for number, file in enumerate(record["inputs"])
        if file["role"] == "ballots" and places[number] is None
    ]
    if lost:
        remedy = say("放回原处，或写上录入表：tally doubtful 录入表.xlsx")
        raise Problems([error("T606", name, say("找不到计票时用的这个文件"), remedy) for name in lost])
    outside = {number: file for number, file in places.items() if leads_out(record["inputs"][number]["path"])}
    refuse(input_problems(record, outside, path.parent))
    return inputs_of(record, "ballots", places)


@frozen
class BallotsAgain:
    """The piles of single ballots by contest, rulings laid on, and with them the piles that arrived counted."""

    batches: Mapping[str, Sequence[Batch]]
    piles: Mapping[str, Sequence[AnyPile]]
    rulings: Sequence[Ruling]


def read_again(record: Mapping[str, Any], election: Election, beside: Path) -> BallotsAgain:
    """Read the ballot files that a record names, which must be as they were; raises `Problems` (T606, T607)."""
    harmless = counted_again_alike(record, election.folder)
    inputs = [file for file in record["inputs"] if file["path"] not in harmless]
    paths = ballot_files({**record, "inputs": inputs}, election.folder, beside)
    counted = read_piles(election, paths, void_before_counting(election), keep=True)
    refuse(counted.problems)
    piles = counted.adjudicated(election)
    return BallotsAgain(single_ballots(piles), piles, counted.rulings.rulings)
