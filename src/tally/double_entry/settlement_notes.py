"""Words that people wrote on the 核对单 outside its column 核定: they may be meant to replace what stands there."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.unfollowed.harmless import is_harmless
from tally.ballots.unfollowed.pointed_notes import of_a_ballot
from tally.ballots.unfollowed.routine_words import is_routine
from tally.domain.message import say
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.sheets.table import Table

_DECIDES = regex("[应改][为是成]|以[甲乙]为准|[按照改应是选取][甲乙]|[甲乙][录是的]*[错对]")
_NO_SIGNATURE = regex("[未没待]核|作废|无效")
_OF_A_MARK = regex("[○×叉圈]|.√.|[是为]√|赞成|反对|弃权")  # however usual the words around it
_ALONE = frozenset("甲乙○×√")
_LONGEST_NAME = 3
BOTH_WRONG = say("没有列出的票两份都录错了的，改正两份录入，再重新核对")
_WHERE = say("{first}；{then}", first=say("要改的，写在“核定”一列，再核定一次"), then=BOTH_WRONG)


def notes_on(table: Table, settled: Sequence[Row], printed: Sequence[str]) -> Iterator[Problem]:
    """Warn of all that is neither `printed` nor a signature, nor known to be harmless (T885)."""
    rows = {row.number: row.columns for row in settled}
    for number, texts in enumerate(table.rows):
        columns = rows.get(number, {})
        for column, text in enumerate(map(str.strip, texts)):
            signed = column == columns.get("by")
            if not text or text in printed or (column in columns.values() and not signed):
                continue
            plain = is_routine(text, printed) or is_harmless(text) or (signed and _is_signature(text))
            # A typist may sign as 甲; beside a decision for the other one, that may be its correction.
            other_side = signed and {text, table.text(number, columns["settled"]).strip()} == {"甲", "乙"}
            of_its_line = _OF_A_MARK.search(text) or (not signed and text in _ALONE) or other_side
            if _DECIDES.search(text) or (columns and of_its_line) or not plain:
                found = say("这里写着“{note}”，计票时没有照它改", note=text[:50])
                yield warning("T885", table.place(number, column), found, _WHERE)


def settled_elsewhere(table: Table, others: Iterable[Table]) -> Iterator[Problem]:
    """Refuse the other sheets of the workbook that settle something, and are no mere copy of the one read (T610)."""
    for other in others:
        texts = (text.strip() for row in other.rows for text in row)
        if other.rows != table.rows and any(map(_settles, texts)):
            found = say("这张工作表里也写着对选票的决定，读的却只有“{sheet}”", sheet=table.sheet)
            yield error(
                "T610",
                place(other.file, other.sheet),
                found,
                say("算数的核定写在那一张上，裁定写进 rulings.toml，删去这一张"),
            )


def _settles(text: str) -> bool:
    return text in ("核定", "认定为") or bool(_DECIDES.search(text) or of_a_ballot(text))


def _is_signature(text: str) -> bool:
    return text.isascii() or (len(text) <= _LONGEST_NAME and not _NO_SIGNATURE.search(text))
