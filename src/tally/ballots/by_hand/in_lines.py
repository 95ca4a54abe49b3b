"""A hand count in lines (成行成列的得票): a column beside a list of all the candidates, or a row under their names."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.by_hand.labels import (
    ABOVE,
    LINES,
    LONGEST_NAME,
    RANKS,
    SUMS_UP,
    WHOLE,
    WITHHELD,
    Found,
    are_votes,
    called_sums,
    follows,
)
from tally.ballots.hand_spellings import (
    UNSAID,
    bare_key,
    in_figures,
)
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.layouts.layout import kind_of, stands
from tally.domain.election import Contest
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_a_name, is_likely_name
from tally.sheets.grid import Grid

_A_NUMBER = regex(r"(第|[A-Za-z]{1,2}-?|\w{1,3}-)?\d+号?")  # of a ballot
_HEADING = 60  # characters
_FIGURE = regex(r"\d{1,9}(\.\d+)?[票%]?")


def beside_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the columns beside a list of the candidates; where it stands once for each team, those of every list."""
    rows, lists = _at_the_ends(grid.rows), list[tuple[int, ...]]()
    first = {who.key for who in contest.candidates[:1]}
    for column in _at_the_ends(grid.columns):
        held = (bare_key(grid.texts[code][:LONGEST_NAME]) for code in {*grid.codes[column, rows].tolist()})
        if not lists and first.isdisjoint(held):  # so are all columns of marks
            continue
        texts = [grid.text(row, column) for row in rows]
        keys = [bare_key(text[:LONGEST_NAME]) for text in texts]
        if listed := _lists_among(keys, contest):
            lists = listed
            before = [*map(folded, grid.row_texts(head := max(rows[min(lists[0])] - 1, 0))[:column])] or [""]
            # Ranks stand before the names; votes too, unless they are those of a list further left.
            bare = column == 1 and min(lists[0]) == 0 and before[-1].isdecimal() and int(before[-1][:9]) > len(keys)
            if bare or before[-1] in RANKS or (are_votes(before[-1]) and "person" not in map(kind_of, before)):
                yield (head, column - 1), [grid.text(rows[line], column - 1).strip() for line in lists[0]]
        elif any(kind_of(text) == "person" for text in texts) or (
            lists and not grid.codes[column - 1].any() and all(is_likely_name(keys[at]) for at in sorted(lists[0])[:3])
        ):  # another list begins
            lists = []
        else:
            for lines in lists:
                above = (row for row in range(min(lines)) if texts[row].strip() and not texts[row].isdecimal())
                head, noted = max(above, default=0), [in_figures(texts[line].strip()) for line in lines]
                apart = head < min(lines) - 1 and texts[head] in ("○", "×", "√")  # the last ballot above them
                head = min(lines) - 1 if apart else head
                yield (rows[head], column), (are_votes(texts[head]) and _of_some(noted)) or noted


def _lists_among(keys: Sequence[str], contest: Contest) -> list[tuple[int, ...]]:
    """Return the lines of the candidates for each time that a column lists them all. Where some stand there more often,
    among the elected or for another office too, a list is only what has nobody between them."""
    places = [[at for at, key in enumerate(keys) if key == who.key] for who in contest.candidates]
    if not all(places) or len({*map(len, places)}) == 1:
        return [*zip(*places, strict=False)]
    wanted, found, start = [who.key for who in contest.candidates], list[tuple[int, ...]](), 0
    while start <= len(keys) - len(wanted):
        whole = {*(stretch := keys[start : start + len(wanted)])} == {*wanted}
        found += [tuple(start + stretch.index(key) for key in wanted)] if whole else []
        start += len(wanted) if whole else 1
    return found


def _of_some(texts: Sequence[str]) -> list[str]:
    """Return the votes where they are filled in for some people and left empty for the others, else nothing."""
    filled = [*filter(None, texts)]
    if not 0 < len(filled) < len(texts) or not all(map(WHOLE.fullmatch, filled)):
        return []
    return [f"{text.removesuffix('票')}票" if text else UNSAID for text in texts]


def under_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the rows of figures, called sums or apart from any ballots, in each one's first column."""
    columns: list[int] = []
    apart = numbered = False
    for row in _at_the_ends(grid.rows):
        texts = [text.strip() for text in grid.row_texts(row)[:LINES]]
        if (named := _first_naming(texts, contest)) is not None:
            yield from () if named == columns else _labelled_rows(grid, _rows_above(grid, row), named)
            columns, numbered = named, "number" in map(kind_of, texts)
            yield from _over_names(grid, row, columns) if row and not numbered else ()
        elif columns and _heads_ballots(texts, columns):
            columns = []  # the table of another contest begins
        elif columns and follows(texts[0]):
            yield from _labelled_rows(grid, [row], columns)
        elif columns and (noted := _figures_under(texts, columns)):
            labels = [*enumerate(texts[: min(columns)])]
            answers = (at for at, text in labels if kind_of(text) in WITHHELD)  # 不赞成 | 合计
            label = next(answers, next((at for at, text in labels if SUMS_UP.search(text) or called_sums(text)), None))
            if _is_a_size([text for text in texts[(label or 0) + 1 :] if text]):
                continue
            if apart or label is not None or grid.rows == 2 or (not numbered and max(map(len, noted)) > 1):
                yield (row, label or 0), noted
        apart = apart or (bool(columns) and not any(texts))


