"""The short cut through files in columns gives what the reader of sheets gives, and is taken by real ballots."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from building import NAMES, a_contest, an_election
from tally.ballots.columnar import column_file
from tally.counting.piles import read_piles

ROWS = column_file.LONG + 1
BLANK = dict.fromkeys(NAMES, "")
USUAL = (
    {"另选他人1": "钱夏至", "另选他人1符号": "○"},
    {"另选他人1": "孙立冬", "另选他人1符号": "×"},
    {"整票无效": "破损"},
    {**BLANK, "备注": "空白票"},
    {NAMES[0]: "O", "备注": "第二组"},
)
SAID = (
    {"另选他人1符号": "○"},
    {"另选他人1": "钱夏至主任", "另选他人1符号": "○"},
    {"整票无效": "其他"},
    {"备注": "空白票"},
    {"备注": "票号7作废"},
    {"张数": "3"},
    BLANK,
)


def a_file(folder: Path, nothing: str | None, odd: dict[str, str], at: int) -> str:
    chance = Random(1)
    beside = dict.fromkeys(("另选他人1", "另选他人1符号", "整票无效", "备注", "张数"), nothing)
    rows = [
        {"票号": row + 1, **dict(zip(NAMES, chance.sample("○○××", 4), strict=True)), **beside} for row in range(ROWS)
    ]
    for number, row in enumerate(chance.sample(range(10, ROWS - 1), 50)):
        rows[row] |= USUAL[number % len(USUAL)]
    for row in rows[::3]:  # there a name written in is one too many
        row |= dict.fromkeys(NAMES[:3], "○") if row[NAMES[0]] else {}
    rows[at] |= odd
    pq.write_table(pa.Table.from_pylist(rows), folder / "committee.parquet")
    return str(folder / "committee.parquet")


def counted(file: str) -> tuple[object, ...]:
    read = read_piles(an_election(a_contest(3, NAMES, writein_boxes=1), present=ROWS), [file])
    return [pile.count for pile in read.piles.get("committee", ())], [one.as_json() for one in read.problems]


@pytest.mark.parametrize(("nothing", "at"), [("", 3), (None, -1)])
@pytest.mark.parametrize("odd", [*USUAL, *SAID])
def test_it_is_the_same_by_either_way(
    odd: dict[str, str], nothing: str | None, at: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = a_file(tmp_path, nothing, odd, at)
    with monkeypatch.context() as patch:
        patch.setattr(column_file, "plain_columns", lambda *_: None)
        as_a_sheet = counted(file)
    assert bool(as_a_sheet[1]) == (odd in SAID)
    if odd in USUAL:
        monkeypatch.delattr(column_file, "_of_sheet")  # the long way is not taken
    assert counted(file) == as_a_sheet
