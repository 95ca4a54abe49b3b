"""Where a sheet has something for each candidate that people worked out by hand (手工数的得票).

It stands beside the names, under them, behind each in a text, or is a list of the elected.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tally.ballots.layouts.layout import kind_of
from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

Noted = tuple[Cell, list[str]]
STROKES = {"正": 5, "止": 4, "下": 3, "丅": 2, "丁": 2, "T": 2, "一": 1}  # 画正字
ELECTED, UNSAID = "当选", "?"
_LINES = 100
_MOST_WORDS = 5_000  # distinct texts of a sheet that people look through themselves
_NAME, _HEADING, _SENTENCE = 20, 60, 400  # characters
_FIGURE = regex(r"\d{1,9}(\.\d+)?[票%]?")
_TEAM = regex(
    r"(?!.*[合总小共]计).{1,8}(组|箱|团|点|支部|村|社区)(得票数?|赞成票?)?|(第|组|票?箱)?[\d一二三四五六七八九十]{1,2}[号摞]?"
)
_SUMS_UP = regex(r"[合总小共]计|得票|票数|率|\d票|当选")


def may_sum_up(grid: Grid) -> bool:
    """Whether a sheet of ballots has any of the words with which people sum it up."""
    words = grid.texts.words
    return len(words) <= _MOST_WORDS and _SUMS_UP.search(" ".join(grid.texts[code] for code in words)) is not None


def noted_for_each(grid: Grid, contest: Contest) -> Iterator[Noted]:
    """Yield each heading under which a sheet has something for every candidate, and what, in the ballot's order."""
    if len(grid.texts.words) <= _MOST_WORDS:
        words = [grid.texts[code][:_SENTENCE] for code in grid.texts.words]
        together = "|".join("".join(text.split()) for text in words)
        yield from _listed_as_elected(grid, contest, words)
        yield from _behind_names(contest, together)
        if all(who.key in together or who.key in map(name_key, words) for who in contest.candidates):
            beside = [*_beside_names(grid, contest)]
            yield from (*beside, *_teams_together(grid, beside))
            yield from _under_names(grid, contest)


def _beside_names(grid: Grid, contest: Contest) -> Iterator[Noted]:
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
            yield (rows[max(above, default=0)], column), [_in_figures(texts[line].strip()) for line in lines]


def _in_figures(text: str) -> str:
    """Return strokes as the number that they come to, any other text as it is.

    >>> _in_figures("正正 下"), _in_figures("正常")
    ('13票', '正常')
    """
    return f"{sum(STROKES.get(sign, 0) for sign in text)}票" if text and {*text} <= {*STROKES, " "} else text


def _teams_together(grid: Grid, columns: Sequence[Noted]) -> Iterator[Noted]:
    """Yield the sums of the columns that are headed by a team or a box each."""
    teams = [
        (cell, texts)
        for cell, texts in columns
        if _TEAM.fullmatch(grid.text(*cell).strip()) and all(_FIGURE.fullmatch(text or "0") for text in texts)
    ]
    if len(teams) > 1:
        votes = ([int(re.split(r"\D", text)[0] or 0) for text in texts] for _, texts in teams)
        yield teams[0][0], [f"{sum(each)}票" for each in zip(*votes, strict=True)]


def _under_names(grid: Grid, contest: Contest) -> Iterator[Noted]:
    """Yield the rows of figures, called sums or an empty row apart from the ballots, in each one's first column."""
    columns: list[int] = []
    apart = False
    for row in _at_the_ends(grid.rows):
        texts = [text.strip() for text in grid.row_texts(row)[:_LINES]]
        if (named := _first_naming(texts, contest)) is not None:
            columns = named
        elif columns and all(_FIGURE.fullmatch(texts[column]) for column in columns):
            label = next((at for at, text in enumerate(texts[: min(columns)]) if _SUMS_UP.search(text)), None)
            if apart or label is not None:
                yield (row, label or 0), [texts[column] for column in columns]
        apart = apart or (bool(columns) and not any(texts))


def _first_naming(texts: Sequence[str], contest: Contest) -> list[int] | None:
    """Return the first heading that names each candidate, if each has one of their own."""
    bare = [name_key(text[:_NAME]) + "".join(text.split()) if 0 < len(text) <= _HEADING else "" for text in texts]
    found = [next((at for at, text in enumerate(bare) if who.key in text), -1) for who in contest.candidates]
    return found if len({*found} - {-1}) == len(found) else None


def _behind_names(contest: Contest, together: str) -> Iterator[Noted]:
    """Yield the figures that follow the names within texts: 何秋分88、陈大雪（86票）; of some people alone, where
    each is called 票."""
    found = [{*re.findall(rf"{re.escape(who.key)}[(（:：得]?(\d{{1,9}})", together)} for who in contest.candidates]
    if all(len(figures) == 1 for figures in found):
        yield (0, 0), [f"{figures.pop()}票" for figures in found]
    elif sum(map(bool, found)) > 1:
        votes = (re.findall(rf"{re.escape(who.key)}[(（:：得]?(\d{{1,9}}票)", together) for who in contest.candidates)
        yield (0, 0), [figures[0] if len({*figures}) == 1 else UNSAID for figures in votes]


def _listed_as_elected(grid: Grid, contest: Contest, words: Sequence[str]) -> Iterator[Noted]:
    title = f"{grid.sheet} {grid.text(0, 0)}"
    if ELECTED in title and not re.search("候选|[未不]当选|上[届次]", title):
        keys = {name_key(name[:_NAME]) for text in words for name in re.split("[、，,:：]", text)}
        listed = [ELECTED if who.key in keys else "" for who in contest.candidates]
        if listed.count(ELECTED) == contest.seats:
            yield (0, 0), listed


def _at_the_ends(lines: int) -> list[int]:
    """Return the first and the last of a sheet's rows or columns: people sum up before the ballots, or behind them."""
    return sorted({*range(min(lines, _LINES)), *range(max(0, lines - _LINES // 2), lines)})
