"""`tally inspect FILE…`: what a strange workbook holds, before anything is counted."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import Problems, errors_among

if TYPE_CHECKING:
    from tally.domain.election import Election

Draft = Annotated[
    str | None,
    typer.Option("--draft", metavar="DIR", help="没有选举目录时，按看到的写一个草稿", show_default=False),
]
Files = Annotated[list[str], typer.Argument(metavar="FILE…", help="任何工作簿、文本表格，或 文件#工作表")]


@with_console
def command(
    console: Console,
    files: Files,
    election: ElectionPath = None,
    draft: Draft = None,
) -> None:
    """看看文件里有什么：逐张工作表说出样式、表头、各列是谁、有几张票、用了哪些符号、跳过了什么。

    不需要选举目录；旁边有 election.toml 时，按其中的候选人来认。

    没有选举目录的，末尾给出选举文件和候选人名单的草稿；--draft 把草稿写成文件，改好应选人数就能计票。

    例：tally inspect 录入.xlsx
        tally inspect cvr.csv --draft my-election
        tally inspect 录入.xlsx#党委委员 --json

    退出状态：0 都读懂了；1 有读不懂的地方。
    """
    if draft is not None and election is not None:
        raise MisuseError(say("--draft 和 --election 只用一个"), "--draft")
    from tally.ballots.files.paths import find_any_files
    from tally.ballots.inspection.files_seen import inspect_file
    from tally.counting.inspected import inspect_files
    from tally.documents.folders import election_draft
    from tally.documents.folders.scaffold import write_scaffold
    from tally.documents.screens import inspection_page

    read = _election(election, files) if draft is None else None
    targets, problems = find_any_files(files)
    if problems:
        raise Problems(problems)
    seen = inspect_files(read, targets) if read else [inspect_file(target) for target in targets]
    drafted = election_draft.draft(seen, date.today())
    if console.as_json:
        page = inspection_page.as_json(seen, drafted, console.translate)
        console.show_json(page)
    else:
        console.show(inspection_page.on_screen(seen, drafted if draft is None else {}, console.translate))
        console.tell((problem for file in seen for problem in file.all_problems), remarks=True)
    if draft is not None:
        for path in write_scaffold(Path(draft), election_draft.as_files(drafted, draft)):
            console.wrote(path)
    if errors_among(problem for file in seen for problem in file.all_problems):
        raise typer.Exit(1)


def _election(given: str | None, files: list[str]) -> Election | None:
    """Return the election named, or one beside the file; without either there is none."""
    from tally.folder.election import read_election
    from tally.folder.location import find_election

    if given is not None:
        return read_election(find_election(given))
    try:
        return read_election(find_election(None, files[0]))
    except Problems as refused:
        if any(problem.code == "T124" for problem in refused.problems):
            raise
        return None
