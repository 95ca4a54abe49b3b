"""Which record took the place of which (更正的先后), as the journal tells it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.records import journal

CODE = regex("[0-9A-Z]{4}(-[0-9A-Z]{4}){3}")
_NO_CODE = "XXXX"


def succession(folder: Path) -> list[tuple[str, str]]:
    """Return the old and the new check code of each correction, also where the old record was deleted beforehand."""
    found, last, mode = [], "", None
    with suppress(Problems):  # no journal
        for line in journal.read(folder):
            details = line.get("details", {})
            if line.get("act") == "replaced":
                old, new = _code(details.get("old")), _code(details.get("new"))
                # A record that was copied over the last one counted has corrected that one.
                found += [(last, old)] if last not in ("", old) and old != _NO_CODE and mode != "rehearsal" else []
                found.append((old, last := new))
            elif line.get("act") == "counted":
                code, now = _code(details.get("check_code")), details.get("mode", mode)
                if last not in ("", code) and now == mode:  # an election does not correct its rehearsal
                    found.append((last, code))
                last, mode = code, now
    return found


def _code(noted: object) -> str:
    """Return a check code of the journal. Anything else would be printed on papers, and opened as a folder."""
    return noted if isinstance(noted, str) and CODE.fullmatch(noted) else _NO_CODE
