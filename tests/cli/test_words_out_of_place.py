"""Words where no remark belongs, and results that were never worked out again: each beside its honest twin."""

from __future__ import annotations

import re
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook
from openpyxl.comments import Comment
from openpyxl.worksheet.datavalidation import DataValidation

from building import a_workbook
from cli.test_forms_and_their_twins import counted
from cli.test_slips_and_their_twins import HALL, HEAD, HEAPS, NAMES, VOTES, Rows, heaps, rows, said, votes
from running import tally

pytestmark = pytest.mark.long

ROWS = rows()


def beside(heading: str, text: str) -> Rows:
    return [(*HEAD, heading), (*ROWS[1], "", "", text), *ROWS[2:]]


@pytest.mark.parametrize("heading", ["提示", "已选", "录入人", "组别"])
def test_several_ballots_in_whatever_column(heading: str, tmp_path: Path) -> None:
    assert "错误 T385" in counted(tmp_path, 党委委员=beside(heading, "同样3张"))


@pytest.mark.parametrize(("text", "shown"), [("这张撕了", True), ("共3张", True), ("已核对", False), ("缺票号", False)])
def test_words_typed_over_a_hint(text: str, shown: bool, tmp_path: Path) -> None:
    assert ("T885" in said(tmp_path, beside("提示", text))) is shown


@pytest.mark.parametrize(("text", "shown"), [("弃权票", True), ("复核", True), ("小计", False), ("复核人：", False)])
def test_a_word_between_ballots(text: str, shown: bool, tmp_path: Path) -> None:
    assert ("T885" in said(tmp_path, [*ROWS[:100], (text,), *ROWS[100:]])) is shown


def test_a_void_ballot_that_is_to_count(tmp_path: Path) -> None:
    assert "照计" in said(tmp_path, [HEAD, (*ROWS[1], "有记号", "照计"), *ROWS[2:]])


def test_a_number_twice_once_in_words(tmp_path: Path) -> None:
    assert "错误 T344" in counted(tmp_path, 党委委员=[*ROWS[:-1], ("第3张", *ROWS[3][1:])])


def test_a_free_line_over_the_signatures_of_two_blocks(tmp_path: Path) -> None:
    both = ((*left, *right) for left, right in zip(ROWS[1:61], ROWS[61:], strict=True))
    assert "注意" not in said(tmp_path, [HEAD[:10] * 2, *both, (), ("监票人：江月明", *[""] * 9, "计票人：高山")])


