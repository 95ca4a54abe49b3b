"""A correction saved under a name that sorts elsewhere is still compared with its own pile."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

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
