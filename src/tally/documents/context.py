"""What a paper's template sees: one frozen context made from the record, every sentence and figure ready to print."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from tally.documents.all_votes import STAGES, BodyView, VoteView, body_view, is_plenary, vote_views
from tally.documents.contest_view import ContestView, contest_view
from tally.documents.layout import spread
from tally.documents.words import attendance_words, date_words, reservation_words, sentences
from tally.documents.words.ballot_words import ballot_layout
from tally.documents.words.election_method import clauses, marking, signs_as_read
from tally.documents.words.sentences import Figure, Text
from tally.domain.frozen import frozen
from tally.domain.message import Message, Translate, say
from tally.domain.moment import shown
from tally.domain.recorded import Part
from tally.records.vote_chain import preliminary
from tally.rules.personnel_plan import PersonnelPlan

ROLES = {
    "election": say("选举文件"),
    "candidates": say("候选人名单"),
    "roster": say("名册"),
    "rulings": say("裁定"),
    "ballots": say("选票录入表"),
    "second": say("第二份录入表"),
    "previous": say("上次选举记录"),
    "strokes": say("笔画表"),
    "rules": say("规则"),
}
_SHOWN_FILES = 4
_SHOWN_HASH = 12


@frozen
class Input:
    """A file the result depends on and the SHA-256 of its bytes; `digits` is the same in groups."""

    role: str
    path: str
    sha256: str
    digits: str


@frozen
class PlanView:
    """The personnel plan (D21): the programme's title, the structure line by line, the steps taken with their days."""

    programme: str
    structure: tuple[tuple[str, str, str], ...]
    steps: tuple[str, ...]


@frozen
class View:
    """The whole record as papers show it; a figure nobody has given is a line.

    `confirmed`: nobody elected is still to be found eligible; `sure`: no ballot that waits for a ruling could elect
    another. `method` are the clauses of the election method, each with its points; only a record from before the count
    has them, and the `plan`. `follows`: another vote went before; `plenaries` are the committees that go on
    to elect their leaders, with the number of their members and of their deputy secretaries.
    """

    title: str
    unit: str
    term: str
    date: str
    stage: str
    preliminary: bool
    later: bool
    equal: bool
    all_void: bool
    decided: bool
    confirmed: bool
    reservations: tuple[str, ...]
    follows: bool
    plenaries: tuple[tuple[str, int, int], ...]
    sure: bool
    bodies: str
    bodies_elected: str
    leaders_of: str
    teams: tuple[str, ...]
    plenary: bool
    discipline: bool
    entitled: Figure
    present: Figure
    absent: Figure
    percent: str
    voted: Figure
    everyone: Figure
    proxies: Figure
    quorum_need: Figure
    quorum_holds: bool
    quorum_arithmetic: str
    need_by_present: tuple[tuple[str, tuple[tuple[int, int], ...]], ...]
    attendance: str
    attendance_aloud: str
    sitting: Mapping[str, Any]
    contests: tuple[ContestView, ...]
    complete_before: tuple[BodyView, ...]
    still_open: str
    votes: tuple[VoteView, ...]
    days: str
    method: tuple[tuple[str, ...], ...]
    marking: tuple[str, ...]
    signs: str
    plan: PlanView | None
    officers: tuple[tuple[str, tuple[str, ...]], ...]
    chief_scrutineer: str
    scrutineers: str
    counters: str
    place: str
    superior: str
    approval: str
    signed_by: str
    ballot_layout: str
    rules: str
    entry: str
    inputs: tuple[Input, ...]
    check_code: str
    rehearsal: bool
    before_count: bool
    foot: tuple[str, ...]
    leaves: tuple[str, ...]


