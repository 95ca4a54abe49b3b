"""Names under a bare heading may be those who were crossed out."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_whole_folder, a_workbook
from running import tally


@pytest.mark.parametrize(
    ("title", "heading", "names", "said"),
    [
        ("不赞成票登记表", "姓名", "甲一、乙二", ["error"]),
        ("划掉的人", "候选人", "丁四", ["error"]),
        ("选票录入表", "候选人", "丁四", ["warning"]),
        ("选票录入表", "候选人", "甲一、乙二", []),
        ("选票录入表", "候选人", "全部同意", []),
        ("赞成票登记表（不赞成的不录）", "姓名", "甲一、乙二、丙三", []),
        ("选票录入表", "赞成的候选人", "丁四", []),
        ("不赞成票登记表", "党委委员赞成的候选人", "丁四", []),
    ],
)
def test_a_bare_heading(tmp_path: Path, title: str, heading: str, names: str, said: list[str]) -> None:
    rows = [(title,), ("票号", heading), *enumerate([names] * 10, 1)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    assert [one["severity"] for one in run.json["problems"] if one["code"] == "T686"] == said
    assert (run.status == 1) == (said == ["error"])
