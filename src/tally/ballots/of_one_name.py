"""What is said where a name written in may be that of two people (同名, w6, w8)."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.names.namesakes import told_apart

_SHOWN = 3  # notes
TELL_APART = say("是两个人的，在名册里写明“区分”，并在姓名后面的括号里写同样的字")


def taken_for_the_candidate(where: str, name: str, notes: Sequence[str]) -> Problem:
    """Warn that a candidate's name, written in with notes that are not his, got nobody a vote (T512)."""
    found = say(
        "另选的“{name}”旁边写着{notes}，当作票上已印的同名候选人，没有另外计票", name=name, notes=tuple(notes[:_SHOWN])
    )
    return warning("T512", where, found, declare_namesake(name, notes[0]), "w6")


def declare_namesake(name: str, note: str) -> Message:
    """Say how to make a candidate's namesake known."""
    return say(
        "是另一个人、又有被选举权的，在 [[contest]] 写 {line}，重新计票",
        line=f'eligible = ["{told_apart(name, note)}"]',
    )


def counted_as_one(where: str, name: str, notes: Sequence[str]) -> Problem:
    """Warn that a name with different notes beside it was counted as one person's (T512)."""
    found = say("“{name}”旁边写的不同（{notes}），按一个人计", name=name, notes=tuple(notes[:_SHOWN]))
    return warning("T512", where, found, TELL_APART, "w8")
