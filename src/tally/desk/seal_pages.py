"""The last page of the day (封存): the same sealing as `tally seal`, and its record to print."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tally.desk.announcement import last_record
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.outdated import count_again
from tally.documents.sources import OUT
from tally.domain.problem import refuse
from tally.folder.election import FILE
from tally.records.seal import sealing_figures
from tally.records.typed_since import BALLOTS, typed_since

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

    def routes(self) -> list[BaseRoute]:
        """Return where the page and its paper stand."""
        from starlette.routing import Route

        return [
            Route("/seal", self.shown),
            Route("/seal", with_answers(self.seal), methods=["POST"]),
            Route("/seal/record.pdf", self.record),
        ]

    def shown(self, request: Request) -> Response:
        """Show what sealing does, or what it came to."""
        return self.pages.show("seal.html", figures=sealing_figures(self.desk.folder / OUT))

    def seal(self, request: Request, answers: Answers) -> Response:
        """Seal, as the command does; raises `Problems` with what does not verify."""
        from tally.handover.sealing import seal_election  # loads the count's libraries

        if typed_since(self.desk.folder, [BALLOTS]):  # the workbook that was counted still verifies
            refuse(count_again(self.desk, last_record(self.desk.folder)))
        seal_election(self.desk.folder / OUT, self.desk.folder / FILE, self.pages.lang, formats=["pdf"])
        self.pages.changed()
        return go_to("/host/seal")

    def record(self, request: Request) -> Response:
        """Return the sealing record as it was made."""
        from starlette.responses import Response

        file = next((self.desk.folder / OUT).glob("*D16*.pdf"), None)
        return Response(file.read_bytes() if file else b"", 200 if file else 404, media_type="application/pdf")
