"""Which of many texts to show first (先看哪几句), where the screen has room for a few. It decides no figure."""

from __future__ import annotations

import re
from itertools import islice

from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.leaving_words import STANDS_NO_MORE

_UNDOES = regex(
    "[录填写记抄弄][反错串]|[反串]了|[漏错多少][录计]|剔除|作废|存疑|退出|不再[作参是]|对调|颠倒|[互调]换|错了?一?[行列格位]|未盖"
    "|另[表行]统?计|未录|没有?(来得及)?录(?![错反串重])"
    f"|{STANDS_NO_MORE}"
    "|放弃|取消.{0,8}资格|没盖|演练|复印件|列席.{0,4}投[了的]|(应选|[应实]到)改为|三分之二.{0,8}当选|当选.{0,16}三分之二"
)
_COUNTS = regex(r"[\d两二三四五六七八九十几]\s*(张|号?票)|另有|迟到|更正|应[为是]|^(备?注|说明)[:：]")
_NOTHING_AMISS = regex("(无(?![效法])|没有(?!录(?![错反串重]))|未发现|剩余)[^，,。；;]*")
_OF_THE_COUNT = regex("[更纠改订]正|勘误|退[出选]|(无效|废票|作废|存疑|另选|补录|取消|[更替]换)(?!.*(办法|须知|流程))")
_CLAUSE = regex("[^，,。；; ]{1,50}")
_LONGEST, _A_SPEECH = 200, 2000  # characters
_BEGUN = 4  # characters by which a sentence is known again
UNDOES = 2


def shortened(text: str, length: int) -> str:
    """Return about so many characters of a long text: both ends, and between them what takes something back.

    >>> shortened("一二三四五六七八，两张应作废。一二三四五六七八", 8)
    '一二三四…两张应作废…五六七八'
    """
    half = length // 2
    clauses = _CLAUSE.finditer(text[:_A_SPEECH])
    lost = (one[0] for one in clauses if one.end() > half and one.start() < len(text) - half)
    middle = islice((clause for clause in lost if weight(clause) == UNDOES), 2)
    return text if len(text) <= length else "…".join((text[:half], *middle, text[-half:]))


def telling(text: str) -> str:
    """Return the beginning of a text, and behind it a later sentence that takes something back.

    >>> telling("照原票录入。" * 9 + "两列录反了。以上")[-10:], telling("两列录反了。以上")
    ('。照原票…两列录反了', '两列录反了。以上')
    """
    line = quoted(text)
    lost = (one for one in re.split("[。；;\n]", text[:_A_SPEECH]) if weight(one) == UNDOES and one not in line)
    # Where the beginning takes something back itself, the sentence that it cuts short is not given again.
    return line + quoted(next((one for one in lost if weight(line) < UNDOES or one[:_BEGUN] not in line), ""))


def bears_on_the_count(name: str) -> bool:
    """Whether a file is called after something that changes a count, be it a 名单 or a 通知 like many others."""
    return _OF_THE_COUNT.search(name) is not None


def weight(text: str) -> int:
    """Return `UNDOES` for words that take something back, 1 for those that count ballots or people, else nought.

    >>> [weight(text) for text in ("两列录反了", "七八两格反了", "丁四退选", "另有4名代表", "无错录、漏录")]
    [2, 2, 2, 1, 0]
    """
    undone = _UNDOES.search(_NOTHING_AMISS.sub("", text[:_LONGEST]))
    return UNDOES if undone else int(bool(_COUNTS.search(text[:_LONGEST])))
