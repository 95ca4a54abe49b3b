"""`ballots.csv` lists the ballots that were counted, not those that a file holds a moment later."""

from pathlib import Path

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from tally.counting import cutting
from tally.folder.election import read_election
from tally.records import understood
from tally.records.count_election import count_election
from tally.records.publish import publish


def test_a_workbook_saved_between_count_and_record(tmp_path: Path) -> None:
    election = read_election(a_folder(tmp_path) / "election.toml")
    paths = [str(a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": ballot_rows(TEN)}))]
    as_counted = understood.as_csv(election, understood.piles_as_read(election, paths))
    canvass, record = count_election(election, paths)
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": ballot_rows(TEN[::-1])})
    publish(record, tmp_path / "out", election, paths, typed=canvass.typed)
    assert (tmp_path / "out" / "ballots.csv").read_bytes() == as_counted


@pytest.mark.parametrize(("room", "kept"), [(14, True), (13, False)])
def test_no_ballot_lacks_where_one_file_is_too_long_to_keep(
    room: int, kept: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cutting, "MOST_HELD", room)
    election = read_election(a_folder(tmp_path) / "election.toml")
    heading, *rows = ballot_rows(TEN)
    piles = {"东.xlsx": rows[:3], "西.xlsx": rows[3:]}
    paths = [str(a_workbook(tmp_path / name, {"Sheet1": [heading, *own]})) for name, own in piles.items()]
    canvass, record = count_election(election, paths)
    assert (canvass.typed is not None) == kept
    publish(record, tmp_path / "out", election, paths, typed=canvass.typed)
    assert len((tmp_path / "out" / "ballots.csv").read_bytes().splitlines()) == 1 + len(TEN)
