"""The settings file plan.toml: the steps of one change of term (换届), as planned and as done."""

from __future__ import annotations

import datetime
from pathlib import Path
from typing import Annotated, Literal

from tally.before.settings import Settings
from tally.before.steps import STATE, STEPS, Workdays
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment, is_before
from tally.domain.problem import refuse
from tally.domain.setting import Setting, Version
from tally.settings.keys import build
from tally.settings.reader import join, nth


@frozen
class Step:
    """One step: from `date` to `until`, to be done `by` a day that the plan sets, `done` or not.

    `recommended` is the day of the recommendation that the step uses (K20).
    """

    id: Annotated[str, Setting("步骤的编号，如 talks；自己的步骤另写名称")]
    name: Annotated[str, Setting("名称")] = ""
    date: Annotated[Moment | None, Setting("哪一天（从哪一天起）")] = None
    until: Annotated[Moment | None, Setting("到哪一天")] = None
    by: Annotated[datetime.date | None, Setting("最迟哪一天")] = None
    done: Annotated[bool, Setting("做完了没有")] = False
    document: Annotated[str, Setting("文号")] = ""
    recommended: Annotated[datetime.date | None, Setting("用的是哪一天的推荐")] = None

    @property
    def end(self) -> datetime.date | None:
        """The moment it ends: the last day given."""
        return self.until or self.date


@frozen(kw_only=True)
class Plan:
    """Everything plan.toml says. `today` is the day by which due and late are told."""

    schema: Version = 1
    title: Annotated[str, Setting("名称，印在日程表上")]
    unit: Annotated[str, Setting("单位")]
    today: Annotated[datetime.date, Setting("今天；按这一天算哪些到期、逾期")]
    kind: Annotated[Literal["town", "street"], Setting("乡镇，或街道")]
    order: Annotated[Literal["talk-first", "meeting-first"], Setting("先谈话后会议，或先会议后谈话")]
    steps: Annotated[tuple[Step, ...], Setting("各个步骤", "step", least=1)]
    workdays: Annotated[Workdays | None, Setting("放假和调休，用来算工作日", "calendar")] = None

    def step(self, step_id: str) -> Step | None:
        """Return the step of that id."""
        return next((step for step in self.steps if step.id == step_id), None)


def read_plan(path: Path) -> tuple[Plan, Settings]:
    """Read plan.toml.

    Raises `Problems` of the file and: T703 a step twice, T704 an end before its beginning, T705 a step of the
    people's congress in a street, which has none of its own, T706 an unknown id without a name, T708 a step without
    any date, T709 a calendar that does not say for which years it is complete.
    """
    settings = Settings(path, Plan)
    steps: list[Step] = []
    for number, values in enumerate(settings.values.get("step", ()), start=1):
        if values.whole:
            step = build(Step, values)
            _check(step, nth("step", number, values), settings.values.get("kind", ""), steps, settings)
            steps.append(step)
    calendar = settings.values.get("calendar")
    if calendar is not None and (calendar.lacks("years") or calendar.get("years") == ()):
        found = say("没有写明放假和调休的日子是哪几年的")
        settings.add("T709", "calendar.years", found, say("照国务院办公厅的通知填全，并写 years = [2026]"))
    refuse(settings.problems)
    return build(Plan, settings.values), settings


def _check(step: Step, where: str, kind: str, before: list[Step], settings: Settings) -> None:
    if step.id in {step.id for step in before}:
        settings.add("T703", join(where, "id"), say("步骤“{id}”写了两次", id=step.id), say("只留一节，或换一个 id"))
    if step.id not in STEPS and not step.name:
        settings.add(
            "T706",
            join(where, "id"),
            say("不认识的步骤“{id}”，也没有写名称", id=step.id),
            say("写 name = 名称，或用已知的：{ids}", ids=tuple(STEPS)),
        )
    if step.date is not None and step.until is not None and is_before(step.until, step.date):
        settings.add("T704", join(where, "until"), say("结束早于开始"), say("核对 date 和 until"))
    if step.until is not None and step.date is None:
        settings.add("T704", join(where, "date"), say("写了结束日期而没有开始日期"), say("补上 date"))
    if step.date is None and step.by is None and step.id not in STEPS:
        settings.add("T708", where, say("没有写日期，也没有写期限"), say("写 date = 日期，或 by = 期限"))
    if step.id in STEPS and STEPS[step.id].side == STATE and kind == "street" and step.id == "first_session":
        settings.add(
            "T705",
            join(where, "id"),
            say("街道没有自己的人民代表大会"),
            say("删去这一步；街道只有选举区人大代表的步骤"),
        )
