"""Lines of a signed paper are typed as they stand there: each value is answered, and no label is taken for one."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import a_whole_folder
from running import tally

pytestmark = pytest.mark.long

LINES = ("封存清单（", "工作日志末行（", "复核脚本 ", "计票记录核验码", "依据文件（", "核验码 ", "选票录入表 ")


@pytest.fixture(scope="module")
def town(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = a_whole_folder(tmp_path_factory.mktemp("sealed") / "town")
    for words in ("count ballots.xlsx", "seal"):
        assert tally(*words.split(), cwd=folder).status == 0
    return folder


def line_of(town: Path, start: str) -> str:
    paper = next(town.glob("out/D16-*.txt")).read_text("utf-8")
    return next(line for line in paper.splitlines() if line.startswith(start))


@pytest.mark.parametrize("quoted", [False, True])
@pytest.mark.parametrize("start", LINES)
def test_each_value_of_a_line_is_confirmed(town: Path, start: str, quoted: bool) -> None:
    line = line_of(town, start)
    line = line if quoted else re.sub(r"(\d+)(?=[个行位])", r" \1 ", line)  # as a PDF sets figures apart
    run = tally("verify", *([line] if quoted else line.split(" ")), cwd=town)
    assert (run.status, run.out.count("纸上的")) == (0, line.count("、") + 1), run.err


@pytest.mark.parametrize("between", ["、", "。", ""])
def test_no_wrong_value_hides_before_the_name_of_the_next_file(town: Path, between: str) -> None:
    line = re.sub("[0-9a-f]{12}、", f"000000000000{between}", line_of(town, "依据文件（"), count=1)
    run = tally("verify", *line.split(" "), cwd=town)
    assert (run.status, "T861  000000000000" in run.err) == (1, True)


def test_words_without_any_value_are_refused(town: Path) -> None:
    assert "T861  封存清单" in tally("verify", "封存清单", cwd=town).err
