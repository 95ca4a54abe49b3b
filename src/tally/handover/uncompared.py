"""What lies in an out folder under a name of the program's and is compared with nothing (没有核对内容的文件).

A name alone vouches for no file: whoever reads "相符" is told where that ends.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.before.record import is_consulted, read_consulted
from tally.documents.read_alike import Alike, read_alike
from tally.documents.reprinted.printed_again import WRITTEN
from tally.documents.reprinted.reprint import reprinted
from tally.documents.reprinted.sealed_earlier import SEALING
from tally.domain.installed import edition
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, info, warning
from tally.domain.text_file import recoded
from tally.records import compared_files, journal, originals, understood
from tally.records.atomic import SEAL
from tally.records.left_by_programs import is_for_people, is_left_by_a_program
from tally.records.printed import paper_index
from tally.records.publish import RECOUNT
from tally.records.seal import NEVER_LISTED, SAMPLE, journal_is_gone, read_manifest, sealing_figures
from tally.records.sealed.printed_values import EARLIER_SEALS, replaced_codes
from tally.records.sealed.unsealed import own_words
from tally.records.store import FILE, REPLACED, read_record
from tally.sheets.shown.appearance import appearance


def uncompared(record: Mapping[str, Any], out: Path, told: Collection[str]) -> Iterator[Problem]:
    """Name records that were never replaced here or lack their originals (T696), and files no check reads (T697).

    A sealing record whose seal no longer stands is compared with the manifests that were kept (T693, a warning).
    Places that were `told` of already are not named again.
    """
    replaced = replaced_codes(out)
    earlier = [path.parent for path in sorted(out.glob(f"{REPLACED}/*/{FILE}"))]
    for folder in earlier:
        with suppress(Problems):  # one that cannot be read is named with its papers
            if not (old := read_record(folder / FILE))["check_code"] == folder.name in replaced:
                found = say("工作日志里没有替换过这份记录：它和旁边的文书不能当作这次选举从前的结果")
                yield warning("T696", f"{REPLACED}/{folder.name}", found, say("问清它从哪里来；与签了字的纸对照"))
            elif (gone := originals.missing(old, folder)) and not journal.purged(out):
                found = say("更正以前的原件不在：{files}；改了哪几张票，无法核对", files=gone)
                where = f"{REPLACED}/{folder.name}/{originals.FILE}"
                yield from () if f"{out.name}/{where}" in told else [warning("T696", where, found, say("从备份取回"))]
    compared = {out / name for name in (SEAL, paper_index.FILE, RECOUNT, *NEVER_LISTED)}
    compared |= {folder / name for folder in (out, *earlier) for name in _compared_in(folder)}
    compared |= {path for path in out.glob(compared_files.FILE) if compared_files.is_as_noted(out)}
    compared |= {path for path in out.glob(EARLIER_SEALS) if _earlier_seal(path, out)}
    compared |= {home / place for place in told for home in (out, out.parent)}
    compared |= set(filter(is_consulted, out.glob("*.json")))
    compared |= {out.parent / file["path"] for file in record["inputs"]}
    if (out / SEAL).is_file():  # sealing makes these itself
        compared |= {out / "proof.xlsx", *(out / name for name in paper_index.papers_of_a_count(out))}
    unsealed = [one for one in (out, *earlier) if not (one / SEAL).is_file()]
    lost = SEAL in told or journal_is_gone(sealing_figures(out))  # sealing records quote manifest and journal
    for folder in () if lost else unsealed:
        with suppress(Problems):
            for path, same in _sealing_records(folder, out).items():
                compared.add(path)
                if not same:
                    found = say("这份封存单与历次封存的清单印出来的都不同：填写、改动过，或是别的版本打印的")
                    yield warning("T693", path.relative_to(out).as_posix(), found, say("与签了字的纸对照"))
    paths = (path for path in sorted(out.rglob("*")) if path not in compared)
    if names := tuple(path.relative_to(out).as_posix() for path in paths if _passes_by_its_name(path, out)):
        yield info("T697", out.name, say("这些文件的内容没有与记录核对，不能当作结果：{files}", files=names))


def other_records(record: Mapping[str, Any], out: Path) -> Iterator[Problem]:
    """Name the records of other commands beside a count (T697): their papers are compared with them alone."""
    for path in filter(is_consulted, sorted(out.glob("*.json"))):
        with suppress(Problems):  # one that was changed is named with its papers
            found = say("这份记录和它的文书不是计票得出的，核验码不包括它们，不能当作选举结果")
            if told := tuple(_told_in(read_consulted(path), record["attendance"])):
                found = say("{found}。要注意的有：{places}", found=found, places=told)
            yield info("T697", path.name, found)


def words_in_the_index(record: Mapping[str, Any], out: Path) -> Iterator[Problem]:
    """Quote what the index of papers holds besides their names, the candidates' and the signs (T697)."""
    try:
        words = own_words(json.loads(recoded((out / paper_index.FILE).read_bytes()), object_pairs_hook=list))
    except OSError:
        return
    except (ValueError, RecursionError):
        words = iter(["……"] if (out / paper_index.FILE).stat().st_size else [])
    names = {who["name"] for contest in record["contests"] for who in contest["candidates"]}
    texts = tuple(
        f"“{text}”"
        for text in dict.fromkeys(words)
        if text not in names
        and len(text) > 1
        and (not paper_index.is_a_paper(text) or any(name in text for name in names))
    )
    if texts:
        yield info("T697", paper_index.FILE, say("这些话是人写的，不能当作结果：{texts}", texts=texts))


