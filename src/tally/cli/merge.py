"""`tally merge PARTIAL…`: the counts of several counting places added up to one record."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from tally.cli.collected import Collected, with_collected
from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.result import leave
from tally.domain.message import say
from tally.domain.problem import Problem, Problems

Partials = Annotated[
    list[str],
    typer.Argument(
        metavar="PARTIAL…", help="各计票点的分计票结果（NAME.partial.json），或它们所在的文件夹", show_default=False
    ),
]
Out = Annotated[
    str | None, typer.Option("--out", metavar="DIR", help="写到哪个文件夹（默认选举目录下的 out/）", show_default=False)
]


def _within(path: str) -> list[str]:
    """Return the partial counts in a folder, or in its out/: people bring what is on the memory stick."""
    inside = (file for pattern in ("", "out/") for file in Path(path).glob(f"{pattern}[!.]*.partial.json"))
    return sorted(map(str, inside)) or [path]


@with_console
def command(
    console: Console,
    partials: Partials,
    election: ElectionPath = None,
    out: Out = None,
    collected: Collected = None,
) -> None:
    """合并各计票点的分计票结果：核对计票点、重号和选举，得出与一次计票相同的记录。

    例：tally merge 一.partial.json 二.partial.json --election my-congress

    退出状态与 tally count 相同。
    """
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.records.outdated import check_code_of, left_out, outdated, traced_to_places, was_counted_here
    from tally.records.places.merge import merge, places_called_alike
    from tally.records.places.own_figures import own_figures, warned_there
    from tally.records.places.partial import Partial, read_partial
    from tally.records.places.place_codes import copies
    from tally.records.understood import at_hand

    partials = [file for path in partials for file in _within(path)]
    read = with_collected(console, read_election(find_election(election, partials[0], here_first=True)), collected)
    found: list[Partial] = []
    problems: list[Problem] = []
    for path in partials:
        try:
            found.append(read_partial(Path(path)))
        except Problems as refused:
            problems += refused.problems
    problems = problems or outdated(read, [*map(Path, partials)], found)
    if problems:
        raise Problems(problems)
    for path, partial in zip(partials, found, strict=True):
        console.note(say("{place}：核验码 {code}", place=partial.place, code=check_code_of(Path(path))))
    beside = [*left_out(read, [*map(Path, partials)], found)]
    try:
        canvass, record = merge(read, found)
    except Problems as refused:
        raise Problems(traced_to_places(refused.problems, beside)) from None
    console.tell(beside)
    said = [*places_called_alike(read, found), *own_figures(canvass, found)]
    for partial in found:  # what lies in this folder is looked at anew
        said += () if was_counted_here(read, partial) else warned_there(partial)
    folder = Path(out) if out else read.folder / "out"
    places = [Path(path).absolute().parents[1] for path in partials if Path(path).absolute().parent.name == "out"]
    along = copies([*map(Path, partials)], folder)
    leave(console, canvass, record, folder, at_hand(record, read.folder), places, along, said)
