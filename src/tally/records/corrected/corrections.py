"""What the announcement says of each correction (更正): ballots, settings, rulings, and who lost a seat by it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext, suppress
from itertools import product
from pathlib import Path
from typing import Any

from tally.domain.kinds import Kind
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.records.atomic import SEAL
from tally.records.comparing.differences import differences
from tally.records.comparing.plain_words import place_in_words, place_words, ruling_words, value_words
from tally.records.corrected.ballot_changes import (
    ContestChanges,
    ballot_changes,
    files_changed,
    files_in_words,
    files_saved,
)
from tally.records.corrected.relisted import under_present_ids
from tally.records.corrected.warned import looking_otherwise
from tally.records.respelt import are_alike, winners_respelt
from tally.records.seal import sealed_records
from tally.records.store import FILE, REPLACED, read_record
from tally.records.succession import CODE, succession
from tally.records.vote_chain import preliminary

_SETTINGS = ("election", "method", "officers", "papers", "waivers")
_GIVEN = {  # what no mark changes
    *("entitled", "present", "seats", "printed", "spoiled", "issued", "collected"),
    *("office", "body", "writein_boxes", "reduce_seats"),
}
_PEOPLE: Mapping[tuple[str, ...], Message] = {
    ("attendance", "entitled"): say("应到人数"),
    ("attendance", "present"): say("实到人数"),
}


def corrections(folder: Path, record: Mapping[str, Any], *, superseded: int = 0) -> tuple[Message, ...]:
    """Return what was corrected since the first count, a sentence for each count that was replaced, in their order.

    The journal of the out folder tells which record took the place of which. Of a `superseded` record, one in
    replaced/, what came after it is left out: a later count may have come to the same check code. So it may
    have been replaced several times: 1 is the last of them, 2 the one before.
    """
    replaced = succession(folder)
    found: list[Message] = []
    new, beside = record, folder / REPLACED / record["check_code"] if superseded else folder
    if superseded:
        ends = [at for at, (before, _) in enumerate(replaced) if before == record["check_code"]]
        replaced = replaced[: ends[-superseded] if ends else 0]
    code = record["check_code"]
    for before, after in reversed(replaced):
        if after != code:
            continue
        code = before
        old_folder = folder / REPLACED / code
        old = {}
        with suppress(Problems) if (folder / SEAL).is_file() else nullcontext():  # the seal names a damaged one
            old = read_record(old_folder / FILE) if (old_folder / FILE).is_file() else {}
        if old and new:
            ballots = ballot_changes(old, old_folder, new, beside)
            same = under_present_ids(old, new)
            found[:0] = [
                _correction(old, new, ballots, files_saved(old, old_folder, new, beside)),
                *(
                    _votes(same, new)
                    if ballots is None or not all(one.whole for one in ballots) or _more_or_fewer(same, new)
                    else ()
                ),
                *new_ids(old, new),
                *_settings(same, new),
                *rulings_changed(same, new),
                *_elected(same, new),
            ]
        else:  # a correction is not undone by taking its record away
            found.insert(
                0, say("重新计票（{old} 改为 {new}）：当时的记录不在了，说不出改了什么。", old=code, new=after)
            )
        new, beside = old, old_folder
    return (*(() if superseded else _unaccounted(folder, record)), *found)


def _unaccounted(folder: Path, record: Mapping[str, Any]) -> Iterator[Message]:
    """Say which records were put aside before the journal began: deleting it does not undo a correction."""
    kept = {path.parent.name for path in folder.glob(f"{REPLACED}/*/{FILE}")}
    if (folder / SEAL).is_file():  # what was put there or taken away since changes no paper
        kept = {*sealed_records(folder)}
    known = {record["check_code"], *(old for old, _ in succession(folder))}
    if codes := tuple(sorted(filter(CODE.fullmatch, kept - known))):
        yield say("out/replaced/ 里另有记录 {codes}，工作日志里没有它的更正，说不出改了什么。", codes=codes)


def new_ids(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Message]:
    """Yield the ids of contests that a correction changed; the figure code changes with them."""
    for then, now in zip(old["contests"], under_present_ids(old, new)["contests"], strict=True):
        if then["id"] != now["id"]:
            where = place_in_words((then["office"], "id"))
            yield say("改过的设置：{place} {old}→{new}。", place=where, old=then["id"], new=now["id"])


def _more_or_fewer(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Whether ballots came or went: they are named by their numbers, and not with their marks."""
    then, now = ([part["ballots"]["collected"] for part in side["contests"]] for side in (old, new))
    return then != now


def _votes(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Message]:
    """Yield whose approvals a correction changed, for want of the ballots that did it."""
    then = {(part["id"], who["name"]): who["approve"] for part in old["contests"] for who in part["candidates"]}
    for part in new["contests"]:
        both = ((who["name"], then.get((part["id"], who["name"])), who["approve"]) for who in part["candidates"])
        changed = (
            say("{column} {old}→{new}", column=name, old=a, new=b)
            for name, a, b in both
            if None not in (a, b) and a != b
        )
        if changes := tuple(changed):
            yield say("{office}变了的赞成票：{changes}。", office=part["office"], changes=changes)


