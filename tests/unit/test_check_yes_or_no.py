"""Every rule of the catalogue that is yes or no has a case of either."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

import pytest

from building import an_election
from checking import (
    ONE_OFFICE,
    STROKES,
    Build,
    after,
    counted,
    declared,
    district,
    facts,
    findings,
    full,
    leading,
    many,
    of_members,
    ordered,
    party,
    roster,
    team,
    town,
    worst,
    written_in,
)
from tally.domain.election import Officers
from tally.domain.kinds import Kind, Stage
from tally.domain.people import Person, TeamMember

Case = tuple[Build, Sequence[tuple[Any, str]]]

YES_OR_NO: Mapping[str, Sequence[Case]] = {
    "E2": [(lambda measure: findings(roster(*full(measure=measure))), [("", "holds"), ("留置", "holds")])],
    "E3": [
        (lambda leave: findings(roster(*full(excluded="服刑", leave=leave))), [("", "warning"), ("一号", "holds")]),
        (lambda why: findings(roster(*full(excluded=why, leave="一号"))), [("出差", "warning"), ("服刑", "holds")]),
    ],
    "E5": [(lambda names: findings(facts(writers=names)),
            [([], "holds"), (["外人"], "holds"), (["员1"], "warning"), (None, "untested")])],
    "B1": [(lambda given: findings(facts(secret_ballot=given)),
            [(True, "holds"), (False, "error"), (None, "untested")])],
    "B2": [
        (lambda order: findings(ordered(("张国明",), order=order, kind=Kind.ZW)),
         [("given", "holds"), ("strokes", "warning")]),
        (lambda names: findings(ordered(names, kind=Kind.JW)),
         [(("王利", "田富"), "holds"), (("田富", "王利"), "warning"), (("田富", "𠀀"), "untested")]),
        (lambda names: leading(names), [
            (STROKES, "holds"),
            (("张国明", "李建国", "王大国", "韦小明", "田富"), "holds"),
            (("张国明", "李建国", "王大国", "田富", "韦小明"), "warning"),
        ]),
    ],
    "B3": [(leading, [
        (("张国明", "李建国", "王大国", "韦小明", "田富"), "holds"),
        (("张国明", "王大国", "李建国", "韦小明", "田富"), "holds"),  # two deputies, as approved
        (("李建国", "张国明", "王大国", "韦小明", "田富"), "warning"),
        (("张国明", "李建国", "韦小明", "王大国", "田富"), "warning"),
        (("韦小明", "张国明", "李建国", "王大国", "田富"), "warning"),
        (STROKES, "holds"),
        (("韦小明",), "untested"),
    ])],
    "B5": [(lambda names: findings(ordered(names)),
            [(("王利", "王大国", "田富"), "holds"), (("王大国", "王利", "田富"), "info")])],
    "B6": [
        (lambda names: findings(ordered(names, kind=Kind.RD, rules="xuanju-fa-2020")),
         [(("田富", "田大利"), "holds"), (("田大利", "田富"), "info"), (("田大利", "王富"), "holds")]),
        (lambda names: findings(ordered(names, kind=Kind.RD, rules="xuanju-fa-2020", single_given="compare")),
         [(("田富", "田大利"), "info"), (("田大利", "田富"), "holds")]),
    ],
    "O1": [(lambda name: findings(party(officers=Officers("", (name,)))), [("外人", "holds"), ("员1", "error")])],
    "O2": [(lambda name: findings(party(1, 1, Kind.ZW, stage=Stage.PLENARY, officers=Officers(name))),
            [("外人", "holds"), ("员0", "error")])],
    "O3": [(lambda name: findings(party(officers=Officers("", (), (name,)))), [("外人", "holds"), ("员1", "warning")])],
    "O4": [
        (lambda name: findings(district(officers=Officers("", (name,), (name,)))),
         [("外人", "holds"), ("员1", "error")]),
        (lambda given: findings(declared(given)),
         [(True, "holds"), (False, "warning")]),
        (lambda given: findings(district(unit_facts={"relatives_declared": given})), [(None, "untested")]),
    ],
    "W14": [(lambda eligible: of_members(counted((), 0, write_ins=[
        {"name": "乙", "approve": 80, "elected": True, "eligible": eligible}])),
        [(True, "holds"), (None, "untested"), (False, "error")])],
    "W15": [
        (lambda name: written_in(an_election(ONE_OFFICE, stage=Stage.PLENARY), name),
         [("乙", "holds"), ("丙", "error")]),
        (lambda name: written_in(an_election(replace(ONE_OFFICE, members=None), stage=Stage.PLENARY), name),
         [("乙", "untested")]),
    ],
    "W16": [
        (lambda status: written_in(town("人大副主席", deputies_only=True, people=(Person("乙", "乙", status),)), "乙"),
         [("代表", "holds"), ("", "holds"), ("选民", "error")]),
        (lambda name: written_in(town("副镇长", people=(Person("乙", "乙", "选民"),)), name),
         [("乙", "holds"), ("丙", "error")]),
        (lambda name: written_in(town("副镇长"), name), [("乙", "untested")]),
    ],
    "W17": [(lambda name: written_in(district(people=(Person("乙", "乙", "选民"),)), name),
             [("乙", "holds"), ("丙", "error")])],
    "R1": [(lambda chair: after(party(officers=Officers("监", ("督",)), unit_facts={"chair": chair})),
            [("主", "holds"), ("督", "info"), (None, "untested")])],
    "R4": [(lambda name: after(party(papers={"superior": name}), counted((90,), 1)),
            [("区委", "holds"), (" ", "untested")])],
    "R7": [(lambda sealed: after(party(), counted((90,), 1), sealed=sealed), [(True, "holds"), (False, "untested")])],
    "s7": [(lambda full_time: findings(team(TeamMember("纪", "纪", ("纪工委书记",), full_time=full_time))),
            [(True, "holds"), (False, "error"), (None, "untested")])],
    "s8": [(lambda given: findings(team(TeamMember("书", "书", ("党工委书记",), street_experience=given))),
            [(True, "holds"), (False, "warning"), (None, "untested")])],
    "s19": [(lambda given: findings(team(*many(1, file_examined=True, discipline_heard=given, reports_checked=True))),
             [(True, "holds"), (False, "error"), (None, "untested")])],
    "s21": [(lambda given: findings(party(10, 12, Kind.DB, unit_facts={"candidates_shown": given})),
             [(True, "holds"), (False, "warning"), (None, "untested")])],
    "s28": [(lambda office: findings(party(office=office)), [("党委委员", "holds"), ("党委书记、委员", "error")])],
    "s29": [(leading, [
        (("张国明", "李建国", "王大国", "韦小明", "田富"), "holds"),
        (("李建国", "张国明", "王大国", "韦小明", "田富"), "warning"),
    ])],
    "scope": [(lambda unit: findings(town(unit=unit)), [("样板镇", "nothing"), ("样板街道", "warning")])],
    "method": [(lambda candidates: findings(party(10, candidates), adopted=party(10, 12)),
                [(12, "holds"), (13, "warning")])],
}  # fmt: skip


@pytest.mark.parametrize(("rule", "at"), [(rule, at) for rule, cases in YES_OR_NO.items() for at in range(len(cases))])
def test_yes_and_no(rule: str, at: int) -> None:
    build, points = YES_OR_NO[rule][at]
    assert [(value, worst(rule, build(value))) for value, _ in points] == list(points)


@pytest.mark.parametrize("rule", YES_OR_NO)
def test_a_rule_of_yes_and_no_has_both(rule: str) -> None:
    verdicts = {verdict for _, points in YES_OR_NO[rule] for _, verdict in points}
    assert len(verdicts) > 1 or rule == "E2"  # E2 filters: see the next test


def test_e2_takes_the_suspended_out_of_those_entitled() -> None:
    suspended = (*full(9), Person("置", "置", measure="留置"))
    assert worst("E1", findings(roster(*suspended, entitled=9))) == "holds"
    assert worst("E1", findings(roster(*suspended, entitled=10))) == "error"
    assert worst("E1", findings(roster(*suspended, entitled=10, rules="jiceng-1990"))) == "holds"  # new in 2020
