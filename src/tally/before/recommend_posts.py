"""The posts (职位) that people recommend for: seats, how many names a slip may hold, the reference list."""

from __future__ import annotations

from typing import Annotated

from tally.before.settings import Settings
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.domain.problem import Problem, Problems, error, info, place
from tally.domain.setting import Setting
from tally.folder.candidates import read_candidates
from tally.settings.keys import build
from tally.settings.reader import Table, join, nth
from tally.sheets.table import Table as Sheet
from tally.sheets.workbook import Workbook


@frozen
class Post:
    """A post (职位) recommended for: its seats, how many names a slip may hold, the reference list where there is one.

    `valid` and `empty` are given only with counts.
    """

    id: Annotated[str, Setting("编号")]
    office: Annotated[str, Setting("职位")]
    seats: Annotated[int, Setting("需要几名", least=1)]
    limit: Annotated[int, Setting("每票最多写几名；不写时同需要的名额", least=1, required=False)]
    listed: Annotated[tuple[Candidate, ...], Setting("参考人选名单：文件#工作表", "list", written=str)] = ()
    valid: Annotated[int | None, Setting("有效票，汇总录入时写")] = None
    empty: Annotated[int | None, Setting("空格，汇总录入时写")] = None


def read_posts(settings: Settings, *, printed: bool, by_counts: bool | None) -> tuple[Post, ...]:
    """Read `[[post]]`; `printed` forms name persons, `by_counts` is None where nobody knows yet.

    Problems: T730 a reference list no longer than the seats, T731 by how many it is longer (info), T745 a post twice,
    T746 valid slips and empty places missing, or given where the program counts them.
    """
    posts: list[Post] = []
    for number, values in enumerate(settings.values.get("post", ()), start=1):
        path = nth("post", number, values)
        if not values.whole:
            continue
        for key in ("id", "office"):
            if values[key] in {getattr(post, key) for post in posts}:
                found = say("“{value}”已经用过", value=values[key])
                settings.add("T745", join(path, key), found, say("每个职位的 id 和 office 各不相同"))
        listed = _listed(values, path, settings) if printed else ()
        posts.append(build(Post, {"limit": values["seats"], **values}, listed=listed))
        if by_counts is not None:
            settings.problems += _given_counts(values, path, settings, by_counts=by_counts)
    return tuple(posts)


def _listed(values: Table, path: str, settings: Settings) -> tuple[Candidate, ...]:
    where = place(settings.file, join(path, "list"))
    if "list" not in values:
        if values.lacks("list"):
            settings.missing(Post, join(path, "list"), "TJ4")
        return ()
    table = settings.table(values["list"], "list", join(path, "list"))
    if table is None:
        return ()
    found = read_candidates(table)
    settings.problems += found.problems
    extra = len(found.candidates) - values["seats"]
    figures = {"office": values["office"], "seats": values["seats"], "listed": len(found.candidates)}
    if extra <= 0 and found.candidates:
        settings.problems.append(
            error(
                "T730",
                where,
                say("{office}需要{seats}名，参考人选{listed}名，没有差额", **figures),
                say("参考人选要多于需要的名额"),
                "TJ4",
            )
        )
    elif found.candidates:
        settings.problems.append(
            info(
                "T731",
                where,
                say("{office}需要{seats}名，参考人选{listed}名，多{extra}名", **figures, extra=extra),
                rule="TJ4",
            )
        )
    return found.candidates


def _given_counts(values: Table, path: str, settings: Settings, *, by_counts: bool) -> list[Problem]:
    """Ask for a post's valid slips and empty places where counts are given and not made here."""
    return [
        error(
            "T746",
            place(settings.file, join(path, key)),
            say("缺少“{key}”", key=key) if by_counts else say("逐票录入时“{key}”由程序得出", key=key),
            say("补上这个职位的有效票数 valid 和空格数 empty") if by_counts else say("删去这一行"),
            "K3",
        )
        for key in ("valid", "empty")
        if (key in values) != by_counts
    ]


def post_sheet(workbook: Workbook, post: Post, problems: list[Problem]) -> Sheet | None:
    """Return the sheet of a post's counts, named by its office or id; T741 where there is none."""
    names = {"".join(name.split()): name for name in workbook.sheet_names}
    name = names.get("".join(post.office.split())) or names.get(post.id)
    if name is None:
        problems.append(
            error(
                "T741",
                place(workbook.shown, post.office),
                say("没有“{office}”的工作表", office=post.office),
                say("加上这张工作表；文件里有：{sheets}", sheets=workbook.sheet_names),
            )
        )
        return None
    try:
        return workbook.table(name)
    except Problems as refused:
        problems += refused.problems
        return None
