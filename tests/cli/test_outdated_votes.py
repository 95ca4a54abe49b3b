"""A corrected count leaves the votes after it behind: they are named, and nothing more is made of them."""

from __future__ import annotations

from pathlib import Path

import pytest

from running import tally
from voting import NAMES, an_election_folder, record_of, settle, vote


@pytest.mark.long
def test_a_correction_reaches_every_later_vote(tmp_path: Path) -> None:
    first, second = an_election_folder(tmp_path / "first", 2, NAMES[:3]), tmp_path / "revote"
    third = second / "next" / "revote"
    vote(first, {"党委委员": dict(zip(NAMES, (100, 90, 90), strict=False))}, 148)
    tally("next", "--out", tmp_path, cwd=first)
    vote(second, {"党委委员": dict.fromkeys(NAMES[1:3], 74)}, 148)
    tally("next", cwd=second)
    vote(third, {"党委委员": {NAMES[1]: 80, NAMES[2]: 60}}, 148)
    report, count = ("report", "--only", "D12", "--format", "txt"), ("count", "ballots.xlsx")
    away = first.rename(tmp_path / "left at home")
    assert tally(*report, cwd=third).status == 0
    away.rename(first)

    settle(first / "election.toml", entitled=151)
    said = tally(*count, cwd=first).err
    assert all(word in said for word in ("T691", "../revote/out", "../revote/next/revote/out", "仍然算数"))
    assert "收回" not in said.partition("../revote/out")[2]
    for folder in (second, third):
        for command in (report, count, ("seal",), ("next",)):
            assert "T453" in tally(*command, "--json", cwd=folder).codes, command
        assert tally("verify", cwd=folder).status == 0  # the tie is the same

    for earlier, later in ((first, second), (second, third)):
        settle(later / "election.toml", check_code=repr(record_of(earlier)["check_code"]))
        assert tally(*count, cwd=later).status in (0, 3)
    assert not list((third / "out").glob("D12*"))
    assert tally("verify", cwd=third).status == 0

    assert tally(*report, cwd=third).status == 0
    said = vote(first, {"党委委员": dict(zip(NAMES, (100, 91, 90), strict=False))}, 148).err
    assert all(word in said for word in ("../revote/next/revote/out", "不要再用", "D12-公告"))
    for folder in (second, third):
        assert [one["code"] for one in tally("verify", "--json", cwd=folder).json["problems"]] == ["T453"]
