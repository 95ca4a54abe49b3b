"""Where papers' templates are, and the sandbox they run in: they lay out what the context holds and compute nothing."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial
from html import unescape
from pathlib import Path
from typing import TYPE_CHECKING

from tally.documents.layout import close_up, headed, spread, title_lines
from tally.documents.words.attendance_words import reached
from tally.documents.words.date_words import day, moment, period
from tally.documents.words.sentences import BLANK
from tally.domain.message import Message, Translate
from tally.domain.numerals import ordinal
from tally.domain.percent import decimal, percent

if TYPE_CHECKING:
    from jinja2.sandbox import ImmutableSandboxedEnvironment

_NOT_XML = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")


def environment(translate: Translate, *, markup: bool = True) -> ImmutableSandboxedEnvironment:
    """Return the sandbox for papers: every value is escaped, an unknown name is an error.

    Templates say words through `_("…")` and `_("…", key=value)`, which follow the language. Filters put a record's
    values as papers write them: days (`day`, `moment`, `period`), rates (`percent`, `decimal`), names (`spread` in
    lists, `close_up` in sentences), the quorum (`reached`), numbers of clauses (`ordinal`), a title line by line
    (`title_lines`), and the program's own words in a record (`translated`).
    """
    from jinja2 import FileSystemLoader, StrictUndefined
    from jinja2.sandbox import ImmutableSandboxedEnvironment

    safe: set[tuple[type, str]] = set()

    class Sandbox(ImmutableSandboxedEnvironment):
        def is_safe_attribute(self, obj: object, attr: str, value: object) -> bool:
            """Ask once for each class and name, on which alone the answer depends: it was a sixth of a paper."""
            known = (type(obj), attr)
            if known not in safe and super().is_safe_attribute(obj, attr, value):
                safe.add(known)
            return known in safe

    sandbox = Sandbox(
        loader=FileSystemLoader(folder()),
        autoescape=markup,
        undefined=StrictUndefined,
        finalize=_printable if markup else None,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    sandbox.globals["_"] = partial(_words, translate)
    sandbox.globals["line"] = BLANK
    sandbox.filters |= {
        **{said.__name__: partial(_rendered, translate, said) for said in (day, moment, period, reached)},
        **{written.__name__: written for written in (percent, decimal, spread, close_up, headed, title_lines)},
        "ordinal": ordinal if translate("zh-CN").startswith("zh") else str,
        "translated": translate,
    }
    return sandbox


def folder() -> Path:
    """Return the templates' folder: inside the installed package, or beside the sources of a checkout."""
    installed = Path(__file__).parent.parent / "templates"
    return installed if installed.is_dir() else Path(__file__).parents[3] / "templates"


def _words(translate: Translate, template: str, **values: object) -> str:
    """Say a sentence; a list is listed, and what a template made (already escaped) is escaped once, with the whole."""
    return Message(template, {key: _value(value) for key, value in values.items()}).render(translate)


def _value(value: object) -> object:
    if isinstance(value, list):
        return tuple(value)
    return unescape(str(value)).strip() if hasattr(value, "__html__") else value


def _rendered(translate: Translate, said: Callable[..., Message], *values: object) -> str:
    return said(*values).render(translate)


def _printable(value: object) -> object:
    """Put the replacement character where XML allows none."""
    return _NOT_XML.sub("\ufffd", value) if type(value) is str else value
