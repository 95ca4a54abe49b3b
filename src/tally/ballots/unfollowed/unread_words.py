"""Words in a ballot file that no count follows, though whoever wrote them may believe that it does (T885).

What is known to contradict a ballot is refused (`remarks`). But no list of such words ends: so a 备注 beside a ballot
that counts in full is shown unless it is known to be harmless, and so is a note around the ballots.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache

import numpy as np

from tally.ballots.about_candidates import PERSONAL, against_the_candidates, tells_of_people
from tally.ballots.addresses import without_addresses
from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING, SURE_TIMES, VOID_HEADING, ballot_column
from tally.ballots.ballot_numbers import number_key
from tally.ballots.form_headings import noted_columns
from tally.ballots.heading_words import BOOKKEEPING, HEADER_WITHIN, folded
from tally.ballots.headings import is_write_in
from tally.ballots.heaps.heap_names import called_flawed
from tally.ballots.remarks import (
    BLANK_BALLOT,
    Cell,
    Pile,
    is_settled,
    says_void,
    void_already,
)
from tally.ballots.unfollowed.explained import (
    NUMBER,
    OF_A_HEAP,
    VALID,
    unexplained,
)
from tally.ballots.unfollowed.harmless import DISAGREES, is_harmless
from tally.ballots.unfollowed.noted_marks import other_marks, told_of_other_marks
from tally.ballots.unfollowed.noted_numbers import of_spare_ballots, other_numbers
from tally.ballots.unfollowed.pointed_notes import points, texts_around
from tally.ballots.unfollowed.routine_words import is_routine, objects
from tally.ballots.weighty_words import telling, weight
from tally.domain.election import Contest
from tally.domain.legend import fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, info, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.leaving_words import speaks_against
from tally.names.brackets import describes
from tally.sheets.grid import Grid
from tally.sheets.table import address

_NAMED = 3  # cells that a sentence names
_PUT_IN = 50  # ballots with a number such as 7甲; more are numbered in some way of their own
_LONGEST = 200  # characters of a note
_HINTS = frozenset("+删测撕补正票张行反错串调换倒为是投算计废退弃消撤要")  # no other text is worth a closer look
# Compiled when first needed: most sheets have no note.
_NO_VOTES = (  # clauses on papers that never were in the box, on none, on the method
    r"[^,，。;；]*(备用|未发|未使用|剩余|补[发印领选]|可以?另选|(无|没有)(废|无效)票|(?<!\d)0[票张])[^,，。;；]*"
    r"([,，](已|均|全部|当场)*剪角(作废|销毁|封存)?(?![^,，。;；]))?"
)
_RULE = (
    r"[^,，。;；]*(涂改|[多少等]于|超过|辨认)[^,，。;；]*"  # of the method
    r"(的(选?票)?[,，]?视?为?|应选(人数|名额)视?为)([有无]效|作废|废)票?|每张选?票最多选\d+[名人]"
    r"|(收回的?选票)?(等于或少于|少于或等于)发出的?选票的?[,，]选举有效([;；]多于发出的?选票的?[,，]选举无效([,，]应重新选举)?)?"
    r"|[^,，。;；]*[始方][得可能]当选|[^,，。;；]*多于应选名额时[,，]以得票多少为序([,，]至取足应选名额为止)?|本表涂改无效|未发现异常"
)
_TYPISTS = frozenset(heading for heading in BOOKKEEPING if heading.endswith(("人", "员")))
_ADDS = (
    rf"((?<!参)加|减|扣|补|另有|还有|[少多漏][计算记])[^,，。;；\d]{{0,8}}{NUMBER}[票张]|另[选推].{{2,12}}{NUMBER}票"
)
_SOME = rf"(最后|末尾?|[第前后]|以[上下]){NUMBER}[张行]"
_CHANGES = "[录填写弄记][反错串]|对调|互换|颠倒|[应实改][为是投]|不[算计]|作废|退出|放弃|取消|撤回"
_CORRECTS = (
    r"\+\d{1,3}|[应实改][为是]\d+票?|补票数?|(更正|修正|调整)[后数]|已?删除|测试(票|数据)?|撕毁"
    r"|([这此该本][张票行])?不要了?"
)
_AFTER_A_NUMBER = (
    r"^\d+([x×*]\d+|\W*(?![甲乙丙丁之]|流动)[\u4e00-\u9fff×]\D*|\((?!1\))\d+人?\)|['’′])$|^[新补改重疑]\D?\d+$"
    r"|^(\W+|x|[作报]?废票?|删除?|无效票?|错)\W?\d+$|^\d+(\W+|x)$|^\W\d+\W$"  # struck, ringed or flagged by a sign
    r"|^(?![流甲乙丙丁第分预旧样上党纪]|练习|测试|.?例|\D*[组箱团点场村])[\u4e00-\u9fff]{1,3}\W?\d+$"  # 撕毁1
)
_BEHIND = regex(r"\d[号张]?+\s*+((?![甲乙丙丁之A-Wa-w]|\D*[组箱团点场]\W?$)\D+)$")
_A_FLAW = regex("列席|旁听|特邀|破损|撕|有?记号|涂改|问题|争议|存疑|无章|签名|抽查|复核")
_A_HALL = 4096  # ballots
_ON_BOTH = r"\d号[^。]{0,30}(两[种类]|党委.{0,4}纪委)[^。，,]{0,8}(?<!部分)(无效|作废)"  # one sheet cannot show that
_IF_NONE = r"[如若]?(没有|无)的?，?[请则可]?(填写?\W?无\W?|不填|留空|跳过)"  # what a form tells its electors
_A_CHECK_LIST = "票号 是否已?(抽查|复核|核对|录入)"
_SIGNED = r"(录入|复核|核对|总?[监计唱]票)[人员][:：]? \w{2,3}"
_LETTERED, _SELDOM = regex(r"[A-Za-z]{1,2}-?(\d{1,9})"), 5  # ballots for each such 票号
_AS_MANY_AS = "所选人数(等于或少于|少于或等于|不超过)#为?有效[，,；;](多于|超过)#为?无效"  # the seats stand for #
_OF_A_ROSTER = ("身份证", "住址", "家庭住址")  # headings; the screen may be the hall's
_OF_THE_VOTE = "票|选|录|[迟未]到|列席|预备"
OTHER_PAPERS = "[议日流]程|名[册单]|签到|主持|办法|须知|座[位次]|简[历介]|分工"  # sheets that have words of their own


def unread_words(
    grid: Grid,
    piles: Sequence[Pile],
    contests: Sequence[Contest],
    tables: Sequence[Grid] = (),
    own: Sequence[str] = (),
    apart: Mapping[Cell, str] = {},
) -> list[Problem]:
    """Warn of remarks and notes in a sheet that were not followed.

    `tables` are what the `piles` were read from, where they stand in this sheet; `own` are words known already.
    Without any, as in what other systems export, only notes that point at something are shown. Cells that set
    rows `apart` are shown with them.
    """
    typists = dict(_typists(grid))
    astray = {cell: text for cell, text in typists.items() if _is_no_typist(text)}
    signed = {text for text in typists.values() if _is_a_signature(text)}
    cells = {**apart, **_remarks(tables, piles), **astray, **_within_numbers(tables, piles)}
    cells |= called_flawed(tables, piles)
    written = {name.name for pile in piles for name in pile.batch.write_ins}
    notes = grid.told(lambda text: not _HINTS.isdisjoint(text) and of_votes(text, contests, written))
    if notes.any():
        found = {grid.cell_of(row, at): grid.text(row, at) for at, row in np.argwhere(notes[grid.codes]).tolist()}
        cells |= found
    names = _standing(contests) if tables else []
    headings = _headings(grid, piles) if tables and own else ()
    in_heaps = bool(piles) and all(pile.batch.nth is not None for pile in piles)
    other = not tables and re.search(OTHER_PAPERS, grid.sheet)

    @cache
    def is_note(text: str) -> bool:
        if text in own or text in signed or text in PERSONAL or (in_heaps and folded(text) in SURE_TIMES):
            return False
        bare = re.sub(r"^\d\d?号", "", "".join(text.split()))
        if len(text.split()) > 1 and any(bare == who.key for one in contests for who in one.candidates):
            return False  # a name of two characters spaced to the width of three, or one under its number
        gone = any(name in text for contest in contests for name in contest.withdrawn or ())
        of_both = len(contests) > len({pile.contest.id for pile in piles}) > 0 and re.search(_ON_BOTH, text)
        return (
            bool(of_both)
            or (bool(own) and not other and _says_who_leaves(text, contests))
            or points(text, piles, names)
            or (bool(own) and not other and not gone and text not in headings and _is_unknown(text, piles, own))
        )

    rows = [*(texts_around(grid, piles) if tables else texts_around(without_addresses(grid, nameless=True), ()))]
    cells |= against_the_candidates(rows) if tables and own else {}
    around = _notes(rows, _standing(contests), wide=bool(own))
    lone = {cell: text for cell, text in around if is_note(text) and not of_spare_ballots(grid, cell, text)}
    read = {cell for pile in piles for cell in pile.beside(lone)} if tables and lone else ()
    cells |= {cell: text for cell, text in lone.items() if cell not in read}
    margins = [text for text in grid.margins if is_note(text) or of_votes(text, contests, written)]
    if tables:
        cells = unexplained(cells, piles) | other_numbers(tables, piles)
    against = other_marks(tables, piles)
    cells = {cell: text for cell, text in cells.items() if cell not in against}
    return [*told_of_other_marks(grid, against), *not_followed(grid, cells, margins)]


def _notes(rows: Iterable[dict[Cell, str]], names: Sequence[str], *, wide: bool) -> Iterator[tuple[Cell, str]]:
    """Yield what may be a note: words that have their row nearly to themselves, and in `wide` rows sentences.

    Of headings it is what stands in brackets; of rows that tell of people, the 备注 and what describes nobody.
    """
    people, private, remarks, personal = False, False, set[int](), set[int]()
    for row in rows:
        personal |= {cell[1] for cell, text in row.items() if text in PERSONAL}
        if len(row) == 2 and re.fullmatch(_A_CHECK_LIST, " ".join(row.values())):
            continue  # the answers below are what matters
        if (
            len(row) == 2
            and re.fullmatch(_SIGNED, " ".join(row.values()))
            and _is_a_signature(name := [*row.values()][1])
            and not _is_no_typist(name)
        ):
            continue
        if len(row) <= 2:
            people = people and len(row) == 2
            notes = ((cell, text) for cell, text in row.items() if len(text) > 2)
            yield from ((cell, text) for cell, text in notes if not (cell[1] in personal and describes(text)))
        elif wide and tells_of_people((texts := [*row.values()])[0], texts[1:]):
            yield from ((cell, text) for cell, text in row.items() if not (describes(text) or folded(text) in PERSONAL))
        elif wide:
            labels = {cell: folded(text[:_LONGEST]) for cell, text in row.items()}
            heads = [cell for cell, label in labels.items() if ballot_column(label) or is_write_in(label)]
            people = people or "姓名" in labels.values()
            listed = people or heads or noted_columns([*labels.values()]) or not {*names}.isdisjoint(labels.values())
            private = private or any(label.startswith(_OF_A_ROSTER) for label in labels.values())
            ours = not private or not {*names}.isdisjoint(labels.values())
            for cell, text in row.items():
                if cell in heads:
                    brackets = re.findall(r"[(（]([^()（）]{3,})", text)
                    yield from ((cell, note) for note in brackets if not re.fullmatch(_IF_NONE, note))
                elif len(text) > 4 and (not listed or (cell[1] in remarks and (ours or re.search(_OF_THE_VOTE, text)))):
                    yield cell, text
            remarks |= {cell[1] for cell in heads if labels[cell] == REMARK_HEADING}


def _remarks(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return each 备注 that is not known to be harmless, or calls a void ballot valid."""
    found: dict[Cell, str] = {}
    for table, pile in zip(tables, piles, strict=False):
        rows, column = pile.batch.rows, pile.batch.columns.get(REMARK_HEADING)
        if rows is not None and column is not None:
            rows = rows[: len(rows) - pile.batch.unlisted]
            codes = table.codes[column, rows]
            strange = table.among([code for code in table.used(codes) if code and not is_harmless(table.texts[code])])
            void = pile.void[: len(rows)]
            valid = table.among([code for code in table.used(codes[void]) if re.search(VALID, table.texts[code])])
            told = [*rows[strange[codes]].tolist(), *rows[void & valid[codes]].tolist()]
            found |= {table.cell_of(row, column): table.text(row, column) for row in told}
    return found


