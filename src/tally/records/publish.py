"""What `tally count` leaves in out/: the record, the script that recounts it by itself, the lines of the journal."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cache
from hashlib import sha256
from itertools import groupby, islice
from pathlib import Path
from posixpath import dirname
from typing import Any

from tally.domain.check_code import canonical
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.installed import PACKAGE
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse, warning
from tally.domain.text_file import script_as_written
from tally.records import journal, originals, understood
from tally.records.atomic import alone_in, refuse_sealed, write_together
from tally.records.noted_count import announced, counted
from tally.records.printed.paper_index import papers_of_a_count
from tally.records.put_out import put_out
from tally.records.store import FILE, REPLACED, read_record
from tally.records.unfinished_settings import void_by_rows
from tally.records.vote_chain import OUT, outdated_problems, votes_left_behind

RECOUNT = "recount.py"
EARLIER_SCRIPTS = frozenset(  # SHA-256 of what earlier versions left beside their records
    {
        "82c697457a3ef31c76d39042f28ac30ba039c04d9af3bd644880cc7f9a0144db",
        "f6bcef411c0cc0388ec792a41d8dfda4a5de625a7b707122a702d3c39cc4ce42",
        "a9e96feed5ad137f5f5fca4362a1c69dd16ed51185a017dba1d3a334084f9ce1",
        "94af2c25dd4b81559b2a3d67eef9d3faf23c9bf7e9cd84034ca30bd0fb4e433b",
        "14e50961b847ea3ea14668480ce7ef518f9158da90c3dc025ed29119f988ff42",
        "bb63934ef8e4ad309e4ff6a392f588340fbe748eacaa11c4eda11d84190f01f1",
        "f5deaf7fcc39b44bae633d2aecf21a91974802a27a183bcacfbd70043bd3e65b",
        "a792ea341d16226be9a1ed7138d6204ca6af9fa73bc40f9c77398a8000ecccfd",
        "d64793193b4dd748674cd3af6803c49858b6bd9485623ddbad5b5e20d4d666e1",
        "b5041ddf06c01ffc4ccc4f3127df9184a9e5380dc0cc3ecb42900e651f6bd895",
    }
)
_NAMED = 3  # old papers of each folder
PROOF = "proof.xlsx"


def publish(
    record: Mapping[str, Any],
    folder: Path,
    election: Election,
    ballots: Sequence[str] | None,
    *,
    typed: Mapping[str, Sequence[AnyPile]] | None = None,
    asked: bool = False,
    along: Mapping[Path, bytes] | None = None,
    places: Sequence[Path] = (),
) -> tuple[Path, tuple[Problem, ...]]:
    """Write the record and what goes with it into a folder; return the record's path and what people should know.

    `ballots` are the files that were counted, None where they are elsewhere (partial counts merged; T609 says so).
    They are not read again where the count has kept what was `typed` in them.
    The journal notes whether people are `asked` something that the record does not hold; other files may go `along`.
    Originals are also taken from the folders of the counting `places`.
    Another record that stood there moves to `replaced/CHECK-CODE/` with the files it was counted from and the papers
    that were printed from it, which is said (T691). Raises `Problems`: T640 not writable, T634 sealed, T649 another
    count writes here, T641 an official record would take the place of a rehearsal's or the other way round. T866 (a
    warning) the files that were counted are too many to be kept. T453 an earlier vote was counted anew, T897 its record
    cannot be true. T506 the vote is void by a number present that nobody counted.
    """
    refuse([*outdated_problems(record, election.folder), *void_by_rows(election, record)])
    if election.previous is not None:
        from tally.records.false_records import false_records

        refuse(false_records(record, election.folder))
    with alone_in(folder):
        refuse_sealed(folder)
        older = _older(folder)
        replaced, taken_back = [], []
        if older is not None and older["check_code"] != record["check_code"]:
            from tally.records.undone import undone

            _never_mixed(older, record, folder)
            taken_back = [*undone(older, record, folder, election)]
            replaced = [journal.Act("replaced", {}, {"old": older["check_code"], "new": record["check_code"]})]
        if folder.resolve() != (own := election.folder / OUT).resolve() and (standing := _older(own)):
            from tally.records.undone import still_standing

            taken_back += still_standing(standing, record)
        noted = journal.noted_in(folder, announced(record))
        moved = _moved(folder, older, election.folder) if older and replaced else {}
        listed, problems = _ballots_listed(record, election, ballots, typed)
        kept = originals.packed(record, election.folder, folder if ballots is None else None, places)
        orphaned = {} if older else _orphaned(folder, record["check_code"], kept)
        write_together(
            {
                **moved,
                **orphaned,
                **(along or {}),
                **({folder / PROOF: None} if moved else {}),  # it would go on proving the old result
                folder / originals.FILE: kept,
                folder / RECOUNT: recount_script(),
                folder / understood.FILE: listed,
                folder / FILE: canonical(record),
            }
        )
        noted += journal.noted_in(folder, [*replaced, counted(record, asked=asked)])
    problems = (*problems, *(() if kept is not None else (_without_originals(),)))
    later = votes_left_behind(election) if moved else []
    old = (*_said_of(moved), *_elsewhere(folder, moved), *later) if moved else ()
    return folder / FILE, (*problems, *old, *map(_record_gone, orphaned), *taken_back, *dict.fromkeys(noted))


def _without_originals() -> Problem:
    found = say("选票等文件合计超过{most} MB，没有留存计票时的原件", most=originals.MOST_BYTES >> 20)
    remedy = say("现在就把整个选举目录备份一份：文件以后变了，没有原件就说不出是哪几格")
    return warning("T866", originals.FILE, found, remedy)


def _moved(folder: Path, older: Mapping[str, Any], root: Path) -> dict[Path, bytes | None]:
    """Return what moves when a record is replaced: itself, the files it was counted from, and its papers."""
    there = folder / REPLACED / older["check_code"]
    files = [name for name in (originals.FILE, *understood.EXPORTS) if (folder / name).is_file()]
    names = [*papers_of_a_count(folder), *files]
    kept: dict[Path, bytes | None] = {there / FILE: canonical(older)}
    kept |= {there / name: (folder / name).read_bytes() for name in names}
    if late := originals.completed(older, root, folder):
        kept[there / originals.FILE] = late
    return kept | {folder / name: None for name in names}


def _orphaned(folder: Path, code: str, own: bytes | None) -> dict[Path, bytes]:
    """Return where the originals of another count are kept whose record was deleted or spoiled. Where the journal is
    gone too, all that tells is that they are not this count's `own`, and their hash stands for the check code."""
    if not (folder / originals.FILE).is_file() or (last := journal.last_counted(folder)) == code:
        return {}
    if (content := (folder / originals.FILE).read_bytes()) == own and not last:
        return {}
    return {folder / REPLACED / (last or journal.sha256(folder / originals.FILE)[:12]) / originals.FILE: content}


