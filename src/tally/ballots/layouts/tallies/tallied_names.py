"""Names written in, as a tally sheet has them: one row stands for many ballots, and nobody can rule on it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.brackets import sets_apart
from tally.names.normalise import Name, says_an_answer
from tally.names.titles import are_two, ends_as_post_or_unit, is_likely_name, is_nameless, is_unit
from tally.names.unlike_names import is_like_a_name

_BETWEEN = regex(r"[\s、，,；;/]+")
_OF_THE_COUNT = regex("[票数到选效]|.[席假额]|人[员]?$|[领收发][回出]|剩余|备用|代表|党员")
_A_TEAM = regex(r".*(\d|[一二三四五六七八九十]|计票)小?组")


def may_be_somebody(key: str) -> bool:
    """Whether a word before a figure is a name rather than one more number of the count.

    >>> [*map(may_be_somebody, ("常海", "钱夏至", "到会人数", "发票", "缺席"))]
    [True, True, False, False, False]
    """
    return is_likely_name(key) or (key.isalpha() and is_like_a_name(key) and not _OF_THE_COUNT.search(key))


def no_one_person(where: str, text: str, name: Name) -> Iterator[Problem]:
    """Warn of a row that names two people, a surname and a post, or somebody with an answer beside it (T885)."""
    two = sum(map(is_likely_name, _BETWEEN.split(text))) > 1 or are_two(name.key, ())
    withheld = says_an_answer(name.note) and name.note not in ("赞成", "同意", "○")
    if two or withheld or is_nameless(name.written):
        found = say("另选他人“{text}”不像只是一个人的姓名，这些票却都算作了一个人的赞成票", text=text[:30])
        yield warning("T885", where, found, say("对照选票：一人一行，写全姓名，只写赞成的票数"))


def counted_all_the_same(where: str, label: str) -> Iterator[Problem]:
    """Warn of a label such as 另选他人（全场） or （无效）: what stands below it is one team's approvals (T887)."""
    if sets_apart(label):
        found = say("“{label}”下面的票数，都算作了这张计票单上的赞成票", label=label[:20])
        yield warning("T887", where, found, say("对照签了字的计票单，只写算数的得票"))


def units_beside(cells: Sequence[str]) -> set[str]:
    """Return the cells behind a name that say where somebody lives or works: they may tell two of one name apart."""
    return {text for text in cells if is_unit(text) and ends_as_post_or_unit(text) and not _A_TEAM.fullmatch(text)}
