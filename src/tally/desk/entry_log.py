"""What one typist has typed of one contest (录入底账): a file that only grows, `entry/committee-甲.jsonl`.

Each line holds one ballot, or the form that the ballots after it are on, and the SHA-256 of the line before it. A line
counts once it is on the disk; one that was cut off at the end was never acknowledged. A ballot typed again says which
line it replaces, and that line stays; so does one that was typed by mistake, which a later line strikes out. So the
file can be copied at any moment, and a change by hand shows.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from threading import Lock
from typing import Any

from tally.desk.entries import Entries, Renumbering
from tally.desk.other_computer import Brought, brings, written_over
from tally.desk.typed import Form, Signs, TypedBallot
from tally.documents.sources import OUT
from tally.domain.failure import reason_of
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error
from tally.records.atomic import refuse_sealed
from tally.records.locks import locked
from tally.records.store import ENTRIES

SUFFIX = ".jsonl"
LOCK = ".desk.lock"
SECONDS_TO_WAIT = 10


class NumberTakenError(Exception):
    """Another ballot has this number, and the new one does not say that it replaces it."""


def entry_file(folder: Path, contest: str, typist: str) -> Path:
    """Return where a typist's ballots of a contest are kept."""
    return folder / ENTRIES / f"{contest}-{typist}{SUFFIX}"


class EntryLog:
    """The file of a typist's ballots of one contest, read when it has changed; pages and boards ask it at once."""

    def __init__(self, path: Path, signs: Signs) -> None:
        self.path, self.signs = path, signs
        self._kept: tuple[tuple[int, int] | None, Entries] = (None, Entries(path.name, signs))
        self._mine = Lock()
        self._in_their_place: set[str] = set()

    def read(self) -> Entries:
        """Return what stands in the file now; raises `Problems` (T841) when it cannot be read."""
        with self._mine:
            return self._read()

    def _read(self) -> Entries:
        known, entries = self._kept
        try:
            stamp = _stamp(self.path)
            if stamp == known:
                return entries
            content = self.path.read_bytes() if stamp else b""
        except OSError as failure:
            found = say("读不了录入底账：{reason}", reason=reason_of(failure))
            remedy = say("检查文件夹权限；不要删去这个文件")
            raise Problems([error("T841", self.path.name, found, remedy)]) from failure
        self._kept = stamp, Entries(self.path.name, self.signs).with_lines(content)
        self._in_their_place |= written_over(entries, self._kept[1])
        return self._kept[1]

    def overwritten(self) -> tuple[int, ...]:
        """Return the numbers of ballots that stood otherwise here until another file was copied over this one, and
        were not saved again since. Only a desk that was running then knows."""
        return (*sorted(number for number, slip in self.read().last_slips.items() if slip in self._in_their_place),)

    def add(
        self,
        form: Form,
        ballot: TypedBallot,
        slip: str,
        *,
        again: bool = False,
        renumbered: int | None = None,
        seen: int | None = None,
        settles: Sequence[int | str] = (),
        shared: bool = False,
    ) -> Entries:
        """Write one ballot, wait until it is on the disk, and return what stands then; `slip` is the page's own mark
        of it, so that one sent twice is kept once. A ballot on which the typists differ `settles` their two lines;
        one whose number another page had taken meanwhile shows that the typist's seat is `shared`.

        Raises `NumberTakenError` unless the ballot is typed `again` in place of the line that the page has `seen`, and
        where ballots have got other numbers since the page learnt them (`renumbered`); or `Problems` (T640, T843) when
        it cannot be written: it was not acknowledged then.
        """
        with self._mine, _alone(self.path.parent):
            entries = self._read()
            there = entries.ballots.get(ballot.number)
            if there == ballot and entries.slips.get(slip) == ballot.number:
                return entries
            if (there is not None and not again) or renumbered not in (None, entries.renumbered):
                raise NumberTakenError
            if again and seen not in (None, entries.lines.get(ballot.number)):
                raise NumberTakenError
            more = {key: value for key, value in (("settles", list(settles)), ("shared", shared)) if value}
            self._append(entries, form, [_line(entries, ballot, slip) | more])
            return self._kept[1]

    def renumber(self, change: Renumbering, known: int | None = None) -> Entries:
        """Give the ballots from a number on other numbers, and return what stands then.

        Raises `NumberTakenError` where they got others since the page learnt them (`known`), or there is no such
        ballot.
        """
        with self._mine, _alone(self.path.parent):
            entries = self._read()
            if entries.form is None or change.number not in entries.ballots or known not in (None, entries.renumbered):
                raise NumberTakenError
            self._append(entries, entries.form, [change.as_json(entries.lines)])
            return self._kept[1]

    def respell(self, old: str, new: str) -> None:
        """Let the ballots that stand have one candidate under another spelling."""
        with self._mine, _alone(self.path.parent):
            entries = self._read()
            if entries.form is not None and entries.form.respelt([old, new]):
                self._append(entries, entries.form, [{"respelt": [old, new]}])

    def add_all(self, others: Entries) -> tuple[Entries, Brought]:
        """Add what another computer's file `brings`; return what stands then, and what that was."""
        with self._mine, _alone(self.path.parent):
            entries = self._read()
            brought = brings(others, entries)
            lines = [
                _line(entries, ballot, slip) | {"brought": True, **others.typed_otherwise(slip)}
                for ballot, slip in (*brought.corrected, *brought.new)
            ]
            if lines and others.form is not None:
                self._append(entries, others.form, lines)
            return self._kept[1], brought

    def _append(self, entries: Entries, form: Form, lines: Sequence[Mapping[str, Any]]) -> None:
        """Write lines below those that count, the form and signs first where they are others; raises `Problems`
        (T634) once the election is sealed."""
        refuse_sealed(self.path.parents[1] / OUT)
        known = (entries.form, entries.written_in) == (form, self.signs)
        headed = lines if known else [{"form": form.as_json(), "signs": dict(self.signs)}, *lines]
        content = b"".join(_chained(headed, entries.last))
        if replace(entries, problems=()).with_lines(content).problems:  # nothing is acknowledged that would not count
            raise Problems([unfit(self.path.name)])
        _write(self.path, entries.end, content)
        self._kept = _stamp(self.path), entries.with_lines(content)


