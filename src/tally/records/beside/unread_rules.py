"""A local rule book that lies in the folder and was not read (没有读的规则)."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.records.beside.unused_ballots import MOST_FILES
from tally.records.beside.workbooks import MOST_BYTES

_EXTENDS = regex(rb"(?m)^(\xef\xbb\xbf)?[ \t]*extends *=")


def unread_rules(election: Election) -> Iterator[Problem]:
    """Warn of a rule book where the settings name none (T885)."""
    read = {election.folder / file.path for file in election.inputs}
    for path in () if election.rule_file else sorted({*election.folder.glob("[!~.]*.toml*")} - read)[:MOST_FILES]:
        with suppress(OSError):
            if path.is_file() and path.stat().st_size <= MOST_BYTES and _EXTENDS.search(path.read_bytes()):
                found = say("像是本地的选举规则，没有读入；计票照的是 {rules}", rules=election.rules)
                remedy = say('要照它计的，在 election.toml 写 rules = "{file}"；不用的，移走', file=path.name)
                yield warning("T885", path.name, found, remedy)
