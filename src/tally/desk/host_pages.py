"""The pages of whoever leads the count (主持): the day in five steps, the settings, who came, the ballots."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from secrets import token_hex
from threading import Lock
from typing import TYPE_CHECKING

from tally.desk import settings_form as form
from tally.desk.access import ROLES, TYPISTS
from tally.desk.announcement import has_open_seats, last_record, reported, to_confirm
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.day import steps, why_void
from tally.desk.new_election import make, questions, suggested
from tally.desk.people_form import fingerprint, sheet_of, write_people
from tally.desk.respelling import respell, respelt
from tally.desk.starter import write_starter
from tally.documents.formats.page import qr_svg
from tally.documents.paper_kinds import PAPERS
from tally.documents.screens.candidate_list import reasons
from tally.documents.sources import OUT
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error, refuse
from tally.folder.election import FILE
from tally.records.atomic import SEAL, refuse_sealed, write_atomically
from tally.records.beside.against_the_list import against_the_list
from tally.rules.candidate_surplus import contest_surplus
from tally.rules.meeting import contest_quorum, election_quorum, voted, without_quorum
from tally.rules.rulebook import rule_book

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages
    from tally.domain.election import Election

Verdict = tuple[bool, Message, Message]
"""Whether it is as it must be, the figures, and what that means."""


class HostPages:
    """Each page shows what the files say now, and writes what was filled in."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages
        self._listed = ("", "")  # which page wrote the candidates last, and what stood there afterwards
        self._listing = Lock()

    def routes(self) -> list[BaseRoute]:
        """Return where each page stands."""
        from starlette.routing import Route

        return [
            Route("/", self.today),
            Route("/new", with_answers(self.new), methods=["POST"]),
            Route("/typing", self.typing),
            Route("/people", self.people),
            Route("/people", with_answers(self.take_people), methods=["POST"]),
            Route("/respell", with_answers(self.take_spelling), methods=["POST"]),
            Route("/{form}", self.form),
            Route("/{form}", with_answers(self.take), methods=["POST"]),
        ]

    def today(self, request: Request) -> Response:
        """Show the five steps; the next one is the largest thing on the page."""
        if not (self.desk.folder / FILE).exists():
            return self.pages.show(
                "new.html", questions=questions(), answers=suggested(self.desk.folder), folder=str(self.desk.folder)
            )
        try:
            found = steps(self.desk)
        except Problems as problems:
            return self.pages.show("mend.html", problems=self.pages.problems(problems.problems))
        following = next((step for step in found if not step.done), None)
        election, record = self.desk.election(), last_record(self.desk.folder)
        waiting = [] if (self.desk.folder / OUT / SEAL).exists() else to_confirm(record)
        carried_over = bool(election.previous and not found[2].done)  # until the ballots are back
        return self.pages.show("today.html", steps=found, following=following, election=election,
                               again=has_open_seats(record), unconfirmed=self.pages.problems(waiting),
                               carried_over=carried_over, **reported(self.desk))  # fmt: skip

    def new(self, request: Request, answers: Answers) -> Response:
        """Make the folder of a new election, as `tally init` does."""
        make(self.desk.folder, answers, self.pages.translate)
        write_starter(self.desk.folder)
        return go_to("/host/people")

    def typing(self, request: Request) -> Response:
        """Show where each role goes on: a link on this machine, a code for another one in the hall."""
        from markupsafe import Markup

        keys, election = self.pages.keys, self.desk.election()
        typed = {
            typist: {contest.id: len(self.desk.typed(contest, typist).ballots) for contest in election.contests}
            for typist in TYPISTS.values()
        }
        codes = {role: Markup(qr_svg(keys.address(role))) for role in ROLES if keys.in_hall}
        void = {contest.id: why.found for contest in election.contests if (why := why_void(election, contest))}
        return self.pages.show("typing.html", election=election, typed=typed, typists=TYPISTS, codes=codes, void=void)

    def people(self, request: Request) -> Response:
        """Show the candidates as a sheet to type or paste into, and as they will stand on the ballot."""
        document, election = form.document_of(self.desk.folder), self._sound()
        listed = []
        for at, contest in enumerate(document.get("contest", [])):
            read = election.contests[at] if election else None
            shown = list(zip(read.candidates, reasons(election, read), strict=True)) if election and read else []
            surplus = contest_surplus(rule_book(election), election, read) if election and read else None
            sheet = sheet_of(self.desk.folder, contest)
            spelt = {"contest": read.id, "names": names} if read and (names := respelt(self.desk, read)) else None
            listed.append({"office": contest.get("office", ""), "sheet": sheet, "shown": shown, "surplus": surplus,
                           "respelt": spelt})  # fmt: skip
        opened = f"{fingerprint(self.desk.folder, document.get('contest', []))}:{token_hex(4)}"
        doubts = self.pages.problems(against_the_list(election, rule_book(election))) if election else []
        return self.pages.show("people.html", contests=listed, opened=opened, problems=[*self._problems(), *doubts])

    def take_people(self, request: Request, answers: Answers) -> Response:
        """Write the candidates into their workbook, unless another page or program has changed them since (T846)."""
        refuse_sealed(self.desk.folder / OUT)
        folder, contests = self.desk.folder, form.document_of(self.desk.folder).get("contest", [])
        with self._listing:  # a page sends while it is typed into, and once more with its button
            now = fingerprint(folder, contests)
            opened = answers.get("opened", now)
            if not opened.startswith(now) and self._listed != (opened, now):
                found = say("这一页打开以后，名单在别处改过：这里改的没有存")
                refuse([error("T846", self.pages.text(say("候选人")), found, say("重新打开这一页，照现在的名单再改"))])
            write_people(folder, contests, answers)
            self._listed = opened, fingerprint(folder, contests)
        self.pages.changed()
        return go_to("/host/" if "next" in answers else "/host/people")

    def take_spelling(self, request: Request, answers: Answers) -> Response:
        """Let typed ballots stand for a candidate whose name was put right."""
        for contest in self.desk.election().contests:
            if contest.id == request.query_params.get("contest"):
                respell(self.desk, contest, request.query_params.get("old", ""), request.query_params.get("new", ""))
        self.pages.changed()
        return go_to("/host/people")

    def form(self, request: Request) -> Response:
        """Ask for settings, who came, or the ballots; say what the answers come to."""
        page = form.page_of(request.path_params["form"])
        document = form.document_of(self.desk.folder)
        groups = [
            (title, [(question, form.answer_of(document, question)) for question in asked])
            for title, asked in page.groups(document)
        ]
        election = self._sound()
        verdicts = list(VERDICTS[page.name](election)) if election and page.name in VERDICTS else []
        problems = self._problems() if page.name == "settings" or not election else []
        papers = [(kind.name, f"/host/papers/{kind.template}.pdf") for kind in PAPERS if kind.template in page.papers]
        saved = "saved" in request.query_params and not verdicts
        return self.pages.show("form.html", page=page, groups=groups, verdicts=verdicts, papers=papers,
                               problems=problems, saved=saved, sound=election is not None)  # fmt: skip

    def take(self, request: Request, answers: Answers) -> Response:
        """Write the answers into the settings, and show what they come to."""
        refuse_sealed(self.desk.folder / OUT)
        page = form.page_of(request.path_params["form"])
        document = form.document_of(self.desk.folder)
        asked = [question for _, questions in page.groups(document) for question in questions]
        refuse(form.overtaken(document, asked, answers))
        remedy = say("人数、张数写成 148，日期写成 2026-11-20")
        refuse(
            error("T846", self.pages.text(question.label), say("“{text}”不是数或日期", text=text), remedy)
            for question, text in form.take(document, asked, answers)
        )
        write_atomically(self.desk.folder / FILE, document.as_string().encode("utf-8"))
        self.pages.changed()
        return go_to(f"/host/{page.name}?saved")

    def _sound(self) -> Election | None:
        try:
            return self.desk.election()
        except Problems:
            return None

    def _problems(self) -> list[dict[str, str | None]]:
        try:
            return self.pages.problems(self.desk.election().remarks)
        except Problems as found:
            return self.pages.problems(found.problems)


