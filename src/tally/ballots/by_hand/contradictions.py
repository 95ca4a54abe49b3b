"""What one line of a hand count has against the ballots (对不上的地方): other votes, ranks, rates, or other winners.

Whose ballots it is of, `results.py` has found out before.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal
from itertools import permutations
from operator import eq

from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.labels import RANKS, VOTES, are_votes, called_sums
from tally.ballots.hand_spellings import ELECTED, LOST, UNSAID, as_rank
from tally.ballots.layouts.layout import kind_of
from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.sheets.annotations import is_total

Bounds = tuple[list[int], list[int]]
_RATE = regex("(得票|赞成|同意)率.{0,3}")
_FIGURE = regex(r"\d{1,9}票?")
_CORRECTED = regex("[更修改订]正|[改应]为|复[核点查]")
_AGAIN = regex("再次|重新|重选|复投|另行|本[次轮]|第[二2][次轮]")
_PLACED, _OF_A_LIST = regex("(并列)?第.{1,3}名"), regex("[序号]|位次|推荐|预选|测评|考[察核]|上一?[届次轮]")
_SHARE = regex(r"[0-9]{1,3}(\.[0-9]{1,20})?%?")


def are_rates(heading: str, texts: Sequence[str]) -> bool:
    """Whether figures are shares of approvals: by their heading, or because votes and totals are given in per cent."""
    in_per_cent = are_votes(heading) and all(text.endswith("%") for text in texts)
    return bool(in_per_cent or _RATE.fullmatch(heading)) and all(map(_SHARE.fullmatch, texts))


def filled_up(texts: Sequence[str], typed: Sequence[int]) -> list[int]:
    """Return the votes noted for some people, and for the others those `typed`."""
    said = (text.endswith("票") and _FIGURE.fullmatch(text) for text in texts)
    return [int(one[0][:-1]) if one else low for one, low in zip(said, typed, strict=True)]


def against_the_ballots(heading: str, texts: Sequence[str], bounds: Bounds, cut_off: CutOff) -> Message | None:
    """Say what a column has against the ballots. Votes are known by their heading, or because most of them agree,
    or all in another order."""
    contest, election = cut_off.contest, cut_off.election
    names, (least, most) = [who.name for who in contest.candidates], bounds
    if all(map(_PLACED.fullmatch, texts)) and not _OF_A_LIST.search(heading):
        heading, texts = "名次", [*map(as_rank, texts)]
    if _CORRECTED.search(heading) and "" in texts and all(map(_FIGURE.fullmatch, filter(None, texts))):
        texts = [f"{text.removesuffix('票')}票" if text else UNSAID for text in texts]
    if UNSAID in texts:  # far fewer votes than were typed are a team's
        said = filled_up(texts, least)
        theirs = sum(low for low, text in zip(least, texts, strict=True) if text != UNSAID)
        of_all = 4 * (sum(least) - sum(said)) < theirs
        if not (heading in VOTES or called_sums(heading)):  # and far more, under any heading, something else
            of_all = of_all and 2 * (sum(said) - sum(least)) < theirs
        if not of_all or (heading.endswith(("人数", "张数")) and {*texts[1:]} == {UNSAID}):  # 人数 | 120
            return None
        return against_the_ballots("得票", [*map(str, said)], bounds, cut_off) or _of_the_first(texts, bounds, contest)
    noted = [int(text.removesuffix("票")) for text in texts if _FIGURE.fullmatch(text)]
    if are_rates(heading, texts):
        return _other_order([Decimal(text.removesuffix("%")) for text in texts], bounds, names)
    if len(noted) < len(texts):
        called = _as_called(texts, contest.seats) if kind_of(heading) == "remark" else texts
        return against_some(heading, called, bounds, names)
    if heading in RANKS:
        noted = [-rank for rank in noted]
    else:
        typed = [min(max(got, low), high) for got, low, high in zip(noted, least, most, strict=True)]
        summed = is_total(heading) or heading.startswith("得票") or texts[0].endswith("票")
        summed |= not heading or heading.isdecimal() or bool(election.previous and _AGAIN.search(heading))
        adds_up = summed and 10 * abs(sum(noted) - sum(typed)) <= sum(typed)
        misplaced = len(names) > 2 and sorted(noted) == sorted(least)  # of two rivals it may be the votes against
        headed = heading in VOTES or kind_of(heading) == "approve" or adds_up or misplaced
        of_all = 4 * sum(noted) > 3 * sum(typed)  # and not of one team
        if not (headed and of_all) and 2 * sum(map(eq, noted, typed)) <= len(names):
            return None
        for at in cut_off.concerned(noted, typed):
            if noted[at] != typed[at]:
                return say("这里{name}是{noted}票，录入的是{typed}票", name=names[at], noted=noted[at], typed=least[at])
    return _other_order(noted, bounds, names)


def _of_the_first(texts: Sequence[str], bounds: Bounds, contest: Contest) -> Message | None:
    """Say where votes are noted of as many people as there are seats, mostly those typed, and somebody left out has
    more than one of them."""
    (least, most), said = bounds, filled_up(texts, bounds[0])
    listed = [at for at, text in enumerate(texts) if text != UNSAID]
    others = [at for at in listed if not least[at] <= said[at] <= most[at]]
    if len(listed) == contest.seats and 2 * len(others) < len(listed):
        for at in others:
            if any(least[who] >= most[at] for who, text in enumerate(texts) if text == UNSAID):
                name = contest.candidates[at].name
                return say("这里{name}是{noted}票，录入的是{typed}票", name=name, noted=said[at], typed=least[at])
    return None


def _as_called(remarks: Sequence[str], seats: int) -> Sequence[str]:
    """Return who is elected by remarks that tick off as many as there are seats, or call just the others losers.

    >>> _as_called(["√", "", "√"], 2), _as_called(["", "差额", ""], 2), _as_called(["√", "", ""], 2)
    (['当选', '', '当选'], ['当选', '列为落选', '当选'], ['√', '', ''])
    """
    marked = [*filter(None, remarks)]
    if len(marked) == seats and {*marked} <= {*"√✓✔★"}:
        return [text and ELECTED for text in remarks]
    if len(marked) == len(remarks) - seats and all(
        re.fullmatch("落选|未当选|差额?[下掉]?|淘汰", one) for one in marked
    ):
        return [LOST if text else ELECTED for text in remarks]
    return remarks


def against_some(heading: str, texts: Sequence[str], bounds: Bounds, names: Sequence[str]) -> Message | None:
    """Say what stands against the ballots where only some have a rank, or are called elected, or not elected."""
    if heading in RANKS and (ranked := [at for at, text in enumerate(texts) if _FIGURE.fullmatch(text)]):
        least, most = ([side[at] for at in ranked] for side in bounds)
        ranks = [-int(texts[at].removesuffix("票")) for at in ranked]
        return _other_order(ranks, (least, most), [names[at] for at in ranked])
    elected = ("当选", "是", "√", "★") if re.search("当选|结果|过半", heading) and "候选" not in heading else ("当选",)
    others = {*texts} == {"", "落选"} and heading.endswith("结果")
    return _other_elected([text in elected or (others and not text) for text in texts], texts, bounds, names)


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
            if texts[other] == LOST:
                return say("这里写{other}落选，录入的选票里比{one}的票多", one=names[one], other=names[other])
            return say("这里写{one}当选，录入的选票是{other}的票更多", one=names[one], other=names[other])
    return None
