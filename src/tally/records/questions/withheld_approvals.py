"""Questions about approvals that were not given (未计的赞成): on a few ballots that decide, or on nearly all."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile
from operator import le

from tally.ballots.ballot_numbers import in_short
from tally.counting.canvass import Canvass, ContestResult
from tally.counting.slips.why_withheld import Why
from tally.domain.message import Message, say
from tally.domain.problem import Problem, place, warning
from tally.domain.remedies import CHECK_THE_SIGNS
from tally.records.questions.at_stake import (
    Votes,
    approvals_left_out,
    concerned,
    decided_by,
    is_told,
    seemingly_unmarked,
    votes_of,
)
from tally.records.questions.withholding import at_most, hanging_on, withholding
from tally.rules.candidate_surplus import has_withdrawn

# Not all of these were approvals.
_SINGLY = (Why.PADDED, Why.SKIPPED, Why.UNEXPLAINED, Why.BUNCHED, Why.CALLED_VALID, Why.PULLED_UP)
# Any of these ballots may be right, and the next one wrong.
_EACH_BY_ITSELF = (
    Why.VOIDED,
    Why.VOID_HEAP,
    Why.ALL_VOID,
    Why.SPOILT,
    Why.UNRULED,
    Why.UNSIGNED,
    Why.UNOPPOSED,
    Why.GAINSAID,
    Why.UNTYPED,
)
_OF_NAMES = (Why.UNSIGNED, Why.ONE_TOO_MANY, Why.UNOPPOSED, Why.GAINSAID, Why.BUT_FOR_A_CROSS)
_HARDLY = 20  # one ballot in so many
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
        say("认定那一格是赞成的，另写一条裁定，写明是哪一列（候选人，或另选他人1）；不是的，不用改"),
    ),
    Why.UNTYPED: (say("只有不赞成，其余各格都按弃权计"), CHECK_THE_SIGNS),
    Why.UNOPPOSED: (
        say("票上一个不赞成也没有，另选的人没有算作赞成"),
        say(
            "再看原票：画了不赞成的补录（写姓名的表，加一列“不赞成的候选人”）；与原票相同的，不用改。"
            "现在是照“反对几人才能另选几人”计的（[method] 的 writein_needs_oppose），核对是否与大会通过的办法一致"
        ),
    ),
    Why.UNSIGNED: (
        say("另选他人只有姓名、没有符号，没有算作赞成"),
        say("再看原票：符号漏录的补上；票上就没有画的，核对 writein_unmarked 是不是照大会通过的选举办法抄的"),
    ),
    Why.ONE_TOO_MANY: (say("已经选满，另选他人只有姓名、没有符号，按有效票计；画了符号的就是超选"), CHECK_THE_SIGNS),
    Why.BUT_FOR_A_CROSS: (say("已经选满，另选他人的符号不是赞成，按有效票计；是赞成的就是超选"), CHECK_THE_SIGNS),
    Why.GAINSAID: (say("另选他人的符号不是赞成，没有算作赞成"), CHECK_THE_SIGNS),
    Why.PRINTED: (
        say("另选的是票上已印的姓名，没有另外计票：可能是同名的另一个人"),
        say("是另一个人的，在姓名后面的括号里写明是哪一位，再计票"),
    ),
    Why.DRAGGED: (say("同一人一连都是不赞成或都空着，不像巧合：可能是拖下来的"), CHECK_THE_SIGNS),
    Why.UNWRITTEN: (
        say("同一摞里别的票常另选同一个人，这一段却一张也没有，不像巧合：可能漏录了另选他人"),
        CHECK_THE_SIGNS,
    ),
    Why.ALL_VOID: (say("都因同一个原因无效，多得少见，或连在一起：可能是拖下来的"), CHECK_THE_SIGNS),
    Why.VOID_HEAP: (say("一行几张票都按整票无效计：可能只是其中一张无效"), CHECK_THE_SIGNS),
    Why.BUNCHED: (say("超选的或全不赞成的票集中在这一段，不像巧合：可能有一列是拖下来的，或错了行"), CHECK_THE_SIGNS),
    Why.SKIPPED: (say("别的票多是填满的，这几张却有空着的格，按弃权计：可能是漏录的"), CHECK_THE_SIGNS),
    Why.MISREAD: (say("这几行与其余的票大不相同：可能录反了符号、录成了划掉的人，或整行错了一列"), CHECK_THE_SIGNS),
    Why.CIRCLED: (say("○按选举办法是弃权，这一摞只有一个人有○：可能是把赞成录成了○"), CHECK_THE_SIGNS),
    Why.CALLED_VALID: (say("录在“有效票”里，却选得过多，按无效票计：可能有一格录错了"), CHECK_THE_SIGNS),
    Why.PULLED_UP: (say("多选了一人，那一列的最后一格又空着：可能删去过一格，下面的都错上了一行"), CHECK_THE_SIGNS),
    Why.SPOILT: (
        say("按整票无效计，另一种选票的这几个票号也无效：可能是复制工作表时留下的"),
        say("两种选票都再看原票：有效的，清空整票无效一格；确是无效的，不用改"),
    ),
    Why.PADDED: (
        say("末尾一连都按空白票计"),
        say("数一数空白票：是为凑足张数补的行，找到那几张票再录；确是空白票的，不用改"),
    ),
}
# Where a sign abstains, such cells need not be empty.
_IN_INK = _WITHHELD | {
    Why.SKIPPED: (say("这几张有按弃权计的格，填法与别的票不同：可能是漏录、录错的"), CHECK_THE_SIGNS)
}


def withheld_approvals(canvass: Canvass) -> Iterator[Problem]:
    """Warn of deciding approvals that were withheld (T888)."""
    said = any(remark.code in ("T876", "T880", "T883") for remark in canvass.remarks)
    told = [Why.DRAGGED, Why.MISREAD, Why.BUNCHED] if said else []
    of_empty_cells = [_WITHHELD[why][0] for why in (Why.UNTYPED, Why.DRAGGED)]
    words = _IN_INK if any(canvass.election.method.legend.abstain) else _WITHHELD
    for result in canvass.results:
        own = [Why.UNTYPED] if approvals_left_out(canvass, result) else []
        own += [] if _spoilt_on_both(canvass, result) else [Why.SPOILT]
        unmarked = seemingly_unmarked(canvass, result)
        for one in _withheld(result, votes_of(result.count), told + own, words) if result.count is not None else ():
            if one.place not in unmarked or one.found.values["what"] not in of_empty_cells:
                yield one


def is_of_bare_names(problem: Problem) -> bool:
    """Whether a question is about names written in without a sign."""
    return problem.found.values.get("what") in [_WITHHELD[why][0] for why in (Why.UNSIGNED, Why.ONE_TOO_MANY)]


def not_asked_again(canvass: Canvass, asked: Iterable[Problem]) -> list[Problem]:
    """Return a count's remarks, but for the one that no name written in has a vote (T683) where it is `asked` of the
    very ballots, with the reason."""
    reasons = [_WITHHELD[why][0] for why in _OF_NAMES]
    piles = {one.place for one in asked if one.found.values.get("what") in reasons}
    contests = (result.contest for result in canvass.results if any(pile.name in piles for pile in result.piles))
    places = {place("election.toml", contest.id) for contest in contests}
    return [one for one in canvass.remarks if one.code != "T683" or one.place not in places]


def short_ballots(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about short ballots that lie together and decide (T888), where no slip was `said` to be in their pile."""
    for result, pile in ((one, pile) for one in canvass.results for pile in one.piles):
        short = [one for one in pile.withheld if one.why == Why.SHORT]
        if not short or result.count is None or is_told(pile, canvass, said):
            continue
        for who, ballots in Counter(who for one in short for who in one.people).items():
            if names := decided_by(result, votes_of(result.count), Counter({who: ballots}), singly=True):
                what = say(
                    "这{count}张都少选了人，又都没有赞成{name}，别处却很少有少选的：可能漏录了",
                    count=ballots,
                    name=result.contest.candidates[who].name if isinstance(who, int) else who,
                )
                numbers = in_short([*dict.fromkeys(one.number for one in short if who in one.people)])
                found = say("票号{numbers}：{what}；这关系到{names}是否当选", numbers=numbers, what=what, names=names)
                yield warning("T888", pile.name, found, CHECK_THE_SIGNS)
                break


