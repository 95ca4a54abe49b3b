"""Whether a second entry (第二份录入) is the first one again: then nobody has typed the ballots a second time.

Two entries agree by their nature, so that like ballots say nothing here. What two typists do not share is how they
write: signs that look alike, notes of their own.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import product
from pathlib import Path

import numpy as np

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.heading_words import COVER
from tally.ballots.other_team import teams_named
from tally.ballots.remarks import BLANK_BALLOT
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election, InputFile
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.double_entry.entry import Entry
from tally.double_entry.same_typing import same_typing
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.grid import Grid
from tally.sheets.markup.origin import created
from tally.sheets.markup.stored_results import formulas
from tally.sheets.parquet import COLUMNAR
from tally.sheets.paths import area_of
from tally.sheets.workbook import DELIMITED, open_workbook

_BY_A_PROGRAM = "1980"  # the date in every workbook that is written here
_ELSEWHERE = regex(r"\[\d+\]")  # how a formula names another workbook
_COPY = regex("副本|(?i:copy)")
_TYPIST = regex(r"录入[人员][:：]?\|?([^\W\d_]{2,12})\|")
_ON_A_COVER = 20  # rows
_REMEDY = say("由另一个人对着选票重新录入一份")
FEWEST = 3  # slips and notes that two typists do not share by chance

Slips = frozenset[tuple[str, str, str, str]]
Converted = Mapping[tuple[str, str], Container[str]]  # for a path and hash, the hashes of what it was made from


def copied_files(election: Election, first: Entry, second: Entry, converted: Converted) -> list[Problem]:
    """Say which files of the second entry hold cells of the first one's or were `converted`, which piles of either
    only show the other's by formulas, that both have one typist, or that one was saved from the other (T359)."""
    copies = {
        file.path: other.path
        for file in second.files
        for other in first.files
        if file.sha256 == other.sha256 and _meet(file, other)
    }
    return (
        [
            warning("T359", path, say("与第一份录入 {first} 是同一个文件，按单人录入计", first=other), _REMEDY)
            for path, other in copies.items()
        ]
        or [
            *_converted(first, second, converted),
            *_linked(election, second, first),
            *_linked(election, first, second),
            *_one_typist(election, first, second),
        ]
        or _saved_again(election, first, second)
        or [*same_typing(first, second, _REMEDY)]
    )


def of_one_origin(folder: Path, first: Iterable[str], second: Iterable[str]) -> Iterator[Message]:
    """Ask about two entries that were once one workbook, and do not name two typists. A form that was copied before
    anybody typed looks just like an entry that was copied afterwards: only people know which."""
    made = {path: created(folder / path) for path in first}
    for path in second:
        if path in made:
            yield say("两份录入都在 {file} 里。两人各录一遍的，不用改；录完以后复制的，不算双人录入。", file=path)
            return
        if saved := _in_another_form(path, [*made]):
            yield say(
                "{second} 与 {first} 格式不同，看不出是不是照另一份另存的。"
                "两人各录一遍的，不用改；如果是录完以后另存的，不算双人录入：只拿第一份计票。",
                second=path,
                first=saved,
            )
            return
        when = created(folder / path)
        alike = sorted((one for one in made if made[one] == when), key=lambda one: _team(one) != _team(path))
        for other in alike[:1] if when else ():
            ours = str(when).startswith(_BY_A_PROGRAM) and COVER not in open_workbook(folder / path, path).sheet_names
            if not ours and not all(_typist(folder / one) for one in (path, other)):
                yield say(
                    "{second} 与 {first} 出自同一个工作簿，封面上又没有写两位录入人。"
                    "两人各录一份空表的，不用改；如果是录完以后另存的，不算双人录入：只拿第一份计票。",
                    second=path,
                    first=other,
                )
                return


def _in_another_form(path: str, first: Sequence[str]) -> str:
    """Return the first entry's file for the same ballots, where one of the two is text and the other a workbook:
    saving as text leaves nothing by which a copy is known."""
    own = [one for one in first if _team(one) == _team(path)] or first
    is_text = Path(path).suffix.lower() in DELIMITED
    return own[0] if own and all((Path(one).suffix.lower() in DELIMITED) != is_text for one in own) else ""


