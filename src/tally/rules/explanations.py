"""What every rule id that the program cites means, in plain words (`explained/*.toml`); the books have the articles."""

from __future__ import annotations

import tomllib
from collections.abc import Mapping
from functools import cache
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.installed import PACKAGE
from tally.rules.book import Source

NAMES = ("election", "ballot", "before", "programme")


@frozen
class Explained:
    """One rule in Chinese and in English; `source` is where it comes from, None where it follows from other rules.

    Rules of the regulations have no source here: each rule book says where it has them.
    """

    zh: str
    en: str
    source: Source | None

    def text(self, language: str) -> str:
        """Return the rule in the language `zh` or `en`."""
        return self.en if language == "en" else self.zh


@frozen
class Group:
    """The rules of one subject by their ids, and its title; they stand on one page of the docs."""

    name: str
    title: Explained
    rules: Mapping[str, Explained]


@cache
def groups() -> tuple[Group, ...]:
    """Return every rule by subject, in the order of the files."""
    return tuple(map(_group, NAMES))


def _group(name: str) -> Group:
    file = PACKAGE / "rules" / "explained" / f"{name}.toml"
    read = tomllib.loads(file.read_text(encoding="utf-8"))
    rules = {rule: _explained({"source": read.get("source"), **texts}) for rule, texts in read["rule"].items()}
    return Group(name, _explained(read["title"]), rules)


def _explained(texts: Mapping[str, Any]) -> Explained:
    source = texts.get("source")
    return Explained(texts["zh"], texts["en"], Source(**source) if source else None)


@cache
def explained() -> Mapping[str, Explained]:
    """Return every rule by its id.

    >>> explained()["W7"].zh
    '相等的人都当选了，或者都没有当选，就不用再投票。'
    """
    return {rule: text for group in groups() for rule, text in group.rules.items()}
