"""Nothing missing (漏录): the ballots entered are as many as were collected, which people count and not rows."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

HEADER, *ROWS = ballot_rows(TEN)


@pytest.fixture
def town(tmp_path: Path) -> Path:
    """Ten ballots of ten people, in the files of three teams."""
    folder = a_folder(tmp_path / "town", contest="issued = 10")
    for name, rows in (("一组", ROWS[:5]), ("二组", ROWS[5:8]), ("四组", ROWS[8:])):
        a_workbook(folder / f"{name}.xlsx", {"党委委员": [HEADER, *rows]})
    return folder


def problem(run: Run) -> tuple[str, str, str]:
    assert run.status == 1, run.out
    [found] = [problem for problem in run.json["problems"] if problem["severity"] == "error"]
    return found["code"], found["found"], found["remedy"]


def ballots_of(folder: Path, out: str = "out") -> tuple[int, str]:
    record = json.loads((folder / out / "result.json").read_text(encoding="utf-8"))
    ballots = record["contests"][0]["ballots"]
    return ballots["collected"], ballots["collected_from"]


def test_as_many_rows_as_ballots_issued_is_enough(town: Path) -> None:
    assert tally("count", "一组.xlsx", "二组.xlsx", "四组.xlsx", cwd=town).status == 0
    assert ballots_of(town) == (10, "files")


@pytest.mark.parametrize("command", ["count", "doubtful"])
def test_a_forgotten_file_is_named_with_its_ballots(command: str, town: Path) -> None:
    code, found, remedy = problem(tally(command, "一组.xlsx", "四组.xlsx", "--json", cwd=town))
    assert (code, found) == ("T507", "党委委员发出10张，录入7张，少3张")
    assert "没有票号6、7、8；没有给出 二组.xlsx；找不到“三组”；" in remedy
    assert "--collected committee=张数" in remedy
    assert "--collected committee=7" not in remedy  # rows are no number of ballots collected
    assert not (town / "out").exists()


def test_numbers_between_those_of_two_teams_are_nobodys(town: Path) -> None:
    rows = [(number, *row[1:]) for number, row in zip((101, 102, 104, 201, 202, 203), ROWS, strict=False)]
    a_workbook(town / "ballots.xlsx", {"党委委员": [HEADER, *rows]})
    _, found, remedy = problem(tally("count", "ballots.xlsx", "--json", cwd=town))
    assert found.endswith("录入6张，少4张")
    assert "没有票号103；" in remedy


@pytest.mark.parametrize(("given", "status"), [("7", 0), ("committee=7", 0), ("党委委员=7", 0), ("8", 1), ("x=7", 2),
                                               ("七", 2), ("", 2)])  # fmt: skip
def test_people_say_how_many_they_counted(given: str, status: int, town: Path) -> None:
    run = tally("count", "一组.xlsx", "四组.xlsx", "--collected", given, cwd=town)
    assert run.status == status, run.err
    if not status:
        assert ballots_of(town) == (7, "given")
        for command in ("verify", "doubtful"):
            assert tally(command, cwd=town).status == 0
        assert tally("explain", "--change", cwd=town).status == 0
        assert tally("export", "--format", "csv,ballots", "--out", "exported", cwd=town).status == 0


def test_only_a_number_counted_by_hand_makes_an_election_void(town: Path) -> None:
    more = [(number, *row[1:]) for number, row in enumerate([*ROWS, *ROWS[:2]], start=1)]
    a_workbook(town / "ballots.xlsx", {"党委委员": [HEADER, *more]})
    code, found, _ = problem(tally("count", "ballots.xlsx", "--json", cwd=town))
    assert (code, found) == ("T507", "党委委员发出10张，录入12张，多2张")
    run = tally("count", "ballots.xlsx", "--collected", "12", "--json", cwd=town)
    assert (run.status, run.json["contests"][0]["outcome"]["status"]) == (3, "void")
    assert tally("verify", cwd=town).status == 0


def test_more_issued_than_took_part_asks_for_the_number_collected(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", present=9, entitled=10, contest="issued = 10")
    a_workbook(folder / "ballots.xlsx", {"党委委员": [HEADER, *ROWS]})
    code, found, _ = problem(tally("count", "ballots.xlsx", "--json", cwd=folder))
    assert (code, found) == ("T507", "党委委员发出10张，录入10张，参加投票的只有9人")


def test_places_are_added_up_before_their_number_is_compared(town: Path) -> None:
    for file, place in (("一组.xlsx", "东片"), ("四组.xlsx", "西片")):
        assert tally("count", file, "--partial", "--place", place, cwd=town).status == 0
    partials = ("merge", "out/东片.partial.json", "out/西片.partial.json")
    code, _, remedy = problem(tally(*partials, "--json", cwd=town))
    assert (code, "没有票号6、7、8；" in remedy) == ("T507", True)
    assert tally(*partials, "--collected", "7", cwd=town).status == 0
    assert tally("count", "一组.xlsx", "--partial", "--place", "东片", "--collected", "5", cwd=town).status == 2


def test_an_entry_workbook_that_nobody_typed_is_no_vote(town: Path) -> None:
    assert tally("template", "--out", "entry.xlsx", cwd=town).status == 0
    assert problem(tally("count", "entry.xlsx", "--json", cwd=town))[:2] == (
        "T507", "党委委员发出10张，录入0张，少10张")  # fmt: skip
    place = tally("count", "entry.xlsx", "--partial", "--place", "东片", "--json", cwd=town)
    assert problem(place)[0] == "T655"


@pytest.mark.parametrize("lock", ["~$ballots.xlsx", ".~lock.ballots.xlsx#", ".~ballots.xlsx"])
def test_a_workbook_that_is_still_open_is_not_counted(lock: str, town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": [HEADER, *ROWS]})
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    (town / lock).write_bytes(b"\x06typist")
    code, _, remedy = problem(tally("count", "ballots.xlsx", "--json", cwd=town))
    assert (code, lock in remedy) == ("T924", True)
    assert problem(tally("count", "一组.xlsx", "--second", "ballots.xlsx", "--json", cwd=town))[0] == "T924"
    place = tally("count", "ballots.xlsx", "--partial", "--place", "东片", "--json", cwd=town)
    assert problem(place)[0] == "T924"
    assert tally("verify", cwd=town).status == 0  # its file is the one that was counted


def test_a_record_that_took_rows_for_the_ballots_collected_still_verifies(town: Path) -> None:
    """Version 0.1.0 did so."""
    from tally.domain.check_code import canonical, check_code

    assert tally("count", "一组.xlsx", "四组.xlsx", "--collected", "7", cwd=town).status == 0
    path = town / "out" / "result.json"
    record = json.loads(path.read_text(encoding="utf-8"))
    record["contests"][0]["ballots"]["collected_from"] = "files"
    del record["check_code"]
    path.write_bytes(canonical(record | {"check_code": check_code(record)}))
    (town / "out" / "journal.jsonl").unlink()  # it knows the record of this version
    assert tally("verify", cwd=town).status == 0


@pytest.mark.parametrize(
    ("given", "beside", "words"),
    [
        ("选票（上）.xlsx", "", "找不到“选票（下）”"),
        ("东片后半.xlsx", "", "找不到“东片前半”"),
        ("东片.xlsx", "机关.xlsx.crdownload", "旁边的 机关.xlsx.crdownload 没有读"),
    ],
)
def test_a_trial_of_one_file_with_a_trace_of_another(given: str, beside: str, words: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / given, {"党委委员": ballot_rows(TEN)})
    (tmp_path / (beside or "议程.pdf")).write_bytes(b"PK")
    run = tally("count", given, "--seats", 3, cwd=tmp_path)
    assert words in run.out + run.err


@pytest.mark.parametrize(("name", "asked"), [("51-100", True), ("党委1-50", True), ("1-49", False), ("1-5", False)])
def test_a_file_called_after_a_range_that_it_does_not_fill(name: str, asked: bool, tmp_path: Path) -> None:
    rows = [row[1:] for row in ballot_rows([*TEN * 5][:49])]
    a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": rows})
    a_workbook(tmp_path / "其余.xlsx", {"党委委员": rows[:31]})
    run = tally("count", ".", "--seats", 3, cwd=tmp_path)
    assert ("这张表录入的是49张" in run.err) == asked, run.err


def test_a_file_in_a_folder_below_those_of_the_others_is_named(town: Path) -> None:
    (town / "ballots" / "练习").mkdir(parents=True)
    for name, home in (("一组", "ballots"), ("二组", "ballots/练习"), ("四组", "ballots")):
        (town / f"{name}.xlsx").rename(town / home / f"{name}.xlsx")
    run = tally("count", "ballots", cwd=town)
    assert (run.status, "没有给出 ballots/练习/二组.xlsx" in run.err) == (1, True)


def test_places_are_merged_from_the_folders_that_they_sent(town: Path) -> None:
    for name in ("一组", "二组", "四组"):
        tally("count", f"{name}.xlsx", "--partial", "--place", name, "--out", f"送来的/{name}", cwd=town)
    assert tally("merge", "送来的/一组", "送来的/二组", "送来的/四组", cwd=town).status == 0
    assert "T507" in tally("merge", "送来的/一组", "送来的/二组", cwd=town).err


def test_a_folder_is_merged_again_beside_the_copies_in_its_out(town: Path) -> None:
    for name in ("一组", "二组", "四组"):
        tally("count", f"{name}.xlsx", "--partial", "--place", name, "--out", ".", cwd=town)
    assert [tally("merge", ".", cwd=town).status for _ in range(2)] == [0, 0]
    assert tally("merge", "长" * 300, cwd=town).status == 1
