"""Who the candidates are where no election says so: guessed from a sheet's headings and the cells below them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import combinations

import numpy as np

from tally.ballots.by_hand.signed_in import signed_in
from tally.ballots.exports.headed_columns import contest_groups, heading_row
from tally.ballots.exports.orders import find_orders
from tally.ballots.exports.profiled import recognised
from tally.ballots.exports.ranked import PROFILE as RANKS
from tally.ballots.exports.ranked import choice_columns, people_of_ranks
from tally.ballots.exports.sections import find_sections, most_marks, people_of
from tally.ballots.form_headings import noted_columns
from tally.ballots.guessing.forms import is_of_each_row, of_form, of_options, of_questions
from tally.ballots.guessing.labelled_people import by_office, printed_ones
from tally.ballots.guessing.people import (
    MOST_PEOPLE,
    are_figures,
    ballots_cells,
    contest_of,
    may_be_person,
    people_across,
    sole_contest,
)
from tally.ballots.guessing.tables import from_their_numbers, has_votes_down, under_titles, votes_to_the_right
from tally.ballots.heading_words import NEVER_READ, folded
from tally.ballots.headings import more_than_a_name
from tally.ballots.headings_astray import ballots_above
from tally.ballots.layouts.arranging import cut, turned
from tally.ballots.layouts.forms.margins import row_of_questions
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.lists.listed_names import names_in
from tally.ballots.layouts.lists.names import headings_of_names
from tally.ballots.layouts.long import headings_of
from tally.ballots.layouts.office_titles import OFFICE, office_in, offices_by_row
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.layouts.three_headings import ANSWERS, heading_lines
from tally.ballots.office_prefixes import PREFIXED
from tally.ballots.row_sums import row_sums
from tally.ballots.which_layout import in_usual_words
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, refuse
from tally.folder.profiles import Profile, fold_label, shipped
from tally.names.titles import ends_as_post_or_unit, is_a_name, is_likely_name
from tally.sheets.grid import Grid

_TITLES = 5  # rows
_OF_A_LIST = 8  # columns; people who are ticked off as having come are no candidates with one ballot


def guess_contests(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests that a sheet seems to hold ballots of; their seats are as many as their candidates.

    Raises `Problems` (T310) where there are more headings than any ballot has names, T330 where they hold posts or
    stand below the ballots.
    """
    if not grid.rows or not grid.columns or (grid.columns <= _OF_A_LIST and any(signed_in(grid))):
        return ()
    grid = _without_own_columns(in_usual_words(grid))
    profile = recognised(grid)
    if profile is not None:
        return _of_profile(grid, profile)
    head = row_of_questions(grid) or 0
    listed = head and re.search("(赞成|同意|反对)的", grid.text(head, 1)) and not under_titles(grid)
    asked = is_of_each_row(grid.text(head, 0)) and (listed or re.search(OFFICE, grid.text(head, 1)))
    if head and (asked or noted_columns([*map(folded, grid.row_texts(head))])):  # a title over questions
        grid = cut(grid, head, grid.rows, range(grid.columns))
    for row in grid.rows_with(PREFIXED.fullmatch, _TITLES, digits=False)[:1]:  # the office is no part of a name
        if options := of_options(cut(grid, row, grid.rows, range(grid.columns))):
            return options
    ways = (_of_several_lists, _under_offices, _abreast, of_options, of_questions, _of_table, of_form)
    found = next(filter(None, (way(grid) for way in ways)), ())
    if len(found) == 1 and office_in(grid.sheet) and not re.search("委|书记", found[0].office):  # 请选择 on both sheets
        return (replace(found[0], id=grid.sheet, office=grid.sheet),)
    return found


