"""A sheet with a tick box in every cell is counted as the same ballots in signs, whichever program saved it."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from building import HEADER, TEN, a_folder, a_whole_folder, a_workbook, edit_settings
from cli.test_one_way_on import codes
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long


def recounted(folder: Path) -> bool:
    return subprocess.run([sys.executable, "out/recount.py"], cwd=folder, check=False).returncode == 0


def boxes(on: object = True, off: object = False) -> list[list[object]]:
    marks = ([on if mark == "○" else off for mark in ballot] for ballot in TEN)
    return [[*HEADER], *([number, *own, "", off, off] for number, own in enumerate(marks, 1))]


def approvals(folder: Path, file: str) -> list[int]:
    counted = tally("count", file, "--json", cwd=folder).json["contests"][0]
    return [one["approve"] for one in counted["candidates"]]


@pytest.mark.parametrize("unticked", ["×", ""])
@pytest.mark.parametrize(
    ("on", "off", "told"),
    [
        (True, False, ("TRUE", "FALSE")),
        (True, False, ("true", "false")),
        ("TRUE", "FALSE", ("true", "false")),
        ("True", "False", ("TRUE", "FALSE")),
        ("☑", "☐", ("☑", "☐")),
    ],
)
def test_boxes_in_every_column(on: object, off: object, told: tuple[str, str], unticked: str, tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "boxes", extra=f'[input]\ntyped = {{ "{told[0]}" = "○", "{told[1]}" = "{unticked}" }}')
    a_workbook(folder / "票.xlsx", {"党委委员": boxes(on, off)})
    assert approvals(folder, "票.xlsx") == approvals(a_whole_folder(tmp_path / "signs"), "ballots.xlsx")
    assert recounted(folder)
    assert tally("verify", cwd=folder).status == 0


@pytest.mark.parametrize("told", ["true", "TRUE"])
def test_ticks_that_are_said_to_abstain(told: str, tmp_path: Path) -> None:
    a_folder(tmp_path, extra=f'[input]\ntyped = {{ "{told}" = "○", "FALSE" = "×" }}')
    edit_settings(tmp_path, ('"L1"', '"L2"'))
    a_workbook(tmp_path / "票.xlsx", {"党委委员": boxes()})
    assert "T510" in codes(tally("count", "票.xlsx", cwd=tmp_path))


@needs_office
@pytest.mark.parametrize("kind", ["ods", "xls", "xlsx"])
def test_boxes_saved_by_another_program(kind: str, tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", extra='[input]\ntyped = { "TRUE" = "○", "FALSE" = "×" }')
    saved_as(kind, folder, a_workbook(tmp_path / "票.xlsx", {"党委委员": boxes()}))
    assert approvals(folder, f"票.{kind}") == [9, 10, 7, 3]
    assert codes(tally("count", f"票.{kind}", cwd=folder)) == []
    assert recounted(folder)


@pytest.mark.parametrize(("column", "code"), [("整票无效", "T340"), ("另选他人1符号", "T341")])
def test_a_ticked_box_is_never_passed_over(column: str, code: str, tmp_path: Path) -> None:
    rows = boxes()
    rows[3][HEADER.index(column)] = True
    a_folder(tmp_path, extra='[input]\ntyped = { "TRUE" = "○", "FALSE" = "×" }')
    run = tally("count", a_workbook(tmp_path / "票.xlsx", {"党委委员": rows}).name, "--json", cwd=tmp_path)
    assert [(one["code"], one["place"][-1]) for one in run.json["problems"]] == [(code, "4")]


@pytest.mark.parametrize(("number", "code"), [(4, "T684"), (10, "T338")])
def test_empty_boxes_do_not_make_a_row_typed(number: int, code: str, tmp_path: Path) -> None:
    marks = (["" if at == number or mark == "_" else mark for mark in one] for at, one in enumerate(TEN, 1))
    rows = ([at, *own, "", False, False] for at, own in enumerate(marks, 1))
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": [HEADER, *rows, *[[""] * 6 + [False, False]] * 3]})
    assert codes(tally("count", "票.xlsx", cwd=tmp_path)) == [code]


@pytest.mark.parametrize("head", [("票号", "日期", "所选"), ("序号", "提交时间", "党委委员")])
@pytest.mark.parametrize("trial", [(), ("--seats", "2")])
def test_boxes_in_one_cell_with_one_for_abstaining(
    head: tuple[str, ...], trial: tuple[str, ...], tmp_path: Path
) -> None:
    people, ballots = ("王小满", "周谷雨", "马立春", "弃权"), ["☑☑☐☐", "☑☐☑☐", "☐☐☐☑", "☑☑☐☐", "☑☑☐☐"]
    cells = (" ".join(map("".join, zip(ticks, people, strict=True))) for ticks in ballots)
    rows = [head, *((number, f"2026-11-20 10:0{number}", cell) for number, cell in enumerate(cells, 1))]
    folder = tmp_path if trial else a_folder(tmp_path, names=people[:3], seats=2, present=5)
    a_workbook(folder / "票.xlsx", {"党委委员": rows})
    [counted] = tally("count", "票.xlsx", *trial, "--json", cwd=folder).json["contests"]
    assert {who["name"]: who["approve"] for who in counted["candidates"]} == {"王小满": 4, "周谷雨": 3, "马立春": 1}
