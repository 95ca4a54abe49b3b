"""`tally explain`: why a person, a ballot or a rule came out as it did, and what would change the result."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.usage import MisuseError
from tally.domain.message import say

if TYPE_CHECKING:
    from tally.documents.explaining.explain_person import Explanation

Name = Annotated[str | None, typer.Argument(metavar="NAME", help="候选人或另选他人的姓名", show_default=False)]
Ballot = Annotated[
    str | None, typer.Option("--ballot", help="票号；各文件分别编号的写 文件名:票号", metavar="NO", show_default=False)
]
ContestId = Annotated[
    str | None, typer.Option("--contest", help="只看这一种选举（id）", metavar="ID", show_default=False)
]
Rule = Annotated[str | None, typer.Option("--rule", help="规则编号，如 M1、W1", metavar="ID", show_default=False)]
Change = Annotated[bool, typer.Option("--change", help="最少多少张选票会改变当选结果")]


@with_console
def command(
    console: Console,
    name: Name = None,
    ballot: Ballot = None,
    contest: ContestId = None,
    rule: Rule = None,
    change: Change = False,
    election: ElectionPath = None,
) -> None:
    """为什么：某人为何当选或没有当选，某张选票为何无效，某条规则怎样适用，结果差多少票会变。

    例：tally explain 张三
        tally explain --ballot 87
        tally explain --rule M1
        tally explain --change
    """
    if sum((name is not None, ballot is not None, rule is not None, change)) != 1:
        raise MisuseError(say("写候选人的姓名，或 --ballot、--rule、--change 中的一个"), "NAME")
    from tally.domain.problem import refuse
    from tally.folder.location import find_election
    from tally.records.doctor import unchanged_problems
    from tally.records.late_inputs import came_since
    from tally.records.sealed.later_votes import read_handed_on
    from tally.records.store import FILE, read_record
    from tally.rules.rulebook import rule_book

    file = find_election(election)
    path = file.parent / "out" / FILE
    if rule is None and name is None and path.is_file():  # the ballots will be read again
        refuse(came_since(read_record(path), file.parent))
    read = read_handed_on(file)
    book = rule_book(read)
    if rule is not None:
        from tally.documents.explaining.explain_rule import explain_rule

        counted = read_record(path) if path.is_file() else None
        current = counted is not None and not any(unchanged_problems(read, counted["inputs"]))
        _say(console, explain_rule(read, book, counted if current else None, rule, console.language))
        return
    record = read_record(path)
    refuse(unchanged_problems(read, record["inputs"]))
    from tally.documents.explaining.explain_ballot import explain_ballot, refuse_unknown_contest

    refuse_unknown_contest(read, contest or "")
    if name is not None:
        from tally.documents.explaining.explain_person import explain_person
        from tally.records.afterwards.after_the_count import ballots_changed

        console.tell(ballots_changed(record, read.folder))
        _say(console, explain_person(record, book, name, contest or ""))
        return
    from tally.records.as_recorded import as_recorded
    from tally.records.waiting import read_again

    read = as_recorded(read, record)
    again = read_again(record, read, path.parent)
    if ballot is not None:
        _say(console, explain_ballot(record, read, book, again, ballot, contest or ""))
        return
    from tally.counting.canvass import canvass
    from tally.documents.explaining.explain_change import explain_change

    _say(console, explain_change(canvass(read, again.piles), again.batches, record, contest or ""))


def _say(console: Console, found: Sequence[Explanation]) -> None:
    if console.as_json:
        answers = [
            {
                **explanation.figures,
                "about": console.text(explanation.about),
                "text": [console.text(line) for line in explanation.lines],
            }
            for explanation in found
        ]
        console.show_json(answers)
        return
    said = ((say("【{about}】", about=explanation.about), *explanation.lines) for explanation in found)
    console.show("\n\n".join("\n".join(map(console.text, lines)) for lines in said))