def _quorum(election: Election) -> Iterator[Verdict]:
    if election.attendance.present is None:
        return
    quorum = election_quorum(rule_book(election), election)
    meaning = say("达到法定人数，可以选举") if quorum.holds else say("没有达到法定人数，不能选举")
    yield quorum.holds, say("{arithmetic}", arithmetic=quorum.arithmetic), meaning
    for contest in election.contests:
        if contest.id in without_quorum(rule_book(election), election):
            own = contest_quorum(rule_book(election), election, contest)
            meaning = say("{office}要求的人数更多，没有达到，这一项不能选举", office=contest.office)
            yield False, say("{arithmetic}", arithmetic=own.arithmetic), meaning


def _collected(election: Election) -> Iterator[Verdict]:
    for contest in election.contests:
        if contest.collected is not None:
            voters, _ = voted(contest, election.attendance)
            holds = contest.collected <= voters
            figures = {"office": contest.office, "collected": contest.collected, "voters": voters}
            meaning = say("选举有效，可以录入") if holds else say("多于投票人数，这次选举无效，要重新投票")
            yield holds, say("{office}：收回{collected}张，投票{voters}人", **figures), meaning


VERDICTS: Mapping[str, Callable[[Election], Iterator[Verdict]]] = {"present": _quorum, "ballots": _collected}
