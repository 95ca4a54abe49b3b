"""What must hold between the figures of one team's tally sheet (计票单的勾稽关系): I2, I3, I4."""

from __future__ import annotations

from collections.abc import Mapping

from tally.ballots.layouts.tallies.number_labels import NUMBERS
from tally.ballots.layouts.tallies.tally_blocks import Block
from tally.domain.count import CandidateCount
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.sheets.grid import Grid


def adds_up(grid: Grid, row: int, column: int, name: str, figures: CandidateCount, valid: int | None) -> list[Problem]:
    """Refuse a candidate whose figures are not the valid ballots (T374, I2)."""
    if valid is None or figures.total == valid:
        return []
    parts = (figures.approve, figures.oppose, figures.abstain, figures.unclear)
    return [
        error(
            "T374",
            grid.place(row, column),
            say(
                "{name}：{sum} = {total} ≠ 有效票{valid}张",
                name=name,
                sum=" + ".join(map(str, parts)),
                total=figures.total,
                valid=valid,
            ),
            say("核对这名候选人的赞成、不赞成、弃权、部分无效四个数"),
            "I2",
        )
    ]


def identities(
    grid: Grid,
    block: Block,
    contest: Contest,
    name: str,
    totals: Mapping[str, int],
    figures: Mapping[int, CandidateCount],
    written: Mapping[str, int],
) -> list[Problem]:
    """Refuse 领回 ≠ 有效 + 无效 (T373, I4), and more approvals than the valid ballots can give (T375, I3)."""
    if len(totals) < len(NUMBERS):
        return []
    drawn, valid, invalid = (totals[kind] for kind in NUMBERS)
    problems = []
    if drawn != valid + invalid:
        problems.append(
            error(
                "T373",
                grid.place(block.top),
                say(
                    "{team}：有效{valid}张 + 无效{invalid}张 ≠ 领回{drawn}张",
                    team=name,
                    valid=valid,
                    invalid=invalid,
                    drawn=drawn,
                ),
                say("重新清点这一组的选票"),
                "I4",
            )
        )
    approvals = sum(figure.approve for figure in figures.values()) + sum(written.values())
    if (beyond := approvals - contest.seats * valid) > 0:
        remedy = say("有超选的选票被当作有效票，或有数字抄错；重新计这一组")
        if 2 * beyond > valid > 0:  # a whole seat's votes
            remedy = say(
                "{remedy}。多出这么多，先看是不是应选名额写少了，或两种选票抄在了一起（各放一张工作表）", remedy=remedy
            )
        problems.append(
            error(
                "T375",
                grid.place(block.row, block.columns["approve"]),
                say(
                    "{team}：赞成票合计{approvals}票，多于应选{seats}名×有效票{valid}张",
                    team=name,
                    approvals=approvals,
                    seats=contest.seats,
                    valid=valid,
                ),
                remedy,
                "I3",
            )
        )
    return problems
