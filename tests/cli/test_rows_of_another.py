"""Rows that are another file's answers over again, or another person's figures."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook
from cli.test_numbers_followed import PER_FILE, counted
from cli.test_one_way_on import codes
from running import tally
from tally.ballots.answers.same_second import beyond_chance

pytestmark = pytest.mark.long


@pytest.mark.parametrize("day", ["2026-11-20", "2026/11/20"])
@pytest.mark.parametrize("later", [0, 3])
def test_some_answers_filtered_into_a_second_file(day: str, later: int, tmp_path: Path) -> None:
    chosen = [";".join(Random(at).sample(NAMES, 3)) for at in range(40)]
    whole = [[f"2026-11-20 10:{at:02}:{at + 1:02}", names] for at, names in enumerate(chosen)]
    some = [[f"{day} 10:{at:02}:{at + 1 + later:02}", chosen[at]] for at in (5, 9, 20, 31)]
    a_folder(tmp_path, present=44)
    for name, rows in (("甲", whole), ("乙", some)):
        a_workbook(tmp_path / f"{name}.xlsx", {"答卷": [["提交时间", "党委委员"], *rows]})
    assert ("至少4行" in tally("count", "甲.xlsx", "乙.xlsx", cwd=tmp_path).err) == (not later)


@pytest.mark.parametrize("seconds", [60, 300, 3000])
def test_honest_halls_that_vote_at_once(seconds: int) -> None:
    chance = Random(seconds)
    halls = [{(chance.randrange(seconds), chance.choice("甲甲甲乙丙丁")) for _ in range(60)} for _ in range(4000)]
    assert sum(map(bool, map(beyond_chance, halls[::2], halls[1::2]))) <= 4


@pytest.mark.parametrize(
    ("heading", "labels", "refused"),
    [("姓", "甲乙丙丁", False), ("姓", "甲乙丁丙", True), ("序号", "①②③④", False), ("序号", "①②④③", True)],
)
def test_a_team_with_labels_of_its_own(heading: str, labels: str, refused: bool, tmp_path: Path) -> None:
    votes = zip(NAMES, (28, 25, 20, 12), labels, (29, 24, 18, 15), strict=True)
    lines = [[name, one, 30 - one, 0, "", label, other, 30 - other, 0] for name, one, label, other in votes]
    top = [[label, figure, "", "", ""] * 2 for label, figure in (("领回", 30), ("有效", 30), ("无效", 0))]
    head = [text for first in ("候选人姓名", heading) for text in (first, "赞成", "不赞成", "弃权", "")]
    a_workbook(
        a_folder(tmp_path, present=60) / "票.xlsx", {"党委委员": [["一组", *[""] * 4, "二组"], *top, head, *lines]}
    )
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert (run.status, "T376" in codes(run)) == (refused, refused)


def test_the_file_that_lacks_its_first_rows_is_named(tmp_path: Path) -> None:
    run = counted(tmp_path, {"一组": range(1, 31), "二组": range(9, 31), "三组": range(1, 31)}, extra=PER_FILE)
    assert "T872  二组.xlsx" in run.err
