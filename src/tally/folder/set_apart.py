"""One or two candidates whom their workbook sets apart (单独标出的人): by a tick, or on a sheet of their own.

They are found by where they stand, since no list of words for leaving ends. The words decide only how much is said.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from statistics import mode

from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, place, warning
from tally.domain.regex import regex
from tally.folder.further_sheets import (
    COLUMNS,
    ROWS,
    beside_the_roster,
    further_sheets,
    lists_ballots,
    said_to_leave,
    sheets_of_lists,
)
from tally.folder.leaving_words import OF_A_LIFE, leaving, puts_in_doubt
from tally.names.normalise import name_key
from tally.sheets.table import Table

_FEW = 2  # people
_NO = regex(r"(?i)[否无不×✕✗☐□x0n]?|[-—－/／]+|没有|不是|正常|no|false")
_YES = regex(r"(?i)[是有已1y]|yes|true|\W\ufe0f?")
_A_DAY = regex(r"20\d\d[\d年月日./-]{2,7}|\d\d?月\d\d?日")
_OF_ORIGIN = regex(r"(所[在属])?(乡镇|街道|乡镇\W?街道\W?|党工?委)|届[次别]|版本|批次|班子|选举(单位)?")  # headings
_OF_THE_FIRST_VOTE = regex("预选(得票|赞成票?|票)数?")  # heading
_OF_THOSE_WHO_STAND = regex(  # sheets
    r"(?i)书记|主席|[镇乡]长|领导|班子|简[历介]|新[进提]|[留现连]任|裁定|[监计]票|少数民族|女|委员$|^(sheet|工作表)"
)

_Cells = Mapping[str, tuple[int, int]]  # where each person's name stands


@frozen
class Apart:
    """Some people under the heading, or on the sheet, at `place`. Where they are `gone`, `words` are those that say so,
    and else all that it is called."""

    place: str
    words: str
    names: tuple[str, ...]
    gone: bool


def set_apart(election: Election) -> Iterator[Apart]:
    """Yield who still stands and is set apart under words that are not known merely to describe a person."""
    out = {name_key(name) for contest in election.contests for name in contest.withdrawn or ()}
    lists = [{name_key(who.name) for who in contest.candidates} for contest in election.contests]
    for table in sheets_of_lists(election):
        cells = _names(table, set().union(*lists))
        whole = [people for people in lists if people and people <= cells.keys()]
        found = [one for people in whole for one in _in_columns(table, {key: cells[key] for key in sorted(people)})]
        yield from (one for one in (found if whole else _on_a_sheet(table, cells)) if not out.issuperset(one.names))
    yield from (Apart(*one, gone=True) for one in said_to_leave(election, set().union(*lists) - out))


def sheets_passed_over(election: Election) -> dict[str, list[str]]:
    """Return by workbook the names of the sheets beside the lists, but for those of which a warning speaks."""
    tables, found = [*further_sheets(election), *beside_the_roster(election)], dict[str, list[str]]()
    told = [f"{one.place} › " for one in set_apart(election) if one.gone] if tables else []
    for table in tables:
        if not lists_ballots(table) and not any(
            where.startswith(f"{place(table.file, table.sheet)} › ") for where in told
        ):
            found.setdefault(table.file, []).append(table.sheet)
    return found


def gone_by_the_list(election: Election, said: Sequence[Problem] = ()) -> Iterator[Problem]:
    """Warn of those set apart as no longer standing (T885), unless their name was `said` in a warning."""
    told = " ".join(str(one.found) for one in (*election.remarks, *said) if _is_of_people(one))
    for one in set_apart(election):
        if one.gone and (names := tuple(name for name in one.names if name not in told)):
            told += " ".join(names)
            found = say("这里写着“{words}”，说的是{names}；名单上仍算候选人", words=one.words, names=names)
            yield warning("T885", one.place, found, say("退出的，写 withdrawn，再核对差额；没有退出的，不用改"))


def _is_of_people(problem: Problem) -> bool:
    return problem.code in ("T279", "T885") and problem.severity is Severity.WARNING


def _names(table: Table, people: set[str]) -> _Cells:
    """Return the first cell that names each of some people, alone or among others."""
    named = re.compile(rf"(?<!\w)({'|'.join(map(re.escape, sorted(people)))})(?:同志)?(?!\w)")
    found: dict[str, tuple[int, int]] = {}
    for row, texts in enumerate(table.rows[:ROWS] if people else ()):
        line = "".join("|".join(texts[:COLUMNS]).split())
        for one in named.finditer(line):
            found.setdefault(one[1], (row, line.count("|", 0, one.start())))
    return found


def _in_columns(table: Table, cells: _Cells) -> Iterator[Apart]:
    """Yield the few who have a tick where all others have a no or nothing, or the other way round; and those who are of
    another town or term, as a row too many from the county's table is, or had no majority in the preliminary vote."""
    top, few = min(row for row, _ in cells.values()), min(_FEW, len(cells) // 3)
    head = next((row for row in reversed(range(top)) if any(table.rows[row])), None)
    for column, heading in enumerate(table.rows[head][:COLUMNS]) if head is not None else ():
        texts = {name: table.text(row, column).strip() for name, (row, _) in cells.items()}
        without = tuple(name for name, text in texts.items() if _NO.fullmatch(text))
        filled = {name: text for name, text in texts.items() if name not in without}
        where = table.place(head or 0, column)
        if words := leaving(heading):
            ticked = tuple(name for name, text in filled.items() if _YES.fullmatch(text) or _A_DAY.fullmatch(text))
            yield from [Apart(where, words, ticked, gone=True)] if 0 < len(ticked) <= len(without) else ()
        elif _OF_ORIGIN.fullmatch(heading.strip()) and filled:
            usual = mode(filled.values())
            others = {name: text for name, text in filled.items() if text != usual}
            words = f"{heading.strip()}：{'、'.join(dict.fromkeys(others.values()))}"
            yield from [Apart(where, words, (*others,), gone=False)] if 0 < len(others) <= few else ()
        elif _OF_THE_FIRST_VOTE.fullmatch(heading.strip()) and all(map(str.isdecimal, texts.values())):
            votes = {name: int(text[:9]) for name, text in texts.items()}
            low = {name: texts[name] for name, got in votes.items() if 2 * got <= max(votes.values())}
            words = f"{heading.strip()}：{'、'.join(low.values())}"
            yield from [Apart(where, words, (*low,), gone=False)] if 0 < len(low) <= few else ()
        elif all(map(_YES.fullmatch, filled.values())) and 0 < len(odd := min((*filled,), without, key=len)) <= few:
            # What describes the many who have it may be what the few who lack it need.
            describes = OF_A_LIFE.search(heading) or (odd is not without and not puts_in_doubt(heading.strip()))
            yield from () if describes else [Apart(where, heading.strip(), odd, gone=False)]


def _on_a_sheet(table: Table, cells: _Cells) -> Iterator[Apart]:
    """Yield the few candidates of a sheet that has no more of them."""
    if 0 < len(cells) <= 2 * _FEW:
        titles = ("".join(texts) for texts in table.rows[: min(cells.values())[0]] if sum(map(bool, texts)) == 1)
        words = next(filter(None, map(leaving, (table.sheet, *titles))), "")
        if words or not _OF_THOSE_WHO_STAND.search(table.sheet):
            yield Apart(place(table.file, table.sheet), words or table.sheet, tuple(cells), gone=bool(words))
