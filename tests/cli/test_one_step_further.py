"""Slips that were told in one shape and not in the next: among clumps, with two files, beside one, in a trial."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)
THIRD, FOURTH, RARE = "○○○××", "○○×○×", ("○×○×○", "×○○○×", "×○×○○", "○××○○")
MIXED = Random(3).sample([THIRD] * 12 + [FOURTH] * 10 + [*RARE] * 2, 30)


def tried(folder: Path, rows: Sequence[Sequence[object]], *options: object) -> Run:
    run = tally("count", a_workbook(folder / "票.xlsx", {"党委委员": rows}).name, "--seats", 3, *options, cwd=folder)
    assert run.status != 1, run.err
    return run


def in_clumps(seed: int) -> list[str]:
    """Ballots of neighbours who vote alike, two or three at a time."""
    chance = Random(seed)
    ways = chance.sample([THIRD] * 10 + [FOURTH] * 12 + [*RARE] * 4, 38)
    return [way for at, way in enumerate(ways) if way != ways[at - 1] for _ in range(chance.choice((2, 3)))]


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("dragged", [0, 14])
def test_a_row_dragged_among_clumps(seed: int, dragged: int, tmp_path: Path) -> None:
    ballots = in_clumps(seed)
    first = ballots.index(THIRD, 20)
    ballots[first : first + dragged] = [THIRD] * dragged
    run = tried(tmp_path, ballot_rows(ballots, HEADER))
    assert ("张起一连" in run.out + run.err) == bool(dragged), run.out + run.err


@pytest.mark.parametrize(("usual", "rare"), [("√", "0"), ("1", "0"), ("Y", "△"), ("赞成", "0")])
@pytest.mark.parametrize("mixed", [True, False])
def test_two_typed_signs_that_both_approve(usual: str, rare: str, mixed: bool, tmp_path: Path) -> None:
    rows = [[usual if sign == "○" else sign for sign in ballot] for ballot in MIXED]
    for row in rows[-6:]:  # another typist's, unless they have both
        places = [at for at, sign in enumerate(row) if sign == usual]
        for at in places[-1:] if mixed else places:
            row[at] = rare
    options = [f"--typed={sign}=○" for sign in (rare, usual) if sign != "赞成"]
    said = tried(tmp_path, ballot_rows(rows, HEADER), *options).err
    assert (f"有6张票上既有 {usual} 又有 {rare}" in said, f"看 {rare} 是什么" in said) == (mixed, mixed), said


@pytest.mark.parametrize(
    ("leader", "ballots", "more", "told"),
    [
        ("陈大雪", [THIRD] * 6 + [FOURTH] * 4, "", True),
        ("何秋分", [THIRD] * 5 + [FOURTH] * 4 + ["×○○○×"], "", True),  # just half
        ("何秋分", [THIRD] * 4 + [FOURTH] * 3 + ["×○○○×"] * 2 + ["○×○○×"], "", False),
        ("王小满", [THIRD] * 6 + [FOURTH] * 4, "", False),
        ("陈大雪", [THIRD] * 6 + [FOURTH] * 4, 'withdrawn = ["陈大雪"]', False),
        ("陈大雪", [THIRD] * 5 + [FOURTH] * 5, "", False),  # seats stay empty: people look anyway
    ],
)
def test_a_leader_whom_few_chose(leader: str, ballots: Sequence[str], more: str, told: bool, tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=NAMES, contest=f'leaders = ["书记"]\n{more}')
    listed = [("姓名", "拟任职务"), *((name, "书记" * (name == leader)) for name in NAMES)]
    a_workbook(folder / "candidates.xlsx", {"党委委员": listed})
    run = tally("count", a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, HEADER)}), cwd=folder)
    assert (run.status != 1, f"书记人选{leader}只有" in run.out) == (True, told), run.out + run.err


@pytest.mark.parametrize(
    ("names", "told"),
    [
        ("陈大雪 何秋分 马立春 王小满 周谷雨", True),
        ("周谷雨 王小满 马立春 何秋分 陈大雪", True),
        (" ".join(NAMES), False),
    ],
)
def test_a_tally_sheet_in_a_spreadsheet_s_order(names: str, told: bool, tmp_path: Path) -> None:
    lines = [(name, votes, 30 - votes, 0) for name, votes in zip(names.split(), (26, 28, 16, 14, 6), strict=True)]
    run = tried(tmp_path, [("收回", 30), ("有效", 30), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines])
    assert ("像是表格软件排过序的" in run.out) == told, run.out


@pytest.mark.parametrize(
    ("files", "lacking"),
    [
        ("电脑1 电脑3", "电脑2"),
        ("选票(2) 选票(3)", "选票(1)"),
        ("一片 三片", "二片"),
        ("计票1小王 计票3小李", "计票2…"),
        ("电脑1 电脑2", ""),
        ("计票1小王 计票2小李", ""),
        ("选票1 选票16", ""),  # their first 票号
    ],
)
def test_one_of_three_files_lacks(files: str, lacking: str, tmp_path: Path) -> None:
    for first, name in zip((0, 15), files.split(), strict=True):
        rows = [(at, *marks) for at, marks in enumerate(MIXED[first : first + 15], start=first + 1)]
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [HEADER, *rows]})
    said = tally("count", *(f"{name}.xlsx" for name in files.split()), "--seats", 3, cwd=tmp_path).err
    assert (f"找不到“{lacking}”" in said, "T872" in said) == (bool(lacking), bool(lacking)), said


@pytest.mark.parametrize(("resumed", "told"), [(34, True), (51, False), (16, False), (96, False)])
def test_a_long_stretch_cut_out_of_a_running_number(resumed: int, told: bool, tmp_path: Path) -> None:
    running = [*range(1, 16), *range(resumed, resumed + 15)]
    rows = [(at, *row) for at, row in zip(("序号", *running), ballot_rows(MIXED, HEADER), strict=True)]
    assert ("编号少了16—" in tried(tmp_path, rows).err) == told


@pytest.mark.parametrize(
    ("sizes", "told"),
    [
        ((20, 9, 4, 1, 34), True),
        ((20, 9, 4, 1, 33), False),
        ((20, 9, 4, 1, 35), False),
        ((1, 2, 4, 9, 16), False),
        ((20, 9, 4, 33), False),
    ],
)
def test_a_sum_in_the_last_heap(sizes: Sequence[int], told: bool, tmp_path: Path) -> None:
    rows = [(*marks, size) for marks, size in zip((THIRD, FOURTH, *RARE), sizes, strict=False)]
    assert ("正好是上面各摞之和" in tried(tmp_path, [(*NAMES, "张数"), *rows]).err) == told


@pytest.mark.parametrize("heading", ["投票密码", "领到的号"])
@pytest.mark.parametrize("again", [True, False])
def test_a_code_with_noughts_used_twice(heading: str, again: bool, tmp_path: Path) -> None:
    codes = [f"{at * 37:06}" for at in (*range(29), 5 if again else 29)]
    chosen = ("┋".join(name for name, sign in zip(NAMES, marks, strict=True) if sign == "○") for marks in MIXED)
    rows = [(at, f"2026/11/20 9:{at:02}:07", *row) for at, row in enumerate(zip(codes, chosen, strict=True), start=1)]
    said = tried(tmp_path, [("序号", "提交答卷时间", heading, "1、请选择党委委员（赞成）"), *rows]).err
    assert ("提交者与别的行相同，都已计入：7行、31行" in said) == again, said


@pytest.mark.parametrize(
    ("name", "content", "told"),
    [
        ("分会场.zip", "PK", True),
        ("分会场.xlsx", "", True),
        ("二组.xlsx.lnk", "L", True),
        ("流动票箱计票单.jpg", "J", True),
        ("说明.txt", "还有流动票箱12张没有录", True),
        ("合影.jpg", "J", False),
        ("说明.txt", "12张都没有录错", False),
    ],
)
def test_what_lies_beside_a_single_file(name: str, content: str, told: bool, tmp_path: Path) -> None:
    (tmp_path / name).write_text(content, encoding="utf-8")
    run = tried(tmp_path, ballot_rows(MIXED, HEADER))
    assert (name in run.out + run.err + run.account) == told, run.out + run.err + run.account


def test_ballots_under_numbers_beside_a_trial_are_no_rulings(tmp_path: Path) -> None:
    a_workbook(tmp_path / "分会场.xlsx", {"党委委员": ballot_rows(MIXED[::-1], ("票号", *"12345"))})
    said = tried(tmp_path, ballot_rows(MIXED, HEADER)).err
    assert ("还有一摞选票" in said, "rulings.toml" in said) == (True, False), said


@pytest.mark.parametrize(("born", "told"), [("1980.04", True), ("1979.11", False), ("", False)])
def test_a_name_respelt_throughout(born: str, told: bool, tmp_path: Path) -> None:
    rows = [(name, f"1980.0{at}", f"{at}村书记") for at, name in enumerate(NAMES[:4], start=1)]
    listed = [("姓名", "出生年月", "单位及职务"), *rows, ("和秋芬", born, "4村书记")]
    a_workbook(a_folder(tmp_path, seats=4) / "candidates.xlsx", {"党委委员": listed})
    assert ("和秋芬与何秋分" in tally("verify-margin", cwd=tmp_path).err) == told


@pytest.mark.parametrize(
    ("above", "empty", "told"), [(4, 2, True), (5, 3, True), (3, 2, False), (6, 2, False), (4, 1, False)]
)
def test_two_lists_in_one_sheet(above: int, empty: int, told: bool, tmp_path: Path) -> None:
    rows = [(name,) for name in (*NAMES, "孙惊蛰", "李清明", "郑小暑", "吴霜降")]
    a_workbook(
        a_folder(tmp_path, seats=4) / "candidates.xlsx",
        {"党委委员": [("姓名",), *rows[:above], *[()] * empty, *rows[above:]]},
    )
    assert (f"起的{9 - above}人与上面隔着" in tally("verify-margin", cwd=tmp_path).err) == told


@pytest.mark.parametrize(("office", "told"), [("党委委员", True), ("书记", False)])
def test_a_margin_proved_for_another_kind(office: str, told: bool) -> None:
    run = tally("verify-margin", "--seats=7", "--candidates=7", f"--office={office}", "--kind=ZW")
    assert ("却按 --kind ZW 核对" in run.out + run.err) == told


def test_a_trial_names_its_file_for_an_office(tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员（含书记）": ballot_rows(MIXED, HEADER)})
    assert "T436  票.xlsx" in tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err
