"""Remarks about ballots (作废, 23号应为×), beside, above or below them, compared with what was read.

Only 整票无效 makes a ballot void. But whoever writes 作废 into another column, beside the 票号 or under the table
believes that it does: such words must agree with the ballots they speak of, wherever in the sheet they stand.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache

import numpy as np
import numpy.typing as npt

from tally.ballots.addresses import masked
from tally.ballots.ballot_columns import ballot_column
from tally.ballots.ballot_numbers import number_key
from tally.ballots.heading_words import HEADER_WITHIN, folded
from tally.ballots.suspicion import each
from tally.ballots.weighty_words import shortened
from tally.domain.ballot import Batch, Choice
from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.legend import Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

BLANK_BALLOT = "空白票"
NOTHING = frozenset({"", "无", "没有", "（无）", "-", "—", "——", "－", "/"})
Flags = npt.NDArray[np.bool_]
Places = npt.NDArray[np.int64]
Cell = tuple[int, int]  # row and column in the sheet as it was brought
_BODIES = {Kind.DW: "党委", Kind.JW: "纪委"}
_DAY = regex(r"\d+[年月日]")

_BLANK = regex(
    r"(备注|说明|注)?:?(党委|纪委|委员|此|该|本|这|张|票|经|核对|确|实|系|是|为|整|全)*"
    r"(空白选票|空白票?|白票|空票|全部弃权|弃权票)([,，。;；、(（].*)?"
)
TELLING = "[废效算计除疑定复错漏重应改正选推]"  # no other text is worth a closer look
FLAWED = (
    "[未没无]盖?公?章|非本次|重复|"
    "记号|破损|存疑|有疑|疑问|待[定裁查核]|问题票|涂改|[超多]选(?!题)|[看认]不清|辨认|^(更正|改正|要改|待改)$"
)
_TELLING = regex(TELLING)
_VOID = regex(r"废|超选|多选(?!题)|选多|无效|剔除|不[算计](?!较)|不予?统计")
_IN_DOUBT = regex(r"存疑|疑问|待(裁|认|核|商)?定|待[核查]")
_MISTYPED = regex(r"重复|应[为是该]|[录填输写打看]错|[录填]串|错[录填行列]|漏[录填]|重新?[录填输]")
_CHANGED = regex(r"改[为成]|更正|补录|应按")  # electors change marks too: said of a ballot elsewhere, not beside it
_DONE = regex(r"已经?(补|改|更正|纠正|重新?[录填输])")  # not 已核: what was checked may have been found wrong
_DENIED = regex(r"(不是|并非|不算|不作|不属于?|没有?|未|非)(作?废票?|无效票?)")
_VALID_AFTER_ALL = regex(r"(?<![非否])(?<!不[是算])(?<!不属于)有效(票|选票)?$")
_OF_A_CELL = regex(
    r"部分无效|([栏处格项]|符号|姓名|笔[画迹]|标记)[^,，。;；]{0,4}?(无效|作废|不[算计])|另[选推][^,，。;；]{0,8}?(无效|作废|不[算计])"
)
_WRITES_IN = regex(r"(?:另[选推]|加选|推[选荐]|选了)(?:他人|了|为)?[:,]?(.{2,4}?)[○√]?$")
_OF_ALL = regex("[两俩2二][张票种]|两者|都|均|全部")
_NUMBERED = regex(
    r"(票号|选票|编号)[^\d,，。;；]{0,2}\d{1,9}(?!\d|\)?[张份])|第\d{1,9}(?![\d页次组届轮条代项款名行列箱批团])|(?<![\d〕\])）])\d{1,9}号(?![箱楼文令桌会机])"
)

_COLOURED = regex("[红黄绿蓝橙紫灰粉][色底字的]|标[红黄绿蓝橙紫灰粉]|底[纹色]|颜色|加粗|斜体|下划线|星号|[*★]号?的")
_QUOTED = 100  # characters of a note


def says_blank(text: str) -> bool:
    """Tell whether a remark says that the ballot is blank (空白票).

    >>> [says_blank(text) for text in ("空白票", "备注：空白票", "白票", "以下空白", "不是空白票")]
    [True, True, True, False, False]
    """
    return _BLANK.fullmatch(fold(text)) is not None


def says_void(text: str) -> bool:
    """Tell whether a text calls a whole ballot void, not one cell of it.

    >>> [says_void(text) for text in ("废票", "此票无效（破损）", "4作废", "纪委票无效", "涂改，不计")]
    [True, True, True, True, True]
    >>> [says_void(text) for text in ("部分无效", "甲一栏无效", "另选他人不计", "不是废票", "涂改，认定有效", "计小满")]
    [False, False, False, False, False, False]
    """
    return _VOID.search(_OF_A_CELL.sub("", _undenied(text))) is not None


def _undenied(text: str) -> str:
    """Return a text without what it denies: 不是废票, and whatever stands before 认定有效."""
    bare = fold(text)
    return "" if _VALID_AFTER_ALL.search(bare) else _DENIED.sub("", bare)


def is_settled(text: str) -> bool:
    """Tell whether a text says that a row was mended, or that its ballot is valid after all.

    >>> [is_settled(text) for text in ("漏录，已补", "涂改，认定有效", "不是废票", "撕毁")]
    [True, True, True, False]
    """
    return _DONE.search(fold(text)) is not None or _undenied(text) != fold(text)


def says_mistyped(text: str) -> bool:
    """Tell whether a text says that a row was not typed as the ballot is, and nobody has mended it.

    >>> [says_mistyped(text) for text in ("与7号重复", "甲一应为×", "漏录", "漏录，已补", "补录")]
    [True, True, True, False, False]
    """
    bare = fold(text)
    return _MISTYPED.search(bare) is not None and _DONE.search(bare) is None


def writes_in(text: str) -> bool:
    """Tell whether a remark names somebody written in.

    >>> [writes_in(text) for text in ("另选钱夏至", "另选他人：钱夏至", "另选他人无效", "另选他人字迹不清")]
    [True, True, False, False]
    """
    match = _WRITES_IN.match(fold(text))
    return match is not None and is_likely_name(match[1])


def speaks_of_ballots(text: str) -> bool:
    """Tell whether a note away from the ballots names some, by number or by how their rows look, and corrects them.

    >>> [speaks_of_ballots(text) for text in ("票号23改为○", "更正：第5号王小满应为×", "标红的为废票")]
    [True, True, True]
    >>> [speaks_of_ballots(text) for text in ("选票3张，无效1张", "涂改的选票无效", "第2页作废", "3号票已更正", "12号")]
    [False, False, False, False, False]
    """
    bare = fold(text).replace("_", "")  # the blank lines of a form
    bare = re.sub(r"[\d—–~至到、-]+号[为是]?(备用|剩余)选?票,?未(使用|发出)", "", bare) if "未" in bare else bare
    if (_NUMBERED.search(bare) or _COLOURED.search(bare)) is None or _DONE.search(bare):
        return False
    return says_void(text) or _MISTYPED.search(bare) is not None or _CHANGED.search(bare) is not None


@dataclass(frozen=True)
class Pile:
    """The ballots of one contest in a sheet, with the lines they stand on there: rows, or columns of a turned sheet."""

    contest: Contest
    batch: Batch

    @cached_property
    def across(self) -> bool:
        """Whether a ballot is a column of the sheet as it was brought."""
        rows, columns = (set(places[:, 0].tolist()) if places.size else set() for places in self.cells)
        return len(columns) == 1 < len(rows)

    @cached_property
    def cells(self) -> tuple[Places, Places]:
        """Where each ballot's cells stood, `rows[cell, ballot]` and `columns[cell, ballot]`."""
        at = self.batch.rows if self.batch.rows is not None else np.arange(self.batch.ballots)
        if self.batch.origin is None:
            return at[np.newaxis], np.full((1, 1), -1)
        rows, columns = np.broadcast_arrays(self.batch.origin.rows, self.batch.origin.columns)
        return rows[:, at], columns[:, at]

    @cached_property
    def void(self) -> Flags:
        """Which ballots do not count: void as typed, or with too many choices."""
        return np.asarray((self.batch.void != 0) | self.overvoted)

    @cached_property
    def overvoted(self) -> Flags:
        """Which ballots have more choices typed than there are seats (超选)."""
        chosen = np.count_nonzero(self.batch.marks == Mark.APPROVE, axis=0)
        for ballot, _ in {(name.ballot, name.key) for name in self.batch.write_ins if name.as_read_chooses}:
            chosen[ballot] += 1
        return np.asarray(chosen > self.contest.seats)

    def beside(self, cells: Collection[Cell]) -> dict[Cell, list[int]]:
        """Return the ballots that each cell stands beside; where several share its line, those it belongs to."""
        rows, columns = self.cells
        lines = columns if self.across else rows
        wanted = {cell[self.across] for cell in cells}
        on_line: dict[int, set[int]] = defaultdict(set)
        for at, ballot in np.argwhere(np.isin(lines, [*wanted])).tolist():
            on_line[int(lines[at, ballot])].add(ballot)
        found = {cell: sorted(on_line[cell[self.across]]) for cell in cells if cell[self.across] in on_line}
        for cell, ballots in found.items():
            if len(ballots) > 1 and columns.shape == rows.shape:
                own = (rows[:, ballots] == cell[0]) & (columns[:, ballots] == cell[1])
                found[cell] = np.array(ballots)[own.any(axis=0)].tolist() or ballots
        return found

    def agrees(self, ballot: int, text: str) -> bool:
        """Whether a ballot is read as a text beside it says."""
        if self.void[ballot]:
            return True
        if writes_in(text):
            return any(name.ballot == ballot for name in self.batch.write_ins)
        if says_mistyped(text):
            return False
        marks, bare = self.batch.marks[:, ballot], fold(text)
        named = [at for at, who in enumerate(self.contest.candidates) if fold(who.name) in bare]
        if named:  # their cells are void, or in doubt
            return not (marks[named] == Mark.APPROVE).any()
        if says_void(text):
            return False
        names = [name for name in self.batch.write_ins if name.ballot == ballot]
        unclear = (marks >= Mark.ILLEGIBLE).any() or any(
            not name.key or name.choice is Choice.DOUBTFUL for name in names
        )
        return bool(unclear) or _IN_DOUBT.search(bare) is None


