"""How a sheet with both committees' ballots says which are whose: by a title over each table, or by a column 类别."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

import numpy as np

from tally.ballots.layouts.layout import WITHIN, kind_of, named_contest
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.sheets.grid import Grid

OFFICE = "[党纪]工?委(委员)?"
_TITLE = regex(
    r"(?:[(（]?[一二三四1-4][、.．)）])?(.+?)(?:候选人|选举)?(?:选?票)?"
    r"(?:计票[表单]|录入表|登记表|统计表)?(?:[(（]应选\w{1,4}[)）])?(?:\s*[(（]第?\w小?组[)）])?"
)
_CONGRESS = regex(r"^\w*(?:镇|乡|街道|大会|党代会|届)(?=[党纪])")
_IN_FULL = regex(r"^(?:中共|中国共产党)\w{0,24}?(纪律检查)?委员会委员")
_OF_THE_KIND = regex("(选票|选举)?(类别|种类|类型)|票[种别]")
_LONGEST = 40  # characters
_TITLE_ROWS = 3


@frozen
class Kinds:
    """Where the heading 类别 stands, and the rows of each office that is named under it."""

    row: int
    column: int
    rows: Mapping[str, Sequence[int]]


def titled(text: str, contests: Sequence[Contest]) -> Contest | None:
    """Return the contest that a title names: 一、党委委员选票（应选7名）."""
    office = office_in(text).removesuffix("委员")
    names = (text, _bare(text), *((office, f"{office}委员") if office else ()))
    return next(filter(None, (named_contest(name, contests) for name in names)), None)


def office_in(title: str) -> str:
    """Return the committee that a title names, where no election says which there are.

    >>> [office_in(text) for text in ("样板镇纪委委员选举计票表", "一、党委选票", "党委委员预选", "党委、纪委")]
    ['纪委委员', '党委', '', '']
    """
    office = _bare(title) if "委" in title else ""
    office = office if title.strip().endswith("委") else _CONGRESS.sub("", office)  # 样板镇党委 signs a sheet
    return office if re.fullmatch(OFFICE, office) else ""


def office_above(grid: Grid) -> str:
    """Return the office that the title of a sheet names (样板镇纪委委员选举计票表); "" where it names none or both."""
    texts = [text for row in range(min(_TITLE_ROWS, grid.rows)) for text in grid.row_texts(row) if "委" in text]
    texts = [_IN_FULL.sub(lambda full: "纪委委员" if full[1] else "党委委员", text) for text in texts]
    named = {office_in(text).removesuffix("委员") for text in texts if not text.strip().endswith("委")} - {""}
    return f"{min(named)}委员" if len(named) == len(committees_in(" ".join(texts))) == 1 else ""


def committees_in(text: str) -> set[str]:
    """Return the committees that a text names, each by its short name.

    >>> committees_in("纪律检查委员会委员"), committees_in("整票无效（镇党工委）"), committees_in("另选他人")
    ({'纪委'}, {'党委'}, set())
    """
    return {
        f"{said[0]}委" for said in re.findall("[党纪]工?委|纪律检查|纪检|党的委员会|(?<=[(（])[党纪](?=[)）])", text)
    }


def _bare(text: str) -> str:
    title = _TITLE.fullmatch(text.strip()) if len(text) <= _LONGEST else None
    return title[1] if title else ""


def offices_by_row(grid: Grid) -> Kinds | None:
    """Return the column that has several committees under a heading such as 类别."""
    for row in grid.rows_with(_is_of_the_kind, WITHIN, digits=False)[:1]:
        column = [*map(_is_of_the_kind, grid.row_texts(row))].index(True)
        rows: dict[str, list[int]] = {}
        for line in np.flatnonzero(grid.told(office_in)[grid.codes[column]]).tolist():
            if line > row:
                rows.setdefault(office_in(grid.text(line, column)), []).append(line)
        if len({office[0] for office in rows}) > 1:
            return Kinds(row, column, rows)
    return None


def _is_of_the_kind(heading: str) -> bool:
    """职务 is what the candidates are now as often as what they stand for."""
    return bool(_OF_THE_KIND.fullmatch(heading.strip())) or (kind_of(heading) == "contest" and "职务" not in heading)
