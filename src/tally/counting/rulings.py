"""Rulings applied to a pile before it is counted: the ballots then stand as if they had been typed that way."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.ballot_numbers import number_key, row_number
from tally.ballots.heading_words import WRITE_IN
from tally.ballots.rulings.ruling_places import box_number, double
from tally.ballots.unsigned_names import unprovided
from tally.counting.doubt_bounds import is_open
from tally.counting.odd_rulings import (
    meant_for_a_cell,
    name_though_clear,
    valid_anyway,
    void_by_its_row,
    void_once_more,
    void_though_clear,
)
from tally.counting.writeins import WriteInRules, judge
from tally.domain.ballot import VOID_REASONS, Batch, Choice, Marks, Ruled, VoidReason, WriteIn
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election, Method, Standing
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.ruling import ReadAs, Ruling, names_pile
from tally.names.namesakes import written_in
from tally.names.normalise import name_key, normalise

_MARKS = {ReadAs.APPROVE: Mark.APPROVE, ReadAs.OPPOSE: Mark.OPPOSE, ReadAs.ABSTAIN: Mark.ABSTAIN}
_CHOICES = {ReadAs.APPROVE: Choice.APPROVED, ReadAs.COUNT: Choice.APPROVED}
_NAMED = 6  # piles
_RULED = {ReadAs.COUNT: Ruled.COUNTS, ReadAs.DROP: Ruled.DROPPED, ReadAs.APPROVE: Ruled.NOT}


@frozen
class Settled:
    """A pile with its rulings applied, which rulings found their ballot in it, everything to be said about them."""

    batch: Batch
    used: frozenset[Ruling]
    problems: tuple[Problem, ...]


def apply_rulings(
    election: Election, piles: Mapping[str, Sequence[AnyPile]], rulings: Sequence[Ruling]
) -> tuple[Mapping[str, tuple[AnyPile, ...]], tuple[Problem, ...]]:
    """Apply every ruling to its ballot; contests without piles (void before counting) keep theirs unapplied.

    Problems besides those of `settle`: T392 a ballot that is not there, T393 one that several files have.
    """
    if not rulings:
        return {key: tuple(batches) for key, batches in piles.items()}, ()
    problems: list[Problem] = []
    settled: dict[str, tuple[AnyPile, ...]] = {}
    for contest_id, batches in piles.items():
        contest = election.contest(contest_id)
        results = [
            settle(batch, contest, election.method, election.roster, rulings)
            for batch in batches
            if isinstance(batch, Batch)
        ]
        tallied = [batch for batch in batches if isinstance(batch, Tallied)]
        settled[contest_id] = (*(result.batch for result in results), *tallied)
        problems += [problem for result in results for problem in result.problems]
        problems += not_once(contest, rulings, [(result.batch.name, result.used) for result in results])
    return settled, tuple(problems)


def settle(
    batch: Batch,
    contest: Contest,
    method: Method,
    roster: Mapping[str, tuple[Standing, ...]] | None,
    rulings: Iterable[Ruling],
) -> Settled:
    """Apply the rulings on ballots of one pile.

    Problems: T392 a row of several ballots, T394 two rulings for one place, T112 a bare name that still matters,
    T396 a ruling that the ballot or the rules do not allow, T397 (warning) a
    ruling that changes what was clear, T398 (warning) more names counted than are backed by a ×, T684 (warning) a
    ballot ruled valid of which only its being void was typed.
    """
    own = [ruling for ruling in rulings if is_ruled(batch.name, contest.id, ruling)]
    if heaps := _on_heaps(batch, own):
        return Settled(
            batch,
            frozenset(ruling for ruled in _by_ballot(batch, own).values() for ruling in ruled).union(heaps),
            (*heaps.values(),),
        )
    by_ballot = _by_ballot(batch, own)
    if not by_ballot:
        return Settled(batch, frozenset(), (*unprovided(batch.write_ins, batch.marks, batch.void, contest, method),))
    marks, void = batch.marks.copy(), batch.void.copy()
    names: dict[int, list[WriteIn]] = defaultdict(list)
    for name in batch.write_ins:
        names[name.ballot].append(name)
    signed = dict(names)
    problems: list[Problem] = []
    rules = WriteInRules.of(contest, method, roster)
    for ballot, ruled in by_ballot.items():
        blind = bool((marks[:, ballot] == Mark.ILLEGIBLE).all())
        problems += _doubles(ruled)
        before = judge(names[ballot], marks[:, ballot], rules)
        problems += name_though_clear(ruled, contest, names[ballot], before, rules)
        for ruling in sorted(ruled, key=_turn):
            if ruling.position is not None:
                problems += _rule_name(ruling, names[ballot], contest, rules)
            elif ruling.candidate is not None:
                problems += _rule_mark(ruling, ruling.candidate, contest, marks[:, ballot], names[ballot])
            else:
                problems += void_though_clear(ruling, contest, batch.marks[:, ballot], before)
                signed[ballot] = [*names[ballot]]  # a ruling on the whole ballot settles bare names too
                void[ballot] = _rule_ballot(ruling, method, marks[:, ballot], names[ballot], rules)
        problems += _contradictions(ruled, contest, marks[:, ballot], names[ballot], bool(void[ballot]), rules)
        if batch.void[ballot] and not (void[ballot] or names[ballot]) and (marks[:, ballot] == Mark.ABSTAIN).all():
            found = say("票号{ballot}裁定有效，却没有录入符号，按空白票计", ballot=ruled[0].ballot)
            problems.append(warning("T684", ruled[0].place, found, say("照选票补录这张票的符号；确是空白票的，不用改")))
        still = np.isin(marks[:, ballot], (Mark.ILLEGIBLE, Mark.SETTLED)).all()
        if blind and still and not (names[ballot] or void[ballot] or any(ruling.whole for ruling in ruled)):
            void[ballot] = VOID_REASONS.index(VoidReason.UNREADABLE) + 1  # b5, whoever found it so
    problems += unprovided((name for own in signed.values() for name in own), marks, void, contest, method)
    problems += (*valid_anyway(batch, contest, by_ballot), *meant_for_a_cell(marks, contest, by_ballot))
    problems += (*void_once_more(batch, by_ballot), *void_by_its_row(batch, by_ballot))
    written = tuple(name for ballot in sorted(names) for name in names[ballot])
    used = frozenset(ruling for ruled in by_ballot.values() for ruling in ruled)
    return Settled(replace(batch, marks=marks, void=void, write_ins=written), used, tuple(problems))


def _turn(ruling: Ruling) -> tuple[bool, bool, bool]:
    """Return when a ruling has its turn: what a name is, the sign beside it, the candidates' cells, the ballot."""
    return ruling.whole, ruling.position is None, ruling.read_as is not ReadAs.NAME


