"""What is met in one spelling is met in the others: series of files, typists' signs, withdrawals, papers beside."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook
from cli.test_numbers_on_a_form import approvals
from cli.test_ordinary_habits import ROWS, entered
from cli.test_remedies_followed import count
from cli.test_slips_without_columns import CHOSEN, VOTES
from cli.test_whose_number import OTHERS, of_both
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

HEAD = ["票号", *NAMES]


def under_input(folder: Path, *lines: str) -> None:
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write("\n".join(("", "[input]", *lines)))


@pytest.mark.parametrize(
    ("names", "lacking"),
    [
        ("一组/票 二组/票 四组/票", "三组"),
        ("票箱A 票箱B 票箱D", "票箱C"),
        ("1-2 3-4 7-8", "5-6"),
        ("一组 第2组 4组", "3组"),
    ],
)
def test_the_file_that_lacks_is_named(names: str, lacking: str, tmp_path: Path) -> None:
    a_folder(tmp_path, contest="issued = 10")
    files = [tmp_path / f"{name}.xlsx" for name in names.split()]
    for at, file in enumerate(files):
        file.parent.mkdir(exist_ok=True)
        a_workbook(file, {"党委委员": [HEAD, *ROWS[2 * at : 2 * at + 2]]})
    assert f"找不到“{lacking}”" in tally("count", *files, cwd=tmp_path).err


def typed_as(yes: str, no: str) -> Rows:
    return [[at, *(yes if name in names else no for name in NAMES)] for at, names in enumerate(CHOSEN, 1)]


@pytest.mark.parametrize(
    "signs", ["A.同意 B.不同意", "赞成（○） 不赞成（×）", "同意票 反对票", "Checked Unchecked", "圈 叉"]
)
def test_one_line_to_paste_for_all_signs(signs: str, tmp_path: Path) -> None:
    entered(tmp_path, [HEAD, *typed_as(*signs.split())])
    [line] = re.findall("typed = {.*?}", count(tmp_path).err)
    under_input(tmp_path, line)
    assert approvals(tmp_path) == VOTES


def test_words_that_nobody_can_guess_get_a_line_to_fill_in(tmp_path: Path) -> None:
    entered(tmp_path, [HEAD, *typed_as("上榜", "下去")])
    assert 'typed = { "上榜" = "…", "下去" = "…" }' in count(tmp_path).err


@pytest.mark.parametrize(("second", "code"), [('"1" = "○"', "T129"), ('"1" = "○", "√" = "×"', "T102")])
def test_two_teams_paste_a_line_each(second: str, code: str, tmp_path: Path) -> None:
    entered(tmp_path, [HEAD, *typed_as("√", "×")[:5], *typed_as("1", "×")[5:]])
    under_input(tmp_path, 'typed = { "√" = "○" }', f"typed = {{ {second} }}")
    assert warned(count(tmp_path)) == [code]


def test_lost_values_are_not_also_called_empty(tmp_path: Path) -> None:
    entered(tmp_path, [HEAD, *typed_as("#REF!", "×")])
    assert warned(count(tmp_path)) == ["T345"]


def test_heaps_under_an_unknown_heading_in_a_trial(tmp_path: Path) -> None:
    a_workbook(
        tmp_path / "票.xlsx", {"党委委员": [[*HEAD, "张"], *([*row, 7 * at % 9 + 1] for at, row in enumerate(ROWS))]}
    )
    run = tally("count", "票.xlsx", "--seats=3", cwd=tmp_path)
    assert (run.status, len(warned(run)), "表头改为“张数”" in run.err) == (1, 1, True)


@pytest.mark.parametrize(
    ("written", "gone"),
    [("甲一同志", ["甲一"]), ("1.甲一", ["甲一"]), *((f"甲一{sign}乙二", ["甲一", "乙二"]) for sign in " 　/和")],
)
def test_who_has_withdrawn(written: str, gone: list[str], tmp_path: Path) -> None:
    a_folder(tmp_path, seats=1, contest=f'withdrawn = ["{written}"]')
    assert {*tally("candidates", "--json", cwd=tmp_path).json[0]["withdrawn"]} == {*gone}


def test_an_entry_called_as_the_table_that_the_count_writes(tmp_path: Path) -> None:
    (a_folder(tmp_path) / "ballots.csv").write_text(
        "\n".join(",".join(map(str, row)) for row in (HEAD, *ROWS)), "utf-8"
    )
    assert [warned(tally(*words, cwd=tmp_path)) for words in (["count", "ballots.csv"], ["verify"])] == [[], []]


@pytest.mark.parametrize(("heading", "sign"), [("签到", "√"), ("签到时间", "8:30")])
@pytest.mark.parametrize(("came", "said"), [(10, False), (12, True)])
def test_the_candidates_have_signed_in_too(heading: str, sign: str, came: int, said: bool, tmp_path: Path) -> None:
    entered(tmp_path, [HEAD, *([at, "○", "○", *("○×" if at % 5 < 3 else "×○")] for at in range(1, 11))])
    people = [*(f"{surname}小满" for surname in "赵钱孙李周吴郑王"), *NAMES][-came:]
    a_workbook(
        tmp_path / "签到表.xlsx", {"S": [["序号", "姓名", heading], *([*one, sign] for one in enumerate(people, 1))]}
    )
    assert ("人签到" in count(tmp_path).err) == said


@pytest.mark.parametrize(("seats", "codes"), [(2, ["T878"]), (3, [])])
def test_the_method_has_other_seats(seats: int, codes: list[str], tmp_path: Path) -> None:
    text = f"党委委员候选人4名，应选{seats}名，纪委委员应选5名。"
    (a_whole_folder(tmp_path) / "选举办法.txt").write_text(text, "utf-8")
    assert warned(count(tmp_path)) == codes


def test_a_workbook_of_one_line_is_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "监票记录.xlsx", {"Sheet1": [["第7列和第8列录反了"]]})
    assert "计票没有照它们：监票记录.xlsx\n" in count(tmp_path).account


def test_lists_of_names_below_one_another(tmp_path: Path) -> None:
    head = ["序号", "赞成的候选人"]
    above = [["党委委员"], head, *([at, "、".join(names)] for at, names in enumerate(CHOSEN, 1))]
    of_both(tmp_path, {"录入": [*above, ["纪委委员"], head, *([at, OTHERS[at % 4 == 0]] for at in range(1, 11))]})
    contests = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"]
    assert [sorted(who["approve"] for who in one["candidates"]) for one in contests] == [sorted(VOTES), [2, 8]]


@pytest.mark.parametrize(("votes", "codes"), [((6, 4), []), ((4, 6), ["T857"])])
def test_a_second_vote_counted_by_hand_beside_the_first(
    votes: tuple[int, int], codes: list[str], tmp_path: Path
) -> None:
    entered(tmp_path, [HEAD, *([at, *marks] for at, marks in enumerate(["○○○×", "○○×○"] * 4 + ["×○○○", "○×○○"], 1))])
    assert (count(tmp_path).status, tally("next", cwd=tmp_path).status) == (3, 0)
    a_workbook(tmp_path / "再次投票唱票.xlsx", {"Sheet1": [["姓名", "得票"], *zip(NAMES[2:], votes, strict=True)]})
    rows = [["票号", *NAMES[2:]], *([at, *("○×" if at % 5 < 3 else "×○")] for at in range(1, 11))]
    a_workbook(tmp_path / "next/revote/ballots.xlsx", {"党委委员": rows})
    settings = tmp_path / "next/revote/election.toml"
    settings.write_text(re.sub("(?m)^#? ?present.*", "present = 10", settings.read_text("utf-8")), "utf-8")
    assert warned(count(settings.parent)) == codes