def view(record: Part, translate: Translate) -> View:
    """Return the context of a record in the language of `translate`."""
    election, officers, there = record["election"], record.get("officers", {}), record["attendance"]
    settings = record.get("papers", {})

    def text(message: Message) -> str:
        return message.render(translate)

    def people(names: Sequence[str]) -> str:
        return text(say("{names}", names=tuple(names))) if names else ""

    contests = tuple(contest_view(contest, record, text) for contest in record["contests"])
    complete = tuple(body_view(body, record, text) for body in record.get("complete_before", ()))
    votes = vote_views(record, text)
    inputs = tuple(_input(file, text) for file in record["inputs"])
    before = record["entry"] == "none"
    elected = people(_bodies([one for one in contests if one.names], complete, election["unit"]))
    plenaries = () if election.get("by_election") else _committees(contests, complete)
    led = people(_once([body for body, *_ in plenaries], election["unit"]))
    return View(
        title=text(_title(record, contests)),
        unit=election["unit"],
        term=election["term"] or sentences.BLANK,
        date=text(date_words.day(election["date"])),
        stage=text(STAGES[election["stage"]]),
        preliminary=preliminary(record),
        later=election["stage"] not in ("formal", "preliminary"),
        equal=all(contest.equal for contest in contests),
        all_void=all(contest.void for contest in contests),
        decided=bool(contests) and all(contest.complete for contest in contests) and not record.get("open_before"),
        confirmed=reservation_words.confirmed(record),
        reservations=tuple(map(text, reservation_words.of_election(record))),
        follows=bool(record.get("previous")),
        plenaries=plenaries,
        sure=not any(contest["doubtful"]["could_change_result"] for contest in record["contests"]),
        bodies=people(_bodies(contests, complete, election["unit"])),
        bodies_elected=elected,
        leaders_of=(led or elected) if all(contest.body for contest in contests) else election["unit"],
        teams=tuple(dict.fromkeys(pile.name for contest in contests for pile in contest.piles)) or ("",),
        plenary=is_plenary(record),
        discipline=any("纪" in contest.office + contest.body for contest in contests)
        or "纪" in election["unit"] + election["title"],
        entitled=sentences.figure(there["entitled"]),
        present=sentences.figure(there["present"]),
        absent=sentences.figure(there.get("absent")),
        percent=there.get("percent") or sentences.BLANK,
        voted=sentences.figure(there.get("voted")),
        everyone=sentences.figure(there.get("all")),
        proxies=sentences.figure(there.get("proxies")),
        quorum_need=sentences.figure(there["quorum"]["need"]),
        quorum_holds=there["quorum"]["holds"],
        quorum_arithmetic=there["quorum"]["arithmetic"],
        need_by_present=tuple(
            (people(table["offices"]), tuple(map(tuple, table["needs"]))) for table in record.get("need_by_present", ())
        ),
        attendance=text(attendance_words.attendance(record)),
        attendance_aloud=text(attendance_words.attendance(record, aloud=True)),
        sitting=_sitting(there),
        contests=contests,
        complete_before=complete,
        still_open=people([body["office"] for body in record.get("open_before", ())]),
        votes=votes,
        days=people(list(dict.fromkeys(vote.day for vote in votes))),
        method=_method(record, contests, text) if "settings" in record else (),
        signs=text(signs_as_read(record)),
        marking=tuple(map(text, marking(record["contests"], record))),
        plan=_plan(record["plan"], text) if "plan" in record else None,
        officers=_officers(officers, text),
        chief_scrutineer=officers.get("chief_scrutineer", ""),
        scrutineers=people(officers.get("scrutineers", ())),
        counters=people(officers.get("counters", ())),
        place=settings.get("place") or sentences.BLANK,
        superior=settings.get("superior") or sentences.BLANK,
        approval=settings.get("approval") or sentences.BLANK,
        signed_by=settings.get("signed_by") or _committee(election["unit"], text),
        ballot_layout=settings.get("ballot_layout") or ballot_layout(record),
        rules=election.get("rules_title", election["rules"]),
        entry=text(sentences.entry(record)),
        inputs=inputs,
        check_code=record["check_code"],
        rehearsal=election["mode"] == "rehearsal",
        before_count=before,
        foot=_foot(record, inputs, text),
        leaves=tuple(text(_waived(waiver, record)) for waiver in sentences.waivers(record)),
    )


def _method(record: Part, contests: Sequence[ContestView], text: Text) -> tuple[tuple[str, ...], ...]:
    headings = [contest.heading for contest in contests]
    return tuple(tuple(map(text, clause)) for clause in clauses(record, headings))


def _plan(plan: PersonnelPlan, text: Text) -> PlanView:
    structure = tuple(
        (text(line.name), text(line.asked), text(line.there) or sentences.BLANK) for line in plan.structure
    )
    steps = tuple(
        text(
            say("{name}（{when}）", name=name, when=sentences.BLANK if when is None else date_words.moment(shown(when)))
        )
        for name, when in plan.steps
    )
    return PlanView(plan.programme, structure, steps)


