"""The files of the election folders that `tally next` makes for the votes that follow a count."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import fields, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.documents.templates import environment
from tally.domain.election import Contest, Election, Officers
from tally.domain.kinds import Stage
from tally.domain.message import Message, Translate, say
from tally.domain.people import Candidate
from tally.domain.previous import Previous
from tally.folder.roster import ROSTER
from tally.records.following.next_election import RERUN, NextElection
from tally.records.vote_chain import seen_from
from tally.rules.succession import STAGES

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

COLUMNS = (
    ("姓名", "name"),
    ("性别", "gender"),
    ("民族", "ethnic_group"),
    ("出生年月", "born"),
    ("拟任职务", "post"),
    ("单位及职务", "position"),
    ("备注", "remark"),
    ("区分", "distinction"),
)
_NOT_A_SHEET = re.compile(r"[\[\]:*?/\\]|^'|'$")
_LONGEST_SHEET = 31


def next_folders(
    election: Election,
    previous: Previous,
    record: Path,
    following: Sequence[NextElection],
    directory: Path,
    translate: Translate,
) -> Mapping[str, bytes]:
    """Return the files of every folder, named `folder/file`; `directory` is where they will stand."""
    files: dict[str, bytes] = {}
    for next_election in following:
        target = directory / next_election.folder
        others = [one.folder for one in following if one.same_electors and one is not next_election]
        beside = [f"../{folder}/out/{record.name}" for folder in others]
        files |= {f"{next_election.folder}/{name}": content for name, content in _folder(
            election, previous, record, next_election, target, translate, beside)}  # fmt: skip
    return files


def headline(one: NextElection) -> Message:
    """Return what a folder is for."""
    return purpose(one.folder, one.stage, ((contest.office, contest.seats) for contest in one.contests))


def purpose(folder: str, stage: Stage, posts: Iterable[tuple[str, int]]) -> Message:
    """Return what a folder is for by its name, the stage of its election, and the offices with their seats."""
    name = say("重新选举") if folder == RERUN else STAGES[stage]
    offices = tuple(say("{office}{seats}名", office=office, seats=seats) for office, seats in posts)
    return say("{stage}：{offices}", stage=name, offices=offices)


def _folder(
    election: Election,
    previous: Previous,
    record: Path,
    next_election: NextElection,
    target: Path,
    translate: Translate,
    beside: Sequence[str],
) -> Iterator[tuple[str, bytes]]:
    sandbox = environment(translate, markup=False)
    sandbox.globals["quoted"] = _quoted
    link = seen_from(record, target)
    sheets = _sheet_names(next_election.contests)
    contests = [
        {**_fields(contest), "sheet": sheet, "pool": _pool(election, next_election, contest, link, target)}
        for contest, sheet in zip(next_election.contests, sheets, strict=True)
    ]
    copied = dict(_copied(election, next_election))
    own = election.previous.beside if election.previous else ()
    context = {
        "election": election,
        "next": next_election,
        "record": link,
        "check_code": previous.check_code,
        "beside": (*(seen_from(election.folder / path, target) for path in own), *beside)
        if next_election.same_electors
        else (),
        "legend": election.method.legend,
        "settings": _settings(election, next_election),
        "strokes": election.stroke_file if election.stroke_file in copied else "",
        "contests": contests,
        "waivers": [waiver for waiver in election.waivers if next_election.folder == RERUN],
        "officers": election.officers if next_election.same_electors else Officers(),
        "papers": election.papers,
        "title": _said(headline(next_election), translate),
        "choices": [_said(choice, translate) for choice in next_election.choices],
    }
    yield "election.toml", sandbox.get_template("next/election.toml").render(context).encode("utf-8")
    yield "candidates.xlsx", _candidates(next_election.contests, sheets)
    yield "README.md", sandbox.get_template("next/README.md").render(context).encode("utf-8")
    yield from copied.items()


def _said(message: Message, translate: Translate) -> str:
    return message.render(translate)


def _fields(contest: Contest) -> dict[str, Any]:
    return {key.name: getattr(contest, key.name) for key in fields(contest)}


def _quoted(value: object) -> str:
    """Return a text or a list of texts as TOML writes it; JSON's strings are TOML's but for one control character."""
    listed = list(value) if isinstance(value, tuple) else value
    return json.dumps(listed, ensure_ascii=False).replace("\x7f", "\\u007f")


def _settings(election: Election, next_election: NextElection) -> list[tuple[str, object]]:
    method = replace(election.method, ballot_order=next_election.ballot_order)
    if next_election.stage is Stage.PLENARY and next_election.pool:
        method = replace(method, elected_order=None)
    left_out = ("legend", "tie")
    return [
        (name, value)
        for name in sorted(key.name for key in fields(method))
        if name not in left_out and (value := getattr(method, name)) is not None
    ]


def _copied(election: Election, next_election: NextElection) -> Iterator[tuple[str, bytes]]:
    """Yield the files beside election.toml that the next vote needs as well."""
    names = [election.rule_file, election.stroke_file, election.papers.get("font", "")]
    if next_election.same_electors and election.roster is not None:
        names.append(ROSTER)
    for name in names:
        path = election.folder / name
        if name and path.is_file() and not Path(name).is_absolute() and ".." not in Path(name).parts:
            yield Path(name).as_posix(), path.read_bytes()


def _pool(election: Election, next_election: NextElection, contest: Contest, link: str, target: Path) -> str:
    if next_election.pool:
        return f"{link}#{next_election.pool}"
    if contest.pool is None:
        return ""
    file, mark, body = contest.pool.rpartition("#")
    return seen_from(election.folder / (file if mark else contest.pool), target) + (f"#{body}" if mark else "")


def _sheet_names(contests: Sequence[Contest]) -> list[str]:
    names: list[str] = []
    for number, contest in enumerate(contests, start=1):
        fits = not _NOT_A_SHEET.search(contest.office) and len(contest.office) <= _LONGEST_SHEET
        fits = fits and contest.office.casefold() not in {name.casefold() for name in names}
        names.append(contest.office if fits else f"sheet{number}")
    return names


def _candidates(contests: Sequence[Contest], sheets: Sequence[str]) -> bytes:
    from openpyxl import Workbook
    from openpyxl.styles import Font

    from tally.documents.workbooks import workbook_bytes

    workbook = Workbook()
    workbook.remove(workbook.worksheets[0])
    for contest, title in zip(contests, sheets, strict=True):
        sheet: Worksheet = workbook.create_sheet(title)
        told = any(candidate.distinction for candidate in contest.candidates)
        columns = COLUMNS if told else COLUMNS[:-1]
        sheet.append([heading for heading, _ in columns])
        for candidate in contest.candidates:
            sheet.append([_cell(candidate, field) for _, field in columns])
        for letter, (heading, _) in zip("ABCDEFGH", columns, strict=False):
            sheet.column_dimensions[letter].width = 24 if heading == "单位及职务" else 12
            sheet[f"{letter}1"].font = Font(bold=True)
        sheet.freeze_panes = "B2"
    return workbook_bytes(workbook)


def _cell(candidate: Candidate, field: str) -> str | None:
    text: str = getattr(candidate, field)
    if field == "name" and candidate.distinction:
        text = text.removesuffix(f"（{candidate.distinction}）")
    return text or None
