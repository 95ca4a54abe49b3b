"""One cause, one message: how many places, the first of them, what to write; every place for those who ask."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally
from tally.cli.console import Console
from tally.domain.message import say
from tally.domain.problem import error, place

MANY = ("√√0_",) * 60


def test_problems_of_one_cause_are_one_message_in_order_of_the_first(capsys: pytest.CaptureFixture[str]) -> None:
    twice = [error("T344", place("a", f"A{at}"), say("票号{number}", number=at), say("核对")) for at in range(9)]
    console = Console("zh", str)
    console.tell([twice[0], error("T330", "b", say("没有表头")), *twice[1:]])
    first, *lines = capsys.readouterr().err.splitlines()
    assert first == "错误 T344  a"
    assert lines == [
        *(f"    A{at}  票号{at}" for at in range(3)),
        "    ……共9处",
        "    → 核对",
        "错误 T330  b",
        "    没有表头",
    ]


def test_a_few_are_all_named(capsys: pytest.CaptureFixture[str]) -> None:
    Console("zh", str).tell([error("T333", "a", say("没有{name}", name=name), say("补上")) for name in "甲乙丙丁戊"])
    said = capsys.readouterr().err
    assert [name for name in "甲乙丙丁戊" if f"没有{name}" in said] == list("甲乙丙丁戊")


def test_a_thousand_cells_with_the_typists_own_signs_are_one_cause_with_the_line_to_write(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, [ballot.replace("√", "1") for ballot in MANY])
    plain = tally("count", folder / "ballots.xlsx")
    assert (plain.status, len(plain.err.splitlines()) <= 12) == (1, True)
    line = 'typed = { "1" = "○", "0" = "×" }'
    assert [word in plain.err for word in ("B2", "共180处", line, "[method]")] == [True, True, True, False]
    assert len(tally("count", folder / "ballots.xlsx", "--json").json["problems"]) >= 180
    assert "D61" in tally("count", folder / "ballots.xlsx", "--verbose").err
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(f"\n[input]\n{line}\n")
    counted = tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["candidates"]
    assert [(one["approve"], one["oppose"]) for one in counted] == [(60, 0), (60, 0), (0, 60), (0, 0)]


def test_where_nothing_is_empty_nought_may_be_the_empty_space(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ["1100"] * 30)
    said = tally("count", folder / "ballots.xlsx").err
    lines = 'typed = { "1" = "○", "0" = "×" }', 'typed = { "1" = "○", "0" = "" }'
    assert [line in said for line in lines] == [True, True]
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(f"\n[input]\n{lines[1]}\n")
    counted = tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["candidates"]
    assert [(one["approve"], one["oppose"]) for one in counted] == [(30, 0), (30, 0), (0, 0), (0, 0)]


def test_nought_may_be_a_circle_typed_with_the_wrong_key(tmp_path: Path) -> None:
    said = tally("count", a_whole_folder(tmp_path, ["00×_"] * 30) / "ballots.xlsx").err
    assert ['typed = { "0" = "○" }' in said, 'typed = { "0" = "×" }' in said, '"1"' in said] == [True, True, False]


def test_ticks_for_circles_are_asked_about_and_left_to_people(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, [ballot.replace("0", "×") for ballot in MANY])
    run = tally("count", folder / "ballots.xlsx")
    assert run.status == 3
    assert "T681" in run.err
    line = 'typed = { "√" = "○" }'
    assert [word in run.err for word in ("120格", "B2、C2、B3", line, "监票人", "foreign_marks")] == [
        *[True] * 4,
        False,
    ]
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(f"\n[input]\n{line}\n")
    assert tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["candidates"][0]["approve"] == 60


def test_one_elector_who_ticks_is_no_typist(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ["○○×_"] * 30 + ["√○×_"])
    assert "T681" not in tally("count", folder / "ballots.xlsx").err


def test_a_setting_that_no_ballot_depends_on_stops_no_count(tmp_path: Path) -> None:
    folder = a_folder(tmp_path, present=3)
    path = folder / "election.toml"
    path.write_text(path.read_text(encoding="utf-8").replace('writein_unmarked = "abstain"\n', ""), encoding="utf-8")
    ballots = ["○○×_", "○○×_", ("○", "○", "×", "", "子一", "○")]
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots)})
    assert tally("count", folder / "ballots.xlsx").status in (0, 3)
    assert tally("report", "--election", folder, "--only", "D6").status == 0
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([*ballots[:2], ("○", "○", "×", "", "子一")])})
    refused = tally("count", folder / "ballots.xlsx", "--json")
    assert [(one["code"], one["place"][-2:]) for one in refused.json["problems"] if one["severity"] == "error"] == [
        ("T112", "F4")
    ]


@pytest.mark.parametrize(
    ("right", "wrong", "codes"),
    [("seats", "seas", ["T103"]), ("legend", "legnd", ["T103"]), ("seats", "x", ["T103", "T104"])],
)
def test_a_misspelt_key_is_not_missed_as_well(right: str, wrong: str, codes: list[str], tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), (right, wrong))
    assert re.findall(r" (T\d{3}) ", tally("verify-margin", cwd=tmp_path).err) == codes
