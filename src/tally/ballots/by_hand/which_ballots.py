"""Which ballots a hand count (唱票) is held against: all, a team's, a stretch of 票号; or none, being a further box."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import reduce
from itertools import chain, islice, product
from operator import eq

import numpy as np

from tally.ballots.by_hand.anywhere import by_numbers_alone, by_their_rows, of_those_written_in
from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.figures import Noted, teams_together
from tally.ballots.by_hand.labels import may_be_votes, title_of
from tally.ballots.by_hand.respelt import respelt
from tally.ballots.by_hand.results import (
    Team,
    against_a_team,
    against_the_whole,
    all_approvals,
    approvals,
    by_contest,
    is_of_an_earlier_vote,
    is_read,
    teams_among,
)
from tally.ballots.by_hand.signed_in import A_COLUMN, SIGNS_IN
from tally.ballots.heading_words import COVER
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.notes.write_in_labels import keys_written
from tally.ballots.other_team import not_added, teams_named
from tally.ballots.unfollowed.routine_words import HELP
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.legend import fold
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_ADDED = regex(r"^[-+\d正止下丅丁一]*$|[票加减补计]|调整|赞成|同意")
_STRETCH = regex(r"(?<![-\d.年月])(票号:?)?(\d{1,4})号?[-—–~至到]+第?(\d{1,4})(?(1)|[号张])")
_TEAMS, _SLIP, _TELLING = 8, 2, 4  # at most so many teams, votes off; at least so many candidates
_STATES = regex(
    rf"(?m)(?<!整票)(?<!部分)([应实]到|实[发收]|发[出放]|[收领]回|[有无]效|废票)|签到|^({A_COLUMN}|(是否)?到$)"
)
_MOST_WORDS = 5_000  # distinct texts of a sheet that people look through themselves


def other_result(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn where what sheets note for each candidate is not what the ballots give (T857), or would elect others if it
    were added to them (T879)."""
    yield from [*_where_noted(grids, piles, election)] or islice(_anywhere(grids, piles, election), 1)


