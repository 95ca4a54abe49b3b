"""All that a ballot file holds and the count makes no use of (没有用到的内容), found by where it stands.

Warnings know what some words mean, and no list of words ends. This account judges nothing: it puts the other sheets,
the other columns and the lines round the ballots before the counters, who know what they meant by them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import filterfalse, groupby, islice
from operator import itemgetter

import numpy as np

from tally.ballots.addresses import masked, without_addresses
from tally.ballots.answers.senders import TOOK
from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.foot import is_called_total
from tally.ballots.form_headings import ACCOUNT
from tally.ballots.headings import HINTS, NEVER_READ, folded, is_write_in
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tallies.tally_blocks import blocks_of, is_label
from tally.ballots.notes.plain_rows import standing_out
from tally.ballots.remarks import BLANK_BALLOT, Pile
from tally.ballots.rulings.rulings_file import COLUMNS, PICTURE
from tally.ballots.unfollowed.routine_words import HELP, ON_THE_FORM, VERDICTS
from tally.ballots.weighty_words import shortened, weight
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.names.normalise import NOTE, name_key
from tally.names.titles import is_likely_name, with_title_in_brackets
from tally.sheets.annotations import is_total
from tally.sheets.grid import Codes, Flags, Grid
from tally.sheets.table import Flaw

KEPT = 120  # texts of a sheet or a column, and cells of a row
_HEADINGS, _A_LINE = 3, 4  # rows: over a table, and that one line of the screen quotes
_FEW = 12  # ballots, among which every text may be another
_MOST = 2000  # texts of a column that are looked at
_LONGEST = 100  # characters of a line; of a longer one both ends are kept
_OF_A_FORM = regex("(?i)来源(详情)?|来自IP|提交(答卷)?时间")  # headings
_OF_THE_PAGE = regex(r"[第共页\W]*|第1页，共99页|\w+\s\w+选票录入表（应选\d+名）")  # as the entry workbook is printed
_OF_THE_COVER = regex(
    r"(录入|复核|监票)人：|第\W*\w?\W*份录入\W*共\W*\w?\W*份|选票类别|应[选到]|候选人|实到|发出|收回|已录入|[有无]效|核对|相符|一致"
    r"|不?赞成|弃权|\W*(（空白）)?\W*"
)
_OF_VOTES = regex("(?!.*(提交|是否赞成)).*(得票|赞成)")
_OUR_REMARK = regex(rf"(?i){BLANK_BALLOT}|({BLANK_BALLOT}；)?[^，；]+\.[a-z]{{3,4}}( \(\d+\))? 第\d+页")  # of a scan
_TERMS = regex(
    "(?=.{10})(?=.*委员)(?!.*(整票|部分|多选)无效).*(无效|作废|截止|测试|演练|摸底|推荐|预选)"
)  # in a question
_A_LABEL = 4  # characters of a sheet's name, as 纪委委员
_UNNAMED = regex(r"(?i)(sheet|工作表) ?\d+( \(\d+\))?|WpsReserved_\w+")
_A_PICTURE = "[图片或图形]"
_NUMBERED = "“0123456789"
_OF_THE_FORM = regex(r"[正止下丅丁T一 ]+|组别\W?|第?\w{1,2}组|((其中)?(领回|收回|有效|无效)选?票?\d+张\W?)+")


@frozen
class Unused:
    """Some of the `count` different texts in a sheet, or in its column with this `heading`; the rarest first."""

    place: str
    texts: tuple[str, ...]
    count: int
    heading: str | None = None
    struck: bool = False  # whether a line runs through them
    files: bool = False  # whether they are names of files in the folder `place`
    painted: bool = False  # whether they are ranges that have a colour
    tabs: bool = False  # whether they are names of further sheets in the workbook `place`
    sheet: bool = False  # whether they are the rows of a whole sheet that is not called a list of people
    notes: int = 0  # how many of the first stand out from the rows of its tables


def whole_sheet(grid: Grid, own: Sequence[str], *, a_list: bool = False) -> Iterator[Unused]:
    """Yield the rows of a sheet of which nothing is counted; of an entry workbook's cover, what people have added."""
    grid = without_addresses(grid)
    filled = np.flatnonzero(grid.codes.any(axis=0))
    rows = [texts_of(grid, grid.codes[:, row]) for row in both_ends(filled)]
    if any(texts[0].endswith(HELP[0]) for texts in rows if texts):
        last = max(at for at, texts in enumerate(rows) if texts and texts[0].endswith(tuple(HELP)))
        added = (texts if at > last else _added(texts, own) for at, texts in enumerate(rows))
        yield from as_notes(grid, (*map(quoted_line, added), *_beside_cells(grid, private=False)), own)
    elif grid.visible and (lines := [*filter(None, map(quoted_line, rows))]):
        heading = next((line for line in lines[:_HEADINGS] if "姓名" in line or "提交" in line), "")
        private = bool(heading) and len(lines) > 2 * _FEW and not _sums_up(heading, rows, own)  # the hall may see it
        times = Counter(line.lstrip(_NUMBERED) for line in lines)
        lines = [heading] if private else sorted(lines, key=lambda line: times[line.lstrip(_NUMBERED)])
        odd = (
            standing_out(grid, both_ends(filled), {*map(name_key, own)}, private=private or a_list)
            if len(rows) > _A_LINE
            else ()
        )
        notes = [*dict.fromkeys((*map(quoted_line, odd), *_beside_cells(grid, private=private or a_list)))]
        notes.sort(key=lambda line: -weight(line[1:]))
        notes += [_A_PICTURE] * (len(rows) <= _A_LINE and not all(map(str.strip, grid.shapes.values())))
        lines = [*notes, *(line for line in lines if line not in notes)]
        yield from _put_out(grid)
        yield Unused(grid.place(), tuple(lines), max(len(filled), len(lines)), sheet=not a_list, notes=len(notes))
    elif grid.visible and (grid.shapes or grid.comments):  # a page for a text box, or a photograph of the blackboard
        over = (*_beside_cells(grid, private=a_list),) or (_A_PICTURE,)
        yield Unused(grid.place(), over, len(over))
    elif not rows and len(grid.sheet) > _A_LABEL and not _UNNAMED.fullmatch(grid.sheet):  # a note on an empty tab
        yield Unused(grid.file, (quoted_line([grid.sheet]),), 1)


