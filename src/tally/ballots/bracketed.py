"""Words in brackets beside a name in a ballot sheet, 何秋分（划去）: every layout reads the name alone."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.remarks import Cell, Pile
from tally.ballots.suspicion import each
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.names.brackets import describes, notes_of
from tally.names.normalise import NOTE, has_chinese, name_key, says_an_answer
from tally.sheets.grid import Grid
from tally.sheets.table import address

_OF_THE_RESULT = regex(r"[未不]?(当选|过半数?)|落选|得?\d+票?|签[字名]")  # honest anywhere but on a ballot
_OFTEN = 3  # cells
NAME_AS_MEANT = say("对照选票：票上没有选这个人的，连姓名一起删去；选了的，删去括号和里面的字")


def bracketed(
    grid: Grid, piles: Sequence[Pile], tables: Sequence[Grid], contests: Sequence[Contest], written: Sequence[str]
) -> tuple[list[Problem], dict[Cell, str]]:
    """Find notes that are not known to describe a candidate, or somebody `written` in on a tally sheet.

    Those on single ballots are refused (T367), unless all ballots call that person so, as a form's options do. The
    others are returned with their cells, to be shown. `tables` are what the `piles` were read from.
    """
    texts = [code for code in grid.texts.words if NOTE.search(grid.texts[code])]
    strange = dict(_strange(grid, texts, _people(contests, written))) if texts else {}
    if not strange:
        return [], {}
    for table, pile in zip(tables, piles, strict=False):  # 备注 is shown for its own sake
        if (column := pile.batch.columns.get(REMARK_HEADING)) is not None:
            remarks = {table.texts[code] for code in table.used(table.codes[column])}
            strange = {code: notes for code, notes in strange.items() if grid.texts[code] not in remarks}
    at = np.argwhere(grid.among([*strange])[grid.codes]).tolist()
    cells = {grid.cell_of(row, column): strange[int(grid.codes[column, row])] for column, row in at}
    single = {cell for pile in piles if cells for cell in pile.beside(cells)}
    plain = {noted for noted in {cells[cell] for cell in single} if _stands_without(grid, *noted)}
    shown = {cell: "{}（{}）".format(*noted) for cell, noted in cells.items()}

    namesakes = len({key for key, _ in plain}) < len(plain)

    def refusal(cell: Cell) -> Problem:
        found = say("姓名旁边写着“{text}”，分不清这一票算不算", text=shown[cell][:30])
        two = say("是同名的两个人的，括号里写全单位（如“东村”），不要删去；{remedy}", remedy=NAME_AS_MEANT)
        return error("T367", place(grid.place(), address(*cell)), found, two if namesakes else NAME_AS_MEANT)

    said = {cell: text for cell, text in shown.items() if not _OF_THE_RESULT.fullmatch(cells[cell][1])}
    return each(sorted(cell for cell in single if cells[cell] in plain), refusal), said


def perhaps_two(grid: Grid, contest: Contest, *, listed: bool) -> Iterator[Problem]:
    """Warn of a name that stands again and again with a note and without it, or once as written in (T885): they are
    taken for one person. Where the candidates are `listed`, a second one can only be a write-in."""
    keys = [who.key for who in contest.candidates if not who.distinction]
    noted = {code: [*notes_of(grid.texts[code], keys)] for code in grid.texts.words if NOTE.search(grid.texts[code])}
    for key, note in sorted({one for notes in noted.values() for one in notes if describes(one[1])})[:_OFTEN]:
        named = [code for code in grid.texts.words if key in grid.texts[code]]
        sides = ([code for code in named if ((key, note) in noted.get(code, ())) == side] for side in (True, False))
        with_it, without = (np.count_nonzero(grid.among(codes)[grid.codes]) for codes in sides)
        if without >= _OFTEN and (with_it >= _OFTEN or "另选" in note):
            found = say("“{name}”与“{name}（{note}）”算作了同一个人", name=key, note=note)
            apart = say("是两个人的，给另一位也加上括号和区分；是一个人的，不用改")
            written = say("是写在另选他人栏里的，填在“另选他人1”一列；就是这名候选人的，不用改")
            yield warning("T885", grid.place(), found, written if listed else apart)
            return


def _people(contests: Sequence[Contest], written: Sequence[str]) -> dict[str, tuple[Candidate, ...]]:
    """Return those who have not withdrawn, by their names without any note."""
    people: dict[str, tuple[Candidate, ...]] = defaultdict(tuple)
    for contest in contests:
        gone = {*map(name_key, contest.withdrawn or ())}
        for who in (who for who in contest.candidates if who.key not in gone):
            people[name_key(who.name)] += (who,)
    return dict.fromkeys(written, ()) | people


def _strange(
    grid: Grid, codes: Sequence[int], people: Mapping[str, tuple[Candidate, ...]]
) -> Iterator[tuple[int, tuple[str, str]]]:
    """Yield the texts that have such a note, with the name and the note. An answer (赞成) is read or refused by the
    layout; other countries' exports have parties and numbers there."""
    keys = [*people]
    for code in codes:
        text = grid.texts[code]
        if has_chinese(text) and any(note.isdecimal() or not describes(note) for note in NOTE.findall(text)):
            for key, note in notes_of(text, keys):
                known = describes(note, people[key]) or says_an_answer(note) or name_key(note) in people
                if not known or (note.isdecimal() and len(people[key]) == 1):  # on one row it may be so many votes
                    yield code, (key, note)


def _stands_without(grid: Grid, key: str, note: str) -> bool:
    """Tell whether a sheet also names a person without this note."""
    texts = map(grid.texts.__getitem__, grid.texts.words)
    return any(key in name_key(text) and (key, note) not in notes_of(text, [key]) for text in texts)
