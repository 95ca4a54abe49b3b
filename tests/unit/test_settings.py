"""A dataclass whose fields have notes is all that a settings file needs: checker, constructor and paths of problems."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Annotated, Any, Literal, get_args

import pytest

from tally.ballots.which_layout import LAYOUTS
from tally.domain.election import Layout
from tally.domain.kinds import Kind
from tally.domain.setting import Setting, Version
from tally.rules.share import Share
from tally.settings.keys import build
from tally.settings.reader import Reader, Table


@dataclass(frozen=True, slots=True)
class Rule:
    rule: Annotated[str, Setting("编号")]


@dataclass(frozen=True, slots=True)
class Part:
    id: Annotated[str, Setting("编号")]
    seats: Annotated[int, Setting("名额", least=1)]
    at_least: Annotated[Share | None, Setting("不少于", instead="extra")] = None
    extra: Annotated[int | None, Setting("多几名")] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Whole:
    EACH_SECTION = Rule

    schema: Version = 1
    day: Annotated[date, Setting("日期")]
    parts: Annotated[tuple[Part, ...], Setting("各部分", "part", least=1)]
    order: Annotated[Literal["votes", "by-strokes"], Setting("次序", "method.order")] = "votes"
    kinds: Annotated[Mapping[Kind, int], Setting("种类")] = field(default_factory=dict)
    people: Annotated[tuple[str, ...], Setting("姓名", people=True)] = ()
    reckoned: str = ""


DAY, ONE = date(2026, 11, 20), {"id": "a", "seats": 7, "extra": 2}
SOUND = {"day": DAY, "part": [ONE], "method": {"rule": "B2", "order": "by-strokes"}, "kinds": {"DW": 7}}


def read(data: Mapping[str, Any]) -> tuple[Table, list[tuple[str, str]]]:
    reader = Reader("x.toml")
    values = reader.read(Whole, data)
    return values, [(problem.code, problem.place.removeprefix("x.toml › ")) for problem in reader.problems]


def test_sound_tables_become_what_they_describe() -> None:
    values, problems = read(SOUND)
    assert (values.whole, problems) == (True, [])
    whole = build(Whole, values, reckoned="yes")
    assert whole == Whole(
        day=DAY, parts=(Part("a", 7, None, 2),), order="by-strokes", kinds={Kind.DW: 7}, reckoned="yes"
    )


WRONG: dict[str, tuple[dict[str, Any], list[tuple[str, str]]]] = {
    "an unknown key": ({"dya": 1}, [("T103", "dya")]),
    "one nothing declares as a setting": ({"reckoned": "no"}, [("T103", "reckoned")]),
    "a missing key": ({"day": None}, [("T104", "day")]),
    "no part": ({"part": []}, [("T104", "part")]),
    "a part that lacks something": ({"part": [ONE, {"id": "b", "extra": 1}]}, [("T104", "part[2] (b).seats")]),
    "neither of two": ({"part": [{"id": "a", "seats": 1}]}, [("T104", "part[1] (a)")]),
    "both of two": ({"part": [{**ONE, "at_least": [1, 5]}]}, [("T104", "part[1] (a)")]),
    "a share that is none": (
        {"part": [{"id": "a", "seats": 1, "at_least": [6, 5]}]},
        [("T105", "part[1] (a).at_least")],
    ),
    "a number too small": ({"part": [{**ONE, "seats": 0}]}, [("T107", "part[1] (a).seats")]),
    "a truth that is no number": ({"part": [{**ONE, "seats": True}]}, [("T105", "part[1] (a).seats")]),
    "a section without its rule": ({"method": {"order": "votes"}}, [("T104", "method.rule")]),
    "another choice": ({"method": {"rule": "B2", "order": "size"}}, [("T106", "method.order")]),
    "a kind that is none": ({"kinds": {"XX": 1}}, [("T103", "kinds.XX")]),
    "a day long ago": ({"day": date(1871, 1, 1)}, [("T107", "day")]),
    "another version": ({"schema": 2}, [("T106", "schema")]),
}


@pytest.mark.parametrize("mistake", WRONG)
def test_every_departure_is_told_with_its_path(mistake: str) -> None:
    change, problems = WRONG[mistake]
    data = {key: value for key, value in {**SOUND, **change}.items() if value is not None}
    assert read(data)[1] == problems


def test_all_departures_are_told_at_once_and_what_is_sound_is_kept() -> None:
    values, problems = read({"day": "x", "part": [{"id": "a"}], "method": {"rule": "B2", "order": 5}, "foo": 1})
    assert {code for code, _ in problems} == {"T103", "T104", "T105"}
    assert (values.whole, values["part"][0]["id"], values["method"]["rule"]) == (False, "a", "B2")
    assert (values.lacks("day"), values.lacks("kinds")) == (False, True)


@pytest.mark.parametrize(
    ("change", "key", "meant"),
    [
        ({"Kinds": {"DW": 1}, "kinds": None}, "kinds", {Kind.DW: 1}),
        ({"method": {"rule": "B2", "order": "By–Strokes"}}, "method", {"rule": "B2", "order": "by-strokes"}),
        ({"part": ONE}, "part", (ONE,)),
        ({"people": "甲一、乙二"}, "people", ("甲一", "乙二")),
        ({"people": ["甲一，乙二（镇政府，女）"]}, "people", ("甲一", "乙二（镇政府，女）")),
    ],
)
def test_what_means_one_thing_only_is_read_and_said(change: dict[str, Any], key: str, meant: Any) -> None:
    values, problems = read({key: value for key, value in {**SOUND, **change}.items() if value is not None})
    assert values[key] == meant
    assert [code for code, _ in problems] == ["T129"]


def test_an_election_may_name_every_layout_there_is() -> None:
    assert set(get_args(Layout)) == set(LAYOUTS) - {"profile"}  # which `[input] profile` names
