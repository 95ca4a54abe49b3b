"""Names written in that are on no list (名单以外的姓名), with the nearest names that are.

What is shown here helps people to rule; it stands in no record and changes no figure, so that a result does not depend
on which libraries are installed.

What a name written in may be read as (name:…): suggestions for those who rule, never taken by themselves.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from heapq import nlargest, nsmallest

from tally.counting.canvass import Canvass, ContestResult
from tally.counting.writeins import WriteInRules
from tally.domain.ballot import Batch
from tally.domain.count import Count
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, place, warning
from tally.names.namesakes import told_apart
from tally.names.normalise import has_chinese, name_key
from tally.names.similar import Near, nearest
from tally.names.strokes import StrokeTable
from tally.names.titles import is_nameless
from tally.names.unlike_names import is_like_a_name
from tally.rules.struck_out import elected_before

Stranger = tuple[ContestResult, str, Sequence[Near]]
_TRIED = 250  # names with the fewest votes, each against so many with the most: more than any hall writes in
_AGAINST_A_ROSTER = 20  # names for which the nearest are looked up at once; `doubtful` offers them for all
# One remedy makes one message of many names, all of which --verbose lists.
_BY_HAND, _IF_MISSPELT = say("对照选票核对姓名，由监票人裁定"), say("是写错的，改正这几张票，再计票")
_OFF_THE_LIST = say(
    "是写错的，改正这几张票，再计票；已有 candidates.xlsx 的，也从里面删去，否则差额多算一人；是两个人的，不用改"
)


def strangers(canvass: Canvass) -> tuple[Problem, ...]:
    """Return a warning for each name written in that is on no list (T269), with up to three names near it.

    Lists are the roster, or without one the candidates, the elected of earlier votes and the other names written in;
    then a name that is near none is not spoken of.
    """
    election = canvass.election
    written = [(result, name) for result in canvass.results for name in _unknown(result, election)]
    if not written:
        return ()
    table = StrokeTable.of(election.folder, election.stroke_file)
    tried = _TRIED if election.roster is None else _AGAINST_A_ROSTER
    known = {result.contest.id: _known(result, election) for result in canvass.results}
    found = (
        (
            result,
            name,
            nearest(name, [one for one in known[result.contest.id] if one != name], table) if at < tried else (),
        )
        for at, (result, name) in enumerate(written)
    )
    return tuple(_stranger(*name, election) for name in (_once(found) if election.roster is None else found))


def _once(found: Iterable[Stranger]) -> Iterator[Stranger]:
    """Leave out names near none, and those whose neighbours have all named them: two spellings are one slip."""
    pairs = set[tuple[str, str, str]]()
    for result, name, near in found:
        if not all((result.contest.id, other.name, name) in pairs for other in near):
            pairs.update((result.contest.id, name, other.name) for other in near)
            yield result, name, near


def misspelt_candidates(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a candidate whose name is near another's (T269): where candidates are taken from lists of names, a slip
    of the pen or the input method makes one more. Hardly anybody names them, or no ballot need have both."""
    election = canvass.election
    for result, count in ((result, result.count) for result in canvass.results if result.count):
        people = {who.name: one for who, one in zip(result.contest.candidates, count.candidates, strict=False)}
        named = {name: one.approve + one.oppose for name, one in people.items()}  # on so many ballots
        tried = {*nsmallest(_TRIED, filter(named.get, named), named.__getitem__)}
        leading = nlargest(_TRIED, named, named.__getitem__)
        for name, own in ((name, own) for name, own in named.items() if name in tried):
            few = 10 * own < count.valid and not people[name].oppose
            if few and is_nameless(name):
                found = say("“{name}”不是完整的姓名，已算作另一个人", name=name)
                yield warning("T269", result.contest.office, found, _BY_HAND)
            more = (other for other in leading if (own, name) < (named[other], other))
            shared = 0 if result.contest.seats > 1 and has_chinese(name) else 2  # for one seat no ballot has two
            apart = (other for other in more if own + named[other] <= count.valid)
            others = leading if few else [other for other in apart if len({*name} & {*other}) >= shared]
            if others and (near := nearest(name, others, StrokeTable.of(election.folder, election.stroke_file))):
                yield warning("T269", result.contest.office, _near(name, map(_shown, near)), _OFF_THE_LIST)


