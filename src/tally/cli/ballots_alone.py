"""Ballots that came without an election folder: what their headings tell, and what a person must say besides."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from operator import le
from pathlib import Path
from typing import TYPE_CHECKING

from tally.cli.asking import ask_number, can_ask
from tally.cli.console import Console
from tally.domain.command_line import argument
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, errors_among, refuse, warning

if TYPE_CHECKING:
    from tally.ballots.inspection.contests_seen import ContestSeen
    from tally.domain.legend import Legend
    from tally.sheets.paths import SheetPath

_BY_POSITION = ("matrix", "transposed", "three-columns", "side-by-side", "stacked")  # layouts with a line a candidate
_PART_THEM = say("党委、纪委的候选人在一张表里的，分成两张工作表，叫“党委委员”“纪委委员”，--seats 各写一个数")


@frozen
class Line:
    """The command line as it was typed, to be said again with what it lacks; `to` is what stands before the files."""

    to: str
    paths: Sequence[str]
    present: int | None = None
    legend: str | None = None
    others: Sequence[tuple[str, object]] = ()  # options with their values
    typed: str | None = None

    def with_seats(self, seats: Sequence[int]) -> str:
        """Return the whole line."""
        option = "--from " if self.to.startswith("init") else ""
        files = " ".join(option + argument(path) for path in self.paths)
        options = {"seats": ",".join(map(str, seats)), "present": self.present, "legend": self.legend}
        said = [f" --{name} {value}" for name, value in options.items() if value]
        said += (f" --{name} {argument(str(value))}" for name, value in (("typed", self.typed), *self.others) if value)
        return f"tally {self.to} {files}{''.join(said)}"

    def with_legend(self, seats: Sequence[int], legend: str) -> str:
        """Return the whole line with a legend, where it had none."""
        from tally.cli.typed_option import under

        return f"{replace(self, typed=under(legend, self.typed)).with_seats(seats)} --legend {legend}"


@frozen
class BallotsAlone:
    """The files, the contests in them in order, how many each elects, and the legend by name and as `signs`;
    `doubts` about what was told from them are for whoever counts or makes the folder, and so is the word on
    candidates who were `inferred` from the names on the ballots."""

    files: Sequence[SheetPath]
    contests: Sequence[ContestSeen]
    seats: Sequence[int]
    legend: str
    signs: Legend
    doubts: Sequence[Problem]
    inferred: Sequence[Message]

    @property
    def in_piles(self) -> bool:
        """Whether the ballots stand in several files or teams' sheets, each of which may be numbered from 1."""
        return len(self.files) > 1 or any(contest.teams > 1 for contest in self.contests)


