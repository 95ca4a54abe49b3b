"""A trial has no list of signs and no number from the box: what the sheet itself shows of either is used."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("孙惊蛰", "周谷雨", "马立春", "王小满")
BALLOTS = Random(2).sample(["○○○×"] * 20 + ["○○×○"] * 5 + ["○×○○"] * 3 + ["×○○○"] * 2, 30)


def tried(folder: Path, rows: list[tuple[object, ...]], file: str = "b") -> Run:
    return tally("count", a_workbook(folder / f"{file}.xlsx", {"党委委员": rows}).name, "--seats", 3, cwd=folder)


@pytest.mark.long
@pytest.mark.parametrize("signs", ["vx", "⭕❌", "O*", "AB", "1#", "/×"])
def test_the_way_out_for_any_signs_leads_to_the_count(signs: str, tmp_path: Path) -> None:
    typed = [ballot.translate(str.maketrans("○×", signs)) for ballot in BALLOTS]
    said = tried(tmp_path, ballot_rows(typed, ("票号", *NAMES))).err
    assert re.findall(r" (T\d{3}) ", said) == ["T339"], said
    tally("init", "选举", "--from", "b.xlsx", "--seats", 3, "--present", 30, cwd=tmp_path)
    [line], settings = re.findall("typed = {.*?}", said), tmp_path / "选举" / "election.toml"
    before = settings.read_text("utf-8")

    def counted(line: str) -> Run:
        settings.write_text(f"{before}\n[input]\n{line}\n".replace("[input]\n", "", "\n[input]" in before), "utf-8")
        return tally("count", "b.xlsx", "--json", cwd=settings.parent)

    assert "…" not in line or counted(line).status == 1
    run = counted(line.replace(f'"{signs[0]}" = "…"', f'"{signs[0]}" = "○"').replace("…", "×"))
    assert run.status == 0, run.err
    assert sorted(who["approve"] for who in run.json["contests"][0]["candidates"]) == [10, 25, 27, 28]


@pytest.mark.parametrize(
    ("numbers", "file", "counted"),
    [
        (range(1, 31), "b", []),
        (range(51, 81), "b", ["票号51—80"]),
        (range(2026031, 2026061), "b", ["票号2026031—2026060"]),
        ([f"2-{at}" for at in range(1, 31)], "b", ["票号2-1—2-30"]),
        (range(1, 31), "第二组", ["“第二组.xlsx › 党委委员”"]),
    ],
)
def test_what_may_be_a_part_is_named(numbers: Sequence[object], file: str, counted: list[str], tmp_path: Path) -> None:
    rows = [("票号", *NAMES), *((number, *ballot) for number, ballot in zip(numbers, BALLOTS, strict=True))]
    assert re.findall("计的只是(.*?)。", tried(tmp_path, rows, file).out) == counted
    assert "计的只是" not in tally("count", f"{file}.xlsx", "--seats", 3, "--present", 30, cwd=tmp_path).out


def test_a_file_lacks_among_those_called_after_their_ballots(tmp_path: Path) -> None:
    for name, ballots in (("1-10", BALLOTS[:10]), ("21-30", BALLOTS[20:])):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [NAMES, *ballots]})
    assert "11-20" in tally("count", "1-10.xlsx", "21-30.xlsx", "--seats", 3, cwd=tmp_path).err


def test_one_odd_number_does_not_turn_a_sheet_round(tmp_path: Path) -> None:
    rows = ballot_rows(BALLOTS, ("票号", *NAMES))
    rows[6] = ("6补", *rows[6][1:])
    assert "候选人4名" in tried(tmp_path, [*zip(*rows, strict=True)]).out


@pytest.mark.parametrize(("deleted", "lacking"), [((), []), ((7, 8, 20), ["7—8、20"])])
def test_rows_deleted_and_numbered_anew(deleted: tuple[int, ...], lacking: list[str], tmp_path: Path) -> None:
    kept = [(line, ballot) for line, ballot in enumerate(BALLOTS, 1) if line not in deleted]
    rows = [("序号", "票号", *NAMES), *((line, at, *ballot) for at, (line, ballot) in enumerate(kept, 1))]
    assert re.findall("编号少了(.*)：", tried(tmp_path, rows).err) == lacking


def test_a_warning_that_needs_a_setting_says_how_to_come_by_the_file(tmp_path: Path) -> None:
    typed = [["同意" if sign == "○" else "不同意" for sign in ballot] for ballot in BALLOTS]
    assert "还没有 election.toml，先输入：tally init" in tried(tmp_path, ballot_rows(typed, ("票号", *NAMES))).err


@pytest.mark.parametrize(("odd", "said"), [(["赞成", "赞成", "○", "反对"], True), (["○", "○", "赞成", "×"], False)])
def test_a_circle_among_words(odd: list[str], said: bool, tmp_path: Path) -> None:
    typed = [["赞成" if sign == "○" else "反对" for sign in ballot] for ballot in BALLOTS]
    assert ("T874" in tried(tmp_path, ballot_rows([*typed, odd], ("票号", *NAMES))).err) == said


def test_votes_under_the_names_are_nobody(tmp_path: Path) -> None:
    rows = [("姓名", *NAMES), ("赞成", 28, 28, 24, 10), ("不赞成", 2, 2, 6, 20), ("弃权", 0, 0, 0, 0)]
    assert re.findall(r" (T\d{3}) ", tried(tmp_path, rows).err) == ["T353"]


@pytest.mark.parametrize(("unticked", "said"), [("FALSE", True), ("", False)])
def test_an_answer_that_was_wiped(unticked: str, said: bool, tmp_path: Path) -> None:
    ticks = [["TRUE" if sign == "○" else unticked for sign in ballot] for ballot in BALLOTS]
    ticks[6] = []
    rows = ballot_rows(ticks, ("序号", *(f"党委委员 [{name}]" for name in NAMES)))
    assert ("按空白票计：票号7" in tried(tmp_path, rows).err) == said


@pytest.mark.parametrize(("written", "spare"), [(None, ["18"]), ((12, 6), ["6"]), ((18,), []), ((17,), [])])
def test_a_name_written_in_that_a_tally_sheet_lost(
    written: Sequence[int] | None, spare: list[str], tmp_path: Path
) -> None:
    rows: list[tuple[object, ...]] = [("领回选票", 30, "有效", 30, "无效 0"), ("候选人姓名", "赞成", "不赞成", "弃权")]
    rows += [(name, votes, 30 - votes, 0) for name, votes in zip(NAMES, (25, 28, 3, 16), strict=True)]
    rows += [("另选他人",), ("钱夏至", *written)] if written else []
    assert re.findall(r"还多(\d+)票", tried(tmp_path, rows).out) == spare


def test_two_heaps_are_no_stretch_that_slipped(tmp_path: Path) -> None:
    heaps = {"×○○○○○×○○": 31, "○○○○○○×○×": 9, "×○○○○○○○×": 7, "××○○○○×○○": 2, "_○○○○○_○○": 2, "_○○○○○×○○": 2}
    heaps |= {"×○○○○○_○○": 2, "○○×○○○×○○": 2, "×○○○○○×○×": 1, "_○○○○○_○×": 1, "×○×○○○○○○": 1}
    header = ("票号", *NAMES, "白露", "李清明", "何秋分", "陈大雪", "郑小暑", "张数")
    rows = ballot_rows([(*signs, str(times)) for signs, times in heaps.items()], header)
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 7)
    assert ("选票60张" in run.out, "T880" in run.err) == (True, False)
