"""What the folders of earlier votes say of method and people (此前的设置), against the vote that follows them.

`tally next` copies settings and roster once. What is corrected there afterwards does not reach the copy.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import islice

from tally.counting.canvass import Canvass, ContestResult
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, place, warning
from tally.domain.text_width import quoted
from tally.folder.election import FILE, read_election
from tally.names.namesakes import may_be_among
from tally.names.normalise import name_key
from tally.records.beside.barred_elsewhere import barred
from tally.records.beside.other_candidates import is_against, notes_in
from tally.records.vote_chain import OUT, seen_from
from tally.rules.candidate_surplus import votes_count
from tally.rules.struck_out import FOUND_UNFIT, is_confirmed

_DECIDING = ("writein_unmarked", "writein_needs_oppose", "foreign_marks", "majority_base", "valid_limit")
_MOST_VOTES = 8


def on_other_terms(canvass: Canvass, asked: set[object]) -> Iterator[Problem]:
    """Warn of somebody elected or tied who could not be there (T279), unless the name is among those `asked` about,
    or whom a note left there puts in doubt (T885); and of a method that counts otherwise than before (T857),
    of a name once written in (T412)."""
    election, named = canvass.election, {*asked}
    yield from _beside_and_gone(election)
    for nth, earlier in enumerate(islice(_before(election), _MOST_VOTES)):
        where, same = seen_from(earlier.folder / FILE, election.folder), {one.id: one for one in earlier.contests}
        results = [one for one in canvass.results if one.contest.id in same]
        unasked = set[str]()
        for contest, who in (
            (one.contest, who) for one in results for who in (*one.outcome.elected, *one.outcome.tied)
        ):
            name = contest.candidates[who].key if isinstance(who, int) else who
            settled = name in named or may_be_among(
                name, (*contest.eligible, *contest.ineligible, *(contest.withdrawn or ()))
            )
            if not settled and (reason := _against(earlier, same[contest.id], name)):
                named.add(name)
                found = say(
                    "{name}在此前的这次投票里不能当选（{reason}），这一次的设置里没有写", name=name, reason=reason
                )
                remedy = say(
                    "仍不能当选的，在这一次的 [[contest]] 下写 ineligible（候选人还要写 withdrawn），再计票；"
                    "可以的，写 eligible"
                )
                yield warning("T279", where, found, remedy)
            elif not settled:
                unasked.add(name)
        for name, doubt in _noted_there(earlier, unasked):
            if name not in named:
                named.add(name)
                file, *inside = doubt.place.partition(" › ")
                yield replace(doubt, place="".join((seen_from(earlier.folder / file, election.folder), *inside)))
        if results and not nth:
            yield from (one for result in results for one in _once_written_in(earlier, election, result))
        then, now = earlier.method.as_json(), election.method.as_json()
        other = tuple(f"{key} = {then[key]}".lower() for key in _DECIDING if then[key] not in (None, now[key]))
        if other and results and not nth:
            found = say("上一次投票的选举办法是 {settings}，这一次不是", settings=other)
            yield warning(
                "T857", where, found, say("对照大会通过的选举办法，核对这一次的 election.toml；本来不同的，不用改")
            )


def _beside_and_gone(election: Election) -> Iterator[Problem]:
    """Warn where the folder of a vote beside this one is not where `next` put it (T870): it would pass for not held."""
    for record in election.previous.beside if election.previous else ():
        if not (election.folder / record).parent.parent.is_dir():
            found = say("找不到同时进行的那次投票的目录，当作还没有投：{record}", record=record)
            remedy = say("目录改了名、挪了地方的，改正 beside，再计票；在别的电脑上的，复制过来")
            yield warning("T870", place(FILE, "previous"), found, remedy)


def _once_written_in(earlier: Election, election: Election, result: ContestResult) -> Iterator[Problem]:
    """Warn of somebody elected who came on this ballot as a name written in, and whom nobody has looked up (T412)."""
    contest, vote = result.contest, election.previous and election.previous.contests.get(result.contest.id)
    written = {who.key for who in vote.standing} - vote.printed if vote else set()
    for who in (contest.candidates[at] for at in result.outcome.elected if isinstance(at, int)):
        known = is_confirmed(election, contest, who.key) or is_confirmed(earlier, earlier.contest(contest.id), who.key)
        if who.key in written and not known:
            found = say("{name}在上一次是另选的人，还没有核对过被选举权", name=who.name)
            remedy = say('宣布以前核对：有的，在这一次的 [[contest]] 下写 eligible = ["{name}"]，再计票', name=who.name)
            yield warning("T412", place(FILE, contest.id), found, remedy, "W14")


def _before(election: Election) -> Iterator[Election]:
    """Yield the votes before one, the last first, as far as their folders are here."""
    with suppress(Problems, OSError):
        while record := next((file.path for file in election.inputs if file.role == "previous"), ""):
            if (out := (election.folder / record).resolve().parent).name != OUT:
                return
            yield (election := read_election(out.parent / FILE))


def _noted_there(earlier: Election, people: set[str]) -> Iterator[tuple[str, Problem]]:
    """Yield what the lists and slips in an earlier vote's folder have against some people, each with the key. Of a
    list `tally next` copies the known columns only, and a slip is put where the day's other files are."""
    lists = (one for one in earlier.remarks if one.code == "T279")
    for one in (*lists, *barred(earlier, {*people}, (), elected=False)) if people else ():
        if (name := name_key(str(one.found.values.get("name", "")))) in people:
            yield name, one
    for where, lines in notes_in(earlier) if people else ():
        for name, line in ((name, line) for name in sorted(people) for line in lines if is_against(line, [name])):
            found = say("这里写着{name}“{note}”，没有读入", name=name, note=quoted(line))
            yield (
                name,
                warning("T885", where, found, say("退出的，在这一次的 [[contest]] 下写 withdrawn；没有退出的，不用改")),
            )


def _against(election: Election, contest: Contest, name: str) -> Message | str:
    if not votes_count(contest, name):
        return say("已经退出")
    if may_be_among(name, contest.ineligible):
        return FOUND_UNFIT
    return next((person.reason for person in (election.roster or {}).get(name, ()) if person.reason), "")
