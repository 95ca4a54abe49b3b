"""Two committees' candidates that have got into each other (两委的名单): either way, too many prove a margin."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, permutations

from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.folder.settings_file import SettingsFile
from tally.names.normalise import name_key
from tally.sheets.table import Table

A_SHEET_EACH = say("每种选票各用一张工作表，以所选职务为名")
_HEADING = {
    kind: regex(rf"(是否)?(提名|参选)?{body}工?委(委员)?(候选人|人选)?")
    for kind, body in ((Kind.DW, "党"), (Kind.JW, "纪"))
}
_NOT_TICKED = frozenset({"", "否", "×", "0", "-", "—", "/", "无", "false", "□", "☐"})
_AT_PRESENT = regex("[现原曾]任|上届")
_LEFT_OVER = 2  # people; one may well stand for both


def ticked_for_the_other(table: Table, rows: Sequence[Row], kind: Kind) -> Iterator[Problem]:
    """Warn of the first person who is ticked under the other committee, and not under this one (T281)."""
    headings = ["".join(text.split()) for text in table.rows[rows[0].number - 1]] if rows and kind in _HEADING else []
    columns = {body: at for at, text in enumerate(headings) for body in _HEADING if _HEADING[body].fullmatch(text)}
    ticks = [{body for body, at in columns.items() if table.text(row.number, at) not in _NOT_TICKED} for row in rows]
    # Where several have no tick, or 现任 stands over them, they tell what people are now.
    above = "".join(chain(*table.rows[: rows[0].number - 1])) if columns else ""
    if len(columns) < len(_HEADING) or ticks.count(set()) > 1 or _AT_PRESENT.search(above):
        return
    for row, ticked in zip(rows, ticks, strict=True):
        if ticked and kind not in ticked:
            found = say(
                "{name}在“{heading}”一列没有标上，这张表上的人却都算作它的候选人",
                name=row["name"],
                heading=headings[columns[kind]],
            )
            yield warning("T281", table.place(row.number, columns[kind]), found, A_SHEET_EACH)
            return


def in_both_lists(contests: Sequence[Contest], paths: Sequence[str], file: SettingsFile) -> None:
    """Say who ends one committee's list in just the rows of the other's (T281), and who has withdrawn from only one of
    the two (T122)."""
    bodies = [(one, path) for one, path in zip(contests, paths, strict=True) if one.kind in _HEADING]
    for (first, _), (second, path) in (
        permutations(bodies, 2) if len({one.kind for one, _ in bodies}) == len(bodies) else ()
    ):
        gone, gone_too = ({*map(name_key, one.withdrawn or ())} for one in (first, second))
        both = {who.key for who in first.candidates} & gone - gone_too
        if names := tuple(who.name for who in second.candidates if who.key in both):
            found = say(
                "{names}退出了{other}，仍是{office}的候选人", names=names, other=first.office, office=second.office
            )
            remedy = say("两种都退出的，{office}那一节也写 withdrawn；只退出一种的，不用改", office=second.office)
            file.warn("T122", f"{path}.withdrawn", found, remedy, "M15")
        if second.kind is Kind.JW and (names := _left_over(first, second)):
            found = say("{names}在两张名单的末尾同样的几行，都算作了候选人", names=names)
            remedy = say("是复制工作表以后没有删的，从那一张删去；两种都是候选人的，不用改")
            file.warn("T281", f"{path}.candidates", found, remedy)


def _left_over(one: Contest, other: Contest) -> tuple[str, ...]:
    """Return the people with whom two lists of one length end, where the rows above them differ."""
    mine, theirs = ([who.name for who in sorted(of.candidates, key=lambda who: who.listed)] for of in (one, other))
    if len(mine) != len(theirs):
        return ()
    unlike = [at for at, pair in enumerate(zip(mine, theirs, strict=True)) if pair[0] != pair[1]]
    rest = mine[unlike[-1] + 1 :] if len(unlike) >= _LEFT_OVER else []
    return tuple(rest) if len(rest) >= _LEFT_OVER else ()
