"""Whether everything is ready before the day (准备情况): each check is green, or says what to do.

Whether a record may be built upon: its election unchanged since the count, no ruling open that could matter.
"""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from tally.domain.command_line import argument
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.installed import installing
from tally.domain.message import NOTHING, Message, say
from tally.domain.placeholders import unfilled
from tally.domain.problem import Problem, Problems, error, errors_among, warning
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.atomic import SEAL
from tally.records.noted_count import hashes
from tally.records.resaved.saved_again import changed_since
from tally.records.store import FILE, read_record
from tally.rules.candidate_surplus import contest_surplus, surplus_is_required
from tally.rules.rulebook import rule_book
from tally.settings.toml_file import read_toml

ENOUGH_SPACE = 200 << 20
EXTRAS = (("cryptography", say("签名：{line}", line=installing("cryptography"))),)


@frozen
class Check:
    """One check: its name, whether it is in order (None: worth knowing, nothing is wrong), what was found."""

    name: Message
    good: bool | None
    found: Message


def checks(path: Path, read: Callable[[Path], Election], today: date) -> list[Check]:
    """Look at an election folder and this computer; `path` is the election file, `read` reads it."""
    try:
        election = read(path)
    except Problems as refused:
        errors = errors_among(refused.problems)
        first = say(
            "{count}处错误，第一处：{place} {found}", count=len(errors), place=errors[0].place, found=errors[0].found
        )
        return [Check(say("选举文件"), False, first), *_names_as_written(path), *_machine(path.parent)]
    return [
        Check(
            say("选举文件"),
            True,
            say("{count}种选票，规则 {rules}", count=len(election.contests), rules=election.rules),
        ),
        _names(election),
        *_margins(election),
        *_day(election, today),
        _roster(election),
        _ballots(election),
        _rehearsal(election),
        _result(election),
        *_machine(path.parent),
    ]


def _names(election: Election) -> Check:
    """Look for names that papers would print as `tally init` wrote them."""
    names = {"title": election.title, "unit": election.unit, "term": election.term}
    names |= {f"{contest.id}.body": contest.body or "" for contest in election.contests}
    return next(_placeholders(names), Check(say("名称"), True, say("{title}", title=election.title)))


def _names_as_written(path: Path) -> Iterator[Check]:
    """Look for them in an election that cannot be read yet, as a new one without candidates."""
    with suppress(Problems):
        written = read_toml(path)[1]
        yield from _placeholders({key: str(written.get(key, "")) for key in ("title", "unit", "term")})


def _placeholders(names: Mapping[str, str]) -> Iterator[Check]:
    if left := unfilled(names):
        shown = tuple(f"{key} = {text}" for key, text in left.items())
        yield Check(say("名称"), False, say("还没有填好：{names}；在 election.toml 里改", names=shown))


def _margins(election: Election) -> Iterator[Check]:
    book = rule_book(election)
    for contest in election.contests:
        if not surplus_is_required(book, election, contest):
            continue
        margin = contest_surplus(book, election, contest)
        waived = election.waived(margin.rule, contest.id) is not None
        shown = say("{arithmetic}", arithmetic=margin.arithmetic)
        yield Check(say("差额 {office}", office=contest.office), margin.holds or waived, shown)


def _day(election: Election, today: date) -> Iterator[Check]:
    days = (election.date - today).days
    figures = {"date": election.date.isoformat(), "days": abs(days), "stage": election.stage.value}
    stage = (
        say("{date}，距今{days}天，阶段 {stage}", **figures)
        if days >= 0
        else say("{date}，已过去{days}天，阶段 {stage}", **figures)
    )
    yield Check(say("日期和阶段"), None if days >= 0 else False, stage)
    mode = say("演练") if election.mode == "rehearsal" else say("正式选举")
    yield Check(say("性质"), None, mode)


def _roster(election: Election) -> Check:
    if election.roster is None:
        lacks = say("roster.xlsx 里还没有人") if (election.folder / ROSTER).exists() else say("没有 roster.xlsx")
        return Check(say("名册"), None, say("{lacks}：另选他人的资格要由人核对", lacks=lacks))
    return Check(say("名册"), True, say("{count}人", count=len(election.people or ())))


def _ballots(election: Election) -> Check:
    found = sorted(path.name for path in election.folder.glob("ballots*") if not path.name.startswith("~$"))
    return Check(say("录入表"), None, say("{files}", files=tuple(found)) if found else say("还没有：tally template"))


