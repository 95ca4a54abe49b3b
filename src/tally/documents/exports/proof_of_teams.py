"""Tally sheets (计票单) in the proof workbook: nobody typed their ballots, so their figures are what it adds up."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import astuple

from tally.domain.count import Tallied
from tally.domain.election import Contest
from tally.domain.frozen import frozen

HEADINGS = ("计票单", "项目", "赞成或张数", "不赞成", "弃权", "部分无效")
VALID, VOID, WRITTEN_IN = "有效票", "无效票", "另选他人 "
NOTE = "按计票单录入的票没有逐票重数，本表只把各张计票单相加：工作表“{sheet}”请与签了字的计票单对照"


@frozen
class Teams:
    """The rows of the worksheet `title`, as `HEADINGS` name them; none where every ballot was typed."""

    title: str
    rows: tuple[tuple[object, ...], ...]

    def sums(self, *labels: str, figure: int = 0) -> list[str]:
        """Return the terms of a formula that add up one of the four figures in the rows with these labels."""
        items, figures = (f"'{self.title}'!${at}$2:${at}${len(self.rows) + 1}" for at in ("B", "CDEF"[figure]))
        quoted = (label.replace('"', '""') for label in labels if self.rows)
        return [f'SUMPRODUCT(({items}="{label}")*{figures})' for label in quoted]


def teams(title: str, contest: Contest, piles: Sequence[Tallied], spelt: Mapping[str, str]) -> Teams:
    """Return the worksheet of a contest's tally sheets; `spelt` has write-ins by key, as the record spells them."""

    def rows(pile: Tallied) -> Iterator[tuple[object, ...]]:
        count = pile.count
        yield VALID, count.valid
        yield VOID, count.void
        yield from ((who.name, *astuple(got)) for who, got in zip(contest.candidates, count.candidates, strict=True))
        for key, votes in count.write_ins.items():
            yield WRITTEN_IN + spelt.get(key, count.spellings[key]), votes

    return Teams(title, tuple((pile.name, *row) for pile in piles for row in rows(pile)))
