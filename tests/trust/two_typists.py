"""Both typists err, among ballots that look alike: is every mistyped ballot named to those who settle?

Run by `make slips`, with the number of stacks of each kind; the figures stand in docs/assurance.md.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from random import Random

from tally.ballots.matrix import read_matrix
from tally.domain.election import Contest, Method
from tally.domain.kinds import Kind
from tally.domain.legend import L1
from tally.domain.people import Candidate
from tally.double_entry.entry import Entry
from tally.double_entry.look_up import whole_ballots
from tally.double_entry.reconcile import matched_ballots
from tally.sheets.grid import grid_of_rows

NAMES = ("甲一", "乙二", "丙三", "丁四", "戊五", "己六", "庚七", "辛八", "壬九")
VOTES = {
    "2选1": ["○×", "×○"],
    "9选7": ["○○○○○○○××"] * 5 + ["○○○○○○×○×"] * 4 + ["○○○○○××○○", "○○○○×○○○×", "×○○○○×○○○"],
}
# Which 票号 are typed (the paper's, the row's, none), and how often the second typist has one of the papers.
WAYS = {
    "票号都对": ("paper", 1),
    "漏一张，票号跳过": ("paper", 0),
    "重一张，票号也重": ("paper", 2),
    "漏一张，票号接着编": ("row", 0),
    "没有票号": ("", 1),
}


def is_any_hidden(vote: str, way: str, seed: int) -> bool:
    """Whether a ballot that the first typist has wrong is named nowhere. Each mistypes one to three other ones."""
    chance, patterns, (numbers, times) = Random(seed), VOTES[vote], WAYS[way]
    people = tuple(Candidate(name, name) for name in NAMES[: len(patterns[0])])
    contest = Contest(
        id="committee",
        office="党委委员",
        kind=Kind.DW,
        seats=patterns[0].count("○"),
        candidates=people,
        writein_boxes=0,
    )
    papers = chance.choices(patterns, k=chance.choice([30, 60, 150]))
    odd, *places = chance.sample(range(len(papers) - 1), 7)
    entries = []
    for side in (0, 1):
        rows = [*enumerate(papers, start=1)]
        for at in places[3 * side :][: chance.randint(1, 3)]:
            rows[at] = at + 1, chance.choice([one for one in patterns if one != papers[at]])
        rows[odd : odd + 1] *= times if side else 1
        entries.append(rows)
    matched = matched_ballots(contest, *(_entry(contest, rows, numbers) for rows in entries))
    named = {one.first for one in matched.differences} | {row for _, rows, _ in whole_ballots(matched) for row in rows}
    return any(row not in named for row, _ in matched.pairs if row and entries[0][row.at][1] != papers[row.at])


def _entry(contest: Contest, rows: Sequence[tuple[int, str]], numbers: str) -> Entry:
    lines = [("票号", *(who.name for who in contest.candidates))]
    lines += [(str(row if numbers == "row" else paper), *signs) for row, (paper, signs) in enumerate(rows, start=1)]
    grid = grid_of_rows("a.xlsx", contest.office, [line[not numbers :] for line in lines])
    batch = read_matrix(grid, contest, Method(legend=L1), "a.xlsx", doubles=True).batch
    assert batch is not None
    return Entry({contest.id: (batch,)}, {contest.id: (grid,)}, (), ())


if __name__ == "__main__":
    for one in WAYS:
        print(one, *(sum(is_any_hidden(vote, one, seed) for seed in range(int(sys.argv[1]))) for vote in VOTES))
