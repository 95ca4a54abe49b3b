"""`tally count BALLOTS… --seats 7,5` without an election folder: a trial count, which writes nothing."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING

import typer

from tally.cli.ballots_alone import Line, ballots_alone
from tally.cli.collected import numbers_collected
from tally.cli.console import Console
from tally.cli.progress import bar
from tally.cli.result import NEEDS_PEOPLE, show_unused
from tally.cli.typed_option import as_crosses, options_in
from tally.domain.ballot import VoidReason
from tally.domain.command_line import argument
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, refuse, warning

if TYPE_CHECKING:
    from tally.ballots.inspection.contests_seen import ContestSeen
    from tally.counting.canvass import Canvass
    from tally.counting.engine import Engine
    from tally.domain.count import Count
    from tally.domain.election import Election

_NAMED = 12  # piles
_BARE_NAMES = say(
    "漏录的符号补上。票上只写了姓名的，试算暂按弃权；选举办法规定算赞成的，election.toml 的那一行应是 {line}",
    line='writein_unmarked = "approve"',
)


def try_count(
    console: Console,
    paths: Sequence[str],
    second: Sequence[str],
    seats: Sequence[int] | None,
    present: int | None,
    legend: str | None,
    engine: Engine,
    no_election: Problems,
    collected: Sequence[str] | None = None,
    own_signs: str | None = None,
) -> None:
    """Count at once what the headings name, show it, and say how to make the folder of a real count.

    `no_election` is what finding an election came to: said where the files hold no ballots either.
    """
    from tally.counting.trial import trial_election
    from tally.documents.screens.trial_page import trial_page
    from tally.names.unlike_names import unlike_names
    from tally.records.afterwards.second_thoughts import second_thoughts
    from tally.records.beside.other_files import among_teams, slips_beside
    from tally.records.count_election import count_election
    from tally.records.questions.fewer_ballots import is_of_a_folder
    from tally.records.questions.look_first import look_first
    from tally.records.questions.one_slip import under_their_slips
    from tally.records.questions.part_of_the_hall import each_kind_once, more_than_the_hall, part_of_the_hall
    from tally.records.questions.withheld_approvals import is_of_bare_names, not_asked_again

    others = [*(("collected", one) for one in collected or ()), *(("second", one) for one in second)]
    typed = Line("count", paths, present, legend, others, own_signs)
    found = ballots_alone(console, typed, seats, no_election.problems)
    crowded = [contest for contest in found.contests if present is not None and contest.ballots > present]
    if crowded:
        raise Problems([_too_many(paths, contest, present or 0) for contest in crowded])
    election = trial_election(
        found.contests,
        found.seats,
        found.signs,
        present,
        date.today(),
        several_files=found.in_piles,
    )
    refuse(_not_as_collected(election, collected))
    line = Line("init 选举", paths, present, legend, typed=own_signs).with_seats(found.seats)
    try:
        with bar(console) as watch:
            canvass, record = count_election(election, paths, second, engine=engine, watch=watch)
    except Problems as refused:  # too few candidates stop no trial, and nobody has given leave
        left = (_of_the_headings(one, paths[0]) for one in refused.problems if one.code != "T403")
        left = (
            _of_the_office(one, paths[0])
            for one in left
            if one.severity is Severity.ERROR or not is_of_a_folder(one.code, one.place)
        )
        raise Problems(_without_a_folder(one, line) for one in left) from None
    strange = [
        one for seen in found.contests for one in unlike_names(seen.candidates, [paths[0]] * len(seen.candidates))
    ]
    asked = {("T281", one.found.values.get("name")) for one in found.doubts if one.code == "T281"}
    strange = [one for one in strange if (one.code, one.found.values.get("name")) not in asked]
    thoughts = second_thoughts(canvass, record, trial=True)
    later = (replace(one, remedy=_BARE_NAMES) if is_of_bare_names(one) else one for one in thoughts)
    strange += (*found.doubts, *(one for one in later if (one.code, one.found.values.get("name")) not in asked))
    legends = [] if legend else [*_other_legends(canvass, paths[0], typed, found.seats)]
    remarks = [one for one in not_asked_again(canvass, strange) if not is_of_a_folder(one.code, one.place)]
    if console.as_json:
        kept = (one for one in record["problems"] if not is_of_a_folder(one["code"], one["place"]))
        said = [*kept, *(one.as_json() for one in (*legends, *strange))]
        console.show_json({"trial": True, "contests": record["contests"], "problems": said})
    else:
        console.show(trial_page(canvass, record, console.translate) + "\n")
        for heaps in (one for one in canvass.remarks if one.code == "T325"):  # no number from the box checks them
            console.show(say("{place}：{found}", place=heaps.place, found=heaps.found))
        for sentence in found.inferred:
            console.show(sentence)
        lacking = any(one.code == "T872" for one in (*remarks, *strange))
        twice = any(one.code == "T322" for one in (*remarks, *strange))
        for sentence in () if present or collected or lacking or twice else part_of_the_hall(canvass):
            console.show(sentence)
        for sentence in () if present or collected else among_teams(canvass, strange):
            console.show(sentence)
        for sentence in () if present or collected or twice else more_than_the_hall(canvass):
            console.show(sentence)
        for sentence in () if present or collected else each_kind_once(canvass):
            console.show(sentence)
        for sentence in look_first(canvass, strange, whole=console.verbose) if record["entry"] == "single" else ():
            console.show(sentence)
        console.show(say("试算，什么也没有写。正式计票先建选举目录：{line}", line=line))
    show_unused(console, (*canvass.unused, *slips_beside(canvass, strange)))
    told = [one for one in (*legends, *remarks, *strange) if one.code != "T403"]  # the page says it
    told = told if console.verbose else under_their_slips(canvass, told)
    console.tell(_without_a_folder(_of_the_line(one, paths[0]), line) for one in told)
    if canvass.needs_people:
        raise typer.Exit(NEEDS_PEOPLE)


def _other_legends(canvass: Canvass, where: str, line: Line, seats: Sequence[int]) -> Iterator[Problem]:
    """Ask whether the ballots follow another legend than the usual one, which nobody has confirmed (T126)."""
    foreign = [one for one in canvass.remarks if one.code == "T681"]
    opposed = any(who.oppose for one in canvass.results if one.count for who in one.count.candidates)
    blank_approves = line if opposed else replace(line, typed=as_crosses(line.typed) or line.typed)
    unmarked = say("选举办法规定赞成不画符号的，输入：{line}", line=blank_approves.with_legend(seats, "L3"))
    blank = {one.place for one in canvass.remarks if one.code == "T875"}
    if ticked := [one.place for one in foreign if "√" in str(one.found)]:
        remedy = say("选举办法规定赞成画√的，输入：{line}", line=line.with_legend(seats, "L2"))
        yield warning("T126", ticked[0].partition(" › ")[0], say("选票上有√，试算却把○当作赞成"), remedy)
    elif any('= "○"' in str(one.remedy) for one in foreign):  # the approvals are there, in a typist's words
        return
    elif not any(_approves(one.count) for one in canvass.results if one.count):
        yield warning("T126", where, say("没有一个赞成的符号，试算把空格当作弃权"), unmarked)
    elif all(pile.name in blank for one in canvass.results for pile in one.piles):
        yield warning("T126", where, say("多数格空着，试算把空格当作弃权"), unmarked)


def _approves(count: Count) -> bool:
    return VoidReason.OVERVOTE in count.invalid or any(who.approve for who in count.candidates)


def _not_as_collected(election: Election, given: Sequence[str] | None) -> Iterator[Problem]:
    """Refuse rows that are another number than was counted at the box (T506)."""
    from tally.counting.missing import not_as_collected

    numbers = numbers_collected(election, given)
    remedy = say("对照选票查找漏录或重录的票，或核对 --collected")
    for contest in election.contests:
        entered = contest.collected or 0
        if (collected := numbers.get(contest.id, entered)) != entered:
            yield not_as_collected(contest, entered, collected, "--collected", remedy)


def _of_the_office(problem: Problem, file: str) -> Problem:
    """Name the sheet's name, or the `file`, where a problem names a setting that a trial takes from these."""
    if problem.code == "T614":
        return replace(problem, place=file)
    if not problem.place.endswith(" › office"):
        return problem
    return replace(problem, place=file, remedy=say("工作表以所选职务命名，如“党委委员”"))


