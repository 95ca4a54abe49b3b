"""Papers of what happens before the vote (汇总表, 报告单, 日程表): each kind of record has its template."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from tally.before.privacy import hidden_sentence
from tally.documents.paper_kinds import in_chinese
from tally.documents.papers import File, print_paper
from tally.documents.words.date_words import day
from tally.domain.message import Translate, say
from tally.domain.recorded import Record

PAPERS: Mapping[str, tuple[str, str, str]] = {  # what its files are called in Chinese and in English, its template
    "recommend": ("民主推荐情况汇总表", "recommend", "recommend"),
    "appraise": ("民主测评结果汇总表", "appraise", "appraise"),
    "hands": ("举手表决结果", "hands", "hands"),
    "delegates": ("D19-代表选举情况报告", "D19-delegates", "D19"),
    "credentials": ("代表资格审查报告", "credentials", "credentials"),
    "checkin": ("D7-清点到会人数报告单", "D7-attendance", "D7"),
    "plan": ("换届工作日程表", "plan", "plan"),
}


def as_files(record: Record, formats: Sequence[str], translate: Translate) -> list[File]:
    """Return the papers of a record as (file name, bytes); of a plan a calendar (.ics) besides.

    Raises `Problems` of `print_paper`.
    """
    foot = (say("核验码 {code}", code=record["check_code"]).render(translate),)
    chinese, english, template = PAPERS[record["kind"]]
    name = chinese if in_chinese(translate) else english
    files = [
        file
        for which, values in _papers(record, translate)
        for file in print_paper(template, {"record": record, **values}, name + which, formats, translate, foot=foot)
    ]
    if record["kind"] == "plan":
        from tally.before.calendar import as_calendar

        files.append((f"{name}.ics", as_calendar(record, translate)))
    return files


def on_screen(record: Record, translate: Translate) -> str:
    """Return the papers as plain text."""
    return "\n".join(
        content.decode() for name, content in as_files(record, ("txt",), translate) if name.endswith("txt")
    )


def _papers(record: Record, translate: Translate) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield for each paper of a record which it is, where there are several, and what its template sees besides."""
    match record["kind"]:
        case "recommend" | "appraise":
            least = record["small_group"]
            hidden = [(group["post"], hidden_sentence(group, least).render(translate)) for group in record["hidden"]]
            yield "", {"hidden": hidden}
        case "checkin":
            several = len(record["sittings"]) > 1
            for number, sitting in enumerate(record["sittings"], start=1):
                yield f"-{number}" if several else "", _attendance_slip(record, sitting, translate)
        case "plan":
            yield "", {"steps": sorted(record["steps"], key=lambda step: step["date"] or step["due"] or "9999")}
        case _:
            yield "", {"contest": None}


def _attendance_slip(record: Record, sitting: Record, translate: Translate) -> dict[str, Any]:
    """Return what the attendance slip (D7) sees of a meeting whose officers are not on record."""
    paper = {"title": record["title"], "plenary": False, "date": day(record["date"]).render(translate)}
    officers = dict.fromkeys(("chief_scrutineer", "scrutineers", "counters"), "")
    return {"paper": paper | officers, "sitting": {**sitting, "others": record["others"]}}
