"""A local rule book, or later settings, that lie in the folder and were not read (没有读的规则)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.records.beside.recorded_count import MOST_FILES
from tally.sheets.small_files import MOST_BYTES

_EXTENDS = regex(rb"(?m)^(\xef\xbb\xbf)?[ \t]*extends *=")
_STAGE = regex(rb"(?m)^[ \t]*stage *= *\W+([a-z]+)")
_A_CONTEST = b"[[contest]]"


def unread_rules(election: Election) -> Iterator[Problem]:
    """Warn of a rule book where the settings name none (T885)."""
    read = {election.folder / file.path for file in election.inputs}
    for path in () if election.rule_file else sorted({*election.folder.glob("[!~.]*.toml*")} - read)[:MOST_FILES]:
        with suppress(OSError):
            if path.is_file() and path.stat().st_size <= MOST_BYTES and _EXTENDS.search(path.read_bytes()):
                found = say("像是本地的选举规则，没有读入；计票照的是 {rules}", rules=election.rules)
                remedy = say('要照它计的，在 election.toml 写 rules = "{file}"；不用的，移走', file=path.name)
                yield warning("T885", path.name, found, remedy)


def later_settings(election: Election, said: Sequence[Problem]) -> Iterator[Problem]:
    """Warn of settings that were saved under any other name since, and differ (T873); unless it was `said`."""
    named = {str(name) for one in said for name in (one.place, one.found.values.get("other"))}
    for own in (election.folder / file.path for file in election.inputs if file.role == "election"):
        for path in sorted(election.folder.glob("[!~.]*.toml*"))[:MOST_FILES]:
            with suppress(OSError):
                later = path.is_file() and path.stat().st_mtime_ns > own.stat().st_mtime_ns
                content = path.read_bytes() if later and path.stat().st_size <= MOST_BYTES else b""
                of_this_vote = _A_CONTEST in content and all(
                    one.office.encode() in content for one in election.contests
                )
                of_this_vote = of_this_vote and _stage(content) == _stage(own.read_bytes())
                if of_this_vote and content.split() != own.read_bytes().split() and path.name not in named:
                    found = say("这份设置比 {file} 新，内容不同，没有读入", file=own.name)
                    yield warning(
                        "T873", path.name, found, say("要照它计的，改在 {file} 里；不用的，移走", file=own.name)
                    )


def _stage(settings: bytes) -> bytes:
    return said[1] if (said := _STAGE.search(settings)) else b"formal"
