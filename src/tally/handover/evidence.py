"""All entries that a published folder has (文件夹里的各份录入): counted, lying about, packed, or kept as originals."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from pathlib import Path, PureWindowsPath
from tempfile import TemporaryDirectory
from zipfile import ZipFile

from tally.ballots.files.paths import SUFFIXES
from tally.ballots.rulings.rulings_file import SHEETS
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.problem import Problems, place
from tally.domain.recorded import Record
from tally.double_entry.entry import Entry, read_entry
from tally.double_entry.versions import Versions
from tally.records import compared_files, journal, originals
from tally.records.beside.unused_ballots import as_counted
from tally.records.lying_about import put_by_people
from tally.records.seal import files_beside
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import FILE, REPLACED, SCANS, as_typed, read_record
from tally.records.vote_chain import seen_from
from tally.sheets.markup.archive import BROKEN
from tally.sheets.small_files import is_small
from tally.sheets.zip_entry import content_of

ENTRIES = ("ballots", "second")
MOST_BYTES, MOST_FILES = 4 << 20, 256
_MOST_PACKED = 32  # files in one archive


@frozen
class AsCounted:
    """A record with its election and ballots, read from its originals: a reader may have sorted what lies outside."""

    record: Record
    election: Election
    entry: Entry


@frozen
class Evidence:
    """The `count` and those that it replaced; the hashes, by name, of the tables `there` and of those `packed`; and
    the `versions` of all these and of the originals. The announcement tells of those that were `announced`."""

    count: AsCounted
    earlier: tuple[AsCounted, ...]
    there: Mapping[str, str]
    packed: Mapping[str, str]
    versions: Versions
    announced: frozenset[str]

    def ever_counted(self) -> set[Hashable]:
        """Return the `Versions.ballots` of each file that was announced."""
        return {*map(self.versions.ballots, self.announced)}


@contextmanager
def gathered(record: Record, root: Path, out: Path) -> Iterator[Evidence]:
    """Lay the evidence out. Raises `Problems` where the ballots of the record cannot be read."""
    with ExitStack() as stack:
        there = _tables(root, out)
        paths = {digest: root / name for name, digest in there.items() if _is_read(root / name)}
        paths |= stack.enter_context(compared_files.laid_out(out))
        announced = set[str]()

        def read(one: Record, beside: Path) -> AsCounted:
            kept = stack.enter_context(originals.laid_out(one, beside))
            files = [file for file in one["inputs"] if file["role"] in ENTRIES]
            announced.update(file["sha256"] for file in files)
            paths.update({file["sha256"]: kept / file["path"] for file in files if kept})
            election = as_counted(one, kept or root)
            typed = [as_typed(file, election.folder / file["path"]) for file in files if file["role"] == "ballots"]
            return AsCounted(one, replace(election, folder=root), read_entry(election, typed))

        count, earlier = read(record, out), []
        packed = {place(compared_files.FILE, name): one for name, one in compared_files.not_noted(out).items()}
        for beside in (out / REPLACED / code for code in replaced_codes(out)):
            with suppress(Problems):
                earlier.append(read(read_record(beside / FILE), beside))
        scratch = Path(stack.enter_context(TemporaryDirectory(prefix="tally-")))
        for at, (name, suffix, content) in zip(range(MOST_FILES), _packed(root, out), strict=False):
            (path := scratch / f"{at}{suffix}").write_bytes(content)
            paths.setdefault(packed.setdefault(name, journal.sha256(path)), path)
        yield Evidence(count, (*earlier,), there, packed, Versions(count.election, paths), frozenset(announced))


def _is_read(path: Path) -> bool:
    return path.stat().st_size <= MOST_BYTES or is_small(path)


def _tables(root: Path, out: Path) -> dict[str, str]:
    """Return the hashes of the tables that people have put there. What the scanner has read is no entry."""
    names = (*files_beside(root, out), *(seen_from(path, root) for path in sorted(put_by_people(root, [out], SHEETS))))
    tables = (name for name in names if Path(name).suffix.lower() in SUFFIXES and name.partition("/")[0] != SCANS)
    return {name: journal.sha256(root / name) for name in tables}


def _packed(root: Path, out: Path) -> Iterator[tuple[str, str, bytes]]:
    """Yield name, suffix and content of the workbooks in archives, and of those under other suffixes (.xlk, .bak)."""
    kept = sorted(out.glob(f"{REPLACED}/*/{originals.FILE}"))
    orphans = (seen_from(path, root) for path in kept if not path.with_name(FILE).exists())  # of deleted records
    for name in (name for name in (*files_beside(root, out), *orphans) if Path(name).suffix.lower() not in SUFFIXES):
        with suppress(*BROKEN), ZipFile(root / name) as archive:
            if "xl/workbook.xml" in archive.namelist() and (root / name).stat().st_size <= MOST_BYTES:
                yield name, ".xlsx", (root / name).read_bytes()
            files = ((one, PureWindowsPath(one.filename).suffix.lower()) for one in archive.infolist())
            tables = [(one, suffix) for one, suffix in files if suffix in SHEETS and one.file_size <= MOST_BYTES]
            for one, suffix in tables[:_MOST_PACKED]:
                yield place(name, originals.name_of(one)), suffix, content_of(archive, one)
