"""Which texts of a sheet are candidates (候选人): those that head columns of signs, each person once."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import lru_cache

import numpy as np
import numpy.typing as npt

from tally.ballots.about_candidates import tells_of_people
from tally.ballots.heading_words import BOOKKEEPING, COUNTING, NEVER_READ, SIGNED, VERDICTS, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.three_headings import ANSWERS
from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.legend import FAMILIES, ILLEGIBLE_WORDS, WORDS, fold
from tally.domain.people import Candidate
from tally.names.brackets import describes
from tally.names.namesakes import told_apart
from tally.names.normalise import ADDED, ASKED, normalise
from tally.names.titles import is_a_name
from tally.names.unlike_names import is_like_a_name
from tally.sheets.annotations import is_remark, is_result, is_total
from tally.sheets.grid import Flags, Grid

MOST_PEOPLE = 1000
_A_HANDFUL = 6  # rows; on so few ballots nobody need have a mark
_NAMESAKES = 3  # of one name on one ballot
_OF_THE_BALLOT = frozenset({"状态", "无效", "无效票", "废票", "作废", "空白票", "存疑", "存疑票"})
SIGNLIKE = frozenset(
    {"", "1", "0", "是", "否", "approve", "oppose", "yes", "no", "true", "false", "y", "n", "同意", "不同意"}
)


def people_across(grid: Grid) -> list[str]:
    """Return the headings of the row that has most columns of signs under it."""
    best: list[str] = []
    for row, people in enumerate(_over_signs(grid)):
        named = len(set(people)) == len(best) and are_figures(best) and not are_figures(people)
        if (named or len(set(people)) > len(best)) and not _tells_of_them(grid.text(row, 0), people):
            best = people
    return best if len(best) >= 2 else []


def ballots_cells(grid: Grid, heading: int, columns: Sequence[int]) -> set[str]:
    """Return the texts of some columns below their heading, but for rows that sign, add up or head the table again."""
    first = grid.codes[0, heading + 1 :]
    nobodys = grid.told(lambda text: is_remark(text) or is_total(text))[first]
    codes = grid.codes[[*columns], heading + 1 :][:, ~nobodys]
    return {grid.texts[code] for code in grid.used(codes)} - {grid.text(heading, column) for column in columns}


def _over_signs(grid: Grid) -> Iterator[list[str]]:
    """Yield for each of the first rows the texts that head a column of signs."""
    signlike, blank = np.array([is_sign(text) for text in grid.texts], dtype=bool), grid.blank()
    signlike |= _own_signs(grid)
    coded = signlike | np.array([text in ("2", "3", "-1") for text in grid.texts], dtype=bool)
    sparse = grid.rows <= _A_HANDFUL or 2 * np.count_nonzero(grid.codes[1:, 1:]) < grid.codes[1:, 1:].size
    filled, signs, others = (_below_each(flags, grid) for flags in (~blank, signlike, ~coded))
    for row in range(min(grid.rows - 1, WITHIN)):
        some = filled[row] > 0
        signed = some & (5 * signs[row] >= 3 * (grid.rows - row - 1))
        # Nobody has crossed them out, or most have, with a sign of the typist's own.
        unsigned = np.where(some, others[row] == 0, sparse)
        yield [
            grid.text(row, at)
            for at in _but_notes(grid, row, _heading_them(grid.row_texts(row), signed, unsigned, some))
        ]


def _but_notes(grid: Grid, row: int, columns: Sequence[int]) -> Sequence[int]:
    """Return the columns without those that are called like nobody (无效原因) and have none of the marks that stand
    under the names. Nearly empty, they would pass for a candidate's with few votes, and their words for wrong signs."""
    named = [at for at in columns if is_a_name(grid.text(row, at))]
    if len(named) == len(columns) or 2 * len(named) <= len(columns):
        return columns

    def marks(some: Sequence[int]) -> set[str]:
        return {fold(grid.texts[code]) for code in grid.used(grid.codes[[*some], row + 1 :])} - {""}

    usual = marks(named)

    def is_a_note(at: int) -> bool:
        own = marks([at])
        rare_name = is_like_a_name(normalise(grid.text(row, at)).key) and any(map(is_sign, own))
        return bool(own) and own.isdisjoint(usual) and not rare_name

    return [at for at in columns if named[0] <= at <= named[-1] or not is_a_note(at)]


def _below_each(flags: Flags, grid: Grid) -> npt.NDArray[np.int64]:
    """Return how many cells with a flagged text stand below each of the first rows; shape (rows, columns)."""
    cells = flags[grid.codes]
    return np.asarray(np.count_nonzero(cells, axis=1) - cells[:, :WITHIN].cumsum(axis=1).T)


def _own_signs(grid: Grid) -> Flags:
    """Flag the single characters that stand again and again in several columns: a typist's own signs (v, *)."""
    corner, single = grid.codes[:WITHIN, :WITHIN], grid.told(lambda text: len(fold(text)) == 1)
    cells = ((code, corner == code) for code in grid.used(corner) if single[code])
    return grid.among([code for code, at in cells if np.count_nonzero(at.sum(axis=1) > 2) > 1])


