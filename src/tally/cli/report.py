"""`tally report`: the papers, made from the record alone."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.find_record import RecordPath
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import Problem, refuse, warning

if TYPE_CHECKING:
    from tally.documents.papers import File, PrintedPaper
    from tally.documents.sources import Source

Only = Annotated[str | None, typer.Option("--only", help="只做这几种：D11,D12", metavar="D11,D12", show_default=False)]
Formats = Annotated[
    str, typer.Option("--format", help="格式：docx,xlsx,pdf,html,md,txt,board,svg,png,check", metavar="docx,pdf,…")
]
Out = Annotated[
    str | None, typer.Option("--out", metavar="DIR", help="写到哪个文件夹（默认记录所在的文件夹）", show_default=False)
]
Font = Annotated[
    str | None,
    typer.Option("--font", metavar="FILE", help="PDF 用的自备字体文件（名字里有生僻字时）", show_default=False),
]
ListFields = Annotated[bool, typer.Option("--list-fields", help="列出自备 Word 模板可用的字段和现在的值")]
Whole = Annotated[bool, typer.Option("--all", help="列出写好的每一份文书，不只是现在要打印的")]
ReadAloud = Annotated[bool, typer.Option("--read-aloud", help="宣读稿：停顿和生僻字读音")]


@with_console
def command(
    console: Console,
    record: RecordPath = None,
    election: ElectionPath = None,
    only: Only = None,
    format_: Formats = "docx,html,txt",
    out: Out = None,
    font: Font = None,
    list_fields: ListFields = False,
    read_aloud: ReadAloud = False,
    every: Whole = False,
) -> None:
    """文书：由计票记录做出报告单、当选名单、公告、上报材料；计票前可做选票、名册和各种单子。

    例：tally report
        tally report --only D11,D12 --format docx,pdf
        tally report --format board

    文书：{papers}。
    """
    from tally.documents.paper_kinds import CODES
    from tally.documents.papers import FORMATS
    from tally.documents.pictures import PICTURES, pictures
    from tally.documents.screens.print_list import file_list, to_print
    from tally.documents.sources import (
        OUT,
        election_folder,
        font_file,
        foreign_record,
        name_problems,
        paper_problems,
        papers_waiting,
        placeholder_problems,
        sources,
    )
    from tally.documents.write import write_papers
    from tally.folder.location import find_election
    from tally.handover.election_papers import note_papers_before, print_election_papers
    from tally.records.afterwards.after_the_count import ballots_changed, replaced_since, warned_of_ballots
    from tally.records.beside.edited_papers import keep_edited, keep_edited_elsewhere
    from tally.records.originals import keep_late
    from tally.records.printed.paper_index import note_papers, statements
    from tally.records.vote_chain import outdated_problems

    chosen = _chosen(only, CODES, "--only") if only else None
    formats = _chosen(format_, (*FORMATS, *PICTURES), "--format")
    texts, drawings = ([one for one in formats if one in known] for known in (FORMATS, PICTURES))
    given = Path(record) if record is not None else None
    named = find_election(election).parent if given is None or election is not None else None
    folder = election_folder(given, named)
    found = sources(given, folder, chosen)
    console.tell(replaced_since(given) if given else ())
    for content, _ in found:
        refuse(outdated_problems(content, folder))
        console.tell(foreign_record(content, folder))
        console.tell([*ballots_changed(content, folder), *papers_waiting(content)])
    if list_fields or read_aloud:
        _say(console, found[-1][0], list_fields, read_aloud)
        return
    refuse(problem for content, _ in found for problem in placeholder_problems(content))
    own = font_file(Path(font) if font else None, (content for content, _ in found), folder)
    out_folder = given.parent if given is not None else (folder or Path()) / OUT
    directory = Path(out) if out else out_folder
    if folder and directory == folder / OUT and found[-1][0]["entry"] != "none":
        keep_late(found[-1][0], folder, directory)
    printed: list[PrintedPaper] = []
    drawn: list[File] = []
    for content, codes in found:
        console.tell(refuse([*name_problems(content, own, fatal="pdf" in formats), *paper_problems(content, codes)]))
        if texts:
            now = print_election_papers(
                content, codes, texts, console.translate, folder=folder, out=out_folder, font=own
            )
            console.tell(note_papers_before(out_folder, content, now))
            printed += now
        if content["entry"] != "none":
            drawn += pictures(content, drawings, console.translate, own)
    console.tell([*_ballots_of_several_pages(printed)])
    papers = [*(file for paper in printed for file in paper.files), *drawn]
    names, beside = [name for name, _ in papers], directory.resolve() == out_folder.resolve()
    edited = keep_edited(names, directory) if beside else keep_edited_elsewhere(dict(papers), directory, out_folder)
    write_papers(papers, directory)
    console.tell(edited)
    if beside:
        for early in (paper for paper in printed if not paper.check_code):
            note_papers(directory, early.files, "", statements(found[0][0], early.kind.code, early.contest))
        counted = [file for paper in printed if paper.check_code for file in paper.files] + drawn
        note_papers(directory, counted, found[-1][0]["check_code"])
    _journal(console, out_folder, found, papers, None if beside else directory)
    if console.as_json:
        console.show_json(file_list(printed, drawn, directory))
    elif not console.quiet:
        if formats == ("txt",):
            console.show("\n\n".join(text.decode("utf-8") for _, text in papers))
        console.show(to_print(printed, drawn, directory, console.translate, every=every or chosen is not None))
        if reminder := warned_of_ballots(found[-1][0], out_folder):
            console.note(reminder)


def _ballots_of_several_pages(printed: list[PrintedPaper]) -> Iterator[Problem]:
    """Say it while the ballot can still be changed (T835): after the vote no scanner reads it."""
    for name, content in (file for paper in printed if paper.kind.code == "D6" for file in paper.files):
        if name.endswith(".pdf"):
            from pypdfium2 import PdfDocument

            remedy = say("减少另选他人栏或换一种版式，让选票只有一页；也可以照票录入")
            if len(PdfDocument(content)) > 1:
                yield warning("T835", name, say("选票印了不止一页，不能扫描读票"), remedy)


def _say(console: Console, content: dict[str, Any], list_fields: bool, aloud: bool) -> None:
    """Print what was asked for instead of making papers."""
    if list_fields:
        from tally.documents.context import view
        from tally.documents.own_templates import list_fields as listed

        shown = view(content, console.translate)
        context = {"paper": shown, "contest": shown.contests[0]}
        if console.as_json:
            console.show_json({name: str(value) for name, value in listed(context)})
            return
        console.show("\n".join(f"{{{{ {name} }}}}\t{value}" for name, value in listed(context)))
    if aloud:
        from tally.documents.read_aloud import read_aloud

        script = read_aloud(content, console.translate)
        if console.as_json:
            console.show_json({"read_aloud": script})
        else:
            console.show(script)


def _journal(
    console: Console, folder: Path, found: Sequence[Source], papers: Sequence[File], elsewhere: Path | None
) -> None:
    """Write into the journal which papers were made of a count, and where they lie if not beside its record."""
    from tally.records import journal
    from tally.records.publish import out_folder
    from tally.records.store import FILE

    folder = out_folder(folder / FILE)  # a replaced record has no journal of its own
    codes = [content["check_code"] for content, _ in found if content["entry"] != "none"]
    if codes:
        details: dict[str, object] = {"check_code": codes[0], "papers": [name for name, _ in papers]}
        if elsewhere is not None:
            details["folder"] = Path(os.path.relpath(elsewhere, folder.parent)).as_posix()
            details["sha256"] = {name: hashlib.sha256(content).hexdigest() for name, content in papers}
        unwritten = journal.append(folder, [journal.Act("reported", {}, details)])
        console.tell([unwritten] if unwritten else [])


def _chosen(given: str | None, known: Sequence[str], option: str) -> tuple[str, ...]:
    """Return what was asked for in the order it is known in; everything where nothing was."""
    as_known = {one.casefold(): one for one in known}
    words = [one.strip() for one in given.split(",")] if given else list(known)
    wanted = {as_known.get(word.casefold(), word) for word in words if word}
    if wanted - set(known):
        raise MisuseError(say("只能是 {choices}", choices=tuple(known)), option)
    return tuple(one for one in known if one in wanted)
