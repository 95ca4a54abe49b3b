"""The JSON between the typing page and the desk: a ballot's form, and ballots as they were typed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tally.ballots.ballot_columns import VOID_WORDS
from tally.desk.typed import Form, TypedBallot, signs_of
from tally.domain.ballot import VoidReason
from tally.domain.election import Contest, Election

BUNDLE = 25
REASONS = tuple(word for word, reason in VOID_WORDS.items() if reason is not VoidReason.OVERVOTE)


def form_of(election: Election, contest: Contest) -> dict[str, Any]:
    """Return what a typing page must know of a ballot: its people, seats and signs; no other typist's figure."""
    return {
        "candidates": [candidate.name for candidate in contest.candidates],
        "positions": contest.writein_boxes,
        "seats": contest.seats,
        "signs": {**signs_of(election.method.legend), "approve": election.method.legend.approve[0]},
        "digits_differ": len({len(one.candidates) > 9 for one in election.contests}) > 1,
        "reasons": list(REASONS),
        "collected": contest.collected,
        "bundle": BUNDLE,
        "known": known_names(election, contest),
    }


def is_shown_now(sent: Mapping[str, Any], election: Election, contest: Contest) -> bool:
    """Whether the page that sent a ballot shows the people and signs of now: it sends its marks by position."""
    form = form_of(election, contest)
    return all(sent.get(part) == form[part] for part in ("candidates", "signs"))


def known_names(election: Election, contest: Contest) -> list[str]:
    """Return the names that are offered where one is written in: other ballots' candidates, and the roster."""
    people = [person.name for person in election.people] if election.people else []
    others = [candidate.name for other in election.contests for candidate in other.candidates if other is not contest]
    return list(dict.fromkeys([*others, *people]))


def ballot_sent(values: object, election: Election, contest: Contest) -> TypedBallot | None:
    """Return the ballot that a page sent, None when it is not one of this contest."""
    signs = signs_of(election.method.legend)
    if not isinstance(values, Mapping):
        return None
    cells, names = values.get("cells"), values.get("names")
    if not isinstance(cells, list) or not isinstance(names, list):
        return None
    try:
        written = [[name, signs[sign] if sign else ""] for name, sign in names]
        spelt = {**values, "signs": [signs[cell] for cell in cells], "names": written}
    except (KeyError, TypeError, ValueError):
        return None
    return TypedBallot.parse(spelt, Form.of(contest), frozenset(signs.values()))


def as_sent(ballot: TypedBallot, election: Election, contest: Contest, form: Form) -> dict[str, Any]:
    """Return a ballot as its page fills it in again, in the order in which the candidates stand now."""
    keys = {sign: key for key, sign in reversed(signs_of(election.method.legend).items())}
    signs = dict(zip(form.candidates, ballot.signs, strict=True))
    return {
        **ballot.as_json(),
        "cells": [keys[signs[candidate.name]] for candidate in contest.candidates],
        "names": [[name, keys[sign] if sign else ""] for name, sign in ballot.names],
    }
