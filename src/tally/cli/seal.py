"""`tally seal`: close an election with a manifest of every file; check it; reopen it by name and with a reason."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import errors_among, refuse

Key = Annotated[
    str | None, typer.Option("--key", help="签名用的私钥（Ed25519，PEM）", metavar="FILE", show_default=False)
]
Public = Annotated[
    str | None, typer.Option("--public", help="核对签名的公钥（PEM）", metavar="FILE", show_default=False)
]
Check = Annotated[bool, typer.Option("--check", help="核对封存清单：有没有文件被改动、缺失或增加")]
Reopen = Annotated[bool, typer.Option("--reopen", help="启封：要写明 --by 和 --reason")]
By = Annotated[str, typer.Option("--by", metavar="WHO", help="谁批准启封", show_default=False)]
Reason = Annotated[str, typer.Option("--reason", metavar="WHY", help="为什么启封", show_default=False)]


@with_console
def command(
    console: Console,
    key: Key = None,
    check: Check = False,
    public: Public = None,
    reopen: Reopen = False,
    by: By = "",
    reason: Reason = "",
    election: ElectionPath = None,
) -> None:
    """封存：先复核，再列出全部文件及其 SHA-256（out/seal.json）；此后 out/ 不能再改，直到启封。

    例：tally seal
        tally seal --check
        tally seal --reopen --by 主席团 --reason 更正票号12的录入

    退出状态：0 已封存，或核对无误；1 不能封存，或核对不符。
    """
    if reopen and not (by.strip() and reason.strip()):
        raise MisuseError(say("--by 和 --reason 都要写"), "--reopen")
    if check and reopen:
        raise MisuseError(say("--check 和 --reopen 只用一个"), "--check")
    from tally.folder.location import find_election
    from tally.handover.sealing import seal_election
    from tally.records import seal
    from tally.records.signature import private_key

    path = find_election(election)
    folder = path.parent / "out"
    if check or public:
        _check(folder, path, public, console)
    elif reopen:
        kept = seal.reopen(folder, by.strip(), reason.strip())
        console.note(say("已启封；原来的清单保留为 {path}", path=kept))
    else:
        private = private_key(Path(key)) if key else None
        sealed = seal_election(folder, path, console.language, private)
        figures = sealed.figures
        console.tell(sealed.remarks)
        for note in sealed.notes:
            console.note(note)
        for file in sealed.written:
            console.wrote(file)
        if console.as_json:
            console.show_json(figures)
        else:
            console.show(
                say(
                    "已封存：{files}个文件。写在封存单（D16）上：\n清单的校验值 {manifest}\n"
                    "日志末行的校验值 {journal}（第{lines}行）\n核验码 {check_code}",
                    **figures,
                )
            )


def _check(folder: Path, path: Path, public: str | None, console: Console) -> None:
    from tally.documents.reprinted.sealed_folder import seal_findings
    from tally.handover.election_papers import papers_not_ours
    from tally.records import journal
    from tally.records.corrected.put_back import put_back
    from tally.records.seal import read_manifest
    from tally.records.sealed.later_votes import with_votes_before
    from tally.records.store import FILE, read_record
    from tally.records.unpacked import without_originals

    read_manifest(folder)
    refuse(filter(None, [put_back(folder / FILE)]))
    record = read_record(folder / FILE)
    with with_votes_before(record, folder, None) as (out, copy, absent):
        papers = papers_not_ours(record, out, out.parent, out)
        count, sealed = seal_findings(record, out, copy or path, papers, Path(public) if public else None)
    named = {problem.place.removeprefix(f"{folder.name}/") for problem in sealed}
    papers = [problem for problem in papers if problem.code != "T860" or problem.place not in named]
    problems = (*absent, *sealed, *papers, *journal.against(folder, record["check_code"]))
    problems = tuple(without_originals(problems, record, folder, path.parent))
    broken = len(errors_among(problems))
    if console.as_json:
        found = [problem.as_json(console.translate) for problem in problems]
        console.show_json({"files": count, "problems": found})
    else:
        console.tell(problems, remarks=True)
        if broken:
            console.show(say("封存清单不符：有{count}处，见上。", count=broken))
        elif other := len({problem.place for problem in sealed if problem.code in ("T635", "T646")}):
            console.show(
                say("封存清单相符：{count}个文件里，{other}个另有说明，其余与封存时相同。", count=count, other=other)
            )
        else:
            console.show(say("封存清单相符：{count}个文件都与封存时相同。", count=count))
    if broken:
        raise typer.Exit(1)