def _on_heaps(batch: Batch, rulings: Sequence[Ruling]) -> dict[Ruling, Problem]:
    """Refuse the rulings that name a row which stands for several ballots (T392): one may be meant, or all."""
    if batch.nth is None or not batch.numbers or not rulings:
        return {}
    sizes = Counter(number_key(row_number(batch.numbers[at])) for at in np.flatnonzero(batch.nth).tolist())
    refused = {}
    for ruling in rulings:
        if (size := sizes[number_key(ruling.ballot)]) > 1:
            found = say("票号{ballot}这一行代表{count}张票，裁定没有说是哪一张", ballot=ruling.ballot, count=size)
            first, last = f"{ruling.ballot}/1", f"{ruling.ballot}/{size}"
            remedy = say("每张票写一条裁定，票号写作 {first} 至 {last}", first=first, last=last)
            refused[ruling] = error("T392", ruling.place, found, remedy)
    return refused


def _by_ballot(batch: Batch, rulings: Iterable[Ruling]) -> dict[int, list[Ruling]]:
    wanted = defaultdict(list)
    for ruling in rulings:
        wanted[number_key(ruling.ballot)].append(ruling)
    found = {}
    for ballot, number in enumerate(batch.numbers or ()) if wanted else ():
        ruled = wanted.get(number_key(number))
        if ruled:
            found[ballot] = ruled
    return found


def is_ruled(pile: str, contest: str, ruling: Ruling) -> bool:
    """Whether a ruling is about a contest's ballots in a pile; a file need be named only where each has its own
    numbers."""
    return ruling.contest == contest and names_pile(ruling.file, pile)


