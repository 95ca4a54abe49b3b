"""What a label, a number or a name says of the rows that it stands for; each beside its harmless likeness."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_every_way_in import a_town
from cli.test_lists_as_people_make_them import listed
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, counted, doubts, totals
from cli.test_whole_tables import SECOND
from running import tally
from trust.test_same_traces import warned

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("word", "said"), [("预", True), ("旧-", True), ("纪委", True), ("党委", False), ("乙", False)]
)
def test_numbers_of_other_ballots(word: str, said: bool, tmp_path: Path) -> None:
    rows = [HEAD, *BALLOTS[:40], *([f"{word}{at}", *row[1:]] for at, row in enumerate(BALLOTS[40:], 1))]
    assert doubts(counted(tmp_path, {"ballots": {"党委委员": rows}})) == ["T877"] * said


@pytest.mark.parametrize(("last", "refused"), [(60, False), (59, True)])
def test_a_number_with_a_full_stop_is_that_number(last: int, refused: bool, tmp_path: Path) -> None:
    rows = [HEAD, *([f"{row[0]}.", *row[1:]] for row in BALLOTS[:-1]), [last, *BALLOTS[-1][1:]]]
    a_workbook(a_town(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status == 1, "T344" in run.err) == (refused, refused), run.err


@pytest.mark.parametrize(("numbers", "said"), [("123465", True), ("123456", False), ("112233", False)])
def test_numbers_behind_the_names(numbers: str, said: bool, tmp_path: Path) -> None:
    head = ["票号", *(f"{name}（{at}号）" for name, at in zip(PEOPLE, numbers, strict=True)), *HEAD[-2:]]
    assert doubts(counted(tmp_path, {"ballots": {"党委委员": [head, *BALLOTS]}})) == ["T219"] * said


@pytest.mark.parametrize("files", [True, False], ids=["files", "sheets"])
@pytest.mark.parametrize(
    ("teams", "lacking"),
    [("一组 二组 四、五组", "三组"), ("1-2组 3组 5-6组", "4组"), ("一组 二、三组 四组", ""), ("1至3组 4组 5组", "")],
)
def test_teams_that_share_a_name(teams: str, lacking: str, files: bool, tmp_path: Path) -> None:
    piles = {name: [HEAD, *BALLOTS[20 * at :][:20]] for at, name in enumerate(teams.split())}
    books = {name: {"党委委员": rows} for name, rows in piles.items()} if files else {"ballots": piles}
    given = [a_workbook(tmp_path / f"{name}.xlsx", sheets).name for name, sheets in books.items()]
    run = tally("count", *given, "--seats=4", cwd=tmp_path)
    assert run.status != 1
    assert ("T872" in run.err, f"找不到“{lacking}”" in run.err) == (bool(lacking),) * 2, run.err


@pytest.mark.parametrize(("others", "said"), [(16, True), (2, False)])
def test_one_sender_of_most_answers(others: int, said: bool, tmp_path: Path) -> None:
    rows: list[list[object]] = [["序号", "提交时间", "提交者", "党委委员（请勾选赞成的候选人）"]]
    for at, row in enumerate(BALLOTS):
        chosen = "、".join(name for name, sign in zip(PEOPLE, row[1:], strict=False) if sign == "○")
        rows.append([at + 1, f"2027-12-19 10:{at:02}:07", f"user{min(at, others)}", chosen])
    assert ("提交者与别的行相同" in counted(tmp_path, {"ballots": {"党委委员": rows}}).err) == said


@pytest.mark.parametrize(("bodies", "refused"), [("党党党党纪党纪纪纪", True), ("党党党党党纪纪纪纪", False)])
def test_offices_beside_the_rows_of_somebody_in_both(bodies: str, refused: bool, tmp_path: Path) -> None:
    first, second = ("陈大雪", *PEOPLE[:4]), (*PEOPLE[3:], "赵立夏")
    lists = {"党委委员": listed(*first), "纪委委员": listed(*second)}
    a_workbook(a_folder(tmp_path, present=3, extra=SECOND) / "candidates.xlsx", lists)
    people = zip((*first, *second), bodies, "×○○××○○○×", strict=True)
    rows = [["票号", "职务", 1, 2, 3], *([name, f"{body}委委员", *sign * 3] for name, body, sign in people)]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status == 1, "T685" in run.err) == (refused, refused), run.err


@pytest.mark.parametrize(("note", "refused"), [("另选他人", True), ("非候选人", True), ("新提名", False)])
def test_whom_a_tally_sheet_calls_written_in_proves_no_margin(note: str, refused: bool, tmp_path: Path) -> None:
    people = [[name, got, 60 - int(str(got)), 0] for name, got in totals()[1:]]
    rows = [["姓名", "赞成", "不赞成", "弃权", "备注"], *people[:-1], [*people[-1], note]]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*rows, ["领回", 60], ["有效", 60], ["无效", 0]]})
    run = tally("count", "ballots.xlsx", "--seats=5", cwd=tmp_path)
    assert (run.status == 1, "T377" in run.err) == (refused, refused), run.err


@pytest.mark.parametrize(("begins", "said"), [(8, True), (10, False)])
def test_a_group_of_the_roster_is_named_beside_its_first(begins: int, said: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=11, seats=4) / "candidates.xlsx", {"党委委员": listed(*PEOPLE)})
    people = [*PEOPLE, "陈大雪", "赵立夏", "冯雨水", "钱夏至", "韩立冬"]
    groups = {0: "正式党员", begins: "预备党员"}
    roster = [["类别", "姓名"], *([groups.get(at, ""), name] for at, name in enumerate(people))]
    a_workbook(tmp_path / "roster.xlsx", {"名册": roster})
    rows = [HEAD, *([at, *"○○○×××", "钱夏至", "○"] for at in range(1, 12))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert ("T279" in warned(run) and "钱夏至当选；名册" in run.err) == said, run.err


def test_a_row_that_numbers_the_columns(tmp_path: Path) -> None:
    assert not doubts(counted(tmp_path, {"ballots": {"党委委员": [HEAD, ["", *range(1, 7)], *BALLOTS]}}))


@pytest.mark.parametrize(("first", "said"), [(31, False), (1, False), (3, True), (30, True), (32, True)])
def test_numbers_go_on_under_the_next_teams_letter(first: int, said: bool, tmp_path: Path) -> None:
    numbers = [*(f"A{at:03}" for at in range(1, 31)), *(f"B{at:03}" for at in range(first, first + 30))]
    rows = ([number, *row[1:]] for number, row in zip(numbers, BALLOTS, strict=True))
    assert doubts(counted(tmp_path, {"ballots": {"党委委员": [HEAD, *rows]}})) == ["T872"] * said
