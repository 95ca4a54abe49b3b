"""Questions after a count that is right as it was typed, where a likely slip would mean that others are elected."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import takewhile
from operator import ne
from pathlib import Path
from typing import Any

from tally.ballots.ballot_numbers import in_short
from tally.counting.canvass import Canvass, ContestResult
from tally.counting.withheld import Why
from tally.domain.count import Count, ahead
from tally.domain.message import say
from tally.domain.problem import Problem, info, warning
from tally.records.paper_index import said_before, statements
from tally.records.vote_chain import OUT

Votes = Counter[int | str]
Printed = Mapping[str, Mapping[str, Any]]
# Not all of these were approvals.
_SINGLY = (Why.PADDED, Why.SKIPPED, Why.UNEXPLAINED, Why.BUNCHED, Why.CALLED_VALID, Why.PULLED_UP)
_CHECKIN = "checkin.json"
_HARDLY = 20  # one ballot in so many
_LOOK_AGAIN = say("再看原票：符号漏录、录错的改正；与原票相同的，不用改")
_WITHHELD = {
    Why.VOIDED: (
        say("按整票无效计，录入的符号却没有超选"),
        say("再看原票：少选的、只有一格看不清的仍是有效票；确是无效的，不用改"),
    ),
    Why.UNEXPLAINED: (
        say("因“其他”原因按整票无效计，符号没有录入"),
        say("再看原票：少选的、只有一格看不清的仍是有效票；确是无效的，不用改"),
    ),
    Why.UNRULED: (
        say("只裁定了整张票有效，存疑的格没有算作赞成"),
        say("认定那一格是赞成的，裁定里写明候选人一列和“赞成”；不是的，不用改"),
    ),
    Why.UNTYPED: (say("只有不赞成，其余各格都按弃权计"), _LOOK_AGAIN),
    Why.UNOPPOSED: (say("票上一个不赞成也没有，另选的人没有算作赞成"), _LOOK_AGAIN),
    Why.UNSIGNED: (say("另选他人只有姓名、没有符号，没有算作赞成"), _LOOK_AGAIN),
    Why.ONE_TOO_MANY: (say("已经选满，另选他人只有姓名、没有符号，按有效票计；画了符号的就是超选"), _LOOK_AGAIN),
    Why.GAINSAID: (say("另选他人的符号不是赞成，没有算作赞成"), _LOOK_AGAIN),
    Why.DRAGGED: (say("同一人一连都是不赞成或都空着，不像巧合：可能是拖下来的"), _LOOK_AGAIN),
    Why.UNWRITTEN: (say("同一摞里别的票常另选同一个人，这一段却一张也没有，不像巧合：可能漏录了另选他人"), _LOOK_AGAIN),
    Why.ALL_VOID: (say("都因同一个原因无效，多得少见，或连在一起：可能是拖下来的，或只是其中一张"), _LOOK_AGAIN),
    Why.BUNCHED: (say("超选的或全不赞成的票集中在这一段，不像巧合：可能有一列是拖下来的，或错了行"), _LOOK_AGAIN),
    Why.SKIPPED: (say("别的票多是填满的，这几张却有空着的格，按弃权计：可能是漏录的"), _LOOK_AGAIN),
    Why.MISREAD: (say("这几行与其余的票大不相同：可能录反了符号、录成了划掉的人，或整行错了一列"), _LOOK_AGAIN),
    Why.CIRCLED: (say("○按选举办法是弃权，这一摞只有一个人有○：可能是把赞成录成了○"), _LOOK_AGAIN),
    Why.CALLED_VALID: (say("录在“有效票”里，却选得过多，按无效票计：可能有一格录错了"), _LOOK_AGAIN),
    Why.PULLED_UP: (say("多选了一人，那一列的最后一格又空着：可能删去过一格，下面的都错上了一行"), _LOOK_AGAIN),
    Why.SPOILT: (
        say("按整票无效计，另一种选票的这几个票号也无效：可能是复制工作表时留下的"),
        say("两种选票都再看原票：有效的，清空整票无效一格；确是无效的，不用改"),
    ),
    Why.PADDED: (
        say("末尾一连都按空白票计"),
        say("数一数空白票：是为凑足张数补的行，找到那几张票再录；确是空白票的，不用改"),
    ),
}


def other_order_on_trial(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a team's columns in another order than the first file's, which a trial takes for the ballot's (T219)."""
    for result in canvass.results:
        yield from _by_position(result, votes_of(result.count), {}) if result.count else ()


