"""One team's figures on a tally sheet (计票单), read row by row and tested against each other (I2, I3, I4)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import keys_of
from tally.ballots.layouts.tallies.number_labels import NUMBERS, is_label
from tally.ballots.layouts.tallies.tallied_names import (
    counted_all_the_same,
    may_be_somebody,
    no_one_person,
    units_beside,
)
from tally.ballots.layouts.tallies.tally_blocks import FIGURES, WRITE_INS, Block, votes_column, write_in_label
from tally.ballots.layouts.tallies.tally_cells import figures_of, labelled, more_void_below, says_a_number
from tally.ballots.layouts.tallies.tally_identities import adds_up, identities
from tally.ballots.layouts.tallies.write_in_rows import against_the_named, more_figures, table_of_write_ins
from tally.ballots.of_one_name import declare_namesake
from tally.ballots.remarks import NOTHING
from tally.ballots.suspicion import suspicious
from tally.ballots.unfollowed.routine_words import is_routine
from tally.domain.ballot import VoidReason
from tally.domain.count import CandidateCount, Count, Tallied
from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, errors_among, info, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.names.namesakes import written_in
from tally.names.normalise import find_person, name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_day, is_remark
from tally.sheets.grid import Grid
from tally.sheets.table import Area

_NOBODY = regex("[合小总共]计|(应到|实到|发出|印制|剩余)(会|代表|党员|选票)?(人数|张数|数)?[:：]?")
_CLOSING = regex(r"本表一式|第?.{1,3}组[计监唱]票[人员]")
_A_FIGURE = regex(
    "(其中[:：]?)?([超多]选|有记号|破损|空白|弃权|未收回|应选|差额|过?半数线?|当选线?|联系电话)(的|选?票)?(人数|张数|数|名额)?[:：]?"
)
_A_SENTENCE = regex("。$|^当选.{0,4}[:：]")
_SIGNS_BELOW = regex("总?[计监唱]票[人员](签[字名])?[:：]?")
_VOTES = regex("得?票数?")
_WRITTEN_IN = 64  # rows of a table of those written in


def team_pile(grid: Grid, block: Block, contest: Contest, name: str, team: str) -> tuple[Tallied | None, list[Problem]]:
    """Read one team's figures and test them; None, with the reasons, where they do not hold.

    Problems: T318 (said) a remark below people, T372 a number that is missing or none, T373 领回 ≠ 有效 + 无效 (I4),
    T374 a candidate's figures do not add up to 有效 (I2), T375 more approvals than possible (I3), T376 a candidate
    missing or twice, T377 a name nobody has.
    """
    columns, head = block.columns, block.row
    rows = np.arange(block.row + 1, block.end, dtype=np.int64)
    merged = tuple(
        area for area in grid.merged if not (_is_one_cell(grid, block, area) or _spans_a_label(grid, block, area))
    )
    # People colour who leads.
    problems = suspicious(replace(grid, colours={}, merged=merged), rows, set(columns.values()))
    totals: dict[str, int] = {}
    places: dict[tuple[str, str], str] = {}
    for kind in NUMBERS:
        found = labelled(grid, block, kind)
        if isinstance(found, Problem):
            problems.append(found)
        else:
            totals[kind], places["", kind] = found
    figures: dict[int, CandidateCount] = {}
    written: dict[str, int] = {}
    spellings: dict[str, str] = {}
    keys, notes = keys_of(contest), set[tuple[str, str]]()
    inside_write_ins, alone = False, block.by_itself(grid)
    announced: tuple[int, dict[str, int], list[Problem]] | None = None
    for row in rows.tolist():
        text = called(grid, block, row)
        opens = WRITE_INS.fullmatch(folded(text)) is not None
        problems += counted_all_the_same(grid.place(row, block.columns["person"]), text) if opens else ()
        if (inside_write_ins or opens) and alone and (table := table_of_write_ins(alone, block, row)):
            unread_so_far = {*table.values()} - {*columns.values()}
            problems += suspicious(
                replace(grid, colours={}, merged=(), hidden_rows=frozenset()), rows[rows > row], unread_so_far
            )
            columns, head, inside_write_ins = table, row, True
            continue
        if columns["person"] != block.columns["person"] and not (opens or _NOBODY.fullmatch(folded(text))):
            text = grid.text(row, columns["person"]).strip()
        cells = [grid.text(row, columns[kind]).strip() for kind in FIGURES if kind in columns]
        blank = all(cell in NOTHING for cell in cells)
        index, own = find_person(text, keys), block.own(grid.row_texts(row))
        named = (
            inside_write_ins
            and not blank
            and may_be_somebody(written_in(text, contest).key)
            and not says_a_number(own[: columns["person"]])
        )
        somebody = opens or named  # 有效 may stand beside
        of_ballots = says_a_number([text, *cells] if somebody and not block.across else own) or is_label(text)
        if index is None and (_NOBODY.fullmatch(folded(text)) or of_ballots or (blank and text in NOTHING)):
            continue
        if text.isdecimal() and is_label(called(grid, block, row - 1)):  # 领回 | 有效 | 无效 stand above them
            continue
        if text.isdecimal() and blank and is_label(grid.text(row, max(columns["person"] - 1, 0))):  # under 序号
            continue
        said = _is_signed([text]) or bool(_CLOSING.match(text) and is_routine(text)) if text else _is_signed(own)
        votes_beside = any(cell.removesuffix("票").isdecimal() for cell in cells)
        below = len(figures) == len(contest.candidates) and _is_of_the_foot(text, votes_beside=votes_beside)
        below |= blank and not inside_write_ins and _SIGNS_BELOW.fullmatch(called(grid, block, row - 1)) is not None
        if index is None and (below or (said and not votes_beside)):
            problems.append(info("T318", grid.place(row), say("这一行是表下的说明，没有当作选票")))
            continue
        if not text:
            problems.append(_stranger(grid, row, columns["person"], text, contest))
            continue
        if opens:
            if not blank and not _VOTES.fullmatch("".join(cells)):
                announced = (row, *figures_of(grid, block, row, columns, write_in=True))
            inside_write_ins = True
            continue
        numbers, unread = figures_of(grid, block, row, columns, write_in=inside_write_ins, valid=totals.get("valid"))
        problems += unread if index is not None or inside_write_ins else (replace(one, follows=True) for one in unread)
        if index is not None:
            if index in figures:
                problems.append(_person(grid, row, columns["person"], say("候选人“{name}”有两行", name=text)))
            figures[index] = CandidateCount(*(numbers.get(kind, 0) for kind in FIGURES))
            who = contest.candidates[index].key
            places |= {(who, kind): grid.place(row, columns[kind]) for kind in numbers}
            if not unread:
                problems += adds_up(grid, row, columns["person"], text, figures[index], totals.get("valid"))
        elif inside_write_ins:
            other = written_in(text, contest)
            key = other.key
            if any(key == name_key(who.name) for who in contest.candidates):
                unsure = say("另选的“{name}”与候选人同名，看不出是不是同一个人", name=text)
                remedy = declare_namesake(key, other.note or "…")
                problems.append(replace(_person(grid, row, columns["person"], unsure), remedy=remedy))
            elif key in written:
                again = say("“{name}”在另选他人里有两行，票数已加在一起", name=text)
                problems.append(warning("T885", grid.place(row, columns["person"]), again, CHECK_THE_TALLY_SHEET))
            problems += more_figures(alone, head, row, columns, numbers, totals.get("valid", 0)) if alone else ()
            written[key] = written.get(key, 0) + numbers.get("approve", 0)
            places[key, f"approve {row}" if key in spellings else "approve"] = grid.place(row, columns["approve"])
            spellings[key] = other.written
            beside = () if block.across else units_beside(own[columns["person"] + 1 :])
            notes |= {(key, note) for note in ([other.note] if other.note else beside)}
            problems += no_one_person(grid.place(row, columns["person"]), text, other)
        else:
            problems.append(_stranger(grid, row, columns["person"], text, contest))
    problems += [
        _person(grid, block.row, columns["person"], say("没有候选人“{name}”的一行", name=candidate.name))
        for index, candidate in enumerate(contest.candidates)
        if index not in figures
    ]
    problems += against_the_named(grid, columns, announced, sum(written.values())) if announced is not None else []
    problems += identities(grid, block, contest, name, totals, figures, written)
    if errors_among(problems):
        return None, problems
    problems += more_void_below(grid, block, totals["invalid"])
    invalid = {VoidReason.OTHER: totals["invalid"]} if totals["invalid"] else {}
    count = Count(
        contest.id,
        tuple(figures[index] for index in range(len(contest.candidates))),
        totals["valid"],
        invalid,
        {key: votes for key, votes in written.items() if votes},
        {key: spellings[key] for key, votes in written.items() if votes},
        notes=frozenset(notes),
    )
    return Tallied(contest.id, name, count, team, places), problems


def called(grid: Grid, block: Block, row: int) -> str:
    """Return whose figures a row holds; 合计 and 另选他人 may stand under 序号, left of the names."""
    if (label := write_in_label(grid.row_texts(row), block.columns["person"])) is not None:
        return grid.text(row, label).strip()
    own, left = (grid.text(row, block.columns["person"] - step).strip() for step in (0, 1))
    return left if not own and _NOBODY.fullmatch(folded(left)) else own


def _is_one_cell(grid: Grid, block: Block, area: Area) -> bool:
    """Whether merged cells only widen one cell of a row, over no other column that is read."""
    covered = range(area.first_column + 1, area.last_column + 1)
    heads = (grid.row_texts(row) for row in range(block.row + 1, area.first_row + 1)[-_WRITTEN_IN:])
    own = (votes_column(texts) for texts in heads if WRITE_INS.fullmatch(folded(texts[block.columns["person"]])))
    read = [at for at in own if at is not None] or block.columns.values()
    return area.first_row == area.last_row and not any(column in covered for column in read)


def _spans_a_label(grid: Grid, block: Block, area: Area) -> bool:
    """Whether merged cells hold such a word, and no figure."""
    label = folded(called(grid, block, area.first_row))
    alone = sum(map(bool, grid.row_texts(area.first_row))) == 1
    narrow = area.first_row == area.last_row and (alone or area.last_column == block.columns["person"])
    return narrow and bool(_NOBODY.fullmatch(label) or WRITE_INS.fullmatch(label))


def candidates_of(grid: Grid, block: Block) -> Iterator[str]:
    """Yield the names that have figures in a block, as far as they stand above those written in. Approvals alone
    make a candidate only of somebody above another one."""
    unopposed: list[str] = []
    for row in range(block.row + 1, block.end):
        text = called(grid, block, row)
        if WRITE_INS.fullmatch(folded(text)):
            return
        if _NOBODY.fullmatch(folded(text)) or says_a_number([text]):
            continue
        if grid.text(row, block.columns["oppose"]).strip():
            yield from (*unopposed, text)
            unopposed = []
        elif is_likely_name(name_key(text)) and grid.text(row, block.columns["approve"]).strip().isdecimal():
            unopposed.append(text)


def _is_of_the_foot(text: str, *, votes_beside: bool) -> bool:
    """Tell whether words below the last candidate are nobody's name: a figure of the count, or a sentence, which is
    shown where it is not known to be harmless."""
    if _A_FIGURE.fullmatch(folded(text)):
        return True
    return not votes_beside and _A_SENTENCE.search(text) is not None and "另选" not in text


def _is_signed(texts: Sequence[str]) -> bool:
    """Tell whether a row holds signatures, their day, and nothing else."""
    return all(is_remark(text) or is_day(text) for text in texts if text.strip())


def _person(grid: Grid, row: int, column: int, found: Message) -> Problem:
    return error("T376", grid.place(row, column), found, say("每名候选人一行"))


def _stranger(grid: Grid, row: int, column: int, text: str, contest: Contest) -> Problem:
    if not text:
        remedy = say("写上姓名；是另一个组的，连表头、姓名一起写全")
        return error("T377", grid.place(row, column), say("这一行有内容，却没有姓名"), remedy)
    return error(
        "T377",
        grid.place(row, column),
        say("“{name}”不是{office}的候选人", name=text[:20], office=contest.office),
        say("改正姓名；另选他人写在“另选他人”一行的下面"),
    )
