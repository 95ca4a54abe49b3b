"""Files beside a count that were only opened and saved (只是重新保存过): they are no later word on its ballots."""

from __future__ import annotations

from pathlib import Path

from tally.records.compared_files import laid_out
from tally.records.resaved.saved_again import shown_digest
from tally.sheets.shown.appearance import appearance, new_in


def is_as_compared(file: Path, out: Path, digest: str = "") -> bool:
    """Whether a file shows what it did when it was compared or settled, and no colour or line besides; that time when
    it had a `digest`, if one is given."""
    with laid_out(out) as kept:
        originals = (path for own, path in kept.items() if path.name == file.name and digest in ("", own))
        return any(
            shown_digest(one) == shown_digest(file) != "" and not new_in(file, appearance(one)) for one in originals
        )
