"""Sheets that were sealed and not counted (随同封存的表), such as the entries behind an agreed one, and then sorted.

No original of them is kept, so the manifest notes their rows whatever their order. Ballots, a roster and a list of
who came may be sorted: in any other list the order may be all that it says.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, warning
from tally.domain.regex import regex
from tally.double_entry.entry import read_entry
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records import journal
from tally.records.resaved.handled import SHOW_ROWS, but_hidden
from tally.records.resaved.saved_again import SEE_SIGNED, rows_shown

_IN_ANY_ORDER = regex("核对单|roster|名册|[签报]到|代表名单|党员名单|座[位次]|领票|分工|通讯")


def merely_sorted(manifest: Mapping[str, Any], name: str, out: Path) -> Problem | None:
    """Say of a file that holds the rows it was sealed with that it does (T635), and which are hidden now; None if it
    is no such. That is an error where the order may be all that a list says."""
    digest, hidden = rows_shown(out.parent / name) if (sealed := manifest.get("rows", {}).get(name)) else ("", [])
    if digest != sealed:
        return None
    same = say("这份表不是计票所用的；重新保存过，每一行的内容没有变化，次序可能不同")
    found = but_hidden(same, hidden) if hidden else same
    if _IN_ANY_ORDER.search(name) or _was_compared(manifest, name, out) or _holds_ballots(name, out):
        return warning(
            "T635", name, found, say("{show}；{see}", show=SHOW_ROWS, see=SEE_SIGNED) if hidden else SEE_SIGNED
        )
    found = say("{one}；{rest}", one=found, rest=say("这样的表，次序也可能是它的内容"))
    return error("T635", name, found, say("从备份取回封存时的文件"))


def _was_compared(manifest: Mapping[str, Any], name: str, out: Path) -> bool:
    """Whether a file was reconciled as it was sealed; sorting may put blank ballots last, where they are not read."""
    sealed = {file["sha256"] for file in manifest["files"] if file["path"] == name}
    with suppress(Problems, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        lines = (line for line in journal.read(out) if line["details"].get("what") == "entries")
        return any(sealed.intersection(line["inputs"].values()) for line in lines)
    return False


def _holds_ballots(name: str, out: Path) -> bool:
    with suppress(Problems):
        read_entry(read_election(out.parent / ELECTION), [str(out.parent / name)])
        return True
    return False
