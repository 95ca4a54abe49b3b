"""The typed ballots as workbooks (录入表): each typist's own, and the one that both agree on, which is counted."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Sequence
from dataclasses import astuple, replace
from pathlib import Path
from typing import TYPE_CHECKING

from tally.counting.canvass import void_before_counting
from tally.desk.desk import FIRST, SECOND, SETTLED
from tally.desk.entry_log import SUFFIX
from tally.desk.scanned import scanned_ballots
from tally.desk.typed import Form, TypedBallot, rows
from tally.desk.typing_doubts import typing_doubts
from tally.documents.entries.entry_workbook import entry_workbook
from tally.documents.entries.reconciliation import agreed_entry
from tally.domain.election import Contest, Election, InputFile
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse, warning
from tally.double_entry.entry import read_entries
from tally.double_entry.settlement import agreed_ballots
from tally.records.atomic import write_atomically, write_together
from tally.records.journal import sha256
from tally.records.store import ENTRIES
from tally.records.typed_since import BALLOTS, BY_HAND, WRITTEN, written

if TYPE_CHECKING:
    from tally.desk.desk import Desk


def write_ballots(desk: Desk, election: Election) -> list[str]:
    """Write what each typist typed, and `ballots.xlsx` with what both stand for; return the files to count.

    Raises `Problems`: T847 a `ballots.xlsx` that the desk did not write, or nothing to write,
    T848 ballots of a contest that both have begun, which only one has typed, or both otherwise.
    """
    void = void_before_counting(election)
    contests = [contest for contest in election.contests if contest.id not in void]
    if not contests:
        return []
    if scanned := scanned_ballots(desk, election):
        contests = [one for one in contests if any(desk.typed(one, typist).ballots for typist in (FIRST, SECOND))]
        if not any(desk.typed(contest, FIRST).ballots for contest in contests):
            return [str(scanned)]
    if is_foreign(desk.folder):
        raise Problems([_foreign()])
    logs = {path.name: sha256(path) for path in sorted((desk.folder / ENTRIES).glob(f"*{SUFFIX}"))}
    if not any(desk.typed(contest, typist).ballots for contest in contests for typist in (FIRST, SECOND)):
        refuse(_nothing_typed(contests))
    refuse(problem for contest in contests for problem in _too_few_boxes(desk, contest))
    twice = [*filter(desk.is_double, contests)]
    refuse(problem for contest in twice for problem in _unsettled(desk, contest))
    by_both = any(desk.typed(contest, SECOND).ballots for contest in contests)
    for typist in (FIRST, SECOND) if by_both else (FIRST,):
        _write_entry(desk, election, contests, typist)
    if not by_both:
        ballots = _entry_file(desk, FIRST).read_bytes()
    elif any(desk.first_entry(contest).ballots for contest in contests if contest not in twice):
        # What the two have settled holds; but a record has one word for its entry, and that is then `single`.
        ballots = entry_workbook(election, {one.id: rows(standing(desk, one), Form.of(one)) for one in contests})
    else:
        ballots = _agreed(desk, election, contests)
    of_these = {"sha256": hashlib.sha256(ballots).hexdigest(), "typed": typed_now(desk, election)}
    _write(desk, desk.folder / BALLOTS, ballots, logs, **of_these, doubts=[*map(astuple, typing_doubts(desk))])
    return [*map(str, filter(None, (scanned, desk.folder / BALLOTS)))]


def typed_now(desk: Desk, election: Election) -> str:
    """Return the hash of all typed ballots as they stand."""
    stands = [(contest.id, standing(desk, contest)) for contest in election.contests]
    return hashlib.sha256(repr(stands).encode()).hexdigest()


def is_foreign(folder: Path) -> bool:
    """Whether the folder holds ballots that somebody typed elsewhere, or changed since."""
    ballots = folder / BALLOTS
    return ballots.exists() and written(folder).get("sha256") != hashlib.sha256(ballots.read_bytes()).hexdigest()


def pass_over(desk: Desk, election: Election) -> None:
    """Note that people had the foreign workbook counted instead of what is typed so far."""
    if (desk.folder / ENTRIES).is_dir():
        known = written(desk.folder) | {"passed_over": typed_now(desk, election)}
        write_atomically(desk.folder / ENTRIES / WRITTEN, json.dumps(known).encode())


def is_passed_over(desk: Desk, election: Election) -> bool:
    """Whether that choice holds: the workbook is still there, and nothing was typed since."""
    noted = written(desk.folder).get("passed_over")
    return bool(noted) and is_foreign(desk.folder) and noted == typed_now(desk, election)


def _entry_file(desk: Desk, typist: str) -> Path:
    return desk.folder / ENTRIES / f"{typist}.xlsx"


def _write_entry(desk: Desk, election: Election, contests: Sequence[Contest], typist: str) -> None:
    """Write one typist's entry as typed; a workbook that holds the same already keeps its bytes."""
    filled = {}
    for contest in contests:
        entries = desk.typed(contest, typist)
        filled[contest.id] = rows(
            entries.numbered, replace(entries.form or Form.of(contest), positions=contest.writein_boxes)
        )
    path, content = _entry_file(desk, typist), entry_workbook(election, filled)
    known = written(desk.folder).get("sources", {}).get(path.name)
    if known and path.is_file() and (now := sha256(path)) != known:
        write_atomically(path.with_stem(f"{typist}{BY_HAND}{now[:6]}"), path.read_bytes())
    _write(desk, path, content, {path.name: hashlib.sha256(content).hexdigest()})


