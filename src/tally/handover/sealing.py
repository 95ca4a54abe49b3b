"""Sealing (封存): what does not verify is refused, the proof workbook is made, the sealing record (D16) comes last."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.documents.exports.proof import write_proof
from tally.documents.papers import FORMATS, render_all
from tally.documents.reprinted.other_names import what_it_is
from tally.documents.reprinted.reprint import code_of, reprinted
from tally.documents.reprinted.sealed_earlier import SEALING_FORMATS
from tally.documents.sources import font_file
from tally.documents.words.reservation_words import confirmed
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, refuse
from tally.folder.election import read_election
from tally.handover.earlier_votes import earlier_votes
from tally.handover.election_papers import papers_not_ours
from tally.records import journal, originals
from tally.records.afterwards.after_the_count import corrected_elsewhere, with_later_signs
from tally.records.atomic import SEAL, write_atomically
from tally.records.beside.edited_papers import keep_edited
from tally.records.doctor import open_problems
from tally.records.noted_count import told_otherwise
from tally.records.places.next_door import left_outside
from tally.records.printed.paper_index import papers_of_a_count, said_before
from tally.records.publish import RECOUNT, recount_script
from tally.records.questions.other_readings import other_settings
from tally.records.seal import seal, sealing_figures
from tally.records.sealed.later_votes import built_on
from tally.records.store import FILE, outside, read_record
from tally.records.verifying.trial_recount import try_recount
from tally.records.verifying.verify import verify

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

SEALING_RECORD = "D16"


@frozen
class Sealed:
    """What sealing came to: the figures for the sealing record, what is to be said, the files that were made."""

    figures: dict[str, Any]
    remarks: tuple[Problem, ...]
    notes: tuple[Message, ...]
    written: tuple[Path, ...]


def seal_election(
    folder: Path, election: Path, lang: str, key: Ed25519PrivateKey | None = None, formats: Sequence[str] = ()
) -> Sealed:
    """Seal the out folder of an election; the sealing record comes in `formats` besides the usual ones.

    Raises `Problems` with what does not verify, or waits for people.
    """
    result = verify(folder / FILE, election)
    if not result.holds:
        raise Problems(result.problems)
    refuse(left_outside(result.record, election.parent, folder))
    unchecked = refuse(earlier_votes(result.record, election.parent))
    later = built_on(election.parent, result.record["check_code"]).values()
    waiting = tuple(open_problems(result.record["contests"], {one["id"] for vote in later for one in vote["contests"]}))
    refuse(waiting)
    remarks = (*unchecked, *waiting, *refuse(papers_not_ours(result.record, folder, election.parent, folder)))
    refuse([*_posing(result.record, folder), *told_otherwise(result.record, folder)])
    refuse(one for one in journal.against(folder, result.record["check_code"]) if one.place != SEAL)
    notes: list[Message] = []
    if not (folder / RECOUNT).is_file():
        write_atomically(folder / RECOUNT, recount_script())
    originals.keep_late(result.record, election.parent, folder)
    if (folder / RECOUNT).read_bytes() != recount_script():
        write_atomically(folder / RECOUNT, recount_script())
        notes.append(say("{file} 不是程序写出的复核脚本，已换回原来的", file=RECOUNT))
    read = read_election(election)
    remarks += (*try_recount(read, result.record, folder),)
    remarks += (*with_later_signs(corrected_elsewhere(result.record, election.parent), result.record, election.parent),)
    remarks += (*outside(result.record, election.parent), *other_settings(said_before(folder), result.record))
    announced = [one for one in result.record["contests"] if one.get("kind") != "RD"]  # R6: not by a district
    counted = any(one.get("figure_code") and one["outcome"]["status"] != "void" for one in announced)
    if announced and not confirmed(result.record):
        notes.append(say("当选人的被选举权还没有确认，没有公布单（D22）；确认以后启封，重新计票"))
    elif counted and "D22" not in map(code_of, papers_of_a_count(folder)):
        notes.append(say("out/ 里没有公布单（D22）；还没有签发的，另印：tally report --only D22 --out 别的文件夹"))
    proof = write_proof(read, result.record, folder)
    if not proof:
        notes.append(say("票数太多，没有做 proof.xlsx"))
    remarks += (*keep_edited((path.name for path in folder.glob(f"*{SEALING_RECORD}*")), folder),)
    figures = seal(folder, election, key)
    records = _sealing_record(folder, election, figures, lang, formats)
    return Sealed(figures, remarks, tuple(notes), (*([Path(proof)] if proof else []), *records))


def _posing(record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Name what has the number of the sealing record and is none (T865): it would be neither listed nor made anew."""
    files = [folder / name for name in papers_of_a_count(folder) if code_of(name) == SEALING_RECORD]
    ours = reprinted(record, files, folder.parent, {"sealed": sealing_figures(folder)})
    remedy = say("移到 out/ 以外；签字的扫描件也放在那里")
    return [error("T865", file.name, what_it_is(file, folder, ours), remedy) for file in files if file.name not in ours]


def _sealing_record(
    folder: Path, election: Path, figures: dict[str, Any], lang: str, formats: Sequence[str]
) -> list[Path]:
    """Write D16 with the hash of the journal's last line, the one paper made after sealing."""
    # It may have been printed before, in any language: with its lines empty, or for a seal that was reopened.
    there = set(folder.glob(f"*{SEALING_RECORD}*"))
    forms = {*SEALING_FORMATS, *formats, *(file.suffix.removeprefix(".") for file in there)}
    wanted = [form for form in FORMATS if form in forms]
    record, extra = read_record(folder / FILE), {"sealed": figures}
    font, written = font_file(None, [record], election.parent), []
    for language in ("zh", "en") if there else [lang]:
        for name, content in render_all(record, [SEALING_RECORD], wanted, language, election.parent, extra, font):
            if language == lang or folder / name in there:
                write_atomically(folder / name, content, sealed_too=True)
                written.append(folder / name)
    return written
