"""The check codes of counting places (计票点的核验码), also those from before a place counted again.

Only a partial count travels from its place, so it carries those that it replaces, and the merge keeps a copy. They are
kept whole: a code that was merely noted could be any code, that of a signed record too.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.check_code import canonical, check_code
from tally.domain.frozen import frozen
from tally.domain.problem import Problems
from tally.records.places.partial import SUFFIX, as_signed, read_partial

Table = Mapping[str, Any]
PLACES = "places"  # in an out folder
_FIGURES = ("candidates", "valid", "invalid", "write_ins")


@frozen
class PlaceCode:
    """The code of one count of a place, and that of its count whose files a record has: the one that was `merged`;
    "" where the record has the files of none."""

    place: str
    code: str
    merged: str
    same_votes: bool


def in_place_of(partial: Table, earlier: Table) -> Table:
    """Return a partial count with the `earlier` one and those before it; that one itself if nothing is new."""
    if canonical(_own(partial)) == canonical(_own(earlier)):
        return earlier
    return _after(_own(partial), [*earlier.get("replaces", ()), _own(earlier)])


def copies(partials: Sequence[Path], out: Path) -> dict[Path, bytes]:
    """Return where the partial counts of a merge are kept that do not lie in its out folder anyway."""
    contents = (path.read_bytes() for path in partials if path.resolve().parent != out.resolve())
    return {out / PLACES / f"{json.loads(content)['check_code']}{SUFFIX}": content for content in contents}


def place_codes(record: Table, out: Path, elsewhere: Sequence[Path] = ()) -> Iterator[PlaceCode]:
    """Yield the codes of every count of the places in an out folder, or in files `elsewhere`, each worked out anew."""
    counted, counts = {file["sha256"] for file in record["inputs"]}, list(_counts(out, elsewhere))
    counts.sort(key=lambda one: len(one.get("replaces", ())))
    last = {one["place"]: one for one in counts}
    together = _add_up_to([*last.values()], record)  # their ballots may have been pasted into one sheet
    for place in last:
        own = [one for one in counts if one["place"] == place]
        held = [one for one in own if counted >= {file["sha256"] for file in one["inputs"]}]
        for one in own:
            if held:
                yield PlaceCode(place, one["check_code"], held[-1]["check_code"], _votes(one) == _votes(held[-1]))
            else:
                same = _are_in(one, record) or (together and _votes(one) == _votes(last[place]))
                yield PlaceCode(place, one["check_code"], "", same)


def _add_up_to(partials: Sequence[Table], record: Table) -> bool:
    """Whether all places together have the approvals of a record."""
    votes = Counter[tuple[str, int]]()
    for one in (one for partial in partials for one in partial["contests"]):
        for pile in one["piles"]:
            votes.update({(one["id"], at): who[0] for at, who in enumerate(pile["candidates"])})
    people = ((one["id"], at, who) for one in record["contests"] for at, who in enumerate(one["candidates"]))
    return all(votes[contest, at] == (who["approve"] or 0) for contest, at, who in people)


def _are_in(partial: Table, record: Table) -> bool:
    """Whether each pile of a place has one with the same approvals in a record, whatever its file."""
    theirs = Counter(
        (one["id"], *(who[0] for who in pile["candidates"])) for one in partial["contests"] for pile in one["piles"]
    )
    return theirs <= Counter(
        (one["id"], *(who["approve"] for who in pile["candidates"]))
        for one in record["contests"]
        for pile in one.get("piles", ())
    )


def _counts(out: Path, elsewhere: Sequence[Path]) -> Iterator[Table]:
    for path in sorted((*out.glob(f"*{SUFFIX}"), *out.glob(f"{PLACES}/*{SUFFIX}"), *elsewhere)):
        with suppress(Problems):
            read_partial(path)
            last = as_signed(path)
            earlier = last.get("replaces", [])
            yield from (_after(one, earlier[:at]) for at, one in enumerate(earlier))
            yield last


def _after(own: Table, earlier: Sequence[Table]) -> Table:
    partial = {**own, "replaces": earlier} if earlier else own
    return {**partial, "check_code": check_code(partial)}


def _own(partial: Table) -> Table:
    return {key: value for key, value in partial.items() if key not in ("replaces", "check_code")}


def _votes(partial: Table) -> dict[str, object]:
    """Return a place's figures, pile by pile, whatever its files are called."""
    return {one["id"]: [[pile[key] for key in _FIGURES] for pile in one["piles"]] for one in partial["contests"]}
