"""The way of the ballots from entry to count (录入以后、计票以前), as far as a folder has noted it.

Corrections after the count stand on the announcement. Before it, where no original was kept, only hashes and the
places' own results tell that something was changed; a reader is told so, and not what to think of it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PurePosixPath

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, warning
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.double_entry.settlement_sheet import SHEET
from tally.records import journal
from tally.records.beside.other_results import elects_others
from tally.records.compared_files import FILE as COMPARED
from tally.records.compared_files import files_of
from tally.records.loose_texts import text_of
from tally.records.lying_about import TEXTS
from tally.records.places.place_codes import place_codes
from tally.records.seal import files_beside, made_files
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import FILE, REPLACED, read_record
from tally.records.vote_chain import seen_from
from tally.sheets.small_files import MOST_BYTES
from tally.sheets.workbook import open_workbook

_A_HASH, _A_CODE = regex("[0-9a-f]{64}"), regex("核验码：?((?:[0-9A-Z]{4}-){3}[0-9A-Z]{4})")
_SAMPLE = say("问监票人改了什么；有疑问的，抽查原票：tally audit")


def until_sealed(out: Path) -> list[journal.Line]:
    """Return the journal's lines before the last seal, as far as they are as the program writes them."""
    with suppress(Problems, OSError, LookupError, AttributeError, TypeError):
        lines = journal.read(out)
        sealed = max((at for at, line in enumerate(lines) if line["act"] == "sealed"), default=len(lines))
        if all(isinstance(text, str) for line in lines for pair in files_of(line).items() for text in pair):
            return [line for line in lines[:sealed] if isinstance(line["details"], dict)]
    return []


