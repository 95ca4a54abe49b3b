"""Papers that are as they were sealed and cannot be printed alike any more (封存以后印不出同样的文书), and why not."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from tally.documents.own_templates import FOLDER as TEMPLATES
from tally.documents.own_templates import NEVER_OWN
from tally.documents.read_alike import Alike, tells
from tally.documents.reprinted.reprint import code_of
from tally.domain.installed import edition
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.records import journal
from tally.records.originals import laid_out
from tally.records.seal import as_sealed, journal_is_gone, read_manifest
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import FILE as RECORD
from tally.records.store import REPLACED, read_record

NO_BALLOTS = say("封存时核对过，以后没有动过；留存的原件不在了或动过，上面写的更正不能再核对")
NO_JOURNAL = say("公布单上的更正出自工作日志；封存时的日志不在了，这份文书不能再与记录核对")
SEALING = "D16"  # printed once more after sealing, with what that came to: before, there is nothing to compare
OF_CORRECTIONS = ("D22", "D18")  # the papers that tell them: a district has no announcement
SEALING_FORMATS = ("docx", "txt")  # whatever others it is asked for in
NO_TEMPLATE = say("封存时核对过，以后没有动过；自备模板不是封存时的了，上面的字不能再核对")
_TEMPLATE = f"{TEMPLATES}/*.docx"


def is_of_another_version(path: Path, alike: Alike, extra: Mapping[str, Any]) -> bool:
    """Whether a paper is as it was sealed by a program that printed otherwise: an earlier version, or for a PDF this
    one with another typesetter. The sealing record came after the seal, and has to hold what that came to."""
    if code_of(path.name) == SEALING:
        values = [str(extra["sealed"][key]) for key in ("manifest", "journal", "script", "check_code")]
        sealed_by = as_sealed(path.with_name(RECORD)) if tells(path.suffix, path.read_bytes(), values) else ""
    else:
        sealed_by = as_sealed(path)
    set_anew = path.suffix == ".pdf" and alike is Alike.IN_WORDS
    return sealed_by != "" and (set_anew or sealed_by != edition())


def sources_gone(path: Path, root: Path, extra: Mapping[str, Any]) -> Message | None:
    """Say why a sealed paper cannot be printed again: its template in the election's folder `root` is no longer the
    sealed one, or the corrections on an announcement have lost the journal or their ballots."""
    code = code_of(path.name)
    if code not in NEVER_OWN and path.suffix == ".docx" and as_sealed(path) and _other_templates(path, root):
        return NO_TEMPLATE
    if code not in OF_CORRECTIONS:
        return None
    if journal_is_gone(extra["sealed"]) and any(path.parent.glob(f"{REPLACED}/*/{RECORD}")):
        return NO_JOURNAL
    folders = (path.parent, *(path.parent / REPLACED / code for code in replaced_codes(path.parent)))
    return NO_BALLOTS if extra["corrections"] and as_sealed(path) and not all(map(_has_originals, folders)) else None


def may_be_of_an_older_template(paper: Path, root: Path) -> bool:
    """Whether a paper is a Word file beside a replaced record, in an election with templates of its own."""
    replaced = paper.parent.parent.name == REPLACED and paper.suffix == ".docx" and code_of(paper.name) not in NEVER_OWN
    return replaced and (root / TEMPLATES).is_dir()


def _other_templates(paper: Path, root: Path) -> bool:
    """Whether a paper's template was sealed, and the templates are no longer those that were."""
    files = json.loads(read_manifest(paper.parent))["files"]
    then = {file["path"].lower(): file["sha256"] for file in files if fnmatch(file["path"].lower(), _TEMPLATE)}
    there = (path for path in (root / TEMPLATES).glob("*") if path.suffix.lower() == ".docx" and path.is_file())
    now = {f"{TEMPLATES}/{path.name}".lower(): journal.sha256(path) for path in there}
    return f"{TEMPLATES}/{code_of(paper.name)}.docx".lower() in then and now != then


def _has_originals(folder: Path) -> bool:
    with suppress(Problems), laid_out(read_record(folder / RECORD), folder) as kept:
        return kept is not None
    return False
