"""What a workbook itself tells of ballots that it does not count: other pages (第1页 共3页), another box (流动票箱).

An election knows how many ballots there are, and refuses fewer. A trial count has only the rows, so there it is said.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice, product

from tally.ballots.by_hand.figures import noted_for_each
from tally.ballots.by_hand.labels import VOTES, WITHHELD, is_other_list
from tally.ballots.by_hand.results import approvals, teams_among
from tally.ballots.doubts.sister_sheets import called_like_the_piles
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.layouts.tallies.titled_teams import team_in_title
from tally.ballots.other_team import ANOTHER_BOX, not_added, not_counted, team_called, teams_named
from tally.ballots.team_column import TEAMS_IN_ALL
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.numerals import number_in_words
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.sheets.grid import Grid

_GOES_ON = regex(r"(?i)^(sheet|工作表)\d+$|续|页")
_OF_VOTES = regex("[票○√圈正]|赞成|同意")
_SEVERAL = regex("[、和至~～—-]")
_NAMED = 5  # teams
_PAGE, _PAGES = regex(r"第\s*(\d{1,3})\s*页"), regex(r"共\s*(\d{1,3})\s*页")


def more_elsewhere(
    read: Sequence[Grid], aside: Sequence[Grid], piles: Sequence[AnyPile], election: Election
) -> Iterator[Problem]:
    """Warn of pages and teams that the sheets `read` lack (T878); among those `aside`, of a team's empty sheet (T872),
    of the sheet of a team that is not counted and of a box's votes (T879)."""
    if not piles:
        return
    present = election.attendance.present if election.method.majority_base == "present" else None
    if all(contest.collected == present for contest in election.contests):
        return
    if election.numbering == "unique":  # of several files each may be a page
        yield from _other_pages(read)
        yield from [*_other_teams(read, piles)] or _gap_in_titles(read, piles, election)
    else:
        yield from _too_few_for_the_teams(read, piles[0], election)
    for grid in (grid for grid in aside if not grid.rows and teams_named(grid.sheet)):
        found = say("这份录入表里一张票也没有")
        yield warning("T872", grid.place(), found, say("还有选票没有录入的，录完再计；是多余的空表，移走它"))
    typed = {team for pile in piles for team in teams_named(pile.name)}.union(teams_among(piles))
    for grid in (grid for grid in aside if grid.rows and typed and not ANOTHER_BOX.search(grid.sheet)):
        if len(named := teams_named(grid.sheet) or teams_named(grid.text(0, 0))) == 1 and named.isdisjoint(typed):
            yield not_counted(grid, named.pop())
    boxes = [grid for grid in aside if ANOTHER_BOX.search(grid.sheet) or _goes_on(grid)]
    said = [*_other_boxes(boxes, piles, election)]
    yield from said or called_like_the_piles(aside, piles)
    yield from islice(_sums_of_more([grid for grid in aside if is_sum(grid.sheet)], election), 1)


def _sums_of_more(grids: Sequence[Grid], election: Election) -> Iterator[Problem]:
    """Warn of a sum in which somebody has more votes than there are ballots: a team is lacking (T872)."""
    for grid, contest in product(grids, election.contests):
        for one in noted_for_each(grid, contest):
            votes, ballots = max(one.figures, default=0), contest.collected or 0
            if votes > ballots and (one.kind == "approve" or one.heading in VOTES) and not one.is_a_share:
                found = say("这里有人得{votes}票，计入的却只有{count}张选票", votes=votes, count=ballots)
                yield warning("T872", one.place, found, LOOK_FOR_THE_MISSING)


def _goes_on(grid: Grid) -> bool:
    """Whether a sheet without a name of its own has a heading of votes."""
    return (
        bool(_GOES_ON.search(grid.sheet))
        and not is_other_list(grid)
        and any(map(_OF_VOTES.search, grid.words_within(4)))
    )


