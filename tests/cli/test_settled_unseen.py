"""Differences that were settled without the papers: for the wrong entry, by dragging, or by copying from the other."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import Run, tally
from typists import settled

pytestmark = pytest.mark.long

THIRD, FOURTH, BOTH, NEITHER, VOID = "○○○×", "○○×○", "×○○○", "○○××", "○○○○"


def papers(lead: int = 2) -> list[str]:
    """Sixty ballots, by which the third candidate has the last seat with a `lead` over the fourth."""
    third = 24 + lead // 2
    return Random(2).sample([THIRD] * third + [FOURTH] * (48 - third) + [BOTH] * 7 + ["○×○○"] * 5, 60)


def typed(folder: Path, slips: Sequence[tuple[str, str]], lead: int = 2, present: int = 60) -> None:
    """Write two entries that hold these pairs in place of ballots for the third candidate, some rows apart."""
    a, b = papers(lead), papers(lead)
    for at, pair in zip([at for at, one in enumerate(a) if one == THIRD][::2], slips, strict=False):
        a[at], b[at] = pair
    a_folder(folder, present=present, contest=f"issued = {present}")
    for file, typist, ballots in (("a.xlsx", "罗白云", a), ("b.xlsx", "江月明", b)):
        a_workbook(folder / file, {"封面": [("录入人", typist)], "党委委员": ballot_rows(ballots)})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=folder)


def applied(folder: Path, answers: Sequence[str]) -> Run:
    sheet = settled(folder / "k.xlsx", answers)
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", sheet, "--out", "c.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run


@pytest.mark.parametrize("slip", [VOID, NEITHER, "○○_×"])
@pytest.mark.parametrize(
    ("answers", "asked"), [("甲乙甲", True), ("甲乙乙", True), ("乙甲甲", False), ("乙甲乙", False)]
)
def test_the_entry_that_is_wrong_is_named(slip: str, answers: str, asked: bool, tmp_path: Path) -> None:
    typed(tmp_path, [(slip, THIRD), (THIRD, slip), (slip, THIRD)])
    assert ("另一份录入却正好选满；这关系到丙三" in applied(tmp_path, answers).err) == asked
    assert ("核定的有疑问" in tally("count", "c.xlsx", cwd=tmp_path).err) == asked


@pytest.mark.parametrize("slips", [[(VOID, THIRD), (THIRD, VOID)], [(NEITHER, THIRD), ("○×××", "○×○×")]])
def test_one_such_ballot_is_an_elector_s(slips: Sequence[tuple[str, str]], tmp_path: Path) -> None:
    typed(tmp_path, slips, lead=0)
    assert "正好选满" not in applied(tmp_path, "甲甲").err


@pytest.mark.parametrize(("heap", "asked"), [(3, True), (1, False)])
def test_a_heap_weighs_as_many_as_it_holds(heap: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=60, contest="issued = 60")
    for file, one, other in (("a.xlsx", VOID, "○×○○"), ("b.xlsx", THIRD, "○×○×")):
        heaps = [(one, heap), (FOURTH, 22), (BOTH, 21 - 2 * heap), (other, heap), (THIRD, 17)]
        rows = [(at, *marks, size) for at, (marks, size) in enumerate(heaps, 1)]
        a_workbook(tmp_path / file, {"党委委员": [("票号", *NAMES, "张数"), *rows]})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    assert ("正好选满" in applied(tmp_path, "甲乙").err) == asked


@pytest.mark.parametrize(("present", "asked"), [(60, False), (120, True)])
def test_spoilt_ballots_far_from_a_seat(present: int, asked: bool, tmp_path: Path) -> None:
    typed(tmp_path, [(VOID, THIRD), (THIRD, VOID)], lead=4, present=present)
    said = applied(tmp_path, "甲乙").err
    assert ("T613" in said, "只是一部分选票" in said) == (asked, asked)


@pytest.mark.parametrize(
    ("sides", "lead", "asked"),
    [
        ("乙甲乙乙甲甲甲甲甲", 6, True),
        ("甲甲甲乙甲甲甲甲乙甲", 6, True),
        ("乙甲乙甲乙甲甲甲甲", 6, False),
        ("甲甲甲乙甲甲甲乙甲", 6, False),
        ("乙甲乙乙甲甲甲甲甲", 12, False),
    ],
)
def test_one_typist_dragged_down(sides: str, lead: int, asked: bool, tmp_path: Path) -> None:
    typed(tmp_path, [(THIRD, FOURTH)] * len(sides), lead + 2 * sides.count("乙"))
    said = applied(tmp_path, "".join(2 * side for side in sides)).err
    assert ("都核定为甲，这关系到丙三、丁四" in said) == asked, said


@pytest.mark.parametrize(
    ("mended", "lead", "asked"),
    [("bbbb", 2, "甲"), ("aaaa", 2, "乙"), ("bbba", 2, ""), ("bbb", 2, ""), ("bbbb", 20, "")],
)
def test_one_entry_made_to_agree_with_the_other(mended: str, lead: int, asked: str, tmp_path: Path) -> None:
    typed(tmp_path, [(VOID, THIRD)] * len(mended), lead)
    sheet = (tmp_path / "k.xlsx").read_bytes()
    typed(tmp_path, [(VOID, VOID) if file == "b" else (THIRD, THIRD) for file in mended], lead)
    (tmp_path / "k.xlsx").write_bytes(sheet)
    run = tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path)
    assert (run.status != 1, "T883" in run.err, f"现在都照{asked}录入计" in run.err) == (True, bool(asked), bool(asked))


def test_a_ballot_is_settled_as_valid_in_that_word(tmp_path: Path) -> None:
    a_folder(tmp_path, present=60, contest="issued = 60")
    for file, void in (("a.xlsx", "破损"), ("b.xlsx", "")):
        rows = [(at, *marks, void * (at == 7)) for at, marks in enumerate(papers(), 1)]
        a_workbook(tmp_path / file, {"党委委员": [("票号", *NAMES, "整票无效"), *rows]})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    applied(tmp_path, ["有效"])
    assert "有效票60张" in tally("count", "c.xlsx", cwd=tmp_path).out
