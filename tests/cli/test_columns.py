"""Parquet and Arrow ballot files through the command."""

from __future__ import annotations

import base64
import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from building import NAMES, a_folder
from running import tally
from tables import table

pytestmark = pytest.mark.long


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return a_folder(tmp_path / "town", present=3)


def refused(town: Path, content: pa.Table) -> set[str]:
    pq.write_table(content, town / "committee.parquet")
    run = tally("count", town / "committee.parquet", "--election", town, "--json")
    assert run.status == 1
    assert not (town / "out").exists()
    return run.codes


def test_nulls_inside_a_dictionary_are_missing_values(town: Path) -> None:
    """A file in Arrow may say in its dictionary what a Parquet file says beside each value."""
    hidden = pa.DictionaryArray.from_arrays(pa.array([0, 1, 0]), pa.array(["○", None]))
    path = town / "committee.arrow"
    for name, codes in (("甲一", {"T622"}), ("票号", {"T622"}), ("备注", set())):
        content = table(**{name: hidden})
        with pa.ipc.new_file(str(path), content.schema) as file:
            file.write_table(content)
        run = tally("count", path, "--election", town, "--json")
        assert (run.codes if codes else {problem["code"] for problem in run.json["problems"]} & {"T622"}) == codes


def written(content: pa.Table, path: Path) -> Path:
    if path.suffix == ".parquet":
        pq.write_table(content, path)
    else:
        with pa.ipc.new_file(str(path), content.schema) as file:
            file.write_table(content)
    return path


VIEWS = pa.DictionaryArray.from_arrays(pa.array([0, 1, 2], pa.uint32()), pa.array(["○", "×", ""], pa.string_view()))
TEXTS = [pa.array(["○", "×", ""], kind) for kind in (pa.string(), pa.large_string(), pa.string_view())]


@pytest.mark.parametrize("suffix", [".parquet", ".arrow"])
@pytest.mark.parametrize("marks", [*TEXTS, *(text.dictionary_encode() for text in TEXTS[:2]), VIEWS])
def test_texts_of_every_kind_are_texts(suffix: str, marks: pa.Array, town: Path) -> None:
    """Polars writes views of texts into Arrow files, other programs long texts or dictionaries."""
    if suffix == ".parquet" and marks is VIEWS:
        pytest.skip("not written by pyarrow")
    numbers = pa.array(["1", "2", "3"], marks.type if not pa.types.is_dictionary(marks.type) else pa.string())
    remarks = pa.array([None, "", "空白票"], pa.string_view())
    content = table(**dict.fromkeys(NAMES[:3], marks), 丁四=pa.array([""] * 3), 票号=numbers, 备注=remarks)
    path = written(content, town / f"committee{suffix}")
    run = tally("count", path, "--election", town, "--json")
    assert [
        (candidate["approve"], candidate["oppose"], candidate["abstain"])
        for candidate in run.json["contests"][0]["candidates"][:3]
    ] == [(1, 1, 1)] * 3
    assert tally("convert", path, town / "again.csv").status == 0
    again = tally("count", f"{town}/again.csv#committee", "--election", town, "--json", "--out", town / "again")
    assert again.json["contests"][0]["candidates"] == run.json["contests"][0]["candidates"]


def test_a_type_that_means_nothing_is_named_as_it_is(town: Path) -> None:
    hidden = pa.DictionaryArray.from_arrays(pa.array([0, 1, 2]), pa.array([1, 2, 0], pa.uint8()))
    run = tally("count", written(table(甲一=hidden), town / "committee.arrow"), "--election", town, "--json")
    assert "dictionary<values=uint8" in run.json["problems"][0]["found"]


CUT_SHORT = """
import os, sys
from pathlib import Path
from tally.domain.problem import Problems
from tally.sheets.parquet import ColumnFile
path = Path(sys.argv[1])
file = ColumnFile(path, path.name)
stretches = file.stretches(file.blocks()[0], file.names)
next(stretches)
os.truncate(path, 100)
try:
    sum(stretch.num_rows for stretch in stretches)
except Problems as refused:
    print([one.code for one in refused.problems])
"""


