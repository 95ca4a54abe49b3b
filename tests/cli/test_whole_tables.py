"""Two committees' tables next to one another, each whole in itself; and options as on-line forms print them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from itertools import zip_longest
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from cli.test_lists_as_people_make_them import listed
from running import Run, tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

PEOPLE = {
    "党委委员": ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明"),
    "纪委委员": ("赵立夏", "吴霜降", "丁芒种", "田处暑"),
}
SECOND = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#纪委委员"\n'
Layout = Callable[[Sequence[str]], Rows]


def chosen(people: Sequence[str]) -> list[list[str]]:
    return [Random(f"{people[0]}{number}").sample(people, 3) for number in range(40)]


VOTES = Counter(name for people in PEOPLE.values() for ballot in chosen(people) for name in ballot)


def signs(people: Sequence[str]) -> list[tuple[str, ...]]:
    return [tuple("○" if name in ballot else "×" for name in people) for ballot in chosen(people)]


def by_names(people: Sequence[str]) -> Rows:
    return [["票号", "赞成的候选人"], *([at, "、".join(ballot)] for at, ballot in enumerate(chosen(people), 1))]


def in_heaps(people: Sequence[str]) -> Rows:
    return [["张数", *people], *([times, *marks] for marks, times in Counter(signs(people)).items())]


def turned(people: Sequence[str]) -> Rows:
    rows = zip(people, *signs(people), map(VOTES.get, people), strict=True)
    return [["票号", *range(1, 41), "得票数"], *map(list, rows)]


def in_figures(people: Sequence[str]) -> Rows:
    rows = ([at, name, VOTES[name], 40 - VOTES[name], 0] for at, name in enumerate(people, 1))
    foot = [["", "另选他人"], ["收回", 40], ["有效票", 40], ["无效票", 0]]
    return [["序号", "姓名", "得票数", "反对数", "弃权数"], *rows, *foot]


def abreast(*layouts: Layout) -> Rows:
    left, right = (
        [[f"样板镇{office}选举计票表"], *layout(people), [], ["总监票人（签字）："]]
        for layout, (office, people) in zip(layouts, PEOPLE.items(), strict=True)
    )
    width = max(map(len, left)) + 1
    return [[*one, *[""] * (width - len(one)), *other] for one, other in zip_longest(left, right, fillvalue=())]


def counted(folder: Path, rows: Rows, *, trial: bool = False) -> Run:
    if not trial:
        a_folder(folder, present=40, extra=SECOND)
        a_workbook(folder / "candidates.xlsx", {office: listed(*people) for office, people in PEOPLE.items()})
    a_workbook(folder / "ballots.xlsx", {"Sheet1": rows})
    return tally("count", "ballots.xlsx", "--json", *["--seats=3,3"] * trial, cwd=folder)


def votes(run: Run) -> dict[str, int]:
    assert run.status != 1, run.out + run.err
    return {who["name"]: who["approve"] for contest in run.json["contests"] for who in contest["candidates"]}


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("layout", [by_names, in_heaps, turned, in_figures])
def test_each_table_is_read_by_itself(layout: Layout, trial: bool, tmp_path: Path) -> None:
    run = counted(tmp_path, abreast(layout, layout), trial=trial)
    assert votes(run) == VOTES
    assert [contest["office"] for contest in run.json["contests"]] == [*PEOPLE]
    assert not {"T857", "T885", "T887"} & {*warned(run)}, run.err


@pytest.mark.parametrize(("heading", "text"), [("整票无效", "破损"), ("另选他人", "钱夏至")])
def test_a_column_that_one_table_alone_has_may_be_meant_for_both(heading: str, text: str, tmp_path: Path) -> None:
    def with_one_more(people: Sequence[str]) -> Rows:
        head, first, *rest = by_names(people)
        return [[*head, heading], [*first, text], *rest]

    assert counted(tmp_path, abreast(by_names, with_one_more)).status == 1


def a_form(cell: Callable[[list[str]], str]) -> Rows:
    answers = enumerate(zip(*map(chosen, PEOPLE.values()), strict=True), 1)
    return [["序号", "提交时间", *PEOPLE], *([at, f"10:{at:02}", *map(cell, both)] for at, both in answers)]


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize(
    ("whole", "between", "option"), [("{}", "┋", "{} 副书记、镇长"), ("[{}]", ", ", "{}"), ("[{}]", ",", "{}-东村支书")]
)
def test_options_as_a_form_prints_them(whole: str, between: str, option: str, trial: bool, tmp_path: Path) -> None:
    rows = a_form(lambda names: whole.format(between.join(map(option.format, names))))
    assert votes(counted(tmp_path, rows, trial=trial)) == VOTES


@pytest.mark.parametrize("behind", ["不同意", "已调县农业局"])
def test_other_words_behind_an_option_are_no_post(behind: str, tmp_path: Path) -> None:
    rows = a_form(lambda names: "┋".join(f"{name} {behind if name == '王小满' else '副镇长'}" for name in names))
    assert counted(tmp_path, rows).status == 1


def test_a_blank_filled_in_is_the_same_however_a_form_writes_it(tmp_path: Path) -> None:
    one, other = (
        counted(tmp_path / str(at), a_form(lambda names, text=text: "┋".join([*names[:2], text]))).json["contests"]
        for at, text in enumerate(("其他：钱夏至", "其他〖钱夏至〗"))
    )
    assert one == other


def test_a_sum_of_somebody_written_in_is_on_no_ballot(tmp_path: Path) -> None:
    rows = [*turned(PEOPLE["党委委员"]), [], ["另选他人", "钱夏至", 25]]
    a_workbook(a_folder(tmp_path, names=PEOPLE["党委委员"], present=40) / "ballots.xlsx", {"党委委员": rows})
    assert "错误 T331" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("void", "said"), [(3, True), (0, False)])
def test_a_second_figure_of_void_ballots(void: int, said: bool, tmp_path: Path) -> None:
    rows = [*in_figures(PEOPLE["党委委员"]), ["废票", void]]
    a_workbook(a_folder(tmp_path, names=PEOPLE["党委委员"], present=40) / "ballots.xlsx", {"党委委员": rows})
    assert ("T857" in warned(tally("count", "ballots.xlsx", cwd=tmp_path))) == said
