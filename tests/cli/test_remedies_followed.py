"""What a message tells people to write or type is done to the letter, and leads to the right count."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font, PatternFill

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

FIGURES = [(9, 1, 0), (10, 0, 0), (7, 3, 0), (3, 6, 1)]


def figures(folder: Path, *files: object) -> list[tuple[int, int, int]]:
    [contest] = tally("count", *(files or ["ballots.xlsx"]), "--json", cwd=folder).json["contests"]
    return [(who["approve"], who["oppose"], who["abstain"]) for who in contest["candidates"]]


def count(folder: Path) -> Run:
    return tally("count", "ballots.xlsx", cwd=folder)


def two_teams(folder: Path, ballots: tuple[str, ...] = TEN) -> list[Path]:
    piles = {"一组": ballots[:4], "二组": ballots[4:]}
    return [a_workbook(folder / f"{team}.xlsx", {"党委委员": ballot_rows(own)}) for team, own in piles.items()]


@pytest.mark.parametrize("before", ["title =", "present =", "seats =", "# end"])
@pytest.mark.parametrize("section", ["", '[input]\nlayout = "matrix"\n'])
def test_a_line_with_its_section_is_pasted_anywhere(before: str, section: str, tmp_path: Path) -> None:
    files = two_teams(a_folder(tmp_path, extra=f"{section}# end"))
    [line] = re.findall(r'\[input\] numbering = ".*?"', tally("count", *files, cwd=tmp_path).err)
    edit_settings(tmp_path, (before, f"{line}\n{before}"))
    assert figures(tmp_path, *files) == FIGURES
    assert tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        ('[input]\nnumbering = "unique"\n[input] numbering = "per-file"', "已经有了"),
        ("[method] 画法 = 1", "单独占一行"),
    ],
)
def test_such_a_line_overrules_nothing(lines: str, words: str, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, extra=lines))
    assert (run.status, warned(run), words in run.err) == (1, ["T102"], True)


@pytest.mark.parametrize(
    ("old", "new", "code", "words"),
    [
        ("seats = 3", "seats = 三", "T129", "按 3 读"),
        ("seats = 3", "seats = 3（含书记）", "T105", "整数"),
        ("seats = 3", "seats = 3\u200b", "T129", "U+200B"),
        ("2026-11-20", "二〇二六年十一月二十日", "T129", "2026-11-20"),
        ("2026-11-20", "二〇二六年十一月三十一日", "T120", "日期"),
    ],
)
def test_one_message_for_one_line(old: str, new: str, code: str, words: str, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), (old, new))
    said = [
        one for one in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["problems"] if one["code"] < "T2"
    ]
    assert [(one["code"], words in one["found"] + one["remedy"]) for one in said] == [(code, True)]


def test_settings_saved_as_a_text(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "election.toml").rename(tmp_path / "election.txt")
    assert warned(count(tmp_path)) == ["T127"]


@pytest.mark.parametrize("signs", ["☑ × ☐", "✅ ❌ _", "赞成 不赞成 (空)", "○ × \\"])
def test_one_typed_line_is_enough(signs: str, tmp_path: Path) -> None:
    own = dict(zip("○×_", signs.split(), strict=True))
    a_whole_folder(tmp_path, [[own[sign] for sign in ballot] for ballot in TEN], extra="[input]\n# here")
    [line] = re.findall(r"typed = \{.*?\}", count(tmp_path).err)
    edit_settings(tmp_path, ("# here", line))
    assert (figures(tmp_path), warned(count(tmp_path))) == (FIGURES, [])


@pytest.mark.parametrize("name", ["我的 票(1).xlsx", "a'b&c.xlsx"])
def test_the_next_command_can_be_pasted(name: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / name, {"党委委员": ballot_rows(TEN)})
    run = tally("count", name, "--seats", 3, "--present", 10, cwd=tmp_path)
    for command in ("init", "count"):
        run = tally(*shlex.split(re.findall(f"tally ({command} .*)", run.out + run.err)[-1]), cwd=tmp_path)
        assert run.status == 0


@pytest.mark.parametrize(("sign", "words"), [("√", "2张表合计29格"), ("1", "二组.xlsx › 党委委员 17处")])
def test_a_cause_in_several_files(sign: str, words: str, tmp_path: Path) -> None:
    a_folder(tmp_path, extra='[input]\nnumbering = "per-file"')
    files = two_teams(tmp_path, tuple(ballot.replace("○", sign) for ballot in TEN))
    assert words in tally("count", *files, cwd=tmp_path).err


@pytest.mark.parametrize(("cell", "words"), [("A5", "删去这一行"), ("C1", "withdrawn"), ("C5", "清空"), ("", "留下")])
def test_what_to_do_with_a_struck_cell(cell: str, words: str, tmp_path: Path) -> None:
    book = load_workbook(file := a_whole_folder(tmp_path) / "ballots.xlsx")
    if cell:
        book["党委委员"][cell].font = Font(strike=True)
    else:
        book["党委委员"]["C5"] = CellRichText(TextBlock(InlineFont(strike=True), "○"), "×")
    book.save(file)
    run = count(tmp_path)
    assert (warned(run), words in run.err, "清空" in run.err) == (["T801"], True, words == "清空")


@pytest.mark.parametrize(("formula", "codes"), [("ISERROR(B2)", []), ("ISERROR(Z2)", ["T805"]), ('B2="×"', ["T802"])])
def test_a_format_that_hides_only_errors(formula: str, codes: list[str], tmp_path: Path) -> None:
    book = load_workbook(file := a_whole_folder(tmp_path) / "ballots.xlsx")
    book["党委委员"].conditional_formatting.add("B2:E11", FormulaRule([formula], fill=PatternFill(bgColor="FF000000")))
    book.save(file)
    assert warned(count(tmp_path)) == codes


def test_no_column_for_somebody_who_withdrew(tmp_path: Path) -> None:
    assert "已经退出" in count(a_whole_folder(tmp_path, names=(*NAMES, "戊五"), contest='withdrawn = ["戊五"]')).err


@pytest.mark.parametrize(
    "row", [["", *"以下空白"], ["合計", 9, 10, 7, 3], ["承办人", "江月明"], ["監票人："], ["（续表）"]]
)
def test_rows_that_are_no_ballots(row: list[object], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ballot_rows(TEN), row]})
    assert figures(tmp_path) == FIGURES


@pytest.mark.parametrize("row", [[11, "以下空白"], [11, *"以下空白"], ["/"] * 5, ["", *"————"]])
def test_a_closing_row_has_no_signs_to_explain(row: list[object], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ballot_rows(TEN), row]})
    run = count(tmp_path)
    assert (run.status, len(warned(run)), "删去这一行" in run.err, "typed" in run.err) == (1, 1, True, False)


@pytest.mark.parametrize("text", ["總計", "填表單位：", "其中女性", "其中：少数民族2人", "（接上页）"])
def test_nobody_proves_the_margin(text: str, tmp_path: Path) -> None:
    [margin] = tally("verify-margin", "--json", cwd=a_folder(tmp_path, names=(*NAMES[:3], text))).json
    assert (margin["candidates"], margin["holds"]) == (3, False)


@pytest.mark.parametrize(
    ("name", "void", "ruling", "stops"),
    [
        ("钱夏至", "", (), True),
        ("无法辨认", "", (), True),
        ("钱夏至", "破损", (), False),
        ("钱夏至", "破损", ("", "valid"), True),
        ("钱夏至", "", ("", "void"), False),
        ("钱夏至", "", ("", "valid"), True),
        ("钱夏至", "", ("另选他人1", "approve"), False),
        ("钱夏至", "", ("丙三", "oppose"), True),
        ("丁四", "", (), False),
        ("丁四", "", ("另选他人1", "name:钱夏至"), True),
    ],
)
def test_a_setting_is_asked_for_once_a_ballot_needs_it(
    name: str, void: str, ruling: tuple[str, ...], stops: bool, tmp_path: Path
) -> None:
    edit_settings(a_whole_folder(tmp_path, [[*"○○××", name, "", void], *TEN[1:]]), ('writein_unmarked = "abstain"', ""))
    if ruling:
        text = '[[ruling]]\ncontest = "committee"\nballot = "1"\ncolumn = "{}"\nread_as = "{}"\nby = "江月明"\n'
        (tmp_path / "rulings.toml").write_text(text.format(*ruling) + 'reason = "看得清"', encoding="utf-8")
    run = count(tmp_path)
    assert (run.status == 1, "T112" in warned(run)) == (stops, stops)


@pytest.mark.parametrize(
    ("heading", "cells", "meant"), [("张次", range(1, 11), "票号"), ("得票数", [one.count("○") for one in TEN], "已选")]
)
def test_a_strange_column_is_known_by_its_cells(heading: str, cells: list[int], meant: str, tmp_path: Path) -> None:
    rows = [(cell, *row[1:]) for cell, row in zip((heading, *cells), ballot_rows(TEN), strict=True)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert re.findall("表头改为“(.*?)”", count(tmp_path).err) == [meant]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [(meant, *rows[0][1:]), *rows[1:]]})
    assert figures(tmp_path) == FIGURES


def test_totals_under_a_label_of_their_own(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ballot_rows(TEN), ["○的个数", 9, 10, 7, 3]]})
    run = count(tmp_path)
    assert (warned(run), "“合计”" in run.err) == (["T343"], True)


def test_every_cell_with_another_sign_is_to_be_had(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [ballot.replace("○", "√") for ballot in TEN])
    runs = [tally("count", "ballots.xlsx", *more, cwd=tmp_path) for more in ((), ["--verbose"], ["--json"])]
    assert ["C11、D11" in run.out + run.err for run in runs] == [False, True, True]


def test_many_folders_are_told_what_to_put_into_each(tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "东", present=11)
    a_folder(tmp_path / "西")
    said = tally("count", "--all", ".", cwd=tmp_path).err
    assert ("collected = 张数" in said, "放进这个选举目录" in said) == (True, True)


@pytest.mark.parametrize(("folder", "codes"), [("选举", False), ("柳溪镇", False), ("样板镇", True)])
def test_a_folder_without_a_name_suspects_no_title(folder: str, codes: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"党委委员": [["柳溪镇第五次党代会党委委员选举计票表"], *ballot_rows(TEN)]})
    tally("init", folder, "--from", "a.xlsx", "--seats", 3, "--present", 10, cwd=tmp_path)
    run = tally("count", f"{folder}/a.xlsx", cwd=tmp_path)
    assert (run.status, "T877" in warned(run)) == (0, codes)


@pytest.mark.parametrize("file", ["候选人名单.xlsx", "candidates.xlsx"])
@pytest.mark.parametrize("command", [["count"], ["init", "选举", "--from"]])
@pytest.mark.parametrize("more", [(), ("钱夏至",)])
def test_a_list_beside_ballots_without_a_folder(
    file: str, command: list[str], more: tuple[str, ...], tmp_path: Path
) -> None:
    a_workbook(tmp_path / "a.xlsx", {"党委委员": ballot_rows(TEN)})
    a_workbook(tmp_path / file, {"Sheet1": [[name] for name in ("姓名", *NAMES, *more)]})
    assert ("T894" in warned(tally(*command, "a.xlsx", "--seats", 3, cwd=tmp_path))) == bool(more)


@pytest.mark.parametrize(("text", "words"), [("二、预备党员", "小标题"), ("丁四已调离，资格终止", "先照它改好")])
def test_a_row_about_others_is_not_just_deleted(text: str, words: str, tmp_path: Path) -> None:
    assert words in tally("verify-margin", cwd=a_folder(tmp_path, names=(*NAMES, text, "戊五"))).err


@pytest.mark.parametrize(
    ("files", "by", "codes"),
    [
        ("甲/录入 乙/录入", "江月明", []),
        ("乙/录入 甲/录入", "江月明", ["T613"]),
        ("B A", "江月明", ["T613"]),
        ("第二份 第一份", "", ["T613"]),
        ("A B", "待查", ["T611"]),
    ],
)
def test_who_settled_for_which_entry(files: str, by: str, codes: list[str], tmp_path: Path) -> None:
    paths = [a_folder(tmp_path) / f"{name}.xlsx" for name in files.split()]
    for path, last in zip(paths, ("×○○_", "×○○×"), strict=True):
        path.parent.mkdir(exist_ok=True)
        a_workbook(path, {"党委委员": ballot_rows([*TEN[:-1], last])})
    tally("reconcile", *paths, "--out", slip := tmp_path / "核对单.xlsx", cwd=tmp_path)
    book = load_workbook(slip)
    for cell in [cell for row in book.worksheets[0].rows for cell in row if cell.value in ("核定", "核定人")]:
        cell.offset(1).value = "甲" if cell.value == "核定" else by
    book.save(slip)
    assert warned(tally("reconcile", *paths, "--apply", slip, "--out", "ballots.xlsx", cwd=tmp_path)) == codes


def test_choices_headed_as_heaps(tmp_path: Path) -> None:
    rows = [["票号", *NAMES, "张数"], *([at, *one, 3] for at, one in enumerate(TEN[:-1], 1))]
    assert "表头改为“已选”" in tally("count", a_workbook(tmp_path / "a.xlsx", {"党委委员": rows}), "--seats", 3).err


@pytest.mark.parametrize(("marks", "codes"), [("○○○○", set()), ("○○○×", {"T112"}), ("○○×昨", {"T112", "T339"})])
def test_a_bare_name_on_an_overvote_needs_no_setting(marks: str, codes: set[str], tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path, [[*marks, "钱夏至"], *TEN[1:]]), ('writein_unmarked = "abstain"', ""))
    assert {*re.findall(r"错误 (T\d+)", count(tmp_path).err)} == codes


@pytest.mark.parametrize("section", ["[contest]", "[[contest]]", "【contest】"])
def test_a_line_for_some_contest_is_one_question(section: str, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, contest=f"{section} collected = 10"))
    assert (warned(run), "哪一种选票" in run.err) == (["T102"], True)
    edit_settings(tmp_path, (f"{section} collected", "collected"))
    assert figures(tmp_path) == FIGURES


def test_a_numbered_row_that_is_ruled_off_is_no_typists_sign(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows([*TEN, "////"])})
    assert "删去这一行" in count(tmp_path).err
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows([*TEN[2:], "○○×/", "////"])})
    assert "删去这一行" not in count(tmp_path).err
