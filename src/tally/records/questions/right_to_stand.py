"""Somebody is elected, or tied, against whom another place speaks (被选举权): the roster, another contest or vote."""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.canvass import Canvass, ContestResult
from tally.domain.kinds import Kind
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.roster import PARTY_STATUSES, ROSTER
from tally.names.namesakes import may_be_among
from tally.names.normalise import name_key
from tally.rules.candidate_surplus import has_withdrawn, votes_count
from tally.rules.officers import each_of
from tally.rules.struck_out import elected_before, is_confirmed, same_body

_PROBATION = range(12)  # months in the Party
_IF_IT_BARS = say("关系到被选举权的，写进“身份”或“处分或措施”一列，再计票；无关的，不用改")


def right_to_stand(canvass: Canvass) -> Iterator[Problem]:
    """Ask all of these questions (T279)."""
    for ask in (
        _noted_on_the_roster,
        _left_out_elsewhere,
        _own_deputy,
        _outside_the_standing,
        _tied_unconfirmed,
        _own_counter,
    ):
        yield from ask(canvass)


def _elected(result: ContestResult) -> list[str]:
    return [result.contest.candidates[who].key if isinstance(who, int) else who for who in result.outcome.elected]


def _outside_the_standing(canvass: Canvass) -> Iterator[Problem]:
    """Ask of a secretary who is not elected to the standing committee (常委) that the same plenary fills."""
    posts = [one for one in canvass.results if one.contest.kind is Kind.ZW]
    for standing in (one for one in posts if one.contest.office.endswith(("常委", "常务委员"))):
        lost = {who.key for who in standing.contest.candidates} - {*_elected(standing)}
        for result in (one for one in posts if one.contest.office.endswith("书记")):
            for name in (name for name in _elected(result) if name in lost):
                values = {"name": name, "office": result.contest.office, "other": standing.contest.office}
                found = say("{name}没有当选{other}，却当选{office}", **values)
                yield warning("T279", result.contest.office, found, say("书记、副书记要是常委：宣布以前报告主持人"))


def _left_out_elsewhere(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody elected who withdrew from another contest or an earlier vote, or is called ineligible there: the
    line may stand under one alone."""
    election = canvass.election
    for result in canvass.results:
        contest, others = result.contest, [one for one in election.contests if one.id != result.contest.id]
        earlier = election.previous.contests.get(contest.id) if election.previous else None
        for name in _elected(result):
            if may_be_among(name, contest.withdrawn or ()):
                continue
            facts, remedy = (
                {"name": name, "office": contest.office},
                say("退出的，写 withdrawn，再计票；没有退出的，不用改"),
            )
            left = [one for one in others if has_withdrawn(one, name)]
            if left and all(who.key != name for one in left for who in one.candidates):
                found = say("{name}写在{other}的 withdrawn 里，却当选{office}", other=left[0].office, **facts)
            elif left:
                found = say("{name}退出了另一种选举，却当选{office}", **facts)
            elif earlier and may_be_among(name, earlier.withdrawn):
                found = say("{name}在上一次投票时已经退出，却当选{office}", **facts)
            elif any(may_be_among(name, one.ineligible) for one in others):
                found = say("{name}在另一种选举里写着没有被选举权，却当选{office}", **facts)
            else:
                continue
            if name in result.outcome.elected:  # written in
                remedy = say("不能当选的，在这一节 [[contest]] 下面写 ineligible，再计票；可以的，不用改")
            yield warning("T279", contest.office, found, remedy)


def _noted_on_the_roster(canvass: Canvass) -> Iterator[Problem]:
    """Show what the roster notes of somebody who is elected, where no rule reads it, and where it does not say that he
    is a full member as it does of the rest (T279)."""
    elected = {name_key(who) for result in canvass.results for who in _elected(result)}
    people = canvass.election.people or ()
    printed = {who.key for contest in canvass.election.contests for who in contest.candidates}  # often set off in red
    full = sum(person.status == PARTY_STATUSES[0] for person in people)
    for person in (person for person in people if person.key in elected):
        if not person.status and (2 * full > len(people) or person.party_age in _PROBATION):
            found = say("{name}当选；名册里没有写这个人的身份，是照正式党员算的", name=person.name)
            yield warning("T279", ROSTER, found, say("核对以后填上“身份”，再计票"))
        elif person.notes:
            found = say("{name}当选；名册里还写着“{note}”，没有读入", name=person.name, note=person.notes[0][:40])
            yield warning("T279", ROSTER, found, _IF_IT_BARS)
        elif person.put_out and person.key not in printed:
            found = say("另选他人{name}当选；名册里这一行涂成了灰色或红色，颜色没有读入", name=person.name)
            yield warning("T279", ROSTER, found, _IF_IT_BARS)
        elif person.lacking_in:
            found = say("{name}当选；名册里的另一张表“{sheet}”没有这个人", name=person.name, sheet=person.lacking_in)
            yield warning(
                "T279", ROSTER, found, say("名册只读第一张工作表：把现在的名册移到最前面，再计票；那不是名册的，不用改")
            )


def _tied_unconfirmed(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody tied who has withdrawn, or is written in and unknown (T279): the revote prints the name, and then
    nothing asks any more."""
    for result in canvass.results:
        contest, gone = result.contest, {*map(name_key, result.contest.withdrawn or ())}
        for who in result.outcome.tied:
            name = contest.candidates[who].name if isinstance(who, int) else who
            if isinstance(who, str) and not is_confirmed(canvass.election, contest, who):
                found = say("另选他人{name}票数相等，要再次投票，没有名册可核对其资格", name=name)
            elif name_key(name) in gone and votes_count(contest, name) is None:
                found = say("{name}已经退出，却因票数相等列入再次投票", name=name)
            else:
                continue
            remedy = say(
                '再次投票以前核对：可以当选的写 eligible = ["{name}"]，不可以的写 ineligible，重新计票', name=name
            )
            yield warning("T279", contest.office, found, remedy)


def _own_counter(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody written in and elected, or tied, who watched or counted these very ballots (T279). Candidates may
    do neither (O1, O3); of the written in the rules are silent."""
    officers = canvass.election.officers
    watching = (officers.chief_scrutineer, *officers.scrutineers)
    for role, people in ((say("监票人"), watching), (say("计票人"), officers.counters)):
        for result in canvass.results:
            for name in (*result.outcome.elected, *result.outcome.tied):
                if isinstance(name, str) and may_be_among(name, each_of(people)):
                    found = say("另选他人{name}的得票够当选，本人是这次选举的{role}", name=name, role=role)
                    remedy = say("宣布以前，由别的监票人复点写着这个姓名的票，并报告主席团")
                    yield warning("T279", result.contest.office, found, remedy)


def _own_deputy(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody who is elected to a post and as its deputy (T279)."""
    previous = canvass.election.previous
    complete = previous.complete if previous and same_body(canvass.election) else ()
    elected = {body["office"]: {"".join(who["name"].split()) for who in body["elected"]} for body in complete}
    for one in canvass.results:
        elected[one.contest.office] = {*_elected(one), *elected_before(canvass.election, one.contest)}
    for deputy in (office for office in elected if "副" in office):
        office = deputy.replace("副", "")
        if both := tuple(sorted(elected[deputy] & elected.get(office, set()))):
            found = say("{names}既当选{office}，又当选{deputy}", names=both, office=office, deputy=deputy)
            yield warning("T279", deputy, found, say("宣布以前，请示上级怎样处理"))
