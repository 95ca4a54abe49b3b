"""Which record took the place of which (更正的先后), as the journal tells it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tally.domain.problem import Problems
from tally.records import journal


def succession(folder: Path) -> list[tuple[str, str]]:
    """Return the old and the new check code of each correction, also where the old record was deleted beforehand."""
    found, last, mode = [], "", None
    with suppress(Problems):  # no journal
        for line in journal.read(folder):
            details = line.get("details", {})
            if line.get("act") == "replaced":
                last = str(details.get("new"))
                found.append((str(details.get("old")), last))
            elif line.get("act") == "counted":
                code, now = str(details.get("check_code")), details.get("mode", mode)
                if last not in ("", code) and now == mode:  # an election does not correct its rehearsal
                    found.append((last, code))
                last, mode = code, now
    return found
