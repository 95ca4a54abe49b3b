"""Descriptions of other systems' ballot exports (profiles), loaded from the program or the election folder.

A profile (格式说明): how another system's export is to be read, in a small TOML file, so that it needs no code.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import field
from functools import cache, lru_cache
from itertools import combinations
from pathlib import Path
from typing import Annotated, Any, Literal, TypedDict

from tally.domain.frozen import frozen
from tally.domain.installed import PACKAGE
from tally.domain.message import say
from tally.domain.problem import Problems, error, refuse
from tally.domain.regex import regex
from tally.domain.setting import Setting
from tally.settings.keys import build
from tally.settings.reader import Reader
from tally.settings.toml_file import read_toml
from tally.sheets.paths import stands

Pattern = re.Pattern[str]
SUFFIX = ".toml"
TABLES = ("sections", "orders")
PATTERNS = ("strip", "column", "person", "seats", "choices")
GROUPS = {"column": ("contest", "person"), "person": ("person", "rank")}
ORDER_GROUPS = {"person": ("id", "person"), "ballot": ("count", "order")}
ORDER_PATTERNS = ("person", "ballot", "border", "type", "total", "categories", "approved")
_NUMBERED = regex(r"[\s:#(-]*\d+\)?$")


class MarkWords(TypedDict, total=False):
    """What stands in a cell, by what it means."""

    approve: Annotated[tuple[str, ...], Setting("赞成", blank=True)]
    oppose: Annotated[tuple[str, ...], Setting("不赞成", blank=True)]
    abstain: Annotated[tuple[str, ...], Setting("弃权", blank=True)]
    absent: Annotated[tuple[str, ...], Setting("这张票上没有这一栏", blank=True)]


class SectionNames(TypedDict, total=False):
    """A text in sections (Pabulib): the sections of people and of ballots, and what their columns are called."""

    people: Annotated[str, Setting("写有候选人的一节", required=True)]
    ballots: Annotated[str, Setting("写有选票的一节", required=True)]
    person_id: Annotated[str, Setting("候选人编号一列", required=True)]
    person_name: Annotated[str, Setting("候选人姓名一列")]
    marks: Annotated[str, Setting("选了谁一列", required=True)]
    separator: Annotated[str, Setting("一票里几个编号之间的符号")]
    facts: Annotated[str, Setting("写有选举情况的一节")]
    ballots_fact: Annotated[str, Setting("这一节里写选票张数的一项")]
    type_fact: Annotated[str, Setting("这一节里写投票方式的一项")]
    points: Annotated[str, Setting("每人几分一列")]
    most_fact: Annotated[str, Setting("这一节里写最多选几人的一项")]
    approval_types: Annotated[tuple[str, ...], Setting("哪些投票方式是选了就算")]
    ranked_types: Annotated[tuple[str, ...], Setting("哪些投票方式是排序")]


class OrderLines(TypedDict, total=False):
    """A text that gives each order of preference on a line (PrefLib): patterns for its kinds of line."""

    person: Annotated[str, Setting("写候选人的行：id、person", required=True)]
    ballot: Annotated[str, Setting("写一种排法的行：count、order", required=True)]
    between: Annotated[str, Setting("先后两人之间的符号")]
    tied: Annotated[str, Setting("并列的人写在哪一对括号里")]
    border: Annotated[str, Setting("候选人和选票之间的一行")]
    type: Annotated[str, Setting("写投票方式的行")]
    total: Annotated[str, Setting("写选票总数的行")]
    categories: Annotated[str, Setting("写分几类的行")]
    approved: Annotated[str, Setting("写哪一类算赞成的行")]
    endings: Annotated[tuple[str, ...], Setting("文件名的结尾")]
    approval_types: Annotated[tuple[str, ...], Setting("哪些投票方式是选了就算")]
    approving: Annotated[tuple[str, ...], Setting("算赞成的类别")]
    people_named: Annotated[bool, Setting("选票里写的是姓名，不是编号")]


@frozen
class Profile:
    """One format.

    `heading` are texts that all stand in the heading row; the rows of contests and of people stand `contest_row` and
    `people_row` rows above it, or both stand in the heading itself, where `column` finds them. Where choices are in
    order each has a column, whose rank `column` or `person` finds, or `ranks` says that the cells hold it. `seats`
    finds in a heading how many may be chosen. `number` names the column of 票号, `weight` that of how many ballots a
    row stands for. Of a ranked export `choices` is a pattern of its columns' headings, and `count` says whether the
    first choice counts or any; without the pattern every column right of `heading` that is none of the others is headed
    by its office and holds one choice, all alike. `several_between` parts the names of a choice with several.
    A format whose marks other sheets bear too is used when it is named only (`named_only`).
    """

    id: str
    title: Annotated[str, Setting("名称")]
    form: Annotated[
        Literal["columns", "ranked", "sections", "orders", "figures"],
        Setting("什么样的表：一人一列，排序，分节的文本，每行一种排法，已数好的票数"),
    ]
    heading: Annotated[tuple[str, ...], Setting("表头里都有的字，用来认这种格式")] = ()
    number: Annotated[tuple[str, ...], Setting("票号一列的表头")] = ()
    ignore: Annotated[tuple[str, ...], Setting("不读的列")] = ()
    weight: Annotated[tuple[str, ...], Setting("张数一列的表头")] = ()
    contest_row: Annotated[int, Setting("写选举名称的行在表头上面几行")] = 0
    people_row: Annotated[int, Setting("写姓名的行在表头上面几行")] = 0
    strip: Annotated[Pattern | None, Setting("选举名称里要去掉的部分（正则表达式）", written=str)] = None
    column: Annotated[Pattern | None, Setting("从表头认出 contest 和 person（正则表达式）", written=str)] = None
    person: Annotated[Pattern | None, Setting("从姓名认出 person 和 rank（正则表达式）", written=str)] = None
    seats: Annotated[Pattern | None, Setting("从选举名称认出可选几人（正则表达式）", written=str)] = None
    ranks: Annotated[bool, Setting("格里写的是名次")] = False
    named_only: Annotated[bool, Setting("只在写明用它时才用")] = False
    choices: Annotated[Pattern | None, Setting("排序：第几选择一列的表头（正则表达式）", written=str)] = None
    nobody: Annotated[frozenset[str], Setting("表示没有选人的字", blank=True)] = frozenset()
    several: Annotated[frozenset[str], Setting("表示选了几个人的字", blank=True)] = frozenset()
    several_between: Annotated[str, Setting("几个人之间的符号")] = ""
    write_in: Annotated[frozenset[str], Setting("表示另选他人的字", blank=True)] = frozenset()
    count: Annotated[str, Setting("只看第一选择，或选了就算", written=Literal["first", "any"])] = ""
    marks: Annotated[Mapping[str, frozenset[str]], Setting("格里的字各是什么意思", written=MarkWords)] = field(
        default_factory=dict
    )
    sections: Annotated[Mapping[str, Any], Setting("分节的文本：各节和各列的名称", written=SectionNames)] = field(
        default_factory=dict
    )
    orders: Annotated[Mapping[str, Any], Setting("每行一种排法：各种行怎么认", written=OrderLines)] = field(
        default_factory=dict
    )
    aliases: Annotated[Mapping[str, str], Setting("导出里的姓名各是候选人名单里的谁")] = field(default_factory=dict)

    @property
    def labels(self) -> frozenset[str]:
        """The headings as they are compared."""
        return frozenset(map(fold_label, self.heading))

    def bare(self, text: str) -> str:
        """Return a contest's heading without what the export adds to it."""
        return (self.strip.sub("", text) if self.strip else text).strip()

    @property
    def names_contests(self) -> bool:
        """Whether columns of marks say which contest they are of."""
        return bool(self.contest_row or self.column)

    def is_write_in(self, text: str) -> bool:
        """Tell whether a heading is of write-ins without a name, which an export may number: Write-in-28."""
        label = fold_label(text)
        return label in self.write_in or _NUMBERED.sub("", label) in self.write_in

    def seats_of(self, text: str) -> int | None:
        """Return how many a heading says may be chosen."""
        match = self.seats.search(text) if self.seats else None
        return next((int(group) for group in match.groups() if group), None) if match else None


