"""The pictures of a scan: boxes that people must look at, and pages set aside, all in one file beside the workbook."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Mapping
from pathlib import Path

from tally.ballots.ballot_file import SCANNED_PICTURES
from tally.domain.election import Election
from tally.records.store import SCANS
from tally.sheets.zip_entry import zip_entry

FILE, WORKBOOK = SCANNED_PICTURES, "ballots.xlsx"


def pictures_beside(workbook: Path) -> Path:
    """Return the file of a workbook's pictures. Several scans may share a folder, and each has a ballot 1."""
    return workbook.with_name(FILE if workbook.name == WORKBOOK else f"{workbook.stem}.{FILE}")


def other_scans(workbook: Path, election: Election) -> list[Path]:
    """Return the workbooks of the other scans beside one, in its election's own place for them, and in that of the
    vote before: the ballots of both may be printed alike."""
    before = ((election.folder / one.path).parent.parent for one in election.inputs if one.role == "previous")
    homes = (workbook.parent, *(folder / SCANS for folder in (election.folder, *before)))
    books = {book.resolve() for home in homes for book in home.glob("*.xlsx")}
    return sorted(book for book in books - {workbook.resolve()} if pictures_beside(book).is_file())


def box_name(contest: str, ballot: str, column: str) -> str:
    """Return what the picture of a box is called: contest id, 票号 and column as in a line of the sheet 裁定."""
    return f"{contest}/{ballot}/{column}.png"


def page_name(file: str, number: int) -> str:
    """Return what the picture of a page that was set aside is called."""
    return f"页/{file}/{number}.jpg"


def read_pictures(file: Path) -> dict[str, bytes]:
    """Return all pictures of such a file by name; none where there is no file."""
    try:
        with zipfile.ZipFile(file) as kept:
            return {name: kept.read(name) for name in kept.namelist()}
    except FileNotFoundError:
        return {}


def read_picture(folder: Path, name: str) -> bytes | None:
    """Return one picture of an election's folder, None where there is none."""
    try:
        with zipfile.ZipFile(folder / SCANS / FILE) as kept:
            return kept.read(name)
    except (FileNotFoundError, KeyError):
        return None


def packed(pictures: Mapping[str, bytes]) -> bytes:
    """Return the file that holds the pictures; the same ones give the same bytes."""
    written = io.BytesIO()
    with zipfile.ZipFile(written, "w") as kept:
        for name, content in sorted(pictures.items()):
            kept.writestr(zip_entry(name), content, zipfile.ZIP_DEFLATED)
    return written.getvalue()
