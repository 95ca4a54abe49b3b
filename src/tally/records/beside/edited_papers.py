"""Papers that people have saved again after they were printed (改过的文书): no count reads them, and none is lost."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import islice
from pathlib import Path

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.records import journal
from tally.records.atomic import SEAL, write_atomically
from tally.records.lying_about import TEXTS, journalled, rooms
from tally.records.printed.paper_index import known_papers
from tally.records.vote_chain import OUT, seen_from

EDITED = "改过的文书"  # beside out/, in which nothing may lie that the program has not printed
_EDITABLE = (".docx", ".xlsx", ".txt", ".html")
_OF_THE_RESULT = ("D10-", "D11-", "D12-", "KIT-")
_MOST = 64  # papers
_IN_THE_ENTRY = say("改的是票数、当选人的，要改录入表再计票：文书只照记录打印")


def _edited(folder: Path) -> dict[str, str]:
    """Return by name the present hash of each such paper."""
    known = known_papers(folder)
    paths = (folder / name for name in known if name.endswith(_EDITABLE) and Path(name).name == name)
    now = {path.name: journal.sha256(path) for path in paths if path.is_file()}
    return {name: digest for name, digest in now.items() if digest != known[name].get("sha256")}


def keep_edited(names: Iterable[str], folder: Path) -> list[Problem]:
    """Copy those of some papers aside that were changed since, before they are printed over, and say so (T889)."""
    edited, said = {} if (folder / SEAL).exists() else _edited(folder), []
    reopened = bool(edited and journal.sealed_by(folder))  # sealing printed its record (D16), and noted it in no index
    for name in (name for name in names if name in edited and not (reopened and "D16" in name)):
        kept = (folder.absolute().parent / EDITED / name).with_stem(f"{Path(name).stem}-{edited[name][:6]}")
        kept.parent.mkdir(exist_ok=True)
        write_atomically(kept, (folder / name).read_bytes())
        found = say("这份文书与上一次打印的不同，现在重新打印了；原来的那一份留在 {path}", path=f"{EDITED}/{kept.name}")
        said.append(warning("T889", name, found, _IN_THE_ENTRY))
    return said


def results_edited(folder: Path) -> Iterator[Problem]:
    """Warn of tally sheets, reports of results, notices and forms for counting by hand in an election's folder that
    are not as they were printed (T889): whoever has counted again corrects the figures where they are read. Workbooks
    outside `out/`, and the form as a workbook, are compared figure by figure elsewhere."""
    printed = {noted.get("sha256") for noted in known_papers(folder / OUT).values()}
    homes = [folder / OUT, *(room for room in rooms(folder) if room.name != EDITED)] if printed else []
    named = (path for home in homes for path in sorted(home.glob("[DK]*")) if path.name.startswith(_OF_THE_RESULT))
    unhashed = {path for path in journalled(folder) if path.parent != folder / OUT} if printed else set()
    for path in islice((path for path in named if path not in unhashed), _MOST):
        a_workbook = path.suffix == ".xlsx" and path.parent == folder / OUT and not path.name.startswith("KIT")
        if (a_workbook or path.suffix in TEXTS) and path.is_file() and journal.sha256(path) not in printed:
            found = say("这份文书与程序最近打印的不同；里面填的、改的数，计票时没有读")
            yield warning("T889", seen_from(path, folder), found, _IN_THE_ENTRY)
