"""A list of people (名单, 名册): a sheet whose every row must name one person, and nobody may be lost from it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from tally.domain.message import say
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.above_headings import above_headings
from tally.folder.columns import Column, Row, Rows, nameless, read_rows
from tally.folder.leaving_words import denies
from tally.folder.parted_lists import TAKE_THEM_OUT, others_below
from tally.names.misnomers import misnomers
from tally.names.normalise import normalise
from tally.sheets.annotations import is_remark
from tally.sheets.table import Table

FULL_ROWS = 3  # so many rows tell what a row of this list has in it
_TO_BE_SIGNED = regex(r"(人|员|签[字名]\W?|以下空白\W*)[:：]?$")
_OF_GUESTS = regex(
    r"(\W?[\d一二三四五六七八九十]\W{0,2})?"
    "(以下[为是]?)?(列席|特邀|旁听|预备|不再提名|后备|备用|退出)(人[员选]|代表|党员|嘉宾)?(名单)?:?"
)
_COMRADE = regex(r"^(\s*\w\s*[\w·]{1,24}?)\s*同\s*志(?=\s*([（(].*)?$)")  # 李同志 may be called so
# Deleted as it stands, such a note would leave somebody eligible.
_FOLLOW_IT = say("这一行说到有人不能参选或当选：先照它改好那些人的行（名册写“身份”“处分或措施”），再删去它")


def read_people(table: Table, columns: Sequence[Column]) -> Rows:
    """Read the rows that name somebody, in the column `name`.

    Problems: those of `read_rows` and `above_headings`;
    T260 a row without a name, T276 one whose name is none; T277 (a warning) a name with
    a figure in it, T278 (a warning) a row with nothing but a name where every other one tells more, or below
    a label such as 填表人：, T317 (a warning) a hidden sheet.
    """
    sheet = read_rows(table, columns)
    wrong = misnomers([row["name"] for row in sheet.rows])
    problems = [*sheet.problems, *(above_headings(table, sheet) if "name" in sheet.columns else ())]
    if not table.visible:
        remedy = say("取消隐藏看一看；是不用的旧名单，删去它，换成现在的名单")
        problems.append(warning("T317", place(table.file, table.sheet), say("读入的名单在隐藏的工作表里"), remedy))
    named = []
    for at, row in enumerate(sheet.rows):
        if not normalise(row["name"]).key and at not in wrong:
            heading = _lone_words(table, row) if at + 1 < len(sheet.rows) else ""
            problems.append(_heads_others("T260", table, row, heading) if heading else _nobodys(table, row))
        elif _OF_GUESTS.fullmatch(normalise(row["name"]).key):
            problems.append(_heads_others("T276", table, row, row["name"].strip()))
        elif at in wrong:
            remedy = say("一行写一个人，姓名中间的间隔写“·”；还没有定的、不是人的，删去这一行")
            remedy = _FOLLOW_IT if denies(row["name"]) else remedy
            problems.append(error("T276", table.place(row.number, row.columns["name"]), wrong[at], remedy))
        else:
            named.append(_without_comrade(row))
    problems += [
        *_figures(table, named),
        *([*_bare(table, named)] or [*_signed(table, named)] or others_below(table, named)),
    ]
    return Rows(tuple(named), tuple(problems))


def _without_comrade(row: Row) -> Row:
    """Return a row without 同志 behind its name: with it, the person is nobody whom other lists and votes know."""
    said = _COMRADE.match(row["name"])
    return replace(row, values={**row.values, "name": said[1] + row["name"][said.end() :]}) if said else row


def _nobodys(table: Table, row: Row) -> Problem:
    """Return the problem of a row without a name (T260); one that is a note is quoted."""
    filled = [text.strip() for text in table.rows[row.number] if text.strip()]
    if filled[2:] or any(map(str.isdecimal, filled)) or not denies(note := " ".join(filled)):
        return nameless(table, row)
    return error("T260", table.place(row.number), say("这一行没有姓名，写着“{note}”", note=quoted(note)), _FOLLOW_IT)


def _lone_words(table: Table, row: Row) -> str:
    """Return the words that a row has before the names' column, if it has nothing else."""
    filled = [(at, text.strip()) for at, text in enumerate(table.rows[row.number]) if text.strip()]
    return (
        filled[0][1] if len(filled) == 1 and filled[0][0] < row.columns["name"] and not filled[0][1].isascii() else ""
    )


def _heads_others(code: str, table: Table, row: Row, heading: str) -> Problem:
    found = say("“{name}”像是小标题，不是姓名；它下面的人会当作与上面的一样", name=heading[:30])
    return error(code, table.place(row.number, row.columns["name"]), found, TAKE_THEM_OUT)


def _figures(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    for row in rows:
        name = normalise(row["name"]).written
        if any(map(str.isdecimal, name)) and not name.isascii():
            found = say("姓名“{name}”里有数字，会照样印在选票上", name=name)
            remedy = say("编号写在“序号”一列；同名的人在“区分”一列写明区别")
            yield warning("T277", table.place(row.number, row.columns["name"]), found, remedy)


def _bare(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Yield the rows that hold a name alone, where each of the others holds at least two cells more; where most hold a
    name alone, the list is merely not filled in yet."""
    filled = [sum(map(bool, row.values.values())) for row in rows]
    bare = [row for row, cells in zip(rows, filled, strict=True) if cells == 1]
    full = [cells for cells in filled if cells > 1]
    if len(full) < max(FULL_ROWS, len(bare)) or min(full) < 3:
        return
    for row in bare:
        found = say("这一行只有“{name}”，其他各栏都空着", name=row["name"][:30])
        remedy = say("核对是不是人；不是的，删去这一行")
        yield warning("T278", table.place(row.number, row.columns["name"]), found, remedy)


def _signed(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Yield the names that stand alone right below a label that waits for one, at the end of a list."""
    for row in rows[1:][-FULL_ROWS:]:
        label = table.text(row.number - 1, row.columns["name"]).strip()
        alone = sum(map(bool, row.values.values())) == 1
        if is_remark(label) and _TO_BE_SIGNED.search(label) and (alone or "空白" in label):
            found = say(
                "“{name}”写在“{label}”的下面，像是签名，却算作了名单上的人", name=row["name"][:30], label=label[:30]
            )
            yield warning(
                "T278",
                table.place(row.number, row.columns["name"]),
                found,
                say("是签名的，接在冒号后面写，或删去这一行")
                if "空白" not in label
                else say("不是名单上的人，删去这一行"),
            )