@pytest.mark.parametrize("name", ["a.parquet", "a.arrow"])
def test_a_file_cut_short_while_it_is_read_does_not_end_the_process(name: str, tmp_path: Path) -> None:
    """As by whoever copies another one over it: a file that is mapped into memory would."""
    ballots = 1_000_000
    marks = np.random.default_rng(7).integers(0, 3, ballots, np.uint8)
    whole = pa.table({"票号": np.arange(ballots), "甲一": marks})
    path = written(pa.Table.from_batches(whole.to_batches(max_chunksize=100_000)), tmp_path / name)
    done = subprocess.run([sys.executable, "-c", CUT_SHORT, str(path)], capture_output=True, encoding="utf-8")
    assert (done.returncode, done.stdout) == (0, "['T306']\n")


@pytest.mark.parametrize("readable", [True, False])
def test_an_encrypted_file_is_called_so(readable: bool, town: Path) -> None:
    """Whether its columns alone are encrypted, or the list of them too."""
    encryption = pytest.importorskip("pyarrow.parquet.encryption", reason="this pyarrow knows no encryption")

    class Keys(encryption.KmsClient):
        def __init__(self, config: Any) -> None:
            super().__init__()

        def wrap_key(self, key: bytes, name: str) -> bytes:
            return base64.b64encode(key)

    factory = encryption.CryptoFactory(Keys)
    settings = encryption.EncryptionConfiguration("footer", column_keys={"k": ["甲一"]}, plaintext_footer=readable)
    properties = factory.file_encryption_properties(encryption.KmsConnectionConfig(), settings)
    path = town / "committee.parquet"
    with pq.ParquetWriter(path, table().schema, encryption_properties=properties) as file:
        file.write_table(table())
    run = tally("count", path, "--election", town, "--json")
    assert (run.status, run.codes) == (1, {"T305"})
    assert not (town / "out").exists()


@pytest.mark.parametrize("suffix", [".parquet", ".arrow"])
@pytest.mark.parametrize(
    "rows",
    [
        [pa.array(["a", "b", "c"])],
        [pa.array([1, None, 3])],
        [pa.array([[1]] * 3)],
        [pa.array([1, 2, 3])] * 2,
        [pa.array([-5, -6, -7])],
    ],
)
def test_what_is_said_of_another_sheet_and_means_nothing_is_not_used(
    suffix: str, rows: list[pa.Array], town: Path
) -> None:
    """Whoever wrote the file may have written anything; columns before the first once had no end of letters."""
    source = {"sheet": "党委委员", "columns": dict.fromkeys(NAMES, -3)}
    usual = table(甲一=pa.array([1, 7, 0], pa.uint8()))
    content = pa.table([*usual.columns, *rows], names=[*usual.column_names, *["行"] * len(rows)])
    content = content.replace_schema_metadata({"tally.source": json.dumps(source)})
    path = town / f"committee{suffix}"
    if suffix == ".parquet":
        pq.write_table(content, path)
    else:
        with pa.ipc.new_file(str(path), content.schema) as file:
            file.write_table(content)
    run = tally("count", path, "--election", town, "--json")
    assert [(problem["code"], problem["place"]) for problem in run.json["problems"]] == [
        ("T623", f"committee{suffix} › B3")
    ]


