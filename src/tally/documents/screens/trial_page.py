"""What a trial count (试算) shows: the tables and who passes, and what it does not stand for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tally.counting.canvass import Canvass, ContestResult
from tally.documents.contest_view import ContestView
from tally.documents.context import view
from tally.documents.screens.screen import figures, piles_counted, rulings_followed
from tally.documents.words.collection_words import void_reasons
from tally.domain.message import NOTHING, Message, Translate, say


def trial_page(canvass: Canvass, record: Mapping[str, Any], translate: Translate) -> str:
    """Return every contest's figures and outcome, with the number that more than half was taken of."""
    shown = view(record, translate)
    bar = (
        say("试算：过半数按实到{present}名算。", present=canvass.election.attendance.present or 0)
        if canvass.election.method.majority_base == "present"
        else say("试算：没有给出实到人数，过半数按选票张数算；写 --present 实到人数，就按实到人数算。")
    )
    blocks = [bar.render(translate)]
    for result, contest in zip(canvass.results, shown.contests, strict=True):
        blocks.append("\n".join([*_head(result, record, contest, translate), "", *figures(contest, translate)]))
    return "\n\n".join([*blocks, *rulings_followed(record, translate)])


def _head(result: ContestResult, record: Mapping[str, Any], contest: ContestView, translate: Translate) -> list[str]:
    ballots = next(one["ballots"] for one in record["contests"] if one["id"] == result.contest.id)
    surplus = result.margin
    need = surplus.need_candidates
    short = NOTHING if surplus.holds else say("，差额不够：正式选举至少要{need}名候选人", need=need)
    lines: list[Message] = [
        say("【{about}】", about=contest.office),
        say(
            "选票{ballots}张，其中有效票{valid}张，无效票{invalid}张{reasons}。",
            ballots=ballots["collected"],
            valid=ballots["valid"],
            invalid=ballots["invalid"],
            reasons=void_reasons(ballots["invalid_reasons"]),
        ),
        say(
            "应选{seats}名，候选人{candidates}名：{arithmetic}{verdict}。",
            seats=surplus.seats,
            candidates=surplus.candidates,
            arithmetic=surplus.arithmetic,
            verdict=short,
        ),
    ]
    *collected, margin = (line.render(translate) for line in lines)
    return [*collected, *piles_counted(contest, translate), margin, contest.majority_sentence]
