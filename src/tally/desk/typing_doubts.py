"""Finding what the typists' files leave open (录入时的疑问), though the ballots in them can be counted."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from operator import eq
from pathlib import Path
from typing import TYPE_CHECKING

from tally.desk.desk import FIRST, SECOND, SETTLED
from tally.desk.typed import Form, TypedBallot, rows
from tally.domain.message import Message, say
from tally.domain.problem import place
from tally.double_entry.elected_by import overturned
from tally.double_entry.settlement import agreed_ballots
from tally.records.atomic import refuse_sealed, write_atomically
from tally.records.printed.paper_index import said_before
from tally.records.printed.printed_order import last_order
from tally.records.store import ENTRIES
from tally.records.typing_doubts import Open, TypingDoubt
from tally.records.vote_chain import OUT

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.desk.entries import Entries
    from tally.domain.ballot import Batch
    from tally.domain.election import Contest

DISPUTED = "disputed.json"  # by file and by the other computer's mark of a ballot, the line that has its number here


def typing_doubts(desk: Desk) -> list[TypingDoubt]:
    """Return all that is open now."""
    return [doubt for contest in desk.election().contests for doubt in _of_contest(desk, contest) if doubt.numbers]


def _of_contest(desk: Desk, contest: Contest) -> Iterator[TypingDoubt]:
    yield TypingDoubt(Open.CHANGED_SINCE, contest.office, (*_changed_since(desk, contest),))
    yield TypingDoubt(Open.AGAINST_BOTH, contest.office, _against_both(desk, contest))
    by_two = () if desk.is_double(contest) else _by_two(desk.first_entry(contest))
    yield TypingDoubt(Open.TWO_PAGES, contest.office, by_two, desk.first_of(contest))
    for typist in (FIRST, SECOND, SETTLED):
        entries = desk.typed(contest, typist)
        blank = sorted(number for number, line in entries.lines.items() if line in entries.left_blank)
        moved = {*entries.in_another_order(Form.of(contest))}
        if moved and unlike_the_paper(desk.folder, contest):  # it is the screen of now that the ballot is not like
            moved ^= entries.ballots.keys()
        yield TypingDoubt(Open.OTHER_ORDER, contest.office, (*sorted(moved),), typist)
        yield TypingDoubt(Open.OTHER_BLANKS, place(contest.office, entries.file), (*blank,))
        yield disputed(desk.folder, entries)
        yield TypingDoubt(Open.OVERWRITTEN, entries.file, desk.log(contest, typist).overwritten())
        for problem in entries.problems:  # a line without a number has left a gap, which the count finds
            if isinstance(number := problem.found.values.get("number"), int):
                yield TypingDoubt(Open.BY_HAND, problem.place, (number,))


def _by_two(entries: Entries) -> tuple[int, ...]:
    """Return the stretch in which two pages took turns. One turn alone is a page that was left open."""
    turns = [number for number, line in entries.lines.items() if line in entries.shared]
    return (*sorted(one for one in entries.ballots if min(turns) <= one <= max(turns)),) if turns[1:] else ()


def unlike_the_paper(folder: Path, contest: Contest) -> Message | None:
    """Return the first place in which the screen has another name than the ballot that was printed here."""
    names = Form.of(contest).candidates
    printed = last_order(said_before(folder / OUT).values(), contest.id, names) or names
    for nth, (name, other) in enumerate(zip(printed, names, strict=True), start=1):
        if name != other:
            values = {"nth": nth, "name": name, "other": other}
            return say("打印的选票上第{nth}个是{name}，这里是{other}：照姓名按键，不要照位置", **values)
    return None


def _changed_since(desk: Desk, contest: Contest) -> Iterator[int]:
    """Yield where one typist has come to agree with the other, against what was settled from the paper."""
    first, second, third = (desk.typed(contest, typist) for typist in (FIRST, SECOND, SETTLED))
    for number in sorted(desk.both(contest) & third.ballots.keys()):
        then = third.settles.get(third.lines[number])
        one_stands = isinstance(then, list) and any(map(eq, then[2:], desk.typed_lines(contest, number)[2:]))
        if one_stands and first.agrees(second, number) and not first.agrees(third, number):
            yield number


def _against_both(desk: Desk, contest: Contest) -> tuple[int, ...]:
    """Return the settled ballots where both typists elect the same people and the settlement others: with a pile in
    another order, the papers that were looked up are not those of the numbers."""
    election, form = desk.election(), Form.of(contest)
    first, second = (desk.typed(contest, typist).marks(form) for typist in (FIRST, SECOND))
    standing = desk.marks(contest, FIRST)
    if first == standing or second == standing or first.keys() != second.keys():
        return ()

    def pile(entry: Mapping[int, TypedBallot]) -> Batch | None:
        table = rows([replace(entry[number], number=number) for number in sorted(entry)], form)
        read = agreed_ballots(contest, [*map(tuple, table)], election, [])
        return read.batch if read else None

    agreed, one, other = map(pile, (standing, first, second))
    if agreed and one and other and overturned(election, contest, agreed, ([one], [other])):
        return (*(number for number in sorted(first) if first[number] != second[number]),)
    return ()


def disputed(folder: Path, entries: Entries) -> TypingDoubt:
    """Return the ballots that another computer has typed too, until each is saved again or the other has room."""
    lines = {line for slip, line in _disputes(folder).get(entries.file, {}).items() if slip not in entries.brought}
    return TypingDoubt(
        Open.TWO_COMPUTERS, entries.file, (*sorted(one for one, line in entries.lines.items() if line in lines),)
    )


def note_disputes(folder: Path, entries: Entries, numbers: Mapping[str, int]) -> None:
    """Keep which ballots here stand against which there, by mark; one that is brought again was asked about."""
    kept = _disputes(folder)
    known = kept.get(entries.file, {})
    if new := {slip: entries.lines[number] for slip, number in numbers.items() if slip not in known}:
        refuse_sealed(folder / OUT)
        content = json.dumps(kept | {entries.file: known | new}, ensure_ascii=False)
        write_atomically(folder / ENTRIES / DISPUTED, content.encode())


def _disputes(folder: Path) -> dict[str, dict[str, int]]:
    try:
        kept = json.loads((folder / ENTRIES / DISPUTED).read_bytes())
        return {name: {slip: int(line) for slip, line in lines.items()} for name, lines in kept.items()}
    except (OSError, ValueError, TypeError, AttributeError):
        return {}
