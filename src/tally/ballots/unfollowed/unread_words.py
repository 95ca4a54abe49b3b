"""Words in a ballot file that no count follows, though whoever wrote them may believe that it does (T885).

What is known to contradict a ballot is refused (`remarks`). But no list of such words ends: so a 备注 beside a ballot
that counts in full is shown unless it is known to be harmless, and so is a note around the ballots.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache

import numpy as np

from tally.ballots.about_candidates import PERSONAL, tells_of_people
from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING, VOID_HEADING, ballot_column
from tally.ballots.ballot_numbers import number_key
from tally.ballots.equal_ballots import several_in_remark
from tally.ballots.form_headings import noted_columns
from tally.ballots.headings import BOOKKEEPING, HEADER_WITHIN, folded, is_write_in
from tally.ballots.remarks import (
    BLANK_BALLOT,
    Cell,
    Pile,
    is_settled,
    names_contest,
    says_blank,
    says_void,
    void_already,
)
from tally.ballots.unfollowed.noted_marks import other_marks
from tally.ballots.unfollowed.noted_numbers import of_spare_ballots, other_numbers
from tally.ballots.unfollowed.pointed_notes import points, texts_around
from tally.ballots.unfollowed.routine_words import is_routine, objects
from tally.domain.ballot import VOID_REASONS, Choice, VoidReason
from tally.domain.election import Contest
from tally.domain.legend import Mark, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, info, warning
from tally.domain.text_width import quoted
from tally.names.brackets import describes
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid
from tally.sheets.table import address

_NAMED = 3  # cells that a sentence names
_PUT_IN = 50  # ballots with a number such as 7甲; more are numbered in some way of their own
_LONGEST = 200  # characters of a note
_HINTS = frozenset("+删测撕补正票张行反错串调换倒为是投算计废退弃消撤要")  # no other text is worth a closer look
# Compiled when first needed: most sheets have no note.
_NUMBER = r"[\d一二两三四五六七八九十]{1,5}"
_HARMLESS = (
    r"已(改|更正)|.*第\d+页|.{0,8}([组团箱村]|支部|社区)|[主分]会场|[上下]午|\d+:\d\d"
    r"|[正 ]+[止下丅丁T一]?|\w{0,3}\W?画?正字\W?"
    r"|[^\w*※△▲★☆!#〃′\"“”'‘’↑↓]*|无(异常)?|正[常确]|合格|(?i:.k)|补录|(全部?|均)?(赞成|同意)|代写|(少选|只选|弃权(?=\d))了?([\d一二两三四五六]+[人名个])?"
    r"|(已|[两双]人)?(与原票)?([核复][对核]|录入?|抽查|唱票|对照)?[,，]?(与?原票)?(无误|一致|相符|√)?"
    r"|([字笔墨]迹|符号|画?圈)(比?较|[偏略稍很]|有点)?([淡浅轻小]|潦草|清[楚晰])(\W?但?[可能]以?辨认?)?"
    r"|用?(铅|钢|圆珠|签字|中性)笔(填写|[填写画划]票?)?的?|圈(画得)?不圆|(票面)?(有?(折痕|褶皱)|(有点|[起揉弄])?[皱折卷][了过]?(一?[角边])?)"
)
_CHECKED = r"\W?已经?核[对实查验]?[过了]?(无误|一致)?\W?"
_WHO, _DID = r"([^\W未没不待需要重漏错误多已]{2,3})", "已?(?:录入|复核|核对)"
_DISAGREES = "不[符对一相]|对不上|不认可|(?<!没)有([误出]|[争异]议)"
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
    rf"((?<!参)加|减|扣|补|另有|还有|[少多漏][计算记])[^,，。;；\d]{{0,8}}{_NUMBER}[票张]|另[选推].{{2,12}}{_NUMBER}票"
)
_SOME = rf"(最后|末尾?|[第前后]|以[上下]){_NUMBER}[张行]"
_CHANGES = "[录填写弄记][反错串]|对调|互换|颠倒|[应实改][为是投]|不[算计]|作废|退出|放弃|取消|撤回"
_CORRECTS = (
    r"\+\d{1,3}|[应实改][为是]\d+票?|补票数?|(更正|修正|调整)[后数]|已?删除|测试(票|数据)?|撕毁"
    r"|([这此该本][张票行])?不要了?"
)
_AFTER_A_NUMBER = (
    r"^\d+([x×*]\d+|\W*(?![甲乙丙丁之]|流动)[\u4e00-\u9fff×]\D*|\((?!1\))\d+\)|['’′])$|^[新补改重疑]\D?\d+$"
    r"|^(\W+|x|[作报]?废票?|删除?|无效票?|错)\W?\d+$|^\d+(\W+|x)$|^\W\d+\W$"  # struck, ringed or flagged by a sign
)
_OF_A_HEAP = "破损|记号|存疑|列席"
_VALID = (
    "(?<![不非])(认定|裁定|复核|核对|应|算|仍)[为是]?有效|(^|[,，])有效票?$|(?<![不未])(可以?|应当?|仍|照常)计入"
    "|(?<![不未])(照|仍然?)[计算]$|^(正常|合格)$|改判为?有效|其[余他它].{0,3}有效|^有效[,，]|(?<!全)部分无效"
    "|不(是|算|属于?)(记号|标记|破损|废票|无效)|不影响|不作废|(?<![不非否])(?<!不[是算])有效选?票?(计算?|处理)?$"
)
_OF_THE_ROW = rf"其中有?{_NUMBER}张|[录输]错|应[为是][○×√赞反弃]|不要|{_VALID}"  # what no ballot explains
_OF_OTHERS = (
    r"[上下前后][一两二三几\d面]+[张行]|\d号|\d[-—–~至到]\d|以[上下]|[上下]同|也[是一算]|其实|实际"
    "|[敲点按录输][错多成反]|[多误][录敲点按输标]|恢复"
)
_OF_THE_PAPER = (
    "[画划圈勾钩叉涂撕破损污残缺皱湿签写字名章印废○×√]|记号|标记|符号|[超多另全]选|选[了多]|无效|辨|不清|模糊"
    "|[裁认待]定|存疑|监票|本次|选票|空白|赞成|反对|弃权"
)
_WAITS = (
    "待|暂|未定|存疑|有疑|[交请问报给].{0,3}监票|[未没]有?([交录收找]|送)|[丢遗][了失]|凑|占位"
    "|找不|不见|^缺[票失少]?$|[缺空跳]号|[无没]有?[此这]"  # a row that stands in for a missing ballot
)
_OF_THE_WHOLE = "^[^不非]*(签名|有记号|[未没]有?盖章|撕毁|复印)"
_OF_A_PART = (
    r"(一[栏格处]|[一1]个?人|部分|另选.{0,5})的?(符号)?(看不清|无法辨|模糊)|符号清[楚晰]|写了另选"  # voids no ballot
)
_OF_THE_OTHER = "两[张种]选?票[都均]|[党纪]委(委员)?的?选?票[也上]?(有|无效|作废)"
_ON_BOTH = r"\d号[^。]{0,30}(两[种类]|党委.{0,4}纪委)[^。，,]{0,8}(?<!部分)(无效|作废)"  # one sheet cannot show that
_A_CHECK_LIST = "票号 是否已?(抽查|复核|核对|录入)"
_SIGNED = r"(录入|复核|核对|总?[监计唱]票)[人员][:：]? \w{2,3}"
_A_SIGN = "^[^没未无不]*[○√圈勾钩]"
_UNCLEAR = "不清|模糊|涂|划[掉去]|难辨"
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
    written = {name.name for pile in piles for name in pile.batch.write_ins}
    notes = grid.told(lambda text: not _HINTS.isdisjoint(text) and of_votes(text, contests, written))
    if notes.any():
        found = {grid.cell_of(row, at): grid.text(row, at) for at, row in np.argwhere(notes[grid.codes]).tolist()}
        cells |= found
    names = _standing(contests) if tables else []
    headings = _headings(grid, piles) if tables and own else ()
    other = not tables and re.search(OTHER_PAPERS, grid.sheet)

    @cache
    def is_note(text: str) -> bool:
        if text in own or text in signed:
            return False
        gone = any(name in text for contest in contests for name in contest.withdrawn or ())
        of_both = len(contests) > len({pile.contest.id for pile in piles}) > 0 and re.search(_ON_BOTH, text)
        return (
            bool(of_both)
            or points(text, piles, names)
            or (bool(own) and not other and not gone and text not in headings and _is_unknown(text, piles, own))
        )

    around = _notes(texts_around(grid, piles if tables else ()), _standing(contests), wide=bool(own))
    lone = {cell: text for cell, text in around if is_note(text) and not of_spare_ballots(grid, cell, text)}
    read = {cell for pile in piles for cell in pile.beside(lone)} if tables and lone else ()
    cells |= {cell: text for cell, text in lone.items() if cell not in read}
    margins = [text for text in grid.margins if is_note(text) or of_votes(text, contests, written)]
    if tables:
        cells = _unexplained(cells, piles) | other_marks(tables, piles) | other_numbers(tables, piles)
    return not_followed(grid, cells, margins)


def _notes(rows: Iterable[dict[Cell, str]], names: Sequence[str], *, wide: bool) -> Iterator[tuple[Cell, str]]:
    """Yield what may be a note: words that have their row nearly to themselves, and in `wide` rows sentences.

    Of headings it is what stands in brackets; of rows that tell of people, the 备注 and what describes nobody.
    """
    people, remarks, personal = False, set[int](), set[int]()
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
            for cell, text in row.items():
                if cell in heads:
                    yield from ((cell, note) for note in re.findall(r"[(（]([^()（）]{3,})", text))
                elif len(text) > 4 and (not listed or cell[1] in remarks):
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
            void = rows[(codes != 0) & pile.void[: len(rows)]].tolist()
            told = [
                *rows[strange[codes]].tolist(),
                *(row for row in void if re.search(_VALID, table.text(row, column))),
            ]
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
                    or re.search(f"[*?!＊？！]|{_OF_A_HEAP}", text)
                    or re.search(_AFTER_A_NUMBER, str(number_key(text)))
                ):
                    found[table.cell_of(row, column)] = text
    return found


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
    return sentence or re.search(_DISAGREES, text) is not None


def _is_unknown(text: str, piles: Sequence[Pile], names: Sequence[str]) -> bool:
    """Tell whether a text around the ballots says anything that is not known to leave them as they are."""
    text = text[:_LONGEST]
    if is_routine(text, names) or is_settled(text) or void_already(text, piles):
        return False
    rest = re.sub(f"{_NO_VOTES}|{_RULE}", "", text)
    clauses = re.split("[,，。;；:：]", rest)
    return objects(rest) or not all(is_routine(clause, names) or is_harmless(clause) for clause in clauses)


def _unexplained(found: dict[Cell, str], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Leave out words that describe the ballot beside them where it is void, in doubt, or has a name written in."""
    for pile in piles if found else ():
        in_doubt = np.asarray((pile.batch.marks >= Mark.ILLEGIBLE).any(axis=0))
        unusual = pile.void | in_doubt
        names = {name.ballot: name.name for name in pile.batch.write_ins}
        unusual[[*names]] = True
        unsigned = {name.ballot for name in pile.batch.write_ins if name.choice is Choice.UNMARKED}
        for cell, ballots in pile.beside(found).items():
            text, reason = (
                fold(found[cell]),
                (pile.batch.void[ballots] == 1 + VOID_REASONS.index(VoidReason.OTHER)).any(),
            )
            written = (names.get(ballot) for ballot in ballots)
            explains = (
                reason
                or re.search(_OF_THE_PAPER, text)
                or is_routine(text)
                or any(name and name in text for name in written)
            )
            # Nobody is asked about a void ballot, though it may only be parked, or one of its ○ too many be unclear.
            waits = _WAITS if pile.batch.void[ballots].any() else f"{_WAITS}|{_UNCLEAR}"
            if pile.void[ballots].any() and re.search(waits, text) and not in_doubt[ballots].any():
                continue
            if pile.batch.void[ballots].any() and any(text == who.key for who in pile.contest.candidates):
                continue  # one cell, then, and not the whole ballot
            if pile.batch.void[ballots].any() and re.search(_OF_A_PART, text):
                continue
            if len(piles) == 1 and re.search(_OF_THE_OTHER, text) and not names_contest(text, pile.contest):
                continue  # which stands in another sheet
            if in_doubt[ballots].any() and not pile.void[ballots].any() and re.search(_OF_THE_WHOLE, text):
                continue  # a ruling on the cell in doubt would not answer that
            if unsigned.intersection(ballots) and re.search(_A_SIGN, text) and not pile.void[ballots].any():
                continue  # which belongs into the column of signs
            if not names_contest(text, pile.contest) and any(names_contest(text, one.contest) for one in piles):
                continue  # the other ballot of this row
            if unusual[ballots].any() and explains and not re.search(f"{_OF_THE_ROW}|{_OF_OTHERS}", text):
                del found[cell]
    return found