def _officers(officers: Part, text: Text) -> tuple[tuple[str, tuple[str, ...]], ...]:
    """Return who watches and counts, by office; the chief's office only where there is one."""
    chief = officers.get("chief_scrutineer", "")
    named = ((say("监票人"), officers.get("scrutineers", ())), (say("计票人"), officers.get("counters", ())))
    heads = ((say("总监票人"), (chief,)),) if chief else ()
    return tuple((text(office), tuple(map(spread, people))) for office, people in (*heads, *named))


def _sitting(there: Part) -> dict[str, Any]:
    """Return who was there, as a check-in has it (D7); nobody counted the delegations or asked why people stay away."""
    total = {
        "entitled": sentences.figure(there["entitled"]),
        "present": sentences.figure(there["present"]),
        "missing": sentences.figure(there.get("absent")),
        "leave": there.get("leave"),
    }
    if there.get("leave") is not None and there.get("absent") is not None:
        total["absent"] = there["absent"] - there["leave"]
    return {"name": "", "when": "", "total": total, "quorum": there["quorum"], "delegations": (), "others": {}}


def _title(record: Part, contests: Sequence[ContestView]) -> Message:
    """Return the meeting's name; a plenary is named after its body."""
    body = contests[0].body if contests else ""
    title = record["election"]["title"]
    if is_plenary(record) and body and "全体会议" not in title:
        return say("{body}第一次全体会议", body=body)
    return say("{title}", title=title)


def _in_order(contests: Sequence[ContestView], complete: Sequence[BodyView]) -> list[ContestView | BodyView]:
    """Return the bodies elected to, now and before, the Party committee first."""
    return [*(one for one in complete if one.first), *contests, *(one for one in complete if not one.first)]


def _committees(contests: Sequence[ContestView], complete: Sequence[BodyView]) -> tuple[tuple[str, int, int], ...]:
    """Delegates hold no plenary, nor does one member alone."""
    committees = (one for one in _in_order(contests, complete) if one.kind in ("DW", "JW") and len(one.names) > 1)
    return tuple((one.body or one.office, len(one.names), one.deputy_secretaries) for one in committees)


def _bodies(contests: Sequence[ContestView], complete: Sequence[BodyView], unit: str) -> list[str]:
    return _once([one.body or one.office for one in _in_order(contests, complete)], unit)


def _once(named: Sequence[str], unit: str) -> list[str]:
    """Return each body once, the unit's name said once."""
    bodies = list(dict.fromkeys(named))
    return [*bodies[:1], *(other.removeprefix(unit) for other in bodies[1:])]


def _committee(unit: str, text: Text) -> str:
    return str(text(say("中共{unit}委员会", unit=unit.removeprefix("中国共产党"))))


def _input(part: Part, text: Text) -> Input:
    digest = part["sha256"]
    groups = " ".join(digest[start : start + 16] for start in range(0, len(digest), 16))
    role = text(ROLES[part["role"]]) if part["role"] in ROLES else part["role"]
    return Input(role, part["path"], digest, groups)


def _foot(record: Part, inputs: Sequence[Input], text: Text) -> tuple[str, ...]:
    """Return what stands at the foot of every page: check code, rule book, mode, waivers, the inputs' hashes."""
    election = record["election"]
    mode = say("演练") if election["mode"] == "rehearsal" else say("正式")
    files = tuple(f"{file.path} {file.sha256[:_SHOWN_HASH]}" for file in inputs[:_SHOWN_FILES])
    more = say("等{count}个文件", count=len(inputs)) if len(inputs) > len(files) else say("")
    return (
        text(
            say(
                "核验码 {code}　{rules}　{mode}，{entry}",
                code=record["check_code"],
                rules=election.get("rules_title", election["rules"]),
                mode=mode,
                entry=sentences.entry(record),
            )
        ),
        *(text(_waived(waiver, record)) for waiver in sentences.waivers(record)),
        text(say("依据文件（SHA-256 前12位）：{files}{more}", files=files, more=more)),
    )


def _waived(waiver: Part, record: Part) -> Message:
    offices = {contest["id"]: contest["office"] for contest in record["contests"]}
    office = offices.get(waiver["contest"], waiver["contest"])
    return say("{office}：{sentence}", office=office, sentence=sentences.waiver(waiver))
