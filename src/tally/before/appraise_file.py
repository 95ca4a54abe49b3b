"""The settings file appraise.toml (民主测评): who is appraised, on which scale, by how many people."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import Annotated, Literal

from tally.before.groups import CountedGroup, read_groups, valid_problems
from tally.before.participants import Circle, attendance_problem, circle_problems, read_circle
from tally.before.privacy import LEAST
from tally.before.settings import Settings
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment
from tally.domain.problem import refuse
from tally.domain.setting import Setting, Version
from tally.names.normalise import normalise
from tally.settings.keys import build
from tally.settings.reader import join

Kind = Literal["team", "member"]
ABSTAIN = ("弃权", "不了解")


@frozen
class Scale:
    """The grades (等次), best first; `points` for each where scores are wanted, and over what they are divided."""

    kind: Annotated[Kind, Setting("给谁用：班子、成员")]
    grades: Annotated[tuple[str, ...], Setting("等次，从好到差")]
    points: Annotated[tuple[int, ...], Setting("要算分时，每个等次的分值", written=Mapping[str, int])] = ()
    divisor: Annotated[str, Setting("要算分时，除以评了等次的票，或基数", written=Literal["graded", "base"])] = ""


@frozen
class Appraised:
    """Who or what the file names to be appraised."""

    name: Annotated[str, Setting("测评对象")]
    kind: Annotated[Kind, Setting("班子，或成员")]
    position: Annotated[str, Setting("职务")] = ""
    items: Annotated[tuple[str, ...], Setting("除总体评价外分别评的各项，如 德、能、勤、绩、廉")] = ()


@frozen
class Subject:
    """Who or what is appraised (测评对象): as a whole (总体评价), or in one `item` of the grid (德、能、勤、绩、廉)."""

    name: str
    key: str
    kind: str
    position: str = ""
    item: str = ""


@frozen(kw_only=True)
class Appraisal:
    """Everything appraise.toml says; `subjects` are those appraised, each as a whole and in each of its items."""

    schema: Version = 1
    title: Annotated[str, Setting("名称，印在汇总表上")]
    unit: Annotated[str, Setting("单位")]
    when: Annotated[Moment, Setting("测评的日期，可以带时刻")]
    base: Annotated[Literal["entitled", "present", "valid"], Setting("得票率的基数：应参加、实到、有效票")]
    circle: Annotated[Circle, Setting("参加范围")]
    scales: Annotated[Mapping[str, Scale], Setting("班子、成员的等次表", "scale", least=1, written=tuple[Scale, ...])]
    subjects: Annotated[tuple[Subject, ...], Setting("测评对象", "subject", least=1, written=tuple[Appraised, ...])]
    groups: Annotated[tuple[CountedGroup, ...], Setting("参加人员的各组", "group")] = ()
    slips: Annotated[tuple[str, ...], Setting("逐票录入的文件")] = ()
    counts: Annotated[str, Setting("已由人工汇总时，票数的表：文件#工作表")] = ""
    kept_until: Annotated[date | None, Setting("保管到哪一天")] = None
    secrecy: Annotated[str, Setting("密级")] = ""
    least: Annotated[int, Setting("几张有效票以下的组不单独列出", "small_group", least=LEAST)] = LEAST
    small_circle_counts: Annotated[bool, Setting("全部有效票很少时，仍然列出票数")] = False
    reference_lines: Annotated[bool, Setting("列出两条参考线")] = False

    @property
    def by_counts(self) -> bool:
        """Whether the figures were counted by hand, in total or for each group."""
        return bool(self.counts) or any(group.counts for group in self.groups)

    def scale(self, subject: Subject) -> Scale:
        """Return the scale a subject is appraised on."""
        return self.scales[subject.kind]


def read_appraisal(path: Path) -> tuple[Appraisal, Settings]:
    """Read appraise.toml.

    Raises `Problems` of `read_settings`, the schema (T10x), circle (T71x), groups (T72x) and: T788 an election in the
    same folder, T723 groups whose valid slips are not those of all (K6), T750 neither slips nor counts or both, T751
    a scale twice, missing, or with a grade twice, T752 points that are not one a grade or have no divisor, T753 a
    subject or an item of it twice.
    """
    settings = Settings(path, Appraisal)
    settings.keep_apart()
    data = settings.values
    circle = read_circle(settings)
    groups = read_groups(settings, CountedGroup, circle.present if circle else None)
    scales = _scales(settings)
    subjects = _subjects(scales, settings)
    by_slips, by_counts = [bool(group.slips) for group in groups], [bool(group.counts) for group in groups]
    sources = bool(data.get("slips")) + ("counts" in data) + any(by_slips) + any(by_counts)
    if sources != 1 or not (all(by_slips) or all(by_counts)):
        settings.add(
            "T750",
            "",
            say("测评票从哪里来没有写清"),
            say("逐票录入写 slips = [文件]，已由人工汇总的写 counts = 文件#工作表；分组的都写在各 [[group]] 里"),
        )
    elif groups:
        settings.problems += valid_problems(groups, path.name, by_counts=any(by_counts))
        if any(by_counts) and circle is not None:
            _check_sum(groups, circle, settings)
    if circle is not None:
        settings.problems += circle_problems(circle, path.name) + attendance_problem(circle, path.name)
    refuse(settings.problems)
    read = {"circle": circle, "groups": groups, "scales": scales, "subjects": subjects}
    return build(Appraisal, data, **read), settings


def _scales(settings: Settings) -> dict[str, Scale]:
    scales: dict[str, Scale] = {}
    for number, values in enumerate(settings.values.get("scale", ()), start=1):
        if not values.whole:
            continue
        path, grades = f"scale[{number}]", tuple("".join(grade.split()) for grade in values["grades"])
        if values["kind"] in scales or len(set(grades)) < len(grades) or len(grades) < 2 or set(grades) & set(ABSTAIN):
            settings.add(
                "T751",
                path,
                say("这个等次表不能用：{grades}", grades=grades),
                say("team（班子）和 member（成员）各写一个，等次从好到差、互不相同；弃权、不了解不写在里面"),
            )
        worth = values.get("points", {})
        if not values.lacks("points") and (set(worth) != set(grades) or "divisor" not in values):
            settings.add(
                "T752",
                join(path, "points"),
                say("要算分的，每个等次的分值和除数都要写明"),
                say('写成 points = {{"优秀" = 100, …}}（整数），并写 divisor = "graded" 或 "base"'),
                "CP6",
            )
        points = tuple(worth.get(grade, 0) for grade in grades) if worth else ()
        scales[values["kind"]] = build(Scale, values, grades=grades, points=points)
    return scales


def _subjects(scales: Mapping[str, Scale], settings: Settings) -> tuple[Subject, ...]:
    subjects: list[Subject] = []
    for number, values in enumerate(settings.values.get("subject", ()), start=1):
        if not values.whole:
            continue
        path, appraised = f"subject[{number}]", build(Appraised, values)
        if appraised.kind not in scales:
            settings.add(
                "T751",
                join(path, "kind"),
                say("没有写这一类的等次：{kind}", kind=appraised.kind),
                say('补上 [[scale]]：kind = "{kind}"，grades = […]', kind=appraised.kind),
            )
        subjects += _with_items(appraised, path, {subject.key for subject in subjects}, settings)
    return tuple(subjects)


def _check_sum(groups: Sequence[CountedGroup], circle: Circle, settings: Settings) -> None:
    total, valid = sum(group.valid or 0 for group in groups), circle.valid
    if valid is not None and None not in {group.valid for group in groups} and total != valid:
        settings.add(
            "T723",
            "group",
            say("各组有效票合计{total}张，不等于有效{valid}张", total=total, valid=valid),
            say("核对各组的有效票"),
            "K6",
        )


def _with_items(appraised: Appraised, path: str, known: set[str], settings: Settings) -> list[Subject]:
    """Return a subject as a whole and in each of its items, in the order of the form."""
    subjects = []
    for item in ("", *appraised.items):
        name = normalise(f"{appraised.name}·{item}" if item else appraised.name)
        if name.key in known:
            settings.add("T753", join(path, "name"), say("“{name}”写了两次", name=name.written), say("只留一处"))
        known.add(name.key)
        subjects.append(Subject(name.written, name.key, appraised.kind, appraised.position, item))
    return subjects
