"""The settings of election.toml outside its contests: who was there, the adopted method, waivers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, Literal, TypedDict

from tally.domain.election import Attendance, Election, Method, Waiver
from tally.domain.frozen import frozen
from tally.domain.kinds import Kind
from tally.domain.legend import LEGENDS, WORDS, Legend, Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problems, info, place
from tally.domain.setting import Setting
from tally.folder.settings_file import SettingsFile
from tally.rules.book import RuleBook
from tally.rules.catalogue import RULES
from tally.settings.keys import build
from tally.settings.reader import Table

HOW_UNMARKED = say(
    '在 election.toml 的 [method] 下照选举办法写 writein_unmarked = "approve"（算赞成）、"abstain"（算弃权）'
    '或 "void"（该部分无效）'
)


@frozen
class EarlierVote:
    """The record that a vote follows (承接的选举)."""

    record: Annotated[str, Setting("上一次投票的 result.json")]
    check_code: Annotated[str, Setting("它的核验码")]
    beside: Annotated[tuple[str, ...], Setting("同一次选举里另外进行的投票的 result.json；计过票的，结果一并公布")] = ()


class ElectionFile(Election):
    """What election.toml may hold: all that an election keeps, and what becomes part of something else.

    Nobody makes one of these.
    """

    tie: Annotated[
        Literal["codepoint", "gf3003"], Setting("笔画、笔顺都相同的字的次序：按编码，按 GF 3003", "names.tie")
    ] = "codepoint"
    typed: Annotated[
        Mapping[str, str],
        Setting("录入员自己用的符号，各等于选票上的哪个符号", "input.typed", blank=True, required=False),
    ]
    earlier: Annotated[EarlierVote | None, Setting("这次投票承接的上一次投票", "previous")] = None


class LegendTable(TypedDict):
    """A legend in signs of its own: each stands in one of the three lists, the empty cell as ""."""

    approve: Annotated[tuple[str, ...], Setting("算赞成的符号", blank=True)]
    oppose: Annotated[tuple[str, ...], Setting("算不赞成的符号", blank=True)]
    abstain: Annotated[tuple[str, ...], Setting("算弃权的符号", blank=True)]


def kinds_named(file: SettingsFile, book: RuleBook | None) -> tuple[Kind, ...]:
    """Return the kinds of election that the file names in so many words; else all the book knows."""
    known = book.kinds if book is not None else frozenset[Kind]()
    named = {contest.get("kind") for contest in file.values.get("contest", ())}
    return tuple(sorted(known & named)) or tuple(sorted(known))


def check_last_election(file: SettingsFile) -> None:
    """Refuse (T121) a last election that is not before this one (D3)."""
    last, day = file.values.get("unit_facts", {}).get("dates", {}).get("last_election"), file.values.get("date")
    if last is not None and day is not None and last >= day:
        found = say("上届选举{last}不早于这次选举{day}", last=last, day=day)
        file.add("T121", "unit_facts.dates.last_election", found, say("核对两个日期"), "D3")


def read_attendance(file: SettingsFile, book: RuleBook | None) -> Attendance | None:
    """Return who was there, None without the number entitled (T104).

    Problems: T407 proxies that the rules do not know, T505 a part greater than its whole.
    """
    values: Table | None = file.values.get("attendance")
    if values is None:
        return None
    kinds = kinds_named(file, book)
    present, everyone, proxies = (values.get(key) for key in ("present", "all", "proxies"))
    entitled = values.get("entitled", None if book is None or book.party else everyone)
    if values.lacks("entitled") and entitled is None:
        file.missing(Attendance, "attendance.entitled")
    if values.lacks("present") and Kind.RD not in kinds:
        file.missing(Attendance, "attendance.present")
    if values.lacks("all") and book is not None and _needs_all(book, kinds):
        file.missing(Attendance, "attendance.all")
    if proxies and book is not None and not set(kinds) & book.proxy_kinds:
        found = say("写有委托投票{proxies}人，{title}不允许委托投票", proxies=proxies, title=book.title)
        file.add("T407", "attendance.proxies", found, say("删去 proxies；未到会的不能投票"), "E4")
    if entitled is None:
        return None
    there = entitled if present is None else present
    for key, whole_key, whole in (
        ("present", "entitled", entitled),
        ("voted", "present", there + (proxies or 0)),
        ("leave", "absent", entitled - (present or 0)),
        ("entitled", "all", everyone),
    ):
        part = values.get(key)
        if part is not None and whole is not None and part > whole >= 0:  # below nought, `present` is at fault
            names = {"part_name": _PEOPLE[key], "whole_name": _PEOPLE[whole_key]}
            found = say("{part_name}{part}名，多于{whole_name}{whole}名", part=part, whole=whole, **names)
            came = say("核对这两个人数；请了假又到会的不算请假，写 leave = {most}，或删去这一行", most=whole)
            file.add("T505", f"attendance.{key}", found, came if key == "leave" else say("核对这两个人数"), "I5")
    return build(Attendance, values, entitled=entitled)


def _needs_all(book: RuleBook, kinds: tuple[Kind, ...]) -> bool:
    thresholds = [book.majority(kind) for kind in kinds]
    thresholds += [quorum for kind in kinds if (quorum := book.quorum(kind)) is not None]
    return any(threshold.of == "all" for threshold in thresholds)


_PEOPLE = {
    "present": say("实到"),
    "entitled": say("应到"),
    "voted": say("投票"),
    "all": say("全体"),
    "leave": say("请假"),
    "absent": say("未到会"),
}


def read_waivers(file: SettingsFile) -> tuple[Waiver, ...]:
    """Return the waivers (T408 a rule that cannot be waived, T409 an unknown contest, T415 an unknown rule)."""
    ids = {contest.get("id") for contest in file.values.get("contest", ())}
    waivers: tuple[Table, ...] = file.values.get("waiver", ())
    for number, waiver in enumerate(waivers, start=1):
        rule, contest, path = waiver.get("rule"), waiver.get("contest"), f"waiver[{number}]"
        if rule is not None and rule not in RULES:
            found = say("没有编号为“{rule}”的规则条目", rule=rule)
            file.add("T415", f"{path}.rule", found, say("规则条目的编号见 tally check，如 M1、D2、O1"))
        elif rule is not None and rule[:1] not in ("M", "D", "O"):
            remedy = say("能经批准免除的只有差额（M）、代表（D）、监票计票（O）各条")
            file.add("T408", f"{path}.rule", say("规则 {rule} 不能免除", rule=rule), remedy)
        if contest is not None and contest not in ids:
            found = say("没有 id 为“{contest}”的选举", contest=contest)
            file.add("T409", f"{path}.contest", found, say("写某一节 [[contest]] 的 id"))
    return tuple(build(Waiver, waiver) for waiver in waivers if waiver.whole)


def take_profile(file: SettingsFile) -> None:
    """Check the profile by which ballots are read; one of the user's own is among the election's inputs."""
    name = file.values.get("input", {}).get("profile", "")
    if not name:
        return
    from tally.folder.profiles import SUFFIX, load_profile

    try:
        load_profile(name, file.folder)
    except Problems as problems:
        file.problems += problems.problems
        return
    own = name if name.endswith(SUFFIX) else f"{name}{SUFFIX}"
    if (file.folder / own).is_file():
        file.take(own, "profile")


def read_method(file: SettingsFile, book: RuleBook | None, attendance: Attendance | None) -> Method | None:
    """Return the adopted method, what it does not say as the rules have it; None when it has no usable legend.

    Problems: T110 no legend, T111 a sign with two meanings or the empty cell without one, T112 (said)
    names written in without a sign, T123 a typists' own sign, T410 a base for the majority that the rules do not allow.
    """
    values: Table | None = file.values.get("method")
    if values is None:
        return None
    legend = _legend(file, values)
    defaults: dict[str, Any] = {"tie": file.values.get("names", {}).get("tie", "codepoint"), **_unmarked(file, values)}
    if book is not None:
        defaults |= {"majority_base": _majority_base(file, values, book, attendance)}
        defaults |= {"writein_needs_oppose": values.get("writein_needs_oppose", book.writein_needs_oppose)}
    return None if legend is None else build(Method, values, legend=legend, **defaults)


def _majority_base(file: SettingsFile, values: Table, book: RuleBook, attendance: Attendance | None) -> str | None:
    kinds = kinds_named(file, book)
    base: str | None = values.get("majority_base")
    bases = frozenset.intersection(*(book.bases(kind) for kind in kinds))
    if "majority_base" in values and base not in bases:
        found = say("{title}不能以“{base}”为过半数的基数", title=book.title, base=base)
        file.add(
            "T410", "method.majority_base", found, say("可以是：{bases}（只能更严）", bases=tuple(sorted(bases))), "W2"
        )
    if base == "all" != book.majority(kinds[0]).of and attendance is not None and attendance.everyone is None:
        file.missing(Attendance, "attendance.all", "W2")
    return base


def _legend(file: SettingsFile, values: Table) -> Legend | None:
    written = values.get("legend")
    if written is None and not values.lacks("legend"):
        return None
    if isinstance(written, str):
        written = file.as_known("method.legend", written, tuple(LEGENDS))
    legend = LEGENDS.get(written) if isinstance(written, str) else None
    if isinstance(written, dict):
        signs = file.read(LegendTable, written, "method.legend")
        if not signs.whole:
            return None
        folded = {meaning: tuple(dict.fromkeys(map(fold, listed))) for meaning, listed in signs.items()}
        legend = Legend(folded["approve"], folded["oppose"], folded["abstain"])
        if not _is_sound(legend, file):
            return None
    if legend is None:
        file.add(
            "T110",
            "method.legend",
            say("没有写画票符号的含义（legend）")
            if written is None
            else say("没有名为“{legend}”的画票符号", legend=str(written)),
            say(
                '照通过的选举办法写，如 legend = "L1"（○赞成、×不赞成、空白弃权）、"L2"（√赞成、×不赞成、○弃权）、'
                '"L3"（空白赞成、×不赞成、○弃权）'
            ),
        )
        return None
    return replace(legend, typed=_typed(file, legend))


def _typed(file: SettingsFile, legend: Legend) -> tuple[tuple[str, str], ...]:
    """Return the typists' own signs, each with the sign of the ballot that it stands for."""
    typed: dict[str, str] = {}
    for own, sign in file.values.get("input", {}).get("typed", {}).items():
        path = f"input.typed.{own}"
        if fold(sign) not in legend.meanings:
            signs = tuple(sign for sign in legend.meanings if sign)
            found = say("“{sign}”不是选票上规定的符号", sign=sign)
            file.add("T123", path, found, say("等号后面写选票上的符号：{signs}", signs=signs))
        elif fold(own) in legend.meanings or fold(own) in WORDS:
            found = say("“{sign}”已经有规定的含义", sign=own)
            file.add("T123", path, found, say("删去这一项；typed 只写规定以外、录入员自己用的符号"))
        elif typed.get(fold(own), fold(sign)) != fold(sign):
            found = say("“{sign}”与前面写的一个符号形近，读作同一个，含义却不同", sign=own)
            file.add("T123", path, found, say("录入时分不开的，对照选票改录入表，只留一项"))
        else:
            typed[fold(own)] = fold(sign)
            if fold(own) == "√" and legend.meanings[fold(sign)] is not Mark.APPROVE:
                found = say("录入的“{own}”读作“{sign}”，按选举办法不是赞成", own=own, sign=sign)
                remedy = say("录入员用它表示赞成的，改为：{line}", line=f'"{own}" = "{legend.approve[0]}"')
                file.warn("T510", path, found, remedy)
    return tuple(sorted(typed.items()))


