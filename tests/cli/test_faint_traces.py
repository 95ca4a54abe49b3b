"""Faint traces of a ballot that counts twice, once for many, upside down or not at all, each beside an honest twin."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook
from cli.test_honest_habits import SIGNS, tried
from running import tally
from trust.same_traces import TABLES, Rows
from trust.test_same_traces import warned, with_column

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("number", "codes"), [("11-1", ["T885"]), ("11a", ["T885"]), ("11（1）", ["T885"]), ("11之1", ["T885"]), (40, [])]
)
def test_a_number_made_from_another(number: object, codes: list[str], tmp_path: Path) -> None:
    assert SIGNS[11][1:] != SIGNS[40][1:]
    assert warned(tried(tmp_path, [*SIGNS[:12], [number, *SIGNS[40][1:]], *SIGNS[12:40]])) == codes


@pytest.mark.parametrize("form", ["{}：", "{} ", "{}."])
@pytest.mark.parametrize(("figures", "codes"), [({5: 21}, ["T885"]), ({at: at for at in range(1, 41)}, [])])
def test_a_figure_before_the_names(form: str, figures: dict[int, int], codes: list[str], tmp_path: Path) -> None:
    rows = [[at, (form.format(figures[at]) if at in figures else "") + names] for at, names in TABLES["names"]]
    assert warned(tried(tmp_path, rows)) == codes


@pytest.mark.parametrize(
    ("name", "codes"),
    [("录入(1是×,0是○)", ["T878"]), ("一组_0为赞成", ["T878"]), ("录入（1是赞成）", []), ("一组-1", [])],
)
def test_a_key_in_the_name_of_a_file(name: str, codes: list[str], tmp_path: Path) -> None:
    a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": TABLES["office, ticks"]})
    a_workbook(tmp_path / "a.xlsx", {"党委委员": SIGNS})
    tally("init", "样板镇", "--from", "a.xlsx", "--seats", "3", "--present", 40, cwd=tmp_path)
    with (tmp_path / "样板镇/election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[input]\ntyped = { "1" = "○", "0" = "×" }\n')
    run = tally("count", f"{name}.xlsx", "--election", "样板镇", "--json", cwd=tmp_path)
    assert [code for code in warned(run) if code == "T878"] == codes, run.out


@pytest.mark.parametrize(("question", "said"), [("请选出纪委委员", True), ("请选出党委委员（纪委另选）", False)])
def test_a_question_about_the_other_committee(question: str, said: bool, tmp_path: Path) -> None:
    answers = ([f"10:0{at}", "、".join(NAMES[at % 2 : at % 2 + 3])] for at in range(10))
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"Sheet1": [["提交时间", question], *answers]})
    assert ("T877" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


MISSPELT = [*NAMES[:3], "丁思"]


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([MISSPELT, [*"○×○○"], [*"×○○○"]], True),
        ([MISSPELT, [1, 0, 1, 1], [0, 1, 1, 1]], True),
        ([["组", *MISSPELT], ["甲", "√", "", "√", "√"], ["甲", "", "√", "√", "√"]], True),
        ([[name, *signs] for name, signs in zip(MISSPELT, ("○×○", "×○○", "○○×", "○○○"), strict=True)], True),
        ([["材料", *MISSPELT], ["简历", *"√√√√"], ["照片", *"√√√√"]], False),
    ],
)
def test_uncounted_ballots_with_a_misspelt_name_and_no_numbers(rows: Rows, said: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "另一份.xlsx", {"Sheet1": rows})
    assert ("T873" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize("form", ["{}", "{}号", "第{}张"])
@pytest.mark.parametrize(
    "last",
    ["40号-43号", "第40-43号", "第40号-第43号", "第40-43张", "A40-A43", "40->43", "40号、41号", "No.40-43", "#40-#43"],
)
def test_a_range_among_numbers_however_written(form: str, last: str, tmp_path: Path) -> None:
    rows = [SIGNS[0], *([form.format(row[0]), *row[1:]] for row in SIGNS[1:40]), [last, *SIGNS[40][1:]]]
    assert warned(tried(tmp_path, rows)) == ["T385"]


def test_a_trial_gives_the_right_line_for_the_sign_of_a_write_in(tmp_path: Path) -> None:
    run = tried(tmp_path, with_column(with_column(SIGNS, "另选他人1", "钱夏至"), "另选他人1符号", 1))
    assert (run.status, '"1" = "○"' in run.err) == (1, True), run.err


@pytest.mark.parametrize("line", ["合计：{}票", "总计{}", "共计：{}人"])
@pytest.mark.parametrize(("number", "codes"), [(44, ["T878"]), (40, []), (120, [])])
def test_a_total_that_does_not_say_of_what(line: str, number: int, codes: list[str], tmp_path: Path) -> None:
    assert warned(tried(tmp_path, [*SIGNS, [line.format(number)]])) == codes


@pytest.mark.parametrize(("label", "codes"), [("第{at}摞{size}张", {"T385"}), ("一组40张", set())])
def test_the_size_of_a_heap_in_its_label(label: str, codes: set[str], tmp_path: Path) -> None:
    rows = [[label.format(at=at, size=2 + at % 5) if at else "组别", *row[1:]] for at, row in enumerate(SIGNS)]
    assert {*warned(tried(tmp_path, rows))} == codes


def test_a_trial_names_the_heaps_without_a_size(tmp_path: Path) -> None:
    rows = [[*row, size] for row, size in zip(SIGNS, ("张数", 14, "", 9, 5), strict=False)]
    a_workbook(tmp_path / "a.xlsx", {"党委委员": rows})
    assert "有1行没有填张数，各按1张计，请核对：G3" in tally("count", "a.xlsx", "--seats", 3, cwd=tmp_path).out


@pytest.mark.parametrize(("name", "said"), [("何陈两列对调", True), ("未扣除废票", True), ("已把两列对调", False)])
def test_a_file_called_after_what_is_wrong_in_it(name: str, said: bool, tmp_path: Path) -> None:
    file = (a_whole_folder(tmp_path) / "ballots.xlsx").rename(tmp_path / f"选票（{name}）.xlsx")
    assert ("名称里写着" in tally("count", file, cwd=tmp_path).err) == said