def other_readings(canvass: Canvass, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of columns in another order than the ballot's (T219), and of papers printed before the count that say
    another number present (T869)."""
    out, present = canvass.election.folder / OUT, record["attendance"]["present"]
    printed = said_before(out)
    for result in canvass.results:
        if result.count is not None:
            votes = votes_of(result.count)
            yield from _by_position(result, votes, printed)
            yield from _other_attendance(result, votes, {**printed, **_checked_in(out, present, record)}, present)


def unproven_order(canvass: Canvass) -> Iterator[Problem]:
    """Tell whoever verifies of deciding columns in an order that a count takes for that of a ballot printed elsewhere
    (T219, a remark). Those who count see the ballot; nothing in the folder shows that the headings follow it."""
    printed = said_before(canvass.election.folder / OUT)
    for result in canvass.results:
        if result.count is None or any(_by_position(result, votes := votes_of(result.count), printed)):
            continue
        listed = {f"{result.contest.id}.order": [who.name for who in result.contest.candidates]}
        yield from _by_position(result, votes, {**printed, "": listed}, as_listed=True)


def withheld_approvals(canvass: Canvass) -> Iterator[Problem]:
    """Warn of deciding approvals that were withheld (T888)."""
    said = any(remark.code in ("T876", "T880", "T883") for remark in canvass.remarks)
    told = [Why.DRAGGED, Why.MISREAD, Why.BUNCHED] if said else []
    for result in canvass.results:
        own = [Why.UNTYPED] if _approvals_left_out(canvass, result) else []
        own += [] if _spoilt_on_both(canvass, result) else [Why.SPOILT]
        yield from _withheld(result, votes_of(result.count), told + own) if result.count is not None else ()


def _spoilt_on_both(canvass: Canvass, result: ContestResult) -> bool:
    """Whether several 票号 are void for their paper in a sheet of an earlier contest too, as in a copy of it."""

    def spoilt(of: Sequence[ContestResult]) -> dict[str, set[str]]:
        piles = (pile for one in of for pile in one.piles if pile.withheld)
        return {pile.name: {one.number for one in pile.withheld if one.why == Why.SPOILT} for pile in piles}

    own, earlier = spoilt([result]), spoilt([*takewhile(lambda other: other is not result, canvass.results)])
    return any(len(own[one] & earlier[other]) > 1 for one in own if own[one] for other in earlier if one != other)


def _approvals_left_out(canvass: Canvass, result: ContestResult) -> bool:
    """Whether it was said of every pile that its empty cells seem to be approvals (T875)."""
    return {pile.name for pile in result.piles} <= {one.place for one in canvass.remarks if one.code == "T875"}


def seats_unused(canvass: Canvass) -> Iterator[Problem]:
    """Warn where hardly any ballot chooses as many as there are seats (T856): most electors use all their votes. Of
    tally sheets and of very many ballots only the sum tells."""
    remedy = say("对照选票上印的应选人数，核对名额；再看录入的是不是划掉的人")
    for result in canvass.results:
        contest, seats = result.contest, result.contest.seats
        if result.count is None or not 1 < seats < len(contest.candidates) or _approvals_left_out(canvass, result):
            continue
        known = [pile for pile in result.piles if pile.full is not None]
        seen, full = sum(pile.count.ballots for pile in known), sum(pile.full or 0 for pile in known)
        valid, votes = result.count.valid, votes_of(result.count).total()
        figures = {"office": contest.office, "seats": seats}
        if seen >= _HARDLY * max(full, 1):
            found = say(
                "{office}应选{seats}名，{all}张票里选满的只有{full}张，少得少见", **figures, all=seen, full=full
            )
            yield warning("T856", known[0].name, found, remedy, "b2")
        elif not full and valid >= _HARDLY and (seats - 2) * valid < votes <= (seats - 1) * valid:
            found = say("{office}应选{seats}名，平均每张票选的却不超过{fewer}名，少得少见", **figures, fewer=seats - 1)
            yield warning("T856", result.piles[0].name, found, remedy, "b2")


def votes_of(count: Count) -> Votes:
    """Return the approvals of the candidates, by index, and of those written in, by key."""
    votes: Votes = Counter({at: figures.approve for at, figures in enumerate(count.candidates)})
    votes.update(count.write_ins)
    return votes


def concerned(result: ContestResult, votes: Votes, other: Votes, need: int | None = None) -> tuple[str, ...]:
    """Return whose election depends on which figures are right."""
    bar = result.need or 1
    people = ahead(votes, result.places, bar) ^ ahead(other, result.places, need or bar)
    return tuple(sorted(result.contest.candidates[who].name if isinstance(who, int) else who for who in people))


def _withheld(result: ContestResult, votes: Votes, told: Sequence[Why]) -> Iterator[Problem]:
    """Ask about each kind that decides by itself; where none does, about those that do with the others and with the
    doubtful ballots."""
    kinds = {
        why: [(pile, one) for pile in result.piles for one in pile.withheld if one.why == why and one.people]
        for why in _WITHHELD
        if why not in told
    }
    gains = {why: Counter(who for _, one in ballots for who in one.people) for why, ballots in kinds.items()}
    gains.get(Why.MISREAD, Counter()).subtract(_people(result, Why.INSTEAD))
    gains[Why.ONE_TOO_MANY] = Counter({who: -lost for who, lost in gains[Why.ONE_TOO_MANY].items()})
    names = {why: decided_by(result, votes, more, singly=why in _SINGLY) for why, more in gains.items()}
    if not names[Why.SKIPPED] and (lost := _people(result, Why.MOVED_UP)):
        names[Why.SKIPPED] = concerned(result, votes, votes + gains[Why.SKIPPED] - lost)
    if not any(names.values()) and not result.could_change and result.count:
        together = sum((+more for more in gains.values()), Counter(result.count.doubt.most))
        theirs = {why: Counter({who: together[who] for who in +more}) for why, more in gains.items()}
        if sum(map(bool, gains.values())) + bool(result.count.doubt.ballots) > 1:
            names = {why: decided_by(result, votes, more, singly=True) for why, more in theirs.items()}
    for why, ballots in kinds.items():
        what, remedy = _WITHHELD[why]
        for where in dict.fromkeys(pile.name for pile, _ in ballots if names[why]):
            numbers = in_short([*dict.fromkeys(one.number for pile, one in ballots if pile.name == where)])
            found = say("票号{numbers}：{what}；这关系到{names}是否当选", numbers=numbers, what=what, names=names[why])
            yield warning("T888", where, found, remedy)


def _people(result: ContestResult, why: Why) -> Votes:
    return Counter(who for pile in result.piles for one in pile.withheld if one.why == why for who in one.people)


def decided_by(result: ContestResult, votes: Votes, gains: Votes, *, singly: bool) -> tuple[str, ...]:
    """Return whose election depends on more approvals: all of them at once, or `singly` those of one person."""
    readings = [Counter({who: gains[who]}) for who in gains] if singly else [gains] if gains else []
    return tuple(sorted({name for more in readings for name in concerned(result, votes, votes + more)}))


def _by_position(
    result: ContestResult, votes: Votes, printed: Printed, *, as_listed: bool = False
) -> Iterator[Problem]:
    """Read the columns as the ballot was printed. Where it was not printed here, a sheet in an order of its own may
    well follow it: then only two of several that have changed places are asked about. So it is with tally
    sheets, which are mostly filled in by name; but one is read as most others are where it differs from them."""
    names, key = [who.name for who in result.contest.candidates], f"{result.contest.id}.order"
    on_paper = next((said[key] for said in printed.values() if key in said), None)
    known = isinstance(on_paper, list) and all(on_paper.count(name) == 1 for name in names)
    ballot = sorted(range(len(names)), key=lambda at: on_paper.index(names[at]) if on_paper and known else at)
    other, where = votes.copy(), ""
    sheets = [tuple(sorted(range(len(pile.columns)), key=pile.columns.__getitem__)) for pile in result.piles]
    usual = next((sheet for sheet, times in Counter(sheets).items() if 2 * times > len(sheets)), ())
    if len(sheets) == 2 and all(pile.seen for pile in result.piles) and (*ballot,) not in sheets:
        usual = sheets[0]
    for pile, sheet in zip(result.piles, sheets, strict=True):
        odd = usual not in ((), sheet) and (not pile.seen or (not known and sum(map(ne, sheet, usual)) == 2))
        order = usual if odd else ballot
        moved = sum(map(ne, sheet, order))
        if moved and (odd or (known and pile.seen) or moved == 2 < len(names) - 1):
            where = where or pile.name
            for headed, meant in zip(sheet, order, strict=True):
                other[meant] += pile.count.candidates[headed].approve - pile.count.candidates[meant].approve
    people = concerned(result, votes, other) if where else ()
    if people and as_listed:
        found = say("表头姓名的顺序不是按设置排出的选票顺序；表头要是调换过，关系到{names}是否当选", names=people)
        yield info("T219", where, found, say("看一张原票：姓名的顺序与表头相同，就没有问题；不同的，照票号对照几张"))
    elif people:
        found = say("姓名的顺序与选票上或别的组的不同；要是照位置录的，关系到{names}是否当选", names=people)
        yield warning("T219", where, found, say("拿几张原票对照：照位置录的，改正表头；照姓名录的，不用改"))


def _checked_in(out: Path, present: int, record: Mapping[str, Any]) -> Printed:
    """Return how many the day's last check-in found present, unless one of its sittings had the number counted by."""
    with suppress(OSError, ValueError, LookupError, TypeError, RecursionError):
        kept = json.loads((out / _CHECKIN).read_bytes())
        found = [one["total"]["present"] for one in kept["sittings"] if one["when"][:10] == record["election"]["date"]]
        return {} if present in found else {_CHECKIN: {"present": found[-1]}}
    return {}


def _other_attendance(result: ContestResult, votes: Votes, printed: Printed, present: int) -> Iterator[Problem]:
    for paper, said in printed.items():
        noted = said.get("present")
        if (
            isinstance(noted, int)
            and result.need == present // 2 + 1
            and concerned(result, votes, votes, noted // 2 + 1)
        ):
            found = say("这里写实到{noted}名，计票按{present}名，过半数的人不同", noted=noted, present=present)
            yield warning("T869", f"{OUT}/{paper}", found, say("对照签了字的清点人数报告单，核对 present"))


def other_settings(printed: Printed, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of a method or ballot that was printed with other settings than were counted by (T869)."""
    now = statements(record, "D4", None) if printed else {}
    for paper, said in printed.items():
        if changed := tuple(key for key in now if said.get(key) not in (None, now[key])):
            from tally.records.plain_words import setting_words

            offices = {one["id"]: one["office"] for one in record["contests"]}
            named = tuple(
                say("{setting}（{value}）", setting=setting_words(key, offices), value=key) for key in changed
            )
            found = say("打印以后改过 {settings}，计票按改过的", settings=named)
            yield warning(
                "T869", f"{OUT}/{paper}", found, say("对照大会通过的选举办法和发出的选票，核对 election.toml")
            )
            return
