"""`tally export`: the result, and the ballots, in formats that other programs read."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.find_record import RecordPath, find_record
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import error, refuse

FORMATS = ("sp1500-100", "sp1500-103", "csv", "parquet", "proof", "ballots")
Formats = Annotated[str, typer.Option("--format", help="格式，用逗号隔开：" + "、".join(FORMATS), metavar="FORMATS")]
Out = Annotated[
    str | None, typer.Option("--out", metavar="DIR", help="写到哪个文件夹（默认记录所在的文件夹）", show_default=False)
]
Shuffle = Annotated[bool, typer.Option("--shuffle", help="逐票的导出打乱次序，并去掉票号")]


@with_console
def command(
    console: Console,
    record: RecordPath = None,
    format_: Formats = "sp1500-100,csv",
    out: Out = None,
    shuffle: Shuffle = False,
    election: ElectionPath = None,
) -> None:
    """导出：结果（NIST SP 1500-100、CSV、Parquet）、逐票记录（NIST SP 1500-103、ballots.csv）、验算表 proof.xlsx。

    例：tally export --format sp1500-100,csv
        tally export --format sp1500-103 --shuffle --out 公开
    """
    wanted = {name.strip() for name in format_.split(",") if name.strip()}
    if not wanted or wanted - set(FORMATS):
        raise MisuseError(say("只能是 {choices}", choices=FORMATS), "--format")
    from tally.documents.exports.export import exported
    from tally.documents.sources import election_folder, foreign_record
    from tally.records import journal, understood
    from tally.records.afterwards.after_the_count import ballots_changed, replaced_since
    from tally.records.atomic import write_atomically
    from tally.records.publish import out_folder
    from tally.records.store import read_record
    from tally.records.verifying.named_inputs import election_of
    from tally.records.vote_chain import outdated_problems, seen_from

    path, given = find_record(record, election)
    content = read_record(path)
    chance = random.SystemRandom() if shuffle else None
    files = exported(content, wanted, given or election_of(path, content), path.parent, chance)
    home = election_folder(path, given.parent if given else None)
    refuse(outdated_problems(content, home))
    console.tell([*foreign_record(content, home), *ballots_changed(content, home), *replaced_since(path)])
    folder = Path(out) if out else path.parent
    if shuffle and folder.resolve() == path.parent.resolve():
        files = [(understood.SHUFFLED if name == understood.FILE else name, data) for name, data in files]
    counted = {(home / file["path"]).resolve() for file in content["inputs"] if home}
    found, remedy = say("这是计票用的文件，没有覆盖"), say("用 --out 换一个文件夹")
    refuse([error("T650", name, found, remedy) for name, _ in files if (folder / name).resolve() in counted])
    for name, data in files:
        target = folder / name
        write_atomically(target, data)
        console.wrote(target)
    details = {"check_code": content["check_code"], "files": [name for name, _ in files], "shuffled": shuffle}
    details["folder"] = seen_from(folder, out_folder(path).resolve().parent)
    unwritten = journal.append(out_folder(path), [journal.Act("exported", {}, details)])
    console.tell([unwritten] if unwritten else [])
