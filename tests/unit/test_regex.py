"""A regular expression that waits for its first use cannot hide a mistake until then."""

from __future__ import annotations

import importlib
import pkgutil

import tally
from tally.domain.regex import regex


def test_every_waiting_expression_compiles() -> None:
    names = (module.name for module in pkgutil.walk_packages(tally.__path__, "tally."))
    modules = (importlib.import_module(name) for name in names if not name.endswith("__main__"))
    waiting = [value for module in modules for value in vars(module).values() if type(value) is type(regex(""))]
    assert len([expression.groups for expression in waiting]) > 100
