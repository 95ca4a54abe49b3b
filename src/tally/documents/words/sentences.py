"""What papers and the screen say about a record, sentence by sentence; figures are copied, a missing one is a line."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from tally.domain.kinds import Kind
from tally.domain.message import NOTHING, Message, say
from tally.domain.offices import leading_office
from tally.domain.recorded import Part
from tally.records.vote_chain import preliminary
from tally.rules.catalogue import RULES

BLANK = "____"
Figure = int | str
Text = Callable[[Message], str]

BASES = {
    "present": say("实到人数"),
    "entitled": say("应到人数"),
    "voted": say("投票人数"),
    "all": say("全体人数"),
    "collected": say("收回选票数"),
}
ORDERS = {
    "strokes": say("以姓氏笔画为序"),
    "approved": say("按批准的顺序"),
    "votes": say("以得票多少为序"),
}

_SHARES = {
    (1, 2): say("半数"),
    (2, 3): say("三分之二"),
    (3, 4): say("四分之三"),
    (3, 5): say("五分之三"),
    (4, 5): say("五分之四"),
    (5, 6): say("六分之五"),
    (9, 10): say("十分之九"),
}
BALLOT_ORDERS = {
    "leaders-first": say("书记、副书记在前，其余以姓氏笔画为序"),
    "strokes": say("以姓氏笔画为序"),
    "given": say("按名册原来的顺序"),
}


ENTRIES = {
    "single": say("单人录入"),
    "double": say("双人录入核对一致"),
    "scanned": say("机器识别，存疑处由人裁定"),
    "none": say("计票之前"),
}


def entry(record: Mapping[str, Any]) -> Message:
    """Say how the ballots came in. Where every contest is void, none was counted, by one typist or by two."""
    void = record["entry"] != "none" and {one["outcome"]["status"] for one in record["contests"]} == {"void"}
    return say("没有计票") if void else ENTRIES[record["entry"]]


def in_order(count: int, order: str) -> Message:
    """Return how many are named and in which order; one name stands in none."""
    if count < 2:
        return say("{count}名", count=count)
    return say("{count}名，{order}", count=count, order=ORDERS[order])


def ballot_order(contests: Sequence[Part], record: Part) -> Message:
    """Return in which order names stand on the ballots: secretaries as they were approved, and nobody in front where
    nobody on the lists is to be one."""
    order = record["method"].get("ballot_order", "given")
    if order == "given" and all(contest.get("kind") == "ZW" for contest in contests):
        return ORDERS["approved"]
    led = any(
        leading_office(one.get("post", ""), contest.get("leaders", ()), Kind(contest["kind"]))
        for contest in contests
        for one in contest["candidates"]
        if "kind" in contest
    )
    return BALLOT_ORDERS["strokes" if order == "leaders-first" and not led else order]


def figure(value: int | None) -> Figure:
    """Return a figure, or the line that stands for one nobody has given.

    >>> figure(0), figure(None)
    (0, '____')
    """
    return BLANK if value is None else value


def share(numerator: int, denominator: int) -> Message:
    """Return a share in words.

    >>> str(share(4, 5)), str(share(11, 12))
    ('五分之四', '12分之11')
    """
    return _SHARES.get((numerator, denominator)) or say("{whole}分之{part}", part=numerator, whole=denominator)


def seats(contest: Part, *, aloud: bool = False) -> Message:
    """Return seats, candidates and the margin; one that was waived, or that this vote need not hold, says so."""
    margin = contest["margin"]
    if margin["waived"]:
        remark = say("，差额不足已经批准")
    elif margin["holds"] or contest["outcome"]["status"] == "open":
        remark = NOTHING
    else:
        remark = say("，这一轮不要求差额")  # counted all the same: a formal vote after a 预选, a revote …
    figures = {"seats": contest["seats"], "candidates": margin["candidates"], "surplus": surplus(margin["extra"])}
    if aloud or not margin["extra"]:
        return say("应选{seats}名，候选人{candidates}名，{surplus}{remark}。", remark=remark, **figures)
    return say(
        "应选{seats}名，候选人{candidates}名，{surplus}（{arithmetic}）{remark}。",
        arithmetic=margin["arithmetic"],
        remark=remark,
        **figures,
    )


def withdrawn(contest: Part) -> Message:
    """Return who is among the names and not in the number of candidates (M15); NOTHING where nobody is."""
    gone = {one["name"]: one.get("eligible") for one in contest["candidates"] if one.get("withdrawn")}
    said = say("名单上的{names}已经退出，不计入候选人数。", names=tuple(gone)) if gone else NOTHING
    if kept := tuple(name for name in gone if gone[name]):
        said = say("{said}经决定，{names}的得票算数。", said=said, names=kept)
    if struck := tuple(name for name in gone if gone[name] is False):
        said = say("{said}经决定，{names}的得票不算数，不参加排名，不计入得票够数的人数。", said=said, names=struck)
    return said


def surplus(extra: int) -> Message:
    """Return how many more candidates than seats there are; as many are an election of their own kind.

    >>> str(surplus(2)), str(surplus(0))
    ('差额2名', '等额选举')
    """
    return say("差额{extra}名", extra=extra) if extra else say("等额选举")


def by_half(contest: Part) -> bool:
    """Whether more than half of somebody elects, and not some other number, as a town's own rules may ask for."""
    bar = contest["majority"]
    return bar["need"] is not None and bar["base"] != "collected" and bar["need"] == bar["base_count"] // 2 + 1


