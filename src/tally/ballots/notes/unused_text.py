"""What stands round the tables that are read (表旁的字): remarks, further columns, lines above and below."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import filterfalse

import numpy as np

from tally.ballots.answers.senders import TOOK
from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.form_headings import ACCOUNT
from tally.ballots.heading_words import HINTS, NEVER_READ, folded
from tally.ballots.headings import is_write_in
from tally.ballots.heaps.heap_names import heap_names
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.lists.asked_for import says_more
from tally.ballots.layouts.lists.names import over_names
from tally.ballots.layouts.tallies.number_labels import is_label
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.layouts.three_headings import heading_lines
from tally.ballots.notes.unused import KEPT, Unused, as_notes, both_ends, quoted_line, texts_of
from tally.ballots.remarks import BLANK_BALLOT, Pile
from tally.ballots.rulings.rulings_file import COLUMNS, PICTURE
from tally.ballots.total_rows import is_called_total
from tally.ballots.unfollowed.noted_marks import tells_marks_alone
from tally.ballots.unfollowed.routine_words import ON_THE_FORM, is_routine
from tally.ballots.weighty_words import UNDOES, weight
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.names.brackets import describes
from tally.names.normalise import NOTE, name_key
from tally.names.titles import is_likely_name, with_title_in_brackets
from tally.sheets.annotations import is_total
from tally.sheets.grid import Codes, Flags, Grid

_HEADINGS = 3  # rows over a table
_FEW = 12  # ballots, among which every text may be another
_MOST = 2000  # texts of a column that are looked at
_OF_A_FORM = regex("(?i)来源(详情)?|来自IP|提交(答卷)?时间")  # headings
_OUR_REMARK = regex(
    rf"(?i){BLANK_BALLOT}|({BLANK_BALLOT}；)?([^，；\s]+|[ -~]+)\.[a-z]{{3,4}}( \(\d+\))? 第\d+页"
)  # of a scan
# A form's question that says which answers count, or that it is no election's.
_TERMS = regex("^(?=.{10})(?=.*委员)(?!.*(整票|部分|多选)无效).*(无效|作废|截止|测试|演练|摸底|推荐|预选)")
_NOT_MEANT = regex("试[填录]|重录|示例|不[算计]")
_OF_HEAPS = "各摞的名称"  # whatever their column is headed
_A_LABEL = 4  # characters of a heading
_OF_THE_FORM = regex(r"[正止下丅丁T一 ]+|组别\W?|第?\w{1,2}组|((其中)?(领回|收回|有效|无效)选?票?\d+张\W?)+")


def beside_ballots(grid: Grid, piles: Sequence[Pile], tables: Sequence[Grid], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the 备注, the unread columns and the other rows of a sheet whose `piles` were read from `tables`.

    Headings and the election's `own` names are left out. Where a ballot is a column, rows and columns change places.
    """
    for pile, table in zip(piles, tables, strict=False):
        if pile.batch.rows is not None and (at := pile.batch.columns.get(REMARK_HEADING)) is not None:
            rows = pile.batch.rows[: len(pile.batch.rows) - pile.batch.unlisted]
            rows = rows if pile.batch.nth is None else np.unique(rows)
            yield from _column(table, grid.place(), REMARK_HEADING, table.codes[at, rows])
        if (names := heap_names(table, pile)) is not None:
            held = table.among([at for at in table.used(names) if tells_marks_alone(table.texts[at], pile.contest)])
            yield from _column(table, grid.place(), _OF_HEAPS, names * ~held[names])
        for heading, at in pile.batch.columns.items() if pile.batch.write_ins else ():
            if is_write_in(heading):  # the name is read, and not what stands in brackets behind it
                cells = table.codes[at, pile.batch.rows]
                annotated = table.among([code for code in table.used(cells) if _is_annotated(table.texts[code])])
                yield from _column(table, grid.place(), heading, cells * annotated[cells])
    if piles := [pile for pile in piles if pile.batch.ballots]:
        yield from _round_the_tables(grid, piles, own)


def _is_annotated(name: str) -> bool:
    return NOTE.search(with_title_in_brackets(name)) is not None


