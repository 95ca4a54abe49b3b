"""Files that lie where ballots or rulings belong, and that no count reads (没有读入的文件)."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from filecmp import cmp
from pathlib import Path
from zipfile import ZipFile

from tally.ballots.ballot_file import SCANNED_PICTURES, read_ballot_file
from tally.ballots.files.paths import SUFFIXES
from tally.ballots.other_team import teams_named
from tally.ballots.rulings.rulings_file import FILE, SHEETS, holds_rulings, is_a_blank_form
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.sheets.markup.archive import BROKEN
from tally.sheets.paths import SheetPath

_TYPED = SHEETS | {"", ".toml", ".txt", ".md", ".rtf", ".doc", ".docx", ".wps"}  # a scan is of what was signed
_PLAIN = frozenset({"", ".toml", ".txt"})
_KEPT = frozenset({".bak", ".old", ".orig", ".pdf"})  # copies of what was replaced, or printed
_DECIDED = regex(r".*(存疑|无效|废票|争议|监票).{0,4}(处理|意见|决定|认定).*\.(docx?|wps|rtf)")  # nobody looks inside
_SECTION = regex(rb"(?m)^[^#\w\n]*\[ *ruling *\]")
_LOOKED_AT = 1 << 16  # bytes
_TEMPLATES = frozenset({".xltx", ".xltm", ".xlt", ".ett"})
_OF_BALLOTS = regex("选票|录入|更正|ballots")
_A_BOX = regex(r"(流动|分会场|补[投录])(?=(票?箱|的|选?票|录入表?|计票单|\d)*[. ])")
_OUR_ARCHIVES = (SCANNED_PICTURES, "counted.zip", "compared.zip")  # an agreed entry may lie in out/
_PACKED = frozenset({".zip", ".rar", ".7z", ".gz", ".tgz", ".tar"})
_ADD_THEM = say("要照它计的，把各条抄进选举目录的 rulings.toml；那里已有的裁定要留着，不要整个文件盖过去")


def unread_rulings(folder: Path, known: Collection[str]) -> Iterator[Problem]:
    """Warn of files of rulings, in the election's folder or among its ballots, that are not `known`, and of a
    rulings.toml that was saved one folder too deep (T511)."""
    homes = {folder, *_homes(folder, known)}
    for path in sorted(folder.glob(f"[!.]*/{FILE}")):
        if path.parent not in homes and (shown := f"{path.parent.name}/{FILE}") not in known and _is_astray(path):
            yield warning("T511", shown, say("不在 election.toml 旁边，没有读入"), _ADD_THEM)
    for shown, path in _others(folder, homes, {*known, FILE}):
        named = holds_rulings(path.stem) or path.name.lower().startswith("ruling")
        if named and path.suffix.lower() in _TYPED and is_a_blank_form(path):
            continue
        if (named and path.suffix.lower() in _TYPED) or _DECIDED.fullmatch(path.name):
            found = say("文件名像是裁定，没有和选票一起给出，没有读入")
        elif (named or path.suffix.lower() in _PLAIN) and path.suffix.lower() not in _KEPT and _holds_rulings(path):
            found = say("里面写着裁定，文件名却不是 rulings.toml，没有读入")
        else:
            continue
        yield warning("T511", shown, found, say("要照它计的，写进 rulings.toml"))


def _is_astray(path: Path) -> bool:
    """Whether a rulings.toml in an inner folder is neither another election's nor a copy, old or new, of our own."""
    own = path.parent.parent / FILE
    try:
        if (path.parent / ELECTION).exists() or not _holds_rulings(path):
            return False
        return not own.exists() or (
            path.stat().st_mtime > own.stat().st_mtime and path.read_bytes() != own.read_bytes()
        )
    except OSError:
        return False


def _holds_rulings(path: Path) -> bool:
    """Whether a text has a section of rulings, in whichever encoding an editor saved it."""
    try:
        with path.open("rb") as file:
            return _SECTION.search(file.read(_LOOKED_AT).replace(b"\0", b"")) is not None
    except OSError:
        return False


def unread_ballots(election: Election, counted: Collection[str], sources: Collection[str]) -> Iterator[Problem]:
    """Warn of archives, filled templates and a team's shortcut or picture in a folder of ballots, of a filled
    `ballots.xlsx` beside a counted `ballots/`, and the other way round (T873). What was counted may have been made
    from `sources`."""
    folder, known = election.folder, {*counted, *sources}
    homes = _homes(folder, counted)
    twins = {folder / Path(file).stem for file in counted if "/" not in file} - homes
    for shown, path in _others(folder, {folder, *homes, *twins}, known):
        twin = path.suffix.lower() in SUFFIXES and (path.parent in twins or path.with_suffix("") in homes)
        packed = path.suffix.lower() in _PACKED and (path.parent != folder or bool(_OF_BALLOTS.search(path.stem)))
        packed = packed and not path.name.endswith(_OUR_ARCHIVES)
        if path.suffix.lower() in _TEMPLATES and path.parent in {folder, *homes} and _is_filled(election, path):
            found = say("这个文件存成了模板，里面的选票没有读入")
            yield warning("T873", shown, found, say("要计的，另存为 .xlsx，再计票"))
        elif path.parent in homes and path.suffix.lower() not in SUFFIXES and _of_another_pile(shown, counted):
            found = say("这个组没有录入表：这个文件是快捷方式、图片一类，里面的票读不了")
            yield warning("T873", shown, found, say("向这个组要录入表本身，再计票"))
        elif not path.suffix[1:].isalpha() and _is_a_workbook(path, folder, counted):
            found = say("这是一个工作簿，文件名的末尾却不是 .xlsx，没有看里面有没有选票")
            yield warning("T873", shown, found, say("在文件名后面加上 .xlsx，再计一次；用不着的，移出选举目录"))
        elif packed or (twin and _is_filled(election, path)):
            remedy = say("核对哪一份是改好的；要计另一份的，重新计票")
            yield warning("T873", shown, say("这个文件里可能也有选票，没有读入"), remedy)


def _of_another_pile(file: str, counted: Collection[str]) -> bool:
    """Whether a file is called after a team, or a further box, that none of those counted is."""
    names = " / ".join(counted)
    teams, box = teams_named(names), _A_BOX.search(file)
    return bool((teams and teams_named(file) - teams) or (box and box[0] not in names))


def _is_a_workbook(path: Path, folder: Path, counted: Collection[str]) -> bool:
    """Whether a file is another one than those counted; a dot in a name (改12.28) keeps Excel from adding its own."""
    with suppress(*BROKEN), ZipFile(path) as archive:
        own = (folder / file for file in counted if (folder / file).is_file())
        return "xl/workbook.xml" in archive.namelist() and not any(cmp(path, one, shallow=False) for one in own)
    return False


def _is_filled(election: Election, path: Path) -> bool:
    return any(pile.ballots for pile in read_ballot_file(election, SheetPath(path)).piles)


def _homes(folder: Path, files: Collection[str]) -> set[Path]:
    """Return the folders right inside the election's in which some of the files lie."""
    return {folder / file.partition("/")[0] for file in files if file.count("/") == 1 and file[0] not in "./"}


def _others(folder: Path, homes: Collection[Path], known: Collection[str]) -> Iterator[tuple[str, Path]]:
    for home in sorted(home for home in homes if home.is_dir()):
        for path in sorted(home.glob("[!~.]*")):
            if (shown := path.relative_to(folder).as_posix()) not in known and path.is_file():
                yield shown, path
