"""Where the figures of a tally sheet (计票单) stand: one block for each team, below or beside each other."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import field, replace
from itertools import pairwise

import numpy as np

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tallies.gaps import only_a_gap
from tally.ballots.layouts.tallies.number_labels import NUMBERS, number_said
from tally.ballots.layouts.tallies.team_names import names_a_team, team_above, team_beside, teams_abreast
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid

FIGURES = ("approve", "oppose", "abstain", "unclear")
WRITE_INS = regex(r"(附:?|[二三23][、.]?)?另选(他人\d{0,2}|他?人员?(姓名|名单|(得票)?(情况|统计)?))[:：]?")
MOST_PILES = 500
MOST_ABREAST = 100  # piles side by side; each is looked at with the whole width of the sheet
BELOW = 4  # rows under the people in which a number of ballots is looked for
_OFFICE = regex(r"(([党纪]工?委|委员|书记|代表)(选票)?|计票[单表])\s*$")
_ONCE_MORE = regex("正字|[划画]记|大写")  # the same figure in strokes or in words is no second team
IN_STROKES, _VOTES = regex(r"[（(]正[)）]"), regex("得?票数")
_IN_ALL = regex("^(合计|总)|(合计|总计|总数)$")  # 赞成票合计 is 赞成, where no other column is
_DIGIT = regex(r"\d")


@frozen
class Block:
    """One team's figures: its heading row, where each figure stands, the rows of people, the first row after it.

    `team` is what it is called, if anything. Where teams stand side by side, `across` are the columns of this one,
    first and last; the numbers of ballots stand in them too. `lines` are the rows where each of those may stand.
    """

    row: int
    columns: Mapping[str, int]
    end: int
    top: int
    across: tuple[int, int] | None = None
    team: str = ""
    lines: Mapping[str, Sequence[int]] = field(default_factory=dict)
    whole: tuple[int, int] | None = None  # `across` with its own columns before the people
    room: tuple[int, int] | None = None  # up to the next team's table: a row of numbers may be wider than its table

    def in_strokes(self, grid: Grid) -> bool:
        """Tell whether the headings ask for strokes (画正字), as those of the form for counting by hand do."""
        return any(map(IN_STROKES.search, grid.row_texts(self.row)))

    def own(self, texts: Sequence[str]) -> Sequence[str]:
        """Return what of a row is this team's: all of it, unless it has its own column of people beside others."""
        first, last = self.across or (-1, -1)
        return texts[first : last + 1] if first == self.columns["person"] else texts

    def by_itself(self, grid: Grid) -> Grid | None:
        """Return the sheet without the teams beside this one; None where they share their column of people."""
        if self.across is None:
            return grid
        (first, last), rows = self.across, slice(self.row, self.end)
        if first != self.columns["person"]:
            return None
        codes = np.zeros(grid.codes.shape, dtype=grid.codes.dtype)
        if any(WRITE_INS.fullmatch(folded(grid.text(row, first - 1))) for row in range(self.row, self.end)):
            first -= figure_of(grid.text(self.row, first - 1)) not in FIGURES  # their table begins under 序号
        codes[first : last + 1, rows] = grid.codes[first : last + 1, rows]
        return replace(grid, codes=codes)


def figure_of(heading: str) -> str:
    """Return what a heading announces over figures, where it may speak of their number: 赞成票数, 得票数."""
    bare = heading.strip().removesuffix("数")
    return "approve" if bare == "得票" else kind_of(heading) or kind_of(bare)


def blocks_of(grid: Grid) -> list[Block]:
    """Return the blocks of figures: rows of people under a heading of 姓名, 赞成 and 不赞成.

    Raises `Problems` (T311) of more than `MOST_PILES`, or `MOST_ABREAST` in a row.
    """
    approving = grid.told(lambda text: figure_of(_IN_ALL.sub("", text)) == "approve")
    rows = np.flatnonzero(approving[grid.codes].any(axis=0)).tolist() if approving.any() else []
    heads = [(row, groups) for row in rows if (groups := _head(grid, row))]
    if sum(len(groups) for _, groups in heads) > MOST_PILES:
        raise Problems([too_many_piles(grid.place())])
    if any(len(groups) > MOST_ABREAST for _, groups in heads):
        raise Problems([too_many_abreast(grid.place())])
    ends = [max(_last(grid, row, group) for group in (groups[0], *groups[1:][-1:])) for row, groups in heads]
    ends = _before_the_next_numbers(grid, [row for row, _ in heads], ends)
    blocks: list[Block] = []
    for at, (row, groups) in enumerate(heads):
        top = ends[at - 1] if at else 0
        blocks += _named(grid, [Block(row, group, ends[at], top) for group in groups])
    return _with_lines(grid, blocks) if blocks else []


