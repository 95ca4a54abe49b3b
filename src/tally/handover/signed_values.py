"""The values on the signed papers of a vote, where papers were saved again before its folder was reopened (启封)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.documents.exports.proof import FILE as PROOF
from tally.documents.exports.proof import changed_cells, other_looks
from tally.domain.message import say
from tally.domain.problem import Problems, errors_among
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.handover.election_papers import papers_not_ours
from tally.records.resaved.saved_again import SEE_SIGNED
from tally.records.sealed.cut_short import is_cut_short
from tally.records.sealed.printed_values import PrintedValue, printed_values
from tally.sheets.shown.appearance import misleads


def signed_values(record: Mapping[str, Any], out: Path, root: Path) -> Iterator[PrintedValue]:
    """Yield the values of one vote. A reopened manifest still answers for papers that were saved again, if nothing
    came, went or changed that they are printed from."""
    for one in printed_values(record, out, root):
        own = one.kept is not None and one.kept.name == record["check_code"]
        if own and one.changed and not (one.added or one.gone) and _only_saved(one.changed, record, out, root):
            told = say("那以后重新保存过、字与记录相符的：{files}。{see}", files=one.changed, see=SEE_SIGNED)
            told = say("{first}；{then}", first=one.besides, then=told) if one.besides else told
            yield replace(one, changed=(), besides=told)
        else:
            yield one


def _only_saved(files: Collection[str], record: Mapping[str, Any], out: Path, root: Path) -> bool:
    """Whether some files, by their paths in a manifest, are all papers or the proof workbook as the record has them."""
    with suppress(Problems, LookupError, ValueError, TypeError, AttributeError):  # a changed record, which is said
        papers = papers_not_ours(record, out, root, out)
        saved = {one.place for one in papers if one.code == "T860"} - {one.place for one in errors_among(papers)}
        rest = {*files} - {f"{out.name}/{name}" for name in saved}
        if rest != {f"{out.name}/{PROOF}"} or is_cut_short(out / PROOF):
            return not rest
        election = read_election(root / ELECTION)
        return not (changed_cells(election, record, out) or misleads(other_looks(election, record, out)))
    return False
