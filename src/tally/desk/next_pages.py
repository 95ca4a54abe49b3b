"""The votes that follow (接下来的投票): prepared as `tally next` does, and opened at a desk of their own."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from tally.desk.access import HOME
from tally.desk.announcement import last_record
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.outdated import count_again
from tally.desk.prepared_votes import FOLDER, follow_the_correction, obsolete, prepared
from tally.desk.settings_form import document_of
from tally.desk.starter import PROGRAM, write_starter
from tally.documents.folders.next_folder import purpose
from tally.documents.sources import OUT
from tally.domain.kinds import Stage
from tally.domain.message import Message, say
from tally.domain.outcome import Status
from tally.domain.problem import Problem, Problems, error, refuse
from tally.folder.election import FILE, read_election
from tally.folder.previous import read_previous
from tally.records.afterwards.after_the_count import ballots_changed
from tally.records.following.next_election import next_elections
from tally.records.store import FILE as RECORD
from tally.rules.rulebook import rule_book

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages
    from tally.domain.election import Election


def _purpose(folder: Path) -> Message:
    """Return what a vote is for; its candidates may not be nominated yet."""
    settings = document_of(folder)
    posts = [(contest.get("office", ""), contest.get("seats", 0)) for contest in settings.get("contest", [])]
    return purpose(folder.name, Stage(settings.get("stage", Stage.FORMAL.value)), posts)


def _choices(home: Path) -> dict[str, tuple[Message, ...]]:
    """Return by folder what the law leaves to people before each vote, as `tally next` says it."""
    with suppress(Problems):  # not counted yet
        previous, _ = read_previous(home / OUT / RECORD, home, RECORD)
        return {one.folder: one.choices for one in next_elections(read_election(home / FILE), previous)}
    return {}


def _may_reduce(election: Election, record: Mapping[str, Any]) -> bool:
    """Whether seats are open that the rules allow to leave empty (W9), or were left so."""
    short = any(one["outcome"]["status"] == Status.FURTHER_VOTE for one in record.get("contests", ()))
    allowed = rule_book(election).reduce_by_electors is not None and not election.preliminary
    return (short and allowed) or any(contest.reduce_seats for contest in election.contests)


class NextPages:
    """A tie, an open seat, the first plenaries: each is an election folder with ballots and typists of its own."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages
        self._open: dict[str, tuple[subprocess.Popen[bytes], str]] = {}

    def routes(self) -> list[BaseRoute]:
        """Return where the page stands, and what it sends."""
        from starlette.routing import Route

        return [
            Route("/next", self.shown),
            Route("/next", with_answers(self.prepare), methods=["POST"]),
            Route("/next/open", with_answers(self.open), methods=["POST"]),
        ]

    def shown(self, request: Request, said: Sequence[Problem] = ()) -> Response:
        """List the votes that are prepared, or offer to prepare them; none is offered of a count that is outdated."""
        home, record = self.desk.folder, last_record(self.desk.folder)
        refuse(count_again(self.desk, record))
        choices, old = _choices(home), obsolete(home, record)
        votes = [(folder.name, _purpose(folder), choices.get(folder.name, ())) for folder in prepared(home)]
        void = tuple(_purpose(folder) for folder, stands in old.items() if not stands)
        problems = self.pages.problems(said or (ballots_changed(record, home) if record else ()))
        return self.pages.show("next.html", votes=votes, obsolete=old, void=void, problems=problems,
                               may_reduce=_may_reduce(self.desk.election(), record))  # fmt: skip

    def prepare(self, request: Request, answers: Answers) -> Response:
        """Write their folders; raises `Problems` while something of the count is not settled."""
        from tally.documents.folders.following_votes import prepare_votes  # loads the count's libraries

        home, record = self.desk.folder, last_record(self.desk.folder)
        refuse(count_again(self.desk, record))
        for folder in (folder for folder, stands in obsolete(home, record).items() if not stands):
            self._close(folder)
        follow_the_correction(home, record)
        standing = prepared(home)
        try:
            said = prepare_votes(home / FILE, home / OUT / RECORD, self.pages.translate).remarks
        except Problems as refused:
            if standing and all(one.code == "T650" for one in refused.problems):  # none is missing
                return go_to("/host/next")
            raise
        for folder in (folder for folder in prepared(home) if folder not in standing):
            write_starter(folder)
        return self.shown(request, said)

    def _close(self, folder: Path) -> None:
        """End a vote's desk: a page that is still open there must not type into the vote that takes its place."""
        if folder.name in self._open:
            running, _ = self._open.pop(folder.name)
            running.terminate()
            running.communicate()

    def open(self, request: Request, answers: Answers) -> Response:
        """Start a desk for one of them, once, and go there; it admits the same computers and ends with this one."""
        folder = next((one for one in prepared(self.desk.folder) if one.name == answers.get("folder")), None)
        if folder is None:
            raise Problems([error("T843", FOLDER, say("没有这一页"), say("回到“今天”"))])
        running, address = self._open.get(folder.name, (None, ""))
        if running is None or running.poll() is not None:
            line = [sys.executable, "-m", "tally", "desk", "--election", str(folder), "--json"]
            here = urlsplit(self.pages.keys.origins[0]).hostname or HOME
            line += ["--lang", self.pages.lang, *(() if here == HOME else ("--lan", here))]
            found = {**os.environ, "PYTHONPATH": str(PROGRAM)}
            running = subprocess.Popen(line, stdout=subprocess.PIPE, env=found)
            self.pages.at_end.append(running.terminate)
            assert running.stdout is not None
            address = json.loads(running.stdout.readline())["desk"]
            self._open[folder.name] = running, address
        # A browser that is sent on to another name of this machine withholds the cookie with the key.
        return go_to(address.replace(f"//{HOME}:", f"//{request.url.hostname}:", 1))
