"""Records of parallel votes (`beside`), such as the other committee's revote, added to the votes so far."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from tally.domain.election import InputFile
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.previous import Previous
from tally.domain.problem import Problem, warning
from tally.folder.previous import BODY, read_previous
from tally.rules.succession import undecided


def with_votes_beside(
    previous: Previous, stage: Stage, named: Sequence[str], folder: Path, where: str
) -> tuple[Previous, list[InputFile], list[Problem]]:
    """Return the votes so far with those held beside this one: one committee's revote, and the other's further vote.

    A vote that was not counted yet, or whose record is built on that of this folder, is left out: of two votes the one
    counted last tells of both. Raises `Problems` as `read_previous`. T870: it belongs to another election;
    T661: rulings that are open there could elect others, so it is not over.

    The formal vote after a 预选 starts with every body open, and neither takes up votes of the other.
    """
    nominating = previous.preliminary and stage is not Stage.FORMAL
    if previous.preliminary and not nominating:
        bodies = ({key: body.get(key) for key in BODY} for body in (*previous.complete, *previous.waiting))
        previous = replace(previous, complete=(), votes=(), waiting=tuple(bodies))
    inputs, problems = [], []
    for path in (path for name in named for path in _with_following(folder / name)):
        beside, source = read_previous(path, folder, where)
        if beside.preliminary != nominating or _in_plenary(beside) != _in_plenary(previous):
            continue
        if (folder / "out" / path.name).resolve() in (
            (path.parent / ".." / name).resolve() for name in beside.built_on
        ):
            continue
        if (beside.unit, beside.mode) != (previous.unit, previous.mode) or previous.votes[:1] not in (
            (),
            beside.votes[:1],
        ):
            found = say("{record} 不是同一次选举的，没有列入", record=beside.record)
            problems.append(warning("T870", where, found, say("核对 beside 写的位置；那次投票重新准备过的，重新计票")))
            continue
        if open_ := [*undecided(beside)]:
            remedy = say("那一次的结果没有列入，公告还不能出：到那里裁定，重新计票，在那里出文书")
            problems += (warning("T661", source.path, found, remedy, "b9") for found in open_)
            continue
        inputs.append(source)
        ids = {body["id"] for body in previous.complete}
        previous = replace(
            previous,
            complete=(*previous.complete, *(body for body in beside.complete if body["id"] not in ids)),
            votes=(*previous.votes, *(vote for vote in beside.votes if vote not in previous.votes)),
        )
    return replace(previous, beside=tuple(named)), inputs, problems


def _with_following(record: Path) -> Iterator[Path]:
    """Yield a record, if it is there, and those of the votes that followed it in its folder."""
    if record.is_file():
        yield record
        for later in sorted(record.parent.parent.glob(f"next/*/out/{record.name}")):
            yield from _with_following(later)


def _in_plenary(previous: Previous) -> bool:
    return any(vote["election"]["stage"] == Stage.PLENARY for vote in previous.votes)
