"""A list that has just enough candidates for the margin, one of whom may be none: a reserve, a signer, a double."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰", "陈大雪")
LISTED = [("序号", "姓名", "单位及职务"), *((at, name, f"{name[0]}村党支部书记") for at, name in enumerate(NAMES, 1))]


def said_of(folder: Path, rows: Sequence[Sequence[object]], seats: int = 5) -> str:
    a_workbook(a_folder(folder, seats=seats) / "candidates.xlsx", {"党委委员": rows})
    run = tally("verify-margin", cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize(
    ("last", "said"),
    [
        (("", "郑小暑", "郑村党支部书记"), "最后的“郑小暑”没有"),
        ((6, "陈大学", "陈村书记"), "职务也像是同一个"),
        ((6, "陈大学", "陈村党支部副书记"), ""),
        ((6, "郑小暑", "郑村党支部书记"), ""),
    ],
)
def test_the_last_of_a_numbered_list(last: Sequence[object], said: str, tmp_path: Path) -> None:
    err = said_of(tmp_path, [*LISTED, last])
    assert (said in err, err.count("注意")) == (True, bool(said))


@pytest.mark.parametrize(
    ("last", "asked"),
    [
        ("罗白云填报", True),
        ("张敏整理", True),
        ("罗白云制", True),
        ("张榜公示", True),
        ("郑小暑*", True),
        ("郑小暑△", True),
        ("李守制", False),
        ("欧阳守制", False),
    ],
)
def test_the_last_of_bare_names(last: str, asked: bool, tmp_path: Path) -> None:
    assert said_of(tmp_path, [("姓名",), *((name,) for name in (*NAMES, last))]).count("T281") == asked


@pytest.mark.parametrize(
    ("file", "last", "asked"),
    [
        ("县委批复.xlsx", "罗白云", True),
        ("Book1.xlsx", "以下空白", True),
        ("上届批复.xlsx", "", False),
        ("初步人选.xlsx", "", False),
        ("就餐.xlsx", "罗白云", False),
    ],
)
def test_a_workbook_beside_the_list_that_lacks_somebody(file: str, last: str, asked: bool, tmp_path: Path) -> None:
    approved = [*LISTED, (6, "白露", "镇长"), (7, "李清明", "副镇长")]
    a_workbook(tmp_path / file, {"Sheet1": [*approved, ("", last)]})
    assert ("郑小暑不再是" in said_of(tmp_path, [*approved, (8, "郑小暑", "武装部长")], seats=6)) == asked
