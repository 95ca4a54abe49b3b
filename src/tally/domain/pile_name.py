"""What people call a pile (一摞票), which records know as `folder/file.xlsx › sheet`."""

from __future__ import annotations

from tally.domain.regex import regex

_ENDING = regex(r"(?i)\.(xlsx|xlsm|xls|csv|ods|parquet)\b")


def pile_called(name: str, office: str) -> str:
    """Return a pile's name without the ending of its file, and without a sheet that is called by the `office`.

    >>> pile_called("票/一组.xlsx › 党委委员", "党委委员"), pile_called("票.XLS › 二组", "党委委员")
    ('票/一组', '票 › 二组')
    """
    return _ENDING.sub("", name).removesuffix(f" › {office}")
