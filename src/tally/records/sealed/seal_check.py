"""Whether an election is as it was sealed (核对封存): files against the manifest, that against the journal."""

from __future__ import annotations

import contextlib
import glob
import hashlib
import json
import re
from collections.abc import Iterable, Mapping
from pathlib import Path, PurePosixPath
from typing import Any

from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, info, place, warning
from tally.domain.text_file import as_written, json_as_written, script_as_written
from tally.records import compared_files, journal
from tally.records.atomic import SEAL
from tally.records.originals import FILE as ORIGINALS
from tally.records.originals import merely_repacked
from tally.records.put_out import put_out
from tally.records.resaved.handled import is_handling, with_handling
from tally.records.resaved.saved_again import (
    SEE_SIGNED,
    cells_changed,
    changed_since,
    rules_since,
    shown_digest,
    sorted_since,
)
from tally.records.resaved.saved_again import listed as in_one_sentence
from tally.records.resaved.sorted_entries import merely_sorted
from tally.records.seal import (
    ELECTION,
    RUNS,
    SAMPLE,
    elections_below,
    files_beside,
    made_files,
    read_manifest,
    reopenings,
)
from tally.records.sealed.cut_short import CUT_SHORT, is_cut_short
from tally.records.sealed.later_votes import votes_after
from tally.records.sealed.unsealed import unsealed
from tally.records.signature import SUFFIX, signature_problems
from tally.records.store import ENTRIES, FILE, REPLACED, SCANS, STARTER, read_record
from tally.sheets.shown.appearance import but_for, in_words, misleads, new_in
from tally.sheets.workbook import TABLES

OF_BALLOTS = TABLES - {".txt"} | {".xlsx", ".xlsm", ".xlsb", ".xls", ".et", ".ods", ".parquet", ".toml", ".json"}
_PUT_OUT = say("封存以后增加的文件；日志说是用 --out 打印、导出的，内容没有核对，不能当作结果")


