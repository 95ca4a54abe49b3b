"""What became of the ballots (发出、收回) in sentences, and whether the vote is valid."""

from __future__ import annotations

from collections.abc import Mapping

from tally.documents.words.attendance_words import held, too_few
from tally.documents.words.sentences import figure, surplus
from tally.domain.ballot import WHY_VOID
from tally.domain.message import NOTHING, Message, say
from tally.domain.recorded import Part


def void(contest: Part) -> Message:
    """Return why nobody is elected and all is held again: too few came (Q1–Q6), or too many ballots (V1)."""
    figures = {"office": contest["office"], "seats": contest["seats"]}
    if too_few(contest):
        figures["need"] = contest["quorum"]["need"]
        if held(contest):
            return say("参加投票的不足{need}名，{office}选举无效，须重新选举{seats}名。", **figures)
        return say("到会的不足{need}名，没有选举{office}，须重新选举{seats}名。", **figures)
    return say("收回的选票多于投票人数，{office}选举无效，须重新选举{seats}名。", **figures)


def ballots(contest: Part) -> Message:
    """Return how many ballots went out, came back and counted."""
    given = contest["ballots"]
    if not held(contest):
        return NOTHING
    if given["valid"] is None:
        return say(
            "发出选票{issued}张，收回选票{collected}张，投票{voted}人。",
            issued=figure(given["issued"]),
            collected=figure(given["collected"]),
            voted=figure(given["voted"]),
        )
    return say(
        "发出选票{issued}张，收回选票{collected}张，其中有效票{valid}张，无效票{invalid}张{reasons}。",
        issued=figure(given["issued"]),
        collected=figure(given["collected"]),
        valid=given["valid"],
        invalid=given["invalid"],
        reasons=void_reasons(given["invalid_reasons"]),
    )


def account_of_vote(contest: Part, stage: Message) -> Message:
    """Return what a report on the whole election says of one vote for a body; `stage` names one that is not the first.

    The ballots of a void vote were not counted.
    """
    given, margin = contest["ballots"], contest["margin"]
    return say(
        "{office}{stage}：应选{seats}名，候选人{candidates}名，{surplus}；发出选票{issued}张，收回{collected}张{counted}。",
        office=contest["office"],
        stage=say("（{stage}）", stage=stage) if stage is not NOTHING else NOTHING,
        seats=contest["seats"],
        candidates=margin["candidates"],
        surplus=surplus(margin["extra"]),
        issued=figure(given["issued"]),
        collected=figure(given["collected"]),
        counted=say("，其中有效票{valid}张，无效票{invalid}张", valid=given["valid"], invalid=given["invalid"])
        if given["valid"] is not None
        else say("，选举无效"),
    )


def collected_beside_voted(contest: Part, record: Part) -> Message:
    """Return how the ballots collected compare with the voters (V1); all three where a figure is missing."""
    collected, limit = contest["ballots"]["collected"], _limit(contest, record)
    if collected is None or limit is None:
        return say("（等于／少于／多于）")
    if collected == limit:
        return say("等于")
    return say("少于") if collected < limit else say("多于")


def verdict(contest: Part) -> Message:
    """Return whether the vote is valid; both where it is not known yet."""
    if contest["outcome"]["status"] == "void":
        return say("无效") if held(contest) else say("没有选举")
    return say("（有效／无效）") if contest["ballots"]["collected"] is None else say("有效")


def collection(contest: Part, record: Part) -> Message:
    """Return the sentence of the collection slip (D9); where too few came or took part, that."""
    given = contest["ballots"]
    if too_few(contest):
        return void(contest)
    same = given["voted"] == given["issued"] or _limit(contest, record) == given["issued"]
    figures = {
        "office": contest["office"],
        "issued": figure(given["issued"]),
        "collected": figure(given["collected"]),
        "compared": collected_beside_voted(contest, record),
        "limit": say("发出的选票") if same else say("投票人数（{voted}人）", voted=figure(given["voted"])),
        "verdict": verdict(contest),
    }
    if contest.get("kind") == "RD":
        return say(
            "{office}选票：发出选票{issued}张，收回选票{collected}张。收回的选票{compared}{limit}，选举{verdict}。",
            **figures,
        )
    return say(
        "{office}选票：实到会{present}名，发出选票{issued}张，收回选票{collected}张。收回的选票{compared}{limit}，选举{verdict}。",
        present=figure(record["attendance"]["present"]),
        **figures,
    )


def issue_agrees(contest: Part, record: Part) -> Message:
    """Return whether as many ballots were issued as people are present (I5)."""
    issued, present = contest["ballots"]["issued"], record["attendance"]["present"]
    if issued is None or present is None:
        return say("（相符／不相符）")
    return say("相符") if issued == present else say("不相符")


def _limit(contest: Part, record: Part) -> int | None:
    given = contest["ballots"]
    by_issue = record["method"].get("valid_limit") == "issued" and given["issued"] is not None
    limit: int | None = given["issued"] if by_issue else given["voted"]
    return limit


def void_reasons(found: Mapping[str, int]) -> Message:
    """Return why ballots are void, in brackets."""
    if not found:
        return NOTHING
    return say(
        "（{reasons}）",
        reasons=tuple(
            say("{reason}{count}张", reason=words, count=found[key]) for key, words in WHY_VOID.items() if key in found
        ),
    )
