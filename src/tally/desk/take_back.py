"""Entries that were typed on another computer (取回录入): taken from a stick, nothing is overwritten."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.desk.access import TYPISTS
from tally.desk.ballots_file import copied
from tally.desk.entries import Entries
from tally.desk.entry_log import SUFFIX
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, warning

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages


class TakeBackPages:
    """Files that the page sends from a stick."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages

    def routes(self) -> list[BaseRoute]:
        """Return where they are sent to."""
        from starlette.routing import Route

        return [Route("/take-back/{name}", self.take, methods=["POST"])]

    async def take(self, request: Request) -> Response:
        """Take one file; answer with what it came to."""
        from starlette.concurrency import run_in_threadpool
        from starlette.responses import JSONResponse

        taken = await run_in_threadpool(take_back, self.desk, request.path_params["name"], await request.body())
        self.pages.changed()
        return JSONResponse({"said": self.pages.text(taken.said), "problems": self.pages.problems(taken.problems)})


@frozen
class TakenBack:
    """What a file came to: whose it was, how many ballots were new and how many were here; what is wrong in it.

    T852 (a warning): ballots that were typed otherwise here; those here stand.
    """

    said: Message
    problems: tuple[Problem, ...]


def take_back(desk: Desk, name: str, content: bytes) -> TakenBack:
    """Add the ballots of another computer's file to those here.

    Raises `Problems`: T851 a file that belongs to no contest and typist of this election, T844 other candidates,
    T848 a copy of the other typist's.
    """
    known = {
        f"{contest.id}-{typist}{SUFFIX}": (contest, typist)
        for contest in desk.election().contests
        for typist in TYPISTS.values()
    }
    if name not in known:
        found = say("“{name}”不是这次选举的录入底账", name=name[:60])
        raise Problems([error("T851", name[:60], found, say("从另一台电脑选举目录的 entry/ 里选 .jsonl 文件"))])
    contest, typist = known[name]
    log = desk.log(contest, typist)
    theirs = Entries(name, log.signs).with_lines(content)
    if any(theirs.is_copy_of(desk.log(contest, other).read()) for other in TYPISTS.values() if other != typist):
        raise Problems([copied(contest)])
    here, added = log.add_all(theirs)
    moved = {number for slip, number in theirs.slips.items() if slip and here.slips.get(slip, number) != number}
    same = sorted(theirs.ballots.keys() & here.ballots.keys() - moved)  # the others got their right numbers here
    differing = tuple(number for number in same if not theirs.agrees(here, number))
    values = {"office": contest.office, "typist": typist, "added": added, "there": len(theirs.ballots) - added}
    said = say("{office}，录入员{typist}：取回{added}张，原来就有{there}张", **values)
    found = say("这几张两台电脑录得不同：{numbers}；这里的没有动", numbers=differing)
    remedy = say("拿出这几张选票，在录入页按 G 跳到那里核对")
    told = [warning("T852", name, found, remedy)] if differing else []
    return TakenBack(said, (*theirs.problems, *told))
