"""A correction names each ballot so that it can be found, its cells, and truly how many were left alone."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook
from running import tally
from tally.records.corrected.corrections import corrections
from tally.records.corrected.relisted import under_present_ids
from tally.records.store import read_record

pytestmark = pytest.mark.long

A, B, C = "○○○×", "○○×○", "○×○○"
TEN = (A, A, A, B, A, C, B, A, B, A)
Rows = list[tuple[object, ...]]


def numbered(*ballots: str) -> Rows:
    return [("票号", *NAMES[:4]), *((number, *marks) for number, marks in enumerate(ballots, 1))]


def stacked(second: str) -> Rows:
    return [("票号", *NAMES[:4], "张数"), (1, *A, 7), (2, *second, 3)]


def tallied(third: int) -> Rows:
    people = [(name, votes, 10 - votes, 0) for name, votes in zip(NAMES, (10, 9, third, 2), strict=False)]
    return [("组别", "一组"), ("领回", 10), ("有效", 10), ("无效", 0), ("候选人", "赞成", "不赞成", "弃权"), *people]


TO_B, TO_A = "丙三 ○→×、丁四 ×→○", "丙三 ×→○、丁四 ○→×"
CASES: dict[str, tuple[list[Rows], list[Rows], str]] = {
    "exchanged": ([numbered(*TEN)], [numbered(*TEN[:8], A, B)], f"票号9：{TO_A}；票号10：{TO_B}；其余8张未改"),
    "renumbered": ([[*numbered(*TEN[:9]), (11, *A)]], [numbered(*TEN)], "票号11：票号 11→10；其余9张未改"),
    "renumbered and changed": (
        [numbered(*TEN)],
        [[*numbered(B, *TEN[1:9]), (11, *A)]],
        f"票号1：{TO_B}；票号10：票号 10→11；其余8张未改",
    ),
    "all numbered anew and one changed": (
        [numbered(*TEN)],
        [[numbered()[0], *((100 + number, *marks) for number, *marks in numbered(B, *TEN[1:])[1:])]],
        f"票号1—10：票号依次改为101—110；票号1：{TO_B}、票号 1→101",
    ),
    "a team's figures": ([tallied(7)], [tallied(8)], "一组：丙三　赞成 7→8、丙三　不赞成 3→2"),
    "several in a row": ([stacked(B)], [stacked(A)], f"票号2（3张）：{TO_A}；其余7张未改"),
    "without numbers": (
        [[row[1:] for row in numbered(*TEN)]],
        [[row[1:] for row in numbered(B, *TEN[1:])]],
        f"0.xlsx › 党委委员 › 2行：{TO_B}；其余9张未改",
    ),
    "numbered by file": (
        [numbered(A, A, C, A, A), numbered(B, A, B, B, A)],
        [numbered(B, A, C, A, A), numbered(A, A, B, B, A)],
        f"0.xlsx › 党委委员 票号1：{TO_B}；1.xlsx › 党委委员 票号1：{TO_A}；其余8张未改",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_correction_can_be_followed(case: str, tmp_path: Path) -> None:
    before, after, said = CASES[case]
    folder = a_whole_folder(tmp_path)
    (folder / "ballots.xlsx").unlink()
    with (folder / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[input]\nnumbering = "per-file"\n')
    for piles in (before, after):
        files = [a_workbook(folder / f"{at}.xlsx", {"党委委员": rows}) for at, rows in enumerate(piles)]
        assert tally("count", *files).status in (0, 3)
    (sentence,) = corrections(folder / "out", read_record(folder / "out" / "result.json"))
    assert str(sentence).endswith(f"：党委委员 {said}。")


@pytest.mark.parametrize("last", [A, C], ids=["taken back", "corrected again"])
def test_after_two_corrections_every_record_holds_with_its_papers(last: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    for first in (A, B, last):
        a_workbook(folder / "ballots.xlsx", {"党委委员": numbered(first, *TEN[1:])})
        tally("count", "ballots.xlsx", cwd=folder)
        assert tally("report", "--only", "D22", "--format", "txt", cwd=folder).status == 0
    assert [tally("verify", record).status for record in (folder / "out").rglob("result.json")] == [0, 0, 0]


def test_a_ruling_corrected_after_sealing_can_be_followed_and_not_hidden(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path, ballots=("○○?×", *TEN[1:]))
    out = town / "out"

    def ruled(mark: str, *commands: str) -> None:
        ruling = f'contest="committee"\nballot="1"\ncolumn="丙三"\nread_as="{mark}"\nby="甲"\nreason="乙"'
        (town / "rulings.toml").write_text(f"[[ruling]]\n{ruling}", "utf-8")
        assert {tally(*words.split(), cwd=town).status for words in ("count ballots.xlsx", *commands)} == {0}

    ruled("oppose", "report --only D16 --format txt", "seal", "seal --reopen --by 甲 --reason 乙")
    ruled("approve", "report --only D22 --format txt")
    assert not (out / "proof.xlsx").exists()
    assert [tally(word, cwd=town).status for word in ("seal", "verify")] == [0, 0]
    assert "更正说明" in tally("diff", cwd=town).out
    record = read_record(out / "result.json")
    assert "票号1：丙三认定为不赞成" in str(corrections(out, record)[1])
    shutil.rmtree(out / "replaced")
    assert "不在了" in str(*corrections(out, record))
    assert tally("verify", "--json", cwd=town).codes == {"T859", "T635"}


def test_a_corrected_ballot_is_no_cover_for_changed_settings(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path, ballots=TEN)
    tally("count", "ballots.xlsx", cwd=town)
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(B, *TEN[1:])})
    settings = town / "election.toml"
    settings.write_text(re.sub(r"entitled *= *\d+", "entitled = 11", settings.read_text("utf-8")), "utf-8")
    tally("count", "ballots.xlsx", cwd=town)
    ballots, setting = map(str, corrections(town / "out", read_record(town / "out" / "result.json")))
    assert ballots.endswith("其余9张未改；同时改动的文件 election.toml。")
    assert setting.endswith("应到人数 10→11。")


@pytest.mark.parametrize(
    ("listed", "typed", "said"),
    [
        ("甲一 乙二 丁四 丙三", "甲一 乙二 丁四 丙三", "票号1：丁四 ×→○、丙三 ○→×"),
        ("甲一 乙二 丁四 丙三", "甲一 乙二 丙三 丁四", "选票没有改动"),
        ("甲一 乙二 丁四 丙山", "甲一 乙二 丙山 丁四", "选票没有改动.*“候选人” 丙三→丙山"),
        ("甲一 乙二 丙三 丁四 戊五", "甲一 乙二 丙三 丁四 戊五", "票号1：戊五 弃权→×.*“候选人” —→戊五"),
    ],
)
def test_marks_are_followed_by_name_where_the_list_changed(listed: str, typed: str, said: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, TEN)
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    a_workbook(folder / "candidates.xlsx", {"党委委员": [("姓名",), *zip(listed.split())]})
    rows = [(number, *marks.ljust(len(typed.split()), "×")) for number, marks in enumerate(TEN, 1)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", *typed.split()), *rows]})
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    assert re.search(said, "".join(map(str, corrections(folder / "out", read_record(folder / "out" / "result.json")))))


def test_contests_that_exchanged_their_ids_are_known_by_their_offices() -> None:
    old, new = (
        {
            "contests": [
                {"id": one, "office": "党委", "candidates": []},
                {"id": other, "office": "纪委", "candidates": []},
            ]
        }
        for one, other in ("ab", "ba")
    )
    assert under_present_ids(old, new) == new


def test_a_record_that_was_copied_over_the_one_counted_is_a_correction(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town", ballots=TEN)
    first = tally("count", "ballots.xlsx", "--json", cwd=town).json["check_code"]
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(B, *TEN[1:])})
    tally("count", "ballots.xlsx", "--out", tmp_path / "other", cwd=town)
    for name in ("result.json", "counted.zip"):
        (town / "out" / name).write_bytes((tmp_path / "other" / name).read_bytes())
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write("\n")
    tally("count", "ballots.xlsx", cwd=town)
    hidden, _ = map(str, corrections(town / "out", read_record(town / "out" / "result.json")))
    assert (first in hidden, "当时的记录不在了" in hidden) == (True, True)