def _within_numbers(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return the few 票号 among plain ones that go on with words or a factor (7撕, 7x3). 7甲 is a ballot put in,
    unless it is just like 7."""
    found = {}
    for table, pile in zip(tables, piles, strict=False):
        rows, numbers, column = pile.batch.rows, pile.batch.numbers, pile.batch.columns.get(NUMBER_HEADING)
        if rows is not None and numbers and column is not None and not "".join(numbers).isdecimal():
            odd = {row: text for row, text in zip(rows.tolist(), numbers, strict=False) if not text.isdecimal()}
            marks = dict(zip(numbers, map(bytes, pile.batch.marks.T), strict=True)) if len(odd) <= _PUT_IN else {}
            for row, text in odd.items() if 2 * len(odd) < len(numbers) else ():
                again = marks.get(re.split(r"\D", text)[0], b"") == marks.get(text) and pile.batch.nth is None
                if (
                    again
                    or re.search(f"[*?!＊？！#＃]|{OF_A_HEAP}", text)
                    or re.search(_AFTER_A_NUMBER, str(number_key(text)))
                ):
                    found[table.cell_of(row, column)] = text
            told = (*_with_more_words(odd, len(numbers)), *_lettered(odd, numbers))
            found |= {table.cell_of(row, column): odd[row] for row in told}
    return found


def _lettered(odd: Mapping[int, str], numbers: Sequence[str]) -> list[int]:
    """Return the rows of the few 票号 that have a letter before a number of the plain series: F10 between 9 and 11.
    Another box has numbers of its own, or goes on behind the last; a single one may have come from there."""
    if _SELDOM * len(odd) > len(numbers):
        return []
    plain = {int(text) for text in numbers if text.isdecimal() and len(text) < 10}
    own = {row: int(said[1]) for row, text in odd.items() if (said := _LETTERED.fullmatch(text))}
    return (
        [*own] if len(own) > 1 and plain.isdisjoint(own.values()) and min(own.values()) < max(plain, default=0) else []
    )


def _with_more_words(numbers: Mapping[int, str], ballots: int) -> list[int]:
    """Return the rows of the few 票号 that go on with words (C37有记号), or begin with a flaw (破损1), where most have
    a team or a unit in them."""
    if not ballots <= 2 * len(numbers) <= 2 * _A_HALL:
        return []
    behind = {row: said[1] for row, text in numbers.items() if (said := _BEHIND.search(text))}
    ending = [*behind] if 2 * len(behind) < ballots else []
    beginning = [row for row, text in numbers.items() if _A_FLAW.match(text)]
    return ending + (beginning if 2 * len(beginning) < ballots else [])


def _headings(grid: Grid, piles: Sequence[Pile]) -> set[str]:
    """Return what stands right above the first ballots, in their width: a narrow table's headings are no notes."""
    top, found = grid.cell_of(0, 0)[0], set[str]()
    for pile in (pile for pile in piles if pile.batch.ballots and pile.batch.origin is not None):
        row = int(pile.cells[0][:, 0].max()) - top
        if 0 < row < grid.rows and grid.codes[grid.codes[:, row] != 0, row - 1].all():
            found.update(grid.row_texts(row - 1))
    return found


def _typists(grid: Grid) -> Iterator[tuple[Cell, str]]:
    """Yield once each text that stands where the names of those who typed belong."""
    for head in grid.rows_with(_TYPISTS.__contains__, HEADER_WITHIN, digits=False)[:1]:
        for column in (at for at, heading in enumerate(grid.row_texts(head)) if heading in _TYPISTS):
            for row in (np.unique(grid.codes[column, head:], return_index=True)[1] + head).tolist():
                yield grid.cell_of(row, column), grid.text(row, column)


def _is_a_signature(text: str) -> bool:
    return len(text) < 4 and _HINTS.isdisjoint(text)


def _is_no_typist(text: str) -> bool:
    sentence = len(text) > 4 and text.count(" ") >= 2 * text.isascii() and not is_routine(text)
    return sentence or re.search(DISAGREES, text) is not None


def _says_who_leaves(text: str, contests: Sequence[Contest]) -> bool:
    """Tell whether a text says of a candidate that they do not stand: 不, 参加 and 选举 are all usual words."""
    return speaks_against(text[:_LONGEST]) and any(name in text for name in _standing(contests))


def _is_unknown(text: str, piles: Sequence[Pile], names: Sequence[str]) -> bool:
    """Tell whether a text around the ballots says anything that is not known to leave them as they are."""
    text = text[:_LONGEST]
    if is_routine(text, names) or is_settled(text) or void_already(text, piles):
        return False
    seats = "|".join(str(pile.contest.seats) for pile in piles)
    rest = re.sub(f"{_NO_VOTES}|{_RULE}", "", re.sub(_AS_MANY_AS.replace("#", f"({seats})[人名]的?"), "", text))
    clauses = re.split("[,，。;；:：]", rest)
    return objects(rest) or not all(is_routine(clause, names) or is_harmless(clause) for clause in clauses)


def of_votes(text: str, contests: Sequence[Contest], written: set[str]) -> bool:
    """Tell whether a note adds or takes votes, or changes what somebody got; those `written` in have got theirs."""
    bare = fold(text)
    if len(text) > _LONGEST or text in (NUMBER_HEADING, VOID_HEADING, BLANK_BALLOT):
        return False
    if bare in written or is_settled(text):
        return False
    rest = re.sub(_NO_VOTES, "", bare)
    adds = re.fullmatch(_CORRECTS, bare) or re.search(_ADDS, rest) or (re.search(_SOME, rest) and says_void(rest))
    changes = re.search(_CHANGES, bare) and any(fold(name) in bare for name in _standing(contests))
    return bool(adds or changes) and not any(name in bare for name in written)


def _standing(contests: Sequence[Contest]) -> list[str]:
    return [who.name for one in contests for who in one.candidates if who.name not in (one.withdrawn or ())]


def not_followed(grid: Grid, cells: dict[Cell, str], margins: Sequence[str] = ()) -> list[Problem]:
    """Quote some cells, and texts of the page's margins, in one warning; `--verbose` has the rest."""
    if not cells and not margins:
        return []
    first = {telling(text): cell for cell, text in sorted(cells.items(), reverse=True)}
    order = sorted(first, key=lambda text: (len(first) > _NAMED and -weight(text), first[text]))
    shown: tuple[str | Message, ...] = tuple(f"{address(*first[text])}“{text}”" for text in order[:_NAMED])
    if len(first) > _NAMED:  # the first few may be harmless
        shown += (say("另有{count}种说法，都要看（加 --verbose）", count=len(first) - _NAMED),)
    printed = (say("页眉页脚“{text}”", text=quoted(text)) for text in margins[:_NAMED])
    found = say("有{count}处文字，计票时没有照它改：{notes}", count=len(cells) + len(margins), notes=(*shown, *printed))
    remedy = say("关系到票怎样算的，改录符号、张数、另选他人或整票无效；有人退出的，写 withdrawn；只是记一笔的，不用改")
    more = order[_NAMED:_PUT_IN]
    rest = (info("T885", grid.place(), say("还写着{note}", note=f"{address(*first[text])}“{text}”")) for text in more)
    return [warning("T885", grid.place(), found, remedy), *rest]
