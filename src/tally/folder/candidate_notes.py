"""What a list of candidates, or the roster, notes of somebody (备注) who may stand no longer.

That can be worded in endless ways. So a remark is shown unless it is known to describe a person.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from tally.domain.legend import DITTO
from tally.domain.people import Candidate
from tally.domain.regex import regex
from tally.folder.bars import bar, barred_alone
from tally.folder.columns import Row
from tally.folder.leaving_words import (
    DENIES,
    FAILS,
    GONE,
    LEAVES,
    STRUCK_OFF,
    TAKEN_OFF,
    denies,
    is_no_description,
    puts_in_doubt,
    speaks_against,
)
from tally.folder.proposed_posts import without_a_seat
from tally.folder.side_notes import side_notes
from tally.names.brackets import describes
from tally.names.normalise import NOTE, normalise
from tally.sheets.looks.colours import is_greyed, is_red
from tally.sheets.table import Table

_STATE = regex(
    "状态|去留|提名情况|说明|变动|^(调整|[更替]换|改)[为成]?$|参选|资格|审查|考察|结论|意见|是否.*(候选|提名)"
)  # headings
_PASSES = regex("[√是有1]|通过|同意|正式|合格")
_STANDING = regex(
    "[候参当]选|结果|状态|正式|批复|[审报]批|批准|同意|确定|列入|上票|序号|票上?的?[顺次]序|类[别型]|性质|资格|被选举权|^(是否|已)提名$"
    "|(通过|审[定议]|入[围选]|确认)(?!时间|日期|后备)|(调整|修改|更正)后|最[终新]|定稿"
)  # headings
_OF_MOVES = regex("进退|去留|留转|(调整|安排|使用)(意见|建议|方案)")  # headings
_MOVES_OUT = regex("拟?(退任?|转[出任岗]?|去|改非|改任(非领导|.级).{0,4}|转任职级.{0,4}|退休|退二线|另有任用)")
_CHOSEN = regex("^(是否)?(列为|作为|确定为)?(正式候选人|列入选票|上票)$|^(是否|已)提名$")  # headings
_LATER_STAGE = regex("(候选人)?预备人选|正式(候选人|人选)")
_IN_A_WORD = ("落选", "未入围", "淘汰", "退", "撤", "删", "已撤", "已删")
_SAYS_NOTHING_ELSE = regex("(本人)?已?(退[出选]|撤[回下换]|放弃|剔除|删[除去]|划[去掉]|取消)了?")  # in any column
_YES = ("是", "√", "已", "1", "Y", "y", "✓", "✔", "☑")
_STAYS = regex("[不未没无否]|正常|继续|参[选加]|保留|(?i:false|n)")
_OF_THE_RIGHT = regex("被选举权|资格|是否(为?预备|正式|转正|列席)")  # headings
_OF_FULL_MEMBERS = regex("(是否)?(正式党员|有?被选举权)")  # headings
_OF_A_LIFE = regex("次数|[上历往]一?届|首次|初次|连任|[职执从专]业.{0,2}资格|教师资格|期满(时间|日期)")  # headings
_TELLS_A_LIFE = regex("(简历|表现|[业实]绩|奖[惩励]|荣誉)(情况)?$")  # headings
_POINTS = regex(
    r"[\d一二三四五六七八九十]号|序号\d|第.{1,2}[位名行]|最后|[*＊※△▲★☆#]|斜体|[粗色线]|标[红黄灰]|[红灰]字|括号"
)
_IN_PLACE_OF = regex(  # it is the other one who has left
    r"^[系现]?(?:[接顶代]替|接任)(?![人者为:：])[^，,；;。]{1,12}的[^，,；;。由被后（(]{2,3}(?:同志)?(?:[，,；;。]|$)"
)
_OF_NO_CANDIDATE = regex("另选|列席|^群众$")  # in brackets behind a name
_SIGNED = regex(r"(?!.?[选出]人)\w{2,3}人[:：]")
_MERGED = 50  # columns
_LONGEST = 20  # characters; longer texts in columns of other names tell of a life


def unread_notes(table: Table, rows: Sequence[Row]) -> list[tuple[str, ...]]:
    """Return what sets each row apart in the columns that are not read: in one of remarks, and in any other where
    most rows have the same, or nothing."""
    notes: list[tuple[str, ...]] = [()] * len(rows)
    merged = sorted({area.first_column for area in table.merged})[:_MERGED]
    for at in sorted({*range(max(map(len, table.rows)))} - {*rows[0].columns.values()}) if rows else ():
        shown = table.merged_down(at, rows[0].number) if at in merged else {}
        texts = by_group([shown.get(row.number) or table.text(row.number, at) for row in rows])
        [(usual, times)] = Counter(texts).most_common(1)
        most = 2 * times > len(rows)
        headings = "".join(table.text(row, at) for row in range(rows[0].number))
        if _OF_A_LIFE.search(table.text(rows[0].number - 1, at)):
            continue
        if most or "备注" in headings or _STATE.search(headings):
            plain = ("", usual if most else "")
            head = table.text(rows[0].number - 1, at)
            head = f"{head}党员" if head == "预备" else head
            telling = DENIES.search(head) or LEAVES.search(head) or (most and _OF_THE_RIGHT.search(head))
            asked = f"{head}：" if telling else ""  # a tick says nothing by itself
            if most and usual in _YES and _OF_FULL_MEMBERS.fullmatch(head):  # there no tick says something
                asked, texts = f"{head}：", [text or "无" for text in texts]
            notes = [
                known if text in plain else (*known, asked + text) for known, text in zip(notes, texts, strict=True)
            ]
    return notes


def by_group(texts: list[str]) -> list[str]:
    """Fill a column down that names each group beside its first person alone, beginning with those who have a vote;
    and any column where it says 同上.

    >>> by_group(["正式党员", "", "预备党员", ""]), by_group(["", "预备党员", ""])
    (['正式党员', '正式党员', '预备党员', '预备党员'], ['', '预备党员', ''])
    """
    grouped = texts[0] in ("正式党员", "正式代表", "正式") and texts[1:2] == [""]

    def held(last: str, text: str) -> str:
        return last if text.strip() in DITTO or (grouped and not text) else text

    return [*accumulate(texts, held)]


def put_out_of_use(table: Table, rows: Sequence[Row]) -> Iterator[Row]:
    """Yield the rows that are hidden, and the one or two whose names have a colour where the others' have none;
    or more, if that is grey or red.

    Leaders are set off by colour too, but they stand for a post, and first.
    """
    dresses = [table.colours.get((row.number, row.columns["name"])) for row in rows]
    few = len(rows) - dresses.count(None) <= min(2, len(rows) // 3)
    out = [at for at, dress in enumerate(dresses) if dress and (is_greyed(dress) or is_red(dress))]
    striped = dresses[2:] == dresses[:-2]
    others_plain, leading = len(out) + dresses.count(None) == len(rows), out == [*range(len(out))]
    few |= 2 * len(out) < len(rows) and others_plain and not (leading or striped)
    for row, dress in zip(rows, dresses, strict=True):
        if row.number in table.hidden_rows or (few and dress and not row["post"].endswith("书记")):
            yield row


def doubting_notes(table: Table, rows: Sequence[Row], candidates: Sequence[Candidate]) -> Iterator[str]:
    """Yield for each candidate the note that puts the candidacy in doubt, empty where there is none."""
    listed = {row.number for row in rows}
    around = [(at, text) for n, row in enumerate(table.rows) if n not in listed for at, text in enumerate(row) if text]
    above = (
        cell for n, row in enumerate(table.rows[: max(listed, default=0)]) if n not in listed for cell in enumerate(row)
    )
    over = [(at, text) for at, text in above if not _OF_A_LIFE.search(text)]
    heads = [(at, text) for at, text in over if len(text) <= 8]
    questions = [(at, text) for at, text in over if 8 < len(text) <= _LONGEST and re.search("是否.*(?<!代表)$", text)]
    states = {at for at, text in heads if _STATE.search(text)}
    headed = {at for at, _ in around}
    leaving = {at: text for at, text in heads if LEAVES.search(text) and not _POINTS.search(text)}  # 是否退出
    read = {*rows[0].columns.values()} if rows else ()
    standing = [(at, text) for at, text in (*heads, *questions) if at not in read and _STANDING.search(text)]
    moving = [(at, text) for at, text in heads if _OF_MOVES.search(text)]
    odd = dict((*_not_chosen(table, rows), *_odd_ones(table, rows, standing))) if rows else {}
    lives = {at for at, text in around if _OF_A_LIFE.search(text) or _TELLS_A_LIFE.search(text)}
    barred = barred_alone(table, listed, but=lives)
    common = Counter(text.strip() for row in rows for text in {*table.rows[row.number]})
    unseated = without_a_seat(candidates)
    aside = [*side_notes(table, rows, denies)]
    replaced = [said[0] for text in common if (said := _IN_PLACE_OF.match(text)) and denies(said[0])]
    for row, who in zip(rows, candidates, strict=True):
        taken = {*row.columns.values(), *(one.column for one in aside if row.number in one.rows)}
        unread = {at: text.strip() for at, text in enumerate(table.rows[row.number]) if at not in taken}
        own = [*(table.text(row.number, at) for at in row.columns.values()), *unread.values()]
        named = [text for _, text in around[:100] if who.name in text and not _SIGNED.match(text)]
        gone = min((said for said in replaced if who.name in said), default="")
        named += (one.words for one in aside if one.of is row)
        remarks = [who.remark, *named, *(text for at, text in unread.items() if at in states or at not in headed)]
        remarks += (text for text in unread.values() if FAILS.fullmatch(text))
        moves = (f"{head}：{unread[at]}" for at, head in moving if _MOVES_OUT.fullmatch(unread.get(at, "")))
        remarks += (unread[at] for at, _ in standing if unread.get(at) in _IN_A_WORD)
        remarks += [who.post] if DENIES.search(who.post) else []
        remarks += (text for text in own if len(text) <= 2 * _LONGEST and GONE.search(text))
        posts = (note for text in own if len(text) <= 2 * _LONGEST for note in NOTE.findall(text))
        remarks += (taken_off := [note for note in posts if TAKEN_OFF.search(note)])
        remarks += _on_probation(who.introduction.get("awards", ""))
        others = [who.distinction, who.post, *(text for text in unread.values() if len(text) <= _LONGEST)]
        others += (heading for at, heading in leaving.items() if _affirms(unread.get(at, "")))
        others += (said[0] for text in own if (said := STRUCK_OFF.search(text)))
        remarks, others = ([_IN_PLACE_OF.sub("", text) for text in texts] for texts in (remarks, others))
        rare = (text for text in remarks if text and common[text] <= max(len(rows) // 2, 1))
        noted = (who.remark, *named, *taken_off)  # what further columns say is quoted under the result
        unknown = (text for text in rare if (puts_in_doubt if text in noted else is_no_description)(text))
        leaves = next(filter(LEAVES.search, filter(None, (*remarks, *others))), "")
        leaves = leaves or next(filter(_SAYS_NOTHING_ELSE.fullmatch, map(str.strip, own)), "")
        known = leaves or gone or next(unknown, "") or _in_brackets(row, who) or odd.get(row.number)
        yield known or barred.get(row.number) or next(moves, who.post if who in unseated else "")


def somebody_left(table: Table, candidates: Sequence[Candidate]) -> str:
    """Return a note round a list that withdraws somebody without a name: by number, by a star, by how a row looks."""
    notes = ("".join(row) for row in table.rows if sum(map(bool, row)) <= 2)
    said = (note for note in notes if speaks_against(note) and _POINTS.search(note))
    return next((note for note in said if not any(who.name in note for who in candidates)), "")


def called_written_in(table: Table, candidates: Sequence[Candidate]) -> list[Candidate]:
    """Return those whom their row calls 另选他人: somebody has added them to the list after the vote."""
    rows = (
        row
        for row in table.rows
        if any(re.fullmatch(r"\W*另选(他?人员?|的)?\W*", text) for text in row if len(text) < 9)
    )
    keys = {normalise(text).key for row in rows for text in row if len(text) <= _LONGEST}
    return [who for who in candidates if who.key in keys]


def _on_probation(awards: str) -> list[str]:
    """Return the bar, and no other word, of what a list says under 奖惩, unless it is said to be over.

    >>> [*map(_on_probation, ("受留党查看一年处分", "2015年留党察看，2016年恢复党员权利", "从未受过留党察看处分"))]
    [['留党查看'], [], []]
    """
    words = "" if re.search("恢复|解除|期满|撤销处分", awards) else bar(awards)
    return [words] if re.fullmatch("留党.看|留察|开除党籍|留置", words) else []


def _affirms(text: str) -> bool:
    """Whether a cell under 退选日期, 退出原因 or 是否退出 says that it is so."""
    return text in _YES or (len(text) > 1 and text[0].isalnum() and not _STAYS.match(text))


def _odd_ones(table: Table, rows: Sequence[Row], headings: Iterable[tuple[int, str]]) -> Iterator[tuple[int, str]]:
    """Yield the one or two rows that lack what all others have under a heading such as 正式候选人, with both words."""
    for at, heading in headings:
        texts = [table.text(row.number, at).strip() for row in rows]
        kinds = ["0" if text.isdecimal() and {*texts} != {"0", "1"} else text for text in texts]
        [(usual, times)] = Counter(kinds).most_common(1)
        if usual and len(rows) - times <= min(2, len(rows) // 3):
            odd = ((row, text) for row, text, kind in zip(rows, texts, kinds, strict=True) if kind != usual)
            for row, text in odd:
                lacks = not any(map(str.isalnum, text)) and (text or usual != "0" or "票" in heading)
                lacks = lacks or (usual in ("正式", "正式候选人", "正式人选") and not re.search("正式|书记", text))
                if lacks or puts_in_doubt(text) or (_PASSES.fullmatch(usual) and usual not in text):
                    yield row.number, f"{heading}：{text or '—'}"


def _not_chosen(table: Table, rows: Sequence[Row]) -> Iterator[tuple[int, str]]:
    """Yield those of a long list, however many, who were not carried on: no tick under 列为正式候选人, or 初步人选
    where others are called more, or not named again under such a heading."""
    headings = enumerate(map(str.strip, table.rows[rows[0].number - 1]))
    for at, heading in (one for one in headings if _STANDING.search(one[1])):
        shown = table.merged_down(at, rows[0].number)
        texts = by_group([shown.get(row.number) or table.text(row.number, at) for row in rows])
        ticked = _CHOSEN.search(heading) and any(text in _YES for text in texts)
        staged = any(map(_LATER_STAGE.fullmatch, texts))
        again = {normalise(text).key for text in texts if len(text) <= _LONGEST}
        absent = [row for row in rows if normalise(row["name"]).key not in again]
        if 2 * len(absent) < len(rows) and not _OF_A_LIFE.search(heading) and "本人" not in heading:  # signatures
            yield from ((row.number, f"{heading}：—") for row in absent)
        for row, text in zip(rows, texts, strict=True):
            if (ticked and not any(map(str.isalnum, text)) and text not in _YES) or (staged and "初步" in text):
                yield row.number, f"{heading}：{text or '—'}"


def _in_brackets(row: Row, who: Candidate) -> str:
    """Return what stands in brackets in the cell of a name, unless it describes the person or tells namesakes apart."""
    name = normalise(row["name"])
    known = (
        not name.note or who.key != name.key or describes(name.note, (replace(who, distinction=row["distinction"]),))
    )
    return "" if known and not _OF_NO_CANDIDATE.search(name.note) else name.note
