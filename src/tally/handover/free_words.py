"""Words of people's own about candidates (人写的话) that are sealed with a count and may be taken for its result.

No program can judge all wording, and most of it is honest: it is pointed out, and nobody is accused.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, place
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.records.saved_again import MOST_BYTES
from tally.sheets.workbook import TABLES, open_workbook

_OF_A_RESULT = regex(r"当选|落选|选上|结果|\d票")


def free_words(record: Mapping[str, Any], root: Path) -> Iterator[Problem]:
    """Name settings for papers that speak of a candidate, and further sheets that tell of one's result (T697)."""
    names = {_bare(who["name"]) for one in record["contests"] for who in (*one["candidates"], *one["write_ins"])}
    for text in (*record.get("papers", {}).values(), *(record["election"][key] for key in ("title", "unit", "term"))):
        if isinstance(text, str) and _bare(text) not in names and any(len(n) > 1 and n in _bare(text) for n in names):
            yield info("T697", ELECTION, say("印在文书上的这句话是人写的，不能当作结果：“{text}”", text=text))
    for where, text in _further_sheets(record, root):
        if _OF_A_RESULT.search(text) and any(name in text for name in names):
            yield info("T697", where, say("这张工作表里说候选人得票、当选的话是人写的；结果以公布单（D22）为准"))


def _further_sheets(record: Mapping[str, Any], root: Path) -> Iterator[tuple[str, str]]:
    """Yield place and words of the sheets that are named after no contest, in counted workbooks that have several."""
    own = {contest[key] for contest in record["contests"] for key in ("id", "office")}
    for path in dict.fromkeys(file["path"] for file in record["inputs"] if file["role"] in ("ballots", "second")):
        with suppress(Problems, OSError):
            if Path(path).suffix.lower() not in TABLES and (root / path).stat().st_size <= MOST_BYTES:
                book = open_workbook(root / path, path)
                for sheet in (name for name in book.sheet_names if name not in own and len(book.sheet_names) > 1):
                    yield place(path, sheet), _bare("|".join((sheet, *book.grid(sheet).texts)))


def _bare(text: str) -> str:
    return "".join(text.split())
