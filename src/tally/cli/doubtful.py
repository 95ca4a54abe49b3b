"""`tally doubtful`: the ballots that wait for a ruling, whether they matter, what changes under each reading."""

from __future__ import annotations

from itertools import islice
from typing import Annotated

import typer

from tally.cli.collected import Collected, with_collected
from tally.cli.console import Console, ElectionPath, with_console
from tally.domain.message import say

BallotPaths = Annotated[
    list[str] | None,
    typer.Argument(metavar="BALLOTS…", help="选票录入表（默认上次计票的那些）", show_default=False),
]


@with_console
def command(
    console: Console,
    ballots: BallotPaths = None,
    election: ElectionPath = None,
    collected: Collected = None,
) -> None:
    """待裁定的选票：在哪一格、为什么、能不能改变当选结果、每种认定会改变什么。

    例：tally doubtful
        tally doubtful ballots.xlsx --election my-congress

    裁定写在 rulings.toml 或录入表的“裁定”一页，再运行 tally count。
    """
    from tally.documents.explaining.doubtful import ContestInDoubt, as_json, blank_rulings, on_screen
    from tally.domain.outcome import TO_CONFIRM
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.records.waiting import waiting

    read = with_collected(console, read_election(find_election(election, ballots[0] if ballots else None)), collected)
    canvass, found = waiting(read, ballots or [], anew=bool(collected))
    contests = [ContestInDoubt(result, found[result.contest.id]) for result in canvass.results]
    if console.as_json:
        console.show_json(as_json(contests, console.translate))
    else:
        console.show(on_screen(contests, console.translate, whole=console.verbose))
        if any(contest.waiting for contest in contests):
            console.note(say("裁定写在 rulings.toml，或录入表的“裁定”一页；写好后再运行 tally count。"))
        if forms := [
            *islice(blank_rulings(contests, per_file=read.numbering == "per-file"), None if console.verbose else 1)
        ]:
            console.note(
                say(
                    "一处写一段，填上认定为什么（如“赞成”）、裁定人和理由；加 --verbose，每一处都写出来：\n{lines}",
                    lines="\n\n".join(forms),
                )
            )
    console.tell(remark for remark in canvass.remarks if remark.code not in TO_CONFIRM)
