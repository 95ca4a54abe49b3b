"""The hall's screen (大屏): how far each count has come, and 正 strokes where the hall may see votes."""

from __future__ import annotations

from collections.abc import AsyncIterator, Mapping
from contextlib import suppress
from threading import Lock
from typing import TYPE_CHECKING

from starlette.responses import JSONResponse, StreamingResponse

from tally.desk.board import Board, board
from tally.desk.called_votes import CalledVotes
from tally.domain.message import Message, say
from tally.domain.problem import Problems

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.desk.desk import Desk
    from tally.desk.pages import Pages

WORDS: Mapping[str, Message] = {
    "typed": say("已录 {typed}/{collected}张"),
    "typed_only": say("已录 {typed}张"),
    "seats": say("应选 {seats} 名"),
    "waiting": say("等待计票"),
    "counting": say("正在计票"),
    "complete": say("选票录完了"),
    "stroke": say("一个“正”字 5 票"),
    "line": say("虚线：至少要 {need} 票"),
    "page": say("第 {page} 页，共 {pages} 页"),
    "stay": say("请在座位上等候"),
    "official": say("唱票过程，以总监票人报告的结果为准"),
    "code": say("结果码 {code}"),
    "stale": say("计票台没有连上，画面不是最新的"),
    "restarted": say("计票台重新启动过，请用新地址打开大屏"),
}


class HallPages:
    """The screen, and the stream that keeps it up to date."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages
        self._called, self._mine = CalledVotes(), Lock()
        self._kept: tuple[int, Board] = (-1, [])

    def routes(self) -> list[BaseRoute]:
        """Return where the screen and its stream stand."""
        from starlette.routing import Route

        return [Route("/", self.screen), Route("/events", self.events), Route("/board", self.poll)]

    def screen(self, request: Request) -> Response:
        """Show the screen as things stand."""
        shown: Board = []
        with suppress(Problems):  # they are for the people at the desk, not for the hall
            shown = self._board()
        words = self.pages.words(WORDS)
        return self.pages.show("hall.html", data=self.pages.data({"contests": shown, "words": words}))

    def poll(self, request: Request) -> Response:
        """Return the board once, for a browser whose stream broke."""
        return JSONResponse(self._board(), headers={"cache-control": "no-store"})

    def events(self, request: Request) -> Response:
        """Send the board now and at every change, until the desk closes."""
        return StreamingResponse(self._events(), media_type="text/event-stream", headers={"cache-control": "no-store"})

    async def _events(self) -> AsyncIterator[str]:
        from starlette.concurrency import run_in_threadpool

        async for version in self.pages.changes():
            with suppress(Problems):
                shown = await run_in_threadpool(self._at, version)
                yield f"data: {self.pages.data(shown)}\n\n"

    def _board(self) -> Board:
        with self._mine:
            return board(self.desk, self._called)

    def _at(self, version: int) -> Board:
        """Return the board of a moment; all screens that stand open share it."""
        with self._mine:
            if self._kept[0] != version:
                self._kept = version, board(self.desk, self._called)
            return self._kept[1]