def is_harmless(text: str) -> bool:
    """Tell whether words beside a ballot are known to leave it as it is."""
    who = re.fullmatch(rf"{_WHO}\s*{_DID}|{_DID}[人员]?\W+{_WHO}[)）]?", text.strip())
    if re.search(_DISAGREES, text):
        return False
    if who and (is_likely_name(name := who[1] or who[2]) or name[0] in "老小" or name.isascii()):
        return True
    blank = says_blank(re.sub(_CHECKED, "", text))
    return bool(blank or is_settled(text) or several_in_remark(text) or is_commonplace(text))


def is_commonplace(text: str) -> bool:
    """Tell whether words beside a ballot are, all of them, of the kind that says nothing of it.

    >>> [is_commonplace(text) for text in ("已核", "已核，字迹较淡", "已更正", "已核，有记号", "已更正为×")]
    [True, True, True, False, False]
    """
    return any(re.fullmatch(_HARMLESS, fold(words)) for words in (text, re.sub(_CHECKED, "", text)))


def of_votes(text: str, contests: Sequence[Contest], written: set[str]) -> bool:
    """Tell whether a note adds or takes votes, or changes what somebody got; those `written` in have got theirs."""
    bare = fold(text)
    if len(text) > _LONGEST or text in (NUMBER_HEADING, VOID_HEADING, BLANK_BALLOT):
        return False
    if is_settled(text) or any(name in bare for name in written):
        return False
    rest = re.sub(_NO_VOTES, "", bare)
    if re.fullmatch(_CORRECTS, bare) or re.search(_ADDS, rest) or (re.search(_SOME, rest) and says_void(rest)):
        return True
    return re.search(_CHANGES, bare) is not None and any(fold(name) in bare for name in _standing(contests))