def _round_the_tables(grid: Grid, piles: Sequence[Pile], own: Sequence[str]) -> Iterator[Unused]:
    codes = grid.codes.T if piles[0].across else grid.codes
    each = [lines_read(grid, pile)[:: -1 if piles[0].across else 1] for pile in piles]
    taken, read = (np.any(flags, axis=0) for flags in zip(*each, strict=True))
    first, others = int(taken.argmax()), np.flatnonzero(~taken)
    around, names, notes = codes[:, others], {*map(name_key, own)}, list[str]()
    for top, lines in {int(lines.argmax()): lines for lines, _ in each}.items():
        abreast = np.any([columns for theirs, columns in each if (theirs & lines).any()], axis=0)
        for at in np.flatnonzero(~abreast & codes.any(axis=1))[:KEPT].tolist():
            heading = "".join(texts_of(grid, (codes[at] * ~taken)[:top][-_HEADINGS:])[-1:])
            if codes[at, lines].any() or heading in NEVER_READ:  # and so its heading is no note
                read[at] = True
                names.add(name_key(heading))
            if heading in NEVER_READ:
                around[at] *= grid.told(lambda text: text not in HINTS)[around[at]]
            elif kind_of(heading) not in ("person", "contest", "number", "remark"):  # these say where a mark belongs
                yield from _column(grid, grid.place(), heading, codes[at, lines])
            elif not codes[int(abreast.argmax()) : at].any(axis=1).all():  # behind a gap, of a table of votes
                labels = grid.told(lambda text: name_key(text) not in names and not is_likely_name(text))
                labelled = np.flatnonzero(lines & (labels & ~grid.blank())[codes[at]])[:KEPT]
                notes += (quoted_line(texts_of(grid, codes[at:, row])) for row in labelled)
    for at in both_ends(np.flatnonzero(around.any(axis=0))):
        row, texts = int(others[at]), texts_of(grid, around[:, at])
        heads = _are_headings(texts, names) or (row == first - 1 and around[read, at].all())
        heads &= not (piles[0].across and texts[1:] and kind_of(texts[0]) in ("remark", "contest"))  # of the people
        if heads and taken[row : row + _HEADINGS + 1].any():
            apart = texts_of(grid, around[~read, at]) if taken[row + 1] else texts
            notes += (quoted_line([text]) for text in apart if not _are_headings([text], names))
            notes += (quoted_line([text]) for text in texts if _TERMS.search(text) or _takes_back(text))
        elif not _is_a_sum(texts):
            notes.append(quoted_line(texts))
    yield from as_notes(grid, notes, own)


def _takes_back(heading: str) -> bool:
    """Whether a heading has a remark on the ballots in brackets."""
    notes = NOTE.findall(heading)
    return any(weight(note) == UNDOES or _NOT_MEANT.search(note) or _is_unusual(note) for note in notes)


def _is_unusual(note: str) -> bool:
    """Whether a note in a heading is a sentence that neither describes somebody nor says how to vote."""
    return len(note) > _A_LABEL and not (describes(note) or is_routine(note)) and says_more(note, "")


def lines_read(grid: Grid, pile: Pile) -> tuple[Flags, Flags]:
    """Return which rows of a sheet hold a pile's ballots, and which columns were read."""
    found = np.zeros(grid.rows, dtype=bool), np.zeros(grid.columns, dtype=bool)
    own = np.array([*pile.batch.columns.values()])
    cells = (pile.cells[0], own) if pile.batch.origin is None else tuple(places[own] for places in pile.cells)
    for flags, places, first in zip(found, cells, grid.cell_of(0, 0), strict=True):
        flags[places[(places >= first) & (places < first + len(flags))] - first] = True
    if pile.batch.origin is not None and (lines := heading_lines(grid)):  # a column 弃权 may have nothing but noughts
        read = {name for name, flag in zip(lines.names, found[1], strict=True) if name and flag}
        found[1][[at for at, name in enumerate(lines.names) if name in read and lines.kinds[at]]] = True
    return found


