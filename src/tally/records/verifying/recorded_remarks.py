"""Which of the remarks in a record (计票时的说明) a recount must make again.

A merge knows less than a count of all files at once, and the places said things that such a count never says.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import filterfalse
from typing import Any

from tally.domain.outcome import Status
from tally.domain.recorded import Record
from tally.folder.roster import ROSTER
from tally.records.places.partial import OF_THE_PLACE


def comparable(record: Record, again: Record) -> tuple[list[Any], list[Any], list[Any]]:
    """Return the remarks of a record and of its recount that have to agree, and those that only the recount makes."""
    then, now = (_of_inputs(one["problems"], record) for one in (record, again))
    if not any(map(_lists_cells, then)):
        now = [*filterfalse(_lists_cells, now)]
    then = [one for one in then if one in now or not (_of_a_place(one) or _of_a_void_vote(one, again))]
    if len({file["path"] for file in record["inputs"] if file["role"] == "ballots"}) < 2:
        return then, now, []
    unseen = [one for one in now if _is_of_several(one) and one not in then]
    return [*filterfalse(_is_of_several, then)], [*filterfalse(_is_of_several, now)], unseen


def _lists_cells(said: object) -> bool:
    """Whether a remark only spells out a warning, which older records have without it."""
    return isinstance(said, dict) and said.get("code") == "T809"


def _of_a_void_vote(said: object, again: Record) -> bool:
    """Whether a remark on a ballot file may be of a contest that turned out void: its place had read those ballots."""
    void = [one["office"] for one in again["contests"] if one["outcome"]["status"] == Status.VOID]
    files = tuple(f"{file['path']} › " for file in again["inputs"] if file["role"] == "ballots")
    return bool(void) and isinstance(said, dict) and str(said.get("place")).startswith(files)


def _is_of_several(said: object) -> bool:
    """Whether a warning comes of comparing piles: `merge` has less to go by than a count of all files at once."""
    codes = ("T322", "T857", "T872", "T879", "T880", "T881", "T883", "T886", "T892")
    return isinstance(said, dict) and said.get("code") in codes


def _of_a_place(said: object) -> bool:
    """Whether a warning may come of a counting place's own settings or list, which are not published."""
    return isinstance(said, dict) and said.get("code") in OF_THE_PLACE


def _of_inputs(problems: Sequence[Any], record: Mapping[str, Any]) -> list[Any]:
    """Leave out what was said of files that are no inputs, and need not be published: a roster that holds the team
    alone, a second entry that was a copy of the first (T359)."""
    team = not any(file["path"] == ROSTER for file in record["inputs"])
    single = not any(file["role"] == "second" for file in record["inputs"])

    def of_none(one: Mapping[str, Any]) -> bool:
        return (team and str(one.get("place")).startswith(ROSTER)) or (single and one.get("code") == "T359")

    return [one for one in problems if not (isinstance(one, dict) and of_none(one))]
