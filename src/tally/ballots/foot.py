"""Rows in a table of ballots that are no ballots: totals, signed remarks, headings repeated on the next page.

What stands above a heading row and is no title: ballots, when somebody sorted the sheet with its headings.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Sequence
from functools import lru_cache

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_numbers import number_key, shape
from tally.ballots.bare_labels import bare_labels, below_the_totals
from tally.ballots.heading_words import folded
from tally.ballots.remarks import says_blank, speaks_of_ballots
from tally.ballots.suspicion import each
from tally.domain.legend import WORDS, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, info
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.names.normalise import normalise
from tally.names.titles import is_likely_name
from tally.sheets.annotations import NO_MORE, is_day, is_foot_line, is_remark, is_result, is_total
from tally.sheets.grid import Flags, Grid, Rows

LONGEST_FOOT = 10  # rows
_MOST_SIGNING = 6  # rows: a label, and those who sign under it
_ADDED_UP = "([合小总统累共]计|总数|汇总)"
_FIGURES = regex(  # what a row of results is called where a 票号 would stand
    rf"(.{{0,4}}得票(得?票)?(数|张数|票数|人数)?|得?票数){_ADDED_UP}?"
    rf"|(赞成|同意|不赞成|不同意|反对|弃权|部分无效)票?数?{_ADDED_UP}?|(得票|赞成|同意)率"
    rf"|[减扣]除?:?(无效|废)票|[上前]一?页{_ADDED_UP}"
    "|(手工|人工|电脑|黑板|唱票|复核|复点)+(合计|统计|汇总|计票|得票|结果|票数?|数)?"
)
_OF_WHAT = regex(r"(?<=.)\(((不?赞成|不?同意|反对|弃权|得)票?数?|票数|(单位:)?[张票人个○×√])\)$")
_SHORT_LABELS = frozenset({*"○×√空", "差额", "差数"})
CHECK_OF_TOTALS = regex("(核对|校验)(结果|情况)?[:：]?")  # right below totals
_SENTENCE = regex(r"(?=.*[，,。；;：:！!])(?=.*[\u4e00-\u9fff\d]{8})")  # no list of names: none is that long
_OF_THE_COUNT = regex(
    r"(无效|废|弃权|空白)票[:：]|当选人?\S*[:：]|半数[为是]|一半|核对无误|^另选他人[:：].{2,4}\d+票|剩余.*剪角|(工作|指导)组|主席团"
    r"|\d[张名]\W(有效|无效|候选人|差额|应选|实到).{0,2}\d+[张名]|全部有效|姓氏笔画|[○×√]不?赞成\W+[○×√]"
)
_SIGNS = regex(r"总?[监计唱记]票[人员](\(?签[字名]\)?|\(\d[人名]\))?:?")
_SO_MANY = regex(r"\d[人名]|1\d[人名]")
_ANSWER = regex("[赞同反弃效辨糊圈叉勾]")
_DIGIT = regex(r"\d")
_NUMBERED = regex(r"[\dA-Za-z]")
_FIGURE = regex(r"\d+(\.\d+)?[%票]?")


def without_foot(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Leave out rows of totals, remarks and headings that stand once more; all are said (T318).

    `rows` are all rows below the headings. A row is of totals when its 票号 says so (得票数 where figures stand beside
    it), or some cell of a row without 票号.
    A row with marks of a ballot is none of totals, and left to whoever reads its 票号.
    A remark stands alone in its row: in whatever column below the last row with a mark, where the 票号 stands between
    ballots (the foot of a printed page).
    """
    rows, problems = _without_headings(grid, rows, number, marks)
    totals = grid.told(is_total)
    dropped = np.zeros(len(rows), dtype=bool)
    if totals.any():
        said = totals[grid.codes[:, rows]]
        behind = max(marks, default=grid.columns) + 1  # there 3人 says how many one ballot chose
        said[behind:] &= ~grid.told(_SO_MANY.fullmatch)[grid.codes[behind:, rows]]
        if marks and (remarked := np.asarray(said[behind:].any(axis=0))).any():  # 共计40张 beside a team's last ballot
            said[behind:, remarked] &= ~_are_like_the_others(grid, rows, remarked, marks)
        labelled = said.any(axis=0)
        if number is None:
            dropped |= labelled
        else:
            dropped |= labelled & grid.blank()[grid.codes[number, rows]]
    if number is not None:
        numbers = grid.codes[number, rows]
        dropped |= totals[numbers]
        called = grid.told(is_called_total)[numbers]
        if (short := grid.told(_SHORT_LABELS.__contains__)[numbers]).any():  # only from a row of sums on
            cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
            called |= short & np.maximum.accumulate(_are_sums(grid, cells)) & cells.any(axis=0)
        if called.any():
            figures = ~grid.told(lambda text: text.strip(" -—－/") and not _FIGURE.fullmatch(text.strip()))
            cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
            dropped |= called & figures[cells].all(axis=0)
    if dropped.any() and marks:
        dropped[dropped] = ~_holds_marks(grid, rows[dropped], marks)
    if number is None:
        dropped |= grid.told(is_result)[grid.codes[0, rows]] & (0 not in marks)
    else:  # what follows from the totals
        ticked = grid.told(CHECK_OF_TOTALS.fullmatch)[grid.codes[number, rows]]
        dropped[1:] |= ticked[1:] & dropped[:-1]
        dropped |= grid.told(is_result)[grid.codes[number, rows]]
    if dropped.any():
        first = int(rows[dropped.argmax()])
        count = int(np.count_nonzero(dropped))
        problems.append(info("T318", grid.place(first), say("有{count}行合计或小计，没有当作选票", count=count)))
    for at in reversed(range(len(rows))):
        if dropped[at] or not grid.codes[:, rows[at]].any():
            continue
        if not (_is_remark(grid, int(rows[at]), marks) or _is_signed_below(grid, int(rows[at]), number)):
            break
        dropped[at] = True
        dropped[at - 1] |= number is not None and _is_left_free(grid, int(rows[at - 1]))
        problems.append(info("T318", grid.place(int(rows[at])), say("这一行是表下的说明，没有当作选票")))
    for at in _between(grid, rows, number):
        if not dropped[at] and _is_remark(grid, int(rows[at]), marks):
            dropped[at] = True
            dropped[at - 1] |= _is_left_free(grid, int(rows[at - 1]))
            problems.append(info("T318", grid.place(int(rows[at])), say("选票中间的这一行是签名或说明，没有当作选票")))
    kept: Rows = rows[~dropped]
    return kept, problems + (
        below_the_totals(grid, rows, dropped) if number is None else bare_labels(grid, rows, dropped, number, marks)
    )