def beside_figures(grid: Grid, people: Iterable[str], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the rows of a tally sheet that have other words than the `people` (keys), labels and headings."""
    blocks, names = blocks_of(grid), {*people, *map(name_key, own)}
    heads, inside = {block.row for block in blocks}, {row for block in blocks for row in range(block.row, block.end)}

    def is_read(text: str) -> bool:
        figure = text.removeprefix("0.").isdecimal() or _OF_THE_FORM.fullmatch(text)
        return bool(
            figure or name_key(text) in names or is_label(text) or kind_of(text) not in ("", "remark") or is_total(text)
        )

    def unread(row: int) -> list[str]:
        texts = texts_of(grid, grid.codes[:, row])
        named = {*map(name_key, texts)} & names
        if row not in inside and named and any(map(str.isdecimal, texts)) and not any(map(is_label, texts)):
            return texts  # however well known the name, its figure was not read
        if ON_THE_FORM in texts or all(map(is_read, texts)):
            return []
        return [*filterfalse(is_read, texts)] if {*map(name_key, texts[:2])} & names and texts[3:] else texts

    lines = (unread(row) for row in both_ends(np.arange(grid.rows)) if row not in heads)
    headings = (text for row in sorted(heads) for text in grid.row_texts(row) if "辨认" not in text)
    explained = ([text] for text in headings if any(len(note) > 2 or note == "累计" for note in NOTE.findall(text)))
    yield from as_notes(grid, map(quoted_line, (*explained, *lines)), own)


def beside_rulings(grid: Grid) -> Iterator[Unused]:
    """Yield the columns of a sheet of rulings that are none of theirs, and the lines round them."""
    known = {"序号", PICTURE, *(heading for column in COLUMNS for heading in column.headings)}
    for row in grid.rows_with("认定为".__eq__, KEPT)[:1]:
        for at, heading in enumerate(grid.row_texts(row)[:KEPT]):
            if heading not in known:
                yield from _column(grid, grid.place(), heading, grid.codes[at, row + 1 :])
        lines = {at: texts_of(grid, grid.codes[:, at]) for at in both_ends(np.arange(grid.rows))}
        lone = (texts for at, texts in lines.items() if at < row or len(texts) <= 2)
        asides = ([text] for text in grid.row_texts(row) if len(text) > _A_LABEL and text not in known)
        yield from as_notes(grid, map(quoted_line, (*lone, *asides)), ())


def _column(grid: Grid, place: str, heading: str, cells: Codes) -> Iterator[Unused]:
    """Yield a column's texts and how often each stands there. Of times or senders, which are all different and
    nobody's business, only those of a kind that few have."""
    times = np.bincount(cells, minlength=len(grid.texts)) * ~grid.blank()
    used = np.flatnonzero(times)
    codes = used[np.argsort(times[used], kind="stable")][:_MOST].tolist()
    personal = 2 * len(used) > max(len(cells), _FEW) and heading not in (REMARK_HEADING, _OF_HEAPS)
    personal |= bool(
        ACCOUNT.fullmatch(folded(heading)) or TOOK.search(heading) or ("姓名" in heading and times.max() == 1)
    )
    # What a form notes of every answer alike tells nothing: one source, one day.
    personal |= bool(_OF_A_FORM.fullmatch(heading)) and len({grid.texts[at].partition(" ")[0] for at in used}) == 1
    if personal:
        forms = {at: (grid.texts[at].isascii(), grid.texts[at].isalnum()) for at in codes}
        alike = Counter(forms.values())
        codes = [at for at in codes if 4 * alike[forms[at]] < len(codes) and not forms[at][0]]
    endings = Counter(grid.texts[at][-1:] for at in codes)
    codes.sort(key=lambda at: endings[grid.texts[at][-1:]] > _FEW)  # 列席 is not to be lost among thirty villages
    texts = [
        f"{quoted_line([grid.texts[at]])}×{times[at]}" for at in codes if not _OUR_REMARK.fullmatch(grid.texts[at])
    ]
    if texts or (personal and len(used)):
        yield Unused(place, tuple(texts[:KEPT]), len(texts), quoted(heading) or "—")


def _are_headings(texts: Sequence[str], names: set[str]) -> bool:
    known = sum(
        bool(name_key(text) in names or kind_of(text) or is_write_in(text) or over_names(text)) for text in texts
    )
    return known == len(texts) or (known > 0 and len(texts) > 1)


def _is_a_sum(texts: Sequence[str]) -> bool:
    """Whether a row has totals and nothing else: those are held against the count."""
    lone = sum(map(str.isdecimal, texts)) == 1  # of ballots, then
    return (
        not lone
        and any(map(is_called_total, texts[:2]))
        and all(text.isdecimal() or kind_of(text) or is_called_total(text) for text in texts)
    )
