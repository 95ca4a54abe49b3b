"""Whether a trial count (试算) has all the ballots, and each once.

Without a number from the hall nothing can tell; but where the 票号 are not simply 1, 2, 3, or all are one team's, the
counters are shown what was counted, and where one pile is large enough to be all the others again, or has no two
ballots alike.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from math import comb, perm

from tally.ballots.ballot_numbers import in_short
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.other_team import ANOTHER_BOX, teams_named
from tally.counting.canvass import Canvass, Pile
from tally.counting.seen_numbers import doubles
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.regex import regex

_MOST = 4096  # ballots
_TEAMS = 5  # of which one alone may be there beside their sum
_A_PART = regex("[组团箱村片点队]|支部|社区|选区")
_SEVERAL = r"[两含]第?\w?组|前\w组"  # 两组, 含一组
_NO_PART = regex(rf"{_SEVERAL}|[各全].|[复清重再初]点|主席团|([截到至止]|[上下]午)\w{{1,2}}点|\d点(?=[\d半钟前])")
_SOME_OF_IT = regex(r"部分|[上下前后]半|[前后]\d+张|共[2-9]页|[主分]会场|[A-Za-z\d]号?箱|[(（][一二三四][)）]")
_SHOWN = 6  # ranges
_FEWEST, _SELDOM = 6, 8  # rows; halls of that size, of which at most one has no two ballots alike


def part_of_the_hall(canvass: Canvass) -> Iterator[Message]:
    """Yield one sentence if the ballots may be a part only, and one if a row may be no ballot."""
    piles = [pile for result in canvass.results if result.collected <= _MOST for pile in result.piles]
    if any(_begins_at_nought(pile) for pile in piles):
        yield say("票号0的一行也计作了一张票。它是示例的，删去这一行，再计票。")
    if counted := _uneven_numbers(piles) or _sole_team(piles, canvass.election.folder.absolute().name):
        yield say("计的只是{counted}。还有别的票的，一起给出；写 --present 实到人数，就核对张数。", counted=counted)


def more_than_the_hall(canvass: Canvass) -> Iterator[Message]:
    """Yield one sentence if a pile may be the sum of the others, or the same ballots counted again: it is called no
    team's, is about as large as they are together or larger, and no 票号 tell them apart."""
    for result in canvass.results:
        total = sum(pile.count.ballots for pile in result.piles)
        for pile in result.piles:
            rest = total - (own := pile.count.ballots)
            large = 0 < 9 * rest <= 10 * own <= 10 * _TEAMS * rest
            if large and not _is_a_part(pile, result.piles):
                yield say(
                    "“{pile}”的{own}张，与其余的{rest}张加在了一起。要是它是合计，或是同一些票又数了一遍，只计一边；"
                    "写 --present 实到人数，就核对张数。",
                    pile=pile.name,
                    own=own,
                    rest=rest,
                )
                return


def each_kind_once(canvass: Canvass) -> Iterator[Message]:
    """Yield one sentence if the rows of a pile seem to be its sorted heaps, however their sizes were noted or lost."""
    for result in canvass.results:
        for pile in result.piles:
            if pile.marks is not None and _are_all_unlike(pile.marks, result.contest.seats):
                yield say(
                    "“{pile}”的{rows}行没有两行相同，像是一种画法只录了一行：各按一张计了。"
                    "一行是一摞的，加“张数”一列；删除过重复项的，用原来的表。",
                    pile=pile.name,
                    rows=pile.marks.shape[1],
                )
                return


def _are_all_unlike(marks: Marks, seats: int) -> bool:
    """Whether no two ballots are equal, though so many are full that some should be. Electors who choose at random
    repeat each other least, so their chance is the greatest that any hall has."""
    people, ballots = marks.shape
    if ballots < _FEWEST or len({ballot.tobytes() for ballot in marks.T}) < ballots:
        return False
    chosen = marks[:, (marks == Mark.APPROVE).sum(axis=0) == seats]
    full = max(int(((chosen == mark).sum(axis=0) == people - seats).sum()) for mark in (Mark.OPPOSE, Mark.ABSTAIN))
    kinds: int = comb(people, seats)
    return bool(_SELDOM * perm(kinds, full) <= kinds**full)


def _is_a_part(pile: Pile, piles: Sequence[Pile]) -> bool:
    """Whether names or 票号 tell that a pile has other ballots than the rest."""
    if is_sum(pile.name.rpartition(" › ")[2]):  # 三组汇总 may be that of three teams
        return False
    if _A_PART.search(_NO_PART.sub("", pile.name)) or any(ANOTHER_BOX.search(one.name) for one in piles):
        return True
    numbers = [one.numbers for one in piles if one.count.ballots]
    return all(some.size for some in numbers) and not doubles(numbers)


def _begins_at_nought(pile: Pile) -> bool:
    """Whether a row is numbered 0, as the example under the headings of a home-made sheet is."""
    return 0 in pile.numbers.runs[0][:1]


def _uneven_numbers(piles: Sequence[Pile]) -> Message | None:
    whole = sorted({at for pile in piles for run in zip(*pile.numbers.runs, strict=True) for at in range(*run)})
    texts = sorted({text for pile in piles for text in pile.numbers.texts}, key=_by_team)
    if whole[-1:] == [len(whole)] or not (whole or texts):
        return None
    ranges = in_short([*texts, *map(str, whole)], _SHOWN)
    return say("票号{numbers}", numbers=ranges) if "—" in ranges else None


def _by_team(number: str) -> tuple[str, int, str]:
    return number.rpartition("-")[0], len(number), number


def _sole_team(piles: Sequence[Pile], folder: str) -> str:
    """Return what the piles are called if that, or the `folder` that people are in, names one team or one part."""
    teams = [teams_named(re.sub(_SEVERAL, "", pile.name)) for pile in piles]
    if piles and not any(teams) and len(teams_named(folder)) == 1:
        return f"“{folder}/{piles[0].name}”"
    alone = teams and len(teams[0]) == 1 and all(team == teams[0] for team in teams)
    part = len(piles) == 1 and _SOME_OF_IT.search(piles[0].name)
    return f"“{piles[0].name}”" if alone or part else ""
