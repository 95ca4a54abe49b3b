"""What papers say beside the name of somebody whose election is still to be confirmed (待确认), over all votes."""

from __future__ import annotations

from collections.abc import Iterator

from tally.documents.words.sentences import BASES
from tally.domain.message import Message, say
from tally.domain.outcome import TO_CONFIRM
from tally.domain.problem import Problem, error, warning
from tally.domain.recorded import Part
from tally.domain.reservations import UNCONFIRMED, WITHDRAWN, WITHOUT_HALF, reservations
from tally.records.vote_chain import preliminary


def confirmed(record: Part) -> bool:
    """Whether nobody elected, now or in a vote before, may turn out not to be fit for it."""
    now = any(problem["code"] in TO_CONFIRM for problem in record["problems"])
    return not now and all(reason == WITHOUT_HALF for _, reason in _of_all_votes(record))


def of_election(record: Part) -> list[Message]:
    """Return a sentence for each reservation of this vote and of those before it."""
    return [_sentence(name, reason, record) for name, reason in dict.fromkeys(_of_all_votes(record))]


def before_the_next_vote(record: Part, *, plenary: bool) -> Iterator[Problem]:
    """Yield who is still to be confirmed (T412, T444). A `plenary` has the elected for its electors, and its record
    knows no reservations: it waits until it is decided whether somebody who withdrew is one of them."""
    for name, reason in dict.fromkeys(_of_all_votes(record)):
        if reason == WITHDRAWN:
            remedy = say("在那次投票的 [[contest]] 写明 eligible（算数）或 ineligible（不算数），重新计票")
            yield (error if plenary else warning)("T444", name, _sentence(name, reason, record), remedy, "M15")
        elif reason == UNCONFIRMED:
            yield warning("T412", name, _sentence(name, reason, record), say("先确认，再进行下一次投票"), "W14")


def of_contest(contest: Part, record: Part) -> Iterator[Message]:
    """Yield the reservations of one count, with its figures."""
    found, bar = reservations(contest, record["election"]["stage"]), contest["majority"]
    yield from (_sentence(name, reason, record) for name, reason in found.items() if reason != WITHOUT_HALF)
    if few := tuple(name for name in contest["outcome"]["elected"] if found.get(name) == WITHOUT_HALF):
        yield say(
            "{names}得票没有超过{base}{count}名的半数：再次投票是否仍须过半数，条例没有写明，请报上级党委确认。",
            names=few,
            base=BASES[bar["base"]],
            count=bar["base_count"],
        )


def of_person(name: str, contest: Part, record: Part) -> list[Message]:
    """Return the reservation under which somebody is elected, if there is one."""
    reason = reservations(contest, record["election"]["stage"]).get(name)
    return [_sentence(name, reason, record)] if reason else []


def _of_all_votes(record: Part) -> Iterator[tuple[str, str]]:
    for vote in record.get("votes_before", ()):
        for contest in vote["contests"]:
            yield from contest.get("reservations", {}).items()
    for contest in record["contests"]:
        yield from reservations(contest, record["election"]["stage"]).items()


def _sentence(name: str, reason: str, record: Part) -> Message:
    if reason == WITHDRAWN:
        return say("{name}已在投票前退出，得票仍然够数：是否算数，公布前由主席团决定。", name=name)
    if reason == UNCONFIRMED and preliminary(record):
        return say("另选他人{name}列为正式候选人，公布前须确认其有被选举权。", name=name)
    if reason == UNCONFIRMED:
        return say("另选他人{name}当选，公布前须确认其有被选举权。", name=name)
    return say("{name}在再次投票中得票没有过半数：是否仍须过半数，规定没有写明，待上级确认。", name=name)
