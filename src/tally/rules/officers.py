"""Who may not watch or count: candidates among the 监票人 (O1, O2, O4) and the 计票人 (O3, O4)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.domain.election import Contest, Officers
from tally.domain.kinds import Kind
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, place
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.rules.book import RuleBook

# Several people in one text, or 同志 behind a name. A space or 和 after a single character is within a name.
_BETWEEN = regex(r"\s*同志|[/／、，,；;]|(?<=\w\w)(?:\s+|[和及与])(?=\w\w)(?![^（(]*[）)])")


def officer_problems(book: RuleBook, officers: Officers, contests: Sequence[Contest]) -> Iterator[tuple[Problem, str]]:
    """Yield a problem for each officer who stands as a candidate, and the contest he or she stands in."""
    chief = (officers.chief_scrutineer,) if officers.chief_scrutineer else ()
    roles = (
        ("scrutineers", chief + officers.scrutineers, say("监票人")),
        ("counters", officers.counters, say("计票人")),
    )
    standing = {candidate.key: contest for contest in contests for candidate in contest.candidates}
    for key, people, role in roles:
        level = book.officers[f"{key}_not_candidates"].level
        for person in each_of(people):
            contest = standing.get(normalise(person).key)
            if contest is not None:
                plenary = key == "scrutineers" and contest.kind is Kind.ZW
                rule = book.rule_of("plenary_scrutineers" if plenary else f"{key}_not_candidates")
                setting = "chief_scrutineer" if key == "scrutineers" and person in each_of(chief) else key
                yield _problem(f"officers.{setting}", rule, level, person, role, contest.office), contest.id


def each_of(people: Sequence[str]) -> tuple[str, ...]:
    """Return the texts of a setting, and the people in those that name several.

    >>> each_of(["王芳同志", "白 露"])
    ('王芳同志', '王芳', '白 露')
    """
    return tuple(dict.fromkeys(name for text in people for name in (text, *_BETWEEN.split(text)) if name))


def _problem(key: str, rule: str, level: str, person: str, role: Message, office: str) -> Problem:
    return Problem(
        "T406",
        Severity(level),
        place("election.toml", key),
        say("{role}{person}是{office}候选人", role=role, person=person, office=office),
        say("另选一名不是候选人的{role}", role=role),
        rule,
    )
