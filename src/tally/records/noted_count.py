"""What the journal (工作日志) notes of a count.

All of it follows from the record: a journal that was written anew, chain and all, is known where it tells otherwise.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from tally.domain.message import say
from tally.domain.problem import Problem, error, place
from tally.domain.recorded import Record
from tally.records import journal


def hashes(record: Record, roles: tuple[str, ...] = ()) -> dict[str, str]:
    """Return the hash of every input of a record, of some roles only when they are named."""
    return {file["path"]: file["sha256"] for file in record["inputs"] if not roles or file["role"] in roles}


def announced(record: Record) -> list[journal.Act]:
    """Return what is noted before a record is written: what was read, and the check code it will carry."""
    details = {"mode": record["election"]["mode"], "check_code": record["check_code"]}
    acts = [journal.Act("loaded", hashes(record), details)]
    if rulings := hashes(record, ("rulings",)):
        acts.append(journal.Act("ruled", rulings, {"rulings": len(record.get("rulings", ()))}))
    return acts


def counted(record: Record, *, asked: bool = False) -> journal.Act:
    """Return what is noted after a record is written; `asked`: there were warnings that the record does not hold."""
    mode, code = record["election"]["mode"], record["check_code"]
    details = {"check_code": code, "entry": record["entry"], "mode": mode}
    return journal.Act("counted", {}, details | ({"asked": True} if asked else {}))


def told_otherwise(record: Record, folder: Path) -> list[Problem]:
    """Name the lines of an out folder's journal that give this record other files, rulings, entry or mode (T632)."""
    lines, found = journal.read(folder), []
    for at, line in enumerate(lines):
        if journal.is_whole(line) and _details(line).get("check_code") == record["check_code"]:
            ruled = [one for one in lines[at + 1 : at + 2] if one.get("act") == "ruled"]
            if (line.get("act") == "loaded" and not _agree([line, *ruled], announced(record))) or (
                line.get("act") == "counted" and not _agree([line], [counted(record)])
            ):
                found.append(at + 1)
    said = say("日志里写的这次计票（读入的文件、裁定、几人录入、是否演练）与记录不同：日志被重写过")
    return [error("T632", place(journal.FILE, f"{at}行"), said, say("与打印件或备份的日志逐行对照")) for at in found]


def _agree(lines: Sequence[journal.Line], acts: Sequence[journal.Act]) -> bool:
    """Whether lines say nothing else than acts do; one that was added late, or by an early version, says less."""
    return len(lines) == len(acts) and all(
        line.get("inputs") == act.inputs
        and all(_details(line).get(key, one) == one for key, one in act.details.items())
        for line, act in zip(lines, acts, strict=True)
    )


def _details(line: journal.Line) -> Mapping[str, object]:
    return details if isinstance(details := line.get("details"), dict) else {}
