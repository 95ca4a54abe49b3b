"""Of papers that were filled in, changed or saved under another name, and of old files put back, the truth is told."""

from __future__ import annotations

import io
import shutil
from hashlib import sha256
from pathlib import Path

import docx
import pytest
from PIL import Image

from building import a_whole_folder, a_workbook
from running import tally
from trust.test_answers import announce, said
from trust.test_corrections import TEN, A, B, numbered
from trust.test_later_votes import answer, code

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A sealed folder whose count was corrected; beside it `backup`, as it was before."""
    town = a_whole_folder(tmp_path_factory.mktemp("corrected") / "town")
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*[B] * 5, *TEN[5:])})
    announce(town)
    shutil.copytree(town, town.with_name("backup"))
    announce(town, B)
    for words in ("report --only D8,D22 --format docx,txt", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    return town


@pytest.fixture
def town(corrected: Path, tmp_path: Path) -> Path:
    return shutil.copytree(corrected, tmp_path / "town")


def paper(town: Path, pattern: str) -> Path:
    return next(town.glob(f"out/{pattern}"))


def retype(path: Path, old: str, new: str) -> None:
    if path.suffix == ".txt":
        path.write_bytes(path.read_bytes().replace(old.encode(), new.encode(), 1))
        return
    document = docx.Document(str(path))
    run = next(run for line in document.paragraphs for run in line.runs if old in run.text)
    run.text = run.text.replace(old, new, 1)
    document.save(str(path))


@pytest.mark.parametrize("form", ["docx", "txt"])
def test_a_blank_that_was_filled_in_is_quoted_and_stays_an_error(town: Path, form: str) -> None:
    retype(paper(town, f"D8-*.{form}"), "____", "65")
    assert answer(town, "verify")[0] == 1
    assert all(words in said(town) for words in ("空白处填了字，其余与打印的相同", "“65”"))


@pytest.mark.parametrize("form", ["docx", "txt"])
def test_a_word_changed_besides_is_no_filling_in(town: Path, form: str) -> None:
    retype(paper(town, f"D8-*.{form}"), "____", "65")
    retype(paper(town, f"D8-*.{form}"), "选票", "饭票")
    told = said(town)
    assert [words in told for words in ("空白处", "最先不同的一处", "饭票")] == [False, True, True]


def test_a_picture_is_not_called_a_line_break(town: Path) -> None:
    document, picture = docx.Document(str(path := paper(town, "D22-*.docx"))), io.BytesIO()
    Image.new("RGB", (9, 9)).save(picture, "png")
    document.add_picture(picture)
    document.save(str(path))
    told = said(town)
    assert [words in told for words in ("错误 T693", "图片或图形不同", "换行")] == [True, True, False]


@pytest.mark.parametrize("name", ["青山镇公布单.docx", "D1-公布单.docx"])
@pytest.mark.parametrize("renamed", [False, True])
def test_a_paper_saved_under_another_name_is_known_by_its_words(town: Path, name: str, renamed: bool) -> None:
    docx.Document(str(path := paper(town, "D22-*.docx"))).save(str(town / "out" / name))
    if renamed:
        path.unlink()
    assert f"错误 T865  {name}\n    字与 {path.name} 相同" in said(town)
    retype(town / "out" / name, "当选", "落选")
    assert f"错误 T865  {name}\n    程序没有打印过" in said(town)


def test_copies_of_an_earlier_paper_and_in_other_formats(town: Path) -> None:
    shutil.copy(paper(town, "replaced/*/D22-*"), town / "out/D22-公布单（作废）.txt")
    for name in ("D22-公布单.doc", "公布单.odt"):
        (town / "out" / name).write_bytes(b"any")
    told = said(town)
    assert all(words in told for words in ("错误 T865", "更正以前那份记录的文书", "不能比对 .doc", "不能比对 .odt"))
    assert "没有打印过" not in told


def test_a_replaced_record_that_was_put_back_is_the_one_finding(town: Path) -> None:
    present = code(town)
    shutil.copy(paper(town, "replaced/*/result.json"), town / "out")
    assert answer(town, "verify", present) == (1, {"T691"})
    assert f"现在的记录应是 {present}" in said(town)
    assert answer(town, "seal", "--check") == (1, {"T691"})
    record = paper(town, "result.json")
    record.write_bytes(record.read_bytes().replace("甲一".encode(), "甲二".encode()))
    assert "T604" in answer(town, "verify")[1]


def test_the_replaced_code_on_the_present_announcement_is_no_accusation(town: Path) -> None:
    earlier = paper(town, "replaced/*/result.json").parent.name
    assert earlier in paper(town, "D22-*.txt").read_text("utf-8")
    assert [answer(town, "verify", *codes)[0] for codes in ([earlier], [earlier, code(town)])] == [1, 0]
    assert "重新计票以前的码" in said(town, earlier, code(town))


def test_an_old_backup_over_the_corrected_folder_is_the_one_finding(town: Path, corrected: Path) -> None:
    present = code(town)
    shutil.copytree(corrected.with_name("backup"), town, dirs_exist_ok=True)
    assert answer(town, "verify", present) == (1, {"T691"})
    assert "像是旧备份" in said(town)


def test_a_correction_that_was_taken_back_leaves_the_first_record_standing(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path), B)
    first, ballots = code(tmp_path), (tmp_path / "ballots.xlsx").read_bytes()
    announce(tmp_path, A)
    (tmp_path / "ballots.xlsx").write_bytes(ballots)
    announce(tmp_path)
    assert (code(tmp_path), answer(tmp_path, "verify")[0]) == (first, 0)


def test_the_manifest_of_a_renamed_out_folder_is_not_the_present_one(town: Path) -> None:
    signed = sha256(paper(town, "seal.json").read_bytes()).hexdigest()[:16]
    (town / "out").rename(town / "out旧")
    for words in ("count ballots.xlsx", "seal"):
        tally(*words.split(), cwd=town)
    assert "“out旧/seal.json”的校验值（它不是现在的封存清单）" in said(town, signed)
