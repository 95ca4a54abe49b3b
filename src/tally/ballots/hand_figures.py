"""Where a sheet has something for each candidate that people worked out by hand (手工数的得票).

It stands beside the names, under them, behind each in a text, or is a list of the elected.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.ballots.headings import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

Found = tuple[Cell, list[str]]
STROKES = {"正": 5, "止": 4, "下": 3, "丅": 2, "丁": 2, "T": 2, "一": 1}  # 画正字
WITHHELD = ("oppose", "abstain", "unclear")
ELECTED, UNSAID = "当选", "?"
VOTES = frozenset({"得票", "得票数", "票数", "总票数"})
_LINES = 100
_MOST_WORDS = 5_000  # distinct texts of a sheet that people look through themselves
_NAME, _HEADING, _SENTENCE = 20, 60, 400  # characters
_FIGURE = regex(r"\d{1,9}(\.\d+)?[票%]?")
_WHOLE = regex(r"\d{1,9}票?")
_APPROVING = "(?:赞成|同意|得)票?数?"
_IN_WORDS = regex(
    rf"共?{_APPROVING}[:：\s]*(\d{{1,9}})[票张]?(?:[\s,，、;；/]*(?:反对|不赞成|不同意|弃权).*)?|(\d{{1,9}})票{_APPROVING}"
)
_TEAM = regex(
    r"(?!.*[合总小共]计).{1,8}(组|箱|团|点|支部|村|社区)(得票数?|赞成票?)?|(第|组|票?箱)?[\d一二三四五六七八九十]{1,2}[号摞]?"
)
_OFFICE = regex("党委委员|纪委|副?书记")
_SUMS_UP = regex(r"[合总小共]计|得票|票数|率|\d票|当选")


def may_sum_up(grid: Grid) -> bool:
    """Whether a sheet of ballots has any of the words with which people sum it up."""
    words = grid.texts.words
    return len(words) <= _MOST_WORDS and _SUMS_UP.search(" ".join(grid.texts[code] for code in words)) is not None


@frozen
class Noted:
    """What stands for each candidate, in the ballot's order, under the heading in a cell."""

    grid: Grid
    cell: Cell
    texts: Sequence[str]

    @property
    def heading(self) -> str:
        """The heading as it is compared."""
        return folded(self.grid.text(*self.cell))

    @property
    def kind(self) -> str:
        """The answer that the heading names, if any."""
        return kind_of(self.heading)

    @property
    def place(self) -> str:
        """Where the heading stands."""
        return self.grid.place(*self.cell)

    @property
    def figures(self) -> list[int]:
        """The whole numbers, none unless all are such."""
        return [int(text.removesuffix("票")) for text in self.texts] if all(map(_WHOLE.fullmatch, self.texts)) else []


def noted_for_each(grid: Grid, contest: Contest) -> Iterator[Noted]:
    """Yield each heading under which a sheet has something for every candidate."""
    return (Noted(grid, *found) for found in _found(grid, contest))


def teams_together(noted: Sequence[Noted]) -> Iterator[Noted]:
    """Yield the sums of what seem to be teams' figures: columns headed by a team each, or lists under one heading,
    be it in several sheets. The greatest of these may be their sum already."""
    alike: dict[str, list[Noted]] = defaultdict(list)
    for one in (one for one in noted if one.figures):
        alike["" if _TEAM.fullmatch(one.heading) else f" {one.heading}"].append(one)
    for teams in alike.values():
        for some in (teams, sorted(teams, key=lambda one: sum(one.figures))[:-1]):
            if len(some) > 1:
                sums = map(sum, zip(*(one.figures for one in some), strict=True))
                yield replace(some[0], texts=[f"{votes}票" for votes in sums])


def _found(grid: Grid, contest: Contest) -> Iterator[Found]:
    if len(grid.texts.words) <= _MOST_WORDS:
        words = [grid.texts[code][:_SENTENCE] for code in grid.texts.words]
        together = "|".join("".join(text.split()) for text in words)
        yield from _listed_as_elected(grid, contest, words)
        yield from _behind_names(contest, together)
        if all(who.key in together or who.key in map(name_key, words) for who in contest.candidates):
            yield from _beside_names(grid, contest)
            yield from _under_names(grid, contest)
        elif not _of_another_contest([grid.sheet, *words], contest):
            yield from _beside_some(grid, contest)


def _of_another_contest(words: Sequence[str], contest: Contest) -> bool:
    """Whether a sheet names another office: whoever stands for both has other votes there."""
    offices = {office for text in words for office in _OFFICE.findall(text)}
    return any(office not in contest.office for office in offices)


