"""What people write beside a ballot's marks: why it is void, names written in (另选他人) and their signs.

What 备注 says against the marks beside it: a blank ballot with marks, a sign.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.bracketed import NAME_AS_MEANT
from tally.ballots.headings import Headings
from tally.ballots.of_one_name import counted_as_one, taken_for_the_candidate
from tally.ballots.remarks import says_blank
from tally.ballots.suspicion import LISTED_AT_MOST, each
from tally.ballots.unread_marks import unread_marks
from tally.ballots.unsigned_names import without_signs
from tally.domain.ballot import VOID_REASONS, Choice, Marks, VoidReason, WriteIn
from tally.domain.election import Contest, Method
from tally.domain.legend import DITTO, FAMILIES, ILLEGIBLE_WORDS, WORDS, Legend, Mark, fold, read_mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, info
from tally.domain.regex import regex
from tally.names.brackets import describes
from tally.names.misnomers import misnomers
from tally.names.namesakes import is_anothers_note, written_in
from tally.names.normalise import name_key, normalise, says_an_answer, with_a_sign
from tally.names.titles import (
    are_two,
    holds_another,
    is_likely_name,
    is_nameless,
    is_unit,
    says_more,
    with_title_in_brackets,
)
from tally.sheets.grid import FEW_ROWS, Grid, Rows

NAME_ALONE = say("只写姓名，单位职务写在后面的括号里")
NOT_ONE = say("一格写一个人的姓名；没有另选他人的留空，看不清的填“无法辨认”")
_NOTHING = frozenset({"0", "nan", "null", "none"})  # what programs write for an empty cell, as people draw / or —
_BLANKS = frozenset("\u3164\uffa0\u2800")  # letters and signs to Unicode, nothing to the eye
_OR_A_NAME = regex(r"(?![不已未没是都全均])\w(赞成|同意)")
_DOUBTED = regex("不清|模糊|潦草|疑|难辨|待[定核裁]")
_UNREADABLE = regex("不清|[看认]不[出懂]|[字笔]迹|潦草|辨认")
_SHOWN = 3  # names that a sentence gives as examples


def against_remarks(grid: Grid, headings: Headings, rows: Rows, marks: Marks, legend: Legend) -> list[Problem]:
    """Refuse ballots whose 备注 says that they are blank while they are marked (T338), and a 备注 that is a sign
    (T342): the row was typed one column too far."""
    if headings.remark is None:
        return []
    codes = grid.codes[headings.remark, rows]
    used = {code: fold(grid.texts[code]) for code in grid.used(codes)}
    called_blank = grid.among([code for code, text in used.items() if says_blank(text)])[codes]
    signs = [code for code, text in used.items() if text and (text in WORDS or set(text) <= set(FAMILIES))]
    sign = grid.among(signs)[codes]
    if not (called_blank | sign).any():
        return []
    column, remedy = headings.remark, say("多半是这一行错了列；对照选票重新录入这一行")
    if 2 * np.count_nonzero(sign) > len(rows):
        remedy = say("是核对过的记号的，把这一列的表头改为“复核”；是一名候选人的符号的，表头写上姓名")
    problems = each(
        rows[sign].tolist(),
        lambda row: error(
            "T342",
            grid.place(row, column),
            say("备注里填的是符号“{text}”", text=grid.text(row, column).strip()[:20]),
            remedy,
        ),
    )
    return problems + each(
        rows[called_blank & _typed(grid, headings, rows, marks, legend)].tolist(),
        lambda row: error(
            "T338",
            grid.place(row, column),
            say("备注写着“{text}”，这张票却有符号或姓名", text=grid.text(row, column).strip()[:20]),
            say("对照选票，改正符号或备注"),
        ),
    )


def _typed(grid: Grid, headings: Headings, rows: Rows, marks: Marks, legend: Legend) -> Flags:
    """Mark ballots with a name, or with a sign that says more than an empty cell or an abstention."""
    blank = grid.blank()
    if legend.typed:
        blank = blank | grid.among([code for code, text in enumerate(grid.texts) if legend.is_undrawn(text)])

    def filled(columns: Sequence[int]) -> Flags:
        cells = grid.codes[np.array(columns, dtype=np.int64)[:, np.newaxis], rows]
        return np.asarray(~blank[cells])

    signs = (filled(headings.candidates) & (marks != Mark.ABSTAIN)).any(axis=0)
    return np.asarray(signs | filled([*headings.names.values(), *headings.signs.values()]).any(axis=0))


Flags = npt.NDArray[np.bool_]


def filled(grid: Grid, columns: tuple[int, ...], rows: Rows, blank: Flags) -> Flags:
    """Return per row whether any of the columns holds something; `blank` tells which of the grid's texts are none."""
    if grid.rows <= FEW_ROWS:
        return np.asarray(~grid.marked(blank, columns, rows).all(axis=0))
    held = np.zeros(len(rows), dtype=bool)
    for column in columns:
        held |= ~blank[grid.codes[column, rows]]
        if held.all():
            break
    return held


