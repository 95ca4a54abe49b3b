"""Sealing (封存): a manifest of every input, the record and what was made of it, with the SHA-256 of each.

The manifest is `seal.json` in out/. While it stands, nothing is written there but the journal. The journal's line
carries the manifest's hash, and the sealing record (D16) the hash of that line: paper closes the chain.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path, PurePath
from typing import TYPE_CHECKING, Any

from tally.domain.check_code import canonical
from tally.domain.installed import edition
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place, refuse
from tally.domain.text_file import json_as_written
from tally.records import journal
from tally.records.atomic import SEAL, alone_in, write_atomically
from tally.records.left_by_programs import is_left_by_a_program
from tally.records.printed.paper_index import papers_before, papers_of_a_count
from tally.records.publish import PROOF, RECOUNT
from tally.records.resaved.saved_again import rows_shown, shown_digest
from tally.records.signature import SUFFIX
from tally.records.store import ENTRIES, FILE, REPLACED, SCANS, read_record
from tally.sheets.shown.appearance import appearance

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

RUNS = (
    ".py",
    ".pyw",
    ".pyc",
    ".exe",
    ".com",
    ".bat",
    ".cmd",
    ".ps1",
    ".vbs",
    ".js",
    ".sh",
    ".msi",
    ".jar",
    ".scr",
    ".lnk",
)
TEMPLATES = "templates"  # the election's own, from which papers are printed again
POSING = (
    "python",
    "python3",
    "py",
    "tally",
    "certutil",
)  # Windows runs what lies in the folder before the program of that name
_TYPED_BY_HAND = 1 << 18  # bytes
SAMPLE = "audit-sample.xlsx"  # filled in after sealing
ELECTION = "election.toml"
NEVER_LISTED = (journal.FILE, journal.LOCK)


def seal(folder: Path, election: Path, key: Ed25519PrivateKey | None = None) -> dict[str, Any]:
    """Seal the out folder of an election whose election file is `election`; return the figures for D16.

    `key` is a private key to sign the manifest with. Raises `Problems`: T634 it is sealed already, T640 not writable.
    """
    with alone_in(folder):
        return _seal(folder, election, key)


def _seal(folder: Path, election: Path, key: Ed25519PrivateKey | None) -> dict[str, Any]:
    manifest = _manifest(folder, election.parent)
    content = canonical(manifest)
    if (folder / SEAL).exists():
        found = say("这次选举已经封存")
        raise Problems(
            [error("T634", str(folder / SEAL), found, say("核对：tally seal --check；启封：tally seal --reopen"))]
        )
    refuse(journal.seal_problems(journal.read(folder)))
    if key is not None:
        write_atomically(folder / f"{SEAL}{SUFFIX}", key.sign(content))
    write_atomically(folder / SEAL, content)
    details = {"check_code": manifest["check_code"], "manifest": hashlib.sha256(content).hexdigest()}
    details["edition"] = edition()  # papers are compared with what this program prints
    _noted(journal.append(folder, [journal.Act("sealed", {}, details)]))
    return sealing_figures(folder)


def reopen(folder: Path, by: str, reason: str) -> Path:
    """Reopen a sealed election: the manifest is kept as `replaced/seal-….json`, who and why stand in the journal."""
    content = read_manifest(folder)
    kept = folder / REPLACED / f"seal-{hashlib.sha256(content).hexdigest()[:12]}.json"
    write_atomically(kept, content, sealed_too=True)
    details = {"by": by, "reason": reason, "manifest": hashlib.sha256(content).hexdigest()}
    _noted(journal.append(folder, [journal.Act("reopened", {}, details)]))
    (folder / f"{SEAL}{SUFFIX}").unlink(missing_ok=True)
    (folder / SEAL).unlink()
    return kept


def sealing_figures(folder: Path, name: str = SEAL) -> dict[str, Any]:
    """Return what the sealing record (D16) carries: hashes of the manifest, of the journal's line that notes it, and of
    the recount script.

    `{"check_code", "manifest", "files", "journal", "lines", "script"}`; texts are empty and numbers nought before
    sealing. Lines that the journal got later, by `verify`, change nothing. `name` may be of an earlier manifest.
    """
    content = read_manifest(folder, name) if (folder / name).is_file() else b""
    manifest: dict[str, Any] = json.loads(content) if content else {"check_code": "", "files": []}
    digest = hashlib.sha256(content).hexdigest() if content else ""
    number, line = _sealing_line(folder, digest) if content else (0, "")
    return {
        "check_code": manifest["check_code"],
        "manifest": digest,
        "files": len(manifest["files"]),
        "journal": line,
        "lines": number,
        "script": next((file["sha256"] for file in manifest["files"] if file["path"].endswith(f"/{RECOUNT}")), ""),
    }


def journal_is_gone(figures: Mapping[str, Any]) -> bool:
    """Whether `sealing_figures` are of a seal that the journal does not know."""
    return bool(figures["manifest"] and not figures["journal"])


def damaged_manifest(folder: Path) -> tuple[Problem, ...]:
    """Return what is said of a manifest that is there and cannot be read (T636)."""
    try:
        read_manifest(folder)
    except Problems as refused:
        return tuple(refused.problems) if (folder / SEAL).is_file() else ()
    return ()


def as_sealed(path: Path) -> str:
    """Return by which edition of the program a file in a sealed out folder was sealed as it is now, "?" where the
    program did not note it yet; "" where it was not sealed so."""
    with contextlib.suppress(Problems):
        content = read_manifest(path.parent)
        listed = {file["path"]: file["sha256"] for file in json.loads(content)["files"]}
        if path.is_file() and listed.get(f"{path.parent.name}/{path.name}") == journal.sha256(path):
            number, _ = _sealing_line(path.parent, hashlib.sha256(content).hexdigest())
            if number:
                line = journal.read(path.parent)[number - 1]
                return str(line["details"].get("edition", "?"))
    return ""


def is_listed(path: Path) -> bool:
    """Whether a file of this name was sealed in its out folder, whatever it holds now."""
    with contextlib.suppress(Problems):
        listed = json.loads(read_manifest(path.parent))["files"]
        return any(file["path"] == f"{path.parent.name}/{path.name}" for file in listed)
    return False


def _sealing_line(folder: Path, manifest: str) -> tuple[int, str]:
    """Return the number and the hash of the journal's line that notes a manifest."""
    with contextlib.suppress(Problems):
        lines = journal.read(folder)
        for number in range(len(lines), 0, -1):
            noted = lines[number - 1]
            if noted.get("act") == "sealed" and noted["details"].get("manifest") == manifest:
                return number, str(noted["hash"])
    return 0, ""