def _sums_up(heading: str, rows: Sequence[Sequence[str]], own: Sequence[str]) -> bool:
    """Whether a sheet is of votes, and no list of who has voted how: few other people stand in it, or the same few
    again and again, as those written in do."""
    people = {*map(name_key, own)}
    theirs = sum(not people.isdisjoint(map(name_key, texts)) and any(map(str.isdecimal, texts)) for texts in rows)
    others = Counter(name_key(text) for texts in rows for text in texts if is_likely_name(text))
    strangers = sum(times for key, times in others.items() if key not in people)
    written_in = (
        NUMBER_HEADING in heading and max(map(len, rows)) <= _HEADINGS and 4 * len(others) <= others.total() > 0
    )
    return written_in or (strangers < theirs and _OF_VOTES.match(heading) is not None)


def _beside_cells(grid: Grid, *, private: bool) -> Iterator[str]:
    """Yield a sheet's comments, text boxes and margins; of a `private` one, those that may bear on the count."""
    margins = (text for text in grid.margins if not _OF_THE_PAGE.fullmatch(text))
    for text in islice((*grid.comments.values(), *grid.shapes.values(), *margins), KEPT):
        if text.strip() and (weight(text) or not private):
            yield quoted_line([text])


def _put_out(grid: Grid) -> Iterator[Unused]:
    """Yield the cells that are struck out: quoted with the rest, they would look as if they stood."""
    cells = sorted(at for at, flaw in grid.flaws.items() if flaw in (Flaw.STRUCK, Flaw.PARTLY_STRUCK))
    rows = [quoted_line([grid.text(*at) for at in own]) for _, own in groupby(cells, itemgetter(0))]
    yield from [Unused(grid.place(), tuple(rows[:KEPT]), len(rows), struck=True)] if rows else ()


