"""Marks and 票号 taken straight from the columns of a Parquet or Arrow file, where all are plain: the short cut."""

from __future__ import annotations

from typing import Any

import numpy as np
import numpy.typing as npt

from tally.ballots.columnar.column_grid import WORDS
from tally.ballots.headings import Headings
from tally.ballots.remarks import TELLING
from tally.domain.ballot import Marks
from tally.domain.election import Method
from tally.domain.frozen import frozen
from tally.domain.legend import Mark, is_folded, read_mark
from tally.sheets.arrow_columns import numbers_of
from tally.sheets.grid import Numbers, Rows, encoded

_UNREAD = 255

NO_ROWS: Rows = np.zeros(0, dtype=np.int64)


@frozen
class Plain:
    """`marks[candidate, row]`, how many look-alikes were `folded`, the 票号; and the `unusual` rows, of which that is
    not all: they have no mark, or a name written in, a void reason or a remark."""

    marks: Marks
    folded: int
    numbers: Rows
    unusual: Rows


def plain_columns(stretch: Any, method: Method, headings: Headings) -> Plain | None:
    """Return what some rows hold; None where a mark or a 票号 needs a second look, or words speak of ballots."""
    if any(
        _speaks(values) for at, values in enumerate(stretch.columns) if at not in headings.read or at == headings.remark
    ):
        return None
    numbers = NO_ROWS if headings.number is None else _whole_numbers(stretch.column(headings.number))
    if numbers is None:
        return None
    marks = np.empty((len(headings.candidates), stretch.num_rows), dtype=np.uint8)
    usual = np.zeros(stretch.num_rows, dtype=bool)
    folded = 0
    for target, column in zip(marks, headings.candidates, strict=True):
        found = _marks(stretch.column(column), method, target, usual)
        if found is None:
            return None
        folded += found
    for column in {*headings.read} - {*headings.candidates, headings.number}:
        usual &= _empty(stretch.column(column))
    return Plain(marks, folded, numbers, np.flatnonzero(~usual))


def _empty(values: Any) -> npt.NDArray[np.bool_] | bool:
    """Mark the rows in which a column holds nothing; of a column that is no text, all or none."""
    import pyarrow

    kind = values.type.value_type if pyarrow.types.is_dictionary(values.type) else values.type
    if values.null_count == len(values) or kind not in texts_of(pyarrow):
        return bool(values.null_count == len(values))
    return np.asarray(encoded(values, Numbers(), str) == 0)


def _speaks(values: Any) -> bool:
    """Whether a column holds a word that may take a ballot back."""
    import pyarrow
    import pyarrow.compute

    texts = values.dictionary if pyarrow.types.is_dictionary(values.type) else values
    if texts.type not in texts_of(pyarrow):
        return False
    return bool(pyarrow.compute.any(pyarrow.compute.match_substring_regex(texts, TELLING)).as_py())


def _whole_numbers(values: Any) -> Rows | None:
    """Return 票号 that are whole numbers from nought, each there; None where any is not."""
    import pyarrow

    if values.null_count:
        return None
    if pyarrow.types.is_dictionary(values.type):
        values = values.dictionary_decode()
    if pyarrow.types.is_string(values.type) or pyarrow.types.is_large_string(values.type):
        import pyarrow.compute

        if not pyarrow.compute.all(pyarrow.compute.match_substring_regex(values, "^[0-9]{1,18}$")).as_py():
            return None
        values = values.cast(pyarrow.int64())
    if not pyarrow.types.is_integer(values.type):
        return None
    numbers = numbers_of(values)
    if numbers.size and (numbers.min() < 0 or int(numbers.max()) >> 62):
        return None
    return numbers.astype(np.int64, copy=False)


def _marks(values: Any, method: Method, target: Marks, marked: npt.NDArray[np.bool_]) -> int | None:
    """Write a column's marks, and which ballots are marked; return how many look-alikes were folded, None where
    something is no mark, or one that people may be asked about."""
    import pyarrow

    if values.null_count:
        return None
    if pyarrow.types.is_uint8(values.type):
        target[:] = numbers_of(values)
        marked[:] = True
        return None if target.size and target.max() >= len(WORDS) else 0
    if pyarrow.types.is_string(values.type) or pyarrow.types.is_large_string(values.type):
        values = values.dictionary_encode()
    if not pyarrow.types.is_dictionary(values.type) or values.dictionary.type not in texts_of(pyarrow):
        return None
    texts, legend = values.dictionary.to_pylist(), method.legend
    if not texts:
        return 0
    read = [read_mark(text.strip(), legend, method.foreign_marks) for text in texts]
    meaning = np.array([_UNREAD if mark is None or mark is Mark.FOREIGN else mark for mark in read], dtype=np.uint8)
    indices = numbers_of(values.indices)
    np.take(meaning, indices, out=target)
    if _UNREAD in meaning and target.max() == _UNREAD:
        return None
    if not marked.all():
        marked |= np.array([bool(text.strip()) for text in texts])[indices]
    alike = np.array([is_folded(text if text.strip() else "", legend) for text in texts])
    return int(np.count_nonzero(alike[indices])) if alike.any() else 0


def texts_of(pyarrow: Any) -> tuple[Any, ...]:
    """Return the types of columns of texts."""
    return pyarrow.string(), pyarrow.large_string()
