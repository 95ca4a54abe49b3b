"""One or two candidates whom their workbook sets apart (单独标出的人): by a tick, or on a sheet of their own.

They are found by where they stand, since no list of words for leaving ends. The words decide only how much is said.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.candidate_notes import denies, puts_in_doubt
from tally.names.normalise import name_key
from tally.sheets.table import Table
from tally.sheets.workbook import open_workbook

_SHEETS, _ROWS, _COLUMNS, _NAME = 12, 300, 64, 20  # looked at; characters
_FEW = 2  # people
_NO = regex(r"(?i)[否无不×✕✗☐□x0n]?|[-—－/／]+|没有|不是|no|false")
_YES = regex(r"(?i)[是有已√✓✔☑■●○*★▲1y]|yes|true")
_A_DAY = regex(r"[\d年月日./-]{4,11}")
_OF_A_LIFE = regex("[上历往]一?届|曾|原单位|出生|入党|参加工作")

_Cells = Mapping[str, tuple[int, int]]  # where each person's name stands


@frozen
class Apart:
    """Some people, and the `words` that head their column or sheet at `place`."""

    place: str
    words: str
    names: tuple[str, ...]
    gone: bool  # whether the words are known to say that they do not stand


def set_apart(election: Election) -> Iterator[Apart]:
    """Yield who still stands and is set apart under words that are not known merely to describe a person."""
    out = {name_key(name) for contest in election.contests for name in contest.withdrawn or ()}
    lists = [{name_key(who.name) for who in contest.candidates} for contest in election.contests]
    for table in _sheets(election):
        cells = _names(table, set().union(*lists))
        whole = [people for people in lists if people and people <= cells.keys()]
        found = [one for people in whole for one in _in_columns(table, {key: cells[key] for key in sorted(people)})]
        for one in found if whole else _on_a_sheet(table, cells):
            if puts_in_doubt(one.words) and not _OF_A_LIFE.search(one.words) and not out.issuperset(one.names):
                yield one


def gone_by_the_list(election: Election, said: Sequence[Problem] = ()) -> Iterator[Problem]:
    """Warn of those set apart as no longer standing (T885), unless their name was `said` in a warning."""
    told = " ".join(str(one.found) for one in (*election.remarks, *said) if _is_of_people(one))
    for one in set_apart(election):
        if one.gone and (names := tuple(name for name in one.names if name not in told)):
            found = say("“{words}”下面有{names}，名单上仍算候选人", words=quoted(one.words), names=names)
            yield warning("T885", one.place, found, say("退出的，写 withdrawn，再核对差额；没有退出的，不用改"))


def _is_of_people(problem: Problem) -> bool:
    return problem.code in ("T279", "T885") and problem.severity is Severity.WARNING


def _sheets(election: Election) -> Iterator[Table]:
    for name in dict.fromkeys(file.path for file in election.inputs if file.role == "candidates"):
        with suppress(Problems):  # a list in a text
            book = open_workbook(election.folder / name, name)
            yield from map(book.table, book.sheet_names[:_SHEETS])


def _names(table: Table, people: set[str]) -> _Cells:
    """Return the first cell that holds each of some people."""
    found: dict[str, tuple[int, int]] = {}
    for row, texts in enumerate(table.rows[:_ROWS]):
        for column, text in enumerate(texts[:_COLUMNS]):
            if 0 < len(text) <= _NAME and (key := name_key(text)) in people:
                found.setdefault(key, (row, column))
    return found


def _in_columns(table: Table, cells: _Cells) -> Iterator[Apart]:
    """Yield the few who have a tick or a day where all others have a no or nothing, or the other way round."""
    top, few = min(row for row, _ in cells.values()), min(_FEW, len(cells) // 3)
    for column, heading in enumerate(table.rows[top - 1][:_COLUMNS] if top else ()):
        texts = {name: table.text(row, column).strip() for name, (row, _) in cells.items()}
        without = tuple(name for name, text in texts.items() if _NO.fullmatch(text))
        ticked = tuple(name for name, text in texts.items() if _YES.fullmatch(text) or _A_DAY.fullmatch(text))
        if len(without) + len(ticked) < len(texts):
            continue
        if 0 < len(ticked) <= few:
            yield Apart(table.place(cells[ticked[0]][0], column), heading.strip(), ticked, denies(heading))
        elif 0 < len(without) <= few and all(_YES.fullmatch(texts[name]) for name in ticked):
            yield Apart(table.place(cells[without[0]][0], column), heading.strip(), without, gone=False)


def _on_a_sheet(table: Table, cells: _Cells) -> Iterator[Apart]:
    """Yield the few candidates of a sheet that has no more of them, with its title where that tells more than its
    name."""
    if 0 < len(cells) <= 2 * _FEW:
        top = min(cells.values())
        titles = ("".join(texts) for texts in table.rows[: top[0]] if sum(map(bool, texts)) == 1)
        words = next((text for text in (table.sheet, *titles) if denies(text)), table.sheet)
        yield Apart(table.place(*top), words, tuple(cells), denies(words))
