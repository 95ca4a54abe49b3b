"""The clauses of the draft election method (选举办法, D4), each written from the settings that it stands for.

What a meeting adopts and what the program does are one text: nothing here is said that no setting, rule book or count
holds to. The order is that of methods in use.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from tally.documents.words import ballot_words
from tally.documents.words.ballot_words import UNMARKED
from tally.documents.words.sentences import BASES, BLANK, ORDERS, ballot_order, figure, share, surplus
from tally.domain.message import NOTHING, Message, say
from tally.domain.recorded import Part
from tally.rules.adopted_method import Settings

Clause = tuple[Message, ...]


def clauses(record: Part, headings: Sequence[str]) -> list[Clause]:
    """Return the clauses in their order: the first sentence opens a clause, others are its numbered points.

    `record` is one that was made before the count; `headings` are the bodies elected, in full.
    """
    settings: Settings = record["settings"]
    contests: Sequence[Part] = record["contests"]
    presidium = "代表大会" in record["election"]["title"]
    chair = say("大会主席团") if presidium else say("上届委员会")
    return [
        (_basis(settings, record),),
        (say("本次大会选举{bodies}，由{chair}主持。", bodies=tuple(headings), chair=chair),),
        (_seats(contests),),
        (_nomination(record, chair),),
        (_way(contests, record),),
        (_quorum(settings, contests),),
        (say("画票办法："), *marking(contests, record)),
        (_validity(settings, contests),),
        (say("当选办法："), *_majority(settings, contests, record), *_left_open(settings, chair)),
        (_officers(settings, chair),),
        (_boxes(settings, presidium),),
        (_announcement(settings, chair),),
        (say("本办法经大会举手表决通过后生效。未尽事宜由{chair}决定。", chair=chair),),
    ]


def _basis(settings: Settings, record: Part) -> Message:
    title, extended = settings["rules"]
    charter = "中国共产党章程" if record["party"] else ""
    *others, last = [f"《{name}》" for name in (charter, extended, title) if name]
    if not others:
        return say("根据{title}，制定本办法。", title=last)
    return say("根据{titles}和{title}，制定本办法。", titles="".join(others), title=last)


def _seats(contests: Sequence[Part]) -> Message:
    numbers = tuple(
        say(
            "{office}应选{seats}名，候选人{candidates}名，{surplus}",
            office=contest["office"],
            seats=contest["seats"],
            candidates=contest["margin"]["candidates"],
            surplus=surplus(contest["margin"]["extra"]),
        )
        for contest in contests
    )
    return say("{numbers}。", numbers=_joined(numbers))


def _nomination(record: Part, chair: Message) -> Message:
    if (record.get("previous") or {}).get("stage") == "preliminary":
        return say("候选人由预选产生。")
    if not record["party"]:
        return say(
            "候选人由{chair}提名，或由{sponsors}名以上代表书面联名提名。", chair=chair, sponsors=record["sponsors"]
        )
    return say("候选人由上届委员会提出，报上级党组织同意后，经大会酝酿确定。")


def _way(contests: Sequence[Part], record: Part) -> Message:
    equal = tuple(contest["office"] for contest in contests if not contest["margin"]["extra"])
    if not equal:
        way = say("差额选举")
    elif len(equal) == len(contests):
        way = say("等额选举")
    else:
        way = say("差额选举，其中{offices}等额选举", offices=equal)
    if record["election"]["stage"] == "preliminary":
        way = say("差额预选")
    if len(contests) == 1:
        return say("采用无记名投票方式，实行{way}。", way=way)
    return say("采用无记名投票方式，实行{way}。用{count}种选票，一次投票，分别计票。", way=way, count=len(contests))


def _quorum(settings: Settings, contests: Sequence[Part]) -> Message:
    """Return who must have come, contests that ask for the same together."""
    parts: dict[tuple[Any, ...], list[str]] = {}
    for contest in contests:
        parts.setdefault(tuple(settings[f"{contest['id']}.quorum"] or ()), []).append(contest["office"])
    asked = tuple(
        _present(part, say("选举{offices}，", offices=tuple(offices)) if len(parts) > 1 else NOTHING)
        for part, offices in parts.items()
    )
    return say("{numbers}。", numbers=_joined(asked))


def _present(part: tuple[Any, ...], whose: Message) -> Message:
    if not part:
        return say("{whose}到会的选举人都可以投票", whose=whose)
    of, numerator, denominator, strict = part
    figures = {"whose": whose, "base": BASES[of], "share": share(numerator, denominator)}
    if strict:
        return say("{whose}到会的有选举权的人超过{base}的{share}，方可进行选举", **figures)
    return say("{whose}到会的有选举权的人不少于{base}的{share}，方可进行选举", **figures)


def marking(contests: Sequence[Part], record: Part) -> Iterator[Message]:
    """Yield how ballots are filled in, as they explain it themselves, and what becomes of other signs."""
    fullest = max(contests, key=lambda contest: contest.get("writein_boxes", 0))
    limit, *others = ballot_words.instructions(fullest, record)
    several = say("每种选票所选人数等于或少于应选名额的有效，多于应选名额的无效。")
    yield limit if len(contests) == 1 else several
    yield from others
    without = tuple(contest["office"] for contest in contests if not contest.get("writein_boxes", 0))
    if without and fullest.get("writein_boxes"):
        yield say("{offices}的选票不设“另选他人”栏。", offices=without)
    if record["method"]["foreign_marks"] == "void":
        yield say("画了规定以外的符号的，该部分无效。")
    else:
        yield say("画了规定以外的符号、意思清楚的，照意思计；不清楚的，该部分无效。")
    if any(len(contest["candidates"]) > 1 for contest in contests):
        yield say("选票上候选人的排列：{order}。", order=ballot_order(contests, record))


def signs_as_read(record: Part) -> Message:
    """Return what each sign in the entry counted as: with another legend the same cells elect others."""
    legend = record["method"]["legend"]
    signs = {key: tuple(sign or say("空白") for sign in legend[key]) or say("没有") for key in legend}
    said = say("符号这样计：赞成 {approve}；不赞成 {oppose}；弃权 {abstain}", **signs)
    foreign = record["method"].get("foreign_marks") == "read"
    return say("{signs}；规定以外的符号（如√）也照意思计", signs=said) if foreign else said


def names_as_read(record: Part) -> Message:
    """Return how names written in were counted, which may void ballots; NOTHING where the ballots have no boxes."""
    method = record["method"]
    if not any(contest.get("writein_boxes") for contest in record["contests"]):
        return NOTHING
    room = say("不得多于不赞成的人数") if method["writein_needs_oppose"] else say("不必对候选人画不赞成")
    unmarked = UNMARKED.get(method["writein_unmarked"])
    said = say("{one}；{rest}", one=room, rest=unmarked) if unmarked else room
    return say("另选他人这样计：{how}。应与选举办法相同。", how=said)


def _validity(settings: Settings, contests: Sequence[Part]) -> Message:
    limit = say("发出的选票") if settings["method.valid_limit"] == "issued" else say("投票人数")
    apart = say("各种选票分别核对。") if len(contests) > 1 else NOTHING
    return say(
        "收回的选票等于或少于{limit}，选举有效；多于{limit}，选举无效，重新选举。{apart}", limit=limit, apart=apart
    )


def _majority(settings: Settings, contests: Sequence[Part], record: Part) -> Iterator[Message]:
    """Yield how many approvals elect, contests of one rule together."""
    preliminary = record["election"]["stage"] == "preliminary"
    result = say("列为正式候选人") if preliminary else say("当选")
    bars: dict[tuple[Any, ...], list[str]] = {}
    for contest in contests:
        by_votes = contest["majority"]["need"] is None
        base, *part = settings[f"{contest['id']}.majority"]
        bar = (by_votes, settings["method.majority_base"] or base, *part)
        bars.setdefault(bar, []).append(contest["office"])
    for (by_votes, base, numerator, denominator, strict), offices in bars.items():
        whose = say("{offices}：", offices=tuple(offices)) if len(bars) > 1 else NOTHING
        figures = {"whose": whose, "base": BASES[base], "share": share(numerator, denominator), "result": result}
        if by_votes:
            yield say("{whose}以得票多少为序，取足名额，{result}。", **figures)
        elif strict:
            yield say("{whose}得赞成票超过{base}的{share}，始得{result}。", **figures)
        else:
            yield say("{whose}得赞成票不少于{base}的{share}，始得{result}。", **figures)
    yield say("得票达到规定的人多于应选名额时，以得票多少为序，取足应选名额为止。")
    yield say("票数相等、不能确定谁{result}时，就票数相等的人再次投票，得票多的{result}。", result=result)


def _left_open(settings: Settings, chair: Message) -> Iterator[Message]:
    if settings["reduce_seats"] is None:
        yield say("得票达到规定的人少于应选名额时，不足的名额另行选举。")
        return
    numerator, denominator, strict = settings["reduce_seats"]
    part = share(numerator, denominator)
    least = say("超过{share}", share=part) if strict else say("{share}以上", share=part)
    yield say(
        "得票达到规定的人少于应选名额时，不足的名额另行选举；接近应选名额的，经实到选举人{least}同意，或由{chair}决定，"
        "也可以减少名额，不再选举。",
        least=least,
        chair=chair,
    )


def _officers(settings: Settings, chair: Message) -> Message:
    chief, scrutineers, counters = (
        settings[f"officers.{key}"] for key in ("chief_scrutineer", "scrutineers", "counters")
    )
    return say(
        "设{chief}监票人{scrutineers}名、计票人{counters}名。监票人由大会举手表决通过，计票人由{chair}指定；"
        "候选人不得担任监票人、计票人。",
        chief=say("总监票人{count}名、", count=chief) if chief else NOTHING,
        scrutineers=scrutineers or BLANK,
        counters=counters or BLANK,
        chair=chair,
    )


def _boxes(settings: Settings, presidium: bool) -> Message:
    last = say("再由主席团成员、其他代表依次投票") if presidium else say("再由其他党员依次投票")
    return say("设票箱{boxes}个。投票时，先由监票人投票，{last}。", boxes=figure(settings["papers.boxes"]), last=last)


def _announcement(settings: Settings, chair: Message) -> Message:
    scrutineer = say("总监票人") if settings["officers.chief_scrutineer"] else say("监票人")
    public = say("计票时公开唱票。") if settings["method.public_count"] else NOTHING
    return say(
        "{public}计票结束后，由{scrutineer}向{chair}报告得票，{votes}；由大会主持人宣布当选名单，{names}。",
        public=public,
        scrutineer=scrutineer,
        chair=chair,
        votes=ORDERS[settings["method.report_order"]],
        names=ORDERS[settings["method.elected_order"] or "strokes"],
    )


def _joined(parts: Sequence[Message]) -> Message:
    """Put sentences beside each other with semicolons, for they have commas themselves."""
    joined = parts[0]
    for part in parts[1:]:
        joined = say("{first}；{then}", first=joined, then=part)
    return joined