def _other_pages(grids: Sequence[Grid]) -> Iterator[Problem]:
    notes = [(grid, grid.texts[code]) for grid in grids for code in grid.texts.words if "页" in grid.texts[code]]
    there = {int(page) for _, text in notes for page in _PAGE.findall(text)}
    for grid, text in notes:
        if (pages := _PAGES.search(text)) and 0 < len(there) < int(pages[1]):
            found = say("表里写着“{text}”，文件里却只见到{count}页", text=text.strip()[:30], count=len(there))
            yield warning("T878", grid.place(), found, say("别的页还没有录入的，补录；已经都在这里的，不用改"))
            return


def _other_teams(grids: Sequence[Grid], piles: Sequence[AnyPile]) -> Iterator[Problem]:
    named = {team for pile in piles if isinstance(pile, Batch) for team in pile.teams}
    there = (
        len(named)
        or len(_tallied_teams(grids, piles))
        or len({team for grid in grids for team in teams_named(grid.sheet)})
    )
    notes = ((grid, grid.texts[code]) for grid in grids for code in grid.texts.words)
    for grid, text in notes if there else ():
        said = TEAMS_IN_ALL.search(text)
        if said and there < (int(said[1]) if said[1].isdecimal() else number_in_words(said[1])):
            found = say("表里写着“{text}”，文件里却只见到{count}组", text=said[0], count=there)
            yield warning("T878", grid.place(), found, LOOK_FOR_THE_MISSING)
            return


def _tallied_teams(grids: Sequence[Grid], piles: Sequence[AnyPile]) -> set[tuple[int, str]]:
    """Return the teams that the titles of tally sheets name, where every pile is one team's."""
    if not all(isinstance(pile, Tallied) for pile in piles):
        return set()
    titles = {team_in_title(grid.texts[code]) for grid in grids for code in grid.texts.words} - {""}
    teams = {team for title in titles if not _SEVERAL.search(title) for team in teams_named(title)}
    return teams if len(teams) == max(Counter(pile.contest for pile in piles).values()) else set()


def _gap_in_titles(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn where one sheet's titles skip a team, and its figures pass for all ballots (T872)."""
    own = [pile for pile in piles if pile.contest == piles[0].contest]
    expected = election.contest(own[0].contest).collected or election.attendance.present or 0
    numbered = own[1:] and all(isinstance(pile, Tallied) and pile.team.isdecimal() for pile in own)
    if numbered and sum(pile.ballots for pile in own) >= expected:
        held = {number for number, _ in _tallied_teams(grids, piles)}
        if lacking := tuple(team_called(at, "组") for at in range(1, max(held, default=0)) if at not in held):
            found = say("{clue}选票可能不全", clue=say("找不到“{names}”；", names=lacking[:_NAMED]))
            yield warning("T872", grids[0].place(), found, LOOK_FOR_THE_MISSING)


def _too_few_for_the_teams(grids: Sequence[Grid], pile: AnyPile, election: Election) -> Iterator[Problem]:
    """Warn where all files together have half a pile less than so many teams, or pages, like this one would."""
    total = election.contest(pile.contest).collected or 0
    words = [(grid, grid.texts[code]) for grid in grids for code in grid.texts.words]
    one_page = len({page for _, text in words for page in _PAGE.findall(text)}) == 1
    notes = ((grid, TEAMS_IN_ALL.search(text) or (_PAGES.search(text) if one_page else None)) for grid, text in words)
    for grid, said in [(grid, said) for grid, said in notes if said][:1]:
        teams = int(said[1]) if said[1].isdecimal() else number_in_words(said[1])
        if pile.ballots < total and 2 * total <= (2 * teams - 1) * pile.ballots:
            found = say("表里写着“{text}”，这一份{own}张，全部却只有{all}张", text=said[0], own=pile.ballots, all=total)
            yield warning("T878", grid.place(), found, LOOK_FOR_THE_MISSING)


def _other_boxes(grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn of boxes whose votes together are far fewer than those typed: else they are a hand count of these."""
    for contest in election.contests:
        noted = [one for grid in grids for one in noted_for_each(grid, contest) if one.figures]
        noted = [one for one in noted if one.kind not in WITHHELD]
        votes = sum(sum(one.figures) for one in noted)
        if votes and 4 * votes < 3 * sum(
            sum(approvals(pile, contest)[0]) for pile in piles if pile.contest == contest.id
        ):
            yield not_added(noted[0].place)
