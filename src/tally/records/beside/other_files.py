"""The files in an election's folder that no count reads (没有读的文件): a photograph, a PDF, a line in Notepad.

Nobody can tell what they mean. So they are named beside the result, and short texts quoted, without a warning.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence, Set
from contextlib import suppress
from pathlib import Path

from tally.ballots.ballot_file import SCANNED_PICTURES, read_ballot_file
from tally.ballots.notes.beside_lists import remarks_on_candidates
from tally.ballots.notes.unused import Unused, discreet, quoted_line
from tally.ballots.rulings.rulings_file import SHEETS
from tally.ballots.weighty_words import UNDOES, weight
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.canvass import Canvass
from tally.counting.twice.scanned_twice import digest_of
from tally.domain.election import Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.records import journal
from tally.records.beside.other_candidates import is_against, short_lines
from tally.records.beside.workbooks import left_with_the_congress, too_wide, workbooks_beside
from tally.records.lying_about import TEXTS, misnamed_workbooks, put_by_people, rooms
from tally.records.printed.paper_index import is_a_paper
from tally.records.vote_chain import OUT, seen_from
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.paths import SheetPath
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook

_KINDS = TEXTS | {".pdf", ".ofd", ".jpg", ".jpeg", ".png", ".heic", ".bmp", ".rtf", ".zip", ".rar", ".7z", ".fods"}
_SAVED_AS = {".htm", ".html", ".mht", ".mhtml", ".xml", ".dif", ".slk", ".dbf", ".prn", ".xps", ".uos", ".numbers"}
_IN_PLACE_OF_A_SHEET = _KINDS - {".txt", ".md"} | {".lnk", ".url"} | _SAVED_AS
_NAMED = 5  # files
_OF_BALLOTS = regex("[选张号废效疑]票|[党纪]委[票0-9]|[列行]录|票箱|\\d张")
_OF_THE_COUNT = regex("票|更正|[当落]选")  # in a name
_A_CORRECTION = regex("[更改订纠]正|勘误|补录|录[错反]|[差纠改]错|裁定|[废疑错]票|(无效|问题)票|号票")  # in a name
_OF_THE_SCRUTINEERS = regex("签到|到会|清点|[监验领]票(?!人)|复核")  # in a name
_OF_A_PART = regex(r"会场|票箱|代表团|计票[单点]|录入表|电脑\d|[\d一二三四五六七八九十甲乙丙丁A-D]小?组")
_SIGNED = regex(r"([^\d○〇×√]{1,8})[○〇×√]")
_SHORT = 400  # bytes; a longer text is a speech or a method
_MOST, _BOOKS = 64, 16  # files; workbooks that are opened
_SMALL, _A_PAGE, _FEW = 1 << 15, 1000, 48  # bytes, cells, filled ones


def not_made_use_of(canvass: Canvass, said: Sequence[Problem], record: Record) -> Iterator[Unused]:
    """Yield what the counters are shown without a warning: texts of the ballot files, remarks on candidates, and the
    other files of the folder, but for those of which something was `said` and those in the `record`."""
    election, said = canvass.election, (*canvass.remarks, *said)
    yield from (*canvass.unused, *remarks_on_candidates(election, said))
    piles = (pile.name for result in canvass.results for pile in result.piles)
    yield from other_files(election, record, {*piles, *(one.place for one in said)})


def other_files(election: Election, record: Record, told: Set[str]) -> Iterator[Unused]:
    """Yield the folder's files that are no inputs of a `record`, or of a place's count, and no places `told` of."""
    folder, known = election.folder, {*told, *(file["path"] for file in record["inputs"])}
    read = {folder / name.partition(" › ")[0] for name in known}
    homes = rooms(folder)
    files = [path for path in sorted(put_by_people(folder, homes, _KINDS)) if not is_a_paper(path.name)]
    books = workbooks_beside(record, folder, known, outside=False) if election.title else ()
    files += sorted(_not_copied({path for path in books if path.suffix.lower() in SHEETS} - read, record, folder))
    files += left_with_the_congress(record, folder, _KINDS | SHEETS)
    files += sorted(
        {*misnamed_workbooks(homes, read), *filter(_is_large, put_by_people(folder, homes, SHEETS))} - {*read, *files}
    )
    if files := _not_scanned([path for path in files if seen_from(path, folder) not in known], record, folder):
        from tally.records.loose_texts import is_a_usual_paper, need_not_be_named

        alike = Counter((path.parent, path.suffix) for path in files)  # those of a series are scans: they come last
        files.sort(key=lambda path: (is_a_usual_paper(path), alike[path.parent, path.suffix]))
        if files[_BOOKS // 2 :]:  # not all will be shown
            weights = {path: max(map(weight, _short_texts(path)), default=0) for path in files[:_MOST]}
            files.sort(key=lambda path: (-weights.get(path, 0), _OF_THE_COUNT.search(path.stem) is None))
        worth_naming = (path for path in files[:_MOST] if path.suffix.lower() in SHEETS or not need_not_be_named(path))
        if names := tuple(_named(path, folder) for path in worth_naming):
            yield Unused("", names, len(names) + len(files[_MOST:]), files=True)


def _not_copied(books: set[Path], record: Record, folder: Path) -> set[Path]:
    """Return the workbooks but for those of which `convert` or `reconcile` made one that was counted."""
    counted = {file["path"] for file in record["inputs"]}
    with suppress(Problems, OSError, KeyError, AttributeError, TypeError):  # no journal, or not as it was written
        copies = (line for line in (journal.read(folder / OUT) if books else ()) if line["act"] == "copied")
        sources = {
            digest for line in copies if line["details"]["path"] in counted for digest in line["inputs"].values()
        }
        return {path for path in books if not sources or journal.sha256(path) not in sources}
    return books


def _not_scanned(files: list[Path], record: Record, folder: Path) -> list[Path]:
    """Return the files but for those of which a scan made the ballots counted: so a forgotten one stands out."""
    digests = set[str]()
    for path in (folder / file["path"] for file in record["inputs"] if files and record["entry"] == "scanned"):
        with suppress(Problems, OSError):
            if path.suffix == ".xlsx" and SCANNED_PAGES in (book := open_workbook(path, path.name)).sheet_names:
                digests.update(*book.table(SCANNED_PAGES).rows)
    with suppress(OSError):
        own = (path for path in files if not path.name.endswith(SCANNED_PICTURES))
        return [path for path in own if digest_of(path) not in digests] if digests else files
    return files


def slips_beside(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Unused]:
    """Yield the slips of paper next to a trial's files, but for those of which something was `said`. Its folder may
    be somebody's desktop, so only lines that take something back from a ballot or a candidate, and the names of files
    that are called corrections, or what those who watch over the vote write down."""
    files = {Path(pile.name.partition(" › ")[0]) for result in canvass.results for pile in result.piles}
    known = {*files, *(Path(one.place.partition(" › ")[0]) for one in (*canvass.remarks, *said))}
    people = [who.key for contest in canvass.election.contests for who in contest.candidates]
    homes = {Path(), *(file.parent for file in files)}
    beside = put_by_people(Path(), homes, {".txt", ".xlsx"}) - known
    for path in sorted(beside, key=lambda path: (path.suffix, path))[: 2 * _BOOKS]:
        texts = _short_texts(path)
        undoing = (text for text in texts if weight(text) == UNDOES) if len(texts) <= _FEW else ()
        ours = [text for text in undoing if _OF_BALLOTS.search(text) or is_against(text, people)]
        if ours := ours or [text for text in texts if path.suffix == ".txt" and _gives_a_mark(text, people)]:
            known.add(path)
            yield Unused(path.as_posix(), tuple(quoted_line([text]) for text in ours), len(ours))
    noted = (path for path in put_by_people(Path(), homes, _KINDS | SHEETS) if _OF_THE_SCRUTINEERS.search(path.stem))
    called = dict.fromkeys((*called_corrections(canvass), *sorted(noted)))
    if names := tuple(discreet(path.as_posix()) for path in called if path not in known):
        yield Unused("", names, len(names), beside=True)


def called_corrections(canvass: Canvass) -> list[Path]:
    """Return the files of any kind that lie next to a trial's, or where it is run, and are called corrections."""
    homes = {Path(pile.name.partition(" › ")[0]).parent for result in canvass.results for pile in result.piles}
    beside = put_by_people(Path(), {Path(), *homes}, _KINDS | SHEETS)
    return sorted(path for path in beside if _A_CORRECTION.search(path.stem))


