"""Which papers lie beside a record, and from which record each was printed (`papers.json`).

Some papers carry their check code in the foot; a notice, a report or a request do not. The index knows of all of them,
so that a paper of an older count is never taken for one of this count.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from glob import escape
from pathlib import Path
from typing import Any

from tally.records.atomic import SEAL, write_atomically
from tally.records.printed.printed_order import orders_printed

FILE = "papers.json"
EARLY = ("D3", "D4", "D5", "D6", "D20", "D21", "KIT")  # printed from the election folder, before there is any record
_READING = ("legend", "writein_unmarked", "writein_needs_oppose", "unclear", "foreign_marks", "majority_base")
_PAPER = re.compile(
    r"(?:演练-|rehearsal-)?(D\d{1,2}|KIT|board|check|chart|figures|election-results)(?:-.*)?\.[a-z]+", re.IGNORECASE
)


def note_papers(
    folder: Path, papers: Sequence[tuple[str, bytes]], check_code: str, says: Mapping[str, Any] | None = None
) -> None:
    """Note papers that were printed into a folder from the record with this check code, "" before there was one; in a
    sealed folder nothing is noted. What a paper `says` is kept of its last printing alone, in whatever format; but of
    a ballot every order that it was printed in, since any of them may have been handed out."""
    if not papers or (folder / SEAL).exists():  # D16 alone comes later, and carries its code
        return
    noted: dict[str, dict[str, Any]] = {
        name: {"check_code": check_code, "sha256": hashlib.sha256(content).hexdigest()} for name, content in papers
    }
    says = says and {**says, **_earlier_orders(says, said_before(folder).values())}
    stems, known = {name.rpartition(".")[0] for name in noted}, known_papers(folder) | noted
    for name in known:
        if name.rpartition(".")[0] in stems:
            known[name].pop("says", None)
    if says and not check_code:
        known[papers[0][0]]["says"] = says
    kept = json.dumps(known, ensure_ascii=False, sort_keys=True, indent=2) + "\n"
    write_atomically(folder / FILE, kept.encode("utf-8"))


def _earlier_orders(says: Mapping[str, Any], before: Collection[Mapping[str, Any]]) -> dict[str, list[list[str]]]:
    orders = {key: orders_printed(before, key, now) for key, now in says.items() if key.endswith(".order")}
    return {f"{key}s": other for key, all_ in orders.items() if (other := [one for one in all_ if one != says[key]])}


def statements(record: Mapping[str, Any], code: str, contest: str | None) -> dict[str, Any]:
    """Return what the method (D4), a contest's ballot (D6) or the attendance report (D7) says that a count rests on."""
    if record["election"]["mode"] != "official" or code not in ("D4", "D6", "D7"):
        return {}
    if code == "D7":
        return {"present": record["attendance"]["present"]}
    said = {f"method.{key}": record["method"][key] for key in (_READING if code == "D4" else ("legend",))}
    for one in record["contests"]:
        if contest in (None, one["id"]):
            said[f"{one['id']}.seats"] = one["seats"]
        if contest == one["id"]:
            said[f"{contest}.order"] = [who["name"] for who in one["candidates"]]
    return said


def said_before(folder: Path) -> dict[str, Mapping[str, Any]]:
    """Return the `statements` of the papers that were printed into a folder before the count, by file name."""
    return {name: noted["says"] for name, noted in known_papers(folder).items() if isinstance(noted.get("says"), dict)}


def known_papers(folder: Path) -> dict[str, dict[str, Any]]:
    """Return the index by file name; what cannot be read as one is none."""
    try:
        content = json.loads((folder / FILE).read_bytes())
    except (OSError, ValueError, RecursionError):
        return {}
    whole = isinstance(content, dict) and all(isinstance(noted, dict) for noted in content.values())
    return content if whole else {}


def papers_of_a_count(folder: Path) -> list[str]:
    """Return the papers in a folder that were printed from a count, by their number: older versions kept no index."""
    return sorted(name for name, code in _papers(folder) if code not in EARLY)


def papers_before(folder: Path) -> list[str]:
    """Return the papers in a folder that were printed before there was any count."""
    return sorted(name for name, code in _papers(folder) if code in EARLY)


def is_a_paper(name: str) -> bool:
    """Whether a file is named as the program names its papers."""
    return _PAPER.fullmatch(name) is not None


def _papers(folder: Path) -> Iterator[tuple[str, str]]:
    for path in folder.iterdir() if folder.is_dir() else ():
        if path.is_file() and (match := _PAPER.fullmatch(path.name)):
            yield path.name, match[1]


def is_as_noted(path: Path) -> bool:
    """Whether a paper is as it was when it was printed, as far as the index beside it tells."""
    noted = known_papers(path.parent).get(path.name, {})
    return noted.get("sha256") == hashlib.sha256(path.read_bytes()).hexdigest()


def papers_of_others(folder: Path, check_code: str) -> list[str]:
    """Return the papers in a folder that were printed from another record than the one with this check code."""
    sealed = (folder / SEAL).exists()  # then the sealing record is later than the index
    known = {name: noted for name, noted in known_papers(folder).items() if not (sealed and "D16" in name)}
    named = {name: _codes(folder / name, known) for name in papers_of_a_count(folder)}
    return [name for name, codes in named.items() if codes and check_code not in codes]


def _codes(path: Path, known: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return the check code that the index has for a paper, else those in its text: a correction names two.

    The index outlives papers that moved away with their record, and says nothing of a new file of the same name.
    """
    moved = any(path.parent.glob(f"*/*/{escape(path.name)}"))
    if path.name in known and (not moved or is_as_noted(path)):
        return [code] if (code := known[path.name].get("check_code")) else []
    return [code.decode() for code in re.findall(rb"[0-9A-Z]{4}(?:-[0-9A-Z]{4}){3}", path.read_bytes())]
