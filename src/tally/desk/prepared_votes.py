"""The votes that were prepared (已准备的投票), and what becomes of them when the count before them is corrected."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

from tally.desk.settings_form import document_of
from tally.domain.kinds import Kind
from tally.domain.outcome import Status
from tally.domain.problem import Problems
from tally.folder.election import FILE
from tally.records.atomic import SEAL, write_atomically
from tally.records.store import FILE as RECORD
from tally.records.store import REPLACED, read_record
from tally.records.vote_chain import OUT, handed_on

FOLDER = "next"


def prepared(folder: Path) -> list[Path]:
    """Return the folders of the votes that follow an election's, in the order of the day: committees meet last."""
    found = (path.parent for path in (folder / FOLDER).glob(f"*/{FILE}"))
    return sorted(found, key=lambda vote: (vote.name.startswith("plenary"), vote.name))


def obsolete(folder: Path, record: Mapping[str, Any]) -> dict[Path, bool]:
    """Return the votes that were prepared from a count that the `record` has replaced, and whether each still stands:
    so it does where the same people are elected and tied. One that stands and is sealed stays as it is."""
    found = {}
    for vote in prepared(folder):
        facts = _GOES_BY.get(vote.name, _left_open)
        code = document_of(vote).get("previous", {}).get("check_code")
        with suppress(Problems):  # it follows no count that was replaced here
            if record and code != record["check_code"]:
                found[vote] = facts(read_record(folder / OUT / REPLACED / str(code) / RECORD)) == facts(record)
    return {vote: stands for vote, stands in found.items() if not (stands and (vote / OUT / SEAL).exists())}


def _left_open(record: Mapping[str, Any]) -> list[object]:
    """Return what a further vote goes by; a contest that is decided has no part in it."""
    contests = [one for one in record["contests"] if one["outcome"]["status"] != Status.COMPLETE]
    return handed_on({**record, "contests": contests})


def _of_discipline(record: Mapping[str, Any]) -> list[object]:
    return handed_on({**record, "contests": [one for one in record["contests"] if one["kind"] == Kind.JW]})


_GOES_BY = {"plenary-discipline": _of_discipline, "plenary-committee": handed_on, "formal": handed_on}


def follow_the_correction(folder: Path, record: Mapping[str, Any]) -> None:
    """Let the votes that still stand name the new `record`; put the others aside whole, in `next/replaced/`."""
    import tomlkit

    for vote, stands in obsolete(folder, record).items():
        if stands:
            settings: Any = document_of(vote)
            settings["previous"]["check_code"] = record["check_code"]
            write_atomically(vote / FILE, tomlkit.dumps(settings).encode())
        else:
            (aside := folder / FOLDER / REPLACED).mkdir(exist_ok=True)
            vote.rename(next(path for at in count(1) if not (path := aside / f"{vote.name}-{at}").exists()))
