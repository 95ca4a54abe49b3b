"""Which layout a sheet is in: the one the election file names, else the first that recognises the sheet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.layouts.exceptions import exceptions
from tally.ballots.layouts.forms.form import form
from tally.ballots.layouts.forms.wording import in_a_forms_words
from tally.ballots.layouts.layout import Layout, Part, Setting, hits, keys_of
from tally.ballots.layouts.lists.names import names
from tally.ballots.layouts.long import long
from tally.ballots.layouts.side_by_side import side_by_side
from tally.ballots.layouts.stacked import all_transposed, stacked
from tally.ballots.layouts.table import matrix
from tally.ballots.layouts.tallies.tally_sheet import tally_sheet
from tally.ballots.layouts.three_columns import three_columns
from tally.ballots.layouts.whole_tables import whole_tables
from tally.ballots.not_void import without_noes
from tally.ballots.office_prefixes import without_needless_offices
from tally.ballots.tall_ballots import names_gathered, one_row_each
from tally.ballots.write_in_boxes import with_boxes
from tally.domain.election import Contest
from tally.domain.problem import errors_among
from tally.sheets.grid import Grid


def profiled(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Read what another system exported. No export begins with 票号 and all candidates of a contest, as most sheets
    do: for those no profile is loaded, which takes a twentieth of a count."""
    first, *others = grid.row_texts(0)
    own = first == NUMBER_HEADING and any(hits(others, keys_of(one)) == len(one.candidates) for one in contests)
    if own and not setting.profile:
        return []
    from tally.ballots.exports import profiled as exports

    return exports.profiled(grid, contests, setting)


# In the order in which they are tried: what has marks of its own comes before what any table looks like.
LAYOUTS: Mapping[str, Layout] = {
    "profile": profiled,
    "tally-sheet": tally_sheet,
    "stacked": stacked,
    "long": long,
    "form": form,
    "side-by-side": side_by_side,
    "three-columns": three_columns,
    "exceptions": exceptions,
    "names": names,
    "matrix": matrix,
    "transposed": all_transposed,
}


def in_usual_words(grid: Grid) -> Grid:
    """Return a sheet with the headings and cells that the layouts know, where people have their own for the same."""
    return with_boxes(without_needless_offices(in_a_forms_words(names_gathered(grid))))


def parts_of(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Return each contest's part of a sheet, none when no layout knows it; raises `Problems` of a profile."""
    if not grid.rows or not grid.columns:
        return []
    if setting.profile:
        return profiled(grid, contests, setting)
    grid = one_row_each(without_noes(grid, setting.method))
    parts = _as_one_table(grid, contests, setting)
    sound = {part.contest.id for part in parts if not errors_among(part.problems)}
    if len(sound) < max(len(parts), 2) and setting.layout in ("", "side-by-side"):
        return whole_tables(grid, contests, setting) or parts
    return parts


def _as_one_table(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    if len(contests) < len(setting.contests) and setting.layout in ("", "side-by-side"):
        together = side_by_side(grid, setting.contests, setting)
        if any(part.contest in contests for part in together):
            return together
    tried = (setting.layout,) if setting.layout else tuple(LAYOUTS)
    for layout in tried:
        if parts := LAYOUTS[layout](grid, contests, setting):
            return parts
    return []
