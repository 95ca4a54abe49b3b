"""What a rule asks, where it was read, and how it came out in this election."""

from __future__ import annotations

from collections.abc import Iterator

from tally.documents.explaining.explain_person import Explanation, source_of
from tally.documents.words.sentences import BASES
from tally.domain.election import Election
from tally.domain.kinds import Kind
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error
from tally.domain.recorded import Record
from tally.rules.book import RuleBook, Source
from tally.rules.catalogue import RULES
from tally.rules.checks.finding import Verdict
from tally.rules.checks.run import run
from tally.rules.explanations import explained

GRADES = {
    "S": say("读过条文"),
    "T": say("见于两种以上资料，未读到条文"),
    "P": say("各地做法，不尽相同"),
    "U": say("依据薄弱，未经证实"),
}


def explain_rule(
    election: Election, book: RuleBook, record: Record | None, rule: str, language: str
) -> tuple[Explanation, ...]:
    """Explain one rule: what it asks, where it was read, what every check of it came to.

    Raises `Problems` (T665) when there is no such rule.
    """
    known = tuple(dict.fromkeys((*explained(), *book.sources)))
    name = next((known_id for known_id in known if known_id == rule), "") or next(
        (known_id for known_id in known if known_id.upper() == rule.upper()), ""
    )
    if not name:
        found, remedy = say("没有编号为“{rule}”的规则", rule=rule), say("可用的有：{rules}", rules=known)
        raise Problems([error("T665", "--rule", found, remedy)])
    text = explained().get(name)
    source = book.source(name) or (text.source if text else None)
    lines = [
        *([Message("{text}", {"text": text.text(language)})] if text else []),
        _read_in(book, name, source),
        *_applied(election, book, record, name),
    ]
    figures = {
        "rule": name,
        "book": book.id,
        "article": source.article if source else None,
        "grade": source.grade if source else None,
    }
    about = (
        say("规则 {rule}：{title}", rule=name, title=RULES[name]) if name in RULES else say("规则 {rule}", rule=name)
    )
    return (Explanation(about, tuple(line for line in lines if line is not None), figures),)


def _read_in(book: RuleBook, rule: str, source: Source | None) -> Message | None:
    """Say where a rule was read, or that this book does not have it; nothing of one that follows from others."""
    if source is not None:
        place = source_of(book, rule) if book.source(rule) else source.article
        return say("{source}：{grade}。", source=place, grade=GRADES[source.grade])
    return say("《{title}》没有这一条。", title=book.title) if rule in RULES else None


def _applied(election: Election, book: RuleBook, record: Record | None, rule: str) -> Iterator[Message]:
    for finding in run(election, book, record):
        if finding.rule == rule:
            verdict = say("已经批准") if finding.waived else VERDICTS[finding.verdict]
            yield say("{verdict}：{sentence}", verdict=verdict, sentence=finding.sentence)
            if finding.needs:
                yield say("要核对这一条，还缺：{needs}", needs=finding.needs)
    for contest in record["contests"] if record is not None else ():
        bar, need = contest["majority"], contest["majority"]["need"]
        if book.majority(Kind(contest["kind"])).rule == rule and need is not None:
            yield say(
                "{office}：{base}{count}，需{need}票，达到的有{passed}名。",
                office=contest["office"],
                base=BASES[bar["base"]],
                count=bar["base_count"],
                need=need,
                passed=contest["outcome"]["passed"],
            )
    for one in record["problems"] if record is not None else ():
        if one["rule"] == rule:
            yield say("{place}：{found}", place=one["place"], found=one["found"])


VERDICTS = {
    Verdict.HOLDS: say("符合"),
    Verdict.FAILS: say("不符合"),
    Verdict.UNTESTED: say("未核对"),
    Verdict.TOLD: say("提示"),
}
