"""What does not fit the record that a vote follows, and what `tally next` itself refuses."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from building import a_workbook
from cli.test_next import X48, G, H, I, counted, fresh, tied
from running import tally
from tally.domain.check_code import canonical, check_code
from voting import NAMES, an_election_folder, settle, vote

pytestmark = pytest.mark.long

__all__ = ["tied"]  # a fixture

# What does not fit the record it follows


def refused(folder: Path, *, approvals: dict[str, int] | None = None, seats: int = 1) -> set[str]:
    run = vote(folder, {"党委委员": approvals or {G: 74, H: 71}}, 148, seats=seats)
    assert run.status == 1
    assert not (folder / "out").exists()
    return run.codes


def test_a_record_changed_by_hand_is_refused(tied: Path, tmp_path: Path) -> None:
    copy = fresh(tied, tmp_path)
    path = copy / "first" / "out" / "result.json"
    path.write_text(path.read_text(encoding="utf-8").replace('"present": 148', '"present": 147'), encoding="utf-8")
    assert refused(copy / "revote") == {"T452"}


def test_another_record_than_the_one_meant_is_refused(tied: Path, tmp_path: Path) -> None:
    copy = fresh(tied, tmp_path)
    path = copy / "first" / "out" / "result.json"
    record = {**json.loads(path.read_text(encoding="utf-8")), "entry": "double"}
    path.write_bytes(canonical({**record, "check_code": check_code(record)}))
    assert refused(copy / "revote") == {"T453"}


@pytest.mark.parametrize(("content", "code"), [(None, "T450"), (b"[]", "T451"), (b"\xff", "T451"), (b"{}", "T451")])
def test_a_record_that_is_none_is_refused(tied: Path, tmp_path: Path, content: bytes | None, code: str) -> None:
    copy = fresh(tied, tmp_path)
    path = copy / "first" / "out" / "result.json"
    path.unlink()
    if content is not None:
        path.write_bytes(content)
    assert refused(copy / "revote") == {code}


@pytest.mark.parametrize(
    ("key", "value", "codes"),
    [
        ("stage", '"further"', {"T454"}),
        ("stage", '"formal"', {"T454"}),
        ("id", '"discipline"', {"T455"}),
        ("seats", "2", {"T456"}),
        ("writein_boxes", "1", {"T458"}),
        ("mode", '"rehearsal"', {"T465"}),
        ("rules", '"difang-2021"', {"T465"}),
    ],
)
def test_a_revote_that_does_not_fit_its_record(
    tied: Path, tmp_path: Path, key: str, value: str, codes: set[str]
) -> None:
    revote = fresh(tied, tmp_path) / "revote"
    settle(revote / "election.toml", **{key: value})
    assert codes <= refused(revote)


@pytest.mark.parametrize("names", [(G, I), (G,), (G, H, I)])
def test_w6_a_revote_is_among_the_tied_and_nobody_else(tied: Path, tmp_path: Path, names: tuple[str, ...]) -> None:
    revote = fresh(tied, tmp_path) / "revote"
    a_workbook(revote / "candidates.xlsx", {"党委委员": [("姓名",), *((name,) for name in names)]})
    assert refused(revote, approvals=dict.fromkeys(names, 20)) == {"T457"}


def test_w8_somebody_elected_does_not_stand_again(tmp_path: Path) -> None:
    folder = counted(tmp_path, X48)
    tally("next", "--election", folder, "--out", tmp_path)
    further = tmp_path / "further"
    a_workbook(further / "candidates.xlsx", {"党委委员": [("姓名",), (NAMES[0],), (G,)]})
    assert refused(further, approvals={NAMES[0]: 90, G: 40}) == {"T459"}


# What `next` itself refuses


def test_nothing_is_overwritten(tied: Path, tmp_path: Path) -> None:
    copy = fresh(tied, tmp_path)
    before = (copy / "revote" / "election.toml").read_bytes()
    run = tally("next", "--election", copy / "first", "--out", copy)
    assert (run.status, run.out) == (1, "")
    assert "T650" in run.err
    assert (copy / "revote" / "election.toml").read_bytes() == before


def test_an_election_changed_since_the_count_is_refused(tied: Path, tmp_path: Path) -> None:
    copy = fresh(tied, tmp_path)
    settle(copy / "first" / "election.toml", present=147)
    run = tally("next", "--election", copy / "first", "--out", tmp_path / "new")
    assert run.status == 1
    assert "T660" in run.err
    assert not (tmp_path / "new").exists()


def test_a_result_that_a_ruling_could_change_has_no_next_vote_yet(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path / "first", 1, NAMES[:2], "entitled = 3\npresent = 3")
    rows = [("票号", *NAMES[:2]), (1, "○", "×"), (2, "×", "○"), (3, "○×", "×")]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    assert tally("count", folder / "ballots.xlsx", "--election", folder).status == 3
    run = tally("next", "--election", folder, "--out", tmp_path)
    assert run.status == 1
    assert "T661" in run.err


def test_without_a_record_it_says_to_count_first(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path / "first", 1, NAMES[:2])
    run = tally("next", "--election", folder)
    assert run.status == 1
    assert "T601" in run.err
