"""One contest as the templates of papers see it: every figure and sentence, ready to print."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from tally.documents.layout import headed, spread, team_order, with_note
from tally.documents.words import (
    attendance_words,
    ballot_words,
    collection_words,
    outcome_words,
    reservation_words,
    sentences,
)
from tally.documents.words.closeness import closeness
from tally.documents.words.code_text import code_text
from tally.documents.words.sentences import Figure, Text, figure
from tally.domain.check_code import ballot_code
from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, say
from tally.domain.offices import deputy_secretaries
from tally.domain.percent import rate
from tally.domain.pile_name import pile_called
from tally.domain.recorded import Part
from tally.domain.text_width import text_width
from tally.records.comparing.plain_words import ruling_words, rulings_by_number
from tally.records.vote_chain import preliminary

INTRODUCTION = {
    "resume": say("简历"),
    "conduct": say("现实表现"),
    "achievements": say("工作业绩"),
    "awards": say("奖惩"),
}
_LINE, _LINE_HEIGHT = 60, 6  # half-width characters to a line of an introduction, and its height in millimetres


@frozen
class Line:
    """A person's line in a table; `number` counts from one in the order of the lines."""

    number: int
    name: str
    note: str
    approve: Figure
    oppose: Figure
    abstain: Figure
    unclear: Figure
    outcome: str
    elected: bool = False


@frozen
class WriteInLine:
    """A written-in person's line."""

    number: int
    name: str
    approve: int
    outcome: str
    elected: bool


@frozen
class Listed:
    """A candidate in the list of candidates and on the ballot, in ballot order; `note` stands behind the name."""

    number: int
    name: str
    note: str
    gender: str
    ethnic_group: str
    born: str
    post: str
    position: str
    remark: str
    votes: Figure
    introduction: Mapping[str, str]


@frozen
class Pile:
    """One counting team's pile and its figures, candidates in ballot order."""

    name: str
    drawn: int
    valid: int
    invalid: int
    lines: tuple[Line, ...]


@frozen
class ContestView:
    """One contest as papers show it. `held` is false where too few came for it alone; `quorum` says how many it asks
    for, where they are more than the others ask for. `names` are all who are elected, in earlier votes too, as lists of
    the elected show them, and `members`; `elected` is how many this vote elected, `winners` who."""

    id: str
    office: str
    kind: str
    body: str
    void: bool
    void_sentence: str
    held: bool
    quorum: str
    quorum_asked: str
    complete: bool
    equal: bool
    seats: int
    candidates: int
    extra: int
    surplus: str
    percent: str
    printed: Figure
    spoiled: Figure
    issued: Figure
    left: Figure
    voted: Figure
    collected: Figure
    valid: Figure
    invalid: Figure
    reasons: str
    need: Figure
    by_half: bool
    base: str
    passed: Figure
    open_seats: int
    against: str
    compared: str
    verdict: str
    issue_agrees: str
    attendance: str
    attendance_aloud: str
    ballots_sentence: str
    vote_sentence: str
    seats_sentence: str
    seats_aloud: str
    majority_sentence: str
    passed_sentence: str
    collection_sentence: str
    lines: tuple[Line, ...]
    sheet: tuple[Line, ...]
    write_ins: tuple[WriteInLine, ...]
    listed: tuple[Listed, ...]
    introduced: tuple[tuple[str, str, int], ...]
    ballot_order: str
    order_given: bool
    writein_boxes: int
    ballot_columns: int
    ballot_code: str
    piles: tuple[Pile, ...]
    decision: tuple[str, ...]
    elected: int
    announced: str
    line_to_reach: str
    named: str
    heading: str
    names: tuple[str, ...]
    spoken: tuple[str, ...]
    winners: tuple[Listed, ...]
    members: tuple[Listed, ...]
    composition: Mapping[str, Any]
    following: str
    deputy_secretaries: int
    withdrawn: str
    waivers: tuple[str, ...]
    legend: tuple[str, str, str]
    instructions: tuple[str, ...]
    code: str
    figure_code: str
    elected_with_votes: tuple[str, ...]
    closeness: tuple[str, ...]
    rulings: tuple[str, ...]
    unruled: str


