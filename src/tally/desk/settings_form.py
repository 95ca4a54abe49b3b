"""The settings as a form (设置): what it asks in plain words, and how the answers go into election.toml.

The file stays the people's own: its comments, its order and whatever the form does not ask are kept.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import field, replace
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.desk.answers import Answers
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.numerals import ordinal
from tally.domain.problem import Problem, Problems, error, refuse
from tally.folder.election import FILE
from tally.settings.toml_file import read_toml, toml_text

if TYPE_CHECKING:
    from tomlkit import TOMLDocument


NUMBER = "第?\\s*([0-9０-９]{1,6}|[一二三四五六七八九十]{1,3})\\s*[次届名人位张]?"
"""A number as people write it: 148, 148人, 第十五次."""
SPELT_OUT = f"→ {FILE}"
"""What a form shows of a setting that is a table of its own, as the signs of a later vote are; it stays as it is."""


@frozen
class Question:
    """One setting: its path in the file, what the form asks, what kind of answer it takes, what may be chosen."""

    path: str
    label: Message
    kind: str = "text"  # text, date, number, yes, names
    choices: Mapping[str, Message] = field(default_factory=dict)
    hint: Message | None = None


Groups = Sequence[tuple[Message, Sequence[Question]]]

METHOD: Sequence[Question] = (
    Question(
        "method.legend",
        say("画票符号"),
        choices={
            "L1": say("赞成 ○　不赞成 ×　弃权不画"),
            "L2": say("赞成 √　不赞成 ×　弃权 ○ 或不画"),
            "L3": say("赞成不画　不赞成 ×　弃权 ○"),
        },
    ),
    Question(
        "method.writein_unmarked",
        say("另选他人写了姓名，没有画符号"),
        choices={"abstain": say("算弃权"), "approve": say("算赞成"), "void": say("这一处无效")},
    ),
    Question(
        "method.ballot_order",
        say("选票上的次序"),
        choices={
            "leaders-first": say("书记、副书记候选人在前，其余按姓氏笔画"),
            "strokes": say("都按姓氏笔画"),
            "given": say("按名单原来的次序"),
        },
    ),
    Question("method.public_count", say("公开唱票"), "yes", hint=say("选举办法写明公开唱票的才选：大屏随唱随画“正”字")),
)
ABOUT: Sequence[Question] = (
    Question("title", say("大会名称")),
    Question("unit", say("单位"), hint=say("如：中国共产党柳溪镇")),
    Question("term", say("届次"), hint=say("如：第五届")),
    Question("date", say("选举日期"), "date"),
)
OFFICERS: Sequence[Question] = (
    Question("officers.chief_scrutineer", say("总监票人")),
    Question("officers.scrutineers", say("监票人"), "names", hint=say("几个人用顿号隔开")),
    Question("officers.counters", say("计票人"), "names", hint=say("几个人用顿号隔开")),
)
ATTENDANCE: Sequence[Question] = (
    Question("attendance.entitled", say("应到"), "number"),
    Question("attendance.present", say("实到"), "number"),
    Question("attendance.leave", say("请假"), "number", hint=say("可以不填")),
)
OF_A_CONTEST: Sequence[Question] = (
    Question("seats", say("应选名额"), "number", hint=say("照选票上印的；选不足而不再选的，不在这里改")),
    Question("writein_boxes", say("“另选他人”几栏"), "number", hint=say("不填：和应选名额一样多")),
    Question("withdrawn", say("退出的候选人"), "names", hint=say("withdrawn；几个人用顿号隔开")),
    Question("eligible", say("另选或退出，可以当选"), "names", hint=say("eligible；经核对、决定以后填")),
    Question("ineligible", say("另选或退出，不能当选"), "names", hint=say("ineligible；得票不算数")),
)
BALLOTS: Sequence[Question] = (
    Question("printed", say("印了"), "number", hint=say("可以不填")),
    Question("issued", say("发出"), "number"),
    Question("collected", say("收回"), "number", hint=say("开箱后人工清点的张数")),
)
REDUCED: Sequence[Question] = (
    Question("reduce_seats.to", say("减少到几名"), "number", hint=say("这一次已经选出的人数；不减少的不填")),
    Question("reduce_seats.by", say("谁决定的"), choices={"presidium": say("主席团"), "electors": say("选举人表决")}),
    Question("reduce_seats.votes", say("同意的人数"), "number", hint=say("表决的要填")),
    Question("reduce_seats.document", say("决定的文号"), hint=say("可以不填")),
)


@frozen
class FormPage:
    """A page of questions: `name` is its address, `of_contests` are asked once for each kind of ballot."""

    name: str
    title: Message
    first: Groups = ()
    of_contests: Sequence[Question] = ()
    last: Groups = ()
    papers: Sequence[str] = ()
    """The papers that are signed when this is filled in."""

    def groups(self, document: Mapping[str, Any]) -> Groups:
        """Return the questions under their headings."""
        contests = [
            (
                say("{office}", office=contest.get("office", "")),
                [replace(question, path=f"contest.{at}.{question.path}") for question in self.of_contests],
            )
            for at, contest in enumerate(document.get("contest", []) if self.of_contests else [])
        ]
        return [*self.first, *contests, *self.last]


PAGES = (
    FormPage(
        "settings",
        say("设置"),
        [(say("大会"), ABOUT)],
        OF_A_CONTEST,
        [(say("选举办法怎么写，这里就怎么选"), METHOD), (say("监票、计票人员"), OFFICERS)],
    ),
    FormPage("present", say("到会"), [(say("清点有选举权的到会人数"), ATTENDANCE)], papers=["D7"]),
    FormPage("ballots", say("选票"), of_contests=BALLOTS, papers=["D8", "D9"]),
    FormPage("reduce", say("减少应选名额"), of_contests=REDUCED),
)


def page_of(name: str) -> FormPage:
    """Return a page by its address; raises `Problems` (T843)."""
    found = next((page for page in PAGES if page.name == name), None)
    if found is None:
        raise Problems([error("T843", name, say("没有这一页"), say("回到“今天”"))])
    return found


def document_of(folder: Path) -> TOMLDocument:
    """Return election.toml as people wrote it; raises `Problems` (T102) when it cannot be read."""
    import tomlkit

    _, _, problems = read_toml(folder / FILE)
    refuse(problems)
    return tomlkit.parse(toml_text(folder / FILE))


def answer_of(document: Mapping[str, Any], question: Question) -> str:
    """Return what the file says, as the form shows it."""
    value: Any = document
    for step in question.path.split("."):
        try:
            value = value[int(step)] if step.isdecimal() else value[step]
        except (KeyError, IndexError, TypeError):
            return ""
    if question.kind == "yes":
        return "yes" if value is True else ""
    if isinstance(value, Mapping):
        return SPELT_OUT
    return "、".join(map(str, value)) if isinstance(value, list) else str(value)


def take(document: TOMLDocument, questions: Sequence[Question], answers: Answers) -> Iterator[tuple[Question, str]]:
    """Put the answers into the file; yield those that are no number or day where one is asked."""
    for question in questions:
        if question.path not in answers and question.kind != "yes":
            continue
        text = answers.get(question.path, "").strip()
        if text == SPELT_OUT or (question.kind == "names" and text == answer_of(document, question)):
            continue  # a space would part a name of the file's, and an empty list says that nobody withdrew
        if text == answers.get(f"shown:{question.path}") != answer_of(document, question):
            continue  # left alone on this page, and changed elsewhere since it was shown
        try:
            value = _value(question, text)
        except ValueError:
            yield question, text
            continue
        _put(document, question.path.split("."), value)
    for contest in document.get("contest", []):
        if isinstance(reduced := contest.get("reduce_seats"), Mapping) and "to" not in reduced:  # to no number
            del contest["reduce_seats"]


def overtaken(document: TOMLDocument, questions: Sequence[Question], answers: Answers) -> Iterator[Problem]:
    """Yield the lists of names that were changed on a page which did not show all that they hold by now (T846)."""
    for question in (one for one in questions if one.kind == "names" and f"shown:{one.path}" in answers):
        shown, text = answers[f"shown:{question.path}"], answers.get(question.path, "").strip()
        known = {*_names(shown), *_names(text)}
        if text != shown and (unseen := [name for name in _names(answer_of(document, question)) if name not in known]):
            found = say(
                "这一页打开以后，“{label}”在别处加了{names}：这里改的没有存", label=question.label, names=(*unseen,)
            )
            yield error("T846", FILE, found, say("重新打开这一页，照现在的名单再改"))


def _names(text: str) -> list[str]:
    """Return the names in a field; one of two characters may be spaced out to the width of three.

    >>> _names("白 露、王小满 李立春，何  冰")
    ['白露', '王小满', '李立春', '何冰']
    """
    closed_up = re.sub(r"(?<![^、，, ])([一-鿿]) +([一-鿿])(?![^、，, ])", r"\1\2", text)
    return [name for name in re.split("[、，, ]", closed_up) if name]


def number_in(text: str) -> int:
    """Return the number that people wrote; raises `ValueError` where it is none.

    >>> number_in("148"), number_in("１４８人"), number_in("第十五次")
    (148, 148, 15)
    """
    written = re.fullmatch(NUMBER, text.strip())
    if written is None:
        raise ValueError(text)
    if written[1].isdecimal():
        return int(written[1])
    return [ordinal(number) for number in range(100)].index(written[1])


def _value(question: Question, text: str) -> object:
    if question.kind == "yes":
        return bool(text)
    if question.kind == "names":
        return _names(text)
    if not text:
        return None
    if question.kind == "number":
        return number_in(text)
    return date.fromisoformat(text) if question.kind == "date" else text


def _put(document: Any, steps: Sequence[str], value: object) -> None:
    import tomlkit

    table = document
    for step in steps[:-1]:
        if step.isdecimal():
            table = table[int(step)]
        else:
            if step not in table:
                table.add(step, tomlkit.table() if table is document else tomlkit.inline_table())
            table = table[step]
    if value is None or value is False:
        table.pop(steps[-1], None)
    elif table.get(steps[-1]) != value:
        table[steps[-1]] = value
