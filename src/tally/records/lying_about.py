"""What people have put into an election's folder (目录里别的文件), as against what the program wrote there.

Texts among it are read by no count. Nobody can tell what they mean, so mostly it is only said that they are there.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Sequence
from contextlib import suppress
from filecmp import cmp
from itertools import filterfalse
from pathlib import Path

from tally.ballots.files.paths import SUFFIXES
from tally.ballots.files.versions import called
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.records.printed.paper_index import is_a_paper, is_as_noted, known_papers
from tally.records.put_out import journalled
from tally.records.store import ENTRIES, FILE
from tally.records.vote_chain import OUT, seen_from

_AN_ENTRY = regex("(?i)录入|选票|ballot")
TEXTS = frozenset({".txt", ".md", ".docx", ".doc", ".wps", ".odt"})
CORRECTED = regex("(?<![未待])(更正|改正|修[改订]|最[终新]|定稿|改[好后过]|改[)）]?$)(?!以?前)")  # in a name
_WRITTEN = ("ballots.csv", "ballots-shuffled.csv", "proof.xlsx", "audit-sample.xlsx", "season.xlsx")
_OF_THE_PROGRAM = ("README.md", *(f"{OUT}/{name}" for name in _WRITTEN))
_AN_ENDING, _ANOTHER_KIND = regex(r"(?i)xlsx|[.。](xls|csv|ods)"), regex(r"\.[A-Za-z]\w{1,4}")
_FORMS = ("D7-", "D8-", "D9-", "KIT-")
_OF_SLIPS = ("recommend.toml", "appraise.toml")  # these name the slips of an earlier step
_OF_THE_SOURCE = regex(r"src|tests|docs|scripts|templates|sample_ballots|[A-Z]+\.md")
_OF_SETTINGS = 1 << 16  # characters
_MOST_ROOMS, _MOST_TEXTS = 64, 32  # the folder may be somebody's desktop, and the hall waits


def rooms(folder: Path) -> list[Path]:
    """Return a folder and those below it, the nearest first, that are neither the program's nor another election's.

    A copy of the election that was put into it is no other one.
    """
    found = [folder]
    for room in found:
        for path in _within(room, folders=True) if room == folder or len(found) < _MOST_ROOMS else ():
            with suppress(OSError):
                own = path.name in (OUT, ENTRIES) and any((room / name).exists() for name in (ELECTION, *_OF_SLIPS))
                if (
                    not own
                    and path not in (folder / OUT, folder / ENTRIES)
                    and not (path / FILE).exists()
                    and not is_another(path, folder)
                ):
                    found.append(path)
    return found


def is_another(room: Path, folder: Path) -> bool:
    """Whether a folder holds another election than the one in `folder`."""
    return (room / ELECTION).exists() and not cmp(room / ELECTION, folder / ELECTION, shallow=False)


def put_by_people(folder: Path, homes: Collection[Path], suffixes: Container[str]) -> set[Path]:
    """Return the files of some kinds in `homes` that the program did not write."""
    own = {folder / name for name in _OF_THE_PROGRAM}
    files = (path for home in homes for path in _within(home) if path.suffix.lower() in suffixes and path not in own)
    found = {path for path in files if not is_a_paper(path.name) or path.suffix.lower() not in TEXTS}
    found -= {home / name for home in {path.parent for path in found} for name in known_papers(home)}
    return found and found - journalled(folder).keys()


def unread_texts(
    election: Election, known: Collection[str], counted: Callable[[], Sequence[AnyPile]]
) -> Iterator[Problem]:
    """Warn of texts that speak of candidates or of single ballots (T889), or state other figures than the ballots
    `counted` come to (T857). Files that are `known` were read, or something was said of them already."""
    folder = election.folder
    paths = put_by_people(folder, [*rooms(folder), folder / OUT], TEXTS) - {folder / name for name in known}
    for path in sorted(paths, key=lambda path: (len(path.parts), path))[:_MOST_TEXTS]:
        from tally.records.loose_texts import another_method, concerns_the_count, other_figures_in

        yield from another_method(path, seen_from(path, folder), election)
        if concerns_the_count(path, election):
            found = say("这个文件写到了候选人或某几张票，计票时没有读")
            remedy = say("是手工数的票数，与结果对一遍；是监票人的决定，写进 rulings.toml 再计票；无关的，不用改")
            yield warning("T889", seen_from(path, folder), found, remedy)
        else:
            yield from other_figures_in(path, seen_from(path, folder), election, counted)
    for path in filled_in(folder, (".docx",)):
        from tally.records.loose_texts import other_figures_in

        yield from other_figures_in(path, seen_from(path, folder), election, counted)


def filled_in(folder: Path, suffixes: Container[str]) -> list[Path]:
    """Return the program's forms for the figures of the hall (D7–D9, KIT) that are not as it printed them."""
    forms = (path for home in (folder, folder / OUT) for path in _within(home) if path.name.startswith(_FORMS))
    return [path for path in forms if path.suffix in suffixes and not is_as_noted(path)]


