"""Whether a part of the ballots that lies beside a count (一个组的录入表、计票单) is among those counted, and where."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from math import prod
from typing import Any

from tally.ballots.other_team import are_other_teams, teams_named
from tally.ballots.rulings.rulings_file import Rulings
from tally.counting.pile_count import PileCount
from tally.counting.piles import Counted
from tally.counting.seen_numbers import Numbers
from tally.domain.ballot import Batch, VoidReason
from tally.domain.count import CandidateCount, Count, Tallied
from tally.domain.regex import regex

Part = tuple[str, PileCount]
"""A pile that was not counted, after the name of its file."""

_FIGURES = ("approve", "oppose", "abstain", "unclear")
TELLING = 20  # so many ballots in the same order are the same ballots, whatever their 票号
_SLIPS = 4  # votes by which a hand count may be off, all candidates together
_A_PILE = 6  # fewer ballots from 票号 1 on stand somewhere in any box: they may as well be corrections
_OF_NOBODY = regex(r"(手工|人工|[党纪]委(委员)?|\W)*([计唱]票|统计|汇总)(单|表|结果)?\.\w+")


def recorded_piles(record: Mapping[str, Any]) -> Counted:
    """Return the piles of a record as figures alone, to stand in for files that are not here."""

    def pile(contest: str, kept: Mapping[str, Any]) -> PileCount:
        figures = (CandidateCount(*(one[key] for key in _FIGURES)) for one in kept["candidates"])
        count = Count(contest, tuple(figures), kept["valid"], {VoidReason.OTHER: kept["invalid"]})
        tallied = Tallied(contest, kept["name"], count)
        return PileCount(contest, kept["name"], count, count.ballots, Numbers(), seen=False, batch=tallied)

    piles = {one["id"]: tuple(pile(one["id"], kept) for kept in one["piles"]) for one in record["contests"]}
    return Counted(piles, (), Rulings(), ())


def each_team_once(parts: Iterable[Part], collected: int) -> list[Part]:
    """Return the first part of each team, as far as there were ballots for them."""
    teams: dict[object, Part] = {}
    for shown, pile in parts:
        team = frozenset(teams_named(pile.team or pile.name)) or pile.count.candidates
        if team not in teams and pile.read + sum(one.read for _, one in teams.values()) <= collected:
            teams[team] = shown, pile
    return [*teams.values()]


def of_numbered_teams(parts: Iterable[Part]) -> list[Part]:
    """Return the first part of each team that has a number, of the kind that most are: a box may be several teams'."""
    teams: dict[tuple[int, str], Part] = {}
    for shown, pile in parts:
        if len(named := teams_named(pile.team or pile.name)) == 1:
            teams.setdefault(min(named), (shown, pile))
    kinds = Counter(kind for _, kind in sorted(teams))
    return [teams[team] for team in sorted(teams) if team[1] == kinds.most_common(1)[0][0]]


def nearest(pile: PileCount, counted: Sequence[PileCount]) -> PileCount | None:
    """Return the pile counted that a team's figures seem to be of: it has as many ballots, and the most like votes."""
    alike = [other for other in counted if other.read == pile.read and not pile.seen]
    named = [other for other in alike if {*teams_named(other.name)} & {*teams_named(pile.team or pile.name)}]
    return min(named or alike, key=lambda other: _apart(pile, other), default=None)


def is_close(pile: PileCount, other: PileCount) -> bool:
    """Whether two piles differ by no more votes than two counts of the same ballots may: one in eight ballots."""
    return 8 * _apart(pile, other) <= pile.read


def _apart(pile: PileCount, other: PileCount) -> int:
    both = zip(pile.count.candidates, other.count.candidates, strict=True)
    return sum(abs(one.approve - two.approve) for one, two in both)


def contradicts(pile: PileCount, counted: Sequence[PileCount]) -> bool:
    """Whether a tally sheet that is called after nobody has as many ballots as a place has counted, and other votes."""
    whole = sum((other.count for other in counted[1:]), counted[0].count) if counted else pile.count
    votes = [[who.approve for who in count.candidates] for count in (pile.count, whole)]
    ours = _OF_NOBODY.fullmatch(pile.name.partition(" › ")[0].rpartition("/")[2]) and not pile.team
    return bool(ours) and not pile.seen and pile.count.ballots == whole.ballots and votes[0] != votes[1]


