"""Teams' sheets beside the one into which they were pasted (合并表), where that alone was named to be counted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tally.counting.piles import Scope, read_piles
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, info
from tally.domain.recorded import Record
from tally.records.beside.recorded_count import RecordedCount, total_of
from tally.sheets.paths import SheetPath


def in_the_merged_sheet(record: Record, election: Election, sheets: Mapping[str, SheetPath]) -> Iterator[Problem]:
    """Say of some sheets, by place, that their ballots were counted (T879, a remark): nothing is amiss in any of them,
    and together they have a contest's very figures. That one's ballots are among those counted may be chance."""
    read = {shown: read_piles(election, [str(sheet)], scope=Scope.ENTRY) for shown, sheet in sheets.items()}
    counted = RecordedCount(record, election).counted
    for kept in record["contests"]:
        own = {
            shown: one for shown, one in read.items() if {key for key in one.piles if one.piles[key]} == {kept["id"]}
        }
        said = (problem for one in own.values() for problem in one.problems if problem.code != "T879")
        piles = (pile for one in own.values() for pile in one.piles[kept["id"]])
        ours, theirs = total_of(kept, counted.piles.get(kept["id"], ())), total_of(kept, piles)
        same = (ours.candidates, ours.write_ins, ours.void) == (theirs.candidates, theirs.write_ins, theirs.void)
        if same and own and all(problem.severity is Severity.INFO for problem in said):
            yield from (info("T879", shown, say("各组的表加起来，与所计的合并表每个数都相同")) for shown in own)
