"""result.json on disk: written whole or not at all, and read only when it is what the program wrote."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path, PurePosixPath
from typing import Any

from tally.domain.check_code import canonical, is_whole
from tally.domain.failure import reason_of
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, warning
from tally.domain.text_file import as_written, json_as_written
from tally.records.atomic import SEAL, write_atomically
from tally.records.record import SCHEMA

FILE = "result.json"
REPLACED = "replaced"
ENTRIES = "entry"  # the folder of an election that holds what was typed at the desk
SCANS = "scan"  # the folder of an election that holds scanned ballots: the workbook made of them, and their pictures
STARTER = "计票台"  # the file that opens the desk by a double click, made anew for each computer
OUTSIDE = frozenset({"ballots", "second", "previous"})  # the inputs that may lie outside the election's folder
_FIGURES = ("name", "approve", "oppose", "abstain", "unclear", "elected")
# What every record has; a list says what each of its items has. Others may be absent in records of older versions.
_NEEDED: Mapping[str, Any] = {
    "election": dict.fromkeys(("title", "unit", "term", "date", "rules", "stage", "mode")),
    "method": dict.fromkeys(("legend", "ballot_order")),
    "entry": None,
    "attendance": {"entitled": None, "present": None, "quorum": dict.fromkeys(("need", "holds"))},
    "inputs": [dict.fromkeys(("role", "path", "sha256"))],
    "contests": [
        {
            **{"id": str, "office": str, "seats": int},
            "margin": dict.fromkeys(("candidates", "extra", "need", "max_candidates", "holds", "waived")),
            "ballots": dict.fromkeys(
                ("issued", "voted", "voted_from", "collected", "collected_from", "valid", "invalid", "invalid_reasons")
            ),
            "majority": dict.fromkeys(("base", "base_count", "need")),
            "candidates": [dict.fromkeys(_FIGURES)],
            "write_ins": [dict.fromkeys(("name", "approve", "elected"))],
            "piles": [dict.fromkeys(("name", "drawn", "valid", "invalid", "candidates"))],
            "doubtful": dict.fromkeys(("ballots", "could_change_result")),
            "outcome": dict.fromkeys(("status", "elected", "tied", "open_seats", "next")),
        }
    ],
    **dict.fromkeys(("waivers", "problems", "check_code")),
}


def write_record(record: Mapping[str, Any], directory: Path) -> Path:
    """Write the record into a folder, made when missing; raises `Problems` (T64x) and leaves an older one whole."""
    path = directory / FILE
    write_atomically(path, canonical(record))
    return path


def read_record(path: Path) -> dict[str, Any]:
    """Read a record.

    Raises `Problems`: T601 no such file, T602 no record, T603 an unknown schema, T604 a check code that does not fit
    (the record was changed by hand), T605 a missing part.
    """
    record, content = parse_record(path)
    if not is_whole(record, content):
        raise Problems([changed(path)])
    return record


def parse_record(path: Path) -> tuple[dict[str, Any], bytes]:
    """Read a record and its bytes without asking whether its check code fits; see `read_record` for the problems."""
    try:
        content = as_written(path.read_bytes())
    except FileNotFoundError:
        if path.with_name(SEAL).is_file():
            found = say("选举已封存，计票记录却不在这个文件夹里")
            raise _refused("T601", path, found, say("从备份取回，或向保管封存文件夹的人要")) from None
        if path.parent.parent.name == "replaced":
            found = say("更正以前的这份记录不在这个文件夹里")
            raise _refused("T601", path, found, say("从备份取回，或向保管封存文件夹的人要")) from None
        if path.parent.name == "out" and path.parent.with_name(FILE).is_file():
            remedy = say("把它和文书、日志等程序写出的文件放回 out/，再核对")
            raise _refused("T601", path, say("计票记录不在 out/ 里，在它的上一层"), remedy) from None
        if any(one.name == f"out\\{FILE}" for one in path.parent.parent.glob(f"out?{FILE}")):
            found = say("解压时没有建出文件夹：out 里的文件都叫“out\\…”")
            raise _refused("T601", path, found, say("换一个解压软件再解一次；不要重新计票")) from None
        beside = sorted(path.parent.parent.glob(f"*/{FILE}")) if path.parent.name == "out" else []
        moved = [say("旁边有 {file}：out/ 改过名的，改回来；否则先运行 tally count", file=str(one)) for one in beside]
        raise _refused("T601", path, say("这里没有计票记录"), [*moved, say("先运行 tally count")][0]) from None
    except OSError as exception:
        reason = reason_of(exception)
        raise _refused(
            "T601", path, say("打不开计票记录：{reason}", reason=reason), say("先运行 tally count")
        ) from exception
    try:
        record = json.loads(content.decode("utf-8"))
    except (ValueError, RecursionError) as exception:
        if isinstance(exception, UnicodeDecodeError) and b'"check_code"' in content.replace(b"\0", b""):
            raise _refused("T602", path, say("不是 UTF-8 编码"), say("用记事本另存为 UTF-8，再核对")) from exception
        raise _refused("T602", path, say("这不是计票记录"), _anew(path)) from exception
    if not isinstance(record, dict):
        raise _refused("T602", path, say("这不是计票记录"), _anew(path))
    if record.get("schema") != SCHEMA:
        found = say("不认识的记录版本 {schema}", schema=str(record.get("schema"))[:20])
        raise _refused("T603", path, found, say("用写出这份记录的版本，或更新的 tally"))
    inputs, contests = record.get("inputs", []), record.get("contests", [])
    if not (isinstance(inputs, list) and isinstance(contests, list) and all(map(_is_input, inputs))):
        raise _refused("T602", path, say("这不是计票记录"), _anew(path))
    earlier = {"previous": {"check_code": str}} if record.get("previous") else {}
    missing = list(_missing(record, {**_NEEDED, **earlier}))
    if missing:
        found = say("记录缺少：{parts}", parts=tuple(missing))
        raise _refused("T605", path, found, _anew(path))
    return record, content


def _anew(path: Path) -> Message:
    """Say how to come by a record in place of one that is damaged."""
    if path.name == FILE and path.with_name(SEAL).is_file():
        return say(
            "从备份取回；没有的，在目录的副本里启封，用 counted.zip 里的原件重新计票：核验码与公布单相同就没有变"
        )
    if path.name == SEAL or path.suffix.lower() != ".json":
        return say("计票记录是 out/result.json；在选举目录里运行的，不用写文件名")
    return say("重新运行 tally count")


def _missing(value: object, needed: object, path: str = "") -> Iterator[str]:
    """Yield the path of every part that a record lacks, or has as something else.

    >>> list(_missing({"contests": [{"id": "a"}]}, {"contests": [{"id": None, "seats": None}], "entry": None}))
    ['contests[1].seats', 'entry']
    """
    if isinstance(needed, Mapping):
        for key, inside in needed.items():
            if not isinstance(value, Mapping) or key not in value:
                yield f"{path}{key}"
            else:
                yield from _missing(value[key], inside, f"{path}{key}" + ("" if isinstance(inside, list) else "."))
    elif isinstance(needed, list) and isinstance(value, list):
        for number, item in enumerate(value, start=1):
            yield from _missing(item, needed[0], f"{path}[{number}].")
    elif isinstance(needed, list) or (isinstance(needed, type) and not isinstance(value, needed)):
        yield path.removesuffix(".")


def _is_input(entry: object) -> bool:
    """Whether an input is named as the program names it; only ballots and an earlier record lie outside the folder."""
    if not isinstance(entry, dict) or not all(isinstance(entry.get(key), str) for key in ("role", "path", "sha256")):
        return False
    path = entry["path"]
    while entry["role"] in OUTSIDE and leads_out(path):
        path = path.removeprefix("../")
    return is_below(path)


def leads_out(path: str) -> bool:
    """Whether the path of an input leads out of the election's folder."""
    return path.startswith("../")


