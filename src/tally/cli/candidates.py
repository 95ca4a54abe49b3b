"""`tally candidates`: the list as it will stand on the ballot, checked, ordered, printed or written."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say

if TYPE_CHECKING:
    from tally.domain.election import Election
    from tally.domain.problem import Problem

BallotPaths = Annotated[
    list[str] | None,
    typer.Argument(metavar="BALLOTS…", help="查这些录入表的列序（默认选举目录里的 ballots.xlsx）", show_default=False),
]
Out = Annotated[str | None, typer.Option("--out", help="写成文件：.xlsx 或 .csv", metavar="FILE", show_default=False)]


@with_console
def command(
    console: Console,
    ballots: BallotPaths = None,
    election: ElectionPath = None,
    out: Out = None,
) -> None:
    """候选人名单：核对姓名，按选票上的顺序列出，说明位次的由来；有录入表的，核对列序。

    例：tally candidates --election my-congress
        tally candidates --out 名单.xlsx
    """
    if out is not None and Path(out).suffix.lower() not in (".xlsx", ".csv"):
        raise MisuseError(say("要写成 {endings}", endings=(".xlsx", ".csv")), "--out")
    from tally.documents.screens import candidate_list
    from tally.folder.election import read_election
    from tally.folder.location import find_election

    read = read_election(find_election(election, ballots[0] if ballots else None))
    console.tell((*read.remarks, *candidate_list.unprintable(read), *_column_order(read, ballots)))
    if out is not None:
        from tally.documents.entries.ballot_sheets import write_new

        write_new(Path(out), candidate_list.as_file(read.contests, Path(out).suffix.lower()))
    if console.as_json:
        console.show_json(candidate_list.as_json(read))
    elif not console.quiet:
        console.show(candidate_list.on_screen(read, console.translate))
    if out is not None:
        console.wrote(out)


def _column_order(election: Election, ballots: list[str] | None) -> tuple[Problem, ...]:
    """Check the columns of the entry workbooks named, or of the one that lies in the folder."""
    usual = election.folder / "ballots.xlsx"
    paths = ballots or ([str(usual)] if usual.is_file() else [])
    if not paths:
        return ()
    from tally.ballots.inspection.column_order import column_order_problems

    return column_order_problems(election, paths)