def contest_view(contest: Part, record: Part, text: Text) -> ContestView:
    """Return one contest's context; `text` says a message in the papers' language."""
    outcome, margin, ballots = contest["outcome"], contest["margin"], contest["ballots"]
    people = {person["name"]: person for person in (*contest["write_ins"], *contest["candidates"])}
    earlier = (one for vote in record.get("votes_before", ()) for one in vote["contests"] if one["id"] == contest["id"])
    before = {name: votes for one in earlier for name, votes in one["elected"].items()}
    void, counted = outcome["status"] == "void", outcome["status"] != "open"
    everybody = {one["name"]: one | {"approve": before.get(one["name"])} for one in contest.get("elected_before", ())}
    everybody |= people
    in_all = outcome.get("elected_in_all", outcome["elected"])
    names = tuple(with_note(name, everybody[name].get("note", "")) for name in in_all)
    order = record["method"].get("elected_order") or ("approved" if contest.get("kind") == "ZW" else "strokes")
    decision = (
        outcome_words.outcome(contest, record),
        *reservation_words.of_contest(contest, record),
        outcome_words.next_vote(contest, record),
        sentences.doubtful(contest),
    )
    return ContestView(
        id=contest["id"],
        office=contest["office"],
        kind=contest.get("kind", ""),
        body=contest.get("body") or "",
        void=void,
        void_sentence=text(collection_words.void(contest)) if void else "",
        held=attendance_words.held(contest),
        quorum=text(attendance_words.own_quorum(contest, record)),
        quorum_asked=text(attendance_words.own_quorum(contest, record, blank=True)),
        complete=outcome["status"] == "complete",
        equal=margin["extra"] == 0,
        seats=contest["seats"],
        candidates=margin["candidates"],
        extra=margin["extra"],
        surplus=text(sentences.surplus(margin["extra"])),
        percent=margin.get("percent", ""),
        printed=figure(ballots.get("printed")),
        spoiled=figure(ballots.get("spoiled")),
        issued=figure(ballots["issued"]),
        left=figure(ballots.get("left")),
        voted=figure(ballots["voted"]),
        collected=figure(ballots["collected"]),
        valid=figure(ballots["valid"]),
        invalid=figure(ballots["invalid"]),
        reasons=text(collection_words.void_reasons(ballots["invalid_reasons"] or {})),
        need=figure(contest["majority"]["need"]),
        by_half=sentences.by_half(contest),
        base=text(sentences.BASES[contest["majority"]["base"]]),
        passed=figure(outcome["passed"] if counted and not void else None),
        open_seats=outcome["open_seats"],
        against=text(ballot_words.against(contest)),
        compared=text(collection_words.collected_beside_voted(contest, record)),
        verdict=text(collection_words.verdict(contest)),
        issue_agrees=text(collection_words.issue_agrees(contest, record)),
        attendance=text(attendance_words.attendance(record, contest)),
        attendance_aloud=text(attendance_words.attendance(record, contest, aloud=True)),
        ballots_sentence=text(collection_words.ballots(contest)),
        vote_sentence=text(collection_words.account_of_vote(contest, NOTHING)),
        seats_sentence=text(sentences.seats(contest)),
        seats_aloud=text(sentences.seats(contest, aloud=True)),
        majority_sentence=headed(text(sentences.majority(contest, record))),
        passed_sentence=text(outcome_words.passed(contest, record)) if counted and not void else "",
        collection_sentence=text(collection_words.collection(contest, record)),
        lines=tuple(_lines(contest, record, text)) if counted and not void else (),
        sheet=tuple(_line(number, candidate) for number, candidate in enumerate(contest["candidates"], start=1)),
        write_ins=tuple(
            _write_in(number, one, _write_in_outcome(one, contest, record, text))
            for number, one in enumerate(contest["write_ins"], start=1)
        ),
        listed=tuple(_listed(number, candidate) for number, candidate in enumerate(contest["candidates"], start=1)),
        introduced=_introduced(contest["candidates"], text),
        ballot_order=text(sentences.ballot_order([contest], record)),
        order_given=record["method"].get("ballot_order") == "given" or len(contest["candidates"]) < 2,
        writein_boxes=contest.get("writein_boxes", 0),
        ballot_columns=ballot_words.columns([candidate["name"] for candidate in contest["candidates"]]),
        ballot_code=ballot_code(
            contest.get("kind", ""),
            contest["office"],
            [candidate["name"] for candidate in contest["candidates"]],
            contest["seats"],
            contest.get("writein_boxes", 0),
            rehearsal=record["election"]["mode"] == "rehearsal",
        ),
        piles=tuple(
            sorted(
                (_pile(pile, contest["office"]) for pile in contest["piles"]), key=lambda pile: team_order(pile.name)
            )
        ),
        decision=tuple(sentence for message in decision if (sentence := text(message))) if counted else (),
        elected=len(outcome["elected"]),
        announced=text(outcome_words.announced(contest, record)),
        line_to_reach=text(outcome_words.line_to_reach(contest, record)),
        named=text(sentences.in_order(len(names), order)),
        heading=heading(contest),
        names=names,
        spoken=tuple(text(say("{name}同志", name=name)) for name in outcome["elected"]),
        winners=tuple(_listed(number, people[name]) for number, name in enumerate(outcome["elected"], start=1)),
        members=tuple(_listed(number, everybody[name]) for number, name in enumerate(in_all, start=1)),
        composition=_composition([everybody[name] for name in in_all], text),
        following=text(outcome_words.vote_for_open_seats(contest, record)),
        deputy_secretaries=deputy_secretaries(contest),
        withdrawn=text(sentences.withdrawn(contest)),
        waivers=tuple(
            text(sentences.waiver(waiver)) for waiver in sentences.waivers(record) if waiver["contest"] == contest["id"]
        ),
        legend=ballot_words.legend_signs(record),
        instructions=tuple(map(text, ballot_words.instructions(contest, record))),
        code=code_text(contest, record),
        figure_code="" if void or not counted else contest.get("figure_code", ""),
        elected_with_votes=tuple(
            text(say("{name}{votes}票", name=name, votes=people[name]["approve"])) for name in outcome["elected"]
        ),
        closeness=tuple(map(text, closeness(contest, record))),
        rulings=tuple(text(ruling_words(one)) for one in rulings_by_number(record) if one["contest"] == contest["id"]),
        unruled=text(sentences.unruled(contest, record)),
    )