def not_once(
    contest: Contest, rulings: Sequence[Ruling], used: Sequence[tuple[str, frozenset[Ruling]]]
) -> list[Problem]:
    """Say which rulings found their ballot in none of the piles (T392), or in several (T393); `used` are the name
    and the rulings of each pile."""
    problems = []
    for ruling in rulings:
        if ruling.contest != contest.id:
            continue
        hits = tuple(name for name, some in used if ruling in some)
        if not hits:
            found = say("{office}没有票号为{ballot}的选票", office=contest.office, ballot=ruling.ballot)
            remedy = say(
                "核对选票类别和文件；票号照录入表里的写，带着组别的也写上；没有票号一列的，先加上；那一行删去了的，这条也删去"
            )
            if re.search(r"\d[、,，\s]+\d", ruling.ballot):
                remedy = say("一条裁定只写一个票号；几张票的，各写一条")
            elif re.fullmatch(r"\d{4}-\d\d-\d\d", ruling.ballot):
                remedy = say("表格软件把票号改成了日期：把这一格设为“文本”，重新输入")
            elif used and not any(names_pile(ruling.file, name) for name, _ in used):
                piles = _in_fewest_words([name for name, _ in used])
                remedy = say("在裁定里写明文件（file），是其中的哪一个：{piles}", piles=piles)
                if len(used) == 1:
                    remedy = say("{remedy}。各组的票号已经并成一套的，票号也要改成新的", remedy=remedy)
            problems.append(error("T392", ruling.place, found, remedy))
        elif len(hits) > 1:
            found = say(
                "{office}有{count}个文件里有票号{ballot}", office=contest.office, count=len(hits), ballot=ruling.ballot
            )
            problems.append(
                error(
                    "T393",
                    ruling.place,
                    found,
                    say("在裁定里写明文件（file），是其中的哪一个：{piles}", piles=_in_fewest_words(hits)),
                )
            )
    return problems


def _in_fewest_words(piles: Sequence[str]) -> tuple[str, ...]:
    """Return how a ruling names the first piles: by the file, and the sheet too where they share one."""
    steps = [pile.split(" › ") for pile in piles]
    shared = len({file for file, *_ in steps}) < len(steps)
    return (*("#".join(one[: 1 + shared]) for one in steps[:_NAMED]), *("…" * (len(steps) > _NAMED)))


def _doubles(ruled: Sequence[Ruling]) -> list[Problem]:
    first: dict[str, Ruling] = {}
    pairs = ((ruling, first.setdefault(place, ruling)) for ruling in ruled for place in ruling.places)
    return [double(ruling, other) for ruling, other in dict.fromkeys(pairs) if other is not ruling]


def _rule_mark(ruling: Ruling, index: int, contest: Contest, marks: Marks, names: list[WriteIn]) -> list[Problem]:
    before, after = Mark(int(marks[index])), _MARKS.get(ruling.read_as, Mark.SETTLED)
    marks[index] = after
    candidate = contest.candidates[index]
    again = [at for at, name in enumerate(names) if name.key in (candidate.key, name_key(candidate.name))]
    for at in again:  # w6: with the candidate's own cell ruled, the name written in once more says nothing
        names[at] = replace(names[at], ruled=Ruled.SETTLED)
    if before.doubtful or before is after or again:
        return []
    found = say("票号{ballot}的“{name}”一格本来清楚，裁定改变了它", ballot=ruling.ballot, name=candidate.name)
    return [warning("T397", ruling.place, found, say("核对票号和列；录入有误的，直接改录入表"))]


