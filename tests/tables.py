"""Ballots as an Arrow table, as Parquet and Arrow files hold them."""

from __future__ import annotations

from typing import Any

import pyarrow as pa

from building import NAMES


def table(**columns: Any) -> pa.Table:
    """Return three ballots as codes, with columns put in place of the usual ones."""
    usual: dict[str, Any] = {"票号": pa.array([1, 2, 3]), **{name: pa.array([1, 2, 0], pa.uint8()) for name in NAMES}}
    return pa.table({**usual, **columns})
