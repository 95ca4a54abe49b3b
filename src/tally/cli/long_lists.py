"""Lists of files that nobody would read to their end (太长的清单): the first few, and how many they are."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from pathlib import PurePosixPath

from tally.domain.message import Message, say
from tally.domain.problem import Problem

MANY, FIRST = 12, 3


def first_of_each_folder(problems: Sequence[Problem]) -> list[Problem]:
    """Cut only where many files of one folder have the same said of them: a lone one elsewhere must not hide there."""
    keys = [(PurePosixPath(one.place).parent, str(one.found)) for one in problems]
    alike, met = Counter(keys), Counter[object]()
    kept = []
    for key, problem in zip(keys, problems, strict=True):
        met[key] += 1
        kept += [problem] if alike[key] <= MANY or met[key] <= FIRST else []
    return kept


def with_few_files(found: Message) -> Message:
    """Return a sentence with the first few of the `files` that it names.

    >>> str(with_few_files(Message("{files}", {"files": tuple("abcdefghijklm")})))
    'a、b、c、……共13处（每一处：加 --verbose）'
    """
    files = found.values.get("files")
    if not isinstance(files, tuple) or len(files) <= MANY:
        return found
    few = (*files[:FIRST], in_all(len(files)))
    return Message(found.template, {**found.values, "files": few})


def in_all(count: int) -> Message:
    """Return the end of a list that was cut."""
    return say("……共{count}处（每一处：加 --verbose）", count=count)
