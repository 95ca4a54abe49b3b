"""Files that seem to be one entry workbook at another time (副本、改后、最终版): which of them was meant?

Such a file is no team's that was forgotten. But whoever corrects a copy and counts the first file has the old ballots.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from filecmp import cmp
from pathlib import Path, PurePosixPath

from tally.ballots.files.paths import ballot_files_beside
from tally.ballots.other_team import teams_named
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex

_LATER = regex(
    r"[\s_\-—.,]*([（(](\d{1,3}|已?(自动)?(还原|恢复|保存|修复)的?|auto(saved|recovered))[)）]|(的|个)?副本|copy|备份|backup"
    r"|(?<=[-_（(])[^-_（(]{2,3}改[的过]?[)）]?"
    r"|[（(]?(最终|最新|修改|修订|更正|改正|改好|改后|改|新|旧|原|定稿|终稿|核对[后过]|已核对)"
    r"(的|后|好|过|版|稿|本)*\d{0,2}[)）]?|v\d{1,2}|toml|final|new|old|20\d{6}|\d{1,2}月\d{1,2}日)$",
    re.IGNORECASE,
)
_RETYPED = regex(r"(更正|改[正过]?|订正|修[改正]|勘误|重新?录入?|抽[查样]|复[核查点录])的?(选?票|表|记录)?\d?|其中.+")
UNDERSTOOD = "选举,出处,票号,"  # how out/ballots.csv begins
_SETTINGS = ("rulings.toml", "election.toml")
_UNREAD = ("rulings?*.toml", "election?*.toml", "*.toml.txt", "election.txt", "out/rulings.toml")
_FIRST = regex(r"^(副本|copy of|备份)[\s_\-—]*", re.IGNORECASE)


def called(file: str) -> str:
    """Return the name of a file without what tells one version of it from another.

    >>> [called(name) for name in ("二组.xlsx", "二组 - 副本 (2).xlsx", "二组-最终版.xlsx", "第2组.xlsx")]
    ['二组', '二组', '二组', '第2组']
    >>> called("二组(已自动还原).xlsx")
    '二组'
    """
    name, before = _FIRST.sub("", PurePosixPath(file).stem), ""
    while name != before:
        name, before = _LATER.sub("", name) or name, name
    return name


def other_versions(election: Election, files: Sequence[str]) -> list[Problem]:
    """Say which files beside those counted seem to be other versions of them (T873, a warning)."""
    settings = {path.relative_to(election.folder).as_posix() for name in _UNREAD for path in election.folder.glob(name)}
    given = {called(file): file for file in (*files, *_SETTINGS)}
    beside = sorted(
        ballot_files_beside(election, files) | settings | ({*_saved_elsewhere(election.folder, given)} - {*files})
    )
    said = _said(given, [other for other in beside if not _is_backup(election.folder, other, given)])
    return [
        one if one.place not in _SETTINGS or (election.folder / one.place).exists() else _astray(one) for one in said
    ]


def added_though_retyped(piles: Sequence[str]) -> Iterator[Problem]:
    """Warn of a pile that is called a correction or a check, and is added to others that are not (T873)."""
    again = [pile for pile in piles if any(_RETYPED.fullmatch(PurePosixPath(part).stem) for part in pile.split(" › "))]
    of_teams = [pile for pile in piles if teams_named(pile)]  # beside other teams, 二组更正 is that team's last word
    again += of_teams if len(of_teams) == 1 and _RETYPED.search(of_teams[0]) else ()
    for pile in again[:1] if len(again) < len(piles) else ():
        found = say("名称像是又录了一遍的票，却与别的加在了一起")
        yield warning("T873", pile, found, say("是同一些票的，在原来那几行上改，不计这一份；是另一些票的，不用改"))


def _astray(said: Problem) -> Problem:
    """Say of settings that seem to be a version of a file which is not there, that they were not read."""
    found = say("没有这个文件；{other} 像是它，没有读", other=said.found.values["other"])
    return replace(
        said, found=found, remedy=say("要照它计的，改名为 {name}，放在选举目录里，重新计票", name=said.place)
    )


def _is_backup(folder: Path, other: str, given: Mapping[str, str]) -> bool:
    """Whether a file has the very bytes of the ballots that it is called after."""
    with suppress(OSError, KeyError):
        counted = given[called(other)]
        return counted not in _SETTINGS and cmp(folder / other, folder / counted, shallow=False)
    return False


def later_versions(folder: Path, files: Sequence[str], lists: Collection[str] = ()) -> list[Problem]:
    """Say which files seem to be later versions of those read, and differ from them (T873); `lists` hold no ballots."""
    given = {called(file): file for file in files}
    return _said(given, sorted({*_saved_elsewhere(folder, given)} - {*files}), lists)


def _said(given: Mapping[str, str], beside: Sequence[str], lists: Collection[str] = ()) -> list[Problem]:
    return [
        warning(
            "T873",
            counted,
            say("读的是这一份；旁边还有 {other}，像是它的另一稿", other=other)
            if counted in _SETTINGS or counted in lists
            else say("计的是这一份；旁边还有 {other}，像是同一份录入表", other=other),
            say("核对哪一份是改好的；要计另一份的，重新计票"),
        )
        for other in beside
        if (counted := given.get(called(other)))
        and (counted not in _SETTINGS or ".toml" in other.lower() or other in _UNREAD)
    ]


def _saved_elsewhere(folder: Path, given: Mapping[str, str]) -> Iterator[str]:
    """Yield the later versions that were saved into the election's folder, or into a folder named like one (改后/)."""
    counted = {folder / file for file in given.values() if ".." not in file}
    homes = {path.parent for path in counted}
    with suppress(OSError, ValueError):  # ballots that are not in the folder
        later = [path for home in sorted(homes) for path in home.glob("*/") if _LATER.fullmatch(path.name)]
        for path in (
            path
            for home in {folder, folder / "out", *homes, *later}
            for path in home.glob("*.*")
            if path not in counted and not _is_as_understood(path)
        ):
            shown, file = path.relative_to(folder).as_posix(), folder / given.get(called(path.name), "")
            alike = file.suffix == path.suffix and file.is_file()
            if file.suffix == path.suffix and shown not in given.values() and not file.exists():  # counted elsewhere
                yield from [shown] if path.name != file.name else ()
            elif alike and path.stat().st_mtime > file.stat().st_mtime and not cmp(path, file, shallow=False):
                yield shown


def _is_as_understood(path: Path) -> bool:
    """Whether a file is the table of all ballots that each count writes, whatever the entry is called."""
    if path.parts[-2:] != ("out", "ballots.csv") or not path.is_file():
        return False
    with path.open(encoding="utf-8-sig", errors="replace") as file:
        return file.read(len(UNDERSTOOD)) == UNDERSTOOD
