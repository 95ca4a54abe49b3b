"""How a page is set, whatever prints it: margins, type sizes, and the QR code. Millimetres and points."""

from __future__ import annotations

import io
from dataclasses import replace
from functools import cache
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.text_width import text_width

CODE_MM = 22
SMALL_CODE_MM = 12  # in a cell of a ballot: half a millimetre a module, which a telephone still reads
SMALL_CODE_GAP = 1.2
SMALL = 8  # points: words beside a small code
GAP = 3  # millimetres between columns of names
LEAST_NOTE = 9  # points; a longer note takes two lines
POINT_MM = 25.4 / 72
FONTS = {"title": "方正小标宋简体", "body": "仿宋_GB2312", "heading": "黑体"}


@frozen
class Form:
    """Margins (mm), sizes of type and the distance of lines (points) of one form of paper.

    `pad` is the room above and below a table's text; `scale` how much smaller all of it is than the form asks for.
    """

    top: int
    bottom: int
    left: int
    right: int
    meeting: float
    title: float
    size: float
    table: float
    pitch: float
    pad: float = 2.5
    landscape: bool = False
    scale: float = 1.0

    @property
    def width(self) -> int:
        """The width of a line in millimetres."""
        return (297 if self.landscape else 210) - self.left - self.right

    @property
    def line(self) -> int:
        """How many half-width characters stand on a line."""
        return int(self.width / POINT_MM * 2 / self.size)

    @property
    def height(self) -> float:
        """The height of a page's text in points."""
        return ((210 if self.landscape else 297) - self.top - self.bottom) / POINT_MM

    def smaller(self, scale: float) -> Form:
        """Return the same form with tighter lines, then smaller type."""
        type_ = min(1.0, scale + 0.12)  # lines draw together first
        sizes = {key: round(2 * getattr(self, key) * type_) / 2 for key in ("meeting", "title", "size", "table")}
        return replace(
            self, pitch=round(2 * self.pitch * scale) / 2, pad=max(1.2, self.pad * scale**3), scale=scale, **sizes
        )


_SLIP = Form(top=22, bottom=24, left=26, right=24, meeting=18, title=20, size=14, table=12, pitch=23)
FORMS = {
    **dict.fromkeys(("slip", "script", "ballot"), _SLIP),
    "official": Form(top=37, bottom=35, left=28, right=26, meeting=22, title=22, size=16, table=14, pitch=28),
    "wide": Form(
        top=20, bottom=22, left=20, right=20, meeting=16, title=18, size=12, table=11, pitch=19, landscape=True
    ),
}


def name_lines(text: str, size: float, room: float) -> list[tuple[str, float]]:
    r"""Return the lines of a name and its note, each with the size at which it stands on `room` millimetres unbroken.

    >>> name_lines("王芳\n（女）", 12, 20), name_lines("欧阳震华", 12, 15)
    ([('王芳', 12), ('（女）', 12)], [('欧阳震华', 10.5)])
    >>> name_lines("张伟\n（女，土家族，芙蓉社区）", 12, 20)
    [('张伟', 12), ('（女，土家族，', 8.0), ('芙蓉社区）', 8.0)]
    """
    name, _, note = text.partition("\n")
    lines = [(name, _fitting(name, size, room))]
    if note and _fitting(note, size, room) < LEAST_NOTE and "，" in note:
        cuts = [at + 1 for at, character in enumerate(note) if character == "，"]
        halves = min(((note[:cut], note[cut:]) for cut in cuts), key=lambda parts: max(map(text_width, parts)))
        smaller = min(_fitting(part, size, room) for part in halves)
        return [*lines, *((part, smaller) for part in halves)]
    return [*lines, (note, _fitting(note, size, room))] if note else lines


def _fitting(text: str, size: float, room: float) -> float:
    return size if not text else max(6.0, min(size, int(4 * room / POINT_MM / text_width(text)) / 2))


@cache
def _code(text: str) -> Any:
    """Return the QR code of a text, which every format of a paper shows."""
    import segno

    return segno.make(text, error="m", micro=False, encoding="utf-8")


def small_code(height: float, scale: float) -> float:
    """Return how wide the code in a cell of a ballot is (millimetres), which does not make its row higher."""
    return min(SMALL_CODE_MM, height - 2 * SMALL_CODE_GAP) * scale


def qr_png(text: str, border: int = 2) -> bytes:
    """Return a QR code as a PNG picture."""
    picture = io.BytesIO()
    _code(text).save(picture, kind="png", scale=4, border=border)
    return picture.getvalue()


def qr_svg(text: str, border: int = 2) -> str:
    """Return a QR code as an SVG element."""
    drawn: str = _code(text).svg_inline(border=border, omitsize=True)
    return drawn


def qr_svg_file(text: str, border: int = 2) -> str:
    """Return a QR code as a whole SVG file."""
    picture = io.BytesIO()
    _code(text).save(picture, kind="svg", scale=4, border=border)
    return picture.getvalue().decode("utf-8")
