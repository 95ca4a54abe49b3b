"""What is gathered while the sheets of one ballot file are read."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from tally.ballots.answers.senders import Senders
from tally.ballots.notes.unused import Unused
from tally.domain.count import AnyPile
from tally.domain.election import Contest
from tally.domain.problem import Problem, Severity
from tally.sheets.grid import Grid


@dataclass(slots=True)
class Reading:
    """What is asked for while a file is read (see `read_ballot_file`), and what is gathered."""

    cells: bool = False
    entry: bool = False

    piles: list[AnyPile] = field(default_factory=list)
    grids: list[Grid] = field(default_factory=list)
    counted: list[Grid] = field(default_factory=list)  # whole sheets that hold ballots
    aside: list[Grid] = field(default_factory=list)  # sheets that are nobody's ballots
    figures: list[Grid] = field(default_factory=list)  # sheets with votes beside names, counted or not
    across: list[tuple[Grid, Contest]] = field(default_factory=list)  # sheets with votes under the names
    loose: list[Problem] = field(default_factory=list)  # said where no other figure of the file is doubted
    senders: list[Senders] = field(default_factory=list)
    unused: list[Unused] = field(default_factory=list)
    refused: set[str] = field(default_factory=set)
    problems: list[Problem] = field(default_factory=list)
    known: bool = False

    def note(self, problems: Iterable[Problem]) -> None:
        """Add what words beside the marks come to. They stop no entry, but what is made from it has lost them."""
        self.problems += (replace(one, severity=Severity.WARNING) if self.entry else one for one in problems)
