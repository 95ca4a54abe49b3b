"""What people have counted by hand and noted in a ballot file (手工数的结果), where its ballots give something else.

Such figures may be of all teams together, so they are compared only with a pile that is the whole count.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import permutations
from operator import eq

import numpy as np

from tally.ballots.headings import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.own_words import most_ballots, on_cover
from tally.ballots.remarks import Cell, Flags, Pile
from tally.domain.count import AnyPile, Tallied, ahead
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

Bounds = tuple[list[int], list[int]]
_VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
_FIGURE = regex(r"\d{1,9}票?")
_ROWS = 100
_NAME = 20  # characters
_REMEDY = say("对照选票，看是手工数错了，还是录错了；已经裁定的，不用改")


def more_void(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a sheet speaks of more void ballots than can be among its own (T857)."""
    notes = (grid.texts[code] for code in grid.texts.words if "张" in grid.texts[code])
    for note in notes if piles and all(_is_whole(pile, election) for pile in piles) else ():
        text, void = _void_noted(note, piles)
        if text:
            if void > (most := sum(map(_perhaps_void, piles))):
                found = say("表里写着“{text}”，录入的票里至多{count}张无效", text=text, count=most)
                yield warning("T857", grid.place(), found, _REMEDY)
            return


def _void_noted(note: str, piles: Sequence[Pile]) -> tuple[str, int]:
    """Return the words of a note that tell how many ballots are void, and how many. Far fewer valid ones than there
    are ballots are those of a page or of a team."""
    if void := re.search(r"(?<!部分)(?:无效票?|废票)[:：\s]*(\d{1,4})张", note):
        return void[0], int(void[1])
    valid, ballots = re.search(r"有效票?[:：\s]*(\d{1,4})张", note), sum(pile.batch.ballots for pile in piles)
    return (valid[0], ballots - int(valid[1])) if valid and 4 * int(valid[1]) > 3 * ballots else ("", 0)


