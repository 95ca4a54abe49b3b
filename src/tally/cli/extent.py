"""How far one cause reaches (范围). Its first three cells stand in one sheet, and each sheet counts only its own."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.domain.message import Message, say
from tally.domain.problem import FEW, Cause, Problem
from tally.sheets.table import addressed


def extent(cause: Cause, shown: Sequence[Problem]) -> Iterator[Message]:
    """Yield what the problems `shown` do not tell of a cause: other signs and sheets, or the sum of all sheets."""
    signs = [{str(one.found.values.get("text", "")) for one in some} for some in (cause.listed, shown)]
    if cause.first.code == "T339" and (others := sorted(signs[0] - signs[1] - {""})):
        yield say("其中还有：{signs}", signs=(*others[:FEW], *["…"] * (len(others) > FEW)))
    sheets = Counter[str]()
    for problem in cause.problems:
        sheets[_sheet(problem)] += problem.cells
    if len(sheets) > 1 and (total := _total(cause.problems)):
        yield say("{sheets}张表合计{total}", sheets=len(sheets), total=total)
    elif addressed(cause.first.place) and sheets.keys() - {*map(_sheet, shown)}:
        each = [say("{sheet} {count}处", sheet=sheet, count=count) for sheet, count in sheets.items()]
        yield say("在{sheets}张表里：{each}", sheets=len(sheets), each=(*each[:FEW], *["…"] * (len(each) > FEW)))


def _sheet(problem: Problem) -> str:
    return problem.place.rpartition(" › ")[0] if addressed(problem.place) else problem.place


def _total(problems: Sequence[Problem]) -> Message | None:
    """Return how many cells or ballots there are in all, where each problem begins by saying how many it has."""
    said = [inner if isinstance(inner := one.found.values.get("found"), Message) else one.found for one in problems]
    count = sum(own for one in said if isinstance(own := one.values.get("count"), int))
    totals = {"有{count}格": say("{count}格", count=count), "有{count}张票": say("{count}张票", count=count)}
    return next((total for start, total in totals.items() if all(one.template.startswith(start) for one in said)), None)
