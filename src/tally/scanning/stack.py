"""A whole stack of pages: each is read, none is lost, and what cannot be right about them together is said.

Pages in = pages with ballots + blank backs + pages set aside.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache
from itertools import chain
from statistics import median, median_high

from tally.counting.engine import Engine, Load, run
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.scanning.form import BallotForm
from tally.scanning.marked_names import marked_names, printed_alike
from tally.scanning.name_prints import NOT_EVEN_SHIFTED, SAME_PRINT
from tally.scanning.pages import PageAt
from tally.scanning.reading import PageKind, PageRead, put_aside, read_page
from tally.scanning.recognition import another_print
from tally.scanning.same_sheets import same_strokes
from tally.scanning.strays import unusual

_OTHER_SIZE = 0.04  # of the usual size: more than any printer or scanner stretches a sheet
_FEWEST = 5  # sheets that tell what is usual
TELL_A_NAME = 3  # sheets that tell what is printed on all


@frozen
class Ballot:
    """A ballot that was read: its number within its contest, counted from one, and pages with the same strokes."""

    number: int
    read: PageRead
    same: tuple[PageAt, ...] = ()


@frozen
class Stack:
    """Every page in the order in which it came, once for each contest on it; `ballots` by contest."""

    pages: tuple[PageRead, ...]
    ballots: dict[str, tuple[Ballot, ...]]

    def of(self, kind: PageKind) -> tuple[PageRead, ...]:
        """Return the pages of one kind."""
        return tuple(page for page in self.pages if page.kind is kind)

    @property
    def length(self) -> int:
        """How many pages there are."""
        return len({read.page for read in self.pages})


def read_stack(
    pages: Sequence[PageAt],
    forms: Sequence[BallotForm],
    engine: Engine,
    done: Callable[[int], None],
    *,
    accept_bw: bool = False,
    numbered: dict[str, int] | None = None,
    before: Sequence[PageRead] = (),
) -> Stack:
    """Read all pages; `done` is told how many are. `numbered` is the last number that each contest has already,
    `before` the ballots of earlier scans, with which these are compared."""
    count = 0

    def one_more(_: object) -> None:
        nonlocal count
        count += 1
        done(count)

    with engine(Load(len(pages), len(pages) << 22)) as executor:
        read = [*chain(*run(executor, _ballots_on, [(page, forms, accept_bw) for page in pages], one_more))]
    fit = _whole_pages(_of_one_size(_with_one_list(_of_one_print(read)), before))
    return _stacked(_with_strays(fit, forms, accept_bw=accept_bw), numbered or {}, before)


def _ballots_on(page: PageAt, forms: Sequence[BallotForm], accept_bw: bool) -> list[PageRead]:
    """Read a page, and again for each further contest that is printed on it."""
    first = read_page(page, [form for form in forms if not form.beside], accept_bw)
    return [first, *(read_page(page, [form], accept_bw) for form in forms if form.beside == first.contest != "")]


def _whole_pages(reads: Sequence[PageRead]) -> list[PageRead]:
    """Set a page aside once, and with all its ballots: else one of them would count twice when it is scanned again."""
    aside = {read.page: read for read in reads if read.kind is PageKind.ASIDE}
    return [read for read in reads if aside.get(read.page, read) is read]


def _of_one_print(pages: Sequence[PageRead]) -> list[PageRead]:
    """Set aside sheets whose code is illegible where half of their kind are of another print (T826)."""
    other = another_print()
    foreign, own = sum(page.found == other.found for page in pages), Counter(page.contest for page in pages)
    return [
        put_aside(page, other.code, other.found, other.remedy)
        if page.kind is PageKind.BALLOT and page.coded is False and foreign >= own[page.contest]
        else page
        for page in pages
    ]


def _with_one_list(pages: Sequence[PageRead]) -> list[PageRead]:
    """Set aside sheets that no code vouches for, and that have another name where half of their kind plainly have the
    list's (T826): they are of an earlier print, or round. A name that is crossed out is shown for that, and one
    with just the strokes of the other sheets is the same, however it compares with the list's."""
    sheets = Counter(page.contest for page in pages)
    usual = {
        contest: [*map(median_high, zip(*(page.names for page in pages if page.contest == contest), strict=True))]
        for contest in {page.contest for page in pages if page.names}
    }

    @cache
    def alike(contest: str) -> dict[PageAt, set[str]]:
        kind = [page for page in pages if page.contest == contest]
        return dict(zip((page.page for page in kind), printed_alike([page.cells for page in kind]), strict=True))

    def is_foreign(page: PageRead) -> bool:
        marked = {stray.box for stray in page.strays}
        places = enumerate(zip(page.names, usual.get(page.contest, ()), strict=False), start=1)
        alone = page.coded is None and sheets[page.contest] < TELL_A_NAME  # tried again: the empty ballot must tell
        legible = max(page.names, default=0) > SAME_PRINT  # else a fold runs along all of them
        return legible and any(
            own < NOT_EVEN_SHIFTED
            and (most > SAME_PRINT or alone)
            and str(at) not in marked
            and str(at) not in alike(page.contest)[page.page]
            for at, (own, most) in places
        )

    found = say("这张选票上有一个姓名与别的选票印得不同")
    remedy = say("不是本次选票的，另行保管；只是折痕、污迹的，照原票补录一行")
    return [put_aside(page, "T826", found, remedy) if not page.coded and is_foreign(page) else page for page in pages]


