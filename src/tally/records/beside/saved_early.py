"""A team's workbook that was last saved before the day of the vote (选举日以前保存的录入表): a rehearsal's, left over.

Clocks are wrong and files are made by programs, so one early date alone says nothing. It does where the other teams'
files bear the day itself, or the clock of the computer that counts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, timedelta
from pathlib import Path

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.sheets.markup.package import Archive

_MODIFIED = regex(rb"<dcterms:modified[^>]*>(20\d\d-\d\d-\d\d)")
_MOST_FILES, _MOST_BYTES = 64, 1 << 20
_A_DAY = timedelta(1)  # the date is that of Greenwich
_A_YEAR = timedelta(366)  # earlier dates are those that programs put into every file


def saved_early(election: Election, files: Sequence[str]) -> Iterator[Problem]:
    """Warn of ballot `files` that say they were saved before the vote, where it is its day or another was saved on
    that (T877)."""
    today = bool(election.title) and election.date == date.today()  # a trial count knows no day of the vote
    if election.mode == "official" and (today or files[1:]) and len(files) <= _MOST_FILES:
        saved = {file: day for file in files if (day := _saved(election.folder / file))}
        others = election.date in saved.values()
        for file, day in saved.items() if today or others else ():
            if _A_DAY < election.date - day < _A_YEAR:
                found = say("这个文件最后一次保存是在{day}，那时还没有投票", day=day.isoformat())
                found = say("{found}；别的组的是当天保存的", found=found) if others else found
                remedy = say("核对是不是这次选举的票：不是的，换成正式的录入；是的，不用改")
                yield warning("T877", file, found, remedy)


def _saved(path: Path) -> date | None:
    with suppress(OSError, Problems, ValueError):
        if path.suffix.lower() == ".xlsx" and path.stat().st_size <= _MOST_BYTES:
            found = _MODIFIED.search(Archive(path.read_bytes(), path.name).small("docProps/core.xml"))
            return date.fromisoformat(found[1].decode()) if found else None
    return None
