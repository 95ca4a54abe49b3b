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
from unicodedata import normalize

from tally.ballots.notes.unused_text import Unused
from tally.ballots.paths import ballot_files_beside
from tally.ballots.versions import called
from tally.counting.gaps import LAST_DIGITS, MOST_IN_A_ROW, gaps, overlaps
from tally.counting.numberings import numberings, of_every_ballot, with_the_unnumbered
from tally.counting.seen_numbers import Numbers
from tally.counting.series import (
    NUMERAL,
    ONE_TEAM,
    PLAIN_NUMERALS,
    lacking_by_letter,
    lacking_by_range,
    lacking_in_series,
    lacking_of_so_many,
    one_by_one,
    teams_without_numbers,
    value_of,
)
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, say
from tally.domain.pile_name import pile_called
from tally.domain.problem import Problem, error, place, warning
from tally.rules.meeting import voted

SHOWN_AT_MOST = 20
ONE_IN = 8  # where more 票号 lack, ballots were not numbered one after another
_FIGURES = str.maketrans("①②③④⑤⑥⑦⑧⑨１２３４５６７８９０", "1234567891234567890")
_EARLY = 60  # ballots


@frozen
class Entered:
    """The ballots of one pile that were entered: how many, their 票号, and the teams that its column 组别 names."""

    name: str
    ballots: int
    numbers: Numbers
    teams: tuple[str, ...] = ()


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
    wanted = took_part if contest.issued is None else contest.issued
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
    """Send people to a figure in their own sheet that does not agree (T857), before they count the box again."""
    where = next((one.place for one in problems if one.code == "T857"), "")
    return [
        replace(one, remedy=say("先照 T857 核对 {place}；{remedy}", place=where, remedy=one.remedy))
        if where and one.code == "T507"
        else one
        for one in problems
    ]