def _manifest(folder: Path, root: Path) -> dict[str, Any]:
    record = read_record(folder / FILE)
    inputs = {file["path"] for file in record["inputs"] if (root / file["path"]).is_file()}
    typed = [file for file in (root / ENTRIES).glob("*") if file.suffix in (".jsonl", ".xlsx")]
    kept = [*typed, *(file for name in (SCANS, TEMPLATES) for file in (root / name).rglob("*"))]
    own = {_below(file, root) for file in kept if file.is_file() and file.name[0] not in ".~"}
    made = set(made_files(folder, root))
    beside = set(files_beside(root, folder))
    runs = [path for path in sorted(made | beside) if path.lower().endswith(RUNS) and PurePath(path).name != RECOUNT]
    refuse(_foreign(path) for path in runs if path in made or PurePath(path).stem.lower() in POSING)
    beside -= inputs | own
    printed = {f"{folder.name}/{name}" for name in (*papers_of_a_count(folder), *papers_before(folder), PROOF)}
    opened = (beside | made | own) - inputs - printed  # of inputs the originals are kept, papers are printed again
    paths = sorted(inputs | own | made | {path for path in beside if PurePath(path).name != SAMPLE})
    opened |= {path for path in inputs if (root / path).stat().st_size <= _TYPED_BY_HAND}  # should counted.zip be lost
    rows = {path: digest for path in sorted(opened - inputs) if (digest := rows_shown(root / path)[0])}
    return {
        "schema": 1,
        "title": record["election"]["title"],
        "mode": record["election"]["mode"],
        "check_code": record["check_code"],
        "files": [
            {"path": path, "bytes": (root / path).stat().st_size, "sha256": journal.sha256(root / path)}
            for path in paths
        ],
        "beside": sorted(beside),
        **({"reopened": reasons} if (reasons := reopenings(journal.read(folder))) else {}),
        "elections": elections_below(root),
        "shown": {path: digest for path in sorted(opened) if (digest := shown_digest(root / path))},
        **({"rows": rows} if rows else {}),
        "traits": {path: traits for path in paths if (traits := appearance(root / path))},
    }


def reopenings(lines: Iterable[journal.Line]) -> list[list[object]]:
    """Return who let each seal be opened, and why. A manifest holds it, for no code of the record does."""
    opened = (line.get("details") for line in lines if line.get("act") == "reopened")
    return [[details.get("by"), details.get("reason")] for details in opened if isinstance(details, dict)]


def _foreign(path: str) -> Problem:
    found, remedy = say("这个脚本或程序不是计票软件写出的，不能封存"), say("把它移出选举目录，再封存")
    return error("T864", path, found, remedy)


def own_files(folder: Path) -> set[Path]:
    """Return the files of an out folder that come with or after its manifest, and have checks of their own."""
    last = (name for name in papers_of_a_count(folder) if name.removeprefix("演练-").startswith("D16"))
    return {folder / name for name in (*NEVER_LISTED, SEAL, f"{SEAL}{SUFFIX}", *last)}


