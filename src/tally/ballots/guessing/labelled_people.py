"""What a table calls the people who head its marks (另选, 纪委委员), where no list says who stands for what."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate, cycle, groupby

import numpy as np

from tally.ballots.layouts.layout import WITHIN
from tally.ballots.layouts.office_titles import OFFICE
from tally.ballots.layouts.tallies.tally_blocks import Block
from tally.ballots.layouts.tallies.team_pile import candidates_of
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.sheets.grid import Grid

_FOR_AN_OFFICE = regex(f"({OFFICE})(候选人)?")
_WRITTEN_IN = regex(r"\W*(另[选推提](他?人员?|的人?)?|非(正式)?候选人|名单以?外|候选人以外|[自手][填写]|票外)\d?栏?\W*")
_NEAR = 2  # lines before and behind the names
_MOST = 200  # people


def by_office(grid: Grid, people: Sequence[str]) -> dict[str, list[str]]:
    """Return those of the `people` who are not called written in: under "", or under the offices that all are called
    by, a stretch of them by each."""
    lines = [[normalise(who).note for who in people], *_labels(grid, people)]
    printed = [at for at in range(len(people)) if not any(_WRITTEN_IN.fullmatch(line[at]) for line in lines)]
    for line in lines:
        called = {at: office[1] for at in printed if (office := _FOR_AN_OFFICE.fullmatch(line[at]))}
        stretches = [(office, [people[at] for at in own]) for office, own in groupby(called, called.__getitem__)]
        whole = len(called) == len(printed) and all(own[1:] for _, own in stretches)
        if whole and len(stretches) == len(dict(stretches)) > 1:
            return dict(stretches)
    return {"": [people[at] for at in printed] or [*people]}


def printed_ones(grid: Grid, block: Block) -> list[str]:
    """Return the people of a tally sheet's block but those whom their row calls written in."""
    rows = (grid.row_texts(row) for row in range(block.row + 1, block.end) if block.across is None)
    person = block.columns["person"]
    end = [*grid.row_texts(block.row), ""].index("", person + 1)  # notes beside the table are nobody's
    added = {row[person] for row in rows if any(map(_WRITTEN_IN.fullmatch, (*row[:end], normalise(row[person]).note)))}
    return [who for who in candidates_of(grid, block) if who not in added]


def _labels(grid: Grid, people: Sequence[str]) -> Iterator[list[str]]:
    """Yield a label for each person from the rows, or columns, next to the names, and from among the names. One that
    stands before the names holds until the next."""
    code_of = {text: code for code, text in enumerate(grid.texts)} if 0 < len(people) <= _MOST else {}
    wanted = [code_of.get(who, -1) for who in people]
    for lines in (grid.codes.T[:WITHIN, : 4 * _MOST], grid.codes[:WITHIN, : 4 * _MOST]) if code_of else ():
        for at in [at for at, line in enumerate(lines) if {*wanted} <= {*line.tolist()}][:1]:
            places = _places(lines[at].tolist(), wanted)
            for near in range(max(at - _NEAR, 0), min(at + _NEAR + 1, len(lines))):
                texts = [grid.texts[code].strip() for code in lines[near].tolist()]
                if near == at:  # a label has nothing under it, unlike a box for names
                    heads = np.count_nonzero(lines[at + 1 :], axis=0)
                    texts = ["" if head else text for text, head in zip(texts, heads, strict=True)]
                held = [*accumulate(texts, lambda last, text: text or last)] if near <= at else texts
                yield [held[place] for place in places]


def _places(line: Sequence[int], people: Sequence[int]) -> list[int]:
    """Return where people stand in a line; one who stands for two offices has two places.

    >>> _places([0, 7, 8, 7, 9], [7, 8, 7, 9])
    [1, 2, 3, 4]
    """
    own = {who: cycle([at for at, code in enumerate(line) if code == who]) for who in {*people}}
    return [next(own[who]) for who in people]