def _of_the_headings(problem: Problem, where: str) -> Problem:
    """Say what a trial's T506 means: nobody counted at the box, its number is that of the first look at the sheets."""
    if problem.code != "T506" or "entered" not in problem.found.values:
        return problem
    figures = {key: problem.found.values[key] for key in ("office", "entered", "collected")}
    found = say("{office}的选票，凭表头认出{collected}张，照这些候选人读到{entered}张：有的表认不准", **figures)
    remedy = say(
        "各表用同样的表头（职务的一行也要有），不是选票的表移走；tally inspect {file} 看各表读成了什么",
        file=argument(where),
    )
    return error("T506", where, found, remedy)


def _of_the_line(problem: Problem, file: str) -> Problem:
    """Name the option where a problem names the setting that stands for it, and the `file` for a contest's section."""
    if problem.code == "T683":
        return replace(problem, place=file)
    return replace(problem, place="--seats") if problem.place.endswith(" › seats") else problem


def _without_a_folder(problem: Problem, line: str) -> Problem:
    """Say how to come by an election file where the way out is a setting in it, and how a trial does without."""
    if not any(word in str(problem.remedy) for word in ("election.toml", "[input]")):
        return problem
    remedy = say("{remedy}。还没有 election.toml，先输入：{line}", remedy=problem.remedy, line=line)
    if problem.code == "T355":
        remedy = say(
            "{remedy}。只试算，把各工作表改名为“一组”“二组”（两种选票的写“党委一组”“纪委一组”）就行", remedy=remedy
        )
    if options := " / ".join(f"--typed {argument(one)}" for one in dict.fromkeys(options_in(problem.remedy))):
        remedy = say("{remedy}。只试算，照同样的意思在刚才的命令后面加 {options}", remedy=remedy, options=options)
    return replace(problem, remedy=remedy)


def _too_many(paths: Sequence[str], contest: ContestSeen, present: int) -> Problem:
    """Refuse more rows than people: no box was counted by hand, so it is no void vote but a mistake in the file."""
    figures = {"office": contest.office, "ballots": contest.ballots, "present": present}
    found = say("{office}有选票{ballots}张，多于实到{present}名", **figures)
    if len(contest.piles) > 1:
        piles = tuple(say("{file} {count}张", file=name, count=count) for name, count in contest.piles[:_NAMED])
        found = say("{place}：{found}", place=found, found=(*piles, *("…",) * (len(contest.piles) > _NAMED)))
    return error("T128", paths[0], found, say("核对实到人数，再看有没有重复录入的选票"))
