"""A ballot that was edited in Word where it was written (改过的选票): the paper has that order, the count another."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.records.loose_texts import text_of
from tally.records.printed.paper_index import is_as_noted


def edited_ballots(contest: Contest, out: Path) -> Iterator[tuple[list[int], Message]]:
    """Yield the candidates, by index, as they stand in each such file in `out`, and how to call that order."""
    names = ["".join(who.name.split()) for who in contest.candidates]
    distinct = all(sum(name in other for other in names) == 1 for name in names)
    for path in sorted(out.glob("D6-*.docx")) if distinct else ():
        with suppress(OSError):
            if contest.office in path.name and not is_as_noted(path):
                places = [*map("".join(text_of(path).split()).find, names)]
                if min(places, default=-1) >= 0:
                    yield sorted(range(len(names)), key=places.__getitem__), say("改过的 {file}", file=path.name)
