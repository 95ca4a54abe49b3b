"""The scrutineers' page (裁定): one doubtful place after another, decided by one key, or left to the chief scrutineer.

What they decide stands in `rulings.toml`, where every command reads it.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from tally.desk.announcement import last_record, reported
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.ballots_file import is_passed_over
from tally.desk.desk import FIRST, SECOND
from tally.desk.doubts import Question, questions
from tally.desk.rulings_file import PLACE, add_ruling, rulings_in, take_back
from tally.desk.scanned import open_boxes, picture_of, scanned_ballots, scanned_contests
from tally.desk.typed import signs_of
from tally.desk.typed_piles import typed_in_doubt
from tally.desk.wire import known_names
from tally.documents.explaining.doubtful import WORDS as READINGS
from tally.documents.explaining.doubtful import ContestInDoubt
from tally.domain.legend import Legend
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error, errors_among
from tally.domain.ruling import ReadAs
from tally.records.atomic import write_atomically
from tally.records.store import ENTRIES, REPLACED, SCANS
from tally.records.waiting import waiting

if TYPE_CHECKING:
    from pathlib import Path

    from markupsafe import Markup
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages
    from tally.domain.election import Contest, Election

HANDED_ON = "chief.json"  # ballots that the scrutineers left to the chief scrutineer
AS_SEEN, SCRUTINEERS = say("照选票认定"), say("监票人")
_RULED = {**READINGS, ReadAs.VALID: say("有效"), ReadAs.VOID: say("无效")}
CELLS: Mapping[str, Message] = {
    "approve": say("赞成"),
    "oppose": say("不赞成"),
    "abstain": say("弃权"),
    "doubtful": say("存疑"),
    "settled": say("部分无效"),
}


class RulingPages:
    """Shows what waits and keeps what is decided."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages

    def routes(self) -> list[BaseRoute]:
        """Return where the page stands."""
        from starlette.routing import Route

        return [
            Route("/rulings", self.rulings),
            Route("/rulings", with_answers(self.decide), methods=["POST"]),
            Route("/rulings/{contest}/{ballot}/{column}.png", self.picture),
        ]

    def first(self, request: Request) -> Response:
        """Lead scrutineers who opened the address of their role to their page."""
        return go_to("/watch/rulings")

    def rulings(self, request: Request) -> Response:
        """Ask about one place; say how many wait, and what was decided."""
        election = self.desk.election()
        given = rulings_in(self.desk.folder)
        offices = {contest.id: contest.office for contest in election.contests}
        leads = request.url.path.startswith("/host")
        values: dict[str, Any] = {"given": given[::-1], "offices": offices, "words": _RULED, "leads": leads}
        try:
            asked = self._questions(election)
        except Problems as problems:
            told = self.pages.problems(errors_among(problems.problems))
            return self.pages.show("rulings.html", question=None, problems=told, **values)
        question = asked[0] if asked else None
        if question is not None:
            by = _by(election, question, given) or self.pages.text(SCRUTINEERS)
            officers = election.officers
            people = [name for name in (officers.chief_scrutineer, *officers.scrutineers) if name]
            values |= {"left": len(asked), "by": by, "people": people, "reason": AS_SEEN}
            contest = next(contest for contest in election.contests if contest.id == question.contest)
            values["form"], values["known"] = self._ballot(election, contest, question), known_names(election, contest)
            values["renumbered"] = self._renumbered(election)
            values["pictured"] = picture_of(self.desk.folder, *question.place) is not None
        else:
            values |= reported(self.desk)
        return self.pages.show("rulings.html", question=question, problems=(), **values)

    def _renumbered(self, election: Election) -> str:
        """Return how often typed or scanned ballots got other numbers: an older page asks about another ballot."""
        typed = sum(self.desk.typed(one, by).renumbered for one in election.contests for by in (FIRST, SECOND))
        return str(typed + len([*(self.desk.folder / SCANS / REPLACED).glob("*")]))

    def _questions(self, election: Election) -> list[Question]:
        typed = any(self.desk.typed(contest, FIRST).ballots for contest in election.contests)
        typed = typed and not is_passed_over(self.desk, election)
        boxes = open_boxes(self.desk, election)
        doubts = []
        try:
            doubts = typed_in_doubt(self.desk, election) if typed else []
            if not typed or scanned_ballots(self.desk, election):
                doubts += self._counted(election)
        except Problems:
            if not boxes and not any(one.waiting for one in doubts):  # these need no count to be decided
                raise
        return questions(election, doubts, boxes, handed_on(self.desk.folder))

    def _counted(self, election: Election) -> list[ContestInDoubt]:
        """Return the doubtful ballots that were scanned, or else those of the last count, if there was one."""
        scanned = scanned_ballots(self.desk, election)
        if scanned is None and not last_record(self.desk.folder):
            return []
        read = (scanned and scanned_contests(self.desk, election)) or election.contests
        typed = frozenset(contest.id for contest in election.contests if contest not in read)
        canvass, open_ = waiting(election, [str(scanned)] if scanned else [], elsewhere=typed)
        return [ContestInDoubt(result, open_[result.contest.id]) for result in canvass.results]

    def _ballot(self, election: Election, contest: Contest, question: Question) -> Markup:
        """Return the ballot for the page's script, which draws it as it is printed."""
        return self.pages.data(
            {
                "candidates": [candidate.name for candidate in contest.candidates],
                "signs": _signs(election.method.legend),
                "words": self.pages.words(CELLS),
                "cells": question.cells,
                "asked": question.column,
            }
        )

    def picture(self, request: Request) -> Response:
        """Return the picture of a box that a scanner read."""
        from starlette.responses import Response

        place = [str(request.path_params[part]) for part in PLACE]
        content = picture_of(self.desk.folder, *place)
        return Response(content or b"", 200 if content else 404, {"cache-control": "no-store"}, "image/png")

    def decide(self, request: Request, answers: Answers) -> Response:
        """Keep a decision, take one back, or hand the ballot on to the chief scrutineer."""
        place = {part: answers.get(part, "") for part in PLACE}
        if "take_back" in answers:
            take_back(self.desk.folder, place)
        elif "hand_on" in answers:
            hand_on(self.desk.folder, f"{place['contest']} {place['ballot']}")
        elif answers.get("renumbered") != self._renumbered(self.desk.election()):
            found = say("这一页打开以后，票号挪动过：这条裁定没有存")
            raise Problems([error("T846", place["contest"], found, say("回到“裁定”页，按新的票号再看这张票"))])
        else:
            add_ruling(self.desk.folder, {**place, **_decision(answers)})
        self.pages.changed()
        return go_to(request.url.path)