def ballots_alone(
    console: Console,
    line: Line,
    seats: Sequence[int] | None,
    before: Sequence[Problem] = (),
) -> BallotsAlone:
    """Look into ballot files, and ask for the seats where somebody can answer.

    Raises `Problems`: what is wrong with files that hold no ballots, after `before` unless `seats` show that no folder
    was meant; T353 (without any), T101 seats that nobody gave, T125 another number of them than of contests,
    T126 signs that the usual legend does not know, T924 a file that is still open.
    """
    from tally.ballots.files.paths import find_any_files, still_open
    from tally.ballots.inspection.contests_seen import (
        ballots_seen,
        contests_seen,
        files_seen,
        offices_without_ballots,
        signs_seen,
        two_spellings,
    )
    from tally.ballots.inspection.unsure_people import inferred_people, unsure_people
    from tally.cli.typed_option import with_typed
    from tally.counting.trial import trial_election
    from tally.domain.bodies import BODIES
    from tally.domain.legend import L1
    from tally.records.beside.other_candidates import lists_beside

    legend = with_typed(line.legend, line.typed)
    refuse(_parted_by_spaces(line, seats))
    files, problems = find_any_files(line.paths)
    refuse(still_open(files, Path()))
    seen = files_seen(files, dict(legend.typed))
    parts = ballots_seen(seen)
    if problems or not parts:
        problems += errors_among(problem for file in seen for problem in file.all_problems)
        raise Problems(
            [*(before if seats is None else ()), *problems]
            or [_no_ballots(line, [sheet.figures for file in seen for sheet in file.sheets])]
        )
    usual = {body.office: body.id for body in BODIES}
    contests = tuple(replace(one, id=usual.pop(one.office, one.id)) for one in contests_seen(parts))
    refuse(one for part in parts for one in part.problems if one.code == "T332")  # its ballots were counted amiss
    refuse(two_spellings(parts))
    if seats is not None and len(seats) > len(contests):  # a sheet that was refused is no contest less
        refuse(errors_among(problem for file in seen for problem in file.all_problems))
    if seats is None and can_ask(console):
        seats = [ask_number(console, _question(contest)) for contest in contests]
    if seats is None or len(seats) != len(contests):
        raise Problems([_seats_missing(line, contests, seats, offices_without_ballots(seen))])
    refuse(_in_the_other_order(line, contests, seats))
    signs = {dict(legend.typed).get(sign, sign) for sign in signs_seen(parts)}
    if line.legend is None and "√" in signs and "○" not in signs:
        raise Problems([_other_signs(line, seats)])
    doubts = [one for contest in contests for one in unsure_people(contest, parts, line.paths[0])]
    election = trial_election(contests, seats, L1, None, date.today())
    aside = ([sheet.name for sheet in file.sheets if not sheet.parts] for file in seen)
    headed = {part.candidates for part in parts if part.layout in _BY_POSITION}
    doubts += lists_beside(
        {one.file: sheets for one, sheets in zip(files, aside, strict=True) if isinstance(one.file, Path)},
        election,
        [contest for contest, one in zip(election.contests, contests, strict=True) if one.candidates in headed],
    )
    doubts = [*_taken_as_one(line, contests, seats), *doubts]
    inferred = [one for contest in contests for one in inferred_people(contest, parts)]
    return BallotsAlone(files, contests, seats, line.legend or "L1", legend, doubts, inferred)


def _taken_as_one(line: Line, contests: Sequence[ContestSeen], seats: Sequence[int]) -> list[Problem]:
    """Warn of a sole contest that may be both committees (T125): one would get a seat of the other's."""
    first, *others = contests
    values = {"count": len(first.candidates), "seats": seats[0]}
    found = say("{count}名候选人按一种选票计，应选{seats}名；像是党委、纪委两种加在了一起，那样会选错人", **values)
    remedy = say("{one}；{rest}", one=_PART_THEM, rest=say("只有一种选票的，不用改"))
    return [warning("T125", line.paths[0], found, remedy)] if not others and first.may_be_both(seats[0]) else []


def _in_the_other_order(line: Line, contests: Sequence[ContestSeen], seats: Sequence[int]) -> list[Problem]:
    """Refuse more seats than candidates where the numbers fit the other way round (T125)."""
    people = [len(contest.candidates) for contest in contests]
    if all(map(le, seats, people)) or not all(map(le, seats[::-1], people)):
        return []
    found = say(
        "应选的比候选人还多；--seats 要照文件里的先后写：{offices}", offices=tuple(one.office for one in contests)
    )
    return [error("T125", line.paths[0], found, say("输入：{line}", line=line.with_seats(seats[::-1])))]


def _parted_by_spaces(line: Line, seats: Sequence[int] | None) -> list[Problem]:
    """Refuse `--seats 7 5` and `--typed 1=○ 0=×`, whose second halves arrive as files."""
    pairs = [path for path in line.paths if line.typed and "=" in path and not Path(path).exists()]
    if seats and pairs and (files := [path for path in line.paths if path not in pairs]):
        meant = replace(line, paths=files, typed=",".join((line.typed or "", *pairs))).with_seats(seats)
        return [error("T125", files[0], say("--typed 的几项之间要写逗号，不留空格"), say("输入：{line}", line=meant))]
    more = [path for path in line.paths if path.isdecimal() and len(path) < 5 and not Path(path).exists()]
    files = [path for path in line.paths if path not in more]
    if not (seats and more and files):
        return []
    meant = replace(line, paths=files).with_seats([*seats, *map(int, more)])
    return [error("T125", files[0], say("--seats 的几个数之间要写逗号，不留空格"), say("输入：{line}", line=meant))]


