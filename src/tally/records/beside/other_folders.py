"""Copies of an election's folder that a count touched and did not follow (另一份选举目录), as on a memory stick.

A second laptop brings its whole folder. The count reads one folder's settings, lists and rulings, and writes there.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.rulings.rulings_file import FILE as RULINGS
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.election import FILE
from tally.folder.roster import ROSTER


def other_folders(election: Election, record: Mapping[str, Any], places: Iterable[Path] = ()) -> Iterator[Problem]:
    """Warn where the current folder is a copy of the one that was used, and of settings, lists and rulings that differ
    there, beside ballots from elsewhere, or in the folders of counting `places` (T873)."""
    outside = [file["path"] for file in record["inputs"] if file["role"] == "ballots" and file["path"][:3] == "../"]
    with suppress(OSError):
        own, here = election.folder.resolve(), Path.cwd()
        homes = [(own / path).resolve().parent for path in outside] + [path.resolve() for path in places]
        if here != own and _content(here / FILE) == _content(own / FILE):
            found = say(
                "这里也有这次选举的 election.toml；这一次按 {folder} 计，记录也写在那里", folder=election.folder
            )
            yield warning("T873", FILE, found, say("要按这里的名单和裁定计、在这里打印的，加 --election . 再计票"))
            homes.append(here)
        round_ = [home for home in dict.fromkeys((here, own.parent)) if not (home / FILE).exists()]
        for loose in (home / name for home in round_ for name in (RULINGS, "裁定.xlsx", "candidates.xlsx")):
            unread = f"../{loose.name}" not in {file["path"] for file in record["inputs"]}
            if unread and _content(loose) not in (None, _content(own / loose.name)) and not loose.is_relative_to(own):
                found = say("不在选举目录里，没有读入")
                yield warning("T873", str(loose), found, say("是这次选举改好的，移到 election.toml 旁边再计票"))
        names = dict.fromkeys((FILE, RULINGS, ROSTER, *(file.path for file in election.inputs)))
        for home in (home for home in dict.fromkeys(homes) if not own.is_relative_to(home)):
            for name in (name for name in names if _content(home / name) not in (None, _content(own / name))):
                found = say("与计票所用的选举目录里的不同，没有读入")
                yield warning("T873", str(home / name), found, say("核对哪一份是改好的；要计另一份的，重新计票"))


def _content(path: Path) -> bytes | None:
    return path.read_bytes() if path.is_file() else None
