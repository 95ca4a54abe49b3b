"""Two people's votes under one name written in (同名的另选他人), where that would decide a seat (w8).

A sheet sees its own cells only, and one team may have had all the ballots for one of the two.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.ballots.of_one_name import TELL_APART, counted_as_one, taken_for_the_candidate
from tally.counting.canvass import Canvass, ContestResult
from tally.domain.count import Count
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.namesakes import contrary_notes, is_anothers_note, keys_meant, may_be_among, on_the_roster
from tally.names.normalise import name_key, normalise
from tally.records.questions.at_stake import votes_of
from tally.rules.struck_out import elected_before


def two_of_a_name(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a name elected, tied or struck out whose notes may mean two people, and of one that the settings call
    both eligible and not (T512)."""
    said = [one.found.values.get("name") for one in canvass.remarks if one.code == "T512"]
    for result in canvass.results:
        contest, count = result.contest, result.count
        if count is None:
            continue
        votes, both = votes_of(count), keys_meant(contest.eligible) & keys_meant(contest.ineligible)
        struck = (who for who in votes if who in result.struck_out and votes[who] >= (result.need or 1))
        for who in (*result.outcome.elected, *result.outcome.tied, *struck):
            key = contest.candidates[who].key if isinstance(who, int) else who
            notes = _notes(canvass.election, contest, count, who)
            if key not in (*said, *both) and (contrary := contrary_notes(notes)):
                yield counted_as_one(contest.office, key, contrary)
        yield from _not_as_on_the_roster(canvass.election, result, count)
        yield from _with_anothers_note(canvass.election, result, count, said)
        yield from (*_of_several(canvass.election, result, count), *_which_of_them(canvass.election, result))
        for key in sorted(count.write_ins.keys() & both):
            found = say("“{name}”在 eligible 和 ineligible 里都有，按没有被选举权的一个人计", name=key)
            remedy = say("{one}；{rest}", one=say("是一个人的，删去不对的那一处"), rest=TELL_APART)
            yield warning("T512", contest.office, found, remedy, "w8")


def _notes(election: Election, contest: Contest, count: Count, who: int | str) -> Iterator[str]:
    """Yield what stands beside a name wherever it was taken for this person: on ballots and in rulings, in the list of
    candidates, in the settings, in earlier records."""
    named = [*contest.eligible, *contest.ineligible, *(contest.withdrawn or ())]
    if isinstance(who, int):
        key, named = contest.candidates[who].key, [*(contest.withdrawn or ())]
        yield contest.candidates[who].distinction
    else:
        key, before = who, elected_before(election, contest).get(who)
        named += ((contest.members or {}).get(key, ""), before.name if before else "")
        yield from (note for its, note in count.notes if its == key)
    yield from (name.note for name in map(normalise, named) if name.key == key)


def _not_as_on_the_roster(election: Election, result: ContestResult, count: Count) -> Iterator[Problem]:
    """Warn of somebody elected or tied as the roster's only person of a name, though ballots put that name in another
    delegation, or give it the other sex: electors may mean a namesake who is not on the roster."""
    roster, winners = election.roster or {}, {*result.outcome.elected, *result.outcome.tied}
    for key, note in sorted(one for one in count.notes if one[0] in winners and len(roster.get(one[0], ())) == 1):
        [person] = roster[key]
        units = {one.delegation.removesuffix("代表团") for people in roster.values() for one in people}
        parts = {part.removesuffix("代表团") for part in note.split("，")}
        for own, kinds in ((person.delegation.removesuffix("代表团"), units - {""}), (person.gender, {"男", "女"})):
            if own in kinds and own not in parts and parts & kinds:
                found = say(
                    "另选的“{name}”旁边写着{note}，名册上的这一位却是{own}；按他计了", name=key, note=note, own=own
                )
                remedy = say("宣布以前核对是不是同一个人；是另一个人的，补进名册，两个人都写明“区分”，再计票")
                yield warning("T512", result.contest.office, found, remedy, "w8")


def _with_anothers_note(
    election: Election, result: ContestResult, count: Count, said: Sequence[object]
) -> Iterator[Problem]:
    """Warn of names that gave no vote because they were taken for a candidate, or for somebody elected before, though
    the note beside them is not known to be that person's."""
    contest, before = result.contest, [*elected_before(election, result.contest).values()]
    for key, note in sorted(one for one in count.notes if one[0] not in said):
        if is_anothers_note(key, note, contest.candidates):
            yield taken_for_the_candidate(contest.office, key, [note])
        elif count.write_ins.get(key, 0) >= (result.need or 1) and is_anothers_note(key, note, before):
            found = say("另选的“{name}”旁边写着{note}，当作已经当选的同名的人", name=key, note=note)
            yield warning("T512", contest.office, found, TELL_APART, "w8")


def _of_several(election: Election, result: ContestResult, count: Count) -> Iterator[Problem]:
    """Warn of votes under a name that several people have, where no ballot waits for a ruling on it: those of tally
    sheets, those ruled to count, and those for members of a committee."""
    members = Counter(map(name_key, result.contest.members or ()))
    for key, votes in sorted(count.write_ins.items()):
        if members[key] > 1 or len((election.roster or {}).get(key, ())) > 1:
            together = sum(got for other, got in count.write_ins.items() if name_key(other) == key)
            found = say("叫{name}的不止一人，有{votes}票看不出是哪一位的；这关系到谁当选", name=key, votes=votes)
            remedy = say("由监票人对照选票认定，在姓名后面的括号里照名单写明“区分”，再计票")
            if together >= (result.need or 1):
                yield warning("T512", result.contest.office, found, remedy, "w8")


def _which_of_them(election: Election, result: ContestResult) -> Iterator[Problem]:
    """Warn of somebody elected who may be the one elected before, or the namesake who has no right to stand."""
    contest, remedy = result.contest, say("宣布以前核对是哪一位；不能当选的，另选的人写 ineligible，候选人报告主席团")
    for who in result.outcome.elected:
        if isinstance(who, int):
            people = on_the_roster(contest.candidates[who], election.roster or {})
            if 0 < len(barred := [one for one in people if not one.eligible]) < len(people):
                found = say(
                    "{name}当选；名册上同名的几个人里，有一位没有被选举权：{reason}",
                    name=barred[0].name,
                    reason=barred[0].reason,
                )
                yield warning("T512", contest.office, found, remedy, "w8")
        elif contest.members is not None and who not in keys_meant(contest.members.values()):
            found = say("另选的{name}当选；名册上同名的不止一人，看不出当选委员的是不是这一位", name=who)
            yield warning("T512", contest.office, found, remedy, "w8")
        elif may_be_among(who, (one.name for one in elected_before(election, contest).values())):
            found = say("另选的{name}当选；此前已经当选的也有这个姓名，可能是同一个人", name=who)
            yield warning("T512", contest.office, found, remedy, "w8")
