"""A column declared in `BALLOT_COLUMNS` is known wherever ballots go: layouts, formats, double entry, corrections."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from refuse import layouts
from refuse.layouts import Rows
from running import Run, tally
from tally.ballots.ballot_columns import BALLOT_COLUMNS, meanings
from typists import settled

pytestmark = pytest.mark.long

# By heading: what the second of four rows holds, the ballots and the valid ones that makes, what nothing reads
# ("" where every text means something).
EXAMPLES = {
    "整票无效": ("破损", 4, 3, "也许"),
    "张数": ("3", 6, 6, "半张"),
}
# Declared as Python starts, and nowhere else: it shows that the declaration is all that a column needs.
INVENTED = """
from tally.ballots.ballot_columns import BALLOT_COLUMNS, BallotColumn, error, say
BALLOT_COLUMNS["creases"] = BallotColumn(
    "折痕", (), {"": 0, "2": 2}.get, lambda where, text: error("T340", where, say("备注"), say("备注"))
)
"""
CELLS = EXAMPLES | {"折痕": ("2", 4, 4, "许多")}
Tally = Callable[..., Run]


@pytest.fixture(params=[*EXAMPLES, pytest.param("折痕", marks=pytest.mark.long)])
def heading(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture
def town(heading: str, tmp_path: Path) -> Path:
    return a_folder(tmp_path / "town", present=CELLS[heading][1])


@pytest.fixture
def run(heading: str, town: Path) -> Tally:
    if heading in EXAMPLES:
        return partial(tally, cwd=town)
    (town.parent / "sitecustomize.py").write_text(INVENTED, encoding="utf-8")
    return partial(tally, cwd=town, PYTHONPATH=str(town.parent))


def typed(path: Path, heading: str, text: str, layout: str = "matrix") -> None:
    first, *rest = layouts.LAYOUTS["matrix" if layout == "transposed" else layout]()
    rows: Rows = [[*first, heading], *([*row, text if row[0] == 2 else ""] for row in rest)]
    a_workbook(path, {"党委委员": [*zip(*rows, strict=True)] if layout == "transposed" else rows})


def ballots(done: Run) -> tuple[int, int]:
    assert done.status in (0, 3), done.out
    figures = done.json["contests"][0]["ballots"]
    return figures["collected"], figures["valid"]


def test_every_column_with_a_meaning_has_its_example_and_its_own_headings() -> None:
    assert meanings().keys() == EXAMPLES.keys()
    assert all(means("") not in (None, means(EXAMPLES[column][0])) for column, means in meanings().items())
    headings = [text for column in BALLOT_COLUMNS.values() for text in {column.heading, *column.synonyms}]
    assert len(headings) == len({*headings})


@pytest.mark.parametrize("layout", ["matrix", "transposed", "three-columns", "names", "long"])
def test_it_is_read_in_every_layout(layout: str, heading: str, town: Path, run: Tally) -> None:
    text, collected, valid, nonsense = CELLS[heading]
    if nonsense:
        typed(town / "a.xlsx", heading, nonsense, layout)
        refused = run("count", "a.xlsx")
        assert refused.status == 1
        if layout == "long" and heading in ("整票无效", "张数"):
            assert "T331" in refused.err
            return
        assert "T331" not in refused.err
    typed(town / "a.xlsx", heading, text, layout)
    assert ballots(run("count", "a.xlsx", "--json")) == (collected, valid)


@pytest.mark.parametrize("file", ["党委委员.parquet", "党委委员.csv"])
def test_it_is_kept_in_other_formats(file: str, heading: str, town: Path, run: Tally) -> None:
    typed(town / "a.xlsx", heading, CELLS[heading][0])
    assert run("convert", "a.xlsx", file).status == 0
    assert run("reconcile", "a.xlsx", file, "--json").json["differences"] == []
    assert ballots(run("count", file, "--json")) == CELLS[heading][1:3]


def test_two_entries_are_compared_in_it_where_one_alone_has_it(heading: str, town: Path, run: Tally) -> None:
    text = CELLS[heading][0]
    a_workbook(town / "a.xlsx", {"党委委员": layouts.matrix()})
    typed(town / "b.xlsx", heading, text)
    [found] = run("reconcile", "a.xlsx", "b.xlsx", "--out", "sheet.xlsx", "--json").json["differences"]
    assert (found["ballot"], found["column"], found["b"], found["b_cell"]) == ("2", heading, text, "党委委员!F3")
    settled(town / "sheet.xlsx", [text])
    assert run("reconcile", "a.xlsx", "b.xlsx", "--apply", "sheet.xlsx", "--out", "agreed.xlsx").status == 0
    assert run("reconcile", "agreed.xlsx", "b.xlsx", "--json").json["differences"] == []
    assert ballots(run("count", "agreed.xlsx", "--json")) == CELLS[heading][1:3]


def test_a_correction_in_it_is_named_and_recounted(heading: str, town: Path, run: Tally) -> None:
    text, collected, _, _ = CELLS[heading]
    typed(town / "ballots.xlsx", heading, "")
    run("count", "ballots.xlsx", "--collected", 4)
    typed(town / "ballots.xlsx", heading, text)
    run("count", "ballots.xlsx", "--collected", collected)
    assert f"票号2：{heading} 空→{text}" in run("diff").out
    recount = subprocess.run([sys.executable, "-X", "utf8", town / "out/recount.py"], capture_output=True, check=False)
    assert recount.returncode == 0, f"recount.py does not read {heading}: {recount.stdout.decode()}"
