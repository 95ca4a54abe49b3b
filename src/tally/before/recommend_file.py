"""The settings file recommend.toml (民主推荐): the posts, who takes part, slips or counts, the talks."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Annotated, Literal

from tally.before.groups import Group, read_groups, valid_problems
from tally.before.participants import Base, Circle, attendance_problem, circle_problems, read_circle
from tally.before.privacy import LEAST
from tally.before.recommend_posts import Post, read_posts
from tally.before.settings import Settings
from tally.before.talks import Talks, read_talks
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment
from tally.domain.problem import refuse
from tally.domain.setting import Setting, Version
from tally.settings.keys import build
from tally.settings.reader import Table

FILE = "recommend.toml"


@frozen
class Form:
    """The form (推荐表) and how slips are judged."""

    form: Annotated[Literal["free", "list", "mixed"], Setting("推荐表：自己写姓名，印有参考人选，两种都有")]
    marks: Annotated[Literal["tick", "three"], Setting("怎么填：只画推荐的，或分同意、不同意、弃权")]
    legend: Annotated[str, Setting("三种意见的符号，同选举文件的 legend", written=Literal["L1", "L2", "L3"])] = ""
    overfill: Annotated[Literal["post", "slip"], Setting("写多了：这个职位无效，或整张票无效")] = "post"
    blank: Annotated[Literal["abstain", "void"], Setting("空白票：算弃权，或算无效")] = "abstain"
    multi_post: Annotated[Literal["allow", "forbid"], Setting("同一个人能不能写在几个职位上")] = "allow"
    signed: Annotated[bool, Setting("推荐表是不是署名的")] = False
    slips: Annotated[tuple[str, ...], Setting("逐票录入的文件")] = ()
    counts: Annotated[str, Setting("已由人工汇总时，票数的文件")] = ""


@frozen
class Consent:
    """The superior's consent to the reference list (TJ5)."""

    when: Annotated[Moment, Setting("哪一天同意的", "consented")]
    by: Annotated[str, Setting("谁同意的")]
    document: Annotated[str, Setting("文号")]


@frozen(kw_only=True)
class Recommendation:
    """Everything recommend.toml says."""

    schema: Version = 1
    title: Annotated[str, Setting("名称，印在汇总表上")]
    unit: Annotated[str, Setting("单位")]
    when: Annotated[Moment, Setting("会议推荐的日期，可以带时刻")]
    order: Annotated[Literal["talk-first", "meeting-first"], Setting("先谈话后会议，或先会议后谈话")]
    base: Annotated[Base, Setting("得票率的基数：应参加、实到、收回、该职位有效票")]
    circle: Annotated[Circle, Setting("参加范围")]
    form: Annotated[Form, Setting("推荐表")]
    posts: Annotated[tuple[Post, ...], Setting("推荐的各个职位", "post", least=1)]
    groups: Annotated[tuple[Group, ...], Setting("参加人员的各组", "group")] = ()
    consent: Annotated[Consent | None, Setting("印有参考人选的：名单由谁同意", "list")] = None
    talks: Annotated[Talks | None, Setting("谈话推荐")] = None
    used_on: Annotated[date | None, Setting("用于哪一天；超过一年会提醒")] = None
    kept_until: Annotated[date | None, Setting("保管到哪一天")] = None
    secrecy: Annotated[str, Setting("密级")] = ""
    least: Annotated[int, Setting("几张有效票以下的组不单独列出", "small_group", least=LEAST)] = LEAST
    small_circle_counts: Annotated[bool, Setting("全部有效票很少时，仍然列出票数")] = False
    second_round_below: Annotated[int | None, Setting("得票最多的在百分之几以下时提示再推荐")] = None


def read_recommendation(path: Path) -> tuple[Recommendation, Settings]:
    """Read recommend.toml and the reference lists it names.

    Raises `Problems` of `read_settings`, the schema (T10x), circle (T71x), groups (T72x), posts and talks, and: T788 an
    election in the same folder, T738 neither slips nor counts or both, T739 signed slips, T747 no consent to a printed
    list, T748 `three` without a legend.
    """
    settings = Settings(path, Recommendation)
    settings.keep_apart()
    circle = read_circle(settings)
    groups = read_groups(settings, Group, circle.present if circle else None)
    form = _form(groups, settings)
    _check_consent(form, settings)
    talks = read_talks(settings)
    by_counts = None if form is None else bool(form.counts)
    posts = read_posts(settings, printed=form is not None and form.form != "free", by_counts=by_counts)
    if circle is not None:
        settings.problems += circle_problems(circle, path.name) + attendance_problem(circle, path.name)
    refuse(settings.problems)
    read = {"circle": circle, "groups": groups, "form": form, "talks": talks, "posts": posts}
    return build(Recommendation, settings.values, **read), settings


def _form(groups: tuple[Group, ...], settings: Settings) -> Form | None:
    values: Table | None = settings.values.get("form")
    if values is None:
        return None
    by_group = [bool(group.slips) for group in groups]
    sources = bool(values.get("slips")) + ("counts" in values) + any(by_group)
    if sources != 1 or not (all(by_group) or ("counts" in values and not any(by_group))):
        settings.add(
            "T738",
            "form",
            say("推荐票从哪里来没有写清"),
            say("逐票录入写 slips = [文件]（分组的写在各 [[group]] 里）；已由人工汇总的写 counts = 文件"),
        )
    settings.problems += valid_problems(groups, settings.file, by_counts=bool(values.get("counts")))
    if values.get("signed") and values.lacks("counts"):
        settings.add(
            "T739",
            "form.signed",
            say("署名的推荐表不能逐票录入，票和人会对上"),
            say("由两人汇总后写 counts = 文件，只录入票数"),
        )
    if values.get("marks") == "three" and values.lacks("legend") and "slips" in values:
        settings.add(
            "T748",
            "form.legend",
            say("有同意、不同意、弃权三种意见，却没有写符号的含义"),
            say('写 legend = "L1"（○同意、×不同意、空白弃权）、"L2"（√同意、×不同意、○弃权）等'),
        )
    return build(Form, values) if values.whole else None


def _check_consent(form: Form | None, settings: Settings) -> None:
    if settings.values.lacks("list") and form is not None and form.form != "free":
        settings.add(
            "T747",
            "list",
            say("印有参考人选的推荐表没有写明名单何时、由谁同意"),
            say("补上 [list]：consented = 日期, by = 单位, document = 文号"),
            "TJ5",
        )