def words_in_the_manifest(record: Mapping[str, Any], out: Path) -> Iterator[Problem]:
    """Quote what a manifest holds besides the title and what is compared with files and journal (T697)."""
    with suppress(Problems):
        manifest = json.loads(content := read_manifest(out))
        sealed = {file["path"]: file["sha256"] for file in manifest["files"]}
        known = {record["election"]["title"], *sealed}
        known |= {*own_words([manifest.get("reopened"), manifest.get("elections")])}
        known |= {path for path in own_words(manifest.get("beside")) if path.endswith(SAMPLE)}
        for path, noted in manifest.get("traits", {}).items():
            if path in sealed and (words := {*own_words(noted)}):  # of a file that has changed, that is said
                same = (file := out.parent / path).is_file() and journal.sha256(file) == sealed[path]
                known |= {*own_words(appearance(file))} if same and journal.sealed_by(out) == edition() else words
        held = dict.fromkeys(own_words(json.loads(content, object_pairs_hook=list)))
        if texts := tuple(f"“{text}”" for text in held if text not in known):
            yield info("T697", SEAL, say("这些话是人写的，不能当作结果：{texts}", texts=texts))


def _told_in(kept: Mapping[str, Any], counted: Mapping[str, Any]) -> Iterator[Message | str]:
    """Yield what hands were raised for, and the figures of a check-in of which no sitting has the count's."""
    yield from (f"“{motion['subject']}”" for motion in kept.get("motions", ()))
    sittings = dict.fromkeys((one["total"]["entitled"], one["total"]["present"]) for one in kept.get("sittings", ()))
    for entitled, present in () if (counted["entitled"], counted["present"]) in sittings else sittings:
        yield say("应到{entitled}名、实到{present}名（与计票记录不同）", entitled=entitled, present=present)


def _compared_in(folder: Path) -> tuple[str, ...]:
    papers = (name for name in paper_index.papers_of_a_count(folder) if SEALING not in name)
    return FILE, originals.FILE, *understood.EXPORTS, *papers


def _earlier_seal(path: Path, out: Path) -> dict[str, Any]:
    """Return the figures of a manifest that was kept at reopening; none of one that the journal does not know."""
    with suppress(Problems):
        if (figures := sealing_figures(out, f"{REPLACED}/{path.name}"))["journal"]:
            return figures
    return {}


def _sealing_records(folder: Path, out: Path) -> dict[Path, bool]:
    """Tell of each sealing record beside a record whether it is the empty form, or that of an earlier seal."""
    files, record = sorted(filter(Path.is_file, folder.glob(f"*{SEALING}*"))), read_record(folder / FILE)
    seals = (_earlier_seal(path, out) for path in out.glob(EARLIER_SEALS))
    own = (one for one in seals if one.get("check_code") == record["check_code"])
    same: dict[Path, bool] = {}
    for figures in (*own, sealing_figures(folder)):
        left = [path for path in files if not same.get(path)]
        made = reprinted(record, left, out.parent, {"sealed": figures})
        for path in (path for path in left if path.name in made):
            same[path] = read_alike(path.suffix, path.read_bytes(), made[path.name][0]) is Alike.WHOLLY
    return same


def _passes_by_its_name(path: Path, out: Path) -> bool:
    """Whether no other check speaks of a file: documents for people are named as strangers; no walk follows a link."""
    if path.is_symlink() or not path.is_file() or is_left_by_a_program(path, out):
        return path.is_symlink()
    kept = path.is_relative_to(out / REPLACED)  # no search for strangers goes there
    return kept or path.name in WRITTEN or SEALING in path.name or not is_for_people(path)
