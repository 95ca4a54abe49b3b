"""Whatever part of an election's files is forgotten, in any format: the count is right, or there is none."""

from __future__ import annotations

import random
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from hypothesis import HealthCheck, event, given, settings
from hypothesis import strategies as st

from building import NAMES, a_folder, a_workbook
from tally.counting.engine import here
from tally.counting.piles import Scope, read_piles
from tally.domain.check_code import canonical
from tally.domain.election import Election
from tally.domain.problem import Problems
from tally.folder.election import read_election
from tally.records.count_election import count_election
from tally.records.places.merge import merge
from tally.records.places.partial import make_partial, read_partial

HEADER = ("票号", *NAMES)
BALLOTS = st.lists(st.text("○×", min_size=4, max_size=4), min_size=2, max_size=24)
Row = tuple[str, ...]


def a_file(path: Path, rows: Sequence[Row]) -> Path:
    """Write some ballots, in the format of the name; each contest's sheet or column file is named after it."""
    if path.suffix == ".xlsx":
        return a_workbook(path, {"党委委员": [HEADER, *rows]})
    folder = path.with_suffix("")
    folder.mkdir(exist_ok=True)
    target = folder / f"党委委员{path.suffix}"
    if path.suffix == ".csv":
        target.write_text("\n".join(",".join(row) for row in [HEADER, *rows]) + "\n", encoding="utf-8")
    else:
        pq.write_table(pa.table({name: [row[at] for row in rows] for at, name in enumerate(HEADER)}), target)
    return target


def figures(record: dict[str, Any]) -> Any:
    return [(contest["candidates"], contest["outcome"], contest["ballots"]) for contest in record["contests"]]


def merged(election: Election, paths: Sequence[str]) -> tuple[object, dict[str, Any]]:
    """Count each file at a place of its own and merge the places."""
    partials = []
    for at, path in enumerate(paths):
        counted = read_piles(election, [path], frozenset(), here, scope=Scope.PLACE)
        written = election.folder / f"{at}.partial.json"
        written.write_bytes(canonical(make_partial(election, f"{at}", counted)))
        partials.append(read_partial(written))
    return merge(election, partials)


@pytest.mark.long
@settings(deadline=None, max_examples=60, suppress_health_check=[HealthCheck.too_slow])
@given(BALLOTS, st.integers(1, 4), st.sampled_from([None, "issued", "collected"]), st.randoms(use_true_random=False))
def test_forgotten_files_and_rows_give_no_other_result(
    ballots: list[str], parts: int, told: str | None, chance: random.Random
) -> None:
    with TemporaryDirectory() as temporary:
        number = len(ballots)
        contest = f"{told} = {number}" if told else ""
        election = read_election(a_folder(Path(temporary) / "town", present=number, contest=contest) / "election.toml")
        first = chance.choice([1, 1, 101])
        piles: dict[int, list[Row]] = {}
        for at, ballot in enumerate(ballots):
            piles.setdefault(chance.randrange(parts), []).append((str(first + at), *ballot))
        files = {election.folder / f"{at}{chance.choice(['.xlsx', '.csv', '.parquet'])}": piles[at] for at in piles}
        whole = figures(count_election(election, [str(a_file(path, rows)) for path, rows in files.items()])[1])
        kept = {path: rows for path, rows in files.items() if chance.random() < 0.8} or files
        for path, rows in kept.items():
            if chance.random() < 0.2:
                kept = {**kept, path: chance.sample(rows, chance.randint(1, len(rows)))}
        lacking = number - sum(map(len, kept.values()))
        paths = [str(a_file(path, rows)) for path, rows in kept.items()]
        for count in (count_election, merged):
            try:
                found = count(election, paths)
            except Problems as refused:
                [problem] = [problem for problem in refused.problems if problem.code in ("T506", "T507")]
                assert f"{lacking}张" in str(problem.found)
                event("refused")
            else:
                assert not lacking
                assert figures(found[1]) == whole
