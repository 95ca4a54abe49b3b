"""Rulings of the scrutineers (裁定), read from `rulings.toml` or from the sheet 裁定 of a ballot workbook."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Annotated

from tally.ballots.ballot_numbers import number_key
from tally.ballots.other_team import are_other_teams
from tally.ballots.rulings.ruling_places import (
    A_NAME,
    WHOLE,
    contest_called,
    doubles,
    no_such_contest,
    place_called,
    resolve,
)
from tally.ballots.rulings.words_of_rulings import (
    WORDS,
    is_foot,
    left_over,
    not_meant,
    of_another_file,
    on_anothers_sheet,
    said_around,
    taken_back,
    team_beside,
)
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.legend import ILLEGIBLE_WORDS, fold
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, info, place, warning
from tally.domain.ruling import ReadAs, Ruling
from tally.domain.setting import Setting, Version
from tally.folder.columns import Column, Row, read_rows
from tally.folder.settings_file import SettingsFile
from tally.settings.toml_file import misnamed
from tally.sheets.grid import Grid
from tally.sheets.looks.misleading import noted
from tally.sheets.table import Table
from tally.sheets.workbook import DELIMITED, open_workbook

FILE = "rulings.toml"
SHEETS = frozenset({".xlsx", ".xlsm", ".xls", ".xlsb", ".ods", ".et", ".csv"})
SHEET = "裁定"  # also 裁定表, 存疑票裁定, 裁定 (2)
PICTURE, UNSURE = "图", "机器没有读准，看图认定"  # a heading and a reason that the reader of scans writes
COLUMNS: Sequence[Column] = (
    Column("contest", ("选票类别", "contest")),
    Column("ballot", ("票号", "选票编号", "ballot"), required=True),
    Column("column", ("列", "column", "候选人", "候选人姓名", "栏"), spans=True),
    Column("read_as", ("认定为", "read as"), required=True),
    Column("by", ("裁定人", "by")),
    Column("reason", ("理由", "reason")),
    Column("file", ("文件", "file"), spans=True),
)


@frozen
class Rulings:
    """The rulings given, the file they came from (a workbook counts among the ballots), everything to be said."""

    rulings: tuple[Ruling, ...] = ()
    inputs: tuple[InputFile, ...] = ()
    problems: tuple[Problem, ...] = ()


@frozen
class RulingsFile:
    """What rulings.toml says."""

    schema: Version = 1
    rulings: Annotated[tuple[Ruling, ...], Setting("裁定", "ruling")] = ()


def read_rulings(election: Election, sheets: Iterable[Table] = ()) -> Rulings:
    """Read the rulings of an election: its rulings.toml, and the sheets 裁定 among `sheets` of the ballot workbooks.

    Problems: T102–T105 (form of the file), T251–T256 (columns of the sheet), T318 (said) a note below them, T390 an
    unknown contest or place, T391 something that place cannot be read as, T393 a file named although 票号 are unique,
    T394 two rulings for one place, T395 an incomplete row, T830 a line that nobody has decided, T127 the file has
    another name, T885 (a warning) words that take a ruling back.
    """
    problems: list[Problem] = []
    rulings: list[Ruling] = []
    sheets = tuple(sheets)
    inputs: tuple[InputFile, ...] = ()
    path = election.folder / FILE
    if renamed := misnamed(path, "rulings.txt", "ruling.toml", "裁定.toml"):
        problems.append(renamed)
    if path.exists():
        try:
            file = SettingsFile(path, RulingsFile, "rulings")
        except Problems as refused:
            return Rulings(problems=refused.problems)
        inputs = tuple(file.inputs)
        for number, ruling in enumerate(file.values.get("ruling", ()), start=1):
            if ruling.whole:
                where = place(FILE, f"ruling[{number}]")
                resolve({**ruling, "ballot": str(ruling["ballot"])}, where, election, rulings, problems)
        problems += file.problems
    rulings += rulings_beside(election, sheets, problems)
    problems += [*doubles(rulings), *left_over(rulings), *not_meant(election, rulings)]
    scanned = any(PICTURE in row for sheet in sheets for row in sheet.rows[:1])
    problems += [_undecided(line, scanned=scanned) for line in open_lines(election, sheets, rulings)]
    return Rulings(tuple(rulings), inputs, tuple(problems))


def rulings_beside(election: Election, sheets: Iterable[Table], problems: list[Problem] | None = None) -> list[Ruling]:
    """Return the rulings in the sheets 裁定 of ballot workbooks; what is wrong with them is added to `problems`."""
    rulings: list[Ruling] = []
    for sheet in sheets:
        if holds_rulings(sheet.sheet):
            _of_sheet(sheet, election, rulings, [] if problems is None else problems)
    return rulings


def left_behind(election: Election, sheets: Iterable[Table], applied: Iterable[Ruling] = ()) -> list[Problem]:
    """Warn of rulings in a workbook that is not itself counted, a second entry or one that is converted (T511).

    Where one that is `applied` says otherwise of the same place, both are named: the one cannot be added to the other.
    """

    def where(one: Ruling) -> tuple[object, ...]:
        return one.contest, number_key(one.ballot), one.places

    counted: dict[object, list[Ruling]] = {}
    for one in applied:
        counted.setdefault(where(one), []).append(one)
    flaws: list[Problem] = []
    lost: dict[str, Ruling | None] = {}
    for one in rulings_beside(election, sheets, flaws):
        rivals = [other for other in counted.get(where(one), ()) if not are_other_teams(one.file, other.file)]
        if all((other.read_as, other.name) != (one.read_as, one.name) for other in rivals):
            lost[one.place] = rivals[0] if rivals else None
    for flaw in errors_among(flaws):  # somebody has ruled, though not in due form
        lost.setdefault(flaw.place, None)
    return [_not_applied(*each) for each in lost.items()]


def _not_applied(where: str, rival: Ruling | None) -> Problem:
    if rival is None:
        return warning(
            "T511", where, say("这条裁定不在用来计票的文件里，不会计入"), say("要照它计的，写进 rulings.toml")
        )
    found = say(
        "票号{ballot}的同一处，这里与 {other} 裁定得不一样；计入的是那一条", ballot=rival.ballot, other=rival.place
    )
    return warning("T511", where, found, say("请监票人对照选票确认是哪一条；是这一条的，改正那一条"))


def holds_rulings(name: str) -> bool:
    """Tell whether a sheet, or a file without its ending, is called rulings.

    >>> [holds_rulings(name) for name in ("裁定", "裁定表", "存疑票裁定 (2)", "裁定说明", "党委委员")]
    [True, True, True, False, False]
    """
    return SHEET in name and not name.strip().rstrip(")）").endswith(
        ("说明", "办法", "流程", "裁定后", "裁定前", "未裁定")
    )


def looks_like_rulings(grid: Grid) -> bool:
    """Tell whether a sheet of another name has the headings of rulings and something below them."""
    wanted = {column.headings[0] for column in COLUMNS if column.required}
    rows = grid.rows_with(lambda text: text.strip() in wanted, 10, digits=False)
    return any(wanted <= {*map(str.strip, grid.row_texts(row))} and row + 1 < grid.rows for row in rows)


def not_called_rulings(grid: Grid) -> Problem:
    """Return the problem of a sheet that `looks_like_rulings` (T511); that of a text file has no name to change."""
    if not grid.sheet:
        return error(
            "T511",
            grid.place(),
            say("像是裁定；文本表格里的裁定不读"),
            say("另存为 .xlsx，工作表改名为“裁定”；或写进 rulings.toml"),
        )
    found = say("工作表“{sheet}”像是裁定，名称里却没有“裁定”，没有读入", sheet=grid.sheet)
    return error("T511", grid.place(), found, say("改名为“裁定”；不是裁定的，移到别的文件"))


def left_in_folder(election: Election, given: Collection[Path]) -> list[Problem]:
    """Refuse workbooks called rulings that lie in the election's folder and were not given with the ballots (T511)."""
    folder = election.folder
    folders = {folder} | {path.parent for path in given if path.parent.parent == folder and path.parent.name != ".."}
    beside = sorted(path for one in folders if isinstance(one, Path) and one.is_dir() for path in one.iterdir())
    found = say("文件名像是裁定，没有和选票一起给出，没有读入")
    remedy = say("写在 tally count 后面，和录入表一起给出；不用的，移到别的文件夹")
    as_text = say("另存为 .xlsx，工作表改名为“裁定”；或写进 rulings.toml")
    as_text = say("{first}；{then}", first=as_text, then=say("这个文件移到别的文件夹"))
    return [
        error("T511", path.name, found, as_text if path.suffix.lower() in DELIMITED else remedy)
        for path in beside
        if holds_rulings(path.stem)
        and path.suffix.lower() in SHEETS
        and path not in given
        and path.name[0] not in "~."
        and not is_a_blank_form(path)
    ]