def _before_the_next_numbers(grid: Grid, heads: Sequence[int], ends: Sequence[int]) -> list[int]:
    """Return where blocks end if each has its numbers of ballots right above its headings, with no gap before them:
    they stand above the first, and the last has none."""
    above = heads[1:] and _has(grid, range(heads[0])[-BELOW:], "valid")
    if not above or _has(grid, range(heads[-1] + 1, grid.rows)[: ends[-1] - heads[-1] + BELOW], "valid"):
        return [*ends]
    found = []
    for head, end, following in zip(heads, ends, heads[1:], strict=False):
        while (
            end <= following
            and end - 1 > head
            and any(_has(grid, [end - 1], kind) for kind in NUMBERS)
            and not _has(grid, range(end, following), "valid")
        ):
            end -= 1
        found.append(end)
    return [*found, ends[-1]]


def _named(grid: Grid, blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks under one row of headings, each with its columns and the name of its team."""
    row, above = blocks[0].row, range(blocks[0].top, blocks[0].row)
    if len(blocks) == 1:
        teams = [team_above(grid, above)]
    else:
        spans = [_across(block.columns, [one.columns for one in blocks]) for block in blocks]
        begins = [_begin(grid, row, first, spans[0][0]) for first, _ in spans]
        teams = teams_abreast(grid, above, spans, begins)
        ends = [*begins[1:], min(2 * begins[-1] - begins[-2], grid.columns)]
        blocks = [
            replace(block, across=span, whole=(begin, span[1]), room=(begin, max(span[1], end - 1)))
            for block, span, begin, end in zip(blocks, spans, begins, ends, strict=True)
        ]
    for block, team in zip(blocks, teams, strict=True):
        people = [line for line in range(row + 1, block.end) if not team and grid.text(line, block.columns["oppose"])]
        yield replace(block, team=team or team_beside(grid, row, people, block.whole or (0, grid.columns - 1)))


def too_many_piles(where: str) -> Problem:
    """Refuse a file with more piles than any hall has (T311): each would be compared with every other."""
    found = say("一个文件里的计票单、录入表多于{most}份", most=MOST_PILES)
    return error("T311", where, found, say("核对是不是这次选举的文件；是的，分成几个文件"))


def too_many_abreast(where: str) -> Problem:
    """Refuse a sheet with more piles side by side than anybody scrolls through (T311)."""
    found = say("左右并排的计票单、录入表多于{most}份", most=MOST_ABREAST)
    return error("T311", where, found, say("核对是不是这次选举的文件；是的，分成几个文件"))


def _with_lines(grid: Grid, blocks: Sequence[Block]) -> list[Block]:
    """Tell for each block where its numbers of ballots stand: among its people, above them or below them.

    Between two teams one under another a number may be of either. Numbers above the first team and none below the last
    stand above, the other way round below; with both, and one place between the teams that has none, those before it
    stand above and those behind it below. Where that does not tell either, nothing between the teams is read.
    """
    tops = sorted({(block.row, block.top) for block in blocks})
    gaps = [range(top, row) for row, top in tops]
    last = max(block.end for block in blocks)
    gaps.append(range(last, min(last + BELOW, grid.rows)))
    bottom = tops[-1][0]
    at = {row: number for number, (row, _) in enumerate(tops)}
    insides = {block.row: range(block.row + 1, block.end) for block in blocks}
    lines: dict[int, dict[str, list[int]]] = {row: {} for row in at}
    for kind in NUMBERS:
        above, below = _has(grid, gaps[0], kind), _has(grid, range(bottom + 1, gaps[-1].stop), kind)
        after = [False, *(_has(grid, insides[row], kind) for row in at)]  # right below the people
        without = [number for number, gap in enumerate(gaps) if not (after[number] or _has(grid, gap, kind))]
        for row, number in at.items():
            inside = insides[row]
            sides = [*gaps[number]] if above and not below else []
            sides = [*gaps[number + 1]] if below and not above else sides
            if above and below and len(without) == 1:
                sides = [*gaps[number if number < without[0] else number + 1]]
            lines[row][kind] = [*gaps[0], *inside, *gaps[1]] if len(tops) == 1 else [*inside, *sides]
    return [replace(block, lines=lines[block.row]) for block in blocks]


def _has(grid: Grid, rows: Iterable[int], kind: str) -> bool:
    return any(number_said(text, kind) is not None for row in rows for text in grid.row_texts(row))


def _kinds(headings: Sequence[str]) -> list[str]:
    """Return what each heading announces. Where strokes are followed by 票数, the figure stands there.

    >>> _kinds(["候选人", "赞成（正）", "", "票数", "不赞成（正）"])
    ['person', '', '', 'approve', 'oppose']
    """
    kinds = ["" if _ONCE_MORE.search(text) else figure_of(text) for text in headings]
    sums = [figure_of(_IN_ALL.sub("", text)) if _IN_ALL.search(text) else "" for text in headings]
    kinds = [one if one in FIGURES and one not in kinds else kind for kind, one in zip(kinds, sums, strict=True)]
    for before, at in pairwise(at for at, text in enumerate(headings) if text.strip()):
        if IN_STROKES.search(headings[before]) and (
            _VOTES.fullmatch(headings[at].strip()) or kinds[at] == kinds[before]
        ):
            kinds[before], kinds[at] = "", kinds[before]
    votes = [at for at, text in enumerate(headings) if text.strip() in ("得票", "得票数") and kinds[at] == "approve"]
    if len(votes) == 1 == kinds.count("oppose") < kinds.count("approve"):  # 赞成 once more, which the margin is held to
        kinds[votes[0]] = ""
    return kinds


def votes_column(headings: Sequence[str]) -> int | None:
    """Return the column of votes under a row that heads a table of its own of those written in."""
    kinds = _kinds(headings)
    bare = (at for at, text in enumerate(headings) if _VOTES.fullmatch(text.strip()))
    return kinds.index("approve") if "approve" in kinds else next(bare, None)


def _head(grid: Grid, row: int) -> list[dict[str, int]]:
    """Return the columns of each team of a row that heads a block: its figures, and the nearest people before them."""
    kinds = _kinds(grid.row_texts(row))
    people = [at for at, kind in enumerate(kinds) if kind == "person"]
    if not people and row:  # teams stand side by side: 姓名 in the row of the teams, over an empty cell
        above = [kind_of(text) for text in grid.row_texts(row - 1)]
        people = [at for at, kind in enumerate(above) if kind == "person" and not grid.text(row, at).strip()]
    groups: list[dict[str, int]] = []
    for column, kind in enumerate(kinds if people else ()):
        if kind not in FIGURES:
            continue
        person = max((at for at in people if at < column), default=people[0])
        if not groups or kind in groups[-1] or groups[-1]["person"] != person:
            groups.append({"person": person})
        groups[-1][kind] = column
    if len(groups) > 1 and groups[-1].keys() == {"person", "approve"} and groups[-1]["person"] != groups[-2]["person"]:
        groups.pop()  # a small table beside the team, which is refused for what it is
    return groups if all({"approve", "oppose"} <= group.keys() for group in groups) else []


def _across(group: Mapping[str, int], groups: Sequence[Mapping[str, int]]) -> tuple[int, int]:
    """Return a team's first and last column; that of the people is among them where no other team has it."""
    alone = sum(other["person"] == group["person"] for other in groups) == 1
    own = [column for kind, column in group.items() if alone or kind != "person"]
    return min(own), max(own)


def _begin(grid: Grid, row: int, first: int, leftmost: int) -> int:
    """Return where a team's table, and so its title, begins: with such columns before the people (序号) as the
    `leftmost` table has too."""
    whole = kind_of(grid.text(row, first)) == "person"  # else the teams share these columns
    while whole and leftmost and grid.text(row, first - 1) == grid.text(row, leftmost - 1) != "":
        first, leftmost = first - 1, leftmost - 1
    return first


def _last(grid: Grid, row: int, columns: Mapping[str, int]) -> int:
    person = columns["person"]
    for line in range(row + 1, grid.rows):
        texts = grid.row_texts(line)
        if not any(text.strip() for text in texts):
            if line + 1 == grid.rows or not (
                _heads_write_ins(grid.row_texts(line + 1), person) or only_a_gap(grid, row, line, columns)
            ):
                return line
        elif _heads_write_ins(grid.row_texts(line - 1), person) and votes_column(texts) and not _head(grid, line):
            continue  # 姓名 | 得票数
        elif (
            (kind_of(texts[person]) == "person" and not _heads_write_ins(texts, person))
            or names_a_team(texts)
            or _is_a_title(grid, line)
        ):
            return line
    return grid.rows


def _heads_write_ins(texts: Sequence[str], person: int) -> bool:
    """Tell whether a row begins a table of those written in, and has nobody's votes itself."""
    return write_in_label(texts, person) is not None and not _DIGIT.search("".join(texts[person + 1 :]))


def write_in_label(texts: Sequence[str], person: int) -> int | None:
    """Return where a row says 另选他人: in the column of people, or beside it where nobody stands in that.

    >>> [write_in_label(row.split("|"), 1) for row in ("另选他人||", "另选他人|单位|票数", "另选他人|钱夏至|3")]
    [0, 0, None]
    """

    def is_free() -> bool:  # asked last: it reads the whole row
        return not texts[person].strip() or (not _DIGIT.search("".join(texts)) and votes_column(texts) is not None)

    near = range(max(person - 1, 0), min(person + 2, len(texts)))
    return next((at for at in near if WRITE_INS.fullmatch(folded(texts[at])) and (at == person or is_free())), None)


def _is_a_title(grid: Grid, row: int) -> bool:
    """Tell whether a row has only the office whose figures follow."""
    first, *others = filter(None, grid.row_texts(row))
    below = range(row + 1, grid.rows)[:BELOW]
    return not others and _OFFICE.search(first[-20:]) is not None and any(_head(grid, line) for line in below)