def _question(contest: ContestSeen) -> Message:
    return say("{office}（候选人{count}名）应选几名？", office=contest.office, count=len(contest.candidates))


def _no_ballots(line: Line, figures: Sequence[str]) -> Problem:
    """Refuse files without ballots; `figures` has for each sheet the cell where names stand with numbers, if any."""
    if where := next(filter(None, figures), ""):
        found = say("这张表像是各人的票数：不是逐张选票，也认不出计票单的“赞成”“不赞成”两列，无法核对")
        remedy = say(
            "只有各人票数的，改成一人一行（姓名横排的：复制，选择性粘贴，转置），表头写 姓名、赞成、不赞成、弃权，"
            "再写明领回、有效、无效几张；没有数过不赞成、弃权的，照选票补数，或逐张录入"
        )
        return error("T353", where, found, remedy)
    found = say("没有认出选票")
    remedy = say(
        "逐张录入的，第一行写“票号”和各候选人的姓名，下面一票一行；只有"
        "各人票数的，表头写 姓名、赞成、不赞成、弃权，再写明领回、有效、无效几张"
    )
    return error("T353", line.paths[0], found, remedy)


def _seats_missing(
    line: Line, contests: Sequence[ContestSeen], seats: Sequence[int] | None, unread: Sequence[str]
) -> Problem:
    """Return the refusal with the line to type: with the most seats that the candidates are enough for. Sheets that
    are called after a committee and were left `unread` are named."""
    from tally.counting.trial import BOOK
    from tally.rules.rulebook import load_rule_book

    book = load_rule_book(BOOK)
    likely = [contest.seats or contest.most_seats(book) for contest in contests]
    offices = tuple(
        say("{office}（候选人{count}名）", office=contest.office, count=len(contest.candidates)) for contest in contests
    )
    if seats is None:
        found = say("这里没有选举目录，也没有说各应选几名：{offices}", offices=offices)
    else:
        given = {"given": len(seats), "count": len(contests)}
        found = say("--seats 写了{given}个数，文件里有{count}种选票：{offices}", **given, offices=offices)
    if unread:
        found = say("{found}；{sheets} 里没有认出选票", found=found, sheets=tuple(unread[:3]))
    remedy = say("把数改成实际应选的名额，输入：{line}", line=line.with_seats(likely))
    if seats is not None and len(seats) > len(contests):
        remedy = say(  # no line to paste: with one number, both committees would be counted as one
            "几种选票并排的，在表头上面加一行，各在第一名候选人上面写“党委委员”“纪委委员”，再输入同一条命令；"
            "不是并排的，--seats 每种选票写一个数"
        )
    elif seats is None and len(contests) == 1 and contests[0].may_be_both(likely[0]):
        remedy = say("{one}；{rest}", one=_PART_THEM, rest=say("只有一种选票的，{remedy}", remedy=remedy))
    if seats is None and (below := tuple(str(path.parent) for path in sorted(Path().glob("*/election.toml"))[:3])):
        remedy = say("正式计票，先进入已经建好的选举目录（{folders}）；试算，{remedy}", folders=below, remedy=remedy)
    return error("T101" if seats is None else "T125", line.paths[0], found, remedy)


def _other_signs(line: Line, seats: Sequence[int]) -> Problem:
    found = say("选票上画的是√，没有○")
    remedy = say("选举办法规定赞成画√的，输入：{line}", line=line.with_legend(seats, "L2"))
    typed = replace(line, typed=",".join(filter(None, (line.typed, "√=○")))).with_seats(seats)
    typist = say("票上画的是○、录入员录成了√的，输入：{line}", line=typed)
    return error("T126", line.paths[0], found, say("{first}；{then}", first=typist, then=remedy))