@cache
def shipped() -> tuple[Profile, ...]:
    """Return the profiles that come with the program, by id: the first that a sheet bears the marks of is used."""
    folder = PACKAGE / "folder" / "profiles"
    entries = {file.name.removesuffix(SUFFIX): file for file in folder.iterdir() if file.name.endswith(SUFFIX)}
    return tuple(_profile(name, tomllib.loads(entries[name].read_text(encoding="utf-8"))) for name in sorted(entries))


def load_profile(name: str, folder: Path) -> Profile:
    """Return a profile by its id, or from a file of the election's folder.

    Raises `Problems`: T379 no such profile, T102–T107 and T380 (a pattern that is none) what is wrong in it.
    """
    path = folder / name
    if not name.endswith(SUFFIX):
        known = {profile.id: profile for profile in shipped()}
        if name in known:
            return known[name]
        path = folder / f"{name}{SUFFIX}"
    if not (stands(path) and path.is_file()):
        ids = tuple(profile.id for profile in shipped())
        found = say("没有名为“{profile}”的格式说明", profile=name)
        raise Problems(
            [
                error(
                    "T379",
                    "election.toml › input.profile",
                    found,
                    say("可用的有：{profiles}；或写选举目录里的 .toml 文件", profiles=ids),
                )
            ]
        )
    _, tables, problems = read_toml(path)
    refuse(problems)
    return _profile(path.stem, tables, path.name)


