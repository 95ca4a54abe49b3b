"""`tally reconcile A B`: two typists' entries of one stack, ballot by ballot and cell by cell."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.collected import Collected, with_collected
from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.result import show_unused
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import refuse

if TYPE_CHECKING:
    from tally.domain.election import Election
    from tally.double_entry.compare import Comparison

DIFFER = 1
First = Annotated[str, typer.Argument(metavar="A", help="甲的录入：文件、文件#工作表，或文件夹")]
Second = Annotated[str, typer.Argument(metavar="B", help="乙的录入")]
Out = Annotated[
    str | None,
    typer.Option(
        "--out", help="写出核对单（.xlsx）；与 --apply 一起用时是核定后的录入表", metavar="FILE", show_default=False
    ),
]
Apply = Annotated[str | None, typer.Option("--apply", help="填好“核定”的核对单", metavar="FILE", show_default=False)]


@with_console
def command(
    console: Console,
    a: First,
    b: Second,
    election: ElectionPath = None,
    out: Out = None,
    apply: Apply = None,
    collected: Collected = None,
) -> None:
    """核对两份录入：同一摞选票由两个人分别录入，逐票逐格比较；漏录、重录、对调也认得出来。

    例：tally reconcile 甲.xlsx 乙.xlsx --out 核对单.xlsx

    填好“核定”一列后：tally reconcile 甲.xlsx 乙.xlsx --apply 核对单.xlsx --out 录入表.xlsx

    退出状态：0 一致，或已核定；1 有差异或有错误。
    """
    if out is not None and Path(out).suffix.lower() != ".xlsx":
        raise MisuseError(say("要写成 {endings}", endings=".xlsx"), "--out")
    from tally.ballots.files.left_out import rival_sheets
    from tally.ballots.files.paths import open_elsewhere
    from tally.documents.entries import reconciliation
    from tally.documents.entries.ballot_sheets import write_new
    from tally.double_entry.compare import compare
    from tally.double_entry.copied_entry import copied_files, of_one_origin
    from tally.double_entry.entry import read_entries
    from tally.double_entry.own_order import in_their_own_order
    from tally.double_entry.remarks import of_the_entries, of_the_rulings
    from tally.double_entry.settled_figures import against_hand_counts
    from tally.double_entry.settlement import settle
    from tally.double_entry.settlement_sheet import read_settled
    from tally.double_entry.versions import as_compared
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.records import compared_files, journal
    from tally.records.beside.made_from import note_made
    from tally.records.questions.of_both_entries import unlike_in_both
    from tally.sheets.paths import SheetPath

    read = with_collected(console, read_election(find_election(election, a)), collected)
    refuse(open_elsewhere(read, (a, b, apply)) if apply else ())
    compared = compare(read, *read_entries(read, (a,), (b,)))
    agree = not compared.differences
    copies = copied_files(read, *compared.entries, journal.converted_from(read.folder / "out"))
    remarks = [*of_the_entries(read, compared), *copies, *of_the_rulings(read, compared, settling=bool(apply))]
    remarks += rival_sheets(read, SheetPath.parse(a), SheetPath.parse(b))
    target = Path(out) if out else None
    if apply is not None:
        settled, table = read_settled(Path(apply), read)
        with compared_files.laid_out(read.folder / "out") as kept:
            hashes = {cell.strip() for row in table.rows for cell in row}
            first, second = (as_compared(read, entry, kept, hashes) for entry in compared.entries)
        agreed, found = settle(read, replace(compared, entries=(first, second)), table)
        if copies:  # nothing vouches for two typists
            agreed = tuple(replace(one, fingerprints=()) for one in agreed)
        target = target or read.folder / "out" / "agreed.xlsx"
        write_new(target, reconciliation.agreed_entry((first, second), settled, agreed))
        remarks += (*found, *in_their_own_order(read, compared.entries), *unlike_in_both(read, compared.entries))
        remarks += against_hand_counts(read, compared.entries, target, remarks)
        sources = [Path(apply), *(read.folder / one.path for one in (*first.files, *second.files))]
        note_made(read.folder, target, sources, remarks)
        compared_files.keep(read.folder / "out", [Path(apply), target])
    elif target is not None:
        write_new(target, reconciliation.sheet_to_settle(read, compared))
    if console.as_json:
        content = {
            "agree": agree,
            "differences": [difference.as_json() for difference in compared.differences],
            "notes": [remark.as_json() for remark in compared.remarks],
        }
        console.show_json(content)
    elif not console.quiet:
        if not agree:
            console.show(reconciliation.on_screen(compared.differences, console.translate) + "\n")
        if compared.remarks:
            console.show(say("备注不同（不影响计票）："))
            console.show(reconciliation.on_screen(compared.remarks, console.translate) + "\n")
        for line in reconciliation.summary(compared):
            console.show(line)
    _journal(console, read, (a, b), compared, settled=apply is not None)
    if target is not None:
        console.wrote(target)
    files = ([file.path for file in entry.files] for entry in compared.entries)
    for sentence in of_one_origin(read.folder, *files) if (apply or agree) and not copies else ():
        console.note(sentence)
    show_unused(console, (one for entry in compared.entries for one in entry.unused))
    console.tell(remarks)
    if not agree and apply is None:
        raise typer.Exit(DIFFER)


def _journal(
    console: Console, election: Election, entries: tuple[str, str], compared: Comparison, *, settled: bool
) -> None:
    """Write into the journal which entries were compared, and in how many places they differ; keep them so."""
    from tally.records import compared_files, journal

    files = {file.path: file.sha256 for entry in compared.entries for file in entry.files}
    compared_files.keep(election.folder / "out", (election.folder / path for path in files))
    details = {
        "what": "entries",
        "entries": list(entries),
        "differences": len(compared.differences),
        "settled": settled,
    }
    console.tell(journal.noted_in(election.folder / "out", [journal.Act("checked", files, details)]))
