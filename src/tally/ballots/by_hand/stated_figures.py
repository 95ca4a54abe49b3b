"""The figures of a count as people state them (实到、发出、收回、有效、无效): in words, beside or below a label.

A figure may be of one contest or team, or of all. So it is doubted only where nothing stated under its label fits.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice, takewhile

import numpy as np

from tally.ballots.by_hand.labels import title_of
from tally.ballots.by_hand.other_present import (
    COUNT_HEADS,
    are_too_many_entitled,
    misses_the_quorum,
    not_by_those_entitled,
    other_present,
    others_pass,
)
from tally.ballots.by_hand.results import REMEDY, all_approvals, is_read, surely_void
from tally.ballots.by_hand.signed_in import ANOTHER_SITTING, OF_SOMETHING_ELSE, signed_in
from tally.ballots.by_hand.void import perhaps_void
from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.layouts.layout import kind_of
from tally.ballots.notes.other_occasion import of_another_congress
from tally.ballots.other_team import A_PLACE
from tally.ballots.remarks import Pile
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.numerals import as_stated, in_digits
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import MORE_THAN_ISSUED, RECOUNT
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_SAME = {"实发": "发出", "发放": "发出", "实收": "收回", "废": "无效"}
_WORD = "(应到|实到|发出|实发|发放|收回|领回|实收|有效|无效|废)(?:的?选?票|代表|党员|委员)?(?:[人张]?数量?)?"
_LABEL = regex(rf"(?:其中:?|共|选票)?{_WORD}(?:\([张人名]\))?:?")
_SENTENCE = regex(rf"(?<![分作]){_WORD}[:共为有]{{0,2}}(\d{{1,9}})[张人名](?!以[上下])")
_FIGURE = regex(r"(\d{1,9})[张人名票]?")
_OFFICE = regex("党委|纪委|副?书记")
_PART = regex(rf"[\d一二三四五六七八九十甲乙丙丁本该]号?(计票|小|代表)?[组团页摞]|箱|{A_PLACE}")
_EARLIER = regex("预选|推荐|测评|上[届次]|第.轮|第.次投票|[示范样]例|模板")
_LATER = regex("再次投票|重新投票|另行选举|补选")
_TEAMS = 6  # of which a trial may have been given one alone
_LABELS, _LINES, _LONGEST = 40, 64, 200


@frozen
class Stated:
    """A number with its label, the words to quote, and the words that say whose it is."""

    label: str
    number: int
    text: str
    whose: str = ""
    block: str = ""  # the title that stands over it, where that names an office
    absent: int = 0  # of a sign-in list, which has no `text`: all the others, where it leaves no doubt of them


@frozen
class Held:
    """What a contest's ballots come to: how many they are, how many are void at least and at most, the approvals."""

    contest: Contest
    ballots: int
    void: tuple[int, int]
    votes: Sequence[int]


