"""One slip gets one message, whatever traces it leaves; a slip in the other contest gets its own."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally
from trust.slips import FORMS, PEOPLE, SEATS, TEAMS, Case, Pile, typed

pytestmark = pytest.mark.long

OTHERS = ("冯芒种", "刘夏至", "杨处暑", "吴寒露", "赵霜降", "黄冬至", "钱雨水", "朱立秋", "秦小雪")
DISCIPLINE = f"""
[[contest]]
id = "discipline"
office = "纪委委员"
seats = {SEATS}
candidates = "candidates.xlsx#纪委委员"
"""


def piles(case: Case) -> list[Pile]:
    found = typed(case)
    assert found
    return found


def written(folder: Path, form: str, party: Sequence[Pile], discipline: Sequence[Pile] = ()) -> list[str]:
    """Write an election and its teams' workbooks; return what these are called."""
    a_folder(folder, names=PEOPLE, seats=SEATS, present=sum(map(len, party)), extra=DISCIPLINE * bool(discipline))
    contests = {"党委委员": (PEOPLE, party), **({"纪委委员": (OTHERS, discipline)} if discipline else {})}
    a_workbook(folder / "candidates.xlsx", {office: [("姓名",), *zip(own)] for office, (own, _) in contests.items()})
    books: dict[str, dict[str, list[list[object]]]] = {}
    for office, (people, own) in contests.items():
        names, sheets = dict(zip(PEOPLE, people, strict=True)), FORMS[form](own)
        for team, rows in zip(TEAMS if sheets[1:] else ["ballots"], sheets, strict=False):
            cells = [[names.get(str(cell), "" if cell == " " else cell) for cell in row] for row in rows]
            books.setdefault(f"{team}.xlsx", {})[office] = cells
    return [a_workbook(folder / file, sheets).name for file, sheets in books.items()]


def heads(said: str) -> list[str]:
    return re.findall(r"(?m)^注意 (T\d+  .*)", said)


@pytest.mark.parametrize(
    ("case", "head", "trace"),
    [
        (Case("a column to the left", "files", "mixed", "divided", 0), "T876  二组.xlsx › 党委委员 › J2", "T880  一组"),
        (
            Case("a column left empty", "files", "sorted", "two rivals", 2),
            "T876  二组.xlsx › 党委委员 › H2",
            "T883  二组",
        ),
        (Case("signs reversed", "files", "mixed", "divided", 0), "T881  一组.xlsx › 党委委员", "T888  二组"),
        (Case("a circle dragged", "files", "mixed", "careless", 2, True), "T883  一组.xlsx › 党委委员 › H32", "T856 "),
    ],
)
def test_the_traces_of_a_slip_stand_below_it(case: Case, head: str, trace: str, tmp_path: Path) -> None:
    files = written(tmp_path, case.form, piles(case))
    said = tally("count", *files, cwd=tmp_path).err
    assert heads(said) == [head]
    assert re.search(f"\n    可能由此而来，也请注意 {trace}.*\n    → .*这里没有错的，再查", said)
    assert len(heads(tally("count", *files, "--verbose", cwd=tmp_path).err)) == 2


def test_so_they_do_in_a_trial(tmp_path: Path) -> None:
    files = written(tmp_path, "files", piles(Case("a column to the left", "files", "mixed", "divided", 0)))
    (tmp_path / "election.toml").unlink()
    said = tally("count", *files, "--seats", SEATS, "--present", 60, cwd=tmp_path).err
    assert ([head[:4] for head in heads(said)], "可能由此而来，也请注意 T880" in said) == (["T876"], True)


def test_too_few_seats_are_no_trace_of_one_teams_slip(tmp_path: Path) -> None:
    own = piles(Case("a circle dragged", "files", "mixed", "careless", 2, True))
    own[1] = [one if at % 3 else one.replace("×", "○", 1) for at, one in enumerate(own[1])]
    said = tally("count", *written(tmp_path, "files", own), cwd=tmp_path).err
    assert {"T856", "T883"} <= {head[:4] for head in heads(said)}


@pytest.mark.parametrize("office", ["党委委员", "纪委委员"])
@pytest.mark.parametrize(
    ("quiet", "loud"),
    [
        (Case("a row dragged", "heaps", "sorted", "two rivals", 16), "a column left empty"),
        (Case("a row dragged", "files", "by a column", "two rivals", 3), "a cross dragged"),
        (Case("a circle dragged", "team column", "sorted", "divided", 6, True), "a cross dragged"),
    ],
)
def test_a_slip_in_one_contest_silences_none_in_the_other(quiet: Case, loud: str, office: str, tmp_path: Path) -> None:
    both = [piles(quiet), piles(quiet._replace(slip=loud, hall="divided", half=False))]
    files = written(tmp_path, quiet.form, *(both if office == "党委委员" else both[::-1]))
    said = tally("count", *files, cwd=tmp_path).err
    assert {*re.findall("[党纪]委委员", said)} == {"党委委员", "纪委委员"}


@pytest.mark.parametrize("unmarked", [0, 1])
def test_a_team_without_a_mark_for_the_last_candidate_is_counted_on_trial(unmarked: int, tmp_path: Path) -> None:
    """In this hall nobody draws a ×. By itself the empty column may be anything; the other team shows whose it is."""
    own = [[one.replace("×", " ") for one in pile] for pile in piles(Case("none", "files", "mixed", "two rivals", 0))]
    own[1 - unmarked][3] = "○○○○○  ○○"
    files = written(tmp_path, "files", own)
    for file in ("election.toml", "candidates.xlsx"):
        (tmp_path / file).unlink()
    (counted,) = tally("count", *files, "--seats", SEATS, "--present", 60, "--json", cwd=tmp_path).json["contests"]
    votes = {name: sum(one[at] == "○" for pile in own for one in pile) for at, name in enumerate(PEOPLE)}
    assert {who["name"]: who["approve"] for who in counted["candidates"]} == votes
    assert tally("count", files[unmarked], "--seats", SEATS, "--present", 30, "--json", cwd=tmp_path).codes == {"T331"}
