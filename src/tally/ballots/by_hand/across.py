"""A hand count with the names across (横排的唱票表): headed like ballots, but with numbers of votes below the names."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.by_hand.labels import WITHHELD
from tally.ballots.by_hand.results import all_approvals
from tally.ballots.layouts.layout import WITHIN, keys_of, kind_of
from tally.ballots.layouts.tallies.number_labels import is_label
from tally.domain.count import AnyPile
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.names.normalise import find_person
from tally.sheets.annotations import is_remark, is_result, is_total
from tally.sheets.grid import Grid

_CODES = 3  # typists write marks as numbers up to this


def votes_across(grid: Grid, contest: Contest) -> dict[int, list[int]]:
    """Return the approvals in each row below the names; none unless the sheet is short, has no 票号, and holds
    nothing but such numbers there."""
    keys, columns, votes = keys_of(contest), list[int](), dict[int, list[int]]()
    answers = False
    for row in range(grid.rows) if grid.rows <= WITHIN else ():
        texts = [text.strip() for text in grid.row_texts(row)]
        kinds, cells = {*map(kind_of, texts)}, [texts[column] for column in columns]
        if not columns or all(find_person(cell, keys) is not None for cell in cells):  # each team may have its own
            named = {find_person(text, keys): at for at, text in enumerate(texts)}
            people = range(len(contest.candidates))
            columns = [named[who] for who in people] if {*people} <= {*named} and "number" not in kinds else []
            if cells and not columns:
                return {}
        elif all(cell.isdecimal() and len(cell) < 10 for cell in cells):
            figures = [*map(int, cells)]
            of_all = any(map(is_total, texts)) and len({*figures}) == 1 and answers  # 赞成 + 不赞成 + 弃权
            answers |= not kinds.isdisjoint(WITHHELD)
            others = of_all or is_result(texts[0]) or not kinds.isdisjoint(WITHHELD)
            votes |= {} if others else {row: figures}
        elif is_result(texts[0]) or (not kinds.isdisjoint(WITHHELD) and any(map(str.isdecimal, cells))):
            continue  # who is elected; answers with a stroke or nothing for nought
        elif not (all(is_remark(cell) for cell in cells if cell) or any(map(is_label, texts))):
            return {}
    return votes if any(max(row) > _CODES for row in votes.values()) else {}


def as_a_tally_sheet(grid: Grid, contest: Contest) -> list[Problem]:
    """Refuse such a sheet where it is given for the ballots (T319): one cause, and not a sign in every cell."""
    if not any(2 * sum(got > _CODES for got in row) > len(row) for row in votes_across(grid, contest).values()):
        return []
    remedy = say(
        "改成一人一行的计票单（复制，选择性粘贴，转置）：表头写 候选人姓名、赞成、不赞成、弃权，"
        "再写明每组领回、有效、无效几张；或录入逐张选票"
    )
    return [error("T319", grid.place(), say("姓名下面是各人的票数，不是一张一张的选票"), remedy)]


def against_votes_across(
    grid: Grid, contest: Contest, piles: Sequence[AnyPile], election: Election
) -> Iterator[Problem]:
    """Warn unless the rows add up to the approvals of the file's ballots (T857): they may be a box that nobody typed.
    Beside the ballots of one team it is enough that one row is theirs."""
    own = [pile for pile in piles if pile.contest == contest.id]
    people = range(len(contest.candidates))
    least, most = all_approvals(own, contest)

    def apart(votes: Sequence[int]) -> list[int]:
        return [who for who in people if not least[who] <= votes[who] <= most[who]]

    numbers = [at + 1 for at in people]  # of the candidates
    rows = {row: votes for row, votes in votes_across(grid, contest).items() if sorted(votes) != numbers}
    if sum(pile.ballots for pile in own) < election.ballots_due(contest) and not all(map(apart, rows.values())):
        return
    totals = [rows[row] for row in rows if any(map(is_total, grid.row_texts(row)))]
    teams = [votes for votes in rows.values() if votes not in totals]
    if again := [votes for votes in teams if 10 * abs(sum(votes) - sum(least)) <= sum(least)]:
        so_far = any(grid.text(row, 0).startswith("前") for row in rows)
        if so_far or all(votes in again or not any(votes) for votes in teams):  # all ballots, counted once more
            totals, teams = [*totals, *(again[-1:] if so_far else again)], []
    for votes in (*totals, [*map(sum, zip(*teams, strict=True))]) if teams else totals:
        if others := apart(votes):
            who = max(others, key=lambda at: abs(votes[at] - least[at]))
            figures = {"name": contest.candidates[who].name, "noted": votes[who], "typed": least[who]}
            remedy = say("是手工数的，对照选票看哪边错了；是另外的票，要逐张录入，或做成计票单")
            yield warning("T857", grid.place(), say("这里{name}是{noted}票，录入的是{typed}票", **figures), remedy)
            return
