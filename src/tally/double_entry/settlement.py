"""The entry that stands when people have settled every difference (核定后的录入)."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import field, replace

import numpy as np

from tally.ballots.ballot_columns import (
    NUMBER_HEADING,
    REMARK_HEADING,
)
from tally.ballots.heading_words import WRITE_IN, folded
from tally.ballots.layouts.layout import Setting
from tally.ballots.layouts.tallies.tally_sheet import tally_sheet
from tally.ballots.matrix import read_matrix
from tally.ballots.remarks import says_blank
from tally.ballots.rulings.rulings_file import read_rulings
from tally.counting.positions import of_ballots, of_figures
from tally.domain.ballot import Batch
from tally.domain.count import Tallied
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import WORDS, Mark, read_mark
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.domain.problem import Problem, errors_among, place, refuse, warning
from tally.domain.ruling import Ruling
from tally.double_entry.carried_rulings import new_numbers
from tally.double_entry.compare import Comparison
from tally.double_entry.entry import Typed, columns_of, fingerprint, heading, meaning, positions_among
from tally.double_entry.look_up import ruled_by_the_first
from tally.double_entry.neither_entry import circled, elects_as_neither, like_neither, ticked_off
from tally.double_entry.one_numbering import are_one_set, from_one, one_set
from tally.double_entry.one_sided import all_for_one, unlikely_settled
from tally.double_entry.reconcile import Matched
from tally.double_entry.settlement_sheet import (
    SHEET,
    settlements,
)
from tally.double_entry.standing import numbered, numbers_changed, ruled_before_settling, standing
from tally.double_entry.team_entry import TEAM, MatchedTeams, team_fingerprint, team_rows
from tally.sheets.grid import grid_of_rows
from tally.sheets.table import Table, addressed

_OF_LOOKS = ("T80", "T348", "T877", "T882")


@frozen
class Agreed:
    """A contest's agreed entry: its rows (ballots below their headings, or tally sheets), and under which names the
    fingerprints of its piles are kept. `anew` are the rows it was made of, where these have got other numbers;
    `carried` then has the new 票号 of rulings, by their place."""

    contest: Contest
    rows: tuple[tuple[str, ...], ...]
    fingerprints: tuple[tuple[str, str], ...]
    anew: tuple[Typed, ...] = ()
    carried: Mapping[str, str] = field(default_factory=dict)
    batch: Batch | None = None  # its ballots, as they are read


def settle(election: Election, compared: Comparison, table: Table) -> tuple[tuple[Agreed, ...], tuple[Problem, ...]]:
    """Return the agreed entry of every contest.

    Raises `Problems`: those of `settlements`; those of `read_matrix` or `tally_sheet` when the outcome does not stand.
    """
    settled, problems = settlements(election, compared, table)
    agreed = [
        _agreed_teams(matched, settled, election, problems)
        if isinstance(matched, MatchedTeams)
        else _agreed(matched, settled, election, problems)
        for matched in compared.matched
    ]
    refuse(problems)
    ruled = read_rulings(election, compared.entries[0].sheets)
    # Only the texts of these sheets go into the agreed entry: what was struck out or hidden would count there unseen.
    problems += refuse(one for one in ruled.problems if one.code.startswith(_OF_LOOKS))
    for one in filter(None, agreed):
        problems += elects_as_neither(one.contest, one.batch, compared.entries, election) if one.batch else ()
    for pile in (pile for pile in compared.matched if isinstance(pile, Matched)):
        problems += (*numbers_changed(pile, settled, ruled.rulings), *ruled_by_the_first(pile, ruled.rulings))
        problems += ruled_before_settling(pile, settled, ruled.rulings)
        ticked = [*ticked_off(pile.contest, pile.differences, settled, compared.entries, election)]
        ticked += circled(pile.contest, pile.differences, settled, election.method)
        problems += ticked or like_neither(pile.contest, pile.differences, settled, election.method)
    for either, made in zip(compared.matched, agreed, strict=True):
        problems += all_for_one(either.contest, either.differences, settled, compared.entries, election)
        told = any(said.code in ("T613", "T883") and said.place == either.contest.office for said in problems)
        if made and made.batch and not told:
            problems += unlikely_settled(either.contest, either.differences, settled, made.batch, election)
    own = {table.file for table in compared.entries[0].sheets}
    return tuple(_carried(one, ruled.rulings, own, problems) for one in agreed if one is not None), tuple(problems)


def _carried(agreed: Agreed, rulings: Sequence[Ruling], own: Container[str], problems: list[Problem]) -> Agreed:
    """Give new numbers to the rulings that stand in the entry's `own` files; of others, say theirs (T613)."""
    carried = {}
    numbers = {ballot: row[0] for ballot, row in zip(agreed.anew, agreed.rows[1:], strict=False)}
    for ruling, new in new_numbers(numbers, [one for one in rulings if numbers and one.contest == agreed.contest.id]):
        if new and ruling.place.partition(" › ")[0] in own:
            carried[ruling.place] = new
        elif new != ruling.ballot:
            found = say(
                "甲录入的票号{old}，核定后是票号{new}；这条裁定的票号没有改", old=ruling.ballot, new=new or "？"
            )
            problems.append(warning("T613", ruling.place, found, say("对照选票，核对裁定的是哪一张")))
    return replace(agreed, carried=carried)


