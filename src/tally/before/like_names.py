"""Names in a recommendation that may be one person's, or nobody's (相近的姓名): each spelling gets its own rank."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from itertools import combinations

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.similar import is_respelt
from tally.names.titles import is_nameless

_NOBODY = regex("其[他它余].{0,3}|另[选荐].{0,2}|弃权|空白|无")
_MOST = 250  # names that are compared, each with each


def like_names(
    keys: Collection[str], listed: Collection[str], names: Mapping[str, str], where: str
) -> Iterator[Problem]:
    """Warn of such names among those recommended for a post (T269); two that are both `listed` are two people."""
    for one, other in combinations(sorted(keys)[:_MOST], 2):
        alike = other == f"{one}同志" or (len({*one} & {*other}) > 0 and is_respelt(one, other))
        if alike and not (one in listed and other in listed):
            found = say("“{name}”与另一个姓名相近：{names}", name=names[one], names=(names[other],))
            yield warning("T269", where, found, say("是同一个人的，改成一种写法再计；是两个人的，不用改"))
    for key in sorted(key for key in keys if key not in listed and (_NOBODY.fullmatch(key) or is_nameless(key))):
        found = say("“{name}”不是完整的姓名，已算作另一个人", name=key)
        yield warning("T269", where, found, say("对照推荐票，写出各人的姓名"))
