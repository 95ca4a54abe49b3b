"""A team's workbook that was last saved before the day of the vote (选举日以前保存的录入表): a rehearsal's, left over.

Clocks are wrong and files are made by programs, so one early date alone says nothing. It does where the other teams'
files bear a later day, or the clock of the computer that counts the day of the vote.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date, timedelta
from pathlib import Path

from tally.ballots.notes.other_occasion import WHOSE
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.sheets.markup.archive import Archive

_MODIFIED = regex(rb"<dcterms:modified[^>]*>(20\d\d-\d\d-\d\d)")
_MOST_FILES, _MOST_BYTES = 64, 1 << 20
_A_DAY = timedelta(1)  # the date is that of Greenwich
_A_YEAR = timedelta(366)  # earlier dates are those that programs put into every file


def saved_early(election: Election, files: Sequence[str]) -> Iterator[Problem]:
    """Warn of ballot `files` that say they were saved before the vote, where it is its day or another was saved on
    that (T877)."""
    today = bool(election.title) and election.date == date.today()  # a trial count knows no day of the vote
    if (election.mode == "official" or not election.title) and (today or files[1:]) and len(files) <= _MOST_FILES:
        saved = {file: day for file in files if (day := _saved(election.folder / file))}
        others = election.date in saved.values()
        early = _before(election.date, saved) if election.title and (today or others) else {}
        for file, day in early.items():
            found = say("这个文件最后一次保存是在{day}，那时还没有投票", day=day.isoformat())
            yield warning("T877", file, say("{found}；别的组的是当天保存的", found=found) if others else found, WHOSE)
        yield from () if early else _before_the_others(saved, election.date)


def _before_the_others(saved: Mapping[str, date], voted: date) -> Iterator[Problem]:
    """Warn where no day of the vote tells. A file that was corrected days after it leaves most of them early."""
    last = max(saved.values(), default=voted)
    early = _before(last, saved)
    for file, day in early.items() if 2 * len(early) + (voted in early.values()) <= len(saved) else ():
        found = say("这个文件最后一次保存是在{day}，别的组的是在{last}", day=day.isoformat(), last=last.isoformat())
        yield warning("T877", file, found, WHOSE)


def _before(last: date, saved: Mapping[str, date]) -> dict[str, date]:
    return {file: day for file, day in saved.items() if _A_DAY < last - day < _A_YEAR}


def _saved(path: Path) -> date | None:
    """Return the day that a workbook bears; of other formats the file system's, which copying may move but forward."""
    with suppress(OSError, Problems, ValueError, OverflowError):
        if path.suffix.lower() != ".xlsx":
            return date.fromtimestamp(path.stat().st_mtime)
        if path.stat().st_size <= _MOST_BYTES:
            found = _MODIFIED.search(Archive(path.read_bytes(), path.name).small("docProps/core.xml"))
            return date.fromisoformat(found[1].decode()) if found else None
    return None
