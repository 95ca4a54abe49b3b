"""What is said of a stack beside its figures (扫描的提醒): pages set aside, other names, sheets that came twice."""

from __future__ import annotations

from collections.abc import Iterator
from statistics import median

from tally.ballots.ballot_numbers import in_short
from tally.counting.twice.scanned_twice import ONE_OR_TWO
from tally.domain.election import Election
from tally.domain.message import Translate, say
from tally.domain.problem import Problem, warning
from tally.names.normalise import name_key
from tally.scanning.name_prints import NOT_EVEN_SHIFTED
from tally.scanning.pages import PageAt
from tally.scanning.reading import PageKind
from tally.scanning.stack import TELL_A_NAME, Stack
from tally.scanning.strays import WHOLE
from tally.scanning.workbook import Sheets

_EDITED = 4  # one sheet in so many shows it at least, whatever the scanner


def remarks_on(election: Election, stack: Stack, earlier: Sheets, translate: Translate) -> Iterator[Problem]:
    """Yield the warnings on a stack that is added to what an `earlier` scan left."""
    for page in stack.of(PageKind.ASIDE):
        if page.found is not None and page.remedy is not None:
            yield warning(page.code, page.page.name.render(translate), page.found, page.remedy)
    yield from (*_twice(stack, translate), *_typed_as_well(election, stack, earlier), *_other_names(election, stack))
    yield from (*_exchanged(election, stack), *_taken_for_print(election, stack))


def _other_names(election: Election, stack: Stack) -> Iterator[Problem]:
    """Say where most sheets have another name than the list (T826): it was changed in Word, or in the list."""
    for contest in election.contests:
        seen = [ballot.read.names for ballot in stack.ballots.get(contest.id, ()) if ballot.read.names]
        places = zip(contest.candidates, zip(*seen, strict=True), strict=False) if len(seen) >= TELL_A_NAME else ()
        if names := tuple(who.name for who, alike in places if median(alike) < NOT_EVEN_SHIFTED):
            found = say("名单里是{names}的地方，多数选票上印的不像这个姓名", names=names)
            yield warning("T826", contest.office, found, say("对照选票；印的是别人的，改正名单，用 --replace 再读"))


def _exchanged(election: Election, stack: Stack) -> Iterator[Problem]:
    """Say on which sheets two names that look alike stand in each other's place (T826). A code vouches for single
    sheets; not for most, since a ballot that is edited in Word keeps it."""
    for contest in election.contests:
        ballots = stack.ballots.get(contest.id, ())
        for pair in sorted({pair for ballot in ballots for pair in ballot.read.exchanged}):
            names = tuple(contest.candidates[at].name for at in pair)
            seen = [ballot for ballot in ballots if pair in ballot.read.exchanged]
            if len(seen) < max(TELL_A_NAME, len(ballots) // _EDITED):
                seen = [ballot for ballot in seen if not ballot.read.coded]
            if seen and len({*map(name_key, names)}) > 1:  # namesakes fit either way
                numbers = in_short([str(ballot.number) for ballot in seen])
                found = say(
                    "票号{numbers}上，{names}像是互换了位置；仍按空白选票的次序读", numbers=numbers, names=names
                )
                remedy = say("对照原票；确是换了的，用印票时的空白选票再读，或在录入表里对调")
                yield warning("T826", contest.office, found, remedy)


def _taken_for_print(election: Election, stack: Stack) -> Iterator[Problem]:
    """Say that ink outside the boxes was not shown because most sheets have it (T830): signed ones that were picked
    out and scanned together look the same."""
    for contest in election.contests:
        inked = (one for one in stack.ballots.get(contest.id, ()) if any(ink.box == WHOLE for ink in one.read.strays))
        if numbers := [str(one.number) for one in inked if WHOLE not in one.read.signs]:
            found = say(
                "票号{numbers}在格子以外的同一处都有墨迹，当作印刷或印章，没有给人看", numbers=in_short(numbers)
            )
            remedy = say("抽一张原票看看：是签名、另选的姓名一类手写的，这几张逐张对照，写进录入表")
            yield warning("T830", contest.office, found, remedy)


def _twice(stack: Stack, translate: Translate) -> Iterator[Problem]:
    """Say which pages may be one sheet scanned twice (T834): nobody can know, for ballots bear no number."""
    named: set[PageAt] = set()
    for ballots in stack.ballots.values():
        for ballot in ballots:
            if ballot.same and ballot.read.page not in named:
                named.update(ballot.same)
                others = tuple(page.name for page in ballot.same)
                found = say("笔迹与{pages}几乎一样，可能是同一张票扫了两次", pages=others)
                yield warning("T834", ballot.read.page.name.render(translate), found, ONE_OR_TWO)


def _typed_as_well(election: Election, stack: Stack, earlier: Sheets) -> Iterator[Problem]:
    """Ask about rows that people typed in, where more pages are read after them (T834): these have no strokes."""
    for contest in (contest for contest in election.contests if stack.ballots.get(contest.id)):
        read = earlier.numbers_read(contest)
        if typed := [row[0] or "—" for row in earlier.ballots(contest) if row[0] not in read]:
            found = say("票号{numbers}是照原票补录的，可能就在这次读出的票里", numbers=in_short(typed))
            yield warning("T834", contest.office, found, say("对照原票；这次也读到了的，在录入表里删去补录的那一行"))
