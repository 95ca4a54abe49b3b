"""The script that the chair reads aloud (宣读稿): short sentences with pauses, and how rare characters are read."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tally.documents.contest_view import Line, WriteInLine
from tally.documents.context import View, view
from tally.documents.layout import close_up
from tally.domain.message import Translate, say
from tally.names.pinyin import readings

PAUSE = say("（停顿）")


def read_aloud(record: Mapping[str, Any], translate: Translate) -> str:
    """Return the chair's sentences in the order they are read: numbers, then names."""
    shown = view(record, translate)
    pause = PAUSE.render(translate)
    lines = [shown.title, pause, shown.attendance_aloud, pause]
    for contest in shown.contests:
        lines += [contest.office, contest.collection_sentence, pause]
        if contest.void:
            continue
        lines += [*filter(None, (contest.seats_aloud, contest.withdrawn)), contest.majority_sentence, pause]
        people: list[Line | WriteInLine] = [*contest.lines, *contest.write_ins]
        lines += [_votes(person.name, person.approve, translate) for person in people]
        lines += [pause, *contest.decision, pause]
        if contest.elected:
            heading = contest.announced + say("：").render(translate)
            lines += [heading, *(close_up(name) for name in contest.spoken), pause]
    return "\n".join([*lines, *_readings(shown, translate)])


def _votes(name: str, votes: int | str, translate: Translate) -> str:
    return say("{name}，{votes}票", name=close_up(name), votes=votes).render(translate)


def _readings(shown: View, translate: Translate) -> list[str]:
    names = [line.name for contest in shown.contests for line in contest.lines]
    names += [write_in_line.name for contest in shown.contests for write_in_line in contest.write_ins]
    rare = sorted({char for name in names for char in close_up(name) if is_rare(char)})
    if not rare:
        return []
    spoken = tuple(f"{char} {'/'.join(readings(char, tones=True))}" for char in rare)
    return [say("生僻字读音：{readings}", readings=spoken).render(translate)]


def is_rare(char: str) -> bool:
    """Whether a Chinese character lies outside the 3755 most common ones (GB 2312, first level).

    >>> is_rare("王"), is_rare("惊"), is_rare("龘"), is_rare("A")
    (False, False, True, False)
    """
    if char < "\u3400":
        return False
    try:
        first = char.encode("gb2312")[0]
    except UnicodeEncodeError:
        return True
    return first >= 0xD8
