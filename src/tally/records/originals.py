"""The files that a record was counted from, kept as they were (计票原件): `counted.zip` beside the record.

Somebody will open the ballots and save them, or correct them and count again. With the originals it can be said what
is different, and a record that was replaced can still be verified.
"""

from __future__ import annotations

import io
import zlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from hashlib import sha256
from pathlib import Path, PureWindowsPath
from tempfile import TemporaryDirectory
from typing import Any
from zipfile import BadZipFile, ZipFile, ZipInfo

from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.folder.previous import named_files
from tally.records.atomic import SEAL, write_atomically
from tally.sheets.zip_entry import content_of, zip_entry

FILE = "counted.zip"
MOST_BYTES = 128 << 20  # all files of an election together; whoever counts more keeps their files by other means
_NAMED_IN_SETTINGS = ("candidates", "rules", "strokes")
_MOST_ABOVE = 3  # folders above the election's in which a shared list or rule book is laid out
_HEAD = 160  # bytes that a packing program puts round a file
_REPACKED = "counted/"  # where they lie once the archive was unpacked and its folder packed again
_SECOND_NAME = regex(rb"(?s)up..\x01....(?=(.*))")  # the extra field 0x7075
_IN_UTF8 = 1 << 11
_UNREADABLE = (OSError, KeyError, EOFError, RuntimeError, BadZipFile, zlib.error)


def packed(
    record: Mapping[str, Any], root: Path, beside: Path | None = None, places: Sequence[Path] = ()
) -> bytes | None:
    """Return the inputs of a record that stand as they were counted in the election's folder `root` or in those of its
    counting `places`, or were kept so `beside` it; None if there are too many. The same files give the same bytes."""
    digests = {entry["path"]: entry["sha256"] for entry in record["inputs"]}
    names = {entry["path"]: lying_at(entry, root) for entry in record["inputs"]}
    files = {path: [file for home in (root, *places) if (file := home / names[path]).is_file()] for path in digests}
    if sum(max(file.stat().st_size for file in some) for some in files.values() if some) > MOST_BYTES:
        return None
    whole = io.BytesIO()
    with ZipFile(whole, "w") as archive:
        for path, digest in sorted(digests.items()):
            found = (one for one in map(Path.read_bytes, files[path]) if sha256(one).hexdigest() == digest)
            if (content := (beside and original(path, digest, beside)) or next(found, None)) is not None:
                archive.writestr(zip_entry(_inside(path)), content)
    return whole.getvalue()


def completed(record: Mapping[str, Any], root: Path, beside: Path) -> bytes | None:
    """Return the originals with those that counting places have brought since the count; None if there are no such."""
    lacking = missing(record, beside)
    come = any((root / lying_at(entry, root)).is_file() for entry in record["inputs"] if entry["path"] in lacking)
    return packed(record, root, beside) if come else None


def keep_late(record: Mapping[str, Any], root: Path, beside: Path) -> None:
    """Write the `completed` originals before a correction is copied over them; a sealed folder stays as it is."""
    if not (beside / SEAL).exists() and (kept := completed(record, root, beside)):
        write_atomically(beside / FILE, kept)


def lying_at(entry: Mapping[str, Any], root: Path) -> str:
    """Return where an input lies, seen from the election's folder `root`. Of a list or a rule book outside it the
    record has the name alone; the election file says the rest."""
    path: str = entry["path"]
    if entry["role"] not in _NAMED_IN_SETTINGS or "/" in path:
        return path
    named = [text for text in named_files(root / ELECTION) if PureWindowsPath(text).name == path]
    outside = [text for text in named if text.startswith("..") or PureWindowsPath(text).anchor]
    return outside[0].replace("\\", "/") if outside and outside == named else path


def missing(record: Mapping[str, Any], beside: Path) -> tuple[str, ...]:
    """Return the inputs of a record of which no original lies beside it."""
    return tuple(file["path"] for file in record["inputs"] if _kept(file["path"], beside) is None)


def _inside(path: str) -> str:
    """Return the name of an input in the archive; `../` leads out of the election's folder, and not out of it."""
    return path.replace("../", "__/")