def _agreed(matched: Matched, settled: Mapping[int, str], election: Election, problems: list[Problem]) -> Agreed | None:
    contest = matched.contest
    typed = next((ballot.columns for ballot in matched.typed), ())
    positions = max(positions_among(typed), contest.writein_boxes)
    orders = (of_ballots(batch, contest) for batch in {id(one.batch): one.batch for one in matched.typed}.values())
    people = [who.key for who in _as_typed(contest, orders)]
    columns = (NUMBER_HEADING, *people, *columns_of(contest, positions, typed)[len(people) :], REMARK_HEADING)
    stand, anew = numbered(matched, settled), tuple[Typed, ...]()
    of_the_second = {(found.column, found.b) for found in matched.differences if found.column in people}
    rows = [
        _no_longer_blank(
            tuple(overrides.get(column, _text(ballot, column, election)) for column in columns), columns, contest
        )
        for ballot, settled_on in stand
        for overrides in [_in_one_hand(ballot, settled_on, of_the_second, election)]
    ]
    if not are_one_set([row[0] for row in rows]):
        anew = tuple(replace(ballot, number=own.get(NUMBER_HEADING, ballot.number)) for ballot, own in stand)
        numbers, said = one_set(matched, anew)
        rows = _under(numbers, rows)
        problems.append(said)
    agreed = agreed_ballots(contest, (tuple(heading(column, contest) for column in columns), *rows), election, problems)
    return agreed and replace(agreed, anew=anew)


def _in_one_hand(
    ballot: Typed, overrides: Mapping[str, str], theirs: Container[tuple[str, str]], election: Election
) -> dict[str, str]:
    """Return settled cells with the other typist's signs as this one writes them: a 0 among ○ is asked about."""
    found, method = dict(overrides), election.method
    for column, text in (cell for cell in overrides.items() if cell in theirs):
        if (mark := read_mark(text, method.legend, method.foreign_marks)) in (Mark.APPROVE, Mark.OPPOSE):
            for who, at in np.argwhere(ballot.batch.marks == mark)[:1].tolist():
                found[column] = _text(replace(ballot, at=at), ballot.columns[who], election)
    return found


def numbered_through(agreed: Agreed, election: Election) -> Agreed:
    """Return an agreed entry as earlier versions wrote it: all its piles with the 票号 from 1."""
    head, *rows = agreed.rows
    return agreed_ballots(agreed.contest, (head, *_under(from_one(rows), rows)), election, []) or agreed


