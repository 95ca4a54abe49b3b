"""Text files whose line ends or first bytes were changed by an editor, a mail program or a download."""

from __future__ import annotations

_MARK = b"\xef\xbb\xbf"


def as_written(content: bytes) -> bytes:
    """Return a text as the program wrote it.

    >>> as_written(b"\\xef\\xbb\\xbf{\\r\\n}\\r\\n")
    b'{\\n}\\n'
    """
    return content.removeprefix(_MARK).replace(b"\r\n", b"\n")