def against_stated(grid: Grid, piles: Sequence[AnyPile], election: Election) -> Iterator[Problem]:
    """Warn of the first figure in a sheet that the `piles` cannot come to (T857); those in a sheet of ballots are
    meant for these."""
    title = title_of(grid) if _is_title(grid) else f"{grid.file.rpartition('/')[2]} {grid.sheet}"
    later = not election.previous and _LATER.search(title_of(grid))
    earlier = _EARLIER.search(title_of(grid)) or (election.title and of_another_congress(title_of(grid), election))
    if later or earlier or not (stated := [*_stated(grid, election)]):
        return
    own = [pile for pile in piles if is_read(grid, [pile])]
    if len(teams := [pile for pile in own if isinstance(pile, Tallied)]) > 1:  # read and tested as a team's own
        read = {("有效", one.count.valid) for one in teams} | {("收回", one.ballots) for one in teams}
        read |= {("无效", one.ballots - one.count.valid) for one in teams}
        stated = [one for one in stated if is_total(one.whose) or (one.label, one.number) not in read]
    own = own or [*piles]
    held = [_held(one, some) for one in election.contests if (some := [p for p in own if p.contest == one.id])]
    groups: dict[frozenset[str], list[Stated]] = defaultdict(list)
    # A figure that names no office may be of any that the sheet names.
    texts = (title, *map(grid.texts.__getitem__, grid.texts.words))
    named = frozenset(office for text in texts for office in _offices(text, election))
    for one in stated:
        groups[_offices(f"{one.whose} {one.block}", election) or named].append(one)
    for offices, said in groups.items():
        meant = [one for one in held if not offices or any(office in one.contest.office for office in offices)]
        if meant and all(one.ballots >= election.ballots_due(one.contest) for one in meant):
            found = _of_the_whole(said, meant, election, part=_PART.search(title) is not None)
        else:
            hall = {election.ballots_due(one.contest) for one in meant}
            of_all = any(one.label == "收回" and (one.number in hall or not election.title) for one in said)
            own_sheet = () if of_all or is_read(grid, piles) else _with_its_votes(said, meant, grid)
            found = chain(_of_a_team(said, meant), own_sheet)
        for sentence, remedy in islice(found, 1):
            yield warning("T857", grid.place(), sentence, remedy)
            return
    entitled, present = (
        {one.number for one in stated if one.label == label and one.text} for label in ("应到", "实到")
    )
    if len(entitled) == len(present) == 1 and (missed := misses_the_quorum(min(entitled), min(present), election)):
        yield warning("T857", grid.place(), missed, say("对照签了字的清点人数报告单，核对 entitled 和 present"))


def _is_title(grid: Grid) -> bool:
    """Whether the first cell speaks for the whole sheet: it stands alone, and has no figure of its own."""
    return sum(map(bool, grid.row_texts(0))) == 1 and not _SENTENCE.search(_bare(grid.text(0, 0)))


def _offices(text: str, election: Election) -> frozenset[str]:
    return frozenset([one.office for one in election.contests if one.office in text] or _OFFICE.findall(text))


def _held(contest: Contest, piles: Sequence[AnyPile]) -> Held:
    least = most = sum(pile.ballots - pile.count.valid for pile in piles if isinstance(pile, Tallied))
    for pile in (Pile(contest, pile) for pile in piles if not isinstance(pile, Tallied)):
        least, most = least + int(surely_void(pile).sum()), most + perhaps_void(pile)
    return Held(contest, sum(pile.ballots for pile in piles), (least, most), all_approvals(piles, contest)[0])


def _of_a_team(said: Sequence[Stated], held: Sequence[Held]) -> Iterator[tuple[Message, Message]]:
    """Valid and void ballots are plainly a team's where they add up to its own."""
    valid, void = ([one for one in said if one.label == label] for label in ("有效", "无效"))
    if len(valid) == len(void) == len(held) == 1 and valid[0].number + void[0].number == held[0].ballots:
        least, most = held[0].void
        if not least <= void[0].number <= most:
            yield say("表里写着“{text}”，录入的票里有{count}张无效", text=void[0].text, count=least), REMEDY


def _with_its_votes(said: Sequence[Stated], held: Sequence[Held], grid: Grid) -> Iterator[tuple[Message, Message]]:
    """So are all figures of a sheet that has most of the team's votes, and none of many more ballots."""
    numbers = {int(text) for text in grid.texts if text.isdecimal() and len(text) < 4}
    ballots, void = max((one.ballots for one in held), default=0), sum(one.void[1] for one in held)
    known = any(3 * len(numbers & {*one.votes}) > 2 * len({*one.votes}) > 4 for one in held)
    once = (one for one in said if len({other.number for other in said if other.label == one.label}) == 1)
    for one in once if known and 4 * max(*numbers, *(one.number for one in said)) <= 5 * ballots else ():
        if (one.label == "无效" and one.number > void) or (
            one.label == "有效" and all(ballots < 2 * one.number < 2 * (of.ballots - of.void[1]) for of in held)
        ):
            yield say("表里写着“{text}”，录入的票里至多{count}张无效", text=one.text, count=void), REMEDY
        elif one.label in ("收回", "领回") and one.number > ballots:
            yield say("表里写着“{text}”，要计的是{count}张", text=one.text, count=ballots), RECOUNT


