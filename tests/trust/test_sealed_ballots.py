"""A workbook that a reader worked in is compared ballot by ballot with what was sealed, also without its original."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from building import a_whole_folder, a_workbook
from running import tally
from trust.test_accused import saved
from trust.test_answers import announce, said
from trust.test_corrections import TEN, A, B, numbered
from trust.test_later_votes import answer

pytestmark = pytest.mark.long

OWN_SUMS = [(), (None, "=COUNTIF(B2:B11,B2)", 81)]


@pytest.fixture(scope="module", params=["proof.xlsx", "ballots.csv"])
def sealed(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    announce(town := a_whole_folder(tmp_path_factory.mktemp("sealed") / "town"), A)
    if request.param == "ballots.csv":
        assert tally("export", "--format", "ballots", cwd=town).status == 0
    assert tally("seal", cwd=town).status == 0
    return town


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    folder = shutil.copytree(sealed, tmp_path / "town")
    (folder / "out/counted.zip").unlink()
    return folder


def test_a_workbook_that_was_saved_holds_its_ballots(town: Path) -> None:
    saved(town / "ballots.xlsx")
    assert ("10张选票没有变化" in said(town), answer(town, "verify")[0]) == (True, 0)


def test_own_sums_below_the_table_are_one_change_and_none_of_a_ballot(sealed: Path, town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": [*numbered(*TEN), *OWN_SUMS]})
    for _ in ("without the originals", "with them, and a proof that was looked at"):
        told = said(town)
        assert [words in told for words in ("10张选票没有变化", "错误 T3", "补录")] == [True, False, False]
        shutil.copy(sealed / "out/counted.zip", town / "out")
        saved(town / "out/proof.xlsx")


@pytest.mark.parametrize("below", [[], OWN_SUMS])
def test_exchanged_ballots_are_named(below: list[tuple[object, ...]], town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": [*numbered(B, A, A, A, *TEN[4:]), *below]})
    told = said(town)
    assert [words in told for words in ("票号1 丙三 赞成→不赞成", "票号4 丙三", "没有变化")] == [True, True, False]


def test_a_list_that_is_not_as_sealed_vouches_for_nothing(town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": [*numbered(*TEN), *OWN_SUMS]})
    (town / "out/ballots.csv").write_text("选举", "utf-8")
    (town / "out/proof.xlsx").write_bytes(b"")
    assert "选票没有变化" not in said(town)


def test_an_own_column_beside_the_table_is_no_change_of_a_ballot(town: Path) -> None:
    head, first, *rest = numbered(*TEN)
    a_workbook(town / "ballots.xlsx", {"党委委员": [(*head, "我算的"), (*first, "=COUNTIF(B2:E2,B2)"), *rest]})
    assert "10张选票没有变化" in said(town)
