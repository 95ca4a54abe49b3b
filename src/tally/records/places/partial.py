"""The partial count of one counting place (计票点): its piles, counted and numbered, with a check code of its own."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, field, replace
from pathlib import Path, PurePosixPath
from typing import Any

from tally.counting.pile_count import PileCount
from tally.counting.piles import Counted
from tally.domain.ballot import VoidReason
from tally.domain.check_code import canonical, check_code, is_whole
from tally.domain.election import Election, InputFile
from tally.domain.failure import reason_of
from tally.domain.frozen import frozen
from tally.domain.installed import PACKAGE
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, warning
from tally.domain.ruling import ReadAs, Ruling
from tally.names.namesakes import keys_meant
from tally.records.places.hand_counts import HandCount, sent_along
from tally.records.places.partial_form import PARTIAL, adds_up, fits
from tally.records.places.sent_piles import filled_in, pile_as_sent, pile_received
from tally.records.store import leads_out

SCHEMA = 1
OF_THE_PLACE = ("T122", "T279")  # of its settings and candidate list: those at the merge may be older
SUFFIX = ".partial.json"
WARNED = "warned"  # the one key outside the check code, which must stay when a stray file comes or goes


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
                "piles": [pile_as_sent(pile, rulings) for pile in piles],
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
                contest["piles"] = [*map(filled_in, contest["piles"])]
            for ruling in count["rulings"]:
                ruling.setdefault("note", "")
            count["stated"] = asdict(Stated(places=[])) | count.get("stated", {})
            count.setdefault("by_hand", [])
            if not fits(count, PARTIAL) or not adds_up(count):
                raise ValueError
        return replace(_partial(values, path.name), warned=warned)
    except OSError as failure:
        raise _refused(path, say("文件读不出（{reason}）", reason=reason_of(failure))) from None
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError, OverflowError, IndexError):
        raise _refused(path, say("这不是 tally count --partial 写出的分计票结果")) from None


def _refused(path: Path, found: Message) -> Problems:
    return Problems([error("T627", path.name, found, say("向计票点要原文件，或在那里重新计票"))])


def _partial(values: dict[str, Any], path: str) -> Partial:
    rulings = tuple(_ruling(ruling) for ruling in values["rulings"])
    return Partial(
        str(values["place"]),
        str(values["identity"]),
        {
            str(contest["id"]): tuple(pile_received(contest["id"], pile, rulings) for pile in contest["piles"])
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


def remark_of(kept: Mapping[str, Any]) -> Problem:
    """Return what was said, as a record or a partial count keeps it."""
    found, remedy = (Message("{text}", {"text": kept[key]}) for key in ("found", "remedy"))
    return Problem(kept["code"], Severity(kept["severity"]), kept["place"], found, remedy, kept["rule"])
