"""Columns of Parquet and Arrow files, made from Python values and read as arrays.

`pyarrow.array` and `to_numpy` would load pandas, which takes longer than most commands.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import numpy as np
import numpy.typing as npt


def texts(values: Iterable[str]) -> Any:
    """Return a column of texts.

    >>> texts(["王小满", "", "a"]).to_pylist()
    ['王小满', '', 'a']
    """
    import pyarrow

    written = [value.encode("utf-8") for value in values]
    ends = np.cumsum([0, *map(len, written)], dtype=np.int64)
    buffers = [None, pyarrow.py_buffer(ends), pyarrow.py_buffer(b"".join(written))]
    return pyarrow.Array.from_buffers(pyarrow.large_string(), len(written), buffers).cast(pyarrow.string())


def whole_numbers(values: Iterable[int]) -> Any:
    """Return a column of whole numbers.

    >>> whole_numbers([3, 1]).to_pylist()
    [3, 1]
    """
    import pyarrow

    numbers = np.fromiter(values, dtype=np.int64)
    return pyarrow.Array.from_buffers(pyarrow.int64(), len(numbers), [None, pyarrow.py_buffer(numbers)])


def numbers_of(column: Any) -> npt.NDArray[Any]:
    """Return a column of whole numbers as an array, without a copy; where it has no value, any number stands.

    >>> numbers_of(whole_numbers([3, 1, 4, 1]).slice(1, 2)).tolist()
    [1, 4]
    """
    return np.frombuffer(column.buffers()[1] or b"", str(column.type), column.offset + len(column))[column.offset :]
