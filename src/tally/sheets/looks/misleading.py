"""The problems of cells that look otherwise than they read: struck out, not to be seen, shown as another sign.

Ballots and lists of people are asked the same.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from typing import Protocol

from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.table import Flaw

Notes = Mapping[tuple[int, int], str]
FlawsByCell = Mapping[tuple[int, int], Flaw]
_LINES = {
    Flaw.STRUCK: say("打了删除线"),
    Flaw.PARTLY_STRUCK: say("有一部分打了删除线"),
    Flaw.CROSSED: say("被单元格的斜线划过"),
}
REFUSED = frozenset(
    {*_LINES, Flaw.UNSEEN, Flaw.ERROR_VALUE, Flaw.FORMULA_WITHOUT_VALUE}
)  # of the others people are warned
_OF_HEADINGS = (Flaw.STRUCK, Flaw.PARTLY_STRUCK, Flaw.WORDED, Flaw.SHOWN_OTHERWISE, Flaw.PERHAPS)
_OF_A_PERSON = ("姓名", "候选人", "候选人姓名")  # headings
_OF_THE_ROW = say("不算的，删去这一行；仍然算的，取消删除线")
OF_A_BALLOT = say("{remedy}。无效票不要删：取消删除线，在“整票无效”一列写原因", remedy=_OF_THE_ROW)
_OF_THE_WITHDRAWN = say(
    "{remedy}。退出的候选人，选票上印着的不要删：取消删除线，在 election.toml 的 [[contest]] 下写 withdrawn",
    remedy=_OF_THE_ROW,
)
_OF_A_ROW = ("票号", "序号", "编号", "选票编号", "张数")  # headings
_LONGEST = 20  # characters of a cell that a sentence shows
_LISTED = 50  # further comments
_NAMED = 3  # cells that a sentence names
_CORRECTS = regex(r"作废|废票|无效|划[掉去]|不算|不计|应[为是该]|改[为成]|[录填输写打看]错|错了|漏[录填了]|重复|退出")


class Sheet(Protocol):
    """A grid of ballots or a table of people."""

    @property
    def comments(self) -> Notes:
        """The comments by cell."""

    @property
    def shapes(self) -> Notes:
        """What is drawn over cells, by the cell where it begins."""

    def text(self, row: int, column: int) -> str:
        """Return the cell's text."""

    def place(self, row: int, column: int | None = None) -> str:
        """Return where the cell, or a whole row, stands for the user."""


_CELLS = 1000  # with comments, that are listed


def misleading(
    sheet: Sheet, flaws: FlawsByCell, rows: Collection[int], columns: Collection[int], heading: int | None = None
) -> list[Problem]:
    """Return what is seen otherwise than it reads in these rows and columns, and in the `heading` row.

    T801 struck out, or a line through the cell; T802 not to be seen; T806 a comment that corrects its cell; and two
    warnings: T803 shown as another sign, which was read, T805 perhaps shown otherwise by a format.
    """
    problems = [*_corrected(sheet, rows)]
    looks = {at: flaw for at, flaw in flaws.items() if not flaw.lost and at[1] in columns}
    if not looks:
        return problems
    looks = {
        at: flaw for at, flaw in sorted(looks.items()) if at[0] in rows or (at[0] == heading and flaw in _OF_HEADINGS)
    }
    problems += _struck(sheet, looks, columns, min(rows, default=0) - 1 if heading is None else heading)
    problems += [_unseen(sheet, *at) for at, flaw in looks.items() if flaw is Flaw.UNSEEN]
    problems += _worded(sheet, [at for at, flaw in looks.items() if flaw is Flaw.WORDED], len(rows))
    shown = [at for at, flaw in looks.items() if flaw is Flaw.SHOWN_OTHERWISE]
    perhaps = [at for at, flaw in looks.items() if flaw is Flaw.PERHAPS]
    problems += [_shown_otherwise(sheet, *shown[0], len(shown))] if shown else []
    return problems + ([_perhaps(sheet, *perhaps[0], len(perhaps))] if perhaps else [])


def noted(sheet: Sheet, *, of_people: bool = False) -> list[Problem]:
    """Warn of what lies over a sheet's cells, which nobody reads: T807 comments, T808 shapes and pictures."""
    problems = []
    if sheet.comments:
        cells = sorted(sheet.comments.items())
        each = {_last_line(text): at for at, text in reversed(cells)}
        notes = [f"{_cell(sheet, each[text])}“{text}”" for text in sorted(each, key=each.__getitem__)]
        first: tuple[str | Message, ...] = tuple(notes[:_NAMED])
        if rest := notes[_NAMED:]:  # the first few may be harmless
            first += (say("另有{count}种说法，都要看（加 --verbose）", count=len(rest)),)
        found = say("有{count}格有批注，没有读入：{notes}", count=len(cells), notes=first)
        remedy = say("批注若说到这张票怎样算，写进备注或整票无效一列")
        remedy = say("批注若说到谁该在名单上，照它改名单；无关的，不用改") if of_people else remedy
        problems.append(warning("T807", sheet.place(*cells[0][0]), found, remedy))
        problems += (info("T807", sheet.place(*cells[0][0]), say("还写着{note}", note=note)) for note in rest[:_LISTED])
        if len(cells) > len(notes):  # a comment that stands in many cells is quoted once
            every = tuple(_cell(sheet, at) for at, _ in cells[:_CELLS])
            problems.append(info("T807", sheet.place(*cells[0][0]), say("有批注的格：{cells}", cells=every)))
    if sheet.shapes:
        shapes = sorted(sheet.shapes.items(), key=lambda shape: (not shape[1], shape))[:_NAMED]  # words say most
        first = tuple(_cell(sheet, at) + (f"“{quoted(text)}”" if text else "") for at, text in shapes)
        found = say("表上画有{count}个图形、图片或控件，没有读入：{cells}", count=len(sheet.shapes), cells=first)
        remedy = say("用它们打勾、划去的，改成在格里录入符号")
        problems.append(warning("T808", sheet.place(*min(sheet.shapes)), found, remedy))
    return problems


