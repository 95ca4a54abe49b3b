"""`tally check`: every rule that can be tested with the data there is, before the vote and after the count."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.domain.message import NOTHING, Message, say

if TYPE_CHECKING:
    from tally.domain.election import Election
    from tally.rules.book import RuleBook
    from tally.rules.checks.finding import Finding

Before = Annotated[bool, typer.Option("--before", help="只核对选举前的各条")]
After = Annotated[bool, typer.Option("--after", help="只核对计票后的各条（要有 out/result.json）")]


@with_console
def command(
    console: Console,
    election: ElectionPath = None,
    before: Before = False,
    after: After = False,
) -> None:
    """核对规则：到会、差额、代表、监票计票、班子结构、当选各条，列出算式；不能核对的，说明缺哪个文件。

    例：tally check --election my-congress
        tally check --before

    退出状态：0 都符合（或只有提醒、已经批准）；1 有不符合的。
    """
    from tally.cli.result import show_beside_lists
    from tally.folder.election import read_election
    from tally.folder.location import find_election
    from tally.folder.set_apart import gone_by_the_list
    from tally.handover.election_papers import vote_on_method
    from tally.records.afterwards.after_the_count import ballots_changed
    from tally.records.atomic import SEAL
    from tally.records.beside.other_candidates import margin_in_doubt
    from tally.records.printed.printed_method import printed_method
    from tally.rules.checks.run import run
    from tally.rules.rulebook import rule_book

    read = read_election(find_election(election), every_fact=True)
    show_beside_lists(console, read)
    console.tell((*read.remarks, *margin_in_doubt(read), *gone_by_the_list(read)))
    book = rule_book(read)
    record = None if before and not after else _record(read.folder, asked=after)
    if record is not None:  # else 符合 would be said of a count that no longer stands
        console.tell(ballots_changed(record, read.folder))
    sealed = (read.folder / "out" / SEAL).is_file()
    out = read.folder / "out"
    method = printed_method(out, vote_on_method(out, read.title, read.date.isoformat()))
    findings = run(
        read,
        book,
        record,
        before=before or not after,
        after=after or not before,
        sealed=sealed,
        printed_method=method,
    )
    _journal(console, read, findings)
    if console.as_json:
        shown = [_as_json(finding, book, console) for finding in findings]
        console.show_json(shown)
    else:
        _show(findings, book, console)
        if record is None and not before:
            console.note(say("还没有计票记录，计票后的各条没有核对"))
    if any(finding.stands_against for finding in findings):
        raise typer.Exit(1)


def _journal(console: Console, election: Election, findings: tuple[Finding, ...]) -> None:
    """Write into the journal that the rules were tested, on which files, and what came of it."""
    from tally.records import journal

    files = {file.path: file.sha256 for file in election.inputs}
    against = sorted({finding.rule for finding in findings if finding.stands_against})
    details = {"what": "rules", "findings": len(findings), "against": against}
    console.tell(journal.noted_in(election.folder / "out", [journal.Act("checked", files, details)]))


def _record(folder: Path, *, asked: bool) -> dict[str, Any] | None:
    from tally.records.store import read_record

    path = folder / "out" / "result.json"
    return read_record(path) if asked or path.exists() else None


HOLDS, FAILS = say("符合"), say("不符合")
ALLOWED = say("不符合，已经批准")
LEVELS = {"error": FAILS, "warning": say("注意"), "info": say("说明")}
OTHERS = {"holds": HOLDS, "untested": say("未核对"), "told": say("提示")}
VERDICTS = (HOLDS, FAILS, ALLOWED, LEVELS["warning"], LEVELS["info"], OTHERS["untested"], OTHERS["told"])


def verdict(finding: Finding) -> Message:
    """Return the word that a finding stands under; only what keeps the election from being in order is 不符合."""
    if finding.verdict.value != "fails":
        return OTHERS[finding.verdict.value]
    return ALLOWED if finding.waived else LEVELS[finding.severity.value]


def _show(findings: tuple[Finding, ...], book: RuleBook, console: Console) -> None:
    from tally.rules.catalogue import RULES

    for finding in findings:
        if console.quiet and finding.verdict.value != "fails":
            continue
        console.show(_line(finding, RULES[finding.rule], book))
    if not console.quiet:
        found = [verdict(finding) for finding in findings]
        words = [word for word in VERDICTS if word in (HOLDS, FAILS, *found)]
        counts = tuple(say("{word}{count}条", word=word, count=found.count(word)) for word in words)
        console.show(say("{names}", names=counts))


def _line(finding: Finding, title: Message, book: RuleBook) -> Message:
    source = book.source(finding.rule)
    rest = (
        finding.remedy
        if finding.verdict.value == "fails"
        else say("需要 {needs}", needs=finding.needs)
        if finding.needs
        else None
    )
    return say(
        "{verdict}　{rule} {title}{source}：{sentence}{rest}",
        verdict=verdict(finding),
        rule=finding.rule,
        title=title,
        source=say("（{document}）", document=source.article) if source is not None else NOTHING,
        sentence=finding.sentence,
        rest=say("\n　　→ {rest}", rest=rest) if rest is not None and str(rest) else "",
    )


def _as_json(finding: Finding, book: RuleBook, console: Console) -> dict[str, Any]:
    source = book.source(finding.rule)
    return {
        "rule": finding.rule,
        "contest": finding.contest or None,
        "verdict": finding.verdict.value,
        "severity": finding.severity.value,
        "waived": finding.waived,
        "sentence": console.text(finding.sentence),
        "remedy": console.text(finding.remedy) or None,
        "needs": finding.needs or None,
        "code": finding.code or None,
        "source": None if source is None else {"article": source.article, "grade": source.grade},
    }