def _beside_some(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the votes of a few candidates, who were counted again because it is close between them."""
    for head in grid.rows_with(lambda text: text in VOTES or kind_of(text) == "approve", _LINES, digits=False):
        headings = [*map(folded, grid.row_texts(head)[:_LINES])]
        for column in (at for at, text in enumerate(headings) if text in VOTES or kind_of(text) == "approve"):
            votes: dict[str, str] = {}
            for row in range(head + 1, min(head + _LINES, grid.rows)):
                if not _WHOLE.fullmatch(figure := grid.text(row, column).strip()):
                    break
                votes |= {name_key(text[:_NAME]): f"{figure.rstrip('票')}票" for text in grid.row_texts(row)[:column]}
            texts = [votes.get(who.key, UNSAID) for who in contest.candidates]
            if 0 < texts.count(UNSAID) < len(texts):
                yield (head, column), texts


def _beside_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the columns beside a list of the candidates; where it stands once for each team, those of every list."""
    rows, lists = _at_the_ends(grid.rows), list[tuple[int, ...]]()
    for column in _at_the_ends(grid.columns):
        texts = [grid.text(row, column) for row in rows]
        keys = [name_key(text[:_NAME]) for text in texts]
        if len(times := {keys.count(who.key) for who in contest.candidates}) == 1 and times != {0}:
            places = ([at for at, key in enumerate(keys) if key == who.key] for who in contest.candidates)
            lists = [*zip(*places, strict=True)]
        elif any(kind_of(text) == "person" for text in texts):  # another list begins
            lists = []
        else:
            for lines in lists:
                above = (row for row in range(min(lines)) if texts[row].strip() and not texts[row].isdecimal())
                head, noted = max(above, default=0), [_in_figures(texts[line].strip()) for line in lines]
                yield (rows[head], column), (_are_votes(texts[head]) and _of_some(noted)) or noted


def _are_votes(heading: str) -> bool:
    return folded(heading) in VOTES or kind_of(heading) == "approve" or is_total(heading)


def _of_some(texts: Sequence[str]) -> list[str]:
    """Return the votes where they are filled in for some people and left empty for the others, else nothing."""
    filled = [*filter(None, texts)]
    if not 0 < len(filled) < len(texts) or not all(map(_WHOLE.fullmatch, filled)):
        return []
    return [f"{text.removesuffix('票')}票" if text else UNSAID for text in texts]


def _in_figures(text: str) -> str:
    """Return strokes, and approvals in words, as the number that they come to; any other text as it is.

    >>> _in_figures("正正 下"), _in_figures("赞成70票"), _in_figures("不赞成7票"), _in_figures("正常")
    ('13票', '70票', '不赞成7票', '正常')
    """
    if said := _IN_WORDS.fullmatch(text):
        return f"{said[1] or said[2]}票"
    return f"{sum(STROKES.get(sign, 0) for sign in text)}票" if text and {*text} <= {*STROKES, " "} else text


def _under_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the rows of figures, called sums or an empty row apart from the ballots, in each one's first column."""
    columns: list[int] = []
    apart = False
    for row in _at_the_ends(grid.rows):
        texts = [text.strip() for text in grid.row_texts(row)[:_LINES]]
        if (named := _first_naming(texts, contest)) is not None:
            columns = named
        elif columns and (noted := _figures_under(texts, columns)):
            labels = [*enumerate(texts[: min(columns)])]
            answers = (at for at, text in labels if kind_of(text) in WITHHELD)  # 不赞成 | 合计
            label = next(answers, next((at for at, text in labels if _SUMS_UP.search(text)), None))
            if apart or label is not None:
                yield (row, label or 0), noted
        apart = apart or (bool(columns) and not any(texts))


def _figures_under(texts: Sequence[str], columns: Sequence[int]) -> list[str]:
    """Return a row's figures for everybody, or for some where it is called votes; nothing of any other row."""
    noted = [_in_figures(text) if len(text := texts[column]) > 2 else text for column in columns]  # no sign is so long
    if all(map(_FIGURE.fullmatch, noted)):
        return noted
    some = _of_some(noted)
    return some if some and any(map(_are_votes, texts[: min(columns)])) else []


def _first_naming(texts: Sequence[str], contest: Contest) -> list[int] | None:
    """Return the first heading that names each candidate, if each has one of their own."""
    bare = [name_key(text[:_NAME]) + "".join(text.split()) if 0 < len(text) <= _HEADING else "" for text in texts]
    found = [next((at for at, text in enumerate(bare) if who.key in text), -1) for who in contest.candidates]
    return found if len({*found} - {-1}) == len(found) else None


def _behind_names(contest: Contest, together: str) -> Iterator[Found]:
    """Yield the figures that follow the names within texts: 何秋分88、陈大雪（86票）; of some people alone, where
    each is called 票."""
    found = [{*re.findall(rf"{re.escape(who.key)}[(（:：得]?(\d{{1,9}})", together)} for who in contest.candidates]
    if all(len(figures) == 1 for figures in found):
        yield (0, 0), [f"{figures.pop()}票" for figures in found]
    elif sum(map(bool, found)) > 1:
        votes = (re.findall(rf"{re.escape(who.key)}[(（:：得]?(\d{{1,9}}票)", together) for who in contest.candidates)
        yield (0, 0), [figures[0] if len({*figures}) == 1 else UNSAID for figures in votes]


def _listed_as_elected(grid: Grid, contest: Contest, words: Sequence[str]) -> Iterator[Found]:
    title = f"{grid.sheet} {grid.text(0, 0)}"
    if ELECTED in title and not re.search("候选|[未不]当选|上[届次]", title):
        keys = {name_key(name[:_NAME]) for text in words for name in re.split("[、，,:：]", text)}
        listed = [ELECTED if who.key in keys else "" for who in contest.candidates]
        if listed.count(ELECTED) == contest.seats:
            yield (0, 0), listed


def _at_the_ends(lines: int) -> list[int]:
    """Return the first and the last of a sheet's rows or columns: people sum up before the ballots, or behind them."""
    return sorted({*range(min(lines, _LINES)), *range(max(0, lines - _LINES // 2), lines)})
