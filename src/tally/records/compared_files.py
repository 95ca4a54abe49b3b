"""Entries as they were compared, settled or converted (核对时的原件): `compared.zip` in the out folder.

Between reconciling and counting, files are saved, sorted, mended and tidied away. A hash can only say that one is
not the same; with the original it can be said that no ballot was changed, or which.
"""

from __future__ import annotations

import io
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from hashlib import sha256
from pathlib import Path, PurePath, PureWindowsPath
from tempfile import TemporaryDirectory
from zipfile import ZipFile

from tally.domain.problem import Problems
from tally.records import journal
from tally.records.atomic import write_atomically
from tally.sheets.markup.archive import BROKEN
from tally.sheets.zip_entry import content_of, zip_entry

FILE = "compared.zip"
_EACH, _IN_ALL, _MOST_FILES = 4 << 20, 64 << 20, 1024  # of what is larger the journal's hash remains
Held = Mapping[str, tuple[str, bytes]]  # a file's name and content, by its SHA-256


def keep(out: Path, files: Iterable[Path]) -> None:
    """Add files as they are now. A sealed or read-only folder stays as it is: readers compare entries too."""
    with suppress(Problems, OSError):
        small = ((path.name, path.read_bytes()) for path in files if path.is_file() and path.stat().st_size <= _EACH)
        before = _held(out)
        held = {**{sha256(content).hexdigest(): (name, content) for name, content in small}, **before}
        if len(before) < len(held) <= _MOST_FILES and len(packed := _packed(held)) <= _IN_ALL:
            write_atomically(out / FILE, packed)


@contextmanager
def laid_out(out: Path) -> Iterator[dict[str, Path]]:
    """Give the files that were kept, by their SHA-256, in a folder that goes again."""
    with TemporaryDirectory(prefix="tally-") as folder:
        paths = {}
        for digest, (name, content) in _held(out).items():
            with suppress(OSError, ValueError):  # a name that this system does not take
                (path := Path(folder, inside(digest, name))).parent.mkdir()
                path.write_bytes(content)
                paths[digest] = path
        yield paths


def inside(digest: str, name: str) -> str:
    """Return where a file lies in the archive: versions have one name, so each has a folder.

    >>> inside("0123456789abcdef", "录入/甲.xlsx")
    '0123456789ab/甲.xlsx'
    """
    return f"{digest[:12]}/{PurePath(name).name}"


def is_as_noted(out: Path) -> bool:
    """Whether the archive holds only files that the journal names, and not a byte besides."""
    return (out / FILE).is_file() and not not_noted(out) and _packed(_held(out)) == (out / FILE).read_bytes()


def merely_repacked(out: Path, sealed: str) -> bool:
    """Whether the archive holds just the files, at their places, with which it had the hash that was `sealed`."""
    with suppress(*BROKEN), ZipFile(out / FILE) as archive:
        held, files = _held(out), [one for one in archive.infolist() if not one.is_dir()]
        if sha256(_packed(held)).hexdigest() == sealed and len(files) == len(held) and not archive.comment:
            return all(
                one.filename == inside(sha256(content_of(archive, one)).hexdigest(), one.filename) for one in files
            )
    return False


def not_noted(out: Path) -> dict[str, str]:
    """Return the hashes, by their place in the archive, of the files of which the journal knows nothing."""
    noted = set[str]()
    with suppress(Problems, OSError, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        noted.update(inside(one, name) for line in journal.read(out) for name, one in files_of(line).items())
    return {at: one for one, (name, _) in _held(out).items() if (at := inside(one, name)) not in noted}


def files_of(line: journal.Line) -> dict[str, str]:
    """Return the hashes, by path, of the files that a line of the journal has read or made."""
    made = {line["details"]["path"]: line["details"]["sha256"]} if line["act"] == "copied" else {}
    return {**line["inputs"], **made}


def _held(out: Path) -> Held:
    with suppress(*BROKEN), ZipFile(out / FILE) as archive:
        files = archive.infolist()
        if len(files) <= _MOST_FILES and sum(one.file_size for one in files) <= _IN_ALL:
            read = ((PureWindowsPath(one.filename).name, content_of(archive, one)) for one in files if one.file_size)
            return {sha256(content).hexdigest(): (name, content) for name, content in read}
    return {}


def _packed(held: Held) -> bytes:
    whole = io.BytesIO()
    with ZipFile(whole, "w") as archive:
        for digest, (name, content) in sorted(held.items()):
            archive.writestr(zip_entry(inside(digest, name)), content)
    return whole.getvalue()
