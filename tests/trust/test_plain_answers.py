"""What the losing side reads has no hashes and no English in it, and says what its numbers mean."""

from __future__ import annotations

import io
from pathlib import Path

import docx
import pytest
from PIL import Image

from building import a_whole_folder
from running import tally
from tally.documents.reprinted.own_looks import unusual_looks
from tally.sheets.shown.appearance import in_words
from trust.test_answers import ANNOUNCEMENT, announce


@pytest.mark.parametrize(
    ("trait", "words"),
    [
        ("form:shrinkToFit 党委委员!B ×3", "不常见的格式“缩小字体填充 党委委员!B ×3”"),
        ("covered:darkGrid 党委委员!B ×1", "盖住格的底纹“党委委员!B ×1”"),
        ("rule:党委委员 dataBar", "可能盖住字的条件格式“党委委员 数据条”"),
        ("picture:党委委员 29e601e2", "另一张图片“党委委员”"),
        ("font:29e601e29bd1", "字体“文件自己带的”"),
        ("narrow:2", "挤窄的列宽“B”"),
    ],
)
def test_looks_are_called_as_people_call_them(trait: str, words: str) -> None:
    assert [*map(str, in_words([trait]))] == [words]


def test_a_picture_in_a_template_is_called_a_picture() -> None:
    plain, pictured, picture = io.BytesIO(), io.BytesIO(), io.BytesIO()
    Image.new("RGB", (4, 4)).save(picture, "png")
    (paper := docx.Document()).save(plain)
    paper.add_picture(picture)
    paper.save(pictured)
    assert [*map(str, unusual_looks(pictured.getvalue(), plain.getvalue()))] == ["图形、批注“图片”"]


def test_void_ballots_are_announced_and_distances_explained(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path, [*["○○○×"] * 6, *["○○×○"] * 3, "○○○○"]))
    assert "收回选票10张，有效票9张，无效票1张（" in (tmp_path / ANNOUNCEMENT).read_text("utf-8")
    for words in (("explain", "--change"), ("audit",)):
        assert "一减一加" in tally(*words, cwd=tmp_path).out