@pytest.mark.parametrize(
    ("columns", "code"),
    [
        ({"甲一": pa.array([1, 2, 0], pa.int64())}, "T621"),
        ({"甲一": pa.array([1.0, 2.0, 0.0])}, "T621"),
        ({"甲一": pa.array([True, False, True])}, "T621"),
        ({"票号": pa.array([1.0, 2.0, 3.0])}, "T621"),
        ({"备注": pa.array([1, 2, 3])}, "T621"),
        ({"甲一": pa.array([1, None, 0], pa.uint8())}, "T622"),
        ({"甲一": pa.array(["○", None, "×"])}, "T622"),
        ({"票号": pa.array([1, None, 3])}, "T622"),
        ({"票号": pa.array(["1", None, "3"])}, "T622"),
        ({"甲一": pa.array([1, 4, 0], pa.uint8())}, "T623"),
        ({"甲一": pa.array(["○", "昨天", "×"])}, "T339"),
        ({"票号": pa.array([1, 2, 2])}, "T344"),
        ({"票号": pa.array(["1", "2", "002"])}, "T344"),
        ({"票号": pa.array([1, -2, 3])}, "T343"),
        ({"票号": pa.array(["1", "第二组", "3"])}, "T343"),
        ({"票号": pa.array(["1", "2", "2组"])}, "T343"),  # the third ballot's codes are all nought
        ({"票号": pa.array(["1", "合计", "3"]), "甲一": pa.array(["○", "×", "○"])}, "T343"),
        ({"票号": pa.array(["1", "", "3"])}, "T337"),
        ({"另选他人1": pa.array(["", "", ""]), "另选他人1符号": pa.array(["○", "", ""])}, "T341"),
        ({"整票无效": pa.array(["烧了", None, None])}, "T340"),
        ({"戊九": pa.array([1, 2, 0], pa.uint8())}, "T331"),
        ({name: pa.array(["○", "×", ""]) for name in NAMES}, "T338"),
    ],
)
def test_refusals(town: Path, columns: dict[str, Any], code: str) -> None:
    assert refused(town, table(**columns)) == {code}


@pytest.mark.parametrize("kind", [pa.uint8(), pa.string()])
@pytest.mark.parametrize("label", ["合计", "本组合计", "得票数"])
def test_rows_of_totals_are_no_ballots(label: str, kind: pa.DataType, town: Path) -> None:
    marks = [1, 2, 1, 2] if kind == pa.uint8() else ["○", "×", "○", "2"]
    content = {name: pa.array(marks, kind) for name in NAMES}
    pq.write_table(pa.table({"票号": pa.array(["1", "2", "3", label]), **content}), town / "committee.parquet")
    run = tally("count", town / "committee.parquet", "--election", town, "--json")
    assert [(candidate["approve"], candidate["oppose"]) for candidate in run.json["contests"][0]["candidates"]] == [
        (0, 1)
    ] * len(NAMES)
    assert run.json["contests"][0]["ballots"]["collected"] == 3
    said = [problem for problem in run.json["problems"] if problem["code"] == "T318"]
    assert [one["place"] for one in said] == ["committee.parquet › 5行"]


def test_a_missing_column(town: Path) -> None:
    assert refused(town, table().drop(["丁四"])) == {"T333"}


def test_damaged_files(town: Path) -> None:
    path = town / "committee.parquet"
    pq.write_table(table(), path)
    whole = path.read_bytes()
    for content, code in (
        (b"", "T303"),
        (b"PK\x03\x04", "T304"),
        (whole[: len(whole) // 2], "T306"),
        (whole[:60] + b"\0" * 200 + whole[260:], "T306"),
    ):
        path.write_bytes(content)
        assert code in tally("count", path, "--election", town, "--json").codes


def test_doubles_over_blocks_of_one_file_and_over_files(town: Path) -> None:
    pq.write_table(table(), town / "committee.parquet", row_group_size=1)
    pq.write_table(table(票号=pa.array([3, 8, 9])), town / "b.parquet")
    run = tally("count", town / "committee.parquet", f"{town}/b.parquet#committee", "--election", town, "--json")
    assert run.codes == {"T355"}


def test_missing_values_beside_marks_are_empty(town: Path) -> None:
    nothing = pa.array([None, None, None])
    pq.write_table(table(备注=nothing, 整票无效=nothing, 另选他人1=nothing), town / "committee.parquet")
    assert tally("count", town / "committee.parquet", "--election", town).status in (0, 3)


@pytest.mark.parametrize("name", ["committee.parquet", "committee.arrow"])
def test_a_column_whose_name_is_no_text(name: str, town: Path) -> None:
    path = written(table(), town / name)
    content = path.read_bytes()
    assert "甲一".encode() in content
    path.write_bytes(content.replace("甲一".encode(), b"\xff" + "甲一".encode()[1:]))
    run = tally("count", path, "--election", town, "--json")
    assert (run.status, [problem["code"] for problem in run.json["problems"]]) == (1, ["T306"])
