"""An empty folder becomes an election (新建): what must be known first, and the files that `tally init` writes too."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from pathlib import Path

from tally.desk.answers import Answers
from tally.desk.settings_form import Question, number_in
from tally.documents.folders.scaffold import NewElection, party_unit, scaffold, titles, write_scaffold
from tally.domain.bodies import BODIES
from tally.domain.message import Translate, say
from tally.domain.problem import error, refuse

UNIT, CONGRESS, ENTITLED = "unit", "congress", "entitled"


def questions() -> Sequence[Question]:
    """Return what is asked before there is a folder."""
    return (
        Question(UNIT, say("乡镇或街道"), hint=say("如：柳溪镇")),
        Question(CONGRESS, say("第几次代表大会"), "number"),
        Question(ENTITLED, say("应到人数"), "number", hint=say("有选举权的代表")),
        *(Question(body.id, say("{office}应选几名", office=body.office), "number") for body in BODIES),
    )


def suggested(folder: Path) -> Answers:
    """Return what the folder's name tells, and the usual numbers of seats."""
    name = folder.resolve().name
    place = name if party_unit(name) else ""
    return {UNIT: place, CONGRESS: "", ENTITLED: "", **{body.id: str(body.seats) for body in BODIES}}


def make(folder: Path, answers: Answers, translate: Translate) -> None:
    """Write the files of a new election; raises `Problems` (T846) while something is missing."""
    given = {question.path: answers.get(question.path, "").strip() for question in questions()}
    numbers: dict[str, int] = {}
    for question in questions():
        with suppress(ValueError):
            numbers[question.path] = number_in(given[question.path])
    refuse(
        error("T846", question.label.template, say("没有填，或不是数"), say("回到上一页填上"))
        for question in questions()
        if not given[question.path] or (question.kind == "number" and not numbers.get(question.path))
    )
    unit = party_unit(given[UNIT]) or given[UNIT]
    title, term = titles(unit, numbers[CONGRESS])
    contests = tuple(replace(body, office=translate(body.office), seats=numbers[body.id]) for body in BODIES)
    election = NewElection(contests, date.today(), numbers[ENTITLED], None, title, unit, term)
    write_scaffold(folder, scaffold(election, translate))
