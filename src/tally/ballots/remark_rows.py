"""Rows of remarks and signatures (表下说明、落款) in a table of ballots."""

from __future__ import annotations

from collections.abc import Collection

from tally.ballots.remarks import says_blank, speaks_of_ballots
from tally.domain.legend import WORDS, fold
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.annotations import NO_MORE, is_day, is_foot_line, is_remark
from tally.sheets.grid import Grid

_MOST_SIGNING = 6  # rows: a label, and those who sign under it
_MOST_POINTS = 12  # rows of a note
_A_NOTE, _A_POINT = regex("(填表)?说明|[备附]?注"), regex(r"[(（]?\d{1,2}[.．、)）]\s*[\u4e00-\u9fff].{4}")
_SENTENCE = regex(r"(?=.*[，,。；;：:！!])(?=.*[\u4e00-\u9fff\d]{8})")  # no list of names: none is that long
_OF_THE_COUNT = regex(
    r"(无效|废|弃权|空白)票[:：]|当选人?\S*[:：]|半数[为是]|一半|核对无误|^另选他人[:：].{2,4}\d+票|剩余.*剪角|(工作|指导)组|主席团"
    r"|\d[张名]\W(有效|无效|候选人|差额|应选|实到).{0,2}\d+[张名]|全部有效|姓氏笔画|[○×√]不?赞成\W+[○×√]"
)
_SIGNS = regex(r"总?[监计唱记]票[人员](\(?签[字名]\)?|\(\d[人名]\))?:?")
_ANSWER = regex("[赞同反弃效辨糊圈叉勾]")
_DIGIT = regex(r"\d")


def is_remark_row(grid: Grid, row: int, marks: Collection[int]) -> bool:
    """Tell whether a row holds only notes, a day or signatures, and nothing that a ballot would under `marks`."""
    texts = [text for text in grid.row_texts(row) if text.strip()]
    if ("月" in texts and is_day("".join(texts))) or (len(texts) > 2 and NO_MORE.fullmatch("".join(texts))):
        return True  # written across the cells
    if len(texts) == 1 and (is_foot_line(texts[0]) or _goes_on_a_note(grid, row)):
        return True
    texts = [text for text in texts if text.strip() != "张"] if texts[2:3] == ["张"] else texts
    if texts and not len(texts) % 2 and all(map(is_labelled, texts[::2], texts[1::2])):
        return True
    if any(map(says_blank, texts)):
        return False
    if texts and _SIGNS.fullmatch(fold(texts[0])) and all(map(_is_signature, texts[1:])):
        return True
    if any((text := grid.text(row, column).strip()) and not is_note(text) for column in marks):
        return False
    return any(map(is_note, texts)) and all(is_note(text) or not _is_short(text) for text in texts)


def _goes_on_a_note(grid: Grid, row: int) -> bool:
    """Whether a row is one more numbered point under 说明：1.…, whatever its words."""
    for above in range(row, max(row - _MOST_POINTS, -1), -1):
        text, *more = [*filter(None, map(str.strip, grid.row_texts(above)))] or [""]
        if more or not _A_POINT.match(text):
            return above < row and not more and _A_NOTE.match(text) is not None
    return False


def is_signed_below(grid: Grid, row: int, number: int | None) -> bool:
    """Tell whether a row holds only names under 计票人签字, which stands where a 票号 would."""
    for above in range(row, max(row - _MOST_SIGNING, 0), -1) if number is not None else ():
        texts = {at: text for at, text in enumerate(grid.row_texts(above)) if text.strip()}
        if number in texts and all(_SIGNS.fullmatch(fold(text)) for text in texts.values()):
            return all(at in texts for at, text in enumerate(grid.row_texts(row)) if text.strip())
        if number not in texts or not all(map(_is_signature, texts.values())):
            break
    return False


def is_labelled(label: str, value: str) -> bool:
    """Whether two cells are a number or a signature, behind what it is: 无效票 | 0, 计票人 | 张敏."""
    label, value = label.strip(), value.strip()
    if (number := value.removesuffix("张")).isdecimal():
        stated = any(is_remark(f"{label}{number}{unit}") for unit in "张名")
        return stated and not is_remark(label) and not _DIGIT.search(label)
    return is_remark(label) and label.rstrip(":：").endswith(("人", "员")) and is_likely_name(value)


def is_note(text: str) -> bool:
    """Tell whether a text below ballots is a note, a day or a whole sentence: also one that corrects some of them,
    which is said elsewhere."""
    worded = _SENTENCE.match(text) or _OF_THE_COUNT.search(text)
    return is_remark(text) or is_day(text) or speaks_of_ballots(text) or worded is not None


def _is_signature(text: str) -> bool:
    """Whether a cell beside 监票人： may be one more label, or names: no sign or answer is."""
    bare, several = fold(text), text.replace("、", " ").replace("，", " ").split()
    one = 1 < len(bare) <= 4 and bare.isalpha() and not (bare in WORDS or _ANSWER.search(bare))
    return is_note(text) or one or (len(several) > 1 and all(map(is_likely_name, several)))


def _is_short(text: str) -> bool:
    return len(text.strip()) < 12
