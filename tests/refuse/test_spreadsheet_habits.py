"""What people who live in spreadsheets do to a table of ballots without a thought: right, asked about, never silent."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pytest

from building import a_folder, a_workbook
from running import Run, tally

NAMES = ("甲一", "乙二", "丙三", "丁四")
HEADINGS = ["票号", *NAMES, "备注"]
Rows = Sequence[Sequence[object]]


def counted(folder: Path, rows: Rows, settings: str = "", ballots: int = 0) -> Run:
    """Count one sheet; three are elected of four."""
    a_folder(folder, names=NAMES, present=ballots or len(rows) - 1)
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(settings)
    return tally("count", a_workbook(folder / "唱票.xlsx", {"党委委员": rows}), "--json")


def approvals(run: Run) -> list[int]:
    assert run.status in (0, 3), run.err
    return [one["approve"] for one in run.json["contests"][0]["candidates"]]


def problems(run: Run, severity: str = "error") -> dict[str, dict[str, Any]]:
    return {one["code"]: one for one in run.json["problems"] if one["severity"] == severity}


def typed(*ballots: str) -> list[list[object]]:
    return [[*HEADINGS], *([at, *ballot, ""] for at, ballot in enumerate(ballots, start=1))]


@pytest.mark.parametrize("signs", ["■□", "▲△", "★☆"])
def test_a_full_and_an_empty_shape_are_two_signs(signs: str, tmp_path: Path) -> None:
    yes, no = signs
    rows = typed(*(ballot.replace("○", yes).replace("×", no) for ballot in ("○○××", "○×○×", "○○×○")))
    setting = f'\n[input]\ntyped = {{ "{yes}" = "○", "{no}" = "×" }}\n'
    assert approvals(counted(tmp_path, rows, setting)) == [3, 2, 1, 1]


def test_two_signs_that_read_as_one_cannot_mean_two_things(tmp_path: Path) -> None:
    run = counted(tmp_path, typed("○○××"), '\n[input]\ntyped = { "√" = "○", "✔" = "×" }\n')
    assert "形近" in problems(run)["T123"]["found"]


def under(legend: str, folder: Path, rows: Rows) -> Run:
    """Count under another legend than L1."""
    a_folder(folder, names=NAMES, present=len(rows) - 1)
    settings = (folder / "election.toml").read_text(encoding="utf-8")
    (folder / "election.toml").write_text(settings.replace('"L1"', f'"{legend}"'), encoding="utf-8")
    return tally("count", a_workbook(folder / "唱票.xlsx", {"党委委员": rows}), "--json")


def test_a_typist_who_writes_the_sign_that_abstains_for_the_one_that_approves(tmp_path: Path) -> None:
    """Half of the ballots are typed rightly, so that the sums look like those of an election."""
    right, wrong = ("√√√×", "√√×√", "×√√√") * 3, ("○○○×", "○○×○", "×○○○") * 3
    run = under("L2", tmp_path / "half", typed(*right, *wrong))
    assert (run.status, "9张票" in problems(run, "warning")["T510"]["found"]) == (3, True)
    assert "T510" not in problems(under("L2", tmp_path / "right", typed(*right, "√√○○")), "warning")


def test_question_marks_that_a_program_wrote_for_signs(tmp_path: Path) -> None:
    lost = [ballot.replace("×", "?") for ballot in ("○○○×", "○○×○", "×○○○") * 3]
    run = counted(tmp_path / "lost", typed(*lost))
    assert (run.status, "9格" in problems(run, "warning")["T855"]["found"]) == (3, True)
    one = counted(tmp_path / "one", typed("○○○?", *("○○○×",) * 9))
    assert "T855" not in problems(one, "warning")


@pytest.mark.parametrize("remark", ["同3号", "待录", "全部同意", "跳号"])
def test_a_remark_instead_of_marks_is_no_blank_ballot(remark: str, tmp_path: Path) -> None:
    rows = typed("○○○×", "○○○×", "○○○×")
    rows[2] = [2, "", "", "", "", remark]
    assert "空白票" in problems(counted(tmp_path, rows))["T338"]["remedy"]


def test_untyped_rows_where_an_empty_cell_approves_are_named(tmp_path: Path) -> None:
    rows = [[at, "", "", "", "" if at in (3, 4) else "×", ""] for at in range(1, 8)]
    found = problems(under("L3", tmp_path, [HEADINGS, *rows]), "warning")["T684"]["found"]
    assert found.endswith("选得过多：票号3—4")


def test_more_are_chosen_than_the_file_says(tmp_path: Path) -> None:
    """The ballot says three, the file two."""
    rows = typed(*("○○○×", "○○××", "○○○×", "×○○○", "○×××") * 2)
    a_folder(tmp_path, names=NAMES, present=len(rows) - 1, seats=2)
    run = tally("count", a_workbook(tmp_path / "唱票.xlsx", {"党委委员": rows}), "--json")
    assert (run.status, "seats" in problems(run, "warning")["T856"]["remedy"]) == (3, True)


TWELVE = ("○○○×", "○○×○", "×○○○", "○○○×") * 3


def below(label: str, sums: Sequence[object]) -> list[list[object]]:
    return [*typed(*TWELVE), [label, *sums, ""]]


@pytest.mark.parametrize("label", ["合计", "赞成"])
def test_totals_show_a_mark_that_was_typed_over(label: str, tmp_path: Path) -> None:
    assert "T857" not in problems(counted(tmp_path / "right", below(label, [9, 12, 9, 6]), ballots=12), "warning")
    told = problems(counted(tmp_path / "wrong", below(label, [9, 11, 9, 6]), ballots=12), "warning")["T857"]
    assert told["found"].endswith("C14")


def test_totals_of_something_else_are_left_in_peace(tmp_path: Path) -> None:
    """Those of the last election, say."""
    assert "T857" not in problems(counted(tmp_path, below("合计", [31, 4, 18, 52]), ballots=12), "warning")


def test_how_many_a_ballot_chose_shows_a_mark_that_was_filled_down(tmp_path: Path) -> None:
    rows = [[*row[:-1], "赞成数" if not at else 3] for at, row in enumerate(typed(*TWELVE))]
    assert "T857" not in problems(counted(tmp_path / "right", rows), "warning")
    for row in rows[7:10]:
        row[1:5] = "×○○×"
    assert problems(counted(tmp_path / "wrong", rows), "warning")["T857"]["found"].endswith("F8、F9、F10")


@pytest.mark.parametrize("people", [NAMES[::-1], ("戊五", "己六", "庚七", "")])
def test_a_second_table_whose_columns_are_others_is_one_problem(people: Sequence[str], tmp_path: Path) -> None:
    """Its headings deleted, as advice once was, the ballots would count for the wrong people."""
    first, second = typed(*TWELVE[:6]), typed(*TWELVE[6:])
    second[0][1:5] = people
    run = counted(tmp_path, [*first, [""] * 6, *second], ballots=12)
    assert (set(problems(run)), run.status) == ({"T858"}, 1)


def test_how_many_a_ballot_chose_on_pages_with_headings_of_their_own(tmp_path: Path) -> None:
    rows = [[*row[:-1], "已选" if not at else 3] for at, row in enumerate(typed(*TWELVE))]
    assert approvals(counted(tmp_path, [*rows[:7], rows[0], *rows[7:]], ballots=12)) == [9, 12, 9, 6]


def test_no_ballot_of_a_turned_table_is_void(tmp_path: Path) -> None:
    """A row 整票无效 that nobody wrote into is no remark on the ballots beside it."""
    columns = [[*row, ""] for row in typed(*TWELVE)]
    columns[0][-1] = "整票无效"
    turned = [list(row) for row in zip(*columns, strict=True)]
    assert approvals(counted(tmp_path / "none", turned, ballots=12)) == [9, 12, 9, 6]
    turned[-2][5] = "废票"
    assert problems(counted(tmp_path / "one", turned, ballots=12))["T340"]["place"].endswith("F6")


def test_a_remark_that_says_more_were_chosen_than_were_typed(tmp_path: Path) -> None:
    rows = typed(*TWELVE)
    rows[3][-1] = "多选"
    assert problems(counted(tmp_path, rows))["T340"]["place"].endswith("F4")


def test_a_pattern_that_fits_the_list_of_candidates_too(tmp_path: Path) -> None:
    assert approvals(counted(tmp_path, typed(*TWELVE))) == [9, 12, 9, 6]
    assert approvals(tally("count", "*.xlsx", "--json", cwd=tmp_path)) == [9, 12, 9, 6]


def test_figures_that_cannot_be_read_are_not_added_up(tmp_path: Path) -> None:
    """Strokes of five on a tally sheet are one problem, not two."""
    rows = [
        ["领回", 9],
        ["有效", 9],
        ["无效", 0],
        ["候选人", "赞成", "不赞成", "弃权"],
        *([one, "正下", "一", 0] for one in NAMES),
    ]
    assert set(problems(counted(tmp_path, rows, ballots=9))) == {"T372"}


def test_a_stroke_through_an_unused_space_is_nobody(tmp_path: Path) -> None:
    rows = [[*row, other, ""] for row, other in zip(typed(*TWELVE), ["另选他人1", "/", *[""] * 11], strict=True)]
    rows[0][-1] = "另选他人1符号"
    assert "留空" in problems(counted(tmp_path, rows))["T342"]["remedy"]


@pytest.mark.parametrize(("yes", "no", "nothing"), [("✔", "✘", ""), ("赞", "反", "弃"), ("☑", "×", "")])
def test_the_line_to_write_for_a_typists_own_signs(yes: str, no: str, nothing: str, tmp_path: Path) -> None:
    own = {"○": yes, "×": no, "_": nothing}
    rows = typed(*TWELVE, "○_○○")
    rows = [rows[0], *([own.get(str(cell), cell) for cell in row] for row in rows[1:])]
    asked = counted(tmp_path / "asked", rows).json["problems"]
    lines = [part for one in asked for part in one["remedy"].split("（")[0].split("；")[0].split("写 ")[1:]]
    assert approvals(counted(tmp_path / "told", rows, f"\n[input]\n{lines[0]}\n")) == [10, 12, 10, 7]


def test_a_number_is_skipped_though_no_ballot_lacks(tmp_path: Path) -> None:
    """The fifth ballot was left out, and the last one typed twice."""
    rows = [row for row in typed(*TWELVE, TWELVE[-1]) if row[0] != 5]
    assert "票号5，" in problems(counted(tmp_path / "one", rows), "warning")["T872"]["found"]
    apart = [[row[0] * 7 if at else row[0], *row[1:]] for at, row in enumerate(typed(*TWELVE))]
    assert "T872" not in problems(counted(tmp_path / "as they come", apart), "warning")


def test_a_corrected_copy_beside_the_file_that_was_counted(tmp_path: Path) -> None:
    counted(tmp_path, typed(*TWELVE))
    a_workbook(tmp_path / "唱票-改后.xlsx", {"党委委员": typed(*TWELVE[::-1])})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": typed("○○○×")})
    told = tally("count", "唱票.xlsx", cwd=tmp_path).err
    assert ("T873" in told, "唱票-改后.xlsx" in told, "二组" in told) == (True, True, False)
    a_workbook(tmp_path / "唱票.xlsx", {"党委委员": typed(*TWELVE[:-1])})
    lacking = tally("count", "唱票.xlsx", cwd=tmp_path).err
    assert ("二组.xlsx" in lacking, "改后" in lacking) == (True, False)


@pytest.mark.parametrize("own", "√1")
def test_a_typists_own_sign_beside_the_one_it_stands_for(own: str, tmp_path: Path) -> None:
    """He typed √ and ×, and ○ for those who abstained; told that √ is ○, both would approve."""
    rows = typed(*(ballot.replace("√", own) for ballot in ("√√√×", "√○√×", "○√√×", "√√○×") * 2))
    told = f'\n[input]\ntyped = {{ "{own}" = "○" }}\n'
    assert "6张票" in problems(counted(tmp_path / "mixed", rows, told), "warning")["T874"]["found"]
    teams = typed(*(f"{own * 3}×", f"×{own * 3}") * 4, *("○○○×", "×○○○") * 4)
    assert approvals(counted(tmp_path / "two teams", teams, told)) == [8, 16, 16, 8]


def test_a_stroke_where_nobody_is_opposed_may_oppose(tmp_path: Path) -> None:
    remedy = problems(counted(tmp_path, typed(*("○○○/", "○/○ ") * 3)))["T339"]["remedy"]
    assert all(line in remedy for line in ('{ "/" = "" }', '{ "/" = "×" }'))


def test_a_typists_own_sign_beside_empty_cells_that_approve(tmp_path: Path) -> None:
    """Under a legend where nothing drawn approves, whoever types V for that leaves no cell empty for it."""
    rows = [[at, "V", "V", "×" if at % 2 else "V", "", ""] for at in range(1, 9)]
    a_folder(tmp_path, names=NAMES, present=8)
    settings = (tmp_path / "election.toml").read_text(encoding="utf-8").replace('"L1"', '"L3"')
    (tmp_path / "election.toml").write_text(f'{settings}\n[input]\ntyped = {{ "V" = "" }}\n', encoding="utf-8")
    run = tally("count", a_workbook(tmp_path / "唱票.xlsx", {"党委委员": [HEADINGS, *rows]}), "--json")
    assert "空格" in problems(run)["T874"]["found"]


def test_what_a_nought_stands_for_where_another_sign_approves(tmp_path: Path) -> None:
    """Alone it may be a ○ typed with the wrong key; beside + it is none."""
    alone = problems(counted(tmp_path / "alone", typed(*("000×", "0×0×") * 3)))["T339"]["remedy"]
    beside = problems(counted(tmp_path / "beside", typed(*("+++-", "+0+-") * 3)))["T339"]["remedy"]
    assert ('"0" = "○"' in alone, '"0" = "○"' in beside) == (True, False)


def test_a_typist_who_leaves_those_approved_empty(tmp_path: Path) -> None:
    """As in a place where nothing drawn approves; here it abstains."""
    right, wrong = ("○○○×", "○○×○") * 5, ([at, "", "", "", "×", ""] for at in range(11, 21))
    run = counted(tmp_path / "half", [*typed(*right), *wrong])
    assert "10张票" in problems(run, "warning")["T875"]["found"]
    assert "T875" not in problems(counted(tmp_path / "right", typed(*right, "○   ")), "warning")


@pytest.mark.parametrize(
    ("wrong", "code"), [({"甲一": "丁四", "丁四": "甲一"}, "T880"), ({"○": "×", "×": "○"}, "T881")]
)
def test_one_team_exchanged_two_headings_or_its_signs(wrong: dict[str, str], code: str, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, present=4 * 40)
    teams = [("○○○×", "○○○×", "○×○×", "○○××", "×○○○"), ("○○○×", "○○○×", "○×○×", "○○××", "○○×○")]
    for team in range(4):
        rows = [[team * 100 + row[0] if at else row[0], *row[1:]] for at, row in enumerate(typed(*teams[team % 2] * 8))]
        order = np.random.default_rng(team).permutation(40) + 1
        rows = [rows[0], *([rows[at][0], *rows[order[at - 1]][1:]] for at in range(1, 41))]
        rows = [[wrong.get(str(cell), cell) if team == 2 else cell for cell in row] for row in rows]
        a_workbook(tmp_path / f"{team + 1}组.xlsx", {"党委委员": rows})
    run = tally("count", "*.xlsx", "--json", cwd=tmp_path)
    assert problems(run, "warning")[code]["place"].startswith("3组.xlsx")


def test_a_mark_dragged_down_over_other_ballots(tmp_path: Path) -> None:
    marks = np.random.default_rng(5).choice(["○", "×"], (60, 4), p=[0.6, 0.4])
    marks[:, 3] = np.where((marks == "○").sum(axis=1) > 3, "×", marks[:, 3])
    assert "T883" not in problems(counted(tmp_path / "right", typed(*map("".join, marks))), "warning")
    marks[20:40, 1] = "×"
    told = problems(counted(tmp_path / "wrong", typed(*map("".join, marks))), "warning")["T883"]
    assert told["place"].endswith("C20")  # two above are × anyway


@pytest.mark.parametrize(("word", "asked"), [("机动", True), ("东山支部", True), ("N/A", True), ("阿依古丽", False)])
def test_a_word_that_is_like_no_name_proves_no_margin_unasked(word: str, asked: bool, tmp_path: Path) -> None:
    run = tally("verify-margin", cwd=a_folder(tmp_path, names=("王小满", "计谷雨", "逯立春", word)))
    assert (run.status, "T281" in run.err) == (0, asked)
