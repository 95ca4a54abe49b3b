"""Whom the settings mean by the names of those who have withdrawn (退出), and names there that take nobody out."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence

from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.folder.settings_file import SettingsFile
from tally.names.namesakes import may_be_among
from tally.names.normalise import ADDED, name_key
from tally.names.titles import is_likely_name

_FEW = 8  # names


def candidates_meant(
    written: Sequence[str], candidates: Sequence[Candidate], path: str, file: SettingsFile
) -> tuple[str, ...]:
    """Return names as the list has them where a text is candidates and nothing else: 甲一同志, 甲一 乙二 (T129)."""
    keys, meant = {who.key for who in candidates}, list[str]()
    for text in written:
        parts = (
            [name_key(ADDED.sub("", one)) for one in re.split(signs, text.strip())]
            for signs in ("/", r"\s+", "[和与及]")
        )
        names = None if name_key(text) in keys else next(filter(keys.issuperset, parts), None)
        if names:
            file.read_as(path, text, json.dumps(names, ensure_ascii=False))
        meant += names or [text]
    return tuple(meant)


def withdrawn_nobody(contest: Contest, contests: Sequence[Contest], path: str, file: SettingsFile) -> None:
    """Say which names among the withdrawn no candidate has, and who is called ineligible alone: both still stand."""
    listed = {candidate.key.partition("（")[0] for candidate in contest.candidates}
    unknown = tuple(name for name in contest.withdrawn or () if name_key(name) not in listed)
    for name in unknown:
        meant = name_key(ADDED.sub("", name))
        there = ((one, who) for one in (contest, *contests) for who in one.candidates if _is_in(who.key, meant))
        if (found_there := next(there, None)) and found_there[1].key not in map(
            name_key, found_there[0].withdrawn or ()
        ):
            facts = {"name": found_there[1].name, "office": found_there[0].office}
            found = say("这一行没有起作用：{name}仍是{office}的候选人", **facts)
            remedy = say('在{office}那一节 [[contest]] 下面写 withdrawn = ["{name}"]，删去这里的', **facts)
            file.warn("T122", path, found, remedy, "M15")
            unknown = tuple(other for other in unknown if other != name)
    for name in contest.withdrawn or ():
        alike = tuple(who.key for who in contest.candidates if name_key(who.key) == name_key(name))
        if alike and not may_be_among(name, alike):
            found = say("这一行没有起作用：{name}仍是{office}的候选人", name=alike, office=contest.office)
            file.warn("T122", path, found, say("连括号里的字，照候选人名单写"), "M15")
    standing = listed - {*map(name_key, contest.withdrawn or ())}
    if unknown and listed:
        found = say("退出的{names}不在候选人名单里", names=unknown)
        remedy = say("核对姓名；名单里已经删去的，这里也删去")
        if near := _spelt_alike(unknown, sorted(standing)):
            remedy = say("是不是{names}？照现在的写法，仍可当选。{remedy}", names=near, remedy=remedy)
        file.warn("T122", path, found, remedy, "M15")
    if unfit := tuple(name for name in contest.ineligible if name_key(name) in standing):
        found = say("{names}写在 ineligible 里，却没有写在 withdrawn 里，仍可当选", names=unfit)
        file.warn("T122", path, found, say("不再作为候选人的，两处都写"), "M15")


def _spelt_alike(written: Sequence[str], standing: Sequence[str]) -> tuple[str, ...]:
    from tally.names.similar import nearest
    from tally.names.strokes import StrokeTable

    table = StrokeTable.load()
    return tuple(near.name for name in written[:_FEW] for near in nearest(name, standing, table)[:1])


def _is_in(key: str, text: str) -> bool:
    """Whether a text is a name, or has it among other words; 王明华 is another person than 王明."""
    return key == text or (key in text and not is_likely_name(text))
