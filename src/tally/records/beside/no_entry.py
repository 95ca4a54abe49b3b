"""Files that name candidates and are no entry of ballots (不是录入表): the program's own tables, and running text."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from itertools import chain
from pathlib import Path

from tally.ballots.diagnosis.other_paper import OF_THE_MEETING
from tally.ballots.files.versions import UNDERSTOOD
from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.sheets.workbook import open_workbook

# How an audit's sample and the exports of figures and of ballots begin, under whatever name they were saved.
_OWN = ("抽样核对：", "contest,part,name,", UNDERSTOOD)
_PROOF = ("本表算得", "记录", "与记录")
_OF_PEOPLE = regex("签[到名字]|分工|任务|职责|工作|金额|补[贴助]|电话|应到|人数|主持|[年党]龄|[政联]审|(联系|介绍)人")
_OF_VOTES = regex("票(?![人员])|赞成|同意")
_BEFOREHAND = regex("票样|样[票张式]|[议日]程")  # in a name
_HEADED = 3  # rows


def _headings(rows: Sequence[Sequence[str]]) -> list[str]:
    return [text for row in rows[:_HEADED] for text in row if len(text) < 10]


def _lists_people(rows: Sequence[Sequence[str]]) -> bool:
    """Whether a sheet has headings such as 签到 or 金额, and none of ballots or votes."""
    headings = _headings(rows)
    return not rows or (any(map(_OF_PEOPLE.search, headings)) and not any(map(_OF_VOTES.search, headings)))


def _is_a_proof(summary: Sequence[Sequence[str]]) -> bool:
    """Whether a first sheet is that of the proof workbook (验算表)."""
    return any(tuple(row[1:4]) == _PROOF for row in summary[: 2 * _HEADED])


def is_no_entry(path: Path, *, refused: bool) -> bool:
    """Whether a file is one of the program's own tables, a list of the meeting by its name, or was `refused` and lists
    people or is mostly no table."""
    with suppress(Problems):
        book = open_workbook(path, path.name)
        tables = [book.table(name).rows for name in book.sheet_names]
        if all(map(_begins_as_ours, tables)):
            return True
        if refused and _is_a_proof(tables[0]):
            return True
        if refused and (all(map(_lists_people, tables)) or _BEFOREHAND.search(path.stem)):
            return True
        if OF_THE_MEETING.search(path.stem) and not any(map(_OF_VOTES.search, chain(*map(_headings, tables)))):
            return True
        if refused and path.suffix.lower() == ".txt":
            widths = [sum(map(bool, row)) for row in tables[0] if any(row)]
            return 2 * widths.count(1) >= len(widths)
    return False


def states_nothing(path: Path) -> bool:
    """Whether a file's numbers of ballots are nobody's count: the program wrote them, or somebody before the vote."""
    book = open_workbook(path, path.name)
    first = book.table(book.sheet_names[0]).rows
    return _begins_as_ours(first) or _is_a_proof(first) or _BEFOREHAND.search(path.stem) is not None


def _begins_as_ours(rows: Sequence[Sequence[str]]) -> bool:
    return bool(rows) and ",".join(rows[0]).startswith(_OWN)


def bears(path: Path, check_code: str) -> bool:
    """Whether a workbook was printed from the record that has this code: its figures come of that count."""
    book = open_workbook(path, path.name)
    return any(check_code in text for name in book.sheet_names for text in book.grid(name).texts)
