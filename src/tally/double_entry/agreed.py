"""Whether a count stands on two entries that agree (双人录入): a second entry, or an agreed one left untouched."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import islice

from tally.ballots.files.paths import find_ballot_files
from tally.ballots.heading_words import folded
from tally.ballots.notes.unused import Unused
from tally.ballots.rulings.rulings_file import left_behind
from tally.ballots.which_sheets import AGREEMENT, AGREEMENT_HEADINGS
from tally.counting.kernel import count
from tally.counting.piles import Counted
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import FEW, Problem, Problems, Severity, error, errors_among, place, warning
from tally.double_entry.compare import compare
from tally.double_entry.copied_entry import Converted, copied_files
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import (
    Entry,
    Typed,
    entry_of,
    fingerprint,
    fingerprint_as_listed,
    fingerprint_in_order,
    read_entry,
)
from tally.double_entry.look_up import ruled_by_the_first
from tally.double_entry.reconcile import Matched
from tally.double_entry.settlement import Agreed
from tally.double_entry.team_entry import Team, team_fingerprint
from tally.sheets.table import Table

_SOURCES, _FINGERPRINT = ("甲", "乙", "核对单"), "指纹"
SHOWN_AT_MOST = 200


def second_entry(
    election: Election,
    first: Counted,
    paths: Sequence[str],
    second: Sequence[str],
    skip: frozenset[str],
    certified: Certified,
    converted: Converted,
) -> tuple[tuple[InputFile, ...], tuple[Problem, ...], tuple[Unused, ...]]:
    """Compare a second entry with what of the first, read from `paths`, is no agreed entry already; return its files,
    a problem for each difference, and what else it holds.

    Where any of them is a copy of the first entry, there is no second one, and no file is returned.

    Problems: T357 a difference, T614 a candidate's approvals that differ, T359 (warning) both entries are one and the
    same file, or seem to be, T327 files of one name, between which no later verification could tell; those of
    `read_entry`, `compare` and `left_behind`.
    """
    mixed = [file for file in find_ballot_files(election, [*paths, *second])[1] if file.code == "T327"]
    if mixed:
        return (), tuple(mixed), ()
    try:
        theirs = read_entry(election, second, skip)
        if errors_among(first.problems):
            return (), (), ()  # they are said already; there is nothing to compare with
        mine = entry_of(election, first)
        compared = compare(election, mine if certified.whole else mine.without(certified.files), theirs)
    except Problems as refused:
        return (), refused.problems, ()
    entries = compared.entries
    problems: list[Problem] = []
    for contest in compared.matched:
        single = _entered_once(entries[0].batches.get(contest.contest.id, ()), contest.differences)
        found, remedy = say("这一摞没有第二份录入"), say("把各组的第二份录入都写在 --second 后面，或写它们所在的文件夹")
        problems += (error("T357", name, found, remedy) for name in single)
        others = (one for one in contest.differences if _pile_of(one) not in single)
        problems += map(_difference, islice(others, SHOWN_AT_MOST))
        if contest.differences:
            problems += (replace(one, follows=bool(single)) for one in _approvals(election, contest.contest, entries))
        elif isinstance(contest, Matched):
            problems += ruled_by_the_first(contest, first.rulings.rulings)
    if copies := copied_files(election, *entries, converted):
        return (), (*problems, *copies), ()
    problems += left_behind(election, theirs.sheets, first.rulings.rulings)
    # Marks beside 空白票 are among the differences, where there are any.
    told = ("T338",) if compared.differences else ()
    warned = (one for one in theirs.problems if one.severity is Severity.WARNING and one.code not in told)
    said = [(problem.code, problem.found) for problem in first.problems]
    problems += (one for one in warned if (one.code, one.found) not in said)
    return (
        tuple(replace(file, role="second", ballots=None) for file in entries[1].files),
        tuple(problems),
        theirs.unused,
    )


def _entered_once(piles: Sequence[Batch], differences: Sequence[Found]) -> list[str]:
    """Return the piles that the second entry lacks altogether, unless it has ballots that the first one lacks."""
    lacking = Counter(_pile_of(one) for one in differences if one.kind is Difference.MISSING_IN_B)
    renumbered = any(one.kind is Difference.MISSING_IN_A for one in differences)
    return [] if renumbered else [pile.name for pile in piles if lacking[pile.name] == pile.ballots > FEW]


def _pile_of(found: Found) -> str:
    return found.first.batch.name if isinstance(found.first, Typed) else ""


def _difference(found: Found) -> Problem:
    ballot = found.first or found.second
    where = ballot.place(found.column) if ballot else ""
    return error("T357", where, sentence(found), say("对照选票改正，或用 tally reconcile 逐项核定"))


def sentence(found: Found) -> Message:
    """Say a difference."""
    shown = found.as_json()
    if isinstance(found.first or found.second, Team):
        return _of_teams(found, shown)
    ballot = say("票号{ballot}", ballot=found.paper) if found.ballot else say("这一行")
    if found.kind is Difference.CELL:
        return _of_a_cell(ballot, shown)
    if found.kind is Difference.SWAPPED:
        return say("票号{a}的内容，在乙录入里是票号{b}（{b_cell}）", a=shown["a"], b=shown["b"], b_cell=shown["b_cell"])
    if found.kind is Difference.TWICE:
        which = say("甲录入") if found.first else say("乙录入")
        return say("{ballot}在{which}里像是重复录入", ballot=ballot, which=which)
    which = say("甲录入") if found.kind is Difference.MISSING_IN_A else say("乙录入")
    return say("{which}里没有{ballot}这张票", which=which, ballot=ballot)


def _of_a_cell(whose: Message | str, shown: Mapping[str, str]) -> Message:
    typed = {key: shown[key] for key in ("column", "a", "b", "b_cell")}
    return say("{whose}的“{column}”：甲录入“{a}”，乙录入“{b}”（{b_cell}）", whose=whose, **typed)


def _of_teams(found: Found, shown: Mapping[str, str]) -> Message:
    team = shown["ballot"] or say("计票单")
    if found.kind is Difference.CELL:
        return _of_a_cell(team, shown)
    if found.kind is Difference.TWICE:
        return say("{team}在{which}里有两张计票单", team=team, which=say("甲录入") if found.first else say("乙录入"))
    which = say("甲录入") if found.kind is Difference.MISSING_IN_A else say("乙录入")
    return say("{which}里没有{team}的计票单", which=which, team=team)


def _approvals(election: Election, contest: Contest, entries: tuple[Entry, Entry]) -> list[Problem]:
    """Say whose approvals the two entries put differently."""
    mine, theirs = (_figures(election, contest, entry.piles(contest)) for entry in entries)
    return [
        error(
            "T614",
            place("election.toml", contest.id),
            say("{name}：甲录入赞成{a}票，乙录入{b}票", name=candidate.name, a=a, b=b),
            say("核定以前没有结果"),
        )
        for candidate, a, b in zip(contest.candidates, mine, theirs, strict=True)
        if a != b
    ]


def _figures(election: Election, contest: Contest, batches: Sequence[AnyPile]) -> tuple[int, ...]:
    counts = [count(batch, contest, election.method, election.roster) for batch in batches]
    return tuple(sum(counted.candidates[at].approve for counted in counts) for at in range(len(contest.candidates)))


def certificate(entries: Sequence[Entry], settled: InputFile, agreed: Sequence[Agreed]) -> list[tuple[str, ...]]:
    """Return the rows that an agreed entry carries: what it was made from, and what each sheet held then."""
    rows: list[tuple[str, ...]] = [AGREEMENT_HEADINGS]
    sources = zip(_SOURCES, (*(entry.files for entry in entries), [settled]), strict=True)
    rows += [
        (name, "#".join(filter(None, (file.path, file.sheet))), file.sha256)
        for name, files in sources
        for file in files
    ]
    return rows + [(_FINGERPRINT, name, value) for agreement in agreed for name, value in agreement.fingerprints]


def sources_of(sheet: Table) -> list[dict[str, str]]:
    """Return the hashes, by path, that a `certificate` gives to the first entry, the second, and the settled sheet."""
    rows = range(len(sheet.rows))
    return [{sheet.text(at, 1): sheet.text(at, 2) for at in rows if sheet.text(at, 0) == role} for role in _SOURCES]


@frozen
class Certified:
    """Which files are agreed entries as they were written, and whether every pile is one. T615 (warning): one was
    changed afterwards."""

    files: frozenset[str] = frozenset()
    whole: bool = False
    problems: tuple[Problem, ...] = ()


def certified(election: Election, counted: Counted) -> Certified:
    """Compare every pile with the fingerprint that an agreed entry carries; its ballots are kept for this."""
    known = _fingerprints(counted.sheets)
    if not known:
        return Certified()
    files: dict[str, bool] = {}
    problems = []
    for contest_id, piles in counted.piles.items():
        for pile in piles:
            file = pile.name.partition(" › ")[0]
            kept = None if pile.batch is None else known.get((file, fingerprinted(pile.batch)))
            agreed = pile.batch is not None and _has(pile.batch, election.contest(contest_id), kept)
            files[file] = files.get(file, True) and agreed
            if kept is not None and not agreed:
                found = say("核定以后又改动过，不再算双人录入")
                remedy = say("改动过的，重新核对两份录入")
                if election.method.legend.typed or election.method.foreign_marks == "read":
                    remedy = say("{remedy}；核定以后才写 typed、foreign_marks 的，读法变了，也一样", remedy=remedy)
                problems.append(warning("T615", pile.name, found, remedy))
    whole = bool(files) and all(files.values())
    return Certified(frozenset(file for file, agreed in files.items() if agreed), whole, tuple(problems))


def _has(pile: AnyPile, contest: Contest, kept: str | None) -> bool:
    earlier = (fingerprint_in_order, fingerprint_as_listed)
    return kept == fingerprint_of(pile, contest) or (
        not isinstance(pile, Tallied) and any(kept == one(pile, contest) for one in earlier)
    )


def fingerprinted(pile: AnyPile) -> str:
    """Return under which name a pile's fingerprint is kept."""
    return f"{pile.contest} {folded(pile.team)}" if isinstance(pile, Tallied) else pile.contest


def fingerprint_of(pile: AnyPile, contest: Contest) -> str:
    """Return a pile's fingerprint."""
    return team_fingerprint(pile) if isinstance(pile, Tallied) else fingerprint(pile, contest)


def _fingerprints(sheets: Sequence[Table]) -> Mapping[tuple[str, str], str]:
    return {
        (sheet.file, sheet.text(row, 1)): sheet.text(row, 2)
        for sheet in sheets
        if sheet.sheet.strip() == AGREEMENT
        for row in range(len(sheet.rows))
        if sheet.text(row, 0) == _FINGERPRINT
    }
