"""Warnings after a count (similar names, other versions of a file) that depend on the computer: not recorded."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from tally.counting.canvass import Canvass, Pile
from tally.counting.duplicates import COPY
from tally.counting.equal_figures import is_odd
from tally.counting.missing import seemingly_missing
from tally.counting.seen_numbers import doubles
from tally.counting.strangers import strangers
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.records.superseded import superseded
from tally.records.typed_since import renumbered_rulings


def second_thoughts(canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False) -> list[Problem]:
    """Warn of names near others (T269), of other versions of the files (T873) and, where nobody has said how many
    ballots there are, of those that seem to be missing (T872) or entered twice (T355)."""
    election, files = canvass.election, [*files_counted(record)]
    problems = [*strangers(canvass), *superseded(election, files_counted(record), doubled=record["entry"] == "double")]
    problems += [*_equal_sheets(canvass), *renumbered_rulings(election.folder, record)]
    if parts_named := [(file["path"], file["sheet"]) for file in _entries(record) if file.get("sheet")]:
        from tally.ballots.left_out import left_out

        problems += left_out(election, parts_named)
    if election.previous:
        from tally.records.after_the_count import changed_before
        from tally.records.earlier_ballots import counted_before

        problems += [*counted_before(canvass, record), *changed_before(record, election.folder)]
    if trial or not any(contest.issued or contest.collected for contest in election.contests):
        numbers = [[pile.numbers for pile in result.piles] for result in canvass.results]
        problems += seemingly_missing(election, files, numbers)
        for parts in numbers if trial else ():  # it takes files to be numbered each from 1
            if len(parts) > 1 == sum(part.has("1") for part in parts) and (twice := sorted(map(str, doubles(parts)))):
                found = say("票号{number}在两个文件里都有，都已计入", number=twice[0])
                problems.append(warning("T355", files[0], found, say("核对是否重复录入了同一张票；票号不能重复")))
    return problems


def _equal_sheets(canvass: Canvass) -> Iterator[Problem]:
    """Ask about tally sheets with the same figures that are too small for the count itself to speak of them (T322)."""
    if canvass.election.distinct or any(problem.code == COPY for problem in canvass.remarks):
        return
    for result in canvass.results:
        known: dict[object, Pile] = {}
        for pile in result.piles:
            first = known.setdefault(pile.count.candidates, pile)
            if first is not pile and not (first.seen and pile.seen) and is_odd(pile.count, len(result.piles)):
                found = say("每个数都与 {first} 的相同；票少，也可能是巧合", first=first.name)
                yield warning(COPY, pile.name, found, say("对照两个组的纸质计票单；没有错的不用改"))


def files_counted(record: Mapping[str, Any]) -> dict[str, str]:
    """Return the files of both entries, each with its hash."""
    return {file["path"]: file["sha256"] for file in _entries(record)}


def _entries(record: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [file for file in record["inputs"] if file["role"] in ("ballots", "second")]
