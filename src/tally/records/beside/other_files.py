"""The files in an election's folder that no count reads (没有读的文件): a photograph, a PDF, a line in Notepad.

Nobody can tell what they mean. So they are named beside the result, and short texts quoted, without a warning.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from tally.ballots.notes.beside_lists import remarks_on_candidates
from tally.ballots.notes.unused_text import Unused, quoted_line
from tally.ballots.rulings.rulings_file import SHEETS
from tally.ballots.weighty_words import UNDOES, bears_on_the_count, weight
from tally.counting.canvass import Canvass
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.records.beside.other_candidates import is_against, short_lines
from tally.records.beside.workbooks import MOST_BYTES, left_with_the_congress
from tally.records.lying_about import TEXTS, misnamed_workbooks, put_by_people, rooms
from tally.records.printed.paper_index import is_a_paper
from tally.records.vote_chain import seen_from
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.workbook import open_workbook

_KINDS = TEXTS | {".pdf", ".ofd", ".jpg", ".jpeg", ".png", ".heic", ".bmp", ".rtf", ".zip", ".rar", ".7z", ".fods"}
_IN_PLACE_OF_A_SHEET = _KINDS - {".txt", ".md"} | {".lnk", ".url"}
_NAMED = 5  # files
_OF_BALLOTS = regex("[选张号废效疑]票|[党纪]委[票0-9]|[列行]录")
_CHANGED_TO = regex("应?(改|[更改]正)[为成]")
_SHORT = 400  # bytes; a longer text is a speech or a method
_MOST, _BOOKS = 64, 16  # files; workbooks that are opened
_SMALL, _A_PAGE, _FEW = 1 << 15, 1000, 48  # bytes, cells, filled ones


def not_made_use_of(canvass: Canvass, said: Sequence[Problem], record: Record) -> Iterator[Unused]:
    """Yield what the counters are shown without a warning: texts of the ballot files, remarks on candidates, and the
    other files of the folder, but for those of which something was `said` and those in the `record`."""
    election, said = canvass.election, (*canvass.remarks, *said)
    yield from (*canvass.unused, *remarks_on_candidates(election, said))
    folder, known = election.folder, {*(file["path"] for file in record["inputs"]), *(one.place for one in said)}
    known |= {pile.name for result in canvass.results for pile in result.piles}
    read = {folder / name.partition(" › ")[0] for name in known}
    homes = rooms(folder)
    books = sorted(put_by_people(folder, [folder], {".xlsx"}) - read)[:_BOOKS] if election.title else ()
    files = [path for path in sorted(put_by_people(folder, homes, _KINDS)) if not is_a_paper(path.name)]
    files += (*filter(_is_a_note, books), *left_with_the_congress(record, folder, _KINDS | SHEETS))
    files += sorted(
        {*misnamed_workbooks(homes, read), *filter(_is_large, put_by_people(folder, homes, SHEETS))} - {*read, *files}
    )
    if files := [path for path in files if seen_from(path, folder) not in known]:
        from tally.records.loose_texts import is_a_usual_paper

        alike = Counter((path.parent, path.suffix) for path in files)  # those of a series are scans: they come last
        files.sort(key=lambda path: alike[path.parent, path.suffix])
        if names := tuple(
            _named(path, folder) for path in files[:_MOST] if "当选" in path.stem or not is_a_usual_paper(path)
        ):
            yield Unused("", names, len(names) + len(files[_MOST:]), files=True)


def slips_beside(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Unused]:
    """Yield the slips of paper next to a trial's files, but for those of which something was `said`. Its folder may
    be somebody's desktop, so only lines that take something back from a ballot or a candidate."""
    files = {Path(pile.name.partition(" › ")[0]) for result in canvass.results for pile in result.piles}
    known = {*files, *(Path(one.place.partition(" › ")[0]) for one in (*canvass.remarks, *said))}
    people = [who.key for contest in canvass.election.contests for who in contest.candidates]
    beside = put_by_people(Path(), {Path(), *(file.parent for file in files)}, {".txt", ".xlsx"}) - known
    for path in sorted(beside, key=lambda path: (path.suffix, path))[: 2 * _BOOKS]:
        texts = _short_texts(path)
        undoing = (text for text in texts if weight(text) == UNDOES) if len(texts) <= _FEW else ()
        if ours := [text for text in undoing if _OF_BALLOTS.search(text) or is_against(text, people)]:
            yield Unused(path.as_posix(), tuple(quoted_line([text]) for text in ours), len(ours))


def among_teams(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield a sentence on what lies among a trial's files of several teams and may be all that came of one more: a
    shortcut, a photograph. Where such things outnumber the teams, the folder serves other ends as well."""
    files = {Path(pile.name.partition(" › ")[0]) for result in canvass.results for pile in result.piles}
    known = {Path(one.place.partition(" › ")[0]) for one in (*canvass.remarks, *said)}
    stems = {file.stem for file in files}
    for home, teams in sorted(Counter(file.parent for file in files).items()):
        others = put_by_people(Path(), [home], _IN_PLACE_OF_A_SHEET) - known if teams > 1 else set()
        others -= {path for path in others if path.stem in stems}  # printed from these
        if 0 < len(others) <= teams:
            from tally.records.loose_texts import is_a_usual_paper

            if names := tuple(path.as_posix() for path in sorted(others) if not is_a_usual_paper(path)):
                yield say("旁边的 {files} 没有读。是一个组的票的，要来录入表，一起给出。", files=names[:_NAMED])


def _is_large(path: Path) -> bool:
    """Whether a workbook is not looked into for its size; one photograph pasted into it is enough."""
    with suppress(OSError):
        return path.stat().st_size > MOST_BYTES
    return False


def _short_texts(path: Path) -> list[str]:
    """Return the lines of a short text, or the cells of a workbook of one page."""
    with suppress(Problems, OSError):
        if path.suffix.lower() == ".txt":
            return [*short_lines(path)]
        book = open_workbook(path, path.name) if path.stat().st_size <= _SMALL else None
        if isinstance(book, Spreadsheet) and not book.sheet_names[_BOOKS:] and 0 < book.reach() <= _A_PAGE:
            return [text for name in book.sheet_names for row in book.table(name).rows for text in row if text]
    return []


def _is_a_note(path: Path) -> bool:
    """Whether a workbook serves for a slip of paper: a few cells or words of weight, and no ballots or rulings."""
    from tally.records.beside.no_entry import is_no_entry

    if not (texts := _short_texts(path)):
        return False
    most = max(map(weight, texts))
    if "票号" in texts:
        listed = bears_on_the_count(path.stem) or 2 * sum(map(is_likely_name, texts)) + 2 >= len(texts)  # a name each
        return (listed or (most == UNDOES and len(texts) <= _FEW)) and "认定为" not in texts
    if bears_on_the_count(path.stem) or any(map(_CHANGED_TO.fullmatch, texts)):
        return True
    with suppress(Problems, OSError):
        return most == UNDOES or ((most > 0 or len(texts) <= _FEW) and not is_no_entry(path, refused=True))
    return False


def _named(path: Path, folder: Path) -> str:
    from tally.records.loose_texts import text_of

    with suppress(OSError):
        if path.suffix.lower() == ".txt" and path.stat().st_size <= _SHORT:
            return seen_from(path, folder) + quoted_line([text_of(path)])
    return seen_from(path, folder)
