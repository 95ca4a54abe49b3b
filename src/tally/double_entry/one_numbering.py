"""One set of 票号 for an agreed entry whose teams each numbered from 1 (票号并成一套).

The 票号 is written on the paper, and rulings and samples go by it. So it stays, behind its team: 第2组-5. Numbered
through, the entry would have a ballot 5 that is another team's, and a ruling would fall on it unnoticed.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from tally.ballots.ballot_numbers import in_short, number_key
from tally.ballots.other_team import team_called, teams_named
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.double_entry.entry import Typed
from tally.double_entry.reconcile import Matched
from tally.sheets.table import address

_REMEDY = say("照新的票号在选票堆里找票；甲的“裁定”表已随着改号，别处的裁定要改票号")


def are_one_set(numbers: Sequence[str]) -> bool:
    """Whether every row has a 票号 of its own."""
    return all(numbers) and len({*map(number_key, numbers)}) == len(numbers)


def one_set(matched: Matched, rows: Sequence[Typed]) -> tuple[list[str], Problem]:
    """Return a 票号 for each of the `rows` that stand, and what people must know of them (T893). A pile that has no
    set of its own is numbered from 1 (T613)."""
    of_the_first = {b.batch.name: a.batch.name for a, b in matched.pairs if a and b}
    piles: dict[str, list[Typed]] = {}
    for row in rows:
        piles.setdefault(of_the_first.get(row.batch.name, row.batch.name), []).append(row)
    if len(piles) == 1:
        found = say("核定后的票号重新编为1到{count}", count=len(rows))
        return from_one(rows), warning("T613", matched.contest.office, found, _REMEDY)
    numbers, told, all_kept = dict[Typed, str](), [], True
    for (pile, own), prefix in zip(piles.items(), _prefixes(piles), strict=True):
        typed = [row.number for row in own]
        kept = are_one_set(typed)
        all_kept &= kept
        new = [f"{prefix}-{number}" for number in (map(number_key, typed) if kept else from_one(own))]
        numbers.update(zip(own, new, strict=True))
        words = say("{pile} 票号{numbers}", pile=pile, numbers=in_short(new, 1))
        told.append(words if kept else say("{text}，{word}", text=words, word=say("照录入的次序重新编过")))
    found = say("核定后的票号前面写明是哪一摞：{piles}", piles=tuple(told))
    office = matched.contest.office
    said = warning("T893", office, found, _REMEDY) if all_kept else warning("T613", office, found, _REMEDY)
    return [numbers[row] for row in rows], said


def from_one(rows: Sequence[object]) -> list[str]:
    """Return the 票号 from 1 for so many rows."""
    return [str(at + 1) for at in range(len(rows))]


def _prefixes(piles: Iterable[str]) -> list[str]:
    """Return each pile's team; a letter where it has none to itself. Other words would be read as said of the ballot.

    >>> _prefixes(["甲/一组.xlsx", "甲/三组.xlsx › 党委委员", "甲/无效票.xlsx", "甲/二组上.xlsx", "甲/二组下.xlsx"])
    ['第1组', '第3组', 'C', 'D', 'E']
    """
    teams = ["".join(team_called(*team) for team in sorted(teams_named(pile))) for pile in piles]
    times = Counter(teams)
    return [team if team and times[team] == 1 else address(0, at).rstrip("1") for at, team in enumerate(teams)]