def taken_back(grid: Grid, piles: Sequence[Pile]) -> list[Problem]:
    """Refuse words that take back what was read of the ballots in a sheet, in whatever cell: of the ballot they stand
    beside (T340), or of one that a note names (T509)."""
    telling = grid.told(lambda text: _TELLING.search(text) and _tells(text))
    if not telling.any():
        return []
    cells = {grid.cell_of(row, column): (row, column) for column, row in np.argwhere(telling[grid.codes]).tolist()}
    beside = [(pile, pile.beside(cells)) for pile in piles]
    wrong, notes = [], []
    for cell, here in sorted(cells.items()):
        text, ballots = grid.text(*here), [(pile, at) for pile, found in beside for at in found.get(cell, ())]
        if ballots and _against(text, ballots):
            wrong.append(here)
        elif not ballots and speaks_of_ballots(text) and not void_already(text, piles):
            notes.append(here)
    return each(wrong, lambda cell: _contradicted(grid.place(*cell), grid.text(*cell))) + each(
        notes, lambda cell: correcting_note(grid.place(*cell), grid.text(*cell))
    )


def notes_aside(grid: Grid, piles: Sequence[Pile]) -> list[Problem]:
    """Refuse a sheet beside the ballots that takes some of them back (T509): notes, or a list of 票号 under a name such
    as 废票登记. That they are void, and nothing else, may stand there as well."""
    telling = grid.told(lambda text: _TELLING.search(text) and speaks_of_ballots(text))
    cells = np.argwhere(telling[grid.codes]).tolist() if telling.any() else []
    notes = [(row, column) for column, row in cells if not void_already(grid.text(row, column), piles)]
    if not notes and (says_void(grid.sheet) or _CHANGED.search(grid.sheet)):
        for row in grid.rows_with(lambda text: ballot_column(folded(text)) == "number", HEADER_WITHIN, digits=False)[
            :1
        ]:
            column = next(at for at, text in enumerate(grid.row_texts(row)) if ballot_column(folded(text)) == "number")
            lines = (line for line in range(row + 1, grid.rows) if not _DONE.search("".join(grid.row_texts(line))))
            lines = (line for line in lines if not any(map(is_total, grid.row_texts(line))))
            numbers = [text for line in lines if (text := grid.text(line, column)).strip() not in NOTHING]
            listed = f"{grid.sheet} {' '.join(numbers)}"
            notes = [(row, column)] if numbers and not void_already(listed, piles) else []
            return [correcting_note(grid.place(*cell), grid.sheet) for cell in notes]
    return each(notes, lambda cell: correcting_note(grid.place(*cell), grid.text(*cell))) or _void_list(grid, piles)


