"""One thing that two entries have differently (差异), and the papers to look at for it."""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.double_entry.entry import Side, Typed, heading

_A_NUMBER = regex("[1-9][0-9]{0,8}")


class Difference(StrEnum):
    """What is different: a cell, a ballot only one entry has, one typed twice, two that changed places."""

    CELL = "cell"
    MISSING_IN_A = "missing_in_a"
    MISSING_IN_B = "missing_in_b"
    TWICE = "twice"
    SWAPPED = "swapped"


@frozen
class Found:
    """One difference. `first` and `second` are the ballots or teams concerned, None where the entry has none.

    `column` is a candidate's key or a heading, "" for the whole ballot. Of two ballots that changed places, `second` is
    where the second entry has what the first one typed in `first`.
    """

    kind: Difference
    contest: Contest
    column: str
    first: Side | None
    second: Side | None

    @property
    def ballot(self) -> str:
        """Return the 票号, the first entry's where it has the ballot."""
        side = self.first or self.second
        return side.number if side else ""

    @property
    def paper(self) -> str:
        """Return which paper to look at: behind a ballot that one entry left out, either 票号 may be the paper's."""
        a, b = self.first, self.second
        a_mark = self.kind is Difference.CELL and self.column != NUMBER_HEADING
        if a_mark and isinstance(a, Typed) and isinstance(b, Typed) and a.number and b.number and a.key[1] != b.key[1]:
            return f"甲{a.number}／乙{b.number}"
        return self.ballot

    @property
    def heading(self) -> str:
        """Return the column as people know it."""
        return heading(self.column, self.contest)

    @property
    def a(self) -> str:
        """Return what the first entry holds there, as typed; for a whole ballot its 票号."""
        return self._typed(self.first)

    @property
    def b(self) -> str:
        """Return what the second entry holds there, as typed."""
        return self._typed(self.second)

    def _typed(self, ballot: Side | None) -> str:
        if ballot is None:
            return ""
        return ballot.text(self.column) if self.column else ballot.number

    def as_json(self) -> dict[str, str]:
        """Return the difference as the contract writes it (section 5)."""
        return {
            "kind": self.kind.value,
            "contest": self.contest.id,
            "ballot": self.ballot,
            "column": self.heading,
            "a": self.a,
            "b": self.b,
            "a_cell": self.first.cell(self.column) if self.first else "",
            "b_cell": self.second.cell(self.column) if self.second else "",
        }


def papers(differences: Iterable[Found]) -> tuple[str, ...]:
    """Return which papers to look at: both that changed places, and with its pile one whose 票号 other piles have."""
    found = [(one.first or one.second, one) for one in differences if one.ballot]
    several = any(isinstance(side, Typed) and (side.pile or side.file) for side, _ in found)
    names: list[str] = []
    for side, one in found:
        pile = f"{side.file or side.grid.sheet} " if several and isinstance(side, Typed) else ""
        names += (pile + number for number in ((one.a, one.b) if one.kind is Difference.SWAPPED else (one.paper,)))
    return tuple(sorted({*names}, key=int) if all(map(_A_NUMBER.fullmatch, names)) else dict.fromkeys(names))
