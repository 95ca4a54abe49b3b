"""The counts of several counting places added up: the same record as if all their files had been counted in one go."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from typing import Any

from tally.ballots.files.versions import called
from tally.ballots.layouts.tallies.team_names import COUNTED_AGAIN
from tally.ballots.rulings.rulings_file import FILE, left_in_folder, read_rulings
from tally.ballots.rulings.words_of_rulings import left_over
from tally.counting.canvass import Canvass, canvass_counts, preconditions, void_before_counting
from tally.counting.duplicates import cells_named_twice
from tally.counting.pile_checks import contests_without_piles, not_typed_over, wrong_sums
from tally.counting.pile_count import PileCount
from tally.counting.piles import as_pile, refuse_errors
from tally.counting.rulings import is_ruled, not_once
from tally.counting.rulings_astray import on_other_files
from tally.counting.seen_numbers import doubles
from tally.counting.series import NUMERAL, value_of
from tally.counting.shared_numbers import number_twice, what_to_mend, within_heaps
from tally.counting.twice.figures_twice import figures_given_twice
from tally.counting.twice.piles_twice import ballots_given_twice, is_copy, told_apart
from tally.counting.twice.rows_twice import COPY
from tally.domain.election import Contest, Election, InputFile
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, error, place, warning
from tally.domain.ruling import Ruling
from tally.records.contest_record import unplaced_names
from tally.records.places.partial import OF_THE_PLACE, Partial, identity
from tally.records.record import make_record

RULINGS = "rulings"


def merge(election: Election, partials: Sequence[Partial]) -> tuple[Canvass, dict[str, Any]]:
    """Add the places' counts and decide; return the canvass and its record.

    Raises `Problems`: T625 a partial of another election, of other rules or another roster, T626 a place twice, missing
    or unknown, T351 one file at two places, T327 two files of one name, T352 a contest without ballots, T355 a 票号 at
    two places, T392 and T393 a ruling without its one ballot, T629 a ruling that this folder and the places do not
    share, and those of a count.
    """
    ordered = sorted(partials, key=lambda partial: partial.place)
    wanted = identity(election)
    problems = [
        _other_election(partial) for partial in ordered if partial.identity != wanted or not _of(election, partial)
    ]
    problems += _places(election, ordered)
    if problems:
        refuse_errors(problems)
    skip = void_before_counting(election)
    rulings = tuple(dict.fromkeys(ruling for partial in ordered for ruling in partial.rulings))
    problems += _files_twice(ordered)
    here = read_rulings(election)
    problems += [*here.problems, *_other_rulings(here.rulings, rulings)]
    problems += left_over(rulings)
    problems += left_in_folder(election, {election.folder / file.path for one in ordered for file in one.inputs})
    piles: dict[str, list[PileCount]] = {
        contest.id: [pile for partial in ordered for pile in partial.piles.get(contest.id, ())]
        for contest in election.contests
        if contest.id not in skip
    }
    copies = ballots_given_twice(election, piles)
    problems += (*_with_places(copies, ordered), *told_apart(election, piles, copies))
    for contest_id, found in piles.items():
        contest = election.contest(contest_id)
        problems += wrong_sums(contest, found)
        problems += _with_places(figures_given_twice(found), ordered)
        problems += _numbers_twice(election, contest, [pile for pile in found if not is_copy(pile, copies)])
        if rulings:
            problems += _not_once(contest, rulings, found)
            problems += on_other_files(
                rulings, {pile.name: pile.used for pile in found}, max((pile.read for pile in found), default=0)
            )
    problems += contests_without_piles(election, {key for key, found in piles.items() if found} | skip)
    # All piles were compared here; but among them all, what one place saw in its own may look like chance.
    answered = (*OF_THE_PLACE, COPY) if election.distinct or any(one.code == COPY for one in problems) else OF_THE_PLACE
    remarks = [*dict.fromkeys(one for partial in ordered for one in partial.remarks if one.code not in answered)]
    remarks = _of_counted_contests(remarks, ordered, skip)
    said = {(one.code, one.place) for one in remarks}
    problems += (one for one in not_typed_over(election, piles, copies) if (one.code, one.place) not in said)
    known = {str(one.found) for one in election.remarks}
    noted = {str(one.found): one for partial in ordered for one in partial.remarks if one.code in OF_THE_PLACE}
    remarks += (one for found, one in noted.items() if found not in known)
    refuse_errors(_traced_to_files(problems), before=preconditions(election))
    counts = {key: [*map(as_pile, found)] for key, found in piles.items()}
    result = canvass_counts(election, counts, [*election.remarks, *remarks, *problems])
    result = replace(result, remarks=(*result.remarks, *unplaced_names(result)))
    entries = {partial.entry for partial in ordered}
    entry = "double" if entries == {"double"} else "scanned" if "scanned" in entries else "single"
    inputs = [file for file in _inputs(ordered, skip) if entry == "double" or file.role != "second"]
    return result, make_record(result, [*here.inputs, *inputs], entry=entry, rulings=rulings)


def _not_once(contest: Contest, rulings: Sequence[Ruling], piles: Sequence[PileCount]) -> list[Problem]:
    """Say which rulings found no ballot, or fit several: also one of a place that had counted before they were made.
    One whose only ballot is of such a place has not reached it (T629)."""
    applied = {ruling for pile in piles for ruling in pile.used}

    def fitting(pile: PileCount) -> frozenset[Ruling]:
        meant = (one for one in applied if is_ruled(pile.name, contest.id, one))
        return pile.used.union(one for one in meant if pile.numbers.has(one.ballot))

    late = [
        one
        for one in rulings
        if one not in applied
        and any(is_ruled(pile.name, contest.id, one) and pile.numbers.has(one.ballot) for pile in piles)
    ]
    others = [one for one in rulings if one not in late]
    return [*map(_too_late, late), *not_once(contest, others, [(pile.name, fitting(pile)) for pile in piles])]


def _too_late(ruling: Ruling) -> Problem:
    found = say("有这张票的计票点计票时还没有这条裁定，没有计入")
    return error("T629", ruling.place, found, say("把 rulings.toml 交给计票点重新计票，再合并"))


def _of_counted_contests(
    remarks: Sequence[Problem], partials: Sequence[Partial], skip: Container[str]
) -> list[Problem]:
    """Leave out what places said of a contest that turns out to be void: a count in one go never reads its ballots."""
    sheets: dict[bool, set[str]] = {True: set(), False: set()}
    for partial in partials:
        for key, piles in partial.piles.items():
            sheets[key in skip] |= {_sheet_of(pile.name) for pile in piles}
    ruled = {ruling.place for partial in partials for ruling in partial.rulings if ruling.contest in skip}
    unread = sheets[True] - sheets[False]
    return [one for one in remarks if one.place not in ruled and _sheet_of(one.place) not in unread]


def _sheet_of(where: str) -> str:
    return place(*where.split(" › ")[:2])


def _of(election: Election, partial: Partial) -> bool:
    """Whether all piles are of contests of this election, with a figure for each candidate."""
    candidates = {contest.id: len(contest.candidates) for contest in election.contests}
    return all(
        candidates.get(key) == len(pile.count.candidates) for key, piles in partial.piles.items() for pile in piles
    )


def _other_election(partial: Partial) -> Problem:
    return error(
        "T625",
        partial.path,
        say("这份分计票结果不是本次选举的，或者选举办法、规则、候选人、名册与这里的不同"),
        say("核对选举目录；各计票点须用同一份选举目录重新计票。有一个点加了 typed、numbering 的，各点和这里都要照加"),
    )


def places_called_alike(election: Election, partials: Sequence[Partial]) -> Iterator[Problem]:
    """Warn of places that may be one, such as 第3组 and 三组, or 东片 and 东片2 (T322); not of listed ones."""
    names, first = {partial.place for partial in partials}, dict[object, str]()
    for name in () if election.places else sorted(names):
        bare = called(re.sub(COUNTED_AGAIN, "", name) + ".x")
        bare = stem if (stem := bare.rstrip("0123456789-_ ")) in names else bare
        key = re.sub(f"第?({NUMERAL.pattern})小?", lambda found: str(value_of(found[1])), bare)
        if (other := first.setdefault(key, name)) != name:
            found = say("按名称或标题，与 {first} 像是同一摞票；两份都已计入", first=other)
            yield warning(COPY, name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _places(election: Election, partials: Sequence[Partial]) -> list[Problem]:
    times = Counter(partial.place for partial in partials)
    problems = [
        error("T626", name, say("这个计票点的结果给了{times}份", times=number), say("每个计票点只给一份"))
        for name, number in times.items()
        if number > 1
    ]
    expected = set(election.places)
    if expected:
        problems += [
            error("T626", name, say("缺少这个计票点的结果"), say("等它送到，或核对 election.toml 的 places"))
            for name in sorted(expected - set(times))
        ]
        problems += [
            error("T626", name, say("election.toml 的 places 里没有这个计票点"), say("核对计票点名称"))
            for name in sorted(set(times) - expected)
        ]
    return problems


def _files_twice(partials: Sequence[Partial]) -> list[Problem]:
    """Say which files of two places have one name (T327), and which hold ballots that another place named (T351)."""
    problems = []
    known: dict[str, str] = {}
    parts = []
    for partial in partials:
        for file in partial.inputs:
            where = place(partial.place, file.path)
            if file.role != RULINGS and known.setdefault(file.path, file.sha256) != file.sha256:
                found = say("与另一个计票点的文件同名，记录里分不出是哪一个")
                remedy = say("各计票点的文件用不同的名称：改名后在那里重新计票，再合并")
                problems.append(error("T327", where, found, remedy))
            if file.role == "ballots":
                piles = [pile for found in partial.piles.values() for pile in found if _is_of(pile, file)]
                parts.append((where, (file, piles)))
    for at, first in cells_named_twice([part for _, part in parts]).items():
        found = say("内容与 {first} 完全相同", first=parts[first][0])
        problems.append(error("T351", parts[at][0], found, say("同一个文件只在一个计票点计一次")))
    return problems


def _traced_to_files(problems: Sequence[Problem]) -> list[Problem]:
    """Mark what follows from one file at two places: that its ballots, figures and 票号 are there twice."""
    twice = (where for one in problems if one.code == "T351" for where in (one.place, str(one.found.values["first"])))
    files = {where.partition(" › ")[2] for where in twice}
    return [
        replace(one, follows=True) if one.code in (COPY, "T316", "T355") and files & {*one.place.split(" › ")} else one
        for one in problems
    ]


def _is_of(pile: PileCount, file: InputFile) -> bool:
    """Whether a pile comes from a file."""
    return f"{pile.name} › ".startswith(f"{file.path} › ")


def _with_places(copies: Sequence[Problem], partials: Sequence[Partial]) -> list[Problem]:
    """Say of copied piles also at which place they are, where they refuse: a record names no places."""
    places = {file.path: partial.place for partial in partials for file in partial.inputs}
    return [
        replace(problem, place=place(places.get(problem.place.partition(" › ")[0], ""), problem.place))
        if problem.severity is Severity.ERROR
        else problem
        for problem in copies
    ]


def _numbers_twice(election: Election, contest: Contest, piles: Sequence[PileCount]) -> list[Problem]:
    """Say which 票号 stand at two places (T355)."""
    if election.numbering == "per-file":
        return []
    parts = [pile.numbers for pile in piles]
    if not (twice := doubles(parts)):
        return [*within_heaps([(pile.name, pile.numbers) for pile in piles])]
    problems, remedy = list[Problem](), what_to_mend(parts, twice)
    for number in map(str, twice):
        first, *others = [pile.name for pile in piles if pile.numbers.has(number)]
        problems += (number_twice(contest, name, number, first, remedy) for name in others or [first])
    return problems


def _other_rulings(here: Sequence[Ruling], applied: Sequence[Ruling]) -> list[Problem]:
    """Say which rulings of this folder no place has applied, and which of a place's rulings.toml it lacks (T629)."""
    known, wanted = ([ruling.as_json() for ruling in rulings] for rulings in (applied, here))
    late = say("这条裁定在各计票点计票时还没有，没有计入")
    missing = say("计票点用了它的 rulings.toml 里的这条裁定，这里的没有")
    return [
        *(
            error("T629", ruling.place, late, say("把 rulings.toml 交给计票点重新计票，再合并"))
            for ruling in here
            if ruling.as_json() not in known
        ),
        *(
            error("T629", ruling.place, missing, say("把各计票点的裁定都写进选举目录的 rulings.toml，再合并"))
            for ruling in applied
            if ruling.place.startswith(FILE) and ruling.as_json() not in wanted
        ),
    ]


def _inputs(partials: Sequence[Partial], skip: Container[str]) -> list[InputFile]:
    """Return the places' files, with the ballots of the contests that are counted; rulings are those of this folder."""
    return list(
        dict.fromkeys(
            _counted(file, partial, skip) for partial in partials for file in partial.inputs if file.role != RULINGS
        )
    )


def _counted(file: InputFile, partial: Partial, skip: Container[str]) -> InputFile:
    if file.ballots is None:
        return file
    shown = place(file.path, (file.sheet or "").partition("!")[0])
    void = [pile for key, piles in partial.piles.items() if key in skip for pile in piles]
    uncounted = sum(pile.read for pile in void if f"{pile.name} › ".startswith(f"{shown} › "))
    return replace(file, ballots=file.ballots - uncounted)
