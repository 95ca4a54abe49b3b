"""Words in brackets behind a heading (表头的括注), which is recognised without them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.heading_words import CHECKED, HEADER_WITHIN, folded
from tally.ballots.layouts.layout import kind_of
from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import NOTE
from tally.sheets.grid import Grid

_FAULTY = regex("(?<![含括])(废票|作废|无效)|(?<!没)有[误错疑]|不符")
_A_CROSS = regex(r"[×xX✗][\s:：=为表示]*(有[误错疑]|不符)|(?<![√✓])(有[误错疑]|不符)的?[打画填][×xX✗]")  # as it is read
_SOME_BALLOTS = regex(r"[共第]?[1-9]\d*([、,，\s]+\d+)*(?<!^1)[张票]?|共?1[张票]")  # 1 alone is what to type
_LOOKED_AT = 3  # rows with brackets


def requalified(grid: Grid, own: Sequence[Contest], election: Election) -> Iterator[Problem]:
    """Warn of a heading whose brackets change its meaning, 复核（√为废票）: it is read without them (T885)."""
    offices = {one.office[:2] for one in election.contests} - {one.office[:2] for one in own}
    others = (*offices, *(() if election.stage is not Stage.FORMAL else ("预选", "推荐")))
    for row in grid.rows_with(NOTE.search, HEADER_WITHIN, digits=False)[:_LOOKED_AT]:
        for column, text in enumerate(grid.row_texts(row)):
            notes, kind = "".join(NOTE.findall(text)), "check" if folded(text) in CHECKED else kind_of(text)
            elsewhere = kind in ("void", "approve") and any(word in notes for word in others)
            listed = kind in ("void", "remark") and _SOME_BALLOTS.fullmatch(notes.strip())
            if elsewhere or listed or (kind in ("check", "times") and _FAULTY.search(_A_CROSS.sub("", notes))):
                found = say("表头“{text}”括号里的话没有读，这一列照“{heading}”计", text=text[:30], heading=folded(text))
                yield warning("T885", grid.place(row, column), found, say("是别的意思的，改正这一列；不是的，不用改"))