def made_files(folder: Path, root: Path) -> Iterator[str]:
    """Yield every file of the out folder that a manifest lists, by its path from the election's folder."""
    own = own_files(folder)
    for file in sorted(folder.rglob("*")):
        if file.is_file() and file not in own and not is_left_by_a_program(file, folder):
            yield _below(file, root)


def files_beside(root: Path, folder: Path, *, links: bool = False) -> Iterator[str]:
    """Yield the files round the out folder of an election: ballots and notices put there later show.

    Other elections below it answer for themselves. What the desk notes for itself is left out, and so are `links`,
    which nobody follows, unless they are asked for.
    """
    for top, folders, files in os.walk(root):
        below = [Path(top, name) for name in sorted(folders)]
        folders[:] = [one.name for one in below if one.resolve() != folder.resolve() and not (one / ELECTION).is_file()]
        there = [Path(top, name) for name in sorted(files)]
        yield from (one.relative_to(root).as_posix() for one in (*below, *there) if one.is_symlink()) if links else ()
        there = [file for file in there if not file.is_symlink()]
        if Path(top) == root / ENTRIES:
            there = [file for file in there if file.suffix not in (".json", ".lock")]
        yield from (_below(file, root) for file in there if file.is_file() and not is_left_by_a_program(file, root))


def sealed_records(folder: Path) -> tuple[str, ...]:
    """Return the check codes of the replaced records that the manifest of an out folder lists."""
    try:
        paths = (Path(file["path"]) for file in json.loads(read_manifest(folder))["files"])
    except Problems:
        return ()
    return tuple(path.parent.name for path in paths if path.parts[1::2] == (REPLACED, FILE))


def elections_below(root: Path) -> list[str]:
    """Return the folders of other elections in that of an election: rehearsals, the votes that follow."""
    out = root / "out"
    unpacked = {out, *(record.parent for record in out.glob(f"{REPLACED}/*/{FILE}"))}  # originals lie beside a record
    return sorted(_below(folder, root) for folder in folders_below(root) if folder not in unpacked)


def folders_below(root: Path) -> list[Path]:
    """Return where election files lie below a folder, but not in the out folder of one of these: a reader unpacks its
    originals there, and that vote answers for them."""
    found = {file.parent for file in root.rglob(ELECTION)} - {root}
    outs = {folder / "out" for folder in found}
    return sorted(folder for folder in found if outs.isdisjoint((folder, *folder.parents)))


def _below(file: Path, root: Path) -> str:
    try:
        return file.resolve().relative_to(root.resolve()).as_posix()
    except ValueError:
        if file.is_symlink() and file.is_file():
            found, remedy = say("这是指向别处的链接，封存不包括它"), say("移走它，或换成文件本身")
            raise Problems([error("T636", file.name, found, remedy)]) from None
        found, remedy = (
            say("输出文件夹不在选举目录里（链接不算），不能封存，也不能核对封存"),
            say("把 out/ 放回选举目录"),
        )
        raise Problems([error("T636", str(file.parent), found, remedy)]) from None


def read_manifest(folder: Path, name: str = SEAL) -> bytes:
    """Return the manifest as it was written; raises `Problems` (T636) where there is none."""
    path = folder / name
    try:
        content = json_as_written(path.read_bytes())
        manifest = json.loads(content)
        if not _is_a_manifest(manifest):
            raise _unreadable(path)
    except FileNotFoundError:
        raise Problems([error("T636", str(path), *journal.without_a_seal(folder))]) from None
    except (OSError, ValueError, RecursionError):
        raise _unreadable(path) from None
    return content


def _is_a_manifest(read: object) -> bool:
    kinds = {"check_code": str, "files": list, "beside": list, "elections": list, "shown": dict, "traits": dict}
    kinds |= {"reopened": list, "rows": dict}
    return (
        isinstance(read, dict)
        and read.keys() >= {"check_code", "files"}
        and all(isinstance(read[key], kind) for key, kind in kinds.items() if key in read)
        and all(map(_is_listed, read["files"]))
    )


def _is_listed(one: object) -> bool:
    return isinstance(one, Mapping) and isinstance(one.get("path"), str) and isinstance(one.get("sha256"), str)


def _unreadable(path: Path) -> Problems:
    found = say("封存清单不完整或已损坏：文书和封存的文件无法核对")
    return Problems([error("T636", str(path), found, say("从备份取回；票数和当选人不靠它，仍可复核：tally verify"))])


def _noted(problem: Problem | None) -> None:
    """Sealing is an act of the journal: without its line it does not stand."""
    if problem is not None and problem.code == "T639":
        raise Problems([error("T640", place(problem.place), problem.found, problem.remedy)])
