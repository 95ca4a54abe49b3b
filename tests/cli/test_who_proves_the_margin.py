"""The margin is proved by people: those who were counted are named, and who may be nobody is asked about."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春")


def margin(folder: Path, last: Sequence[Sequence[str]], *headings: str, contest: str = "") -> Run:
    a_folder(folder, contest=contest)
    a_workbook(folder / "candidates.xlsx", {"党委委员": [("姓名", *headings), *zip(PEOPLE), *last]})
    return tally("verify-margin", cwd=folder)


def test_those_who_still_stand_are_named(tmp_path: Path) -> None:
    run = margin(tmp_path, [("何秋分",), ("陈大雪",)], contest='withdrawn = ["何秋分"]')
    assert "算作候选人的：王小满、周谷雨、马立春、陈大雪\n" in run.out


@pytest.mark.parametrize("word", ["严禁外传", "终稿", "尚待定", "司法所", "卫生院", "满族", "上午", "谢谢"])
def test_a_word_that_begins_like_a_name(word: str, tmp_path: Path) -> None:
    assert f"“{word}”不像姓名" in margin(tmp_path, [(word,)]).err


@pytest.mark.parametrize(("gap", "asked"), [([], False), ([("",)], True)])
def test_a_name_that_stands_apart_at_the_end(gap: list[tuple[str]], asked: bool, tmp_path: Path) -> None:
    assert ("T278" in margin(tmp_path, [*gap, ("罗白云",)]).err) == asked


@pytest.mark.parametrize(
    ("post", "remark", "asked"),
    [
        ("", "县委未批准", True),
        ("", "组织关系不在本镇", True),
        ("", "调县农业局", True),
        ("纪委副书记", "纪委候选人", True),
        ("纪委书记", "纪委委员候选人", False),
        ("", "调研员，不满35岁", False),
        ("", "不动产登记所所长", False),
        ("", "连任，分工不变", False),
        ("", "考察未发现问题", False),
        ("", "调任现职", False),
    ],
)
def test_a_remark_in_the_words_of_a_post(post: str, remark: str, asked: bool, tmp_path: Path) -> None:
    said = margin(tmp_path, [("何秋分", post, remark)], "拟任职务", "备注").err
    assert said.count(f"何秋分的备注写着“{remark}”") == asked


@pytest.mark.parametrize(
    ("row", "asked"),
    [(("张三", "男", "19XX.XX"), True), (("罗白云", "13800138000"), True), (("何秋分", "女", "1980.05"), False)],
)
def test_a_specimen_or_the_compiler(row: tuple[str, ...], asked: bool, tmp_path: Path) -> None:
    assert ("T278" in margin(tmp_path, [row], "性别", "出生年月").err) == asked


@pytest.mark.parametrize(
    ("sheet", "title", "asked"),
    [("党委委员", "", True), ("纪委委员", "党委委员候选人名单", True), ("纪委委员", "纪委委员候选人名单", False)],
)
def test_the_other_committee_s_list(sheet: str, title: str, asked: bool, tmp_path: Path) -> None:
    second = (
        f'\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "candidates.xlsx#{sheet}"\n'
    )
    listed = [("姓名",), *zip(PEOPLE), ("何秋分",)]
    a_workbook(
        a_folder(tmp_path, extra=second) / "candidates.xlsx", {"党委委员": listed, "纪委委员": [(title,), *listed]}
    )
    assert ("当作另一种选票的候选人读入了" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_two_lists_under_the_same_headings(tmp_path: Path) -> None:
    assert "表头在这里又出现了一次" in margin(tmp_path, [("姓名",), ("何秋分",), ("陈大雪",)]).err


@pytest.mark.parametrize("word", ["得票数", "应到", "实到人数：", "全镇"])
def test_what_labels_a_sum_is_nobody(word: str, tmp_path: Path) -> None:
    assert "候选人3名" in margin(tmp_path, [(word,)]).out


@pytest.mark.parametrize(("ticks", "asked"), [(("", "√"), True), (("否", "是"), True), (("√", "√"), False)])
def test_one_list_with_a_column_of_ticks_for_each_committee(
    ticks: tuple[str, str], asked: bool, tmp_path: Path
) -> None:
    rows = [("姓名", "党委委员", "纪委委员", "现任职务"), *((name, "√", "") for name in PEOPLE), ("何秋分", *ticks)]
    for above, said in (([], asked), ([("", "现任")], False)):
        a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [*above, *rows]})
        assert ("T281" in tally("verify-margin", cwd=tmp_path).err) == said


def test_two_rows_under_one_number(tmp_path: Path) -> None:
    rows = [("序号", "姓名"), *enumerate((*PEOPLE[:2], "阿依古丽"), 1), ("", "买买提")]
    book = load_workbook(path := a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows}))
    assert "T278" not in tally("verify-margin", cwd=tmp_path).err
    book.worksheets[0].merge_cells("A4:A5")
    book.save(path)
    assert "T278" in tally("verify-margin", cwd=tmp_path).err


def test_a_committee_that_is_said_to_be_elected_like_its_secretary(tmp_path: Path) -> None:
    assert 'kind = "DW"' in margin(tmp_path, [], contest='kind = "ZW"').err


def two_lists(folder: Path, discipline: Sequence[str], last: str = "") -> str:
    section = (
        '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "candidates.xlsx#纪委委员"\n'
    )
    a_folder(folder, extra=section + last)
    lists = {"党委委员": (*PEOPLE, "何秋分", "陈大雪"), "纪委委员": discipline}
    a_workbook(folder / "candidates.xlsx", {office: [("姓名",), *zip(names)] for office, names in lists.items()})
    return tally("verify-margin", cwd=folder).err


@pytest.mark.parametrize(
    ("discipline", "asked"),
    [
        ("赵立夏 吴芒种 冯处暑 何秋分 陈大雪", True),
        ("赵立夏 吴芒种 冯处暑 卫霜降 陈大雪", False),
        ("赵立夏 吴芒种 何秋分 陈大雪", False),
    ],
)
def test_a_list_typed_over_the_other_one(discipline: str, asked: bool, tmp_path: Path) -> None:
    assert ("何秋分、陈大雪在两张名单的末尾" in two_lists(tmp_path, discipline.split())) == asked


def test_withdrawn_from_one_of_two_committees(tmp_path: Path) -> None:
    withdrawn = 'withdrawn = ["何秋分"]'
    assert "仍是党委委员的候选人" in two_lists(tmp_path, ("赵立夏", "吴芒种", "冯处暑", "何秋分"), withdrawn)
    edit_settings(tmp_path, ("seats = 3", f"seats = 3\n{withdrawn}"))
    assert "T122" not in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(("last", "asked"), [("99999919700301123x", True), ("999999197003011248", False)])
def test_two_spellings_with_one_identity_number(last: str, asked: bool, tmp_path: Path) -> None:
    said = margin(tmp_path, [("何秋分", "99999919700301123X"), ("何丘分", last)], "身份证号").err
    assert ("身份证号相同" in said, "999999" in said) == (asked, False)


@pytest.mark.parametrize(
    ("heading", "chosen", "other", "asked"),
    [
        ("是否列为正式候选人", "√", "", True),
        ("类别", "预备人选", "初步人选", True),
        ("类别", "初步人选", "初步人选", False),
        ("是否列为正式候选人", "是", "〃", False),
    ],
)
def test_a_long_list_of_which_half_were_chosen(
    heading: str, chosen: str, other: str, asked: bool, tmp_path: Path
) -> None:
    rows = [*((name, chosen) for name in PEOPLE), *((name, other) for name in ("何秋分", "陈大雪", "赵立夏"))]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名", heading), *rows]})
    said = tally("verify-margin", cwd=tmp_path).err
    assert ("何秋分" in said, "王小满" in said) == (asked, False)


@pytest.mark.parametrize("written", ["马立春*", "△马立春", "马立春★"])
def test_a_name_again_with_an_ornament(written: str, tmp_path: Path) -> None:
    assert "同一个人又写了一遍" in margin(tmp_path, [(written,)]).err


@pytest.mark.parametrize(
    ("written", "name"),
    [("何秋分同志", "何秋分"), ("白　露 同志", "白露"), ("何秋分同志（女）", "何秋分"), ("李同志", "李同志")],
)
def test_comrade_is_no_part_of_a_name(written: str, name: str, tmp_path: Path) -> None:
    assert f"王小满、周谷雨、马立春、{name}\n" in margin(tmp_path, [(written,)]).out


def test_one_person_with_comrade_and_without(tmp_path: Path) -> None:
    assert "错误 T261" in margin(tmp_path, [("马立春同志",)]).err


@pytest.mark.parametrize(("number", "asked"), [(4, False), (0, True)])
def test_a_row_numbered_nought_among_the_others(number: int, asked: bool, tmp_path: Path) -> None:
    rows = [(at, name, "男") for at, name in zip((1, 2, 3, number), (*PEOPLE, "何秋分"), strict=True)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("序号", "姓名", "性别"), *rows]})
    assert ("序号到“何秋分”这一行接不上了" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_the_margin_of_a_town_by_the_rules_for_counties(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ("jiceng-2020", "difang-2021"))
    assert "T434" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(("void", "asked"), [("○○○○○", False), ("○○○×○", True)])
def test_no_vote_for_the_last_beside_a_void_ballot(void: str, asked: bool, tmp_path: Path) -> None:
    names = (*PEOPLE, "何秋分", "陈大雪")
    rows = ballot_rows([*["○○○××"] * 19, *["○○×○×"] * 10, void], ("票号", *names))
    a_workbook(a_folder(tmp_path, names=names, present=30) / "票.xlsx", {"党委委员": rows})
    assert ("“陈大雪”只得0票" in tally("count", "票.xlsx", cwd=tmp_path).err) == asked


def test_a_later_list_in_a_column_beside_the_first(tmp_path: Path) -> None:
    rows = [("姓名", "调整后"), *zip(PEOPLE, PEOPLE, strict=True), ("何秋分",)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert "何秋分与别人不同（调整后：—）" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(("name", "asked"), [("何秋分退出选举的申请.pdf", True), ("何秋分考察材料.pdf", False)])
def test_a_withdrawal_that_only_a_file_s_name_tells_of(name: str, asked: bool, tmp_path: Path) -> None:
    (tmp_path / name).write_bytes(b"%PDF-1.4")
    assert ("何秋分不再是党委委员候选人" in margin(tmp_path, [("何秋分",)]).err) == asked


def test_a_name_broken_at_its_dot(tmp_path: Path) -> None:
    assert "像是半个姓名" in margin(tmp_path, [("阿依古丽·",), ("买买提",)]).err


@pytest.mark.parametrize(
    ("heading", "usual", "own", "asked"),
    [
        ("单位及职务", "副镇长", "副镇长（不作候选人）", True),
        ("单位及职务", "副镇长", "副镇长（另有任用）", True),
        ("单位及职务", "副镇长", "原副镇长（已退休）", True),
        ("单位及职务", "副镇长", "副镇长（不宜作为候选人）", True),
        ("简历", "历任村党支部书记、副镇长", "历任村党支部书记、副镇长，本人已书面申请不当候选人", True),
        ("组织评价", "拟留任", "另有任用", True),
        ("单位及职务", "副镇长", "退休干部党支部书记", False),
        ("单位及职务", "副镇长", "副镇长（不驻会）", False),
    ],
)
def test_a_word_on_somebody_who_will_not_stand(heading: str, usual: str, own: str, asked: bool, tmp_path: Path) -> None:
    names = ("王小满", "周谷雨", "马立春", "何秋分")
    rows = [("姓名", heading), *((name, own if name == "马立春" else usual) for name in names)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert (
        ("马立春的备注写着" if heading == "备注" else f"马立春的“{heading}”写着")
        in tally("verify-margin", cwd=tmp_path).err
    ) == asked