def _record_gone(kept: Path) -> Problem:
    found = say("上一次计票（{code}）的记录不在了，这一次与它不同；当时的选票留在这里", code=kept.parent.name)
    remedy = say("从备份把那份 result.json 放到它旁边，才说得出改了什么；旧文书要收回")
    return warning("T691", "/".join(kept.parts[-3:]), found, remedy)


def _elsewhere(folder: Path, moved: Mapping[Path, bytes | None]) -> list[Problem]:
    """Name the papers of the replaced record that were written into other folders, as the journal knows them."""
    code = next(iter(moved)).parent.name
    printed = [
        f"{one.folder}/{one.name}" for one in put_out(journal.read(folder)) if one.folder and one.check_code == code
    ]
    files = tuple(file for file in dict.fromkeys(printed) if (folder.parent / file).is_file())
    in_each = [file for _, there in groupby(sorted(files), dirname) for file in islice(there, _NAMED)]
    named = files if len(in_each) == len(files) else say("{changes}等{count}处", changes=(*in_each,), count=len(files))
    found, remedy = say("上一次计票的文书还在别的文件夹里：{files}", files=named), say("删去或收回，重新打印")
    return [warning("T691", files[0].rpartition("/")[0], found, remedy)] if files else []


def _said_of(moved: Mapping[Path, bytes | None]) -> list[Problem]:
    own = (originals.FILE, understood.FILE)
    papers = [path for path, content in moved.items() if content is None and path.name not in own]
    if not papers:
        return []
    found = say("这是重新计票：上一次计票的{count}份文书已移到 {folder}，不要再用", count=len(papers),
                folder=f"{REPLACED}/{next(iter(moved)).parent.name}/")  # fmt: skip
    return [warning("T691", "out/", found, say("重新打印：tally report；已经发出、张贴的旧文书要收回"))]


