"""The partial count of one counting place (计票点): its piles, counted and numbered, with a check code of its own."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, field, replace
from pathlib import Path, PurePosixPath
from typing import Any

import numpy as np

from tally.counting.patterns import Order, Patterns
from tally.counting.pieces import PileCount
from tally.counting.piles import Counted
from tally.counting.seen_numbers import Numbers
from tally.counting.slips.why_withheld import Withheld
from tally.domain.ballot import VoidReason
from tally.domain.check_code import canonical, check_code, is_whole
from tally.domain.count import CandidateCount, Count, Doubt
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.installed import PACKAGE
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, warning
from tally.domain.ruling import ReadAs, Ruling
from tally.names.namesakes import keys_meant
from tally.records.places.hand_counts import HandCount, sent_along
from tally.records.places.partial_form import PARTIAL, adds_up, fits
from tally.records.store import leads_out

SCHEMA = 1
OF_THE_PLACE = ("T122", "T279")  # of its settings and candidate list: those at the merge may be older
SUFFIX = ".partial.json"
WARNED = "warned"  # the one key outside the check code, which must stay when a stray file comes or goes
_UNTOLD = {
    "summed": {},
    "teams": [],
    "withheld": [],
    "columns": [],
    "approvals": "",
    "numbered": "",
    "uncrossed": 0,
    "full": None,
    "cells": None,
    "notes": [],
    "heaps": {},
}


@frozen
class Stated:
    """What a place's own settings say beside the `identity`. No count goes by it."""

    present: int | None = None
    collected: Mapping[str, int] = field(default_factory=dict)
    places: Sequence[str] = ()
    ineligible: Mapping[str, Sequence[str]] = field(default_factory=dict)


@frozen(eq=False)
class Partial:
    """One place's count. `identity` tells elections apart; `path` is the file as users know it; `warned` has the
    files round the count that the place was warned of, each with the warning's code: its words stay there."""

    place: str
    identity: str
    piles: Mapping[str, tuple[PileCount, ...]]
    inputs: tuple[InputFile, ...]
    rulings: tuple[Ruling, ...]
    remarks: tuple[Problem, ...]
    entry: str
    path: str = ""
    stated: Stated = field(default_factory=Stated)
    warned: Mapping[str, str] = field(default_factory=dict)
    by_hand: Sequence[HandCount] = ()


def identity(election: Election) -> str:
    """Return a hash over all that a count depends on besides its ballots: rules, method, contests, roster, and the
    vote before.

    Numbers of people and ballots are left out: counting places do not know them yet.
    """
    book = PACKAGE / "rules" / "rulebooks" / f"{election.rules}.toml"
    own = (election.folder / election.rule_file).read_bytes() if election.rule_file else b""
    content = {
        "election": [election.title, election.unit, election.date.isoformat(), election.stage.value, election.mode],
        "rules": [election.rules, hashlib.sha256(own or book.read_bytes()).hexdigest()],
        "method": election.method.as_json(),
        "numbering": election.numbering,
        "contests": [
            [
                contest.id,
                contest.office,
                contest.kind.value,
                contest.seats,
                contest.writein_boxes,
                [who.key for who in contest.candidates],
                sorted(contest.withdrawn or ()),
                *sorted(contest.namesakes.keys() & keys_meant(contest.eligible)),  # they change how names are read
            ]
            for contest in election.contests
        ],
        "roster": None
        if election.roster is None
        else sorted([key, [[who.name, who.reason] for who in people]] for key, people in election.roster.items()),
    }
    follows = {"previous": election.previous.check_code} if election.previous else {}  # all else may be the same
    return hashlib.sha256(canonical(content | follows)).hexdigest()


def make_partial(
    election: Election,
    place: str,
    counted: Counted,
    remarks: Sequence[Problem] = (),
    second: Sequence[InputFile] = (),
    *,
    doubled: bool = False,
) -> dict[str, Any]:
    """Return a partial count as it is written. `second` are the files of a second entry that agrees; `doubled` is
    whether the ballots stand on two entries."""
    rulings = counted.rulings.rulings
    partial: dict[str, Any] = {
        "schema": SCHEMA,
        "kind": "partial",
        "place": place,
        "title": election.title,
        "rules": election.rules,
        "identity": identity(election),
        "stated": _stated(election),
        "entry": counted.entered(doubled=doubled),
        "contests": [
            {
                "id": contest_id,
                "office": election.contest(contest_id).office,
                "piles": [_pile(pile, rulings) for pile in piles],
            }
            for contest_id, piles in counted.piles.items()
        ],
        "inputs": [_sent_on(file) for file in (*counted.rulings.inputs, *counted.inputs, *second)],
        "rulings": [*map(_as_sent, rulings)],
        "problems": [problem.as_json() for problem in (*counted.problems, *remarks)],
    }
    partial |= {"by_hand": by_hand} if (by_hand := sent_along(counted)) else {}
    return {**partial, "check_code": check_code(partial)}