def says_faulty(text: str) -> bool:
    """Tell whether a text says that an entry is not as the ballot is, and does not say that it was mended."""
    return re.search("[录填输记][错反串]|(?<!没)有误|不相?符|不一致|不对", text) is not None and not is_settled(text)


def _void_list(grid: Grid, piles: Sequence[Pile]) -> list[Problem]:
    """Warn of nothing but numbers on a sheet, or under a title, that calls them void or mistyped (T885)."""
    words = [grid.texts[code] for code in grid.texts.words[1:3]]
    titles = (text for text in (grid.sheet, *words) if says_void(text) or says_faulty(text) or re.search(FLAWED, text))
    title = next(titles, "")
    numbers = [text for text in grid.texts if text.isdecimal()] if title and len(words) < 2 else []
    counted = len(numbers) == 1 and re.search("[张票]数|数量", title)
    if not numbers or counted or void_already(" ".join(numbers), piles):
        return []
    found = say("这里写着“{note}”，计票时没有照它改", note=" ".join([title, *numbers])[:50])
    return [warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)]


@lru_cache(maxsize=4096)
def _tells(text: str) -> bool:
    bare = _undenied(text)
    return (
        bool(_VOID.search(bare) or _IN_DOUBT.search(bare))
        or writes_in(text)
        or says_mistyped(text)
        or speaks_of_ballots(text)
    )