@contextmanager
def laid_out(record: Mapping[str, Any], beside: Path, *, exact: bool = True) -> Iterator[Path | None]:
    """Lay a record's originals out as they lay when they were counted, in a folder that goes again; give the election's
    folder there, None where one of the originals is missing or, if they have to be `exact`, was saved since."""
    files = {entry["path"]: entry["sha256"] for entry in record["inputs"]}
    contents = {
        path: original(path, digest, beside) if exact else _kept(path, beside) for path, digest in files.items()
    }
    if None in contents.values():
        yield None
        return
    above = max(_MOST_ABOVE, *(path.count("../") for path in files))
    with TemporaryDirectory(prefix="tally-") as name:
        root = Path(name, *map(str, range(above)), "election")
        if not all((root / path).resolve().is_relative_to(Path(name).resolve()) for path in files):
            yield None  # a record from a stranger may name any file of this computer
            return
        for path, content in contents.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_bytes(content or b"")
        for entry in record["inputs"]:
            file = (root / lying_at(entry, root)).resolve()
            if file.is_relative_to(Path(name).resolve()) and not file.exists():
                with suppress(OSError):
                    file.parent.mkdir(parents=True, exist_ok=True)
                    file.write_bytes(contents[entry["path"]] or b"")
        yield root


def original(path: str, digest: str, beside: Path) -> bytes | None:
    """Return an input as it was counted, None where it was not kept or is not what the record names."""
    content = _kept(path, beside)
    return content if content is not None and sha256(content).hexdigest() == digest else None


def _kept(path: str, beside: Path) -> bytes | None:
    name = _inside(path)
    try:
        with ZipFile(beside / FILE) as archive:
            held = {name_of(one): one for one in archive.infolist()}
            return content_of(archive, held[name if name in held else _REPACKED + name])
    except _UNREADABLE:
        return None


def name_of(file: ZipInfo) -> str:
    """Return what a file is called; Chinese Windows and Macs do not say in which encoding they have packed it."""
    for encoding in () if file.flag_bits & _IN_UTF8 else ("utf-8", "gb18030"):
        with suppress(UnicodeError):
            return file.filename.encode("cp437").decode(encoding)
    return file.filename


def not_originals(record: Mapping[str, Any], beside: Path) -> tuple[str, ...]:
    """Return what lies among a record's originals and is none of them: readers are sent there to look at ballots."""
    counted = {(top + _inside(entry["path"]), entry["sha256"]) for entry in record["inputs"] for top in ("", _REPACKED)}
    try:
        with ZipFile(beside / FILE) as archive:
            files = ((name_of(one), content_of(archive, one)) for one in archive.infolist() if one.file_size)
            held = [(name, sha256(content).hexdigest()) for name, content in files if not _is_a_macs(name, content)]
            held += ((words, "") for words in _words(archive, {name for name, _ in counted}))
            listed = sum(one.compress_size + 2 * len(one.filename) + _HEAD for one in archive.infolist())
            # Of two archives joined, other programs unpack the one that is not listed here.
            if archive.start_dir > listed or min((one.header_offset for one in archive.infolist()), default=0):
                return (FILE,)
    except FileNotFoundError:
        return ()
    except _UNREADABLE:
        return (FILE,)
    return tuple(name for name, digest in held if (name, digest) not in counted)


def _words(archive: ZipFile, counted: Collection[str]) -> Iterator[str]:
    """Yield what an archive says without holding anything: comments, and the names of empty files and folders."""
    comments = (archive.comment, *(one.comment for one in archive.infolist()))
    # Some programs unpack a file under a second name, which stands beside it and may be another.
    seconds = ((one, found[1]) for one in archive.infolist() for found in _SECOND_NAME.finditer(one.extra))
    yield from (name_of(one) for one, rest in seconds if not rest.startswith(name_of(one).encode()))
    yield from (f"“{comment[:60].decode(errors='replace')}”" for comment in comments if comment)
    for name in (name_of(one) for one in archive.infolist() if not one.file_size):
        if not any(own.startswith(name.removeprefix("__MACOSX/")) for own in counted):
            yield name


def _is_a_macs(name: str, content: bytes) -> bool:
    """Whether a file is one of those that a Mac packs along, by its name and by how it begins."""
    own = name.rpartition("/")[2]
    return (own[:2], content[:4]) == ("._", b"\0\5\26\7") or (own, content[4:8]) == (".DS_Store", b"Bud1")


def merely_repacked(inputs: Collection[Mapping[str, Any]], beside: Path) -> bool:
    """Whether the archive holds each of these inputs to the byte, and nothing else."""
    whole = all(original(entry["path"], entry["sha256"], beside) is not None for entry in inputs)
    return bool(inputs) and whole and not not_originals({"inputs": inputs}, beside)