def _write(desk: Desk, path: Path, content: bytes, sources: dict[str, str], **about: object) -> None:
    """Write a workbook together with what is known `about` it, and the hashes by which later changes show."""
    known = written(desk.folder)
    known |= {**about, "sources": known.get("sources", {}) | sources}
    write_together({desk.folder / ENTRIES / WRITTEN: json.dumps(known).encode(), path: content})


def _agreed(desk: Desk, election: Election, contests: Sequence[Contest]) -> bytes:
    """Return the settled entry: the first typist's ballots, those that differed as they were typed from the paper."""
    _write_entry(desk, election, contests, SETTLED)
    settled = _entry_file(desk, SETTLED)
    entries = read_entries(election, [str(_entry_file(desk, FIRST))], [str(_entry_file(desk, SECOND))])
    shown = f"{ENTRIES}/{settled.name}"
    source = InputFile("settled", shown, hashlib.sha256(settled.read_bytes()).hexdigest())
    problems: list[Problem] = []
    agreed = [
        agreed_ballots(contest, [*map(tuple, rows(standing(desk, contest), Form.of(contest)))], election, problems)
        for contest in contests
    ]
    refuse(problems)
    return agreed_entry(entries, source, [one for one in agreed if one is not None])


def standing(desk: Desk, contest: Contest) -> list[TypedBallot]:
    """Return the ballots of a contest as they stand: as both typed them, else as they were settled."""
    form, first, second = Form.of(contest), desk.first_entry(contest), desk.typed(contest, SECOND)
    settled = desk.typed(contest, SETTLED)
    ballots = {number: ballot.moved(first.form, form) for number, ballot in first.ballots.items()}
    for number in desk.both(contest) & desk.settled(contest):
        if not first.agrees(second, number):  # they may have come to agree since
            ballots[number] = settled.ballots[number].moved(settled.form, form)
    return [ballots[number] for number in sorted(ballots)]


def _foreign() -> Problem:
    found = say("选举目录里已有一份 {file}，不是计票台写的，没有动它", file=BALLOTS)
    return error("T847", BALLOTS, found, say("要用它计票的，按“就用这份文件”；不用的，给它另起一个名称，再按“计票”"))


def _nothing_typed(contests: Sequence[Contest]) -> Iterator[Problem]:
    """Refuse before an empty workbook takes the place where one from elsewhere is to be put (T847)."""
    if any(contest.collected != 0 for contest in contests):
        remedy = say("到“录入”页录入；是在别处录的，把录入表改名为 {file}，放进选举目录，再打开“计票”页", file=BALLOTS)
        yield error("T847", BALLOTS, say("计票台里还没有录入选票"), remedy)


def mend_it_there() -> Problem:
    """Return where a foreign workbook that was refused is put right (T847): no page shows its cells."""
    remedy = say("错在表里的，用表格软件改好、存好、关上，再按一次；也可以用 tally count {file}", file=BALLOTS)
    return warning("T847", BALLOTS, say("这份文件没有动；里面的格在计票台改不了"), remedy)


def _too_few_boxes(desk: Desk, contest: Contest) -> Iterator[Problem]:
    ballots = (one for typist in (FIRST, SECOND, SETTLED) for one in desk.typed(contest, typist).numbered)
    for ballot in [one for one in ballots if len(one.names) > contest.writein_boxes][:1]:
        found = say(
            "第{number}张录了{count}名另选他人，多于设置里的栏数", number=ballot.number, count=len(ballot.names)
        )
        yield error("T844", contest.office, found, say("在“设置”里把另选他人的栏数改回来"))


def copied(contest: Contest) -> Problem:
    """Return that one typist's file is a copy of the other's (T848)."""
    found = say("{office}：两份录入底账里有同一次录的票，一份是另一份的副本，不算双人录入", office=contest.office)
    return error("T848", contest.office, found, say("移走副本；要双人录入的，请另一人照选票再录一遍"))


def _unsettled(desk: Desk, contest: Contest) -> Iterator[Problem]:
    """Yield what one typist has not typed yet or has only copied, and what the two typed otherwise."""
    if desk.typed(contest, FIRST).is_copy_of(desk.typed(contest, SECOND)):
        yield copied(contest)
    for typist, numbers in desk.missing(contest).items():
        if numbers:
            values = {"office": contest.office, "typist": typist, "count": len(numbers), "number": numbers[0]}
            found = say("{office}：录入员{typist}还有{count}张没有录，从第{number}张起", **values)
            yield error("T848", contest.office, found, say("请录入员{typist}接着录完", typist=typist))
    if differing := desk.differing(contest):
        found = say("{office}：两份录入还有{count}张不同", office=contest.office, count=len(differing))
        yield error("T848", contest.office, found, say("到“核对”那一页，照选票把这几张再录一次"))
