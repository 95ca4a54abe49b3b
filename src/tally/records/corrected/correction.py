"""The correction notice (更正说明): how a new record differs from the old one, and by whose decision."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.records import journal
from tally.records.comparing.differences import Difference, differences
from tally.records.comparing.plain_words import place_words, value_words
from tally.records.corrected.ballot_changes import ContestChanges, files_changed, other_files
from tally.records.corrected.corrections import new_ids, rulings_changed
from tally.records.corrected.relisted import under_present_ids
from tally.records.respelt import respelt

SILENT = ("check_code", "inputs", "problems", "report_order", "schema", "votes_before")  # that: by their codes
_DERIVED = {"piles", "arithmetic", "percent", "report_order", "figure_code"}


def changes(old: Mapping[str, Any], new: Mapping[str, Any]) -> list[Difference]:
    """Return every field that differs, figures and decisions before files; piles and arithmetic are left out."""
    old = under_present_ids(old, new)
    found = [one for one in differences(old, new) if one.path[0] not in SILENT and not _DERIVED & set(one.path)]
    now = {contest["id"]: contest for contest in new["contests"]}
    for contest in old["contests"]:
        for names in respelt(contest, now.get(contest["id"], contest)).items():
            found = _as_one_person(found, ("contests", contest["id"], "candidates"), *names)
    return found


def _as_one_person(found: list[Difference], path: tuple[str, ...], old: str, new: str) -> list[Difference]:
    """Put what differs of a person whose name was corrected in the place of one who went and one who came."""
    went, came = (next(one for one in found if one.path == (*path, name)) for name in (old, new))
    at = found.index(went)
    return [
        *found[:at],
        *differences(went.first, came.second, came.path),
        *(one for one in found[at + 1 :] if one != came),
    ]


def reopened_for(out: Path, old: str, new: str) -> tuple[str, str]:
    """Return who let the seal be opened for the counts that last led from one check code to another, and why; empty
    texts where the journal knows of nobody."""
    given, since, found = ("", ""), None, list[tuple[str, str]]()
    with suppress(Problems, KeyError, AttributeError):  # no journal, or not as it was written
        for line in journal.read(out):
            act, details = line["act"], line["details"]
            if act in ("reopened", "sealed"):
                given = (str(details.get("by", "")), str(details.get("reason", ""))) if act == "reopened" else ("", "")
            elif act == "replaced":
                since = [given] if details["old"] == old else since and [*since, given]
                found = since if since and details["new"] == new else found
    by, reason = ("；".join(dict.fromkeys(one[part] for one in found if one[part])) for part in (0, 1))
    return by, reason


def notice(
    old: Mapping[str, Any],
    new: Mapping[str, Any],
    by: str,
    reason: str,
    ballots: Sequence[ContestChanges] | None,
    saved: set[str],
) -> list[Message]:
    """Return the notice, a sentence a line; where nobody is named, a line is left to write on. `ballots` is what was
    changed on them, None where nobody can tell; some files were merely `saved`."""
    offices = {contest["id"]: contest["office"] for contest in (*old["contests"], *new["contests"])}
    lines = [
        say("更正说明"),
        say("{title}", title=new["election"]["title"]),
        say("原记录的核验码 {old}，更正后的核验码 {new}。", old=old["check_code"], new=new["check_code"]),
        say("更正的理由：{reason}", reason=reason or "________________"),
        say("决定更正的是：{by}", by=by or "________________"),
    ]
    lines += other_files(old, new, saved)
    if ballots is None:
        lines.append(
            say("选票不能逐张比较：一次录的是计票单、另一次是逐票，前后对应不上，或留存的原件不在了、又保存过。")
        )
    else:
        lines += [say("{sentence}。", sentence=contest.sentence) for contest in ballots]
    lines += new_ids(old, new)
    lines += rulings_changed(under_present_ids(old, new), new)
    found = [one for one in changes(old, new) if one.path[0] != "rulings"]
    lines.append(say("数字和结果有{count}处不同：", count=len(found)) if found else say("数字和结果没有不同。"))
    lines += [_line(difference, offices) for difference in found]
    lines.append(say("原记录仍然保存（out/replaced/{code}/）。", code=old["check_code"]))
    return lines


def as_json(
    old: Mapping[str, Any], new: Mapping[str, Any], ballots: Sequence[ContestChanges] | None = ()
) -> dict[str, Any]:
    """Return the differences for other programs; `ballots` is null where nobody can tell."""
    return {
        "old": old["check_code"],
        "new": new["check_code"],
        "files": files_changed(old, new),
        "ballots": None
        if ballots is None
        else [{"contest": one.contest, "changes": list(map(str, one.ballots)), "left": one.left} for one in ballots],
        "differences": [
            {"path": list(change.path), "old": change.shown[0], "new": change.shown[1]} for change in changes(old, new)
        ],
    }


def _line(difference: Difference, offices: Mapping[str, str]) -> Message:
    before, after = (value_words(side, difference.path) for side in (difference.first, difference.second))
    return say("{place}：{old} → {new}", place=place_words(difference.path, offices), old=before, new=after)