@pytest.mark.parametrize("since", [0, 4])
def test_manual_calculation(since: int, tmp_path: Path) -> None:
    marks, times = HEAPS[0]
    said(tmp_path, heaps((*marks, f"={times}+{since}")), [times])
    with ZipFile(tmp_path / "ballots.xlsx") as book:
        parts = {name: book.read(name) for name in book.namelist()}
    with ZipFile(tmp_path / "ballots.xlsx", "w") as book:
        for name, part in parts.items():
            book.writestr(name, part.replace(b"<calcPr ", b'<calcPr calcMode="manual" '))
    assert ("T324  ballots.xlsx › 党委委员 › J2" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is bool(since)


@pytest.mark.parametrize(("cells", "refused"), [("A6 A16:J16", True), ("B2:J121", False)])
def test_a_hint_that_opens_at_one_ballot(cells: str, refused: bool, tmp_path: Path) -> None:
    said(tmp_path, ROWS)
    book = load_workbook(tmp_path / "ballots.xlsx")
    book["党委委员"].add_data_validation(DataValidation(prompt="涂改作废", sqref=cells, showInputMessage=True))
    book.save(tmp_path / "ballots.xlsx")
    assert ("T806" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is refused


def form(first: str, later: str, account: str = "2、投票码", codes: int = 120) -> Rows:
    head = ("序号", "提交答卷时间", first.format(NAMES[0]), *map(later.format, NAMES[1:]), account)
    ticks = ([int(sign == "○") for sign in ballot] for ballot in HALL)
    return [head, *((at, f"10:{at // 3:02}", *row, 1000 + at % codes) for at, row in enumerate(ticks, 1))]


@pytest.mark.parametrize("number", ["1、", "Q1.", "第1题 "])
def test_a_question_written_over_its_first_option_only(number: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "表单.xlsx", {"Sheet1": form(number + "党委委员({})", number + "({})")})
    shown = tally("count", "表单.xlsx", "--seats", "7", cwd=tmp_path).out
    assert all(f"{name}{got}" in "".join(shown.split()) for name, got in zip(NAMES, VOTES, strict=True))


@pytest.mark.parametrize("codes", [119, 120])
@pytest.mark.parametrize("account", ["2、您的手机号后四位", "2、请输入选票上的验证码"])
def test_who_answered_in_other_words(account: str, codes: int, tmp_path: Path) -> None:
    assert ("提交者" in said(tmp_path, form("党委委员({})", "党委委员({})", account, codes))) is (codes < 120)


def test_the_sum_of_two_teams_that_are_no_neighbours(tmp_path: Path) -> None:
    for name, pile in {"一组": HALL[:40], "二组": HALL[40:80], "三组": HALL[80:], "一二组": HALL[:80]}.items():
        people = zip(NAMES, votes(pile), votes(pile, "×"), strict=True)
        sheet = [("候选人姓名", "赞成", "不赞成"), *people, ("领回", len(pile)), ("有效", len(pile)), ("无效", 0)]
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": sheet})
    assert "错误 T654  一二组" in tally("count", ".", "--seats", "7", cwd=tmp_path).err


def test_signs_moved_up_take_from_one_and_give_to_the_next(tmp_path: Path) -> None:
    moved = [at for at, ballot in enumerate(HALL) if ballot[6:] == "○×○"][:3]
    assert "T888" in said(tmp_path, rows([one[1:] if at in moved else one for at, one in enumerate(HALL)]))


def test_half_rows_among_electors_who_cross_nobody_out(tmp_path: Path) -> None:
    hall = [one if at % 4 else one.replace("×", " ") for at, one in enumerate(HALL)]
    assert "T888" not in said(tmp_path / "whole", rows(hall))
    short = [at for at, ballot in enumerate(HALL) if ballot[6:] == "○××"][:9:3]
    assert "T888" in said(tmp_path / "half", rows([one[:4] if at in short else one for at, one in enumerate(hall)]))


@pytest.mark.parametrize("order", [1, -1])
def test_a_converted_entry_is_no_second_one(order: int, tmp_path: Path) -> None:
    said(tmp_path, ROWS)
    tally("convert", "ballots.xlsx", "b.xlsx", cwd=tmp_path)
    tally("convert", "b.xlsx", "c.csv", cwd=tmp_path)
    done = tally("count", *("ballots.xlsx", "--second", "c.csv")[::order], cwd=tmp_path)
    assert ("单人录入" in done.out, "T359  c.csv" in done.err) == (True, True)
    assert tally("verify", cwd=tmp_path).status == 0


def test_settings_saved_as_a_text(tmp_path: Path) -> None:
    (tmp_path / "election.txt").write_text("seats = 6", "utf-8")
    assert "旁边还有 election.txt" in said(tmp_path, ROWS)


def test_ballots_below_the_end(tmp_path: Path) -> None:
    assert "T885" in said(tmp_path, [*ROWS[:-2], ("（以下空白）",), *ROWS[-2:]])


def test_a_name_that_many_wrote_over_the_hints(tmp_path: Path) -> None:
    assert "钱夏至" in said(tmp_path, [(*HEAD, "提示"), *((*row, "", "", "钱夏至") for row in ROWS[1:70]), *ROWS[70:]])


def test_a_comment_behind_many_harmless_ones(tmp_path: Path) -> None:
    said(tmp_path, ROWS)
    book = load_workbook(tmp_path / "ballots.xlsx")
    for row, text in enumerate([*["已核"] * 6, "票上是叉"], 2):
        book["党委委员"].cell(row, 2).comment = Comment(text, "")
    book.save(tmp_path / "ballots.xlsx")
    assert "B2“已核”、B8“票上是叉”" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("question", "answers", "shown"),
    [
        ("2、提名", ("钱夏至", "(空)"), True),
        ("2、您心目中的人", ("钱夏至", "钱夏至"), True),
        ("2、其他意见", ("我选钱夏至", "无"), True),
        ("2、请填写姓名", ("钱夏至", "(空)"), True),
        ("2、请从候选人以外的同志中推荐监票人", ("钱夏至", "(空)"), True),
        ("2、不在名单上的姓名", ("钱夏至", "孙小雪"), True),
        ("2、投票轮次", ("第一轮", "第二轮"), True),
        ("2、同样的票有几张", (2, 6), True),
        ("2、其他意见", ("没有意见", "(空)"), False),
        ("2、所在代表团", ("一团", "二团"), False),
        ("2、我已阅读选举办法", ("已阅读", "已阅读"), False),
    ],
)
def test_a_question_that_many_answered(question: str, answers: tuple[object, ...], shown: bool, tmp_path: Path) -> None:
    head, *given = form("1、党委委员({})", "1、({})", question)
    table = [head, *((*row[:-1], answers[at % 2]) for at, row in enumerate(given))]
    assert (f"“{question}”" in said(tmp_path, table)) is shown


@pytest.mark.parametrize(("later", "shown"), [("15:0", True), ("09:3", False)])
def test_a_form_that_was_used_twice(later: str, shown: bool, tmp_path: Path) -> None:
    head, *given = form("1、党委委员({})", "1、({})")
    table = [
        (at, f"2099/1/5 {later if nth >= 60 else '09:0'}{nth % 10}", *row) for nth, (at, _, *row) in enumerate(given)
    ]
    assert ("前60行、后60行" in said(tmp_path, [head, *table])) is shown


def test_a_question_with_brackets_of_its_own(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"Sheet1": form("1、党委委员候选人（多选）({})", "1({}) ")})
    shown = tally("count", "a.xlsx", "--seats=7", cwd=tmp_path).out
    assert (NAMES[0] in shown, "多选" in shown) == (True, False)


