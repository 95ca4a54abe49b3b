"""Whether the probation that somebody's life tells of (预备期, 留党察看) still lasts on a day.

Nearly every member's life has one. So it is told by its dates, and by what follows its last mention.
"""

from __future__ import annotations

import re
from datetime import date

from tally.domain.people import YEAR
from tally.domain.regex import regex
from tally.folder.bars import is_undone
from tally.folder.columns import month_of

_PROBATION = regex(r"预备党员|预备期(?![满是已])|留党[察查]看|(?<=[\d月])预备(?![役党期])")
_ENDS = regex("转正|转为|正式党员|期满|恢复|解除|撤销")
_NOT_YET = regex("[未将待]|延[长期]")
_MONTH = regex(r"((?:19|20)\d\d)(?:[-./年](\d\d?))?")
_YEARS = 2  # that either may last
_LONGEST = 2000  # characters from the end of a life


def lasting(life: str, day: date) -> str:
    """Return the words for a probation that has not ended by a day, "" where there is none.

    >>> lives = ("2026.06预备，2027.06转正", "2025.06预备，2026.06转正", "2003年为预备党员", "负责发展预备党员")
    >>> [lasting(life, date(2026, 12, 19)) for life in lives]
    ['预备', '', '', '']
    """
    clauses = re.split("[，,。；;\n]", life[-_LONGEST:])
    mentions = [(at, said) for at, clause in enumerate(clauses) for said in _PROBATION.finditer(clause)]
    for at, said in mentions[-1:]:
        before = clauses[at][: said.start()]
        endings = filter(_ENDS.search, (clauses[at][said.end() :], *clauses[at + 1 :]))
        ended = any(not _NOT_YET.search(one) and _latest(one) <= (day.year, day.month) for one in endings)
        recent = before.endswith(("现为", "现系", "现是")) or _latest(before)[0] >= day.year - _YEARS
        if recent and not ended and not is_undone(before):
            return said[0]
    return ""


def just_joined(joined: str, day: date) -> bool:
    """Whether a month of joining (入党时间) lies less than the year of probation before a day.

    >>> [just_joined(text, date(2026, 12, 19)) for text in ("2026.01", "2025年12月", "202611", "2062.07", "")]
    [True, False, True, False, False]
    """
    return (month := month_of(joined)) is not None and 0 <= month.until(day) < YEAR


def _latest(words: str) -> tuple[int, int]:
    """Return the last year and month that some words name; noughts for what they do not."""
    return max(((int(year), int(month or 0)) for year, month in _MONTH.findall(words)), default=(0, 0))
