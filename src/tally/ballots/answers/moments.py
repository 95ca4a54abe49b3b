"""When an answer was handed in (提交时间), however a form or a spreadsheet program has written it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import field, replace
from datetime import datetime, timedelta
from itertools import pairwise

from tally.domain.frozen import frozen
from tally.domain.regex import regex

PAUSE, _LULL = 30, 10  # minutes: between two occasions, and the most within one short one
_A_HALL = 30  # answers; fewer do not show that a vote was short
_NOON = 12 * 60
_MOMENT = regex(r"(\d{1,4}(?:\D\d{1,4}){1,2})\D+(\d\d?):(\d\d)(:\d\d)?.*")
_HALF = regex(r"(?i)(下午|晚上|pm)|上午|am")
_FIGURES = regex(r"\d+")
_SERIAL = regex(r"(?a)4[4-9]\d{3}\.\d{3,17}")  # days since `_DAY_NOUGHT`, as spreadsheets store them
_DAY_NOUGHT, _SECONDS = datetime(1899, 12, 30), 24 * 60 * 60


@frozen
class HandedIn:
    """A day, its figures in the order in which they were written, and the minute of that day."""

    day: str
    minute: int
    to_the_second: bool
    second: int = field(default=0, repr=False, compare=False)


def moment_in(text: str) -> HandedIn | None:
    """Read a day with a time; None where a cell holds anything else.

    >>> moment_in("2027/1/2 下午1:05:09"), moment_in("纸质")
    (HandedIn(day='2027-01-02', minute=785, to_the_second=True), None)
    >>> moment_in("1/2/27 12:05 AM")
    HandedIn(day='01-02-27', minute=5, to_the_second=False)
    >>> moment_in("46397.42069444444")  # pasted as a value, a time loses its format
    HandedIn(day='2027-01-10', minute=605, to_the_second=True)
    """
    if _SERIAL.fullmatch(text):
        text = str(_DAY_NOUGHT + timedelta(seconds=round(float(text) * _SECONDS)))
    if not (match := _MOMENT.fullmatch(text)):
        return None
    hour = int(match[2])
    if (half := _HALF.search(text)) and hour <= 12:
        hour = hour % 12 + 12 * bool(half[1])
    day = "-".join(figure.zfill(2) for figure in _FIGURES.findall(match[1]))
    return HandedIn(day, 60 * hour + int(match[3]), bool(match[4]), int((match[4] or ":0")[1:]))


def time_in(text: str) -> HandedIn | None:
    """Read a time that has no day, as Ctrl+Shift+; puts it; nobody types ballots at one in the night.

    >>> [time_in(text).minute for text in ("8:03", "15:00:20", "1:05")]
    [483, 900, 785]
    """
    found = moment_in(f"1-1-1 {text}")
    return found and replace(found, minute=found.minute + _NOON * (found.minute < _NOON // 2))


def sitting(times: Sequence[int]) -> tuple[int, int]:
    """Return the first and last of some sorted minutes that belong to one occasion, as their middle half does.

    It ends at a lull, if those beyond it reach further away than half an hour and than the occasion lasts. People
    are late for a vote, but not early: before a short one a quarter of an hour is enough.

    >>> vote = [*range(600, 615)]
    >>> sitting([525, 542, 553, 569, 582, *vote]), sitting([582, *vote, 630]), sitting([*vote, 630, 680])
    ((600, 614), (582, 630), (600, 614))
    >>> short = sorted([*range(600, 606)] * 9)
    >>> sitting([580, *short, 625]), sitting([586, *short])
    ((600, 625), (586, 605))
    """
    first, last = times[len(times) // 4], times[-1 - len(times) // 4]
    lulls = [(one, later) for one, later in pairwise(times) if later - one > max(_LULL, last - first)]
    far = max(PAUSE, 2 * (last - first))
    early = min(far, max(PAUSE // 2, 5 * (last - first))) if len(times) >= _A_HALL else far
    begun = max((later for _, later in lulls if times[0] + early < later <= first), default=times[0])
    return begun, min((one for one, _ in lulls if last <= one < times[-1] - far), default=times[-1])


def is_the_day(one: str, other: str) -> bool:
    """Whether two moments may be of one day: a row that was added by hand has no year, or has it elsewhere.

    >>> [is_the_day(day, "2027-01-02") for day in ("01-02", "01-02-27", "01-01", "2027-02-01")]
    [True, True, False, False]
    """
    fewer, more = sorted((Counter(figure[-2:] for figure in day.split("-")) for day in (one, other)), key=Counter.total)
    return one == other or (len(one) != len(other) and fewer <= more)
