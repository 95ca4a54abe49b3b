"""票号 that lack between others (缺号), and those that two teams have where one goes on from the other."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import accumulate, pairwise

import numpy as np

from tally.ballots.ballot_numbers import WITHHELD
from tally.counting.seen_numbers import Numbers
from tally.domain.regex import regex

MOST_IN_A_ROW = 3  # numbers that are told one by one
_OF_A_TEAM = regex(r"^\w\W?$|[\d组团箱]")  # before a number; the ballots that lack may then be another team's
LAST_DIGITS = regex(r"(?s)(.*?)(\d{1,9})号?")
_LETTER = "(-?[A-Za-z甲乙丙丁])"
_LETTER_LAST, _LETTER_FIRST = regex(rf"(\d{{1,9}}){_LETTER}"), regex(f"^{_LETTER}(.*)")
_NOTED = regex(r"(\d{1,9})(?:\([^\d组团]+\)|×\d{1,4})")  # 41（流动）, 60×6
_OF_CANDIDATES = regex(WITHHELD)  # the figures in 差8、9号 number no ballots
_A_BUNDLE, _HUNDRED = 10, 100
_A_TEAM = 5  # no other team has so many times fewer ballots than the one before it

_Runs = dict[str, list[tuple[int, int]]]  # first numbers and stops, by what stands before them


def gaps(parts: Iterable[Numbers], lacking: int, *, to_the_end: bool = False, more: int = 0) -> list[str]:
    """Return the 票号 that are not there though others before and behind them are, or that a numbering from 1
    has; with `to_the_end` also those that follow, where nothing else lacks.

    Stretches longer than the ballots `lacking` are nobody's: teams number from 101 and from 201. A few `more`
    are told where no team would begin behind them: then some ballots have numbers beyond the last, or are there twice.

    >>> gaps([Numbers.of(np.array([2, 3, 5, 101, 103, 104]))], 3)
    ['1', '4', '102']
    >>> gaps([Numbers.of(np.array([1, 2, 8]))], 5)
    ['3–7']
    >>> gaps([Numbers.of(np.array([1, 2, 4]))], 3, to_the_end=True)
    ['3', '5', '6']
    >>> gaps([Numbers.of(np.zeros(0, dtype=np.int64), ["A-1", "A-3", "B-1"])], 1)
    ['A-2']
    >>> gaps([Numbers.of(np.zeros(0, dtype=np.int64), ["DW-002", "DW-003"])], 2, to_the_end=True)
    ['DW-001', 'DW-004']
    >>> gaps([Numbers.of(np.zeros(0, dtype=np.int64), ["001-A", "003-A", "001-B"])], 1)
    ['002-A']
    >>> gaps([Numbers.of(np.array([1, 3, 5]), ["*2", "*4"])], 1)
    []
    >>> gaps([Numbers.of(np.array([1, 3, 4, 6]), ["F2", "F5", "7×3"])], 3)
    []
    >>> [gaps([Numbers.of(np.array([1, 2, last]))], 2, more=9) for last in (7, 6)]
    [['3–6'], []]
    >>> gaps([Numbers.of(np.arange(1, 9)), Numbers.of(np.array([3, 5]))], 2)
    []
    """
    parts = [*parts]
    if lettered := _letters_first(parts):
        found = gaps(lettered, lacking, to_the_end=to_the_end, more=more)
        return [_LETTER_FIRST.sub(r"\2\1", number) for number in found]
    runs, widths = _by_prefix(parts)
    firsts = {int(starts.min()) for starts, _ in (part.runs for part in parts) if len(starts)}
    between: list[tuple[str, range]] = []
    due = _first_due(runs)
    for prefix, held in runs.items():
        in_order = sorted(held)
        reached = accumulate((stop for _, stop in in_order), max)  # a long run may hold several short ones
        ends = zip((due.get(prefix, 1), *reached), in_order, strict=False)
        between += [(prefix, range(stop, first)) for stop, (first, _) in ends if stop < first]
    left = lacking - sum(len(gap) for _, gap in between)
    used = [prefix for prefix, held in runs.items() if held]
    few = (
        len(used) == 1
        and len(used[0]) == 1
        and used[0].isascii()
        and _A_TEAM * left <= sum(part.size for part in parts)
    )
    if to_the_end and left > 0 and len(used) == 1 and (few or not _OF_A_TEAM.search(used[0])):
        last = max(stop for _, stop in runs[used[0]])
        between.append((used[0], range(last, last + left)))
    found = []
    for prefix, whole in between:
        first = whole[-(whole[-1] % _HUNDRED) :]  # 201 and 202, where a team begins at 203
        gap = first if len(whole) > lacking and whole.start > 1 and len(first) <= MOST_IN_A_ROW else whole
        begins = gap.start == 1 or gap.stop % 5 == 1 or gap.stop in firsts
        if len(gap) <= lacking + (0 if begins else more):
            form = f"0{widths.get(prefix, 1)}"
            stretch = f"{prefix}{gap[0]:{form}}–{gap[-1]:{form}}"
            found += [stretch] if len(gap) > MOST_IN_A_ROW else [f"{prefix}{at:{form}}" for at in gap]
    return found


def _letters_first(parts: Sequence[Numbers]) -> list[Numbers]:
    """Return 票号 that all end with their team's letter (001-A) with that before them; nothing of any others."""
    if not all(len(part.texts) == part.size and all(map(_LETTER_LAST.fullmatch, part.texts)) for part in parts):
        return []
    turned = ([_LETTER_LAST.sub(r"\2\1", text) for text in part.texts] for part in parts)
    return [Numbers.of(np.zeros(0, dtype=np.int64), texts) for texts in turned if texts]