def skipped_numbers(election: Election, contest: Contest, piles: Sequence[Entered]) -> list[Problem]:
    """Ask about 票号 or teams that are not there although as many ballots were entered as there are (T872, a warning):
    some may be missing and others entered twice, or the number collected was taken from the rows."""
    where, entered = place("election.toml", contest.id), sum(pile.ballots for pile in piles)
    numbered = not _unnumbered(election, piles)
    if twice := overlaps(pile.numbers for pile in piles):
        found = say("{office}的票号是接着编的，两个组却都有{numbers}", office=contest.office, numbers=_listed(twice))
        return [
            warning("T872", where, found, say("看交接处的票是不是录了两遍，另有一张漏录；是两张票的，不用改"), "I1")
        ]
    kept = (contest.issued or voted(contest, election.attendance)[0]) - entered
    absent = (election.attendance.entitled or 0) - entered
    clue = _teams_lacking(piles) if max(kept, absent) > MOST_IN_A_ROW else NOTHING
    if kept > MOST_IN_A_ROW:
        numbers = _gaps(election, piles, kept) if numbered else []
        clue = say("没有票号{numbers}；{more}", numbers=_listed(numbers), more=clue) if numbers else clue
        if clue is not NOTHING:
            found = say("{clue}{office}收回的又比发出的少{count}张", clue=clue, office=contest.office, count=kept)
            remedy = say("收回张数要由监票人清点，不是录入的行数；是清点的，不用改；不是的，对照选票查找漏录的票")
            return [warning("T872", where, found, remedy, "I1")]
    skipped = _gaps(election, piles, MOST_IN_A_ROW)
    if contest.issued or contest.collected:  # else `seemingly_missing` speaks of them
        if clue is not NOTHING:
            found = say("{clue}{office}的票又比应到的人少{count}张", clue=clue, office=contest.office, count=absent)
            remedy = say("实到、发出、收回都要由人清点，不是录入的行数；本来没有这个组的，不用改")
            return [warning("T872", where, found, remedy, "I1")]
        round_ = ("0",) if _may_be_teams([pile.numbers for pile in piles]) else ()
        skipped += (gap for gap in _gaps(election, piles, entered // 4) if "–" in gap and not gap.endswith(round_))
    few = 0 < len(skipped) <= MOST_IN_A_ROW or (ONE_IN * len(skipped) <= entered and _are_scattered(skipped))
    if not (numbered and few):
        return []
    found = say("{office}没有票号{numbers}，录入的张数却够了", office=contest.office, numbers=_listed(skipped))
    remedy = say("点票时跳过了号的，不用改；不是的，对照选票：有一张漏录了，另有一张录了两遍")
    return [warning("T872", where, found, remedy, "I1")]


def _teams_lacking(piles: Sequence[Entered]) -> Message:
    names = {PurePosixPath(part).stem for pile in piles for part in (*pile.name.split(" › "), *pile.teams)}
    several = piles[1:] or any(pile.teams[1:] for pile in piles)
    series = lacking_in_series(name for name in names if re.search(ONE_TEAM, name)) if several else []
    series = series or lacking_by_letter(names)
    return say("找不到“{names}”；", names=_listed(series)) if series else NOTHING


def numbers_left_out(election: Election, piles: Sequence[Numbers], ballots: int) -> tuple[str | Message, ...]:
    """Return the single 票号 that so many `ballots` lack in their midst, where each has one. However many lack:
    rows may have been copied through a filter, or stand for heaps."""
    groups = [piles] if election.numbering == "unique" else _numbered_together(piles)
    skipped = [gap for group in groups for gap in gaps(group, MOST_IN_A_ROW)]
    told = 0 < len(skipped) <= MOST_IN_A_ROW or _are_scattered(skipped)
    return _listed(skipped) if told and sum(pile.size for pile in piles) == ballots else ()


def _are_scattered(skipped: Sequence[str]) -> bool:
    """Tell whether 票号 lack here and there, and not only before a team that begins at 41.

    >>> [_are_scattered(skipped.split()) for skipped in ("3 17 20 31", "18 19 20 39 40")]
    [True, False]
    """
    numbers = {int(ending[2]) for text in skipped if (ending := LAST_DIGITS.fullmatch(text))}
    return any(number % 10 and number + 1 not in numbers for number in numbers)


def seemingly_missing(
    election: Election, files: Sequence[str], piles: Iterable[Sequence[Entered]], sheets: Iterable[str] = ()
) -> list[Problem]:
    """Ask about a team's file or one of the teams of `sheets` and columns, or a stretch of 票号 in a contest's `piles`,
    that is not there (T872, a warning): the number present may have been taken from the rows."""
    teams = [file for file in files if re.search(ONE_TEAM, called(file))]
    given = {*map(called, teams)}
    series = {NUMERAL.sub("", name) for name in given}
    others = (file for file in ballot_files_beside(election, teams) if called(file) not in given)
    beside = sorted(file for file in others if NUMERAL.sub("", called(file)) in series)
    each = [name for name in one_by_one(map(called, files)) if re.search(ONE_TEAM, name)]
    lacking = _nobody_has(lacking_in_series(each), each) if len(teams) > 1 or (each[1:] and files[1:]) else []
    piles, sheets, where = [*piles], {*sheets}, files[0] if files else ""
    numbers = [with_the_unnumbered([(pile.numbers, pile.ballots) for pile in some]) for some in piles]
    paths = (sheet.split(" › ") for sheet in one_by_one(sheets))
    innermost = ([part for part in path if re.search(ONE_TEAM, part)][-1:] for path in paths)
    if len(of_teams := {team for some in innermost for team in some}) > 1 and not teams:
        lacking = _nobody_has(lacking_in_series(of_teams), of_teams)
    lacking = lacking or ([] if teams else _lacking_otherwise(files))
    lacking = lacking or _lacking_otherwise([sheet for sheet in sheets if re.fullmatch(r"[①-⑨]|\d[^\W\d]{2,8}", sheet)])
    pages = {sheet for sheet in sheets if re.fullmatch("第.{1,3}[页摞批]", sheet)}
    lacking = lacking or lacking_in_series(pages) or lacking_by_letter({*map(called, files), *sheets})
    lacking = lacking or lacking_by_range({*map(called, files), *sheets})
    lacking = lacking or lacking_of_so_many({*map(called, files), *sheets})
    lacking = lacking or next(filter(None, map(teams_without_numbers, numbers)), [])
    clue = say("找不到“{names}”；", names=_listed(lacking)) if lacking else NOTHING
    clue = say("没有给出 {files}；{more}", files=_listed(beside), more=NOTHING) if beside else clue
    round_ = "0" if teams and clue is NOTHING else ("00", "50")  # teams begin at 41, or at 101
    for parts in (of_every_ballot(group) for whole in numbers for group in _numbered_together(whole)):
        skipped = gaps(parts, sum(part.size for part in parts))
        stretches = [gap for gap in skipped if "–" in gap and not (gap.endswith(round_) and _may_be_teams(parts))]
        if stretches and len(skipped) <= MOST_IN_A_ROW:
            clue = say("没有票号{numbers}；{more}", numbers=tuple(stretches), more=clue)
            alone = (pile.name for some in piles for pile in some if [pile.numbers] == [*parts])
            where = next(alone, where).partition(" › ")[0]
            break
    remedy = say("对照选票查找漏录的票，核对实到人数和收回张数")
    return [] if clue is NOTHING else [warning("T872", where, say("{clue}选票可能不全", clue=clue), remedy, "I1")]


def _nobody_has(lacking: Iterable[str], names: Iterable[str]) -> list[str]:
    """Return those that lack in a series and whose team is not among the `names` in some other spelling."""
    held = {value_of(numeral) for name in names for numeral, _ in re.findall(ONE_TEAM, name)}
    return [name for name in lacking if not held.issuperset(map(value_of, NUMERAL.findall(name)))]


def _in_no_spelling(lacking: Iterable[str], names: Iterable[str]) -> list[str]:
    """Return those that lack unless they are there with another kind of numeral: 第2组 for 二组."""

    def plain(name: str) -> str:
        return NUMERAL.sub(lambda found: str(value_of(found[0])), name.replace("第", ""))

    held = {plain(spelt) for name in one_by_one(names) for spelt in (name, *map("".join, re.findall(ONE_TEAM, name)))}
    return [*{key: name for name in lacking if (key := plain(name)) not in held}.values()]


def _may_be_teams(parts: Sequence[Numbers]) -> bool:
    """Whether stretches of 票号 may each be a team's: they stand in several piles, or are of like lengths."""
    lengths = [length for part in parts for length in (part.runs[1] - part.runs[0]).tolist()]
    return len(parts) > 1 or len(lengths) != 2 or 2 * min(lengths) > max(lengths)


def _lacking_otherwise(files: Sequence[str]) -> list[str]:
    """Return what lacks among teams' folders, or among three files and more that are numbered."""
    folders = {name for file in files if re.search(ONE_TEAM, name := PurePosixPath(file).parent.name)}
    names = {normalize("NFKC", PurePosixPath(file).stem.translate(PLAIN_NUMERALS)) for file in files}
    alike = len({NUMERAL.sub("", name) for name in names}) == 1 or all(re.fullmatch(r"\d\D+", name) for name in names)
    numbered = len(names) > 2 and alike
    lacking = lacking_in_series(folders if len(folders) > 1 else names if numbered else ())
    return lacking if len(lacking) < len(files) else []  # else they are days, or first 票号


def _numbered_together(parts: Sequence[Numbers]) -> list[Sequence[Numbers]]:
    from_one = [part for part in parts if part.has("1")]
    if len(from_one) < 2:
        return [parts]
    # One that has lost its first rows begins among the first half of the numbers of every other.
    early = [*map(str, range(1, min(*(part.size for part in from_one), _EARLY) // 2 + 1))]
    groups = ([parts[at] for at in group] for group in numberings(parts))
    return [group for group in groups if any(map(group[0].has, ("1", *early)))]


def _gaps(
    election: Election, piles: Sequence[Entered], lacking: int, *, to_the_end: bool = False, office: str = ""
) -> list[str]:
    """Return the 票号 that are not there, of each pile alone where each is numbered from one. Given their `office`,
    the last of each pile says which that is."""
    groups = _by_numbering(election, piles)
    through = to_the_end and len(groups) == 1 and not _unnumbered(election, piles)
    return [
        f"{gap}（{pile_called(group[0].name, office)}）" if named and nth == len(own) else gap
        for group in groups
        for named in [office and len(groups) > 1 == len(group)]
        for own in [gaps([pile.numbers for pile in group], lacking, to_the_end=through)]
        for nth, gap in enumerate(own, 1)
    ]


def _by_numbering(election: Election, piles: Sequence[Entered]) -> list[list[Entered]]:
    """Return the piles that share a numbering, each with the numbers that its heaps stand for."""
    groups = [piles]
    if election.numbering != "unique":
        groups = [[piles[at] for at in group] for group in numberings([pile.numbers for pile in piles])]
    spread = (zip(group, of_every_ballot([pile.numbers for pile in group]), strict=True) for group in groups)
    return [[replace(pile, numbers=numbers) for pile, numbers in group] for group in spread]


def _unnumbered(election: Election, piles: Sequence[Entered]) -> int:
    return sum(pile.ballots - pile.numbers.size for group in _by_numbering(election, piles) for pile in group)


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
    given = tuple(say("{file} {count}张", file=at, count=count) for at, count in _sizes(contest, piles, others).items())
    if lacking < 0:
        return say("核对有没有重复的选票：{files}；", files=_listed(given))
    known = {*map(called, files)}
    beside = {file for file in ballot_files_beside(election, files) if called(file) not in known}
    names = {part for pile in piles for part in (*pile.name.split(" › "), *pile.teams)} - {contest.office}
    numbers = _gaps(election, piles, lacking, to_the_end=True, office=contest.office)
    stems = {PurePosixPath(name).stem.translate(_FIGURES) for name in names | beside}
    stems |= {PurePosixPath(file).parent.name for file in (*files, *beside)}
    series = _in_no_spelling(lacking_in_series(stems), stems) or lacking_by_letter(stems)
    series = series or lacking_by_range(stems) or lacking_of_so_many(stems)
    more = say("找不到“{names}”；", names=_listed(series)) if series else NOTHING
    if sheets := [one.place for one in unused if one.sheet and _names_candidates(one, election)]:
        more = say("{sheets} 写着候选人，没有计入；{more}", sheets=_listed(sheets), more=more)
    beside -= {*others}
    more = say("没有给出 {files}；{more}", files=_listed(sorted(beside)), more=more) if beside else more
    if numbers and (bare := _unnumbered(election, piles)):
        more = say("已录入的有{count}张没有自己的票号，可能就在其中，不要再录一遍；{more}", count=bare, more=more)
    more = say("没有票号{numbers}；{more}", numbers=_listed(numbers), more=more) if numbers else more
    return say("已录入{files}；{more}", files=_listed(given), more=more) if given else more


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


def _listed(texts: Sequence[str | Message]) -> tuple[str | Message, ...]:
    return (*texts[:SHOWN_AT_MOST], *(["…"] if len(texts) > SHOWN_AT_MOST else []))
