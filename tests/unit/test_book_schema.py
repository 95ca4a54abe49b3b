"""What each type of value in a rule book takes and what it refuses (T426–T428)."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

import pytest

from tally.domain.kinds import Kind
from tally.domain.problem import Problem
from tally.rules.book import RuleBook
from tally.rules.rulebook import CODES, load_rule_book, rule_book_ids
from tally.settings.keys import keys_of
from tally.settings.reader import Reader

SOURCE = {"article": "第一条", "grade": "S"}
BASES = ("present", "entitled", "voted", "all")
VALUES: dict[str, tuple[list[Any], list[Any]]] = {
    "title": (["甲"], ["", " ", 5, ["甲"]]),
    "electors.statuses": ([[], ["甲", "乙"]], ["甲乙", ["甲", " "], ["甲", 5]]),
    "congress.members": ([0, 1], [-1, True, "1", 1.0]),
    "party": ([True, False], [1, 0, "true"]),
    "issued": ([date(2026, 11, 20)], [datetime(2026, 11, 20), "2026-11-20", 2026]),
    "kinds": ([["DW"], ["DW", "RD"], [*Kind]], [[], ["DW", "XX"], "DW", [5]]),
    "margin.DW.at_least": ([[1, 5], [5, 5]], [[6, 5], [0, 5], [1], [1, 2, 3], (1, 5), [1, True], [-1, 5]]),
    "delegates.usual": ([[0, 0], [1, 3]], [[3, 1], [1], [1, 2, 3], [-1, 3], "13"]),
    "tie.source": ([SOURCE, {**SOURCE, "grade": "U"}],
                   [{**SOURCE, "grade": "X"}, {**SOURCE, "article": " "}, {**SOURCE, "article": 5}, {"grade": "S"},
                    {**SOURCE, "more": 1}, "第一条（S）"]),
    "quorum.DW.of": ([*BASES, "collected"], ["most", "", None]),
    "majority.DW.stricter": ([[], list(BASES)], [["collected"], ["present", "most"], "present"]),
    "elected_order.names": (["strokes", "approved", "votes"], ["given"]),
    "write_in.from": (["members", "voters", "deputies"], ["all"]),
    "officers.counters_not_candidates.level": (["info", "warning", "error"], ["fatal"]),
    "gap.then": (["revote", "further_vote"], ["lot"]),
    "tie.wins": (["most"], ["lot"]),
}  # fmt: skip


def refusals(data: Any) -> list[Problem]:
    reader = Reader("x.toml", CODES)
    reader.read(RuleBook, data)
    return reader.problems


def changed(data: dict[str, Any], path: str, value: Any) -> dict[str, Any]:
    key, _, below = path.partition(".")
    return {**data, key: changed(data[key], below, value) if below else value}


@pytest.mark.parametrize("path", VALUES)
def test_what_a_key_takes_and_refuses(path: str) -> None:
    whole = dict(load_rule_book("jiceng-2020").raw)
    good, bad = VALUES[path]
    assert [value for value in good if refusals(changed(whole, path, value))] == []
    assert [value for value in bad if not refusals(changed(whole, path, value))] == []


@pytest.mark.parametrize("book_id", rule_book_ids())
def test_t427_whatever_a_book_must_have_is_missed_by_name(book_id: str) -> None:
    whole = load_rule_book(book_id).raw
    assert refusals(whole) == []
    wanted = [name for name, key in keys_of(RuleBook).items() if key.required]
    assert len(wanted) > 10
    for key in wanted:
        found = refusals({name: value for name, value in whole.items() if name != key})
        assert [(problem.code, problem.place) for problem in found] == [("T427", f"x.toml › {key}")]


@pytest.mark.parametrize(
    ("value", "shown"), [(1, "1"), ("True", "True"), ("字" * 40, "字" * 40), ("字" * 41, "字" * 39 + "…")]
)
def test_t428_shows_what_stands_there(value: object, shown: str) -> None:
    (problem,) = refusals({**load_rule_book("jiceng-2020").raw, "party": value})
    assert (problem.code, str(problem.found)) == ("T428", f"这里写的是 {shown}")


def test_t428_says_a_truth_value_as_toml_has_it() -> None:
    (problem,) = refusals({**load_rule_book("jiceng-2020").raw, "title": True})
    assert str(problem.found) == "这里写的是 true"
