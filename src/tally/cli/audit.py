"""`tally audit`: how far the result is from another one, what looks unusual, and a sample recount by hand."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any
from unicodedata import normalize

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.find_record import RecordPath, find_record
from tally.cli.usage import MisuseError
from tally.domain.command_line import argument
from tally.domain.message import Message, say

if TYPE_CHECKING:
    from fractions import Fraction

    from tally.records.sampling.audit import Finding, Plan
    from tally.records.sampling.vote_margin import Reach

Risk = Annotated[str, typer.Option("--risk", help="结果有错而抽样没有发现的概率，至多这么多", metavar="5%")]
Share = Annotated[str, typer.Option("--share", help="无效票、空白票占到多少就提示", metavar="3%")]
Chance = Annotated[
    int, typer.Option("--chance", help="一摞或一人与全体相差，偶然不到几分之一就提示", min=2, metavar="N")
]
Seed = Annotated[
    str, typer.Option("--seed", help="当众掷骰子得到的数字（至少10位）", metavar="DIGITS", show_default=False)
]
Check = Annotated[str | None, typer.Option("--check", help="已照选票填好的样本表", metavar="FILE", show_default=False)]
Out = Annotated[
    str | None,
    typer.Option("--out", help="样本表写到哪里（默认 out/audit-sample.xlsx，封存以后是当前文件夹）", metavar="FILE"),
]


@with_console
def command(
    console: Console,
    record: RecordPath = None,
    risk: Risk = "5%",
    seed: Seed = "",
    check: Check = None,
    out: Out = None,
    share: Share = "3%",
    chance: Chance = 10_000,
    election: ElectionPath = None,
) -> None:
    """抽样核对：每个席位差多少张票会变，有无异常，抽哪些票核对、到哪里为止。

    例：tally audit --risk 5%

    抽票：tally audit --seed 31415926535

    照选票填好样本表后：tally audit --seed 31415926535 --check out/audit-sample.xlsx

    退出状态：0 已写出或已够；1 样本还不够，或要全部人工复核。
    """
    limit, seed = _limit(risk), "".join(normalize("NFKC", seed).split())
    if seed and not re.fullmatch(r"[0-9]{10,60}", seed):
        raise MisuseError(say("10–60 位数字"), "--seed")
    if check and not seed:
        raise MisuseError(say("要和 --seed 一起写"), "--check")
    from tally.counting.canvass import canvass
    from tally.documents.explaining.explain_change import distances
    from tally.domain.problem import error, refuse
    from tally.records.afterwards.after_the_count import replaced_since
    from tally.records.as_recorded import as_recorded
    from tally.records.beside.left_open import note_sample
    from tally.records.late_inputs import came_since
    from tally.records.sampling.audit import compare, plans
    from tally.records.sealed.later_votes import read_handed_on
    from tally.records.store import read_record
    from tally.records.verifying.named_inputs import election_of
    from tally.records.waiting import read_again

    path, given = find_record(record, election)
    content = read_record(path)
    refuse([error(one.code, one.place, one.found, one.remedy) for one in replaced_since(path)])
    file = given or election_of(path, content)
    refuse(came_since(content, file.parent))
    read = as_recorded(read_handed_on(file), content)
    again = read_again(content, read, path.parent)
    piles = again.batches
    made = plans(read, content, piles, limit)
    unnumbered = [problem for plan in made for problem in plan.problems]
    if seed or console.as_json:
        refuse(unnumbered)
    if check:
        findings = [
            compare(read, plan, seed, Path(check), limit, again.rulings) for plan in made if plan.draws is not None
        ]
        whole = [plan for plan in made if plan.draws is None]
        if console.as_json:
            console.show_json(_findings_json(findings))
        else:
            console.show(_findings(findings, whole, limit, console))
        short = [finding for finding in findings if finding.risk > limit]
        if findings:
            note_sample(path.parent, content, sum(len(one.differing) for one in short or findings), enough=not short)
        if whole or not findings or short:
            raise typer.Exit(1)
        return
    changes = distances(canvass(read, again.piles), piles, content)
    if console.as_json:
        console.show_json(_plans_json(made, changes))
    else:
        from tally.records.plausibility import Limits, notes, typists_of

        for plan in made:
            console.show(_plan(plan, changes[plan.contest.id], content, limit, console))
        for contest in content["contests"]:
            if contest["outcome"]["status"] == "void":
                void = say("选举无效，没有结果可以改变。")
                console.show(say("{office}：{sentence}", office=contest["office"], sentence=void))
        unusual = Limits(_limit(share, "--share"), chance)
        for note in notes(read, content, piles, typists_of(content, read.folder), unusual):
            line = say("{office}：{found}。{remedy}", office=note.place, found=note.found, remedy=note.remedy)
            console.show(line)
    refuse(unnumbered)  # the distances need no numbers
    if seed and any(plan.draws for plan in made):
        from tally.documents.entries.audit_sheet import sample_workbook
        from tally.documents.entries.ballot_sheets import write_new
        from tally.records.atomic import SEAL

        beside = Path() if (path.parent / SEAL).exists() else path.parent
        target = Path(out) if out else beside / "audit-sample.xlsx"
        write_new(target, sample_workbook(made, seed))
        next_step = say(
            "已写入 {path}；照选票填好后：tally audit --seed {seed} --check {path}", path=argument(target), seed=seed
        )
        console.wrote(target, next_step)
    elif not (seed or console.as_json) and any(plan.draws for plan in made):
        console.note(say("抽票：当众掷骰子得出至少10位数字，再运行 tally audit --seed 数字"))


def _limit(text: str, option: str = "--risk") -> Fraction:
    from fractions import Fraction

    match = re.fullmatch(r"(\d{1,2}(?:\.\d{1,3})?)\s*[%％]|(0?\.\d{1,5})", text.strip())
    limit = Fraction(0) if match is None else Fraction(match[1]) / 100 if match[1] else Fraction(match[2])
    if not 0 < limit <= Fraction(1, 2):
        raise MisuseError(say("要大于0%，不超过50%，如 5%"), option)
    return limit


def _plan(plan: Plan, changes: Sequence[Reach], content: dict[str, Any], limit: Fraction, console: Console) -> str:
    from tabulate import tabulate

    from tally.documents.explaining.explain_change import MEANING
    from tally.documents.words.closeness import closeness

    kept = next(contest for contest in content["contests"] if contest["id"] == plan.contest.id)
    rows = [
        [change.name, console.text(say("当选") if change.elected else say("未当选")), change.ballots]
        for change in changes
    ]
    headings = [console.text(word) for word in (say("姓名"), say("结果"), say("最少几张选票改画就会变"))]
    lines = [plan.contest.office, *map(console.text, closeness(kept, content))]
    lines += [tabulate(rows, headings, tablefmt="simple", disable_numparse=True), console.text(MEANING)]
    closest = min((change.ballots for change in changes), default=0)
    doubtful = kept["doubtful"]["ballots"]
    if not doubtful:
        lines.append(console.text(say("没有存疑的票。")))
    elif kept["doubtful"]["could_change_result"]:
        lines.append(console.text(say("存疑的票有{count}张，能改变谁当选：先裁定。", count=doubtful)))
    else:
        lines.append(console.text(say("存疑的票有{count}张，改变不了谁当选。", count=doubtful)))
    if closest * 100 <= len(plan.ballots):
        lines.append(
            console.text(say("最少{count}张票就能改变结果，不超过选票的1%：建议全部人工复核。", count=closest))
        )
    if plan.draws is None:
        lines += [] if plan.problems else [console.text(_by_hand(plan))]
    else:
        sentence = say(
            "抽样核对：风险限度{limit}，抽{draws}次（共{count}张票），与选票全部相符即可停止。",
            limit=_percent(limit),
            draws=plan.draws,
            count=len(plan.ballots),
        )
        meaning = say(
            "风险限度{limit}是说：假如公布的当选人错了，照这样抽查却没有发现的机会不超过{limit}。",
            limit=_percent(limit),
        )
        lines += [console.text(sentence), console.text(meaning)]
    return "\n".join(lines) + "\n"


def _by_hand(plan: Plan) -> Message:
    if not plan.typed:
        return say("按计票单录入的票没有票号，不能抽样：请对照各组的计票单，全部人工复核。")
    return say("抽样不比全部复核省事：请全部人工复核{count}张。", count=len(plan.ballots))


def _findings(findings: Sequence[Finding], whole: Sequence[Plan], limit: Fraction, console: Console) -> str:
    from tally.records.comparing.plain_words import ruling_words

    lines = [
        console.text(say("{office}：{sentence}", office=plan.contest.office, sentence=_by_hand(plan))) for plan in whole
    ]
    for finding in findings:
        head = say(
            "{office}：核对到第{drawn}次抽取，剩余风险{risk}",
            office=finding.plan.contest.office,
            drawn=finding.errors.drawn,
            risk=_percent(finding.risk),
        )
        if finding.risk <= limit:
            verdict = say("够了，可以停止")
        elif finding.wanted is None:
            verdict = say("不相符的太多：请全部人工复核")
        else:
            verdict = say("还不够，要核对到第{wanted}次", wanted=finding.wanted)
        lines.append(console.text(say("{head}；{verdict}。", head=head, verdict=verdict)))
        if finding.differing:
            lines.append(console.text(say("与录入不同的票号：{numbers}", numbers=finding.differing)))
        if finding.rulings:
            lines.append(console.text(say("抽到的票有这些裁定；样本表上也存疑的照裁定算，填得清楚的照样本表算：")))
            lines += [f"  {console.text(ruling_words(one.as_json()))}" for one in finding.rulings]
        if finding.to_fetch:
            numbers = "、".join(finding.to_fetch)
            lines.append(console.text(say("再取出这些票，接着录在样本表末尾：{numbers}", numbers=numbers)))
    if findings:
        meaning = say(
            "剩余风险是说：假如公布的当选人错了，抽到的票还能这样相符的机会至多有多大。不超过{limit}就够了。",
            limit=_percent(limit),
        )
        lines.append(console.text(meaning))
    return "\n".join(lines) or console.text(say("没有可以抽样核对的选举：请全部人工复核。"))


def _plans_json(made: Sequence[Plan], changes: dict[str, list[Reach]]) -> list[dict[str, Any]]:
    return [
        {
            "id": plan.contest.id,
            "ballots": len(plan.ballots),
            "span": plan.span,
            "draws": plan.draws,
            "people": [
                {"name": change.name, "elected": change.elected, "ballots_to_change": change.ballots}
                for change in changes[plan.contest.id]
            ],
        }
        for plan in made
    ]


def _findings_json(findings: Sequence[Finding]) -> list[dict[str, Any]]:
    return [
        {
            "id": finding.plan.contest.id,
            "drawn": finding.errors.drawn,
            "differing": list(finding.differing),
            "risk": _percent(finding.risk),
            "draws_wanted": finding.wanted,
            "to_fetch": list(finding.to_fetch),
        }
        for finding in findings
    ]


def _percent(share: Fraction) -> str:
    """Return a share in per cent, rounded up at two decimals so that no risk looks smaller than it is."""
    hundredths = -(-share.numerator * 10000 // share.denominator)
    return f"{hundredths // 100}.{hundredths % 100:02d}%"