def _stated(election: Election) -> dict[str, Any]:
    collected = {one.id: one.collected for one in election.contests if one.collected is not None}
    barred = {one.id: [*one.ineligible] for one in election.contests if one.ineligible}
    always = {"present": election.attendance.present, "collected": collected, "places": [*election.places]}
    return always | {"ineligible": barred} if barred else always  # earlier programs refuse a key that is new


def with_warnings(partial: Mapping[str, Any], around: Iterable[Problem]) -> Mapping[str, Any]:
    """Return a partial count that tells the merge of which files round it the place was warned. T877 is left out: it
    depends on the computer's clock and on what its folders are called."""
    said = (one for one in around if one.severity is Severity.WARNING and one.code != "T877")
    warned = {one.place.partition(" › ")[0]: one.code for one in said}
    return {**partial, WARNED: warned} if warned else partial


def as_signed(path: Path) -> dict[str, Any]:
    """Return what the check code of a partial count stands for, with that code."""
    return {key: value for key, value in dict(json.loads(path.read_bytes())).items() if key != WARNED}


def called_alike(files: Iterable[InputFile], place: str) -> list[Problem]:
    """Warn while people are still at their place of a file that every place has, and `merge` takes once (T327)."""
    found = say("别的计票点的录入表也叫这个名称的，合并时会被拒绝")
    remedy = say("现在改名为 {name}，再计一次", name=f"{place}.xlsx")
    return [warning("T327", file.path, found, remedy) for file in files if file.path == "ballots.xlsx"][:1]


def _sent_on(file: InputFile) -> dict[str, Any]:
    """Return a file without the way out of this place's folder, which leads nowhere from another one."""
    return {**asdict(file), "path": PurePosixPath(file.path).name if leads_out(file.path) else file.path}


def read_partial(path: Path) -> Partial:
    """Read a partial count; raises `Problems` (T627) when it is none, or was changed after it was written."""
    try:
        content = path.read_bytes()
        values = json.loads(content)
        if values["kind"] != "partial" or values["schema"] != SCHEMA:
            raise ValueError
        warned = values.get(WARNED, {})
        if warned and fits(warned, {str: str}) and content == canonical(values):
            del values[WARNED]
            content = canonical(values)
        if not is_whole(values, content):
            raise _refused(path, say("核验码与内容不符，文件被改动过"))
        for count in (values, *({**earlier, "check_code": ""} for earlier in values.pop("replaces", ()))):
            for contest in count["contests"]:  # of a place whose program did not tell these yet
                contest["piles"] = [*map(_filled_in, contest["piles"])]
            for ruling in count["rulings"]:
                ruling.setdefault("note", "")
            count["stated"] = asdict(Stated(places=[])) | count.get("stated", {})
            count.setdefault("by_hand", [])
            if not fits(count, PARTIAL) or not adds_up(count):
                raise ValueError
        return replace(_partial(values, path.name), warned=warned)
    except OSError as failure:
        raise _refused(path, say("文件读不出（{reason}）", reason=failure.strerror or "")) from None
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError, OverflowError, IndexError):
        raise _refused(path, say("这不是 tally count --partial 写出的分计票结果")) from None


def _filled_in(pile: dict[str, Any]) -> dict[str, Any]:
    return _UNTOLD | pile | {"teams": [_UNTOLD | team for team in pile.get("teams", [])]}


def _refused(path: Path, found: Message) -> Problems:
    return Problems([error("T627", path.name, found, say("向计票点要原文件，或在那里重新计票"))])


def _pile(pile: PileCount, rulings: tuple[Ruling, ...]) -> dict[str, Any]:
    count = pile.count
    starts, stops = pile.numbers.runs
    return {
        "name": pile.name,
        "ballots": pile.read,
        "ballots_seen": pile.seen,
        "team": pile.team,
        "candidates": [
            [candidate.approve, candidate.oppose, candidate.abstain, candidate.unclear]
            for candidate in count.candidates
        ],
        "valid": count.valid,
        "invalid": {reason.value: number for reason, number in count.invalid.items()},
        "write_ins": dict(count.write_ins),
        "spellings": dict(count.spellings),
        "notes": sorted(map(list, count.notes)),
        "doubt": {
            "ballots": count.doubt.ballots,
            "least": _pairs(count.doubt.least),
            "most": _pairs(count.doubt.most),
            "unnamed": count.doubt.unnamed,
        },
        "signs_folded": count.folded,
        "numbers": [[a, b - 1] for a, b in zip(starts.tolist(), stops.tolist(), strict=True)],
        "numbers_as_text": list(pile.numbers.texts),
        **({"heaps": dict(pile.numbers.heaps)} if pile.numbers.heaps else {}),  # earlier programs refuse a new key
        "patterns": pile.patterns.order.astype(">u4").tobytes().hex(),
        "approvals": pile.patterns.approvals.astype(">u4").tobytes().hex(),
        "numbered": pile.patterns.numbered.astype(">u4").tobytes().hex(),
        "uncrossed": pile.patterns.uncrossed,
        "cells": _cells(pile.patterns),
        "groups": None if pile.patterns.groups is None else pile.patterns.groups.tolist(),
        "rulings_used": [at for at, ruling in enumerate(rulings) if ruling in pile.used],
        "withheld": [{**asdict(one), "why": int(one.why), "people": [*one.people]} for one in pile.withheld],
        "columns": [*pile.columns],
        "full": pile.full,
        "summed": {team: [*votes] for team, votes in pile.summed.items()},
        "teams": [_pile(team, rulings) for team in pile.teams] if pile.teams[1:] else [],
    }