def heading(contest: Part) -> str:
    """Return who is elected, in full: 中国共产党某镇第五届委员会委员; the office alone where no body is named."""
    body, office = contest.get("body") or "", contest["office"]
    if not body or office in body:
        return str(body or office)
    if contest.get("kind") in ("DW", "JW"):
        return f"{body}委员"
    return body + re.sub("^(党委|纪委)", "", office)


def _lines(contest: Part, record: Part, text: Text) -> list[Line]:
    candidates = contest["candidates"]
    order = contest.get("report_order") or range(len(candidates))
    return [
        _line(number, candidates[index], _outcome(candidates[index], contest, record, text))
        for number, index in enumerate(order, start=1)
    ]


def _line(number: int, part: Part, outcome: str = "") -> Line:
    figures = {key: figure(part[key]) for key in ("approve", "oppose", "abstain", "unclear")}
    return Line(
        number,
        spread(part["name"]),
        part.get("note", ""),
        **figures,
        outcome=outcome,
        elected=part.get("elected", False),
    )


def _write_in(number: int, part: Part, outcome: str) -> WriteInLine:
    return WriteInLine(number, spread(part["name"]), part["approve"], outcome, part["elected"])


def _pile(pile: Part, office: str) -> Pile:
    lines = tuple(_line(number, candidate) for number, candidate in enumerate(pile["candidates"], start=1))
    return Pile(pile_called(pile["name"], office), pile["drawn"], pile["valid"], pile["invalid"], lines)


def _introduced(candidates: Sequence[Part], text: Text) -> tuple[tuple[str, str, int], ...]:
    """Return what electors are told of every candidate: its key, its heading, and the height that the longest needs.

    Each candidate has the same headings and the same room, whoever has more to tell (D20).
    """
    told = []
    for key, heading in INTRODUCTION.items():
        texts = [candidate.get("introduction", {}).get(key, "") for candidate in candidates]
        if any(texts):
            lines = max(sum(-(-max(1, text_width(part)) // _LINE) for part in one.split("\n")) for one in texts)
            told.append((key, text(heading), lines * _LINE_HEIGHT + 2))
    return tuple(told)


def _listed(number: int, one: Mapping[str, Any]) -> Listed:
    keys = ("gender", "ethnic_group", "born", "post", "position", "remark")
    known = {key: one.get(key, "") for key in keys}
    name, note = one["name"], one.get("note", "")
    told = one.get("introduction", {})
    return Listed(number, spread(name), note, **known, votes=figure(one["approve"]), introduction=told)


def _composition(elected: Sequence[Part], text: Text) -> dict[str, Any]:
    """Return how those elected are made up (D19); a number is None where it is not known of everybody."""
    women = [person.get("gender") == "女" for person in elected if person.get("gender")]
    minorities = [person["ethnic_group"].removesuffix("族") != "汉" for person in elected if person.get("ethnic_group")]
    counts = [
        (name, sum(told) if told and len(told) == len(elected) else None)
        for name, told in ((say("妇女"), women), (say("少数民族"), minorities))
    ]
    counts += [(say("专业技术人员"), None), (say("先进模范"), None)]
    return {
        "number": len(elected),
        "categories": [],
        "attributes": [
            {"name": text(name), "count": count, "rate": None if count is None else rate(count, len(elected))}
            for name, count in counts
        ],
    }


def _outcome(part: Part, contest: Part, record: Part, text: Text) -> str:
    need = contest["majority"]["need"]
    passed = say("过半数") if sentences.by_half(contest) else say("达到{need}票", need=need)
    message = NOTHING
    if part.get("withdrawn") and not part.get("eligible"):
        message = say("已退出，待定") if part["elected"] else say("已退出")
    elif part["elected"] and preliminary(record):
        message = say("列为正式候选人")
    elif part["elected"] and contest.get("kind") == "RD":  # the election committee says who is elected (R6)
        message = say("得票多") if need is None else passed
    elif part["elected"]:
        message = say("当选")
    elif part["name"] in contest["outcome"]["tied"]:
        message = say("再次投票")
    elif need is not None and part["approve"] >= need:
        message = passed
    return text(message)


def _write_in_outcome(part: Part, contest: Part, record: Part, text: Text) -> str:
    if part.get("eligible") is False:
        return text(say("不能当选：{reason}", reason=part.get("reason", "")))
    return _outcome(part, contest, record, text)
