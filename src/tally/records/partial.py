"""The partial count of one counting place (计票点): its piles, counted and numbered, with a check code of its own.

The form of a partial count: which keys it has, what stands under each, and what must agree with what.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path, PurePosixPath
from types import NoneType
from typing import Any

import numpy as np

from tally.counting.patterns import KEPT, TOLD_BY, Patterns
from tally.counting.pieces import PileCount
from tally.counting.piles import Counted
from tally.counting.seen_numbers import Numbers
from tally.counting.withheld import Withheld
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
from tally.records.store import is_below, leads_out

SCHEMA = 1
OF_THE_PLACE = ("T122", "T279")  # of its settings and candidate list: those at the merge may be older
SUFFIX = ".partial.json"


@frozen(eq=False)
class Partial:
    """One place's count. `identity` tells elections apart; `path` is the file as users know it."""

    place: str
    identity: str
    piles: Mapping[str, tuple[PileCount, ...]]
    inputs: tuple[InputFile, ...]
    rulings: tuple[Ruling, ...]
    remarks: tuple[Problem, ...]
    entry: str
    path: str = ""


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
        "rulings": [asdict(ruling) for ruling in rulings],
        "problems": [problem.as_json() for problem in (*counted.problems, *remarks)],
    }
    return {**partial, "check_code": check_code(partial)}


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
        if not is_whole(values, content):
            raise _refused(path, say("核验码与内容不符，文件被改动过"))
        for count in (values, *({**earlier, "check_code": ""} for earlier in values.pop("replaces", ()))):
            for contest in count["contests"]:  # of a place whose program did not tell these yet
                untold = {"withheld": [], "columns": [], "approvals": "", "numbered": "", "uncrossed": 0, "full": None}
                contest["piles"] = [untold | pile for pile in contest["piles"]]
            if not fits(count, PARTIAL) or not adds_up(count):
                raise ValueError
        return _partial(values, path.name)
    except OSError as failure:
        raise _refused(path, say("文件读不出（{reason}）", reason=failure.strerror or "")) from None
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError, OverflowError, IndexError):
        raise _refused(path, say("这不是 tally count --partial 写出的分计票结果")) from None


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
        "doubt": {
            "ballots": count.doubt.ballots,
            "least": _pairs(count.doubt.least),
            "most": _pairs(count.doubt.most),
            "unnamed": count.doubt.unnamed,
        },
        "signs_folded": count.folded,
        "numbers": [[a, b - 1] for a, b in zip(starts.tolist(), stops.tolist(), strict=True)],
        "numbers_as_text": list(pile.numbers.texts),
        "patterns": pile.patterns.order.astype(">u4").tobytes().hex(),
        "approvals": pile.patterns.approvals.astype(">u4").tobytes().hex(),
        "numbered": pile.patterns.numbered.astype(">u4").tobytes().hex(),
        "uncrossed": pile.patterns.uncrossed,
        "groups": None if pile.patterns.groups is None else pile.patterns.groups.tolist(),
        "rulings_used": [at for at, ruling in enumerate(rulings) if ruling in pile.used],
        "withheld": [{**asdict(one), "why": int(one.why), "people": [*one.people]} for one in pile.withheld],
        "columns": [*pile.columns],
        "full": pile.full,
    }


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
    )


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
    )
    runs = np.array(pile["numbers"], dtype=np.int64).reshape(-1, 2)
    numbers = Numbers(starts=runs[:, 0], stops=runs[:, 1] + 1, texts=tuple(pile["numbers_as_text"]))
    used = frozenset(rulings[at] for at in pile["rulings_used"])
    order, approvals, numbered = (
        np.frombuffer(bytes.fromhex(pile[key]), ">u4").astype(np.uint32)
        for key in ("patterns", "approvals", "numbered")
    )
    groups = None if pile["groups"] is None else np.array(pile["groups"], dtype=np.int64)
    patterns = Patterns(pile["ballots"] if len(order) else 0, order, groups, approvals, pile["uncrossed"])
    return PileCount(
        contest,
        pile["name"],
        count,
        pile["ballots"],
        numbers,
        used,
        seen=pile["ballots_seen"],
        team=pile["team"],
        patterns=replace(patterns, numbered=numbered),
        withheld=tuple(Withheld(one["why"], one["number"], (*one["people"],)) for one in pile["withheld"]),
        columns=tuple(pile["columns"][: len(count.candidates)]),
        full=pile["full"],
    )


def remark_of(kept: Mapping[str, Any]) -> Problem:
    """Return what was said, as a record or a partial count keeps it."""
    found, remedy = (Message("{text}", {"text": kept[key]}) for key in ("found", "remedy"))
    return Problem(kept["code"], Severity(kept["severity"]), kept["place"], found, remedy, kept["rule"])


Form = type | Callable[[object], bool] | tuple[Any, ...] | list[Any] | dict[Any, Any]
"""A type, a test, some forms of which one fits, a list of one form, a mapping by its keys or (`str`) any keys."""

