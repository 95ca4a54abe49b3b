"""How a page of the desk is made: a template, the words of one language, and the problems as the commands say them."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Callable, Iterable, Mapping
from time import monotonic
from typing import TYPE_CHECKING, Any

from starlette.responses import HTMLResponse, JSONResponse

from tally.desk.access import Keys
from tally.desk.settings_form import NUMBER
from tally.documents.templates import environment
from tally.domain.as_told import as_told
from tally.domain.failure import failure_problem
from tally.domain.message import Message, Translate
from tally.domain.problem import FEW, Problem, Problems, Severity, leading

if TYPE_CHECKING:
    from markupsafe import Markup
    from starlette.requests import Request
    from starlette.responses import Response

BEAT = 1.0  # seconds between two looks at the files, and five at whether the desk is closing


MENDED_ON = (("attendance", "present"), ("collected", "ballots"), ("issued", "ballots"), ("printed", "ballots"),
             ("reduce_seats", "reduce"), ("candidates.xlsx", "people"), ("election.toml", "settings"))  # fmt: skip


def mended_on(place: str) -> str:
    """Return the page on which people put right what is wrong at a place in a file, "" where there is none.

    >>> mended_on("election.toml › attendance.present"), mended_on("candidates.xlsx › 党委委员"), mended_on("甲.xlsx")
    ('present', 'people', '')
    """
    return next((page for word, page in MENDED_ON if word in place), "")


class Pages:
    """Renders pages, and tells the boards that stand open when something has changed."""

    def __init__(self, translate: Translate, lang: str, keys: Keys, files: Callable[[], object]) -> None:
        self.translate, self.lang, self.keys = translate, lang, keys
        self._files, self._seen, self._looked = files, files(), monotonic()
        self.closing = False
        self.at_end: list[Callable[[], object]] = []
        self._version = 0
        self._sandbox = environment(translate)
        self._sandbox.globals |= {
            "lang": lang,
            "said": self.text,
            "here": "",
            "number_pattern": NUMBER,
            "mended_on": mended_on,
            "open": keys.address,
            "in_hall": keys.in_hall,
        }

    def text(self, message: Message) -> str:
        """Return a message in the language of the pages."""
        return message.render(self.translate)

    def words(self, messages: Mapping[str, Message]) -> dict[str, str]:
        """Return sentences for a page's script, which puts the values in."""
        return {name: self.translate(message.template) for name, message in messages.items()}

    def data(self, values: object) -> Markup:
        """Return values for a page's script; nothing in them ends the script."""
        from markupsafe import Markup

        return Markup(json.dumps(values, ensure_ascii=False).replace("<", "\\u003c"))

    def show(self, template: str, status: int = 200, **values: Any) -> HTMLResponse:
        """Return a page; what it shows is never kept by the browser."""
        page = self._sandbox.get_template(f"desk/{template}").render(**values)
        return HTMLResponse(page, status, {"cache-control": "no-store"})

    def problems(self, problems: Iterable[Problem]) -> list[dict[str, Any]]:
        """Return problems as the commands say them. A cause with many places is said once, with the `others`."""
        said: list[dict[str, Any]] = []
        for cause in as_told(leading(problems)):
            first, *others = (dict[str, Any](problem.as_json(self.translate)) for problem in cause.problems)
            if cause.traces:
                first["traces"] = [line.render(self.translate) for line in cause.traces]
                first["remedy"] = cause.remedy.render(self.translate)
            said += [{**first, "others": others, "cells": cause.cells}] if cause.cells > FEW else [first, *others]
        return said

    async def refused(self, request: Request, failure: Exception) -> Response:
        """Say problems, and failures of the computer or the program, in the words of the commands: on a page, or as
        JSON to a page that sent something."""
        problems = failure.problems if isinstance(failure, Problems) else [failure_problem(failure)]
        found = self.problems(one for one in problems if one.severity is not Severity.INFO)  # these need no mending
        if "application/json" in request.headers.get("content-type", ""):
            return JSONResponse({"problems": found}, 409)
        return self.show("refused.html", 409, problems=found, path=request.url.path)

    def changed(self) -> None:
        """Something was typed, ruled, counted or announced."""
        self._version += 1

    def _look(self) -> None:
        """See once a second, for all boards, whether another program has changed the files."""
        if monotonic() - self._looked >= BEAT:
            self._looked, before, self._seen = monotonic(), self._seen, self._files()
            self._version += before != self._seen

    async def changes(self) -> AsyncIterator[int]:
        """Yield now, and whenever something has changed, until the desk closes."""
        shown = -1
        while not self.closing:
            self._look()
            if shown != self._version:
                shown = self._version
                yield shown
            await asyncio.sleep(BEAT / 5)
