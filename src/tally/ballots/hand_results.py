"""What people have counted by hand and noted in a ballot file (手工数的结果), where its ballots give something else.

Such figures may be of all teams together, so a pile that is not the whole count is compared only with figures that
are plainly its own.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import permutations
from operator import eq

import numpy as np

from tally.ballots.hand_figures import UNSAID, noted_for_each
from tally.ballots.headings import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.own_words import most_ballots, on_cover
from tally.ballots.remarks import Flags, Pile
from tally.domain.count import AnyPile, Tallied, ahead
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

Bounds = tuple[list[int], list[int]]
_VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
_FIGURE = regex(r"\d{1,9}票?")
_SHARE = regex(r"[0-9]{1,3}(\.[0-9]{1,20})?%?")
_REMEDY = say("对照选票，看是手工数错了，还是录错了；已经裁定的，不用改")


def more_void(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a sheet speaks of more void ballots than can be among its own (T857)."""
    notes = (grid.texts[code] for code in grid.texts.words if "张" in grid.texts[code])
    for note in notes if piles and all(_is_whole(pile, election) for pile in piles) else ():
        text, void = _void_noted(note, piles)
        if text:
            if void > (most := sum(map(_perhaps_void, piles))):
                found = say("表里写着“{text}”，录入的票里至多{count}张无效", text=text, count=most)
                yield warning("T857", grid.place(), found, _REMEDY)
            return


def _void_noted(note: str, piles: Sequence[Pile]) -> tuple[str, int]:
    """Return the words of a note that tell how many ballots are void, and how many. Far fewer valid ones than there
    are ballots are those of a page or of a team."""
    if void := re.search(r"(?<!部分)(?:无效票?|废票)[:：\s]*(\d{1,4})张", note):
        return void[0], int(void[1])
    valid, ballots = re.search(r"有效票?[:：\s]*(\d{1,4})张", note), sum(pile.batch.ballots for pile in piles)
    return (valid[0], ballots - int(valid[1])) if valid and 4 * int(valid[1]) > 3 * ballots else ("", 0)


