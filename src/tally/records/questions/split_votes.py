"""One person's votes under two spellings (同一个人的两种写法), where that would decide a seat.

It follows from the record alone, so the counters' screen, `verify` and the announcement (D22) say the same.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import product
from operator import ne

from tally.domain.count import ahead
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.recorded import Part

_MOST_PEOPLE = 64


def split_votes(record: Part) -> Iterator[Problem]:
    """Warn of each of the `deciding_spellings` in a record (T269)."""
    for contest in record["contests"]:
        for found in deciding_spellings(contest):
            yield warning("T269", contest["office"], found, say("对照选票核对姓名，由监票人裁定"))


def once_a_spelling(problems: Sequence[Problem]) -> list[Problem]:
    """Make one message of two about the same name (T269): that it is near another, and that a seat hangs on it."""
    said = [*problems]
    for deciding in (one for one in problems if one.code == "T269" and "one" in one.found.values):
        name = deciding.found.values["one"]
        for at, near in enumerate(said):
            if near.code == "T269" and near.found.values.get("name") == name and near.place.startswith(deciding.place):
                both = say("{near}。{deciding}", near=near.found, deciding=deciding.found, name=name)
                said[at] = replace(near, found=both)
                said.remove(deciding)
                break
    return said


def deciding_spellings(contest: Part) -> Iterator[Message]:
    """Say of two names that others would be elected if they were one person's: a name written in that is one character
    off, or any of which an input method has changed two at once."""
    counted = (who for who in (*contest["candidates"], *contest["write_ins"]) if who.get("approve"))
    people = sorted(counted, key=lambda who: -who["approve"])
    votes, written = {who["name"]: who["approve"] for who in people}, {who["name"] for who in contest["write_ins"]}
    bar = contest.get("places") or contest["seats"], contest["majority"]["need"] or 1
    eligible = [who for who in people if who.get("eligible") is not False]
    standing = {who["name"]: who["approve"] for who in eligible[: _MOST_PEOPLE + bar[0]]}  # the rest keep nobody out
    unopposed = (who["name"] for who in people[:_MOST_PEOPLE] if who["name"] in written or not who.get("oppose"))
    for one, other in product(unopposed, [*votes][:_MOST_PEOPLE]):
        few, more = votes[one], votes[other]
        alike = len(one) == len(other) == 3 and sum(map(ne, one, other)) == 2 and one[0] != other[0]
        alike &= (3 if one in written else 10) * few < more  # on a form nobody is opposed, not even a weak candidate
        alike |= len(one) == len(other) == 2 and {one, other} <= written and 3 * few < more
        near = one in written and few <= more and (_one_off(one, other) or (len(one) > 1 and one == other[:-2]))
        near |= {one, other} <= written and len(one) > len(other) + 1 > 2 and other in one and one.isalpha()  # 东村钱伟
        if (
            (near or alike)
            and other in standing
            and ahead(standing, *bar) != ahead({**standing, other: more + few}, *bar)
        ):
            yield say("“{one}”的{votes}票要是“{other}”写错的，当选人就不同", one=one, votes=few, other=other)


def _one_off(one: str, other: str) -> bool:
    """Whether two names differ in one character, or in their order, or one has a character more.

    >>> _one_off("钱晚晴", "钱晩晴"), _one_off("钱晴", "钱晚晴"), _one_off("钱晴", "钱晴"), _one_off("钱晴", "孙晚晴")
    (True, True, False, False)
    """
    short, long = sorted((one, other), key=len)
    if len(short) == len(long):
        return sum(map(ne, one, other)) == 1 or (one != other and sorted(one) == sorted(other))
    return any(long[:at] + long[at + 1 :] == short for at in range(len(long)))
