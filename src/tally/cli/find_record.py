"""Which record a command is about: the one named, else that of the election here."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Annotated

import typer

from tally.domain.message import say
from tally.domain.problem import Problems, error

OUT = "out"
RecordPath = Annotated[
    str | None, typer.Argument(metavar="RECORD", help="计票记录（默认 out/result.json）", show_default=False)
]


def find_record(record: str | None, election: str | None) -> tuple[Path, Path | None]:
    """Return the record named, else that of the election named or round here; and its election file, if named."""
    from tally.folder.election import FILE as ELECTION
    from tally.folder.location import find_election
    from tally.records.originals import FILE as ORIGINALS
    from tally.records.store import FILE

    if record is None and not election and Path.cwd().name == OUT and Path("..", ELECTION).is_file():
        election = ".."
    if record and not election and Path(record, ELECTION).is_file():
        record, election = None, record
    if record and Path(record).is_dir():
        record = str(Path(record, FILE))
    given = find_election(election) if election else None
    alone = record is None and given is None and not Path(ELECTION).is_file() and Path(OUT, FILE).is_file()
    if alone and not (given := _by_another_name(Path(OUT, FILE))):
        found, kept = say("这里有计票记录，选举文件不在了"), f"{OUT}/{ORIGINALS}"
        remedy = say("计票时的原件在 {kept} 里，取出来放回原处", kept=kept)
        raise Problems([error("T606", ELECTION, found, remedy)])
    return Path(record) if record else (given or find_election()).parent / OUT / FILE, given


def _by_another_name(record: Path) -> Path | None:
    """Return the election file that a record was counted by, if it lies here."""
    from tally.records.store import read_record

    with suppress(Problems):
        names = (Path(file["path"]).name for file in read_record(record)["inputs"] if file["role"] == "election")
        return next((Path(name) for name in names if Path(name).is_file()), None)
    return None
