"""The papers to sign (文书): what is printed now, in the order in which it is signed and read."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from tally.desk.announcement import last_record
from tally.desk.outdated import count_again, is_outdated
from tally.documents.context import view
from tally.documents.paper_kinds import (
    AFTER,
    BEFORE,
    BEFORE_THE_COUNT,
    BEFORE_THE_VOTE,
    CODES,
    COUNTED,
    MEETING,
    PAPERS,
    PaperKind,
)
from tally.documents.sources import (
    OUT,
    Source,
    font_file,
    paper_problems,
    papers_waiting,
    placeholder_problems,
    sources,
)
from tally.documents.write import write_papers
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error, refuse
from tally.handover.election_papers import note_papers_before, print_election_papers
from tally.records.afterwards.after_the_count import ballots_changed, warned_of_ballots
from tally.records.atomic import SEAL
from tally.records.printed.paper_index import note_papers, statements

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages


@frozen
class Offered:
    """A paper that can be opened: what it is called, who signs or reads it, its address."""

    title: str
    by: Message
    address: str


class PaperPages:
    """One click opens a paper as it is printed; it is kept in `out/` like those of `tally report`."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages

    def routes(self) -> list[BaseRoute]:
        """Return where each page stands."""
        from starlette.routing import Route

        return [
            Route("/papers", self.papers),
            Route("/papers/{template}.pdf", self.paper),
            Route("/papers/{template}/{contest}.pdf", self.paper),
        ]

    def papers(self, request: Request) -> Response:
        """List the papers, those of this moment first."""
        record, present = last_record(self.desk.folder), self.desk.election().attendance.present
        outdated = bool(record) and is_outdated(self.desk, record)
        counted = bool(record) and not outdated
        early = BEFORE_THE_VOTE if present is None else BEFORE_THE_COUNT
        found = sources(None, self.desk.folder, CODES if counted else [code for code in CODES if code in early])
        offered = self._offered(found)
        before = (problem for source in found for problem in paper_problems(*source))
        remarks = [*papers_waiting(record), *ballots_changed(record, self.desk.folder)] if counted else [*before]
        moments = (COUNTED, MEETING, AFTER, BEFORE) if counted else (BEFORE, MEETING)
        groups = [(moment, offered[moment]) for moment in moments if offered.get(moment)]
        warned = counted and warned_of_ballots(record, self.desk.folder / OUT) is not None
        problems = self.pages.problems(remarks)
        return self.pages.show("papers.html", groups=groups, outdated=outdated, warned=warned, problems=problems)

    def _offered(self, records: list[Source]) -> dict[Message, list[Offered]]:
        found: dict[Message, list[Offered]] = {}
        for record, wanted in records:
            for kind, contest, office in _kinds(record, wanted or (), self.pages):
                name = self.pages.text(kind.name)
                title = self.pages.text(say("{office}{paper}", office=office, paper=name)) if office else name
                address = f"papers/{kind.template}{f'/{contest}' if contest else ''}.pdf"
                found.setdefault(kind.moment, []).append(Offered(title, kind.by, address))
        return found

    def paper(self, request: Request) -> Response:
        """Print a paper as PDF, keep it, and show it."""
        from starlette.responses import Response

        template, contest = request.path_params["template"], request.path_params.get("contest")
        folder, out = self.desk.folder, self.desk.folder / OUT
        code = next((kind.code for kind in PAPERS if kind.template == template), "")
        for record, codes in sources(None, folder, (code,)) if code else []:
            refuse(count_again(self.desk, record))
            refuse([*placeholder_problems(record), *paper_problems(record, codes)])
            font = font_file(None, [record], folder)
            printed = print_election_papers(
                record, codes, ["pdf"], self.pages.translate, folder=folder, out=out, font=font
            )
            for paper in printed:
                if (paper.kind.template, paper.contest) == (template, contest):
                    if not (out / SEAL).is_file():  # afterwards it is only looked at
                        write_papers(paper.files, out)
                        note_papers_before(out, record, [paper])
                        note_papers(out, paper.files, paper.check_code or "", statements(record, code, contest))
                    return Response(paper.files[0][1], media_type="application/pdf")
        raise Problems([error("T843", template, say("没有这份文书"), say("回到“文书”"))])


def _kinds(record: dict[str, Any], codes: tuple[str, ...], pages: Pages) -> Iterator[tuple[PaperKind, str, str]]:
    """Yield every paper that a record has, with its contest's id and office where there is one for each."""
    shown = view(record, pages.translate)
    for kind in PAPERS:
        if kind.code in codes and kind.applies(shown) and kind.per_contest:
            yield from ((kind, contest.id, contest.office) for contest in shown.contests if kind.concerns(contest))
        elif kind.code in codes and kind.applies(shown):
            yield kind, "", ""
