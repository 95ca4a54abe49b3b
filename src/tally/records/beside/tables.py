"""Notes in workbooks beside the ballots (旁边的工作簿): whoever has a spreadsheet open writes there.

Such a file may be about anything, so only what names a ballot, a candidate or a team is looked at.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import product
from pathlib import Path, PurePath

import numpy as np

from tally.ballots.by_hand.handed_out import handed_out
from tally.ballots.by_hand.labels import is_other_list
from tally.ballots.by_hand.other_present import COUNT_HEADS
from tally.ballots.by_hand.which_ballots import may_state, other_statements
from tally.ballots.doubts.by_number import beside_numbers
from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.layouts.layout import kind_of, stands
from tally.ballots.notes.other_seats import other_seats_in
from tally.ballots.notes.own_words import headless
from tally.ballots.notes.registers import unread_register
from tally.ballots.notes.spread_notes import spread_notes
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.notes.write_in_labels import announces
from tally.ballots.remarks import Pile, notes_aside
from tally.ballots.unfollowed.pointed_notes import of_a_ballot
from tally.ballots.unfollowed.unread_words import OTHER_PAPERS, of_votes
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.records.beside.no_entry import states_nothing
from tally.sheets.grid import Grid
from tally.sheets.workbook import open_workbook

Piles = Callable[[], Sequence[AnyPile]]  # the ballots counted are read again only where a table asks for them
RULE = say("要照它计的，写进 rulings.toml")
_SPREAD = regex("无效|废|[超多]选|不[计算]|赞成")  # without these words the ballots are not read again
_FOR, _NOT_FOR = ("○", "√", "1", "赞成"), ("", "×", "0", "不赞成", "反对", "弃权")
_NAMED, _SHEETS, _A_METHOD = 6, 8, 100  # ballots; sheets; rows


def in_a_table(grid: Grid, election: Election, ruled: Collection[str], counted: Piles) -> Iterator[Problem]:
    """Warn of what a sheet says of single ballots that were not `ruled` on (T511, T885), of ballots without headings
    (T879), of people written in (T887) and of other numbers of ballots or people (T857); the first tells most."""
    called = replace(grid, sheet=PurePath(grid.file).stem)

    def piles() -> list[Pile]:
        return [Pile(election.contest(one.contest), one) for one in counted() if isinstance(one, Batch)]

    numbered = grid.rows_with(lambda text: kind_of(text) == "number", HEADER_WITHIN)
    listed = numbered or (len(grid.texts.words) < 3 and len(grid.texts) > len(grid.texts.words))
    said = listed and (some := piles()) and (beside_numbers(grid, some) or notes_aside(called, some))
    if (said or numbered) and _are_ballots(grid):
        found = say("这里像是还有一摞选票，表头却不是候选人的姓名，没有计入")
        yield warning("T879", grid.file, found, say("是这次的票的，表头改成姓名，一起给出；不是的，移走"))
    elif said:
        yield warning("T511", grid.file, say("这里按票号写着怎样处理，没有读入，计票也不是这样计的"), RULE)
    yield from other_statements([grid], counted(), election) if may_state(grid) else ()
    if "选举办法" in called.sheet and not re.search("预选|上届|草案", called.sheet):
        yield from other_seats_in(grid.words_within(_A_METHOD), grid.place(), election)
    if is_other_list(grid) or re.search(OTHER_PAPERS, f"{called.sheet} {grid.sheet}"):
        return
    names = [who.name for contest in election.contests for who in contest.candidates]
    for note in map(grid.texts.__getitem__, grid.texts.words):
        corrects = any(name in note for name in names) and of_votes(note, election.contests, set())
        numbers = re.search("[号第]", note) and of_a_ballot(note)
        if (corrects or numbers) and {*re.findall(r"\d+", note)}.isdisjoint(ruled):
            found = say("这里写着“{note}”，计票时没有照它改", note=note.strip()[:50])
            yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)
    if any(map(_SPREAD.search, map(grid.texts.__getitem__, grid.texts.words))):
        yield from spread_notes(grid, piles(), election.contests, own=False)
    named = replace(grid, sheet=f"{called.sheet} {grid.sheet}")
    yield from (replace(one, place=grid.place()) for one in unread_register(named, election.contests, piles, ruled))
    yield from headless(grid, election)
    if "另选" in named.sheet or announces(grid):
        called = called if "另选" in called.sheet else grid
        yield from (replace(one, place=grid.place()) for one in stray_names(called, counted(), election.contests))
    yield from handed_out(grid, election, counted)


def _are_ballots(grid: Grid) -> bool:
    """Tell whether most rows of a table have several approvals; a list of rulings has one answer in each."""
    approvals = np.array([fold(text) in _FOR for text in grid.texts])[grid.codes].sum(axis=0)
    return 2 * int(np.count_nonzero(approvals > 2)) > grid.rows


def heads_counted(path: Path, shown: str, election: Election, counted: Piles) -> Iterator[Problem]:
    """Warn of other numbers of people or ballots in a list or a report of them (T857). With the candidates ticked
    off in it, a list of those who signed in looks like a ballot to every other step."""
    book, prose = open_workbook(path, shown), path.suffix.lower() == ".txt"  # of which `unread_texts` speaks
    for grid in filter(may_state, map(book.grid, book.sheet_names[:_SHEETS])):
        found = other_statements([grid], counted(), election)
        yield from (one for one in found if one.remedy == COUNT_HEADS or not (prose or states_nothing(path)))


def has_marks_under_names(grid: Grid, election: Election) -> bool:
    """Tell whether most candidates of a contest head columns that approve some and not others, or such rows: ballots,
    though a name is misspelt and nobody has numbered them."""
    approving, others = (np.array([fold(text) in some for text in grid.texts]) for some in (_FOR, _NOT_FOR))
    listed = "票号" in grid.texts  # beside it, names down a column are corrections or differences
    for contest, lines in product(election.contests, (grid.codes,) if listed else (grid.codes, grid.codes.T)):
        named = grid.told(partial(stands, contests=[contest]))[lines[:, :HEADER_WITHIN]]
        for head in np.flatnonzero(2 * named.sum(axis=0) > max(len(contest.candidates), 2))[:1].tolist():
            marks = lines[named[:, head], head + 1 :]
            chosen, passed_over = approving[marks], others[marks]
            if np.count_nonzero((chosen | passed_over).all(axis=0) & chosen.any(axis=0) & passed_over.any(axis=0)) > 1:
                return True
    return False


def of_unseen_ballots(grid: Grid, ruled: Collection[str]) -> Iterator[Problem]:
    """Warn of a list of 票号 that were not `ruled` on, where no single ballots are at hand (T511)."""
    for head in grid.rows_with(lambda text: "票" in text and kind_of(text) == "number", HEADER_WITHIN)[:1]:
        column = next(at for at, text in enumerate(grid.row_texts(head)) if kind_of(text) == "number")
        numbers = (text.strip() for text in grid.column_texts(column, head + 1))
        if listed := tuple(text for text in numbers if text.isdecimal() and text not in ruled):
            found = say("这里列着票号{numbers}，没有读入，这里也没有逐票的录入可以对照", numbers=listed[:_NAMED])
            remedy = say("向计票的组问清这几张票是否已照此计入；没有的，在那里改正或裁定，再重新计票")
            yield warning("T511", grid.place(head, column), found, remedy)
