"""`tally count BALLOTS…`: one round for all contests; prints the result and writes the record.

`tally count --partial --place NAME` counts one counting place, for `tally merge`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tally.cli.asking import check_legend, seats_of
from tally.cli.collected import Collected, with_collected
from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.progress import bar
from tally.cli.result import leave, show_unused, unsaid
from tally.cli.season import count_all, is_name
from tally.cli.usage import MisuseError
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, refuse, warning

if TYPE_CHECKING:
    from tally.counting.engine import Engine
    from tally.domain.election import Election

BallotPaths = Annotated[
    list[str] | None,
    typer.Argument(metavar="BALLOTS…", help="选票录入表：文件、文件#工作表，或文件夹", show_default=False),
]
Out = Annotated[
    str | None, typer.Option("--out", metavar="DIR", help="写到哪个文件夹（默认选举目录下的 out/）", show_default=False)
]
Workers = Annotated[
    str, typer.Option("--workers", help="用几个进程计票：个数，或 auto（文件多时自动用多个）", metavar="N|auto")
]
Cluster = Annotated[
    str | None,
    typer.Option("--cluster", help="在 Dask 集群上计票", metavar="tcp://HOST:8786", show_default=False),
]
Second = Annotated[
    list[str] | None,
    typer.Option(
        "--second",
        help="第二份录入（多个文件写多次），与第一份不同时不计票；与 --all 合用时写它在各目录里的名称",
        metavar="FILE",
        show_default=False,
    ),
]
All = Annotated[str | None, typer.Option("--all", help="计这个文件夹下的所有选举", metavar="ROOT", show_default=False)]
SeatsOption = Annotated[
    str | None,
    typer.Option("--seats", metavar="S,…", help="还没有选举目录时：各种选票应选几名，如 7,5", show_default=False),
]
Present = Annotated[
    int | None, typer.Option("--present", metavar="N", help="和 --seats 合用：实到多少人", min=1, show_default=False)
]
LegendOption = Annotated[
    str | None,
    typer.Option("--legend", metavar="L1|L2|L3", help="和 --seats 合用：画票符号（默认 L1：○×）", show_default=False),
]
Typed = Annotated[
    list[str] | None,
    typer.Option(
        "--typed", metavar="1=○,0=×", help="和 --seats 合用：录入员用的记号，各代替选票上的哪个符号", show_default=False
    ),
]
Resume = Annotated[bool, typer.Option("--resume", help="与 --all 合用：没有变化的不重计")]
IsPartial = Annotated[bool, typer.Option("--partial", help="只计一个计票点，结果由 tally merge 合并")]
Place = Annotated[str | None, typer.Option("--place", help="计票点名称", metavar="NAME", show_default=False)]
_OF_A_TRIAL = ("--seats", "--present", "--legend", "--typed")
MOST_WORKERS = 256
_NAMED = 12  # files
FORBIDDEN = frozenset('/\\:*?"<>|\0\n\r\t')
"""What no file name may hold on some system."""


@with_console
def command(
    console: Console,
    ballots: BallotPaths = None,
    election: ElectionPath = None,
    out: Out = None,
    workers: Workers = "auto",
    cluster: Cluster = None,
    second: Second = None,
    all_: All = None,
    resume: Resume = False,
    partial: IsPartial = False,
    place: Place = None,
    seats: SeatsOption = None,
    present: Present = None,
    legend: LegendOption = None,
    typed: Typed = None,
    collected: Collected = None,
) -> None:
    """计票：读入选票，核对人数和差额，得出每名候选人的票数和当选人，写出 out/result.json。

    例：tally count ballots.xlsx
        tally count 甲组.xlsx 乙组.xlsx --election my-congress

    还没有选举目录，先看结果：tally count ballots.xlsx --seats 7,5

    两个人分别录入的：tally count 甲.xlsx --second 乙.xlsx

    多个选举：tally count --all 全县
              tally count --all 全县 --second ballots-second

    收回的选票比发出的少：tally count ballots.xlsx --collected 监票人清点的张数

    分点计票：tally count 一号箱.xlsx --partial --place 第一计票点

    退出状态：0 全部选出；1 有错误，什么也没写；
    3 已计票，但要由人处理（票数相等、缺额、选举无效、存疑的票、另选他人当选、两摞票可能是同一摞）。
    """
    paths = ballots or []
    if resume and all_ is None:
        raise MisuseError(say("要和 --all 一起写"), "--resume")
    if all_ is not None and (paths or partial or election):
        raise MisuseError(say("不和 BALLOTS、--partial、--election 一起写"), "--all")
    if all_ is not None and not all_.strip():
        raise MisuseError(say("要写一个文件夹"), "--all")
    if collected and (all_ is not None or partial):
        raise MisuseError(say("不和 --all、--partial 一起写：收回张数写在各选举目录里，或合并时再写"), "--collected")
    if second and all_ is not None and (len(second) > 1 or not is_name(second[0])):
        raise MisuseError(say("和 --all 一起写时，写各选举目录里的一个名称"), "--second")
    if partial or place is not None:
        place = check_place(place if partial else None)
    check_legend(legend)
    engine = engine_of(workers, cluster)
    of_a_trial = next(
        (option for option, value in zip(_OF_A_TRIAL, (seats, present, legend, typed), strict=True) if value), ""
    )
    if all_ is not None and of_a_trial:
        raise MisuseError(say("只在没有选举目录时写；这里有 {file}，以它为准", file="election.toml"), of_a_trial)
    if all_ is not None:
        count_all(
            console,
            Path(all_),
            second[0] if second else None,
            resume,
            Path(out or all_) / ("" if out else "out"),
            engine,
        )
        return
    from tally.folder.election import read_election
    from tally.folder.location import find_election, of_other_elections

    places = None if seats is None else seats_of(seats)
    try:
        file = find_election(election, paths[0] if paths else None)
    except Problems as missing:
        if election or partial or not paths or any(problem.code != "T101" for problem in missing.problems):
            raise
        from tally.cli.trial import try_count

        try_count(
            console, paths, second or [], places, present, legend, engine, missing, collected, ",".join(typed or ())
        )
        return
    if of_a_trial:
        raise MisuseError(say("只在没有选举目录时写；这里有 {file}，以它为准", file=file), of_a_trial)
    refuse(() if election else of_other_elections(file, [*paths[1:], *(second or ())]))
    read = with_collected(console, read_election(file), collected)
    folder = Path(out) if out else read.folder / "out"
    if partial and place is not None:
        count_place(console, read, paths, second or [], place, folder, engine)
        return
    from tally.records.count_election import count_election
    from tally.records.store import FILE

    try:
        with bar(console) as watch:
            canvass, record = count_election(read, paths, second or [], engine=engine, watch=watch)
    except Problems as refused:
        if any(one.code == "T357" for one in refused.problems) and (folder / FILE).exists():
            from tally.records.beside.left_open import note_second

            note_second(folder, read, paths)  # its files have not changed, so nothing else could tell whoever prints
            console.note(say("两份录入不同。此前计出的结果还在，核定以前不要打印、宣布它。"))
        raise
    leave(console, canvass, record, folder, paths)


def engine_of(workers: str, cluster: str | None) -> Engine:
    """Return the engine asked for; anything but a number of workers from one up, or auto, is wrong usage."""
    from tally.counting.engine import chosen

    if cluster is not None and workers != "auto":
        raise MisuseError(say("--workers 和 --cluster 只用一个"))
    if workers == "auto":
        return chosen(None, cluster)
    if not (workers.isascii() and workers.isdecimal() and 1 <= int(workers) <= MOST_WORKERS):
        raise MisuseError(say("要写1至{most}的整数，或 auto", most=MOST_WORKERS), "--workers")
    return chosen(int(workers))


def check_place(place: str | None) -> str:
    """Return the name of a counting place, which must do as the name of a file."""
    if place is None:
        raise MisuseError(say("--partial 和 --place 要一起写"))
    if not place.strip() or place.strip(". ") != place or set(place) & FORBIDDEN or len(place) > 80:
        raise MisuseError(say("要能作文件名，不超过80字"), "--place")
    return place


def count_place(
    console: Console,
    election: Election,
    paths: Sequence[str],
    second: Sequence[str],
    place: str,
    folder: Path,
    engine: Engine,
) -> None:
    """Count one place's ballots, which a second entry must agree with, and write its partial count."""
    from tally.ballots.files.paths import open_elsewhere
    from tally.counting.piles import Scope, refuse_errors
    from tally.domain.check_code import canonical
    from tally.records.afterwards.second_thoughts import not_counted
    from tally.records.atomic import write_atomically
    from tally.records.beside.barred_elsewhere import barred_at_a_place
    from tally.records.beside.other_files import other_files
    from tally.records.count_election import nothing_given, read_entered
    from tally.records.places.partial import OF_THE_PLACE, SUFFIX, called_alike, make_partial, with_warnings
    from tally.records.store import outside

    if election.places and place not in election.places:
        found = say("election.toml 的 places 里没有这个计票点")
        raise Problems([error("T626", place, found, say("核对计票点名称"))])
    if not paths:
        raise Problems([nothing_given()])
    refuse_errors(open_elsewhere(election, [*paths, *second]))
    with bar(console) as watch:
        entered = read_entered(election, paths, second, frozenset(), engine, watch, Scope.PLACE)
    counted, remarks = entered.counted, entered.remarks
    refuse_errors([*counted.problems, *remarks])
    noted = [one for one in election.remarks if one.code in OF_THE_PLACE]
    made = make_partial(election, place, counted, [*remarks, *noted], entered.second, doubled=entered.doubled)
    inputs = [*map(asdict, (*election.inputs, *counted.rulings.inputs, *counted.inputs, *entered.second))]
    record = {"inputs": inputs, "entry": made["entry"], "rulings": made["rulings"]}
    around = not_counted(election, record, said=counted.problems)
    around += barred_at_a_place(election, counted, (*election.remarks, *around))
    around += outside({"inputs": [*map(asdict, counted.inputs)]}, election.folder)
    path = folder / f"{place}{SUFFIX}"
    partial, earlier = _in_place_of(made, path)
    partial = with_warnings(partial, around)
    write_atomically(path, canonical(partial))
    if console.as_json:
        console.show(canonical(partial).decode("utf-8"))
    for contest in election.contests:
        read = sum(pile.read for pile in counted.piles[contest.id])
        console.note(say("{office}：{ballots}张", office=contest.office, ballots=read))
    console.note(say("核验码 {code}", code=str(partial["check_code"])))
    console.wrote(path)
    if beside := [one.place for one in around if one.severity is Severity.INFO and one.code == "T873"]:
        files = (*sorted(beside)[:_NAMED], *["…"] * bool(beside[_NAMED:]))
        console.note(
            say("{files} 里也有选票，没有计入这个点：是别的点的，不用管；是这个点的，写上它重新计", files=files)
        )
    piles = (pile.name for piles in counted.piles.values() for pile in piles)
    told = {*piles, *(one.place for one in (*counted.problems, *remarks, *around))}
    show_unused(console, (*counted.unused, *other_files(election, record, told)))
    console.tell((*noted, *counted.problems, *remarks, *around, *earlier, *called_alike(counted.inputs, place)))
    unsaid(console, (*counted.problems, *remarks))


def _in_place_of(partial: Mapping[str, Any], path: Path) -> tuple[Mapping[str, Any], list[Problem]]:
    """Return a place's count as it takes the place of an earlier one, whose code people may have noted (T691)."""
    from tally.records.places.partial import as_signed, read_partial
    from tally.records.places.place_codes import in_place_of

    with suppress(OSError, ValueError, LookupError, TypeError, RecursionError):
        earlier = as_signed(path)
        with suppress(Problems):  # one that was changed by hand hands nothing on
            read_partial(path)
            partial = in_place_of(partial, earlier)
        if (old := str(earlier["check_code"])[:20]) != partial["check_code"]:
            found = say("这个计票点计过一次（{old}），已被这一次替换", old=old)
            remedy = say("那个码已经报出、签过字的，向总监票人说明改了什么，重新签字")
            return partial, [warning("T691", path.name, found, remedy)]
    return partial, []