def _under(numbers: Sequence[str], rows: Sequence[tuple[str, ...]]) -> list[tuple[str, ...]]:
    return [(number, *row[1:]) for number, row in zip(numbers, rows, strict=True)]


def _as_typed(contest: Contest, orders: Iterable[tuple[int, ...]]) -> tuple[Candidate, ...]:
    """Return the candidates in the order that all sheets had: two typists who go by position agree on a wrong one."""
    found = {tuple(sorted(range(len(order)), key=order.__getitem__)) for order in orders}
    return tuple(contest.candidates[at] for at in found.pop()) if len(found) == 1 and all(found) else contest.candidates


def agreed_ballots(
    contest: Contest, table: Sequence[tuple[str, ...]], election: Election, problems: list[Problem]
) -> Agreed | None:
    """Return the ballots that both entries stand for now, headings first, with their fingerprint; None, and why among
    the `problems`, when they cannot be read."""
    read = read_matrix(grid_of_rows(contest.office, SHEET, table), contest, election.method, contest.office)
    problems += (_by_its_ballot(problem, contest, table) for problem in read.problems)
    if read.batch is None:
        return None
    return Agreed(contest, tuple(table), ((contest.id, fingerprint(read.batch, contest)),), batch=read.batch)


def _by_its_ballot(problem: Problem, contest: Contest, table: Sequence[tuple[str, ...]]) -> Problem:
    """Name a cell by 票号 and heading: its address is one in a table that nobody has yet."""
    row, column = addressed(problem.place) or (0, None)
    if not row:
        return problem
    headed = () if column is None else table[0][column : column + 1]
    return replace(problem, place=place(contest.office, f"{NUMBER_HEADING}{table[row][0]}", *headed))


def _no_longer_blank(row: tuple[str, ...], columns: Sequence[str], contest: Contest) -> tuple[str, ...]:
    """Return a ballot's row without 空白票, which an entry said of it, where a mark was settled on."""
    marks = row[1 : 1 + len(contest.candidates)]
    names = [text for column, text in zip(columns, row, strict=True) if column.startswith(WRITE_IN)]
    typed = any(text and WORDS.get(text) is not Mark.ABSTAIN for text in marks) or any(names)
    return (*row[:-1], "") if typed and says_blank(row[-1]) else row


def _agreed_teams(
    matched: MatchedTeams, settled: Mapping[int, str], election: Election, problems: list[Problem]
) -> Agreed | None:
    contest = matched.contest
    orders = (of_figures(team.pile, contest) for pair in matched.pairs for team in pair if team)
    listed = replace(contest, candidates=_as_typed(contest, orders))
    rows: list[tuple[str, ...]] = []
    for number, (team, overrides) in enumerate(standing(matched.pairs, matched.differences, settled), start=1):
        figures = dict(team.figures) | {column: int(text or 0) for column, text in overrides.items() if column != TEAM}
        rows += [*team_rows(listed, overrides.get(TEAM, team.number) or str(number), figures), ()]
    setting = Setting(election.method, name=contest.office)
    found: list[Problem] = []
    piles: list[Tallied] = []
    for part in tally_sheet(grid_of_rows(contest.office, SHEET, rows), [contest], setting):
        piles += part.tallied
        found += errors_among(part.problems)
    problems += found
    prints = tuple((f"{contest.id} {folded(pile.team)}", team_fingerprint(pile)) for pile in piles)
    return None if found else Agreed(contest, tuple(rows), prints)


def _text(ballot: Typed, column: str, election: Election) -> str:
    if column == NUMBER_HEADING:
        return ballot.number
    text, method = ballot.text(column), election.method
    if column in ballot.columns[: len(ballot.batch.marks)]:
        mark = Mark(int(ballot.batch.marks[ballot.columns.index(column), ballot.at]))
        return text if read_mark(text, method.legend, method.foreign_marks) == mark else meaning(column, mark)
    return text