def against_cover(cover: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where the cover has a number of void ballots that cannot be, or of people with which others pass (T857).

    Entry workbooks are made before people come: that another number came is nothing in itself.
    """
    for pile in (pile for pile in piles if _is_whole(pile, election)):
        for label, number, where in on_cover(cover, pile.contest, election, ("实到", "有效", "无效")):
            text, present = f"{label}{number}", election.attendance.present
            void = number if label == "无效" else pile.batch.ballots - number
            if label != "实到":
                if not (least := int(_surely_void(pile).sum())) <= void <= _perhaps_void(pile):
                    found = say("表里写着“{text}”，录入的票里有{count}张无效", text=text, count=least)
                    yield warning("T857", where, found, _REMEDY)
                    break
            elif present and number != present and election.title:
                votes = _approvals(pile.batch, pile.contest)[0]
                if _ahead(votes, pile.contest, number) != _ahead(votes, pile.contest, present):
                    found = say("这里写实到{noted}名，计票按{present}名，过半数的人不同", noted=number, present=present)
                    yield warning("T857", where, found, say("对照签了字的清点人数报告单，核对 present"))


def other_result(grid: Grid, piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn where what a sheet notes for each candidate has them in another order, or elects others (T857)."""
    for pile in piles if "预选" not in grid.sheet else ():
        contest = election.contest(pile.contest)
        if pile.ballots < most_ballots(contest, election):
            yield from _of_a_team(grid, pile, contest, sum(other.contest == pile.contest for other in piles))
            continue
        for cell, texts in noted_for_each(grid, contest):
            if found := _against(folded(grid.text(*cell)), texts, _approvals(pile, contest), contest, election):
                yield warning("T857", grid.place(*cell), found, _REMEDY)
                break


def _of_a_team(grid: Grid, pile: AnyPile, contest: Contest, piles: int) -> Iterator[Problem]:
    """Warn where a file of so many `piles` has figures for each that add up like this one's, and none is the same.

    Whether that decides a seat nobody can tell from one team.
    """
    noted = [(cell, texts) for cell, texts in noted_for_each(grid, contest) if all(map(_FIGURE.fullmatch, texts))]
    least, most = _approvals(pile, contest) if noted else ([], [])
    apart = []
    for cell, texts in noted:
        votes = [int(text.removesuffix("票")) for text in texts]
        own = isinstance(pile, Tallied) and grid.place(*cell).rpartition(" › ")[0] in pile.name and votes == least
        if max(votes) <= pile.ballots and 10 * abs(sum(votes) - sum(least)) <= sum(least) and not own:
            off = [max(low - one, one - high, 0) for one, low, high in zip(votes, least, most, strict=True)]
            apart.append((max(off), off.index(max(off)), votes, cell))
    if len(apart) >= piles and (nearest := min(apart))[0]:
        _, at, votes, cell = nearest
        figures = {"name": contest.candidates[at].name, "noted": votes[at], "typed": least[at]}
        yield warning("T857", grid.place(*cell), say("这里{name}是{noted}票，录入的是{typed}票", **figures), _REMEDY)


def _against(
    heading: str, texts: Sequence[str], bounds: Bounds, contest: Contest, election: Election
) -> Message | None:
    """Say what a column has against the ballots. Votes are known by their heading, or because most of them agree."""
    names, (least, most) = [who.name for who in contest.candidates], bounds
    if UNSAID in texts:  # figures far from those typed are a team's
        said = [
            int(text[:-1]) if text[:-1].isdecimal() and text[-1] == "票" else low
            for text, low in zip(texts, least, strict=True)
        ]
        near = all(10 * abs(one - low) <= low for one, low in zip(said, least, strict=True))
        return _against("得票", [*map(str, said)], bounds, contest, election) if near else None
    noted = [int(text.removesuffix("票")) for text in texts if _FIGURE.fullmatch(text)]
    if re.fullmatch("(得票|赞成|同意)率.{0,3}", heading) and all(map(_SHARE.fullmatch, texts)):
        return _other_order([Decimal(text.removesuffix("%")) for text in texts], bounds, names)
    if len(noted) < len(texts):
        elected = ("当选", "是", "√") if re.search("当选|结果|过半", heading) and "候选" not in heading else ("当选",)
        return _other_elected([text in elected for text in texts], texts, bounds, names)
    if heading in ("名次", "排名"):
        noted = [-rank for rank in noted]
    else:
        typed = [min(max(got, low), high) for got, low, high in zip(noted, least, most, strict=True)]
        adds_up = (is_total(heading) or texts[0].endswith("票")) and 10 * abs(sum(noted) - sum(typed)) <= sum(typed)
        headed = heading in _VOTES or kind_of(heading) == "approve" or adds_up
        of_all = 4 * sum(noted) > 3 * sum(typed)  # and not of one team
        if not (headed and of_all) and 2 * sum(map(eq, noted, typed)) <= len(names):
            return None
        present = election.attendance.present or 0
        for at in sorted(_ahead(noted, contest, present) ^ _ahead(typed, contest, present)):
            if noted[at] != typed[at]:
                return say("这里{name}是{noted}票，录入的是{typed}票", name=names[at], noted=noted[at], typed=least[at])
    return _other_order(noted, bounds, names)


def _other_order(noted: Sequence[int | Decimal], bounds: Bounds, names: Sequence[str]) -> Message | None:
    least, most = bounds
    for one, other in permutations(range(len(names)), 2):
        if noted[one] > noted[other] and most[one] < least[other]:
            return say("这里{one}的票比{other}多，录入的选票正相反", one=names[one], other=names[other])
    return None


def _other_elected(
    elected: Sequence[bool], texts: Sequence[str], bounds: Bounds, names: Sequence[str]
) -> Message | None:
    """Say who is called elected with fewer votes than somebody who is not; first of those of whom that is written."""
    least, most = bounds
    for one, other in sorted(permutations(range(len(names)), 2), key=lambda pair: (not texts[pair[1]], least[pair[1]])):
        if elected[one] > elected[other] and most[one] < least[other]:
            return say("这里写{one}当选，录入的选票是{other}的票更多", one=names[one], other=names[other])
    return None


def _ahead(votes: Sequence[int], contest: Contest, present: int) -> set[int]:
    return ahead(dict(enumerate(votes)), contest.seats, present // 2 + 1)


def _approvals(pile: AnyPile, contest: Contest) -> Bounds:
    """Return each candidate's approvals, without and with those that are in doubt."""
    if isinstance(pile, Tallied):
        votes = [figures.approve for figures in pile.count.candidates]
        return votes, votes
    ballots, approved = Pile(contest, pile), pile.marks == Mark.APPROVE
    perhaps = (approved | (pile.marks >= Mark.ILLEGIBLE))[:, ~_surely_void(ballots)]
    return approved[:, ~ballots.void].sum(axis=1).tolist(), perhaps.sum(axis=1).tolist()


def _is_whole(pile: Pile, election: Election) -> bool:
    return pile.batch.ballots >= most_ballots(pile.contest, election)


def _surely_void(pile: Pile) -> Flags:
    return np.asarray((pile.batch.void != 0) | ((pile.batch.marks == Mark.APPROVE).sum(axis=0) > pile.contest.seats))


def _perhaps_void(pile: Pile) -> int:
    marks = pile.batch.marks
    return int(
        np.count_nonzero(pile.void | (marks >= Mark.ILLEGIBLE).any(axis=0) | (marks != Mark.APPROVE).all(axis=0))
    )
