"""What people are asked after a count and stands in no record: it depends on what else is on this computer."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.versions import other_versions
from tally.counting.canvass import Canvass
from tally.counting.equal_figures import rarity
from tally.counting.exchanged import ONCE_IN
from tally.counting.missing import seemingly_missing
from tally.counting.seen_numbers import doubles
from tally.counting.strangers import strangers
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records import journal


def second_thoughts(canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False) -> list[Problem]:
    """Warn of names near others (T269), of other versions of the files (T873) and, where nobody has said how many
    ballots there are, of those that seem to be missing (T872) or entered twice (T355)."""
    election, files = canvass.election, files_counted(record)
    problems = [*strangers(canvass), *other_versions(election, files), *_unsettled(election.folder, record)]
    problems += _counted_before(canvass)
    if trial or not any(contest.issued or contest.collected for contest in election.contests):
        numbers = [[pile.numbers for pile in result.piles] for result in canvass.results]
        problems += seemingly_missing(election, files, numbers)
        for parts in numbers if trial else ():  # it takes files to be numbered each from 1
            if len(parts) > 1 == sum(part.has("1") for part in parts) and (twice := sorted(map(str, doubles(parts)))):
                found = say("票号{number}在两个文件里都有，都已计入", number=twice[0])
                problems.append(warning("T355", files[0], found, say("核对是否重复录入了同一张票；票号不能重复")))
    return problems


def _counted_before(canvass: Canvass) -> Iterator[Problem]:
    """Warn where everybody has the approvals of the vote before (T877), as about one in thirty honest votes at most
    would have by chance: tiny and unanimous ones are often equal."""
    previous = canvass.election.previous
    for result in canvass.results:
        if previous and result.count and (earlier := previous.contests.get(result.contest.id)):
            before = {who.key: who.approve for who in earlier.standing}
            now = [who.approve for who in result.count.candidates]
            same = now == [before.get(earlier.key_of(who)) for who in result.contest.candidates]
            if same and rarity(now, result.count.valid) > ONCE_IN:
                found = say("{office}每个人的赞成票数都与上一次投票相同", office=result.contest.office)
                remedy = say("核对是不是拿了上一次的录入表：是的，换成这一次的再计票")
                yield warning("T877", result.piles[0].name if result.piles else previous.record, found, remedy)


def _unsettled(folder: Path, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn where an entry is counted alone just as it was when it last differed from the other one."""
    differences: dict[str, object] = {}
    with suppress(Problems, KeyError, AttributeError):  # the journal is not there, or not as it was written
        for line in journal.read(folder / "out") if record["entry"] != "double" else ():
            if line["details"].get("what") == "entries":
                differences |= dict.fromkeys(line["inputs"].values(), line["details"]["differences"])
    for file in record["inputs"]:
        if differences.get(file["sha256"]):
            found = say("这一份核对时与另一份录入不同，此后没有改过")
            yield warning("T873", file["path"], found, say("核定过的，改用核定后的录入表计票"))


def files_counted(record: Mapping[str, Any]) -> list[str]:
    """Return the files of both entries."""
    return [file["path"] for file in record["inputs"] if file["role"] in ("ballots", "second")]
