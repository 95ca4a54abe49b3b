"""A correction saved under a name that sorts elsewhere is still compared with its own pile; so with people."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally
from tally.records.respelt import winners_respelt

pytestmark = pytest.mark.long
PER_FILE = '\n[input]\nnumbering = "per-file"\n'


def corrected(town: Path, *files: str) -> str:
    assert tally("count", *files, cwd=town).status == 0
    return tally("report", "--only", "D22", "--format", "txt", cwd=town).out


@pytest.mark.parametrize("name", ["更正一组.xlsx", "0.xlsx"])
@pytest.mark.parametrize("numbered", [True, False])
def test_single_ballots(name: str, numbered: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, extra=PER_FILE if numbered else "")
    for file, signs in {"一组.xlsx": TEN[:5], "二组.xlsx": TEN[5:]}.items():
        a_workbook(tmp_path / file, {"党委委员": [row[not numbered :] for row in ballot_rows(signs)]})
    corrected(tmp_path, "一组.xlsx", "二组.xlsx")
    (tmp_path / "一组.xlsx").unlink()
    a_workbook(tmp_path / name, {"党委委员": [row[not numbered :] for row in ballot_rows(["×○○×", *TEN[1:5]])]})
    where = "一组.xlsx › 党委委员 票号1" if numbered else "一组.xlsx › 党委委员 › 2行"
    assert f"{where}：甲一 ○→×；其余9张未改" in corrected(tmp_path, name, "二组.xlsx")


def test_tally_sheets(tmp_path: Path) -> None:
    def write(file: str, *votes: int) -> None:
        rows = [(name, some, 10 - some) for name, some in zip(NAMES, votes, strict=True)]
        a_workbook(tmp_path / file, {"党委委员": [("领回10张，有效10张，无效0张",), ("姓名", "赞成", "不赞成"), *rows]})

    a_folder(tmp_path, present=20)
    write("a.xlsx", 9, 8, 7, 3)
    write("b.xlsx", 7, 9, 8, 5)
    corrected(tmp_path, "a.xlsx", "b.xlsx")
    (tmp_path / "a.xlsx").rename(tmp_path / "c.xlsx")
    assert "选票没有改动" in corrected(tmp_path, "c.xlsx", "b.xlsx")


def check_code(town: Path) -> str:
    return str(json.loads((town / "out" / "result.json").read_text("utf-8"))["check_code"])


def test_a_ruling_follows_its_file(tmp_path: Path) -> None:
    ruling = '[[ruling]]\ncontest="committee"\nballot=1\ncolumn=""\nread_as="void"\n'
    ruling += 'by="罗白云"\nreason="有记号"\nfile="{}"\n'
    a_folder(tmp_path, extra=PER_FILE)
    for file, signs in {"一组.xlsx": TEN[:5], "二组.xlsx": TEN[5:]}.items():
        a_workbook(tmp_path / file, {"党委委员": ballot_rows(signs)})
    (tmp_path / "rulings.toml").write_text(ruling.format("二组.xlsx"), "utf-8")
    corrected(tmp_path, "一组.xlsx", "二组.xlsx")
    code = check_code(tmp_path)
    (tmp_path / "二组.xlsx").rename(tmp_path / "二组终.xlsx")
    (tmp_path / "rulings.toml").write_text(ruling.format("二组终.xlsx"), "utf-8")
    assert "撤回" not in corrected(tmp_path, "一组.xlsx", "二组终.xlsx")
    assert tally("verify", code, cwd=tmp_path).status == 0
    (tmp_path / "rulings.toml").write_text(ruling.format("一组.xlsx"), "utf-8")
    assert "撤回" in corrected(tmp_path, "一组.xlsx", "二组终.xlsx")


def test_two_names_are_respelt_and_change_places(tmp_path: Path) -> None:
    def count(*names: str) -> str:
        a_folder(tmp_path, names=sorted(names))
        rows = ballot_rows(("○○○×",) * 7 + ("○×○○",) * 3)
        a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *names), *(row[:5] for row in rows[1:])]})
        return corrected(tmp_path, "ballots.xlsx")

    count("白露", "孙惊蛰", "马立春", "陈大雪")
    code = check_code(tmp_path)
    paper = count("佰露", "孙京蛰", "马立春", "陈大雪")
    assert ("选票没有改动" in paper, "白露→佰露" in paper, "孙惊蛰→孙京蛰" in paper) == (True, True, True)
    assert "不再当选" not in paper
    said = tally("verify", code, cwd=tmp_path)
    assert "当选人的姓名改了" in said.out + said.err


def test_the_order_of_the_list_is_called_so(tmp_path: Path) -> None:
    toml = a_folder(tmp_path) / "election.toml"
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    text = re.sub("ballot_order.*\n", "", toml.read_text("utf-8"))
    for order in ("strokes", "given"):
        toml.write_text(text.replace("[method]", f'[method]\nballot_order = "{order}"'), "utf-8")
        paper = corrected(tmp_path, "ballots.xlsx")
    assert "按姓氏笔画→按名单原来的次序" in paper


def test_a_respelt_name_hides_no_other_change() -> None:
    def contest(first: str, *elected: str) -> dict[str, object]:
        people = [{"name": first, "approve": 9}, {"name": "乙二", "approve": 6}]
        return {"candidates": people, "outcome": {"elected": [*elected]}}

    assert winners_respelt(contest("甲一", "甲一", "乙二"), contest("甲依", "甲依", "乙二")) == {"甲一": "甲依"}
    assert winners_respelt(contest("甲一", "甲一", "乙二"), contest("甲依", "甲依")) == {}
