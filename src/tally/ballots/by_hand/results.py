"""What people have counted by hand and noted in a ballot file (手工数的结果), where its ballots give something else.

Such figures may be of all teams together, so a pile that is not the whole count is compared only with figures that
are plainly its own.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from operator import eq

import numpy as np

from tally.ballots.by_hand.carried import is_brought_forward, is_carried
from tally.ballots.by_hand.contradictions import Bounds, against_some, against_the_ballots, are_rates, filled_up
from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.figures import Noted, noted_for_each, teams_together
from tally.ballots.by_hand.labels import WITHHELD, may_be_votes, title_of
from tally.ballots.by_hand.more_votes import beyond_the_ballots
from tally.ballots.by_hand.outcome import other_outcome
from tally.ballots.hand_spellings import ELECTED, UNSAID
from tally.ballots.other_team import are_other_teams, teams_named
from tally.ballots.remarks import Flags, Pile
from tally.ballots.team_column import by_team
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid

REMEDY = say("对照选票，看是手工数错了，还是录错了；已经裁定的，不用改")
NOT_ADDED = say("这些数没有加进得票：是另一摞票的，移到另一个文件，一起计票；是这些票的合计的，对照选票查找漏录的票")
Team = tuple[int, str]


def of_more_ballots(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[tuple[str, Noted]]:
    """Yield by contest what one team's file notes of the whole hall: who is elected, more votes than it has itself.

    Beside its ballots only what these do not give. So too who is elected by a file of all ballots, where only the
    rulings will tell whether that is right.
    """
    for contest, noted, own, whole in by_contest(grids, piles, election):
        least, most = all_approvals(own, contest)
        for one in (one for one in noted if whole and least != most and ELECTED in one.texts):
            if not any(against_the_whole([one], own, contest, election)):
                yield contest.id, one
        for one in (one for one in noted if not whole and not one.figures and is_read(one.grid, own)):
            if against_some(one.heading, one.texts, (least, most), [who.name for who in contest.candidates]):
                yield contest.id, one
    unread = [grid for grid in grids if not is_read(grid, piles)]
    for contest, noted, own, whole in by_contest(unread, piles, election):
        most, ballots = all_approvals(own, contest)[1], sum(pile.ballots for pile in own)
        for one in () if whole else (*noted, *teams_together(noted)):
            votes = one.votes if may_be_votes(one.grid, one.heading) else {}
            more = 10 * sum(votes.values()) > 11 * sum(most[at] for at in votes)
            if more or any(got > ballots for got in votes.values()) or (one.cell == (0, 0) and ELECTED in one.texts):
                yield contest.id, one


def is_read(grid: Grid, piles: Sequence[AnyPile]) -> bool:
    """Whether some of the piles stand in a sheet."""
    where = grid.place()
    wholes, within = (grid.file, where), f"{where} › "  # asked for every sheet and every pile
    return any(pile.name in wholes or pile.name.startswith(within) for pile in piles)


def of_a_third_team(noted: Noted, pile: AnyPile) -> bool:
    """Whether figures are called one team's, by their heading or their sheet, and a pile is called another's."""
    return are_other_teams(noted.heading if teams_named(noted.heading) else noted.grid.sheet, pile.name)


def teams_among(piles: Sequence[AnyPile]) -> dict[Team, AnyPile]:
    """Return the ballots of each team that has one pile: by the column 组别, else by the name of the pile."""
    found: dict[Team, list[AnyPile]] = defaultdict(list)
    for pile in piles:
        parts = by_team(pile) if isinstance(pile, Batch) else {pile.team: pile} if pile.team else {}
        for name, part in (parts or {pile.name: pile}).items():
            if len(teams := teams_named(name)) == 1:
                found[teams.pop()].append(part)
    return {team: parts[0] for team, parts in found.items() if len(parts) == 1}


def by_contest(
    grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election
) -> Iterator[tuple[Contest, list[Noted], list[AnyPile], bool]]:
    """Yield each contest for which something is noted, with that, its piles, and whether these are all its ballots."""
    for contest in election.contests:
        own = [pile for pile in piles if pile.contest == contest.id]
        sheets = [grid for grid in grids if not is_of_an_earlier_vote(grid, own, election)] if own else []
        found = (_in_order(one, own, contest) for grid in sheets for one in noted_for_each(grid, contest))
        if noted := [one for one in found if not _are_the_votes_before(one, contest, election)]:
            yield contest, noted, own, sum(pile.ballots for pile in own) >= election.ballots_due(contest)


def is_of_an_earlier_vote(grid: Grid, piles: Sequence[AnyPile], election: Election) -> bool:
    """Whether a sheet is called that of a preliminary vote, a sounding, or another election."""
    titled = "预选" in grid.text(0, 0) and election.stage is Stage.FORMAL and "正式选举" not in grid.text(0, 0)
    return (
        "预选" in grid.sheet
        or bool(re.search("[县区市]党代表", grid.sheet) and not any("代表" in one.office for one in election.contests))
        or bool(re.search("酝酿|征求意见|主席团表决", title_of(grid)))
        or (titled and not is_read(grid, piles))
    )


def _are_the_votes_before(noted: Noted, contest: Contest, election: Election) -> bool:
    if not (earlier := election.previous and election.previous.contests.get(contest.id)):
        return False
    votes = {who.key: who.approve for who in earlier.standing}
    return noted.figures == [votes.get(earlier.key_of(who)) for who in contest.candidates]


def _in_order(noted: Noted, piles: Sequence[AnyPile], contest: Contest) -> Noted:
    """Take figures without names in the order of the columns typed, where more of them agree than in the ballot's."""
    columns = piles[0].columns if isinstance(piles[0], Batch) else {}
    if not (noted.heading.isdecimal() and noted.figures and all(who.key in columns for who in contest.candidates)):
        return noted
    places = [columns[who.key] for who in contest.candidates]
    turned = replace(noted, texts=[noted.texts[sorted(places).index(place)] for place in places])
    votes = all_approvals(piles, contest)[0]
    return max(noted, turned, key=lambda one: sum(map(eq, one.figures, votes)))


