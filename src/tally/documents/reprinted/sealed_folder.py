"""The check of a sealed folder (核对封存), in which papers and the proof workbook may have been saved again.

Those may be opened and saved: their bytes differ then, and not what they show.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tally.documents.exports.proof import FILE as PROOF
from tally.documents.exports.proof import changed_cells, is_as_written, is_filtered, merely_added_to, other_looks
from tally.documents.exports.proof_workbook import SUMMARY
from tally.documents.own_templates import FOLDER as TEMPLATES
from tally.documents.reprinted.reprint import code_of
from tally.documents.reprinted.sealed_earlier import SEALING, SEALING_FORMATS
from tally.domain.installed import edition
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, warning
from tally.domain.recorded import Record
from tally.folder.election import read_election
from tally.records.originals import laid_out
from tally.records.printed.paper_index import known_papers, papers_before, papers_of_a_count
from tally.records.publish import RECOUNT, script_problems
from tally.records.resaved.handled import SHOW_ROWS, but_hidden
from tally.records.resaved.saved_again import SEE_SIGNED
from tally.records.seal import as_sealed, read_manifest
from tally.records.sealed.cut_short import is_cut_short
from tally.records.sealed.seal_check import check_seal, dressed_up
from tally.records.understood import EXPORTS
from tally.sheets.shown.appearance import but_for, misleads

_QUOTED = ("/hands.json", "/checkin.json", "/plan.json")


def seal_findings(
    record: Record, folder: Path, election: Path, papers: Sequence[Problem], public: Path | None = None
) -> tuple[int, tuple[Problem, ...]]:
    """Return how many files are sealed in an out folder, and what does not hold; `papers` is what was found of them.

    Raises `Problems` (T636) where nothing is sealed.
    """
    count, problems = check_seal(folder, election, public)
    problems += tuple(_late_templates(folder, election.parent, {problem.place for problem in problems}))
    problems += tuple(_sealing_records_gone(folder, record))
    wrong = {problem.place for problem in papers if problem.code not in ("T860", "T669")}  # T669: of its template
    printed = (*papers_of_a_count(folder), *papers_before(folder), *EXPORTS)
    fine = {f"{folder.name}/{name}" for name in printed if name not in wrong and (folder / name).is_file()}
    another = json.loads(read_manifest(folder)).get("check_code") != record["check_code"]
    if another or any(map(_prints_otherwise, problems)):  # a paper may be as printed now, and not as it was sealed
        fine = set()
    saved = {f"{folder.name}/{problem.place}" for problem in papers if problem.code == "T860"} - fine
    uncompared = say("封存以后保存过，字与现在打印的相同；打印用的文件也变了，不能担保与封存时相同")
    problems = tuple(
        replace(one, found=uncompared) if one.code == "T635" and one.place in saved else one for one in problems
    )
    told = (
        warning("T635", problem.place, say("文件重新保存过，内容没有变化"), SEE_SIGNED)
        if problem.code == "T635" and problem.place in fine
        else problem
        if another
        else _proof_looked_at(problem, record, folder, election)
        for problem in problems
    )
    false = () if another or errors_among(problems) else _proof_as_sealed(record, folder, election)
    return count, (*(dressed_up(problem, folder, election.parent) for problem in told), *false)


def _late_templates(folder: Path, root: Path, told: Collection[str]) -> Iterator[Problem]:
    """Name the templates that are used and not sealed (T636), also where no walk goes, as behind a link."""
    listed = {file["path"] for file in json.loads(read_manifest(folder))["files"]}
    for path in sorted((root / TEMPLATES).glob("[DKdk]*.[Dd][Oo][Cc][Xx]")):
        if (name := f"{TEMPLATES}/{path.name}") not in listed and name not in told:
            yield warning("T636", name, say("这个模板不在封存清单里"), say("核对它从哪里来"))


def _sealing_records_gone(folder: Path, record: Record) -> Iterator[Problem]:
    """Name the formats in which sealing wrote its record (D16) and none is left (T636): no manifest can list it."""
    before = (name for name, noted in known_papers(folder).items() if noted.get("check_code") == record["check_code"])
    then, now = (
        {name.rpartition(".")[2] for name in names if code_of(name) == SEALING}
        for names in (before, papers_of_a_count(folder))
    )
    found, remedy = say("封存时打印的封存单不在这里"), say("以签了字的封存单为准；要看它的，从备份取回")
    for form in sorted({*then, *SEALING_FORMATS} - now):
        yield warning("T636", f"{folder.name}/{SEALING}-*.{form}", found, remedy)


def _prints_otherwise(problem: Problem) -> bool:
    """Whether a template, or another record that papers quote, came, went or was changed since the seal."""
    source = problem.place.startswith(f"{TEMPLATES}/") or problem.place.endswith(_QUOTED)
    return source and (problem.code == "T636" or problem.severity is Severity.ERROR)


def script_findings(folder: Path) -> list[Problem]:
    """Warn when the recount script in an out folder is not this program's (T863); one that another edition left there
    and sealed is told by its hash, which stands on paper."""
    found = script_problems(folder)
    if not found or as_sealed(folder / RECOUNT) in ("", edition()):
        return found
    other = say("日志说这是别的版本写的复核脚本；这个程序认不出它，不能担保")
    remedy = say("校验值与封存单（D16）上的对照；它数出的当选人与记录对照：tally verify 核验码")
    return [warning("T863", RECOUNT, other, remedy)]


def _proof_as_sealed(record: Record, folder: Path, election: Path) -> Iterator[Problem]:
    """Hold the sealed proof workbook against the record (T693): a manifest can be made to fit any file."""
    with suppress(Problems):  # of ballots that cannot be read, that is said
        if not (by := as_sealed(folder / PROOF)) or is_as_written(read := read_election(election), record, folder):
            return
        if cells := changed_cells(read, record, folder):
            found = say(
                "与封存清单相符，却有{count}处与这个程序按记录做出的不同：{cells}",
                count=len(cells),
                cells=(*cells[:5],),
            )
            remedy = say("封存时用的是别的版本，或封存清单是手工做的；这几处以签了字的公布单（D22）和原票为准")
            yield (error if by == edition() else warning)("T693", f"{folder.name}/{PROOF}", found, remedy)
        elif misleads(looks := other_looks(read, record, folder)):
            found = but_for(say("与封存清单相符，格里的字也与记录相符"), looks)
            yield (error if by == edition() else warning)("T854", f"{folder.name}/{PROOF}", found, SEE_SIGNED)


def _proof_looked_at(
    problem: Problem, record: Record, folder: Path, election: Path, *, original: bool = False
) -> Problem:
    """Return what there is to say of the proof workbook (T635): people are asked to open it, and may save it."""
    if problem.code != "T635" or problem.place != f"{folder.name}/{PROOF}" or not (folder / PROOF).is_file():
        return problem
    if is_cut_short(folder / PROOF):
        return problem
    try:
        changed = changed_cells(read_election(election), record, folder)
    except Problems:  # its ballots were changed too, which is said
        with laid_out(record, folder) as kept:
            if kept is not None and not original:
                return _proof_looked_at(problem, record, folder, kept / election.name, original=True)
        found = say("封存以后保存过或改动过；计票用的文件恢复以后，才能核对它的内容")
        return error("T635", problem.place, found, problem.remedy)
    same = say("文件重新保存过，内容没有变化")
    if not changed:
        return warning("T635", problem.place, same, SEE_SIGNED)
    if all(map(is_filtered, changed)):
        remedy = say("{show}；{see}", show=SHOW_ROWS, see=SEE_SIGNED)
        return warning("T635", problem.place, but_hidden(same, changed), remedy)
    changed.sort(key=is_filtered)  # else a changed cell would stand behind the hidden rows
    found = say("封存以后改动过{count}处：{cells}", count=len(changed), cells=tuple(changed[:5]))
    if merely_added_to(read_election(election), record, folder):
        added = say("程序写的每一格（选票、得票、当选人）都没有变；是添了格或工作表，或隐藏了行列、加了条件格式")
        found = say("{first}；{then}", first=found, then=added)
    elif all(cell.startswith(f"{SUMMARY}!") for cell in changed):
        found = say("{found}。列着选票的各页没有变；在“核对”一页排序，公式会错位，也算改动", found=found)
    return error("T635", problem.place, found, problem.remedy)
