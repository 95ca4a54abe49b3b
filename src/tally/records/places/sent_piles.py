"""A counted pile as a partial count (分计票结果) carries it: written as JSON, and read back."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any

import numpy as np

from tally.counting.patterns import Order, Patterns
from tally.counting.pile_count import PileCount
from tally.counting.seen_numbers import Numbers
from tally.counting.slips.why_withheld import Withheld
from tally.domain.ballot import VoidReason
from tally.domain.count import CandidateCount, Count, Doubt
from tally.domain.ruling import Ruling

_UNTOLD = {
    "summed": {},
    "teams": [],
    "withheld": [],
    "columns": [],
    "approvals": "",
    "numbered": "",
    "uncrossed": 0,
    "full": None,
    "cells": None,
    "notes": [],
    "heaps": {},
}


def filled_in(pile: dict[str, Any]) -> dict[str, Any]:
    """Return a written pile with the keys that earlier programs did not write yet."""
    return _UNTOLD | pile | {"teams": [_UNTOLD | team for team in pile.get("teams", [])]}


def pile_as_sent(pile: PileCount, rulings: tuple[Ruling, ...]) -> dict[str, Any]:
    """Return a pile as JSON values; the `rulings` that it used go by their index."""
    count = pile.count
    starts, stops = pile.numbers.runs
    return {
        "name": pile.name,
        "ballots": pile.read,
        "ballots_seen": pile.seen,
        "team": pile.team,
        "candidates": [
            [candidate.approve, candidate.oppose, candidate.abstain, candidate.unclear]
            for candidate in count.candidates
        ],
        "valid": count.valid,
        "invalid": {reason.value: number for reason, number in count.invalid.items()},
        "write_ins": dict(count.write_ins),
        "spellings": dict(count.spellings),
        "notes": sorted(map(list, count.notes)),
        "doubt": {
            "ballots": count.doubt.ballots,
            "least": _pairs(count.doubt.least),
            "most": _pairs(count.doubt.most),
            "unnamed": count.doubt.unnamed,
        },
        "signs_folded": count.folded,
        "numbers": [[a, b - 1] for a, b in zip(starts.tolist(), stops.tolist(), strict=True)],
        "numbers_as_text": list(pile.numbers.texts),
        **({"heaps": dict(pile.numbers.heaps)} if pile.numbers.heaps else {}),  # earlier programs refuse a new key
        "patterns": pile.patterns.order.astype(">u4").tobytes().hex(),
        "approvals": pile.patterns.approvals.astype(">u4").tobytes().hex(),
        "numbered": pile.patterns.numbered.astype(">u4").tobytes().hex(),
        "uncrossed": pile.patterns.uncrossed,
        "cells": _cells(pile.patterns),
        "groups": None if pile.patterns.groups is None else pile.patterns.groups.tolist(),
        "rulings_used": [at for at, ruling in enumerate(rulings) if ruling in pile.used],
        "withheld": [{**asdict(one), "why": int(one.why), "people": [*one.people]} for one in pile.withheld],
        "columns": [*pile.columns],
        "full": pile.full,
        "summed": {team: [*votes] for team, votes in pile.summed.items()},
        "teams": [pile_as_sent(team, rulings) for team in pile.teams] if pile.teams[1:] else [],
    }


def _cells(patterns: Patterns) -> dict[str, Any] | None:
    """Return the single cells of the first ballots: by them a merge tells what a file kept from another place's."""
    if patterns.marks is None or not patterns.marks.size:
        return None
    return {
        "marks": ["".join(map(str, row)) for row in patterns.marks.tolist()],
        "ends": patterns.ends.astype(">u4").tobytes().hex(),
        "void": sorted(map(list, patterns.void)),
        "written": sorted(map(list, patterns.written)),
    }


def _patterns(pile: dict[str, Any]) -> Patterns:
    order, approvals, numbered = (_order(pile[key]) for key in ("patterns", "approvals", "numbered"))
    groups = None if pile["groups"] is None else np.array(pile["groups"], dtype=np.int64)
    found = Patterns(
        pile["ballots"] if len(order) else 0, order, groups, approvals, pile["uncrossed"], numbered=numbered
    )
    if (cells := pile["cells"]) is None or not cells["marks"]:
        return found
    marks = np.array([[*map(int, row)] for row in cells["marks"]], dtype=np.uint8)[: len(pile["candidates"])]
    void, written = (frozenset((at, what) for at, what in cells[key]) for key in ("void", "written"))
    return replace(found, ends=_order(cells["ends"]), marks=marks, void=void, written=written)


def _order(written: str) -> Order:
    return np.frombuffer(bytes.fromhex(written), ">u4").astype(np.uint32)


def _pairs(changes: Mapping[int | str, int]) -> list[list[int | str]]:
    return sorted(
        ([who, change] for who, change in changes.items()), key=lambda pair: (isinstance(pair[0], str), pair[0])
    )


def pile_received(contest: str, pile: dict[str, Any], rulings: tuple[Ruling, ...]) -> PileCount:
    """Return the pile that `pile_as_sent` wrote; its form must have been tested."""
    doubt = pile["doubt"]
    count = Count(
        contest,
        tuple(CandidateCount(*figures) for figures in pile["candidates"]),
        pile["valid"],
        {VoidReason(reason): number for reason, number in pile["invalid"].items()},
        pile["write_ins"],
        pile["spellings"],
        Doubt(doubt["ballots"], dict(doubt["least"]), dict(doubt["most"]), doubt["unnamed"]),
        pile["signs_folded"],
        frozenset((key, note) for key, note in pile["notes"]),
    )
    runs = np.array(pile["numbers"], dtype=np.int64).reshape(-1, 2)
    texts, heaps = tuple(pile["numbers_as_text"]), tuple(pile["heaps"].items())
    numbers = Numbers(starts=runs[:, 0], stops=runs[:, 1] + 1, texts=texts, heaps=heaps)
    used = frozenset(rulings[at] for at in pile["rulings_used"])
    return PileCount(
        contest,
        pile["name"],
        count,
        pile["ballots"],
        numbers,
        used,
        seen=pile["ballots_seen"],
        team=pile["team"],
        patterns=_patterns(pile),
        withheld=tuple(Withheld(one["why"], one["number"], (*one["people"],)) for one in pile["withheld"]),
        columns=tuple(pile["columns"][: len(count.candidates)]),
        full=pile["full"],
        summed={team: tuple(votes) for team, votes in pile["summed"].items()},
        teams=tuple(pile_received(contest, team, rulings) for team in pile["teams"]),
    )