def against_the_whole(
    noted: Sequence[Noted], piles: Sequence[AnyPile], contest: Contest, election: Election
) -> Iterator[Problem]:
    """Warn where what is noted for each candidate has them in another order than all ballots do, or elects others."""
    least, most = all_approvals(piles, contest)
    cut_off = CutOff.of(election, contest, piles)
    unread = [one for one in noted if not is_read(one.grid, piles)]
    ballots, void = sum(pile.ballots for pile in piles), sum(_void(pile, contest) for pile in piles) if unread else 0
    yield from beyond_the_ballots(unread, contest, most, ballots, void)
    answered = {one.grid.place() for one in noted if one.kind in WITHHELD}
    for one in noted:
        if one.kind != "approve" and len({*one.figures}) == 1 and one.grid.place() in answered:
            continue  # of all answers
        paged = "小计" in one.heading and 0 < 4 * sum(one.figures) < 3 * sum(least)
        if (paged or is_carried(one)) and is_read(one.grid, piles):
            continue  # of a page: see `totals`
        if len(piles) > 1 and any(
            one.figures in (approvals(pile, contest)[0], votes_against(pile, contest))
            for pile in piles
            if is_read(one.grid, [pile])
        ):
            continue  # of the hall, without a small box
        if teams := [pile for pile in piles if len(piles) > 1 and _are_its_rates(one, pile, contest)]:
            yield from against_a_team([one], teams[0], contest, 1) if len(teams) == 1 else ()
            continue
        if one.kind in WITHHELD:
            found = _against_the_withheld(one, piles, least, contest, election)
        elif votes := _of_rates(one, sum(pile.ballots for pile in piles)):
            found = against_the_ballots("得票", [*map(str, votes)], (least, most), cut_off)
        else:
            found = against_the_ballots(one.heading, one.texts, (least, most), cut_off)
        found = found or other_outcome(one, least, most, cut_off)
        if found:
            larger = 2 * sum(pile.ballots for pile in piles) < max(one.figures, default=0)
            yield warning("T857", one.place, found, NOT_ADDED if larger else REMEDY)


def _void(pile: AnyPile, contest: Contest) -> int:
    if isinstance(pile, Tallied):
        return pile.ballots - pile.count.valid
    return int(np.count_nonzero(Pile(contest, pile).void))


def _are_its_rates(noted: Noted, pile: AnyPile, contest: Contest) -> bool:
    """Whether rates stand in a team's own sheet, and are whole votes of its own ballots."""
    if not is_read(noted.grid, [pile]):
        return False
    return bool(_of_rates(noted, pile.ballots - _void(pile, contest)) or _of_rates(noted, pile.ballots))


def _against_the_withheld(
    noted: Noted, piles: Sequence[AnyPile], votes: Sequence[int], contest: Contest, election: Election
) -> Message | None:
    """Say where others are elected if each × or abstention more or less in a hand count of all ballots is a ○ less or
    more. Abstentions are few, so only more than were typed tell: fewer may be one team's."""
    typed = [*map(sum, zip(*(votes_against(pile, contest, noted.kind) for pile in piles), strict=True))]
    said = [noted.votes.get(at, got) for at, got in enumerate(typed)]
    said = said if noted.kind == "oppose" else [*map(max, said, typed)]
    near = 10 * abs(sum(said) - sum(typed)) <= sum(typed)
    if not (near if noted.kind == "oppose" else 2 * sum(map(eq, said, typed)) > len(typed)):
        return None
    other = [got + one - two for got, one, two in zip(votes, typed, said, strict=True)]
    for at in CutOff.of(election, contest, piles).concerned(votes, other):
        if said[at] != typed[at]:
            figures = {"name": contest.candidates[at].name, "noted": said[at], "typed": typed[at]}
            if noted.kind == "oppose":
                return say("这里{name}不赞成的是{noted}票，录入的是{typed}票", **figures)
            return say("这里{name}“{heading}”的是{noted}票，录入的是{typed}票", heading=noted.heading, **figures)
    return None


