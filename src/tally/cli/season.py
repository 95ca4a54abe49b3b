"""`tally count --all ROOT`: every election folder of a season (换届季), each by itself."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING

import typer

from tally.cli.console import Console
from tally.cli.progress import bar
from tally.cli.result import NEEDS_PEOPLE, show_unused
from tally.domain.message import say
from tally.domain.problem import Problem, Problems

if TYPE_CHECKING:
    from tally.counting.engine import Engine

TABLE = "season"


def is_name(second: str) -> bool:
    """Whether a second entry is named as it must be for a season: a name inside each election folder."""
    return bool(second.strip()) and second not in (".", "..") and not set(second) & set("/\\#*?")


def count_all(console: Console, root: Path, second: str | None, resume: bool, out: Path, engine: Engine) -> None:
    """Count all, show and write the table; exit with 1 when a folder was refused, 3 when people must act.

    With `second` every folder's ballots must agree with the second entry of that name in the folder.
    """
    from dataclasses import replace

    from tally.counting.piles import Progress
    from tally.documents.screens.season import season_parquet, season_table, season_workbook
    from tally.records.atomic import write_together
    from tally.records.seasons.season import count_season

    try:
        with bar(console) as line:
            season = count_season(
                root, second, resume, engine, lambda done, all_, ballots: line(Progress(done, all_, ballots))
            )
    except KeyboardInterrupt:
        sys.stderr.write(console.text(say("已中断。计完的选举目录已有记录，加 --resume 接着计。")) + "\n")
        raise typer.Exit(130) from None
    if console.as_json:
        from tally.documents.screens.season import season_rows

        console.show_json(season_rows(season))
    elif not console.quiet:
        console.show(season_table(season, console.translate))
    unwritten: list[Problem] = []
    tables: dict[Path, bytes | None] = {
        out / f"{TABLE}.xlsx": season_workbook(season, console.translate),
        out / f"{TABLE}.parquet": season_parquet(season),
    }
    try:
        write_together(tables)
        for path in tables:
            console.wrote(path)
    except Problems as refused:  # the folders have their records all the same
        unwritten += refused.problems
    skipped = sum(line.unchanged for line in season.lines)
    if skipped:
        console.note(say("{count}个选举目录没有变化，沿用已有的记录", count=skipped))
    sealed = sum(line.sealed for line in season.lines)
    if sealed:
        console.note(say("{count}个选举目录已封存，用封存的记录，没有重计", count=sealed))
    show_unused(
        console, (replace(one, place=f"{town.folder}/{one.place}") for town in season.lines for one in town.unused)
    )
    for town in season.lines:
        if town.problems or town.to_look_at:
            console.note(say("〔{folder}〕", folder=town.folder))
            for sentence in town.to_look_at:
                console.note(sentence)
            console.tell(town.problems)
    console.tell([*season.problems, *unwritten])
    if unwritten or any(line.refused for line in season.lines):
        raise typer.Exit(1)
    if any(line.needs_people for line in season.lines):
        raise typer.Exit(NEEDS_PEOPLE)
