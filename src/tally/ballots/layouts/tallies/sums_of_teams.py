"""Tally sheets that only add up the teams' (汇总): compared with these, and not counted again."""

from __future__ import annotations

from collections.abc import Sequence

from tally.ballots.layouts.tallies.tally_blocks import FIGURES
from tally.ballots.layouts.tallies.team_names import sums_up
from tally.domain.count import AnyPile, Count, Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex

_OF_ALL = regex("([党纪]委(委员)?|全场|计票)*(汇总|[合总累]计)表?")


def without_sums(piles: Sequence[AnyPile], contests: Sequence[Contest]) -> tuple[list[AnyPile], list[Problem]]:
    """Leave out figures that are called the sum of others of the same contest; alone they are figures like any.

    Problems: T328 a sum that is not that of the teams (I1), T329 (said) the sums agree.
    """
    sums = [pile for pile in piles if isinstance(pile, Tallied) and _called_sum(pile, piles)]
    teams = [pile for pile in piles if not any(pile is one for one in sums)]
    kept, problems = list(teams), list[Problem]()
    for pile in sums:
        counts = [other.count for other in teams if isinstance(other, Tallied) and other.contest == pile.contest]
        if not counts:
            kept.append(pile)
            problems += _with_its_part(pile, sums)
            continue
        wrong = _differences(pile, sum(counts[1:], counts[0]), next(who for who in contests if who.id == pile.contest))
        agree = say("这是{count}个组的合计，与各组之和相同，没有再计一次", count=len(counts))
        problems += wrong or [info("T329", pile.name, agree)]
    return kept, problems


def _with_its_part(pile: Tallied, sums: Sequence[Tallied]) -> list[Problem]:
    """Warn of a sum of no particular team that is added to a smaller one (T322)."""
    name = next(filter(_OF_ALL.fullmatch, pile.name.split(" › ")[1:]), "")
    parts = [one for one in sums if one.contest == pile.contest and one.ballots < pile.ballots]
    if not parts or not name:
        return []
    found = say("“{name}”像是已经含有 {other} 的票，却与它加在了一起", name=name, other=parts[0].name)
    return [warning("T322", pile.name, found, say("含有的，只计一份，再查少了哪一组；不含的，改成这一组的名称"))]


def _called_sum(pile: Tallied, piles: Sequence[AnyPile]) -> bool:
    others = [one.name.partition(" › ")[2] for one in piles if one is not pile and one.contest == pile.contest]
    return any(sums_up(part, others) for part in pile.name.split(" › ")[1:])


def _differences(told: Tallied, total: Count, contest: Contest) -> list[Problem]:
    written, added = _figures(told.count, contest), _figures(total, contest)
    others = sum(one != other for one, other in zip(told.count.candidates, total.candidates, strict=True))
    if told.ballots != total.ballots and 2 * others > len(total.candidates):
        return [_of_other_ballots(told, total.ballots)]
    return [
        error(
            "T328",
            told.places.get(at, told.name),
            say("合计写的是{told}，各组之和是{total}", told=written.get(at, 0), total=added.get(at, 0)),
            say("核对各组计票单，改正合计或抄错的一组"),
            "I1",
        )
        for at in {**added, **written}
        if written.get(at, 0) != added.get(at, 0)
    ]


def _of_other_ballots(told: Tallied, ballots: int) -> Problem:
    """Refuse a sum of more or fewer ballots than the teams have: a whole pile is at stake, and no figure miscopied."""
    found = say("这份合计是{told}张票的，各组加起来是{total}张", told=told.ballots, total=ballots)
    remedy = say("查找少了哪个组的计票单；各组都在的，重新合计")
    if told.ballots < ballots:
        remedy = say("它是另一摞票的，名称里去掉“汇总”“合计”一类的字；是合计的，看哪个组没有加进去，或给了两遍")
    return error("T328", told.name, found, remedy, "I1")


def _figures(count: Count, contest: Contest) -> dict[tuple[str, str], int]:
    found = {("", "valid"): count.valid, ("", "invalid"): sum(count.invalid.values())}
    for who, figures in zip(contest.candidates, count.candidates, strict=True):
        found |= {(who.key, kind): getattr(figures, kind) for kind in FIGURES}
    return found | {(key, "approve"): votes for key, votes in count.write_ins.items()}