def check_seal(folder: Path, election: Path, public: Path | None = None) -> tuple[int, tuple[Problem, ...]]:
    """Compare every file with the manifest; return how many are listed and what does not hold.

    T635 a file changed or missing (a warning where it was merely saved again, or lay there and is no part of the
    election), T636 (warning) one added since, T637 a signature that does not fit, T632 a journal that does not know of
    the seal, T688 (a remark) what follows a seal in due course, T867 (a remark) one that nothing compares or seals.
    Raises `Problems` (T636) where nothing is sealed.
    """
    content = read_manifest(folder)
    manifest = json.loads(content)
    listed = {file["path"]: file["sha256"] for file in manifest["files"]}
    inputs = _inputs(folder, manifest.get("check_code"))
    lines = journal.read(folder)
    gone = journal.purged(folder)
    beside = manifest.get("beside", ())
    problems: list[Problem] = []
    for path, sha256 in listed.items():
        file = election.parent / path
        if not file.is_file() and gone.get(path) == sha256:
            problems.append(info("T646", path, say("届满后已销毁（日志有记载）")))
        elif not file.is_file() and not file.name.isascii() and path not in inputs and _lies_beside(file, sha256):
            found = say("文件名变了，内容与封存时的完全相同")
            problems.append(warning("T635", path, found, say("名字在解压时变成乱码的，换一个解压软件再解压一次")))
        elif not file.is_file():
            problems.append(error("T635", path, say("封存的文件不在了"), say("从备份取回")))
        elif journal.sha256(file) == sha256:
            continue
        elif saved := _saved_again(file, sha256, inputs.get(path), manifest.get("shown", {}).get(path), folder):
            problems.append(warning("T635", path, *saved))
        elif file.name == ORIGINALS and merely_repacked(
            (inputs if file.parent == folder else _inputs(file.parent, file.parent.name)).values(), file.parent
        ):
            found = say("只是重新压缩过，里面每份原件都与计票时的逐字节相同")
            problems.append(warning("T635", path, found, say("原件的校验值印在封存单（D16）上")))
        elif file == folder / compared_files.FILE and compared_files.merely_repacked(folder, sha256):
            problems.append(warning("T635", path, say("文件重新保存过，内容没有变化"), SEE_SIGNED))
        elif resorted := merely_sorted(manifest, path, folder):
            problems.append(resorted)
        elif path in beside and (file.suffix.lower() not in OF_BALLOTS.union(RUNS) or file.stem == STARTER):
            problems.append(warning("T635", path, say("封存以后被改动过；它不是计票用的文件")))
        elif file.parent.parent.name == REPLACED and file.suffix in (".docx", ".xlsx"):
            found = say("这份更正以前的文件，封存以后改动过；它不影响现在的结果")
            earlier = Path(path).with_name(FILE).as_posix()
            remedy = say("与当时签了字的纸对照；当时的记录仍可复核：tally verify {record}", record=earlier)
            problems.append(error("T635", path, found, remedy))
        elif path.rpartition("/")[2] == SAMPLE:
            found = say("抽样核对的样本表在封存以后填写或保存过；它不是结果，选票和记录不受它影响")
            problems.append(
                warning(
                    "T635", path, found, say("核对抽到的票：tally audit --seed 掷出的数字 --check {file}", file=path)
                )
            )
        else:
            found = CUT_SHORT if is_cut_short(file) else say("封存以后被改动过（SHA-256 不符）")
            found = say("{first}；{then}", first=found, then=_aside(file, sha256, folder)) if path in beside else found
            problems.append(error("T635", path, found, say("从备份取回封存时的文件")))
    told = {*inputs, *(problem.place for problem in problems)}
    along = (path for path in listed if path not in told and not path.startswith(f"{folder.name}/"))
    problems += _sealed_along(along) if inputs else ()
    elsewhere = {PurePosixPath(one.folder, one.name).as_posix() for one in put_out(lines) if one.folder}
    around = files_beside(election.parent, folder, links=True)
    # Whoever seals can write any name into a manifest: only a hash vouches for a file, and the sample needs none.
    known = {*listed, *(path for path in beside if str(path).rpartition("/")[2] == SAMPLE)}
    problems += [
        info("T688", path, say("抽样核对的样本表：由人照选票填写，不在封存之内，也不是结果"))
        if path == SAMPLE
        else warning("T636", path, say("这是指向别处的链接，封存不包括它"), say("核对它从哪里来"))
        if (election.parent / path).is_symlink()
        else warning("T636", path, _PUT_OUT, say("要看结果，看 out/ 里封存的文书"))
        if path in elsewhere
        else warning("T636", path, say("封存以后增加的文件，不在清单里"), say("核对它从哪里来"))
        for path in (*made_files(folder, election.parent), *around)
        if path not in known
    ]
    own = [number for number, line in enumerate(lines, 1) if _is_of(line, hashlib.sha256(content).hexdigest())]
    problems += unsealed(election.parent, folder, listed, lines, min(own, default=len(lines)))  # anybody can add more
    later = votes_after(election.parent, str(manifest.get("check_code")))
    problems += [info("T688", path, say("后来的投票，另有自己的记录和封存：tally verify 一起复核")) for path in later]
    known_elections = manifest.get("elections")
    problems += [
        warning("T636", path, say("封存以后增加的另一个选举目录，不属于这次封存"), say("核对它从哪里来"))
        for path in (elections_below(election.parent) if known_elections is not None else ())
        if path not in known_elections and path not in later
    ]
    problems += [
        warning("T636", str(path), say("封存时有这个选举目录，现在不在这里"), say("要看它的，从备份或封存的文件夹取回"))
        for path in known_elections or ()
        if not (election.parent / str(path) / ELECTION).is_file()
    ]
    acts = [lines[number - 1]["act"] for number in own]
    if not acts:
        found, remedy = (
            say("日志里没有这份清单的封存记录：清单或日志被替换过"),
            say("与纸质封存单（D16）上的校验值对照"),
        )
        if not any(line.get("act") == "sealed" for line in lines):
            found = say("封存时的工作日志不在了：清单是不是那时的一份，只有纸能说明")
            remedy = say("{remedy}；有备份的，取回 out/journal.jsonl，盖过复核时新建的那份", remedy=remedy)
        problems.append(error("T632", SEAL, found, remedy))
    elif (opened := manifest.get("reopened", [])) != reopenings(lines)[: len(opened)]:
        found = say("日志里谁批准启封、为什么，与封存时的不同")
        problems.append(error("T632", journal.FILE, found, say("与纸质封存单（D16）上的校验值对照")))
    elif as_written((folder / SEAL).read_bytes()) != content:
        problems.append(warning("T860", SEAL, say("文件重新保存过，内容没有变化"), SEE_SIGNED))
    if acts[-1:] == ["reopened"]:
        found = say(
            "这份清单已经启封过，后来又被放了回来（多半是新的文件夹拷到了旧的上面）：与它不符的是启封以后的改动"
        )
        problems.insert(0, error("T632", SEAL, found, say("向组织方要现在的文件夹，拷到一个空的地方")))
    problems += signature_problems(content, folder / f"{SEAL}{SUFFIX}", public)
    return len(listed), tuple(problems)


