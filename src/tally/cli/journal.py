"""`tally journal [--check]`: what was done, when and by whom; and whether a line was changed, lost or moved."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.domain.message import Message, say
from tally.domain.problem import errors_among
from tally.domain.text_width import wrapped

if TYPE_CHECKING:
    from tally.records.journal import Line

COLUMNS, INDENT = 80, " " * 6
Check = Annotated[bool, typer.Option("--check", help="核对：有没有被改动、缺失或调换的行")]
Head = Annotated[
    str, typer.Option("--head", help="封存单（D16）上的日志校验值，写前几位即可", metavar="HASH", show_default=False)
]
Out = Annotated[
    str | None,
    typer.Option("--out", metavar="DIR", help="日志所在的文件夹（默认选举目录下的 out/）", show_default=False),
]


@with_console
def command(
    console: Console,
    check: Check = False,
    head: Head = "",
    election: ElectionPath = None,
    out: Out = None,
) -> None:
    """工作日志：每一步何时、由谁、对哪些文件做的；--check 核对日志是否完整。

    例：tally journal
        tally journal --check

    核对封存单上的校验值：tally journal --check --head 3f9a

    退出状态：0 完整；1 有被改动、缺失或调换的行。
    """
    from tally.folder.location import find_election
    from tally.records import journal

    folder = Path(out) if out else find_election(election).parent / "out"
    lines = journal.read(folder)
    if not check and not head:
        if console.as_json:
            console.show_json(lines)
        else:
            console.show(_table(lines, console))
            _after_the_seal(lines, console)
        return
    problems = journal.check(lines, "".join(head.split()).lower(), journal.codes_expected(folder))
    if console.as_json:
        found = [problem.as_json(console.translate) for problem in problems]
        console.show_json({"lines": len(lines), "problems": found})
    else:
        console.tell(problems)
    broken = len(errors_among(problems))
    if broken:
        if not console.as_json:
            console.show(say("日志不完整：有{count}处，见上。", count=broken))
        raise typer.Exit(1)
    if not console.as_json:
        last = str(lines[-1].get("hash", ""))
        console.show(say("日志完整：{count}行，最后一行的校验值 {hash}", count=len(lines), hash=last))
        _after_the_seal(lines, console)


def _after_the_seal(lines: Sequence[Line], console: Console) -> None:
    sealed = max((number for number, line in enumerate(lines, 1) if line.get("act") == "sealed"), default=len(lines))
    if sealed < len(lines):
        console.note(
            say(
                "最后一次封存在第{number}行；签了字的封存单写着哪一行，就只担保到哪一行，以后的谁都能添写。",
                number=sealed,
            )
        )


def _table(lines: Sequence[Line], console: Console) -> str:
    """Return who did what and when, and below each line what it was about."""
    from tabulate import tabulate

    headings = [console.text(word) for word in (say("行"), say("时间"), say("操作"), say("何人"))]
    rows = tabulate(list(_rows(lines, console)), headings, tablefmt="simple", disable_numparse=True).split("\n")
    shown = rows[:2]
    for row, line in zip(rows[2:], lines, strict=True):
        shown += [row, *(INDENT + part for part in wrapped(_content(line, console), COLUMNS - len(INDENT)) if part)]
    return "\n".join(shown)


def _rows(lines: Sequence[Line], console: Console) -> Iterator[list[str]]:
    from tally.records.journal import ACTS

    for number, line in enumerate(lines, start=1):
        act = ACTS.get(str(line.get("act")), Message("{act}", {"act": line.get("act", "?")}))
        cells = (number, line.get("time", "?"), console.text(act), line.get("user", "?"))
        yield [" ".join(str(cell).split()) for cell in cells]


def _content(line: dict[str, Any], console: Console) -> str:
    from tally.records.comparing.plain_words import detail_words

    details, inputs = line.get("details"), line.get("inputs")
    parts = (
        [console.text(detail_words(key, value)) for key, value in details.items()] if isinstance(details, dict) else []
    )
    parts += [f"{path} {str(sha)[:8]}" for path, sha in inputs.items()] if isinstance(inputs, dict) else []
    return console.translate("，").join(parts)