def is_a_blank_form(path: Path) -> bool:
    """Whether a workbook has the headings of rulings on every sheet that holds anything, and names no ballot."""
    with suppress(Problems, OSError):
        book = open_workbook(path, path.name)
        tables = [table for table in map(book.table, book.sheet_names) if any(map(any, table.rows))]
        lines = [(table, read_rows(table, COLUMNS)) for table in tables]
        headed = not any(errors_among(read.problems) or [*_above_the_heading(table)] for table, read in lines)
        return headed and all(is_foot(table, row.number) for table, read in lines for row in read.rows)
    return False


def open_lines(election: Election, sheets: Iterable[Table], rulings: Sequence[Ruling]) -> list[Ruling]:
    """Return the lines of the sheets 裁定 whose 认定为 waits for a person, as rulings that say nothing yet.

    A line is closed too by a ruling for its place, or one that voids its ballot, that stands elsewhere.
    """
    waiting = []
    for sheet in sheets:
        if holds_rulings(sheet.sheet) and any(map(any, sheet.rows)):
            for row in read_rows(sheet, COLUMNS).rows:
                contest = contest_called(row["contest"], election) if _is_open(row) else None
                if contest is not None:
                    column = row["column"].strip()
                    candidate, position = place_called(column, contest)
                    where = sheet.place(row.number, row.columns["read_as"])
                    file = sheet.file if election.numbering == "per-file" else ""
                    line = Ruling(contest.id, row["ballot"].strip(), column, ReadAs.UNCLEAR, "", "", file,
                                  candidate, position, place=where)  # fmt: skip
                    waiting.append(line)
    decided = {key for ruling in rulings for key in _keys(ruling)}
    void = {_keys(ruling)[0][:3] for ruling in rulings if ruling.read_as is ReadAs.VOID}
    # A ruling that names no file is of the one that has its 票号; where several have, the count refuses it.
    places = ((line, [_keys(one)[0] for one in (line, replace(line, file=""))]) for line in waiting)
    return [line for line, keys in places if not any(key in decided or key[:3] in void for key in keys)]


