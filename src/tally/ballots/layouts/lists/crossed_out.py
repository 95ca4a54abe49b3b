"""Names under a heading that does not say what was drawn beside them (姓名): those approved of, or those crossed out?

Where nine stand for seven seats, typing the two who were crossed out is the short way.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import PurePosixPath

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import APPROVE, OPPOSE, keys_of
from tally.ballots.layouts.lists.asked_for import approves_of_more, is_negated, says_more
from tally.ballots.layouts.lists.listed_names import read_names
from tally.domain.election import Contest
from tally.domain.legend import Legend, Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_BARE = regex(r"(候选人|姓名|人选|名单|投票)+\d*")
_AGAINST = regex("(不|未|没有?)(赞成|同意|勾?选|[画划打][○圈√勾])|反对|[划画打][掉去叉×]|被差")
_CROSSED = regex(r"[(（][×✗✘叉xX][)）]|淘汰|差掉")
_FOR = regex("(?<![不未没])(?<!没有)(赞成|同意)")
_A_KEY = regex(r"(赞成|同意)的?[^，,；;]{0,12}[画划打].{1,6}(不赞成|不同意|反对)")  # as the ballot has it
_LOOKED_AT = 500  # ballots


def crossed_out_instead(
    grid: Grid, row: int, columns: Mapping[int, str], contest: Contest, legend: Legend
) -> list[Problem]:
    """Refuse a bare heading where the title or the name of the sheet speaks of opposing alone; warn where most ballots
    would fill the seats better with those whom they do not name, or as well and nothing says which was meant (T686)."""
    if OPPOSE in columns.values():
        return []
    named = [column for column, answer in columns.items() if answer == APPROVE]
    heading, problem = grid.text(row, named[0]), unclear(grid, row, named[0], contest)
    if not _BARE.fullmatch(folded(heading)):
        return []
    if (is_negated(heading) or _AGAINST.search(heading) or _CROSSED.search(heading)) and not _FOR.search(heading):
        return [problem]
    titles = [PurePosixPath(grid.file).stem, grid.sheet, *(text for at in range(row) for text in grid.row_texts(at))]
    titles = [text for text in titles if not _A_KEY.search(text)]
    if any(map(_AGAINST.search, titles)) and not any(map(_FOR.search, titles)):
        return [problem]
    keys, rows = keys_of(contest), range(row + 1, min(grid.rows, row + 1 + _LOOKED_AT))
    said = {text: read_names(text, keys, APPROVE) for text in {grid.text(at, one) for at in rows for one in named}}
    ballots = ([said[grid.text(at, column)] for column in named] for at in rows)
    sizes = [sum(len(cell.words) for cell in cells) for cells in ballots if not any(cell.rest for cell in cells)]
    people, seats = len(contest.candidates), contest.seats
    turned = sum(size > 0 and abs(people - size - seats) + 1 < abs(size - seats) for size in sizes)
    crossing = legend.empty is Mark.APPROVE and bool(legend.oppose)
    open_ = 2 * turned > len(rows) or (_either_way(contest) and (crossing or not any(map(_FOR.search, titles))))
    return [replace(problem, severity=Severity.WARNING)] if open_ else []


def oddly_asked(grid: Grid, row: int, column: int, question: str, contest: Contest) -> list[Problem]:
    """Warn of a form's question with unknown words, where the number of ticks cannot show what they meant (T686)."""
    unknown = says_more(question, contest.office) or approves_of_more(question, contest.office)
    if not (_either_way(contest) and unknown):
        return []
    found = say("题目是“{text}”，勾选的人都计作了赞成", text=question.strip()[:30])
    return [replace(unclear(grid, row, column, contest), found=found, severity=Severity.WARNING)]


def _either_way(contest: Contest) -> bool:
    """Whether those left out are about as many as those elected."""
    return abs(len(contest.candidates) - 2 * contest.seats) <= 1


def unclear(grid: Grid, row: int, column: int, contest: Contest) -> Problem:
    """Return the problem of a heading that does not say what the names under it are (T686)."""
    found = say("“{heading}”下面写的是{office}候选人的姓名，分不清是赞成的还是不赞成的",
                heading=grid.text(row, column).strip()[:30], office=contest.office)  # fmt: skip
    remedy = say("把这一列的表头改为“{office}赞成的候选人”，或“{office}不赞成的候选人”", office=contest.office)
    return error("T686", grid.place(row, column), found, remedy)
