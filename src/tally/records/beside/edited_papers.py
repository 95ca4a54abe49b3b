"""Papers that people have saved again after they were printed (改过的文书): no count reads them, and none is lost."""

from __future__ import annotations

import hashlib
from collections.abc import Container, Iterable, Iterator, Mapping
from contextlib import suppress
from itertools import islice
from pathlib import Path

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records import journal
from tally.records.atomic import SEAL, write_atomically
from tally.records.lying_about import TEXTS, rooms
from tally.records.printed.paper_index import known_papers
from tally.records.put_out import journalled, put_out
from tally.records.vote_chain import OUT, seen_from

EDITED = "改过的文书"  # beside out/, in which nothing may lie that the program has not printed
_EDITABLE = (".docx", ".xlsx", ".txt", ".html")
_OF_THE_RESULT = ("D10-", "D11-", "D12-", "KIT-")
_MOST = 64  # papers
_IN_THE_ENTRY = say("改的是票数、当选人的，要改录入表再计票：文书只照记录打印")


def keep_edited(names: Iterable[str], folder: Path) -> list[Problem]:
    """Copy those of some papers beside a record aside that were changed since, before they are printed over, and say
    so (T889)."""
    known = {} if (folder / SEAL).exists() else known_papers(folder)
    reopened = bool(known and journal.sealed_by(folder))  # sealing printed its record (D16), and noted it in no index
    ours = [name for name in names if name in known and not (reopened and "D16" in name)]
    return _kept(ours, [known[name].get("sha256") for name in ours], folder, folder.absolute().parent / EDITED, EDITED)


def keep_edited_elsewhere(papers: Mapping[str, bytes], directory: Path, out: Path) -> list[Problem]:
    """Do the same in a `directory` that `--out` names. It may be a copy of the `out` folder, or have been renamed: so
    a paper there is the program's if it is as that was ever printed, wherever to.

    Nothing notes what is printed there before the count. Such a paper is kept whenever it differs from the new one.
    """
    printed = [(name, noted.get("sha256")) for home in (out, directory) for name, noted in known_papers(home).items()]
    with suppress(Problems):  # no journal
        printed += ((one.name, one.sha256) for one in put_out(journal.read(out)) if one.sha256)
    digests = {*(digest for _, digest in printed), *(hashlib.sha256(one).hexdigest() for one in papers.values())}
    said = _kept(papers, digests, directory, directory / EDITED, (directory / EDITED).as_posix())
    return [one if one.place in dict(printed) else _perhaps_edited(one) for one in said]


def _perhaps_edited(kept: Problem) -> Problem:
    found = say("这里已有一份同名的文书，与现在打印的不同；它留在 {path}", **kept.found.values)
    return warning("T889", kept.place, found, say("在那一份里改过的，照着改新的；没有改过的，可以删去"))


def _kept(names: Iterable[str], printed: Container[object], folder: Path, aside: Path, shown: str) -> list[Problem]:
    """Copy the papers in a folder that have no hash with which one was `printed` into the folder `aside`."""
    said = []
    for path in (folder / name for name in names if name.endswith(_EDITABLE)):
        if path.is_file() and (now := journal.sha256(path)) not in printed:
            kept = (aside / path.name).with_stem(f"{path.stem}-{now[:6]}")
            aside.mkdir(exist_ok=True)
            write_atomically(kept, path.read_bytes())
            found = say(
                "这份文书与上一次打印的不同，现在重新打印了；原来的那一份留在 {path}", path=f"{shown}/{kept.name}"
            )
            said.append(warning("T889", path.name, found, _IN_THE_ENTRY))
    return said


def results_edited(folder: Path) -> Iterator[Problem]:
    """Warn of tally sheets, reports of results, notices and forms for counting by hand in an election's folder that
    are not as they were printed (T889): whoever has counted again corrects the figures where they are read. Workbooks
    that were moved, and the form as a workbook, are compared figure by figure elsewhere."""
    elsewhere = {path: digest for path, digest in journalled(folder).items() if path.parent != folder / OUT}
    printed = {
        *(noted.get("sha256") for noted in known_papers(folder / OUT).values()),
        *filter(None, elsewhere.values()),
    }
    homes = [folder / OUT, *(room for room in rooms(folder) if room.name != EDITED)] if printed else []
    named = (path for home in homes for path in sorted(home.glob("[DK]*")) if path.name.startswith(_OF_THE_RESULT))
    for path in islice((path for path in named if elsewhere.get(path) != ""), _MOST):  # older journals have no hashes
        as_put = path.parent == folder / OUT or path in elsewhere
        a_workbook = path.suffix == ".xlsx" and as_put and not path.name.startswith("KIT")
        if (a_workbook or path.suffix in TEXTS) and path.is_file() and journal.sha256(path) not in printed:
            found = say("这份文书与程序最近打印的不同；里面填的、改的数，计票时没有读")
            yield warning("T889", seen_from(path, folder), found, _IN_THE_ENTRY)