def surnames_alone(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a surname written in by itself, or as 陈科, which may be a name or 陈科长, where another name written in
    begins with it (T269)."""
    for result in canvass.results if canvass.election.roster is None else ():
        names = sorted(result.count.spellings.values()) if result.count else []
        for surname in [name for name in names if name[1:] in ("", "科") and has_chinese(name)][:_TRIED]:
            if whole := tuple(name for name in names if name != surname and name[0] == surname[0])[:3]:
                yield warning("T269", result.contest.office, _near(surname, whole), _IF_MISSPELT)


def in_letters(canvass: Canvass) -> Iterator[Problem]:
    """Warn of letters written in where all candidates have Chinese names (T269): the input method was off."""
    for result in canvass.results if canvass.election.roster is None else ():
        names = sorted(name for name in result.count.spellings.values() if name.isascii()) if result.count else []
        if names and all(has_chinese(who.name) for who in result.contest.candidates):
            found = say("另选他人里的{names}不是汉字，已各算作一个人", names=tuple(names[:3]))
            yield warning("T269", result.contest.office, found, _BY_HAND)


def nobodys(canvass: Canvass, said: Sequence[Problem] = ()) -> Iterator[Problem]:
    """Warn of words written in that hardly are a name (T269): 不详 hides somebody's vote, 无意见 makes an overvote.
    One that is `said` to be near a name is a slip of the input method."""
    near = {one.found.values.get("name") for one in said}
    for result in canvass.results if canvass.election.roster is None else ():
        names = sorted(result.count.spellings.values()) if result.count else []
        words = (name for name in names if has_chinese(name) and name[1:] and name not in near)
        if odd := [name for name in words if not is_like_a_name(name)]:
            found = say("另选他人里的{names}不像姓名，已各算作一个人", names=tuple(odd[:SHOWN_AT_MOST]))
            remedy = say("没有另选的，清空这一格；看不清的填“无法辨认”；是姓名的，不用改")
            yield warning("T269", result.contest.office, found, remedy)


def _unknown(result: ContestResult, election: Election) -> Iterator[str]:
    printed = {name_key(candidate.name) for candidate in result.contest.candidates}
    votes = result.count.write_ins if result.count else {}
    spellings = result.count.spellings.items() if result.count else ()
    for key, name in sorted(spellings, key=lambda one: (votes.get(one[0], 0), one)):  # a slip has few votes
        if key not in printed and key not in (election.roster or {}):
            yield name


def _known(result: ContestResult, election: Election) -> list[str]:
    if election.roster is not None:
        return sorted({person.name for people in election.roster.values() for person in people})
    votes, spellings = (result.count.write_ins, result.count.spellings) if result.count else ({}, {})
    others = map(spellings.__getitem__, nlargest(_TRIED, spellings, lambda key: (votes.get(key, 0), key)))
    listed = (*result.contest.candidates, *elected_before(election, result.contest).values())
    return [*(person.name for person in listed), *sorted(others)]


def _stranger(result: ContestResult, name: str, near: Sequence[Near], election: Election) -> Problem:
    if election.roster is None:
        found = _near(name, map(_shown, near))
    elif near:
        found = say("“{name}”不在名册，相近的有：{names}", name=name, names=tuple(map(_shown, near)))
    else:
        found = say("“{name}”不在名册", name=name)
    return warning("T269", place(result.contest.office, say("另选他人")), found, _BY_HAND, "w8")


def _near(name: str, others: Iterable[Message | str]) -> Message:
    return say("“{name}”与另一个姓名相近：{names}", name=name, names=tuple(others))


def _shown(near: Near) -> Message:
    return say("{name}（{reason}）", name=near.name, reason=near.reason)


SHOWN_AT_MOST = 5


class Suggestions:
    """The names of one contest: those written in on other ballots, and those of the roster."""

    def __init__(self, election: Election, contest: Contest, total: Count) -> None:
        self._rules = WriteInRules.of(contest, election.method, election.roster)
        self._namesakes = contest.namesakes
        votes = sorted(total.write_ins.items(), key=lambda vote: (-vote[1], vote[0]))
        self._written = [total.spellings.get(key, key) for key, _ in votes]
        self._known = sorted({who.name for people in (election.roster or {}).values() for who in people})
        self._election = election

    def of(self, rule: str, position: int | None, ballot: Batch) -> tuple[str, ...]:
        """Return names for a doubtful write-in position: of an unreadable one (w5) those others wrote, most votes
        first; of several persons of one name (w8) each with what tells them apart; of an unknown name (w9) the nearest.
        """
        written = next((write_in for write_in in ballot.write_ins if write_in.position == position), None)
        if written is None:
            return ()
        if rule == "w5":
            return tuple(self._written[:SHOWN_AT_MOST])
        if rule == "w8":
            start = told_apart(written.key, "").removesuffix("）")
            return tuple(key for key in (self._rules.roster or {}) if key.startswith(start) and key in self._namesakes)
        if rule == "w9":
            table = StrokeTable.of(self._election.folder, self._election.stroke_file)
            return tuple(near.name for near in nearest(written.name, self._known, table))
        return ()
