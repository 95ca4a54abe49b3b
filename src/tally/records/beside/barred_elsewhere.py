"""Somebody is elected whom a list or a note in the folder bars (别处写着没有被选举权), and no rule has read it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain
from typing import Any

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.folder.bars import LONGEST, bar, barred_rows
from tally.folder.roster import ROSTER
from tally.names.normalise import name_key
from tally.records.beside.other_candidates import OF_OTHERS, notes_in
from tally.records.beside.unused_ballots import MOST_BYTES, MOST_FILES
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_OF_PEOPLE = regex(r"(?i).*(roster|名[册单]|(党员|代表|选举人|人员).*表|处分|审查).*\.(xls[xmb]?|et|ods|csv)")
_A_GUEST = regex("列席|特邀|旁听")  # a candidate need not be a delegate
_AT_WORK = regex(
    "负责|办理|查办|牵头|参与|主持|宣读|通报|分管|[0-9][件起人名]"
)  # the discipline committee detains others
_SHORT = 20  # characters of a name or a remark; longer cells tell of a life

_Bars = Iterator[tuple[str, str, str]]  # where, whom by key, with which words


def barred_elsewhere(election: Election, record: Mapping[str, Any], said: Sequence[Problem]) -> Iterator[Problem]:
    """Warn once of each such person (T885), unless the same was `said` or people have declared him eligible."""
    elected = {name_key(name) for contest in record["contests"] for name in contest["outcome"]["elected"]}
    elected -= {name_key(name) for contest in election.contests for name in contest.eligible}
    printed = {name_key(who.name) for contest in election.contests for who in contest.candidates}
    told = [str(one.found) for one in said if one.code in ("T279", "T885")]
    for where, name, words in chain(_in_lists(election, elected), _in_notes(election, elected)):
        if not (_A_GUEST.search(words) or any(name in one and words in one for one in told)):
            elected.discard(name)
            found = say("{name}当选；这里写着“{note}”，没有读入", name=name, note=words)
            lines = tuple(f'{key} = ["{name}"]' for key in ("withdrawn", "ineligible")[name not in printed :])
            remedy = say(
                "不能当选的，在 election.toml 的 [[contest]] 下写 {lines}，一项一行，再计票；可以的，不用改",
                lines=lines,
            )
            yield warning("T885", where, found, remedy)


def _in_lists(election: Election, people: Collection[str]) -> _Bars:
    own = {election.folder / file.path for file in election.inputs if file.role == "candidates"}
    others = sorted(path for path in election.folder.glob("[!~.]*") if _OF_PEOPLE.fullmatch(path.name))
    for path in sorted({*own, *others[:MOST_FILES]}):
        with suppress(Problems, OSError):
            if path.is_file() and path.stat().st_size <= MOST_BYTES:
                book = open_workbook(path, path.name)
                asked = {*people} - {*(election.roster or ())} if path.name == ROSTER else people  # `mentions` has them
                for sheet in (name for name in book.sheet_names[:MOST_FILES] if asked and not OF_OTHERS.search(name)):
                    yield from (one for one in _in_a_sheet(book.table(sheet)) if one[1] in asked and one[1] in people)


def _in_a_sheet(sheet: Table) -> _Bars:
    for row, texts, words in barred_rows(sheet):
        if not any(words in text and (len(text) > _SHORT or _AT_WORK.search(text)) for text in texts):
            yield from ((sheet.place(row), name_key(text[:_SHORT]), words) for text in texts if text)


def _in_notes(election: Election, people: Collection[str]) -> _Bars:
    """Yield the bars that follow a name in one clause."""
    for where, lines in notes_in(election):
        for clause in (one for line in lines for one in re.split("[，,。；;]", line[:LONGEST]) if bar(one)):
            for name in () if _AT_WORK.search(clause) else sorted(people):
                if words := bar("".join(clause.split()).partition(name)[2]):
                    yield where, name, words
