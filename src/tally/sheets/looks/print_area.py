"""The rows of a sheet that come out of the printer (打印区域): what people sign may be less than the file holds."""

from __future__ import annotations

from itertools import islice

from tally.domain.regex import regex

_MOST = 100  # areas; nobody picks more by hand
_LONGEST = 10_000  # characters
_ALL = range(1 << 20)
_QUOTED = regex("'[^']*'")
_AREA = regex(r"[!.](?=[$\w])\$?[A-Z]{0,3}\$?(\d{0,7})(?::(?:[^:.!,\s]*\.)?\$?[A-Z]{0,3}\$?(\d{0,7}))?(?=[,\s]|$)")


def printed_rows(areas: str) -> tuple[range, ...]:
    """Return the rows, counted from nought, of a print area as .xlsx or .ods writes it; none where it is a formula.

    >>> printed_rows("'名单 1.2'!$A$1:$C$9,'名单 1.2'!$12:$13"), printed_rows("名单.A2:名单.C9 名单.B11")
    ((range(0, 9), range(11, 13)), (range(1, 9), range(10, 11)))
    >>> printed_rows("名单!$A:$C"), printed_rows("OFFSET(名单!$A$1,0,0,9,3)"), printed_rows("名单!#REF!")
    ((range(0, 1048576),), (), ())
    """
    bare = _QUOTED.sub("", areas[:_LONGEST])
    found = () if "(" in bare else islice(_AREA.finditer(bare), _MOST)
    return tuple(range(int(one[1]) - 1, int(one[2] or one[1])) if one[1] else _ALL for one in found)
