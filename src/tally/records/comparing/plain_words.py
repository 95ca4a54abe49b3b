"""A record's field, a ruling or a line of the journal, put into a phrase for people who know no JSON."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import accumulate
from typing import Any

from tally.domain.message import Message, say
from tally.domain.ruling import ReadAs
from tally.records.comparing.differences import ABSENT
from tally.records.comparing.field_words import BY_PART, FIELDS, ONLY_PLACES, VALUES

READ_AS: Mapping[str, Message] = {
    ReadAs.APPROVE: say("赞成"),
    ReadAs.OPPOSE: say("不赞成"),
    ReadAs.ABSTAIN: say("弃权"),
    ReadAs.UNCLEAR: say("部分无效"),
    ReadAs.VALID: say("有效"),
    ReadAs.VOID: say("无效"),
    ReadAs.COUNT: say("计入"),
    ReadAs.DROP: say("不计入"),
}


def place_words(path: Sequence[str], offices: Mapping[str, str]) -> tuple[object, ...]:
    """Return where a field stands, as people say it; `offices` are the contests' names by id.

    >>> str(say("{place}", place=place_words(("contests", "a", "candidates", "甲", "approve"), {"a": "党委委员"})))
    '党委委员、甲、赞成'
    """
    steps = [step for step in path[:-1] if step not in ONLY_PLACES]
    before = path[-2] if len(path) > 1 else ""
    last = BY_PART.get((before, path[-1])) or VALUES.get(path[-1] if before == "invalid_reasons" else "")
    named = [step for step in steps if not (last and step == before)]
    return (
        *(offices.get(step) or FIELDS.get(step, step) for step in named),
        last or offices.get(path[-1]) or FIELDS.get(path[-1], path[-1]),
    )


def place_in_words(steps: Sequence[object]) -> Message:
    """Return such a place as one thing, and not as a list of several.

    >>> str(place_in_words(("党委委员", "收回")))
    '党委委员的“收回”'
    """
    last = say("{value}", value=steps[-1])
    return say("{whole}的“{part}”", whole=place_in_words(steps[:-1]), part=last) if steps[1:] else last


def value_words(value: object, path: Sequence[str] = ()) -> Message:
    """Return what a field holds, as people say it: nothing, yes or no, a word, a person with the figures.

    >>> str(value_words({"name": "甲", "approve": 3, "elected": True})), str(value_words([]))
    ('甲，赞成3，当选', '—')
    """
    if value is ABSENT or value is None or value in ("", [], {}, ()):
        return say("{value}", value="—")
    if "read_as" in path:
        return say("{value}", value=ruled_as({"read_as": value}))
    if value == "void" and "method" in path:  # of an outcome the same word says more
        return say("该部分无效")
    if value == "given" and any(step.endswith("order") for step in path):
        return say("按名单原来的次序")
    if isinstance(value, bool):
        return say("是") if value else say("否")
    if isinstance(value, list | tuple):
        return say("{values}", values=tuple(map(value_words, value)))
    if isinstance(value, Mapping):
        return _whole(value, path)
    return VALUES.get(str(value)) or say("{value}", value=value)


def rulings_by_number(record: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return a record's rulings as the ballots lie in their piles; the record has them as texts, 12 before 3."""
    rulings = record.get("rulings", ())
    return sorted(rulings, key=lambda one: (one["contest"], one.get("file", ""), len(str(one["ballot"]))))


def ruled_as(ruling: Mapping[str, Any]) -> Message | str:
    """Return what a ruling reads a place as, as people say it.

    >>> str(ruled_as({"read_as": "oppose"})), str(ruled_as({"read_as": "name:钱夏至"}))
    ('不赞成', '姓名“钱夏至”')
    """
    kind, _, name = str(ruling["read_as"]).partition(":")
    return say("姓名“{name}”", name=name) if name else READ_AS.get(kind, kind)


def ruling_words(ruling: Mapping[str, Any]) -> Message:
    """Return a ruling as one sentence: which ballot, what it is read as, who decided it and why."""
    return say(
        "票号{ballot}：{column}认定为{read_as}（{by}：{reason}）",
        ballot=f"{ruling['file']}:{ruling['ballot']}" if ruling.get("file") else ruling["ballot"],
        column=ruling["column"] or say("整张票"),
        read_as=ruled_as(ruling),
        by=_within_brackets(ruling["by"]),
        reason=_within_brackets(ruling["reason"]),
    )


