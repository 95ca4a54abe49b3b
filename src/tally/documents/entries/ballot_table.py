"""Ballots converted to another file format (Parquet, Arrow, CSV, a workbook), nothing lost.

Texts stay as they were typed. The row of each ballot in its sheet goes along as column 行, and in the metadata the
sheet and where each column stood: problems found in a converted file still name the cell of the original.
"""

from __future__ import annotations

import json
from codecs import BOM_UTF8
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, suppress
from pathlib import Path
from typing import Any

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.by_hand.results import is_read
from tally.ballots.files.left_out import left_out, rival_sheets
from tally.ballots.files.paths import still_open
from tally.ballots.files.versions import other_versions
from tally.ballots.headings import read_headings
from tally.ballots.notes.other_occasion import in_other_folders
from tally.ballots.notes.unused import Unused
from tally.ballots.rulings.rulings_file import left_behind
from tally.documents.entries.ballot_workbook import refuse_unfit, write_workbook
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, place, refuse
from tally.records import journal
from tally.sheets.arrow_columns import texts, whole_numbers
from tally.sheets.grid import Grid
from tally.sheets.inert import RUN, inert
from tally.sheets.parquet import COLUMNAR, ROW, SOURCE, ColumnFile
from tally.sheets.paths import SheetPath, recorded_path, shown_path

WRITTEN = frozenset({".parquet", ".arrow", ".feather", ".csv", ".xlsx"})
TEXTUAL = frozenset({".csv", ".xlsx"})  # of whose cells none says of what type it is


def tables_of(election: Election, target: SheetPath) -> tuple[dict[str, Any], list[Problem], tuple[Unused, ...]]:
    """Return each contest's ballots of one file as an Arrow table, by contest id, what is to be said, and the rest.

    Raises `Problems`: those of reading it, T481 ballots that no table shows (given by their number alone, or a team's
    figures), T482 nothing to convert, T483 ballots of one contest in several places.
    """
    shown = shown_path(target.file, election.folder)
    read = read_ballot_file(election, target, cells=True, entry=True)
    refuse([*still_open([target], election.folder), *read.problems])
    batches = [pile for pile in read.piles if isinstance(pile, Batch)]
    if len(batches) < len(read.piles) or len(read.grids) < len(batches) or any(batch.unlisted for batch in batches):
        found, remedy = say("这里的选票不是逐票录入的，不能逐票转换"), say("直接用原文件计票")
        raise Problems([error("T481", shown, found, remedy)])
    if not batches:
        found, remedy = say("没有可以转换的选票"), say("核对文件；工作表的名称应是所选职务")
        raise Problems([error("T482", shown, found, remedy)])
    contests = {contest.id: contest for contest in election.contests}
    _refuse_several(batches, contests, shown)
    tables = {
        batch.contest: _table(grid, batch, contests[batch.contest])
        for batch, grid in zip(batches, read.grids, strict=True)
    }
    rulings = left_behind(election, (sheet for _, sheet in read.sheets))
    beside = _in_other_sheets(election, target, batches) if target.sheet else []
    beside += in_other_folders(election, [shown])
    return tables, [*read.problems, *beside, *rulings, *other_versions(election, [shown])], read.unused


def _in_other_sheets(election: Election, target: SheetPath, own: Sequence[Batch]) -> list[Problem]:
    """Return the warnings of notes, hand counts and rival sheets, and what a count of this sheet says of those that no
    count of the whole file takes for ballots (T879): one sheet alone loses them."""
    whole = read_ballot_file(election, SheetPath(target.file), entry=True)
    sheets = [grid for grid in whole.by_hand if grid.sheet != target.sheet and not is_read(grid, whole.piles)]
    places = tuple(f"{grid.place()} › " for grid in sheets)
    said = [one for one in whole.problems if one.severity is Severity.WARNING and f"{one.place} › ".startswith(places)]
    said += rival_sheets(election, target)
    known = {
        place(*name.split(" › ")[:2]) for name in (*(one.place for one in said), *(one.name for one in whole.piles))
    }
    part = (shown_path(target.file, election.folder), str(target).rpartition("#")[2])
    unread = () if target.area else left_out(election, [part], lambda: own)
    return said + [one for one in unread if one.code != "T857" and place(*one.place.split(" › ")[:2]) not in known]


def _refuse_several(batches: Sequence[Batch], contests: Mapping[str, Contest], shown: str) -> None:
    """Raise `Problems` (T483) where ballots of one contest stand in several tables: a file holds one."""
    times = Counter(batch.contest for batch in batches)
    remedy = say("指明 文件#工作表（或 文件#工作表!A1:K99），一处一处转换")
    problems = [
        error("T483", shown, say("{office}的选票在{count}处", office=contests[key].office, count=number), remedy)
        for key, number in times.items()
        if number > 1
    ]
    refuse(problems)


def refuse_another_pile(path: Path, table: Any, source: Path, folder: Path) -> None:
    """Raise `Problems` (T650) where a file whose name nobody chose holds the ballots of another file or sheet: each
    team's would take the place of the one before. `folder` is the election's."""
    with suppress(OSError, KeyError, AttributeError, TypeError):  # no such file, or no journal as it was written
        digest = journal.sha256(path)
        lines = journal.read(folder / "out") if (folder / "out" / journal.FILE).is_file() else ()
        made = [line["inputs"] for line in lines if line["act"] == "copied" and line["details"]["sha256"] == digest]
        if made and (old := ColumnFile(path, str(path)).source):
            earlier, sheet = min(made[-1], default=""), json.loads(table.schema.metadata[SOURCE])["sheet"]
            renamed = journal.sha256(source) in made[-1].values()
            if not (renamed or earlier == recorded_path(source, folder)) or old.sheet != sheet:
                found = say("里面是 {source} 的选票，没有覆盖", source=place(earlier, old.sheet))
                remedy = say("两份都要计的，OUT 换一个文件夹；要换掉它的，先把它移走")
                raise Problems([error("T650", str(path), found, remedy)])


