"""What a document is that lies among the papers under a name which the program does not give (另存、改名的文书)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.documents.paper_kinds import BEFORE_THE_COUNT
from tally.documents.papers import FORMATS
from tally.documents.read_alike import DAMAGED, Alike, read_alike
from tally.documents.reprinted.in_use import same_words
from tally.documents.reprinted.reprint import code_of, reprinted
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.records.printed.paper_index import is_a_paper, known_papers
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import REPLACED

Printed = Mapping[str, Sequence[bytes]]
_COMPARED = frozenset({*FORMATS, "csv", "json", "svg", "png"})


def what_it_is(path: Path, folder: Path, printed: Printed) -> Message:
    """Say of a file in an out `folder` what it is: an earlier record's paper, one of those `printed` saved under
    another name, of a format that is not compared, or nothing of the program's."""
    content, suffix = path.read_bytes(), path.suffix.lower()
    if paper := next(_of_the_same_words(suffix, content, printed), None):
        return say("字与 {paper} 相同，是换了名字或位置另存的；显示的样子没有担保，以那一份为准", paper=paper)
    if earlier := of_an_earlier_record(path, folder):
        return earlier
    if suffix[1:] not in _COMPARED:
        return say("程序不能比对 {suffix} 格式的文件：里面说什么没有核对过，不能当作结果", suffix=suffix)
    return say("程序没有打印过这样一份文书：不能当作这次选举的")


def printed_and_gone(record: Mapping[str, Any], folder: Path, root: Path, extra: Mapping[str, Any]) -> Printed:
    """Print again the papers of a count that the index knows and the folder has no more: they may be renamed."""
    names = (name for name in known_papers(folder) if is_a_paper(name) and code_of(name) not in BEFORE_THE_COUNT)
    there = {path.name for path in folder.iterdir()}
    with suppress(Problems):
        return reprinted(
            record, [folder / name for name in names if name not in there], root, extra, own_templates=False
        )
    return {}


def _of_the_same_words(suffix: str, content: bytes, printed: Printed) -> Iterator[str]:
    """Yield the papers whose words a file has, in their own format or as a PDF made from Word."""
    for name, made in printed.items():
        with suppress(*DAMAGED):
            alike = name.endswith(suffix) and any(read_alike(suffix, content, one) > Alike.NOT for one in made)
            if alike or (suffix == ".pdf" and name.endswith(".docx") and any(same_words(content, one) for one in made)):
                yield name


def of_an_earlier_record(path: Path, folder: Path) -> Message | None:
    """Say that a file is a copy of a paper beside a record which the journal knows as replaced."""
    codes, content = replaced_codes(folder), path.read_bytes()
    for kept in sorted(folder.glob(f"{REPLACED}/*/*")):
        if kept.parent.name in codes and is_a_paper(kept.name) and kept.is_file() and kept.read_bytes() == content:
            paper = kept.relative_to(folder).as_posix()
            return say("与 {paper} 完全相同：那里放的是更正以前那份记录的文书，已经不是这次选举的结果", paper=paper)
    return None
