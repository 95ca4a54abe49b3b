"""`tally check`: a folder held against its rule book."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"


def test_check_of_the_sample() -> None:
    run = tally("check", "--election", SAMPLE, "--before", "--json")
    assert run.status == 0
    found = {one["rule"]: one for one in run.json}
    assert found["Q1"]["sentence"] == "5×148 = 740 ≥ 4×152 = 608，至少122名，符合"
    assert found["Q1"]["source"] == {"article": "第四章", "grade": "T"}
    assert found["E1"]["verdict"] == "untested"
    assert found["E1"]["needs"] == "roster.xlsx"
    assert {one["verdict"] for one in run.json} == {"holds", "untested", "told"}


def test_check_after_the_count(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    assert tally("check", "--election", folder, "--after").status == 1
    assert tally("count", folder / "ballots.xlsx", "--election", folder).status == 0
    run = tally("check", "--election", folder, "--after", "--json")
    assert run.status == 0
    found = {one["rule"]: one["verdict"] for one in run.json}
    assert {rule for rule, verdict in found.items() if verdict == "holds"} >= {"V1", "V3", "W1", "W5", "W8"}
    assert not {rule for rule in found if rule.startswith(("E", "Q", "M"))}


def test_a_failing_rule_fails_the_check_unless_waived(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", names=NAMES[:3])
    assert tally("check", "--election", folder, "--json").status == 1
    waiver = '\n[[waiver]]\nrule = "M1"\ncontest = "committee"\nby = "上级党委"\ndocument = "一号"\n'
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(waiver)
    run = tally("check", "--election", folder, "--json")
    margin = next(one for one in run.json if one["rule"] == "M1")
    assert (margin["verdict"], margin["waived"]) == ("fails", True)


@pytest.mark.parametrize(("waiver", "codes"), [
    ('rule = "M99"\ncontest = "committee"\nby = "甲"\ndocument = "一"', {"T415"}),
    ('rule = "Q1"\ncontest = "committee"\nby = "甲"\ndocument = "一"', {"T408"}),
    ('rule = "M1"\ncontest = "committee"', {"T104"}),
    ('rule = "M1"\ncontest = "nobody"\nby = "甲"\ndocument = "一"', {"T409"}),
    ('rule = "M99"\ncontest = "nobody"', {"T104", "T415", "T409"}),
    ('rule = "Q1"', {"T104", "T408"}),
])  # fmt: skip
def test_waivers_that_are_none(waiver: str, codes: set[str], tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", extra=f"\n[[waiver]]\n{waiver}\n")
    assert tally("check", "--election", folder, "--json").codes == codes


def test_dates_before_the_rules(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town")
    edit_settings(folder, ("date = 2026-11-20", "date = 2016-11-20"))
    assert tally("check", "--election", folder, "--json").codes == {"T118"}
    edit_settings(folder, ('"jiceng-2020"', '"jiceng-1990"'))
    assert tally("verify-margin", "--election", folder).status == 0
    edit_settings(folder, ("date = 2016-11-20", "date = 2020-07-13"))
    assert "T119" in tally("verify-margin", "--election", folder).err
    edit_settings(folder, ("date = 2020-07-13", "date = 2020-07-12"))
    assert "T119" not in tally("verify-margin", "--election", folder).err


def test_a_local_book_is_printed_as_such(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    edit_settings(folder, ('rules = "jiceng-2020"', 'rules = "local.toml"'))
    text = 'id="x"\ntitle="样板镇选举办法"\nextends="jiceng-2020"\n[quorum.DW]\nmore_than=[4,5]\n'
    (folder / "local.toml").write_text(text, encoding="utf-8")
    run = tally("count", folder / "ballots.xlsx", "--election", folder, "--json")
    assert run.status == 0
    assert run.json["election"]["rules_title"] == "样板镇选举办法（在《中国共产党基层组织选举工作条例》上从严）"
    assert [file["path"] for file in run.json["inputs"] if file["role"] == "rules"] == ["local.toml"]
    assert "T425" in run.err
    (folder / "local.toml").write_text(text + "[margin.DW]\nat_least=[1,9]\nfoo=1\n", encoding="utf-8")
    assert tally("verify-margin", "--election", folder, "--json").codes == {"T426"}


PEOPLE_OF_X07 = [
    *((f"党{at}", "", "", "", "") for at in range(150)),
    *((f"预{at}", "预备党员", "", "", "") for at in range(2)),
    ("察一", "", "留党察看", "", ""),
    ("置一", "", "留置", "", ""),
]


@pytest.mark.parametrize(
    ("rules", "held", "approved", "entitled", "broken"),
    [
        ("jiceng-2020", "2026-11-20", True, 150, set()),
        ("jiceng-2020", "2026-11-20", False, 156, {"E3", "Q1"}),
        ("jiceng-1990", "2016-11-20", True, 151, set()),
        ("jiceng-1990", "2016-11-20", False, 157, {"E3", "Q2"}),
    ],
)
def test_x07_exclusions_on_the_roster_need_approval(
    rules: str, held: str, approved: bool, entitled: int, broken: set[str], tmp_path: Path
) -> None:
    folder = a_folder(tmp_path / "town", present=121, entitled=entitled)
    edit_settings(folder, ('"jiceng-2020"', f'"{rules}"'), ("date = 2026-11-20", f"date = {held}"))
    leave = "区委组织部、党员大会" if approved else ""
    sick = [(f"病{at}", "", "", "长期卧病或生活不能自理", leave) for at in range(6)]
    people = [("姓名", "身份", "处分或措施", "应到扣除", "扣除批准"), *PEOPLE_OF_X07, *sick]
    assert len(people) == 161
    a_workbook(folder / "roster.xlsx", {"名册": people})
    assert failing(folder) == broken
    edit_settings(folder, (f"entitled = {entitled}", f"entitled = {entitled - 1}"))
    assert "T272" in tally("check", "--election", folder, "--before", "--json").codes


@pytest.mark.parametrize(("status", "measure"), [("预备党员", ""), ("", "留党察看"), ("", ""), ("", "无")])
def test_e1_a_candidate_without_the_right_to_stand(status: str, measure: str, tmp_path: Path) -> None:
    barred = bool(status or measure.strip("无"))
    others = [(f"党员{at}", "", "") for at in range(9 + barred)]
    rows = [("姓名", "身份", "处分或措施"), (NAMES[0], status, measure), *others]
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": rows})
    for run in (tally("check", cwd=tmp_path), tally("count", "ballots.xlsx", cwd=tmp_path)):
        assert (f"候选人{NAMES[0]}按名册没有被选举权" in run.out + run.err) == barred
        assert "T271" not in run.err


def failing(folder: Path) -> set[str]:
    run = tally("check", "--election", folder, "--before", "--json")
    return {one["rule"] for one in run.json if one["verdict"] == "fails" and one["rule"][0] in "EQ"}


def test_x68_a_kind_of_another_rule_book_and_mixed_electorates(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", contest='kind = "RD"')
    assert "T402" in tally("verify-margin", "--election", folder, "--json").codes
    other = (
        '\n[[contest]]\nid = "head"\noffice = "书记"\nkind = "ZW"\nseats = 1\ncandidates = "candidates.xlsx#党委委员"\n'
    )
    folder = a_folder(tmp_path / "mixed", extra=other)
    run = tally("check", "--election", folder, "--json")
    assert "T416" in run.codes


def test_the_team_sheet(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town")
    rows = [
        ("姓名", "拟任职务", "性别", "出生年月", "任现职年限", "任班子年限", "乡镇工作年限", "专职"),
        ("甲一", "党工委书记、人大工委主任", "男", "1985-05", "10", "2016-01", "12年", "是"),
        ("乙二", "办事处主任", "女", "1995.03", "3", "3", "1.5", ""),
    ]
    a_workbook(folder / "roster.xlsx", {"班子": rows})
    run = tally("check", "--election", folder, "--before", "--json")
    assert run.status == 1
    tenure = [one for one in run.json if one["rule"] == "s16" and one["verdict"] == "fails"]
    assert [one["severity"] for one in tenure] == ["error"]
    assert "甲一" in tenure[0]["sentence"]
    bad = [*rows[:1], ("丙三", "副主任", "男", "1985-13", "很久", "3", "3", "可能")]
    a_workbook(folder / "roster.xlsx", {"班子": bad})
    assert tally("check", "--election", folder, "--json").codes == {"T273", "T274", "T275"}


def test_x72_report_order_against_list_order(tmp_path: Path) -> None:
    approvals = {"李建国": 140, "王大国": 120, "田富": 130, "陈小明": 0}
    ballots = [["○" if at < votes else "×" for votes in approvals.values()] for at in range(150)]
    folder = a_folder(tmp_path / "town", names=tuple(approvals), present=150)
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *approvals))})
    contest = tally("count", folder / "ballots.xlsx", "--election", folder, "--json").json["contests"][0]
    reported = [contest["candidates"][at]["name"] for at in contest["report_order"]]
    assert reported == ["李建国", "田富", "王大国", "陈小明"]
    assert contest["outcome"]["elected"] == ["王大国", "田富", "李建国"]


ALL_AT_ONCE = """
[[waiver]]
rule = "M99"
contest = "committee"
by = "上级党委"
document = "一号"