def _settings(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Message]:
    """Yield the settings that a correction changed: two more present may unseat somebody whose votes stay."""
    offices = {contest["id"]: contest["office"] for contest in old["contests"]}
    if len(old["contests"]) != len(new["contests"]):
        before, after = (value_words([part["office"] for part in side["contests"]]) for side in (old, new))
        yield say("改过的设置：{place} {old}→{new}。", place=say("选票类别"), old=before, new=after)
    filled_in = {**old, "papers": dict.fromkeys(new.get("papers", ()), "") | old.get("papers", {})}
    for one in differences(filled_in, new, known_only=True):
        if one.path[0] in _SETTINGS or (not _GIVEN.isdisjoint(one.path[-2:]) and "outcome" not in one.path):
            # Of seats that were reduced, the paper has said who decided it.
            sides = (side.get("to", side) if isinstance(side, dict) else side for side in (one.first, one.second))
            before, after = (value_words(side, one.path) for side in sides)
            where = _PEOPLE.get(one.path) or place_in_words(place_words(one.path, offices))
            yield say("改过的设置：{place} {old}→{new}。", place=where, old=before, new=after)
    then, now = (
        {part["id"]: {who["name"] for who in part["candidates"]} for part in side["contests"]} for side in (old, new)
    )
    for key in (key for key in then if then[key] != now.get(key, then[key])):
        before, after = value_words(sorted(then[key] - now[key])), value_words(sorted(now[key] - then[key]))
        where = place_in_words((offices[key], say("候选人")))
        yield say("改过的设置：{place} {old}→{new}。", place=where, old=before, new=after)


def rulings_changed(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Message]:
    """Yield the rulings that a correction withdrew or changed, and those that it brought."""
    offices = {contest["id"]: contest["office"] for contest in old["contests"]}
    names = _renamed(old, new)
    then = [one | {"file": names[one["file"]]} if one.get("file") in names else one for one in old.get("rulings", ())]
    for one in (
        one for one, same in zip(old.get("rulings", ()), then, strict=True) if same not in new.get("rulings", ())
    ):
        office = offices.get(one["contest"], "")
        yield say("撤回或改过的裁定：{office} {ruling}。", office=office, ruling=ruling_words(one))
    for one in (one for one in new.get("rulings", ()) if one not in then):
        office = offices.get(one["contest"], "")
        yield say("这次新作的裁定：{office} {ruling}。", office=office, ruling=ruling_words(one))


def _renamed(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    """Return the present names of the files that have nothing new but their names; a ruling has to follow them."""
    then, now = ({Path(one["path"]).name: one["sha256"] for one in side["inputs"]} for side in (old, new))
    come = {digest: name for name, digest in now.items() if name not in then}
    return {name: come[digest] for name, digest in then.items() if name not in now and digest in come}


def _elected(old: Mapping[str, Any], new: Mapping[str, Any]) -> Iterator[Message]:
    """Yield who lost a seat by a correction and who gained one: people may hold a paper with the other names."""
    before = {contest["id"]: contest for contest in old["contests"]}
    for contest in new["contests"]:
        earlier, now = before.get(contest["id"], contest), contest["outcome"]["elected"]
        then = earlier["outcome"]["elected"]
        for name, corrected in (names := winners_respelt(earlier, contest)).items():
            yield say(
                "{office}名单上的姓名改了：{old}→{new}，得票没有变；请核对是不是同一个人。",
                office=contest["office"],
                old=name,
                new=corrected,
            )
        if not names and set(then) != set(now):
            lost, gained = (
                tuple(name for name in one if name not in other) for one, other in ((then, now), (now, then))
            )
            level = tuple(name for name in lost if name in contest["outcome"]["tied"])
            won = say("列为正式候选人") if preliminary(new) else say("当选")
            won = say("符合当选条件") if contest.get("kind") == Kind.RD else won  # the election committee confirms it
            yield say(
                "这次更正改变了{office}的结果：不再{won}的：{lost}；新{won}的：{gained}。",
                office=contest["office"],
                won=won,
                lost=lost or say("没有"),
                gained=gained or say("没有"),
            )
            stood, stand = ({who["name"] for who in side["candidates"]} for side in (earlier, contest))
            for was, name in product(sorted({*lost} - stand), sorted({*gained} - stood)):
                if are_alike(was, name):
                    yield say("{old}与{new}可能是同一个人，只是改正了姓名；请核对。", old=was, new=name)
            if level:
                yield say("{names}现在与别人票数相等，还没有定。", names=level)
            if (tied := earlier["outcome"]["tied"]) and tied != contest["outcome"]["tied"]:
                yield say(
                    "原来票数相等的是{names}；已经在他们中间再次投过票的，那一次的结果不再算数。", names=tuple(tied)
                )


def _correction(
    old: Mapping[str, Any], new: Mapping[str, Any], ballots: Sequence[ContestChanges] | None, saved: set[str]
) -> Message:
    codes = {"old": old["check_code"], "new": new["check_code"]}
    changed = [contest.sentence for contest in ballots or () if contest.ballots]
    files = tuple(files_changed(old, new))
    if changed:
        typed = {file["path"] for file in (*old["inputs"], *new["inputs"]) if file["role"] in ("ballots", "second")}
        if others := tuple(path for path in files if path not in typed):
            rest = files_in_words(old, new, others, lambda some: say("同时改动的文件 {files}", files=some), saved)
            changed[-1] = say("{one}；{rest}", one=changed[-1], rest=rest)
        return say("重新计票（{old} 改为 {new}）：{changes}。", **codes, changes=tuple(changed))
    if not files:
        return say("重新计票（{old} 改为 {new}）：选票没有改动。", **codes)
    named = files_in_words(old, new, files, lambda some: say("改动的文件 {files}", files=some), saved)
    if ballots is None:
        return say("重新计票（{old} 改为 {new}）：{files}，选票不能逐张比较。", **codes, files=named)
    if looking_otherwise(new, since=old):
        return say(
            "重新计票（{old} 改为 {new}）：计入的符号相同，录入表显示的样子变了，{files}。",
            **codes,
            files=named,
        )
    return say("重新计票（{old} 改为 {new}）：选票没有改动，{files}。", **codes, files=named)
