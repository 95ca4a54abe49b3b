"""The record's canonical text and the two codes that papers carry.

The check code (核验码) is of the whole record; the figure code (结果码) is of one contest's table, and anybody who
counts the ballots again can work it out.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from json.encoder import encode_basestring
from typing import Any

_CROCKFORD = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_WORDS = {None: "null", True: "true", False: "false"}
BALLOT_MARK, REHEARSAL_MARK = "TALLY-", "TALLY+"


def canonical(record: Mapping[str, object]) -> bytes:
    """Return the one text a record has: sorted keys, two spaces, UTF-8, a final newline.

    >>> canonical({"b": 1, "a": "甲"}).decode()
    '{\\n  "a": "甲",\\n  "b": 1\\n}\\n'
    """
    return _joined(_entries(record))


def _text(value: object, line: str) -> str:
    """Return what `json.dumps` gives with `sort_keys` and `indent=2`, in less than half the time; `line` begins one."""
    if isinstance(value, str):
        return encode_basestring(value)
    if type(value) is int:
        return str(value)
    if value is None or type(value) is bool:
        return _WORDS[value]
    inner = f"{line}  "
    if isinstance(value, (dict, Mapping)):
        parts = [
            f"{encode_basestring(key)}: {part if type(part) is int else _text(part, inner)}"
            for key, part in sorted(value.items())
        ]
        return f"{{{inner}{f',{inner}'.join(parts)}{line}}}" if parts else "{}"
    if isinstance(value, (list, tuple)):
        parts = [str(part) if type(part) is int else _text(part, inner) for part in value]
        return f"[{inner}{f',{inner}'.join(parts)}{line}]" if parts else "[]"
    return json.dumps(value)


def check_code(record: Mapping[str, object]) -> str:
    """Return the check code: ten bytes of the text's SHA-256, the key `check_code` left out, in Crockford's base 32.

    >>> check_code({"schema": 1}) == check_code({"schema": 1, "check_code": "whatever"})
    True
    """
    return _code_of(_entries(record))


def figure_code(contest: Mapping[str, Any]) -> str:
    """Return the figure code of a contest's record: five bytes of the SHA-256 over names, figures and the elected.

    >>> people = [{"name": "甲", "approve": 2, "oppose": 1, "abstain": 0, "unclear": 0}]
    >>> figure_code({"id": "a", "candidates": people, "write_ins": [], "outcome": {"elected": ["甲"]}})
    'YXY9-D6J8'
    """
    figures = ("name", "approve", "oppose", "abstain", "unclear")
    table = [
        contest["id"],
        [[person[key] for key in figures] for person in contest["candidates"]],
        [[person["name"], person["approve"]] for person in contest["write_ins"]],
        contest["outcome"]["elected"],
    ]
    text = json.dumps(table, ensure_ascii=False, separators=(",", ":"))
    return _in_fours(_letters(text.encode("utf-8"), 8))


def is_whole(record: Mapping[str, object], content: bytes) -> bool:
    """Whether a record's check code fits and these bytes are the canonical ones.

    >>> record = {"a": "甲", "check_code": check_code({"a": "甲"})}
    >>> is_whole(record, canonical(record)), is_whole(record, canonical(record) + b"x")
    (True, False)
    """
    entries = _entries(record)
    return content == _joined(entries) and record.get("check_code") == _code_of(entries)


def _entries(record: Mapping[str, object]) -> dict[str, str]:
    return {key: _text(record[key], "\n  ") for key in sorted(record)}


def _joined(entries: Mapping[str, str]) -> bytes:
    parts = ",\n  ".join(f"{encode_basestring(key)}: {text}" for key, text in entries.items())
    return (f"{{\n  {parts}\n}}\n" if parts else "{}\n").encode("utf-8")


def _code_of(entries: Mapping[str, str]) -> str:
    return _in_fours(_letters(_joined({key: text for key, text in entries.items() if key != "check_code"}), 16))


def _letters(content: bytes, count: int) -> str:
    """Return the first `count` digits, in Crockford's base 32, of a content's SHA-256."""
    number = int.from_bytes(hashlib.sha256(content).digest(), "big")
    return "".join(_CROCKFORD[number >> shift & 31] for shift in range(251, 251 - 5 * count, -5))


def _in_fours(letters: str) -> str:
    return "-".join(letters[start : start + 4] for start in range(0, len(letters), 4))


def ballot_code(
    kind: str, office: str, candidates: Sequence[str], seats: int, writein_boxes: int, *, rehearsal: bool = False
) -> str:
    """Return what the QR code of a ballot says, the same on each: the kind, and a code of what is printed on it.

    >>> ballot_code("DW", "党委委员", ["王小满", "白露"], 1, 1)
    'TALLY-DW9AK538KQ'
    """
    printed = json.dumps([office, list(candidates), seats, writein_boxes], ensure_ascii=False, separators=(",", ":"))
    return f"{REHEARSAL_MARK if rehearsal else BALLOT_MARK}{kind}{_letters(printed.encode('utf-8'), 8)}"
