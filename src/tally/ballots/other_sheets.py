"""Sheets that name the candidates beside those of the ballots (别的工作表): a forgotten pile, a summary, or a list."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_sheet import read_part, setting_of
from tally.ballots.by_hand.across import votes_across
from tally.ballots.hand_spellings import stroke_by_stroke
from tally.ballots.layouts.layout import Part
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.reading import Reading
from tally.ballots.remarks import Pile, says_faulty, says_void, speaks_of_ballots
from tally.ballots.which_layout import parts_of
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.legend import WORDS
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, place, warning
from tally.domain.regex import regex
from tally.sheets.annotations import is_result
from tally.sheets.grid import Grid
from tally.sheets.looks.misleading import noted
from tally.sheets.workbook import Workbook

_ANOTHER_LIST = regex(
    "签到|报到|领票登记|座[次位]|名[单册]|票样|样[票张]|^候选人$|分工|议程|(更正|修改)(记录|登记)|勘误"
)
_A_SITTING = regex("[上下]午$|会议$|[开闭]幕式?$")
_OF_VOTES = regex(r"\d\s*(号?选?票|张)|票号|唱票|退出|应[为是]|作废|废票|无效|[漏错][录计]|[没未]有?[录计]入?")
_OF_THE_HALL = regex(r"([实应]到|到会|出席|应选|收回|发出)\D{0,4}\d")
_NO_BALLOT = regex("签[字名]|示[例意]|[监计]票[人员]")
_OF_BALLOTS = regex("票|无效|另选|更正|补录|[一二三四五六七八九\\d]组")
_HEADINGS = 3  # rows


def look_like_ballots(
    workbook: Workbook, names: Sequence[str], shown: str, election: Election, reading: Reading
) -> list[str]:
    """Refuse sheets of ballots without a contest's name, with all that is wrong in them; return those that hold the
    sums of the others."""
    sums, first = [], ""
    for name in names:
        try:
            grid = workbook.grid(name)
            parts = parts_beside(grid, election)
        except Problems as refused:  # ballots may stand on it, with one stray cell far away or overlong
            far = (one for one in refused.problems if one.code in ("T310", "T311"))
            reading.problems += (replace(one, severity=Severity.WARNING) for one in far)
            continue
        tables = [(part.grid, part.contest) for part in parts if part.grid is not None]
        several = len(parts) > 1 or any(part.layout == "form" for part in parts)  # 求和项:某某 reads like a question
        if several and len(parts) == len(tables) and all(votes_across(*table) for table in tables):
            reading.across += tables
            continue
        if len(parts) == 1 and parts[0].layout == "matrix":
            if votes_across(grid, parts[0].contest):
                reading.across.append((grid, parts.pop().contest))
            elif any(stroke_by_stroke(grid, parts[0].contest)) or _has_no_marks(grid):  # a blackboard, a list
                parts.clear()
        # A list of errors names candidates beside 票号, like a form whose headings nobody understands.
        unread = all(part.layout == "form" and part.grid is None for part in parts)
        reading.aside += [grid] if unread else []
        misnamed = like_ballots(parts, shown, name, first)
        for part, problem in misnamed:
            first = first or name
            within_it = Reading()
            read_part(part, place(shown, name), len(parts), election, within_it)
            reading.problems += [
                problem,
                *(problem for problem in within_it.problems if problem.severity is Severity.ERROR),
            ]
            reading.refused.add(part.contest.id)
        if is_sum(name) and any(part.tallied for part in parts):
            sums.append(name)
        elif not unread and not (misnamed and first != name and all(part.grid is not None for part in parts)):
            reading.figures.append(grid)  # one sheet that is refused as ballots does for all like it
    return sums


def _has_no_marks(grid: Grid) -> bool:
    """Whether a sheet holds names, words and greater numbers, hardly any of them twice: so no sign of any typist."""
    texts = [text.strip() for text in grid.texts if text.strip()]
    signs = any(len(text) == 1 or text in WORDS or text == NUMBER_HEADING for text in texts)
    return not signs and 4 * grid.filled() <= 5 * len(texts)


def mere_lists(workbook: Workbook, names: Sequence[str], election: Election) -> list[str]:
    """Return the sheets that are called lists and hold no ballots, where one or two stand for an office: there any row
    with a name looks like headings."""
    found = []
    for name in (
        filter(_ANOTHER_LIST.search, names) if any(len(one.candidates) <= 2 for one in election.contests) else ()
    ):
        with suppress(Problems):
            grid = workbook.grid(name)
            found += [] if NUMBER_HEADING in grid.texts or parts_beside(grid, election) else [name]
    return found if len(found) < len(names) else []


def parts_beside(grid: Grid, election: Election) -> list[Part]:
    """Return what a sheet that is not counted has of the contests; nothing of a list that merely names the people."""
    parts = parts_of(grid, election.contests, setting_of(election, grid.place()))
    ticked = [part.layout for part in parts] == ["transposed"] and any(map(is_result, grid.words_within(_HEADINGS)))
    called = ticked or _ANOTHER_LIST.search(grid.sheet)
    heads = grid.rows_with("姓名".__eq__, _HEADINGS) if "签到" in grid.sheet else ()
    by_sitting = any(_A_SITTING.search(text) for row in heads for text in grid.row_texts(row))
    is_a_list = by_sitting or (called and not any(_holds_ballots(part, election) for part in parts))
    return [] if is_a_list else parts


def _holds_ballots(part: Part, election: Election) -> bool:
    """Whether what is laid out like ballots can be read so, and has more than one: names alone make a list."""
    read_part(part, "", 1, election, reading := Reading())
    return sum(pile.ballots for pile in reading.piles) > 1


def like_ballots(parts: Sequence[Part], shown: str, sheet: str, first: str = "") -> list[tuple[Part, Problem]]:
    """Refuse a sheet of ballots that bears no contest's name where others do: a copy, or forgotten (T321). The `first`
    such sheet is the example for all, so that they are one cause."""
    filled = [
        part for part in parts if (part.grid is not None and part.grid.rows > 1) or (part.tallied and not is_sum(sheet))
    ]
    remedy = say(
        "是选票的，改用所选职务作名称；几组各一张的，连第一组的一起改名为“一组党委”“二组党委”……，"
        "或计票时每一张都写明，如 {one}；是副本的，删去",
        one=f'"{shown}#{first or sheet}"',
    )
    return [
        (
            part,
            error(
                "T321",
                place(shown, sheet),
                say("工作表“{sheet}”像是{office}的选票，名称却不是", sheet=sheet, office=part.contest.office),
                say("{remedy}；是这些选票手工数的得票，改名为“汇总”，计票时就会核对", remedy=remedy)
                if part.tallied
                else remedy,
            ),
        )
        for part in filled[:1]
    ]


def numbered_on(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of a sheet whose 票号 go on from those counted, with a cell for each candidate under any heading, or
    with a shorthand that differs from ballot to ballot (T879)."""
    for head in grid.rows_with("票号".__eq__, _HEADINGS, digits=False)[:1] if piles else ():
        numbers = [text for text in grid.column_texts(grid.row_texts(head).index("票号"), head + 1) if text.isdecimal()]
        counted = {number for pile in piles for number in pile.batch.numbers or ()}
        wide = sum(map(bool, grid.row_texts(head))) > min(len(pile.contest.candidates) for pile in piles)
        wide = wide and grid.codes[:, head + 1 :].any(axis=1).sum() > 2
        follows = bool(numbers) and len(numbers[0]) < 10 and str(int(numbers[0]) - 1) in counted
        varied = sum(len(grid.used(column)) > 2 for column in grid.codes[:, head + 1 :]) > 1
        if (wide or (follows and varied)) and numbers and counted and counted.isdisjoint(numbers):
            found = say("这张工作表有{count}个票号不在所计的选票里，没有读入", count=len(numbers))
            yield warning("T879", grid.place(), found, say("是选票的，表头写全候选人的姓名，和其他选票一起计票"))


