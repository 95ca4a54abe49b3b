"""Slips that leave a trace in the files are said; honest files that resemble them are left in peace."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("甲一", "乙二", "丙三", "丁四", "戊五", "己六", "庚七")
HEADER = ("票号", *NAMES, "整票无效")


def drawn(seed: int = 1) -> list[str]:
    """Return sixty ballots that oppose two or three, the last candidates more often."""
    chance = Random(seed)
    opposed = [
        sorted(range(7), key=lambda at: chance.random() / (at + 1))[: chance.choice((2, 2, 3))] for _ in range(60)
    ]
    return ["".join("○×"[at in some] for at in range(7)) for some in opposed]


def told(folder: Path, rows: Sequence[Sequence[object]], *given: str, sheet: str = "党委委员") -> set[str]:
    """Return the codes of all that a count of these rows shows people; each file `given` has sixty ballots."""
    files = given or ("ballots.xlsx",)
    a_folder(folder, names=NAMES, seats=5, present=60 * len(files))
    a_workbook(folder / "ballots.xlsx", {sheet: rows})
    run = tally("count", *files, "--json", cwd=folder)
    return {problem["code"] for problem in run.json["problems"] if problem["severity"] != "info"}


def approvals(ballots: Sequence[str]) -> list[int]:
    return [column.count("○") for column in zip(*ballots, strict=True)]


ROWS = ballot_rows(drawn(), HEADER)


@pytest.mark.parametrize("typed", [0, 45])
def test_a_column_that_was_not_typed_to_its_end(typed: int, tmp_path: Path) -> None:
    ballots = [*drawn()[:typed], *(f"_{ballot[1:]}" for ballot in drawn()[typed:])]
    assert told(tmp_path, ballot_rows(ballots, HEADER)) == {"T876"}


@pytest.mark.parametrize(
    "ballots", [["○○○○××_"] * 60, [f"{'○' * at}×{'○' * (5 - at)}_" for at in range(6) for _ in range(10)]]
)
def test_people_may_agree_to_leave_somebody_out(ballots: list[str], tmp_path: Path) -> None:
    assert told(tmp_path, ballot_rows(ballots, HEADER)) == set()


def test_sums_that_stand_under_other_people(tmp_path: Path) -> None:
    assert told(tmp_path, [*ROWS, ("合计", *approvals(drawn())[::-1])]) == {"T857"}


@pytest.mark.parametrize(("seed", "codes"), [(1, {"T322"}), (2, set())])
def test_one_pile_typed_as_marks_and_again_as_names(seed: int, codes: set[str], tmp_path: Path) -> None:
    names = ["、".join(name for name, mark in zip(NAMES, one, strict=True) if mark == "○") for one in drawn(seed)]
    a_workbook(tmp_path / "names.xlsx", {"党委委员": [("票号", "赞成的候选人"), *enumerate(names, start=61)]})
    assert told(tmp_path, ROWS, "ballots.xlsx", "names.xlsx") == codes


def test_one_tally_sheet_under_two_names(tmp_path: Path) -> None:
    people = [(name, votes, 60 - votes, 0) for name, votes in zip(NAMES, approvals(drawn()), strict=True)]
    rows = [("候选人姓名", "赞成", "不赞成", "弃权"), *people, ("领回", 60), ("有效", 60), ("无效", 0)]
    a_workbook(tmp_path / "other.xlsx", {"党委委员": [("计票单",), *rows]})
    assert "T322" in told(tmp_path, rows, "ballots.xlsx", "other.xlsx")


@pytest.mark.parametrize(
    ("title", "codes"),
    [
        ("说明：空白表示赞成", {"T878"}),
        ("注：画“○”为弃权，×为反对", {"T878"}),
        ("注：○表示赞成，×表示不赞成，空白为弃权", set()),
        ("11月19日演练录入表", {"T877"}),
        ("注：涂改的作废", set()),
    ],
)
def test_what_a_sheet_says_of_itself(title: str, codes: set[str], tmp_path: Path) -> None:
    assert told(tmp_path, [(title,), *ROWS]) == codes


def test_a_sheet_that_is_called_discarded(tmp_path: Path) -> None:
    assert told(tmp_path, ROWS, sheet="党委委员（作废）") == {"T877"}


@pytest.mark.parametrize(("void", "codes"), [("有记号", {"T879"}), ("", set())])
def test_a_range_that_ends_before_the_void_ballots(void: str, codes: set[str], tmp_path: Path) -> None:
    assert told(tmp_path, [*ROWS[:-1], (*ROWS[-1][:-1], void)], "ballots.xlsx#党委委员!A1:H61") == codes


@pytest.mark.parametrize(("sign", "code"), [("", "T875"), ("?", "T855")])
def test_a_plain_file_in_columns_is_asked_what_a_sheet_is(sign: str, code: str, tmp_path: Path) -> None:
    import pyarrow.parquet

    columns = {name: [ballot[at].replace("○", sign) for ballot in drawn()] for at, name in enumerate(NAMES)}
    pyarrow.parquet.write_table(pyarrow.table(columns), tmp_path / "committee.parquet")
    assert code in told(tmp_path, ROWS, "committee.parquet")


def test_rows_pasted_again_and_edited(tmp_path: Path) -> None:
    ballots = [*drawn()[:45], *drawn()[10:25]]
    ballots[50] = ballots[55] = "××××○○○"
    assert told(tmp_path, ballot_rows(ballots, HEADER)) == {"T322"}


def test_the_tally_sheet_of_a_small_pile_twice(tmp_path: Path) -> None:
    people = [(name, votes, 20 - votes, 0) for name, votes in zip(NAMES, (19, 18, 16, 15, 13, 11, 4), strict=True)]
    rows = [("候选人姓名", "赞成", "不赞成", "弃权"), *people, ("领回", 20), ("有效", 20), ("无效", 0)]
    files = [a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [(name,), *rows]}) for name in ("第一组", "第二组")]
    assert "T322" in tally("count", *files, "--json", cwd=a_folder(tmp_path, names=NAMES, seats=5, present=40)).codes
