"""A ballot that was edited or made in Word (改过的、自己排的选票): the paper has its order."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.records.loose_texts import A_BALLOT_PAPER, text_of
from tally.records.printed.paper_index import is_as_noted

_FILES = 8  # that are looked into


def edited_ballots(contest: Contest, out: Path) -> Iterator[tuple[list[int], Message]]:
    """Yield the candidates, by index, as they stand in each such file in `out` or beside it, and how to call that
    order."""
    names = ["".join(who.name.split()) for who in contest.candidates]
    if any(sum(name in other for other in names) > 1 for name in names):
        return
    papers: dict[Path, Message] = {}
    with suppress(OSError):
        written = (path for path in out.glob("D6-*.docx") if contest.office in path.name)
        papers |= {path: say("改过的 {file}", file=path.name) for path in written if not is_as_noted(path)}
        own = (path for path in out.parent.glob("[!~.]*.docx") if A_BALLOT_PAPER.fullmatch(path.stem))
        papers |= {path: say("{file} 里的次序", file=path.name) for path in own}
    for path in sorted(papers)[:_FILES]:
        places = [*map("".join(text_of(path).split()).find, names)]
        if min(places, default=-1) >= 0:
            yield sorted(range(len(names)), key=places.__getitem__), papers[path]
