"""Text files whose line ends, encoding or layout were changed by an editor, a mail program or a download."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any

from tally.domain.check_code import canonical

_MARK = b"\xef\xbb\xbf"


def as_written(content: bytes) -> bytes:
    """Return a text as the program wrote it.

    >>> as_written(b"\\xef\\xbb\\xbf{\\r\\n}\\r\\n")
    b'{\\n}\\n'
    """
    return content.removeprefix(_MARK).replace(b"\r\n", b"\n")


def recoded(content: bytes) -> bytes:
    """Return a text as the program wrote it, also one saved as "ANSI" or "Unicode", or with other empty lines below.

    >>> {recoded("当选\\r\\n\\r\\n".encode(code)).decode() for code in ("gbk", "utf-16", "utf-8-sig")}
    {'当选\\n'}
    """
    for code in ("utf-16",) if content.startswith((b"\xff\xfe", b"\xfe\xff")) else ("utf-8", "gb18030"):
        with suppress(UnicodeError):
            return as_written(content.decode(code).encode()).rstrip(b"\n") + b"\n"
    return content


def script_as_written(content: bytes) -> bytes:
    """Return a script as `as_written` does, without empty lines that an editor has left at its end."""
    return as_written(content).rstrip(b"\n") + b"\n"


def json_as_written(content: bytes) -> bytes:
    """Return JSON as the program wrote it, however it was laid out since; anything else as `recoded` does."""
    with suppress(ValueError, RecursionError):
        if isinstance(read := read_json(content), dict):
            return canonical(read)
    return recoded(content)


def read_json(content: bytes) -> Any:
    """Return what JSON holds, in any encoding; raises ValueError."""
    return json.loads(recoded(content), object_pairs_hook=_each_key_once)


def _each_key_once(pairs: list[tuple[str, object]]) -> dict[str, object]:
    """Of a key that stands twice people read the first, and programs the last."""
    if len(found := dict(pairs)) < len(pairs):
        raise ValueError
    return found
