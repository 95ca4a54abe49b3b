"""People written in who share a cell with their votes (另选他人：某某12票、某某3票): no figure is read from there."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Container, Iterator, Sequence
from itertools import islice

import numpy as np

from tally.ballots.notes.unread_votes import VOTES
from tally.ballots.notes.write_in_labels import (
    A_NOTE,
    LABEL,
    MOST_NAMES,
    OF_ALL_TEAMS,
    announces,
    is_announced,
    keys_written,
    not_counted,
)
from tally.domain.count import AnyPile, Tallied
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_SHORTEST, _LONGEST = 4, 200  # characters of a cell that are looked through
_WITH_VOTES = regex(r"([一-鿿·]{2,12}?)(?:同志)?[\s:：(（]*得?票?\s*(?:([1-9]\d{0,2})(?![\d.号年月日张名人])|$)")
_BEFORE_A_NAME = regex(r"另选(?:他?人员?)?|[及和与](?=[一-鿿]{2})")
_OF_VOTES, _NO_NAME = regex(r"\d\s*票|得票|另选"), regex("[票组数选]")  # 计票组 begins with a surname
_A_LINE = regex(r"\s*[一-鿿]{2,4}[\s:：]*[1-9]\d{0,2}\s*")  # 某某 10, and nothing else
_VERBS = "各获共计以为仅"  # between a name and its votes


def votes_in_words(
    grid: Grid, piles: Sequence[AnyPile], here: Sequence[Tallied], printed: Collection[str], quoted: str
) -> Iterator[Problem]:
    """Warn of the first in each cell whose votes none of the `piles` has (T887).

    `here` are the piles read from this sheet, `printed` the candidates' keys. A cell with one name is passed over
    where another message has `quoted` it.
    """
    tallied = any(isinstance(pile, Tallied) for pile in piles) and (here or grid.filled() <= A_NOTE)
    if not piles or not (tallied or "另选" in grid.sheet or announces(grid)):
        return
    known = _figures_by_name(piles)
    told = {*known, *printed}

    def may_have_votes(text: str) -> bool:
        return len(text) >= _SHORTEST and ("另选" in text or any(votes for _, votes in _people(text, told, printed)))

    def is_open(name: str, votes: str, text: str) -> bool:
        return name not in known or (bool(here) and int(votes) not in known[name] and not OF_ALL_TEAMS.search(text))

    cells = grid.told(may_have_votes)
    for column, row in np.argwhere(cells[grid.codes])[:MOST_NAMES].tolist() if cells.any() else ():
        text, beside = grid.text(row, column), grid.text(row, column + 1).strip()
        entries = _people(text, told, printed)
        of_votes = _OF_VOTES.search(text) or is_announced(grid, row, column) or (tallied and _A_LINE.fullmatch(text))
        figure = VOTES.fullmatch(beside) and beside[0].isdecimal()
        if len(entries) == 1 and not entries[0][1] and figure and LABEL.match(text):  # 另选：某某 | 12
            entries = [(entries[0][0], beside.removesuffix("票"))]
        elif not of_votes or (len(entries) < 2 and f"{grid.address(row, column)}“" in quoted):
            continue
        if not any(grid.place(row, column + 1) in pile.places.values() for pile in here):
            names = (name for name, votes in entries if votes and is_open(name, votes, text))
            yield from (not_counted(grid.place(row, column), name) for name in islice(names, 1))


def _people(text: str, told: Container[str], printed: Container[str]) -> list[tuple[str, str]]:
    """Return who in a text is no candidate, each with the figure behind the name, if any."""
    found = _WITH_VOTES.findall(_BEFORE_A_NAME.sub("、", text[:_LONGEST]))
    bare = ((name[:-1] if name[-1] in _VERBS and name[:-1] in told else name, votes) for name, votes in found)
    return [(name, votes) for name, votes in bare if _is_a_name(name) and name not in printed]


def _is_a_name(text: str) -> bool:
    return is_likely_name(text) and not _NO_NAME.search(text) and not is_remark(text)


def _figures_by_name(piles: Sequence[AnyPile]) -> dict[str, set[int]]:
    """Return for all who are written in the figures that a sentence may repeat: a team's, a namesake's, the sums."""
    figures = {name_key(key): set[int]() for pile in piles for key in keys_written(pile)}
    sums = Counter[tuple[str, ...]]()
    for pile in (pile for pile in piles if isinstance(pile, Tallied)):
        for key, votes in pile.count.write_ins.items():
            name = name_key(key)
            sums.update({(name, pile.contest): votes, (name, pile.contest, key): votes})
            figures[name].add(votes)
    for (name, *_), votes in sums.items():
        figures[name].add(votes)
    return figures
