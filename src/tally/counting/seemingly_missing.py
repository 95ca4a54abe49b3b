"""Ballots that seem to be missing although the figures agree (选票可能不全): the figures may be taken from the rows.

Only 票号 and the names of teams can tell, and honest ones have gaps too. So this asks (T872) and never refuses.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import islice
from pathlib import PurePosixPath
from unicodedata import normalize

from tally.ballots.files.paths import ballot_files_beside
from tally.ballots.files.versions import called
from tally.counting.entered import Entered, first_few, numbers_lacking, without_a_number
from tally.counting.gaps import LAST_DIGITS, MOST_IN_A_ROW, gaps, overlaps
from tally.counting.numberings import numberings, of_every_ballot, with_the_unnumbered
from tally.counting.seen_numbers import Numbers
from tally.counting.series import (
    NUMERAL,
    ONE_TEAM,
    PLAIN_NUMERALS,
    lacking_by_letter,
    lacking_by_range,
    lacking_halves,
    lacking_in_series,
    lacking_of_so_many,
    one_by_one,
    teams_without_numbers,
    value_of,
)
from tally.domain.election import Contest, Election
from tally.domain.message import NOTHING, Message, say
from tally.domain.problem import Problem, place, warning
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.rules.meeting import voted

ONE_IN = 8  # where more 票号 lack, ballots were not numbered one after another
_EARLY = 60  # ballots


def skipped_numbers(election: Election, contest: Contest, piles: Sequence[Entered]) -> list[Problem]:
    """Ask about 票号 or teams that are not there although as many ballots were entered as there are (T872, a warning):
    some may be missing and others entered twice, or the number collected was taken from the rows."""
    where, entered = place("election.toml", contest.id), sum(pile.ballots for pile in piles)
    numbered = not without_a_number(election, piles)
    if twice := typed_by_both(contest, [pile.numbers for pile in piles], where):
        return twice
    kept = (contest.issued or voted(contest, election.attendance)[0]) - entered
    absent = (election.attendance.entitled or 0) - entered
    clue = _teams_lacking(piles) if max(kept, absent) > MOST_IN_A_ROW else NOTHING
    if kept > MOST_IN_A_ROW:
        numbers = numbers_lacking(election, piles, kept) if numbered else []
        clue = say("没有票号{numbers}；{more}", numbers=first_few(numbers), more=clue) if numbers else clue
        if clue is not NOTHING:
            found = say("{clue}{office}收回的又比发出的少{count}张", clue=clue, office=contest.office, count=kept)
            remedy = say("收回张数要由监票人清点，不是录入的行数；是清点的，不用改；不是的，对照选票查找漏录的票")
            return [warning("T872", where, found, remedy, "I1")]
    skipped = numbers_lacking(election, piles, MOST_IN_A_ROW)
    if contest.issued or contest.collected:  # else `seemingly_missing` speaks of them
        if clue is not NOTHING:
            found = say("{clue}{office}的票又比应到的人少{count}张", clue=clue, office=contest.office, count=absent)
            remedy = say("实到、发出、收回都要由人清点，不是录入的行数；本来没有这个组的，不用改")
            return [warning("T872", where, found, remedy, "I1")]
        round_ = ("0",) if _were_allotted([pile.numbers for pile in piles], election) else ()
        stretches = (
            gap
            for most, ending in ((entered // 4, round_), (entered // 2, ("0",)))  # the longer, the likelier allotted
            for gap in numbers_lacking(election, piles, most)
            if "–" in gap and not gap.endswith(ending)
        )
        skipped += dict.fromkeys(stretches)
    few = 0 < len(skipped) <= MOST_IN_A_ROW or (ONE_IN * len(skipped) <= entered and _are_scattered(skipped))
    if not (numbered and few):
        return []
    found = say("{office}没有票号{numbers}，录入的张数却够了", office=contest.office, numbers=first_few(skipped))
    remedy = say("点票时跳过了号的，不用改；不是的，对照选票：有一张漏录了，另有一张录了两遍")
    return [warning("T872", where, found, remedy, "I1")]


def typed_by_both(contest: Contest, piles: Sequence[Numbers], where: str) -> list[Problem]:
    """Ask about the 票号 that one team ends with and the next begins with, each under its own letter (T872)."""
    if not (twice := overlaps(piles)):
        return []
    found = say("{office}的票号是接着编的，两个组却都有{numbers}", office=contest.office, numbers=first_few(twice))
    return [warning("T872", where, found, say("看交接处的票是不是录了两遍，另有一张漏录；是两张票的，不用改"), "I1")]


def _teams_lacking(piles: Sequence[Entered]) -> Message:
    names = {PurePosixPath(part).stem for pile in piles for part in (*pile.name.split(" › "), *pile.teams)}
    several = piles[1:] or any(pile.teams[1:] for pile in piles)
    series = lacking_in_series(name for name in names if re.search(ONE_TEAM, name)) if several else []
    series = series or lacking_by_letter(names)
    return say("找不到“{names}”；", names=first_few(series)) if series else NOTHING


def numbers_left_out(election: Election, piles: Sequence[Numbers], ballots: int) -> tuple[str | Message, ...]:
    """Return the single 票号 that so many `ballots` lack in their midst, where each has one. However many lack:
    rows may have been copied through a filter, or stand for heaps."""
    groups = [piles] if election.numbering == "unique" else _numbered_together(piles)
    skipped = [gap for group in groups for gap in gaps(group, MOST_IN_A_ROW)]
    told = 0 < len(skipped) <= MOST_IN_A_ROW or _are_scattered(skipped)
    return first_few(skipped) if told and sum(pile.size for pile in piles) == ballots else ()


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
    lacking = lacking or _lacking_among(sheet for sheet in sheets if not re.search(ONE_TEAM, sheet.partition(" › ")[0]))
    pages = {sheet for sheet in sheets if re.fullmatch("第.{1,3}[页摞批]", sheet)}
    lacking = lacking or lacking_in_series(pages) or lacking_by_letter({*map(called, files), *sheets})
    lacking = lacking or lacking_by_range({*map(called, files), *sheets})
    lacking = lacking or lacking_of_so_many({*map(called, files), *sheets})
    lacking = lacking or lacking_halves({PurePosixPath(file).stem for file in files})
    lacking = lacking or next(filter(None, map(teams_without_numbers, numbers)), [])
    clue = say("找不到“{names}”；", names=first_few(lacking)) if lacking else NOTHING
    clue = say("没有给出 {files}；{more}", files=first_few(beside), more=NOTHING) if beside else clue
    round_ = "0" if teams and clue is NOTHING else ("00", "50")  # teams begin at 41, or at 101
    for parts in (of_every_ballot(group) for whole in numbers for group in _numbered_together(whole)):
        skipped = gaps(parts, sum(part.size for part in parts))
        allotted = _were_allotted(parts, election)
        stretches = [gap for gap in skipped if "–" in gap and not (gap.endswith(round_) and allotted)]
        if stretches and len(skipped) <= MOST_IN_A_ROW:
            clue = say("没有票号{numbers}；{more}", numbers=tuple(stretches), more=clue)
            alone = (pile.name for some in piles for pile in some if [pile.numbers] == [*parts])
            where = next(alone, where).partition(" › ")[0]
            break
    else:
        own = ((pile, some) for some in piles for pile in some if pile.name.partition(" › ")[0] in teams)
        found = ((pile, _within_a_team(pile, some) or _before_a_team(pile, some)) for pile, some in own)
        for pile, inside in islice(((pile, inside) for pile, inside in found if inside), 1):
            clue, where = say("没有票号{numbers}；{more}", numbers=inside, more=clue), pile.name.partition(" › ")[0]
    return (
        []
        if clue is NOTHING
        else [warning("T872", where, say("{clue}选票可能不全", clue=clue), LOOK_FOR_THE_MISSING, "I1")]
    )


def _within_a_team(pile: Entered, all_piles: Sequence[Entered]) -> tuple[str, ...]:
    """Return the stretches that lack in the midst of one team's ballots, where no other team's numbers begin."""
    starts, stops = pile.numbers.runs
    if pile.teams[1:] or pile.numbers.size != pile.ballots or len(starts) > MOST_IN_A_ROW + 1:
        return ()
    between = map(range, stops[:-1].tolist(), starts[1:].tolist())
    stretches = [gap for gap in between if MOST_IN_A_ROW < len(gap) <= _EARLY and gap[-1] % 100]
    going_on = (other for other in all_piles if stretches and not other.numbers.has(str(starts[0])))
    firsts = {first for other in going_on for first in other.numbers.runs[0].tolist()}
    return tuple(f"{gap[0]}–{gap[-1]}" for gap in stretches if gap[0] not in firsts)


def _before_a_team(pile: Entered, all_piles: Sequence[Entered]) -> tuple[str, ...]:
    """Return the first 票号 of a team that lacks them: all other teams begin with 1, none ends where it begins,
    and it does not run on beyond them."""
    starts, stops = pile.numbers.runs
    others = [other.numbers for other in all_piles if other is not pile]
    if len(starts) != 1 or pile.numbers.size != pile.ballots or not 1 < len(others) < _EARLY or starts[0] <= 1:
        return ()
    first, ends = int(starts[0]), [int(other.runs[1].max(initial=0)) for other in others]
    lacks = all(other.has("1") for other in others) and first not in ends and stops[0] <= max(ends)
    return (f"1–{first - 1}",) if lacks and first > MOST_IN_A_ROW + 1 else ()


def _nobody_has(lacking: Iterable[str], names: Iterable[str]) -> list[str]:
    """Return those that lack in a series and whose team is not among the `names` in some other spelling."""
    held = {value_of(numeral) for name in names for numeral, _ in re.findall(ONE_TEAM, name)}
    return [name for name in lacking if not held.issuperset(map(value_of, NUMERAL.findall(name)))]


def _were_allotted(parts: Sequence[Numbers], election: Election) -> bool:
    """Whether stretches of 票号 may each be a team's: they stand in several piles, or are of like lengths. Piles that
    end with as many as are entitled were meant to run through."""
    if parts[1:] and max(int(part.runs[1].max(initial=0)) for part in parts) == election.attendance.entitled + 1:
        return False
    lengths = [length for part in parts for length in (part.runs[1] - part.runs[0]).tolist()]
    return len(parts) > 1 or len(lengths) != 2 or 2 * min(lengths) > max(lengths)


def _lacking_among(sheets: Iterable[str]) -> list[str]:
    """Return what lacks among sheets that people have numbered (党委1, 党委3, 党委4); Sheet2 may have been deleted."""
    series: dict[str, list[str]] = {}
    for sheet in sorted({name.partition(" › ")[0] for name in sheets}):
        if not re.match("(?i)sheet|工作表", sheet):
            series.setdefault(NUMERAL.sub("", sheet), []).append(sheet)
    return next(filter(None, map(_lacking_otherwise, series.values())), [])


def _lacking_otherwise(files: Sequence[str]) -> list[str]:
    """Return what lacks among teams' folders, or among files that are numbered; of two, those with small numbers."""
    folders = {name for file in files if re.search(ONE_TEAM, name := PurePosixPath(file).parent.name)}
    names = {normalize("NFKC", PurePosixPath(file).stem.translate(PLAIN_NUMERALS)) for file in files}
    alike = len({NUMERAL.sub("", name) for name in names}) == 1 or all(re.fullmatch(r"\d\D+", name) for name in names)
    numbered = len(names) > 1 and alike
    lacking = lacking_in_series(folders if len(folders) > 1 else names if numbered else ())
    if len(names) == 2 and not alike:  # each with its typist's name
        starts = [found[0] for name in names if (found := re.match(r"[^\W\d]+\d(?=\D+$)", name))]
        lacking = lacking or [f"{one}…" for one in lacking_in_series(starts)]
    return lacking if len(lacking) < len(files) else []  # else they are days, or first 票号


def _numbered_together(parts: Sequence[Numbers]) -> list[Sequence[Numbers]]:
    from_one = [part for part in parts if part.has("1")]
    if len(from_one) < 2:
        return [parts]
    # One that has lost its first rows begins among the first half of the numbers of every other.
    early = [*map(str, range(1, min(*(part.size for part in from_one), _EARLY) // 2 + 1))]
    groups = ([parts[at] for at in group] for group in numberings(parts))
    return [group for group in groups if any(map(group[0].has, ("1", *early)))]
