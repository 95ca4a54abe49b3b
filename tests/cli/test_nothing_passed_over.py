"""A workbook alone, as a second typist or a form has it: each sheet, name and row is counted, or something is said."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import TEN, a_folder, a_whole_folder, a_workbook, edit_settings
from cli.test_slips_and_their_twins import HALL, NAMES, VOTES, Rows, figures, rows, said, votes
from running import tally
from tally.names.unlike_names import unlike_names

pytestmark = pytest.mark.long

RIGHT = rf"何秋分 +{VOTES[6]}\b"


def tried(folder: Path, *sheets: Rows, legend: str = "L1") -> str:
    a_workbook(folder / "b.xlsx", {f"Sheet{at}": sheet for at, sheet in enumerate(sheets, 1)})
    done = tally("count", "b.xlsx", "--seats", "7", "--legend", legend, cwd=folder)
    return done.out + done.err


def turned(ballots: list[str]) -> Rows:
    return [*zip(*rows(ballots), strict=False)]


def chosen(ballot: str, sign: str = "○") -> list[str]:
    return [name for name, mark in zip(NAMES, ballot, strict=True) if mark == sign]


@pytest.mark.parametrize("sign", "01v是")
def test_a_turned_sheet_in_a_typists_own_signs(sign: str, tmp_path: Path) -> None:
    assert "Sheet2" in tried(tmp_path, turned(HALL[:112]), turned([one.replace("○", sign) for one in HALL[112:]]))


def test_votes_on_a_further_sheet(tmp_path: Path) -> None:
    assert "T879" in tried(
        tmp_path, figures(), [("姓名", "○", "×"), *zip(NAMES, votes(HALL[:8]), votes(HALL[:8], "×"), strict=True)]
    )


def test_a_row_of_void_ticks_above_the_numbers(tmp_path: Path) -> None:
    assert "在票号的上面" in said(tmp_path, [("无效票", None, "√", None, "√"), *turned(HALL)])


@pytest.mark.parametrize("dash", ["——", "--", "一", "→"])
def test_a_range_as_an_input_method_writes_it(dash: str, tmp_path: Path) -> None:
    assert "有8张票" in tried(tmp_path, [*rows(HALL[:112]), (f"113{dash}120", *HALL[0])])


@pytest.mark.parametrize("note", ["备注：以下无效", "注：以下不计", "注：流动票箱未计", "注：不含第三组"])
def test_usual_words_that_take_ballots_out(note: str, tmp_path: Path) -> None:
    assert note in said(tmp_path, [*rows()[:117], (note,), *rows()[117:]])


def test_somebody_whom_nobody_has_crossed_out(tmp_path: Path) -> None:
    hall = [one for one in HALL if one[0] == "○"]
    sheet = [[None if cell == "○" else cell for cell in row] for row in rows(hall)]
    assert re.search(rf"孙惊蛰 +{len(hall)}\b", tried(tmp_path, sheet, legend="L3"))


@pytest.mark.parametrize("between", [" ", "/", "除"])
def test_a_few_lists_of_names_written_otherwise(between: str, tmp_path: Path) -> None:
    cells = ["、".join(chosen(one)) for one in HALL]
    cells[:9] = (
        f"除{'、'.join(chosen(one, '×'))}外同意" if between == "除" else between.join(chosen(one)) for one in HALL[:9]
    )
    assert re.search(RIGHT, tried(tmp_path, [("票号", "赞成的候选人"), *enumerate(cells, 1)]))


@pytest.mark.parametrize("word", ["不赞同", "不予同意", "否决", "赞同"])
def test_a_question_that_asks_who_is_not_wanted(word: str, tmp_path: Path) -> None:
    sheet = [("序号", "提交答卷时间", f"请选择{word}的人"), *((at + 1, None, NAMES[at % 3 == 0]) for at in range(10))]
    a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1) / "b.xlsx", {"党委委员": sheet})
    assert tally("count", "b.xlsx", cwd=tmp_path).status == (word != "赞同")


def test_ticks_and_circles_of_a_form_do_not_both_approve(tmp_path: Path) -> None:
    answers = ((at, None, *one.replace("○", "√", 6)) for at, one in enumerate(HALL, 1))
    assert "T681" in tried(tmp_path, [("序号", "提交答卷时间", *(f"1、党委委员({name})" for name in NAMES)), *answers])


def test_a_bare_name_that_approves_but_for_a_missing_cross(tmp_path: Path) -> None:
    file = a_folder(tmp_path, names=NAMES[:2], seats=1) / "election.toml"
    text = re.sub("writein_unmarked.*\n", "", file.read_text("utf-8"))
    file.write_text(text.replace("[method]", '[method]\nwritein_unmarked = "approve"'), "utf-8")
    ballots = [("×", "×", "钱夏至"), ("○", "×")] * 4 + [(None, None, "钱夏至")] * 2
    sheet = [("票号", *NAMES[:2], "另选他人"), *((at, *one) for at, one in enumerate(ballots, 1))]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": sheet})
    assert "票号9—10：票上一个不赞成也没有" in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("text", ["孙惊蛰同志", "武装部长", "常务副镇长"])
def test_a_post_or_the_same_person_is_no_further_candidate(text: str) -> None:
    assert [one.place for one in unlike_names([*NAMES, text], "ABCDEFGHIJ")] == ["J"]


def test_a_name_with_a_space_is_one(tmp_path: Path) -> None:
    cells = ("、".join(chosen(one)).replace("孙惊蛰", "阿依 古丽") for one in HALL)
    assert re.search(RIGHT, tried(tmp_path, [("票号", "赞成的候选人"), *enumerate(cells, 1)]))


def test_an_empty_last_column_is_nobody(tmp_path: Path) -> None:
    sheet = [("票号", *NAMES, "高亮"), *([None if cell == "○" else cell for cell in row] for row in rows()[1:])]
    assert "T331" in tried(tmp_path, sheet, legend="L3")


def test_other_tables_of_the_same_people_are_no_ballots(tmp_path: Path) -> None:
    years: Rows = [("姓名", 2023, 2024, 2025), *((name, *"是是是") for name in NAMES)]
    assert re.search(RIGHT, text := tried(tmp_path, rows(), [("姓名", "任职年限"), *((name, 5) for name in NAMES)]))
    assert "T879" not in text + said(tmp_path / "town", [("无效票", 0, None, 0), *turned(HALL)], 资格审查=years)


@pytest.mark.parametrize("hint", ["不满意的不要勾", "不赞同的请留空", "提交后不能删除"])
def test_a_hint_in_a_question_does_not_turn_it_round(hint: str, tmp_path: Path) -> None:
    answers = ((at, None, "┋".join(chosen(one))) for at, one in enumerate(HALL, 1))
    assert re.search(RIGHT, tried(tmp_path, [("序号", "提交答卷时间", f"请选择党委委员（{hint}）"), *answers]))


@pytest.mark.parametrize(("legend", "sign"), [("L1", "△"), ("L2", "●"), ("L3", "☆")])
def test_a_sign_without_a_usual_meaning_gets_a_line_for_each(legend: str, sign: str, tmp_path: Path) -> None:
    ballots = [one.replace("○", sign).replace("_", "×") for one in TEN]
    edit_settings(a_whole_folder(tmp_path, ballots, extra="[input]\n"), ('"L1"', f'"{legend}"'))
    lines = re.findall("(typed = {.*?})（是(.*?)的）", tally("count", "ballots.xlsx", cwd=tmp_path).err)
    assert [means for _, means in lines] == ["赞成", "不赞成", "弃权"]
    edit_settings(tmp_path, ("[input]", f"[input]\n{lines[0][0]}"))
    people = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["candidates"]
    assert [who["approve"] for who in people] == [9, 10, 7, 3]
