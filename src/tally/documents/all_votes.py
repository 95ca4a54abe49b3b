"""The whole election over all its votes, as its last papers tell it: the bodies filled before, and every vote held."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from tally.documents.contest_view import heading
from tally.documents.layout import with_note
from tally.documents.words import attendance_words, collection_words, date_words, sentences
from tally.documents.words.sentences import Text
from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, say
from tally.domain.recorded import Part

STAGES = {
    "formal": say("正式选举"),
    "preliminary": say("预选"),
    "revote": say("再次投票"),
    "further": say("另行选举"),
    "plenary": say("第一次全体会议"),
}


@frozen
class BodyView:
    """A body that an earlier vote completed, as lists of the elected show it; `first` if it stands before those voted
    on now."""

    office: str
    body: str
    heading: str
    named: str
    names: tuple[str, ...]
    first: bool
    kind: str
    deputy_secretaries: int


def body_view(body: Part, record: Part, text: Text) -> BodyView:
    """Return a body's context; `text` says a message in the papers' language."""
    names = tuple(with_note(person["name"], person["note"]) for person in body["elected"])
    order = record["method"].get("elected_order") or ("approved" if body["kind"] == "ZW" else "strokes")
    named = text(sentences.in_order(len(names), order))
    places = [contest["id"] for vote in record.get("votes_before", ())[:1] for contest in vote["contests"]]
    voted_on = [places.index(contest["id"]) for contest in record["contests"] if contest["id"] in places]
    first = body["id"] in places[: min(voted_on)] if voted_on and body["id"] in places else body["kind"] == "DW"
    return BodyView(
        body["office"],
        body.get("body") or body["office"],
        heading(body),
        named,
        names,
        first,
        body["kind"],
        body.get("deputy_secretaries", 1),
    )


def is_plenary(record: Part) -> bool:
    """Whether the vote is held by a committee's first plenary, or fills what that left open."""
    return any(vote["election"]["stage"] == "plenary" for vote in (*record.get("votes_before", ()), record))


@frozen
class VoteView:
    """One vote: its `stage` if it is not the first formal one, who came, and what became of the
    ballots, contest by contest. `reduced` tells of the seats that were given up after it, if it is not the last;
    `nominated` of the 预选 that has supplied its margin."""

    day: str
    stage: str
    entitled: sentences.Figure
    present: sentences.Figure
    percent: str
    ballots: Mapping[str, str]
    reduced: tuple[str, ...]
    nominated: str


def vote_views(record: Part, text: Text) -> tuple[VoteView, ...]:
    """Return every vote of the election in the order in which they were held; the record's own is the last."""
    votes = [*record.get("votes_before", ()), record]
    shown = []
    for at, (vote, stage) in enumerate(zip(votes, _labels(votes), strict=True)):
        later = at > 0 or vote["election"]["stage"] in ("preliminary", "revote", "further")
        there = vote["attendance"]
        shown.append(
            VoteView(
                day=text(date_words.day(vote["election"]["date"])),
                stage=text(stage) if later else "",
                entitled=sentences.figure(there["entitled"]),
                present=sentences.figure(there["present"]),
                percent=there.get("percent") or sentences.BLANK,
                ballots={
                    contest["id"]: text(collection_words.account_of_vote(contest, stage if later else NOTHING))
                    for contest in vote["contests"]
                    if attendance_words.held(contest)
                },
                reduced=() if vote is record else tuple(map(text, _reductions(vote))),
                nominated=text(say("候选人经差额预选产生。")) if (vote.get("previous") or {}).get("nominated") else "",
            )
        )
    return tuple(shown)


def _reductions(vote: Part) -> Iterator[Message]:
    """Yield which bodies an earlier vote completed with seats to spare: only a decision to reduce them does (W9)."""
    for contest in vote["contests"] if vote["election"]["stage"] != "preliminary" else ():
        if contest["outcome"]["status"] == "complete" and (elected := len(contest["elected"])) < contest["seats"]:
            figures = {"office": contest["office"], "seats": contest["seats"], "elected": elected}
            yield say("{office}：应选{seats}名，当选{elected}名；经决定减少名额，其余的不再选举。", **figures)


def _labels(votes: Sequence[Part]) -> Iterator[Message]:
    """Yield what each vote is called; the second of its kind for a body has a number."""
    void: set[str] = set()
    held: Counter[tuple[str, str]] = Counter()
    for vote in votes:
        bodies = {contest["id"] for contest in vote["contests"]}
        stage = say("重新选举") if void & bodies else STAGES[vote["election"]["stage"]]
        held.update((body, str(stage)) for body in bodies)
        number = max(held[body, str(stage)] for body in bodies)
        yield say("第{number}轮{stage}", number=number, stage=stage) if number > 1 else stage
        void -= bodies
        void |= {contest["id"] for contest in vote["contests"] if contest["outcome"]["status"] == "void"}