def _corrected(sheet: Sheet, rows: Collection[int]) -> Iterator[Problem]:
    for at, text in sorted(sheet.comments.items()):
        if at[0] in rows and _CORRECTS.search(text):
            found = say("这一格的批注写着“{text}”", text=_last_line(text))
            yield error("T806", sheet.place(*at), found, say("按批注改好，再删去批注；存疑的由监票人裁定"))


def _cell(sheet: Sheet, at: tuple[int, int]) -> str:
    return sheet.place(*at).rpartition(" › ")[2]


def _last_line(text: str) -> str:
    """Return what a comment says; its first line is often who wrote it."""
    return (text.splitlines() or [""])[-1].strip()[:_LONGEST]


def _struck(sheet: Sheet, looks: FlawsByCell, columns: Collection[int], heading: int) -> Iterator[Problem]:
    """Yield a problem for each struck cell, and a single one for a row all of which is struck."""
    by_row: dict[int, list[int]] = {}
    for (row, column), flaw in looks.items():
        if flaw in _LINES:
            by_row.setdefault(row, []).append(column)
    titles = {column: "".join(sheet.text(heading, column).split()) for column in columns}
    gone = {*by_row.get(heading, ())}  # with its heading, a column is one cause
    of_people = not {*titles.values()}.isdisjoint(_OF_A_PERSON) and "票号" not in titles.values()
    of_a_row = _OF_THE_WITHDRAWN if of_people else OF_A_BALLOT
    for row, struck in by_row.items():
        if 1 < len(struck) == sum(sheet.text(row, column).strip() != "" for column in {*columns}):
            yield error("T801", sheet.place(row), say("整行被划掉"), of_a_row)
            continue
        for column in struck:
            found = say("“{text}”{line}", text=_short(sheet, row, column), line=_LINES[looks[row, column]])
            named = (
                of_people
                and titles.get(column) in (*_OF_A_PERSON, *_OF_A_ROW)
                and looks[row, column] is not Flaw.PARTLY_STRUCK
            )
            remedy = (
                of_a_row
                if named
                else _instead_of_a_line(looks[row, column], titles.get(column, ""), heads=column in gone)
            )
            yield error("T801", sheet.place(row, column), found, remedy)


def _instead_of_a_line(flaw: Flaw, title: str, *, heads: bool) -> Message:
    """Say what to do with a struck cell under a `title`, or one that `heads` its column: an emptied cell would lose a
    corrected mark, and leave a ballot without its number or a column without its name."""
    if flaw is Flaw.PARTLY_STRUCK:
        remedy = say("只删去划掉的字，留下其余的；划错了的，取消删除线")
        names = re.search("^(赞成|同意).*(候选人|名单)", title)
        return say("{remedy}。划掉是表示不赞成的，把他移到“不赞成的候选人”一列", remedy=remedy) if names else remedy
    if heads and re.search("无效|废|另选|备注|张数", title):
        return say("这一列不要了的，删去它；仍然算的，取消删除线")
    if heads:
        return say("取消删除线；是候选人退出了的，再在 election.toml 的 [[contest]] 下写 withdrawn")
    if title in _OF_A_ROW:
        return OF_A_BALLOT
    return say("作废的，清空这一格；仍然有效的，取消删除线")


def _unseen(sheet: Sheet, row: int, column: int) -> Problem:
    found = say("这一格有“{text}”，却看不见（字与底色相同、字太小，或格式不显示它）", text=_short(sheet, row, column))
    return error("T802", sheet.place(row, column), found, say("该有的，改成看得见的；不该有的，清空这一格"))


def _shown_otherwise(sheet: Sheet, row: int, column: int, cells: int) -> Problem:
    found: Message = say(
        "有{count}格显示的（如“{text}”）不是存下的字，已按显示的读入",
        count=cells,
        text=_short(sheet, row, column),
    )
    return warning("T803", sheet.place(row, column), found, say("核对这些格；最好直接录入符号，不用数字格式或符号字体"))


def _worded(sheet: Sheet, cells: list[tuple[int, int]], rows: int) -> Iterator[Problem]:
    """Warn of words that a number format adds; those of a whole column, such as 柳溪001, single out nobody."""
    times = Counter(column for _, column in cells)
    if some := [at for at in cells if times[at[1]] < rows]:
        found = say("有{count}格的数字格式添了字，这些字没有读入", count=len(some))
        yield warning("T805", sheet.place(*some[0]), found, say("要紧的话直接写在格里，再把格式改回“常规”"))


def _perhaps(sheet: Sheet, row: int, column: int, cells: int) -> Problem:
    found = say("有{count}格的条件格式可能划掉、隐去或换掉内容，这里看不出；已按存下的读入", count=cells)
    return warning("T805", sheet.place(row, column), found, say("清除条件格式，核对这些格看到的是不是录入的"))


def _short(sheet: Sheet, row: int, column: int) -> str:
    return sheet.text(row, column).strip()[:_LONGEST]
