"""Reservations (待确认): who has the votes and is not beyond question for that. They outlast the votes that follow."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

WITHDRAWN, UNCONFIRMED, WITHOUT_HALF = "withdrawn", "unconfirmed", "without_half"


def reservations(contest: Mapping[str, Any], stage: str) -> dict[str, str]:
    """Return the reason by name for a contest of a record: elected in a revote by no more than half (X52), written in
    and not known to be eligible (W14), withdrawn and not decided on (M15)."""
    bar, found = contest["majority"], {}
    for one in (one for one in (*contest["candidates"], *contest["write_ins"]) if one["elected"]):
        if one.get("withdrawn") and not one.get("eligible"):
            found[one["name"]] = WITHDRAWN
        elif one.get("eligible", True) is None:
            found[one["name"]] = UNCONFIRMED
        elif stage == "revote" and bar["need"] is None and 2 * one["approve"] <= bar["base_count"]:
            found[one["name"]] = WITHOUT_HALF
    return found
