"""An election's papers with what is on record beside the count: check-in, shows of hands, corrections, the seal."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.before.papers import as_files
from tally.before.record import is_consulted, read_consulted
from tally.documents.papers import FORMATS, PrintedPaper, print_papers
from tally.domain.message import Translate, say
from tally.domain.problem import Problem, Problems, Severity, errors_among, refuse
from tally.domain.recorded import Record
from tally.messages import translator
from tally.records.corrected.corrections import corrections
from tally.records.journal import noted_in
from tally.records.printed.printed_method import note_method
from tally.records.seal import sealing_figures
from tally.records.store import FILE, REPLACED, read_record
from tally.records.vote_chain import outdated_problems

_MOTIONS = {"选举办法": "method", "监票人": "scrutineers"}
_TO_CANDIDATES = ("talks", "list_consent", "meeting", "appraisal", "examination", "decision", "request_candidates",
                  "approval_candidates", "nomination", "notice")  # fmt: skip


def print_election_papers(
    record: Record, codes: Sequence[str] | None, formats: Sequence[str], translate: Translate, *, folder: Path | None,
    out: Path, font: Path | None = None,
) -> list[PrintedPaper]:  # fmt: skip
    """Print papers of an election with what is on record beside it in `out`: the seal, and what was said in the hall.

    Raises `Problems` of `print_papers`, and when one of these records was changed by hand.
    """
    refuse(outdated_problems(record, folder))
    extra = beside_the_count(out, record)
    return print_papers(record, codes, formats, translate, folder=folder, font=font, extra=extra)


def beside_the_count(out: Path, record: Record, *, superseded: bool = False) -> dict[str, Any]:
    """Return what papers of a count show besides its record: what sealing came to, what was corrected since the first
    count, and what was said in the hall.

    Raises `Problems` of `said_in_the_hall`.
    """
    corrected = corrections(out, record, superseded=superseded)
    return {"sealed": sealing_figures(out), "corrections": corrected, **said_in_the_hall(out, record)}


def papers_not_ours(record: Record, folder: Path, root: Path, out: Path) -> list[Problem]:
    """Return a problem for each paper in a record's `folder` that is not as the program prints it, from that record or
    from another one of the same meeting in `out`, as `changed_papers` does."""
    from tally.documents.reprinted.printed_again import (
        changed_papers,  # loads every reader of ballots, which printing needs not
    )
    from tally.documents.reprinted.reprint import reprinted
    from tally.documents.reprinted.sealed_earlier import OF_CORRECTIONS
    from tally.records.sealed.printed_values import replaced_codes

    forms = [form for form in FORMATS if any(folder.glob(f"*.{form}"))]
    also: dict[str, list[bytes]] = {}
    for path in sorted(out.glob("*.json")):
        if is_consulted(path):
            for language in ("zh", "en"):
                for name, content in as_files(read_consulted(path), forms, translator(language)):
                    also.setdefault(name, []).append(content)
    superseded = folder.resolve() != out.resolve()
    extra = beside_the_count(out, record, superseded=superseded)
    times = replaced_codes(out).count(record["check_code"]) if superseded else 0
    telling = sorted(path for code in OF_CORRECTIONS for path in folder.glob(f"*{code}-*"))
    for time in range(2, times + 1):  # each time that it stood, its announcement told of other corrections
        then = extra | {"corrections": corrections(out, record, superseded=time)}
        for name, contents in reprinted(record, telling, root, then).items():
            also.setdefault(name, []).extend(contents)
    return [*changed_papers(record, folder, root, extra, also), *_replaced_not_ours(folder, root)]


def _replaced_not_ours(out: Path, root: Path) -> Iterator[Problem]:
    """Warn of papers beside replaced records that are not theirs; they say nothing of the present result."""
    for path in sorted(out.glob(f"{REPLACED}/*/{FILE}")):
        try:
            said = papers_not_ours(read_record(path), path.parent, root, out)
            found = [one for one in said if one.severity is Severity.ERROR or one.code == "T693"]
        except Problems as refused:
            found = errors_among(refused.problems)
        for one in found:
            below = one.place in (file.relative_to(path.parent).as_posix() for file in path.parent.rglob("*"))
            name = (path.parent / (one.place if below else Path(one.place).name)).relative_to(out).as_posix()
            yield replace(one, place=name, severity=Severity.WARNING, remedy=say("与签了字的纸对照"))


def said_in_the_hall(directory: Path, record: Record) -> dict[str, Any]:
    """Return what is on record of the same meeting beside a count, as the papers of the count show it.

    `hands`: the votes by hand on the method and the scrutineers (D17); `sitting`: the check-in whose figures are the
    count's (D7); `planned`: the steps by which the candidates came about, as the plan has them (D21). Raises `Problems`
    when one of these records was changed by hand.
    """
    found: dict[str, Any] = {}
    votes = _beside(directory, "hands", record)
    if votes is not None:
        found["hands"] = _motions(votes)
    checked_in = _beside(directory, "checkin", record)
    if checked_in is not None:
        for sitting in checked_in["sittings"]:
            if all(sitting["total"][key] == record["attendance"][key] for key in ("entitled", "present")):
                found["sitting"] = {**sitting, "others": checked_in["others"]}
    if (directory / "plan.json").is_file():
        steps = {step["id"]: step for step in read_consulted(directory / "plan.json")["steps"]}
        congress = steps.get("congress", {}).get("date") or record["election"]["date"]
        if congress[:10] == record["election"]["date"]:
            found["planned"] = [steps[key] for key in _TO_CANDIDATES if steps.get(key, {}).get("date")]
    return found


def vote_on_method(directory: Path, title: str, day: str) -> Record | None:
    """Return the show of hands that adopted the election method, if one is on record beside the count."""
    votes = _beside(directory, "hands", {"election": {"title": title, "date": day}})
    return None if votes is None else _motions(votes).get("method")


def note_papers_before(directory: Path, record: Record, printed: Iterable[PrintedPaper]) -> tuple[Problem, ...]:
    """Write into the journal which settings the election method (D4) has that was printed now."""
    if not any(paper.kind.code == "D4" for paper in printed):
        return ()
    vote = vote_on_method(directory, record["election"]["title"], record["election"]["date"])
    return noted_in(directory, [note_method(record["settings"], vote)])


def _motions(votes: Record) -> dict[str, Record]:
    return {
        key: motion
        for word, key in _MOTIONS.items()
        for motion in votes["motions"]
        if word in motion["subject"] and motion["objections"] is None
    }


def _beside(directory: Path, kind: str, record: Record) -> Record | None:
    """Return the record of a kind that lies in a folder, if it is of the meeting that was counted."""
    path = directory / f"{kind}.json"
    if not path.is_file():
        return None
    kept = read_consulted(path)
    held = kept["when"][:10] if "when" in kept else kept["date"]
    return kept if (kept["title"], held) == (record["election"]["title"], record["election"]["date"]) else None
