"""What a candidate's life ends with may take the right to stand away; what it passes through does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook
from running import tally
from tally.records.beside.lives import last_event

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("life", "words"),
    [
        ("2019年任副镇长。2026年11月因病去世。", "去世"),
        ("2019年任副镇长（已于2026.11.3不幸病故）", "病故"),
        ("2026年10月被县监委留置，接受调查", "留置"),
        ("2026年9月受到开除党籍处分", "开除党籍"),
        ("2026年3月被留置，5月解除", ""),
        ("2018年被留置，2019年任东村支书", ""),
        ("2026年被借调到县留置中心", ""),
        ("二十年照顾孤寡老人，直至老人去世", ""),
        ("2020年父亲病故", ""),
        ("从未受到开除党籍处分", ""),
    ],
)
def test_the_end_of_a_life(life: str, words: str) -> None:
    assert last_event(life) == words


def with_a_life(folder: Path, who: int, life: str, contest: str = "") -> None:
    lives = ["2005年参加工作，历任村委会主任、镇政府科员、镇党政办公室主任。"] * len(NAMES)
    lives[who] += life
    rows = [("序号", "姓名", "简历"), *zip(range(1, len(NAMES) + 1), NAMES, lives, strict=True)]
    a_workbook(a_whole_folder(folder, contest=contest) / "candidates.xlsx", {"党委委员": rows})


@pytest.mark.parametrize("life", ["2026年10月因病去世。", "2026年6月被接收为预备党员。", "2026年受留党察看一年处分。"])
@pytest.mark.parametrize("command", [("verify-margin",), ("count", "ballots.xlsx")])
def test_a_loser_who_may_not_stand_does_not_prove_the_margin(
    life: str, command: tuple[str, ...], tmp_path: Path
) -> None:
    with_a_life(tmp_path, -1, life)
    assert tally(*command, cwd=tmp_path).err.count(f"{NAMES[-1]}不再是党委委员候选人，差额就不够了") == 1


def test_somebody_declared_eligible_is_not_asked_about(tmp_path: Path) -> None:
    with_a_life(tmp_path, -1, "2026年6月被接收为预备党员。", contest=f'eligible = ["{NAMES[-1]}"]')
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "T885" in run.err) == (0, False), run.err


def test_a_winner_is_asked_about_once(tmp_path: Path) -> None:
    with_a_life(tmp_path, 0, "2026年10月因病去世。")
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (said.count("T885"), f"{NAMES[0]}当选；这里写着“去世”" in said) == (1, True), said
