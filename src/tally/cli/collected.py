"""The option `--collected` (收回张数): how many ballots people counted at the box."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import warning

if TYPE_CHECKING:
    from tally.cli.console import Console
    from tally.domain.election import Election

Collected = Annotated[
    list[str] | None,
    typer.Option(
        "--collected",
        help="监票人清点的收回选票张数；几种选票各不相同的，写 ID=张数，各写一次",
        metavar="N|ID=N",
        show_default=False,
    ),
]


def with_collected(console: Console, election: Election, given: Iterable[str] | None) -> Election:
    """Return the election with the numbers given; warn where the election file has another (T872)."""
    from tally.counting.missing import with_collected as with_numbers

    numbers = numbers_collected(election, given)
    remedy = say("以监票人清点的张数为准，不是录入的行数；重新点过的，也改正 collected")
    for contest in election.contests:
        written, now = contest.collected, numbers.get(contest.id, contest.collected)
        if written not in (None, now):
            figures = {"office": contest.office, "now": now, "written": written}
            found = say("{office}按收回{now}张计，election.toml 里写的是{written}张", **figures)
            console.tell([warning("T872", "--collected", found, remedy)])
    return with_numbers(election, numbers)


def numbers_collected(election: Election, given: Iterable[str] | None) -> dict[str, int]:
    """Return the numbers by contest id. One that is given for a contest, by its id or office, goes before one for
    all; two for the same are wrong usage."""
    named: dict[str, int] = {}
    for text in given or ():
        name, _, number = text.rpartition("=")
        keys = [contest.id for contest in election.contests if name.strip() in (contest.id, contest.office)]
        if name.strip() and not keys:
            raise MisuseError(say("没有“{name}”这种选票，有：{ids}", name=name, ids=_ids(election)), "--collected")
        if not number.strip().isdecimal() or len(number) > 9:
            raise MisuseError(say("要写张数，或 ID=张数"), "--collected")
        if any(named.setdefault(key, int(number)) != int(number) for key in keys or [""]):
            raise MisuseError(say("同一种选票写了两个不同的张数"), "--collected")
    for_all = named.pop("", None)
    return named if for_all is None else dict.fromkeys(_ids(election), for_all) | named


def _ids(election: Election) -> tuple[str, ...]:
    return tuple(contest.id for contest in election.contests)
