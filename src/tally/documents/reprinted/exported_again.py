"""Whether the exports of single ballots beside a record are its ballots (逐票的导出与选票相符), in whatever order."""

from __future__ import annotations

import csv
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from itertools import product
from pathlib import Path
from random import Random
from typing import Any

from tally.documents.exports.export import exported
from tally.documents.read_alike import DAMAGED
from tally.domain.check_code import canonical
from tally.domain.installed import edition
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, info
from tally.domain.text_file import read_json, recoded
from tally.folder.election import FILE as ELECTION
from tally.records import understood
from tally.records.atomic import SEAL
from tally.records.originals import laid_out
from tally.records.seal import as_sealed
from tally.sheets.shown.retyped import as_a_day

_STEP = re.compile(" [›?]? ")  # between the steps of a place; GBK has no ›
OF_BALLOTS = {understood.FILE: "ballots", understood.SHUFFLED: "ballots", understood.CAST: "sp1500-103"}


def changed_exports(record: Mapping[str, Any], folder: Path, root: Path) -> Iterator[Problem]:
    """Name the exports in a record's folder that hold other ballots (T693), or cannot be made again (T697)."""
    inputs = {root / file["path"] for file in record["inputs"]}
    for name, kind in OF_BALLOTS.items():
        path = folder / name
        if not path.is_file() or path in inputs or (same := _is_as_exported(path, record, root)):
            continue
        if same is None or as_sealed(path) not in ("", edition()):
            yield info("T697", name, say("这些文件的内容没有与记录核对，不能当作结果：{files}", files=(name,)))
        else:
            found = say("导出的选票与计票用的不同：导出以后被改动过，或是另一次计票的")
            again = say("移走它，重新导出：tally export --format {kind}", kind=kind)
            yield error("T693", name, found, say("从备份取回封存时的文件") if (folder / SEAL).is_file() else again)


def _is_as_exported(path: Path, record: Mapping[str, Any], root: Path) -> bool | None:
    """Compare with the originals and with the files as they are, which may have been sorted; None without either."""
    same, found = None, _held(path.suffix, path.read_bytes())
    with laid_out(record, path.parent) as kept:
        for home, chance in product(filter(None, (kept, root)), (None, Random(0))):
            with suppress(Problems):
                ((_, made),) = exported(record, [OF_BALLOTS[path.name]], home / ELECTION, path.parent, chance)
                if same := found == _held(path.suffix, made):
                    break
    return same


def _held(suffix: str, content: bytes) -> object:
    """Return what stands above the ballots, and how often each ballot is there; spreadsheets save 007 as 7, and
    1-9 as a day."""
    with suppress(*DAMAGED, RecursionError):
        if suffix == ".csv":
            head, *rows = csv.reader(recoded(content).decode().splitlines())
            return head, Counter(tuple(_STEP.sub(" ", as_a_day(cell)).lstrip("0") for cell in row) for row in rows)
        report = read_json(content)
        ballots = enumerate(map(canonical, report.pop("CVR")), start=1)
        return report, Counter(ballot.replace(b'"snapshot-%d"' % number, b"") for number, ballot in ballots)
    return None
