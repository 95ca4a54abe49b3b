"""What people have typed into an export, and its profile does not read (格式以外的内容).

A machine writes a mark for everybody and nothing else. Counters add void ballots, names and empty rows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.foot import Rows
from tally.ballots.headings import VERDICTS, folded, is_write_in
from tally.ballots.layouts.layout import Setting, stands
from tally.domain.legend import Mark, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.folder.profiles import Profile, fold_label
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_AS_A_TABLE = say("要照它计的，删去 election.toml 里 profile 那一行，当作普通的录入表再计；与计票无关的，删去这一列")


def added_columns(
    grid: Grid, row: int, columns: Iterable[int], rows: Rows, profile: Profile, setting: Setting
) -> Iterator[Problem]:
    """Refuse unread `columns` that void or multiply some ballots or write names in, and warn of approvals under a
    name that is no candidate's (T383): that may be of a contest which is not counted here."""
    for column in columns:
        heading = grid.text(row, column).strip()
        labels = {fold_label(grid.texts[code]) for code in grid.used(grid.codes[column, rows])}
        said, kind = labels - {"", "无", *profile.marks.get("abstain", ())}, ballot_column(folded(heading))
        found = say("“{heading}”一列有内容，格式“{profile}”不读这一列", heading=heading[:20], profile=profile.id)
        judged = folded(heading) in VERDICTS and len(labels) > 1
        if judged or (
            said - {"1"}
            if kind == "times"
            else said and (kind == "void" or is_write_in(heading) or heading.startswith("另选"))
        ):
            yield error("T383", grid.place(row, column), found, _AS_A_TABLE)
        elif (
            said & profile.marks.get("approve", frozenset())
            and not (kind or heading.isascii())
            and is_likely_name(name_key(heading))
            and not stands(heading, setting.contests)
        ):
            yield warning("T383", grid.place(row, column), found, _AS_A_TABLE)


def untyped_rows(grid: Grid, columns: Sequence[int], rows: Rows) -> Iterator[Problem]:
    """Warn of rows without any mark, where other rows have one for everybody (T684)."""
    empty = grid.blank()[grid.codes[[*columns]][:, rows]]
    bare = rows[empty.all(axis=0)]
    if bare.size and 2 * np.count_nonzero(~empty.any(axis=0)) > len(rows) - bare.size:
        found = say("有{count}行一个标记也没有，按空白票计", count=bare.size)
        yield warning(
            "T684",
            grid.place(int(bare[0])),
            found,
            say("对照选票：漏录的补录；确是空白票的，每格都写0；不是选票的，删去这一行"),
        )


def crosses_for(
    grid: Grid, columns: Sequence[int], rows: Rows, profile: Profile, setting: Setting
) -> Iterator[Problem]:
    """Warn of X read as an approval, where on the paper it opposes (T874)."""
    if "x" in profile.marks.get("approve", ()) and read_mark("×", setting.method.legend, "void") is Mark.OPPOSE:
        crossed = grid.told(lambda text: fold_label(text) == "x")[grid.codes[[*columns]][:, rows]]
        for ballot, at in np.argwhere(crossed.T)[:1].tolist():
            found = say(
                "有{count}格是 X，照格式“{profile}”算作赞成；选票上的 × 却是不赞成",
                count=int(crossed.sum()),
                profile=profile.id,
            )
            yield warning(
                "T874",
                grid.place(int(rows[ballot]), columns[at]),
                found,
                say("X 是不赞成的，删去 election.toml 里 profile 那一行再计；是选中的，不用改"),
            )