def _decision(answers: Answers) -> dict[str, str]:
    """Return what was decided, by whom and why; raises `Problems` (T846) when something of it is missing."""
    name = answers.get("name", "").strip()
    decided = {part: answers.get(part, "").strip() for part in ("read_as", "by", "reason")}
    if name and not decided["read_as"]:
        decided["read_as"] = f"name:{name}"
    if not all(decided.values()):
        found = say("第{ballot}张：认定为什么、谁裁定、理由，都要填", ballot=answers.get("ballot", ""))
        raise Problems([error("T846", answers.get("contest", ""), found, say("回到这张票，填全再确定"))])
    return decided


def _by(election: Election, question: Question, given: Sequence[Mapping[str, Any]]) -> str:
    """Return who decides: the chief scrutineer what was handed on, else whoever decided last, else all scrutineers."""
    chief = election.officers.chief_scrutineer or ""
    if question.handed_on and chief:
        return chief
    last = next((str(ruling["by"]) for ruling in reversed(given) if ruling.get("by") not in (None, chief)), "")
    return last or "、".join(election.officers.scrutineers) or chief


def _signs(legend: Legend) -> dict[str, str]:
    return {
        "approve": legend.approve[0],
        "oppose": legend.oppose[0],
        "abstain": signs_of(legend)["abstain"],
        "doubtful": "?",
        "settled": "—",
    }


def handed_on(folder: Path) -> dict[str, bool]:
    """Return the ballots that wait for the chief scrutineer."""
    try:
        kept = json.loads((folder / ENTRIES / HANDED_ON).read_bytes())
    except (OSError, ValueError):
        return {}
    return kept if isinstance(kept, dict) else {}


def hand_on(folder: Path, ballot: str) -> None:
    """Leave a ballot to the chief scrutineer: it stands last, and is never passed over."""
    kept = json.dumps({**handed_on(folder), ballot: True}, ensure_ascii=False)
    write_atomically(folder / ENTRIES / HANDED_ON, kept.encode())
