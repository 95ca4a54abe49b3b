"""Legends, the typists' own signs, layouts and options, two at a time."""

from __future__ import annotations

import random
import subprocess
import sys
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_way_on import codes
from cli.test_round_the_totals import PEOPLE
from cli.test_typed_into_exports import approvals
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED

pytestmark = pytest.mark.long

ANSWERS = ("赞成", "不赞成", "弃权")


def counted(folder: Path, rows: Rows, *changes: tuple[str, str], present: int = 10, extra: str = "") -> Run:
    edit_settings(a_folder(folder, present=present, extra=extra), *changes)
    a_workbook(folder / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", "--json", cwd=folder)


@pytest.mark.parametrize("own", ["/", "0", "空"])
@pytest.mark.parametrize(("bare", "votes"), [("approve", 3), ("abstain", 1)])
def test_a_sign_for_nothing_beside_a_name(own: str, bare: str, votes: int, tmp_path: Path) -> None:
    ballots = [*((*one, "", own) for one in TEN[:7]), *((*"○○××", "钱夏至", sign) for sign in (own, own, "○"))]
    run = counted(tmp_path, ballot_rows(ballots), ("abstain", bare), extra=f'[input]\ntyped = {{ "{own}" = "" }}')
    assert run.json["contests"][0]["write_ins"][0]["approve"] == votes
    tally("report", cwd=tmp_path)
    assert tally("seal", cwd=tmp_path).status == 0
    assert (
        subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, capture_output=True, check=False).returncode
        == 0
    )


@pytest.mark.parametrize(("legend", "void"), [("L1", 0), ("L3", 1)])
def test_a_blank_ballot_among_lists_of_names(legend: str, void: int, tmp_path: Path) -> None:
    rows = [[at, "、".join(NAMES[:3]), NAMES[3]] for at in range(1, 10)]
    sheet = [["票号", "赞成的候选人", "不赞成的候选人", "备注"], *rows, [10, "", "", "空白票"]]
    assert counted(tmp_path, sheet, ("L1", legend)).json["contests"][0]["ballots"]["invalid"] == void


@pytest.mark.parametrize(("reason", "status"), [("破损", 0), ("否", 1)])
def test_a_void_ballot_needs_no_ticks(reason: str, status: int, tmp_path: Path) -> None:
    head = [["票号", *(text for name in NAMES for text in (name, "", "")), "整票无效"], ["", *ANSWERS * 4]]
    rows = [[at, *("√" * (sign == one) for sign in ballot for one in "○×_")] for at, ballot in enumerate(TEN[:9], 1)]
    assert counted(tmp_path, [*head, *rows, [10, *[""] * 12, reason]], ("L1", "L3")).status == status


def test_another_sign_only_beside_the_names(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*TEN, *[(*"○○××", "钱夏至", "√")] * 6])
    assert 'typed = { "√" = "○" }' in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("written", [(), ("钱夏至", "○")])
def test_crosses_that_no_name_written_in_explains(written: tuple[str, ...], tmp_path: Path) -> None:
    ballots = [(*one, *written) for one in VARIED[4:7] * 14] + [*VARIED[:4] * 4]
    random.Random(1).shuffle(ballots)
    run = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, ballots))
    assert ("还多42票" in run.out + run.err) == (not written)


@pytest.mark.parametrize(
    "line", ["withdrawn = [“丙三”“丁四”]", 'withdrawn =\n["丙三", "丁四"]', 'withdrawn = ["丙三、丁四、"]']
)
def test_the_withdrawn_mistyped(line: str, tmp_path: Path) -> None:
    assert "退出2名" in tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, contest=line)).err


def test_a_list_of_several_lines_under_its_key(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, contest="withdrawn =\n[“丙三”，\n“丁四”]\nissued = 10")
    assert "退出2名" in tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize(("command", "option"), [("count", "--collected 12"), ("init 样板镇 --from", "--entitled 20")])
def test_the_line_offered_keeps_what_was_typed(command: str, option: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(TEN)})
    assert f"--seats 3 {option}" in tally(*command.split(), "票.xlsx", *option.split(), cwd=tmp_path).err


@pytest.mark.parametrize("words", ["--all . --present 12", "票.xlsx --seats 3 --present 12 --present=10"])
def test_no_number_is_passed_over(words: str, tmp_path: Path) -> None:
    run = tally("count", *words.split(), cwd=tmp_path)
    assert (run.status, "--present" in run.err) == (2, True)


def test_teams_side_by_side_each_with_a_void_ballot(tmp_path: Path) -> None:
    votes = zip(NAMES, (28, 25, 20, 12), (18, 19, 12, 9), strict=True)
    lines = [[name, one, 30 - one, 0, other, 20 - other, 0] for name, one, other in votes]
    foot = [["领回", 31, "", "", 21], ["有效", 30, "", "", 20], ["无效", 1, "", "", 1]]
    run = counted(tmp_path, [["姓名", "一组", "", "", "二组"], ["", *ANSWERS * 2], *lines, *foot], present=52)
    assert (approvals(tmp_path), "T857" in run.codes) == ([46, 44, 32, 21], False)


def test_a_tally_sheet_on_its_side_on_trial(tmp_path: Path) -> None:
    rows = [
        ["项目", *PEOPLE[:4]],
        ["赞成", 28, 25, 20, 12],
        ["不赞成", 2, 4, 9, 15],
        ["弃权", 0, 1, 1, 3],
        ["领回", 30],
        ["无效", 0],
    ]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert codes(tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)) == ["T353"]
