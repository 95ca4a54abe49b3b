"""Small groups (K21, K22): what may be shown of groups so that nobody's answer can be read off or worked out.

Groups are shown as *blocks* that partition them: every block has at least `least` slips, and the blocks sum to the
total that is printed anyway, so no subtraction yields a smaller one. A block whose slips all gave one answer would
show everybody's answer: then no group figures are shown of that person.

What a paper does not show, and the sentence that says so (K21, K22).

Ranks that ties share.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, info, warning
from tally.names.order import stroke_key
from tally.names.strokes import StrokeTable

LEAST = 5


@frozen
class Block:
    """Groups shown together, and how many slips they have."""

    groups: tuple[str, ...]
    valid: int

    @property
    def label(self) -> str:
        """The block's name: its groups joined by +."""
        return "+".join(self.groups)


def blocks(valid: Mapping[str, int], least: int = LEAST) -> tuple[Block, ...]:
    """Merge each group below `least` with the next smallest until none is left; no blocks when all would be one.

    A group without a slip has nothing to show and is left out.

    >>> [block.label for block in blocks({"A": 4, "B": 20, "C": 40})]
    ['A+B', 'C']
    >>> blocks({"A": 4, "B": 3}), [block.label for block in blocks({"A": 5, "B": 5, "C": 0})]
    ((), ['A', 'B'])
    """
    order = list(valid)
    parts = [Block((group,), number) for group, number in valid.items() if number]
    while len(parts) > 1 and min(part.valid for part in parts) < least:
        parts.sort(key=lambda part: (part.valid, order.index(part.groups[0])))
        merged = tuple(sorted((*parts[0].groups, *parts[1].groups), key=order.index))
        parts = [Block(merged, parts[0].valid + parts[1].valid), *parts[2:]]
    parts.sort(key=lambda part: order.index(part.groups[0]))
    return tuple(parts) if len(parts) > 1 else ()


def one_answer(parts: Sequence[Block], answers: Collection[Mapping[str, int]], *, yes_or_no: bool) -> bool:
    """Whether some block gave one answer only; `answers` holds, for each answer, its number by group.

    Where a slip says yes or no to a person, nought is an answer too: everybody in the block said no.
    """
    for part in parts:
        for by_group in answers:
            number = sum(by_group.get(group, 0) for group in part.groups)
            if number == part.valid or (yes_or_no and number == 0):
                return True
    return False


def shown(
    parts: Sequence[Block], groups: Sequence[str], by_group: Mapping[str, int], *, hide: bool
) -> dict[str, int | None]:
    """Return one answer's figures as they may be shown: None for a hidden group, a figure for each block.

    >>> shown(blocks({"A": 4, "B": 20, "C": 40}), "ABC", {"A": 4, "B": 12, "C": 31}, hide=False)
    {'A': None, 'B': None, 'C': 31, 'A+B': 16}
    """
    figures: dict[str, int | None] = dict.fromkeys(groups)
    if hide:
        return figures
    for part in parts:
        figures[part.label] = sum(by_group.get(group, 0) for group in part.groups)
    return figures


def merged_groups(subject: str, valid: Mapping[str, int], parts: Sequence[Block]) -> list[dict[str, Any]]:
    """Say which groups are not shown by themselves."""
    if not valid:
        return []
    if not parts:
        return [hidden_entry(subject, tuple(valid), "small")]
    merged = [
        hidden_entry(subject, part.groups, "merged", shown_as=part.label) for part in parts if len(part.groups) > 1
    ]
    empty = tuple(group for group, number in valid.items() if not number)
    return [*merged, hidden_entry(subject, empty, "empty")] if empty else merged


def hidden_entry(
    subject: str, groups: Sequence[str], reason: str, name: str | None = None, shown_as: str | None = None
) -> dict[str, Any]:
    """Return one entry of `hidden`: of which post, which groups or whose figures, why, and what is shown instead."""
    return {"post": subject, "groups": list(groups), "name": name, "reason": reason, "shown_as": shown_as}


_REASONS = {
    "small": ("T725", say("{post}：{groups}组有效票少，不单独列出")),
    "merged": ("T725", say("{post}：{groups}组中有的有效票少，合并列出")),
    "empty": ("T725", say("{post}：{groups}组没有有效票，不列出")),
    "talks-small": ("T725", say("{post}：谈话的{groups}组人少，不单独列出")),
    "talks-merged": ("T725", say("{post}：谈话的{groups}组中有的人少，合并列出")),
    "talks-empty": ("T725", say("{post}：谈话的{groups}组没有人，不列出")),
    "talks-one-answer": ("T726", say("{post}：{name}的谈话分组人数不列出，列出就知道一组人人怎样说")),
    "one-answer": ("T726", say("{post}：{name}的分组票数不列出，列出就知道一组人人怎样填")),
    "small-circle": ("T727", say("{post}：有效票不足{least}张，不列比例和名次")),
    "small-talks": ("T727", say("{post}：谈话不足{least}人，不列比例和名次")),
}


def hidden_sentence(hidden: Mapping[str, Any], least: int) -> Message:
    """Return the sentence papers print for an entry of `hidden`."""
    _, sentence = _REASONS[hidden["reason"]]
    return say(
        sentence.template, post=hidden["post"], groups=tuple(hidden["groups"]), name=hidden["name"] or "", least=least
    )


def hidden_remarks(hidden: Sequence[Mapping[str, Any]], file: str, least: int) -> list[Problem]:
    """Say what is hidden: T725 a small group, T726 a group of one answer, T727 a whole circle below the least."""
    remarks = []
    for entry in hidden:
        found = hidden_sentence(entry, least)
        code, _ = _REASONS[entry["reason"]]
        remarks.append(
            warning(code, file, found, rule="K21") if code == "T727" else info(code, file, found, rule="K21")
        )
    return remarks


def ranks(values: Sequence[int]) -> list[int]:
    """Return each one's rank: one more than the number of those with more (K9).

    >>> ranks([58, 55, 55, 49, 23, 23, 8])
    [1, 2, 2, 4, 5, 5, 7]
    """
    ordered = sorted(values, reverse=True)
    first = {value: at + 1 for at, value in reversed(list(enumerate(ordered)))}
    return [first[value] for value in values]


def by_strokes(name: str) -> tuple[int, tuple[int, ...], str]:
    """Return the key by which names sort by strokes; a name with a character the table lacks stands last."""
    table = StrokeTable.load()
    if table.unknown(name):
        return 1, (), name
    return 0, stroke_key(name, table), name
