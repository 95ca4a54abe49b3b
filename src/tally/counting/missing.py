"""Whether ballots are missing (漏录): as many must be entered as were collected.

How many were collected (收回) people count by hand at the box; rows of a sheet never stand for that number, for then a
forgotten file would make an election void or unfinished. Where nobody counted them, as many as were issued is enough.
A refusal says what helps to find the rest: which 票号 are not there, and which files were not named.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import PurePosixPath

from tally.ballots.files.paths import ballot_files_beside
from tally.ballots.files.versions import called
from tally.ballots.notes.unused import Unused
from tally.ballots.suspicion import LISTED_AT_MOST
from tally.counting.entered import SHOWN_AT_MOST, Entered, first_few, numbers_lacking, without_a_number
from tally.counting.series import (
    NUMERAL,
    ONE_TEAM,
    lacking_by_letter,
    lacking_by_range,
    lacking_in_series,
    lacking_of_so_many,
    one_by_one,
    value_of,
)
from tally.domain.election import Contest, Election
from tally.domain.message import NOTHING, Message, say
from tally.domain.numerals import in_series
from tally.domain.problem import Problem, error, info, place
from tally.rules.meeting import voted

_FIGURES = str.maketrans("①②③④⑤⑥⑦⑧⑨１２３４５６７８９０", "1234567891234567890")
_A_GLANCE = 8  # files


def with_collected(election: Election, numbers: Mapping[str, int]) -> Election:
    """Return the election with the number of ballots that people counted at the box, by contest id."""
    contests = [replace(contest, collected=numbers.get(contest.id, contest.collected)) for contest in election.contests]
    return replace(election, contests=tuple(contests))


def not_as_collected(contest: Contest, entered: int, collected: int, where: str, remedy: Message) -> Problem:
    """Return the problem that the rows are another number than was counted at the box (T506)."""
    figures = {"entered": entered, "collected": collected, "gap": abs(entered - collected)}
    found = say("{office}录入{entered}张，收回{collected}张，相差{gap}张", office=contest.office, **figures)
    return error("T506", where, found, remedy, "I1")


def number_problem(
    election: Election,
    contest: Contest,
    piles: Sequence[Entered],
    unused: Sequence[Unused] = (),
    others: Collection[str] = (),
) -> Problem | None:
    """Return the problem that another number of ballots was entered than collected (T506), or where nobody counted
    these by hand than issued, or that more were issued than people took part (T507). What lacks may be `unused`,
    or belong in one of the files that hold the ballots of `others`."""
    entered = sum(pile.ballots for pile in piles)
    where = place("election.toml", contest.id)
    if contest.collected is not None:
        if entered == contest.collected:
            return None
        remedy = say(
            "{clues}对照选票查找漏录或重录的票，或核对 collected",
            clues=_clues(election, contest, piles, contest.collected - entered, unused, others),
        )
        for_all = sum(one.collected == contest.collected for one in election.contests) > 1
        if for_all and entered == (contest.issued or election.attendance.present):
            remedy = say("{remedy}；各种选票收回的张数不同的，分开写：--collected 职务=张数", remedy=remedy)
        return not_as_collected(contest, entered, contest.collected, where, remedy)
    took_part, _ = voted(replace(contest, issued=None), election.attendance)
    wanted = _wanted(election, contest)
    if entered == wanted <= took_part:
        return None
    gap = abs(wanted - entered)
    found = say(
        "{office}{wanted}，录入{entered}张，{difference}",
        office=contest.office,
        wanted=say("投票{people}人", people=wanted) if contest.issued is None else say("发出{issued}张", issued=wanted),
        entered=entered,
        difference=say("少{gap}张", gap=gap)
        if entered < wanted
        else say("多{gap}张", gap=gap)
        if gap
        else say("参加投票的只有{people}人", people=took_part),
    )
    clues = _clues(election, contest, piles, wanted - entered, unused, others)
    if entered > took_part:
        clues = say("{clues}核对 election.toml 的实到人数（present）有没有写少；", clues=clues)
    elif not entered:
        clues = say("还没有录入的，照选票录入、保存以后再计；{remedy}", remedy=clues)
    remedy = say(
        "{clues}录入没有错漏的，请监票人当场清点收回的选票，用清点的张数计票：--collected {id}=张数",
        clues=clues,
        id=contest.id,
    )
    return error("T507", where, found, remedy, "I1")


def further_numbers(election: Election, contest: Contest, piles: Sequence[Entered], refusal: Problem) -> list[Problem]:
    """Return all 票号 that are not there (T516, a remark), where a `refusal` of `number_problem` has room for some."""
    lacking = _wanted(election, contest) - sum(pile.ballots for pile in piles)
    numbers = numbers_lacking(election, piles, lacking, to_the_end=True, office=contest.office) if lacking > 0 else []
    if not numbers[SHOWN_AT_MOST:]:
        return []
    return [info("T516", refusal.place, say("全部票号：{numbers}", numbers=tuple(numbers[:LISTED_AT_MOST])))]


def _wanted(election: Election, contest: Contest) -> int:
    """Return how many ballots there should be: as collected, else as issued, else as people took part."""
    took_part, _ = voted(replace(contest, issued=None), election.attendance)
    return next(number for number in (contest.collected, contest.issued, took_part) if number is not None)


def lacking_alike(problems: Sequence[Problem]) -> list[Problem]:
    """Give one remedy to contests that lack the same ballots (T507): a forgotten file is one cause."""
    clues = {at: str(one.remedy.values["clues"]) for at, one in enumerate(problems) if one.code == "T507"}
    said = [*problems]
    for at, own in clues.items():
        remedy, *others = (problems[other].remedy for other, theirs in clues.items() if theirs == own)
        for other in others:
            remedy = say("{remedy} --collected {id}=张数", remedy=remedy, id=other.values["id"])
        said[at] = replace(problems[at], remedy=remedy)
    return said


def said_above(problems: Sequence[Problem]) -> list[Problem]:
    """Send people to a figure in their own sheet that does not agree (T857), before they count the box again;
    but a 票号 that is not there leads to the ballot sooner than somebody's votes do."""
    told = next((one for one in problems if one.code == "T857"), None)
    where, of_votes = (told.place, "name" in told.found.values) if told else ("", False)

    def sent(remedy: Message) -> Message:
        if of_votes and _names_numbers(remedy):
            return say("{remedy}；再照 T857 核对 {place}", place=where, remedy=remedy)
        return say("先照 T857 核对 {place}；{remedy}", place=where, remedy=remedy)

    return [replace(one, remedy=sent(one.remedy)) if where and one.code == "T507" else one for one in problems]