def votes_against(pile: AnyPile, contest: Contest, kind: str = "oppose") -> list[int]:
    """Return on how many valid ballots each candidate has an answer of a `kind` that is `WITHHELD`."""
    if isinstance(pile, Tallied):
        return [getattr(figures, kind) for figures in pile.count.candidates]
    given = pile.marks >= Mark.ILLEGIBLE if kind == "unclear" else pile.marks == Mark[kind.upper()]
    votes: list[int] = given[:, ~Pile(contest, pile).void].sum(axis=1).tolist()
    return votes


def against_a_team(noted: Sequence[Noted], pile: AnyPile, contest: Contest, piles: int) -> Iterator[Problem]:
    """Warn where a file of so many `piles` has figures for each that add up like this one's, and none is the same.

    Whether that decides a seat nobody can tell from one team.
    """
    least, most = approvals(pile, contest)
    valid = pile.ballots - _void(pile, contest)
    noted = [one for one in noted if one.kind not in WITHHELD and not of_a_third_team(one, pile)]
    noted = [one for one in noted if not is_brought_forward(one, pile)]
    read = [
        one for one in noted if isinstance(pile, Tallied) and one.grid.place() in pile.name and one.figures == least
    ]
    # Each way apart: rates that a formula made of the entry say nothing for a hand count beside them.
    for readings in (
        [(one, one.figures) for one in noted if one not in read],
        [(one, _of_rates(one, valid) or _of_rates(one, pile.ballots)) for one in noted],
        [(one, filled_up(one.texts, least)) for one in noted if UNSAID in one.texts],
    ):
        apart = []
        for one, votes in readings:
            typed = sum(low for low, text in zip(least, one.texts, strict=True) if text != UNSAID)
            if votes and max(votes) <= pile.ballots and 10 * abs(sum(votes) - sum(least)) <= typed:
                off = [max(low - got, got - high, 0) for got, low, high in zip(votes, least, most, strict=True)]
                apart.append((max(off), off.index(max(off)), votes, one.place))
        if len(apart) >= piles and (nearest := min(apart))[0]:
            _, at, votes, where = nearest
            figures = {"name": contest.candidates[at].name, "noted": votes[at], "typed": least[at]}
            yield warning("T857", where, say("这里{name}是{noted}票，录入的是{typed}票", **figures), REMEDY)
            return


def _of_rates(noted: Noted, ballots: int) -> list[int]:
    """Return the votes among so many ballots that give these rates; none where no whole numbers do, as when the rates
    are of all teams together."""
    if not (ballots and are_rates(noted.heading, noted.texts)):
        return []
    rates = [Decimal(text.removesuffix("%")) for text in noted.texts]
    whole = 100 if max(rates) > 1 or "%" in noted.texts[0] else 1
    step = Decimal(10) ** -min(max(len(text.removesuffix("%").partition(".")[2]) for text in noted.texts), 6)
    votes = [round(rate * ballots / whole) for rate in rates]
    fit = (2 * abs(rate * ballots - got * whole) <= step * ballots for rate, got in zip(rates, votes, strict=True))
    return votes if all(fit) else []


def approvals(pile: AnyPile, contest: Contest) -> Bounds:
    """Return each candidate's approvals, without and with those that are in doubt."""
    if isinstance(pile, Tallied):
        votes = [figures.approve for figures in pile.count.candidates]
        return votes, votes
    ballots, approved = Pile(contest, pile), pile.marks == Mark.APPROVE
    perhaps = (approved | (pile.marks >= Mark.ILLEGIBLE))[:, ~surely_void(ballots)]
    return approved[:, ~ballots.void].sum(axis=1).tolist(), perhaps.sum(axis=1).tolist()


def all_approvals(piles: Sequence[AnyPile], contest: Contest) -> Bounds:
    """Return the `approvals` of several piles together."""
    bounds, people = [approvals(pile, contest) for pile in piles], range(len(contest.candidates))
    least, most = ([sum(one[side][who] for one in bounds) for who in people] for side in (0, 1))
    return least, most


def surely_void(pile: Pile) -> Flags:
    """Mark the ballots that no ruling on a name makes valid."""
    return np.asarray((pile.batch.void != 0) | ((pile.batch.marks == Mark.APPROVE).sum(axis=0) > pile.contest.seats))
