"""`tally convert`: the same ballots in another format, and back."""

from __future__ import annotations

import contextlib
import gc
import json
import shutil
import time
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import openpyxl
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tables import table
from tally.documents.entries.ballot_table import copy_columns
from tally.domain.problem import Problems
from tally.folder.election import read_election
from tally.records.count_election import count_election
from tally.sheets.parquet import ColumnFile

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).parents[2] / "sample_ballots"


@pytest.mark.parametrize("suffix", [".parquet", ".arrow", ".csv"])
def test_a_converted_congress_counts_alike(tmp_path: Path, suffix: str) -> None:
    folder = tmp_path / "congress"
    shutil.copytree(SAMPLES / "congress", folder, ignore=shutil.ignore_patterns("out"))
    files = []
    for office, name in (("党委委员", "committee"), ("纪委委员", "discipline")):
        files.append(folder / f"{name}{suffix}")
        assert tally("convert", f"{folder}/ballots.xlsx#{office}", files[-1], "--election", folder).status == 0
    sheets = tally("count", folder / "ballots.xlsx", "--election", folder, "--json").json
    columns = tally("count", *files, "--election", folder, "--json", "--out", tmp_path / "out").json
    for one in (sheets, columns):
        for contest in one["contests"]:
            del contest["piles"]
    assert columns["contests"] == sheets["contests"]


def test_a_problem_in_a_converted_file_names_the_cell_of_the_original(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", present=10)
    rows = [("标题",), *ballot_rows(TEN)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    assert tally("convert", folder / "ballots.xlsx", folder / "committee.parquet").status == 0
    content = pq.read_table(folder / "committee.parquet")
    marks = content.column("乙二").to_pylist()
    at = content.column_names.index("乙二")
    content = content.set_column(at, "乙二", pa.array([*marks[:3], "昨天", *marks[4:]]))
    pq.write_table(content, folder / "committee.parquet")
    run = tally("count", folder / "committee.parquet", "--json")
    assert [problem["place"] for problem in run.json["problems"]] == ["committee.parquet › 党委委员 › C6"]


def test_what_cannot_be_converted(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    assert tally("convert", folder / "ballots.xlsx", folder / "x.doc").status == 2
    assert tally("convert", folder / "ballots.xlsx", folder / "ballots.xlsx").status == 2
    assert tally("convert", folder / "missing.xlsx", folder / "x.parquet", "--election", folder).status == 1
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([*TEN, ("○", "昨天", "", "")])})
    assert tally("convert", folder / "ballots.xlsx", folder / "x.parquet").status == 1
    assert not (folder / "x.parquet").exists()
    assert [path.name for path in folder.iterdir() if path.name.startswith(".")] == []


@pytest.mark.parametrize("between", [".parquet", ".arrow"])
def test_back_into_a_workbook(tmp_path: Path, between: str) -> None:
    folder = a_folder(tmp_path / "town", present=10)
    typed = ballot_rows(TEN)
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("标题",), *typed]})
    columns, back = folder / f"committee{between}", folder / "back.xlsx"
    assert tally("convert", f"{folder}/ballots.xlsx#党委委员", columns).status == 0
    assert tally("convert", columns, back).status == 0
    sheet = openpyxl.load_workbook(back)["党委委员"]
    values = [[cell.value for cell in row] for row in sheet.iter_rows()]
    assert values[0] == [*typed[0], "行"]
    assert [row[-1] for row in values[1:]] == list(range(3, 13))
    assert [[value or "" for value in row[:-1]] for row in values[1:]] == [list(row) for row in typed[1:]]
    assert {cell.data_type for row in sheet.iter_rows() for cell in row} == {"s", "n"}
    counted = [tally("count", path, "--json", "--out", tmp_path / path.stem).json for path in (columns, back)]
    for one in counted:
        del one["contests"][0]["piles"]
    assert counted[0]["contests"] == counted[1]["contests"]


def test_texts_in_a_workbook_stay_texts(tmp_path: Path) -> None:
    texts = ["=1+1", "0012", None]
    signs = {name: pa.array(["○", "×", ""]).dictionary_encode() for name in NAMES}
    pq.write_table(table(**signs, 票号=pa.array([1, 1 << 60, 3]), 备注=pa.array(texts)), tmp_path / "a.parquet")
    assert tally("convert", tmp_path / "a.parquet", tmp_path / "a.xlsx").status == 0
    written = (tmp_path / "a.xlsx").read_bytes()
    time.sleep(2.1)  # a zip tells two seconds apart
    assert tally("convert", tmp_path / "a.parquet", tmp_path / "a.xlsx").status == 0
    assert (tmp_path / "a.xlsx").read_bytes() == written
    rows = list(openpyxl.load_workbook(tmp_path / "a.xlsx")["a"].iter_rows(min_row=2))
    assert [(row[-1].value, row[-1].data_type) for row in rows] == [("=1+1", "s"), ("0012", "s"), (None, "n")]
    assert [row[0].value for row in rows] == [1, str(1 << 60), 3]