def _against(text: str, ballots: Sequence[tuple[Pile, int]]) -> bool:
    """Whether a text beside ballots, of several contests where these share a sheet, is not what they are read as."""
    named = [(pile, ballot) for pile, ballot in ballots if names_contest(text, pile.contest)]
    agreeing = [pile.agrees(ballot, text) for pile, ballot in named or ballots]
    return not (all(agreeing) if named or _OF_ALL.search(fold(text)) else any(agreeing))


def names_contest(text: str, contest: Contest) -> bool:
    """Whether a remark on a row with several contests' ballots speaks of this one's: 纪委票无效."""
    office = "".join(contest.office.split())
    called = {office, office.removesuffix("委员") or office, _BODIES.get(contest.kind, office)}
    return any(name in fold(text) for name in called)


def void_already(text: str, piles: Sequence[Pile]) -> bool:
    """Whether a note says nothing but that ballots are void, and each that it names is."""
    bare = _DAY.sub("", fold(re.sub(r"(?<=\d)\s+(?=\d)", ",", text)))
    if _MISTYPED.search(bare) or _CHANGED.search(bare):
        return False
    wanted = {number_key(number) for number in re.findall(r"\d+", bare)}
    about = [pile for pile in piles if names_contest(text, pile.contest)] or piles
    void = {
        number_key(pile.batch.numbers[ballot])
        for pile in about
        if pile.batch.numbers is not None
        for ballot in np.flatnonzero(pile.void).tolist()
    }
    return bool(wanted) and wanted <= void


def _contradicted(where: str, text: str) -> Problem:
    found = say("写着“{text}”，这张票却照录入的符号计入", text=text.strip()[:20])
    if writes_in(text):
        return error("T340", where, found, say("另选的人写在“另选他人1”一列，旁边的“另选他人1符号”一列写所画的符号"))
    remedy = say("整张票无效的，在“整票无效”一列写明原因；录错的，对照选票改正；有效而没有录错的，删去这句话")
    return error("T340", where, found, remedy)


def correcting_note(where: str, text: str) -> Problem:
    """Return the problem of a note that corrects ballots elsewhere (T509). People mend what is quoted and delete the
    note, so it is quoted whole, or with a sign of each gap."""
    found = say("“{text}”说的是某张选票，计票时不会照它改", text=shortened(masked(text), _QUOTED))
    return error("T509", where, found, say("对照选票改好那张票的录入，再删去这句话，或写明“已更正”"))