def _names_numbers(words: object) -> bool:
    return isinstance(words, Message) and ("numbers" in words.values or any(map(_names_numbers, words.values.values())))


def a_digit_lost(problems: Sequence[Problem]) -> list[Problem]:
    """Send nobody home (T404) whose ballots are refused for being many times the number present (T507). With fewer,
    a pile typed twice may hide a quorum that is missed indeed."""
    entered = max((int(str(one.found.values["entered"])) for one in problems if one.code == "T507"), default=0)
    return [
        replace(one, follows=True)
        if one.code == "T404" and 5 * int(str(one.found.values.get("present", entered))) < entered
        else one
        for one in problems
    ]


def _in_no_spelling(lacking: Iterable[str], names: Iterable[str]) -> list[str]:
    """Return those that lack unless they are there with another kind of numeral: 第2组 for 二组."""

    def plain(name: str) -> str:
        return NUMERAL.sub(lambda found: str(value_of(found[0])), name.replace("第", ""))

    held = {plain(spelt) for name in one_by_one(names) for spelt in (name, *map("".join, re.findall(ONE_TEAM, name)))}
    return [*{key: name for name in lacking if (key := plain(name)) not in held}.values()]


def _clues(
    election: Election,
    contest: Contest,
    piles: Sequence[Entered],
    lacking: int,
    unused: Sequence[Unused],
    others: Collection[str],
) -> Message:
    """Say which 票号, files, sheets and members of a series are not there, where ballots are `lacking`."""
    if not lacking:
        return NOTHING
    files = [*dict.fromkeys(pile.name.partition(" › ")[0] for pile in piles)]
    sizes = _sizes(contest, piles, others)
    given = tuple(say("{file} {count}张", file=at, count=sizes[at]) for at in in_series(sizes, str))
    if lacking < 0:
        return say("核对有没有重复的选票：{files}；", files=first_few(given))
    known = {*map(called, files)}
    beside = {file for file in ballot_files_beside(election, files, below=True) if called(file) not in known}
    names = {part for pile in piles for part in (*pile.name.split(" › "), *pile.teams)} - {contest.office}
    numbers = numbers_lacking(election, piles, lacking, to_the_end=True, office=contest.office)
    stems = {PurePosixPath(name).stem.translate(_FIGURES) for name in names | beside}
    stems |= {PurePosixPath(file).parent.name for file in (*files, *beside)}
    series = _in_no_spelling(lacking_in_series(stems), stems) or lacking_by_letter(stems)
    series = series or lacking_by_range(stems) or lacking_of_so_many(stems)
    more = say("找不到“{names}”；", names=first_few(series)) if series else NOTHING
    if sheets := [one.place for one in unused if one.sheet and _names_candidates(one, election)]:
        more = say("{sheets} 写着候选人，没有计入；{more}", sheets=first_few(sheets), more=more)
    beside -= {*others}
    more = (
        say("没有给出 {files}；{more}", files=first_few(in_series(sorted(beside), str)), more=more) if beside else more
    )
    if numbers and (bare := without_a_number(election, piles)):
        more = say("已录入的有{count}张没有自己的票号，可能就在其中，不要再录一遍；{more}", count=bare, more=more)
    more = say("没有票号{numbers}；{more}", numbers=first_few(numbers), more=more) if numbers else more
    if len(given) > _A_GLANCE:  # what lacks would stand at the end of a long line
        return say("{more}已录入{files}；", files=first_few(given), more=more)
    return say("已录入{files}；{more}", files=first_few(given), more=more) if given else more


def _sizes(contest: Contest, piles: Sequence[Entered], others: Collection[str]) -> dict[str, int]:
    """Return the ballots of each file, or of each sheet where teams share a file. Where teams have all contests in
    one file, the files of the `others` belong to it."""
    files = [pile.name.partition(" › ")[0] for pile in piles]
    by_sheet = len({*files}) < len(piles) <= SHOWN_AT_MOST
    sizes: dict[str, int] = defaultdict(int)
    for file, pile in zip(files, piles, strict=True):
        sizes[pile.name.removesuffix(f" › {contest.office}") if by_sheet else file] += pile.ballots
    return sizes | dict.fromkeys(sorted({*others} - {*files}) if {*others} & {*files} else (), 0)


def _names_candidates(sheet: Unused, election: Election) -> bool:
    """Whether most candidates of some contest stand in a sheet; of any, so that all contests get the same clue."""
    text = "".join("".join(sheet.texts).split())
    return any(2 * sum(who.key in text for who in one.candidates) > len(one.candidates) for one in election.contests)