def _is_sound(legend: Legend, file: SettingsFile) -> bool:
    uses = Counter(legend.approve + legend.oppose + legend.abstain)
    for sign, times in uses.items():
        if times > 1:
            found = say("{sign}有两种含义", sign=f"“{sign}”" if sign else say("空格"))
            remedy = say("每个符号只写在 approve、oppose、abstain 中的一处（形近的符号算同一个）")
            file.add("T111", "method.legend", found, remedy)
    if not uses[""]:
        remedy = say('在 approve、oppose、abstain 中的一处写上 ""（空白），一般是 abstain')
        file.add("T111", "method.legend", say("没有写明空白的含义"), remedy)
    return uses[""] == 1 and max(uses.values()) == 1


def _unmarked(file: SettingsFile, values: Table) -> dict[str, None]:
    """Return None for `writein_unmarked` where ballots have room for names and the file says nothing of it, which is
    said (T112): it is asked for when somebody wrote a name without a sign."""
    contests = file.values.get("contest", ())
    has_boxes = any(contest.get("writein_boxes", contest.get("seats", 0)) for contest in contests)
    if not has_boxes or not values.lacks("writein_unmarked"):
        return {}
    found = say("没有写明“另选他人只写姓名、没有画符号”算什么；有票这样写时才要用到")
    file.problems.append(info("T112", place(file.file, "method.writein_unmarked"), found, HOW_UNMARKED, "w4"))
    return {"writein_unmarked": None}
