"""Pages out of a scanner: PDF, TIFF of many pages, JPEG, PNG, each opened with suspicion.

A page comes as the scanner saw it wherever a file holds it as one picture; else the page is drawn.
"""

from __future__ import annotations

import io
import warnings
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.counting.twice.scanned_twice import digest_of
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning

if TYPE_CHECKING:
    from PIL.Image import Image

PICTURES = frozenset({".jpg", ".jpeg", ".jpe", ".jfif", ".png", ".tif", ".tiff", ".bmp", ".webp", ".gif"})
OF_TELEPHONES = frozenset({".heic", ".heif"})
KINDS = frozenset({".pdf", *PICTURES, *OF_TELEPHONES})
_NOT_READ = frozenset({".ofd", ".xps", ".oxps", ".jp2", ".avif", ".djvu", ".rar", ".7z", ".crdownload", ".part"})
MOST_PIXELS = 80_000_000  # A3 at 600 dpi
_DRAWN = 200 / 72  # of a page that is not one picture
_BLACK_AND_WHITE = 0.12  # a true scan has more pixels than this, of those that are not white, between black and white
_END = 2048
_AS_WHAT = say("扫描成 PDF、TIFF、JPEG 或 PNG，再写上文件或文件夹的名称")


@frozen
class PageAt:
    """A page of a file, counted from one; `shown` is what people call the file, `digest` tells it by its content."""

    file: Path
    number: int
    shown: str
    digest: str = ""

    @property
    def name(self) -> Message:
        """What the page is called: mfp.pdf 第3页."""
        return say("{file} 第{number}页", file=self.shown, number=self.number)


@frozen
class Page:
    """A page's picture, ink dark in whatever colour; `two_tone` where the scanner kept black and white alone."""

    picture: Image
    two_tone: bool


class UnreadableError(Exception):
    """A page that cannot be looked at: what was found, and what to do."""

    def __init__(self, code: str, found: Message, remedy: Message) -> None:
        super().__init__(code)
        self.code, self.found, self.remedy = code, found, remedy


def find_pages(paths: Iterable[str]) -> tuple[tuple[PageAt, ...], tuple[Problem, ...]]:
    """Return every page of the files and folders named, in order; a file that cannot be opened is a problem.

    Problems: T820 nothing to read there, T821 a file that is cut or damaged, T822 a protected PDF, T823 one too large.
    """
    pages: list[PageAt] = []
    problems: list[Problem] = []
    for file, shown in _files(paths, problems):
        try:
            with _suspicion():
                digest = digest_of(file)
                pages += [PageAt(file, number, shown, digest) for number in range(1, _count(file, digest) + 1)]
        except UnreadableError as unreadable:
            problems.append(error(unreadable.code, shown, unreadable.found, unreadable.remedy))
    return tuple(pages), tuple(problems)


def _files(paths: Iterable[str], problems: list[Problem]) -> Iterator[tuple[Path, str]]:
    seen = set()
    for given in paths:
        path = Path(given)
        inside = sorted(path.rglob("[!.]*"), key=in_order) if path.is_dir() else [path]
        found = [file for file in inside if file.is_file() and file.suffix.lower() in KINDS]
        if not found:
            what = say("这里没有扫描件") if path.exists() else say("没有这个文件或文件夹")
            problems.append(error("T820", given, what, _AS_WHAT))
        unread = (file for file in inside if found and file.suffix.lower() in _NOT_READ)
        problems += (warning("T820", file.name, say("这种文件读不了"), _AS_WHAT) for file in unread)
        for file in found:
            if (key := file.resolve()) not in seen:
                seen.add(key)
                yield file, file.relative_to(path).as_posix() if path.is_dir() else file.name


def in_order(path: Path) -> list[tuple[int, str]]:
    """Return by what files stand in order: page 10 after page 9."""
    import re

    return [(int(part), "") if part.isdecimal() else (-1, part) for part in re.split(r"(\d+)", path.as_posix()) if part]


def _damaged() -> UnreadableError:
    return UnreadableError("T821", say("文件不完整或已损坏，打不开"), say("重新从扫描仪拷贝，或重新扫描"))


@contextmanager
def _suspicion() -> Iterator[None]:
    """Take whatever a decoder stumbles over for a damaged file: one bad file never stops the others."""
    try:
        with warnings.catch_warnings(action="ignore"):
            yield
    except (OSError, ValueError, SyntaxError, TypeError, LookupError, EOFError, MemoryError):
        raise _damaged() from None


def _too_large() -> UnreadableError:
    remedy = say("用200到300 dpi重新扫描")
    return UnreadableError("T823", say("图片太大，没有打开"), remedy)


