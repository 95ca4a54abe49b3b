"""Ballots that lie outside the election's folder: found again by every later command, and nobody else's file shown."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

from building import a_whole_folder
from running import tally
from tally.domain.check_code import canonical, check_code

pytestmark = pytest.mark.long

TYPED = "../录入/ballots.xlsx"


@pytest.fixture
def town(tmp_path: Path) -> Path:
    """An election counted from a file in the folder beside it."""
    folder = a_whole_folder(tmp_path / "town", (*("○○○×",) * 9, "○○？×"))
    (tmp_path / "录入").mkdir()
    (folder / "ballots.xlsx").rename(folder / TYPED)
    assert tally("count", TYPED, cwd=folder).status == 0
    return folder


def test_every_later_command_finds_them(town: Path) -> None:
    record = json.loads((town / "out" / "result.json").read_text("utf-8"))
    assert [file["path"] for file in record["inputs"] if file["role"] == "ballots"] == [TYPED]
    for words in (("verify",), ("doubtful",), ("explain", "--ballot", "10"), ("report", "--only", "D11"), ("seal",)):
        run = tally(*words, cwd=town)
        assert run.status == 0, run.err
    assert tally("seal", "--check", cwd=town).status == 0
    assert tally("verify", town / "out" / "result.json", cwd=town.parent).status == 0
    script = [sys.executable, str(town / "out" / "recount.py")]
    assert subprocess.run(script, check=False, capture_output=True).returncode == 0


def test_one_that_went_is_missed_where_it_lay(town: Path) -> None:
    (town / TYPED).unlink()
    for command in ("verify", "doubtful"):
        run = tally(command, cwd=town)
        assert (run.status, "T606" in run.err, TYPED in run.err) == (1, True, True)


def test_a_record_cannot_have_another_file_shown(town: Path) -> None:
    """Whoever hands on a record may name any path in it, with a check code that fits."""
    other = a_whole_folder(town.parent / "other", ("×××○",) * 10) / "ballots.xlsx"
    path = town / "out" / "result.json"
    record = json.loads(path.read_text("utf-8"))
    (ballots,) = (file for file in record["inputs"] if file["role"] == "ballots")
    ballots["path"] = "../other/ballots.xlsx"
    record["check_code"] = check_code({key: value for key, value in record.items() if key != "check_code"})
    path.write_bytes(canonical(record))
    for words in (("doubtful",), ("explain", "--ballot", "10"), ("verify",)):
        run = tally(*words, cwd=town)
        assert (run.status, "T607" in run.err) == (1, True), run.err
    assert other.exists()
    next(file for file in record["inputs"] if file["role"] == "candidates")["path"] = "../other/candidates.xlsx"
    path.write_bytes(canonical({**record, "check_code": check_code(record)}))
    assert "T602" in tally("verify", cwd=town).err


def test_a_partial_count_names_no_way_out_of_its_folder(town: Path) -> None:
    run = tally("count", TYPED, "--partial", "--place", "一", cwd=town)
    assert run.status == 0, run.err
    assert tally("merge", "out/一.partial.json", "--out", "merged", cwd=town).status == 0


def test_a_list_of_candidates_elsewhere_is_found_where_the_election_says(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    (folder / "candidates.xlsx").rename(tmp_path / "names.xlsx")
    text = (folder / "election.toml").read_text("utf-8")
    (folder / "election.toml").write_text(text.replace('"candidates.xlsx', '"../names.xlsx'), "utf-8")
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    run = tally("verify", cwd=folder)
    assert run.status == 0, run.err