def _of_one_size(pages: Sequence[PageRead], before: Sequence[PageRead]) -> list[PageRead]:
    """Set aside sheets printed smaller or larger than the others (T827): an official ballot is not."""
    sizes = [page.wide for page in (*before, *pages) if page.wide]
    if len(sizes) < _FEWEST:
        return list(pages)
    usual = median(sizes)
    found = say("这张选票印得比别的大或小")
    remedy = say("看是不是正式印发的选票：是的，照原票补录一行；不是的，另行保管")
    return [
        put_aside(page, "T827", found, remedy) if page.wide and abs(page.wide / usual - 1) > _OTHER_SIZE else page
        for page in pages
    ]


def _with_strays(pages: Sequence[PageRead], forms: Sequence[BallotForm], *, accept_bw: bool) -> list[PageRead]:
    """Leave to people what has ink outside its boxes, unless the sheets of its kind came with it."""
    found = list(pages)
    for contest in {page.contest for page in pages if page.kind is PageKind.BALLOT}:
        kind = [at for at, page in enumerate(pages) if page.contest == contest]
        strays, marked = unusual([pages[at].strays for at in kind]), marked_names([pages[at].cells for at in kind])
        for at, columns, names in zip(kind, strays, marked, strict=True):
            page = pages[at]
            if not names <= page.of_strays.keys():  # pictures are not made of every name on every sheet
                again = read_page(
                    page.page, [form for form in forms if form.contest == contest], accept_bw, sorted(names)
                )
                page = replace(page, of_strays=page.of_strays | again.of_strays)
            found[at] = page.doubting(columns | names)
    return found


def _stacked(pages: Sequence[PageRead], numbered: dict[str, int], before: Sequence[PageRead]) -> Stack:
    by_contest: dict[str, list[PageRead]] = defaultdict(list)
    for page in pages:
        if page.kind is PageKind.BALLOT:
            by_contest[page.contest].append(page)
    ballots = {}
    for contest, read in by_contest.items():
        known = [*read, *(page for page in before if page.contest == contest)]
        first, same = numbered.get(contest, 0) + 1, same_strokes([page.trace for page in known], len(read))
        ballots[contest] = tuple(
            Ballot(number, page, tuple(known[at].page for at in same.get(number - first, ())))
            for number, page in enumerate(read, start=first)
        )
    return Stack(tuple(pages), ballots)