def _of_several_lists(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests whose tally sheets stand on one sheet, each called as the words above it have it."""
    found: dict[str, list[str]] = {}
    for block in blocks_of(grid):
        people = printed_ones(grid, block)
        if all(2 * len({*people} & {*known}) <= len(people) for known in found.values()):
            above = (text for row in range(block.top, block.row) for text in block.own(grid.row_texts(row)))
            left = (grid.text(row, max(block.columns["person"] - 1, 0)) for row in range(block.top, block.row))  # 序号
            offices = [one[0] for text in (*left, *above) for one in re.finditer(OFFICE, text) if one[0] not in found]
            found[offices[-1] if offices else f"委员{len(found) + 1}"] = people
    return tuple(one for office in found for one in contest_of(office, found[office])) if len(found) > 1 else ()


def _under_offices(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests that stand side by side, or one under another, each under its office."""
    tables = under_titles(grid)
    first, top = min(((one.column, one.row) for one in tables), default=(0, 0))
    left = range(min(first + 2, grid.columns))
    if first and any(map(is_likely_name, people_across(cut(grid, top + 1, grid.rows, left))[:-2])):
        return ()  # the offices stand over the middle of their people
    found: list[Contest] = []
    for one in tables:
        people = _listed(one.below, numbered=False) or people_across(one.below)
        if np.count_nonzero(one.table.codes[:, 0]) == 1:  # else the office stands beside the first of its people
            people = max(people, people_across(_sideways(one.below)), key=lambda some: sum(map(is_a_name, {*some})))
        found += contest_of(one.office, by_office(one.table, people).get("", people))
    return tuple(found) if len(found) == len(tables) else ()


def _abreast(grid: Grid) -> tuple[Contest, ...]:
    """Return the contests of untitled tables side by side; with the same people they are pages of one."""
    lists = [people_across(table) for table in from_their_numbers(grid)]
    if not all(lists) or any(2 * len({*one} & {*other}) >= len(other) for one, other in combinations(lists, 2)):
        return ()
    return tuple(one for at, people in enumerate(lists, 1) for one in contest_of(f"委员{at}", people))


def _listed(grid: Grid, *, numbered: bool = True) -> list[str] | None:
    """Return the people under headings such as 赞成的候选人; None where names are not written out."""
    row, columns = headings_of_names(grid, numbered=numbered)
    if row is None or not columns or sum(map(is_a_name, people_across(grid))) >= 3:
        return None
    return names_in(ballots_cells(grid, row, [*columns]))


def _of_table(grid: Grid) -> tuple[Contest, ...]:
    if ranks := people_of_ranks(grid):
        pools = next(profile for profile in shipped() if profile.id == RANKS)
        named = (rank for rank in ranks if not pools.is_write_in(rank))
        return contest_of(grid.sheet or grid.file, named, exported=True)
    if blocks := blocks_of(grid):
        numbered = grid.rows_with(lambda text: kind_of(text) == "number", WITHIN)
        if numbered and (ballots := people_across(grid)) and not are_figures(ballots):
            return contest_of(grid.sheet or grid.file, ballots, exported=True)  # the figures beside add these up
        return sole_contest(grid, printed_ones(grid, blocks[0]))
    row, places = headings_of(grid)
    if row is not None and (kinds := offices_by_row(grid)):
        people = grid.column_texts(places["person"])
        return tuple(
            one for office, rows in kinds.rows.items() for one in contest_of(office, (people[at] for at in rows))
        )
    if row is not None:
        return sole_contest(grid, grid.column_texts(places["person"], row + 1))
    lines = heading_lines(grid)
    pairs = zip(lines.names, lines.kinds, strict=True) if lines is not None else ()
    if three := _labelled(grid, dict.fromkeys(name for name, kind in pairs if kind and may_be_person(name))):
        return three
    if (written := _listed(grid)) is not None:
        return contest_of(grid.sheet or grid.file, written, exported=True)
    if listed := _under_answers(grid):
        return contest_of(grid.sheet or grid.file, listed, exported=True)
    refuse(_with_their_posts(grid))
    refuse(_under_the_ballots(grid))
    if _has_votes_across(grid) or has_votes_down(grid):
        return ()
    across = people_across(grid)
    if sum(not any(map(str.isdecimal, text)) for text in across) > MOST_PEOPLE:
        found = say("表头有{count}列，多得不像候选人", count=len(across))
        raise Problems([error("T310", grid.place(), found, say("把选票复制到新工作表，一名候选人一列"))])
    down = people_across(_sideways(grid)) if grid.columns > 2 else []
    down = [] if any(sum(map(is_likely_name, text.split("、"))) > 1 for text in down) else down  # those are ballots
    headed = {kind_of(text) for text in grid.column_texts(0)[:WITHIN]}
    numbers = all(text.strip().isdecimal() for text in across) and not all(text.strip().isdecimal() for text in down)
    numbers |= are_figures(across) and 2 * sum(map(is_a_name, down)) > len(down)  # 6补 is a 票号 too
    cornered = "number" in headed and all(map(is_a_name, down))
    if numbers and down and (cornered or len(down) <= len(across) + 1):  # a ballot numbered 1 looks like a sign
        return _labelled(grid, filter(may_be_person, down))
    counted = are_figures(down) and not are_figures(across)  # 序号 or times down the side, whatever they are called
    form = bool(noted_columns([*map(folded, grid.row_texts(0))]))
    listing = any(re.search("(赞成|同意)的", text) for text in grid.row_texts(0)) and is_of_each_row(grid.text(0, 0))
    if (listing or not any(map(is_likely_name, across))) and (asked := of_form(grid)):
        return asked  # its 总分 or 是否确认 only looks like a column of signs
    counted |= form  # it has a row for each answer
    lies = not across or (
        not counted and ("person" in headed or ("number" not in headed and len({*down}) > len(across)))
    )
    return _labelled(grid, down if down and lies else across)


def _has_votes_across(grid: Grid) -> bool:
    """Whether a tally sheet lies on its side: its 1 and 0 abstentions would pass for signs."""
    for row in range(min(grid.rows, _TITLES)):
        if [kind_of(grid.text(row + down, 0)) for down in (1, 2)] == ["approve", "oppose"] and grid.rows <= WITHIN:
            heads = (
                grid.text(row, at) or grid.text(max(row - 1, 0), at) for at in range(grid.columns)
            )  # two rows high
            people = [text for at, text in enumerate(heads) if grid.text(row + 1, at).isdecimal()]
            return 2 * sum(map(is_a_name, people)) > len(people)
    return False


def _under_the_ballots(grid: Grid) -> list[Problem]:
    """Refuse ballots whose headings were sorted to their end (T330): their 票号 would pass for candidates."""
    last = grid.rows - 1
    if not grid.text(0, 0).strip().isdecimal() or kind_of(grid.text(last, 0)) != "number":
        return []
    people = [at for at, text in enumerate(grid.row_texts(last)[:MOST_PEOPLE]) if is_likely_name(text.strip())]
    return ballots_above(grid, last, 0, people) if people[1:] else []


def _with_their_posts(grid: Grid) -> Iterator[Problem]:
    """Refuse headings beside 票号 of which most are a name and a post, or its votes (T330): they would pass for a
    row of posts, or for names."""
    for row in grid.rows_with(lambda text: kind_of(text) == "number", _TITLES, digits=False)[:1]:
        headings = {at: text for at, text in enumerate(grid.row_texts(row)) if may_be_person(text)}
        posted = [at for at, text in headings.items() if is_likely_name(text.split()[0]) and _says_more(text)]
        if 2 * len(posted) > len(headings) > 1:
            yield more_than_a_name(grid, row, posted[0])


def _says_more(heading: str) -> bool:
    *name, last = heading.split()
    told = ends_as_post_or_unit(heading.strip()) or last.removesuffix("票").isdecimal()
    return told and bool(name) and not is_a_name(heading)


def _sideways(grid: Grid) -> Grid:
    return turned(cut(grid, 0, grid.rows, range(min(grid.columns, WITHIN))))


def _under_answers(grid: Grid) -> Sequence[str]:
    """Return the people who are listed, several in a cell, under 赞成, 反对 or 弃权."""
    for row in grid.rows_with(lambda text: kind_of(text) == "approve", 4, digits=False)[:1]:
        columns = (at for at, text in enumerate(grid.row_texts(row)) if kind_of(text) in ANSWERS)
        cells = {grid.texts[code].strip() for at in columns for code in grid.used(grid.codes[at, row + 1 :])}
        people = names_in(cells)
        if not cells <= {"", *people} and 2 * sum(map(is_likely_name, people)) > len(people):
            return people
    return ()


def _without_own_columns(grid: Grid) -> Grid:
    """Leave out the columns that an entry workbook reckons for its typist (the number of the row is no 票号), and
    the empty ones before a table."""
    own = {column for column, text in enumerate(grid.row_texts(0)) if folded(text) in NEVER_READ} | row_sums(grid)
    own |= {*votes_to_the_right(grid), *range(grid.codes.any(axis=1).argmax())}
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
        return contest_of(grid.sheet or grid.file, people_of(grid, profile, found) if found else (), exported=True)
    if profile.form == "figures":
        return contest_of(grid.sheet or grid.file, profile.heading, exported=True)
    if profile.form == "orders":
        lines = find_orders(grid, profile)
        return contest_of(grid.sheet or grid.file, lines.names() if lines else (), exported=True)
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
            contests += contest_of(office or grid.sheet or grid.file, people, exported=True)
        return tuple(contests)
    row = heading_row(grid, profile)
    if row is None:
        return ()
    return tuple(
        contest
        for office, headed in contest_groups(grid, profile, row).items()
        for contest in contest_of(
            office,
            (headed_column.person for headed_column in headed if not profile.is_write_in(headed_column.person)),
            exported=True,
        )
    )


def _labelled(grid: Grid, people: Iterable[str]) -> tuple[Contest, ...]:
    groups = by_office(grid, [*people]).items()
    return tuple(
        one for office, own in groups for one in contest_of(office or grid.sheet or grid.file, own, exported=True)
    )
