"""`tally diff OLD NEW`: where two records part, and the correction notice (更正说明)."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Annotated

import typer

from tally.cli.console import Console, with_console
from tally.cli.find_record import OUT, find_record
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import Problems, error

Old = Annotated[str | None, typer.Argument(metavar="OLD", help="原来的计票记录", show_default=False)]
New = Annotated[str | None, typer.Argument(metavar="NEW", help="更正后的计票记录", show_default=False)]
By = Annotated[str, typer.Option("--by", metavar="WHO", help="谁决定更正", show_default=False)]
Reason = Annotated[str, typer.Option("--reason", metavar="WHY", help="为什么更正", show_default=False)]
Out = Annotated[str | None, typer.Option("--out", help="更正说明写成文件（.txt）", metavar="FILE", show_default=False)]


@with_console
def command(
    console: Console,
    old: Old = None,
    new: New = None,
    by: By = "",
    reason: Reason = "",
    out: Out = None,
) -> None:
    """比较两份计票记录，写出更正说明：哪几张选票的哪一格改了，哪些数字变了，谁决定的，原记录在哪里。

    例：tally diff out/replaced/7K3M-…/result.json out/result.json --by 主席团 --reason 票号12录入有误

    退出状态：0 两份记录相同；1 不同。
    """
    from tally.records.corrected.ballot_changes import ballot_changes, files_saved
    from tally.records.corrected.correction import as_json, notice, reopened_for
    from tally.records.publish import out_folder
    from tally.records.store import read_record

    then = _named(old) if old else _last_replaced(find_record(None, None)[0])
    if then is None:
        if console.as_json:
            only = read_record(find_record(None, None)[0])
            console.show_json(as_json(only, only))
        else:
            console.show(say("计票以后没有更正。"))
        return
    in_its_place = out_folder(then) / then.name
    now = _named(new) if new or in_its_place == then else in_its_place
    first, second = read_record(then), read_record(now)
    if first["check_code"] == second["check_code"]:
        if console.as_json:
            console.show_json(as_json(first, second))
        else:
            console.show(say("两份记录相同，核验码 {code}", code=first["check_code"]))
        return
    if first["election"]["stage"] != second["election"]["stage"]:
        console.note(say("这两份记录不是同一轮投票的：前后两次投票的不同，不是更正"))
    ballots = ballot_changes(first, then.parent, second, now.parent)
    saved = files_saved(first, then.parent, second, now.parent)
    allowed_by, allowed_for = reopened_for(out_folder(now), first["check_code"], second["check_code"])
    lines = notice(first, second, by.strip() or allowed_by, reason.strip() or allowed_for, ballots, saved)
    text = "\n".join(map(console.text, lines)) + "\n"
    if console.as_json:
        console.show_json(as_json(first, second, ballots))
    else:
        console.show(text)
    if out:
        from tally.documents.entries.ballot_sheets import write_new

        write_new(Path(out), text.encode("utf-8"))
        console.wrote(out)
    raise typer.Exit(1)


def _named(word: str | None) -> Path:
    """Return the record that a path names, or a check code or figure code from the announcement."""
    from tally.domain.check_code import figure_code
    from tally.records.sealed.typed_values import means
    from tally.records.store import REPLACED, read_record

    if (
        word is None
        or Path(word).exists()
        or not re.fullmatch(r"([0-9A-Za-z]{4}[-－—–\s]*){2}|(\w{4}[-－—–\s]*){4}", word)
    ):
        return find_record(word, None)[0]
    present = find_record(None, None)[0]
    if means(word, read_record(present)["check_code"]):
        return present
    for kept in present.parent.glob(f"{REPLACED}/*-*/{present.name}"):
        if means(word, kept.parent.name):
            return kept
    for path in (present, *sorted(present.parent.glob(f"{REPLACED}/*-*/{present.name}"))):
        if any(means(word, figure_code(contest)) for contest in read_record(path)["contests"]):
            return path
    found = say("这个文件夹里没有这个码：它不是这份记录、它的文件或封存清单的")
    raise Problems([error("T861", word, found, say("照公布单“更正”一栏的核验码再打一遍；或只输入 tally diff"))])


def _last_replaced(record: Path) -> Path | None:
    """Return the record whose place this one took; None where neither it nor a later vote was corrected."""
    from tally.records.sealed.later_votes import votes_after
    from tally.records.sealed.printed_values import replaced_codes
    from tally.records.store import REPLACED, read_record

    if not (codes := replaced_codes(record.parent)):
        if kept := tuple(str(path) for path in sorted(record.parent.glob(f"{REPLACED}/*/{record.name}"))):
            raise MisuseError(say("工作日志说不出最近一次更正，写明与哪一份比较：{records}", records=kept), "OLD")
        root = record.parent.parent
        votes = votes_after(root, read_record(record)["check_code"])
        later = tuple(name for name in votes if replaced_codes(root / name / OUT))
        if later:
            raise MisuseError(say("更正过的是后来的投票，到那个目录里运行：{folders}", folders=later), "OLD")
        return None
    return record.parent / REPLACED / codes[-1] / record.name
