"""A later vote that was counted in another folder already (同一次投票的另一个目录).

For a third round people run `tally next` where they ran it for the second, and whoever was elected in between is lost.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records.beside.other_results import Record
from tally.records.store import FILE, parse_record
from tally.records.vote_chain import OUT, seen_from, who_stood, with_later

_People = Collection[tuple[str, str]]  # each a contest's id and a name


def prepared_again(record: Record, folder: Path, contests: Iterable[Contest]) -> Iterator[Problem]:
    """Warn where `contests` that are to follow a record have elected somebody already (T689)."""
    standing = {(contest.id, who.name) for contest in contests for who in contest.candidates}
    vote = record["check_code"], record["election"]["mode"]
    return _elected_elsewhere(with_later(folder.resolve(), set()), vote, standing, (), folder)


def held_before(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where another folder follows the same record with the same vote, and elected whom this one does not
    (T689)."""
    if record.get("previous"):
        earlier = (folder / one["path"] for one in record["inputs"] if one["role"] == "previous")
        seen: set[Path] = set()
        later = (one for path in earlier for one in with_later(path.resolve().parent.parent, seen))
        others = (one for one in later if one != folder.resolve())
        yield from _elected_elsewhere(others, _vote(record), who_stood(record), _elected(record), folder)


def _elected_elsewhere(
    folders: Iterable[Path], vote: tuple[str, str], standing: _People, elected: _People, here: Path
) -> Iterator[Problem]:
    remedy = say("那是前一轮的，到那个目录里运行 tally next，用它写出的新目录；是不要的，把它移出选举目录")
    for folder in folders:
        with suppress(Problems, LookupError, TypeError):  # not counted yet, or anything at all
            other = parse_record(folder / OUT / FILE)[0]
            shared = {key for key, _ in who_stood(other).intersection(standing)} if _vote(other) == vote else set()
            lost = (one for one in _elected(other) if one not in elected)
            if names := tuple(name for key, name in lost if key in shared):
                found = say("同一次投票在这个目录里已经计过，选出了{names}；现在的这一次没有算上", names=names)
                yield warning("T689", seen_from(folder, here), found, remedy)


def _vote(record: Record) -> tuple[str, str]:
    return record["previous"]["check_code"], record["election"]["mode"]


def _elected(record: Record) -> _People:
    return [(part["id"], name) for part in record["contests"] for name in part["outcome"]["elected"]]