def _converted(first: Entry, second: Entry, converted: Converted) -> Iterator[Problem]:
    for made, source in (*product(first.files, second.files), *product(second.files, first.files)):
        if source.sheet is None and source.sha256 in converted.get((made.path, made.sha256), ()):
            yield warning("T359", made.path, say("是照 {source} 转存的，按单人录入计", source=source.path), _REMEDY)


def _one_typist(election: Election, first: Entry, second: Entry) -> Iterator[Problem]:
    """Warn where the covers of both entries, or of both for one team, name one and the same typist, as a copy does that
    was saved again."""
    theirs = {file.path: _typist(election.folder / file.path) for file in second.files}
    mine = {file.path: _typist(election.folder / file.path) for file in first.files if any(theirs.values())}
    alone = len({*mine.values(), *theirs.values()}) == 1
    for path, name in theirs.items() if mine.keys().isdisjoint(theirs) else ():
        if name and (alone or any(who == name and _team(one) == _team(path) for one, who in mine.items())):
            found = say("两份录入的封面上，录入人都是{name}：像是另存的，按单人录入计", name=name)
            yield warning("T359", path, found, say("{remedy}；确是两个人录的，改正封面", remedy=_REMEDY))
            return


def _team(path: str) -> object:
    return teams_named(path) or Path(path).stem


def _typist(path: Path) -> str:
    """Return who a workbook's cover says has typed it, behind the label or beside it."""
    with suppress(Problems):
        if path.suffix.lower() not in COLUMNAR and COVER in (book := open_workbook(path, path.name)).sheet_names:
            cover = book.grid(COVER)
            for row in range(min(cover.rows, _ON_A_COVER)):
                if named := _TYPIST.search("|".join("".join(text.split()) for text in cover.row_texts(row)) + "|"):
                    return named[1]
    return ""


def _linked(election: Election, entry: Entry, other: Entry) -> Iterator[Problem]:
    """Warn of piles most of whose marks are formulas that may fetch them from the `other` entry: from another workbook,
    or from the one that holds both. Only of .xlsx is it known what a formula says."""
    shared = {file.path for file in other.files}
    for key, batches in entry.batches.items():
        for batch, grid in zip(batches, entry.grids.get(key, ()), strict=True):
            path = batch.name.partition(" › ")[0]
            if batch.rows is None or not grid.formulas:
                continue
            columns = [batch.columns[one.key] for one in election.contest(key).candidates if one.key in batch.columns]
            marks = [(row, column) for row in {*batch.rows.tolist()} for column in columns if grid.codes[column, row]]
            if 2 * grid.formulas <= len(marks):  # sums and hints beside the marks
                continue
            if isinstance(book := open_workbook(election.folder / path, path), StoredWorkbook):
                if 2 * book.computed(grid.sheet, {grid.cell_of(*mark)[1] for mark in marks}) > len(marks):
                    found = say("符号不是录入的，是公式；这种格式看不出它取自哪里，按单人录入计")
                    remedy = say("取自另一份录入的，由另一个人重新录入；不是的，另存为 .xlsx 再核对")
                    yield warning("T359", batch.name, found, remedy)
                continue
            written = formulas((election.folder / path).read_bytes())
            fetched = (written.get((grid.sheet, *grid.cell_of(*mark)), "") for mark in marks)
            if 2 * sum(bool(one and (path in shared or _ELSEWHERE.search(one))) for one in fetched) > len(marks):
                yield warning("T359", batch.name, say("符号不是录入的，是从别处取来的公式，按单人录入计"), _REMEDY)


def _meet(file: InputFile, other: InputFile) -> bool:
    """Whether the same cells of one workbook were named twice: all of it, one sheet, or overlapping parts of one."""
    if file.sheet is None or other.sheet is None:
        return True
    area, its_area = area_of(file.sheet), area_of(other.sheet)
    sheet, its_sheet = (part.rpartition("!")[0] if cells else part
                        for part, cells in ((file.sheet, area), (other.sheet, its_area)))  # fmt: skip
    return sheet == its_sheet and (area is None or its_area is None or area.meets(its_area))


