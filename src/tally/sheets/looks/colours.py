"""The colours that a person gave to single cells of a sheet, behind the text and of the text itself.

Black, white and what nobody tells from them are no colours. Sheets longer than people colour by hand are left alone.
"""

from __future__ import annotations

from collections.abc import Mapping

from tally.domain.regex import regex
from tally.sheets.table import column_of

Dress = tuple[int | None, int | None]  # the colour behind the text and that of the text, None for an ordinary one
Colours = dict[tuple[int, int], Dress]
UNDRESSED: Dress = (None, None)
RED = 0xFF0000  # also stands for a red border
STRESSED = 0x0000C1  # what stands for black text that is bold, italic or underlined
MOST_ROWS = 5_000
_GREY = 48  # of 255: text in which red, green and blue differ by less is some kind of black
_GREYED = 0x70  # unless it is so light: that is how people put a row out of use
_HUE = 16  # a colour whose parts differ by less has none
_PALE = 0xF2  # a background all of whose parts are above is white
_SHADE = 0xC0  # a grey background above it is a shade
_HATCHED = 0x808080  # what stands for a background that is no single colour
_STYLED = regex(rb"""r=["']([A-Z]{1,3})([0-9]{1,7})["'](?:\s[^<>]*?)?\ss=["']([0-9]{1,6})["']""")


def dress_of(fill: int | None, text: int | None, *, stressed: bool = False) -> Dress:
    """Return what of two colours is one for a person; `stressed` text is bold, italic or underlined.

    >>> dress_of(0xFFFFFF, 0x1F1F1F), dress_of(0xFFFF00, 0xFF0000)
    ((None, None), (16776960, 16711680))
    """
    behind = _HATCHED if fill is None else None if min(_parts(fill)) > _PALE else fill
    ink = _parts(text or 0)
    if max(ink) - min(ink) >= _GREY or _GREYED <= min(ink) < _PALE:
        return behind, text
    return behind, STRESSED if stressed else None


def is_greyed(dress: Dress) -> bool:
    """Whether a cell is grey, its text or behind it, as people put something out of use.

    >>> [is_greyed(dress) for dress in ((0x808080, None), (None, 0xA6A6A6), (0xFFFF00, None), (0xDDEBF7, None))]
    [True, True, False, False]
    """
    return any(max(parts) - min(parts) < _HUE for parts in (_parts(one) for one in dress if one is not None))


def is_red(dress: Dress) -> bool:
    """Whether a cell is red, its text or behind it."""
    return any(red > 2 * max(others) for red, *others in (_parts(one) for one in dress if one is not None))


def is_put_out(dress: Dress) -> bool:
    """Whether a cell is red or grey, other than with the light shade that tells one team's rows from the next.

    >>> [is_put_out(dress) for dress in ((0xFF0000, None), (None, 0xA6A6A6), (0xA6A6A6, None), (0xD9D9D9, None))]
    [True, True, True, False]
    """
    fill, ink = dress
    return is_red(dress) or is_greyed((None if fill is None or min(_parts(fill)) > _SHADE else fill, ink))


def unstressed(colours: Colours) -> Colours:
    """Return the colours alone. Among names and figures bold is how people show who leads."""
    plain = {at: (fill, None if ink == STRESSED else ink) for at, (fill, ink) in colours.items()}
    return {at: dress for at, dress in plain.items() if dress != UNDRESSED}


def coloured(chunk: bytes, dresses: Mapping[int, Dress]) -> Colours:
    """Return the cells of a piece of a sheet whose style has a colour."""
    if not dresses:
        return {}
    return {
        (int(row) - 1, column_of(column) - 1): dresses[int(style)]
        for column, row, style in _STYLED.findall(chunk)
        if int(style) in dresses
    }


def _parts(colour: int) -> tuple[int, int, int]:
    return colour >> 16 & 0xFF, colour >> 8 & 0xFF, colour & 0xFF