def lone_abstentions(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask where nearly all abstentions of a count are on one person, leave seats unused, and decide (T888): a cell
    that was passed over reads so."""
    for result in canvass.results:
        count, contest = result.count, result.contest
        if count is None or count.valid < 2 * _HARDLY or contest.seats < 2:
            continue
        votes, everybodys = votes_of(count), sum(who.abstain for who in count.candidates)
        unused = contest.seats * count.valid - votes.total()
        usual = max(sorted(who.abstain for who in count.candidates)[:-1], default=0)
        for at, own in enumerate(who.abstain for who in count.candidates):
            room = own <= unused or own == count.valid  # or all columns slid
            left = has_withdrawn(contest, contest.candidates[at].name)
            alone = room and own > 2 and 5 * own >= 4 * everybodys
            gain = own if room else unused
            # A column with hardly any approval stands out, whatever others abstain on.
            forgotten = 4 * gain > count.valid and own > 5 * max(usual, count.candidates[at].approve)
            untold = (
                (alone or forgotten) and not left and not any(is_told(pile, canvass, said) for pile in result.piles)
            )
            if untold and (names := decided_by(result, votes, Counter({at: gain}), singly=True)):
                found = say(
                    "全场{all}个弃权，{count}个是对{name}的：可能是漏录的格；这关系到{names}是否当选",
                    all=everybodys,
                    count=own,
                    name=contest.candidates[at].name,
                    names=names,
                )
                most = max((pile.count.candidates[at].abstain, pile.name) for pile in result.piles)
                yield warning("T888", most[1], found, CHECK_THE_SIGNS)


def _spoilt_on_both(canvass: Canvass, result: ContestResult) -> bool:
    """Whether several 票号 are void for their paper in a sheet of an earlier contest too, as in a copy of it."""

    def spoilt(of: Sequence[ContestResult]) -> dict[str, set[str]]:
        piles = (pile for one in of for pile in one.piles if pile.withheld)
        return {pile.name: {one.number for one in pile.withheld if one.why == Why.SPOILT} for pile in piles}

    own, earlier = spoilt([result]), spoilt([*takewhile(lambda other: other is not result, canvass.results)])
    return any(len(own[one] & earlier[other]) > 1 for one in own if own[one] for other in earlier if one != other)


def seats_unused(canvass: Canvass) -> Iterator[Problem]:
    """Warn where hardly any ballot chooses as many as there are seats (T856): most electors use all their votes. Of
    tally sheets and of very many ballots only the sum tells."""
    remedy = say("对照选票上印的应选人数，核对名额；再看录入的是不是划掉的人")
    for result in canvass.results:
        contest, seats = result.contest, result.contest.seats
        if result.count is None or not 1 < seats <= len(contest.candidates) or approvals_left_out(canvass, result):
            continue
        known = [pile for pile in result.piles if pile.full is not None]
        seen, full = sum(pile.count.ballots for pile in known), sum(pile.full or 0 for pile in known)
        valid, votes = result.count.valid, votes_of(result.count).total()
        against = sum(who.oppose for who in result.count.candidates)
        exchanged = (seats - 1) * valid < against <= seats * valid  # 赞成 and 不赞成, as headings
        figures = {"office": contest.office, "seats": seats}
        if seen >= _HARDLY * max(full, 1):
            found = say(
                "{office}应选{seats}名，{all}张票里选满的只有{full}张，少得少见", **figures, all=seen, full=full
            )
            yield warning("T856", known[0].name, found, remedy, "b2")
        elif any(is_told(pile, canvass, ()) for pile in result.piles):  # whose slip is in the sum
            continue
        elif not full and valid >= _HARDLY and (0 if exchanged else seats - 2) * valid < votes <= (seats - 1) * valid:
            found = say("{office}应选{seats}名，平均每张票选的却不超过{fewer}名，少得少见", **figures, fewer=seats - 1)
            yield warning("T856", result.piles[0].name, found, remedy, "b2")


def _withheld(
    result: ContestResult, votes: Votes, told: Sequence[Why], words: Mapping[Why, tuple[Message, Message]]
) -> Iterator[Problem]:
    """Ask about each kind that decides by itself; where none does, about those that do with the others and with the
    doubtful ballots."""
    kinds = {why: withholding(result, (why,)) for why in _WITHHELD if why not in told}
    gains = {why: at_most(ballots) for why, ballots in kinds.items()}
    gains.get(Why.MISREAD, Counter()).subtract(_people(result, Why.INSTEAD))
    for why in (Why.ONE_TOO_MANY, Why.BUT_FOR_A_CROSS):
        gains[why] = Counter({who: -lost for who, lost in gains[why].items()})
    names = {why: decided_by(result, votes, more, singly=why in _SINGLY) for why, more in gains.items()}
    names |= {why: hanging_on(result, votes, kinds[why]) for why in _EACH_BY_ITSELF if why in kinds}
    if not names[Why.SKIPPED] and (lost := _people(result, Why.MOVED_UP)):
        names[Why.SKIPPED] = concerned(result, votes, votes + gains[Why.SKIPPED] - lost)
    if not any(names.values()) and not result.could_change and result.count:
        together = sum((+more for more in gains.values()), Counter(result.count.doubt.most))
        theirs = {why: Counter({who: together[who] for who in +more}) for why, more in gains.items()}
        if sum(map(bool, gains.values())) + bool(result.count.doubt.ballots) > 1:
            names = {why: decided_by(result, votes, more, singly=True) for why, more in theirs.items()}
    void = ({(one.pile, one.number) for one in kinds.get(why, ())} for why in (Why.ALL_VOID, Why.VOIDED))
    if names.get(Why.VOIDED) and le(*void):  # the same ballots are looked up once
        names[Why.ALL_VOID] = ()
    for why, ballots in kinds.items():
        what, remedy = words[why]
        for where in dict.fromkeys(one.pile for one in ballots if names[why]):
            numbers = in_short([*dict.fromkeys(one.number for one in ballots if one.pile == where)])
            found = say("票号{numbers}：{what}；这关系到{names}是否当选", numbers=numbers, what=what, names=names[why])
            yield warning("T888", where, found, remedy)


def _people(result: ContestResult, why: Why) -> Votes:
    return Counter(who for pile in result.piles for one in pile.withheld if one.why == why for who in one.people)
