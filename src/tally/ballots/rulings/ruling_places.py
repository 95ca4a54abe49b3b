"""What a ruling (裁定) is about: its contest, its place on the ballot, and what that place may be read as."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

from tally.ballots.ballot_columns import VOID_WORDS
from tally.ballots.ballot_numbers import number_key
from tally.ballots.rulings.words_of_rulings import (
    WORDS,
)
from tally.ballots.written_cells import no_name
from tally.domain.ballot import VoidReason
from tally.domain.election import Contest, Election
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.domain.ruling import MARKS, OF_A_BALLOT, OF_A_NAME, ReadAs, Ruling, as_a_pile
from tally.names.brackets import describes
from tally.names.namesakes import keys_of, written_in
from tally.names.normalise import find_person, normalise

_IN_WORDS = ("整张票", "整张选票", "整张")  # as messages call it; a record says 整票, which recount.py goes by
WHOLE = frozenset({"", "整票", "整票无效", *_IN_WORDS})
A_NAME = regex(r"(?:name|姓名)\s*[:：](.*)", re.IGNORECASE | re.DOTALL)
_DIGITS = str.maketrans("一二三四五六七八九", "123456789")
_BOX = regex(r"另选他人\d{0,3}(符号)?")
_NUMBER = regex(r"人(?:符号)?\W*第?(\d{1,3})(?=[个位人栏格]?(?:符号|\W|$))")


def resolve(
    values: Mapping[str, str], where: str, election: Election, rulings: list[Ruling], problems: list[Problem]
) -> None:
    """Point a ruling at its contest and place, or say why it cannot be."""
    contest = contest_called(values["contest"], election)
    if contest is None:
        problems.append(no_such_contest(values["contest"], where, election))
        return
    column = values.get("column", "").strip()
    candidate, position = place_called(column, contest)
    if candidate is None and position is None and column not in WHOLE:
        found = say("{office}的选票上没有“{column}”这一列", office=contest.office, column=column)
        remedy = say("写候选人姓名、另选他人1 等，整张票留空")
        problems.append(error("T390", where, found, remedy))
        return
    if values.get("file") and election.numbering != "per-file":
        found = say("票号在各文件中是统一编的，不必写文件“{file}”", file=values["file"])
        remedy = say(
            "先核对裁定写的是这个文件票号一列里的号，不是第几张，再删去 file；"
            '各文件分别编号的，写 [input] numbering = "per-file"',
        )
        problems.append(error("T393", where, found, remedy))
        return
    text = values["read_as"].strip()
    named = A_NAME.fullmatch(text)
    read_as = ReadAs.NAME if named else WORDS.get(text.lower())
    allowed = OF_A_NAME if position is not None else MARKS if candidate is not None else OF_A_BALLOT
    name = written_in(named[1], contest) if named else None
    if read_as not in allowed or (name is not None and not name.key) or (named and column.endswith("符号")):
        problems.append(_unfit(text, column, where, allowed))
        return
    if named and name and (no_name(named[1].strip()) or not describes(name.note, contest.candidates)):
        found = say("“{text}”不只是一个姓名，却按姓名计了", text=text[:30])
        problems.append(warning("T885", where, found, say("这一条只写姓名；符号怎样算、计不计入，对符号一列另写一条")))
    rulings.append(
        Ruling(
            contest.id,
            values["ballot"].strip(),
            "整票" if column in _IN_WORDS else column,
            read_as,
            values["by"].strip(),
            values["reason"].strip(),
            as_a_pile(values.get("file", "")),
            candidate,
            position,
            name.written if name else "",
            VOID_WORDS.get(fold(values["reason"]), VoidReason.OTHER),
            where,
            name.note if name else "",
            values.get("team", ""),
        )
    )


def no_such_contest(text: str, where: str, election: Election) -> Problem:
    """Return the problem of a ruling for a contest that the election does not have (T390)."""
    ids = tuple(f"{contest.id}（{contest.office}）" for contest in election.contests)
    return error("T390", where, say("没有“{contest}”这种选票", contest=text), say("可以是：{contests}", contests=ids))


def contest_called(text: str, election: Election) -> Contest | None:
    """Return the contest that has an id or an office."""
    folded = "".join(text.split())
    return next(
        (contest for contest in election.contests if folded in (contest.id, "".join(contest.office.split()))), None
    )


def place_called(column: str, contest: Contest) -> tuple[int | None, int | None]:
    """Return the candidate, or else the box for a name (from 1), that a column means; neither, if none."""
    if _BOX.fullmatch("".join(normalise(column).written.split())):
        return None, 1 if (number := box_number(column)) is None else number
    return find_person(column, keys_of(contest.candidates)), None


def box_number(column: str) -> int | None:
    """Return which box for a name a column says that it is.

    >>> [*map(box_number, ("另选他人2符号", "另选他人（第二个）", "另选他人（三河村）", "另选他人"))]
    [2, 2, None, None]
    """
    said = _NUMBER.search(column.translate(_DIGITS))
    return int(said[1]) if said else None


def _said(read_as: ReadAs, *, in_words: bool) -> str:
    """Return how a sheet, in words, or the file writes what a place is read as."""
    if read_as is ReadAs.NAME:
        return "姓名：…" if in_words else "name:…"
    return next(word for word, known in WORDS.items() if known is read_as and (word != known.value or not in_words))


def _unfit(text: str, column: str, where: str, allowed: frozenset[ReadAs]) -> Problem:
    allowed_here = [reading for reading in ReadAs if reading in allowed]
    in_words = not where.partition(" › ")[0].endswith(".toml")
    remedy = say("可以认定为：{values}", values=tuple(_said(reading, in_words=in_words) for reading in allowed_here))
    if allowed is OF_A_BALLOT and WORDS.get(text.lower()) in MARKS:
        cells = say("符号要一格一条，写明候选人（tally doubtful --verbose 都写好了）；只认定整张票有效，存疑的格不得票")
        remedy = say("{first}；{then}", first=cells, then=remedy)
    return error(
        "T391", where, say("“{column}”不能认定为“{text}”", column=column or say("整张票"), text=text[:40]), remedy
    )


def doubles(rulings: Sequence[Ruling]) -> list[Problem]:
    """Return the problem of each ruling for a place that has one already."""
    first: dict[object, Ruling] = {}
    problems = []
    for ruling in rulings:
        for place_ in ruling.places:
            other = first.setdefault((ruling.contest, number_key(ruling.ballot), ruling.file, place_), ruling)
            if other is not ruling:
                problems.append(double(ruling, other))
                break
    return problems


def double(ruling: Ruling, other: Ruling) -> Problem:
    """Return the problem of two rulings for one place (T394)."""
    column = ruling.column or say("整张票")
    found = say("票号{ballot}的“{column}”在 {first} 已有裁定", ballot=ruling.ballot, column=column, first=other.place)
    return error("T394", ruling.place, found, say("一处只能有一条裁定，删去多余的"))
