"""Entries that were typed before a candidate's name was put right (改正姓名以前的录入).

No count takes them. Whoever verifies must still be able to hold their marks against those that were counted.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from operator import ne

from tally.domain.election import Contest, Election
from tally.domain.problem import Problem, Problems
from tally.double_entry.entry import Entry, read_entry
from tally.names.normalise import name_key


def read_as_spelt_then(election: Election, paths: Sequence[str]) -> Entry:
    """Read an entry, under today's names where its headings differ from them in one character: see `Entry.respelt`.

    Raises `Problems` as `read_entry` does.
    """
    try:
        return read_entry(election, paths)
    except Problems as refused:
        if not (then := _spellings(refused.problems)):
            raise
    entry = read_entry(replace(election, contests=tuple(_named(one, then) for one in election.contests)), paths)
    keys = {name_key(old): name_key(name) for name, old in then.items()}
    batches = {
        contest: tuple(replace(one, columns={keys.get(key, key): at for key, at in one.columns.items()}) for one in own)
        for contest, own in entry.batches.items()
    }
    return replace(entry, batches=batches, respelt={old: name for name, old in then.items()})


def _spellings(problems: Sequence[Problem]) -> dict[str, str]:
    """Return for each candidate without a column the one heading that is nobody's and nearly that name."""
    names, headings = (
        {str(one.found.values.get(key, "")) for one in problems if one.code == code}
        for code, key in (("T333", "name"), ("T331", "heading"))
    )
    near = {name: [one for one in headings if _differ_in_one(name_key(name), name_key(one))] for name in sorted(names)}
    return {name: found[0] for name, found in near.items() if len(found) == 1}


def _differ_in_one(name: str, other: str) -> bool:
    return len(name) == len(other) and sum(map(ne, name, other)) == 1


def _named(contest: Contest, then: Mapping[str, str]) -> Contest:
    people = (
        replace(who, name=then[who.name], key=name_key(then[who.name])) if who.name in then else who
        for who in contest.candidates
    )
    return replace(contest, candidates=(*people,))
