"""A vote that is void for far more ballots than voters (收回多于投票人数): one mistyped figure does that too.

No ballot of such a vote is read, so nothing else would show it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from tally.domain.count import AnyPile
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, place, warning
from tally.folder.election import FILE

_STUCK_TOGETHER = 4  # ballots too many that a slip at the handing out explains


def overfull_boxes(record: Mapping[str, Any], typed: Callable[[], Sequence[AnyPile]]) -> Iterator[Problem]:
    """Ask for the ballots collected to be counted once more (T517): where they are far too many, or as many were
    `typed` as may have been cast. The vote stays void (V1)."""
    for contest in (one for one in record["contests"] if one["outcome"]["status"] == "void"):
        collected, voted = contest["ballots"]["collected"], contest["ballots"]["voted"]
        if collected and voted and collected - voted > _STUCK_TOGETHER:
            found = say(
                "{office}收回{collected}张，比投票的{voted}人多{more}张，多得少见：可能写错了数，或把几种选票加在了一起",
                office=contest["office"],
                collected=collected,
                voted=voted,
                more=collected - voted,
            )
            remedy = _remedy(contest, record["attendance"])
            yield warning("T517", place(FILE, contest["id"]), found, remedy, "V1")
        elif collected and voted and collected > voted:
            with suppress(Problems, OSError):
                if sum(pile.ballots for pile in typed() if pile.contest == contest["id"]) == voted:
                    figures = {"office": contest["office"], "collected": collected, "voted": voted}
                    found = say("{office}写着收回{collected}张，录入的却正好是{voted}张，与投票人数相同", **figures)
                    remedy = say("宣布无效以前再清点一遍：写错了的，改正 collected。数没有错的，不用改")
                    yield warning("T517", place(FILE, contest["id"]), found, remedy, "V1")


def _remedy(contest: Mapping[str, Any], attendance: Mapping[str, Any]) -> Message:
    """Name the one number that disagrees with the others, where there is such a one."""
    issued, collected, present = contest["ballots"]["issued"], contest["ballots"]["collected"], attendance["present"]
    if issued and present and present < collected <= issued <= attendance["entitled"]:
        return say(
            "宣布无效以前核对实到人数：来的要是{issued}人，在 election.toml 写 present = {issued}。数没有错的，不用改",
            issued=issued,
        )
    if issued and issued < collected <= (present or 0):
        return say("宣布无效以前核对发出的张数：写错了的，改正 election.toml 的 issued。数没有错的，不用改")
    return say(
        "宣布无效以前再清点一遍，也核对实到人数；每种选票各写各的：--collected {id}=张数。数没有错的，不用改",
        id=contest["id"],
    )