def majority(contest: Part, record: Part) -> Message:
    """Return how many approvals elect."""
    bar = contest["majority"]
    if bar["need"] is None and preliminary(record):
        return say("以得票多少为序，取{places}名列为正式候选人。", places=contest.get("places", contest["seats"]))
    if bar["need"] is None:
        return say("以得赞成票多的当选。")
    if bar["base"] == "collected":
        return say("收回选票{count}张，得票多且不少于{need}票的当选。", count=bar["base_count"], need=bar["need"])
    if not by_half(contest):
        return say(
            "{base}{count}名，得赞成票{need}票以上（含{need}票）的，始得当选。",
            base=BASES[bar["base"]],
            count=bar["base_count"],
            need=bar["need"],
        )
    return say(
        "{base}{count}名，超过半数为{need}票以上（含{need}票）。",
        base=BASES[bar["base"]],
        count=bar["base_count"],
        need=bar["need"],
    )


def doubtful(contest: Part) -> Message:
    """Return how many ballots wait for a ruling and whether they matter, NOTHING when none does."""
    waiting = contest["doubtful"]
    if not waiting["ballots"]:
        return NOTHING
    if waiting["could_change_result"]:
        return say("存疑选票{ballots}张尚未裁定，可能改变当选结果。", ballots=waiting["ballots"])
    return say("存疑选票{ballots}张，存疑之处无论怎样裁定都不改变当选结果。", ballots=waiting["ballots"])


def unruled(contest: Part, record: Part) -> Message:
    """Return what is said after the rulings on a contest's ballots: how many wait for one, or that none was needed."""
    ruled = any(one["contest"] == contest["id"] for one in record.get("rulings", ()))
    if contest["doubtful"]["ballots"] or ruled:
        return doubtful(contest)
    summed = any(said["code"] == "T378" for said in record.get("problems", ()))
    return say("没有录入存疑的选票；计票单里的，由各组自己认定。") if summed else say("没有存疑的选票，不用裁定。")


def waivers(record: Part) -> list[Part]:
    """Return the leaves that were needed: one for a rule that is kept after all is no word on any paper."""
    short = {contest["id"] for contest in record["contests"] if contest["margin"]["waived"]}
    broken = {problem["rule"] for problem in record["problems"]}
    return [
        leave
        for leave in record["waivers"]
        if (leave["contest"] in short if leave["rule"].startswith("M") else leave["rule"] in broken)
    ]


def waiver(one: Part) -> Message:
    """Return a recorded leave in plain words, with the article of the rule where that was read.

    >>> str(waiver({"rule": "M1", "by": "区委组织部", "document": "组〔2026〕3号", "article": "《条例》第十三条"}))
    '不符合《条例》第十三条“委员候选人差额”的规定，经区委组织部批准（组〔2026〕3号）。'
    """
    figures = {"rule": RULES[one["rule"]], "by": one["by"], "document": one["document"]}
    if one.get("article"):
        return say("不符合{article}“{rule}”的规定，经{by}批准（{document}）。", article=one["article"], **figures)
    return say("不符合“{rule}”的规定，经{by}批准（{document}）。", **figures)