def is_below(path: str) -> bool:
    """Whether a path leads into the folder that it is read in, and nowhere else.

    >>> is_below("ballots/a.xlsx"), is_below("../a.xlsx"), is_below("/a.xlsx"), is_below("c:a.xlsx")
    (True, False, False, False)
    """
    named = PurePosixPath(path)
    return bool(named.parts) and not named.is_absolute() and ".." not in named.parts and ":" not in named.parts[0]


def changed(path: Path) -> Problem:
    """Return the problem (T604) that a record changed by hand is; of one that was only laid out anew, that."""
    name = "/".join(path.parts[-3:]) if path.parent.parent.name == REPLACED else path.name
    with suppress(Problems, ValueError, RecursionError):
        record, content = parse_record(path)
        written = canonical(record)
        if is_whole(record, written) and json_as_written(content) == written:
            found = say("记录只是空格、换行变了，内容与核验码 {code} 相符", code=record["check_code"])
            return error("T604", name, found, say("从备份取回；还没有封存的，再运行一次 tally count"))
    return error(
        "T604",
        name,
        say("核验码与内容不符，记录被改动过"),
        say("不要使用这份记录；重新运行 tally count，或从备份取回"),
    )


def _refused(code: str, path: Path, found: Message, remedy: Message) -> Problems:
    return Problems([error(code, path.name, found, remedy)])


def as_typed(entry: Mapping[str, Any], file: Path | None) -> str:
    """Return an input that lies at `file` as the command line takes it (`file#sheet`)."""
    return str(file) if entry.get("sheet") is None else f"{file}#{entry['sheet']}"


def outside(record: Mapping[str, Any], folder: Path) -> Iterator[Problem]:
    """Warn of ballots, and of lists and rules that the settings name, which will not travel with `folder` (T606)."""
    found = say("这个文件在选举目录以外：拿到目录的人没有它，复核时会说找不到")
    remedy = say("还没有签字的，把它移进选举目录再计票（封存了的先启封）；否则连它一起公布")
    for file in record["inputs"]:
        if file["role"] != "previous" and leads_out(file["path"]):
            yield warning("T606", file["path"], found, remedy)
        elif file["role"] in ("candidates", "rules", "strokes") and not (folder / file["path"]).is_file():
            copy = say("把它复制进选举目录，election.toml 里只写文件名，再计票（封存了的先启封）；否则别人复核不了")
            yield warning("T606", file["path"], found, copy)
