"""Recommendation by talks (谈话推荐), counted apart from the meeting: who was talked with, and whom they named."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import field
from typing import Annotated

from tally.before.counts import read_figures
from tally.before.groups import check_id
from tally.before.recommend_posts import Post, post_sheet
from tally.before.settings import Settings
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment
from tally.domain.problem import Problem, error, place
from tally.domain.setting import Setting
from tally.folder.columns import Column
from tally.settings.keys import build
from tally.settings.reader import Table, nth

TALK = (
    Column("recommend", ("推荐", "人数", "推荐人数", "recommend"), required=True),
    Column("not_recommend", ("不推荐", "not recommend")),
    Column("other", ("其他意见", "其他", "other")),
    Column("abstain", ("弃权", "abstain")),
)


@frozen
class TalkGroup:
    """A group of those talked with, and how many they were."""

    id: Annotated[str, Setting("编号，如 A")]
    name: Annotated[str, Setting("名称；不写时同编号", required=False)]
    talked: Annotated[int, Setting("这一组实谈人数")]


@frozen
class Talks:
    """The talks (谈话推荐), a count of their own: when, how many were asked and came, the sheets with their counts."""

    begin: Annotated[Moment, Setting("从哪一天起", "from")]
    end: Annotated[Moment, Setting("到哪一天", "to")]
    asked: Annotated[int, Setting("应谈人数")]
    talked: Annotated[int, Setting("实谈人数")]
    counts: Annotated[str, Setting("谈话推荐票数的文件")]
    groups: Annotated[tuple[TalkGroup, ...], Setting("谈话的各组，合计等于实谈人数", "group")] = ()


@frozen
class TalkTally:
    """One person's figures in the talks; three are None where talkers only named people. `groups`: 推荐 by group."""

    recommend: int
    not_recommend: int | None = None
    other: int | None = None
    abstain: int | None = None
    groups: Mapping[str, int] = field(default_factory=dict)


def read_talks(settings: Settings) -> Talks | None:
    """Return the talks of `[talks]`.

    Problems: T713 more talked with than asked, T723 groups that are not those talked with (K6), T729 a group's id twice
    or one with a sign that joins groups.
    """
    values: Table | None = settings.values.get("talks")
    if values is None or not values.whole:
        return None
    groups: list[TalkGroup] = []
    for number, group in enumerate(values.get("group", ()), start=1):
        check_id(group["id"], groups, nth("talks.group", number, group), settings)
        groups.append(build(TalkGroup, {"name": group["id"], **group}))
    talks = build(Talks, values, groups=tuple(groups))
    if talks.talked > talks.asked:
        found = say("实谈{talked}名，多于应谈{asked}名", talked=talks.talked, asked=talks.asked)
        settings.add("T713", "talks.talked", found, say("核对应谈和实谈人数"), "K1")
    total = sum(group.talked for group in groups)
    if groups and total != talks.talked:
        found = say("谈话各组合计{total}人，实谈{talked}人", total=total, talked=talks.talked)
        settings.add("T723", "talks.group", found, say("核对各组人数；每个谈话的人都在一个组里"), "K6")
    return talks


def read_talk_counts(
    posts: Sequence[Post], talks: Talks, settings: Settings, spellings: dict[str, str]
) -> tuple[Mapping[str, TalkTally], ...]:
    """Read the talks' sheets, one a post; T742 where the four figures of a person are not those talked
    with (K8), T723 where the groups' figures are not the person's (K6).
    """
    workbook = settings.workbook(talks.counts, "talks")
    if workbook is None:
        return ()
    by_group = {group.id: Column(f"group:{group.id}", (group.id, group.name), required=True) for group in talks.groups}
    counts = []
    for post in posts:
        table = post_sheet(workbook, post, settings.problems)
        if table is None:
            continue
        people, problems = read_figures(table, (*TALK, *by_group.values()))
        settings.problems += problems
        tallies = {}
        for person in people:
            spellings.setdefault(person.key, person.name)
            tally = TalkTally(
                person.numbers.get("recommend", 0),
                person.numbers.get("not_recommend"),
                person.numbers.get("other"),
                person.numbers.get("abstain"),
                {
                    group: person.numbers[column.key]
                    for group, column in by_group.items()
                    if column.key in person.numbers
                },
            )
            tallies[person.key] = tally
            where = place(table.file, table.sheet, person.name)
            settings.problems += talk_problems(tally, talks.talked, where)
            if len(tally.groups) == len(talks.groups):
                settings.problems += group_problems(tally, talks.groups, where)
        counts.append(tallies)
    return tuple(counts)


def talk_problems(tally: TalkTally, talked: int, where: str) -> list[Problem]:
    """Test one person's talk figures: all four together are those talked with, or names only and not more (K8)."""
    rest = (tally.not_recommend, tally.other, tally.abstain)
    given = [number for number in rest if number is not None]
    total = tally.recommend + sum(given)
    if (total == talked) if len(given) == 3 else (not given and total <= talked):
        return []
    return [
        error(
            "T742",
            where,
            say("推荐、不推荐、其他意见、弃权合计{total}人，实谈{talked}人", total=total, talked=talked),
            say("核对四项人数；只记推荐人数的，删去另外三列"),
            "K8",
        )
    ]


def group_problems(tally: TalkTally, groups: Sequence[TalkGroup], where: str) -> list[Problem]:
    """Test one person's figures by group (T723, K6): none above those talked with in it, all together 推荐."""
    if not groups:
        return []
    problems = [
        error(
            "T723",
            where,
            say(
                "{group}组推荐{number}人，多于该组实谈{talked}人",
                group=group.id,
                number=tally.groups[group.id],
                talked=group.talked,
            ),
            say("核对各组人数"),
            "K6",
        )
        for group in groups
        if tally.groups[group.id] > group.talked
    ]
    total = sum(tally.groups.values())
    if total != tally.recommend:
        problems.append(
            error(
                "T723",
                where,
                say("各组推荐合计{total}人，不等于{recommend}人", total=total, recommend=tally.recommend),
                say("核对各组人数"),
                "K6",
            )
        )
    return problems
