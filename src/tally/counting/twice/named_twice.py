"""Piles that are called as if they were one (同名的两摞): 二组 beside 二组(1), 二组复核 or 二组计票单.

Where a hall votes alike and its ballots were sorted, no reckoning of chance tells a copy from another pile. Its name
does, and so does a title that names the same team.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain
from pathlib import PurePosixPath

from tally.ballots.files.versions import called
from tally.ballots.layouts.layout import is_of
from tally.ballots.layouts.tallies.team_names import COUNTED_AGAIN
from tally.ballots.other_team import A_PLACE, in_one_spelling, teams_named
from tally.counting.pile_count import PileCount
from tally.counting.seen_numbers import doubles
from tally.counting.twice.counted_again import is_nearer, of_one_size
from tally.domain.election import Contest
from tally.domain.regex import regex

_ONCE_MORE = f"(重新|再次)(计票?|清?点|统计|唱票|录入)|({COUNTED_AGAIN})票?|[更改订修]正后?"
_OF_THE_SAME = regex(
    rf"{_ONCE_MORE}|初[计点数录]票?|第.[遍次]|核对|[计唱]票([单表]|结果)?|统计表?|录入表?|手工|[\s()（）_\-—]"
)
_AGAIN = regex(_ONCE_MORE)
_A_BOX = regex("流动|分会场")
_OF_MORE = regex(r"[续补二三四五六七八九乙丙丁下\d]|流动|分会场|新?村$")  # further ballots under the same name
_A_PLACE = regex(rf"(\w{{1,8}}?(?:{A_PLACE}))(\w{{0,6}})")
_A_TIME = regex(r"\d{4}|\d\d?[点时](半|\d\d分?)?")
_ENDING = regex(r"\.[a-z]{2,7}$")
_NEAR = 4  # approvals: two ballots that were corrected
_MOST = 16  # piles that one is compared with; more are named by a program


def named_twice(contest: Contest, piles: Sequence[PileCount]) -> Iterator[tuple[PileCount, PileCount]]:
    """Yield piles, each with an earlier one of its name that it may be again.

    A name that is nobody's (ballots(1), 复点) tells only where the figures are nearly the same, or one of the two is
    called a recount. 票号 that the other does not have tell of other ballots.
    """
    known: dict[object, list[PileCount]] = defaultdict(list)
    others = [pile for pile in piles if not _AGAIN.search(pile.name)][:_MOST]
    for pile in sorted((pile for pile in piles if pile.read), key=lambda pile: (len(pile.name), pile.name)):
        steps = _steps(pile.name, contest)
        team = _team(steps, pile)
        alike = known[(PurePosixPath(pile.name).parent, team) if team else steps]
        own = bool(team) or "遍" in pile.name or any(map(_A_BOX.search, steps))
        named = alike[:_MOST] + (others if _AGAIN.search(pile.name) else [])
        earlier = (one for one in named if (own and _steps(one.name, contest) == steps) or _are_near(one, pile))
        recounts = (one for one in alike[:_MOST] if _is_its_recount(pile, one))
        shorter = (one for one in others if len(piles) <= _MOST and _is_its_later_word(pile, one))
        of_its_place = known[place] if (place := _place(steps)) and not team else []
        namesakes = (one for one in of_its_place[:_MOST] if _are_near(one, pile))
        found = chain(earlier, recounts, shorter, namesakes)
        if first := next((one for one in found if not _numbered_apart(one, pile)), None):
            yield first, pile
        alike.append(pile)
        of_its_place.append(pile)


def _steps(name: str, contest: Contest) -> tuple[str, ...]:
    """Return folders, file and sheet without what tells one version of them from another, or names the contest."""
    file, *inside = name.split(" › ")
    names = (*PurePosixPath(file).parent.parts, called(file), *(called(f"{one}.x") for one in inside))
    bare = (_OF_THE_SAME.sub("", one) for one in names if not is_of(one, contest))
    return tuple(map(in_one_spelling, filter(None, bare)))


def _team(steps: Sequence[str], pile: PileCount) -> frozenset[tuple[int, str]]:
    """Return the team that a pile is called after or, failing that, that its title names."""
    return frozenset(teams_named("/".join(steps)) or teams_named(pile.team))


def _place(steps: Sequence[str]) -> str:
    """Return the part of the hall that a pile is called after, in whatever folder, with a typist or a time behind.

    >>> [_place(steps) for steps in (("甲", "东片"), ("东片小王",), ("东片1040",), ("东片2",), ("东片", "机关"))]
    ['东片', '东片', '东片', '', '']
    """
    said = _A_PLACE.fullmatch(next((step for step in reversed(steps) if not step.startswith("Sheet")), ""))
    return said[1] if said and not _OF_MORE.search(_A_TIME.sub("", said[2])) else ""


def _are_near(one: PileCount, other: PileCount) -> bool:
    pairs = zip(one.count.candidates, other.count.candidates, strict=True)
    apart = sum(abs(mine.approve - theirs.approve) for mine, theirs in pairs)
    by_hand = not (one.seen and other.seen)  # whoever counts strokes again gets a little else for many people
    return (one.read == other.read and apart <= _NEAR) or (by_hand and is_nearer(one.count, other.count, 2))


def _is_its_recount(pile: PileCount, other: PileCount) -> bool:
    """Whether one of two piles of one name and size is called counted again or corrected, however much has changed."""
    return of_one_size(pile.count, other.count) and any(_AGAIN.search(one.name) for one in (pile, other))


def _is_its_later_word(pile: PileCount, other: PileCount) -> bool:
    """Whether a pile is called as another of its size is, with any word behind: 一组（核定）. One is a tally sheet."""
    if (pile.seen and other.seen) or not of_one_size(pile.count, other.count):
        return False
    own, theirs = ([_ENDING.sub("", step) for step in one.name.split(" › ")] for one in (pile, other))
    added = [long.removeprefix(short) for long, short in zip(own, theirs, strict=False) if long != short]
    prefixed = len(own) == len(theirs) and all(map(str.startswith, own, theirs))
    return prefixed and len(added) == 1 and not added[0].isascii() and not _OF_MORE.search(added[0])


def _numbered_apart(one: PileCount, other: PileCount) -> bool:
    return bool(one.numbers.size and other.numbers.size) and not doubles([one.numbers, other.numbers])
