"""Three rows for each candidate and a column for each ballot, under the headings that people give such a table."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

import pytest

from building import a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春")
BALLOTS = ("○○×", "○×○", "○○△", "×○○", "○△△")
ANSWERS = {"赞成": "○", "不赞成": "×", "弃权": "△"}
VOTES = {"王小满": 4, "周谷雨": 3, "马立春": 2}


def counted(folder: Path, corner: Sequence[str], figures: Iterable[object], *below: Sequence[object]) -> Run:
    heading = [*corner, *figures]
    rows = [
        [name * (answer == "赞成"), answer, *("√" * (marks[at] == sign) for marks in BALLOTS[: len(heading) - 2])]
        for at, name in enumerate(NAMES)
        for answer, sign in ANSWERS.items()
    ]
    a_workbook(folder / "票.xlsx", {"党委委员": [["党委委员选举计票表"], heading, *below, *rows]})
    return tally("count", "票.xlsx", "--seats=2", "--json", cwd=folder)


def votes(run: Run) -> dict[str, int]:
    [contest] = run.json["contests"]
    return {who["name"]: who["approve"] for who in contest["candidates"]}


@pytest.mark.parametrize("corner", [("姓名", "意见"), ("候选人", ""), ("", "选项"), ("", "")])
@pytest.mark.parametrize("numbers", [range(1, 6), range(41, 46), [f"第{at}张" for at in range(1, 6)]])
def test_running_figures_are_ballot_numbers(corner: Sequence[str], numbers: Iterable[object], tmp_path: Path) -> None:
    assert votes(counted(tmp_path, corner, numbers)) == VOTES


def test_a_few_figures_are_ballot_numbers_from_one_on(tmp_path: Path) -> None:
    assert votes(counted(tmp_path, ("姓名", "意见"), range(1, 4))) == {"王小满": 3, "周谷雨": 2, "马立春": 1}


@pytest.mark.parametrize("sizes", [(30, 12, 5, 2, 1), (1, 2, 3, 5, 40), (41, 42), (41, 42, 43, 44)])
def test_other_figures_are_asked_about(sizes: Sequence[int], tmp_path: Path) -> None:
    [problem] = (one for one in counted(tmp_path, ("姓名", "意见"), sizes).json["problems"] if one["code"] == "T331")
    assert problem["place"].endswith("B2")
    assert "“票号”或“张数”" in problem["remedy"]


def test_both_answers_to_the_question_are_followed(tmp_path: Path) -> None:
    figures = (30, 12, 5, 2, 1)
    assert votes(counted(tmp_path, ("", "票号"), figures)) == VOTES
    assert votes(counted(tmp_path, ("", "张数"), figures)) == {"王小满": 48, "周谷雨": 37, "马立春": 14}


@pytest.mark.parametrize("corner", [("姓名", "摞"), ("废票", "")])
def test_figures_under_another_word_are_no_ballot_numbers(corner: Sequence[str], tmp_path: Path) -> None:
    assert counted(tmp_path, corner, range(1, 6)).status == 1


def test_a_row_of_its_own_says_how_many_each_stands_for(tmp_path: Path) -> None:
    run = counted(tmp_path, ("姓名", "意见"), range(1, 6), ["", "张数", 30, 12, 5, 2, 1])
    assert votes(run) == {"王小满": 48, "周谷雨": 37, "马立春": 14}


@pytest.mark.parametrize(("figures", "code"), [(range(1, 6), "T332"), ((30, 12, 5, 2, 1), "T331")])
def test_figures_beside_a_row_of_ballot_numbers_are_asked_about(
    figures: Iterable[int], code: str, tmp_path: Path
) -> None:
    run = counted(tmp_path, ("姓名", "意见"), figures, ["", "票号", *range(11, 16)])
    assert (run.status, [one["code"] for one in run.json["problems"]]) == (1, [code])


@pytest.mark.parametrize("word", ["表决意见", "画票意见", "表决情况"])
def test_the_word_over_the_answers_is_no_note(word: str, tmp_path: Path) -> None:
    run = counted(tmp_path, ("姓名", word), range(1, 6))
    assert (votes(run), word in run.out) == (VOTES, False)