[[waiver]]
rule = "M1"
contest = "committee"

[unit_facts.dates]
talks = 2026-02-30
meeting = 2026-13-01
"""


def test_all_faults_of_a_folder_are_named_at_once_with_their_path(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", extra=ALL_AT_ONCE)
    edit_settings(
        folder, ('"jiceng-2020"', '"local.toml"'), ('legend = "L1"', 'legend = "L1"\nmajority_base = "voted"')
    )
    text = (
        'id="x"\ntitle=5\nextends="jiceng-2020"\nissued=2026-02-30\n[margin.DW]\natleast=[1,4]\n'
        '[quorum.DW]\nat_least="4/5"\n[majority.DW]\nmore_than=[1,3]\n'
    )
    (folder / "local.toml").write_text(text, encoding="utf-8")
    for command in (("check",), ("verify-margin",), ("count", folder / "ballots.xlsx")):
        run = tally(*command, "--election", folder, "--json")
        assert run.status == 1
        named = [(problem["code"], problem["place"]) for problem in run.json["problems"]]
        line = {value: number for number, value in enumerate(
            (folder / "election.toml").read_text(encoding="utf-8").splitlines(), start=1)}  # fmt: skip
        assert sorted(named) == sorted([
            ("T426", "local.toml › margin.DW.atleast"),
            ("T428", "local.toml › quorum.DW.at_least"),
            ("T415", "election.toml › waiver[1].rule"),
            ("T104", "election.toml › waiver[2].by"),
            ("T104", "election.toml › waiver[2].document"),
            ("T410", "election.toml › method.majority_base"),
            ("T120", f"election.toml › unit_facts.dates.talks › 第{line['talks = 2026-02-30']}行"),
            ("T120", f"election.toml › unit_facts.dates.meeting › 第{line['meeting = 2026-13-01']}行"),
            ("T120", "local.toml › issued › 第4行"),
            ("T428", "local.toml › title"),
            ("T429", "local.toml › majority.DW.more_than"),
        ])  # fmt: skip
    assert not (folder / "out").exists()


def test_a_date_that_is_none_says_nothing_else_of_the_day(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", extra="[unit_facts.dates]\nlast_election = 2021-11-18\n")
    edit_settings(folder, ("2026-11-20", "2026-11-31"))
    problems = tally("check", "--election", folder, "--json").json["problems"]
    assert [(problem["code"], problem["place"]) for problem in problems] == [("T120", "election.toml › date › 第5行")]


def test_without_a_rule_book_the_rest_is_still_read(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", extra=ALL_AT_ONCE.replace("2026-02-30", '"x"').replace("2026-13-01", "1"))
    edit_settings(folder, ('"jiceng-2020"', '"jiceng-2099"'))
    assert tally("check", "--election", folder, "--json").codes == {"T401", "T415", "T104", "T105"}


def test_exactly_four_fifths_are_asked_about_under_the_rules_of_1990(tmp_path: Path) -> None:
    """12 of 15: people say whether that was accepted (Q2); the papers never say that more than four fifths came."""
    for said, status, codes in (("", 3, {"T446"}), ("true", 0, set()), ("false", 1, {"T404"})):
        folder = a_whole_folder(tmp_path / f"town{said}", ["○○○×"] * 12, entitled=15, present=12)
        setting = f"[method]\nquorum_exact = {said}" if said else "[method]"
        edit_settings(folder, ('"jiceng-2020"', '"jiceng-1990"'), ("date = 2026", "date = 2016"), ("[method]", setting))
        run = tally("count", folder / "ballots.xlsx")
        assert (run.status, {code for code in ("T446", "T404") if code in run.err}) == (status, codes)
        if status != 1:
            slip = tally("report", "--election", folder, "--only", "D11", "--format", "txt").out
            assert "达到应到人数的五分之四" in slip


def test_a_stricter_quorum_for_one_kind_is_that_kinds_alone(tmp_path: Path) -> None:
    """Of ten, eight have come: enough for the Party committee; the town asks for nine to elect the other."""
    second = (
        '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#党委委员"\n'
        "writein_boxes = 0\n"
    )
    for present, status in ((8, 3), (9, 0)):
        folder = a_folder(tmp_path / f"town{present}", present=present, entitled=10, extra=second)
        (folder / "town.toml").write_text(
            'id = "town"\ntitle = "本镇办法"\nextends = "jiceng-2020"\n[quorum.JW]\nat_least = [9, 10]\n',
            encoding="utf-8",
        )
        edit_settings(folder, ('"jiceng-2020"', '"town.toml"'))
        rows = ballot_rows(["○○○×"] * present)
        a_workbook(folder / "ballots.xlsx", {"党委委员": rows, "纪委委员": [(*row[:5], *row[-2:]) for row in rows]})
        run = tally("count", folder / "ballots.xlsx")
        assert run.status == status, run.err
        assert ("纪委委员：实到8名" in run.err, "党委委员：实到" in run.err) == (status == 3, False)
    tally("report", "--election", folder, "--only", "D11", "--format", "txt")
    slips = [
        (folder / "out" / f"D11-{office}选举结果报告单.txt").read_text("utf-8") for office in ("党委委员", "纪委委员")
    ]
    assert ["4×10" in slip for slip in slips] == [True, False]
    assert ["9×10" in slip for slip in slips] == [False, True]
    method = tally("report", "--election", folder, "--only", "D4", "--format", "txt").out
    assert "选举党委委员，到会的有选举权的人不少于应到人数的五分之四" in method
