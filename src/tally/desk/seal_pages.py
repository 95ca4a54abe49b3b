"""The last page of the day (封存): the same sealing as `tally seal`, and its record to print."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.desk.announcement import last_record, to_confirm
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.outdated import count_again
from tally.desk.typing_doubts import typing_doubts
from tally.documents.sources import OUT
from tally.domain.problem import Problem, refuse
from tally.folder.election import FILE
from tally.records.afterwards.after_the_count import ballots_changed
from tally.records.seal import sealing_figures
from tally.records.typed_since import BALLOTS, kept_doubts, typed_since

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages


class SealPages:
    """Whoever leads the count seals the folder when all papers are signed."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages
        self._said: tuple[Problem, ...] = ()

    def routes(self) -> list[BaseRoute]:
        """Return where the page and its paper stand."""
        from starlette.routing import Route

        return [
            Route("/seal", self.shown),
            Route("/seal", with_answers(self.seal), methods=["POST"]),
            Route("/seal/record.pdf", self.record),
        ]

    def shown(self, request: Request) -> Response:
        """Show what sealing does and what is still open, or what it came to."""
        record, figures = last_record(self.desk.folder), sealing_figures(self.desk.folder / OUT)
        unsealed = record and not figures.get("manifest")
        said = (*to_confirm(record), *ballots_changed(record, self.desk.folder)) if unsealed else self._said
        return self.pages.show("seal.html", figures=figures, problems=self.pages.problems(said))

    def seal(self, request: Request, answers: Answers) -> Response:
        """Seal, as the command does; raises `Problems` with what does not verify."""
        from tally.handover.sealing import seal_election  # loads the count's libraries

        folder = self.desk.folder
        if typed_since(folder, [BALLOTS]) or typing_doubts(self.desk) != kept_doubts(folder):
            refuse(count_again(self.desk, last_record(folder)))  # the workbook that was counted still verifies
        self._said = seal_election(folder / OUT, folder / FILE, self.pages.lang, formats=["pdf"]).remarks
        self.pages.changed()
        return go_to("/host/seal")

    def record(self, request: Request) -> Response:
        """Return the sealing record as it was made."""
        from starlette.responses import Response

        file = next((self.desk.folder / OUT).glob("*D16*.pdf"), None)
        return Response(file.read_bytes() if file else b"", 200 if file else 404, media_type="application/pdf")