def _within_brackets(text: str) -> str:
    """Return people's words so that they stay in their line and their brackets, and cannot pass for the program's.

    >>> _within_brackets("打勾（靠右）"), _within_brackets("打勾）。\\n更正（")
    ('打勾（靠右）', '打勾]。 更正[')
    """
    depths = accumulate((sign in "（(") - (sign in "）)") for sign in text)
    kept = text.translate(str.maketrans("（()）", "[[]]")) if min(depths, default=0) < 0 else text
    return " ".join(kept.splitlines())


_DETAILS: Mapping[str, Message] = {
    "mode": say("性质"),
    "asked": say("屏幕上另有提醒"),
    "warned": say("提醒过"),
    "old": say("原来的记录"),
    "new": say("现在的记录"),
    "by": say("批准人"),
    "reason": say("理由"),
    "manifest": say("封存清单的校验值"),
    "edition": say("程序的版次"),
    "holds": say("相符"),
    "late": say("补记"),
    "due": say("届满日"),
    "files": say("文件"),
    "what": say("核对的是"),
    "entries": say("两份录入"),
    "differences": say("不同之处"),
    "settled": say("已核定"),
    "enough": say("够了"),
    "settings": say("设置"),
    "adopted": say("表决"),
    "formats": say("格式"),
    "folder": say("目录"),
    "folders": say("目录"),
    "shuffled": say("打乱次序"),
    "kinds": say("下一次投票"),
    "rulings": say("裁定"),
    "papers": say("文书"),
    "typed_as": say("录入时的姓名"),
    "typist": say("录入员"),
    "number": say("票号"),
    "why": say("原因"),
    "ruled": say("已有裁定的票号"),
}


def detail_words(key: str, value: object) -> Message:
    """Return one detail of a line of the journal, as people say it.

    >>> str(detail_words("holds", True)), str(detail_words("manifest", "ab" * 32))
    ('相符：是', '封存清单的校验值：abababababab')
    """
    if key == "settings" and isinstance(value, Mapping):
        value = [*_settings(value)]
    value = value[:12] if isinstance(value, str) and len(value) == 64 else value
    return say("{key}：{value}", key=_DETAILS.get(key) or FIELDS.get(key, key), value=value_words(value))


def setting_words(key: str, offices: Mapping[str, str]) -> Message:
    """Return what people call a setting that is known by its path in election.toml.

    >>> str(setting_words("method.unclear", {})), str(setting_words("a.seats", {"a": "党委委员"}))
    ('无法辨认的符号怎样算', '党委委员的“应选名额”')
    """
    return place_in_words(place_words(key.removeprefix("officers.").rsplit(".", 1), offices))


def _settings(printed: Mapping[str, Any]) -> Iterator[Message]:
    """Yield the settings that an election method was printed with."""
    offices = {key.removesuffix(".office"): str(name) for key, name in printed.items() if key.endswith(".office")}
    for key, value in printed.items():
        match value:
            case [*of, int(part), int(whole), bool(strict)]:
                share = say("{field}{value}", field=tuple(map(value_words, of)), value=f"{part}/{whole}")
                told = say("超过{share}", share=share) if strict else say("{share}以上", share=share)
            case _:
                told = value_words([*filter(None, value)] if isinstance(value, list) else value, key.split("."))
        if value is not None and not key.endswith(".office"):
            yield say("{setting}（{value}）", setting=setting_words(key, offices), value=told)


def _whole(part: Mapping[str, Any], path: Sequence[str]) -> Message:
    if "read_as" in part:
        return ruling_words(part)
    if "found" in part:  # what was said while counting
        return say("{place}：{found}（{code}）", place=part.get("place"), found=part["found"], code=part.get("code"))
    words: list[object] = [part["name"]] if "name" in part else []
    for key, value in part.items():
        if value is True:
            words.append(FIELDS.get(key, key))
        elif key not in ("name", "id") and value not in (None, False, "", [], {}):
            field = FIELDS.get(key, VALUES.get(key, key))
            words.append(say("{field}{value}", field=field, value=value_words(value, (*path, key))))
    first, *others = words or ["—"]
    text = say("{first}", first=first)
    for word in others:
        text = say("{text}，{word}", text=text, word=word)
    return text
