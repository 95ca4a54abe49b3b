"""`tally next [RECORD]`: the election folders that follow a count: revote, further vote, rerun, plenaries."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.find_record import RecordPath
from tally.domain.message import Message, say

if TYPE_CHECKING:
    from tally.records.following.next_election import NextElection

Out = Annotated[
    str | None,
    typer.Option("--out", metavar="DIR", help="新目录写在哪里（默认选举目录下的 next/）", show_default=False),
]
Discipline = Annotated[
    str | None,
    typer.Option(
        "--discipline", metavar="RECORD", help="后来选出纪委委员的记录，据以准备党委全体会议（R5）", show_default=False
    ),
]


@with_console
def command(
    console: Console,
    record: RecordPath = None,
    election: ElectionPath = None,
    out: Out = None,
    discipline: Discipline = None,
) -> None:
    """接下来的投票：再次投票、另行选举、重新选举、第一次全体会议，各写一个新的选举目录。

    新目录 revote/、further/、rerun/、formal/（预选以后）、plenary-discipline/、plenary-committee/
    以核验码承接这份记录，计票时核对。

    例：tally next --out next
        tally next my-congress/out/result.json --out next
    """
    from tally.documents.folders.following_votes import prepare_votes
    from tally.documents.folders.next_folder import headline
    from tally.folder.location import find_election
    from tally.records.store import FILE

    file = find_election(election, record)
    path = Path(record) if record else file.parent / "out" / FILE
    elsewhere, later = (Path(given) if given is not None else None for given in (out, discipline))
    prepared = prepare_votes(file, path, console.translate, elsewhere, later)
    following, directory = prepared.following, prepared.directory
    console.tell(prepared.remarks)
    for written in prepared.written:
        console.wrote(written)
    if console.as_json:
        answer = [_as_json(next_election, directory, prepared.check_code, console) for next_election in following]
        console.show_json(answer)
        return
    for next_election in following:
        console.show(f"{directory / next_election.folder}\n  {console.text(headline(next_election))}")
        for choice in next_election.choices:
            console.show(f"  - {console.text(choice)}")
    if not following and not prepared.remarks:
        console.show(say("应选名额都已选出，没有接下来的投票。"))
    elif following:
        console.note(_attendance_to_write(following))


def _attendance_to_write(following: Sequence[NextElection]) -> Message:
    if any(next_election.present is None for next_election in following):
        return say("清点参加投票的人数，写进 election.toml 的 voted，再计票。")
    if not any(next_election.same_electors for next_election in following):
        return say("人数是照全体委员写的：清点后改 election.toml 的 present，再计票。")
    return say("人数是照上一次写的：清点后改 election.toml 的 present，再计票。")


def _as_json(next_election: NextElection, directory: Path, code: str, console: Console) -> dict[str, Any]:
    from tally.documents.folders.next_folder import headline

    return {
        "folder": (directory / next_election.folder).as_posix(),
        "stage": next_election.stage.value,
        "follows": code,
        "purpose": console.text(headline(next_election)),
        "entitled": next_election.entitled,
        "contests": [
            {
                "id": contest.id,
                "office": contest.office,
                "kind": contest.kind.value,
                "seats": contest.seats,
                "candidates": [candidate.name for candidate in contest.candidates],
                "writein_boxes": contest.writein_boxes,
            }
            for contest in next_election.contests
        ],
        "choices": [console.text(choice) for choice in next_election.choices],
    }
