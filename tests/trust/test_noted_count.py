"""A journal that was written anew, with a chain that holds, is known where it tells of the count otherwise."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path

import pytest

from building import a_whole_folder, a_workbook
from running import tally
from tally.records import journal
from trust.test_corrections import TEN, numbered
from trust.test_later_votes import answer

pytestmark = pytest.mark.long

Lines = list[journal.Line]
RULING = (
    '[[ruling]]\ncontest = "committee"\nballot = "1"\ncolumn = ""\nread_as = "void"\nreason = "有记号"\nby = "罗白云"\n'
)
FORGERIES: dict[str, Callable[[Lines], object]] = {
    "two typists": lambda lines: lines[2]["details"].update(entry="double"),
    "a rehearsal": lambda lines: lines[0]["details"].update(mode="rehearsal"),
    "more rulings": lambda lines: lines[1]["details"].update(rulings=2),
    "no ruling": lambda lines: lines.pop(1),
    "other ballots": lambda lines: lines[0]["inputs"].update({"ballots.xlsx": "0" * 64}),
}


@pytest.fixture(scope="module")
def ruled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    town = a_whole_folder(tmp_path_factory.mktemp("ruled") / "town")
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*TEN)})
    (town / "rulings.toml").write_text(RULING, "utf-8")
    assert (run := tally("count", "ballots.xlsx", cwd=town)).status == 0, run.err
    return town


def written_anew(ruled: Path, town: Path, forge: Callable[[Lines], object]) -> Path:
    out = shutil.copytree(ruled, town) / "out"
    forge(lines := journal.read(out))
    (out / journal.FILE).unlink()
    journal.append(out, [journal.Act(line["act"], line["inputs"], line["details"]) for line in lines])
    return town


@pytest.mark.parametrize("forgery", FORGERIES)
def test_it_is_neither_verified_nor_sealed(forgery: str, ruled: Path, tmp_path: Path) -> None:
    town = written_anew(ruled, tmp_path / "town", FORGERIES[forgery])
    assert answer(town, "verify") == answer(town, "seal") == (1, {"T632"})


def test_the_same_lines_at_another_time_agree(ruled: Path, tmp_path: Path) -> None:
    assert answer(written_anew(ruled, tmp_path / "town", len), "verify")[0] == 0
