"""Rulings that found a ballot, but in another team's pile: 第4张 of the second team is not 票号 4."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.ballot_numbers import in_short, number_key
from tally.ballots.other_team import are_other_teams
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.ruling import Ruling
from tally.domain.text_width import quoted


def on_other_files(rulings: Sequence[Ruling], used: Mapping[str, frozenset[Ruling]], most: int) -> Iterator[Problem]:
    """Warn where the rulings that a team wrote into its own workbook all fell on another file's ballots (T885): their
    numbers may be those of rows. `used` are the rulings of each pile of a contest, by its name; none has more than
    `most` rows."""
    files = {name: name.partition(" › ")[0] for name in used}
    for file in dict.fromkeys(files.values()) if rulings else ():
        own = [one for one in rulings if one.place.startswith(f"{file} › ") and not one.file]
        hit = [(one, files[name]) for one in own for name in used if one in used[name]]
        if hit and all(other != file and _may_be_a_row(one, most) for one, other in hit):
            numbers = in_short([*dict.fromkeys(one.ballot for one, _ in hit)])
            found = say("这个文件里没有票号{numbers}，裁定用在了 {other} 的票上", numbers=numbers, other=hit[0][1])
            yield warning("T885", hit[0][0].place, found, say("写的是行号的，改成票号；确是那几张票的，不用改"))
    yield from _on_other_teams(rulings, used, most)


def _on_other_teams(rulings: Sequence[Ruling], used: Mapping[str, frozenset[Ruling]], most: int) -> Iterator[Problem]:
    """Warn, once for each team, of rulings that name one and fell on another's ballots (T885)."""
    astray: dict[tuple[str, str], list[Ruling]] = defaultdict(list)
    for one in (one for one in rulings if one.team):
        if one.team != one.by or (_may_be_a_row(one, most) and (one.file or not _checks_another(one))):
            for name in (name for name in used if one in used[name] and are_other_teams(one.team, name)):
                astray[one.team, name].append(one)
    for (team, name), some in astray.items():
        numbers = in_short([*dict.fromkeys(one.ballot for one in some)])
        found = say(
            "写着“{text}”，裁定却用在了 {other} 的票号{numbers}上", text=quoted(team), other=name, numbers=numbers
        )
        yield warning("T885", some[0].place, found, say("核对票在哪个文件里、票号是多少；确是那几张票的，不用改"))


def _checks_another(ruling: Ruling) -> bool:
    """Whether one team's scrutineers wrote a ruling into another team's workbook: teams check each other."""
    return are_other_teams(ruling.by, ruling.place.partition(" › ")[0])


def _may_be_a_row(ruling: Ruling, most: int) -> bool:
    return ruling.ballot.isdecimal() and isinstance(number := number_key(ruling.ballot), int) and number <= most