def _heading_them(texts: Sequence[str], signed: Flags, unsigned: Flags, filled: Flags) -> list[int]:
    """Return where people stand over `signed` columns; if names are among them, the names over `unsigned` ones too."""
    numbered = sum(text.strip().isdecimal() for text in texts) > 1  # 1 and 0 are among their numbers
    people = [at for at, text in enumerate(texts) if may_be_person(text) or (numbered and text.strip().isdecimal())]
    found = {at for at in people if signed[at] and texts[at].strip()}
    if found & (names := {at for at in people if is_a_name(texts[at])}):
        # An empty last column may be anything: 高亮.
        found |= {at for at in names if unsigned[at] and (len(texts[at]) > 2 or filled[at:].any())}
        found |= {at for at in people if unsigned[at] and not filled[at] and {at - 1, at + 1} <= found}  # a rare name
    return sorted(found)


def _tells_of_them(label: str, texts: Sequence[str]) -> bool:
    """Whether a row has the candidates' posts, votes or the like, with or without a `label` that says so."""
    return is_result(label) or tells_of_people(label, texts) or (kind_of(label) in ANSWERS and are_figures(texts))


def are_figures(texts: Sequence[str]) -> bool:
    """Whether most of some texts are numbers or times, and no names."""
    return 2 * sum(any(map(str.isdecimal, text)) and not is_a_name(text) for text in texts) > len(texts)


@lru_cache(maxsize=4096)
def is_sign(text: str) -> bool:
    """Whether a text is a mark in some legend or export."""
    sign = fold(text)
    families = set(FAMILIES)
    return (
        sign.casefold() in SIGNLIKE
        or sign in WORDS
        or sign in ILLEGIBLE_WORDS
        or (bool(sign) and set(sign) <= families)
    )


@lru_cache(maxsize=4096)
def may_be_person(text: str) -> bool:
    """Whether a heading is none that the program knows."""
    heading = folded(text)
    known = heading in NEVER_READ or heading in COUNTING or heading in VERDICTS or heading in BOOKKEEPING
    known |= heading in _OF_THE_BALLOT or (heading.startswith("是否") and not ASKED.match(heading))
    known |= heading.removesuffix("表").endswith(("统计", "汇总"))  # over a table to the right
    reserved = known or heading.startswith(("另选", "另:")) or is_write_in(text) or bool(kind_of(heading))
    return not reserved and not SIGNED.match(text) and not is_sign(text) and len(text.strip()) <= 120


def candidates_named(texts: Iterable[str]) -> tuple[Candidate, ...]:
    """Return a candidate for each name; one that has different notes is several people's, and without any nobody's.

    >>> [who.key for who in candidates_named(["李明（大）", "王 芳（女）", "李明（小）", "王芳", "李明(大)"])]
    ['李明（大）', '李明（小）', '王芳']
    """
    notes: dict[str, dict[str, str]] = {}
    for text in (ADDED.sub("", text) for text in texts):
        if (name := normalise(text)).key:
            notes.setdefault(name.key, {}).setdefault(name.note, " ".join(text.split()))
        if len(notes) >= MOST_PEOPLE:
            break
    found: list[Candidate] = []
    for key, written in notes.items():
        apart = [*filter(None, written)]
        if 1 < len(apart) <= _NAMESAKES and all(map(describes, apart)):
            found += (Candidate(told_apart(key, note), told_apart(key, note), distinction=note) for note in apart)
        else:
            found.append(Candidate(next(iter(written.values())), key))
    return tuple(found)


def contest_of(office: str, people: Iterable[str], *, exported: bool = False) -> tuple[Contest, ...]:
    """Return the contest of some people, none without any; `exported` ones may be called anything."""
    listed = candidates_named(text for text in people if exported or may_be_person(text))
    if not listed:
        return ()
    return (Contest(office or "?", office or "?", Kind.DW, len(listed), listed, writein_boxes=len(listed)),)


def sole_contest(grid: Grid, people: Iterable[str]) -> tuple[Contest, ...]:
    """Return the contest of some people, called after their sheet."""
    return contest_of(grid.sheet or grid.file, people)


def as_listed(contest: Contest, grid: Grid, lists: Collection[Sequence[str]]) -> Contest:
    """Return a contest with the candidates of that one of some `lists` that has its own, and others whom the sheet
    names as well: a team may have no mark at all for somebody."""
    if not lists:
        return contest
    own, named = {who.key for who in contest.candidates}, {normalise(text).key for text in grid.words_within(WITHIN)}
    fitting = (listed for listed in map(candidates_named, lists) if own < {who.key for who in listed} <= named)
    listed = next(fitting, ())
    return replace(contest, candidates=listed, seats=len(listed), writein_boxes=len(listed)) if listed else contest