def _rule_name(ruling: Ruling, names: list[WriteIn], contest: Contest, rules: WriteInRules) -> list[Problem]:
    at = next((index for index, name in enumerate(names) if name.position == ruling.position), None)
    if at is None:
        found = say("票号{ballot}的“{column}”是空的", ballot=ruling.ballot, column=ruling.column)
        return [error("T396", ruling.place, found, say("核对票号和列"))]
    unnumbered = ruling.column.startswith(WRITE_IN) and box_number(ruling.column) is None
    if names[1:] and unnumbered and normalise(ruling.column).note != names[at].name:
        found = say("票号{ballot}另选了不止一人，裁定没有写是第几栏", ballot=ruling.ballot)
        return [error("T396", ruling.place, found, say("写明是另选他人1，还是另选他人2……；每个人各写一条"))]
    name = names[at]
    if ruling.read_as is ReadAs.NAME:
        meant = written_in(ruling.name, contest)
        names[at] = replace(name, name=ruling.name, key=meant.key, note=ruling.note or name.note)
        if name.key not in (rules.roster or {}) or name.key in (meant.key, name_key(meant.key)):
            return []
        found = say(
            "票号{ballot}写的{name}在名册上，裁定改读作{other}", ballot=ruling.ballot, name=name.name, other=ruling.name
        )
        return [warning("T397", ruling.place, found, say("核对票号，尤其是重新编过号的；没有错的，不用改"))]
    if ruling.read_as is ReadAs.COUNT and not name.key:
        found = say("票号{ballot}的“{column}”没有认出姓名，不能计入", ballot=ruling.ballot, column=ruling.column)
        return [error("T396", ruling.place, found, say("先裁定姓名（name:…），或认定为 unclear"))]
    if ruling.read_as in _CHOICES and name.key in rules.printed:
        found = say(
            "票号{ballot}的“{column}”写的是票上印有的候选人{name}",
            ballot=ruling.ballot,
            column=ruling.column,
            name=name.name,
        )
        return [
            error("T396", ruling.place, found, say("裁定这名候选人自己的一格，或把另选他人这一格认定为 drop"), "w6")
        ]
    chosen = rules.chooses(name) is Choice.APPROVED
    if ruling.read_as is ReadAs.DROP and chosen:
        names[at] = replace(name, ruled=Ruled.DROPPED)
    else:
        names[at] = replace(
            name, choice=_CHOICES.get(ruling.read_as, Choice.OTHER), ruled=_RULED.get(ruling.read_as, Ruled.SETTLED)
        )
    return []


def _rule_ballot(ruling: Ruling, method: Method, marks: Marks, names: list[WriteIn], rules: WriteInRules) -> int:
    """Return the ballot's void reason; a ballot ruled valid is no longer doubtful, and stands as it is counted."""
    if ruling.read_as is ReadAs.VOID:
        return VOID_REASONS.index(ruling.void) + 1
    if method.unclear == "abstain":
        marks[marks == Mark.ILLEGIBLE] = Mark.ABSTAIN
    marks[is_open(marks)] = Mark.SETTLED
    written = judge(names, marks, rules)
    for at, name in enumerate(names):
        if name.key in written.chosen:
            ruled = name.ruled if name.key in written.counted else Ruled.DROPPED
            names[at] = replace(name, ruled=ruled)
        else:
            names[at] = replace(name, choice=Choice.OTHER, ruled=Ruled.SETTLED)
    return 0


def _contradictions(
    ruled: Sequence[Ruling], contest: Contest, marks: Marks, names: list[WriteIn], void: bool, rules: WriteInRules
) -> list[Problem]:
    if void:
        return [
            warning(
                "T399",
                ruling.place,
                say("票号{ballot}整票无效，这条裁定不起作用", ballot=ruling.ballot),
                say("核对票号；这张票有效的，对整张票裁定 valid"),
            )
            for ruling in ruled
            if not ruling.whole
        ]
    written = judge(names, marks, rules)
    chosen = int(np.count_nonzero(marks == Mark.APPROVE)) + len(written.chosen)
    opposed = int(np.count_nonzero(marks == Mark.OPPOSE))
    problems = []
    for ruling in ruled:
        if ruling.read_as is ReadAs.VALID and chosen > contest.seats:
            found = say(
                "票号{ballot}选了{chosen}名，多于应选{seats}名",
                ballot=ruling.ballot,
                chosen=chosen,
                seats=contest.seats,
            )
            problems.append(error("T396", ruling.place, found, say("超选的票不能认定为有效"), "V3"))
        if ruling.read_as is ReadAs.COUNT and rules.needs_oppose and opposed < len(written.backed):
            found = say(
                "票号{ballot}有{opposed}个×，裁定计入{names}名另选他人",
                ballot=ruling.ballot,
                opposed=opposed,
                names=len(written.backed),
            )
            if opposed:
                problems.append(warning("T398", ruling.place, found, say("一个×只能另选一人，请复核裁定"), "w3"))
            else:
                problems.append(error("T396", ruling.place, found, say("没有反对任何候选人的，不能另选他人"), "w2"))
    return problems
