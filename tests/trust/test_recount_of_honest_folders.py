"""The stand-alone recount accuses no honest folder, claims no more than it did, and is tried before it is sealed."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally
from tally.ballots.headings import NOTES
from tally.folder.election import read_election
from tally.records.count_election import count_election
from tally.records.publish import publish
from tally.records.verifying.trial_recount import try_recount
from trust.test_recount import recount, tally_sheet

pytestmark = pytest.mark.long

HEAD = ("票号", *NAMES, "另选他人1", "另选他人1符号")
ROWS = [(1, *"○○××", "子一", "○"), *((number, *"○○○×") for number in (2, 3, 4))]
RULING = (
    'contest = "committee"\nballot = "1"\ncolumn = "另选他人1"\nread_as = "name:丑二"\nby = "甲"\nreason = "看清了"'
)
PEOPLE = [(name,) for name in ("子一", "丑二", "寅三", "卯四")]


def counted(folder: Path, rows: Any = (HEAD, *ROWS), *, ruled: bool = True) -> dict[str, Any]:
    a_folder(folder, present=4)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    if ruled:
        (folder / "rulings.toml").write_text(f"[[ruling]]\n{RULING}\n", "utf-8")
    election, paths = read_election(folder / "election.toml"), [str(folder / "ballots.xlsx")]
    record = count_election(election, paths)[1]
    publish(record, folder / "out", election, paths)
    return record


@pytest.mark.parametrize(
    "heads",
    [
        [("票号", *(f"{at}.{name}" for at, name in enumerate(NAMES, 1)), *HEAD[5:])],
        [(*HEAD[:5], "另选他人", "另选他人符号")],
        [(*HEAD[:5], "另选人", "另选人符号")],
        [(*HEAD[:5], "另选他人01", "另选他人01符号")],
        [("票号", "候选人", "", "", "", *HEAD[5:]), ("", *NAMES)],
    ],
)
def test_headings_as_people_write_them(heads: Any, tmp_path: Path) -> None:
    counted(tmp_path, [*heads, *ROWS])
    assert recount(tmp_path)[0] == 0


@pytest.mark.parametrize("times", ["同样的票数", "重复次数", "数量"])
def test_rows_of_several_ballots_under_other_headings(times: str, tmp_path: Path) -> None:
    counted(tmp_path, [(*HEAD, times), *ROWS[:2], (*ROWS[2], "", "", 2)])
    assert recount(tmp_path)[0] == 0


@pytest.mark.parametrize("heads", [*((note,) for note in sorted(NOTES)), ("备注", "说明")])
def test_a_blank_ballot_that_only_a_remark_tells_of(heads: tuple[str, ...], tmp_path: Path) -> None:
    counted(tmp_path, [(*NAMES, *heads), *(row[1:] for row in ROWS[1:]), ("", "", "", "", "空白票")], ruled=False)
    assert recount(tmp_path)[0] == 0


@pytest.mark.parametrize(
    "sheets",
    [
        {"名册": [("姓　名",), *PEOPLE]},
        {"人大代表": [("姓名",), ("辰五",)]},
        {"人大代表": [("姓名",), ("辰五",)], "名册": [("Name",), *PEOPLE]},
    ],
)
def test_rosters_as_people_write_them(sheets: Any, tmp_path: Path) -> None:
    a_workbook(tmp_path / "roster.xlsx", sheets)
    counted(tmp_path)
    assert recount(tmp_path)[0] == 0


def test_a_shuffled_export_takes_no_ruling_away(tmp_path: Path) -> None:
    counted(tmp_path)
    assert tally("export", "--format", "ballots", "--shuffle", cwd=tmp_path).status == 0
    assert recount(tmp_path)[0] == 0


def test_figures_taken_from_the_record_are_not_called_counted(tmp_path: Path) -> None:
    counted(tmp_path, tally_sheet(), ruled=False)
    status, out = recount(tmp_path)
    assert (status, "得票取自记录" in out, "数出的表" in out) == (0, True, False)


def test_a_file_it_cannot_read_is_not_called_changed(tmp_path: Path) -> None:
    counted(tmp_path)
    (tmp_path / "ballots.xlsx").write_bytes(b"another format")
    status, out = recount(tmp_path)
    assert (status, "tally verify" in out, "改动过" in out) == (1, True, False)


def test_sealing_lists_the_ballots_that_the_script_cannot_read(tmp_path: Path) -> None:
    counted(tmp_path, [HEAD, *ROWS, ("计票人：甲",)])
    (tmp_path / "out" / "ballots.csv").unlink()
    assert recount(tmp_path)[0] == 1
    run = tally("seal", cwd=tmp_path)
    assert (run.status, "T609" in run.err, recount(tmp_path)[0]) == (0, True, 0)


def test_what_it_still_objects_to_is_said_in_plain_words(tmp_path: Path) -> None:
    record, election = counted(tmp_path), read_election(tmp_path / "election.toml")
    assert try_recount(election, record, tmp_path / "out") == []
    record["contests"][0]["outcome"]["elected"] = []
    (tmp_path / "out" / "result.json").write_text(json.dumps(record), "utf-8")
    (problem,) = try_recount(election, record, tmp_path / "out")
    assert str(problem.found).endswith("当选人：复核 丙三、乙二、甲一，记录 无")


def test_the_list_that_is_sealed_is_the_programs_own(tmp_path: Path) -> None:
    record, listed = counted(tmp_path, [HEAD, *ROWS, ("计票人：甲",)]), tmp_path / "out" / "ballots.csv"
    own = listed.read_bytes()
    listed.write_bytes(own.replace(b",2,", b",9,"))
    try_recount(read_election(tmp_path / "election.toml"), record, tmp_path / "out")
    assert listed.read_bytes() == own


def test_of_a_file_that_it_cannot_read_it_says_that_it_cannot_tell(tmp_path: Path) -> None:
    counted(tmp_path)
    (tmp_path / "ballots.xlsx").write_bytes(b"\xd0\xcf\x11\xe0 as an .xls begins")
    status, said = recount(tmp_path)
    assert (status, "无法判断" in said, "一致" in said) == (1, True, False)
    (tmp_path / "rulings.toml").write_text("# none", "utf-8")
    status, said = recount(tmp_path)
    assert (status, "复核不一致" in said) == (1, True)
