"""Who the candidates are where no election says so: guessed from a sheet's headings and the cells below them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache

import numpy as np

from tally.ballots.about_candidates import tells_of_people
from tally.ballots.ballot_columns import ballot_column
from tally.ballots.exports.columns_of_marks import contest_groups, heading_row
from tally.ballots.exports.orders import find_orders
from tally.ballots.exports.profiled import recognised
from tally.ballots.exports.ranked import PROFILE as RANKS
from tally.ballots.exports.ranked import choice_columns, people_of_ranks
from tally.ballots.exports.sections import find_sections, most_marks, people_of
from tally.ballots.form_headings import A_NUMBER, AFTER_A_NUMBER, UNANSWERED, noted_columns, question_number
from tally.ballots.headings import (
    BOOKKEEPING,
    CHECKED,
    COUNTING,
    NEVER_READ,
    SIGNED,
    VALID,
    folded,
    is_write_in,
    row_sums,
)
from tally.ballots.labelled_people import OFFICE, by_office
from tally.ballots.layouts.arranging import cut, turned
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.listed_names import names_in
from tally.ballots.layouts.long import headings_of
from tally.ballots.layouts.names import headings_of_names
from tally.ballots.layouts.tally_blocks import blocks_of
from tally.ballots.layouts.team_pile import candidates_of
from tally.ballots.layouts.three_headings import ANSWERS, heading_lines
from tally.ballots.write_in_boxes import with_boxes
from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.legend import FAMILIES, ILLEGIBLE_WORDS, WORDS, fold
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.domain.problem import Problems, error
from tally.domain.regex import regex
from tally.folder.profiles import Profile, fold_label, shipped
from tally.names.brackets import describes
from tally.names.namesakes import told_apart
from tally.names.normalise import ADDED, ASKED, normalise
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_result
from tally.sheets.grid import Flags, Grid

MOST_PEOPLE = 1000
_NAMESAKES = 3  # of one name on one ballot
_OPTION = regex(r"(.{1,60}?)\s*[\[【(（:：—–](?![^\[【(（]*[\]】)）].)(.{2,12}?)[\]】)）]?")
_QUESTION = regex(r"\d{1,3}[、.．]\s*(.{2,12}?)(?:[(（\[【]单选题?.)?")
SIGNLIKE = frozenset(
    {"", "1", "0", "是", "否", "approve", "oppose", "yes", "no", "true", "false", "y", "n", "同意", "不同意"}
)


def guess_contests(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests that a sheet seems to hold ballots of; their seats are as many as their candidates.

    Raises `Problems` (T310) where there are more headings than any ballot has names.
    """
    if not grid.rows or not grid.columns:
        return ()
    grid = _without_own_columns(with_boxes(grid))
    profile = recognised(grid)
    if profile is not None:
        return _of_profile(grid, profile)
    head = next((row for row in range(min(grid.rows, 4)) if np.count_nonzero(grid.codes[:, row]) > 1), 0)
    if head and noted_columns([*map(folded, grid.row_texts(head))]):  # somebody has put a title over an export
        grid = cut(grid, head, grid.rows, range(grid.columns))
    ways = (_of_several_lists, _under_offices, _of_options, _of_questions, _of_table, _of_form)
    return next(filter(None, (way(grid) for way in ways)), ())