def _rehearsal(election: Election) -> Check:
    """A rehearsal counts when its candidates are still those of the election."""
    if election.mode == "rehearsal":
        return Check(say("演练"), None, say("这就是演练的文件夹"))
    wanted = {file.path: file.sha256 for file in election.inputs if file.role == "candidates"}
    for file in sorted(election.folder.parent.glob("*/out/journal.jsonl")) + sorted(
        election.folder.glob("*/out/journal.jsonl")
    ):
        try:
            lines = journal.read(file.parent)
        except (OSError, Problems):
            continue  # another folder's, and none that speaks of a rehearsal
        for line in reversed(lines):
            details = line.get("details")
            if line.get("act") != "rehearsed" or not isinstance(details, dict) or not details.get("holds"):
                continue
            if wanted.items() <= dict(line.get("inputs") or {}).items():
                where, when = file.parent.parent.name, str(line.get("time", ""))[:16]
                return Check(say("演练"), True, say("{when} 演练相符（{where}）", when=when, where=where))
    for entry in sorted(election.folder.glob("*/deck.html"))[:1]:
        folder = argument(entry.parent.name)
        step = say("还没有核对相符：tally rehearse --check {folder}/entry.xlsx --election {folder}", folder=folder)
        return Check(say("演练"), False, step)
    return Check(say("演练"), False, say("还没有做过：tally rehearse --out 演练"))


def _result(election: Election) -> Check:
    folder = election.folder / "out"
    if (folder / SEAL).is_file():
        return Check(say("结果"), None, say("已封存"))
    if not (folder / FILE).is_file():
        return Check(say("结果"), None, say("还没有计票"))
    try:
        record = read_record(folder / FILE)
    except Problems as refused:
        return Check(say("结果"), False, refused.problems[0].found)
    now = {file.path: file.sha256 for file in election.inputs}
    changed = [path for path, sha in hashes(record).items() if path in now and now[path] != sha]
    if changed:
        return Check(say("结果"), False, say("计票以后改动过：{files}；重新计票", files=tuple(changed)))
    return Check(say("结果"), None, say("已计票，核验码 {code}", code=record["check_code"]))


def _machine(folder: Path) -> Iterator[Check]:
    free = shutil.disk_usage(folder).free
    yield Check(say("磁盘"), free >= ENOUGH_SPACE, say("剩余{free}MB", free=free >> 20))
    target = folder / "out" if (folder / "out").is_dir() else folder
    writable = os.access(target, os.W_OK)
    yield Check(say("写入权限"), writable, say("能写入 out/") if writable else say("不能写入 {path}", path=target))
    for module, remedy in EXTRAS:
        there = find_spec(module) is not None
        yield Check(say("附加组件 {name}", name=module), None, say("已安装") if there else remedy)


def as_json(found: list[Check], translate: Callable[[Message], str]) -> list[dict[str, Any]]:
    """Return the checks for other programs."""
    return [
        {"check": translate(check.name), "good": check.good, "found": translate(check.found or NOTHING)}
        for check in found
    ]


def unchanged_problems(election: Election, inputs: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    """Yield T660 for each file of the election that is not what the record was counted from, saved again or not."""
    counted = {(file["role"], file["path"]): file for file in inputs}
    for file in election.inputs:
        entry = counted.get((file.role, file.path))
        other = entry is not None and entry["sha256"] != file.sha256
        if entry and other and changed_since(entry, election.folder / file.path, election.folder / "out") != ():
            yield _changed(file)


def unsettled_problems(contests: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    """Yield T661 for each contest in which a ruling could still change who is elected."""
    for contest in contests:
        if contest["doubtful"]["could_change_result"]:
            yield error(
                "T661",
                contest["office"],
                say("存疑选票{ballots}张尚未裁定，可能改变当选结果", ballots=contest["doubtful"]["ballots"]),
                say("先由监票人裁定（rulings.toml），重新计票，再准备下一次投票"),
                "b9",
            )


def open_problems(contests: Sequence[Mapping[str, Any]], voted_on: Collection[str] = ()) -> Iterator[Problem]:
    """Yield what people still have to do before ballots are sealed away, where nobody can look at them any more.

    T690 (warnings) a vote on seats that are open, rulings that were not made and change nothing; T868 rulings that may
    change who is elected. Plenaries come after the sealing and are no reason to wait, nor are contests, by id,
    that were `voted_on` again."""
    votes = {
        "revote": say("票数相等，还要再次投票"),
        "further_vote": say("缺额，还要另行选举"),
        "void": say("须重新选举"),
    }
    for contest in contests:
        waiting, status = contest["doubtful"]["ballots"], contest["outcome"]["status"]
        if status in votes and contest["id"] not in voted_on:
            remedy = say("先投票：tally next；选票要留着核对的，投完再封存")
            yield warning("T690", contest["office"], votes[status], remedy)
        if waiting and contest["doubtful"]["could_change_result"]:
            found = say("存疑选票{ballots}张还没有裁定，裁定可能改变谁当选", ballots=waiting)
            remedy = say("封存以后不能再看票：先照 tally doubtful 列出的裁定，重新计票，再封存")
            yield error("T868", contest["office"], found, remedy, "b9")
        elif waiting:
            found = say("存疑选票{ballots}张没有裁定；怎样裁定都不改变谁当选", ballots=waiting)
            yield warning(
                "T690", contest["office"], found, say("可以封存；仍要裁定的，先启封：tally seal --reopen"), "b9"
            )


def _changed(input_file: InputFile) -> Problem:
    return error(
        "T660",
        input_file.path,
        say("计票以后改动过，与记录不符"),
        say("重新运行 tally count，再准备下一次投票；或恢复原来的文件"),
    )
