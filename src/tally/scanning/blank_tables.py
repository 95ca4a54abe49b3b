"""An empty ballot that has both committees (两委合印), on pages or in tables of their own: which are whose."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from tally.domain.election import Contest
from tally.names.titles import is_likely_name
from tally.scanning.blank_names import Texts, people_in, words_on
from tally.scanning.form import SAME, FormCell
from tally.scanning.pages import PageAt, find_pages

_PAGES = 8  # that are looked at


def page_for(file: Path, contest: Contest) -> PageAt:
    """Return the first page of a file that names most of a contest's candidates."""
    pages = [PageAt(file, page.number, file.name) for page in find_pages([str(file)])[0][:_PAGES]]

    def names(page: PageAt) -> int:
        words = words_on(page)
        return sum(who.key in words for who in contest.candidates)

    return max(pages, key=names) if pages[1:] else PageAt(file, 1, file.name)


def of_others(cells: Sequence[FormCell], texts: Texts, contest: Contest, others: Sequence[Contest]) -> set[FormCell]:
    """Return the cells of the tables that name more of another contest's people, and of those without names below
    them; none where that would leave the contest no table."""
    theirs: dict[tuple[FormCell, ...], bool] = {}
    for table in _tables(cells) if texts else ():
        words = {cell: texts[cell] for cell in table if cell in texts}
        own, *more = (len(people_in(words, one)) for one in (contest, *others))
        # Names with boxes to fill are of a contest that is counted elsewhere; with drawn signs, a specimen.
        strangers = 0 if own else min(sum(map(is_likely_name, words.values())), len(table) - len(words))
        more.append(strangers * (strangers > 1))
        above = [known for known in theirs if _overlap(known, table)]
        theirs[table] = max(more) > own if own or any(more) or not above else theirs[above[-1]]
    found = {cell for table, foreign in theirs.items() if foreign for cell in table}
    return found if people_in({cell: text for cell, text in texts.items() if cell not in found}, contest) else set()


def names_both(texts: Texts, contest: Contest, others: Sequence[Contest]) -> bool:
    """Whether some cells have all of a contest's people and all of another's, of whom some stand for that one alone."""
    own = people_in(texts, contest)
    theirs = ((people_in(texts, other), len(other.candidates)) for other in others)
    whole = len(own) >= len(contest.candidates)
    return whole and any(len(named) >= listed and named.keys() - own.keys() for named, listed in theirs)


def _tables(cells: Sequence[FormCell]) -> Iterator[tuple[FormCell, ...]]:
    """Yield the cells that hang together, in reading order."""
    left = [*cells]
    while left:
        table = [left.pop(0)]
        for cell in table:
            near = [one for one in left if _overlap([cell], [one]) and cell.top - SAME < one.bottom]
            near = [one for one in near if one.top < cell.bottom + SAME]
            table += near
            left = [one for one in left if one not in near]
        yield tuple(table)


def _overlap(some: Sequence[FormCell], others: Sequence[FormCell]) -> bool:
    """Whether two sets of cells meet when seen from above."""
    (left, right), (begins, ends) = (
        (min(cell.left for cell in cells), max(cell.right for cell in cells)) for cells in (some, others)
    )
    return left - SAME < ends and begins < right + SAME
