"""Every command gets its ballots in one way: what one refuses all refuse, and no file is read twice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.ballots import ballot_file
from tally.counting.inspected import inspect_files
from tally.double_entry.compare import compare
from tally.double_entry.entry import read_entries
from tally.folder.election import read_election
from tally.records.afterwards.second_thoughts import second_thoughts
from tally.records.count_election import count_election
from tally.records.waiting import waiting
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.paths import SheetPath

HEADER, *ROWS = ballot_rows(TEN)
DIFFERENT = ballot_rows([a + b + c + d for a in "○×" for b in "○×_" for c in "○×" for d in "×_"])[1:]
TOTALS = [(name, *(sum(ballot[at] == sign for ballot in TEN) for sign in "○×_"), 0) for at, name in enumerate(NAMES)]
TEAM = [("组别", "一组"), ("领回", 10), ("有效", 10), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权", "部分无效")]


@pytest.fixture
def town(tmp_path: Path) -> Path:
    folder = a_folder(tmp_path / "town")
    a_workbook(folder / "a.xlsx", {"党委委员": [HEADER, *ROWS]})
    a_workbook(folder / "copy.xlsx", {"党委委员": [HEADER, *ROWS[::-1]]})
    (folder / "same.xlsx").write_bytes((folder / "a.xlsx").read_bytes())
    a_workbook(folder / "team.xlsx", {"党委委员": [*TEAM, *TOTALS]})
    a_workbook(folder / "first.xlsx", {"党委委员": [HEADER, *DIFFERENT]})
    again = [(row[0] + 100, *row[1:]) for row in DIFFERENT]  # type: ignore[operator]
    a_workbook(folder / "other.xlsx", {"党委委员": [HEADER, *again[:0:-1], (*again[0][:4], "", *again[0][5:])]})
    a_workbook(folder / "later.xlsx", {"党委委员": [HEADER, *DIFFERENT[1:]]})
    return folder


COMMANDS: dict[str, Callable[..., tuple[str, ...]]] = {
    "count": lambda *files: ("count", *files),
    "with a second entry": lambda *files: ("count", *files, "--second", "copy.xlsx"),
    "at one place": lambda *files: ("count", *files, "--partial", "--place", "一号"),
    "doubtful": lambda *files: ("doubtful", *files),
    "inspect": lambda *files: ("inspect", *files),
}


def errors(problems: Sequence[dict[str, str]]) -> set[str]:
    return {problem["code"] for problem in problems if problem["severity"] == "error"}


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize(
    ("files", "code"),
    [
        (("a.xlsx", "team.xlsx"), "T316"),
        (("a.xlsx", "copy.xlsx"), "T355"),
        (("a.xlsx", "same.xlsx"), "T351"),
        (("first.xlsx", "other.xlsx"), "T322"),
        (("first.xlsx", "later.xlsx"), "T322"),  # and no word of each 票号
        (("a.xlsx", "a.xlsx#党委委员"), "T351"),
        (("a.xlsx#党委委员!A1:I11", "a.xlsx#党委委员!A1:I6"), "T351"),
    ],
)
def test_what_one_command_refuses_all_refuse(files: tuple[str, ...], code: str, command: str, town: Path) -> None:
    run = tally(*COMMANDS[command](*files), "--json", cwd=town)
    problems = [problem for part in run.json.get("files", [run.json]) for problem in part["problems"]]
    assert (run.status, errors(problems)) == (1, {code})


def test_two_ranges_of_a_sheet_are_two_parts(town: Path) -> None:
    sheet = [(*HEADER, "", *HEADER), *((*row, "", row[0] + 5, *row[1:]) for row in ROWS[:5])]  # type: ignore[operator]
    a_workbook(town / "beside.xlsx", {"党委委员": sheet})
    run = tally("count", "beside.xlsx#党委委员!A1:I6", "beside.xlsx#党委委员!K1:S6", "--json", cwd=town)
    assert [pile["drawn"] for pile in run.json["contests"][0]["piles"]] == [5, 5], run.err


@pytest.fixture
def opened(monkeypatch: pytest.MonkeyPatch) -> Counter[str]:
    """Count how often each workbook is opened for its ballots."""
    times: Counter[str] = Counter()
    open_workbook = ballot_file.open_workbook

    def counting(path: Path, shown: str) -> Any:
        times[shown] += 1
        return open_workbook(path, shown)

    monkeypatch.setattr(ballot_file, "open_workbook", counting)
    return times


def test_each_file_is_read_once(town: Path, opened: Counter[str]) -> None:
    ruling = ("党委委员", "10", "甲一", "赞成", "总监票人", "可辨")
    heading = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")
    a_workbook(town / "a.xlsx", {"党委委员": [HEADER, *ROWS], "裁定": [heading, ruling]})
    election = read_election(town / "election.toml")
    first, second = str(town / "a.xlsx"), str(town / "copy.xlsx")
    for done, read in (
        (lambda: count_election(election, [first]), {"a.xlsx": 1}),
        (lambda: waiting(election, [first]), {"a.xlsx": 1}),
        (lambda: count_election(election, [first], [second]), {"a.xlsx": 1, "copy.xlsx": 1}),
        (lambda: compare(election, *read_entries(election, [first], [second])), {"a.xlsx": 1, "copy.xlsx": 1}),
    ):
        opened.clear()
        done()
        assert opened == read


def test_a_faulty_entry_beside_the_ballots_is_read_once(tmp_path: Path, opened: Counter[str]) -> None:
    election = read_election(a_whole_folder(tmp_path / "town", TEN) / "election.toml")
    a_workbook(election.folder / "乙.xlsx", {"党委委员": [HEADER, *ROWS[1:], ROWS[1]]})
    second_thoughts(*count_election(election, [str(election.folder / "ballots.xlsx")]))
    assert opened == {"ballots.xlsx": 1, "乙.xlsx": 1}


def test_what_is_inspected_is_parsed_once(town: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    election, grid, parsed = read_election(town / "election.toml"), Spreadsheet.grid, list[str]()
    monkeypatch.setattr(Spreadsheet, "grid", lambda book, sheet: parsed.append(sheet) or grid(book, sheet))
    inspect_files(election, [SheetPath(town / "a.xlsx")])
    assert parsed == ["党委委员"]


def test_an_agreed_entry_is_read_once(town: Path, opened: Counter[str]) -> None:
    pair = ("reconcile", "a.xlsx", "copy.xlsx")
    assert tally(*pair, "--out", "sheet.xlsx", cwd=town).status == 0
    assert tally(*pair, "--apply", "sheet.xlsx", "--out", "agreed.xlsx", cwd=town).status == 0
    _, record = count_election(read_election(town / "election.toml"), [str(town / "agreed.xlsx")])
    assert (record["entry"], opened) == ("double", {"agreed.xlsx": 1})


def test_a_tally_sheet_of_ballots_that_another_place_counted_one_by_one(town: Path) -> None:
    for file, place in (("a.xlsx", "东片"), ("team.xlsx", "西片")):
        assert tally("count", file, "--partial", "--place", place, cwd=town).status == 0
    run = tally("merge", "out/东片.partial.json", "out/西片.partial.json", "--json", cwd=town)
    assert (run.status, errors(run.json["problems"])) == (1, {"T316"})
