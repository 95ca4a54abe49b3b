"""A roster or a local rule book that lies in the folder and was not read (没有读的名册、规则)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.folder.roster import ROSTER
from tally.names.normalise import name_key
from tally.records.beside.unused_ballots import MOST_BYTES, MOST_FILES
from tally.sheets.grid import Grid
from tally.sheets.workbook import open_workbook

_A_ROSTER = regex(r"(?i).*(roster|名册|(党员|代表|选举人).*[单表]).*\.(xls[xmb]?|et|ods|csv)")
_BARS = regex("(?<![无非未])(预备党员|留党察看|留置|逮捕)")
_EXTENDS = regex(rb"(?m)^(\xef\xbb\xbf)?[ \t]*extends *=")
_ROWS = 4096


def unread_lists(election: Election, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of a rule book that the settings do not name, and of another roster that bars somebody elected (T885)."""
    read = {election.folder / file["path"] for file in record["inputs"]} | {election.folder / ROSTER}
    elected = {name_key(name) for contest in record["contests"] for name in contest["outcome"]["elected"]}
    others = sorted({*election.folder.glob("[!~.]*")} - read)
    for path in [one for one in others if ".toml" in one.suffixes or _A_ROSTER.fullmatch(one.name)][:MOST_FILES]:
        with suppress(Problems, OSError):
            if not path.is_file() or path.stat().st_size > MOST_BYTES:
                continue
            if ".toml" not in path.suffixes:
                book = open_workbook(path, path.name)
                yield from (
                    one for sheet in book.sheet_names[:MOST_FILES] for one in _barred(book.grid(sheet), elected)
                )
            elif not election.rule_file and _EXTENDS.search(path.read_bytes()):
                found = say("像是本地的选举规则，没有读入；计票照的是 {rules}", rules=election.rules)
                remedy = say('要照它计的，在 election.toml 写 rules = "{file}"；不用的，移走', file=path.name)
                yield warning("T885", path.name, found, remedy)


def _barred(grid: Grid, elected: set[str]) -> Iterator[Problem]:
    for row in grid.rows_with(lambda text: bool(_BARS.search(text)), _ROWS, digits=False):
        texts = grid.row_texts(row)
        for name in sorted(elected & {name_key(text[:20]) for text in texts}):
            found = say(
                "{name}当选；名册里还写着“{note}”，没有读入",
                name=name,
                note=next(filter(_BARS.search, texts))[:20],
            )
            remedy = say("只读叫 roster.xlsx 的名册：核对以后另存为这个名称，再计票")
            yield warning("T885", grid.place(row), found, remedy)
