"""Somebody is elected whom a list or a note in the folder bars (别处写着没有被选举权), and no rule has read it."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain
from typing import Any

from tally.counting.piles import Counted
from tally.domain.count import Count
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.folder.bars import LONGEST, SHORT, SURE, bar, barred_rows
from tally.folder.roster import ROSTER
from tally.names.normalise import name_key
from tally.records.beside.lives import barred_in_lives
from tally.records.beside.other_candidates import A_LIST, notes_in
from tally.records.beside.recorded_count import MOST_FILES
from tally.records.beside.workbooks import too_wide
from tally.sheets.small_files import is_small
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_OF_PEOPLE = regex(r"(?i).*(roster|名[册单]|(党员|代表|选举人).*表|人员|处分|审查|反馈).*\.(xls[xmb]?|et|ods|csv)")
_A_ROSTER = regex("(?i)roster|名册")
_MANY = 4  # ballots of a place for each that writes somebody in

_Bars = Iterator[tuple[str, str, str]]  # where, whom by key, with which words


def barred_elsewhere(election: Election, record: Mapping[str, Any], said: Sequence[Problem]) -> Iterator[Problem]:
    """Warn once of each such person (T885), unless the same was `said` or people have declared him eligible."""
    elected = {name_key(name) for contest in record["contests"] for name in contest["outcome"]["elected"]}
    return barred(election, elected, said, elected=True)


def barred_at_a_place(election: Election, counted: Counted, said: Sequence[Problem]) -> Iterator[Problem]:
    """The same at a counting place, which elects nobody: of all who stand, and of those whom many there wrote in."""
    people = set[str]()
    for contest in election.contests:
        counts = [pile.count for pile in counted.piles[contest.id]]
        total = sum(counts, Count.zero(contest.id, len(contest.candidates)))
        often = (name for name, votes in total.write_ins.items() if _MANY * votes > total.ballots)
        out = {*map(name_key, (*(contest.withdrawn or ()), *contest.ineligible))}
        people |= {*map(name_key, (*often, *(who.name for who in contest.candidates)))} - out
    return barred(election, people, said, elected=False)


def barred(election: Election, people: set[str], said: Sequence[Problem], *, elected: bool) -> Iterator[Problem]:
    """Warn of what an election's folder has against some `people`, by key; they may be `elected` in a later vote."""
    people -= {name_key(name) for contest in election.contests for name in contest.eligible}
    printed = {name_key(who.name) for contest in election.contests for who in contest.candidates}
    told = [str(one.found) for one in said if one.code in ("T279", "T885")]
    bars = _in_lists(election, people), barred_in_lives(election, people), _in_notes(election, people)
    for where, name, words in chain(*bars):
        if (SURE.search(words) or "：" in words or words == "预备") and not any(
            name in one and words in one for one in told
        ):
            people.discard(name)
            found = say("{name}当选；这里写着“{note}”，没有读入", name=name, note=words)
            found = found if elected else say("这里写着{name}“{note}”，没有读入", name=name, note=words)
            lines = tuple(f'{key} = ["{name}"]' for key in ("withdrawn", "ineligible")[name not in printed :])
            remedy = say(
                "不能当选的，在 election.toml 的 [[contest]] 下写 {lines}，一项一行，再计票；可以的，不用改",
                lines=lines,
            )
            if _A_ROSTER.search(file := where.partition(" › ")[0]) and file != ROSTER:
                remedy = say("只读叫 roster.xlsx 的名册：核对以后另存为这个名称，再计票")
            yield warning("T885", where, found, remedy)


def _in_lists(election: Election, people: Collection[str]) -> _Bars:
    own = {election.folder / file.path for file in election.inputs if file.role == "candidates"}
    others = sorted(path for path in election.folder.glob("[!~.]*") if _OF_PEOPLE.fullmatch(path.name))
    for path in sorted({*own, *others[:MOST_FILES]}.difference(too_wide(others[:MOST_FILES]))):
        with suppress(Problems, OSError):
            if path.is_file() and is_small(path):
                book = open_workbook(path, path.name)
                asked = {*people} - {*(election.roster or ())} if path.name == ROSTER else people  # `mentions` has them
                lives = path in own or path.name == ROSTER or A_LIST.fullmatch(path.name) is not None
                for sheet in book.sheet_names[:MOST_FILES] if asked else ():
                    found = _in_a_sheet(book.table(sheet), path.stem, lives=lives)
                    yield from (one for one in found if one[1] in asked and one[1] in people)


def _in_a_sheet(sheet: Table, file: str, *, lives: bool) -> _Bars:
    for row, texts, words in barred_rows(sheet, file):
        if not (lives and any(words in text and len(text) > SHORT for text in sheet.rows[row])):
            names = (name for text in texts for name in re.split("[、，,；;]|同志", text[:LONGEST]) if name)
            yield from ((sheet.place(row), name_key(name), words) for name in names)


def _in_notes(election: Election, people: Collection[str]) -> _Bars:
    """Yield the bars that follow a name in one clause."""
    for where, lines in notes_in(election):
        for clause in (one for line in lines for one in re.split("[，,。；;]", line[:LONGEST]) if bar(one)):
            for name in sorted(people):
                if words := bar("".join(clause.split()).partition(name)[2]):
                    yield where, name, words
