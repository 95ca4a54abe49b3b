"""A replaced record that stands in the place of the present one again (放回来的旧记录), as from an old backup.

Everything round it is then of another count. Held against it, honest ballots, papers and codes would all be accused.
"""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path

from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error
from tally.records import journal
from tally.records.seal import read_manifest
from tally.records.store import FILE, REPLACED, read_record
from tally.records.succession import succession


def put_back(path: Path) -> Problem | None:
    """Say that the record of an out folder is one that its journal, or `replaced/`, knows as replaced (T691)."""
    out = path.parent
    with suppress(Problems):  # a record that was changed is nobody's earlier one; of a journal that is gone, T632 tells
        code, last = read_record(path)["check_code"], journal.last_counted(out)
        if path.name != FILE or not last:
            return None
        if any(old == code for old, _ in succession(out)):
            if code in (last, _last_begun(out)):  # a correction was taken back
                return None
            found = say(
                "这是更正以前的记录（{code}）：按工作日志，它已被替换，现在的记录应是 {last}",
                code=code,
                last=last,
            )
            remedy = say(
                "从备份取回核验码与最后签发的公布单相同的 result.json，再复核；没有备份的，重新计票（封存了的先启封）"
            )
            return _alone(found, remedy)
        kept = f"{REPLACED}/{code}/{FILE}"
        if code == last and read_record(out / kept)["check_code"] == code and not _sealed_with(out, kept, code):
            found = say(
                "已被替换的记录里也有这一份（{kept}），日志里却没有这次更正：像是旧备份盖住了更正以后的文件",
                kept=kept,
            )
            remedy = say(
                "更正过的，把更正以后的备份取回到一个空文件夹，再复核；没有更正过的，移走 {folder}，再复核",
                folder=f"{REPLACED}/{code}/",
            )
            return _alone(found, remedy)
    return None


def _alone(found: Message, remedy: Message) -> Problem:
    return error("T691", FILE, say("{found}。其余的文件和纸上的码都没有核对", found=found), remedy)


def _last_begun(out: Path) -> object:
    """Return the check code of the last count that was announced: it may have been cut off after writing its record."""
    begun = [line.get("details", {}).get("check_code") for line in journal.read(out) if line.get("act") == "loaded"]
    return begun[-1] if begun else None


def _sealed_with(out: Path, name: str, code: str) -> bool:
    """Whether a file was sealed together with the record of this code: then no backup has come over it since."""
    with suppress(Problems):
        manifest = json.loads(read_manifest(out))
        return manifest.get("check_code") == code and any(
            file["path"] == f"{out.name}/{name}" for file in manifest["files"]
        )
    return False