def _added(texts: list[str], own: Sequence[str]) -> list[str]:
    """Return a row of a cover if there is more in it than the program wrote and asks for."""
    signed = bool(texts) and texts[0].startswith("录入人")

    def is_printed(text: str) -> bool:
        rest = text.lstrip("0123456789. ")
        named = text.partition("\u3000")[0] in own or (signed and is_likely_name(text.rpartition("：")[2]))
        return named or len(rest) < 2 or rest in (*HELP, *VERDICTS) or _OF_THE_COVER.fullmatch(text) is not None

    of_a_person = not signed and any(text in own and is_likely_name(text) for text in texts)
    figures = not signed and sum(map(str.isdecimal, texts)) > 1 and texts[0] not in own  # only a contest's row has such
    return [] if all(map(is_printed, texts)) and not (of_a_person or figures) else texts


def beside_ballots(grid: Grid, piles: Sequence[Pile], tables: Sequence[Grid], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the 备注, the unread columns and the other rows of a sheet whose `piles` were read from `tables`.

    Headings and the election's `own` names are left out. Where a ballot is a column, rows and columns change places.
    """
    for pile, table in zip(piles, tables, strict=False):
        if pile.batch.rows is not None and (at := pile.batch.columns.get(REMARK_HEADING)) is not None:
            rows = pile.batch.rows[: len(pile.batch.rows) - pile.batch.unlisted]
            rows = rows if pile.batch.nth is None else np.unique(rows)
            yield from _column(table, grid.place(), REMARK_HEADING, table.codes[at, rows])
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
            notes += (quoted_line([text]) for text in texts if _TERMS.search(text))
        elif not _is_a_sum(texts):
            notes.append(quoted_line(texts))
    yield from as_notes(grid, notes, own)


def lines_read(grid: Grid, pile: Pile) -> tuple[Flags, Flags]:
    """Return which rows of a sheet hold a pile's ballots, and which columns were read."""
    found = np.zeros(grid.rows, dtype=bool), np.zeros(grid.columns, dtype=bool)
    own = np.array([*pile.batch.columns.values()])
    cells = (pile.cells[0], own) if pile.batch.origin is None else tuple(places[own] for places in pile.cells)
    for flags, places, first in zip(found, cells, grid.cell_of(0, 0), strict=True):
        flags[places[(places >= first) & (places < first + len(flags))] - first] = True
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
    explained = ([text] for text in headings if any(len(note) > 2 for note in NOTE.findall(text)))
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
    personal = 2 * len(used) > max(len(cells), _FEW) and heading != REMARK_HEADING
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


def as_notes(grid: Grid, lines: Iterable[str], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the lines that say more than the title or the unit, which are the first of an election's `own` names."""
    margins = (quoted_line([text]) for text in grid.margins if not _OF_THE_PAGE.fullmatch(text))
    notes = [line for line in dict.fromkeys((*lines, *margins)) if line and line[1:-1] not in own[:2]]
    yield from [Unused(grid.place(), tuple(notes), len(notes))] if notes else ()


def _are_headings(texts: Sequence[str], names: set[str]) -> bool:
    known = sum(bool(name_key(text) in names or kind_of(text) or is_write_in(text)) for text in texts)
    return known == len(texts) or (known > 0 and len(texts) > 1)


def _is_a_sum(texts: Sequence[str]) -> bool:
    """Whether a row has totals and nothing else: those are held against the count."""
    lone = sum(map(str.isdecimal, texts)) == 1  # of ballots, then
    return (
        not lone
        and any(map(is_called_total, texts[:2]))
        and all(text.isdecimal() or kind_of(text) or is_called_total(text) for text in texts)
    )


def texts_of(grid: Grid, cells: Codes) -> list[str]:
    """Return what the first of some cells hold, empty ones left out."""
    return [text for code in cells[cells != 0][:KEPT].tolist() if (text := grid.texts[code].strip())]


def quoted_line(texts: Sequence[str]) -> str:
    """Return texts as one line in quotation marks, fit for the hall's screen: short, without anybody's numbers."""
    line = masked(" ".join(texts))
    return f"“{shortened(line, _LONGEST)}”" if line else ""


def both_ends(rows: Sequence[int] | np.ndarray) -> list[int]:
    """Return the first and the last of very many rows."""
    return [*map(int, rows[:KEPT]), *map(int, rows[KEPT:][-KEPT:])]