def _gives_a_mark(line: str, people: Sequence[str]) -> bool:
    """Whether a line has a number, and a sign behind a candidate's name or surname.

    >>> [_gives_a_mark(line, ["何秋分"]) for line in ("21 27 何×", "8号 何秋分 应为○", "1920×1080", "何秋分○")]
    [True, True, False, False]
    """
    signed = (mark[1] for mark in _SIGNED.finditer(line[:_SHORT]))
    return any(map(str.isdecimal, line)) and any(who[:1] in before for before in signed for who in people)


def among_teams(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield a sentence on what lies among a trial's files of several teams and may be all that came of one more: a
    shortcut, a photograph; beside a single file, half a download or what is called after a team or a box. Where such
    things outnumber the teams, the folder serves other ends as well."""
    files = {Path(pile.name.partition(" › ")[0]) for result in canvass.results for pile in result.piles}
    known = {Path(one.place.partition(" › ")[0]) for one in (*canvass.remarks, *said)}
    stems = {file.stem for file in files}
    for home, teams in sorted(Counter(file.parent for file in files).items()):
        others = put_by_people(Path(), [home], _IN_PLACE_OF_A_SHEET) - known
        books = put_by_people(Path(), [home], SHEETS) - known - files
        others |= {*filter(_is_empty, books)}  # a copy that broke off
        parts = sorted(path for path in books if _OF_A_PART.search(path.stem))[:_BOOKS]
        others |= {path for path in parts if _yields_nothing(path, canvass.election)}
        others = others if teams > 1 else {path for path in others if _OF_A_PART.search(path.stem)}
        others -= {path for path in others if path.stem in stems}  # printed from these
        others |= {*misnamed_workbooks([home], files)} - known  # a download that was not finished
        if 0 < len(others) <= teams:
            from tally.records.loose_texts import is_a_usual_paper

            if names := tuple(path.as_posix() for path in sorted(others) if not is_a_usual_paper(path)):
                yield say("旁边的 {files} 没有读。是一个组的票的，要来录入表，一起给出。", files=names[:_NAMED])


def _yields_nothing(path: Path, election: Election) -> bool:
    """Whether no ballots and no tally sheet can be read in a workbook: then it was held against nothing."""
    return (
        _is_large(path) or bool(too_wide([path])) or not read_ballot_file(election, SheetPath(path), entry=True).piles
    )


def _is_empty(path: Path) -> bool:
    with suppress(OSError):
        return not path.stat().st_size
    return False


def _is_large(path: Path) -> bool:
    """Whether a workbook is not looked into for its size."""
    with suppress(OSError):
        return not is_small(path)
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


def _named(path: Path, folder: Path) -> str:
    from tally.records.loose_texts import text_of

    with suppress(OSError):
        if path.suffix.lower() == ".txt" and path.stat().st_size <= _SHORT:
            return seen_from(path, folder) + quoted_line([text_of(path)])
    return discreet(seen_from(path, folder))