def _table(grid: Grid, batch: Batch, contest: Contest) -> Any:
    import pyarrow

    headings, _ = read_headings(grid, contest)
    assert headings is not None  # the pile was read by them
    rows = batch.rows if batch.rows is not None else np.arange(batch.ballots)
    rows = rows[batch.first_of_rows()]
    names, columns, places = [], [], {}
    for column in sorted(headings.read):
        name = grid.text(headings.row, column).strip() or NUMBER_HEADING
        cells = [grid.texts[code] for code in grid.codes[column, rows].tolist()]
        whole = column == headings.number and all(text.isascii() and text == str(_whole(text)) for text in cells)
        values = whole_numbers(map(int, cells)) if whole else texts(cells)
        names.append(name)
        columns.append(values if column == headings.number else values.dictionary_encode())
        places[name] = grid.cell_of(headings.row, column)[1]
    if len({*batch.teams}) > 1:  # a count compares them
        names.append("组别")
        columns.append(texts(np.array(batch.teams)[batch.first_of_rows()].tolist()).dictionary_encode())
    lines = [grid.cell_of(row, headings.read[0])[0] + 1 for row in rows.tolist()]
    if len({*places.values()}) == len({*lines}) == 1:  # each ballot was a column: all cells would get one address
        places, lines = {}, [*range(2, len(lines) + 2)]
    names.append(ROW)
    columns.append(whole_numbers(lines))
    source = {"sheet": grid.sheet, "contest": contest.id, "columns": places}
    metadata = {SOURCE: json.dumps(source, ensure_ascii=False).encode("utf-8")}
    fields = [
        pyarrow.field(name, column.type, nullable=False)  # no cell is null, and such columns are read much faster
        for name, column in zip(names, columns, strict=True)
    ]
    return pyarrow.table(columns, schema=pyarrow.schema(fields, metadata))


def _whole(text: str) -> int | None:
    return int(text) if text.isascii() and text.isdecimal() and len(text) <= 18 else None


def write_table(table: Any, path: Path, atomically: Callable[[Path], AbstractContextManager[Path]]) -> None:
    """Write a table in the format that the name says; `atomically` gives the path to write to."""
    sheet = json.loads(table.schema.metadata[SOURCE])["sheet"]
    if path.suffix.lower() == ".xlsx":
        refuse_unfit(table.schema, table.num_rows, path.name)
    _write(table.schema, iter(table.to_batches()), path, atomically, sheet)


def copy_columns(source: ColumnFile, path: Path, atomically: Callable[[Path], AbstractContextManager[Path]]) -> int:
    """Copy a file in columns into another format, stretch by stretch; return its rows.

    Raises `Problems`: T306 damaged, T484 and T485 what no sheet can hold.
    """
    if path.suffix.lower() in TEXTUAL:
        refuse_unfit(source.schema, source.rows if path.suffix.lower() == ".xlsx" else 0, source.shown)
    stretches = (stretch for block in source.blocks() for stretch in source.stretches(block, source.names))
    _write(source.schema, stretches, path, atomically, source.source.sheet if source.source else "")
    return int(source.rows)


def _write(
    schema: Any,
    stretches: Iterator[Any],
    path: Path,
    atomically: Callable[[Path], AbstractContextManager[Path]],
    sheet: str,
) -> None:
    import pyarrow
    import pyarrow.csv
    import pyarrow.parquet

    if path.suffix.lower() == ".xlsx":
        with atomically(path) as target:
            write_workbook(schema, stretches, sheet or path.stem, target)
        return
    plain = path.suffix.lower() == ".csv"
    if plain or path.suffix.lower() in COLUMNAR:
        schema = pyarrow.schema([one.with_type(_undecoded(one.type)) for one in schema], schema.metadata)
    written = _of_text(schema) if plain else schema
    # The writers leave a file open that they opened themselves, and on Windows an open file cannot be renamed.
    with atomically(path) as target, target.open("wb") as file:
        if path.suffix.lower() == ".parquet":
            writer: Any = pyarrow.parquet.ParquetWriter(file, schema, compression="zstd", write_page_checksum=True)
        elif plain:
            file.write(BOM_UTF8)  # without it Excel takes the text for GBK
            writer = pyarrow.csv.CSVWriter(file, written)
        else:
            writer = pyarrow.ipc.new_file(file, schema)
        with writer:
            for stretch in stretches:
                columns = [column.cast(field.type) for column, field in zip(stretch.columns, schema, strict=True)]
                columns = [*map(_inert, columns)] if plain else columns
                writer.write_batch(pyarrow.RecordBatch.from_arrays(columns, schema=written))


def _of_text(schema: Any) -> Any:
    """Return the schema of a file of text, which knows no metadata and runs no heading as a formula."""
    import pyarrow

    return pyarrow.schema([field.with_name(inert(field.name)) for field in schema])


def _inert(column: Any) -> Any:
    import pyarrow.compute

    if not pyarrow.types.is_string(column.type) and not pyarrow.types.is_large_string(column.type):
        return column
    return pyarrow.compute.replace_substring_regex(column, pattern=RUN, replacement=r"'\1")


def _undecoded(kind: Any) -> Any:
    import pyarrow

    return kind.value_type if pyarrow.types.is_dictionary(kind) else kind
