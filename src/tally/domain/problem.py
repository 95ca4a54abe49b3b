"""A problem (问题): what was found, where the user sees it, and what to do about it.

Readers and checks gather every problem before anything is refused, so that a counter mends a
workbook once and not eleven times.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import field
from enum import Enum

from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, Translate, say
from tally.domain.numerals import in_series

SHOWN, FEW = 3, 5  # places of one cause that are shown; a few are all shown


class Severity(Enum):
    """How far a problem reaches: an error refuses, a warning stands in the record, info is only said."""

    ERROR = "error"
    WARNING = "warning"
    INFO = "info"


@frozen
class Problem:
    """One problem.

    `code` can be read over the telephone and never changes its meaning; `place` is `file › sheet › cell`
    as the user sees it; `rule` is a rule id (M1, W6, …) or None. `cells` is how many places it speaks for: the last of
    very many problems stands for those that are not listed. One that `follows` from another goes when that is mended;
    its `traces` are warnings that may, and are said below it.
    """

    code: str
    severity: Severity
    place: str
    found: Message
    remedy: Message = NOTHING
    rule: str | None = None
    cells: int = 1
    follows: bool = False
    traces: tuple[Problem, ...] = field(default=(), compare=False)

    def as_json(self, translate: Translate = str) -> dict[str, str | None]:
        """Return the problem as the contract writes it (section 5)."""
        return {
            "code": self.code,
            "severity": self.severity.value,
            "place": self.place,
            "found": self.found.render(translate),
            "remedy": self.remedy.render(translate),
            "rule": self.rule,
        }


class Problems(Exception):  # noqa: N818 - they are many, and problems rather than errors of the program
    """Every problem that refuses an input, raised together."""

    def __init__(self, problems: Iterable[Problem]) -> None:
        self.problems = tuple(problems)
        super().__init__("\n".join(f"{p.code} {p.place} {p.found}" for p in self.problems))

    def __reduce__(self) -> tuple[type[Problems], tuple[tuple[Problem, ...]]]:
        return Problems, (self.problems,)


@frozen
class Cause:
    """One cause (起因) and all its problems: of one code, mended by one thing to do."""

    problems: tuple[Problem, ...]

    @property
    def first(self) -> Problem:
        """Return the problem met first."""
        return self.problems[0]

    @property
    def cells(self) -> int:
        """Return in how many places the cause shows."""
        return sum(problem.cells for problem in self.problems)

    @property
    def traces(self) -> tuple[Message, ...]:
        """Return a line for each warning that may come of this cause."""
        return tuple(
            say("可能由此而来，也请注意 {code}  {place}：{found}", code=one.code, place=one.place, found=one.found)
            for problem in self.problems
            for one in problem.traces
        )

    @property
    def remedy(self) -> Message:
        """Return what to do; if this is no fault, its traces are of another. A refusal must be mended anyway."""
        then = say("{remedy}。这里没有错的，再查“由此而来”的各处", remedy=self.first.remedy)
        return then if self.traces and self.first.severity is not Severity.ERROR else self.first.remedy

    @property
    def listed(self) -> tuple[Problem, ...]:
        """Return the problems that speak for one place each."""
        return tuple(problem for problem in self.problems if problem.cells == 1) or self.problems


def leading(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems without those that follow from another; never a refusal without its reason."""
    gathered = list(problems)
    first = [problem for problem in gathered if not problem.follows]
    return first if errors_among(first) else gathered


def causes(problems: Iterable[Problem]) -> list[Cause]:
    """Gather problems by their cause, in the order in which the causes were met; the files of each as people count.

    >>> unread = [error("T339", place("a", cell), say("“1”"), say("○")) for cell in ("B2", "C2")]
    >>> [(cause.first.place, cause.cells) for cause in causes([*unread, error("T338", "a", say("末尾"))])]
    [('a › B2', 2), ('a', 1)]
    """
    found: dict[tuple[object, ...], list[Problem]] = {}
    for problem in problems:
        mended_by = str(problem.remedy) or problem.found.template
        found.setdefault((problem.severity, problem.code, problem.rule, mended_by), []).append(problem)
    return [Cause(tuple(in_series(gathered, _file))) for gathered in found.values()]


def _file(problem: Problem) -> str:
    return problem.place.partition(_STEP)[0]


_STEP = " › "


def place(*parts: object) -> str:
    """Join the steps to a place.

    >>> place("ballots.xlsx", "党委委员", "D17")
    'ballots.xlsx › 党委委员 › D17'
    """
    return _STEP.join(str(part) for part in parts if part not in (None, ""))


def shared_place(places: Sequence[str]) -> tuple[str, list[str]]:
    """Return the steps that places have in common but their last ones, and what is left of each.

    >>> shared_place(["a.xlsx › 党委委员 › D17", "a.xlsx › 党委委员 › D18"])
    ('a.xlsx › 党委委员', ['D17', 'D18'])
    """
    steps = [where.split(_STEP) for where in places]
    common = 0
    while all(len(path) > common + 1 and path[common] == steps[0][common] for path in steps):
        common += 1
    return _STEP.join(steps[0][:common]), [_STEP.join(path[common:]) for path in steps]


def error(code: str, where: str, found: Message, remedy: Message = NOTHING, rule: str | None = None) -> Problem:
    """Make a problem that refuses the input."""
    return Problem(code, Severity.ERROR, where, found, remedy, rule)


def warning(code: str, where: str, found: Message, remedy: Message = NOTHING, rule: str | None = None) -> Problem:
    """Make a problem that people should know and the record keeps."""
    return Problem(code, Severity.WARNING, where, found, remedy, rule)


def info(code: str, where: str, found: Message, remedy: Message = NOTHING, rule: str | None = None) -> Problem:
    """Make a remark: how an input was understood."""
    return Problem(code, Severity.INFO, where, found, remedy, rule)


def as_recorded(problems: Iterable[Problem]) -> list[dict[str, str | None]]:
    """Return problems as a record holds them: in one order, however they were found."""
    ordered = sorted(problems, key=lambda problem: (problem.code, problem.place, str(problem.found)))
    return [problem.as_json() for problem in ordered]


def errors_among(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems that refuse the input, in their order.

    >>> [problem.code for problem in errors_among([info("T254", "", NOTHING), error("T260", "", NOTHING)])]
    ['T260']
    """
    return [problem for problem in problems if problem.severity is Severity.ERROR]


def refuse(problems: Iterable[Problem]) -> tuple[Problem, ...]:
    """Raise `Problems` if any is an error; return the rest for the record.

    >>> refuse([])
    ()
    """
    gathered = tuple(problems)
    if errors_among(gathered):
        raise Problems(gathered)
    return gathered
