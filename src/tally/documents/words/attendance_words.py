"""Who was there (到会人数) in sentences, and whether they were enough."""

from __future__ import annotations

from tally.documents.words.sentences import figure, share
from tally.domain.message import NOTHING, Message, say
from tally.domain.recorded import Part


def reached(quorum: Part, present: int, entitled: int) -> Message:
    """Return how those present compare with the part that must be there, in words; by the least number if need be.

    >>> str(reached({"share": [4, 5]}, 148, 152)), str(reached({"share": [4, 5]}, 120, 150))
    ('超过应到人数的五分之四', '达到应到人数的五分之四')
    """
    if quorum.get("share") is None:
        return say("达到规定人数（应有{need}名以上到会）", need=quorum["need"])
    numerator, denominator = quorum["share"]
    if denominator * present > numerator * entitled:
        return say("超过应到人数的{share}", share=share(numerator, denominator))
    return say("达到应到人数的{share}", share=share(numerator, denominator))


def attendance(record: Part, contest: Part | None = None, *, aloud: bool = False) -> Message:
    """Return who was there, or where only that is counted who took part, and that the quorum holds if there is one.

    What is read `aloud` has no formulas. A `contest` may have a quorum of its own.
    """
    there = record["attendance"] | {key: contest[key] for key in ("quorum",) if contest and key in contest}
    if aloud and there["present"] is not None and there["quorum"]["need"]:
        return say(
            "应到{entitled}名，实到{present}名，{reached}。",
            entitled=there["entitled"],
            present=there["present"],
            reached=reached(there["quorum"], there["present"], there["entitled"]),
        )
    if there["present"] is None and record["contests"] and record["entry"] != "none":
        return say(
            "全体选民{entitled}名，参加投票{voted}名，达到法定人数（{arithmetic}）。",
            entitled=figure(there["entitled"]),
            voted=figure(min(one["ballots"]["voted"] for one in ([contest] if contest else record["contests"]))),
            arithmetic=there["quorum"]["arithmetic"],
        )
    if not there["quorum"]["arithmetic"]:
        there = {key: figure(there[key]) for key in ("entitled", "present")}
        return say("应到{entitled}名，实到{present}名。", **there)
    return say(
        "应到{entitled}名，实到{present}名，达到法定人数（{arithmetic}）。",
        entitled=figure(there["entitled"]),
        present=figure(there["present"]),
        arithmetic=there["quorum"]["arithmetic"],
    )


def too_few(contest: Part) -> bool:
    """Whether too few came, or took part, for this contest alone: its vote is void and no other."""
    return bool(contest["outcome"]["status"] == "void" and not contest.get("quorum", {"holds": True})["holds"])


def held(contest: Part) -> bool:
    """Whether people voted: at a meeting nobody does where too few have come; that of a district is known later."""
    return contest.get("kind") == "RD" or not too_few(contest)


def own_quorum(contest: Part, record: Part, *, blank: bool = False) -> Message:
    """Return how many must be there for a contest that asks for more than the others, and whether they are; on a
    `blank` form people write that."""
    if "quorum" not in contest or contest.get("kind") == "RD":
        return NOTHING
    figures = {"office": contest["office"], "need": contest["quorum"]["need"]}
    if blank or record["attendance"]["present"] is None:
        return say("选举{office}，应有{need}名以上到会。", **figures)
    if contest["quorum"]["holds"]:
        return say("选举{office}应有{need}名以上到会，已经达到。", **figures)
    return say("选举{office}应有{need}名以上到会，没有达到，不可以选举{office}。", **figures)