def is_published(record: Mapping[str, Any], folder: Path) -> bool:
    """Whether all that belongs beside a record whose ballots are at hand stands in its folder."""
    script = folder / RECOUNT
    listed = not _is_listed(record) or (folder / understood.FILE).is_file()
    return listed and script.is_file() and script_as_written(script.read_bytes()) == recount_script()


def out_folder(record: Path) -> Path:
    """Return the out folder that a record lies in, also one that was replaced."""
    replaced = record.absolute().parents[1].name == REPLACED
    return record.parent.parent.parent if replaced else record.parent


def script_problems(folder: Path) -> list[Problem]:
    """Warn when the script beside a record is not the one of this version (T863): another version's, or anybody's."""
    path = folder / RECOUNT
    content = script_as_written(path.read_bytes()) if path.is_file() else recount_script()
    if content == recount_script() or sha256(content).hexdigest() in EARLIER_SCRIPTS:
        return []
    found = say("这不是本程序写出的复核脚本：可能是别的版本写的，也可能被人换过")
    remedy = say("它说的“复核一致”不算数；与封存单上的校验值对照，或重新计票写出一份")
    return [warning("T863", RECOUNT, found, remedy)]


@cache
def recount_script() -> bytes:
    """Return the stand-alone recount, as shipped."""
    return (PACKAGE / "records" / "published" / RECOUNT).read_bytes()


def _ballots_listed(
    record: Mapping[str, Any],
    election: Election,
    ballots: Sequence[str] | None,
    typed: Mapping[str, Sequence[AnyPile]] | None,
) -> tuple[bytes | None, tuple[Problem, ...]]:
    """Return the ballots as understood where the recount script cannot read them by itself, None where it can."""
    if not understood.needs_list(record):
        return None, ()
    if ballots is None:
        found = say("各计票点的选票文件不全在选举目录里，没有写出 ballots.csv；recount.py 复核不了这些格式")
        remedy = say("把选票文件按原来的路径放进选举目录，再合并一次")
        return None, (warning("T609", understood.FILE, found, remedy),)
    if not _is_listed(record):
        found = say("选票多于{most}张，没有写出 ballots.csv；recount.py 复核不了这些格式", most=understood.MOST_BALLOTS)
        return None, (warning("T609", understood.FILE, found, say("要用它复核的：tally export --format ballots")),)
    piles = understood.piles_as_read(election, ballots) if typed is None else understood.single_ballots(typed)
    return understood.as_csv(election, piles), ()


def _is_listed(record: Mapping[str, Any]) -> bool:
    few = sum(file.get("ballots", 0) for file in record["inputs"]) <= understood.MOST_BALLOTS
    return few and understood.needs_list(record)


def _older(folder: Path) -> dict[str, Any] | None:
    try:
        return read_record(folder / FILE)
    except Problems:  # none there, or no whole record: nothing to keep
        return None


def _never_mixed(older: Mapping[str, Any], record: Mapping[str, Any], folder: Path) -> None:
    if older["election"]["mode"] != record["election"]["mode"]:
        found = say("这里已有{older}的记录，不能被{new}的记录替换", older=_mode(older), new=_mode(record))
        remedy = say("正式计票和演练各用各的文件夹：用 --out 另写一个，或先移走 out/")
        raise Problems([error("T641", str(folder / FILE), found, remedy)])


def _mode(record: Mapping[str, Any]) -> object:
    return say("演练") if record["election"]["mode"] == "rehearsal" else say("正式选举")
