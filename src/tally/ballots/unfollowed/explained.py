"""Words that only tell why the ballot beside them is void or in doubt (说明票面的备注), and those that say more."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from functools import cache

import numpy as np

from tally.ballots.remarks import (
    Cell,
    Pile,
    names_contest,
)
from tally.ballots.unfollowed.routine_words import is_routine
from tally.domain.ballot import VOID_REASONS, Choice, VoidReason
from tally.domain.legend import Mark, fold

NUMBER = r"[\d一二两三四五六七八九十]{1,5}"
OF_A_HEAP = "破损|记号|存疑|列席"
VALID = (
    "(?<![不非])(认定|裁定|复核|核对|应|算|仍)[为是]?有效|(^|[,，])有效票?$|(?<![不未])(可以?|应当?|仍|照常)计入"
    "|(?<![不未])(照|仍然?)[计算]$|^(正常|合格)$|改判为?有效|其[余他它].{0,3}有效|^有效[,，]|(?<!全)部分无效"
    "|不(是|算|属于?)(记号|标记|破损|废票|无效)|不影响|不作废|(?<![不非否])(?<!不[是算])有效选?票?(计算?|处理)?$"
)
_OF_THE_ROW = rf"其中有?{NUMBER}张|[录输]错|应[为是][○×√赞反弃]|不要|{VALID}"  # what no ballot explains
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
_BEYOND_A_NAME = "[划涂擦勾][掉去]|划了.{0,2}[线杠]|(?<![未不没无])([超多]选|有标记|破损)|不是本次"
_FURTHER = "[还又再](另选|[写有])|(另选|写)了?[两二三23][个名人]"
_A_SIGN = "^[^没未无不]*[○√圈勾钩]"
_LONGEST = 200  # characters; one text may stand beside thousands of ballots
_UNCLEAR = "不清|模糊|涂|划[掉去]|难辨"


def unexplained(found: dict[Cell, str], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Leave out words that describe the ballot beside them where it is void, in doubt, or has a name written in."""
    routine = cache(is_routine)
    for pile in piles if found else ():
        in_doubt = np.asarray((pile.batch.marks >= Mark.ILLEGIBLE).any(axis=0))
        unusual = pile.void | in_doubt
        names: dict[int, list[str]] = {}
        for name in pile.batch.write_ins:
            names.setdefault(name.ballot, []).append(name.name)
        unsigned = {name.ballot for name in pile.batch.write_ins if name.choice is Choice.UNMARKED}
        for cell, ballots in pile.beside(found).items():
            text, reason = (
                fold(found[cell][:_LONGEST]),
                (pile.batch.void[ballots] == 1 + VOID_REASONS.index(VoidReason.OTHER)).any(),
            )
            written = {name for ballot in ballots for name in names.get(ballot, ())}
            explains = (
                reason
                or re.search(_OF_THE_PAPER, text)
                or routine(text)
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
            if not unusual[ballots].any() and (not written or _says_more(text, written)):
                continue  # a name written in explains no more than itself
            if unsigned.intersection(ballots) and re.search(_A_SIGN, text) and not pile.void[ballots].any():
                continue  # which belongs into the column of signs
            if not names_contest(text, pile.contest) and any(names_contest(text, one.contest) for one in piles):
                continue  # the other ballot of this row
            if explains and len(found[cell]) <= _LONGEST and not re.search(f"{_OF_THE_ROW}|{_OF_OTHERS}", text):
                del found[cell]
    return found


def _says_more(text: str, written: Collection[str]) -> bool:
    """Whether words beside a valid ballot tell of more than the names `written` on it: a flaw, or further names."""
    further = re.search(_FURTHER, text) and len(written) == 1 and not any(name in text for name in written)
    return bool(further or re.search(f"{_OF_THE_WHOLE}|{_BEYOND_A_NAME}", text))