def _are_like_the_others(grid: Grid, rows: Rows, some: Flags, marks: Collection[int]) -> Flags:
    """Mark those of some rows that hold no other figures than the ballots are typed in (1 and 0)."""
    cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
    typed = grid.among([code for code in grid.used(cells[:, ~some].ravel()) if len(grid.texts[code]) <= 1])
    return np.asarray(typed[cells[:, some]].all(axis=0) & cells[:, some].any(axis=0))


def _is_left_free(grid: Grid, row: int) -> bool:
    """Whether a row is empty, as one is left over signatures."""
    return not grid.codes[:, row].any() and all(flawed != row for flawed, _ in grid.flaws)


def above_foot(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Return the rows of ballots without all that follows the last one: see `without_foot` and `above_strange_foot`."""
    rows, said = without_foot(grid, rows, number, marks)
    rows, strange = above_strange_foot(grid, rows, number, [*marks])
    flawed, end = {row for row, _ in grid.flaws}, len(rows)
    while end and rows[end - 1] not in flawed and not any(map(str.strip, grid.row_texts(int(rows[end - 1])))):
        end -= 1
    return rows[:end], said + strange


def _without_headings(grid: Grid, rows: Rows, number: int | None, marks: Collection[int]) -> tuple[Rows, list[Problem]]:
    """Leave out rows that say what the heading above the ballots says, as where printed pages were pasted together,
    and right above them those that say what stands above it or nothing (which may be a ballot without 票号)."""
    if not len(rows) or not rows[0] or not marks:
        return rows, []
    heading, column = int(rows[0]) - 1, min(marks)
    wanted, here = folded(grid.text(heading, column)), grid.codes[column, rows]
    alike = [code for code in grid.used(here) if folded(grid.texts[code]) == wanted]
    again: list[int] = []
    for row in rows[grid.among(alike)[here]].tolist() if wanted and not wanted.isdecimal() else ():
        same = 0
        while same <= heading and _says_the_same(grid, row - same, heading - same):
            if number is None and not any(grid.row_texts(row - same)):
                break
            same += 1
        while number is not None and row - same > heading and not any(map(str.strip, grid.row_texts(row - same))):
            same += 1
        again += range(max(row - same, heading) + 1, row + 1)
    if not again:
        return rows, []
    said = say("有{count}行重复的表头，没有当作选票", count=len(again))
    return rows[~np.isin(rows, again)], [info("T318", grid.place(again[0]), said)]


def _says_the_same(grid: Grid, row: int, heading: int) -> bool:
    """Brackets matter where they alone tell columns apart: 张伟（东村）, 甲一（赞成）."""
    times = Counter(map(folded, grid.row_texts(heading)))
    return all(
        folded(one) == folded(other) and (times[folded(one)] < 2 or normalise(one).note == normalise(other).note)
        for one, other in zip(grid.row_texts(row), grid.row_texts(heading), strict=True)
    )


def _holds_marks(grid: Grid, rows: Rows, marks: Collection[int]) -> npt.NDArray[np.bool_]:
    """Mark the rows with a sign, a word or a name among the marks: a ballot, whatever stands where its 票号 would."""
    cells = grid.codes[np.array([*marks], dtype=np.int64)[:, np.newaxis], rows]
    names = grid.told(is_likely_name)[cells] & _are_sums(grid, cells)  # somebody written in, with a total
    return np.asarray((grid.told(is_mark)[cells] & ~names).any(axis=0))


def _are_sums(grid: Grid, cells: npt.NDArray[np.int32]) -> npt.NDArray[np.bool_]:
    great = [code for code in grid.used(cells.ravel()) if len(text := grid.texts[code]) > 1 and text.isdecimal()]
    return np.asarray(grid.among(great)[cells].sum(axis=0) > 1)


def is_mark(text: str) -> bool:
    """Tell whether a text may be a sign, a word or a name, and no figure or note.

    >>> [is_mark(text) for text in ("○", "赞成", "12", "—", "合计")]
    [True, True, False, False, False]
    """
    bare = text.strip().strip("-—－/")
    return bool(bare) and not _DIGIT.search(bare) and not is_total(bare) and not is_remark(bare)


def _between(grid: Grid, rows: Rows, number: int | None) -> list[int]:
    """Return the rows whose 票号 is a remark, or the foot of a page."""
    if number is None:
        return []
    between: list[int] = np.flatnonzero(grid.told(_is_no_number)[grid.codes[number, rows]]).tolist()
    return between


def _is_no_number(text: str) -> bool:
    return is_remark(text) or (not text.isascii() and is_foot_line(text))


@lru_cache(maxsize=4096)
def is_called_total(text: str) -> bool:
    """Tell whether what stands where a 票号 would says that its row holds totals, if it holds figures.

    >>> [is_called_total(text) for text in ("第1页小计：", "得票数（张）", "赞成 票", "合计（弃权）", "A-1")]
    [True, True, True, True, False]
    """
    if is_total(text) or len(text) >= 20:
        return is_total(text)
    label = _OF_WHAT.sub("", fold(text).rstrip(":"))
    return is_total(label) or _FIGURES.fullmatch(label) is not None


def above_strange_foot(grid: Grid, rows: Rows, number: int | None, marks: Sequence[int]) -> tuple[Rows, list[Problem]]:
    """Return the rows above words that follow the last numbered ballot and are like nothing on a ballot.

    They are not known for a remark, so each such row is refused (T343): once, not for all that it lacks as a ballot.
    """
    if number is None:
        return rows, []
    upwards = np.flatnonzero(grid.codes[number, rows])[::-1]
    end = next((int(at) + 1 for at in upwards if _is_numbered(grid, int(rows[at]), number, int(rows[0]))), 0)
    foot = rows[end:][grid.codes[:, rows[end:]].any(axis=0)]  # a note may stand far below
    if not 0 < len(foot) <= min(end, LONGEST_FOOT):
        return rows, []
    signs = {grid.texts[code].strip() for column in marks for code in grid.used(grid.codes[column, rows[:end]])}
    problems = []
    for row in foot.tolist():
        words = {column: text for column in (number, *marks) if (text := grid.text(row, column).strip())}
        figures = all(_FIGURE.fullmatch(words.get(column, "")) for column in marks)
        if sum(map(len, words.values())) + (number in words) > 4 and all(
            (figures or len(text) > 1) and text not in signs for text in words.values()
        ):
            found = say("选票下面的“{text}”不像选票，也认不出是不是说明", text=quoted(words[min(words)]))
            remedy = say("是说明的，前面写“注：”，或删去这一行；是选票的，照选票写上票号和符号")
            if figures:
                remedy = say("是各人的得票的，在票号一列改写“合计”，计票时会与录入的对照")
            problems.append(error("T343", grid.place(row, min(words)), found, remedy))
        elif any(map(str.strip, grid.row_texts(row))):
            return rows, []
    return rows[:end] if problems else rows, problems


def _is_numbered(grid: Grid, row: int, number: int, first: int) -> bool:
    """Tell whether a row has a 票号; words alone in their row are none unless that of the `first` is as long, and no
    empty row sets them apart."""
    text = grid.text(row, number)
    wordy = len(shape(text)) > len(shape(grid.text(first, number))) + 3 and not text.isascii()
    wordy |= not text.isascii() and grid.text(first, number).isascii() and _is_left_free(grid, row - 1)
    return _NUMBERED.search(text) is not None and not (wordy and np.count_nonzero(grid.codes[:, row]) == 1)


def unlabelled_sums(grid: Grid, rows: Rows, number: int | None, marks: Sequence[int]) -> list[Problem]:
    """Refuse a last row that adds up the rows above it where no 票号 tells it from a ballot (T316).

    Only where marks are typed as 1 and 0 can such a row be read as a ballot.
    """
    if number is not None or len(rows) < 3 or not marks:
        return []
    columns = np.asarray(marks, dtype=np.int64)
    last = [grid.text(int(rows[-1]), column).strip() for column in marks]
    if not all(text.isdecimal() and len(text) < 10 for text in last):
        return []
    worth = np.array([int(text) if text.strip().isdecimal() and len(text) < 10 else 0 for text in grid.texts])
    sums = worth[grid.codes[columns[:, np.newaxis], rows[:-1]]].sum(axis=1).tolist()
    if sums != [*map(int, last)] or not any(sums):
        return []
    return [
        error(
            "T316",
            grid.place(int(rows[-1])),
            say("末行恰是以上各行之和，像是合计"),
            say("是合计的，删去这一行；是选票的，加上票号一列"),
        )
    ]


def _is_remark(grid: Grid, row: int, marks: Collection[int]) -> bool:
    texts = [text for text in grid.row_texts(row) if text.strip()]
    if ("月" in texts and is_day("".join(texts))) or (len(texts) > 2 and NO_MORE.fullmatch("".join(texts))):
        return True  # written across the cells
    if len(texts) == 1 and is_foot_line(texts[0]):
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


def _is_signed_below(grid: Grid, row: int, number: int | None) -> bool:
    """Whether a row holds only names under 计票人签字, which stands where a 票号 would: so no ballot is meant."""
    for above in range(row, max(row - _MOST_SIGNING, 0), -1) if number is not None else ():
        texts = {at: text for at, text in enumerate(grid.row_texts(above)) if text.strip()}
        if number in texts and all(_SIGNS.fullmatch(fold(text)) for text in texts.values()):
            return all(at in texts for at, text in enumerate(grid.row_texts(row)) if text.strip())
        if number not in texts or not all(map(_is_signature, texts.values())):
            break
    return False


def _is_signature(text: str) -> bool:
    """Whether a cell beside 监票人： may be one more label, or names: no sign or answer is."""
    bare, several = fold(text), text.replace("、", " ").replace("，", " ").split()
    one = 1 < len(bare) <= 4 and bare.isalpha() and not (bare in WORDS or _ANSWER.search(bare))
    return is_note(text) or one or (len(several) > 1 and all(map(is_likely_name, several)))


def is_labelled(label: str, value: str) -> bool:
    """Whether two cells are a number of ballots or a signature, behind what it is: 无效票 | 0, 计票人 | 张敏."""
    label, value = label.strip(), value.strip()
    if (number := value.removesuffix("张")).isdecimal():
        return not is_remark(label) and is_remark(f"{label}{number}张") and not _DIGIT.search(label)
    return is_remark(label) and label.rstrip(":：").endswith(("人", "员")) and is_likely_name(value)


def is_note(text: str) -> bool:
    """Tell whether a text below ballots is a note, a day or a whole sentence: also one that corrects some of them,
    which is said elsewhere."""
    worded = _SENTENCE.match(text) or _OF_THE_COUNT.search(text)
    return is_remark(text) or is_day(text) or speaks_of_ballots(text) or worded is not None


def _is_short(text: str) -> bool:
    return len(text.strip()) < 12


def ballots_above(
    grid: Grid, heading: int, number: int | None, columns: Sequence[int], reads: Callable[[str], bool] = bool
) -> list[Problem]:
    """Refuse rows above the headings that read like ballots (T330): a 票号 in its column, and marks, nothing but marks,
    under the candidates. Without a 票号 at least half of them have one."""

    def like_a_ballot(row: int) -> bool:
        texts = [text for column in columns if (text := grid.text(row, column).strip())]
        if not texts or not all(map(reads, texts)):
            return False
        if number is None:
            return 2 * len(texts) >= len(columns)
        return isinstance(number_key(grid.text(row, number)), int)

    return each(
        [row for row in range(heading) if like_a_ballot(row)],
        lambda row: error(
            "T330",
            grid.place(row),
            say("这一行像是选票，却在表头（第{row}行）的上面", row=grid.row_number(heading)),
            say("多半是连表头一起排了序；把表头移回选票的上面"),
        ),
    )