def unfit(where: str) -> Problem:
    """Return that what was sent is no ballot of this form (T843)."""
    return error("T843", where, say("这张票的内容和选票对不上"), say("刷新这一页，再录这张票"))


def _line(entries: Entries, ballot: TypedBallot, slip: str) -> dict[str, Any]:
    replaced = {"replaces": entries.lines[ballot.number]} if ballot.number in entries.lines else {}
    return {**ballot.as_json(), "slip": slip, **replaced}


def _stamp(path: Path) -> tuple[int, int] | None:
    if not path.exists():
        return None
    stat = path.stat()
    return stat.st_size, stat.st_mtime_ns


@contextmanager
def _alone(folder: Path) -> Iterator[None]:
    """Hold the folder's lock: two pages, or two desks, never write over each other (T842)."""
    try:
        with locked(folder / LOCK, SECONDS_TO_WAIT):
            yield
    except TimeoutError as busy:
        found = say("另一个程序占着录入底账")
        raise Problems([error("T842", folder.name, found, say("关掉另一个计票台，再按一次 Enter"))]) from busy
    except OSError as failure:
        raise Problems([_not_written(folder, failure)]) from failure


def _write(path: Path, end: int, content: bytes) -> None:
    """Write at the end of what counts: what was cut off there was never acknowledged."""
    try:
        new = not path.exists()
        with path.open("xb" if new else "r+b") as file:
            file.truncate(end)
            file.seek(end)
            try:
                file.write(content)
                file.flush()
                os.fsync(file.fileno())
            except OSError:
                os.truncate(path, end)  # what nobody was told of must not be read later
                raise
        if new:
            _sync_folder(path.parent)
    except OSError as failure:
        raise Problems([_not_written(path, failure)]) from failure


def _not_written(path: Path, failure: OSError) -> Problem:
    found = say("这张票没有存下来：{reason}", reason=reason_of(failure))
    return error("T640", path.name, found, say("清出磁盘空间、检查文件夹权限，再按一次 Enter；票先留在手里"))


def _chained(lines: Sequence[Mapping[str, Any]], before: str) -> Iterator[bytes]:
    for line in lines:
        text = json.dumps({**line, "before": before}, ensure_ascii=False, separators=(",", ":")).encode()
        before = hashlib.sha256(text).hexdigest()
        yield text + b"\n"


def _sync_folder(folder: Path) -> None:
    """Make the new file's name last too, where folders can be synced."""
    if hasattr(os, "O_DIRECTORY"):
        handle = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
