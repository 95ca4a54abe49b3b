"""What a tally sheet (计票单) shows beside its figures, where these pass every test and may still be wrong."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import numpy as np

from tally.ballots.layouts.layout import keys_of
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.singled_out import names_put_out
from tally.ballots.tally_checks.summary import cells_by_place
from tally.ballots.worked_out import Cell, figures_worked_out
from tally.domain.count import Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.names.normalise import find_person
from tally.sheets.grid import Grid
from tally.sheets.looks.colours import unstressed

_FEWER = r"^(?!.*(有效|等于|[不无]少选)).*(少选|[未没不]选[满够]|选[得的]?[太过]少|少于应选)"
_SO_FAR = r"(?<![\d张号])(唱票?|计票?|截)[至到止]+第?\d+张|[(（]累计\W"
_WITH_OTHERS = r"累计\W{0,2}[含包]|[单表][(（]累计[)）]"
_A_SHARE = r"\W?(其中|内含|[已包]含)\W?\w{0,6}[箱组团站点](计票单|得票|部分)?\W?"
_DISPUTED = 2  # cells; more are coloured by some plan


def tally_doubts(grid: Grid, piles: Sequence[Tallied], contests: Sequence[Contest], file: Path) -> Iterator[Problem]:
    """Warn of figures that are worked out from each other (T857), of one, or a name, in a colour (T882), and of
    words that call ballots with fewer choices void, or a team's figures running totals or a share of others (T885)."""
    words = [grid.texts[code].strip() for code in grid.texts.words]
    if any(pile.count.invalid for pile in piles):
        for text in [text for text in words if re.search(_FEWER, text)][:1]:
            found = say("这里写着“{text}”：少选的票是有效票，不能计作无效", text=text[:30])
            yield warning("T885", grid.place(), found, say("无效票里有少选的，把它们补计进各人的票数；没有的，不用改"))
    for text in [text for text in words if re.search(_WITH_OTHERS if len(piles) == 1 else _SO_FAR, text)][:1]:
        found = say("“{text}”像是累计的数，不能再与别的几份相加", text=text[:30])
        yield warning("T885", grid.place(), found, say("是累计的，只留最后一份；不是的，不用改"))
    for text in [text for text in words if re.fullmatch(_A_SHARE, text)][:1] if len(piles) > 1 else ():
        found = say("“{text}”像是已经含在别的数里，却另外加上了", text=text[:30])
        yield warning("T885", grid.place(), found, say("已经含在里面的，删去这一份；不是的，不用改"))
    if grid.colours or grid.formulas:
        yield from _coloured(grid, _figures_by_person(grid, piles))
        yield from (one for contest in contests for one in _greyed_names(grid, piles, contest))
        teams = [pile for pile in piles if not is_sum(pile.team)] or piles  # their sum is only compared
        yield from (one for contest in contests for one in _other_winners(grid, teams, contest))
        yield from figures_worked_out(grid, _figures_by_person(grid, teams), file) if grid.formulas else ()


def _greyed_names(grid: Grid, piles: Sequence[Tallied], contest: Contest) -> Iterator[Problem]:
    """Warn of somebody among those ahead on a sheet whose name is grey or red (T882)."""
    if grid.colours and (own := [pile.count.candidates for pile in piles if pile.contest == contest.id]):
        votes = [sum(one.approve for one in figures) for figures in zip(*own, strict=True)]
        yield from names_put_out(grid, contest, sorted(range(len(votes)), key=lambda who: -votes[who])[contest.seats :])


def _other_winners(grid: Grid, piles: Sequence[Tallied], contest: Contest) -> Iterator[Problem]:
    """Warn where as many names are dressed alike as there are seats, and they are not those ahead (T882). The first
    rows may be coloured before anybody has votes."""
    own = [pile.count.candidates for pile in piles if pile.contest == contest.id]
    keys = keys_of(contest)
    named = grid.told(lambda text: find_person(text, keys) is not None) if own and grid.colours else grid.among([])
    cells = {
        find_person(grid.text(row, at), keys) or 0: (row, at) for at, row in np.argwhere(named[grid.codes]).tolist()
    }
    votes = [sum(one.approve for one in figures) for figures in zip(*own, strict=True)]
    dresses = {who: grid.colours.get(cells[who]) for who in sorted(cells, key=cells.__getitem__)}
    for dress in dict.fromkeys(filter(None, dresses.values())) if len(cells) == len(votes) > contest.seats > 2 else ():
        chosen = [who for who in dresses if dresses[who] == dress]
        if len(chosen) == contest.seats and chosen != [*dresses][: contest.seats] and not _are_stripes(dresses):
            last, first = min(chosen, key=votes.__getitem__), max({*dresses} - {*chosen}, key=votes.__getitem__)
            if votes[last] < votes[first]:
                names = {"name": contest.candidates[last].name, "other": contest.candidates[first].name}
                found = say("颜色像是标出了当选的人，其中有{name}；票数却是{other}的多", **names)
                yield warning("T882", grid.place(*cells[last]), found, CHECK_THE_TALLY_SHEET)
                return


def _are_stripes(dresses: Mapping[int, object]) -> bool:
    worn = [*dresses.values()]
    return worn[2:] == worn[:-2]


def _figures_by_person(grid: Grid, piles: Sequence[Tallied]) -> list[list[Cell]]:
    """Return the cells of each candidate's figures, team by team."""
    cells = cells_by_place(grid)
    people: dict[tuple[str, str], list[Cell]] = {}
    for pile in piles:
        for (who, _), where in pile.places.items():
            if who and where in cells:
                people.setdefault((pile.name, who), []).append(cells[where])
    return [*people.values()]


def _coloured(grid: Grid, people: Sequence[Sequence[Cell]]) -> Iterator[Problem]:
    """Warn of one or two figures in a colour. People colour who leads, too: whole rows, or many."""
    colours = unstressed(grid.colours)
    coloured = [cell for cells in people for cell in cells if cell in colours]
    if 0 < len(coloured) <= _DISPUTED < sum(map(len, people)) // 2:
        found = say("这个数涂了与别的数不同的颜色，照写的计入")
        yield warning("T882", grid.place(*coloured[0]), found, say("对这个数有疑问的，重新数；没有的，不用改"))
