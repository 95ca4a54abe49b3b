"""`tally init DIR`: a new election folder, empty or made from a workbook of ballots."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from tally.cli.asking import ask, ask_number, can_ask, check_legend, seats_of
from tally.cli.console import Console, with_console
from tally.cli.usage import MisuseError
from tally.domain.command_line import argument
from tally.domain.message import Message, say
from tally.domain.problem import refuse

if TYPE_CHECKING:
    from tally.cli.ballots_alone import BallotsAlone
    from tally.documents.folders.scaffold import NewElection
    from tally.domain.election import Contest
    from tally.sheets.paths import SheetPath

USUAL = 100  # people, where nobody says how many

Folder = Annotated[str, typer.Argument(metavar="DIR", help="新建的选举目录")]
From = Annotated[
    list[str] | None,
    typer.Option("--from", metavar="BALLOTS", help="照录入表来建：选票种类、候选人都从表头取", show_default=False),
]
Title = Annotated[str | None, typer.Option("--title", help="大会全称", metavar="TITLE", show_default=False)]
_LAST_CONGRESS = 99  # that a title can put into words
Congress = Annotated[
    int | None,
    typer.Option("--congress", metavar="N", help="第几次代表大会", min=1, max=_LAST_CONGRESS, show_default=False),
]
Entitled = Annotated[int | None, typer.Option("--entitled", metavar="N", help="应到多少人", min=1, show_default=False)]
Present = Annotated[
    int | None, typer.Option("--present", metavar="N", help="实到多少人（默认同应到）", min=1, show_default=False)
]
Seats = Annotated[
    str | None, typer.Option("--seats", metavar="S,…", help="各种选票应选几名，如 7,5", show_default=False)
]
LegendOption = Annotated[
    str | None, typer.Option("--legend", metavar="L1|L2|L3", help="画票符号（默认 L1：○×）", show_default=False)
]
Typed = Annotated[
    list[str] | None,
    typer.Option("--typed", metavar="1=○,0=×", help="录入员用的记号，各代替选票上的哪个符号", show_default=False),
]


@with_console
def command(
    console: Console,
    folder: Folder,
    from_: From = None,
    title: Title = None,
    congress: Congress = None,
    entitled: Entitled = None,
    present: Present = None,
    seats: Seats = None,
    legend: LegendOption = None,
    typed: Typed = None,
) -> None:
    """新建选举目录：election.toml、候选人名单、班子名单和说明。在终端里缺什么问什么，每一问也是一个选项。

    目录用乡镇、街道的名称，大会和单位的名称就填好了。

    例：tally init 柳溪镇
        tally init 柳溪镇 --congress 5 --entitled 152 --present 148 --seats 7,5
        tally init 柳溪镇 --from ballots.xlsx --seats 7,5
    """
    from tally.ballots.files.unread_files import unread_rulings
    from tally.cli.ballots_alone import Line, ballots_alone
    from tally.cli.typed_option import with_typed
    from tally.desk.starter import write_starter
    from tally.documents.folders.scaffold import scaffold, write_scaffold
    from tally.domain.bodies import BODIES
    from tally.records.beside.made_from import note_made

    check_legend(legend)
    pairs = ",".join(typed or ())
    own_signs = with_typed(legend, pairs).typed
    if from_ and Path(folder).is_file():
        raise MisuseError(say("先写新建的目录，再写录入表：tally init 柳溪镇 --from {file}", file=argument(from_[0])))
    directory, given = Path(folder), None if seats is None else seats_of(seats)
    others = (("entitled", entitled), ("congress", congress), ("title", title))
    found = (
        ballots_alone(console, Line(f"init {argument(folder)}", from_, present, legend, others, pairs), given)
        if from_
        else None
    )
    ballots = max(contest.ballots for contest in found.contests) if found else None
    election = _asked(console, directory, title, congress, entitled, present, ballots)
    named = _in_the_folder(found.files if found else ())
    copies = {name: file for file, name in named.items() if file.resolve() != directory.resolve() / name}
    election = replace(
        election,
        contests=_contests(found) if found else tuple(_with_seats(console, BODIES, given)),
        legend=found.legend if found else legend or "L1",
        typed=own_signs,
        several_files=found is not None and found.in_piles,
        ballots=tuple(str(replace(one, file=Path(named[one.file]))) for one in (found.files if found else ())),
    )
    rulings, behind = _rulings(copies.values()), []
    if found:
        from tally.cli.left_behind import left_behind

        originals = [file for file in copies.values() if isinstance(file, Path)]
        behind = left_behind(found, election, originals, [*rulings.values(), *directory.glob("*")])
    contents = {name: file.read_bytes() for name, file in (copies | rulings).items()}
    for path in write_scaffold(directory, {**scaffold(election, console.translate), **contents}):
        console.wrote(path)
    if starter := write_starter(directory):
        console.wrote(starter, say("双击 {path} 打开计票台", path=starter))
    for name, file in copies.items():
        note_made(directory, directory / name, [file])
    if copies:
        files = tuple(str(directory / name) for name in copies)
        console.note(say("录入表已复制为 {files}：从现在起只算这里的，要改就改这里的，改原来的文件不算", files=files))
    unread = [*unread_rulings(Path(), [*copies, *(one.as_posix() for one in rulings.values())])] if copies else []
    console.tell([*unread, *(one for one in behind if one.place not in {said.place for said in unread})])
    if unsure := tuple(one.office for one in (found.contests if found else ()) if not one.names_an_office):
        console.note(
            say(
                "职务暂照表名写作“{offices}”，会印在文书上：在 election.toml 把 office 改成所选的职务，kind 也要相符",
                offices=unsure,
            )
        )
    for sentence in found.inferred if found else ():
        console.note(sentence)
    console.tell(found.doubts if found else ())
    if found and not election.title:
        console.note(say("election.toml 里大会的名称还带着“×”：计票以前填好 title、unit、term，否则不能打印文书"))
    there = [replace(one, file=directory / named[one.file]) for one in (found.files if found else ())]
    console.note(_next_step(election, there))


def _with_seats(console: Console, bodies: Sequence[Contest], seats: Sequence[int] | None) -> Iterator[Contest]:
    """Yield the two committees with their seats: those given, those asked for, else the usual ones."""
    bodies = [replace(body, office=console.translate(body.office)) for body in bodies]
    if seats is not None and len(seats) != len(bodies):
        raise MisuseError(say("要写两个数：党委委员、纪委委员各应选几名，例如 7,5"), "--seats")
    for at, body in enumerate(bodies):
        if seats is not None:
            yield replace(body, seats=seats[at])
        elif can_ask(console):
            question = say("{office}应选几名？（回车：{usual}）", office=body.office, usual=body.seats)
            yield replace(body, seats=ask_number(console, question, body.seats))
        else:
            yield body


def _contests(found: BallotsAlone) -> tuple[Contest, ...]:
    from tally.domain.election import Contest
    from tally.domain.people import Candidate
    from tally.names.normalise import normalise

    return tuple(
        Contest(
            id=contest.id,
            office=contest.office,
            kind=contest.kind,
            seats=seats,
            candidates=tuple(Candidate(name, normalise(name).key) for name in contest.candidates),
        )
        for contest, seats in zip(found.contests, found.seats, strict=True)
    )


def _in_the_folder(given: Sequence[SheetPath]) -> dict[Path, str]:
    """Return the name that each ballot file gets in the folder. Teams that call theirs alike keep their folders.

    Raises `Problems` (T327) where one would take the place of another.
    """
    from tally.ballots.files.paths import of_one_name
    from tally.ballots.other_team import teams_named

    taken = ("candidates.xlsx", "roster.xlsx")  # by the folder's own lists
    named = {one.file: "ballots-" * (one.file.name.lower() in taken) + one.file.name for one in given}
    if len({*named.values()}) < len(named):
        named |= {file: f"{file.parent.name}/{file.name}" for file in named if teams_named(file.parent.name)}
    last = {name: file for file, name in named.items()}
    refuse(of_one_name(file, last[name]) for file, name in named.items() if last[name] != file)
    return named


def _rulings(files: Collection[Path]) -> dict[str, Path]:
    """Return the rulings that go with ballot files: those beside them, or here above them, which a trial followed."""
    from tally.ballots.rulings.rulings_file import FILE

    below = any(file.resolve().is_relative_to(Path.cwd()) for file in files if isinstance(file, Path))
    homes = [*(file.parent for file in files), *([Path()] if below else [])]
    return {path.name: path for home in homes for path in home.glob(FILE)}


def _asked(
    console: Console,
    directory: Path,
    title: str | None,
    congress: int | None,
    entitled: int | None,
    present: int | None,
    ballots: int | None,
) -> NewElection:
    """Return names and numbers: those given, those asked for, else what the folder's name and the ballots tell."""
    from tally.documents.folders.scaffold import NewElection, party_unit, titles

    asking = can_ask(console)
    unit = party_unit(directory.absolute().name)
    if not unit and not title and asking:
        place = ask(console, say("哪个乡镇或街道？（如 柳溪镇）"))
        unit = party_unit(place) or place
    if congress is None and not title and asking:
        congress = ask_number(console, say("第几次代表大会？"), most=_LAST_CONGRESS)
    if entitled is None and asking:
        entitled = ask_number(console, say("应到多少人？"))
    if present is None and asking:
        present = ask_number(console, say("实到多少人？（还不知道的按回车）"), entitled)
    entitled = entitled or present or ballots or USUAL
    usual, term = titles(unit, congress)
    return NewElection(
        contests=(),
        day=date.today(),
        entitled=entitled,
        present=present or min(entitled, ballots or entitled),
        title=title or usual,
        unit=unit,
        term=term,
        from_rows=present is None and ballots is not None,
    )


def _next_step(election: NewElection, given: Sequence[SheetPath]) -> Message:
    if not election.listed:
        return say(
            "下一步：改好 election.toml 里写着“改”的地方，在 candidates.xlsx 填写候选人；看名单：tally candidates"
        )
    figures = {"entitled": election.entitled, "present": election.present}
    files = " ".join(argument(str(one)) for one in given)
    return say(
        "应到写的是{entitled}名，实到{present}名：在 election.toml 核对、改正，然后计票：tally count {files}",
        **figures,
        files=files,
    )
