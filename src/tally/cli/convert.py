"""`tally convert IN OUT`: ballots in another file format, nothing lost."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.result import show_unused
from tally.cli.usage import MisuseError
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error

Source = Annotated[str, typer.Argument(metavar="IN", help="录入表：文件或 文件#工作表", show_default=False)]
Target = Annotated[
    str,
    typer.Argument(metavar="OUT", help="写成 .parquet、.arrow、.csv、.xlsx；几种选票写到文件夹", show_default=False),
]


@with_console
def command(
    console: Console,
    source: Source,
    target: Target,
    election: ElectionPath = None,
) -> None:
    """转换录入表：写成 Parquet、Arrow、CSV 或 .xlsx，内容不变，保留每张票在原表中的位置。

    例：tally convert ballots.xlsx#党委委员 党委委员.parquet
        tally convert ballots.xlsx 文件夹/
    """
    from tally.documents.entries.ballot_sheets import in_place_of_no_entry
    from tally.documents.entries.ballot_table import WRITTEN, copy_columns, refuse_another_pile, tables_of, write_table
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.records import compared_files, journal
    from tally.records.beside.made_from import note_made
    from tally.sheets.parquet import COLUMNAR, ColumnFile
    from tally.sheets.paths import SheetPath

    wanted, path = SheetPath.parse(source), Path(target)
    folder = path.is_dir() or not path.suffix
    if not folder and path.suffix.lower() not in WRITTEN:
        raise MisuseError(say("要写成 {endings}", endings=tuple(sorted(WRITTEN))), "OUT")
    if path.exists() and wanted.file.exists() and path.samefile(wanted.file):
        raise MisuseError(say("与 IN 是同一个文件"), "OUT")
    if wanted.file.suffix.lower() in COLUMNAR:
        to = path / f"{wanted.file.stem}.csv" if folder else path
        file = ColumnFile(wanted.file, wanted.file.name)
        console.wrote(to, _written(to, copy_columns(file, to, in_place_of_no_entry), file.names))
        return
    read = read_election(find_election(election, source))
    tables, remarks, unused = tables_of(read, wanted)
    if len(tables) > 1 and not folder:
        found = say("文件里有{contests}的选票，一个文件只能装一种", contests=tuple(tables))
        raise Problems(
            [error("T483", source, found, say("指明 文件#工作表，或把 OUT 写成文件夹，每种选票各写一个文件"))]
        )
    for contest, table in tables.items() if folder else ():
        refuse_another_pile(path / f"{contest}.parquet", table, wanted.file, read.folder)
    made = {digest for _, digest in journal.converted_from(read.folder / "out")}
    for contest, table in tables.items():
        to = path / f"{contest}.parquet" if folder else path
        write_table(table, to, lambda file: in_place_of_no_entry(file, made))
        note_made(read.folder, to, [wanted.file], remarks)
        compared_files.keep(read.folder / "out", [to])
        console.wrote(to, _written(to, table.num_rows, table.column_names))
    show_unused(console, unused)
    console.tell(remarks)


def _written(path: Path, rows: int, headings: Iterable[str]) -> Message:
    """Under 张数 a row stands for several ballots."""
    from tally.ballots.layouts.layout import kind_of

    if "times" in map(kind_of, headings):
        return say("已写入 {path}（{count}行，张数照原表）", path=path, count=rows)
    return say("已写入 {path}（{ballots}张）", path=path, ballots=rows)