def _aside(file: Path, sha256: str, folder: Path) -> Message:
    """Say of a changed file that no count has read it, and what was changed if it was kept when it was reconciled."""
    with compared_files.laid_out(folder) as kept:
        if sha256 not in kept:
            return say("它只是随同封存的，计票没有读它，也没有留原件可比")
        changes = cells_changed(kept[sha256], file)
    where = place(compared_files.FILE, compared_files.inside(sha256, kept[sha256].name))
    found = say("它只是随同封存的，计票没有读它；原件在 {kept}", kept=where)
    return say("{first}；{then}", first=found, then=in_one_sentence(changes)) if changes else found


def _lies_beside(file: Path, sha256: str) -> bool:
    """Whether a file is there under a name that unpacking has garbled behind its beginning, D11-."""
    kept = f"{glob.escape(re.split(r'[^ -~]', file.name)[0])}*{glob.escape(file.suffix)}"
    return any(other.is_file() and journal.sha256(other) == sha256 for other in file.parent.glob(kept))


def _saved_again(
    file: Path, sha256: str, entry: Mapping[str, Any] | None, shown: object, folder: Path
) -> tuple[Message, Message] | None:
    """Say of a sealed file that it was merely saved again, and what to do; None if there is more to it. An input has
    its `entry` in the record and is compared with its original, another file with what it has `shown`."""
    same = say("文件重新保存过，内容没有变化")
    changes = () if _is_the_same_text(file, sha256) else changed_since(entry, file, folder) if entry else None
    if changes is None and shown == shown_digest(file) != "":
        changes = ()
    if entry is None:
        return (same, SEE_SIGNED) if changes == () else None
    if not is_handling(entry, changes):
        return None
    return with_handling(
        but_for(same, rules_since(entry, file, folder)), changes or (), sorted_since(entry, file, folder)
    )


def _is_of(line: journal.Line, manifest: str) -> bool:
    return "act" in line and isinstance(line.get("details"), dict) and line["details"].get("manifest") == manifest


def _sealed_along(paths: Iterable[str]) -> list[Problem]:
    """Name what a seal holds besides the inputs and what was made of them; the desk's and the scanner's by folder."""
    places = (f"{top}/" if (top := path.partition("/")[0]) in (ENTRIES, SCANS) else path for path in paths)
    found = say("随同封存的文件，没有与记录核对过：不能当作选举结果")
    return [info("T867", where, found) for where in dict.fromkeys(places)]


def _is_the_same_text(file: Path, sha256: str) -> bool:
    """Whether an editor has merely saved a text; a script in another encoding would no longer run."""
    ways = (as_written, script_as_written) if file.suffix in RUNS else (as_written, json_as_written)
    return any(hashlib.sha256(way(file.read_bytes())).hexdigest() == sha256 for way in ways)


def dressed_up(problem: Problem, folder: Path, root: Path) -> Problem:
    """Return an error in place of the warning that a sealed workbook was merely saved, where its appearance is new."""
    if (problem.code, problem.severity) != ("T635", Severity.WARNING):
        return problem
    new = new_in(root / problem.place, json.loads(read_manifest(folder)).get("traits", {}).get(problem.place))
    if misleads(new):
        found = say("格里的字没有变，但封存以后多了：{new}", new=in_words(new))
        return error("T635", problem.place, found, problem.remedy)
    return warning("T635", problem.place, but_for(problem.found, new), problem.remedy)


def _inputs(folder: Path, sealed: object) -> Mapping[str, Any]:
    """Return the inputs of the record by path; none where it cannot be read or is not the `sealed` one, which is said
    of the file."""
    with contextlib.suppress(Problems):
        if (record := read_record(folder / FILE))["check_code"] == sealed:
            return {entry["path"]: entry for entry in record["inputs"]}
    return {}