def _is_a_size(texts: Sequence[str]) -> bool:
    """Whether all that follows a label is a number of ballots, which has merely come to stand under somebody."""
    return len(texts) == 1 and texts[0].endswith(("张", "份"))


def _heads_ballots(texts: Sequence[str], columns: Sequence[int]) -> bool:
    """Whether a row has 票号, 序号 or 张数 before the candidates' columns, and names in them."""
    counts = (kind_of(text) in ("number", "times") or folded(text) in COUNTING for text in texts[: min(columns) or 1])
    return any(counts) and all(is_a_name(texts[at]) for at in sorted(columns)[:2])


def _rows_above(grid: Grid, head: int) -> range:
    """Return the rows over some headings, but for those that close the ballots of another table."""
    first = max(head - ABOVE, 0)
    gap = next((row for row in reversed(range(first, head)) if not grid.codes[:, row].any()), first)
    closes = any(_A_NUMBER.fullmatch(grid.text(row, 0)) for row in range(max(gap - 2 * ABOVE, 0), gap))
    return range(gap if closes else first, head)


def _over_names(grid: Grid, row: int, columns: Sequence[int]) -> Iterator[Found]:
    """Yield the figures right above a last row of names, where the ballot has its signs; they do not number them."""
    noted = _figures_under([text.strip() for text in grid.row_texts(row - 1)], columns)
    if noted and "1" not in noted and not any(grid.text(row + 1, column) for column in columns):
        yield (row - 1, 0), noted


def _labelled_rows(grid: Grid, rows: Iterable[int], columns: Sequence[int]) -> Iterator[Found]:
    """Yield the rows that are called votes, ranks, rates or results, with what they have for each candidate."""
    for row in rows if min(columns) else ():
        texts = [text.strip() for text in grid.row_texts(row)[:LINES]]
        if follows(texts[0]):
            yield (row, 0), [texts[column] for column in columns]
        elif called_sums(texts[0]) and (noted := _figures_under(texts, columns)):
            yield (row, 0), noted


def _figures_under(texts: Sequence[str], columns: Sequence[int]) -> list[str]:
    """Return a row's figures for everybody, or for some where it is called votes; nothing of any other row."""
    noted = [in_figures(text) if len(text := texts[column]) > 2 else text for column in columns]  # no sign is so long
    if all(map(_FIGURE.fullmatch, noted)):
        return noted
    some = _of_some(noted)
    return (
        some
        if some
        and any(are_votes(text) or called_sums(text) or kind_of(text) in WITHHELD for text in texts[: min(columns)])
        else []
    )


def _first_naming(texts: Sequence[str], contest: Contest) -> list[int] | None:
    """Return the first heading that names each candidate, if each has one of their own."""
    bare = [
        name_key(text[:LONGEST_NAME]) + "".join(text.split()) if 0 < len(text) <= _HEADING else "" for text in texts
    ]
    found = [next((at for at, text in enumerate(bare) if who.key in text), -1) for who in contest.candidates]
    if len({*found} - {-1}) < len(found):
        return None
    # Who stands in two contests has a column among the people of each.
    middle = sorted(found)[len(found) // 2] if found else 0
    others = [at for at, text in enumerate(texts) if _is_anothers(text, contest) or kind_of(text) == "number"]
    for who, at in enumerate(found):
        if any(at < other < middle for other in others) or _is_anothers(texts[at], contest):
            again = (later for later in range(at + 1, len(bare)) if contest.candidates[who].key in bare[later])
            found[who] = next((later for later in again if not _is_anothers(texts[later], contest)), at)
    return found


def _is_anothers(heading: str, contest: Contest) -> bool:
    """Whether a heading begins with the other committee, or names somebody who does not stand in this contest."""
    office = re.match(r"[\d\W]*([党纪])工?委", heading)
    return office[1] not in contest.office if office else is_a_name(heading) and not stands(heading, [contest])


def _at_the_ends(lines: int) -> list[int]:
    """Return the first and the last of a sheet's rows or columns: people sum up before the ballots, or behind them."""
    return sorted({*range(min(lines, LINES)), *range(max(0, lines - LINES // 2), lines)})
