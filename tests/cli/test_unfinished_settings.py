"""Settings, rulings and folders that people believe to be in force, and that a count did not follow."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

RULING = '[[ruling]]\ncontest = "committee"\nballot = "1"\ncolumn = ""\nread_as = "void"\nby = "甲"\nreason = "破损"\n'


def said(folder: Path, *words: object) -> str:
    return tally("count", *words or ["ballots.xlsx"], cwd=folder).err


@pytest.mark.parametrize(
    ("line", "code"),
    [
        ('# withdrawn = ["丙三"]', "T885"),
        ("withdrawn = [] # 丙三", "T885"),
        ("#collected = 11", "T885"),
        ('ineligible = ["钱夏致"]', "T122"),
        ('# withdrawn = ["丁四"]', "T885"),  # a loser, without whom the margin falls short
        ("# collected = 10", ""),
        ("# collected =    # 收回选票", ""),
    ],
)
def test_a_line_without_effect(line: str, code: str, tmp_path: Path) -> None:
    text = said(a_whole_folder(tmp_path, contest=line))
    assert [one for one in ("T885", "T122") if one in text] == [code] * bool(code)


@pytest.mark.parametrize("language", ["zh", "en"])
def test_rows_are_not_taken_for_the_people_present(language: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    for name, more in (("柳溪镇", ()), ("花石镇", ("--present", 10))):
        tally("init", name, "--from", "ballots.xlsx", "--seats", 3, *more, "--lang", language, cwd=tmp_path)
        assert ("T872" in said(tmp_path / name)) == (not more)
    assert "T872" not in said(tmp_path / "柳溪镇", "ballots.xlsx", "--collected", 10)
    over = tally("count", "ballots.xlsx", "--collected", 11, "--out", "void", cwd=tmp_path / "柳溪镇")
    assert (over.status, "T506" in over.err, (tmp_path / "柳溪镇/void").exists()) == (1, True, False)
    assert "选举无效" in tally("count", "ballots.xlsx", "--collected", 11, cwd=tmp_path / "花石镇").out
    edit_settings(tmp_path / "柳溪镇", ("# issued    =", "issued = 10"))
    assert "T872" not in said(tmp_path / "柳溪镇")


@pytest.mark.parametrize(("name", "encoding"), [("caiding.toml", "utf-8-sig"), ("新建文本文档.txt", "gb18030")])
def test_rulings_under_any_name(name: str, encoding: str, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / name).write_text(RULING, encoding=encoding)
    assert f"T511  {name}" in said(tmp_path)


def test_a_whole_folder_on_a_stick(tmp_path: Path) -> None:
    here = a_whole_folder(tmp_path / "here")
    stick = shutil.copytree(here, tmp_path / "stick")
    assert "T873" not in said(here, "../stick/ballots.xlsx", "--election", ".")
    assert "--election ." in said(here, "../stick/ballots.xlsx")
    (here / "rulings.toml").write_text(RULING, encoding="utf-8")
    assert str(Path("here", "rulings.toml")) in said(here, "../stick/ballots.xlsx")
    (here / "rulings.toml").rename(stick / "rulings.toml")
    assert str(Path("stick", "rulings.toml")) in said(here, "../stick/ballots.xlsx", "--election", ".")


@pytest.mark.parametrize(
    ("typed", "first", "code"),
    [('"0" = "×"', "○0○×", "T874"), ('"⭘" = "×"', "○⭘○×", "T805"), ('"0" = "×", "1" = "○"', "1110", "")],
)
def test_a_typists_sign_that_looks_like_another(typed: str, first: str, code: str, tmp_path: Path) -> None:
    text = said(a_whole_folder(tmp_path, [first, *TEN[1:]], extra=f"\n[input]\ntyped = {{ {typed} }}\n"))
    assert [one for one in ("T874", "T805") if one in text] == [code] * bool(code)
    assert "按“×”计" in tally("verify", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("heading", "usual", "other"), [("资格审查", "合格", "不合格"), ("是否正式候选人", "是", "否")]
)
def test_a_candidate_set_apart_in_the_list(heading: str, usual: str, other: str, tmp_path: Path) -> None:
    rows = [("姓名", heading), *((name, other if name == "丙三" else usual) for name in NAMES)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert f"丙三的“{heading}”写着“{other}”" in said(tmp_path)


@pytest.mark.parametrize("note", ["无违纪违法情况", "未受过处分", "已公示，无异议"])
def test_a_note_that_clears_a_candidate(note: str, tmp_path: Path) -> None:
    rows = [("姓名", "备注"), *((name, note if name == "丙三" else "") for name in NAMES)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert "T279" not in said(tmp_path)


def test_a_misspelt_name_that_became_a_candidate(tmp_path: Path) -> None:
    answers = ["王小满、何秋分"] * 12 + ["王小满、陈大雪"] * 11 + ["王小满、何秋芬"] * 2
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", "赞成的候选人"), *enumerate(answers, 1)]})
    assert "“何秋芬”与另一个姓名相近" in said(tmp_path, "ballots.xlsx", "--seats", 2)


@pytest.mark.parametrize("line", ['withdrawn = ["丙三"],["丁四"]', "withdrawn = [3]"])
def test_a_list_of_people_with_something_else_in_it(line: str, tmp_path: Path) -> None:
    assert "T105" in said(a_whole_folder(tmp_path, contest=line))


def test_rulings_written_just_outside_the_folder(tmp_path: Path) -> None:
    a_whole_folder(tmp_path / "town")
    (tmp_path / "rulings.toml").write_text(RULING, encoding="utf-8")
    assert "不在选举目录里，没有读入" in said(tmp_path, "town/ballots.xlsx")
    shutil.copy(tmp_path / "rulings.toml", tmp_path / "town")
    assert "T873" not in said(tmp_path, "town/ballots.xlsx")