def _standing(contests: Sequence[Contest]) -> list[str]:
    return [who.name for one in contests for who in one.candidates if who.name not in (one.withdrawn or ())]


def not_followed(grid: Grid, cells: dict[Cell, str], margins: Sequence[str] = ()) -> list[Problem]:
    """Quote some cells, and texts of the page's margins, in one warning; `--verbose` has the rest."""
    if not cells and not margins:
        return []
    first = {quoted(text): cell for cell, text in sorted(cells.items(), reverse=True)}
    shown: tuple[str | Message, ...] = tuple(
        f"{address(*first[text])}“{text}”" for text in sorted(first, key=first.__getitem__)[:_NAMED]
    )
    if len(first) > _NAMED:  # the first few may be harmless
        shown += (say("另有{count}种说法，都要看（加 --verbose）", count=len(first) - _NAMED),)
    printed = (say("页眉页脚“{text}”", text=quoted(text)) for text in margins[:_NAMED])
    found = say("有{count}处文字，计票时没有照它改：{notes}", count=len(cells) + len(margins), notes=(*shown, *printed))
    remedy = say("关系到票怎样算的，改录符号、张数、另选他人或整票无效；有人退出的，写 withdrawn；只是记一笔的，不用改")
    more = sorted(first, key=first.__getitem__)[_NAMED:_PUT_IN]
    rest = (info("T885", grid.place(), say("还写着{note}", note=f"{address(*first[text])}“{text}”")) for text in more)
    return [warning("T885", grid.place(), found, remedy), *rest]
