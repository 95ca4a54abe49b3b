"""The rows of those written in (另选他人) on a tally sheet: their own headings, and figures that are not read."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from tally.ballots.about_candidates import PERSONAL
from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tallies.tally_blocks import Block, votes_column, write_in_label
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NO_VOTES = PERSONAL | {"代表团", "名次", "排名", "票号"}
_NOT_ALL_COUNT = regex(r"(^|[(（])((无效|作?废)票?|有效票?\d+|(其中)?无效票?\d+)[张票]?[)）]?$")


def table_of_write_ins(grid: Grid, block: Block, row: int) -> dict[str, int]:
    """Return the columns of names and votes under a row such as 序号 | 姓名 | 得票数 or 另选他人 | 单位 | 票数; none of
    any other row. They need not be those of the candidates."""
    headings, person = grid.row_texts(row), block.columns["person"]
    votes, label = votes_column(headings), write_in_label(headings, person)
    if (
        not votes
        or any(text[:1].isdecimal() for text in headings[:votes])
        or grid.text(row, votes + 1).removesuffix("票").isdecimal()
    ):
        return {}
    named = [at for at, text in enumerate(headings) if kind_of(text) == "person"]
    if label is not None:  # it may reach over 序号 and the names
        named.append(label if headings[person].strip() else max(label, person))
    return {"person": named[0], "approve": votes} if named else {}


def more_figures(
    grid: Grid, head: int, row: int, columns: Mapping[str, int], read: Mapping[str, int], valid: int
) -> list[Problem]:
    """Warn of other figures in the row of somebody written in (T887): no identity tests that the right one is read."""
    beside = (at for at in range(columns["person"], grid.columns) if folded(grid.text(head, at)) not in _NO_VOTES)
    name, *cells = (grid.text(row, at).strip().removesuffix("票") for at in beside)
    figures, votes = [int(text) for text in cells if text.isdecimal() and len(text) < 7], read.get("approve", 0)
    if "oppose" in columns:  # under the candidates' headings
        odd = sum(read.values()) > valid > 0 or read.get("abstain") == votes + read.get("oppose", 0) > votes
    else:  # alone, or with its parts
        void = (at for at, text in enumerate(grid.row_texts(head)) if "无效" in text or "废" in text)
        odd = sum(figures) not in (0, votes, 2 * votes) or any(grid.text(row, at).strip(" 0") for at in void)
    texts = ["", *map(str.strip, grid.row_texts(row)), ""]
    if not grid.text(row, columns["approve"]).strip():  # under 性别 or 不赞成, a figure is the votes all the same
        right = (text.removesuffix("票") for text in texts[columns["person"] + 2 :])
        figures = [int(text) for text in right if text.isdecimal() and len(text) < 7]
        odd |= any(figures)
    for at, (before, text, behind) in enumerate(zip(texts, texts[1:], texts[2:], strict=False)):
        noted = at > max(columns.values()) and grid.text(head, at).strip() in ("", "备注") and "oppose" in columns
        alone = not grid.text(head + 1, at).strip()  # the candidates have a sum or a rank there, too
        odd |= noted and alone and text in map(str, figures) and not before[-1:].isalpha() and text != str(votes)
        said = _NOT_ALL_COUNT.search(text) if text == name or not behind[:1].isdecimal() else None
        if said and said[2].replace("票", "") not in (f"有效{votes}", "无效0"):
            found = say("这里写着“{note}”，计票时没有照它改", note=said[2])
            return [warning("T887", grid.place(row, at), found, say("对照签了字的计票单，只写算数的得票"))]
    if not (odd or name in cells):
        return []
    found = say("{name}这一行有几个数：{figures}；只计了{votes}", name=name, figures=(*map(str, figures),), votes=votes)
    return [warning("T887", grid.place(row, columns["approve"]), found, say("另选他人每人一行，这一格写得票的总数"))]


def against_the_named(
    grid: Grid, columns: Mapping[str, int], announced: tuple[int, dict[str, int], list[Problem]], named: int
) -> list[Problem]:
    """Refuse votes in the row 另选他人 itself that are not those of the people named below it (T372)."""
    row, numbers, problems = announced
    remedy = say("每人一行写在“另选他人”的下面，写明姓名和票数")
    if problems or numbers.get("approve", 0) == named:
        return [replace(one, remedy=remedy) for one in problems]
    found = say("另选他人写的是{told}票，下面写明姓名的共{named}票", told=numbers.get("approve", 0), named=named)
    return [error("T372", grid.place(row, columns["approve"]), found, remedy)]
