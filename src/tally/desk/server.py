"""The desk as a server on this machine: its addresses, its pages, and an end within three seconds."""

from __future__ import annotations

import socket
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from typing import TYPE_CHECKING, Any

from tally.desk.access import TYPISTS, Guard, Keys
from tally.desk.desk import Desk
from tally.domain.message import Translate
from tally.domain.problem import Problems

if TYPE_CHECKING:
    from starlette.applications import Starlette

CLOSES_WITHIN = 2  # seconds


def addresses(keys: Keys, desk: Desk) -> dict[str, Any]:
    """Return every page's address with its key, as `--json` prints it."""
    contests = [contest.id for contest in _contests(desk)]
    return {
        "desk": keys.address("host"),
        "entry": {one: {name: keys.address(role, one) for role, name in TYPISTS.items()} for one in contests},
        "call": {one: keys.address("a", f"{one}/call") for one in contests},
        "compare": keys.address("host", "compare"),
        "rulings": keys.address("watch", "rulings"),
        "count": keys.address("host", "count"),
        "hall": keys.address("hall"),
    }


def _contests(desk: Desk) -> Sequence[Any]:
    try:
        return desk.election().contests
    except Problems:  # the first page says them
        return ()


def application(desk: Desk, keys: Keys, translate: Translate, lang: str) -> Starlette:
    """Return all pages behind their guard."""
    from starlette.applications import Starlette
    from starlette.middleware import Middleware
    from starlette.routing import Mount, Route
    from starlette.staticfiles import StaticFiles

    from tally.desk.call_pages import CallPages
    from tally.desk.count_pages import CountPages
    from tally.desk.entry_pages import EntryPages
    from tally.desk.hall import HallPages
    from tally.desk.host_pages import HostPages
    from tally.desk.next_pages import NextPages
    from tally.desk.pages import Pages
    from tally.desk.paper_pages import PaperPages
    from tally.desk.report_pages import ReportPages
    from tally.desk.ruling_pages import RulingPages
    from tally.desk.seal_pages import SealPages
    from tally.desk.take_back import TakeBackPages
    from tally.documents import fonts
    from tally.documents.templates import folder

    pages = Pages(translate, lang, keys, desk.files)
    entry = EntryPages(desk, pages)
    typing = [*CallPages(desk, pages).routes(), *entry.routes()]
    rulings = RulingPages(desk, pages)
    deciding = [*rulings.routes(), *ReportPages(desk, pages).routes()]
    rooms = CountPages, NextPages, PaperPages, SealPages, TakeBackPages, HostPages
    leading = [page for room in rooms for page in room(desk, pages).routes()]
    routes = [
        *(Mount(f"/{role}", routes=typing) for role in TYPISTS),
        Mount("/host/settle", routes=entry.keeping()),
        Mount("/host", routes=[*deciding, *leading]),
        Mount("/watch", routes=[*deciding, Route("/", rulings.first)]),
        Mount("/hall", routes=HallPages(desk, pages).routes()),
        Mount("/static/fonts", StaticFiles(directory=fonts.FOLDER)),
        Mount("/static", StaticFiles(directory=folder() / "desk" / "static")),
    ]

    @asynccontextmanager
    async def lifespan(app: Starlette) -> AsyncIterator[None]:
        yield
        pages.closing = True
        for end in pages.at_end:
            end()

    app = Starlette(routes=routes, middleware=[Middleware(Guard, keys=keys, translate=translate)], lifespan=lifespan,
                    exception_handlers={Problems: pages.refused, Exception: pages.refused})  # fmt: skip
    app.state.pages = pages
    return app


def serve(app: Starlette, listening: socket.socket, ready: Callable[[], None]) -> None:
    """Answer until Ctrl-C; boards that stand open are told to end, so that nothing keeps the process."""
    import uvicorn

    class Server(uvicorn.Server):
        async def startup(self, sockets: list[socket.socket] | None = None) -> None:
            await super().startup(sockets)
            ready()

        def handle_exit(self, sig: int, frame: Any) -> None:
            app.state.pages.closing = True
            super().handle_exit(sig, frame)

    settings = uvicorn.Config(
        app, log_level="critical", access_log=False, timeout_graceful_shutdown=CLOSES_WITHIN, ws="none"
    )
    with suppress(KeyboardInterrupt):  # Ctrl-C is how a desk is closed
        Server(settings).run([listening])