def _of_the_whole(
    said: Sequence[Stated], held: Sequence[Held], election: Election, *, part: bool
) -> Iterator[tuple[Message, Message]]:
    def is_meant(one: Stated, own: int) -> bool:
        """A smaller figure may be a team's. A greater number of ballots is none, unless it is of two contests."""
        more = one.label in ("收回", "发出") and own < one.number < 2 * own
        if one.label == "实到" and not election.previous and "+" not in one.text:  # a sum may be of two sittings
            more = own < one.number < (2 if election.title else _TEAMS) * own
        return more or 4 * abs(one.number - own) <= own

    def doubted(label: str, fits: Sequence[tuple[int, int]]) -> list[Stated]:
        """Return what is near enough to be meant for all ballots, unless something stated lies in one of `fits`."""
        alike = [one for one in said if one.label == label]
        whole = [one for one in alike if is_total(one.whose) or not _PART.search(one.whose)]
        whole = [one for one in whole if not part or all(one.number > high for _, high in fits)]  # no team has more
        if len(parts := [one.number for one in alike if "合计" not in one.whose]) > 1:
            whole.append(Stated(label, sum(parts), f"{label}{'+'.join(map(str, parts[:8]))}"))
        if any(low <= one.number <= high for one in (*alike, *whole) for low, high in fits):
            return []
        return [one for one in whole if any(is_meant(one, high) for _, high in fits)]

    first, most = held[0], sum(one.void[1] for one in held)
    for one in (one for one in said if one.label == "无效" and one.number > most):
        yield say("表里写着“{text}”，录入的票里至多{count}张无效", text=one.text, count=most), REMEDY
    void = [one for one in said if one.label == "无效"]
    if len(void) == 1 and not (part or _PART.search(void[0].whose)) and all(void[0].number < of.void[0] for of in held):
        yield say("表里写着“{text}”，录入的票里有{count}张无效", text=void[0].text, count=first.void[0]), REMEDY
    for one in doubted("有效", [(of.ballots - of.void[1], of.ballots - of.void[0]) for of in held]):
        yield say("表里写着“{text}”，录入的票里有{count}张无效", text=one.text, count=first.void[0]), REMEDY
    for one in doubted("收回", [(of.ballots, of.ballots) for of in held]):
        yield say("表里写着“{text}”，要计的是{count}张", text=one.text, count=first.ballots), RECOUNT
    present = election.attendance.present or first.ballots
    if election.previous or election.preliminary:  # people come and go between votes, and `next` copies their number
        for one in (one for one in doubted("实到", [(present, present)]) if one.text and one.number >= first.ballots):
            passing = (others_pass(one.number, of.votes, of.contest, election) for of in held)
            yield from ((found, COUNT_HEADS) for found in passing if found)
        return
    for one in doubted("发出", [(0, max(of.contest.issued or present, of.ballots)) for of in held]):
        yield say("表里写着“{text}”，要计的是{count}张", text=one.text, count=first.ballots), RECOUNT
    fewest = min(of.ballots for of in held)
    for label in ("发出", "实到"):
        if all(one.number < fewest for one in said if one.label == label):
            for one in (one for one in doubted(label, [(fewest, fewest)]) if one.text and one.number < fewest):
                yield say("表里写着“{text}”，要计的是{count}张", text=one.text, count=fewest), MORE_THAN_ISSUED
    entitled = [one for one in said if one.label == "应到"]
    if entitled and all(are_too_many_entitled(one.number, present, election) for one in entitled):
        yield not_by_those_entitled(entitled[0].text)
    for one in doubted("实到", [(present, present)]):
        said_of = (other_present(one.number, of.votes, of.contest, election, signed=not one.text) for of in held)
        if one.number >= min(first.ballots, present) and (found := next(filter(None, said_of), None)):
            yield found, COUNT_HEADS
    for one in (one for one in said if one.absent and not part and is_meant(one, fewest)):
        if one.number < fewest or are_too_many_entitled(one.number + one.absent, max(one.number, present), election):
            figures = {"came": one.number, "absent": one.absent, "count": fewest}
            found = say("这里有{came}人签到、{absent}人没有签，要计的是{count}张；照这张表，选举可能无效", **figures)
            remedy = say("对照签了字的清点人数报告单，核对应到（entitled）、实到（present）；只是忘了签的，不用改")
            yield found, remedy


