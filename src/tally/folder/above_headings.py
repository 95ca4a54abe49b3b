"""People who stand above the headings of their list (排到表头上面的人), where titles are skipped.

A spreadsheet that takes the heading row for one more person sorts 姓名 in among the names.
"""

from __future__ import annotations

from collections.abc import Iterator

from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.folder.columns import Rows
from tally.names.normalise import normalise
from tally.names.titles import is_likely_name
from tally.names.unlike_names import is_like_a_name
from tally.sheets.annotations import annotates, is_remark
from tally.sheets.table import Table

_OF_A_TITLE = regex("[镇乡村县区市委册表单会选]$|街道|社区|党员|代表")
_OF_A_PERSON = regex("[男女汉]|(?!.*民族).{1,4}族|(正式|预备)党员")
_AN_EXAMPLE = regex(r"\W*[示样范举]?例[如子]?\W*")
_NAMED = 5


def above_headings(table: Table, sheet: Rows) -> Iterator[Problem]:
    """Refuse rows above the headings that tell of a person as those below do (T260); warn of those that have no more
    than a likely name there (T278), which may be a place, or who made the list."""
    at = sheet.columns["name"]
    listed = {normalise(row["name"]).key for row in sheet.rows if sheet.header}
    sure, likely = list[int](), list[int]()
    for number in range(sheet.header):
        name = normalise(table.text(number, at)).key
        beside = {column: text for column, cell in enumerate(table.rows[number]) if (text := cell.strip())}
        if annotates(beside.pop(at, "")) or name in listed or any(map(_is_a_label, beside.values())):
            continue
        if is_like_a_name(name) and any(_tells_of_a_person(table, sheet, *cell) for cell in beside.items()):
            sure.append(number)
        elif is_likely_name(name) and not _OF_A_TITLE.search(name):
            likely.append(number)
    if above := sorted(sure + likely):
        names = tuple(table.text(number, at).strip() for number in above[:_NAMED])
        found = say("表头上面有{count}行像是人，没有算在名单里：{names}", count=len(above), names=names)
        remedy = say(
            "排序时把表头排了进去的，把第{row}行剪切到这些人的上面；不是名单上的人，删去", row=sheet.header + 1
        )
        where = table.place(above[0], at)
        yield error("T260", where, found, remedy) if sure else warning("T278", where, found, remedy)


def _tells_of_a_person(table: Table, sheet: Rows, column: int, text: str) -> bool:
    """Whether a cell has a sex, an ethnic group or a standing, as its column has below the headings."""
    below = (table.text(row.number, column).strip() for row in sheet.rows)
    return _OF_A_PERSON.fullmatch(text) is not None and (not sheet.rows or any(map(_OF_A_PERSON.fullmatch, below)))


def _is_a_label(text: str) -> bool:
    """Whether a cell says what its neighbour is, as 填表人： and 示例 do."""
    return text.endswith((":", "：")) or is_remark(text) or _AN_EXAMPLE.fullmatch(text) is not None
