"""What would change the result: for each contest the smallest number of ballots that would elect another."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

import numpy as np

from tally.counting.canvass import Canvass, ContestResult, ranked_people
from tally.counting.change import Approvals, Change, smallest_changes
from tally.counting.kernel import judge_all, void_reasons
from tally.counting.writeins import WriteInRules
from tally.documents.explaining.explain_person import Explanation
from tally.documents.words.closeness import closeness
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.outcome import Status
from tally.records.sampling.vote_margin import Reach, reaches
from tally.rules.candidate_surplus import has_withdrawn

MEANING = say(
    "改画是说同一张选票上的赞成改给别人，或改成不赞成。少1张赞成票，差距小1票；改给对手，一减一加，差距小2票，"
    "所以要改画的张数可能比相差的票数少。改到票数相等，结果就变了；换人还要再多1票。"
    "录错、认错的选票比最少的张数还少，当选的人就不变。"
)


def explain_change(
    canvass: Canvass, piles: Mapping[str, Sequence[Batch]], record: Mapping[str, Any], contest: str = ""
) -> tuple[Explanation, ...]:
    """Explain what would change the result of every contest of a record, or of one."""
    return tuple(
        _explanation(canvass.election, result, piles.get(result.contest.id, ()), kept, record)
        for result, kept in zip(canvass.results, record["contests"], strict=True)
        if contest in ("", result.contest.id, result.contest.office)
    )


def distances(
    canvass: Canvass, piles: Mapping[str, Sequence[Batch]], record: Mapping[str, Any]
) -> dict[str, list[Reach]]:
    """Return by contest how many ballots marked otherwise turn each person's result; who cannot be elected is left out.

    `audit` and `explain` show the same numbers: these.
    """
    found = {}
    for result, kept in zip(canvass.results, record["contests"], strict=True):
        changes, names, _ = _changes(canvass.election, result, piles.get(result.contest.id, ()))
        fewest = {names[change.person]: change.ballots for change in changes}
        found[result.contest.id] = [
            replace(reach, ballots=reach.ballots if reach.elected else fewest[reach.name])
            for reach in reaches(kept)
            if reach.elected or reach.name in fewest
        ]
    return found


def _changes(
    election: Election, result: ContestResult, batches: Sequence[Batch]
) -> tuple[Sequence[Change], Mapping[int | str, str], Mapping[int | str, int]]:
    """Return what would elect another, with the names and votes of all people."""
    count = result.count
    if result.outcome.status is Status.VOID or count is None:
        return (), {}, {}
    standings = ranked_people(election, result.contest, count)
    approvals = _approvals(election, result, batches, [standing.person for standing in standings])
    elected, most = result.outcome.elected, count.doubt.most
    changes = smallest_changes(standings, elected, result.places, result.need, approvals, most)
    names = {at: candidate.name for at, candidate in enumerate(result.contest.candidates)} | dict(count.spellings)
    return changes, names, {standing.person: standing.approve for standing in standings}


def _explanation(
    election: Election,
    result: ContestResult,
    batches: Sequence[Batch],
    kept: Mapping[str, Any],
    record: Mapping[str, Any],
) -> Explanation:
    about = say("{office}", office=result.contest.office)
    if result.outcome.status is Status.VOID or result.count is None:
        return Explanation(about, (say("选举无效，没有结果可以改变。"),), {"contest": result.contest.id, "changes": []})
    count = result.count
    changes, names, votes = _changes(election, result, batches)
    figures = {
        "contest": result.contest.id,
        "doubtful": count.doubt.ballots,
        "could_change_result": result.could_change,
        "changes": [
            {
                "name": names[change.person],
                "approve": votes[change.person],
                "ballots": change.ballots,
                "at_least": change.at_least,
                "rulings": change.rulings,
            }
            for change in changes
        ],
    }
    lines = (*closeness(kept, record), *_lines(election, result, changes, names, votes), *_least(kept), MEANING)
    return Explanation(about, lines, figures)


def _least(kept: Mapping[str, Any]) -> Iterator[Message]:
    """Yield what would cost the person elected most narrowly the seat."""
    weakest = min((reach for reach in reaches(kept) if reach.elected), key=lambda reach: reach.ballots, default=None)
    if weakest is not None:
        yield say(
            "{name}：至少要{ballots}张选票改画，才可能不再直接当选（票数相等或落选）。",
            name=weakest.name,
            ballots=weakest.ballots,
        )


def _lines(
    election: Election,
    result: ContestResult,
    changes: Sequence[Change],
    names: Mapping[int | str, str],
    votes: Mapping[int | str, int],
) -> Iterator[Message]:
    effect = say("即可列为正式候选人") if election.preliminary else say("即可当选")
    called = {
        who: say("{name}（已退出）", name=name) if has_withdrawn(result.contest, name) else name
        for who, name in names.items()
    }
    doubt = result.count.doubt.ballots if result.count else 0
    by_rulings = [change for change in changes if change.rulings is not None]
    if doubt and by_rulings:
        for ruling in by_rulings:
            yield say(
                "存疑票{doubt}张：如果有{rulings}张裁定为赞成，{name}（现{approve}票）{effect}。",
                effect=effect,
                doubt=doubt,
                rulings=ruling.rulings,
                name=called[ruling.person],
                approve=votes[ruling.person],
            )
    elif doubt and result.could_change:
        yield say("存疑票{doubt}张：裁定可能使选票无效或使得票相等，从而改变结果。", doubt=doubt)
    elif doubt:
        yield say("存疑票{doubt}张：存疑之处无论怎样裁定都不改变结果。", doubt=doubt)
    if not changes and not all(pile.seen for pile in result.piles):
        yield say("按计票单录入的票看不到单张，算不出别人要改画几张才能入选：看上面相差的票数。")
    elif not changes:
        yield say("没有其他人可以列为正式候选人。") if election.preliminary else say("没有其他人可以当选。")
    for change in sorted(changes, key=lambda change: (change.ballots, str(change.person)))[:3]:
        figures = {
            "name": called[change.person],
            "approve": votes[change.person],
            "ballots": change.ballots,
            "effect": effect,
        }
        if change.at_least == change.ballots:
            yield say("{name}（现{approve}票）：最少{ballots}张选票改画，{effect}。", **figures)
        else:
            yield say(
                "{name}（现{approve}票）：{least}至{ballots}张选票改画，{effect}。", **figures, least=change.at_least
            )


def _approvals(
    election: Election, result: ContestResult, batches: Sequence[Batch], people: Sequence[int | str]
) -> dict[int | str, Approvals]:
    """Return per person which of the collected ballots approve them; a void ballot approves nobody."""
    contest = result.contest
    rules = WriteInRules.of(contest, election.method, election.roster)
    parts: dict[int | str, list[Approvals]] = {person: [] for person in people}
    for batch in batches:
        written = judge_all(batch, rules)
        valid = void_reasons(batch, contest.seats, written) == 0
        for person in people:
            if isinstance(person, int):
                marked = (batch.marks[person] == Mark.APPROVE) & valid
            else:
                marked = np.zeros(batch.ballots, dtype=bool)
                marked[[at for at, written_name in written.items() if person in written_name.counted]] = True
                marked &= valid
            parts[person].append(marked)
    return {person: np.concatenate(found) if found else np.zeros(0, dtype=bool) for person, found in parts.items()}
