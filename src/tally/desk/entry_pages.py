"""The pages on which ballots are typed (录入), and what they send."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from starlette.responses import JSONResponse

from tally.desk.access import TYPISTS
from tally.desk.day import why_void
from tally.desk.desk import SETTLED
from tally.desk.entries import Entries, Renumbering
from tally.desk.entry_log import NumberTakenError
from tally.desk.renumbering import renumber
from tally.desk.typed import Form
from tally.desk.wire import as_sent, ballot_sent, form_of, is_shown_now
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error

if TYPE_CHECKING:
    from markupsafe import Markup
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages
    from tally.domain.election import Contest, Election


WORDS: Mapping[str, Message] = {
    "unread": say("还没有念"),
    "missing": say("没有录这张票"),
    "approve": say("赞成"),
    "oppose": say("不赞成"),
    "abstain": say("没有画"),
    "tick": say("打了√"),
    "two": say("两个符号"),
    "unreadable": say("看不清"),
    "unsigned": say("没有画符号"),
    "chosen": say("选了 {count} 名"),
    "called": say("念到 {count} 名"),
    "count": say("选票上赞成的有几名？数一遍，按那个数；录错了按 ⌫"),
    "doubted": say("上一张也多选了。有没有漏按一个键？按 ⌫ 重来，再按 - 看上一张；这张真的也多选，按 *"),
    "paper": say("拿出第 {number} 张选票，照着从头录一遍"),
    "rest": say("其余{count}名是：1 赞成　2 不赞成　3 没有画"),
    "place": say("哪一位的符号特别？按他的数字"),
    "which": say("{name}：1 打了√　2 两个符号　3 看不清"),
    "void": say("整票无效："),
    "is_void": say("整票无效：{reason}。按 Enter 存"),
    "bundle": say("已录 {count} 张。手里还有票的，接着录"),
    "done": say("录完了：{count} 张，和收回的一样多。手里还有票的，按 + 接着录"),
    "passed": say("刚才按的没有录进去：收回的 {count} 张已经录完。手里还有票的，按 + 接着录"),
    "beyond": say("比收回的多录了 {more} 张：看看有没有一张录了两遍，收回的张数数对没有"),
    "name": say("写上去的姓名，按 Enter；没有画符号的先按 *"),
    "remark": say("无效的原因："),
    "jump": say("第几张？"),
    "unsaved": say("第 {number} 张改了还没有存：按 + 存下，按 ⌫ 不改"),
    "kept": say("第 {number} 张，原来这样录的；改好按 Enter；录重了按两次 Delete"),
    "strike": say("再按一次 Delete，删去第 {number} 张，后面的往前移一张；不删按 Enter"),
    "struck": say("第 {number} 张删去了，后面的往前移了一张"),
    "renumbered": say("票号刚才改过：第 {number} 张没有动。按 G 再找那一张"),
    "was_saved": say("第 {number} 张断开以前已经存好，不用再录"),
    "was_lost": say("第 {number} 张断开时没有存，再录一次"),
    "moved": say("另一页也在录入：刚才那张存为第 {number} 张"),
    "saved": say("第 {number} 张已存"),
    "closed": say("计票台重新启动过：第 {number} 张没有存。请用新地址打开，从那里接着录"),
    "lost": say("计票台没有回应：第 {number} 张没有存。看看计票台是不是关了，再按 Enter"),
    "against": say("{names}：甲和乙录的都不是这样。再看一眼选票，没有错就按 Enter"),
    "pen_paper": say("赞成的；按两次是 ×"),
    "pen_read": say("念到的；按两次是 ×"),
    "pen_oppose": say("不赞成"),
    "pen_approve": say("赞成"),
    "pen_abstain": say("没有画"),
    "key_blank": say("接着的没有画"),
    "key_sparse": say("大多没有画"),
    "key_which": say("看不清"),
    "key_write": say("另选"),
    "key_void": say("无效"),
    "key_again": say("重来"),
    "key_before": say("上一张"),
    "key_jump": say("第几张"),
    "key_next": say("下一张"),
}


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
                               saved=saved)  # fmt: skip

    def form(self, election: Election, contest: Contest, typist: str, **values: object) -> Markup:
        """Return what the script of a typing page must know."""
        keys = {SETTLED: "host/settle", **{name: role for role, name in TYPISTS.items()}}
        sent_to = f"/{keys[typist]}/{contest.id}/ballots"
        known = {**form_of(election, contest), "words": self.pages.words(WORDS), "ballots": sent_to}
        return self.pages.data(known | values)

    def kept(self, request: Request) -> Response:
        """Return a ballot as this typist typed it: the one asked for, or the last below it."""
        election, contest, entries = self.asked(request)
        wanted = int(request.path_params["number"])
        number = max((known for known in entries.ballots if known <= wanted), default=None)
        if number is None or entries.form is None:
            return JSONResponse({"ballot": None})
        return JSONResponse({"ballot": as_sent(entries.ballots[number], election, contest, entries.form)})

    def strike(self, request: Request) -> Response:
        """Strike out a ballot that was typed twice; those after it move down by one."""
        _, contest, entries = self.asked(request)
        change, known = Renumbering(int(request.path_params["number"]), twice=True), request.query_params.get("known")
        try:
            entries = renumber(self.desk, contest, typist_of(request), change, int(known or -1))
        except (NumberTakenError, ValueError):
            return JSONResponse({"taken": change.number, "next": entries.free(), "renumbered": entries.renumbered}, 409)
        self.pages.changed()
        values = {"typed": len(entries.ballots), "renumbered": entries.renumbered}
        return JSONResponse({"next": entries.free(max(entries.ballots, default=0)), **values})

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
            found = say("这张票的内容和选票对不上")
            raise Problems([error("T843", contest.office, found, say("刷新这一页，再录这张票"))])
        log = self.desk.log(contest, typist_of(request))
        try:
            slip, again, known = str(sent.get("slip", "")), sent.get("replace") is True, sent.get("renumbered")
            settles = self.desk.typed_lines(contest, ballot.number) if typist_of(request) == SETTLED else ()
            again = again or bool(settles and ballot.number not in self.desk.settled(contest))
            entries = log.add(Form.of(contest), ballot, slip, again=again, renumbered=known, settles=settles)
        except NumberTakenError:
            now = log.read()
            next_ = now.free(ballot.number if known == now.renumbered else None)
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


def typist_of(request: Request) -> str:
    """Return whose entry a page belongs to; that of whoever leads the count settles what the two have otherwise."""
    return TYPISTS.get(request.url.path.split("/")[1], SETTLED)