def _cells(patterns: Patterns) -> dict[str, Any] | None:
    """Return the single cells of the first ballots: by them a merge tells what a file kept from another place's."""
    if patterns.marks is None or not patterns.marks.size:
        return None
    return {
        "marks": ["".join(map(str, row)) for row in patterns.marks.tolist()],
        "ends": patterns.ends.astype(">u4").tobytes().hex(),
        "void": sorted(map(list, patterns.void)),
        "written": sorted(map(list, patterns.written)),
    }


def _patterns(pile: dict[str, Any]) -> Patterns:
    order, approvals, numbered = (_order(pile[key]) for key in ("patterns", "approvals", "numbered"))
    groups = None if pile["groups"] is None else np.array(pile["groups"], dtype=np.int64)
    found = Patterns(
        pile["ballots"] if len(order) else 0, order, groups, approvals, pile["uncrossed"], numbered=numbered
    )
    if (cells := pile["cells"]) is None or not cells["marks"]:
        return found
    marks = np.array([[*map(int, row)] for row in cells["marks"]], dtype=np.uint8)[: len(pile["candidates"])]
    void, written = (frozenset((at, what) for at, what in cells[key]) for key in ("void", "written"))
    return replace(found, ends=_order(cells["ends"]), marks=marks, void=void, written=written)


def _order(written: str) -> Order:
    return np.frombuffer(bytes.fromhex(written), ">u4").astype(np.uint32)


def _pairs(changes: Mapping[int | str, int]) -> list[list[int | str]]:
    return sorted(
        ([who, change] for who, change in changes.items()), key=lambda pair: (isinstance(pair[0], str), pair[0])
    )


def _partial(values: dict[str, Any], path: str) -> Partial:
    rulings = tuple(_ruling(ruling) for ruling in values["rulings"])
    return Partial(
        str(values["place"]),
        str(values["identity"]),
        {
            str(contest["id"]): tuple(_pile_count(contest["id"], pile, rulings) for pile in contest["piles"])
            for contest in values["contests"]
        },
        tuple(InputFile(**file) for file in values["inputs"]),
        rulings,
        tuple(remark_of(problem) for problem in values["problems"]),
        str(values["entry"]),
        path,
        Stated(**values["stated"]),
        by_hand=values["by_hand"],
    )


def _as_sent(ruling: Ruling) -> dict[str, Any]:
    """Return a ruling as a partial count has it; of the team named beside it, people were asked at the place."""
    return {key: value for key, value in asdict(ruling).items() if key != "team"}


def _ruling(values: dict[str, Any]) -> Ruling:
    return Ruling(**{**values, "read_as": ReadAs(values["read_as"]), "void": VoidReason(values["void"])})


def _pile_count(contest: str, pile: dict[str, Any], rulings: tuple[Ruling, ...]) -> PileCount:
    doubt = pile["doubt"]
    count = Count(
        contest,
        tuple(CandidateCount(*figures) for figures in pile["candidates"]),
        pile["valid"],
        {VoidReason(reason): number for reason, number in pile["invalid"].items()},
        pile["write_ins"],
        pile["spellings"],
        Doubt(doubt["ballots"], dict(doubt["least"]), dict(doubt["most"]), doubt["unnamed"]),
        pile["signs_folded"],
        frozenset((key, note) for key, note in pile["notes"]),
    )
    runs = np.array(pile["numbers"], dtype=np.int64).reshape(-1, 2)
    texts, heaps = tuple(pile["numbers_as_text"]), tuple(pile["heaps"].items())
    numbers = Numbers(starts=runs[:, 0], stops=runs[:, 1] + 1, texts=texts, heaps=heaps)
    used = frozenset(rulings[at] for at in pile["rulings_used"])
    return PileCount(
        contest,
        pile["name"],
        count,
        pile["ballots"],
        numbers,
        used,
        seen=pile["ballots_seen"],
        team=pile["team"],
        patterns=_patterns(pile),
        withheld=tuple(Withheld(one["why"], one["number"], (*one["people"],)) for one in pile["withheld"]),
        columns=tuple(pile["columns"][: len(count.candidates)]),
        full=pile["full"],
        summed={team: tuple(votes) for team, votes in pile["summed"].items()},
        teams=tuple(_pile_count(contest, team, rulings) for team in pile["teams"]),
    )


def remark_of(kept: Mapping[str, Any]) -> Problem:
    """Return what was said, as a record or a partial count keeps it."""
    found, remedy = (Message("{text}", {"text": kept[key]}) for key in ("found", "remedy"))
    return Problem(kept["code"], Severity(kept["severity"]), kept["place"], found, remedy, kept["rule"])