def against_cover(cover: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where the cover has a number of void ballots that cannot be, or of people with which others pass (T857).

    Entry workbooks are made before people come: that another number came is nothing in itself.
    """
    for pile in (pile for pile in piles if _is_whole(pile, election)):
        for label, number, where in on_cover(cover, pile.contest, election, ("实到", "有效", "无效")):
            text, present = f"{label}{number}", election.attendance.present
            void = number if label == "无效" else pile.batch.ballots - number
            if label != "实到":
                if not (least := int(_surely_void(pile).sum())) <= void <= _perhaps_void(pile):
                    found = say("表里写着“{text}”，录入的票里有{count}张无效", text=text, count=least)
                    yield warning("T857", where, found, _REMEDY)
                    break
            elif present and number != present and election.title:
                votes = _approvals(pile.batch, pile.contest)[0]
                if _ahead(votes, pile.contest, number) != _ahead(votes, pile.contest, present):
                    found = say("这里写实到{noted}名，计票按{present}名，过半数的人不同", noted=number, present=present)
                    yield warning("T857", where, found, say("对照签了字的清点人数报告单，核对 present"))


def other_result(grid: Grid, piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn where a column beside the candidates' names has them in another order, or elects others (T857)."""
    keys = {name_key(text) for text in grid.words_within(_ROWS) if len(text) <= _NAME}
    for pile in piles if "预选" not in grid.sheet else ():
        contest = election.contest(pile.contest)
        if all(who.key in keys for who in contest.candidates) and pile.ballots >= most_ballots(contest, election):
            bounds = _approvals(pile, contest)
            for cell, texts in (*_beside_names(grid, contest), *_under_names(grid, contest)):
                if found := _against(folded(grid.text(*cell)), texts, bounds, contest, election):
                    yield warning("T857", grid.place(*cell), found, _REMEDY)
                    break


def _beside_names(grid: Grid, contest: Contest) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the columns to the right of a list of all candidates: where the heading is, and what each has there."""
    rows, lines = _at_the_ends(grid.rows), list[int]()
    for column in _at_the_ends(grid.columns):
        texts = [grid.text(row, column) for row in rows]
        keys = [name_key(text[:_NAME]) for text in texts]
        if all(keys.count(who.key) == 1 for who in contest.candidates):
            lines = [keys.index(who.key) for who in contest.candidates]
        elif any(kind_of(text) == "person" for text in texts):  # another list begins
            lines = []
        elif lines:
            above = (row for row in range(min(lines)) if texts[row].strip() and not texts[row].isdecimal())
            yield (rows[max(above, default=0)], column), [texts[line].strip() for line in lines]


def _under_names(grid: Grid, contest: Contest) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the rows of figures that stand in the candidates' columns, an empty row apart from the ballots: where
    their label is, and what each has there."""
    columns: list[int] = []
    apart = False
    for row in _at_the_ends(grid.rows):
        texts = [text.strip() for text in grid.row_texts(row)[:_ROWS]]
        keys = [name_key(text[:_NAME]) for text in texts]
        if all(keys.count(who.key) == 1 for who in contest.candidates):
            columns = [keys.index(who.key) for who in contest.candidates]
        elif apart and columns and all(_FIGURE.fullmatch(texts[column]) for column in columns):
            yield (row, 0), [texts[column] for column in columns]
        apart = apart or (bool(columns) and not any(texts))


def _at_the_ends(lines: int) -> list[int]:
    """Return the first and the last of a sheet's rows or columns: people sum up before the ballots, or behind them."""
    return sorted({*range(min(lines, _ROWS)), *range(max(0, lines - _ROWS // 2), lines)})


def _against(
    heading: str, texts: Sequence[str], bounds: Bounds, contest: Contest, election: Election
) -> Message | None:
    """Say what a column has against the ballots. Votes are known by their heading, or because most of them agree."""
    names, (least, most) = [who.name for who in contest.candidates], bounds
    noted = [int(text.removesuffix("票")) for text in texts if _FIGURE.fullmatch(text)]
    if len(noted) < len(texts):
        elected = ("当选", "是", "√") if "当选" in heading and "候选" not in heading else ("当选",)
        return _other_elected([text in elected for text in texts], texts, bounds, names)
    if heading in ("名次", "排名"):
        noted = [-rank for rank in noted]
    else:
        typed = [min(max(got, low), high) for got, low, high in zip(noted, least, most, strict=True)]
        adds_up = is_total(heading) and 10 * abs(sum(noted) - sum(typed)) <= sum(typed)
        headed = heading in _VOTES or kind_of(heading) == "approve" or adds_up
        of_all = 4 * sum(noted) > 3 * sum(typed)  # and not of one team
        if not (headed and of_all) and 2 * sum(map(eq, noted, typed)) <= len(names):
            return None
        present = election.attendance.present or 0
        for at in sorted(_ahead(noted, contest, present) ^ _ahead(typed, contest, present)):
            if noted[at] != typed[at]:
                return say("这里{name}是{noted}票，录入的是{typed}票", name=names[at], noted=noted[at], typed=least[at])
    for one, other in permutations(range(len(names)), 2):
        if noted[one] > noted[other] and most[one] < least[other]:
            return say("这里{one}的票比{other}多，录入的选票正相反", one=names[one], other=names[other])
    return None


def _other_elected(
    elected: Sequence[bool], texts: Sequence[str], bounds: Bounds, names: Sequence[str]
) -> Message | None:
    """Say who is called elected with fewer votes than somebody who is not; first of those of whom that is written."""
    least, most = bounds
    for one, other in sorted(permutations(range(len(names)), 2), key=lambda pair: (not texts[pair[1]], least[pair[1]])):
        if elected[one] > elected[other] and most[one] < least[other]:
            return say("这里写{one}当选，录入的选票是{other}的票更多", one=names[one], other=names[other])
    return None


def _ahead(votes: Sequence[int], contest: Contest, present: int) -> set[int]:
    return ahead(dict(enumerate(votes)), contest.seats, present // 2 + 1)


def _approvals(pile: AnyPile, contest: Contest) -> Bounds:
    """Return each candidate's approvals, without and with those that are in doubt."""
    if isinstance(pile, Tallied):
        votes = [figures.approve for figures in pile.count.candidates]
        return votes, votes
    ballots, approved = Pile(contest, pile), pile.marks == Mark.APPROVE
    perhaps = (approved | (pile.marks >= Mark.ILLEGIBLE))[:, ~_surely_void(ballots)]
    return approved[:, ~ballots.void].sum(axis=1).tolist(), perhaps.sum(axis=1).tolist()


def _is_whole(pile: Pile, election: Election) -> bool:
    return pile.batch.ballots >= most_ballots(pile.contest, election)


def _surely_void(pile: Pile) -> Flags:
    return np.asarray((pile.batch.void != 0) | ((pile.batch.marks == Mark.APPROVE).sum(axis=0) > pile.contest.seats))


def _perhaps_void(pile: Pile) -> int:
    marks = pile.batch.marks
    return int(
        np.count_nonzero(pile.void | (marks >= Mark.ILLEGIBLE).any(axis=0) | (marks != Mark.APPROVE).all(axis=0))
    )