def _count(file: Path, digest: str) -> int:
    if file.suffix.lower() == ".pdf":
        with file.open("rb") as content:
            content.seek(max(0, file.stat().st_size - _END))
            if b"%%EOF" not in content.read():
                raise _damaged()  # what is left of it opens, with pages missing
        return len(_document(file, digest))
    if file.suffix.lower() in OF_TELEPHONES:
        remedy = say("在手机的相机设置里选“兼容性最佳”再拍，或把照片存成 JPEG")
        raise UnreadableError("T821", say("这是手机的 HEIC 照片，程序打不开"), remedy)
    with _picture(file) as picture:
        # what a telephone keeps behind its photograph is a preview of the same sheet
        pages = 1 if picture.format == "MPO" else int(getattr(picture, "n_frames", 1))
        if picture.format == "TIFF":
            picture.seek(pages - 1)  # since 13.1 Pillow counts the stump of a cut file as its last page
        return pages


@lru_cache(maxsize=1)
def _document(file: Path, digest: str) -> Any:
    """Keep a PDF open for its next page. A scanner gives the next stack the same name: the digest tells them apart."""
    import pypdfium2

    try:
        return pypdfium2.PdfDocument(file)
    except pypdfium2.PdfiumError as refused:
        if "password" in str(refused).lower() or "security" in str(refused).lower():
            found = say("PDF 设有口令")
            raise UnreadableError("T822", found, say("在扫描仪上关掉加密再扫描，或另存为没有口令的 PDF")) from None
        raise _damaged() from None


def _picture(file: Path | io.BytesIO) -> Any:
    """Open a picture; its size is known before it is unpacked."""
    from PIL import Image

    try:
        picture = Image.open(file)
    except Image.DecompressionBombError:
        raise _too_large() from None
    if picture.width * picture.height > MOST_PIXELS:
        raise _too_large()
    return picture


def load(page: PageAt) -> Page:
    """Return a page's picture. Raises `UnreadableError`."""
    with _suspicion():
        picture = _of_pdf(page) if page.file.suffix.lower() == ".pdf" else _of_picture(page)
        return Page(_darkest(picture), _two_tone(picture))


def _of_picture(page: PageAt) -> Image:
    picture: Image = _picture(page.file)
    picture.seek(page.number - 1)
    if picture.width * picture.height > MOST_PIXELS:
        raise _too_large()
    picture.load()
    return picture


def _of_pdf(page: PageAt) -> Image:
    import pypdfium2

    try:
        sheet = _document(page.file, page.digest or digest_of(page.file))[page.number - 1]
        return _whole_picture(sheet) or _drawn(sheet)
    except pypdfium2.PdfiumError:
        raise _damaged() from None


def _whole_picture(sheet: Any) -> Image | None:
    """Return the picture that is the page; None where there are several, or it is drawn askew or mirrored."""
    from pypdfium2 import raw

    held = list(sheet.get_objects(filter=[raw.FPDF_PAGEOBJ_IMAGE], max_depth=3))
    if len(held) != 1:
        return None
    only = held[0]
    width, height = only.get_px_size()
    if width * height > MOST_PIXELS:
        raise _too_large()
    a, b, c, d, *_ = only.get_matrix().get()
    across, high = (a * a + b * b) ** 0.5 / width, (c * c + d * d) ** 0.5 / height
    area = sheet.get_width() * sheet.get_height()
    if a * d - b * c < 0.8 * area or abs(across / high - 1) > 0.02:
        return None
    if only.get_filters() == ["DCTDecode"]:
        picture: Image = _picture(io.BytesIO(only.get_data()))
        if picture.mode in ("L", "RGB"):
            picture.load()
            return picture
    bitmap = only.get_bitmap(render=False)
    if only.get_metadata().bits_per_pixel == 1:
        return bitmap.to_pil().convert("1")  # type: ignore[no-any-return]  # pypdfium2 has no types
    return bitmap.to_pil()  # type: ignore[no-any-return]  # the same


def _drawn(sheet: Any) -> Image:
    longest = max(sheet.get_width(), sheet.get_height())
    scale = min(_DRAWN, 4000 / max(longest, 1))
    drawn: Image = sheet.render(scale=scale).to_pil()
    return drawn


def _darkest(picture: Image) -> Image:
    """Return a grey picture in which ink of every colour is dark."""
    from PIL import ImageChops

    if picture.mode in ("L", "1"):
        return picture.convert("L")
    if picture.mode.startswith("I;16"):
        return picture.point(lambda value: value / 256).convert("L")
    if "A" in picture.mode or picture.info.get("transparency") is not None:
        from PIL import Image

        seen = picture.convert("RGBA")
        paper = Image.new("RGBA", seen.size, "white")
        picture = Image.alpha_composite(paper, seen)
    red, green, blue = picture.convert("RGB").split()
    return ImageChops.darker(ImageChops.darker(red, green), blue)


def _two_tone(picture: Image) -> bool:
    """Whether the scanner decided for every pixel between black and white: pale ink is then gone."""
    if picture.mode == "1":
        return True
    some = picture.resize((picture.width // 3 + 1, picture.height // 3 + 1), 0)  # every third pixel, as it is
    counts = some.convert("L").histogram()
    dark, between = sum(counts[:50]), sum(counts[50:206])
    return dark + between > 0 and between < _BLACK_AND_WHITE * (dark + between)
