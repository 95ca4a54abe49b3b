"""A later vote that was counted in another folder already (同一次投票的另一个目录).

For a third round people run `tally next` where they ran it for the second, and whoever was elected in between is lost.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from heapq import nlargest
from pathlib import Path

from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.outcome import Status
from tally.domain.problem import Problem, Problems, warning
from tally.domain.recorded import Record
from tally.records.journal import codes_expected
from tally.records.store import FILE, parse_record
from tally.records.succession import succession
from tally.records.vote_chain import OUT, seen_from, who_stood, with_later

_People = Collection[tuple[str, str]]  # each a contest's id and a name
_NEIGHBOURS = 32  # the folders changed last: an election may lie on a desktop among thousands
_STRANGE = (Problems, LookupError, TypeError, ValueError, OSError, RuntimeError)  # the last: a loop of links


def prepared_again(record: Record, folder: Path, out: Path, contests: Iterable[Contest]) -> Iterator[Problem]:
    """Warn where `contests` that are to follow a record, in the directory `out`, have elected somebody already
    (T689)."""
    standing = {(contest.id, who.name) for contest in contests for who in contest.candidates}
    later = _following(folder, {record["check_code"], *_codes(folder)}, record["election"]["mode"], out)
    for there, names in _lost(later, standing, _elected(record)):
        yield _again(seen_from(there, folder), names)


def held_before(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where another folder holds the same later vote, or one after seats were reduced here, and elected whom
    this record does not (T689)."""
    yield from _reduced_too_early(record, folder)
    later: dict[Path, Record] = {}
    for home in _built_on(record, folder) if record.get("previous") else ():
        code, codes = record["previous"]["check_code"], _codes(home)  # it may be a vote that was held beside
        later |= _following(home, codes if code in codes else {code}, record["election"]["mode"], folder.parent)
    later.pop(folder.resolve(), None)
    for there, names in _lost(later, who_stood(record), _elected(record)):
        yield _again(seen_from(there, folder), names)


def _reduced_too_early(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where seats are reduced (W9) in a vote though a later one has filled some of them (T689)."""
    decided = (part for part in record["contests"] if part.get("reduce_seats"))
    if reduced := [part for part in decided if part["outcome"]["status"] == Status.COMPLETE]:  # else not adopted
        later = _following(folder, _codes(folder), record["election"]["mode"], folder)
        remedy = say("那一轮算数的，去掉这里的 reduce_seats，重新计票，改写在最后选出了人的那一轮里")
        for there, names in _lost(later, who_stood({"contests": reduced}), _elected(record)):
            found = say("后来的这次投票选出了{names}；现在减少了名额，名单里没有算上", names=names)
            yield warning("T689", seen_from(there, folder), found, remedy)


def _following(home: Path, codes: Collection[str], mode: str, near: Path) -> dict[Path, Record]:
    """Return by folder the records that follow the vote in `home` by one of its check `codes`, in one `mode`.

    A sealed journal cannot tell where the next vote was written, and folders get renamed: so those round `home` and
    `near` are asked too whether they are built on it.
    """
    home = home.resolve()
    known = [*with_later(home, set())]
    found: dict[Path, Record] = {}
    for folder in dict.fromkeys((*known, *_neighbours(home), *_neighbours(near.resolve()))):
        with suppress(*_STRANGE):
            if not (folder / OUT / FILE).is_file():  # not counted yet; reading a pipe would never end
                continue
            other = parse_record(folder / OUT / FILE)[0]
            follows = other["previous"]["check_code"] in codes and other["election"]["mode"] == mode
            if follows and (folder in known or home in _built_on(other, folder)):
                found[folder] = other
    return found


def _codes(home: Path) -> set[str]:
    """Return every check code that a vote has had: a recount gives it another and leaves it the same vote."""
    return {*codes_expected(home / OUT), *(code for pair in succession(home / OUT) for code in pair)}


def _neighbours(folder: Path) -> Iterator[Path]:
    """Yield the folders beside one, and those right below them."""
    for one in _changed_last(folder.parent):
        yield from (one, *_changed_last(one))


def _changed_last(folder: Path) -> list[Path]:
    changed: dict[Path, int] = {}
    with suppress(OSError), os.scandir(folder) as entries:
        for one in entries:
            with suppress(OSError):
                if one.is_dir(follow_symlinks=False):
                    changed[Path(one.path)] = one.stat().st_mtime_ns
    return sorted(nlargest(_NEIGHBOURS, changed, key=changed.__getitem__))


def _lost(later: dict[Path, Record], standing: _People, elected: _People) -> Iterator[tuple[Path, tuple[str, ...]]]:
    """Yield each later vote in which some of those `standing` stood, with whom it elected besides the `elected`."""
    for folder, other in later.items():
        with suppress(LookupError, TypeError):
            shared = {key for key, _ in who_stood(other).intersection(standing)}
            won = ((part["id"], name) for part in other["contests"] for name in part["outcome"]["elected"])
            if names := tuple(name for key, name in won if key in shared and (key, name) not in elected):
                yield folder, names


def _again(place: str, names: tuple[str, ...]) -> Problem:
    found = say("同一次投票在这个目录里已经计过，选出了{names}；现在的这一次没有算上", names=names)
    remedy = say("那是前一轮的，到那个目录里运行 tally next，用它写出的新目录；是不要的，把它移出选举目录")
    return warning("T689", place, found, remedy)


def _built_on(record: Record, folder: Path) -> list[Path]:
    return [(folder / one["path"]).resolve().parent.parent for one in record["inputs"] if one["role"] == "previous"]


def _elected(record: Record) -> _People:
    outcomes = ((part["id"], part["outcome"]) for part in record["contests"])
    return [(key, name) for key, one in outcomes for name in one.get("elected_in_all", one["elected"])]
