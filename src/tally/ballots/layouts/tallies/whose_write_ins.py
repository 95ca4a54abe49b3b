"""People written in (另选他人) where several tally sheets share a sheet: no identity tests whose they are."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import groupby

from tally.ballots.layouts.tallies.tally_blocks import Block, write_in_label
from tally.ballots.layouts.tallies.tally_cells import says_a_number
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_REMEDY = say("每种选票的另选他人，紧接在它自己的候选人下面写；是现任职务的，前面加“现任”")


def whose_write_ins(
    grid: Grid, blocks: Sequence[tuple[Block, Contest]], contests: Sequence[Contest]
) -> Iterator[Problem]:
    """Refuse those who are said to be of another contest than their block's (T377); warn of a sheet's only list where
    it stands apart below all contests, and names none (T887)."""
    lists = [(block, own, rows) for block, own in blocks if (rows := _written_in(grid, block))]
    for block, own, rows in lists if len(contests) > 1 else ():
        named = [(row, one) for row in rows for one in contests if _names(block.own(grid.row_texts(row)), one)]
        for row, other in [(row, one) for row, one in named if one.id != own.id][:1]:
            found = say("这里写的是{other}，却在{office}的计票单下面", other=other.office, office=own.office)
            yield error("T377", grid.place(row), found, _REMEDY)
        above = block.own(grid.row_texts(rows[0] - 1))
        apart = block.row == blocks[-1][0].row and (not any(above) or says_a_number(above))
        if apart and len(lists) == 1 and not named and any(one.id != own.id for _, one in blocks):
            found = say("几种选票下面只有这一份另选他人，都计给了{office}", office=own.office)
            yield warning("T887", grid.place(rows[0]), found, _REMEDY)


def whose_teams(grid: Grid, blocks: Sequence[tuple[Block, Contest]]) -> Iterator[Problem]:
    """Warn of votes that stand under none of the teams side by side, and of a list below the last of the teams that
    seems to add up the others' (T887)."""
    for key in dict.fromkeys(contest.id for _, contest in blocks):
        teams = [block for block, contest in blocks if contest.id == key]
        for _, beside in groupby(teams, lambda block: (block.row, block.columns["person"])):
            yield from _under_no_team(grid, [*beside])
        yield from _of_all_teams(grid, [block for block in teams if not block.across])


def _under_no_team(grid: Grid, teams: Sequence[Block]) -> Iterator[Problem]:
    person, read = teams[0].columns["person"], [block.columns["approve"] for block in teams]
    withheld = {block.columns["oppose"] for block in teams}
    for row in _written_in(grid, teams[0])[1:] if teams[1:] else ():
        texts = [text.strip() for text in grid.row_texts(row)]
        figures = {at for at, text in enumerate(texts) if at > person and text.lstrip("0")[:1].isdecimal()}
        astray = figures if figures.isdisjoint(read) else set() if all(texts[at] for at in read) else figures & withheld
        if astray and is_likely_name(name_key(texts[person])):
            found = say("{name}的这个数不在哪个组的“赞成”下面，没有计入", name=texts[person])
            yield warning("T887", grid.place(row, min(astray)), found, say("各组的得票写在各自的“赞成”一列"))


def _of_all_teams(grid: Grid, teams: Sequence[Block]) -> Iterator[Problem]:
    def stands_apart(rows: range) -> bool:
        above = "".join(grid.row_texts(rows[0] - 1)).strip()
        return (
            not above
            or is_total(above)
            or any(word in text for row in rows[:2] for text in grid.row_texts(row) for word in ("统计", "合计"))
        )

    def people(rows: range) -> set[str]:
        return {text for row in rows for text in grid.row_texts(row) if is_likely_name(text)}

    last = _written_in(grid, teams[-1]) if teams[1:] else range(0)
    labels = (row for row in last if write_in_label(grid.row_texts(row), teams[-1].columns["person"]) is not None)
    last = range(max(labels, default=0), last.stop)  # the team may have a list of its own before it
    others = (_written_in(grid, block) for block in teams[:-1])
    if last and stands_apart(last) and any(people(rows) & people(last) and not stands_apart(rows) for rows in others):
        found = say("这份另选他人算作了最后一个组的，与前面各组的加在了一起")
        yield warning("T887", grid.place(last[0]), found, say("是全场的合计的，移走它；是这个组自己的，不用改"))


def _written_in(grid: Grid, block: Block) -> range:
    """Return the rows from a block's 另选他人 to the last one with somebody's votes; none where nobody has any."""
    rows, person = range(block.row + 1, block.end), block.columns["person"]
    first = next((row for row in rows if write_in_label(grid.row_texts(row), person) is not None), block.end)
    lines = ((row, block.own(grid.row_texts(row))) for row in range(first + 1, block.end))
    voted = [row for row, own in lines if not says_a_number(own) and any(text[:1].isdecimal() for text in own[1:])]
    return range(first, max(voted, default=-1) + 1)


def _names(texts: Sequence[str], contest: Contest) -> bool:
    """Whether a cell, or what it has in brackets, is the office and no more: 镇纪委 is where somebody works."""
    body = re.escape(contest.office.removesuffix("委员") or contest.office)
    called = rf"(?:^|[(（])(?:另?选[为作]?)?{body}(?:委员)?(?:的?[选得]?票[数上]?)?(?:[)）:：]|$)"
    return any(re.search(called, text.strip()) for text in texts)
