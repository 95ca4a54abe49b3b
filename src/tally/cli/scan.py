"""`tally scan`: paper ballots from a scanner into an entry workbook, every doubt left to people."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.collected import Collected, with_collected
from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import Problems, error

if TYPE_CHECKING:
    from tally.scanning.result import ScanResult

Scans = Annotated[
    list[str],
    typer.Argument(metavar="SCANS…", help="扫描件：PDF、TIFF、JPEG、PNG，或装着它们的文件夹", show_default=False),
]
Blank = Annotated[
    list[str] | None,
    typer.Option(
        "--blank",
        metavar="[ID=]FILE",
        help="空白选票（PDF 或扫描件）：选票不是 tally 印的，或印好以后名单又改了；几种选票各写一次",
        show_default=False,
    ),
]
Out = Annotated[
    str | None,
    typer.Option(
        "--out", metavar="FILE", help="写成哪个文件（默认选举目录下的 scan/ballots.xlsx）", show_default=False
    ),
]
Add = Annotated[bool, typer.Option("--add", help="加到上次扫描的后面；已裁定、改正的都保留，扫过的文件不重复读")]
Replace = Annotated[bool, typer.Option("--replace", help="从头读起；上次的录入表和裁定留在 replaced/")]
AcceptBw = Annotated[bool, typer.Option("--accept-bw", help="黑白扫描也读，空着的格子都由人看")]


@with_console
def command(
    console: Console,
    scans: Scans,
    election: ElectionPath = None,
    blank: Blank = None,
    out: Out = None,
    add: Add = False,
    replace: Replace = False,
    accept_bw: AcceptBw = False,
    collected: Collected = None,
) -> None:
    """扫描读票：读出扫描的选票，写成录入表 scan/ballots.xlsx；看不准的格子都留给人认定，机器不猜。

    例：tally scan 扫描件/
        tally scan mfp.pdf --election my-congress

    看图认定以后计票：tally count scan/ballots.xlsx

    退出状态：0 全部读出，张数相符；3 已写出，但有要人看的（格子、搁置的或像是扫了两次的页、张数不符）；1 没有一页能读。
    """
    if add and replace:
        raise MisuseError(say("--add 和 --replace 只用一个"), "--add")
    if out is not None and Path(out).suffix.lower() != ".xlsx":
        raise MisuseError(say("要写成 {endings}", endings=".xlsx"), "--out")
    from tally.cli.progress import bar
    from tally.counting.piles import Progress
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.scanning.result import scan

    read = with_collected(console, read_election(find_election(election, scans[0])), collected)
    with bar(console) as shown:
        result = scan(
            read,
            scans,
            blank or [],
            Path(out) if out else None,
            lambda done, pages: shown(Progress(done, pages, done)),
            console.translate,
            add=add,
            replace=replace,
            accept_bw=accept_bw,
        )
    _answer(console, result)


def _answer(console: Console, result: ScanResult) -> None:
    if not result.readable:
        found, remedy = say("没有一页能读，什么也没写"), say("照上面说的处理以后再扫描")
        raise Problems([*result.problems, error("T829", "SCANS", found, remedy)])
    console.tell(result.problems)
    if console.as_json:
        console.show_json(result.as_json())
    else:
        for line in result.summary():
            console.show(line)
    console.wrote(result.workbook)
    if result.waiting:
        raise typer.Exit(3)
