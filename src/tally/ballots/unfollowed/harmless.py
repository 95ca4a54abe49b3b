"""Words beside a ballot that are known to leave it as it is (无关的备注): who checked it, how faint its ink is."""

from __future__ import annotations

import re

from tally.ballots.heaps.heaps_in_words import several_in_remark
from tally.ballots.remarks import (
    is_settled,
    says_blank,
)
from tally.domain.legend import fold
from tally.names.titles import is_likely_name

_HARMLESS = (
    r"(?!.*(记号|签名|破损|列席|特邀|抽出|交[给监总]|[录记放计][在到入]|[误错]|[移转送][交到]))(.*第\d+页|.{0,8}([组团箱村]|支部|社区))"
    r"|已(改|更正)|[主分]会场|[上下]午|\d+:\d\d"
    r"|[正 ]+[止下丅丁T一]?|\w{0,3}\W?画?正字\W?"
    r"|[^\w*※△▲★☆!#〃′\"“”'‘’↑↓]*|无(异常)?|正[常确]|合格|(?i:.k)|补录|(全部?|均)?(赞成|同意)|代写|(少选|只选|弃权(?=\d))了?([\d一二两三四五六]+[人名个])?"
    r"|(已|[两双]人)?(与原票)?([核复][对核]|录入?|抽查|唱票|对照)?[,，]?(与?原票)?(无误|一致|相符|√)?"
    r"|([字笔墨]迹|符号|画?圈)(比?较|[偏略稍很]|有点)?([淡浅轻小]|潦草|清[楚晰])(\W?但?[可能]以?辨认?)?"
    r"|用?(铅|钢|圆珠|签字|中性)笔(填写|[填写画划]票?)?的?|圈(画得)?不圆|(票面)?(有?(折痕|褶皱)|(有点|[起揉弄])?[皱折卷][了过]?(一?[角边])?)"
)
_CHECKED = r"\W?已经?核[对实查验]?[过了]?(无误|一致)?\W?"
_WHO, _DID = r"([^\W未没不待需要重漏错误多已]{2,3})", "已?(?:录入|复核|核对)"
_OF_FLAWS = "记号|标记|签[了名字]|盖章|破损|撕|列席|特邀|复印|存疑|待|涂|不清|模糊|预备"
DISAGREES = "不[符对一相]|对不上|不认可|(?<!没)有([误出]|[争异]议)"


def is_harmless(text: str) -> bool:
    """Tell whether words beside a ballot are known to leave it as it is."""
    who = re.fullmatch(rf"{_WHO}\s*{_DID}|{_DID}[人员]?\W+{_WHO}[)）]?", text.strip())
    if re.search(DISAGREES, text):
        return False
    if who and (is_likely_name(name := who[1] or who[2]) or name[0] in "老小" or name.isascii()):
        return True
    blank = says_blank(re.sub(_CHECKED, "", text))
    heap = several_in_remark(text) and not re.search(_OF_FLAWS, text)
    return bool(blank or is_settled(text) or heap or is_commonplace(text))


def is_commonplace(text: str) -> bool:
    """Tell whether words beside a ballot are, all of them, of the kind that says nothing of it.

    >>> [is_commonplace(text) for text in ("已核", "已核，字迹较淡", "已更正", "已核，有记号", "已更正为×")]
    [True, True, True, False, False]
    """
    return any(re.fullmatch(_HARMLESS, fold(words)) for words in (text, re.sub(_CHECKED, "", text)))
