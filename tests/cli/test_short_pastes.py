"""Short pastes that no single contest or pile proves, and what a declaration of `distinct` lets pass."""

from __future__ import annotations

import re
import shutil
from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰", "赵立夏", "李清明")
OTHERS = ("何秋分", "陈大雪", "郑小暑", "吴霜降", "丁芒种", "田处暑")
ONE_CROSS = ["○" * at + "×" + "○" * (5 - at) for at in range(6)]
TWO_CROSSES = sorted({"".join(map(min, one, other)) for one in ONE_CROSS for other in ONE_CROSS} - {*ONE_CROSS})
DISCIPLINE = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 5
candidates = "others.xlsx"
"""


def counted(folder: Path, files: Mapping[str, Sequence[str]], distinct: Sequence[str] = ()) -> Run:
    extra = f'\n[input]\nnumbering = "per-file"\ndistinct = {[*distinct]}\n'
    a_folder(folder, names=NAMES, seats=5, present=sum(map(len, files.values())), extra=extra)
    for name, ballots in files.items():
        a_workbook(folder / name, {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    return tally("count", *files, cwd=folder)


@pytest.mark.parametrize("pasted", [True, False])
def test_rows_pasted_in_both_contests_are_evidence_together(pasted: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=5, present=100, extra=DISCIPLINE)
    a_workbook(tmp_path / "others.xlsx", {"纪委委员": [("姓名",), *zip(OTHERS)]})
    chance, sheets = Random(5), {}
    for office, names in (("党委委员", NAMES), ("纪委委员", OTHERS)):
        ballots = chance.choices(ONE_CROSS, (1, 1, 1, 1, 3, 5), k=100)
        ballots[70:80] = ballots[20:30] if pasted else ballots[70:80]
        sheets[office] = ballot_rows(ballots, ("票号", *names))
    run = tally("count", a_workbook(tmp_path / "b.xlsx", sheets), cwd=tmp_path)
    assert bool(re.search(r"T322  b.xlsx\n +第\d+张起的1\d张票", run.err)) == pasted, run.err


@pytest.mark.parametrize("pasted", [True, False])
def test_ten_rows_of_another_team_one_of_them_edited(pasted: bool, tmp_path: Path) -> None:
    ballots = Random(2).choices(TWO_CROSSES, k=100)
    ballots[63:73] = [*ballots[10:15], ONE_CROSS[0], *ballots[16:20]] if pasted else ballots[63:73]
    run = counted(tmp_path, {"1.xlsx": ballots[:50], "2.xlsx": ballots[50:]})
    assert ("T322" in run.err) == pasted, run.err


def two_pastes() -> list[str]:
    ballots = Random(3).choices(TWO_CROSSES, k=70)
    return [*ballots[:15], *ballots[:40], *ballots[20:40], *ballots[40:]]


def test_every_paste_of_a_sheet_is_named_at_once(tmp_path: Path) -> None:
    run = counted(tmp_path, {"1.xlsx": two_pastes()})
    assert (run.status, sorted(re.findall(r"第(\d+)张起的\d+张票", run.err))) == (1, ["16", "56"])


def test_what_a_declaration_lets_pass_is_shown_with_the_result(tmp_path: Path) -> None:
    run = counted(tmp_path, {"1.xlsx": two_pastes()}, ["1.xlsx"])
    assert sorted(re.findall(r"因 distinct 放过了 1.xlsx › 党委委员：第(\d+)张起", run.out)) == ["16", "56"]
    assert "T322" not in run.err


def test_a_declaration_that_lets_nothing_pass_is_not_shown(tmp_path: Path) -> None:
    assert "distinct" not in counted(tmp_path, {"1.xlsx": Random(3).choices(TWO_CROSSES, k=70)}, ["1.xlsx"]).out


def test_merged_places_show_it_too_and_verify(tmp_path: Path) -> None:
    ballots = Random(4).choices(TWO_CROSSES, k=30)
    counted(tmp_path / "whole", files := {"1.xlsx": ballots, "2.xlsx": ballots[::-1]}, ["2.xlsx"])
    shutil.copytree(tmp_path / "whole", folder := tmp_path / "merged", ignore=shutil.ignore_patterns("out"))
    for file in files:
        tally("count", file, "--partial", "--place", file[0], cwd=folder)
    assert "因 distinct 放过了 2.xlsx" in tally("merge", *folder.glob("out/*.partial.json"), cwd=folder).out
    assert tally("verify", cwd=folder).status == 0


@pytest.mark.parametrize("again", [True, False])
def test_a_pile_typed_again_with_ballots_skipped_and_mistyped(again: bool, tmp_path: Path) -> None:
    ballots = Random(6).choices(ONE_CROSS, (1, 1, 1, 1, 9, 9), k=120)
    retyped = [*ballots[:8], TWO_CROSSES[0], *ballots[9:14], *ballots[15:21], TWO_CROSSES[1], *ballots[22:27]]
    retyped += [ballots[0], *ballots[27:34], TWO_CROSSES[2], *ballots[35:40]]
    files = {"1.xlsx": ballots[:40], "2.xlsx": ballots[40:80], "3.xlsx": retyped if again else ballots[80:]}
    assert ("T322  3.xlsx" in counted(tmp_path, files).err) == again


@pytest.mark.parametrize(("pasted", "lead"), [(True, 0), (False, 0), (True, 30)])
def test_a_few_usual_rows_that_follow_themselves_where_they_decide(pasted: bool, lead: int, tmp_path: Path) -> None:
    ballots = Random(4).sample(ONE_CROSS, counts=(3, 3, 3, 3, 36 - lead, 36 + lead), k=84)
    few = [ONE_CROSS[at] for at in (5, 4, 4, 3, 5, 5, 4, 5)]
    ballots[40:40] = few + (few if pasted else sorted(few))
    run = counted(tmp_path, {"b.xlsx": ballots})
    assert ("的8张，紧接着又是一遍" in run.out) == (pasted and not lead), run.out + run.err


@pytest.mark.parametrize("heaped", [True, False])
def test_heaps_of_two_are_not_ballots_typed_twice(heaped: bool, tmp_path: Path) -> None:
    pairs, rest = Random(2).choices(TWO_CROSSES, k=15), Random(2).choices(ONE_CROSS, k=70)
    twice = [(*one, "2") for one in pairs] if heaped else [one for one in pairs for _ in range(2)]
    a_folder(tmp_path, names=NAMES, seats=5, present=100)
    file = a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows([*twice, *rest], ("票号", *NAMES, "张数"))})
    assert ("两两相同" in tally("count", file, cwd=tmp_path).err) != heaped
