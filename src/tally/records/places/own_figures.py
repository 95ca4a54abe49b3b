"""What the settings of a counting place said of people, ballots and places (计票点自己写的数), against the merge's.

A place's copy of the folder is mostly the older one. But whoever is told of latecomers, or counts a box by hand,
writes it down on the computer at hand.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tally.counting.canvass import Canvass, canvass_counts
from tally.counting.missing import with_collected
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, warning
from tally.names.namesakes import may_be_among
from tally.records.places.hand_counts import against_the_merged
from tally.records.places.partial import Partial

_NAMED = 5  # files


def own_figures(canvass: Canvass, partials: Sequence[Partial]) -> Iterator[Problem]:
    """Warn of another number present that elects others, of a number collected that is neither the place's nor the
    hall's, of somebody barred there, of places that were expected there and are not merged, and
    of hand counts that differ (T857)."""
    merged = {partial.place for partial in partials}
    remedy = say("问明哪个数对：在这里的 election.toml 改正，或补上漏的票，再合并；那个点的设置是旧的，不用改")
    for partial in partials:
        for found in _differences(canvass, partial, merged):
            yield warning("T857", partial.path, found, remedy)
        yield from against_the_merged(canvass, partial.by_hand)


def warned_there(partial: Partial) -> Iterator[Problem]:
    """Pass on that a place was warned of files which stayed on its computer (T873)."""
    if files := [f"{file[:60]} {code[:4]}" for file, code in partial.warned.items() if code != "T606"]:
        shown = (*files[:_NAMED], *["…"] * bool(files[_NAMED:]))
        found = say("这个点计票时，对它那里的文件有过提醒：{files}", files=shown)
        remedy = say("问那个点核对过没有（在那里再计一次就能看到原话）；有要改的，改好重新计票，再合并")
        yield warning("T873", partial.path, found, remedy)


def _differences(canvass: Canvass, partial: Partial, merged: set[str]) -> Iterator[Message]:
    stated, present = partial.stated, canvass.election.attendance.present
    if stated.present and present and stated.present != present and _elects_others(canvass, stated.present):
        yield say(
            "这个点的设置写着实到{there}名，这里是{here}名；照那个数，当选的人不同", there=stated.present, here=present
        )
    for result in canvass.results:
        entered = sum(pile.read for pile in partial.piles.get(result.contest.id, ()))
        if (collected := stated.collected.get(result.contest.id, entered)) not in (entered, result.collected):
            figures = {"collected": collected, "entered": entered, "total": result.collected}
            yield say(
                "这个点的设置写着{office}收回{collected}张；它录入{entered}张，全场{total}张",
                office=result.contest.office,
                **figures,
            )
        contest = result.contest
        ahead = (
            contest.candidates[who].key if isinstance(who, int) else who
            for who in (*result.outcome.elected, *result.outcome.tied)
        )
        barred = {*stated.ineligible.get(contest.id, ())} - {*contest.ineligible}
        if names := tuple(name for name in ahead if may_be_among(name, barred)):
            yield say("这个点的设置写着{names}不能当选（ineligible），这里的没有写", names=names)
    if lacking := tuple(place for place in stated.places if place not in merged):
        yield say("这个点的设置里还有计票点{places}，没有合并", places=lacking)


def _elects_others(canvass: Canvass, present: int) -> bool:
    """Whether so many present would. Fewer than there are ballots are those of the place alone."""
    election = with_collected(canvass.election, {one.contest.id: one.collected for one in canvass.results})
    attendance = replace(election.attendance, present=present, entitled=max(election.attendance.entitled, present))
    with suppress(Problems):
        other = canvass_counts(
            replace(election, attendance=attendance), {one.contest.id: one.piles for one in canvass.results}
        )
        pairs = zip(canvass.results, other.results, strict=True)
        return any(present >= here.collected and here.outcome.elected != there.outcome.elected for here, there in pairs)
    return False