def _profile(name: str, data: Mapping[str, Any], file: str = "") -> Profile:
    reader = Reader(file or f"{name}{SUFFIX}")
    values = reader.read(Profile, data)
    marks = values.get("marks", {})
    patterns = {key: _pattern(values.get(key), key, GROUPS.get(key, ()), reader) for key in PATTERNS}
    if values.get("form") == "ranked" and patterns["choices"] is None and not values.get("heading"):
        reader.missing(Profile, "choices")
    if (form := values.get("form")) in TABLES and form not in values:
        reader.missing(Profile, form)
    if values.get("form") == "columns" and not (marks.get("approve") or values.get("ranks")):
        reader.missing(MarkWords, "marks.approve")
    orders = _orders(values, reader)
    meanings = {key: frozenset(map(fold_label, listed)) for key, listed in marks.items()}
    for one, other in combinations(meanings, 2):
        if both := meanings[one] & meanings[other]:
            found = say("“{text}”也写在 {key} 里", text=min(both), key=one)
            reader.add("T380", f"marks.{other}", found, say("改正这一行"))
    refuse(reader.problems)
    folded = {key: frozenset(map(fold_label, values.get(key, ()))) for key in ("nobody", "several", "write_in")}
    return build(Profile, values, id=name, **patterns, **folded, marks=meanings, orders=orders)


def _orders(values: Mapping[str, Any], reader: Reader) -> dict[str, Any]:
    if "orders" not in values:
        return {}
    found = dict(values["orders"])
    for key in ORDER_PATTERNS:
        if key in found:
            found[key] = _pattern(found[key], f"orders.{key}", ORDER_GROUPS.get(key, ()), reader)
            if found[key] is not None and key not in ORDER_GROUPS and key != "border" and not found[key].groups:
                reader.add("T380", f"orders.{key}", say("缺少“{key}”", key="(…)"), say("改正这一行"))
    return found


def _pattern(text: str | None, key: str, groups: Sequence[str], reader: Reader) -> re.Pattern[str] | None:
    """Return a pattern, which has these groups; T380 what is wrong with it."""
    if text is None:
        return None
    try:
        pattern = re.compile(text, re.IGNORECASE)
    except re.error as reason:
        reader.add("T380", key, say("不是正则表达式：{reason}", reason=str(reason)), say("改正这一行"))
        return None
    if not set(groups) <= set(pattern.groupindex):
        missing = " ".join(f"(?P<{group}>…)" for group in groups)
        reader.add("T380", key, say("缺少“{key}”", key=missing), say("改正这一行"))
    return pattern


@lru_cache(2048)  # every shipped profile asks this of the same first rows
def fold_label(text: str) -> str:
    """Return a label of an export as it is compared.

    >>> fold_label(" Undervote "), fold_label('="1"')
    ('undervote', '1')
    """
    bare = text.strip()
    if len(bare) > 3 and bare.startswith('="') and bare.endswith('"'):
        bare = bare[2:-1]
    return " ".join(bare.split()).casefold()