def may_be_further(pile: PileCount, counted: Sequence[PileCount]) -> bool:
    """Whether some ballots of no team, or those of a team that was not counted, cannot be looked for among those
    counted: one side has figures only."""
    unlike = not pile.seen or not any(other.seen for other in counted)
    quarters = 1 if any(other.summed for other in counted) else 3  # a summary has a column to hold a team against
    few = 4 * pile.read <= quarters * sum(other.read for other in counted)
    teams = teams_named(pile.team or pile.name)
    known = [teams_named(one.team or one.name) for other in counted for one in other.teams or (other,)]
    if any(kind == "组" for _, kind in teams):
        of_typists = len(counted) > 1 and not any(known) and all(other.read != pile.read for other in counted)
        return unlike and (of_typists or (all(known) and all(map(teams.isdisjoint, known))))
    return unlike and few


def is_among(pile: PileCount, counted: Sequence[PileCount]) -> bool:
    """Whether a pile was pasted into one of those counted, under its own 票号 or in its own order.

    A team's tally sheet cannot be held against single ballots, nor against a sheet of all teams together.
    """
    if any(pile.count.candidates == other.count.candidates for other in counted):
        return True
    batches = [other.batch for other in counted if isinstance(other.batch, Batch)]
    if not isinstance(pile.batch, Batch) or not batches:
        return bool(batches) or len(counted) == 1
    each = [*map(_numbered, batches)]
    numbered = set().union(*each)
    own, numbers = _ballots(pile.batch), pile.batch.numbers or ("1",)
    # Where teams number alike, another team's seventh ballot does not vouch for this one's.
    apart = len({number for number, *_ in numbered}) < sum(map(len, each)) and len({*numbers}) == len(numbers)
    homes = (each if apart else [numbered]) if pile.batch.numbers else []
    if any(home >= _numbered(pile.batch) for home in homes):
        return True
    from_one = "1" in numbers or not numbered
    renumbered = len(own) >= (_A_PILE if from_one else TELLING)
    holding = (ballots for ballots in map(_ballots, batches) if b"|".join(own) in b"|".join(ballots))
    return any(renumbered or (from_one and _is_rare(own, ballots)) for ballots in holding)


def _numbered(batch: Batch) -> set[tuple[str, int, bytes]]:
    """Return each ballot with its 票号 and the 张数 of its row: a smaller heap of that number is another heap."""
    rows = range(batch.ballots) if batch.rows is None else batch.rows.tolist()
    sizes = Counter(() if batch.nth is None else rows)
    return {*zip(batch.numbers or (), (sizes[row] or 1 for row in rows), _ballots(batch), strict=False)}


def is_a_version(pile: PileCount, own: PileCount) -> bool:
    """Whether a pile that gives other votes is of a counting place's `own` ballots, and not another place's.

    So it is where both name one team. Else figures must be all but the same; single ballots must be a few picked out
    by 票号, or agree in most of those that are not drawn like the majority.
    """
    names = pile.team or pile.name, own.team or own.name
    both = zip(pile.count.candidates, own.count.candidates, strict=True)
    apart = sum(abs(one.approve - two.approve) for one, two in both)
    if not pile.read or are_other_teams(*names) or not (apart or pile.count.write_ins != own.count.write_ins):
        return False
    one_team = bool(teams_named(names[0]) & teams_named(names[1]))
    if not (isinstance(pile.batch, Batch) and isinstance(own.batch, Batch)):
        return pile.read == own.read and (one_team or apart <= _SLIPS)
    theirs, ours = (
        dict(zip(one.numbers or range(one.ballots), _ballots(one), strict=False)) for one in (pile.batch, own.batch)
    )
    if not ours or is_among(pile, [own]):
        return False
    usual = Counter(ours.values()).most_common(1)[0][0]
    same = [theirs.get(number) == ballot for number, ballot in ours.items() if ballot != usual]
    picked = 4 * len(theirs) <= len(ours) and theirs.keys() <= ours.keys() and [*theirs] != [*ours][: len(theirs)]
    return one_team or picked or (sum(same) >= _A_PILE and 4 * sum(same) >= 3 * len(same))


def _is_rare(run: Sequence[bytes], ballots: Sequence[bytes]) -> bool:
    """Whether a few ballots stand in this order somewhere among others by chance less than once in a hundred times."""
    return 100 * len(ballots) * prod(map(ballots.count, run)) < prod(len(ballots) for _ in run)


def _ballots(batch: Batch) -> list[bytes]:
    """Return all that each ballot says."""
    ballots = [
        marks.tobytes() + bytes([void != 0]) for marks, void in zip(batch.marks.T, batch.void.tolist(), strict=True)
    ]
    for name in batch.write_ins:
        ballots[name.ballot] += f"{name.key}{name.choice}".encode()
    return ballots
