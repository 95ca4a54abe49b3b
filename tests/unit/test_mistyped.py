"""Settings as people type them: what means one thing only is read and said, the rest is asked with its line."""

from __future__ import annotations

import json
import tomllib
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tally.settings.keys import UNREAD
from tally.settings.mistyped import mended

READ: dict[str, tuple[str, Any]] = {
    "quotation marks of a Chinese keyboard": ("x = “样板镇”", "样板镇"),
    "the same one twice": ("x = ”样板镇”", "样板镇"),
    "one of each kind": ('x = "样板镇”', "样板镇"),
    "full-width ones": ("x ＝ ＂样板镇＂", "样板镇"),
    "single ones": ("x = ‘样板镇’", "样板镇"),
    "quotation marks that belong to the text": ("x = “样板镇“十五”规划”", "样板镇“十五”规划"),
    "a missing quotation mark": ('x = "样板镇', "样板镇"),
    "none at all": ("x = 中国共产党××镇，第五次代表大会", "中国共产党××镇，第五次代表大会"),
    "a word without them": ("x = jiceng-2020  # 规则", "jiceng-2020"),
    "a colon": ("x：“甲”", "甲"),
    "full-width letters and digits": ("ｘ = １５２", 152),
    "people counted": ("x = 9名", 9),
    "thousands": ("x = 1,500人", 1500),
    "leading noughts": ("x = 007", 7),
    "counted in words": ("x = 十二名", 12),
    "a numeral alone may be a name": ("x = 五", "五"),
    "seven or eight is no number": ("x = 七八名", "七八名"),
    "seven": ("x = 七名", 7),
    "thirty-one": ("x = 三十一人", 31),
    "a comma after a number": ("x = 9，", 9),
    "a full stop after a text": ("x = “甲”。", "甲"),
    "yes": ("x = 是", True),
    "False": ("x = False", False),
    "a date in words": ("x = 2026年12月9日", "2026-12-09"),
    "a date with strokes": ("x = 2026/1/9", "2026-01-09"),
    "a date with dots and dashes": ("x = 2026.1.9", "2026-01-09"),
    "a date with the dashes of a word processor": ("x = 2026–01–09", "2026-01-09"),
    "a time in words": ("x = 2026年12月9日下午3点20分", "2026-12-09 15:20:00"),
    "names with 、 between": ('x = ["甲"、“乙”，"丙"]', ["甲", "乙", "丙"]),
    "square brackets of a Chinese keyboard": ("x = 【“甲”】", ["甲"]),
    "a list without brackets": ('x = "甲", "乙"', ["甲", "乙"]),
    "a list over several lines": ('x = [\n  "甲"，  # 一\n  "乙"\n]', ["甲", "乙"]),
    "a path of Windows": (r'x = "D:\选举\新 名单.xlsx#党委"', r"D:\选举\新 名单.xlsx#党委"),
    "a key in Chinese": ("x = {书记 = 1，副书记 = 2}", {"书记": 1, "副书记": 2}),
    "an equals sign too many": ("x == 9", 9),
    "a full stop after a number": ("x = 9.", 9),
    "a table over several lines": ('x = {\n  "1" = "○",\n  "0" = "×",\n}', {"1": "○", "0": "×"}),
    "signs nobody sees": ("x\u00a0=\u3000\u200b“甲”\ufeff", "甲"),
}


@pytest.mark.parametrize("mistake", READ)
def test_what_means_one_thing_only_is_read_and_said(mistake: str) -> None:
    text, value = READ[mistake]
    toml, slips = mended(f"before = 1\n{text}\nafter = 2")
    tables = tomllib.loads(toml)
    found = tables["x"]
    assert (str(found) if isinstance(value, str) else found) == value
    assert (tables["before"], tables["after"]) == (1, 2)
    assert [(slip.line, slip.fault.template, slip.path) for slip in slips] == [(2, "", "x")]


ASKED = {
    "an equals sign that is missing": ("x 9", "没有等号"),
    "a quotation mark missing in a list": ('x = ["甲, "乙"]', "引号没有成对"),
    "a bracket missing in a list": ('x = ["甲", "乙"', "少了右边的括号"),
    "a bracket missing at a section": ("[x", "方括号没有成对"),
    "two settings on a line": ("x = 9 y = 8", "一行里写了两项"),
    "a day that does not exist": ("x = 2026-02-30", "不是一个完整的"),
    "a day without its year": ("x = 12月9日", "不是一个完整的"),
    "the same key twice": ("after = 3", "这一项前面已经有了，这里又写"),
}


@pytest.mark.parametrize("mistake", ASKED)
def test_what_may_mean_several_things_is_asked_and_the_rest_read(mistake: str) -> None:
    text, fault = ASKED[mistake]
    toml, slips = mended(f"after = 2\n{text}\n[[contest]]\nseats = 7")
    (slip,) = slips
    assert (slip.line, slip.written) == (2, text)
    assert fault in str(slip.fault)
    tables = tomllib.loads(toml)
    assert (tables["after"], tables["contest"]) == (2, [{"seats": 7}])
    assert tables.get("x", UNREAD) in (UNREAD, {})


def test_remarks_and_empty_lines_are_nothing_whatever_keyboard_typed_them() -> None:
    toml, slips = mended("＃ 说明\n\u3000\n\u200b\nx = “甲”  ＃ 说明\n# 说明")
    assert (tomllib.loads(toml), [slip.line for slip in slips]) == ({"x": "甲"}, [4])


def test_a_section_that_stands_twice_is_left_out_whole() -> None:
    toml, slips = mended(
        "[officers]\ncounters = []\n[method]\nx = 1\n[officers]\ncounters = [1]\nchair = 2\n[input]\ny = 3"
    )
    assert tomllib.loads(toml) == {"officers": {"counters": []}, "method": {"x": 1}, "input": {"y": 3}}
    assert [(slip.line, str(slip.fault)) for slip in slips] == [(5, "这一项前面已经有了，这里又写")]


@pytest.mark.long
@given(
    st.dictionaries(st.from_regex(r"[a-z_]{1,9}", fullmatch=True), st.integers(0, 9) | st.text(max_size=9), max_size=5)
)
def test_what_is_toml_already_is_never_touched(values: dict[str, Any]) -> None:
    lines = [f"{key} = {json.dumps(value, ensure_ascii=False)}".replace("\x7f", "") for key, value in values.items()]
    toml, slips = mended("\n".join([*lines, "last = “甲”"]))
    assert toml.split("\n")[: len(lines)] == lines
    assert len(slips) == 1


@given(st.text(alphabet="a1 =“”\"'[]{}，、,#＃\n年月日名-.\\=【】", max_size=60))
def test_whatever_is_typed_becomes_toml_or_is_asked(text: str) -> None:
    toml, _ = mended(text)
    tomllib.loads(toml)
