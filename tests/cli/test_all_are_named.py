"""A message has room for a few 票号; `--verbose` and `--json` have them all. And no total is anybody."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook
from openpyxl.comments import Comment

from building import HEADER, NAMES, a_folder, a_whole_folder, a_workbook
from cli.test_one_way_on import codes
from cli.test_within_another import box
from running import tally
from tally.domain.count import ahead
from tally.records.questions import split_votes

pytestmark = pytest.mark.long


def numbered(folder: Path, numbers: Iterable[int], present: int) -> Path:
    rows = [(number, *marks) for number, marks in zip(numbers, box(present, 1, 4, 1), strict=False)]
    return a_workbook(a_folder(folder, present=present) / "票.xlsx", {"党委委员": [HEADER[:5], *rows]})


@pytest.mark.parametrize("option", ["--verbose", "--json"])
def test_every_number_that_lacks(option: str, tmp_path: Path) -> None:
    numbered(tmp_path, (number for number in range(1, 101) if number % 3), 100)
    short, whole = (tally("count", "票.xlsx", *more, cwd=tmp_path) for more in ((), (option,)))
    assert (short.status, "99" in short.err) == (1, False)
    assert "、".join(map(str, range(3, 100, 3))) in whole.out + whole.err


@pytest.mark.parametrize("option", ["--verbose", "--json"])
def test_every_row_that_nobody_typed(option: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [marks if at % 3 else "____" for at, marks in enumerate(box(100, 1, 4, 1), 1)])
    short, whole = (tally("count", "ballots.xlsx", *more, cwd=tmp_path) for more in ((), (option,)))
    assert "、99" not in short.err
    assert "、".join(map(str, range(3, 100, 3))) in whole.out + whole.err


def test_every_cell_with_one_and_the_same_comment(tmp_path: Path) -> None:
    book = load_workbook(path := a_whole_folder(tmp_path) / "ballots.xlsx")
    for row in range(2, 9):
        book.worksheets[0][f"B{row}"].comment = Comment("已看", "")
    book.save(path)
    assert "B2、B3、B4、B5、B6、B7、B8" in tally("count", path.name, "--verbose", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("numbers", "named"),
    [((*range(1, 11), *range(14, 42)), "没有票号11、12、13"), ((*range(1, 16), *range(21, 44)), "")],
)
def test_a_gap_longer_than_what_lacks(numbers: tuple[int, ...], named: str, tmp_path: Path) -> None:
    """A team may begin at 21; none begins at 14."""
    said = tally("count", numbered(tmp_path, numbers, 40).name, cwd=tmp_path).err
    assert ("少2张" in said, named in said, "没有票号" in said) == (True, True, bool(named))


def test_truth_values_of_two_programs_are_one_cause(tmp_path: Path) -> None:
    ticks = ((at, *(mark == "○" for mark in marks)) for at, marks in enumerate(box(20, 1, 4, 1), 1))
    rows = [HEADER[:5], *ticks]
    a_workbook(a_folder(tmp_path, present=20) / "一组.xlsx", {"党委委员": rows[:11]})
    lines = (",".join(map(str, row)).upper() for row in (rows[0], *rows[11:]))
    (tmp_path / "党委委员.csv").write_text("\n".join(lines), "utf-8")
    assert codes(tally("count", "一组.xlsx", "党委委员.csv", cwd=tmp_path)) == ["T339"]


@pytest.mark.parametrize(
    "text",
    [
        "合计（人）",
        "总计(名)",
        "人数（人）",
        "合计（含女1名）",
        "一共",
        "求和",
        "计数",
        "以下空格",
        "以下留空",
        "记录人",
        "核准人",
        "制单人",
        "批准人：",
    ],
)
def test_a_total_or_a_signature_proves_no_margin(text: str, tmp_path: Path) -> None:
    run = tally("verify-margin", "--json", cwd=a_folder(tmp_path, names=(*NAMES, text), seats=4))
    assert (run.status, run.json[0]["candidates"]) == (1, 4)


def test_thousands_written_in_are_not_ranked_for_each_pair(monkeypatch: pytest.MonkeyPatch) -> None:
    written = [{"name": f"王{chr(0x4E00 + at)}", "approve": 1 + 9 * (at < 2)} for at in range(5000)]
    contest = {"candidates": [], "write_ins": written, "seats": 1, "majority": {"need": 11}}
    sizes: list[int] = []

    def counting(votes: Any, places: int, need: int) -> Any:
        sizes.append(len(votes))
        return ahead(votes, places, need)

    monkeypatch.setattr(split_votes, "ahead", counting)
    assert [*split_votes.deciding_spellings(contest)]
    assert max(sizes) < 100
