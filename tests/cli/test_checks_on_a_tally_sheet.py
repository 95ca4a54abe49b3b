"""What a sheet of figures says a second time, in whatever way, is held against the figures that are counted."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

VOTES = {"王小满": 57, "周谷雨": 51, "马立春": 46, "何秋分": 41, "陈大雪": 33, "郑小暑": 8}
HEAD = ("姓名", "赞成", "不赞成")
PEOPLE = [(who, got, 60 - got) for who, got in VOTES.items()]
OTHERS = [("赵立夏", 40, 20), ("吴芒种", 36, 24), ("冯处暑", 5, 55)]
NUMBERS = ("领回60张，有效60张，无效0张",)
Rows = Sequence[Sequence[object]]


def said(folder: Path, rows: Rows, **others: Rows) -> str:
    a_folder(folder, names=[*VOTES], seats=5, present=60)
    a_workbook(folder / "b.xlsx", {"党委委员": [NUMBERS, *rows], **others})
    run = tally("count", "b.xlsx", cwd=folder)
    return run.err + run.account


@pytest.mark.parametrize("slip", [False, True])
@pytest.mark.parametrize(
    ("heading", "of"),
    [
        ("反对率", lambda got: f"{1 - got / 60:.0%}"),
        ("比例", lambda got: round(got / 60, 3)),
        ("超过半数", lambda got: got - 30),
        ("与半数之差", lambda got: abs(got - 31)),
    ],
)
def test_a_column_worked_out(heading: str, of: Callable[[int], object], slip: bool, tmp_path: Path) -> None:
    rows = [(*row, of(row[1])) for row in PEOPLE]
    rows[3] = ("何秋分", 19, 41, of(41)) if slip else rows[3]
    told = said(tmp_path, [(*HEAD, heading), *rows])
    assert ("T857" in told, "何秋分的不符" in told) == (slip, slip)


@pytest.mark.parametrize("with_names", [False, True])
def test_numbers_that_moved_without_the_names(with_names: bool, tmp_path: Path) -> None:
    order = enumerate((0, 1, 2, 3, 5, 4))
    rows = [(at + 1, PEOPLE[at if with_names else line][0], *PEOPLE[at][1:]) for line, at in order]
    assert ("序号乱了" in said(tmp_path, [("序号", *HEAD), *rows])) != with_names


@pytest.mark.parametrize("signs", ["○×", "×○"])
def test_signs_in_the_headings(signs: str, tmp_path: Path) -> None:
    head = ("姓名", f"赞成（{signs[0]}）", f"不赞成（画{signs[1]}）")
    assert ("T878" in said(tmp_path, [head, *PEOPLE])) == (signs == "×○")


@pytest.mark.parametrize("typed", [15, 45])
def test_somebody_written_in_on_a_report_beside_it(typed: int, tmp_path: Path) -> None:
    told = said(tmp_path, [HEAD, *PEOPLE, ("另选他人",), ("钱夏至", typed)], 报告单=[("钱夏至", 45, "当选")])
    assert ("这里钱夏至是45票" in told) == (typed != 45)


@pytest.mark.parametrize(("label", "told"), [("不选郑小暑", False), ("选陈大雪", False), ("选郑小暑", True)])
def test_a_heap_called_after_its_vote(label: str, told: bool, tmp_path: Path) -> None:
    answer = said(tmp_path, [("票号", *VOTES, "张数"), (label, *"○○○○○×", 40), ("其余", *"○○○○×○", 20)])
    assert ("错误" in answer, f"“{label}”" in answer) == (False, told)


def test_a_note_in_a_heading_is_shown(tmp_path: Path) -> None:
    assert "不含另3张" in said(tmp_path, [("姓名", "赞成（不含另3张）", "不赞成"), *PEOPLE])


@pytest.mark.parametrize(("one", "other"), [("陈琳", "程玲"), ("欧阳夏至", "欧阳")])
def test_a_write_in_parted_by_the_input_method(one: str, other: str, tmp_path: Path) -> None:
    assert "当选人就不同" in said(tmp_path, [HEAD, *PEOPLE, ("另选他人",), (one, 29), (other, 6)])


@pytest.mark.parametrize("name", ["岳夏至", "欧阳夏至", "扎西顿珠", "阿依古丽·买买提"])
def test_a_stray_write_in_without_a_frequent_surname(name: str, tmp_path: Path) -> None:
    assert "注意 T887" in said(tmp_path, [HEAD, *PEOPLE, (), (), (name, 35)])


@pytest.mark.parametrize(
    ("foot", "codes"),
    [
        ([("另选他人（党委委员）",), ("钱夏至", 35)], ["T377"]),
        ([("另选他人",), ("钱夏至（党委）", 35)], ["T377"]),
        ([("另选他人",), ("姓名", "得票", "选票类别"), ("钱夏至", 35, "党委委员")], ["T377"]),
        ([(), ("另选他人",), ("钱夏至", 35)], ["T887"]),
        ([(), ("另选他人（纪委委员）",), ("钱夏至（镇党委办）", 35)], []),
        ([("另选他人",), ("钱夏至", 35)], []),
    ],
)
def test_write_ins_below_both_committees(foot: Rows, codes: list[str], tmp_path: Path) -> None:
    rows = [("党委委员",), NUMBERS, HEAD, *PEOPLE, ("纪委委员",), NUMBERS, HEAD, *OTHERS, *foot]
    a_workbook(tmp_path / "b.xlsx", {"计票单": rows})
    run = tally("count", "b.xlsx", "--seats", "5,2", "--present", 60, cwd=tmp_path)
    assert [code for code in ("T377", "T887") if code in run.err] == codes
    assert ("错误" in run.err) == ("T377" in codes)


@pytest.mark.parametrize(
    ("foot", "beside", "told"),
    [
        ([(), ("赵立夏", 35)], [], True),
        ([("另选他人",), (), ("赵立夏", "正" * 7)], [], True),
        ([(), ("钱夏至（另选）", 35)], [], True),
        ([], [("另选他人", "票数"), ("赵立夏", 35)], True),
        ([("另选他人",), ("赵立夏", 3)], [], False),
    ],
)
def test_written_in_from_the_other_ballot(foot: Rows, beside: Rows, told: bool, tmp_path: Path) -> None:
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "jw.xlsx"\n'
    a_folder(tmp_path, names=[*VOTES], seats=5, present=60, extra=second)
    a_workbook(tmp_path / "jw.xlsx", {"名单": [row[:1] for row in (HEAD, *OTHERS)]})
    a_workbook(tmp_path / "工作簿1.xlsx", {"Sheet1": beside})
    sheets = {"党委委员": [NUMBERS, HEAD, *PEOPLE, *foot], "纪委委员": [NUMBERS, HEAD, *OTHERS]}
    run = tally("count", a_workbook(tmp_path / "b.xlsx", sheets))
    assert ("核验码" in run.out, "T887" in run.err) == (True, told)
    assert beside or "T857" not in run.err  # another file does not say of which contest its figure is
