"""Whole commands as people type them, on inputs as large as theirs, beside a peer's whole process."""

from __future__ import annotations

import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from large import large_workbook

from building import a_folder
from running import TALLY

NAMES = [f"候选人{at}" for at in range(20)]
SEATS = 15
SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"
SEASON = Path(__file__).with_name("bare_season.py")
MIXED = "whole command: 1,000,000 ballots × 20 in Parquet, with signs, names written in and void ballots"
SOME = {0, 3}  # 3: people must act, here on ties
FIGURES = f"""
import sys, polars as pl
names, seats, marks = {NAMES!r}, {SEATS}, sys.argv[2:] or range(4)
approved = pl.sum_horizontal((pl.col(name) == marks[1]).cast(pl.UInt8) for name in names)
figures = [(pl.col(name) == mark).sum().alias(name + str(mark)) for name in names for mark in marks]
print(pl.scan_parquet(sys.argv[1]).filter(approved <= seats).select(figures).collect(engine="streaming"))
"""
SHEET = "import sys, polars as pl; print(len(pl.read_excel(sys.argv[1], sheet_name='党委委员')))"


def timed(benchmark: Any, *command: object, rounds: int = 3, before: Callable[[], None] | None = None) -> None:
    words = [str(word) for word in command]
    done = benchmark.pedantic(subprocess.run, (words,), {"capture_output": True, "check": False}, before, rounds=rounds)
    assert done.returncode in SOME, done.stderr.decode()


def town(path: Path, ballots: int) -> Path:
    return a_folder(path, names=NAMES, seats=SEATS, present=ballots)


@pytest.fixture(scope="module", params=[1_000_000, 10_000_000], ids="{:,} ballots".format)
def columns(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    import pyarrow as pa
    import pyarrow.parquet as pq

    folder = town(tmp_path_factory.mktemp("columns") / "town", request.param)
    random = np.random.default_rng(1)
    codes = np.array([0, 1, 2], dtype=np.uint8)
    schema = pa.schema([("票号", pa.int64()), *((name, pa.uint8()) for name in NAMES)])
    with pq.ParquetWriter(folder / "committee.parquet", schema) as writer:
        for start in range(0, request.param, 1_000_000):
            marks = {name: random.choice(codes, 1_000_000, p=[0.1, 0.6, 0.3]) for name in NAMES}
            writer.write_table(pa.table({"票号": np.arange(start + 1, start + 1_000_001), **marks}, schema=schema))
    return folder


def test_count_of_columns(benchmark: Any, columns: Path, request: pytest.FixtureRequest) -> None:
    benchmark.group = f"whole command: {request.node.callspec.id} × 20 in Parquet"
    timed(benchmark, TALLY, "count", columns / "committee.parquet")


def test_polars_four_figures_peer(benchmark: Any, columns: Path, request: pytest.FixtureRequest) -> None:
    pytest.importorskip("polars")
    benchmark.group = f"whole command: {request.node.callspec.id} × 20 in Parquet"
    timed(benchmark, sys.executable, "-c", FIGURES, columns / "committee.parquet")


@pytest.fixture(scope="module")
def mixed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Signs as texts, a name written in on one ballot in a hundred, one in a thousand void."""
    import pyarrow as pa
    import pyarrow.parquet as pq

    ballots, random = 1_000_000, np.random.default_rng(1)
    file = town(tmp_path_factory.mktemp("mixed") / "town", ballots) / "committee.parquet"
    marks = {name: pa.array(["", "○", "×"]).take(random.choice(3, ballots, p=[0.1, 0.6, 0.3])) for name in NAMES}
    written = random.choice(3, ballots, p=[0.99, 0.006, 0.004])
    beside = {
        "另选他人1": pa.array(["", "钱夏至", "孙立冬"]).take(written),
        "另选他人1符号": pa.array(["", "○", "○"]).take(written),
        "整票无效": pa.array(["", "破损"]).take(random.choice(2, ballots, p=[0.999, 0.001])),
    }
    pq.write_table(pa.table({"票号": np.arange(1, ballots + 1), **marks, **beside}), file)
    return file


@pytest.mark.benchmark(group=MIXED)
def test_count_with_names_and_void_ballots(benchmark: Any, mixed: Path) -> None:
    timed(benchmark, TALLY, "count", mixed)


@pytest.mark.benchmark(group=MIXED)
def test_polars_of_the_signs_alone_peer(benchmark: Any, mixed: Path) -> None:
    pytest.importorskip("polars")
    timed(benchmark, sys.executable, "-c", FIGURES, mixed, "", "○", "×", "?")


@pytest.fixture(scope="module")
def workbook(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = town(tmp_path_factory.mktemp("workbook") / "town", 1_000_000)
    large_workbook(folder / "ballots.xlsx", NAMES, 1_000_000, "党委委员")
    return folder


@pytest.mark.benchmark(group="whole command: 1,000,000 ballots × 20 in one .xlsx")
def test_count_of_a_workbook(benchmark: Any, workbook: Path) -> None:
    timed(benchmark, TALLY, "count", workbook / "ballots.xlsx", rounds=2)


@pytest.mark.benchmark(group="whole command: 1,000,000 ballots × 20 in one .xlsx")
def test_polars_read_excel_peer(benchmark: Any, workbook: Path) -> None:
    pytest.importorskip("polars")
    timed(benchmark, sys.executable, "-c", SHEET, workbook / "ballots.xlsx", rounds=2)


@pytest.mark.benchmark(group="whole command: 300 congresses like the sample")
@pytest.mark.parametrize(
    "command",
    [
        pytest.param([TALLY, "count", "--all"], id="count all"),
        pytest.param([sys.executable, SEASON, "plain"], id="pandas script without checks or records (peer)"),
        pytest.param([sys.executable, SEASON, "bare"], id="only reading and writing the files"),
    ],
)
def test_a_season(benchmark: Any, command: list[object], tmp_path: Path) -> None:
    def uncounted() -> None:
        shutil.rmtree(tmp_path)
        for at in range(300):
            shutil.copytree(SAMPLE, tmp_path / f"{at:03}", ignore=shutil.ignore_patterns("out"))

    timed(benchmark, *command, tmp_path, before=uncounted)


@pytest.mark.benchmark(group="whole command: the hall's papers of the sample in all formats")
def test_report(benchmark: Any, tmp_path: Path) -> None:
    folder = tmp_path / "congress"
    shutil.copytree(SAMPLE, folder, ignore=shutil.ignore_patterns("out"))
    subprocess.run([TALLY, "count", folder / "ballots.xlsx"], capture_output=True, check=False)
    formats = "docx,xlsx,pdf,html,md,txt"
    timed(benchmark, TALLY, "report", "--election", folder, "--only", "D10,D11,D12", "--format", formats)
