"""Every value on a signed paper, and what it is: whoever types one is told whether it is right."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from glob import escape
from hashlib import sha256
from pathlib import Path
from typing import Any

from tally.domain.check_code import check_code, figure_code
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.domain.text_file import json_as_written, script_as_written
from tally.records import journal, originals
from tally.records.atomic import SEAL
from tally.records.corrected.ballot_changes import files_changed, files_saved
from tally.records.corrected.same_result import counted_alike, same_figures
from tally.records.places.place_codes import PlaceCode, place_codes
from tally.records.printed import paper_index
from tally.records.publish import PROOF, RECOUNT
from tally.records.resaved.saved_again import SEE_SIGNED, shown_digest
from tally.records.resaved.sorted_entries import merely_sorted
from tally.records.seal import (
    damaged_manifest,
    elections_below,
    files_beside,
    made_files,
    read_manifest,
    sealed_records,
)
from tally.records.store import FILE, REPLACED, read_record
from tally.records.succession import succession
from tally.records.understood import EXPORTS
from tally.sheets.shown.appearance import misleads, new_in

EARLIER_SEALS = f"{REPLACED}/seal-*.json"


@frozen
class PrintedValue:
    """A value as it is now, and what it is of; `current` tells it from one of a record that was replaced.

    A manifest that was reopened no longer answers for the files that were `changed` or `added` since, or are `gone`.
    """

    value: str
    what: Message
    current: bool = True
    changed: tuple[str, ...] = ()
    added: tuple[str, ...] = ()
    besides: Message | None = None  # what else to hold against the same paper
    kept: Path | None = None  # where the replaced record lies that it is of
    gone: tuple[str, ...] = ()
    same_figures: bool = False  # of a replaced record with the present ballots, figures and elected
    left_behind: bool = False  # of a later vote that is built on a record which was replaced
    of_a_place: bool = False  # of a count of a counting place that was not the one merged
    successor: str = ""  # of a replaced record: the present check code of its own vote


def printed_values(record: Mapping[str, Any], folder: Path, root: Path) -> Iterator[PrintedValue]:
    """Yield every value that papers of an election carry, worked out anew from what lies in its folder now.

    `folder` is the out folder, `root` the election's.
    """
    yield from of_record(record)
    yield from _of_inputs(record, folder, root)
    if earlier_vote := record.get("previous"):
        yield PrintedValue(earlier_vote["check_code"], say("此前那次投票的核验码"))
    if (folder / RECOUNT).is_file():
        yield PrintedValue(
            sha256(script_as_written((folder / RECOUNT).read_bytes())).hexdigest(),
            say("独立复核脚本 {file} 的校验值", file=RECOUNT),
        )
    else:
        yield from _of_a_lost_script(folder)
    acts = _known_acts(folder)
    lost = len(acts["sealed"]) > len(acts["reopened"]) and not (folder / SEAL).is_file()
    if lost or damaged_manifest(folder):
        for noted in acts["sealed"][-1:]:
            yield PrintedValue(
                str(noted.get("manifest")), say("日志里记着的封存清单的校验值；清单已损坏或不在了，无法核对")
            )
    elif (folder / SEAL).is_file():
        yield PrintedValue(sha256(json_as_written((folder / SEAL).read_bytes())).hexdigest(), say("封存清单的校验值"))
    with suppress(Problems):
        for number, line in enumerate(journal.read(folder), start=1):
            if journal.is_whole(line):
                yield PrintedValue(str(line["hash"]), say("工作日志第{number}行的校验值", number=number))
    yield from map(_of_a_place, place_codes(record, folder))
    for path in sorted(folder.glob("*.json")):  # what was said in the hall; never a second record of the count
        with suppress(OSError, ValueError, RecursionError):
            other = json.loads(path.read_bytes())
            if isinstance(other, dict) and "kind" in other and other.get("check_code") == check_code(other):
                yield PrintedValue(other["check_code"], say("{file} 的核验码", file=path.name))
    present = journal.codes_expected(folder) == (record["check_code"],)
    alike, standing = (counted_alike(folder), same_figures(folder)) if present else ({}, {})
    for one in _of_earlier_seals(record, folder, {str(noted.get("manifest")) for noted in acts["reopened"]}, alike):
        yield replace(one, same_figures=one.kept in standing.values())
    counted = (*replaced_codes(folder), *sealed_as_replaced(folder))
    age = {code: -at for at, code in enumerate(counted)}  # records may share a file: the last one answers for it
    kept = sorted(folder.glob(f"{REPLACED}/*/{FILE}"), key=lambda path: (age.get(path.parent.name, 0), path))
    for path in sorted(kept, key=lambda path: path.parent not in alike.values()):
        with suppress(Problems):
            earlier = read_record(path)
            if earlier["check_code"] in counted:  # else somebody has put it there
                values = (*of_record(earlier), *_of_inputs(earlier, path.parent, root))
                same = path.parent in alike.values()
                look = _originals_then(earlier, record)
                yield from () if same else _of_saved_inputs(earlier, path.parent, record, folder)
                for one in values:
                    what = _before_the_recount(one.what, record) if same else one.what
                    told = PrintedValue(one.value, what, same, besides=look if same else None, kept=path.parent)
                    yield replace(told, same_figures=path.parent in standing.values(), successor=record["check_code"])
    yield from (PrintedValue(code, say("计票记录的核验码"), current=False) for code in counted)  # gone since
    yield from _of_files_beside(record, folder, root)
    yield from _of_entries_compared(folder)


def _of_saved_inputs(old: Mapping[str, Any], kept: Path, new: Mapping[str, Any], out: Path) -> Iterator[PrintedValue]:
    """Yield the hashes that files had before a correction which did not touch them."""
    saved = files_saved(old, kept, new, out)
    for entry in (entry for entry in old["inputs"] if entry["path"] in saved):
        what = say("文件 {path} 更正以前的校验值；它只是重新保存过，更正的是别处：tally diff", path=entry["path"])
        yield PrintedValue(entry["sha256"], what)


def _of_entries_compared(folder: Path) -> Iterator[PrintedValue]:
    """Yield the hashes on the sheets that settled two entries, which may have been mended or left out since. Only the
    journal has them, and anybody can write one: they are not to pass for those of a seal."""
    with suppress(Problems, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        for line in filter(journal.is_whole, journal.read(folder)):
            compared = line["act"] == "copied" or line["details"].get("what") == "entries"
            for name, digest in line["inputs"].items() if compared else ():
                what = say(
                    "日志里录入表“{file}”核对、转存时的校验值（不应印在封存单上，也不担保现在的文件）", file=name
                )
                yield from [PrintedValue(digest, what)] if re.fullmatch("[0-9a-f]{64}", digest) else ()


def _of_a_place(code: PlaceCode) -> PrintedValue:
    if code.code == code.merged:
        return PrintedValue(code.code, say("计票点“{place}”的核验码", place=code.place))
    votes = say("得票相同") if code.same_votes else say("得票不同")
    what = say(
        "这是计票点“{place}”另一次计票的核验码；那里重新计过票，计入的是 {merged}，两次的{votes}",
        place=code.place,
        merged=code.merged,
        votes=votes,
    )
    if not code.merged:
        what = say(
            "这是计票点“{place}”的核验码，但记录里计入的不是它当时的文件，{votes}", place=code.place, votes=votes
        )
    return PrintedValue(code.code, what, current=False, same_figures=code.same_votes, of_a_place=True)


def _of_a_lost_script(folder: Path) -> Iterator[PrintedValue]:
    """Yield the hash under which the recount script was sealed: mail takes such files out."""
    with suppress(Problems):
        for file in json.loads(read_manifest(folder))["files"]:
            if file["path"] == f"{folder.name}/{RECOUNT}":
                yield PrintedValue(
                    file["sha256"], say("封存清单里 {file} 的校验值；这个文件现在不在这里", file=RECOUNT)
                )


def _before_the_recount(what: Message, record: Mapping[str, Any]) -> Message:
    return say(
        "{what}；后来重新计过票，选票、得票和当选人都没有变，签了字的仍然算数（现在的核验码是 {code}）",
        what=what,
        code=record["check_code"],
    )


def _originals_then(earlier: Mapping[str, Any], record: Mapping[str, Any]) -> Message:
    return say(
        "那以后重新保存过 {files}，显示的样子可能不同：签字时的原件在 {kept}",
        files=tuple(files_changed(earlier, record)),
        kept=f"out/{REPLACED}/{earlier['check_code']}/{originals.FILE}",
    )


def _of_files_beside(record: Mapping[str, Any], folder: Path, root: Path) -> Iterator[PrintedValue]:
    """Yield the hashes under which the files round an out folder were sealed: the sheet on which two entries were
    settled carries theirs, and an input may have been saved since it was counted."""
    with suppress(Problems, OSError):
        manifest = json.loads(read_manifest(folder))
        counted = {entry["path"] for entry in record["inputs"]}
        for file in (file for file in manifest["files"] if file["path"] in {*counted, *manifest.get("beside", ())}):
            if (root / file["path"]).is_file() and journal.sha256(root / file["path"]) == file["sha256"]:
                along = say("随同封存、不是计票所用的文件“{file}”的校验值（它不是现在的封存清单）", file=file["path"])
                saved = say("文件 {path} 封存时的校验值；它与计票时的不同，文书上印的是计票时的", path=file["path"])
                yield PrintedValue(file["sha256"], saved if file["path"] in counted else along)
            elif file["path"] not in counted and _saved_since(manifest, file, folder):
                what = say(
                    "随同封存、不是计票所用的文件“{file}”重新保存以前的校验值（它不是现在的封存清单）",
                    file=file["path"],
                )
                yield PrintedValue(file["sha256"], what)
            elif file["path"] not in counted and (now := _renamed(root / file["path"], file["sha256"])):
                what = say("随同封存、不是计票所用的文件“{file}”的校验值；它现在叫“{now}”", file=file["path"], now=now)
                yield PrintedValue(file["sha256"], what)


def _renamed(path: Path, digest: str) -> str:
    """Return the name of a file with these bytes where one of its kind is gone."""
    alike = () if path.exists() or ".." in path.parts else sorted(path.parent.glob(f"*{escape(path.suffix)}"))
    return next((one.name for one in alike if one.is_file() and journal.sha256(one) == digest), "")


def _saved_since(manifest: Mapping[str, Any], file: Mapping[str, str], folder: Path) -> bool:
    """Whether a listed file was merely saved. Its hash cannot be worked out anew, and is not to pass for a code."""
    a_hash = re.fullmatch("[0-9a-f]{64}", file["sha256"]) is not None
    return a_hash and (folder.parent / file["path"]).is_file() and _merely_saved(manifest, file["path"], folder)


def replaced_codes(folder: Path) -> list[str]:
    """Return the check codes of the records that the journal of an out folder knows to have been replaced."""
    return [old for old, _ in succession(folder)]


def sealed_as_replaced(folder: Path) -> tuple[str, ...]:
    """Return the check codes of the replaced records that a manifest lists, where the journal is gone; in no order."""
    return () if _known_acts(folder)["sealed"] else sealed_records(folder)


def _of_inputs(record: Mapping[str, Any], folder: Path, root: Path) -> Iterator[PrintedValue]:
    for entry in record["inputs"]:
        file = root / entry["path"]
        kept = originals.original(entry["path"], entry["sha256"], folder) is not None
        if kept or (file.is_file() and journal.sha256(file) == entry["sha256"]):
            yield PrintedValue(entry["sha256"], say("文件 {path} 计票时的校验值", path=entry["path"]))


def _known_acts(folder: Path) -> Mapping[str, list[Mapping[str, Any]]]:
    """Return what the journal has noted of each act, by its name."""
    acts: dict[str, list[Mapping[str, Any]]] = defaultdict(list)
    with suppress(Problems):
        for line in journal.read(folder):
            acts[str(line.get("act"))].append(line.get("details", {}))
    return acts


def _of_earlier_seals(
    record: Mapping[str, Any], folder: Path, known: set[str], alike: Mapping[str, Path]
) -> Iterator[PrintedValue]:
    """Yield the values of manifests that stood before the election was reopened, with what is other since."""
    for path in sorted(folder.glob(EARLIER_SEALS)):
        with suppress(OSError, ValueError, LookupError, TypeError, RecursionError, Problems):
            content = json_as_written(path.read_bytes())
            value, code = sha256(content).hexdigest(), json.loads(content)["check_code"]
            if value in known:
                changed, added, gone = _since(json.loads(content), record, folder, alike.get(code))
                saved = tuple(name for name in changed if _merely_saved(json.loads(content), name, folder))
                changed = tuple(name for name in changed if name not in saved)
                told = say("那以后重新保存过、内容没有变化的：{files}。{see}", files=saved, see=SEE_SIGNED)
                what = say("封存清单（启封以前）的校验值；这张封存单不担保此后的启封和它的理由")
                yield PrintedValue(
                    value,
                    _before_the_recount(what, record) if code in alike else what,
                    code in (record["check_code"], *alike),
                    changed,
                    added,
                    told if saved else None,
                    folder / REPLACED / code,
                    gone,
                )


def _since(
    manifest: Mapping[str, Any], record: Mapping[str, Any], folder: Path, alike: Path | None
) -> tuple[tuple[str, ...], ...]:
    """Return the files that are not as a manifest lists them, those it does not list, and those that were taken away.
    The record answers for its inputs, the present manifest for what it lists alike, and the index of papers grows
    with them. What a count makes anew does not count where its own record, kept in `alike`, says the same."""
    root, listed = folder.parent, {file["path"]: file["sha256"] for file in manifest["files"]}
    answered = {f"{folder.name}/{paper_index.FILE}", *(entry["path"] for entry in record["inputs"])}
    answered |= {f"{folder.name}/{REPLACED}/{path.name}" for path in folder.glob(EARLIER_SEALS)}
    answered |= {*_made_anew(listed, folder, alike)} if alike else set()
    with suppress(Problems):
        present = _listing(json.loads(read_manifest(folder)))
        answered |= {path for path, entry in _listing(manifest).items() if present.get(path) == entry}
    looks = dict(manifest.get("traits", ()))  # the record answers for what its inputs say, not for how they look
    answered -= {
        one["path"] for one in record["inputs"] if misleads(new_in(root / one["path"], looks.get(one["path"])))
    }
    others = (name for name in elections_below(root) if not name.startswith("next/"))  # those have seals of their own
    there = sorted({*listed, *made_files(folder, root), *files_beside(root, folder), *others} - answered)
    kept = (path for path in there if path in listed and (root / path).is_file())
    changed = tuple(path for path in kept if journal.sha256(root / path) != listed[path])
    added = tuple(path for path in there if path not in listed and path not in manifest.get("elections", ()))
    return changed, added, tuple(path for path in there if path in listed and not (root / path).exists())


def _made_anew(listed: Mapping[str, str], folder: Path, kept: Path) -> Iterator[str]:
    """Yield what a count has put aside as it was sealed, and what stands in its place and is compared with a record."""
    for name in (FILE, originals.FILE, PROOF, *EXPORTS, *paper_index.papers_of_a_count(folder)):
        yield f"{folder.name}/{name}"
    for path in filter(Path.is_file, kept.iterdir()):
        if "D16-" in path.name or listed.get(f"{folder.name}/{path.name}") == journal.sha256(path):
            yield from (f"{folder.name}/{path.name}", path.relative_to(folder.parent).as_posix())


def _merely_saved(manifest: Mapping[str, Any], name: str, folder: Path) -> bool:
    """Whether a file still shows what a manifest noted of it, and nothing besides."""
    shown, looks = (dict(manifest.get(key, ())).get(name) for key in ("shown", "traits"))
    file = folder.parent / name
    same = shown == shown_digest(file) != "" or merely_sorted(manifest, name, folder) is not None
    return same and not new_in(file, looks)


def _listing(manifest: Mapping[str, Any]) -> dict[str, tuple[object, ...]]:
    """Return all that a manifest holds of each file."""
    shown, looks = (dict(manifest.get(key, ())) for key in ("shown", "traits"))
    return {one["path"]: (one["sha256"], shown.get(one["path"]), looks.get(one["path"])) for one in manifest["files"]}


def of_record(record: Mapping[str, Any]) -> Iterator[PrintedValue]:
    """Yield a record's check code and its figure codes."""
    yield PrintedValue(check_code(record), say("计票记录的核验码"))
    for contest in record["contests"]:
        if "figure_code" in contest:
            yield PrintedValue(figure_code(contest), say("{office}的结果码", office=contest["office"]))