@pytest.mark.parametrize(
    ("content", "code"),
    [
        (table(), "T485"),
        (table(**dict.fromkeys(NAMES, pa.array(["○", "×", "\x01"]))), "T485"),
        (pa.table({"票号": pa.array(np.arange(1 << 20))}), "T484"),
    ],
)
def test_what_no_sheet_can_hold(tmp_path: Path, content: pa.Table, code: str) -> None:
    pq.write_table(content, tmp_path / "a.parquet")
    run = tally("convert", tmp_path / "a.parquet", tmp_path / "a.xlsx")
    assert (run.status, code in run.err) == (1, True)
    assert [one.name for one in tmp_path.iterdir()] == ["a.parquet"]


def test_ballots_of_one_contest_in_two_sheets_are_not_converted_by_half(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", present=10)
    header, *rows = ballot_rows(TEN)
    a_workbook(folder / "ballots.xlsx", {"党委委员": [header, *rows[:5]], "committee": [header, *rows[5:]]})
    refused = tally("convert", folder / "ballots.xlsx", folder / "committee.parquet")
    assert refused.status == 1
    assert "T483" in refused.err
    assert not (folder / "committee.parquet").exists()
    for sheet in ("党委委员", "committee"):
        to = folder / f"{sheet}.parquet"
        assert tally("convert", f"{folder / 'ballots.xlsx'}#{sheet}", to).status == 0
        assert pq.read_table(to).num_rows == 5


@pytest.mark.parametrize("name", ["甲组[1]", "甲组:二/三", "甲" * 40, "'甲组'", "甲\x01组"])
def test_a_sheet_is_named_as_a_workbook_may_name_it(name: str, tmp_path: Path) -> None:
    texts = table(**{name: pa.array(["○", "×", ""]) for name in NAMES})
    source = {"sheet": name, "columns": {}}
    pq.write_table(texts.replace_schema_metadata({"tally.source": json.dumps(source)}), tmp_path / "a.parquet")
    run = tally("convert", tmp_path / "a.parquet", tmp_path / "a.xlsx")
    assert (run.status, len(run.err.splitlines())) == (0, 1)
    [title] = openpyxl.load_workbook(tmp_path / "a.xlsx").sheetnames
    assert title.startswith(name[:1].replace("'", "_"))
    assert len(title) <= 31


@pytest.mark.parametrize(
    "column",
    [pa.array([1, 2, 0], pa.uint8()), pa.array([b"\xff"] * 3), pa.array([[1]] * 3), pa.array([{"a": 1}] * 3)],
)
def test_what_plain_text_would_not_tell_apart(column: pa.Array, tmp_path: Path) -> None:
    """The code 0 is an abstention; a legend of digits may read the text 0 as opposed."""
    texts = table(**{name: pa.array(["○", "×", ""]) for name in NAMES})
    pq.write_table(texts.set_column(1, NAMES[0], column), tmp_path / "a.parquet")
    refused = tally("convert", tmp_path / "a.parquet", tmp_path / "a.csv")
    assert refused.status == 1
    assert "T485" in refused.err
    assert not (tmp_path / "a.csv").exists()


def test_no_byte_of_converted_marks_changes_unseen(tmp_path: Path) -> None:
    """Each page carries a checksum. Without it another code, or another sign of the dictionary, would be believed."""
    folder = a_whole_folder(tmp_path / "town")
    path = folder / "committee.parquet"
    assert tally("convert", folder / "ballots.xlsx", path, "--election", folder).status == 0
    election = read_election(folder / "election.toml")
    whole = count_election(election, [str(path)])[1]["contests"]
    content = path.read_bytes()
    marks = pq.read_metadata(path).row_group(0).column(1)
    begin = marks.dictionary_page_offset or marks.data_page_offset
    for at in range(begin, begin + marks.total_compressed_size, 3):
        path.write_bytes(content[:at] + bytes([content[at] ^ 1]) + content[at + 1 :])
        try:
            found = count_election(election, [str(path)])[1]["contests"]
        except Problems as refused:
            found = {problem.code for problem in refused.problems}
        assert found in (whole, {"T306"}), at


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="this system has no disk that is always full")
@pytest.mark.parametrize("suffix", [".parquet", ".arrow", ".csv", ".xlsx"])
def test_a_full_disk_is_said_in_one_sentence(
    suffix: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    @contextlib.contextmanager
    def full(path: Path) -> Iterator[Path]:
        yield Path("/dev/full")

    texts = table(**{name: pa.array(["○", "×", ""]) for name in NAMES})
    pq.write_table(texts, tmp_path / "a.parquet")
    with pytest.raises(OSError, match="No space left"):
        copy_columns(ColumnFile(tmp_path / "a.parquet", "a.parquet"), tmp_path / f"b{suffix}", full)
    gc.collect()
    assert capfd.readouterr().err == ""


@pytest.mark.long
@pytest.mark.parametrize("target", ["乙.xlsx", "乙.csv"])
def test_no_sheet_is_written_over_that_somebody_may_have_typed_into(target: str, tmp_path: Path) -> None:
    for ballots in (TEN, TEN[::-1]):  # its own, untouched, is made anew
        assert tally("convert", "ballots.xlsx", target, cwd=a_whole_folder(tmp_path, ballots)).status == 0
    tally("convert", "ballots.xlsx", "甲.parquet", cwd=tmp_path)
    (tmp_path / target).write_bytes(b"typed")
    for source in ("ballots.xlsx", "甲.parquet"):
        assert tally("convert", source, target, "--json", cwd=tmp_path).codes == {"T650"}
    assert (tmp_path / target).read_bytes() == b"typed"
