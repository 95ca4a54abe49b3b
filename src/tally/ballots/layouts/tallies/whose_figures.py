"""Teams side by side on a tally sheet (并排的各组), where a row need not be one person's from end to end."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from unicodedata import normalize

from tally.ballots.layouts.layout import keys_of
from tally.ballots.layouts.tallies.tally_blocks import Block, figure_of
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.normalise import find_person, name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_SERIAL = regex(r"(?i)\s*(候选人|选票)?([序编代]\s*号|号码?|no\.?)\s*")


def of_other_people(grid: Grid, block: Block, contest: Contest) -> Iterator[Problem]:
    """Refuse a team that would be read by its neighbour's names, and has others, or their numbers, beside it (T376)."""
    if block.across is None:
        return
    (first, last), person = block.across, block.columns["person"]
    keys, rows = keys_of(contest), range(block.row + 1, block.end)
    read = [find_person(grid.text(row, person), keys) for row in rows]
    beside: Sequence[int] = range(first - 2, last + 2) if first > person + 1 else ()
    if block.columns["approve"] < person:  # then the next team's names may stand behind its figures too
        kinds = [*map(figure_of, grid.row_texts(block.row))]
        beside = [at for at, kind in enumerate(kinds) if kind == "person" and at > person + 1]
    for column in beside:
        own = [find_person(grid.text(row, column), keys) for row in rows]
        if (own != read and {*own} - {None} == {*read} - {None}) or (
            column == first - 1 and _labels_differ(grid, rows, person, column)
        ):
            found = say("这一列也是候选人的姓名，次序却与左边的不同：分不清这一组的数是照哪一列写的")
            remedy = say("是这一组的姓名，放在它的票数左边，表头写“姓名”；不是的，移到别的工作表")
            yield error("T376", grid.place(block.row, column), found, remedy)
    people = [row for row, who in zip(rows, read, strict=True) if who is not None]
    if first > person + 2 and (numbers := _serials(grid, block.row, first - 1, people)):
        named = _serials(grid, block.row, max(person - 1, 0), people) or _serials(grid, block.row, person + 1, people)
        if numbers != (named or sorted(numbers)) and sorted(numbers) == sorted(named or numbers):
            found = say("这一组的序号，与同一行姓名的序号不同：分不清各行的数是谁的")
            remedy = say("对照这一组的计票单，把这一列改填姓名，表头写“姓名”")
            yield error("T376", grid.place(block.row, first - 1), found, remedy)


def _labels_differ(grid: Grid, rows: range, person: int, column: int) -> bool:
    """Whether a column has most of the names, or parts of them (姓), and in some row another person's."""
    pairs = [(name_key(grid.text(row, column)), name_key(grid.text(row, person))) for row in rows]
    names = "、".join(name for _, name in pairs)
    labels = [(own, name) for own, name in pairs if own.isalpha() and name and (own in names or is_likely_name(own))]
    of_people = 2 * sum(own in names for own, _ in labels) > sum(bool(name) for _, name in pairs)
    return of_people and any(
        own not in name and (own in names or 2 * len({*own} & {*name}) <= len(name)) for own, name in labels
    )


def _serials(grid: Grid, heading: int, column: int, rows: Sequence[int]) -> list[int]:
    """Return the people's numbers in a column that is headed so; none unless each has one."""
    texts = [normalize("NFKC", grid.text(row, column)).strip(" ().、").removesuffix("号") for row in rows]
    headed = _SERIAL.fullmatch(grid.text(heading, column) or grid.text(max(heading - 1, 0), column))
    return [*map(int, texts)] if headed and all(text.isdecimal() and len(text) < 10 for text in texts) else []