def misnamed_workbooks(homes: Iterable[Path], counted: Collection[Path]) -> list[Path]:
    """Return the files that are workbooks by a name which lost its ending: 二组.xlsx最终, 三组.xlsx.crdownload, and
    ballots.最新 beside a `counted` ballots.xlsx."""
    stems = {path.stem for path in counted}
    files = (path for home in homes for path in _within(home) if path.suffix.lower() not in (*SUFFIXES, ".lnk"))
    return [
        path
        for path in files
        if _AN_ENDING.search(path.name) or (path.stem in stems and not _ANOTHER_KIND.fullmatch(path.suffix))
    ]


def _within(room: Path, *, folders: bool = False) -> list[Path]:
    with suppress(OSError), os.scandir(room) as entries:
        wanted = (one for one in entries if (one.is_dir() if folders else one.is_file()))
        names = [one.name for one in wanted if one.name[0] not in "~."]
        if (room / "src" / "tally").is_dir():  # a first workbook is tried where the program was unpacked
            names = [*filterfalse(_OF_THE_SOURCE.fullmatch, names)]
        for earlier in (room / name for name in _OF_SLIPS if name in names and not (room / ELECTION).exists()):
            with earlier.open(encoding="utf-8", errors="replace") as file:
                settings = file.read(_OF_SETTINGS)
            names = [name for name in names if f'"{name}' not in settings]
        return sorted(room / name for name in names)
    return []


def _is_named_after(path: Path, folder: Path) -> bool:
    """Whether a file is called the ballots, or a correction, of an election's folder."""
    name = folder.resolve().name
    return len(name) > 1 and name in path.stem and bool(CORRECTED.search(path.stem) or _AN_ENTRY.search(path.stem))


def saved_above(folder: Path, files: Iterable[str]) -> set[Path]:
    """Return the workbooks right outside an election's folder that are newer than one of its `files`, where one of
    that name lies there: the folder was made from it, and people save what they have open under any name.
    Else only its versions, such as ballots(1).xlsx or 柳溪镇更正.xlsx; one that is called corrected, whatever
    time its copy has."""
    found = set[Path]()
    for file in files:
        with suppress(OSError):
            above = folder.absolute().parent / file
            if ".." not in file and not (above.parent / ELECTION).exists():
                beside = (path for path in above.parent.iterdir() if path.suffix == above.suffix)
                alike = [path for path in beside if path.name[0] not in "~."]
                ours = [path for path in alike if called(path.name) == called(file) or _is_named_after(path, folder)]
                alike = alike if above.is_file() else ours
                found.update(path for path in alike if path.stat().st_mtime > (folder / file).stat().st_mtime)
                found.update(
                    path for path in alike if called(path.name) == called(file) and CORRECTED.search(path.stem)
                )
    return found
