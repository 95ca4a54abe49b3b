"""`tally template`: the entry workbook of an election, a sheet for each contest that mirrors its ballot."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.command_line import argument
from tally.domain.message import say

FILE = "ballots.xlsx"
_ORDER = say('各列按姓氏笔画排过。选票是自己照名单的次序印的，先在 [method] 写 ballot_order = "given"，再生成一份')
Out = Annotated[
    str | None,
    typer.Option(
        "--out", help="写成哪个文件（默认选举目录下的 ballots.xlsx；已有的不动）", metavar="FILE", show_default=False
    ),
]


@with_console
def command(
    console: Console,
    election: ElectionPath = None,
    out: Out = None,
) -> None:
    """录入表：每种选票一张工作表，与选票同一顺序；有符号的下拉列表、超选提示、合计和封面，A4 打印。

    例：tally template --election my-congress
        tally template --out 第一组.xlsx
    """
    if out is not None and Path(out).suffix.lower() != ".xlsx":
        raise MisuseError(say("要写成 {endings}", endings=".xlsx"), "--out")
    from tally.documents.entries.ballot_sheets import write_new
    from tally.documents.entries.entry_workbook import entry_workbook, left_out
    from tally.folder.election import read_election
    from tally.folder.location import find_election

    read = read_election(find_election(election))
    console.tell((*read.remarks, *left_out(read)))
    path = Path(out) if out else read.folder / FILE
    write_new(path, entry_workbook(read))
    console.wrote(path)
    if read.method.ballot_order != "given":
        console.note(_ORDER)
    console.note(say("录好以后计票：tally count {path}", path=argument(path)))
