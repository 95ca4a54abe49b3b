"""The pages on which ballots are typed (录入), and what they send."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import JSONResponse

from tally.desk.access import TYPISTS
from tally.desk.day import why_void
from tally.desk.desk import SETTLED
from tally.desk.entries import Entries
from tally.desk.entry_log import NumberTakenError, unfit
from tally.desk.entry_words import words_for
from tally.desk.renumbering import renumber
from tally.desk.typed import Form, TypedBallot
from tally.desk.typed_piles import pile_of, while_typing
from tally.desk.typing_doubts import unlike_the_paper
from tally.desk.wire import as_sent, ballot_sent, form_of, is_shown_now
from tally.domain.message import say
from tally.domain.problem import Problems, error, errors_among

if TYPE_CHECKING:
    from markupsafe import Markup
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages
    from tally.domain.election import Contest, Election


class EntryPages:
    """Typing: each typist sees and sends only their own ballots."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages

    def routes(self) -> list[BaseRoute]:
        """Return where each page stands, the same for both typists."""
        from starlette.routing import Route

        return [Route("/", self.contests), Route("/{contest}", self.entry), *self.keeping()]

    def keeping(self) -> list[BaseRoute]:
        """Return where ballots are sent to and asked for."""
        from starlette.routing import Route

        return [
            Route("/{contest}/ballots", self.save, methods=["POST"]),
            Route("/{contest}/ballots/{number:int}", self.kept),
            Route("/{contest}/ballots/{number:int}/strike", self.strike, methods=["POST"]),
        ]

    def contests(self, request: Request) -> Response:
        """Let a typist choose the colour of ballots."""
        typist, election = typist_of(request), self.desk.election()
        typed = {contest.id: len(self.desk.typed(contest, typist).ballots) for contest in election.contests}
        return self.pages.show("typist.html", election=election, typist=typist, typed=typed)

    def entry(self, request: Request) -> Response:
        """Show the ballot as printed, ready for the next one: it approves all until something else is typed."""
        return self.typing(request, "approve")

    def typing(self, request: Request, start: str) -> Response:
        """Show the page for typing; `start` is what a cell holds that nobody typed."""
        election, contest, entries = self.asked(request)
        typist, number = typist_of(request), entries.free(most=contest.collected)
        told = "；".join(f"{self.pages.text(one.found)}，{self.pages.text(one.remedy)}" for one in entries.problems)
        values = {"start": start, "typed": len(entries.ballots), "next": number, "told": told, "last": entries.slip,
                  "renumbered": entries.renumbered}  # fmt: skip
        form = self.form(election, contest, typist, **values)
        saved = max(entries.ballots, default=0)
        return self.pages.show("entry.html", form=form, start=start, contest=contest, typist=typist, next=number,
                               saved=saved, unlike=unlike_the_paper(self.desk.folder, contest))  # fmt: skip

    def form(self, election: Election, contest: Contest, typist: str, **values: object) -> Markup:
        """Return what the script of a typing page must know."""
        keys = {SETTLED: "host/settle", **{name: role for role, name in TYPISTS.items()}}
        sent_to = f"/{keys[typist]}/{contest.id}/ballots"
        known = {
            **form_of(election, contest),
            "words": self.pages.words(words_for(election.method.legend)),
            "ballots": sent_to,
        }
        return self.pages.data(known | values)

    def kept(self, request: Request) -> Response:
        """Return a ballot as this typist typed it: the one asked for, or the last below it."""
        election, contest, entries = self.asked(request)
        wanted = int(request.path_params["number"])
        number = max((known for known in entries.ballots if known <= wanted), default=None)
        if number is None or entries.form is None:
            return JSONResponse({"ballot": None})
        ballot = as_sent(entries.ballots[number], election, contest, entries.form)
        return JSONResponse({"ballot": ballot | {"line": entries.lines[number]}})

    def strike(self, request: Request) -> Response:
        """Strike out a ballot that was typed twice; those after it in its part of the pile move down by one."""
        _, contest, entries = self.asked(request)
        number, known = int(request.path_params["number"]), request.query_params.get("known")
        change = entries.within_its_part(number, twice=True)
        try:
            entries = renumber(self.desk, contest, typist_of(request), change, int(known or -1))
        except (NumberTakenError, ValueError):
            return JSONResponse({"taken": change.number, "next": entries.free(), "renumbered": entries.renumbered}, 409)
        self.pages.changed()
        values = {"typed": len(entries.ballots), "renumbered": entries.renumbered}
        return JSONResponse({"next": entries.free(min(max(entries.ballots, default=0), change.through - 1)), **values})

    async def save(self, request: Request) -> Response:
        """Keep a ballot; answer once it is on the disk, with the next free number."""
        from starlette.concurrency import run_in_threadpool

        try:
            sent = await request.json()
        except ValueError:
            sent = None
        return await run_in_threadpool(self._save, request, sent)

    def _save(self, request: Request, sent: object) -> Response:
        election, contest, _ = self.asked(request)
        if isinstance(sent, dict) and not is_shown_now(sent, election, contest):
            found = say("这一页打开以后，候选人的次序、姓名或画法改过：这张票没有存")
            raise Problems([error("T843", contest.office, found, say("按 F5 刷新，照新的次序重录这张票"))])
        ballot = ballot_sent(sent, election, contest)
        if ballot is None or not isinstance(sent, dict):
            raise Problems([unfit(contest.office)])
        _check_names(election, contest, ballot)
        log = self.desk.log(contest, typist_of(request))
        try:
            slip, again, known = str(sent.get("slip", "")), sent.get("replace") is True, sent.get("renumbered")
            settles = self.desk.typed_lines(contest, ballot.number) if typist_of(request) == SETTLED else ()
            again = again or bool(settles and ballot.number not in self.desk.settled(contest))
            entries = log.add(Form.of(contest), ballot, slip, again=again, renumbered=known, seen=sent.get("seen"),
                              settles=settles, shared=sent.get("shared") is True)  # fmt: skip
        except NumberTakenError:
            now = log.read()
            # The paper in the hand follows the one typed before it, wherever that has moved; into a gap above it
            # goes only at the end of the pile.
            most = None if known == now.renumbered else contest.collected
            before = max((number for number in now.ballots if number < ballot.number), default=0)
            next_ = now.free(ballot.number if known == now.renumbered else None if again else before, most=most)
            return JSONResponse({"taken": ballot.number, "next": next_, "renumbered": now.renumbered}, 409)
        self.pages.changed()
        next_ = entries.free(ballot.number, most=contest.collected)
        return JSONResponse({"saved": ballot.number, "next": next_, "typed": len(entries.ballots)})

    def asked(self, request: Request) -> tuple[Election, Contest, Entries]:
        """Return whose ballots a page is about.

        Raises `Problems`: T843 there is no such contest, T844 it has other candidates now, T853 the vote is void.
        """
        election = self.desk.election()
        contest = next((one for one in election.contests if one.id == request.path_params["contest"]), None)
        if contest is None:
            found = say("没有这种选票")
            raise Problems([error("T843", request.path_params["contest"], found, say("回到计票台，从那里打开录入页"))])
        if reason := why_void(election, contest):
            raise Problems([reason])
        return election, contest, self.desk.typed(contest, typist_of(request))


def _check_names(election: Election, contest: Contest, ballot: TypedBallot) -> None:
    """Raise `Problems` (T843) for a name that the count would refuse, while the paper is still in the hand."""
    try:
        if ballot.names:
            pile_of(while_typing(election), contest, [ballot], Form.of(contest))
    except Problems as refused:
        remedy = say("这张票没有存。按 ⌫ 重来：一次写一个姓名，不写符号；画了×的另选他人不用录")
        raise Problems([error("T843", contest.office, errors_among(refused.problems)[0].found, remedy)]) from refused


def typist_of(request: Request) -> str:
    """Return whose entry a page belongs to; that of whoever leads the count settles what the two have otherwise."""
    return TYPISTS.get(request.url.path.split("/")[1], SETTLED)