def _is_open(row: Row) -> bool:
    """Whether a line lacks nothing but what the place is read as: the reader of scans leaves such lines to people."""
    return (
        "read_as" in row.columns
        and not row["read_as"]
        and all(row[key] for key in ("contest", "ballot", "by", "reason"))
    )


def _illegible(read_as: str) -> bool:
    """Whether a person confirms of a scanned box that it cannot be read."""
    return WORDS.get(read_as.strip().lower()) is ReadAs.UNCLEAR or fold(read_as) in ILLEGIBLE_WORDS


def _keys(ruling: Ruling) -> list[tuple[object, ...]]:
    """Return the places that a ruling decides, its own first: a name with its sign decides both."""
    beside = ruling.column.endswith("符号")
    where = (ruling.contest, number_key(ruling.ballot), ruling.file, ruling.candidate, ruling.position)
    return [(*where, beside), *([(*where, True)] if f"sign {ruling.position}" in ruling.places else [])]


def _undecided(line: Ruling, *, scanned: bool) -> Problem:
    if not scanned:
        found = say("这一行裁定没有填：{columns}", columns=("认定为",))
        return error("T395", line.place, found, say("补全这一行，或删去"))
    if line.whole and line.column in ("", "整票"):  # else its name is no longer in the list
        found = say("扫描件上，格子以外有笔迹，还没有人认定")
        return error("T830", line.place, found, say("看图或原票，在“认定为”写 有效 或 无效；或在 tally desk 认定"))
    return error(
        "T830",
        line.place,
        say("扫描件上有看不准的地方，还没有人认定"),
        say(
            "看图在“认定为”写 赞成、不赞成、弃权 或 部分无效；另选他人写 姓名：某某，没有写人的写 不计入；"
            "或在 tally desk 认定"
        ),
    )


def _of_sheet(table: Table, election: Election, rulings: list[Ruling], problems: list[Problem]) -> None:
    if not any(cell.strip() for row in table.rows for cell in row):
        problems += noted(table)  # a photograph of the signed paper
        return
    read = read_rows(table, COLUMNS)
    pictured = any(PICTURE in row for row in table.rows[:1])  # a scan's boxes stand beside their lines
    problems += [problem for problem in read.problems if not (pictured and problem.code == "T808")]
    if any(problem.code in ("T251", "T253") for problem in read.problems):
        return
    boxes = {row for row, _ in table.shapes}  # a line that people have added is about a box that was read
    problems += _above_the_heading(table)
    problems += said_around(table, read.rows)
    for row in read.rows:
        missing = [
            column.headings[0] for column in COLUMNS if not row[column.key] and column.key not in ("column", "file")
        ]
        where = table.place(row.number, row.columns["ballot"])
        problems += (*taken_back(table, row, election), *on_anothers_sheet(table, row, election))
        if is_foot(table, row.number):
            problems.append(info("T318", table.place(row.number), say("这一行是表下的说明，没有读入")))
        elif _is_open(row):
            problems += (
                () if contest_called(row["contest"], election) else [no_such_contest(row["contest"], where, election)]
            )
        elif (
            pictured
            and (UNSURE in row["reason"] or row.number in boxes)
            and _illegible(row["read_as"])
            and row["column"].strip() not in WHOLE
        ):
            continue  # the cell says already that nobody can read it
        elif missing:
            found = say("这一行裁定没有填：{columns}", columns=tuple(missing))
            problems.append(error("T395", where, found, say("补全这一行，或删去")))
        else:
            file = table.file if election.numbering == "per-file" else ""
            problems += of_another_file(table, row, read.rows) if file and not row["file"] else ()
            filled = {key: text for key, text in row.values.items() if text}
            resolve({"file": file, "team": team_beside(table, row), **filled}, where, election, rulings, problems)


def _above_the_heading(table: Table) -> Iterator[Problem]:
    """Refuse lines that stand where a title would (T330): sorting by 票号 puts the heading below them."""
    for number, row in enumerate(table.rows):
        texts = [text.strip() for text in row]
        if not {*texts}.isdisjoint(COLUMNS[1].headings):
            return
        if any(map(str.isdecimal, texts)) and any(text in WORDS or A_NAME.fullmatch(text) for text in texts):
            yield error("T330", table.place(number), say("这一行像是裁定，却在表头上面"), say("把表头移回第一行"))
