"""`tally purge`: after the term, delete what says how single ballots were filled in; results and journal stay."""

from __future__ import annotations

from datetime import date
from typing import Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say

Yes = Annotated[bool, typer.Option("--yes", help="真的删除；不写只列出")]
By = Annotated[str, typer.Option("--by", metavar="WHO", help="谁批准销毁", show_default=False)]


@with_console
def command(
    console: Console,
    yes: Yes = False,
    by: By = "",
    election: ElectionPath = None,
) -> None:
    """届满销毁：列出逐票的数据（录入表、逐票清单、验算表），届满后加 --yes 删除；记录、报告单和日志永久保留。

    例：tally purge
        tally purge --yes --by 镇党委
    """
    if yes and not by.strip():
        raise MisuseError(say("写明谁批准"), "--by")
    from tally.folder.location import find_election
    from tally.records.sealed.purge import due, purge, purgeable
    from tally.records.store import FILE, read_record

    root = find_election(election).parent
    folder = root / "out"
    record = read_record(folder / FILE)
    if yes:
        deleted = purge(record, folder, root, date.today(), by.strip())
        if console.as_json:
            console.show_json({"deleted": list(map(str, deleted))})
            return
        for path in deleted:
            console.show(say("已删除 {path}", path=path))
        return
    waiting = list(purgeable(record, folder, root))
    if console.as_json:
        console.show_json({"due": due(record).isoformat(), "files": list(map(str, waiting))})
        return
    for path in waiting:
        console.show(str(path))
    console.note(say("以上是逐票的数据，保存到{day}；届满后加 --yes --by 批准人 删除", day=due(record).isoformat()))
