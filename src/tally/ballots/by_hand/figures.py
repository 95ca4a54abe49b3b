"""Where a sheet has something for each candidate that people worked out by hand (手工数的得票).

It stands beside the names, under them, behind each in a text, or is a list of the elected. A figure next to a name is
taken for votes unless its heading says otherwise: people have no end of words for counting again, and few for ages.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.ballots.by_hand.in_lines import beside_names, under_names
from tally.ballots.by_hand.labels import (
    LINES,
    MOST_WORDS,
    RANKS,
    SIGNED,
    VOTES,
    WHOLE,
    WITHHELD,
    Found,
    are_votes,
    may_be_votes,
    title_of,
)
from tally.ballots.by_hand.respelt import respelt
from tally.ballots.by_hand.scattered import behind_names, next_to_names
from tally.ballots.hand_spellings import (
    UNSAID,
    as_rank,
    by_surnames,
    called_elected,
    counted_again,
    listed_as_elected,
    of_another_contest,
    rows_of_the_elected,
    stroke_by_stroke,
    without_names,
)
from tally.ballots.heading_words import COVER, folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tallies.tally_blocks import IN_STROKES
from tally.ballots.other_team import A_PLACE
from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_SENTENCE = 400  # characters
_TEAM = regex(
    rf"(?!.*[合总小共]计).{{1,8}}(组|箱|团|点|{A_PLACE})(得票数?|赞成票?)?"
    r"|(第|组|票?箱)?[\d一二三四五六七八九十]{1,2}[号摞]?"
)
_SO_FAR = regex(r"前\d|累计|[截唱][至到]|全部")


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
        """The answer that the heading names, if any; 票数 is that of the strokes before it."""
        before = self.grid.text(self.cell[0], self.cell[1] - 1) if self.cell[1] and self.heading in VOTES else ""
        if self.heading == "×" and "person" in map(kind_of, self.grid.row_texts(self.cell[0])):  # no ballot's
            return "oppose"
        return kind_of(
            before if IN_STROKES.search(before) else re.sub("票?数?([合总小共统累]计|总数|汇总)$", "", self.heading)
        )

    @property
    def is_a_share(self) -> bool:
        """Whether the heading calls its figures rates, if only in brackets: 赞成（%）."""
        return re.search("[%％率比]", self.grid.text(*self.cell)) is not None

    @property
    def place(self) -> str:
        """Where the heading stands."""
        return self.grid.place(*self.cell)

    @property
    def figures(self) -> list[int]:
        """The whole numbers, none unless all are such."""
        return [int(text.removesuffix("票")) for text in self.texts] if all(map(WHOLE.fullmatch, self.texts)) else []

    @property
    def votes(self) -> dict[int, int]:
        """The whole numbers by candidate, also where only some have one, or one that is to be taken away."""
        said = {at: text.removesuffix("票") for at, text in enumerate(self.texts) if text != UNSAID}
        return {at: int(text) for at, text in said.items()} if all(map(SIGNED.fullmatch, said.values())) else {}


def noted_for_each(grid: Grid, contest: Contest) -> Iterator[Noted]:
    """Yield each heading under which a sheet has something for every candidate."""
    for noted in (Noted(grid, *found) for found in _found(grid, contest)):
        yield replace(noted, texts=[*map(as_rank, noted.texts)]) if noted.heading in RANKS else noted


def teams_together(noted: Sequence[Noted]) -> Iterator[Noted]:
    """Yield the sums of what seem to be teams' figures: columns headed by a team each, or lists under one heading,
    be it in several sheets. The greatest of these may be their sum already."""
    alike: dict[str, list[Noted]] = defaultdict(list)
    last = {(one.grid.place(), one.heading): one for one in noted}  # a running total holds those above it
    final = (one for one in noted if "累计" not in one.heading or last[one.grid.place(), one.heading] is one)
    for one in (one for one in final if one.figures and not (one.heading in VOTES and one.kind in WITHHELD)):
        # 赞成（正） has the votes of 赞成 once more.
        own = f" {one.heading}" + "正" * bool(IN_STROKES.search(one.grid.text(*one.cell)))
        alike["" if _TEAM.fullmatch(re.sub("[合小共]计$", "", one.heading)) else own].append(one)
        if not (one.kind or are_votes(one.heading) or _SO_FAR.search(one.heading)) and may_be_votes(
            one.grid, one.heading
        ):
            alike[one.grid.place()].append(one)  # teams are called after anything: people, quarters, 票号
    for teams in alike.values():
        for some in (teams, sorted(teams, key=lambda one: sum(one.figures))[:-1]):
            if len(some) > 1:
                sums = map(sum, zip(*(one.figures for one in some), strict=True))
                yield replace(some[0], texts=[f"{votes}票" for votes in sums])


def _found(grid: Grid, contest: Contest) -> Iterator[Found]:
    if len(grid.texts.words) <= MOST_WORDS:
        grid = respelt(grid, contest)
        words = [grid.texts[code][:_SENTENCE] for code in grid.texts.words]
        together = "|".join("".join(text.split()) for text in words)
        titles = f"{grid.sheet} {grid.text(0, 0)[:LINES]}", title_of(grid)
        yield from listed_as_elected(titles, contest, [*words, *rows_of_the_elected(grid, words)])
        yield from (*called_elected(grid.sheet, contest, words), *behind_names(grid, contest, together))
        keys = {*map(name_key, words)}
        named = [who.key in together or who.key in keys for who in contest.candidates]
        if all(named):
            yield from beside_names(grid, contest)
            yield from under_names(grid, contest)
            yield from (*stroke_by_stroke(grid, contest), *counted_again(grid, contest))
        # One or two who stand for both offices, in the other one's list.
        guests = 0 < sum(named) <= 2 and sum(map(is_likely_name, keys)) > 3 * sum(named)
        if all(named) or grid.sheet == COVER or not (guests or of_another_contest([grid.sheet, *words], contest)):
            yield from next_to_names(grid, contest) if any(named) else without_names(grid, contest, VOTES)
            yield from by_surnames(grid, contest, together)
