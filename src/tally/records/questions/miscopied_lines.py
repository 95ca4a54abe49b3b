"""A line of a tally sheet that adds up and may be miscopied (抄错的一行): reversed, its neighbour's, or made to fit.

All that shows is that the sheet's approvals fall short of the full by at least the difference; so they do where
electors choose fewer, and only the signed sheet tells which it is.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.domain.count import Count
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.records.questions.at_stake import decided_by, is_told, unused_votes, votes_of

_TELLING = 5  # votes; fewer are missing from most sheets
_NAMED = 3  # lines
_A_SLIP = 3  # votes beyond those that the other piles lack


def surely_reversed(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Problem]:
    """Ask where a tally sheet would add up as the others do, or nearly to the full, if one person's approvals and
    votes against changed places (T880)."""
    own, unused, others = pile.count.valid, unused_votes(result, pile.count), whole.valid - pile.count.valid
    blank = own - max(votes_of(pile.count).values(), default=0)  # at most
    if any(abstentions := [one.abstain for one in pile.count.candidates]):  # else they may stand among those against
        blank = min(abstentions)
    explained = 3 * unused <= 4 * result.contest.seats * blank  # most of it, by blank ballots
    usual = (unused_votes(result, whole) - unused) * own // max(others, 1)
    for at, more, names in _reversible(result, whole, pile) if result.contest.seats > 1 else ():
        fits = max(3 * usual, 0 if others else own // 3) < more and unused <= more + 2 * usual + more // 8
        exact = more == unused and not usual and not min(abstentions)
        if exact or (fits and not explained):
            found = say(
                "赞成票比选满少{unused}票，{name}的不赞成又比赞成多{more}票：两个数可能写反了；这关系到{names}是否当选",
                unused=unused,
                name=result.contest.candidates[at].name,
                more=more,
                names=names,
            )
            yield warning("T880", pile.name, found, CHECK_THE_TALLY_SHEET)


def perhaps_miscopied(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield for each tally sheet of which no slip was `said` the lines that may have had more approvals, and would
    then elect others."""
    sheets = [pile for pile in result.piles if not pile.seen and not is_told(pile, canvass, said)]
    for ask in (_reversed, _of_its_neighbour, _made_to_fit, _short_of_the_others):
        for pile in sheets:
            yield from ask(result, result.count, pile) if result.count else ()


def _reversed(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Message]:
    if lines := [*_reversible(result, whole, pile)][:_NAMED]:
        yield say(
            "对一下签了字的计票单：{pile} 里{people}的赞成、不赞成对调了也加得拢。要是抄反了，关系到{names}是否当选。",
            pile=pile.name,
            people=tuple(result.contest.candidates[at].name for at, _, _ in lines),
            names=tuple(sorted({name for _, _, names in lines for name in names})),
        )


def _of_its_neighbour(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Message]:
    lines, unused = pile.count.candidates, unused_votes(result, pile.count)
    for pair in pairwise(pile.lines) if unused > _TELLING else ():
        line = lines[pair[0]]
        gains = Counter[int | str](dict.fromkeys(pair, min(unused, pile.count.valid - line.approve)))
        divided = min(line.approve, pile.count.valid - line.approve) > _TELLING  # else many lines are equal
        if line == lines[pair[1]] and divided and (names := decided_by(result, votes_of(whole), gains, singly=True)):
            yield say(
                "对一下签了字的计票单：{pile} 里{people}相邻两行的数完全相同。要是抄串了行，关系到{names}是否当选。",
                pile=pile.name,
                people=tuple(result.contest.candidates[at].name for at in pair),
                names=names,
            )


def _made_to_fit(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Message]:
    """Yield who has far more abstentions than any other: they are what is left when the line is made to add up."""
    abstentions = [one.abstain for one in pile.count.candidates]
    *_, second, most = sorted([0, 0, *abstentions])
    if most <= max(2 * second, second + _TELLING) or not any(one.oppose for one in pile.count.candidates):
        return
    gains = Counter[int | str]({abstentions.index(most): min(most, unused_votes(result, pile.count))})
    if names := decided_by(result, votes_of(whole), gains, singly=True):
        yield say(
            "对一下签了字的计票单：{pile} 里{name}的弃权有{count}票，比别人多得多。"
            "要是赞成抄少了、弃权是凑出来的，关系到{names}是否当选。",
            pile=pile.name,
            name=result.contest.candidates[abstentions.index(most)].name,
            count=most,
            names=names,
        )


def _short_of_the_others(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Message]:
    """Yield a sheet that lacks more approvals than the other piles let expect: a 正 was overlooked, and those against
    were found by subtraction. Blank ballots account for what they take from everybody."""
    own, others, unused = pile.count.valid, whole.valid - pile.count.valid, unused_votes(result, pile.count)
    elsewhere = unused_votes(result, whole) - unused
    lacking = unused - result.contest.seats * min((who.abstain for who in pile.count.candidates), default=0)
    usual = elsewhere * own // max(others, 1)
    if 2 * others < own or lacking < usual + max(usual, _A_SLIP):
        return
    room = (min(lacking, own - who.approve) for who in pile.count.candidates)
    if names := decided_by(result, votes_of(whole), Counter(dict(enumerate(room))), singly=True):
        yield say(
            "再数一遍唱票时画的“正”字：{pile} 的赞成票比选满少{unused}票，其余{others}张票共少{elsewhere}票。"
            "要是少数了、不赞成是减出来的，关系到{names}是否当选。",
            pile=pile.name,
            unused=unused,
            others=others,
            elsewhere=elsewhere,
            names=names,
        )


def _reversible(result: ContestResult, whole: Count, pile: Pile) -> Iterator[tuple[int, int, tuple[str, ...]]]:
    """Yield who would have more approvals, and the sheet room for them; how many; and whom that concerns."""
    unused = unused_votes(result, pile.count)
    for at, who in enumerate(() if pile.seen else pile.count.candidates):
        if _TELLING < (more := who.oppose - who.approve) <= unused and (
            names := decided_by(result, votes_of(whole), Counter({at: more}), singly=True)
        ):
            yield at, more, names
