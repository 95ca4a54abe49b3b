"""Where rule books (选举规则) are found and how one is read; what it holds is told in `book`.

The books lie in `rulebooks/*.toml`. No number of a regulation stands in Python. A congress may bring a book of its own
that extends one of them and is stricter where the regulation leaves room (`rules = "path.toml"`).
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

from tally.domain.election import Election
from tally.domain.installed import PACKAGE
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse
from tally.rules.book import RuleBook, Source, Table
from tally.rules.opinion import opinion_problems
from tally.rules.stricter import changes, merge
from tally.settings.keys import build
from tally.settings.reader import Reader
from tally.settings.toml_file import read_toml

CODES = {"T102": "T430", "T103": "T426", "T104": "T427", "T105": "T428", "T106": "T428", "T107": "T428"}


@cache
def rule_book_ids() -> tuple[str, ...]:
    """Return the ids of all rule books shipped."""
    folder = PACKAGE / "rules" / "rulebooks"
    return tuple(sorted(item.name.removesuffix(".toml") for item in folder.iterdir() if item.name.endswith(".toml")))


@cache
def load_rule_book(book_id: str) -> RuleBook:
    """Return the rule book of that id; raises `Problems` (T401) when there is none."""
    data = _shipped(book_id)
    return _rule_book(data, Reader(book_id).read(RuleBook, data))


def rule_book(election: Election) -> RuleBook:
    """Return the rule book of an election: one of those shipped, or the election folder's own."""
    if election.rule_file:
        return read_rule_book(election.folder / election.rule_file)
    return load_rule_book(election.rules)


def read_rule_book(path: Path) -> RuleBook:
    """Read a local rule book, which must extend one of those shipped.

    Raises `Problems`: T120 a date that is none, T430 not readable, T431 extends nothing known, T426–T428 its form, T432
    numbers of a programme, T429 not stricter, in the sections whose form is sound.
    """
    _, own, problems = read_toml(path, CODES)
    extends = own.get("extends")
    problems += _head_problems(own, path.name)
    if extends not in rule_book_ids():
        raise Problems(problems)
    parent = _shipped(extends)
    inherited = {key: value for key, value in parent.items() if key not in ("id", "title", "until")}
    reader = Reader(path.name, CODES)
    merged = merge(inherited, own)
    values = reader.read(RuleBook, merged)
    problems += [*reader.problems, *opinion_problems(own.get("opinion", {}), path.name)]
    unsound = {problem.place.removeprefix(f"{path.name} › ").partition(".")[0] for problem in problems}
    sound = {key: value for key, value in own.items() if key not in (*_OF_ITS_OWN, *unsound)}
    found = list(changes(sound, parent, path.name))
    problems += [problem for _, problem in found if problem is not None]
    remarks = refuse(problems)
    tightened = tuple(where for where, _ in found)
    return _rule_book(merged, values, extends_title=parent["title"], tightened=tightened, remarks=remarks)


def extended(path: Path) -> RuleBook | None:
    """Return the book that a local one, itself refused, says it extends: what else is wrong is tested by it."""
    try:
        return load_rule_book(str(read_toml(path)[1].get("extends")))
    except Problems:
        return None


_OF_ITS_OWN = ("id", "title", "issued", "extends", "scope", "words", "articles", "opinion")


def _head_problems(own: Table, file: str) -> list[Problem]:
    """Refuse (T431) a book that extends none of those shipped, or has the id of one."""
    problems = []
    if own.get("extends") not in rule_book_ids():
        found = say("没有写明在哪一套规则上从严，或没有这套规则")
        remedy = say("写 extends = 编号；可用的有：{ids}", ids=rule_book_ids())
        problems.append(error("T431", f"{file} › extends", found, remedy))
    if own.get("id") in rule_book_ids():
        problems.append(error("T431", f"{file} › id", say("编号“{id}”已经用过", id=own["id"]), say("另起一个编号")))
    return problems


def _shipped(book_id: str) -> dict[str, Any]:
    if book_id not in rule_book_ids():
        found = say("没有编号为“{id}”的选举规则", id=book_id)
        raise Problems([error("T401", "rules", found, say("可用的有：{ids}", ids=rule_book_ids()))])
    text = (PACKAGE / "rules" / "rulebooks" / f"{book_id}.toml").read_text(encoding="utf-8")
    return tomllib.loads(text)


def _rule_book(data: Table, values: Mapping[str, Any], **others: Any) -> RuleBook:
    return build(RuleBook, values, sources=_sources(data), raw=data, **others)


def _sources(data: Table) -> dict[str, Source]:
    """Gather where each rule was read; a rule that stands in several tables was read where the first says."""
    found: dict[str, Source] = {}
    for rule, source in data.get("articles", {}).items():
        found[rule] = Source(**source)

    def gather(table: Table) -> None:
        if "source" in table:
            found.setdefault(table["rule"], Source(**table["source"]))
        for value in table.values():
            if isinstance(value, Mapping):
                gather(value)

    gather({key: value for key, value in data.items() if key != "articles"})
    return found
