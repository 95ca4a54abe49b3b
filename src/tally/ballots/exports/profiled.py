"""Exports of other voting systems: finds the profile (格式说明) that explains a file, and reads by it.

A profile's form *figures*: sums of batches, or lists of them, that a system writes beside its ballots.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from tally.ballots.exports.columns_of_marks import columns_of_marks
from tally.ballots.exports.headed_columns import heading_row, names_stand
from tally.ballots.exports.orders import find_orders, orders
from tally.ballots.exports.ranked import choice_columns, ranked
from tally.ballots.exports.sections import find_sections, sections
from tally.ballots.layouts.layout import WITHIN, Part, Setting
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import error
from tally.folder.profiles import Profile, fold_label, load_profile, shipped
from tally.sheets.grid import Grid


def figures(grid: Grid, contests: Sequence[Contest], setting: Setting, profile: Profile) -> list[Part]:
    """Refuse the sheet in one sentence (T353): its figures would be read as marks, or its rows as ballots."""
    row = heading_row(grid, profile)
    if row is None:
        return []
    remedy = say('只给选票的文件，例如 "*cvrs.csv"；这个文件里的数用来与计票结果核对')
    found = say("是{title}，不是选票", title=profile.title)
    return [Part(contests[0], "figures", problems=(error("T353", grid.place(row), found, remedy),), profile=profile.id)]


FORMS: Mapping[str, Callable[[Grid, Sequence[Contest], Setting, Profile], list[Part]]] = {
    "columns": columns_of_marks,
    "ranked": ranked,
    "sections": sections,
    "orders": orders,
    "figures": figures,
}


HEADED = ("columns", "figures")  # forms told by a row that has all of a profile's headings


def profiled(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Read by the profile that the election file names, else by the first shipped one whose marks the sheet bears."""
    profile = given(setting) or recognised(grid)
    return FORMS[profile.form](grid, contests, setting, profile) if profile else []


def given(setting: Setting) -> Profile | None:
    """Return the profile named in the election file; raises `Problems`."""
    return load_profile(setting.profile, setting.folder or Path()) if setting.profile else None


def recognised(grid: Grid) -> Profile | None:
    """Return the shipped profile whose headings the sheet bears."""
    # what are ballots come first
    known = sorted(shipped(), key=lambda profile: profile.form == "figures") if grid.rows else ()
    labels = frozenset(map(fold_label, grid.words_within(WITHIN)))
    return next(
        (profile for profile in known if not profile.named_only and _likely(profile, labels) and bears(grid, profile)),
        None,
    )


def _likely(profile: Profile, labels: frozenset[str]) -> bool:
    """Tell whether the first rows may hold a profile's headings, before they are looked for row by row."""
    return profile.form not in HEADED or all(label in labels or label.isdecimal() for label in profile.labels)


def bears(grid: Grid, profile: Profile) -> bool:
    """Tell whether a sheet bears a profile's own marks, which no ordinary sheet has by chance."""
    if profile.form in HEADED:
        row = heading_row(grid, profile) if profile.heading else None
        return row is not None and names_stand(grid, profile, row)
    if profile.form == "ranked":
        return bool(choice_columns(grid, profile)[1])
    if profile.form == "orders":
        return find_orders(grid, profile) is not None
    return find_sections(grid, profile) is not None
