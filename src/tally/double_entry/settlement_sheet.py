"""The sheet on which people settle differences (核对单): what is printed on it, and what they wrote beside each."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from tally.ballots.ballot_columns import NUMBER_HEADING, VOID_HEADING, meanings
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.written_cells import no_name
from tally.domain.election import Election, InputFile
from tally.domain.legend import ILLEGIBLE_WORDS, fold, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place, refuse, warning
from tally.domain.regex import regex
from tally.double_entry.compare import Comparison
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry
from tally.double_entry.look_up import HINTS
from tally.double_entry.settlement_notes import BOTH_WRONG, notes_on, settled_elsewhere
from tally.double_entry.team_entry import TEAM, Team
from tally.folder.columns import Column, Row, read_rows
from tally.names.normalise import has_chinese
from tally.names.titles import is_likely_name
from tally.sheets.paths import shown_path
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

SHEET, TITLE = "核对", "两份录入核对单"
HOW = "对照选票填写“核定”：哪一份与选票相符就填甲或乙；内容不同的，也可照选票填写（空的填“空”）。"
COLUMNS: Sequence[Column] = (
    Column("number", ("序号",), required=True),
    Column("contest", ("选票类别",)),
    Column("ballot", ("票号",)),
    Column("kind", ("差异",)),
    Column("column", ("列",)),
    Column("a", ("甲录入",)),
    Column("b", ("乙录入",)),
    Column("a_cell", ("甲位置",)),
    Column("b_cell", ("乙位置",)),
    Column("settled", ("核定",), required=True),
    Column("by", ("核定人",)),
)
_FIXED = ("contest", "ballot", "kind")
KINDS: Mapping[Difference, str] = {
    Difference.CELL: "内容不同",
    Difference.MISSING_IN_A: "甲没有这张票",
    Difference.MISSING_IN_B: "乙没有这张票",
    Difference.TWICE: "重复录入",
    Difference.SWAPPED: "次序对调",
}
A, B = frozenset({"甲", "a", "A"}), frozenset({"乙", "b", "B"})
_FIRST, _SECOND = regex("甲|第[一1][份遍]|(?<![A-Za-z])A$"), regex("乙|第[二2][份遍]|(?<![A-Za-z])B$")
_NOT_YET = regex("^(尚?[待暂未][查核定议复确]|存疑|不确定)|[?？]")  # where a signature belongs
_OF_AN_ENTRY = regex(r"[同按照以取用选]?[甲乙ABab][方份]?(录入?)?的?(对|错|是|为准|正确|有误|[√×])?的?了?")  # no name
EMPTY = frozenset({"空", "空白", "留空"})


def cells(difference: Found, at: int) -> dict[str, str]:
    """Return the row of the sheet for the `at`-th difference, by column key."""
    shown = difference.as_json()
    return {
        "number": str(at + 1),
        "contest": difference.contest.office,
        "ballot": difference.paper,
        "kind": KINDS[difference.kind],
        **{key: shown[key] for key in ("column", "a", "b", "a_cell", "b_cell")},
        "settled": "",
        "by": "",
    }


def read_settled(path: Path, election: Election) -> tuple[InputFile, Table]:
    """Return the sheet that people filled in; raises `Problems` of the workbook door, and T610 beside another one."""
    shown = shown_path(path, election.folder)
    workbook = open_workbook(path, shown)
    sheets = workbook.sheet_names
    table = workbook.table(read := SHEET if SHEET in sheets else sheets[0])
    refuse([*settled_elsewhere(table, (workbook.table(name) for name in sheets if name != read))])
    return InputFile("settled", shown, workbook.sha256), table


def settlements(election: Election, compared: Comparison, table: Table) -> tuple[dict[int, str], list[Problem]]:
    """Return what each difference, by its `id`, is settled as, and what is to be said of the sheet.

    Raises `Problems`: T610 a sheet made from other entries, T611 a difference that is not settled, T612 a settlement
    that nothing reads, T251–T256 the sheet's columns.
    """
    differences = compared.differences
    read = read_rows(table, COLUMNS)
    problems = [problem for problem in read.problems if problem.code != "T254"]
    refuse(problems)
    refuse(_foreign(table, compared.entries))
    rows = {row["number"]: row for row in read.rows if row["number"]}
    settled: dict[int, str] = {}
    for at, difference in enumerate(differences):
        row = rows.pop(str(at + 1), None)
        fixed = (*_FIXED, "column") if difference.column else _FIXED  # else it tells what to look at
        if row is None or any(
            row[key] != value.strip() for key, value in cells(difference, at).items() if key in fixed
        ):
            raise Problems([_other_differences(table)])
        text, found = _settlement(difference, row, table, election)
        problems += found
        settled[id(difference)] = text
    if rows:
        raise Problems([_other_differences(table)])
    problems += _added(table, read.rows)
    problems += notes_on(table, [row for row in read.rows if row["number"]], _printed(election, compared))
    problems += _called_the_other(compared.entries, table)
    refuse(problems)
    return settled, problems


def _printed(election: Election, compared: Comparison) -> list[str]:
    """Return the words that the program puts on the sheet, besides the differences."""
    files = [text for entry in compared.entries for file in entry.files for text in (file.path, file.sha256)]
    return [
        *own_names(election),
        *files,
        TITLE,
        HOW,
        *map(str, HINTS),
        *(column.headings[0] for column in COLUMNS),
    ]


def _foreign(table: Table, entries: tuple[Entry, Entry]) -> list[Problem]:
    texts = {cell.strip() for row in table.rows for cell in row}
    missing = [file.path for entry in entries for file in entry.files if file.sha256 not in texts]
    first = {cell.strip() for row in table.rows if "甲" in row[:1] for cell in row}
    if not missing and first and any(file.sha256 not in first for file in entries[0].files):
        found = say("两份录入的先后与核对单上的甲、乙相反")
        return [error("T610", place(table.file, table.sheet), found, say("把命令里的两个文件对调"))]
    if not missing:
        return []
    found = say("这张核对单不是由 {files} 现在的内容做出的", files=tuple(dict.fromkeys(missing)))
    return [error("T610", place(table.file, table.sheet), found, say("重新运行 tally reconcile … --out，再核定一次"))]


def _called_the_other(entries: tuple[Entry, Entry], table: Table) -> Iterator[Problem]:
    """Warn where the entry that the sheet calls 甲 is called 乙 by its paths, and the other way round (T613)."""
    first, second = ([file.path.rpartition(".")[0] for file in entry.files] for entry in entries)
    if all(map(_SECOND.search, first)) and all(map(_FIRST.search, second)):
        found = say("核对单上的“甲”是 {first}，“乙”是 {second}，与文件名相反", first=(*first,), second=(*second,))
        yield warning(
            "T613", place(table.file, table.sheet), found, say("照文件名填了甲、乙的，把“核定”一列对调，再核定一次")
        )


def _added(table: Table, rows: Iterable[Row]) -> Iterator[Problem]:
    """Refuse lines that people have added, for a ballot that both typed alike and wrong (T610)."""
    for row in rows:
        signed = any(text.startswith(("录入人", "监票人")) for text in table.rows[row.number])
        decides = row["settled"] and (row["ballot"] or row["column"] or row["a_cell"])
        if not (row["number"] or signed) and (decides or row["ballot"].isdecimal()):
            yield error(
                "T610", table.place(row.number), say("这一行是后加的，不是两份录入的差异，不能在这里核定"), BOTH_WRONG
            )


def _other_differences(table: Table) -> Problem:
    found = say("核对单上的各行与两份录入的差异对不上")
    remedy = say("只填“核定”和“核定人”两列；行被改动过的，重新运行 tally reconcile … --out")
    return error("T610", place(table.file, table.sheet), found, remedy)


def _settlement(difference: Found, row: Row, table: Table, election: Election) -> tuple[str, list[Problem]]:
    """Return what a difference is settled as: "甲", "乙", or what the cell holds."""
    text, where = row["settled"], table.place(row.number, row.columns["settled"])
    cell = difference.kind is Difference.CELL
    expected = say("填 甲 或 乙，或照选票填写这一格（空的填“空”）") if cell else say("填 甲 或 乙：哪一份与选票相符")
    if not text:
        found = say("第{number}处差异没有核定", number=row["number"])
        return "", [error("T611", where, found, expected)]
    if _NOT_YET.search(row["by"]):
        found = say("核定人写的是“{text}”，这一处像是还没有定", text=row["by"][:20])
        return "", [error("T611", where, found, say("对照选票核定，再写上核定人的姓名"))]
    if text in A or text in B:
        side, typed = ("a", difference.a) if text in A else ("b", difference.b)
        if cell and side in row.columns and fold(row[side]) != fold(typed):
            found = say("核对单上这一格改成了“{text}”，录入的是“{typed}”", text=row[side][:20], typed=typed[:20])
            remedy = say("把选票上的内容直接填在“核定”一列（空的填“空”）")
            return "", [error("T610", table.place(row.number, row.columns[side]), found, remedy)]
        return "甲" if text in A else "乙", []
    if cell and difference.column == VOID_HEADING and text in ("有效", "有效票"):
        return "", []
    if not cell or not _fits(difference, "" if text in EMPTY else text, election):
        return "", [error("T612", where, say("读不懂核定的“{text}”", text=text[:20]), expected)]
    return "" if text in EMPTY else text, []


def _fits(found: Found, text: str, election: Election) -> bool:
    if isinstance(found.first, Team):
        return bool(text) if found.column == TEAM else text.isdecimal() and len(text) < 10
    if found.column == NUMBER_HEADING:
        return bool(text)
    if means := meanings().get(found.column):
        return means(text) is not None
    if found.column.startswith(WRITE_IN) and not found.column.endswith(SIGN):
        return not text or fold(text) in ILLEGIBLE_WORDS or _may_be_the_name(found, text)
    sign_of_name = found.column.startswith(WRITE_IN)
    method = election.method
    return (sign_of_name and not text) or read_mark(text, method.legend, method.foreign_marks) is not None


def _may_be_the_name(found: Found, text: str) -> bool:
    """Whether a text is a third reading of a name, and no slip for 乙 (已, yi) or a word on the entries."""
    if _OF_AN_ENTRY.fullmatch(text) or no_name(text) or len(text) < 2:
        return False
    typed = found.a + found.b
    return is_likely_name(text) or not has_chinese(typed + text) or not {*text}.isdisjoint(typed)
