"""The papers, pictures and exports beside a record, made once more to be compared with those that lie there."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from itertools import product
from pathlib import Path, PurePath
from typing import Any

from tally.documents.exports.export import NAMES, OF_THE_RECORD
from tally.documents.paper_kinds import BEFORE_THE_COUNT, CODES, PAPERS
from tally.documents.papers import FORMATS, REHEARSAL, File, print_papers
from tally.documents.pictures import PICTURES, pictures
from tally.documents.sources import font_file
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.messages import translator
from tally.records.atomic import SEAL
from tally.records.opening import opening_record
from tally.records.printed.paper_index import EARLY


def reprinted(
    record: Mapping[str, Any],
    files: Sequence[Path],
    root: Path,
    extra: Mapping[str, Any],
    *,
    own_templates: bool = True,
) -> dict[str, list[bytes]]:
    """Return by name what each of these papers may hold.

    Each is printed in the formats and the language that it lies there in, and as it was before the count only where the
    record does not give it.
    """
    names = [file.name for file in files]
    found: dict[str, list[bytes]] = {}
    for language in ("zh", "en") if _drawn(names) else ():
        for name, content in pictures(record, _drawn(names), translator(language), font_file(None, [record], root)):
            found.setdefault(name, []).append(content)
    for kind, make in OF_THE_RECORD.items():
        if NAMES[kind] in names:
            found[NAMES[kind]] = [make(record)]

    def print_from(source: Mapping[str, Any], wanted: Sequence[str]) -> None:
        font, folder = font_file(None, [source], root), root if own_templates else None
        for (language, formats), codes in _alike_in_form(wanted).items():
            for name, content in _files(source, codes, formats, language, folder=folder, font=font, extra=extra):
                found.setdefault(name, []).append(content)

    print_from(record, [name for name in names if code_of(name) not in EARLY])
    early = [file for file in files if code_of(file.name) in BEFORE_THE_COUNT]
    left = [file.name for file in early if file.read_bytes() not in found.get(file.name, ())]
    if left and (root / ELECTION).is_file():
        with suppress(Problems) if found.keys() >= set(left) else nullcontext():  # the record has given them all
            print_from(opening_record(read_election(root / ELECTION)), left)
    return found


def _alike_in_form(names: Sequence[str]) -> dict[tuple[str, tuple[str, ...]], set[str]]:
    """Return the numbers of papers by the language and the formats that these files have them in."""
    english = tuple(f"-{kind.english}.{form}" for kind in PAPERS for form in FORMATS)
    there = {(code_of(name), "en" if name.endswith(english) else "zh", name.rpartition(".")[2]) for name in names}
    alike: dict[tuple[str, tuple[str, ...]], set[str]] = {}
    for code, language in product(CODES, ("zh", "en")):
        if formats := tuple(form for form in FORMATS if (code, language, form) in there):
            alike.setdefault((language, formats), set()).add(code)
    return alike


def _files(source: Mapping[str, Any], codes: set[str], formats: Sequence[str], lang: str, **how: Any) -> list[File]:
    """Return papers as the program prints them; none where the record has none of them."""
    try:
        papers = print_papers(source, codes, formats, translator(lang), **how)
    except Problems as refused:
        if {problem.code for problem in refused.problems} == {"T673"}:
            return []
        remedy = say("用 --font 打印的 PDF 不能核对：移到选举目录以外；或把字体写进 [papers] font，重新计票、打印")
        raise Problems(
            [replace(one, remedy=remedy) if one.code == "T651" else one for one in refused.problems]
        ) from None
    return [file for paper in papers for file in paper.files]


def _drawn(names: Sequence[str]) -> list[str]:
    """Return which pictures (board, svg, png, check) there are among files."""
    kinds = {PurePath(name).suffix.removeprefix(".") if code_of(name) == "chart" else code_of(name) for name in names}
    return [kind for kind in PICTURES if kind in kinds]


def code_of(name: str) -> str:
    """Return the number of a paper, or what another file is called, from its name: D12, KIT, board, chart."""
    return name.removeprefix(REHEARSAL).partition("-")[0].partition(".")[0]


def again_by(path: Path) -> Message:
    """Return what to do about a file that does not fit; nothing is printed into a sealed folder."""
    name = path.name
    if path.with_name(SEAL).is_file():
        return say("封存时就有的，从备份取回；后来加的，移到选举目录以外。要看程序印的：tally report --out 别的文件夹")
    if code_of(name) in CODES:
        return say("移走它，重新打印：tally report --only {code}", code=code_of(name))
    exports = {file: kind for kind, file in NAMES.items()}
    if name in exports:
        return say("移走它，重新导出：tally export --format {kind}", kind=exports[name])
    return say("移走它，重新打印：tally report --format {kind}", kind="".join(_drawn([name])))
