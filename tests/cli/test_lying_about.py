"""What people put into the folder and no count reads is said, once; what the program wrote there is not."""

from __future__ import annotations

from pathlib import Path
from zipfile import ZipFile

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

CORRECTED = (*["○○×○"] * 6, *TEN[6:])  # 丁 instead of 丙


def counted(folder: Path, *more: str) -> str:
    run = tally("count", "ballots.xlsx", *more, cwd=folder)
    assert run.status == 0, run.err
    return run.err


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    if path.suffix == ".docx":
        with ZipFile(path, "w") as packed:  # Word cuts a name into runs wherever it likes
            runs = "".join(f"<w:r><w:t>{letter}</w:t></w:r>" for letter in text)
            packed.writestr("word/document.xml", f"<w:document><w:p>{runs}</w:p></w:document>")
    else:
        path.write_text(text, "utf-16-le" if path.suffix == ".doc" else "gb18030")


@pytest.mark.parametrize(
    ("name", "text", "told"),
    [
        ("唱票.txt", "丙三 3\n丁四 7", True),
        ("计票记录.docx", "丙 三：正正", True),
        ("计票记录.docx", "第2、3号票有记号，认定无效。", True),
        ("out/记录.doc", "丁四七票", True),
        ("材料/下午/1.txt", "丁四当选", True),
        ("更正.txt", "2号票作废，丙三少一票", True),
        ("主持词.docx", "丙三得3票", True),
        ("主持词.docx", "候选人是甲一、乙二、丙三、丁四", False),
        ("民主推荐结果.docx", "丙三得3票", False),
        ("午饭.txt", "十二点开饭", False),
    ],
)
def test_a_text_beside_the_ballots(tmp_path: Path, name: str, text: str, told: bool) -> None:
    write(a_whole_folder(tmp_path) / name, text)
    assert counted(tmp_path).count(name) == told


def test_a_counting_place_is_told_too(tmp_path: Path) -> None:
    write(a_whole_folder(tmp_path) / "唱票.docx", "丁四7票")
    (tmp_path / "坏的.docx").write_bytes(b"PK\3\4")
    assert "T889  唱票.docx\n" in counted(tmp_path, "--partial", "--place=一")


@pytest.mark.parametrize("name", ["out/改好的.xlsx", "新建文件夹/下午/改好的.xlsx"])
@pytest.mark.parametrize("ballots", [TEN[::-1], CORRECTED])
def test_a_workbook_saved_astray(tmp_path: Path, name: str, ballots: tuple[str, ...]) -> None:
    (tmp_path / name).parent.mkdir(parents=True)
    a_workbook(tmp_path / name, {"党委委员": ballot_rows(ballots)})
    assert (f"T873  {name}" in counted(a_whole_folder(tmp_path))) == (ballots is CORRECTED)


def test_what_the_program_wrote_is_not_said(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path))
    for more in ((), ("--out", "打印")):
        assert tally("report", "--format", "docx,txt,xlsx", *more, cwd=tmp_path).status == 0
    assert "注意" not in counted(tmp_path)


@pytest.mark.parametrize(("text", "told"), [("7、9号甲乙录反了", True), ("3号箱在二楼", False)])
def test_a_note_that_corrects_ballots_by_their_numbers_alone(text: str, told: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "out").mkdir()
    (tmp_path / "out" / "更正.txt").write_text(text, encoding="utf-8")
    assert ("T889  out/更正.txt" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == told
