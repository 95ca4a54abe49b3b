"""A correction typed into a table of ballots that the program wrote is no correction, and people are told so."""

from __future__ import annotations

import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

RULED = """[[ruling]]
contest = "committee"
ballot = "1"
column = "甲一"
read_as = "approve"
by = "监票人"
reason = "意思清楚"
"""
COMMANDS = [("report", "--only", "D11", "--format", "txt"), ("count", "ballots.xlsx"), ("next",)]


def said(folder: Path, file: str, command: tuple[str, ...] = COMMANDS[0]) -> str:
    path = folder / "out" / file
    os.utime(path, (later := path.stat().st_mtime + 60, later))
    return tally(*command, cwd=folder).err.partition(f"T873  out/{file}\n")[2].partition("\n")[0]


@pytest.fixture
def listed(tmp_path: Path) -> Path:
    names = ("、".join(name for name, sign in zip(NAMES, ballot, strict=True) if sign == "○") for ballot in TEN)
    rows = [("票号", "赞成的候选人"), *((f"{number:03}", own) for number, own in enumerate(names, 1))]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0
    return tmp_path


def rewritten(folder: Path, change: Callable[[list[str]], list[str]], encoding: str = "utf-8-sig") -> None:
    head, *lines = (folder / "out/ballots.csv").read_text("utf-8-sig").splitlines()
    (folder / "out/ballots.csv").write_text("\r\n".join([head, *change(lines)]), encoding, errors="replace")


@pytest.mark.parametrize("command", COMMANDS)
def test_a_mark(command: tuple[str, ...], listed: Path) -> None:
    rewritten(listed, lambda lines: [lines[0], lines[1].replace("赞成,弃权", "弃权,赞成"), *lines[2:]])
    assert said(listed, "ballots.csv", command).endswith("：ballots.xlsx › 党委委员 3行")


@pytest.mark.parametrize(
    ("change", "place"),
    [
        (lambda lines: lines[1:], "党委委员 2行"),
        (lambda lines: [*lines, lines[2]], "党委委员 4行"),
        (lambda lines: [*lines, ",,11,赞成,赞成,弃权,赞成,"], "：12行"),
        (lambda lines: [lines[0].replace("赞成", "弃权", 1), *lines[1:]], "党委委员 2行"),
        (lambda lines: [*lines[:9], lines[9] + "作废"], "党委委员 11行"),
    ],
)
def test_a_ballot_less_or_more(change: Callable[[list[str]], list[str]], place: str, listed: Path) -> None:
    rewritten(listed, change)
    assert said(listed, "ballots.csv").endswith(place)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "gb18030", "gbk"])
def test_only_sorted_added_up_and_saved(encoding: str, listed: Path) -> None:
    rewritten(listed, lambda lines: [*(line.replace(",00", ",") for line in lines[::-1]), ",合计,,9,10,7,3"], encoding)
    assert said(listed, "ballots.csv") == ""


@pytest.mark.parametrize(("mark", "place"), [("赞成", ""), ("不赞成", "2行")])
def test_the_proof_workbook(mark: str, place: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["√○○×", *TEN[1:]])
    (tmp_path / "rulings.toml").write_text(RULED, "utf-8")
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0
    assert tally("export", "--format", "proof", cwd=tmp_path).status == 0
    book = load_workbook(tmp_path / "out/proof.xlsx")
    book.worksheets[1]["C2"] = mark
    book.save(tmp_path / "out/proof.xlsx")
    assert said(tmp_path, "proof.xlsx").rpartition(" ")[2] == place
    os.utime(tmp_path / "out/proof.xlsx")
    again = [tally("count", "ballots.xlsx", cwd=tmp_path).err for _ in range(2)]
    assert ["T873  out/proof.xlsx" in err for err in again] == [bool(place)] * 2


def test_a_proof_from_before_the_first_ruling(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["√○○×", *TEN[1:]])
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0
    assert tally("export", "--format", "proof", cwd=tmp_path).status == 0
    (tmp_path / "rulings.toml").write_text(RULED, "utf-8")
    assert said(tmp_path, "proof.xlsx") == ""


@pytest.mark.parametrize("damage", [{"ballots": "x"}, {"ballots": None}, {"path": "a\0b"}])
def test_a_damaged_record_stops_no_count(damage: dict[str, object], listed: Path) -> None:
    record = json.loads((listed / "out/result.json").read_bytes())
    next(file for file in record["inputs"] if file["role"] == "ballots").update(damage)
    (listed / "out/result.json").write_text(json.dumps(record))
    said(listed, "ballots.csv", ("--version",))
    assert tally("count", "ballots.xlsx", cwd=listed).status == 0


def test_a_file_that_is_called_like_a_formula(listed: Path) -> None:
    (listed / "ballots.xlsx").rename(listed / "+一组.xlsx")
    assert tally("count", "+一组.xlsx", cwd=listed).status == 0
    rewritten(listed, lambda lines: lines[::-1])
    assert said(listed, "ballots.csv") == ""