def _saved_again(election: Election, first: Entry, second: Entry) -> list[Problem]:
    """Say which workbooks of the second entry seem to be saved from the first (T359): created at the same moment, with
    the same slips and notes in the same places. One that is called a copy needs none, and a single sign tells that only
    looks like the right one (〇 for ○), which no ballot dictates. A text file has no such moment: there it takes
    several, notes and mistyped signs among them."""
    known = {slips: path for path, slips in _slips(election, first).items()}
    problems = []
    for path, slips in _slips(election, second).items():
        other = known.get(slips)
        mistyped = any(column != REMARK_HEADING and fold(text) != text for *_, column, text in slips)
        if other is None or not (len(slips) >= FEWEST or mistyped or _COPY.search(Path(path).name)):
            continue
        when, then = created(election.folder / path), created(election.folder / other)
        noted = {text for *_, column, text in slips if column == REMARK_HEADING}
        plain = len(noted) < FEWEST and all(column == REMARK_HEADING for *_, column, _ in slips)
        if plain and not _COPY.search(Path(path).name) and _are_two_typists(election.folder, path, other):
            continue  # one and the same ballots make both write 另选他人
        if when and when == then:
            found = say("创建时间、备注和误录都与第一份录入 {first} 相同，像是由它另存的，按单人录入计", first=other)
            remedy = say("{remedy}；确是两个人录的，把第二份的各行粘贴到新建的工作簿里", remedy=_REMEDY)
            problems.append(warning("T359", path, found, remedy))
        elif not (when and then) and len(slips) >= FEWEST and mistyped and noted:
            found = say("备注和误录都与第一份录入 {first} 相同，像是由它转存的，按单人录入计", first=other)
            remedy = say("{remedy}；确是两个人录的，各存成一个新建的 .xlsx", remedy=_REMEDY)
            problems.append(warning("T359", path, found, remedy))
    return problems


def _are_two_typists(folder: Path, *files: str) -> bool:
    return len({_typist(folder / file) for file in files} - {""}) == len(files)


def _slips(election: Election, entry: Entry) -> dict[str, Slips]:
    """Return of each file where a mark is written otherwise than mostly, and the notes."""
    found: dict[str, set[tuple[str, str, str, str]]] = defaultdict(set)
    for contest in election.contests:
        for batch, grid in zip(entry.batches.get(contest.id, ()), entry.grids.get(contest.id, ()), strict=True):
            found[batch.name.partition(" › ")[0]] |= _of_batch(contest, batch, grid)
    return {path: frozenset(slips) for path, slips in found.items()}


def _of_batch(contest: Contest, batch: Batch, grid: Grid) -> set[tuple[str, str, str, str]]:
    ballots = np.array([at for at in batch.first_of_rows() if at < batch.ballots - batch.unlisted])
    if not len(ballots) or batch.rows is None:
        return set()
    rows = batch.rows[ballots]
    slips = set()
    for candidate, marks in zip(contest.candidates, batch.marks[:, ballots], strict=True):
        column = batch.columns.get(candidate.key)
        if column is not None:
            codes = grid.codes[column, rows]
            for mark in np.unique(marks).tolist():
                usual = np.bincount(codes[marks == mark]).argmax()
                places = np.flatnonzero((marks == mark) & (codes != usual)).tolist()
                slips |= {(place, candidate.key, grid.text(int(rows[place]), column)) for place in places}
    column = batch.columns.get(REMARK_HEADING)
    notes = [] if column is None else [grid.text(int(row), column).strip() for row in rows]
    slips |= {(place, REMARK_HEADING, note) for place, note in enumerate(notes) if note not in ("", BLANK_BALLOT)}
    return {
        (contest.id, batch.numbers[ballots[place]] if batch.numbers else str(place), column, text)
        for place, column, text in slips
    }