def gaps_in_custody(
    record: Record, root: Path, out: Path, lines: Sequence[journal.Line], told: Collection[str]
) -> Iterator[Problem]:
    """Name other records, and places that once had other votes (T873); entries that some `lines` have compared or
    copied and that were then saved or taken away (T615); but no file of which something was `told`."""
    records = [root / name for name in files_beside(root, out) if name.endswith(".json") and name not in told]
    yield from _other_records(record, root, records)
    announced = {*_merged_earlier(out, records)}
    yield from _other_papers(record, root, out, told)
    for code in dict.fromkeys(one for one in place_codes(record, out, records) if not one.same_votes):
        if code.code in announced:
            continue
        found = say("这个计票点还计出过另一个结果（核验码 {code}），得票与所计的不同", code=code.code)
        yield warning("T873", code.place, found, _SAMPLE)
    with suppress(Problems, OSError, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        gaps = (*_saved_between(lines, record), *_gone(lines, record, root, out))
        yield from (one for one in dict.fromkeys(gaps) if one.place not in told)
        yield from _made_again(lines)
        if any(line["details"].get("what") == "entries" for line in lines) and not (out / COMPARED).exists():
            found = say("没有这份核对时的原件（删去了，或当时没有留存），所以说不出核对以后改过哪张票")
            yield info("T615", seen_from(out / COMPARED, root), found, say("向组织方要这个文件"))
        books = [name for name in files_beside(root, out) if name.endswith(".xlsx")]
        yield from _of_other_files(journal.read(out), root, books)


def _merged_earlier(out: Path, records: Sequence[Path]) -> Iterator[str]:
    """Yield the codes of places that went into a record whose correction is announced."""
    for code in replaced_codes(out):
        with suppress(Problems):
            earlier = read_record(out / REPLACED / code / FILE)
            yield from (one.code for one in place_codes(earlier, out, records) if one.same_votes)


def _other_papers(record: Record, root: Path, out: Path, told: Collection[str]) -> Iterator[Problem]:
    """Name the papers of this meeting, outside the out folder, whose check code is that of no record here (T873)."""
    title, found = "".join(record["election"]["title"].split()), dict[str, list[str]]()
    for name in (name for name in files_beside(root, out) if Path(name).suffix.lower() in TEXTS and name not in told):
        if title in (text := "".join(text_of(root / name).split())) and "演练" not in text:
            for code in {*_A_CODE.findall(text)}:
                found.setdefault(code, []).append(name)
    for path in filter(Path.is_file, root.rglob("*.json")) if found else ():
        with suppress(OSError):
            content = path.read_bytes()
            found = {code: names for code, names in found.items() if code.encode() not in content}
    for code, names in sorted(found.items()):
        said = say("这里印着核验码 {code}，这个文件夹里却没有那一次计票的记录", code=code)
        yield warning("T873", names[0], said, say("与公布单对照得票；不同的，问监票人那是哪一次计票"))


def _of_other_files(lines: Sequence[journal.Line], root: Path, books: Sequence[str]) -> Iterator[Problem]:
    """Name the settled sheets that were made from entries which neither the folder nor its journal has."""
    known = {digest for line in lines for digest in line["inputs"].values()}
    for name in (name for name in books if (root / name).stat().st_size <= MOST_BYTES):
        with suppress(Problems):
            book = open_workbook(root / name, name)
            hashes = {*filter(_A_HASH.fullmatch, book.grid(SHEET).texts)} if SHEET in book.sheet_names else set()
            if hashes - known and hashes - known - {journal.sha256(root / one) for one in files_beside(root, root)}:
                found = say("这张核对单上的校验值，有的不是现在的文件的，日志里也没有：那份录入后来保存过，或不在了")
                yield warning("T615", name, found, _SAMPLE)


def _made_again(lines: Sequence[journal.Line]) -> Iterator[Problem]:
    """Name what was settled or copied once more from changed files, with no count between that would tell of it."""
    known: dict[str, str] = {}
    for line in lines:
        known = {} if line["act"] == "loaded" else known
        if line["act"] == "copied":
            if files := tuple(name for name, digest in line["inputs"].items() if known.get(name, digest) != digest):
                found = say("按工作日志，核定或转存过不止一次，其间 {files} 又保存过", files=files)
                yield warning("T615", str(line["details"]["path"]), found, _SAMPLE)
            known |= line["inputs"]


def _other_records(record: Record, root: Path, paths: Sequence[Path]) -> Iterator[Problem]:
    for path in paths:
        with suppress(Problems):
            if (other := read_record(path))["election"] == record["election"]:
                yield from (replace(one, remedy=_SAMPLE) for one in elects_others(record, other, seen_from(path, root)))


def _saved_between(lines: Sequence[journal.Line], record: Record) -> Iterator[Problem]:
    """Hold each hash of a file against the one noted before it, up to its first count."""
    counted = {one["sha256"] for one in record["inputs"]} if record["entry"] == "double" else set()
    for path in dict.fromkeys(one["path"] for one in record["inputs"] if one["role"] in ("ballots", "second")):
        digest, before = "", dict[str, object]()
        for line in lines:
            details, inputs = line["details"], line["inputs"]
            name = PurePosixPath(path).name if details.get("what") == "entries" else path  # as earlier versions wrote
            if line["act"] == "copied" and details["path"] == path:
                digest, before = details["sha256"], {"sources": len(inputs)}
            elif now := inputs.get(path) or inputs.get(name):
                yield from [_saved(path, before)] if digest not in ("", now) else ()
                if line["act"] == "loaded":
                    break
                digest, before = (now, details) if details.get("what") == "entries" else (digest and now, before)
                if details.get("differences") == 0 and counted.intersection(inputs.values()):
                    break  # one of the two is counted as it was then, and the other still agrees with it


def _saved(path: str, before: Mapping[str, object]) -> Problem:
    if count := before.get("differences"):
        return info("T615", path, say("两份录入核对时有{count}处不同，此后、计票以前又保存过这一份", count=count))
    if before.get("sources") == 1:  # whoever copies a workbook into the folder is told to mend it there
        return info("T615", path, say("按工作日志，这一份是照别的文件转存的，计票以前又保存过"))
    found = say("按工作日志，这一份核对一致或核定以后，计票以前又保存过；保存不一定是改动")
    return warning("T615", path, found, _SAMPLE)


def _gone(lines: Sequence[journal.Line], record: Record, root: Path, out: Path) -> Iterator[Problem]:
    compared = {one for line in lines if line["details"].get("what") == "entries" for one in line["inputs"].items()}
    there = [root / name for name in (*files_beside(root, out), *made_files(out, root))] if compared else []
    names = {path.name for path in there} | {PurePosixPath(one["path"]).name for one in record["inputs"]}
    if lost := sorted((name, digest) for name, digest in compared if PurePosixPath(name).name not in names):
        hashes = {*map(journal.sha256, there)}
        found = say("按工作日志核对过这份录入，它却不在这个选举目录里：与所计的是否相同，无法核对")
        yield from (warning("T615", name, found, say("向组织方要这个文件")) for name, one in lost if one not in hashes)
