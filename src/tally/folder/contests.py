"""One `[[contest]]` of election.toml, a kind of ballot (一种选票), with its candidates in ballot order."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from tally.domain.election import Contest, Method, ReducedSeats
from tally.domain.kinds import Kind, Stage
from tally.domain.message import say
from tally.domain.numerals import as_stated
from tally.domain.offices import leading_office, other_kind_named
from tally.domain.people import Candidate
from tally.domain.placeholders import unfilled
from tally.domain.problem import Problem, Problems, error
from tally.domain.regex import regex
from tally.folder.both_lists import A_SHEET_EACH, in_both_lists
from tally.folder.candidate_notes import called_written_in, somebody_left
from tally.folder.candidates import called_the_other_s, read_candidates
from tally.folder.seats_said import in_a_column, other_seats, other_total, out_of, to_elect
from tally.folder.settings_file import SettingsFile
from tally.folder.withdrawn import candidates_meant, withdrawn_nobody
from tally.names.normalise import name_key
from tally.names.order import stroke_key
from tally.names.strokes import StrokeTable
from tally.rules.book import RuleBook
from tally.settings.keys import build
from tally.settings.reader import Table, nth

_ID = regex(r"[\w][\w-]{0,39}")
_TITLES = 4  # rows of a list of candidates


def read_contests(
    file: SettingsFile, book: RuleBook | None, method: Method | None, strokes: StrokeTable
) -> tuple[Contest, ...]:
    """Return the contests that could be made; T113 two of one id or office."""
    contests: list[Contest] = []
    paths: list[str] = []
    for number, values in enumerate(file.values.get("contest", ()), start=1):
        path = nth("contest", number, values)
        contest = _contest(values, path, book, method, strokes, file)
        for key in ("id", "office"):
            if values.get(key) in {getattr(other, key) for other in contests}:
                found = say("“{value}”已经用过", value=values[key])
                file.add("T113", f"{path}.{key}", found, say("每种选票的 id 和 office 各不相同"))
        contests += [contest] if contest is not None else []
        paths += [path] if contest is not None else []
    _one_list_for_both(contests, paths, file)
    for contest, path in zip(contests, paths, strict=True):
        withdrawn_nobody(contest, contests, f"{path}.withdrawn", file)
    if "previous" not in file.values:
        in_both_lists(contests, paths, file)
    return tuple(contests)


def _one_list_for_both(contests: Sequence[Contest], paths: Sequence[str], file: SettingsFile) -> None:
    """Refuse one sheet for both committees where it says itself that it holds two lists (T113)."""
    lists = {one.kind: ({who.key for who in one.candidates}, path) for one, path in zip(contests, paths, strict=True)}
    parted = [one for one in file.problems if one.remedy == A_SHEET_EACH]
    if parted and lists.keys() >= {Kind.DW, Kind.JW} and lists[Kind.DW][0] == lists[Kind.JW][0]:
        file.problems[:] = [one for one in file.problems if one not in parted]
        found = say("党委、纪委的候选人在同一张工作表里（{place}），分不开", place=parted[0].place)
        remedy = say("{remedy}，写在 candidates 的 # 后面", remedy=A_SHEET_EACH)
        file.add("T113", f"{lists[Kind.JW][1]}.candidates", found, remedy)


def _contest(
    values: Table, path: str, book: RuleBook | None, method: Method | None, strokes: StrokeTable, file: SettingsFile
) -> Contest | None:
    if not _ID.fullmatch(values.get("id", "committee")):
        found = say("id 不能是“{id}”", id=values["id"])
        file.add("T107", f"{path}.id", found, say("用字母、数字、汉字和 - _，不超过40个字"))
    if "reduce_seats" in values:
        _check_reduced(values["reduce_seats"], values.get("seats", 0), book, f"{path}.reduce_seats", file)
    kind = _kind(values, book, path, file)
    candidates: tuple[Candidate, ...] = ()
    if "candidates" in values:
        candidates = _candidates(values, kind or Kind.DW, method, strokes, path, file)
    if kind is None or not values.whole:
        return None
    for key in sorted(values.keys() & {"withdrawn", "ineligible"}):
        values[key] = candidates_meant(values[key], candidates, f"{path}.{key}", file)
    contest = build(
        Contest,
        values,
        kind=kind,
        office=values["office"].strip(),
        body=values.get("body") or usual_body(kind, file.values.get("unit", ""), file.values.get("term", "")),
        candidates=candidates,
        writein_boxes=values.get("writein_boxes", values["seats"]),
        deputies_only=book is not None and any(word in values["office"] for word in book.deputies_for),
    )
    if book is not None and "previous" not in file.values:
        _other_margin(contest, book, f"{path}.fixed_margin", file)
    if named := other_kind_named(contest.office, kind):
        found = say("{office}的类别写的是 {kind}：规则、公告和随后的全会都照它", office=contest.office, kind=kind.value)
        file.warn("T130", f"{path}.kind", found, say("写成：{meant}", meant=f'kind = "{named.value}"'))
    elif _is_another_s(contest.body or "", contest.office):
        found = say("{office}的机构写的是“{body}”：当选名单和公告会照它印", office=contest.office, body=contest.body)
        file.warn("T130", f"{path}.body", found, say("核对党委、纪委的 body 有没有写反"))
    return contest


def _other_margin(contest: Contest, book: RuleBook, path: str, file: SettingsFile) -> None:
    """Say where the surplus that the method has fixed is not the one there is, and no rule would speak of that."""
    rule, surplus = book.margin(contest.kind, contest.office), len(contest.candidates) - contest.seats
    if contest.fixed_margin not in (None, surplus) and contest.candidates and not (rule and rule.fixed):
        figures = {"fixed": contest.fixed_margin, "standing": len(contest.candidates), "seats": contest.seats}
        found = say("这里写差额{fixed}名，却是候选人{standing}名、应选{seats}名", **figures)
        file.warn("T878", path, found, say("对照选举办法，核对应选名额和候选人"))


def _is_another_s(body: str, office: str) -> bool:
    """Tell whether the body of the one committee is named for the other.

    >>> [_is_another_s(body, office) for body in ("镇纪律检查委员会", "镇委员会") for office in ("党委", "纪委")]
    [True, False, False, True]
    """
    of_discipline = any(word in body for word in ("纪律检查", "纪检", "纪委", "纪工委"))
    return office.startswith("党委") if of_discipline else bool(body) and office.startswith("纪委")


def usual_body(kind: Kind, unit: str, term: str) -> str | None:
    """Return the full name of the committee that a contest elects where the file does not say it.

    >>> usual_body(Kind.DW, "中国共产党柳溪镇", "第五届"), usual_body(Kind.JW, "中国共产党柳溪镇", "第五届")
    ('中国共产党柳溪镇第五届委员会', '中国共产党柳溪镇纪律检查委员会')
    """
    named = {Kind.DW: f"{term}委员会", Kind.JW: "纪律检查委员会"}
    return f"{unit}{named[kind]}" if unit and kind in named and not unfilled({"unit": unit, "term": term}) else None


def _kind(values: Table, book: RuleBook | None, path: str, file: SettingsFile) -> Kind | None:
    """Return what is elected: as written, else as the office tells."""
    kind: Kind | None = values.get("kind")
    if kind is None:
        office = values.get("office", "")
        # 纪委 first: 中共××镇党委、纪委委员 would be two offices on one ballot and is refused by neither word alone
        told = [kind for word, kind in (("纪委", Kind.JW), ("党委", Kind.DW)) if word in office]
        told = [Kind.ZW] if office.endswith(("常委", "常务委员")) else told  # no congress elects these
        if office and len(told) != 1 and values.lacks("kind"):
            found = say("从“{office}”看不出选的是哪一类", office=office)
            remedy = say('补上 kind = "DW"（党委委员）、"JW"（纪委委员）、"DB"（党代表）、"ZW"（书记、副书记）等')
            file.add("T117", f"{path}.kind", found, remedy)
        if len(told) != 1:
            return None
        kind = told[0]
    if book is not None and kind not in book.kinds:
        found = say("{title}不适用于 {kind} 类选举", title=book.title, kind=kind.value)
        kinds = tuple(sorted(known.value for known in book.kinds))
        file.add("T402", f"{path}.kind", found, say("这套规则适用于：{kinds}", kinds=kinds))
        return None
    return kind


def _check_reduced(values: Table, seats: int, book: RuleBook | None, path: str, file: SettingsFile) -> None:
    if book is not None and book.reduce_by_electors is None:
        file.add("T411", path, say("{title}没有减少应选名额的规定", title=book.title), say("删去 reduce_seats"), "W9")
    if values.get("by") == "electors" and values.lacks("votes"):
        file.missing(ReducedSeats, f"{path}.votes", "W9")
    if seats and values.get("to", 0) >= seats:
        file.add("T107", f"{path}.to", say("{to} 没有减少", to=values["to"]), say("写减少以后的名额"), "W9")


def _candidates(
    values: Table, kind: Kind, method: Method | None, strokes: StrokeTable, path: str, file: SettingsFile
) -> tuple[Candidate, ...]:
    leaders = values.get("leaders", ())
    table = file.table(values["candidates"], "candidates", f"{path}.candidates")
    if table is None:
        return ()
    try:
        found = read_candidates(table, leaders, kind)
    except Problems as refused:
        file.problems += refused.problems
        return ()
    if all(one.remedy != A_SHEET_EACH for one in found.problems):
        file.problems += called_the_other_s(table, kind, file.sheets.get(table.file, ()))
    gone = {*map(name_key, values.get("withdrawn", ()))}  # of them the list's remark has been followed
    file.problems += (
        one for one in found.problems if one.code != "T279" or name_key(str(one.found.values.get("name"))) not in gone
    )
    if "seats" in values and "previous" not in file.values and file.values.get("stage", Stage.FORMAL) == Stage.FORMAL:
        around = (*table.rows[:_TITLES], *table.rows[-_TITLES:])
        titles = [as_stated(text) for row in around if sum(map(bool, row)) <= 2 for text in row]
        titles += in_a_column(table.rows[: _TITLES + 1])
        if said := other_seats([*to_elect(titles), *out_of(titles, len(found.candidates))], [values["seats"]]):
            words = say("候选人名单上写着“{text}”，这里却是{seats}名", text=said, seats=values["seats"])
            file.warn("T878", f"{path}.seats", words, say("对照选举办法，核对应选名额"))
        for who in called_written_in(table, found.candidates):
            words = say("{name}的备注写着“{remark}”，名单上仍算候选人", name=who.name, remark="另选他人")
            file.warn(
                "T279",
                f"{path}.candidates",
                words,
                say("没有印在选票上的，从名单里删去，录在另选他人一列；印着的，不用改"),
            )
    if not values.get("withdrawn") and (said := somebody_left(table, found.candidates)):
        words = say("候选人名单上写着“{note}”，列出的人却都仍算候选人", note=said[:50])
        file.warn("T885", f"{path}.candidates", words, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))
    listed = len(found.candidates)
    if said := other_total(table.rows, (listed, listed - len(values.get("withdrawn", ())))):
        words = say("候选人名单里写着“{text}”，列出的却是{count}名", text=said, count=listed)
        remedy = say("对照大会通过的名单：退出的写 withdrawn，漏了的补上；是这个数写错的，改正它")
        file.warn("T878", f"{path}.candidates", words, remedy)
    if method is None:
        return found.candidates
    people = tuple(replace(who, listed=at) for at, who in enumerate(found.candidates))
    order, problems = in_ballot_order(people, leaders, kind, method, strokes, found.places)
    file.problems += (*problems, *(found.of_its_order if method.ballot_order == "given" else ()))
    return order


def in_ballot_order(
    candidates: tuple[Candidate, ...],
    leaders: tuple[str, ...],
    kind: Kind,
    method: Method,
    strokes: StrokeTable,
    places: Sequence[str],
) -> tuple[tuple[Candidate, ...], list[Problem]]:
    """Put candidates into the order of the ballot (B2, B3): as given, by strokes, or leaders first.

    Leaders stand by the order of their posts, within a post by the order of the sheet, as persons of one name do. A
    name with a character outside the stroke table is a problem (T264) at its place and is never placed.
    """
    if method.ballot_order == "given":
        return candidates, []
    unknown = [
        error(
            "T264",
            where,
            say(
                "“{name}”的“{character}”（{code}）不在笔画表中，不能按姓氏笔画排列",
                name=candidate.name,
                character=character,
                code=f"U+{ord(character):04X}",
            ),
            say("改正错字；确是此字的，在 [names] strokes 指定的文件里写一行：字<Tab>笔顺数字（横1竖2撇3点4折5）"),
            "B5",
        )
        for candidate, where in zip(candidates, places, strict=True)
        for character in dict.fromkeys(strokes.unknown(candidate.name))
    ]
    if unknown:
        return candidates, unknown
    first = leaders if method.ballot_order == "leaders-first" else ()

    def position(candidate: Candidate) -> tuple[Any, ...]:
        leads = leading_office(candidate.post, first, kind)
        if leads is not None:
            return (0, first.index(leads))
        return (1, stroke_key(candidate.name, strokes, single_given=method.single_given, tie=method.tie))

    return tuple(sorted(candidates, key=position)), []
