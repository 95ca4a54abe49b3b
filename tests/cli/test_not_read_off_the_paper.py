"""What stands in a workbook and was not read off the ballots as it seems: negations, formulas, copies, other orders."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from itertools import combinations
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, edit_settings
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long

TWO = ("何秋分", "陈大雪")
BALLOTS = Random(1).sample(["○×"] * 22 + ["×○"] * 18, 40)
THREE, CLOSE = ("王小满", *TWO), Random(1).sample(["○○×"] * 14 + ["○×○"] * 16 + ["×○○"] * 10, 40)  # 30, 24, 26
Rows = Sequence[Sequence[object]]


def rows(names: Sequence[str] = TWO, ballots: Sequence[Sequence[str]] = BALLOTS, first: int = 1) -> Rows:
    return [("票号", *names), *((at, *one) for at, one in enumerate(ballots, first))]


def said(folder: Path, sheet: Rows, *more: str, kind: str = "") -> str:
    file = a_workbook(a_folder(folder, names=TWO, seats=1, present=40) / "b.xlsx", {"党委委员": sheet})
    if kind:
        saved_as(kind, folder / "saved", file)
        file.unlink()
    run = tally("count", f"saved/b.{kind}" if kind else file.name, *more, cwd=folder)
    return run.out + run.err


def answers(question: str, others: Sequence[str] = ("",) * 40) -> Rows:
    lines = ((at + 1, f"2026/11/20 10:{at:02}:00", TWO[one.index("○")], others[at]) for at, one in enumerate(BALLOTS))
    return [("序号", "提交答卷时间", question, "姓名"), *lines]


@pytest.mark.parametrize(
    "heading",
    [
        "未赞成的候选人",
        "没有同意的",
        "未勾选",
        "候选人（没投的）",
        "请选择被差额的人选",
        "请选出要下掉的人",
        "Not selected",
    ],
)
def test_a_negation_is_never_read_as_approval(heading: str, tmp_path: Path) -> None:
    assert "错误 T686" in said(tmp_path, answers(f"1、{heading}的是"))
    assert "错误 T686" in said(tmp_path, rows([heading], [[TWO[one.index("×")]] for one in BALLOTS]))


@pytest.mark.parametrize(
    "words",
    ["不得多选", "不超过1人", "排名不分先后", "差额选举，不记名", "未勾选的视为弃权", "可以弃权", "no more than 1"],
)
def test_an_instruction_is_no_negation(words: str, tmp_path: Path) -> None:
    assert "核验码" in said(tmp_path, answers(f"1、党委委员（{words}）"))


@pytest.mark.parametrize(("times", "told"), [(25, True), (40, False), (2, False)])
def test_a_box_for_other_names_that_is_headed_like_the_senders(times: int, told: bool, tmp_path: Path) -> None:
    sheet = answers("1、党委委员", ["钱夏至"] * times + ["(空)"] * (40 - times))
    assert (f"有{times}行写着“钱夏至”" in said(tmp_path, sheet)) == told


@needs_office
@pytest.mark.parametrize("kind", ["xlsx", "xls", "ods"])
def test_one_candidate_worked_out_from_the_other(kind: str, tmp_path: Path) -> None:
    marks = [(one[0], f'=IF(B{at}="○","×","○")') for at, one in enumerate(BALLOTS, 2)]
    assert "› C2\n    这一格是公式" in said(tmp_path / "a", rows(ballots=marks), kind=kind)
    people = [("姓名", "赞成", "不赞成"), (TWO[0], 22, 18), (TWO[1], "=40-B2", 22)]
    told = said(tmp_path / "b", [*people, ("领回", 40), ("有效", 40), ("无效", 0)], kind=kind)
    assert f"› B3\n    这个数是{'从 B2 算' if kind == 'xlsx' else '公式'}" in told
    assert "注意" not in said(tmp_path / "c", [*rows(), ("合计", '=COUNTIF(B2:B41,"○")', 18)], kind=kind)


@pytest.mark.parametrize("names", [TWO, TWO[::-1]])
def test_headings_in_another_order_than_the_ballot(names: Sequence[str], tmp_path: Path) -> None:
    assert ("表头要是调换过" in said(tmp_path / "a", rows(names))) == (names != TWO)
    first, second = ["○×"] * 9 + ["×○"] * 11, ["○×", "×○", "○×"] * 6 + ["○×"] * 2
    a_workbook(tmp_path / "c.xlsx", {"党委委员": rows(names, second, 21)})
    assert ("T219" in said(tmp_path, rows(TWO, first), "c.xlsx")) == (names != TWO)


@pytest.mark.parametrize("anew", [False, True])
def test_a_second_entry_from_the_same_workbook(anew: bool, tmp_path: Path) -> None:
    book = load_workbook(a_workbook(tmp_path / "b.xlsx", {"党委委员": rows()}))
    book.properties.creator = "乙"
    book.properties.created = book.properties.created.replace(year=2020) if anew else book.properties.created
    book.save(tmp_path / "乙.xlsx")
    assert ("出自同一个工作簿" in said(tmp_path, rows(), "--second", "乙.xlsx")) != anew
    assert ("出自同一个工作簿" in tally("reconcile", "b.xlsx", "乙.xlsx", cwd=tmp_path).err) != anew


@needs_office
@pytest.mark.parametrize("kind", ["xls", "ods"])
@pytest.mark.parametrize(("year", "asked"), [(2020, True), (2021, False)])
def test_a_second_entry_saved_in_another_format(kind: str, year: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, present=40)
    for name, made in (("甲.xlsx", 2020), ("乙.xlsx", year)):
        book = load_workbook(a_workbook(tmp_path / name, {"党委委员": rows()}))
        book.properties.created = book.properties.created.replace(made, 12, 19, 9, 30, 7)
        book.save(tmp_path / name)
    saved_as(kind, tmp_path / "saved", tmp_path / "乙.xlsx")
    run = tally("count", "甲.xlsx", "--second", f"saved/乙.{kind}", cwd=tmp_path)
    assert (run.status, "出自同一个工作簿" in run.err) == (0, asked), run.err


def on_the_form(folder: Path, present: int, note: Sequence[object] = (), row: int = 25) -> str:
    """Count an entry workbook that was made for so many `present`, after their number was set to that of the rows."""
    tally("template", cwd=a_folder(folder, names=THREE, seats=2, present=present, entitled=50))
    book = load_workbook(folder / "ballots.xlsx")
    for at, cells in enumerate(rows(THREE, CLOSE)[1:], 2):
        for column, cell in enumerate(cells, 2):
            book["党委委员"].cell(at, column, str(cell))
    for column, cell in enumerate(note, 1):
        book["封面"].cell(row, column, str(cell))
    book.save(folder / "ballots.xlsx")
    edit_settings(folder, (f"present = {present}", "present = 40"))
    run = tally("count", "ballots.xlsx", cwd=folder)
    return run.err + run.account


@pytest.mark.parametrize("row", [8, 25])
@pytest.mark.parametrize("note", ["何秋分 赞成 25", "无效 5 9", "陈大雪 弃权"])
def test_a_note_in_the_covers_own_words(note: str, row: int, tmp_path: Path) -> None:
    assert f"“{note}”" in on_the_form(tmp_path, 40, note.split(), row)


@pytest.mark.parametrize(("present", "asked"), [(41, False), (43, True), (50, False)])
def test_fewer_present_than_the_cover_says(present: int, asked: bool, tmp_path: Path) -> None:
    assert ("差的票要是投了" in on_the_form(tmp_path, present)) == asked


def test_fewer_present_than_a_report_beside_the_ballots_says(tmp_path: Path) -> None:
    a_workbook(tmp_path / "清点人数报告单.xlsx", {"Sheet1": [("应到", 50), ("实到", 43)]})
    assert "差的票要是投了" in on_the_form(tmp_path, 40)


@pytest.mark.parametrize("cycle", [["○×", "×○"], ["○×", "×○", "×○"]])
def test_the_first_rows_dragged_down_a_whole_pile(cycle: list[str], tmp_path: Path) -> None:
    assert "第1张起一连40张票重复同样的符号" in said(tmp_path, rows(ballots=(cycle * 20)[:40]))


@pytest.mark.parametrize(("name", "told"), [("b(1)", True), ("c", False)])
def test_a_later_version_just_outside_the_folder(name: str, told: bool, tmp_path: Path) -> None:
    other = a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": rows(TWO[::-1])})
    os.utime(other, (0, other.stat().st_mtime + 600))
    assert ("T873" in said(tmp_path / "town", rows())) == told


def test_explain_knows_who_has_withdrawn(tmp_path: Path) -> None:
    a_folder(tmp_path, names=THREE, seats=1, present=40, contest='withdrawn = ["何秋分"]')
    tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows(THREE, [f"×{one}" for one in BALLOTS])}))
    assert ["已在投票前退出" in tally("explain", name, cwd=tmp_path).out for name in TWO] == [True, False]


@pytest.mark.parametrize(
    ("question", "told"),
    [
        ("党委委员（反选）", True),
        ("党委委员末位人选", True),
        ("党委委员再次投票（二选一）", False),
        ("您最支持谁", False),
    ],
)
def test_unknown_words_in_a_question_between_two(question: str, told: bool, tmp_path: Path) -> None:
    assert ("注意 T686" in said(tmp_path, answers(question))) == told


@pytest.mark.parametrize("legend", ["L1", "L3"])
def test_a_bare_name_of_two_in_either_legend(legend: str, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, names=TWO, seats=1, present=40), ("L1", legend))
    file = a_workbook(tmp_path / "b.xlsx", {"党委委员": rows(["姓名"], [[TWO[one.index("×")]] for one in BALLOTS])})
    assert "注意 T686" in tally("count", file).err


def test_a_sheet_called_after_the_county_delegates(tmp_path: Path) -> None:
    file = a_workbook(a_folder(tmp_path, names=TWO, seats=1, present=40) / "b.xlsx", {"县党代表": rows()})
    assert "注意 T877" in tally("count", file).err


@pytest.mark.parametrize(("copied", "word"), [(40, "错误 T322"), (27, "注意 T322")])
def test_a_bundle_pasted_twice_in_a_vote_between_two(copied: int, word: str, tmp_path: Path) -> None:
    ballots = Random(2).sample(["○×", "×○"] * 40, 80)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows(TWO, [*ballots, *ballots[:copied]])})
    assert word in tally("count", "b.xlsx", "--seats", 1, cwd=tmp_path).err


@pytest.mark.parametrize("number", ["×9", "x9", "废9", "作废9", "9-", "(9)", "※9", "9/"])
def test_a_number_with_a_sign_before_or_behind_it(number: str, tmp_path: Path) -> None:
    sheet = [(number, *row[1:]) if row[0] == 9 else row for row in rows()]
    assert f"“{number}”" in said(tmp_path, sheet)


@pytest.mark.parametrize(("title", "asked"), [("再次投票", True), ("各票赞成的人", False)])
def test_one_of_two_names_under_a_bare_heading(title: str, asked: bool, tmp_path: Path) -> None:
    sheet = [(title,), *rows(["姓名"], [[TWO[one.index("○")]] for one in BALLOTS])]
    assert ("T686" in said(tmp_path, sheet)) == asked


def test_ticks_for_rings_are_one_cause(tmp_path: Path) -> None:
    a_folder(tmp_path, names=THREE, seats=2, present=40)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows(THREE, [one.replace("○", "√") for one in CLOSE])})
    assert re.findall(r"T\d{3}", tally("count", "b.xlsx", cwd=tmp_path).err) == ["T681"]


@pytest.mark.parametrize("heading", ["计数项:票号", "计数项：序号"])
def test_heaps_under_the_headings_of_a_pivot_table(heading: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [(*TWO, heading), (*"○×", 22), (*"×○", 18)]})
    [contest] = tally("count", "b.xlsx", "--seats", 1, "--json", cwd=tmp_path).json["contests"]
    assert [who["approve"] for who in contest["candidates"]] == [22, 18]


def test_ballots_numbered_under_id(tmp_path: Path) -> None:
    assert "得票过半数1名" in said(tmp_path, [("ID", *TWO), *rows()[1:]])


@pytest.mark.parametrize(
    ("printed", "listed", "asked"), [(False, TWO[::-1], True), (True, TWO[::-1], False), (False, TWO, False)]
)
def test_ballots_printed_elsewhere_may_follow_the_list(
    printed: bool, listed: Sequence[str], asked: bool, tmp_path: Path
) -> None:
    edit_settings(a_folder(tmp_path, names=listed, seats=1, present=40), ('"given"', '"strokes"'))
    if printed:
        assert tally("report", "--only", "D6", cwd=tmp_path).status == 0
    out = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows()}), cwd=tmp_path).out
    assert ("第1个姓名要是何秋分，就没有问题；要是陈大雪" in out) == asked, out
    second = a_workbook(tmp_path / "c.xlsx", {"党委委员": [("乙录入",), *rows()]})
    run = tally("count", "b.xlsx", "--second", second, cwd=tmp_path)
    assert ("双人录入" in run.out, run.err.count("第1个姓名要是何秋分")) == (True, asked), run.err


def test_a_second_entry_of_one_origin_keeps_the_advice_of_a_single_one(tmp_path: Path) -> None:
    book = load_workbook(a_workbook(tmp_path / "b.xlsx", {"党委委员": rows()}))
    book.properties.creator, book.properties.created = "乙", book.properties.created.replace(year=2020)
    book.save(a_folder(tmp_path, names=TWO, seats=1, present=40) / "甲.xlsx")
    book.properties.creator = "丙"
    book.save(tmp_path / "乙.xlsx")
    assert re.search(
        "出自同一个工作簿.*\n党委委员差得很少", tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=tmp_path).err
    )


@pytest.mark.parametrize(("copy", "asked"), [("acacdcacaedghciaacjaa", True), ("caaedcgacajcfaicbahea", False)])
def test_a_small_copy_with_rows_left_out_and_typed_over(copy: str, asked: bool, tmp_path: Path) -> None:
    names = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", *TWO)
    ways = ["".join("×" if at in two else "○" for at in range(7)) for two in combinations(range(7), 2)][::-1]
    piles = {"一组.xlsx": "abacdcacaefgehciaacjk", "二组.xlsx": copy, "三组.xlsx": "flmcnoaecedccncgaadphq"}
    for at, (file, pile) in enumerate(piles.items()):
        a_workbook(tmp_path / file, {"党委委员": rows(names, [ways[ord(one) - ord("a")] for one in pile], 1 + 21 * at)})
    assert ("依次相同" in tally("count", *piles, "--seats", 5, cwd=tmp_path).err) == asked


def test_a_line_behind_a_hash_is_one_cause(tmp_path: Path) -> None:
    edit_settings(
        a_folder(tmp_path, names=TWO, seats=1, present=40), ("seats = 1", 'seats = 1\n# withdrawn = ["何秋分"]')
    )
    err = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows()}), cwd=tmp_path).err
    assert (err.count("T885"), "前面有 #" in err) == (1, True), err


@needs_office
def test_a_ballot_that_only_points_at_another(tmp_path: Path) -> None:
    marks = [*BALLOTS[:30], ("=B5", "=C5"), *BALLOTS[31:]]
    assert "› B32\n    这张票各格都是公式" in said(tmp_path, rows(ballots=marks), kind="xlsx")


def test_one_line_settles_both_of_a_typists_signs(tmp_path: Path) -> None:
    a_folder(tmp_path, names=THREE, seats=2, present=40)
    typed = [one.replace("○", "√").replace("×", "△") for one in CLOSE]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows(THREE, typed)})
    line = re.findall("typed = {.*?}", tally("count", "b.xlsx", cwd=tmp_path).err)[0]
    settings = (tmp_path / "election.toml").read_text("utf-8")
    for sign, status in (("…", 1), ("×", 0)):
        (tmp_path / "election.toml").write_text(f"{settings}\n[input]\n{line.replace('…', sign)}\n", "utf-8")
        run = tally("count", "b.xlsx", cwd=tmp_path)
        assert (run.status, "T681" in run.err) == (status, False)