def cells_of(grid: Grid, headings: Headings, kind: str, rows: Rows) -> dict[int, Any]:
    """Return what the filled cells of one of `BALLOT_COLUMNS` mean, by ballot (its index in `rows`); nothing where the
    sheet has no such column."""
    if kind not in headings.of_ballot:
        return {}
    codes, meaning = grid.codes[headings.of_ballot[kind], rows], BALLOT_COLUMNS[kind].meaning or str
    meant = {code: meaning(text) for code in grid.used(codes) if (text := grid.texts[code].strip())}
    ballots = np.flatnonzero(grid.among([*meant])[codes])
    return dict(zip(ballots.tolist(), map(meant.get, codes[ballots].tolist()), strict=True))


def unread_cells(grid: Grid, headings: Headings, rows: Rows) -> list[Problem]:
    """Refuse the cells of `BALLOT_COLUMNS` that mean nothing, as each column declares it."""
    unread = [
        (refusal, (int(rows[ballot]), column))
        for kind, column in headings.of_ballot.items()
        if (refusal := BALLOT_COLUMNS[kind].refusal)
        for ballot, meant in cells_of(grid, headings, kind, rows).items()
        if meant is None
    ]
    return each(unread, lambda one: one[0](grid.place(*one[1]), grid.text(*one[1]).strip()[:20]))


def read_void(grid: Grid, headings: Headings, rows: Rows) -> tuple[npt.NDArray[np.uint8], list[Problem]]:
    """Return per ballot 0 or the void reason a scrutineer wrote; T340 其他 without a 备注 that says what."""
    void, unexplained = np.zeros(len(rows), dtype=np.uint8), []
    for ballot, reason in cells_of(grid, headings, "void", rows).items():
        row = int(rows[ballot])
        if reason is VoidReason.OTHER and not (headings.remark is not None and grid.text(row, headings.remark).strip()):
            unexplained.append(row)
        void[ballot] = VOID_REASONS.index(reason) + 1 if reason else 0
    found, remedy = say("整票无效的原因是“其他”，备注却没有写明"), say("在备注写明原因")
    return void, each(
        unexplained, lambda row: error("T340", grid.place(row, headings.of_ballot["void"]), found, remedy)
    )


def read_write_ins(
    grid: Grid, headings: Headings, rows: Rows, blank: Flags, contest: Contest, method: Method
) -> tuple[tuple[WriteIn, ...], list[Problem]]:
    """Return the names written in, in the order of ballots and positions (T339, T341, T342, T349); T682 names
    without a column for their signs."""
    found: list[WriteIn] = []
    problems: list[Problem] = []
    unread: list[tuple[int, int, str]] = []
    bare: list[tuple[int, int]] = []
    no_others = {"", *(key for who in contest.candidates for key in (who.key, name_key(who.name)))}
    for position, name_column in sorted(headings.names.items()):
        sign_column = headings.signs.get(position)
        columns = (name_column,) if sign_column is None else (name_column, sign_column)
        for ballot in np.flatnonzero(filled(grid, columns, rows, blank)).tolist():
            row = int(rows[ballot])
            sign = "" if sign_column is None else grid.text(row, sign_column).strip()
            written = grid.text(row, name_column).strip().removesuffix("同志")
            sign = "" if method.legend.leaves_unsigned(sign) else sign
            mark = read_mark(sign, method.legend, method.foreign_marks) if sign else None
            if len(problems) > LISTED_AT_MOST:
                break
            ruled_off = sign == written and no_name(written) is not None  # one stroke through both cells
            exchanged = mark is None and fold(written) in FAMILIES and is_likely_name(sign)
            if sign and mark is None and sign_column is not None and not (ruled_off or exchanged):
                unread.append((row, sign_column, sign))
            elif problem := _bad_name(grid, row, name_column, written, contest):
                problems.append(problem)
            else:
                bare += [] if sign else [(row, name_column)]
                name = written_in(written, contest)
                key = "" if fold(written) in ILLEGIBLE_WORDS else name.key
                choice = Choice.UNMARKED if mark is None else _choice(mark)
                chooses = choice is Choice.APPROVED or (mark is None and method.writein_unmarked == "approve")
                chooses = chooses and key not in no_others
                one = WriteIn(ballot, position, name.written, key, choice, as_read_chooses=chooses, note=name.note)
                found.append(
                    one if sign or method.writein_unmarked else replace(one, place=grid.place(row, name_column))
                )
    found.sort(key=lambda name: (name.ballot, name.position))
    problems += without_signs(grid, headings, bare, method.writein_unmarked)
    problems += _names_in_one(grid, headings, rows, found, contest)
    problems += _titles(grid, headings, rows, found, contest)
    return tuple(found), unread_marks(grid, unread, method.legend) + problems


