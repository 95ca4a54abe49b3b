"""Who may do what (角色): a key for each role, in the address that is printed, then in a cookie of that role's path.

The hall's screen cannot type, one typist cannot see the other's ballots. Keys end with the process.
"""

from __future__ import annotations

import secrets
import socket
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any
from urllib.parse import parse_qs, quote

from tally.domain.failure import reason_of
from tally.domain.frozen import frozen
from tally.domain.message import Message, Translate, say
from tally.domain.problem import Problems, error

Scope = Mapping[str, Any]
App = Callable[[Any, Any, Any], Awaitable[None]]
ROLES: Mapping[str, str] = {"host": "主持", "a": "录入甲", "b": "录入乙", "watch": "监票", "hall": "大屏"}
TYPISTS: Mapping[str, str] = {"a": "甲", "b": "乙"}
HOME = "127.0.0.1"
PORT, TRIED = 8765, 20
OPEN = "static"  # what holds nothing of an election
# Programs that drive the pages ask them questions by eval; nothing that people write becomes a script.
POLICY = (
    "default-src 'self'; script-src 'self' 'unsafe-eval'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
    "frame-ancestors 'none'"
)

SEALED = (
    (b"content-security-policy", POLICY.encode()),
    (b"x-content-type-options", b"nosniff"),
    (b"referrer-policy", b"same-origin"),  # with none at all browsers name no origin either
)
AGAIN = say("计票台重新启动过，或者地址不全。请用启动计票台时显示的新地址打开。没有显示“已存”的那张票，要重新录。")
PAGE = """<!doctype html><html lang="{lang}"><head><meta charset="utf-8"><title>{title}</title>
<link rel="stylesheet" href="/static/desk.css"></head>
<body><main><h1>{title}</h1><p class="card">{text}</p></main></body></html>"""


def listen(address: str | None, port: int | None) -> socket.socket:
    """Return an open socket at the port asked for, or the first free one; raises `Problems` (T845)."""
    for number in [port] if port is not None else range(PORT, PORT + TRIED):
        listening = socket.socket()
        listening.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            listening.bind((address or HOME, number))
            listening.listen()  # until then another desk may take the same port
        except OSError as failure:
            listening.close()
            reason = reason_of(failure)
        else:
            return listening
    found = say("打不开 {address} 的端口 {port}：{reason}", address=address or HOME, port=port or PORT, reason=reason)
    raise Problems([error("T845", "tally desk", found, say("用 --port 换一个端口；--lan 要写这台电脑自己的地址"))])


@frozen
class Keys:
    """The addresses that this desk answers under, and a key for each role."""

    origins: tuple[str, ...]
    by_role: Mapping[str, str]

    @classmethod
    def fresh(cls, hosts: Sequence[str], port: int) -> Keys:
        """Return new keys for a desk at these names of this machine."""
        return cls(
            tuple(f"http://{host}:{port}" for host in hosts), {role: secrets.token_urlsafe(12) for role in ROLES}
        )

    @property
    def in_hall(self) -> bool:
        """Whether other computers may come in."""
        return not self.origins[0].startswith("http://127.")

    def address(self, role: str, path: str = "", origin: str = "") -> str:
        """Return the address that lets its reader in as `role`."""
        return f"{origin or self.origins[0]}/{role}/{quote(path)}?key={self.by_role[role]}"


class Guard:
    """Lets a request through to the pages only with a name of this machine, our own origin and the role's key."""

    def __init__(self, app: App, keys: Keys, translate: Translate) -> None:
        self.app, self.keys, self.translate = app, keys, translate

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Answer with 403 and what to do, or hand the request on."""
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        headers = {name.decode("latin-1"): value.decode("latin-1") for name, value in scope["headers"]}
        role = scope["path"].split("/")[1]
        origin = f"http://{headers.get('host', '')}"
        sent = parse_qs(scope["query_string"].decode("latin-1")).get("key", [""])[0]
        if origin not in self.keys.origins or (
            scope["method"] not in ("GET", "HEAD") and headers.get("origin") != origin
        ):
            await self._refuse(send, 403, say("这个地址不是计票台的。"))
        elif role in ROLES and sent:
            await self._enter(scope, send, role, sent)
        elif role in ROLES and not self._known(role, _cookies(headers.get("cookie", "")).get(self._cookie(role), "")):
            await self._refuse(send, 403, AGAIN)
        elif role in ROLES or role in ("", OPEN):
            await self.app(scope, receive, _sealed(send))
        else:
            await self._refuse(send, 404, say("没有这一页。"))

    async def _enter(self, scope: Scope, send: Any, role: str, sent: str) -> None:
        """Move the key from the address into a cookie that only this role's pages receive."""
        if not self._known(role, sent):
            await self._refuse(send, 403, AGAIN)
            return
        cookie = f"{self._cookie(role)}={sent}; Path=/{role}/; HttpOnly; SameSite=Strict"
        await _answer(send, 303, "", [("location", quote(scope["path"])), ("set-cookie", cookie)])

    def _known(self, role: str, key: str) -> bool:
        return secrets.compare_digest(key.encode(), self.keys.by_role[role].encode())

    def _cookie(self, role: str) -> str:
        """Return the cookie's name; browsers keep the cookies of all ports of a machine together."""
        return f"tally-{self.keys.origins[0].rpartition(':')[2]}-{role}"

    async def _refuse(self, send: Any, status: int, why: Message) -> None:
        title, text = self.translate("计票台"), why.render(self.translate)
        await _answer(send, status, PAGE.format(lang=self.translate("zh-CN"), title=title, text=text))


def _cookies(header: str) -> dict[str, str]:
    pairs = (part.strip().partition("=") for part in header.split(";"))
    return {name: value for name, _, value in pairs}


def _sealed(send: Any) -> Callable[[Any], Awaitable[None]]:
    """Add to every answer that nothing from outside may come into our pages, nor they into others."""

    async def sending(message: Any) -> None:
        if message["type"] == "http.response.start":
            message["headers"] = [*message["headers"], *SEALED]
        await send(message)

    return sending


async def _answer(send: Any, status: int, page: str, headers: Sequence[tuple[str, str]] = ()) -> None:
    listed = [("content-type", "text/html; charset=utf-8"), ("cache-control", "no-store"), *headers]
    encoded = [(name.encode(), value.encode()) for name, value in listed]
    await send({"type": "http.response.start", "status": status, "headers": encoded})
    await send({"type": "http.response.body", "body": page.encode()})