def noted_beside(grid: Grid) -> list[Problem]:
    """Warn of the comments (T807) and shapes (T808) on a sheet without ballots that may correct a count.

    Other comments explain a list, and a picture is an emblem unless it is all that a sheet such as 废票 has.
    """
    other = _ANOTHER_LIST.search(grid.sheet) or _NO_BALLOT.search(grid.sheet)
    photograph = _OF_BALLOTS.search(grid.sheet) and not other and grid.filled() <= _HEADINGS
    comments = {at: text for at, text in grid.comments.items() if _may_correct(text)}
    shapes = {at: text for at, text in grid.shapes.items() if photograph or speaks_of_ballots(text) or says_void(text)}
    return noted(replace(grid, comments=comments, shapes=shapes))


def _may_correct(comment: str) -> bool:
    if not {"=", "＝"}.isdisjoint(comment) and not any(map(str.isdecimal, comment)):  # how a figure is worked out
        return False
    return bool(_OF_VOTES.search(comment) or _OF_THE_HALL.search(comment) or says_faulty(comment))


def is_a_table(workbook: Workbook, name: str, election: Election) -> bool:
    """Whether a sheet holds figures for each candidate, and no single ballots."""
    with suppress(Problems):
        parts = parts_of(workbook.grid(name), election.contests, setting_of(election, name))
        return any(part.tallied or part.layout == "tally-sheet" for part in parts) and all(
            part.grid is None for part in parts
        )
    return False


def votes_beside_ballots(workbook: Workbook, election: Election, reading: Reading) -> None:
    """Take sheets of bare votes (T319) for a hand count, to be compared, where all else was read as single ballots;
    beside tally sheets, those that are called their sum."""
    errors = errors_among(reading.problems)
    if not errors or any(one.code != "T319" or " › " not in one.place for one in errors):
        return
    sheets = {one.place.split(" › ")[1] for one in errors}
    typed = {pile.contest for pile in reading.piles if isinstance(pile, Batch) or all(map(is_sum, sheets))}
    if reading.refused <= typed:
        reading.problems[:] = (one for one in reading.problems if one not in errors)
        reading.figures += (workbook.grid(name) for name in sorted(sheets - {grid.sheet for grid in reading.figures}))
        sums = (part for name in sorted(filter(is_sum, sheets)) for part in parts_beside(workbook.grid(name), election))
        reading.across += ((part.grid, part.contest) for part in sums if part.grid is not None)
        reading.refused.clear()
