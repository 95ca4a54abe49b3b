"""Formulas of conditional formats by which somebody picked rows by hand (按票号挑出的行), in one spelling.

Any other colour follows from what the cells hold, which is read, or from habit (every second row).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from tally.sheets.table import Area, address

PICKED = r'(?:ROW\(\)|\$([A-Z]{1,3})[0-9]+)="?([0-9]{1,9})"?'  # a row by its place, or by its number in a column
_MOST = 50  # rows
_LONGEST = 2000  # characters
# Compiled when first needed: few sheets have such a formula.
_OWN = r"(?P<own>ROW\(\)|\$[A-Z]{1,3}[0-9]+)"
_LIST = r'\{(?P<numbers>[0-9,"]+)\}'
_BETWEEN = (
    rf"(?:AND)?\({_OWN}>(?P<with_first>=?)(?P<first>\d{{1,9}})"
    r"(?:,|\)\*\()(?P=own)<(?P<with_last>=?)(?P<last>\d{1,9})\)"
)
_AMONG = (rf"OR\({_OWN}={_LIST}\)", rf"(?:ISNUMBER\(|COUNT\()?MATCH\({_OWN},{_LIST},0\)\)?(?:>0)?")


def picking(formula: str) -> str:
    """Return a formula as a list of `PICKED` rows, or as one that always holds; nothing for any other.

    >>> picking("AND([.$A2]>=9; [.$A2]<11)"), picking("OR(ROW()={3,7})"), picking("MOD(ROW(),2)=0")
    ('OR($A2=9,$A2=10)', 'OR(ROW()=3,ROW()=7)', '')
    """
    bare = re.sub(r"[\s\[\].]", "", formula).upper().replace(";", ",")
    if re.fullmatch(rf"1|1=1|TRUE(\(\))?|(OR\()?({PICKED},?)+\)?", bare):
        return bare
    if ends := re.fullmatch(_BETWEEN, bare):
        first, last = int(ends["first"]) + (not ends["with_first"]), int(ends["last"]) - (not ends["with_last"])
        return _any_of(ends["own"], range(first, last + 1))
    among = next(filter(None, (re.fullmatch(form, bare[:_LONGEST]) for form in _AMONG)), None)
    return _any_of(among["own"], re.findall(r"\d+", among["numbers"])) if among else ""


def as_picked(areas: Sequence[Area], values: Iterable[str]) -> str:
    """Return the formula that picks the rows which a rule of 突出显示单元格 picks by the numbers in one column: those
    equal to one of the `values`, or between two."""
    ends = [int(text) for text in values if re.fullmatch("[0-9]{1,9}", text)]
    if len(areas) != 1 or areas[0].first_column != areas[0].last_column or not ends:
        return ""
    own = f"${address(0, areas[0].first_column)}"
    return _any_of(own, range(min(ends), max(ends) + 1)) if areas[0].first_row < areas[0].last_row else ""


def _any_of(own: str, numbers: Sequence[int | str]) -> str:
    return "OR({})".format(",".join(f"{own}={number}" for number in numbers)) if 0 < len(numbers) <= _MOST else ""