def _names_in_one(
    grid: Grid, headings: Headings, rows: Rows, found: Sequence[WriteIn], contest: Contest
) -> list[Problem]:
    """Refuse two names in one cell with nothing between them, and a name that stands alone elsewhere (T342)."""
    keys = {name.key for name in found}
    known = keys | {candidate.key for candidate in contest.candidates}
    two = {key for key in keys if are_two(key, known)}
    more = {key for key in keys if holds_another(key, known)} - two - {one.key for one in found if "·" in one.name}
    one_each = say("一格只写一个人：另一个写在下一个“另选他人”；是一个人的，中间加间隔号“·”")

    def problem(name: WriteIn) -> Problem:
        cell = int(rows[name.ballot]), headings.names[name.position]
        text = grid.text(*cell).strip()[:20]
        if name.key in two:
            return error("T342", grid.place(*cell), say("“{text}”像是几个人", text=text), one_each)
        return error("T342", grid.place(*cell), say("姓名格里填的是“{text}”", text=text), NAME_ALONE)

    return each([name for name in found if name.key in two | more], problem)


def _titles(grid: Grid, headings: Headings, rows: Rows, found: Sequence[WriteIn], contest: Contest) -> list[Problem]:
    """Say which names were read without the post or unit beside them (T320), and warn where different ones stand
    beside one name, or another than a printed candidate has (T512): that may be two people."""
    beside: dict[str, dict[str, tuple[int, int]]] = defaultdict(dict)
    titled: dict[str, tuple[int, int]] = {}
    for name in found:
        cell = int(rows[name.ballot]), headings.names[name.position]
        text = grid.text(*cell).strip()
        if with_title_in_brackets(text) != text:
            titled.setdefault(text, cell)
        if name.key and name.note:
            beside[name.key].setdefault(name.note, cell)
    said = say("姓名旁的职务、单位没有算作姓名：{names}", names=tuple(titled)[:_SHOWN])
    problems = [info("T320", grid.place(*next(iter(titled.values()))), said)] if titled else []
    for key, notes in beside.items():
        if others := tuple(note for note in notes if is_anothers_note(key, note, contest.candidates)):
            problems.append(taken_for_the_candidate(grid.place(*notes[others[0]]), key, others))
        elif len(units := [*filter(is_unit, notes)]) > 1:
            problems.append(counted_as_one(grid.place(*notes[units[1]]), key, units))
    return problems


def _bad_name(grid: Grid, row: int, column: int, written: str, contest: Contest) -> Problem | None:
    if not written:
        return error(
            "T341",
            grid.place(row, column),
            say("另选他人有符号而没有姓名"),
            say("补上姓名；姓名看不清的填“无法辨认”；票上没有另选他人的，清空符号那一格"),
        )
    if not contest.writein_boxes:
        return error(
            "T349",
            grid.place(row, column),
            say("选票没有另选他人栏（writein_boxes = 0），这里却填有“{name}”", name=written[:20]),
            say("核对选票；若有另选他人栏，在 election.toml 改正 writein_boxes"),
        )
    if fold(written) in ILLEGIBLE_WORDS or normalise(written).key in {person.key for person in contest.candidates}:
        return None
    if _OR_A_NAME.fullmatch(written) and written in contest.eligible:
        return None
    wrong = no_name(written)
    name = written_in(written, contest)
    if wrong is None and name.note and name.key not in contest.namesakes and not describes(name.note):
        wrong = say("姓名旁边写着“{text}”，分不清这一票算不算", text=written[:30]), NAME_AS_MEANT
    return None if wrong is None else error("T342", grid.place(row, column), *wrong)


@lru_cache(maxsize=65536)
def no_name(text: str) -> tuple[Message, Message] | None:
    """Return what is wrong with a text where a name written in should stand, and what to do."""
    name, found = normalise(with_title_in_brackets(text)), say("姓名格里填的是“{text}”", text=text[:20])
    if not _BLANKS.isdisjoint(text):
        return say("姓名格里有看不见的字符"), say("清空这一格，或重新输入姓名")
    if _DOUBTED.search(name.note):
        return found, say("看得清的只写姓名；看不清的填“无法辨认”，由监票人裁定")
    if fold(text) in DITTO:
        return found, say("把姓名写全，不用“同上”")
    if _OR_A_NAME.fullmatch(text):
        return found, say('姓名和符号各填一格；这就是姓名的，在 [[contest]] 写 eligible = ["{name}"]', name=text)
    if set(fold(text)) <= set(FAMILIES) or not name.key or says_an_answer(name.note) or with_a_sign(text):
        return found, say("姓名和符号各填一格，不要错列")
    if not any(map(str.isalnum, text)) or _UNREADABLE.search(name.key) or name.key.casefold() in _NOTHING:
        return found, NOT_ONE
    if is_nameless(name.written):
        return found, say("把姓名写全；选票上就是这样写的，填“无法辨认”，由监票人裁定")
    if says_more(name.written):
        return found, NAME_ALONE
    if len(parts := text.split()) == 2 and all(map(is_likely_name, parts)):
        return say("“{text}”像是几个人", text=text), NOT_ONE
    wrong = misnomers([text]).get(0)
    return None if wrong is None else (wrong, NOT_ONE)


def _choice(mark: Mark) -> Choice:
    if mark is Mark.APPROVE:
        return Choice.APPROVED
    return Choice.DOUBTFUL if mark.doubtful else Choice.OTHER