def overlaps(parts: Iterable[Numbers]) -> list[str]:
    """Return the numbers that one team ends with and the next begins with, each under its own letter."""
    runs, _ = _by_prefix(parts)
    series = _first_due(runs) or _first_due(runs, _A_BUNDLE)
    return [str(at) for prefix, due in series.items() for at in range(min(runs[prefix])[0], due)]


def _first_due(runs: _Runs, shared: int = MOST_IN_A_ROW) -> dict[str, int]:
    """Return with which number each series would begin, where all go on from one another: A-40, B-41. So many
    numbers may be `shared`.

    >>> _first_due({"A": [(1, 41)], "B": [(40, 81)]}), _first_due({"A": [(1, 41)], "B": [(3, 41)]})
    ({'B': 41}, {})
    >>> [_first_due({"A": [(1, 13)], "B": [(first, 25)]}, shared=10) for first in (8, 4)]  # B lost its first three
    [{'B': 13}, {}]
    """
    steps = [*pairwise(sorted((min(held)[0], max(held)[1], prefix) for prefix, held in runs.items() if held))]
    late = shared == MOST_IN_A_ROW or all(one[0] + one[1] < 2 * other[0] for one, other in steps)
    run_on = late and all(
        max(one[0], 1, one[1] - shared - 1) < other[0] and one[1] + 1 < other[1] for one, other in steps
    )
    return {other[2]: one[1] for one, other in steps} if run_on else {}


def _by_prefix(parts: Iterable[Numbers]) -> tuple[_Runs, dict[str, int]]:
    runs: _Runs = defaultdict(list)
    widths: dict[str, int] = {}  # of numbers that are filled up with noughts
    noted: list[int] = []
    for part in parts:
        starts, stops = part.runs
        runs[""] += zip(starts.tolist(), stops.tolist(), strict=True)
        for text in part.texts:
            if ending := _NOTED.fullmatch(text):
                noted.append(int(ending[1]))
            elif (ending := LAST_DIGITS.fullmatch(text)) and not _OF_CANDIDATES.match(text):
                series = ending[1].upper() if any(map(str.isalnum, ending[1])) else ""  # a star only points at a number
                runs[series].append((int(ending[2]), int(ending[2]) + 1))
                widths |= {series: len(ending[2])} if series and ending[2].startswith("0") else {}
    plain = runs[""]
    if len(noted) <= _HUNDRED and not any(at <= number < end for number in noted for at, end in plain):
        plain += ((number, number + 1) for number in {*noted})  # else they have a numbering of their own
    for series in [one for one in runs if one and len(runs[one]) <= MOST_IN_A_ROW and len(runs) <= _HUNDRED]:
        own, ends = runs[series], {end for _, end in (*plain, *runs[series])}
        follow = all(first in ends for first, _ in own)
        if follow and not any(at <= first < end for first, _ in own for at, end in plain):
            plain += runs.pop(series)  # F21 between 20 and 22
    return runs, widths