_MOST = 1 << 62


def fits(value: object, form: Form) -> bool:
    """Whether a value of JSON has a form.

    >>> fits({"a": [1, 2]}, {"a": [int]}), fits({"a": [1, "2"]}, {"a": [int]}), fits(True, int)
    (True, False, False)
    """
    if isinstance(form, tuple):
        return any(fits(value, item) for item in form)
    if isinstance(form, list):
        return isinstance(value, list) and all(fits(item, form[0]) for item in value)
    if isinstance(form, dict):
        if not isinstance(value, dict) or (str not in form and value.keys() != form.keys()):
            return False
        return all(fits(item, form[key if key in form else str]) for key, item in value.items())
    return type(value) is form if isinstance(form, type) else form(value)


def _whole(value: object) -> bool:
    return type(value) is int and 0 <= value < _MOST


def _role(value: object) -> bool:
    return value in ("ballots", "rulings", "second")


def _patterns(value: object) -> bool:
    return isinstance(value, str) and re.fullmatch("([0-9a-f]{8})*", value) is not None


def _run(value: object) -> bool:
    return isinstance(value, list) and len(value) == 2 and all(map(_whole, value))


def _path(value: object) -> bool:
    return isinstance(value, str) and is_below(value)


def _entry(value: object) -> bool:
    return value in ("single", "double", "scanned")


_PILE: Form = {
    "name": str,
    "ballots": _whole,
    "ballots_seen": bool,
    "team": str,
    "candidates": [[_whole]],
    "valid": _whole,
    "invalid": {str: _whole},
    "write_ins": {str: _whole},
    "spellings": {str: str},
    "doubt": {"ballots": _whole, "least": [[(str, int)]], "most": [[(str, int)]], "unnamed": _whole},
    "signs_folded": _whole,
    "numbers": [_run],
    "numbers_as_text": [str],
    "patterns": _patterns,
    "approvals": _patterns,
    "numbered": _patterns,
    "uncrossed": _whole,
    "groups": ([_whole], NoneType),
    "rulings_used": [_whole],
    "withheld": [{"why": _whole, "number": str, "people": [(str, _whole)]}],
    "columns": [_whole],
    "full": (_whole, NoneType),
}
PARTIAL: Form = {
    **dict.fromkeys(("kind", "place", "title", "rules", "identity", "check_code"), str),
    "entry": _entry,
    "schema": int,
    "contests": [{"id": str, "office": str, "piles": [_PILE]}],
    "inputs": [{"role": _role, "path": _path, "sha256": str, "ballots": (_whole, NoneType), "sheet": (str, NoneType)}],
    "rulings": [
        {
            **dict.fromkeys(("contest", "ballot", "column", "read_as", "by", "reason", "file"), str),
            **dict.fromkeys(("name", "void", "place"), str),
            **dict.fromkeys(("candidate", "position"), (_whole, NoneType)),
        }
    ],
    "problems": [{**dict.fromkeys(("code", "severity", "place", "found", "remedy"), str), "rule": (str, NoneType)}],
}


def adds_up(values: dict[str, Any]) -> bool:
    """Whether a partial count of that form names each contest once, gives each ballot's file, and numbers no more
    ballots than there are."""
    piles = [pile for contest in values["contests"] for pile in contest["piles"]]
    files = sum(file["ballots"] or 0 for file in values["inputs"] if file["role"] == "ballots")
    once = len({contest["id"] for contest in values["contests"]}) == len(values["contests"])
    every = once and files == sum(pile["ballots"] for pile in piles)
    return every and all(_is_numbered(pile) and _has_patterns(pile) and _names_its_own(pile) for pile in piles)


def _has_patterns(pile: dict[str, Any]) -> bool:
    """Whether each ballot that was seen has its pattern, of long piles the first ones, and its group if any has."""
    seen = pile["ballots"] if pile["ballots_seen"] else 0
    grouped = pile["groups"] is None or (len(pile["groups"]) == 1 << TOLD_BY and sum(pile["groups"]) == seen)
    return len(pile["patterns"]) == 8 * min(seen, KEPT) and grouped and len(pile["numbered"]) in (0, 8 * seen)


def _names_its_own(pile: dict[str, Any]) -> bool:
    """Whether there is a column for each candidate, and withheld approvals are of candidates that there are."""
    number = len(pile["candidates"])
    printed = (who for one in pile["withheld"] for who in one["people"] if isinstance(who, int))
    return (not pile["columns"] or len(pile["columns"]) >= number) and all(who < number for who in printed)


def _is_numbered(pile: dict[str, Any]) -> bool:
    """Whether the runs of 票号 are in order and, with the other ones, not more than the ballots."""
    ends = [end for first, last in pile["numbers"] for end in (first, last + 1)]
    numbered = sum(ends[1::2]) - sum(ends[::2]) + len(pile["numbers_as_text"])
    return ends == sorted(ends) and max(numbered, pile["doubt"]["ballots"]) <= pile["ballots"]
