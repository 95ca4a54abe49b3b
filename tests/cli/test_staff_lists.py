"""A list of staff beside the ballots: the hall's screen shows what bears on the count, and not where they live."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

STAFF = [["姓名", "电话", "家庭住址"], ["柳青青", "13800000000", "样板镇东村12号"], ["杜晓星", "", "样板镇西村3号"]]


def counted(folder: Path, *more: list[str]) -> Run:
    a_workbook(a_folder(folder) / "票.xlsx", {"党委委员": ballot_rows(TEN), "工作人员": [*STAFF, *more]})
    return tally("count", "票.xlsx", cwd=folder)


def test_names_are_shown_without_addresses_or_a_warning(tmp_path: Path) -> None:
    run = counted(tmp_path)
    assert ("杜晓星" in run.account, "村" in run.account + run.err, "T885" in run.err) == (True, False, False)


@pytest.mark.long
@pytest.mark.parametrize("row", [["林间路", "", "最后两张录反了"], ["最后两张录反了"]])
def test_words_on_the_count_are_shown_wherever_they_stand(row: list[str], tmp_path: Path) -> None:
    run = counted(tmp_path, row)
    assert ("录反" in run.account, "录反" in run.err) == (True, True)


@pytest.mark.long
@pytest.mark.parametrize("note", ["丙三的票记到丁四名下了", "流动箱的还没有加进去", "还有票在西村"])
def test_a_note_in_the_column_of_phones(note: str, tmp_path: Path) -> None:
    assert note in counted(tmp_path, ["注意", note]).account
