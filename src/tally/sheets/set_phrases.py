"""The set phrases of forms (表格套话), known by their words and not by their wording: 单位负责人签字, 此页无其他人员.

People combine a few dozen words in endless ways. A text made of nothing else has no room for a name.
"""

from __future__ import annotations

import re

from tally.domain.regex import regex

_SIGNS = regex("签[字名章署]|盖章|[公印]章|负责(人|同志)")
_CLOSES = regex(
    "^(以下|下面|下方|下|[此本][页表行处]|其余|余下).*(无|没有|空白|略)|(名单|到此|本表|以上).*(结束|完毕?|为止)$"
)
_OF_A_BALLOT = regex(
    "[无有]|空白|其[他它]|本人|代表(?!团)|党员|候选|选举人|^(签署|印章)"
)  # 无公章 and 代表签名 say why one is void
_COUNTS = regex("[总人]数|名额|[合共总小]计|共有?#|#[人名位]")
_WORD = regex(
    "签字|签名|签章|签署|盖章|公章|印章|加盖|确认|意见|负责|主要|分管|领导|同志|书记|主任|主席|组长|团长|部长|镇长|乡长|秘书"
    "|单位|部门|党委|纪委|党工委|纪工委|组织|支部|街道|上级|县委|区委|市委|换届|选举|办公室|大会|党政|党建|小组"
    "|审核|审批|审查|填报|填表|呈报|报送|上报|制表|经办|复核|监票|计票|工作|本人"
    "|以下|以上|下面|下方|上述|其余|余下|其他|其它|其中|没有|空白|省略|从略|内容|正文|记录|数据|人员|名单|到此|结束|完毕|为止"
    "|总数|人数|名额|合计|共计|总计|小计|候选|人选|委员|代表|党员|正式|初步|提名|应选|差额|实有|全部|少数民族"
    "|本|此|页|表|行|栏|处|办|部|团|镇|乡|党|副|总|人|名|位|男|女|共|有|无|为|均|及|并|的|下|略|完|#"
)
_LONGEST = 4  # characters of a word
_FIGURE = regex(r"[\d一二两三四五六七八九十]+(?=[人名位])|\d+$")


def signs_or_closes(text: str) -> bool:
    """Whether a text asks for a signature, or says that nothing follows.

    >>> [*map(signs_or_closes, ("主要领导签字", "(此页无其他人员)", "其余略", "以下无效", "王略", "甲一未签字"))]
    [True, True, True, False, False, False]
    >>> any(map(signs_or_closes, ("无公章", "有签名", "以下无印章", "本人签名")))
    False
    """
    bare = "".join(filter(str.isalnum, text))
    of_the_form = not _OF_A_BALLOT.search(bare) if _SIGNS.search(bare) else _CLOSES.search(bare)
    return bool(of_the_form) and _is_made_of_them(bare)


def counts_people(text: str) -> bool:
    """Whether a text says how many people a list has.

    >>> [*map(counts_people, ("候选人总数", "以上候选人共九名,其中女2名", "党三名", "甲一等9人"))]
    [True, True, False, False]
    """
    bare = _FIGURE.sub("#", re.sub(r"[\W_]", "", text))
    return len(bare) > 3 and _COUNTS.search(bare) is not None and _is_made_of_them(bare)


def _is_made_of_them(text: str) -> bool:
    ends = {0}
    for at in range(len(text)):
        if at in ends:
            ends.update(end for end in range(at + 1, at + _LONGEST + 1) if _WORD.fullmatch(text[at:end]))
    return len(text) in ends
