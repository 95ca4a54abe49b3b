"""Entries are kept as they were reconciled: what happens to them before the count has an answer, by ballot."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from zipfile import ZIP_LZMA, ZipFile

import pytest
from openpyxl import load_workbook

from building import TEN, a_folder, a_workbook, ballot_rows
from cli.test_reconcile import settled
from running import tally
from tally.double_entry.entry import fingerprint_as_listed
from trust.frauds import in_cell, in_text
from trust.test_entries_beside import run, sort
from trust.test_rival_entries import FORGED, OTHERS, SLIP, agreed, typed, verified

pytestmark = pytest.mark.long

CHANGED = "票号3：丙三 ○→×、丁四 ×→○；其余7张未改"


def saved_and_renamed(town: Path) -> None:
    for name in ("乙.xlsx", "核对单.xlsx"):
        in_cell(name, 0, "Z99", None)(town)
        (town / name).rename(town / f"已签{name}")


HABITS: dict[str, Callable[[Path], object]] = {
    "saved and renamed": saved_and_renamed,
    "mended afterwards": lambda town: typed(town / "乙.xlsx", TEN),
    "thrown away": lambda town: [(town / name).unlink() for name in ("甲.xlsx", "乙.xlsx", "核对单.xlsx")],
    "agreed one sorted": lambda town: sort(town / "ballots.xlsx"),
}


@pytest.mark.parametrize("habit", HABITS)
def test_honest_handling_leaves_the_answer(habit: str, tmp_path: Path) -> None:
    HABITS[habit](agreed(tmp_path, TEN, FORGED, ["甲"] * 6))
    assert "3。不同之处已经核定" in (said := verified(tmp_path))
    assert "注意" not in said


@pytest.mark.parametrize("counted", ["甲.xlsx", "终.xlsx"])
def test_both_entries_forged_after_they_agreed(counted: str, tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", TEN, "committee")
    run(tmp_path, "reconcile 甲.xlsx 乙.xlsx")
    for name in ("甲.xlsx", "乙.xlsx"):
        (tmp_path / name).unlink()
    typed(tmp_path / counted, FORGED)
    assert CHANGED in verified(tmp_path, f"count {counted}")


@pytest.mark.parametrize("mended", [TEN, FORGED])
def test_mending_a_difference_covers_nothing_else(mended: tuple[str, ...], tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", SLIP)
    tally("reconcile", "甲.xlsx", "乙.xlsx", cwd=tmp_path)
    typed(tmp_path / "甲.xlsx", mended)
    typed(tmp_path / "乙.xlsx", mended, "committee")
    said = verified(tmp_path, "count 甲.xlsx --second 乙.xlsx")
    assert ("只改了两份录入不同的地方" in said, "注意 T615" in said) == (mended is TEN, mended is FORGED)


def test_true_entries_put_back_are_not_those_that_were_settled(tmp_path: Path) -> None:
    typed(agreed(tmp_path, FORGED, (*FORGED[:9], SLIP[9]), ["甲"]) / "甲.xlsx", TEN)
    assert "注意 T873  甲.xlsx" in verified(tmp_path)


@pytest.mark.parametrize("since", [TEN, FORGED])
def test_a_filled_sheet_outlives_saving_but_no_change(since: tuple[str, ...], tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", SLIP)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对单.xlsx", ["甲"])
    typed(tmp_path / "甲.xlsx", since, "committee")
    typed(tmp_path / "乙.xlsx", (*since[:9], SLIP[9]), "committee")
    done = tally("reconcile", "甲.xlsx", "乙.xlsx", "--apply", "核对单.xlsx", "--out", "ballots.xlsx", cwd=tmp_path)
    assert "T610" in done.err if since is FORGED else "注意" not in verified(tmp_path)


@pytest.mark.parametrize("where", ["备份.xlk", "原始.zip › 甲.xlsx", "ballots.xlsx › 乙"])
def test_a_true_entry_speaks_wherever_it_lies(where: str, tmp_path: Path) -> None:
    typed(tmp_path / "甲.xlsx", TEN)
    typed(a_folder(town := tmp_path / "town") / "ballots.xlsx", FORGED)
    if "xlk" in where:
        shutil.copy(tmp_path / "甲.xlsx", town / where)
    elif "zip" in where:
        with ZipFile(town / "原始.zip", "w") as archive:
            archive.write(tmp_path / "甲.xlsx", "甲.xlsx")
    else:
        a_workbook(town / "ballots.xlsx", {"党委委员": ballot_rows(FORGED), "乙": ballot_rows(TEN)})
    assert f"{where}\n    这一份没有用到；照它，党委委员的{OTHERS}" in verified(town, "count ballots.xlsx#党委委员")


@pytest.mark.parametrize("forged", [False, True])
def test_a_paper_outlives_its_record(forged: bool, tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", TEN)
    run(tmp_path, "count ballots.xlsx", "report --only D22 --format docx")
    shutil.copy(next(tmp_path.glob("out/D22*")), tmp_path / "存档.docx")
    if forged:
        shutil.rmtree(tmp_path / "out")
        typed(tmp_path / "ballots.xlsx", FORGED)
    assert ("没有那一次计票的记录" in verified(tmp_path)) is forged


def test_converting_twice_washes_nothing_away(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "甲.xlsx", {"党委委员": [*ballot_rows(FORGED), ("合计", 9, 10, 7, 3)]})
    run(tmp_path, "convert 甲.xlsx b.xlsx", "convert b.xlsx ballots.csv")
    assert "T857" in verified(tmp_path, "count ballots.csv")


def test_the_archive_takes_no_strangers_and_nothing_after_the_seal(tmp_path: Path) -> None:
    town = agreed(tmp_path / "town", TEN, SLIP, ["甲"])
    with ZipFile(town / "out" / "compared.zip", "a") as archive:
        archive.writestr("../../当选.txt", "丁四")
    assert "不能当作结果：compared.zip" in verified(town)
    typed(tmp_path / "丙.xlsx", TEN, "committee")
    run(town, "reconcile 甲.xlsx ../丙.xlsx", "seal --check")


def test_entries_go_with_the_ballots_when_the_term_is_over(tmp_path: Path) -> None:
    run(agreed(tmp_path, TEN, SLIP, ["甲"]), "count ballots.xlsx")
    listed = {Path(line).name for line in tally("purge", cwd=tmp_path).out.splitlines()}
    assert listed == {"甲.xlsx", "乙.xlsx", "ballots.xlsx", "counted.zip", "compared.zip"}


@pytest.mark.parametrize("second", [TEN, FORGED], ids=["dispute made up", "settled the other way"])
def test_settling_anew_for_the_other_entry(second: tuple[str, ...], tmp_path: Path) -> None:
    agreed(tmp_path, TEN, (*second[:9], SLIP[9]), ["甲"] * (1 if second is TEN else 7))
    for name in ("ballots.xlsx", "核对单.xlsx"):
        (tmp_path / name).unlink()
    assert CHANGED in verified(agreed(tmp_path, TEN, FORGED, ["乙"] * 6))


def test_the_originals_outlive_the_journal(tmp_path: Path) -> None:
    agreed(tmp_path, TEN, SLIP, ["甲"])
    for name in ("ballots.xlsx", "核对单.xlsx", "out/journal.jsonl"):
        (tmp_path / name).unlink()
    assert OTHERS in verified(agreed(tmp_path, FORGED, (*FORGED[:9], SLIP[9]), ["甲"]))


def test_a_sheet_changed_after_sealing_casts_no_doubt_on_the_count(tmp_path: Path) -> None:
    verified(agreed(tmp_path, TEN, SLIP, ["甲"]))
    settled(tmp_path / "核对单.xlsx", ["乙"])
    assert "甲→乙" in (said := tally("verify", cwd=tmp_path).err)
    assert "注意 T615" not in said


@pytest.mark.parametrize("pasted", [False, True])
def test_two_teams_use_the_same_names_one_after_the_other(pasted: bool, tmp_path: Path) -> None:
    head, *right = ballot_rows(TEN)
    wrong = ballot_rows(("×○○×", *TEN[1:9], SLIP[9]))[1:]
    for team, part in (("一", slice(5)), ("二", slice(5, 10))):
        a_workbook(a_folder(tmp_path) / "甲.xlsx", {"党委委员": [head, *right[part]]})
        a_workbook(tmp_path / "乙.xlsx", {"党委委员": [head, *wrong[part]]})
        (tmp_path / "核对单.xlsx").unlink(missing_ok=True)
        tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
        settled(tmp_path / "核对单.xlsx", ["甲"])
        run(tmp_path, f"reconcile 甲.xlsx 乙.xlsx --apply 核对单.xlsx --out {team}.xlsx")
    typed(tmp_path / "ballots.xlsx", TEN)
    said = verified(tmp_path, "count ballots.xlsx" if pasted else "count 一.xlsx 二.xlsx")
    assert "：10。不同之处已经核定" in said
    assert pasted or "注意 T615" not in said


def test_a_sheet_left_blank_contradicts_nothing_and_repacking_changes_nothing(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", FORGED)
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    assert "T511" not in verified(tmp_path, "count 甲.xlsx")
    shutil.unpack_archive(tmp_path / "out" / "compared.zip", tmp_path / "解开")
    shutil.make_archive(str(tmp_path / "out" / "compared"), "zip", tmp_path / "解开")
    run(tmp_path, "verify")


@pytest.mark.parametrize("again", [False, True])
def test_the_sheet_turned_round_after_it_was_applied(again: bool, tmp_path: Path) -> None:
    settled(agreed(tmp_path, TEN, FORGED, ["甲"] * 6) / "核对单.xlsx", ["乙"] * 5 + ["乙" if again else " "])
    if again:
        run(tmp_path, "reconcile 甲.xlsx 乙.xlsx --apply 核对单.xlsx --out 定.xlsx")
    assert "注意 T615  ballots.xlsx" in verified(tmp_path, "count 定.xlsx" if again else "count ballots.xlsx")


def test_a_broken_archive_of_a_rare_kind_stops_nothing(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", TEN)
    with ZipFile(file := tmp_path / "a.zip", "w", ZIP_LZMA) as archive:
        archive.write(tmp_path / "ballots.xlsx", "a.xlsx")
    file.write_bytes(file.read_bytes()[:60] + b"\xff" * 40 + file.read_bytes()[100:])
    run(tmp_path, "count ballots.xlsx", "seal", "verify")


@pytest.mark.parametrize("forged", [False, True])
def test_a_name_put_right_after_settling_hides_no_mark(forged: bool, tmp_path: Path) -> None:
    a_folder(agreed(tmp_path, TEN, FORGED, ["甲"] * 6), names=("甲一", "乙二", "丙叁", "丁四"))
    in_cell("ballots.xlsx", 0, "D1", "丙叁")(tmp_path)
    in_cell("ballots.xlsx", 0, "D2", "×" if forged else "○")(tmp_path)
    assert "丙三→丙叁" in (said := verified(tmp_path))
    assert ("票号1：丙叁 ○→×" in said, "3。不同之处已经核定" in said) == (forged, not forged)


def test_the_order_of_the_candidates_is_no_part_of_a_settlement(tmp_path: Path) -> None:
    agreed(tmp_path, TEN, SLIP, ["甲"])
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), ("丁四",), ("丙三",), ("乙二",), ("甲一",)]})
    assert "注意 T615" not in verified(tmp_path)


@pytest.mark.parametrize("counted", [TEN, FORGED])
def test_comparing_half_way(counted: tuple[str, ...], tmp_path: Path) -> None:
    for ballots in (TEN[:5], counted):
        typed(a_folder(tmp_path) / "甲.xlsx", ballots)
        typed(tmp_path / "乙.xlsx", ballots, "committee")
        run(tmp_path, "reconcile 甲.xlsx 乙.xlsx")
    assert ("核对过的票都没有改" in verified(tmp_path, "count 甲.xlsx --second 乙.xlsx")) is (counted is not FORGED)


def test_an_entry_mended_under_a_new_name(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "甲.xlsx", TEN)
    typed(tmp_path / "乙.xlsx", FORGED)
    tally("reconcile", "甲.xlsx", "乙.xlsx", cwd=tmp_path)
    typed(tmp_path / "乙改.xlsx", TEN, "committee")
    assert "所计的与当时的 甲.xlsx 逐张相同" in verified(tmp_path, "count 甲.xlsx --second 乙改.xlsx")


def test_originals_that_would_have_answered_are_missed(tmp_path: Path) -> None:
    typed(agreed(tmp_path, TEN, SLIP, ["甲"]) / "乙.xlsx", TEN, "committee")
    (tmp_path / "out" / "compared.zip").unlink()
    assert "T615  out/compared.zip" in verified(tmp_path)


@pytest.mark.parametrize("then", [TEN, FORGED])
def test_what_was_counted_outlives_record_and_journal(then: tuple[str, ...], tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", TEN)
    run(tmp_path, "count ballots.xlsx")
    for name in ("result.json", "journal.jsonl"):
        (tmp_path / "out" / name).unlink()
    typed(tmp_path / "ballots.xlsx", then)
    assert (OTHERS in verified(tmp_path)) is (tmp_path / "out" / "replaced").exists() is (then is FORGED)


def test_a_correction_does_not_hide_behind_a_new_id_and_office(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "ballots.xlsx", TEN)
    run(tmp_path, "count ballots.xlsx")
    in_text("election.toml", '"committee"', '"dw"\nkind = "DW"')(tmp_path)
    in_text("election.toml", '"党委委员"', '"党委会委员"')(tmp_path)
    typed(tmp_path / "ballots.xlsx", FORGED, "党委会委员")
    run(tmp_path, "count ballots.xlsx")
    assert CHANGED in tally("diff", cwd=tmp_path).out


@pytest.mark.parametrize("hidden", [False, True])
def test_readers_are_told_what_the_settled_sheet_holds(hidden: bool, tmp_path: Path) -> None:
    book = load_workbook(agreed(tmp_path, TEN, FORGED, [*"乙乙甲甲甲甲"]) / "核对单.xlsx")
    book["核对"].column_dimensions["J"].hidden = hidden
    book.save(tmp_path / "核对单.xlsx")
    assert "“乙”（序号1、2）、“甲”（序号3、4、5、6）" in (said := verified(tmp_path))
    assert ("注意 T615  核对单.xlsx" in said) is hidden


def test_an_entry_with_the_fingerprint_of_an_earlier_program(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, ballots in (("甲.xlsx", TEN), ("乙.xlsx", SLIP)):
        head, *rows = ballot_rows(ballots)
        a_workbook(a_folder(tmp_path) / name, {"党委委员": [head, *rows[5:], *rows[:5]]})
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对单.xlsx", ["甲"])
    with monkeypatch.context() as earlier:
        earlier.setattr("tally.double_entry.settlement.fingerprint", fingerprint_as_listed)
        run(tmp_path, "reconcile 甲.xlsx 乙.xlsx --apply 核对单.xlsx --out ballots.xlsx")
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["entry"] == "double"


@pytest.mark.parametrize("forged", [False, True])
def test_rulings_on_the_counted_sheet_hold_for_the_other_entry(forged: bool, tmp_path: Path) -> None:
    true = [*[("○", "○", "○×", "×")] * 3, *["○○○×"] * 3, *["○○×○"] * 4]
    ruled = [("选票类别", "票号", "列", "认定为", "裁定人", "理由")]
    ruled += [("党委委员", number, "丙三", "赞成", "罗白云", "对照原票") for number in "123"]
    counted = [*true[:4], *["○○×○"] * 6] if forged else true
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(counted), "裁定": ruled})
    a_workbook(tmp_path / "乙.xlsx", {"党委委员": ballot_rows(true)})
    said = verified(tmp_path)
    assert "当选人不同：丁四、丙三；与所计的不同的票号或组别：5、6" in said if forged else "T873" not in said


@pytest.mark.parametrize("cell", [("Z99", None), ("B2", "×")])
def test_a_source_that_was_only_saved_is_no_later_word(cell: tuple[str, str | None], tmp_path: Path) -> None:
    in_cell("甲.xlsx", 0, *cell)(agreed(tmp_path, TEN, SLIP, ["甲"]))
    assert ("改动没有计入" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is bool(cell[1])