def _bare(text: str) -> str:
    return in_digits(fold(as_stated(text[:_LONGEST])))


def _stated(grid: Grid, election: Election) -> Iterator[Stated]:
    names = [who.key for contest in election.contests for who in contest.candidates]
    words = {code: _bare(grid.texts[code]) for code in grid.texts.words}
    labels = {code: _SAME.get(one[1], one[1]) for code, text in words.items() if (one := _LABEL.fullmatch(text))}
    worded = [code for code, text in words.items() if _SENTENCE.search(text)]
    cells = np.argwhere(grid.among([*labels, *worded])[grid.codes]).tolist() if labels or worded else []
    for column, row in cells if len(cells) <= _LABELS else ():  # more are remarks on single ballots
        code = int(grid.codes[column, row])
        if code in labels:
            found = _by_label(grid, row, column, labels[code])
        else:
            beside = " ".join(grid.row_texts(row)[:column])
            found = (
                Stated(_SAME.get(one[1], one[1]), int(one[2]), one[0], f"{beside} {_subject(one)}")
                for one in _SENTENCE.finditer(words[code])
            )
        block = _block(grid, row, election)
        found = (one if _offices(one.whose, election) else replace(one, block=block) for one in found)
        # A candidate has void votes of their own.
        yield from (one for one in found if not _EARLIER.search(one.whose) and not any(n in one.whose for n in names))
    for came, absent in () if OF_SOMETHING_ELSE.search(title_of(grid)) else signed_in(grid):
        yield Stated("实到", came, "", absent=0 if ANOTHER_SITTING.search(title_of(grid)) else absent)


def _block(grid: Grid, row: int, election: Election) -> str:
    """Return the nearest text above that has a row to itself and names an office."""
    rows = ([*filter(None, grid.row_texts(up))] for up in range(row - 1, max(row - _LINES, -1), -1))
    return next((texts[0] for texts in rows if len(texts) == 1 and _offices(texts[0], election)), "")


def _subject(said: re.Match[str]) -> str:
    """Return the words before a figure, from the last office that they name."""
    before = said.string[: said.start()]
    named = [one.start() for one in re.finditer("党委|纪委", before)]
    return before[named[-1] if named else 0 :]


def _by_label(grid: Grid, row: int, column: int, label: str) -> Iterator[Stated]:
    """Yield the figures behind a label, each with what stands above it; else those below, with what stands before."""
    headings = [*map(_bare, grid.row_texts(row))]
    for down, right in ((0, 1), (1, 0)):
        if down and any(kind_of(text) in ("person", "approve") or text == "票号" for text in headings):
            return  # a column of ballots, or of candidates
        cells = [(row + down * step, column + right * step) for step in range(1, _LINES)]
        figures = [*takewhile(bool, (_FIGURE.fullmatch(_bare(grid.text(*cell))) for cell in cells))]
        for (line, at), figure in zip(cells, figures, strict=False):
            before = [text for text in grid.row_texts(line)[:column] if not _is_of_the_table(text)]
            above = (grid.text(up, at) for up in range(line - 1, max(line - HEADER_WITHIN, -1), -1) if right)
            heading = next((text for text in above if not _is_of_the_table(text)), "")
            if figure and (len(figures) == 1 or heading or down):  # a bare row has a figure for each candidate
                whose = " ".join([*before, heading]).strip()
                yield Stated(label, int(figure[1]), f"{label}{figure[1]}", "合计" if is_total(whose) else whose)
        if figures:
            return


def _is_of_the_table(text: str) -> bool:
    return not text or bool(_FIGURE.fullmatch(_bare(text)) or _LABEL.fullmatch(_bare(text)))
