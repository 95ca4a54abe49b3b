"""`tally rules`: the rule books listed, shown and compared."""

from __future__ import annotations

from pathlib import Path

from running import tally


def test_rules_list_show_and_diff(tmp_path: Path) -> None:
    books = tally("rules", "list", "--json").json
    assert [book["id"] for book in books] == [
        "difang-2021", "jiceng-1990", "jiceng-2020", "xuanju-fa-2020", "zuzhi-fa-2022"]  # fmt: skip
    shown = tally("rules", "show", "jiceng-2020", "--json").json
    margin = next(value for value in shown["values"] if value["path"] == "margin.DW")
    assert margin == {
        "path": "margin.DW",
        "rule": "M1",
        "value": "at_least = [1, 5]",
        "article": "第十三条",
        "grade": "S",
    }
    differences = tally("rules", "diff", "jiceng-1990", "jiceng-2020", "--json").json
    assert {difference["point"] for difference in differences} == {"法定人数", "停止权利"}
    assert not tally("rules", "diff", "jiceng-2020", "jiceng-2020", "--json").json
    run = tally("rules", "show", "jiceng-2099", "--json")
    assert (run.status, run.codes) == (1, {"T401"})
    local = tmp_path / "local.toml"
    local.write_text('id="x"\ntitle="办法"\nextends="jiceng-2020"\n[margin.DW]\nat_least=[1,4]\n', encoding="utf-8")
    assert tally("rules", "show", local, "--json").json["tightened"] == ["margin.DW.at_least"]