def test_a_vote_held_again_is_no_second_team(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"第一遍": rows(HALL[:60]), "第二遍": rows(HALL[60:])})
    assert "T322" in tally("count", "a.xlsx", "--seats=7", cwd=tmp_path).err


@pytest.mark.parametrize(("question", "read"), [("您是否赞成{}同志？", True), ("您是否反对{}同志？", False)])
def test_a_question_for_each_candidate(question: str, read: bool, tmp_path: Path) -> None:
    head = ("序号", "提交答卷时间", *(f"{at}、{question.format(name)}" for at, name in enumerate(NAMES, 1)))
    words = {"○": "赞成", "×": "不赞成"}
    given = ((at, "10:00", *map(words.get, ballot)) for at, ballot in enumerate(HALL, 1))
    a_workbook(tmp_path / "a.xlsx", {"Sheet1": [head, *given]})
    run = tally("count", "a.xlsx", "--seats=7", cwd=tmp_path)
    assert (f"何秋分 {VOTES[6]} " in " ".join(run.out.split())) is read


def test_a_cell_that_was_deleted_from_a_column(tmp_path: Path) -> None:
    column = [*(ballot[6] for at, ballot in enumerate(HALL) if at != 105), ""]
    table = [HEAD, *((*row[:7], mark, *row[8:]) for row, mark in zip(ROWS[1:], column, strict=True))]
    assert "错上了一行" in said(tmp_path, table)


@pytest.mark.parametrize(("ballot", "asked"), [("○○○○○○○××", True), ("○○○○○○×○×", False)])
def test_one_ballot_with_its_signs_exchanged(ballot: str, asked: bool, tmp_path: Path) -> None:
    ballots = [*HALL]
    ballots[HALL.index(ballot)] = ballot.translate(str.maketrans("○×", "×○"))
    said(tmp_path, rows(ballots))
    assert ("符号录反了" in tally("count", "ballots.xlsx", cwd=tmp_path).out) is asked


def test_a_checker_who_found_two_entries_alike(tmp_path: Path) -> None:
    assert "T385" not in said(tmp_path, beside("复核人", "以上30张两人录入相同"))


@pytest.mark.parametrize(("typed", "asked"), [("○○○○○○○○×", True), ("○○○○○○×××", True), ("○○○○○○○××", False)])
def test_ballots_that_are_one_cell_off(typed: str, asked: bool, tmp_path: Path) -> None:
    slips = [at for at, ballot in enumerate(HALL, 1) if ballot == "○○○○○○○××"][:15:5]
    said(tmp_path, rows([typed if at in slips else ballot for at, ballot in enumerate(HALL, 1)]))
    shown = tally("count", "ballots.xlsx", cwd=tmp_path).out
    assert (f"票号{'、'.join(map(str, slips))}，" in shown) is asked


@pytest.mark.parametrize("text", ["同", "仝上", "如上", "有", "是"])
def test_a_word_for_a_write_in(text: str, tmp_path: Path) -> None:
    assert "错误 T342" in counted(tmp_path, 党委委员=beside("另选他人1", text))


def answered(question: str, text: str, people: int) -> Rows:
    head, *given = form("1、党委委员({})", "1、({})", question)
    return [head, *((*row[:-1], text if at < people else "(空)") for at, row in enumerate(given))]


@pytest.mark.parametrize(("people", "shown"), [(2, False), (3, True)])
def test_an_answer_to_an_open_question_is_quoted_from_three_on(people: int, shown: bool, tmp_path: Path) -> None:
    assert ("我选钱夏至" in said(tmp_path, answered("2、其他意见", "我选钱夏至", people))) is shown


def test_another_wording_of_the_write_in_question(tmp_path: Path) -> None:
    usual, other = (
        counted(tmp_path / one, 党委委员=answered(f"2、{one}", "钱夏至", 70)) for one in ("另选他人", "另提他人")
    )
    assert re.findall(r"T\d{3}", other) == re.findall(r"T\d{3}", usual)
