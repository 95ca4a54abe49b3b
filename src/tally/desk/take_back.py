"""Entries that were typed on another computer (取回录入): from a stick, as often as people like."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.desk.access import TYPISTS
from tally.desk.ballots_file import copied
from tally.desk.entries import Entries
from tally.desk.entry_log import SUFFIX, EntryLog
from tally.desk.other_computer import struck_there
from tally.desk.renumbering import renumber
from tally.desk.typed import Form
from tally.desk.typing_doubts import disputed, note_disputes
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error
from tally.domain.regex import regex
from tally.folder.election import FILE
from tally.records.store import ENTRIES

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages

# What a file manager or a messenger adds to the name of a second copy.
_COPIED = regex(r"(?<=[甲乙])(?:[ _-]*(?:副本|(?i:copy)|[(（]?\d{1,3}[)）]?)){1,3}\.jsonl$")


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
        problems = [problem.as_json(self.pages.translate) for problem in taken.problems]
        return JSONResponse({"said": self.pages.text(taken.said), "problems": problems})


@frozen
class TakenBack:
    """What a file came to: whose it was, how many ballots were new and how many were here; what is wrong in it.

    T852 (a warning): ballots that were typed here too; those here stand.
    """

    said: Message
    problems: tuple[Problem, ...]


def take_back(desk: Desk, name: str, content: bytes) -> TakenBack:
    """Add the ballots of another computer's file to those here, and follow what it has corrected or struck out since.

    Raises `Problems`: T851 a file that belongs to no contest and typist of this election, T844 other candidates,
    T848 a copy of the other typist's.
    """
    known = {
        f"{contest.id}-{typist}{SUFFIX}": (contest, typist)
        for contest in desk.election().contests
        for typist in TYPISTS.values()
    }
    name = _COPIED.sub(SUFFIX, name)
    if name not in known:
        found = say("“{name}”不是这次选举里甲或乙的录入底账", name=name[:60])
        raise Problems([error("T851", name[:60], found, say("从另一台电脑选举目录的 entry/ 里选 .jsonl 文件"))])
    contest, typist = known[name]
    log = desk.log(contest, typist)
    theirs = Entries(name, log.signs).with_lines(content)
    if any(theirs.is_copy_of(desk.log(contest, other).read()) for other in TYPISTS.values() if other != typist):
        raise Problems([copied(contest)])
    here_form = log.read().form if log.read().ballots else Form.of(contest)
    if theirs.ballots and theirs.form and not theirs.form.has_people_of(here_form):
        raise Problems([error("T844", name, say("是按另一份候选人名单录的"), say("核对两台电脑上的候选人名单"))])
    earlier = (EntryLog(home / ENTRIES / name, log.signs) for home in desk.folder.parents if (home / FILE).is_file())
    if any(theirs.is_copy_of(one.read()) for one in earlier):
        found = say("这是此前一次投票的录入底账")
        raise Problems([error("T851", name, found, say("从这一次投票的目录（在 next 里）的 entry/ 里选"))])
    struck = 0
    while change := struck_there(theirs, log.read()):
        renumber(desk, contest, typist, change)
        struck += 1
    here, brought = log.add_all(theirs)
    note_disputes(desk.folder, here, brought.disputed)
    added = len(brought.new)
    values = {"office": contest.office, "typist": typist, "added": added, "there": len(theirs.ballots) - added}
    said = say("{office}，录入员{typist}：取回{added}张，原来就有{there}张", **values)
    if struck or brought.corrected:
        said = say(
            "{said}；照那边后来的改动，改正{corrected}张，删去{struck}张",
            said=said,
            corrected=len(brought.corrected),
            struck=struck,
        )
    doubt = disputed(desk.folder, here)
    return TakenBack(said, (*theirs.problems, *([doubt.problem()] if doubt.numbers else [])))
