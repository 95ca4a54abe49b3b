"""What no seal and no typed code vouches for is named, file by file, with what to do next."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from running import tally
from tally.records.seal import sealing_figures
from trust.frauds import in_cell
from trust.test_answers import said
from trust.test_recount import ROOT

pytestmark = pytest.mark.long

REVOTE = "next/revote"


@pytest.fixture(scope="module")
def prepared(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = shutil.copytree(ROOT / "sample_ballots" / "tie", tmp_path_factory.mktemp("prepared") / "tie")
    for command in ("count ballots.xlsx", "report --only D16 --format html", "seal", "next"):
        assert tally(*command.split(), cwd=folder).status in (0, 3)
    return folder


@pytest.fixture
def town(prepared: Path, tmp_path: Path) -> Path:
    return shutil.copytree(prepared, tmp_path / "town")


def warned(folder: Path, *words: str) -> dict[str, str]:
    run = tally(*(words or ["verify"]), "--json", cwd=folder)
    return {one["place"]: one["found"] for one in run.findings if one["severity"] != "info"}


def test_each_file_put_into_an_uncounted_vote_or_changed_there_is_named(town: Path) -> None:
    assert warned(town) == warned(town.parent, "verify", "town") == {}
    (town / REVOTE / "更正").mkdir()
    (town / REVOTE / "更正/公布单.txt").write_text("丙惊蛰当选", "utf-8")
    in_cell(f"{REVOTE}/candidates.xlsx", 0, "A2", "丁四")(town)
    assert warned(town).keys() == {f"{REVOTE}/更正/公布单.txt", f"{REVOTE}/candidates.xlsx"}


def test_the_journal_is_not_vouched_for_until_its_value_is_typed_from_the_sealing_record(town: Path) -> None:
    paper = sealing_figures(town / "out")
    for typed in ((), (paper["check_code"],)):
        told = said(town, *typed)
        assert "还没有与纸对照：工作日志、封存清单和随同封存的文件。" in told
        assert ("verify 封存清单的校验值 工作日志末行的校验值" in told, paper["journal"][:8] in told) == (True, False)
    assert "还没有与纸对照：工作日志。" in said(town, paper["check_code"], paper["manifest"])
    assert "还没有与纸对照" not in said(town, paper["journal"][:16])
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    assert "现在没有封存" in said(town, paper["check_code"])
    assert tally("seal", cwd=town).status == 0
    assert f"只担保到工作日志第{paper['lines']}行" in said(town, paper["journal"])


@pytest.mark.parametrize("forms", [["html"], ["docx", "html", "txt"]])
def test_a_sealing_record_that_was_deleted_is_missed(forms: list[str], town: Path) -> None:
    for form in forms:
        next(town.glob(f"out/D16-*.{form}")).unlink()
    assert [*warned(town)] == [*warned(town, "seal", "--check")] == [f"out/D16-*.{form}" for form in forms]


@pytest.mark.parametrize(
    "more",
    [
        {"note": "丙惊蛰当选"},
        {"title": "丙惊蛰当选"},
        {"beside": ["丙惊蛰当选"]},
        {"shown": {"丙惊蛰当选": ""}},
        {"traits": {"ballots.xlsx": ["丙惊蛰当选"]}},
    ],
)
def test_a_sentence_in_the_manifest_is_quoted(town: Path, more: dict[str, object]) -> None:
    assert "人写的" not in tally("verify", cwd=town).err
    file = town / "out/seal.json"
    file.write_text(json.dumps(json.loads(file.read_bytes()) | more), "utf-8")
    assert "不能当作结果：“丙惊蛰当选”" in tally("verify", cwd=town).err