def _anywhere(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    for grid, contest in product(grids, election.contests):
        own = [pile for pile in piles if pile.contest == contest.id]
        if own and sum(pile.ballots for pile in own) >= election.ballots_due(contest):
            yield from () if is_read(grid, piles) else by_numbers_alone(grid, own, contest, election)
            yield from () if is_read(grid, piles) else by_their_rows(grid, own, contest, election)
            yield from of_those_written_in(grid, own, election, _elsewhere(piles, contest, election))
        if own and grid.sheet != COVER and not is_read(grid, piles) and not is_of_an_earlier_vote(grid, own, election):
            from tally.ballots.by_hand.corrected import not_corrected
            from tally.ballots.by_hand.written_in import written_in_by_hand

            yield from (*written_in_by_hand(grid, own, contest, election), *not_corrected(grid, own, contest))


def _elsewhere(piles: Sequence[AnyPile], contest: Contest, election: Election) -> set[str]:
    """Return who has votes in another contest too: a figure behind such a name may be of either."""
    printed = {who.key for other in election.contests if other.id != contest.id for who in other.candidates}
    return printed.union(*(keys_written(pile) for pile in piles if pile.contest != contest.id))


def _where_noted(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    for contest, noted, own, whole in by_contest(grids, piles, election):
        yield from _only_by_hand(noted, piles, election)
        if whole:
            by_hand = [one for one in noted if not _is_a_counted_sheet(one, own)]
            found = [*islice(against_the_whole([*noted, *teams_together(by_hand)], own, contest, election), 1)]
            if not found and (unread := [one for one in noted if not is_read(one.grid, piles)]):
                found += islice(
                    chain(_of_named_teams(unread, own, contest), _not_added(unread, own, contest, election)), 1
                )
            yield from found or islice(_in_their_own_sheets(noted, own, contest), 1)
        else:
            yield from (problem for pile in own for problem in against_a_team(noted, pile, contest, len(own)))


def _is_a_counted_sheet(noted: Noted, piles: Sequence[AnyPile]) -> bool:
    """Whether figures are the very votes of a tally sheet that is counted: they check nothing."""
    sheets = (pile for pile in piles if isinstance(pile, Tallied) and is_read(noted.grid, [pile]))
    return any(noted.figures == [who.approve for who in pile.count.candidates] for pile in sheets)


def _only_by_hand(noted: Sequence[Noted], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn of somebody who has votes in a hand count, and none in the ballots typed (T887)."""
    counts = (one for one in noted if one.figures and may_be_votes(one.grid, one.heading))
    for grid in {one.grid.place(): one.grid for one in counts if not is_read(one.grid, piles)}.values():
        said = {one.place for one in stray_names(grid, piles, election.contests)}
        names = stray_names(reduce(respelt, election.contests, grid), piles, election.contests, figures=True)
        before = election.previous.contests.values() if election.previous else ()
        stood = {who.name for contest in before for who in contest.standing}
        yield from islice((one for one in names if one.place not in said and one.found.values["name"] not in stood), 1)


def may_state(grid: Grid) -> bool:
    """Whether a sheet has any of the words with which the figures of a count are stated. Those on the program's own
    cover are read by `against_cover`."""
    words = "\n".join(map(grid.texts.__getitem__, grid.texts.words)) if len(grid.texts.words) <= _MOST_WORDS else ""
    called = re.search(SIGNS_IN, title_of(grid)) and "姓名" in words
    return HELP[0] not in words and bool(called or _STATES.search(words.replace(" ", "")))


def other_statements(
    grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election, told: Sequence[Problem] = ()
) -> Iterator[Problem]:
    """Warn of the figures stated in sheets of which none was `told` to be otherwise yet (T857)."""
    places = [f"{one.place} › " for one in told if one.code in ("T857", "T878")]
    for grid in grids if piles else ():
        if may_state(grid) and not any(place.startswith(f"{grid.place()} › ") for place in places):
            from tally.ballots.by_hand.stated_figures import against_stated

            yield from against_stated(grid, piles, election)


def _in_their_own_sheets(noted: Sequence[Noted], piles: Sequence[AnyPile], contest: Contest) -> Iterator[Problem]:
    """Warn where a team that has a sheet to itself noted other votes there than it typed, whatever the others did."""
    for grid in {one.grid.place(): one.grid for one in noted}.values() if len(piles) > 1 else ():
        if len(here := [pile for pile in piles if is_read(grid, [pile])]) == 1:
            yield from against_a_team([one for one in noted if one.grid is grid], here[0], contest, 1)


def _of_named_teams(noted: Sequence[Noted], piles: Sequence[AnyPile], contest: Contest) -> Iterator[Problem]:
    """Warn where the votes noted for a team, or for a stretch of 票号, are not those of its ballots (T857)."""
    named = [(teams, one) for one in noted if len(teams := _teams_of(one)) == 1]
    known = teams_among(piles) if named else {}
    for team, pile in known.items():
        yield from against_a_team([one for teams, one in named if team in teams], pile, contest, 1)
    for one in (one for one in noted if len(one.figures) >= _TELLING and piles[1:] and not named):
        agree = [sum(map(eq, one.figures, approvals(pile, contest)[0])) for pile in piles]
        if 3 * max(agree) > 2 * len(one.figures) and may_be_votes(one.grid, one.heading):  # its figures say whose it is
            yield from against_a_team([one], piles[agree.index(max(agree))], contest, 1)
    if len(piles) == 1 and isinstance(batch := piles[0], Batch) and not known:
        for one in (one for one in noted if one.figures and may_be_votes(one.grid, one.heading)):
            if part := _numbered(one, batch) or _share(one, batch, contest):
                alike = [other for other in noted if other.grid is one.grid]
                yield from against_a_team(alike, part, contest, 1)


def _numbered(noted: Noted, batch: Batch) -> Batch | None:
    """Return the ballots of the one stretch that a heading or a sheet's title names, if each is there once."""
    said = _STRETCH.findall(fold(noted.grid.text(*noted.cell))) or _STRETCH.findall(fold(title_of(noted.grid)))
    if len(stretches := {(int(first), int(last)) for _, first, last in said}) != 1:
        return None
    first, last = stretches.pop()
    numbers = batch.numbers or [str(at + 1) for at in range(batch.ballots)]
    own = [at for at, number in enumerate(numbers) if number.isdecimal() and first <= int(number) <= last]
    return batch.taken(np.array(own)) if 0 < len(own) == last - first + 1 else None


def _share(noted: Noted, batch: Batch, contest: Contest) -> Batch | None:
    """Return a team's ballots where nothing says which they are: its place among equal shares of the rows.

    That is a guess, so it is made only where the votes are the same but for a slip or for two people's exchanged, and
    no stretch from about the team's first row gives them exactly: teams are not always of one size.
    """
    if len(teams := _teams_of(noted)) != 1 or len(contest.candidates) < _TELLING:
        return None

    def rows(start: int, end: int) -> Batch:
        return batch.taken(np.arange(max(start, 0), min(end, batch.ballots)))

    def off(part: Batch) -> int:
        least, most = approvals(part, contest)
        return sum(max(low - got, got - high, 0) for got, low, high in zip(noted.figures, least, most, strict=True))

    team, near = teams.pop()[0], range(-_SLIP, _SLIP + 1)
    for shares in range(max(team, 2), _TEAMS + 1):
        start, end = (batch.ballots * at // shares for at in (team - 1, team))
        if end - start > 2 * _SLIP and off(share := rows(start, end)) <= _SLIP:
            return share if all(off(rows(start + one, end + two)) for one in near for two in near) else None
        about = (rows(start + one, end + two) for one, two in product((0, 1), repeat=2) if end - start > 2 * _SLIP)
        if found := next((one for one in about if _are_exchanged(noted.figures, approvals(one, contest)[0])), None):
            return found
    return None


def _are_exchanged(noted: Sequence[int], typed: Sequence[int]) -> bool:
    """Whether two people have each other's votes, which are more than slips apart, and all others their own.

    >>> [_are_exchanged((30, 29, 24, 17), typed) for typed in ((30, 29, 17, 24), (29, 30, 24, 17), (30, 29, 18, 23))]
    [True, False, False]
    """
    apart = [pair for pair in zip(noted, typed, strict=True) if pair[0] != pair[1]]
    return len(apart) == 2 and apart[0] == apart[1][::-1] and abs(apart[0][0] - apart[0][1]) > _SLIP


def _teams_of(noted: Noted) -> set[Team]:
    grid = noted.grid
    return teams_named(noted.heading) or teams_named("|".join([title_of(grid), *grid.words_within(grid.rows)]))


def _not_added(
    noted: Sequence[Noted], piles: Sequence[AnyPile], contest: Contest, election: Election
) -> Iterator[Problem]:
    """Warn of a few votes that decide if they are of further ballots. Beside greater figures they are a part of
    those, and a team's are among the ballots typed."""
    votes, ballots = all_approvals(piles, contest)[0], sum(pile.ballots for pile in piles)
    counts = [one for one in noted if one.votes and may_be_votes(one.grid, one.heading)]
    great = {one.grid.place() for one in counts if 4 * max(one.votes.values()) > ballots}
    # Small numbers stand beside names for many ends, so here the heading must not be just any.
    few = [one for one in counts if one.grid.place() not in great and _ADDED.search(one.heading)]
    few = [one for one in few if sorted(one.votes.values()) != [*range(1, len(votes) + 1)]]  # places on a list
    for one in few if 4 * sum(max(one.votes.values()) for one in few) <= 3 * ballots else ():
        added = [got + one.votes.get(at, 0) for at, got in enumerate(votes)]
        if CutOff.of(election, contest, piles).concerned(added, votes) and not _teams_of(one):
            yield not_added(one.place)
