"""Nobody is shown the name of a field: everything in a record is called by a word."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

from tally.domain.ruling import ReadAs, Ruling
from tally.folder.election import read_election
from tally.records.comparing.field_words import BY_PART, FIELDS, ONLY_PLACES, VALUES
from tally.records.count_election import count_election

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"
KNOWN = {*FIELDS, *VALUES, *ONLY_PLACES, *(field for _, field in BY_PART)}


def names(value: object) -> Iterator[str]:
    """Yield every name of a field below a value."""
    if isinstance(value, dict):
        yield from value
        value = list(value.values())
    if isinstance(value, list):
        for one in value:
            yield from names(one)


def test_every_field_of_a_record_has_a_word() -> None:
    record = count_election(read_election(SAMPLE / "election.toml"), [str(SAMPLE / "ballots.xlsx")])[1]
    record["rulings"] = [Ruling("a", "1", "", ReadAs.VALID, "甲", "乙").as_json()]
    assert {name for name in names(record) if re.fullmatch("[a-z_0-9]+", name)} - KNOWN == set()
