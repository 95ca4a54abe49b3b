"""The few lines in which the counters are shown what else their sheets hold (表里另外写着的)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.notes.unused import Unused
from tally.ballots.unfollowed.harmless import is_commonplace
from tally.ballots.weighty_words import UNDOES, weight
from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.names.titles import is_likely_name

_SHOWN, _IN_A_LINE, _PLACES = 12, 4, 3  # texts, and places of one text
_HEADING = say("表里另外写着这些，请过目；关系到票怎样算的，改好再计：")
_AMISS = regex("[反错漏废]|对调|无效")  # 何陈反 is made like a name
_A_SENTENCE = regex("^“(备?注|说明)|[，。；]|当选[为人：]")
_ANOTHER_TIME = regex("[一二首]轮|上届|样表|范例")  # in a title
_SIGNATURE, _A_NICKNAME = regex(r"[人员](?:[(（]签[字名][)）])?[:：]\s?(\w*)"), regex(r"[小老阿]\w|[甲乙丙丁]\w?")
_FILLED_IN = regex(r"第?[\d一二三四五六七八九十]{1,3}(?=组)|[党纪]委|(?<=[人员][:：])\s?(\w{2,3})")
_USUAL = regex(  # titles, signatures and days
    r"“(\w*([表单]|记录)([(（]\w{1,4}[)）])?|第?\w{1,2}组|\w{2,3}[人员]([(（]签[字名][)）])?[:：]\s?\w{0,3}|[-\d年月日]{8,11})"
    r"( (\w{2,3}[人员][:：]\w{0,3}|[-\d年月日]{8,11})){0,4}”"
)


def account(unused: Iterable[Unused], *, whole: bool = False, heading: Message = _HEADING) -> Iterator[Message]:
    """Yield a `heading` and a line for each place: a dozen texts, the first of every place before any second, or the
    `whole` account. What several places have alike is said once, with their names."""
    alike: dict[object, list[Unused]] = {}
    for one in dict.fromkeys(unused):
        more = (say("……共{count}处", count=one.count),) if one.texts[_SHOWN:] else ()
        shown = one.texts if whole and len(one.texts) == one.count else (*one.texts[:_SHOWN], *more)
        if one.struck:
            yield say("{place} 里划掉了 {texts}，计票没有照它", place=one.place, texts=shown)
        elif one.painted:
            yield say("{place} 里 {texts} 涂着颜色，计票没有照它", place=one.place, texts=shown)
        elif one.hidden:
            yield say("{place} 里有隐藏的工作表 {texts}，计票没有照它", place=one.place, texts=shown)
        elif one.tabs:
            yield say("{place} 里另有工作表 {texts}，没有照它们", place=one.place, texts=shown)
        elif one.beside:
            yield say("旁边还有这些文件，试算没有照它们：{texts}", texts=shown)
        elif one.files:
            yield say(
                "{place}选举目录里还有这些文件，计票没有照它们：{texts}",
                place=re.sub("/$", " ", one.place),
                texts=shown,
            )
        else:
            alike.setdefault((one.heading, one.texts), []).append(one)
    if not whole and len(alike) > _PLACES and _are_one_form(sheets := [one for some in alike.values() for one in some]):
        yield say(
            "{count}张表另外写着同样的标题、落款，如 {texts}（加 --verbose 看）",
            count=len(sheets),
            texts=sheets[0].texts,
        )
        return
    told = [some for some in alike.values() if some[0].texts]
    ranked = sorted(
        (_is_usual(text, some[0]), 0 if some[0].first and nth < _IN_A_LINE else nth + 1, at, text)
        for at, some in enumerate(told)
        for nth, text in enumerate(
            sorted(some[0].texts, key=lambda text: (_is_usual(text, some[0]), *_telling_first(text, some[0])))
        )
        if whole
        or nth < _IN_A_LINE
        or text in some[0].texts[: some[0].notes]
        or (some[0].heading in (None, REMARK_HEADING) and some[0].count <= _SHOWN)
    )
    unusual = sum(not usual for usual, *_ in ranked)
    room = min(unusual, _SHOWN) if unusual and len(ranked) > _IN_A_LINE else _IN_A_LINE
    chosen: dict[int, list[str | Message]] = {}
    for *_, at, text in ranked if whole else ranked[:room]:
        chosen.setdefault(at, []).append(text)
    if alike:
        yield heading
    for at, texts in chosen.items():
        one = told[at][0]
        if len(texts) < len(one.texts):
            texts.append(say("……共{count}处（加 --verbose）", count=one.count))
        elif len(texts) < one.count:
            texts.append(say("……共{count}处", count=one.count))
        yield say("  {place}：{texts}", place=_called(told[at], whole=whole), texts=tuple(texts))
    if rest := [some[0] for at, some in enumerate(told) if at not in chosen]:
        yield say("  另有{count}处，加 --verbose 看：{places}", count=len(rest), places=_called(rest))
    if bare := tuple(some[0].heading for some in alike.values() if not some[0].texts):
        yield say("  只列出表头的（时间、提交者一类）：{headings}", headings=bare[: None if whole else _SHOWN])


def _telling_first(text: str, among: Unused) -> tuple[bool, bool]:
    """Order what takes something back before a note or a sentence, and that before 附件3 and rows of figures."""
    return weight(text) < UNDOES, among.heading is None and not among.sheet and not _A_SENTENCE.search(text)


def _are_one_form(sheets: Sequence[Unused]) -> bool:
    """Whether sheets have only titles, signatures and days, the same but for the team, the committee and who signs."""
    if any(one.heading is not None or not len(one.texts) == one.count <= _IN_A_LINE for one in sheets):
        return False
    forms = {tuple(_FILLED_IN.sub(_blank, text) for text in one.texts) for one in sheets}
    return len(forms) == 1 and all(_is_usual(text, one) for one in sheets for text in one.texts)


def _blank(filled: re.Match[str]) -> str:
    return "" if filled[1] is None or is_likely_name(filled[1]) else filled[0]


def _is_usual(text: str, among: Unused) -> bool:
    if _AMISS.search(text) or _ANOTHER_TIME.search(text):
        return False
    if among.heading is None:
        return _USUAL.fullmatch(text) is not None and all(map(_may_sign, _SIGNATURE.findall(text)))
    words = text.rpartition("×")[0].strip("“”")
    if among.heading.endswith(("人", "员")):
        return _may_sign(words)
    return (among.heading == REMARK_HEADING or among.count == 1) and bool(words) and is_commonplace(words)


def _may_sign(words: str) -> bool:
    """Whether a text is somebody's name, surname or nickname.

    >>> [*map(_may_sign, ("张敏", "小王", "甲", "示例", "对不上"))]
    [True, True, True, False, False]
    """
    return len(words) < 2 or words.isascii() or is_likely_name(words) or _A_NICKNAME.fullmatch(words) is not None


def _called(some: list[Unused], *, whole: bool = False) -> tuple[str, ...]:
    places = tuple(one.place if one.heading is None else f"{one.place} › {one.heading}" for one in some)
    return places if whole or len(places) <= _PLACES else (*places[:_PLACES], "…")
