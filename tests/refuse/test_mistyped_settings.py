"""Settings typed in Notepad with a Chinese keyboard count as they were meant, and the program says how it read them."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder
from running import tally

TYPED = (
    ("unit = ", "unit："),
    ('"中国共产党示例县样板镇第五次代表大会"', "“中国共产党示例县样板镇第五次代表大会”"),
    ("date = 2026-11-20", "date = 2026年11月20日"),
    ('rules = "jiceng-2020"', "Rules = jiceng–2020"),
    ("[attendance]", "【attendance】"),
    ("entitled = 10", "entitled ＝ １０名，"),
    ('legend = "L1"', "legend = ‘l1’"),
    ("writein_unmarked", "writein——unmarked"),
    ('candidates = "candidates.xlsx#党委委员"', 'candidates = "candidates.xlsx＃党委委员"'),
)


def typed(folder: Path, *changes: tuple[str, str]) -> Path:
    file = folder / "election.toml"
    text = file.read_text(encoding="utf-8")
    for old, new in changes:
        assert old in text
        text = text.replace(old, new, 1)
    file.write_text(text, encoding="utf-8")
    return folder


def test_an_election_typed_with_a_chinese_keyboard_counts_as_meant(tmp_path: Path) -> None:
    right = tally("count", a_whole_folder(tmp_path / "right") / "ballots.xlsx", "--json")
    folder = typed(a_whole_folder(tmp_path / "typed"), *TYPED)
    before = (folder / "election.toml").read_bytes()
    run = tally("count", folder / "ballots.xlsx", "--json")
    assert run.status == right.status == 0, run.err
    for part in ("election", "attendance", "method"):
        assert run.json[part] == right.json[part]
    assert [one["candidates"] for one in run.json["contests"]] == [one["candidates"] for one in right.json["contests"]]
    said = [problem["place"].removeprefix("election.toml › ") for problem in run.json["problems"]]
    lines = {place.rpartition(" › ")[2] for place in said if "行" in place}
    assert lines == {f"第{line}行" for line in (3, 4, 5, 6, 8, 9, 13, 14)}
    assert {"Rules", "rules", "method.legend", "contest[1] (committee).candidates"} <= set(said)
    assert "T129" in run.err
    assert (folder / "election.toml").read_bytes() == before


def test_all_mistakes_are_asked_at_once_with_their_lines(tmp_path: Path) -> None:
    folder = typed(
        a_folder(tmp_path / "town"),
        ("entitled = 10", "entitled 10"),
        ("[method]", "[method"),
        ("seats = 3", 'seats = "3"'),
        ("date = 2026-11-20", "date = 2026年2月30日"),
        ('"jiceng-2020"', '"jiceng-2099"'),
    )
    run = tally("verify-margin", "--election", folder, "--json")
    found = {(one["code"], one["place"].rpartition("› ")[2]): one for one in run.json["problems"]}
    assert set(found) == {
        ("T102", "第9行"), ("T102", "第12行"), ("T105", "contest[1] (committee).seats"), ("T120", "第5行"),
        ("T401", "rules"),
    }  # fmt: skip
    assert "entitled = 10" in found["T102", "第9行"]["remedy"]
    assert "seats = 3" in found["T105", "contest[1] (committee).seats"]["remedy"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("seats = 3", "seats = “3”"),
        ("seats = 3", "seats ＝ “３名”"),
        ("present = 10", "present：‘10人’"),
        ("date = 2026-11-20", "date = “2026年11月20日”"),
        ("date = 2026-11-20", "date = 「2026/11/20」"),
    ],
)
def test_a_number_or_a_day_in_chinese_quotation_marks(old: str, new: str, tmp_path: Path) -> None:
    run = tally("count", typed(a_whole_folder(tmp_path), (old, new)) / "ballots.xlsx", "--json")
    assert run.status == 0, run.err
    read = run.json["contests"][0]["seats"], run.json["attendance"]["present"], run.json["election"]["date"]
    assert (read, run.err.count("T129")) == ((3, 10, "2026-11-20"), 1)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("seats = 3", 'seats = "3名"'),
        ("seats = 3", 'seats = "三名"'),
        ("seats = 3", "seats = '３'"),
        ("present = 10", 'present = "10 人"'),
    ],
)
def test_a_number_with_its_measure_word_in_plain_quotation_marks(old: str, new: str, tmp_path: Path) -> None:
    run = tally("count", typed(a_whole_folder(tmp_path), (old, new)) / "ballots.xlsx", "--json")
    assert run.status == 0, run.err
    assert (run.json["contests"][0]["seats"], run.json["attendance"]["present"], run.err.count("T129")) == (3, 10, 1)


@pytest.mark.parametrize(
    "value", ["3或4名", "约3名", "3名（含书记）", "3名、4名", "3名#另有1名", "3＃4", "是", "3月4日"]
)
def test_more_than_a_number_in_plain_quotation_marks_is_refused(value: str, tmp_path: Path) -> None:
    folder = typed(a_whole_folder(tmp_path), ("seats = 3", f'seats = "{value}"'))
    assert tally("count", folder / "ballots.xlsx", "--json").codes == {"T105"}


@pytest.mark.parametrize("new", ["seats = “3或4”", "seats = “3-4”", "seats = “”", "seats = “2026年11月20日”"])
def test_what_is_no_certain_number_in_chinese_quotation_marks(new: str, tmp_path: Path) -> None:
    folder = typed(a_whole_folder(tmp_path), ("seats = 3", new))
    assert tally("count", folder / "ballots.xlsx", "--json").codes == {"T105"}


@pytest.mark.parametrize(
    ("line", "leaders"),
    [
        ("leaders = 书记、副书记", ["书记", "副书记"]),
        ('leaders = ["书记，副书记"]', ["书记", "副书记"]),
        ('leaders = ["书记", "副书记、镇长"]', ["书记", "副书记、镇长"]),  # no plenary elects a 镇长
    ],
)
def test_several_leading_posts_in_one_text(line: str, leaders: list[str], tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, contest=line)
    assert tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["leaders"] == leaders


ENCODED: dict[str, Callable[[str], bytes]] = {
    "ANSI": lambda text: text.encode("gb18030"),
    "Unicode": lambda text: text.encode("utf-16"),
    "UTF-8 with its mark": lambda text: text.encode("utf-8-sig"),
    "lines of Windows": lambda text: text.replace("\n", "\r\n").encode(),
}


@pytest.mark.parametrize("encoding", ENCODED)
def test_whatever_encoding_notepad_saves_in(encoding: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    file = folder / "election.toml"
    file.write_bytes(ENCODED[encoding](file.read_text(encoding="utf-8")))
    run = tally("count", folder / "ballots.xlsx", "--json")
    assert run.json["election"]["title"] == "中国共产党示例县样板镇第五次代表大会", run.err
    assert ("T129" in run.err) is (encoding in ("ANSI", "Unicode"))


@pytest.mark.parametrize("begins", [b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"{\\rtf1 schema = 1}"])
def test_a_file_of_a_word_processor_is_named_as_such(begins: bytes, tmp_path: Path) -> None:
    folder = a_folder(tmp_path)
    (folder / "election.toml").write_bytes(begins + b"\x00" * 40)
    (problem,) = tally("verify-margin", "--election", folder, "--json").json["problems"]
    assert (problem["code"], "记事本" in problem["remedy"]) == ("T102", True)


def test_several_people_in_one_text(tmp_path: Path) -> None:
    officers = '[officers]\nscrutineers = "春一、夏二（镇政府，女）"\ncounters = ["秋三，冬四", "季五"]\n'
    folder = a_whole_folder(tmp_path, extra=officers)
    found = tally("count", folder / "ballots.xlsx", "--json").json["officers"]
    assert found["scrutineers"] == ["春一", "夏二（镇政府，女）"]
    assert found["counters"] == ["秋三", "冬四", "季五"]


@pytest.mark.parametrize("name", ["rulings.toml.txt", "rulings (1).toml", "rulings。toml"])
def test_rulings_under_another_name_are_never_left_out(name: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    (folder / name).write_text("schema = 1\n", encoding="utf-8")
    run = tally("count", folder / "ballots.xlsx", "--json")
    assert (run.status, run.codes) == (1, {"T127"})
    (folder / name).rename(folder / "rulings.toml.bak")
    assert tally("count", folder / "ballots.xlsx").status == 0


def test_a_plain_full_stop_is_not_called_a_chinese_sign(tmp_path: Path) -> None:
    file = a_folder(tmp_path) / "election.toml"
    file.write_text(file.read_text(encoding="utf-8").replace("2026-11-20", "2026.11.20"), encoding="utf-8")
    assert "2026.11.20 按" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("2026-11-20", "2026年11月20号", "按 date = 2026-11-20 读"),
        ("2026-11-20", "20261120", "按 2026-11-20 读"),
        ("seats = 3", "seats = ３", "里的 ３ 不是半角的"),
        ("seats = 3", "seats\u3000= 3", "全角空格"),
    ],
)
def test_days_as_they_are_said_and_wide_characters(old: str, new: str, said: str, tmp_path: Path) -> None:
    run = tally("verify-margin", cwd=typed(a_folder(tmp_path), (old, new)))
    assert (run.status, said in run.err) == (0, True), run.err


def test_eight_digits_that_are_no_day(tmp_path: Path) -> None:
    assert tally("verify-margin", "--json", cwd=typed(a_folder(tmp_path), ("2026-11-20", "20261131"))).codes == {"T105"}
