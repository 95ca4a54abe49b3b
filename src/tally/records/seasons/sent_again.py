"""What was sent in again after a correction (重新报来的), and lies in a season's tree beside what came first."""

from __future__ import annotations

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path
from zipfile import ZipFile
from zlib import crc32

from tally.ballots.files.paths import SUFFIXES
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.records.lying_about import TEXTS
from tally.sheets.markup.archive import BROKEN

_PACKED = (".zip", ".rar", ".7z")
_READABLE = frozenset({*SUFFIXES, *TEXTS, ".toml"})
_OF_AN_ELECTION = regex(r"(^|/)(ballots|rulings|裁定\W(?!.*(模板|空白)))")
_AN_INPUT = regex(r"\.toml$|(ballots|candidates|roster|[票组]|录入|裁定|更正|修改|补录).*\.(xlsx?|csv)$")
_NAMED = 5


def which_vote(election: Election) -> tuple[str, ...]:
    """Return what two folders of one vote have in common, whatever was corrected in one of them."""
    follows = election.previous.check_code if election.previous else ""
    return election.title, election.unit, election.stage.value, follows, *(one.id for one in election.contests)


def votes_twice(counted: Iterable[tuple[str, tuple[str, ...], str]]) -> Iterator[Problem]:
    """Warn of each vote that several folders hold (T873); `counted` are folder, `which_vote` and check code."""
    folders: dict[tuple[str, ...], dict[str, str]] = defaultdict(dict)
    for folder, vote, check_code in counted:
        folders[vote][folder] = check_code
    for codes in (codes for vote, codes in folders.items() if vote and len(codes) > 1):
        how = say("记录相同") if len({*codes.values()}) == 1 else say("记录不同")
        names = (*islice(codes, _NAMED), *("…",) * (len(codes) > _NAMED))
        found = say("同一次选举有{count}个目录，{how}，都计入了合计：{names}", count=len(codes), how=how, names=names)
        yield warning("T873", names[0], found, say("只留最后报来的一个，再计票；不是同一次的，改正 title"))


def figures_twice(counted: Iterable[tuple[str, str, Iterable[str]]]) -> Iterator[Problem]:
    """Warn of units with the same candidates and the same votes for each (T322): one's folder was made from the
    other's, and still has its files. `counted` are folder, unit and the codes of its figures."""
    folders: dict[str, dict[str, str]] = defaultdict(dict)
    for folder, unit, codes in counted:
        for code in codes:
            folders[code].setdefault(unit, folder)
    for same in dict.fromkeys(tuple(units.values()) for units in folders.values() if len(units) > 1):
        names = (*same[:_NAMED], *("…",) * (len(same) > _NAMED))
        found = say("{count}个单位的候选人和各人的得票完全相同：{names}", count=len(same), names=names)
        yield warning("T322", same[1], found, say("目录是复制来的，换上本单位的候选人名单和录入表，再计票"))


def left_outside(root: Path, folders: Sequence[Path]) -> Iterator[Problem]:
    """Warn of sheets, texts, settings and archives outside the elections' folders, called after one, or as ballots and
    rulings are (T873)."""
    homes, names = {*map(str, folders)}, {folder.name: folder for folder in folders if not folder.name.isascii()}
    found = []
    for directory, inside, files in os.walk(root) if str(root) not in homes else ():
        inside[:] = sorted(name for name in inside if name[0] != "." and f"{directory}{os.sep}{name}" not in homes)
        for path in (Path(directory, name).relative_to(root) for name in sorted(files) if name[0] not in "~."):
            called = _OF_AN_ELECTION.search(path.as_posix()) or any(name in path.as_posix() for name in names)
            town = path.stem.endswith(("镇", "乡", "街道")) and "乡镇" not in path.stem
            unopened = town and not any(path.stem in home for home in homes)
            packed = path.suffix.lower() in _PACKED and (called or unopened)
            later = packed and (path.stem not in names or _is_later(root / path, names[path.stem]))
            found += [path.as_posix()] if later or (called and path.suffix.lower() in _READABLE) else []
    if found:
        shown = (*found[:_NAMED], *("…",) * (len(found) > _NAMED))
        said = say("{count}个文件不在任何选举目录里，没有读：{files}", count=len(found), files=shown)
        yield warning(
            "T873", found[0], said, say("是更正或裁定的，改进那个选举目录里的 ballots 或 rulings.toml，再计票")
        )


def _is_later(archive: Path, folder: Path) -> bool:
    """Whether an archive is not the one that a folder was unpacked from: it came after the folder's files were last
    changed, and has a sheet or settings that the folder has not. Other archives than .zip are not opened."""
    with suppress(*BROKEN), ZipFile(archive) as packed:
        theirs = {(one.file_size, one.CRC) for one in packed.infolist() if _is_an_input(Path(one.filename))}
        own = [path for path in folder.rglob("*") if _is_an_input(path.relative_to(folder)) and path.is_file()]
        if all(path.stat().st_mtime < archive.stat().st_mtime for path in own):
            return not theirs <= {(path.stat().st_size, crc32(path.read_bytes())) for path in own}
    return False


def _is_an_input(path: Path) -> bool:
    return _AN_INPUT.search(path.as_posix()) is not None and "out" not in path.parts and path.name[0] not in "~."