def _of_several_lists(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests whose tally sheets stand on one sheet, each called as the words above it have it."""
    found: dict[str, list[str]] = {}
    for block in blocks_of(grid):
        people = [*candidates_of(grid, block)]
        if all(2 * len({*people} & {*known}) <= len(people) for known in found.values()):
            above = (text for row in range(block.top, block.row) for text in block.own(grid.row_texts(row)))
            offices = [one[0] for text in above for one in re.finditer(OFFICE, text) if one[0] not in found]
            found[offices[-1] if offices else f"委员{len(found) + 1}"] = people
    return tuple(one for office in found for one in _named(office, found[office])) if len(found) > 1 else ()


def _under_offices(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests that stand side by side, or one under another, each under its office."""
    offices = grid.told(lambda text: re.fullmatch(OFFICE, text.strip()))
    cells = np.argwhere(offices[grid.codes]).tolist() if offices.sum() > 1 else []
    if len(cells) != offices.sum():
        return ()
    found: list[Contest] = []
    first, top = min(cells, default=(0, 0))
    if first and any(map(is_likely_name, _people_across(cut(grid, top + 1, grid.rows, range(first + 2)))[:-2])):
        return ()  # the offices stand over the middle of their people
    for column, row in cells:
        right = min((at for at, line in cells if line == row and at > column), default=grid.columns)
        below = min((line for _, line in cells if line > row), default=grid.rows)
        people = _people_across(cut(grid, row + 1, below, range(column, right)))
        printed = by_office(cut(grid, row, below, range(column, right)), people).get("", people)
        found += _named(grid.text(row, column).strip(), printed)
    return tuple(found) if len(found) == len(cells) else ()


def _of_options(grid: Grid) -> tuple[Contest, ...]:
    """Return a contest for each question of an on-line form that has a column for each name: 党委委员 [甲一]."""
    found: dict[str, list[str]] = {}
    retyped: list[str] = []  # bare names, which are of the question beside them
    for column, text in enumerate(grid.row_texts(0)):
        if (option := _OPTION.fullmatch(text.strip())) and _is_somebody(text) and not ballot_column(option[1]):
            office = re.search(OFFICE, option[1])
            again = found if A_NUMBER.fullmatch(option[1].rstrip(AFTER_A_NUMBER)) else ()  # a later option
            found.setdefault(office[0] if office else [option[1], *again][-1], []).extend((*retyped, option[2]))
            retyped = []
        elif is_likely_name(text) and _may_be_person(text) and all(map(_is_sign, {*grid.column_texts(column, 1)})):
            retyped.append(text)
        elif found and (asked := _QUESTION.fullmatch(text)) and _is_of_the_one_before(grid, column):
            [*found.values()][-1].append(asked[1])
    for last in [*found.values()][-1:]:
        last += retyped
    named = {
        office: people
        for office, people in found.items()
        if 2 * sum(map(is_likely_name, people)) > len(people) > 1 and not is_likely_name(office)  # 李明（东村）
    }
    return tuple(one for office, people in named.items() for one in _named(office, filter(_is_somebody, people)))


def _is_of_the_one_before(grid: Grid, column: int) -> bool:
    return question_number(grid.text(0, column)) == question_number(grid.text(0, column - 1))


def _of_questions(grid: Grid) -> tuple[Contest, ...]:
    """Return the contest of an on-line form that has a numbered question for each name: 1、甲一."""
    bare = (ASKED.sub("", text).removesuffix("同志") for text in grid.row_texts(0))
    asked = [one[1] for one in map(_QUESTION.fullmatch, bare) if one and _is_somebody(one[1])]
    of_people = 2 * sum(map(is_likely_name, asked)) > len(asked) > 1
    return _one(grid, asked) if of_people and noted_columns([*map(folded, grid.row_texts(0))]) else ()


def _is_somebody(option: str) -> bool:
    return not option.startswith(("其他", "其它", "另选"))


def _of_form(grid: Grid) -> tuple[Contest, ...]:
    """Return a contest for each question of an on-line form that is answered with several names in a cell."""
    noted = noted_columns([*map(folded, grid.row_texts(0))])
    found: dict[str, list[str]] = {}
    for column, question in enumerate(grid.row_texts(0)[:WITHIN] if noted else ()):
        cells = {text.strip() for text in grid.column_texts(column, 1) if text not in UNANSWERED}
        people = [] if column in noted or kind_of(question) or "另选" in question else names_in(cells)
        chosen = not cells <= {"", *people} or re.search("候选人|委员|书记|赞成", question)  # several names, or one
        if chosen and 2 * sum(map(_is_a_name, people)) > len(people):
            office = re.search(OFFICE, question)
            found.setdefault(office[0] if office else question.strip(), []).extend(people)
    return tuple(contest for office, people in found.items() for contest in _named(office, people))


def _of_table(grid: Grid) -> tuple[Contest, ...]:
    if ranks := people_of_ranks(grid):
        pools = next(profile for profile in shipped() if profile.id == RANKS)
        named = (rank for rank in ranks if not pools.is_write_in(rank))
        return _named(grid.sheet or grid.file, named, exported=True)
    if blocks := blocks_of(grid):
        numbered = grid.rows_with(lambda text: kind_of(text) == "number", WITHIN)
        if numbered and (ballots := _people_across(grid)) and not _are_figures(ballots):
            return _named(grid.sheet or grid.file, ballots, exported=True)  # the figures beside add these up
        return _one(grid, candidates_of(grid, blocks[0]))
    row, places = headings_of(grid)
    if row is not None:
        return _one(grid, grid.column_texts(places["person"], row + 1))
    lines = heading_lines(grid)
    pairs = zip(lines.names, lines.kinds, strict=True) if lines is not None else ()
    if three := _labelled(grid, dict.fromkeys(name for name, kind in pairs if kind and _may_be_person(name))):
        return three
    row, columns_of_names = headings_of_names(grid)
    if row is not None and columns_of_names and sum(map(_is_a_name, _people_across(grid))) < 3:
        cells = {grid.texts[code] for column in columns_of_names for code in grid.codes[column, row + 1 :].tolist()}
        return _named(grid.sheet or grid.file, names_in(cells), exported=True)
    if listed := _under_answers(grid):
        return _named(grid.sheet or grid.file, listed, exported=True)
    across = _people_across(grid)
    if sum(not any(map(str.isdecimal, text)) for text in across) > MOST_PEOPLE:
        found = say("表头有{count}列，多得不像候选人", count=len(across))
        raise Problems([error("T310", grid.place(), found, say("把选票复制到新工作表，一名候选人一列"))])
    sideways = turned(cut(grid, 0, grid.rows, range(min(grid.columns, WITHIN))))
    down = _people_across(sideways) if grid.columns > 2 else []
    headed = {kind_of(text) for text in grid.column_texts(0)[:WITHIN]}
    numbers = all(text.strip().isdecimal() for text in across) and not all(text.strip().isdecimal() for text in down)
    cornered = kind_of(grid.text(0, 0)) == "number" and all(map(is_likely_name, down))
    if numbers and down and (cornered or len(down) <= len(across) + 1):  # a ballot numbered 1 looks like a sign
        return _labelled(grid, filter(_may_be_person, down))
    counted = _are_figures(down) and not _are_figures(across)  # 序号 or times down the side, whatever they are called
    form = bool(noted_columns([*map(folded, grid.row_texts(0))]))
    if form and not any(map(is_likely_name, across)) and (asked := _of_form(grid)):
        return asked  # its 总分 or 是否确认 only looks like a column of signs
    counted |= form  # it has a row for each answer
    lies = not across or (
        not counted and ("person" in headed or ("number" not in headed and len({*down}) > len(across)))
    )
    return _labelled(grid, down if down and lies else across)


def _under_answers(grid: Grid) -> Sequence[str]:
    """Return the people who are listed, several in a cell, under 赞成, 反对 or 弃权."""
    for row in grid.rows_with(lambda text: kind_of(text) == "approve", 4, digits=False)[:1]:
        columns = (at for at, text in enumerate(grid.row_texts(row)) if kind_of(text) in ANSWERS)
        cells = {grid.texts[code].strip() for at in columns for code in grid.used(grid.codes[at, row + 1 :])}
        people = names_in(cells)
        if not cells <= {"", *people} and 2 * sum(map(is_likely_name, people)) > len(people):
            return people
    return ()


def _are_figures(texts: Sequence[str]) -> bool:
    return 2 * sum(any(map(str.isdecimal, text)) and not _is_a_name(text) for text in texts) > len(texts)


def _is_a_name(heading: str) -> bool:
    """Whether a heading is likely somebody's, however it is spaced, numbered or annotated: 1.王 芳（女）."""
    return not heading.isascii() and is_likely_name(normalise(ADDED.sub("", heading[:40])).key)


def _without_own_columns(grid: Grid) -> Grid:
    """Leave out the columns that an entry workbook reckons for its typist: the number of the row is no 票号."""
    own = {column for column, text in enumerate(grid.row_texts(0)) if folded(text) in NEVER_READ} | row_sums(grid)
    rest = [column for column in range(grid.columns) if column not in own]
    return cut(grid, 0, grid.rows, rest) if own and rest else grid


def seats_said(grid: Grid) -> dict[str, int]:
    """Return how many an export says may be chosen in the contests that `guess_contests` finds, by office."""
    profile = recognised(grid)
    if profile is not None and profile.form == "sections":
        found = find_sections(grid, profile)
        most = most_marks(grid, profile, found) if found else None
        return {grid.sheet or grid.file: most} if most else {}
    row = heading_row(grid, profile) if profile is not None and profile.form == "columns" else None
    if profile is None or row is None:
        return {}
    groups = contest_groups(grid, profile, row)
    return {office: seats for office, headed in groups.items() if (seats := headed[0].seats)}


def _of_profile(grid: Grid, profile: Profile) -> tuple[Contest, ...]:
    if profile.form == "sections":
        found = find_sections(grid, profile)
        return _named(grid.sheet or grid.file, people_of(grid, profile, found) if found else (), exported=True)
    if profile.form == "figures":
        return _named(grid.sheet or grid.file, profile.heading, exported=True)
    if profile.form == "orders":
        lines = find_orders(grid, profile)
        return _named(grid.sheet or grid.file, lines.names() if lines else (), exported=True)
    if profile.form == "ranked":
        row, groups = choice_columns(grid, profile)
        labels = profile.nobody | profile.several
        between = profile.several_between
        contests: list[Contest] = []
        for office, columns in groups.items():
            codes = grid.used(grid.codes[np.array(columns)][:, (row or 0) + 1 :])
            people = [grid.texts[code] for code in codes]
            people = [part for person in people for part in (person.split(between) if between else (person,))]
            people = [
                person for person in people if fold_label(person) not in labels and not profile.is_write_in(person)
            ]
            contests += _named(office or grid.sheet or grid.file, people, exported=True)
        return tuple(contests)
    row = heading_row(grid, profile)
    if row is None:
        return ()
    return tuple(
        contest
        for office, headed in contest_groups(grid, profile, row).items()
        for contest in _named(
            office,
            (headed_column.person for headed_column in headed if not profile.is_write_in(headed_column.person)),
            exported=True,
        )
    )


def _people_across(grid: Grid) -> list[str]:
    """Return the headings of the row that has most columns of signs under it."""
    best: list[str] = []
    for row, people in enumerate(_over_signs(grid)):
        named = len(set(people)) == len(best) and _are_figures(best) and not _are_figures(people)
        if (named or len(set(people)) > len(best)) and not _tells_of_them(grid.text(row, 0), people):
            best = people
    return best if len(best) >= 2 else []


def _over_signs(grid: Grid) -> Iterator[list[str]]:
    """Yield for each of the first rows the texts that head a column of signs."""
    signlike, blank = np.array([_is_sign(text) for text in grid.texts], dtype=bool), grid.blank()
    coded = signlike | np.array([text in ("2", "3", "-1") for text in grid.texts], dtype=bool)
    sparse = 2 * np.count_nonzero(grid.codes[1:, 1:]) < grid.codes[1:, 1:].size
    for row in range(min(grid.rows - 1, WITHIN)):
        below = grid.codes[:, row + 1 :]
        some: Flags = np.any(~blank[below], axis=1)
        signed = some & (signlike[below].mean(axis=1) >= 0.6)
        # Nobody has crossed them out, or most have, with a sign of the typist's own.
        unsigned = np.where(some, coded[below].all(axis=1), sparse)
        yield _heading_them(grid.row_texts(row), signed, unsigned, some)


def _heading_them(texts: Sequence[str], signed: Flags, unsigned: Flags, filled: Flags) -> list[str]:
    """Return the people over `signed` columns; if names are among them, the names over `unsigned` ones too."""
    numbered = sum(text.strip().isdecimal() for text in texts) > 1  # 1 and 0 are among their numbers
    people = [at for at, text in enumerate(texts) if _may_be_person(text) or (numbered and text.strip().isdecimal())]
    found = {at for at in people if signed[at] and texts[at].strip()}
    if found & (names := {at for at in people if _is_a_name(texts[at])}):
        # An empty last column may be anything: 高亮.
        found |= {at for at in names if unsigned[at] and (len(texts[at]) > 2 or filled[at:].any())}
        found |= {at for at in people if unsigned[at] and not filled[at] and {at - 1, at + 1} <= found}  # a rare name
    return [texts[at] for at in sorted(found)]


def _tells_of_them(label: str, texts: Sequence[str]) -> bool:
    """Whether a row has the candidates' posts, ranks or the like, with or without a `label` that says so."""
    return is_result(label) or tells_of_people(label, texts)


@lru_cache(maxsize=4096)
def _is_sign(text: str) -> bool:
    sign = fold(text)
    families = set(FAMILIES)
    return (
        sign.casefold() in SIGNLIKE
        or sign in WORDS
        or sign in ILLEGIBLE_WORDS
        or (bool(sign) and set(sign) <= families)
    )


@lru_cache(maxsize=4096)
def _may_be_person(text: str) -> bool:
    heading = folded(text)
    known = heading in NEVER_READ | COUNTING | CHECKED | VALID or heading in BOOKKEEPING
    reserved = known or heading.startswith("另选") or is_write_in(text) or bool(kind_of(heading))
    return not reserved and not SIGNED.match(text) and not _is_sign(text) and len(text.strip()) <= 120


def _one(grid: Grid, people: Iterable[str]) -> tuple[Contest, ...]:
    return _named(grid.sheet or grid.file, people)


def _labelled(grid: Grid, people: Iterable[str]) -> tuple[Contest, ...]:
    groups = by_office(grid, [*people]).items()
    return tuple(one for office, own in groups for one in _named(office or grid.sheet or grid.file, own, exported=True))


def candidates_named(texts: Iterable[str]) -> tuple[Candidate, ...]:
    """Return a candidate for each name; one that always has a note, and not always the same, is several people's.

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
        if 1 < len(written) <= _NAMESAKES and all(note and describes(note) for note in written):
            found += (Candidate(told_apart(key, note), told_apart(key, note), distinction=note) for note in written)
        else:
            found.append(Candidate(next(iter(written.values())), key))
    return tuple(found)


def _named(office: str, people: Iterable[str], *, exported: bool = False) -> tuple[Contest, ...]:
    listed = candidates_named(text for text in people if exported or _may_be_person(text))
    if not listed:
        return ()
    return (Contest(office or "?", office or "?", Kind.DW, len(listed), listed, writein_boxes=len(listed)),)
