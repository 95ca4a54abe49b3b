"""What a clerk leaves beside some ballots is refused or warned of in every layout, and no honest sheet is.

    python tests/trust/same_traces.py

Layouts have readers of their own, so a check that one of them gains is easily missing in the others.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

from openpyxl import Workbook
from openpyxl.comments import Comment
from openpyxl.styles import Font, PatternFill

sys.path.insert(0, str(Path(__file__).parent.parent))

import tally
from building import a_workbook
from running import tally as run
from tally.ballots.ballot_file import read_ballot_file
from tally.domain.election import Election
from tally.domain.problem import Severity
from tally.sheets.paths import SheetPath

Rows = list[list[Any]]
PEOPLE, OTHERS = ("孙惊蛰", "周谷雨", "马立春", "王小满", "何秋分"), ("赵立夏", "丁芒种", "冯处暑")
NUMBERS, SOME = range(1, 41), (5, 12, 17)
BALLOTS = [Random(number).sample("○○○××", 5) for number in NUMBERS]
VOTES = [signs.count("○") for signs in zip(*BALLOTS, strict=True)]


def table(headings: Iterable[str], cells: Callable[[list[str]], Iterable[Any]] = list) -> Rows:
    return [["票号", *headings], *([number, *cells(signs)] for number, signs in enumerate(BALLOTS, 1))]


def named(signs: list[str]) -> list[str]:
    return [name for name, sign in zip(PEOPLE, signs, strict=True) if sign == "○"]


def ticks(signs: list[str]) -> list[int]:
    return [int(sign == "○") for sign in signs]


def behind(left: Rows, rows: Rows) -> Rows:
    return [[row[0], *cells, *row[1:]] for cells, row in zip(left, rows, strict=True)]


SECOND = [Random(-100 - number).sample("○○×", 3) for number in NUMBERS]
TIMES = [["提交时间"], *([f"10:{number:02}"] for number in NUMBERS)]
WITH_OFFICE = [f"党委委员-{name}" for name in PEOPLE]
TABLES = {
    "signs": table(PEOPLE),
    "answers": table(
        (f"{name}（{answer}）" for name in PEOPLE for answer in ("赞成", "不赞成")),
        lambda signs: ("√" * (sign == drawn) for sign in signs for drawn in "○×"),
    ),
    "names": table(["赞成的候选人"], lambda signs: ["、".join(named(signs))]),
    "a name a cell": table(["赞成1", "赞成2", "赞成3"], named),
    "office, names": table(["党委委员赞成的候选人"], lambda signs: ["、".join(named(signs))]),
    "office, signs": table(WITH_OFFICE),
    "office, ticks": table(WITH_OFFICE, ticks),
    "form, names": behind(TIMES, table(["1、请选出党委委员"], lambda signs: ["┋".join(named(signs))])),
    "form, ticks": behind(TIMES, table((f"1、党委委员({name})" for name in PEOPLE), ticks)),
    "both": behind([[*OTHERS], *SECOND], table(PEOPLE)),
    "both, offices": behind([[f"纪委委员-{name}" for name in OTHERS], *SECOND], table(WITH_OFFICE)),
}
LAYOUTS = (*TABLES, "turned", "folded", "stacked")

# A further column: its heading, what most ballots have there, and what a few have.
COLUMNS = {
    "已选": (3, 2), "赞成数": (3, 0), "合计": (3, 4), "复核": ("√", "×"), "核对": ("√", ""), "是否有效": ("是", "否"),
    "有效": ("√", ""), "有效票": (1, 0),
    "备注": ("", "作废"), "说明": ("", "同样的6张"), "组别": ("一组", "废票"), "": ("", "废"),
}  # fmt: skip
NOTES = {
    "void, a cell each": ["废票", *SOME],
    "void, one cell": ["无效票：5、12、17号"],
    "void, how many": ["无效票", "3张"],
    "written in": ["钱夏至", 32],
    "another box": ["另有流动票箱3张未录入"],
}
# A further row with something under each candidate: as the ballots have it, and otherwise.
RANKS = [1 + sum(other > own for other in VOTES) for own in VOTES]
MORE, LAST = [*VOTES[:-1], VOTES[-1] + 3], RANKS.index(max(RANKS))
OF_EACH: dict[str, tuple[list[Any], list[Any]]] = {
    "得票": (VOTES, MORE),
    "黑板": (VOTES, [30 if at == LAST else "" for at in range(len(PEOPLE))]),
    "排序": (RANKS, [6 - rank for rank in RANKS]),
}
DRESSES = {
    "struck": ("font", Font(strike=True)),
    "red": ("font", Font(color="FF0000")),
    "white": ("font", Font(color="FFFFFF")),
    "filled": ("fill", PatternFill("solid", fgColor="FF0000")),
    "no format": ("number_format", ";;;"),
    "comment": ("comment", Comment("作废", "")),
}
TRACES = (
    *(("column", heading) for heading in COLUMNS),
    *((side, note) for side in ("above", "below") for note in (*NOTES, *OF_EACH)),
    *((part, dress) for part in ("number", "last") for dress in DRESSES),
    *(("row", slip) for slip in ("empty", "wiped", "twice", "5-10", "5废")),
)


def drawn(layout: str, where: str, what: str, *, honest: bool) -> Workbook | None:
    """Return the workbook with a trace, or its `honest` twin; None where the layout has no place for it."""
    rows = [[*row] for row in TABLES.get(layout, TABLES["signs"])]
    few, note = () if honest else SOME, [] if honest else NOTES.get(what, [])
    if where == "column":
        rows = [[*row, COLUMNS[what][at in few] if at else what] for at, row in enumerate(rows)]
    if where == "row" and not honest:
        kept = rows[5][: 1 + layout.startswith("form")]
        blank = [*kept, *[""] * (len(rows[5]) - len(kept))]
        rows[5] = {"empty": blank, "wiped": [""] * len(blank), "twice": rows[4]}.get(what, [what, *rows[5][1:]])
    if what in OF_EACH:
        if "name" in layout or layout == "turned":
            return None
        votes = dict(zip(PEOPLE, OF_EACH[what][not honest], strict=True))
        over = (next((votes[one] for one in votes if one in text and "不" not in text), "") for text in rows[0][1:])
        note = [what, *over]
    for at in few if what in DRESSES else ():
        column = 0 if where == "number" else max(column for column, cell in enumerate(rows[at]) if cell)
        rows[at][column] = (rows[at][column], *DRESSES[what])
    if layout == "turned":
        rows = [[*column] for column in zip(*rows, strict=True)]
    if layout == "folded":
        rows = [[*left, "", *right] for left, right in zip(rows[:21], rows[:1] + rows[21:], strict=True)]
    rows = rows if not note else [note, *rows] if where == "above" else [*rows, [], note]
    return book_of([["纪委委员"], *second(), [], ["党委委员"], *rows] if layout == "stacked" else rows)


def second() -> Rows:
    return [["票号", *OTHERS], *([number, *signs] for number, signs in enumerate(SECOND, 1))]


def book_of(rows: Rows) -> Workbook:
    book = Workbook()
    for at, row in enumerate(rows, 1):
        for column, cell in enumerate(row, 1):
            value, *dress = cell if isinstance(cell, tuple) else (cell,)
            written = book.worksheets[0].cell(at, column, None if value == "" else value)
            if dress:
                setattr(written, *dress)
    return book


def an_election(folder: Path) -> Election:
    a_workbook(folder / "a.xlsx", {"党委委员": TABLES["signs"], "纪委委员": second()})
    assert run("init", "样板镇", "--from", "a.xlsx", "--seats", "3,2", "--present", 40, cwd=folder).status == 0
    return tally.load(folder / "样板镇")


def wrongly_read(election: Election, layout: str) -> dict[tuple[str, str], str]:
    """Return the traces of which nothing is said, and the codes of what is said of their honest twins."""
    wrong = {}
    for where, what in TRACES:
        for honest in (False, True)[: 1 + (where == "column" or what in OF_EACH)]:
            if book := drawn(layout, where, what, honest=honest):
                book.save(path := election.folder / "ballots.xlsx")
                problems = read_ballot_file(election, SheetPath(path)).problems
                codes = sorted({one.code for one in problems if one.severity is not Severity.INFO})
                if bool(codes) == honest or codes == ["T353"]:  # which names no cause
                    wrong[where, what] = " ".join(codes) or "unsaid"
    return wrong


if __name__ == "__main__":
    with TemporaryDirectory() as home:
        listed = an_election(Path(home))
        for one in LAYOUTS:
            print(one, wrongly_read(listed, one))
