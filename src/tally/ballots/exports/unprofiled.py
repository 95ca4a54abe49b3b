"""What people have typed into an export, and its profile does not read (格式以外的内容).

A machine writes a mark for everybody and nothing else. Counters add void ballots, names and empty rows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.heading_words import CHECKED, VALID, VERDICTS, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.layout import Setting, stands
from tally.domain.legend import Mark, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.folder.profiles import Profile, fold_label
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid, Rows

SAYS_NOTHING = frozenset({"有效", "否", *"0无-—/"})  # under 整票无效 or 另选他人
_PASSED = frozenset({"", "是", "√", "有效", "1", "true", "yes", "y"})  # under 是否有效 or 核对


def typed_columns(grid: Grid, row: int, columns: Iterable[int], rows: Rows, profile: Profile) -> dict[int, str]:
    """Return those `columns` that void, multiply or judge ballots or write names in, with their kinds ("" for the last
    two). They are read as in any entry."""
    headings = {column: folded(grid.text(row, column)) for column in columns}
    found = {}
    for column, heading in headings.items():
        kind, said = ballot_column(heading) or "", _said(grid, column, rows, profile) - SAYS_NOTHING
        if heading in CHECKED | VALID:
            said = {fold_label(grid.texts[code]) for code in grid.used(grid.codes[column, rows])}
            # One checker's mark in every row sets no ballot apart; but a whole file may be of void ones.
            said = said - _PASSED if len(said) > 1 or heading in VALID else set()
        known = kind in ("void", "times") or heading in VERDICTS
        if said and (known or is_write_in(heading) or heading.startswith("另选")):
            found[column] = kind
    boxes = {headings[column].removesuffix("符号") for column in found}
    return {at: found.get(at, "") for at, heading in headings.items() if heading.removesuffix("符号") in boxes}


def holds_names(grid: Grid, row: int, column: int) -> bool:
    """Whether a column 另选他人 has the names themselves, and not a machine's marks."""
    signed = f"{grid.text(row, column)}符号" in grid.row_texts(row)
    texts = (grid.texts[code].strip() for code in grid.used(grid.codes[column, row + 1 :]))
    return "另选" in grid.text(row, column) and (signed or any(map(is_likely_name, texts)))


def _said(grid: Grid, column: int, rows: Rows, profile: Profile) -> set[str]:
    labels = {fold_label(grid.texts[code]) for code in grid.used(grid.codes[column, rows])}
    return labels - {"", *profile.marks.get("abstain", ())}


def of_which_contest(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of such a column beside several contests (T383)."""
    found = say("几种选票在一张表里，分不清“{heading}”一列是哪一种的", heading=grid.text(row, column).strip()[:20])
    return error("T383", grid.place(row, column), found, say("每种选票各用一张工作表，以所选职务为名"))


def unopposed(grid: Grid, row: int, typed: Iterable[int], profile: Profile, setting: Setting) -> Iterator[Problem]:
    """Refuse names written in that count only beside a vote against, which the profile cannot tell (T383, w2)."""
    boxes = [column for column in typed if "另选" in grid.text(row, column)]
    if boxes and setting.method.writein_needs_oppose and not profile.marks.get("oppose"):
        found = say("反对几人才能另选几人，格式“{profile}”却分不出不赞成和弃权", profile=profile.id)
        remedy = say("各格照选票改成票上的符号，删去 election.toml 里 profile 那一行，再计票")
        yield error("T383", grid.place(row, boxes[0]), found, remedy, "w2")


def other_people(
    grid: Grid, row: int, columns: Iterable[int], rows: Rows, profile: Profile, setting: Setting
) -> Iterator[Problem]:
    """Warn of approvals under a name that is no candidate's (T383); it may be of a contest not counted here."""
    for column in columns:
        name = grid.text(row, column).strip()
        somebody = not (name.isascii() or ballot_column(folded(name))) and is_likely_name(name_key(name))
        chosen = somebody and not _said(grid, column, rows, profile).isdisjoint(profile.marks.get("approve", ()))
        if chosen and not stands(name, setting.contests):
            found = say("“{heading}”一列有内容，格式“{profile}”不读这一列", heading=name[:20], profile=profile.id)
            remedy = say("是另选的人，逐票填在“另选他人1”“另选他人1符号”两列，再删去这一列；是别的选举的，不用改")
            yield warning("T383", grid.place(row, column), found, remedy)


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
            say("对照选票：漏录的补录；确是空白票的，不用改；不是选票的，删去这一行"),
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
