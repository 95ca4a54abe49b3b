"""Two tables on one sheet, in any two layouts: ballots are never passed over for their sums, or for other ballots.

python tests/trust/two_tables.py
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from itertools import product, zip_longest
from pathlib import Path
from tempfile import TemporaryDirectory

sys.path.insert(0, str(Path(__file__).parent.parent))

from tally.ballots.ballot_file import read_ballot_file
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.problem import Severity, errors_among
from tally.sheets.paths import SheetPath
from trust.same_traces import PEOPLE, TABLES, VOTES, Rows, an_election, book_of

LAYOUTS = (*(one for one in TABLES if "both" not in one), "turned", "long", "序号", "no numbers", "names, 序号")
PLACES = tuple(product(("above", "below", "left", "right"), (0, 1)))  # and how many empty lines part them


def ballots(layout: str, first: int = 1, last: int = 40) -> Rows:
    head, *rows = TABLES.get(layout.removesuffix(", 序号"), TABLES["signs"])
    rows = [["序号" if "序号" in layout else head[0], *head[1:]], *rows[first - 1 : last]]
    if layout == "long":
        marks = ([row[0], *mark] for row in rows[1:] for mark in zip(PEOPLE, row[1:], strict=True))
        return [["票号", "候选人", "符号"], *marks]
    if layout == "turned":
        return [[*column] for column in zip(*rows, strict=True)]
    return [row[layout == "no numbers" :] for row in rows]


def sums(votes: list[int], of: int = 40) -> Rows:
    people = ([name, got, of - got, 0] for name, got in zip(PEOPLE, votes, strict=True))
    return [["姓名", "赞成", "不赞成", "弃权"], *people, ["收回选票", of], ["有效票", of], ["无效票", 0]]


STALE = [sorted(VOTES, reverse=True)[sorted(range(5), key=VOTES.__getitem__).index(at)] for at in range(5)]
SUMS = {
    "right": sums(VOTES),
    "stale": sums(STALE),
    "another box": sums([6, 5, 0, 6, 1], 6),
    "stale votes": [["姓名", "得票"], *map(list, zip(PEOPLE, STALE, strict=True))],
}


def together(table: Rows, other: Rows, side: str, gap: int) -> Rows:
    first, second = (other, table) if side in ("above", "left") else (table, other)
    if side in ("above", "below"):
        return [*first, *[[]] * gap, *second]
    width = len(first[0]) + gap
    return [[*one, *[""] * (width - len(one)), *two] for one, two in zip_longest(first, second, fillvalue=[])]


def verdict(election: Election, rows: Rows, *, honest: bool) -> str:
    book_of(rows).save(path := election.folder / "ballots.xlsx")
    read = read_ballot_file(election, SheetPath(path))
    if errors_among(read.problems):
        return "refused"
    if sum(pile.ballots for pile in read.piles if isinstance(pile, Batch)) != 40:
        return "WRONG: ballots passed over"
    warned = bool(read.totals) or any(one.severity is Severity.WARNING for one in read.problems)
    return "warned" if warned else "read" if honest else "WRONG: figures unsaid"


def verdicts(election: Election, layout: str) -> Iterator[str]:
    for place, other in product(PLACES, (*SUMS, *LAYOUTS)):
        tables = (ballots(layout), SUMS[other]) if other in SUMS else (ballots(layout, 1, 36), ballots(other, 37))
        found = verdict(election, together(*tables, *place), honest=other in ("right", *LAYOUTS))
        yield f"{found} {layout} + {other} {place}" if "WRONG" in found else found


if __name__ == "__main__":
    with TemporaryDirectory() as home:
        listed = an_election(Path(home))
        times = Counter(found for one in LAYOUTS for found in verdicts(listed, one))
    print(*sorted(times.items()), sep="\n")
    sys.exit(any("WRONG" in found for found in times))
