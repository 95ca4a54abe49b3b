"""Slips in the headings (表头), after which whatever stands below them looks wrong."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

import numpy as np

from tally.ballots.diagnosis.moved_headings import moved_headings
from tally.ballots.heading_words import folded
from tally.ballots.layouts.exceptions import REST
from tally.ballots.layouts.layout import WITHIN, hits, keys_of, kind_of, named_contest, rows_naming, stands
from tally.ballots.layouts.long import SIGNS, headings_of
from tally.ballots.layouts.office_titles import office_in, offices_by_row
from tally.ballots.layouts.three_headings import heading_lines
from tally.ballots.next_table import tables_abreast
from tally.domain.election import Contest
from tally.domain.legend import FAMILIES, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, errors_among
from tally.sheets.grid import Grid

_WORDS = 4096  # distinct texts that are looked through
_NOBODYS = ("T331", "T332", "T334", "T360", "T377")  # a column, or a tally sheet's row, that is no candidate's own
_LACKING = ("T333", "T376")


def table_misread(sheet: Grid, contests: Sequence[Contest], problems: Sequence[Problem]) -> Problem | None:
    """Return why a whole table could not be understood: T895 the ballots of several contests in it, T330 another
    contest's name on the sheet or headings beside their columns, T360 answers that are not the same under each name,
    T332 a second table of the same people."""
    codes = {one.code for one in errors_among(problems)}
    found = chain(
        of_several_contests(sheet),
        _in_sections(sheet),
        _under_each_name(sheet, contests) if codes & {"T334", "T858"} else (),
        _numbers_called_otherwise(sheet) if "T332" in codes else (),
        _a_row_a_mark(sheet, contests) if codes & {"T332", "T334", "T344"} else (),
        _tables_abreast(sheet, contests) if codes & {"T332", "T685"} else (),
        _one_below_another(sheet, contests) if codes & {"T330", "T361"} else (),
        _rest_of_both(sheet) if "T343" in codes and len(named_in(sheet, contests)) > 1 else (),
        _named_after_another(sheet, contests) if codes & {"T330", "T333", "T362", "T367"} else (),
        moved_headings(sheet, contests) if codes & {"T334", "T344"} else (),
        _uneven_answers(sheet, contests) if "T334" in codes else (),
    )
    return next(found, None)


def of_several_contests(sheet: Grid) -> Iterator[Problem]:
    """Refuse a table in which only a column tells the contests apart (T895)."""
    if (kinds := offices_by_row(sheet)) and headings_of(sheet)[0] is None:  # a row for each mark may have it
        heading = sheet.text(kinds.row, kinds.column).strip()
        found = say("几种选票录在一张表里，只凭“{heading}”一列区分", heading=heading)
        remedy = say(
            "把这张工作表复制成几张，分别叫{offices}；每张只留这一种的行和候选人，再删去“{heading}”一列",
            offices=tuple(f"{office.removesuffix('委员')}委员" for office in kinds.rows),
            heading=heading,
        )
        yield error("T895", sheet.place(kinds.row, kinds.column), found, remedy)


def _in_sections(sheet: Grid) -> Iterator[Problem]:
    """One row of headings over the figures of both committees, each of which begins with its office."""
    heads, titles = (
        np.flatnonzero(sheet.told(tell)[sheet.codes].any(axis=0)).tolist()
        for tell in (lambda text: kind_of(text) == "approve", office_in)
    )
    alone = [row for row in titles[:WITHIN] if np.count_nonzero(sheet.codes[:, row]) == 1]
    if len(heads) == 1 and len(alone) > 1 and heads[0] < alone[0]:
        found, remedy = say("几种选票共用一个表头"), say("每种选票各用一张工作表，以所选职务为名")
        yield error("T895", sheet.place(alone[1]), found, remedy)


def _under_each_name(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """○ and × as a second row of headings; or each name again in its own column, where a ballot chose it."""
    for row in rows_naming(sheet, contests)[:1]:
        people = {at: text for at, text in enumerate(sheet.row_texts(row)) if text and stands(text, contests)}
        pairs = {(sheet.text(row, at + 1), *(fold(sheet.text(row + 1, at + by)) for by in (0, 1))) for at in people}
        below = ((name, sheet.text(line, at)) for at, name in people.items() for line in range(row + 1, row + 4))
        again = [name == text for name, text in below if text]
        if len(people) > 1 and pairs in ({("", "○", "×")}, {("", "√", "×")}):
            remedy = say("把这一行的符号改写成字：赞成、不赞成、弃权；下面各格不用改")
            yield error("T360", sheet.place(row + 1), say("姓名下面分了几栏，各栏的表头只画了符号"), remedy)
        elif len(again) > len(people) and all(again):
            remedy = say("写了姓名表示赞成的，把这几列的表头都改为“赞成的候选人”")
            yield error("T330", sheet.place(row), say("每名候选人下面写的又是姓名，不是符号"), remedy)


def _a_row_a_mark(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """The same 票号 beside one candidate after another, each with a sign: only the headings are not those known."""
    for row in rows_naming(sheet, contests)[:1] if headings_of(sheet)[0] is None else ():
        for column in range(1, min(sheet.columns - 1, WITHIN)):
            numbers, people, signs = ({sheet.text(at, column + step) for at in (row, row + 1)} for step in (-1, 0, 1))
            of_one = len(numbers) == 1 and min(numbers).isdecimal() and all(fold(sign) in FAMILIES for sign in signs)
            if of_one and sum(stands(name, contests) for name in people) == 2:
                found, remedy = say("像是一行一个符号的表，表头却认不出"), say("这三列的表头依次写：票号、候选人、符号")
                yield error("T330", sheet.place(max(row - 1, 0), column - 1), found, remedy)


def _tables_abreast(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """The ballots go on in a second table to the right. Whoever keeps one column of each two loses half of them."""
    for row in rows_naming(sheet, contests)[:1]:
        texts = [text.strip() for text in sheet.row_texts(row)]
        people = Counter(text for text in texts if text and stands(text, contests))
        if len(people) > 1 and min(people.values()) > 1 and [*map(kind_of, texts)].count("number") > 1:
            first = next(iter(people))
            yield tables_abreast(sheet.place(row, texts.index(first, texts.index(first) + 1)))


def _one_below_another(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Two tables without titles that part them. To move the lower headings to the top would give them all ballots."""
    rows = sheet.rows_with(lambda text: stands(text, contests), sheet.rows, digits=False)[:WITHIN]
    heads = {
        row: one.id
        for row in rows
        for one in contests
        if hits(sheet.row_texts(row), keys_of(one)) == len(one.candidates) > 1
    }
    if len({*heads.values()}) > 1:
        found = say("几种选票上下排在一张表里，分不清各到哪一行为止")
        yield error("T895", sheet.place(max(heads)), found, say("每种选票各用一张工作表，以所选职务为名"))


def _numbers_called_otherwise(sheet: Grid) -> Iterator[Problem]:
    """Refuse 第几张 | 候选人 | 符号 (T330): read on its side, it has every candidate again and again."""
    for row in sheet.rows_with(lambda text: folded(text) in SIGNS, WITHIN, digits=False)[:1]:
        kinds = [*map(kind_of, sheet.row_texts(row))]
        if "person" in kinds[1:] and "number" not in kinds and sheet.text(row + 1, 0) == sheet.text(row + 2, 0) == "1":
            found = say("这张表一个符号一行，却没有“票号”一列")
            yield error("T330", sheet.place(row, 0), found, say("这一列是第几张票的，表头改为“票号”"))


def _rest_of_both(sheet: Grid) -> Iterator[Problem]:
    for row in sheet.rows_with(lambda text: REST.fullmatch(text.strip()), sheet.rows, digits=False)[:1]:
        found = say("几种选票在一张表里，分不清“其余”的各是几张")
        yield error("T895", sheet.place(row), found, say("每种选票各用一张工作表，以所选职务为名"))


def _named_after_another(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    called, named = named_contest(sheet.sheet, contests), named_in(sheet, contests)
    for theirs in named if called and called not in named else ():
        found = say("工作表叫“{sheet}”，里面却是{office}的候选人", sheet=sheet.sheet, office=theirs.office)
        yield error("T330", sheet.place(), found, say("看录的是哪一种选票：是表里这些人的，改工作表的名称，表头不要动"))


def named_in(sheet: Grid, contests: Sequence[Contest]) -> list[Contest]:
    """Return the contests most of whose candidates a sheet names."""
    words = "、".join("".join(sheet.texts[code].split()) for code in sheet.texts.words[:_WORDS])
    return [one for one in contests if 2 * sum(who.key in words for who in one.candidates) > len(one.candidates)]


def _uneven_answers(sheet: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    for row in rows_naming(sheet, contests)[:1] if heading_lines(sheet) is None else ():
        answers = Counter(kind_of(sheet.text(row + 1, column)) for column in range(sheet.columns))
        people = len({text for text in sheet.row_texts(row) if stands(text, contests)})
        if answers["approve"] > 1 and answers["oppose"] > 1 and answers["approve"] + answers["oppose"] > people + 1:
            found = say(
                "两行表头对不齐：候选人{people}名，赞成{approve}栏，不赞成{oppose}栏，弃权{abstain}栏",
                people=people,
                **{kind: answers[kind] for kind in ("approve", "oppose", "abstain")},
            )
            remedy = say("每名候选人下面都写同样的几栏；姓名写在第一栏上面，另外几栏上面空着")
            yield error("T360", sheet.place(row), found, remedy)


def name_mistyped(problems: Sequence[Problem]) -> list[Problem]:
    """Where as many candidates are lacking as columns are nobody's, say both at once: adding a column would be the
    wrong mend."""
    errors = {at: one for at, one in enumerate(problems) if errors_among([one])}
    lacking = {at: one for at, one in errors.items() if _is_of_somebody_lacking(one)}
    odd = {at: one for at, one in errors.items() if one.code in _NOBODYS}
    if len(odd) != len(lacking):
        return [*problems]
    names = tuple(dict.fromkeys(one.found.values["name"] for one in lacking.values()))
    remedy = say(
        "表里少了{names}。对照选票：就是这里的，照候选人名单改正姓名（名单写错的，改名单）；不是的，先补上少了的人",
        names=names,
    )
    if names and {one.found.values.get("heading") for one in odd.values()} == {*names}:
        remedy = say("{names}在另一种选票的职务下面：把职务写在各自第一名候选人的上面", names=names)
    said = {at: replace(one, remedy=remedy) for at, one in odd.items()}
    said |= {at: replace(one, follows=True) for at, one in lacking.items()}
    return [said.get(at, one) for at, one in enumerate(problems)]


def _is_of_somebody_lacking(problem: Problem) -> bool:
    return problem.code in _LACKING and problem.found.template.startswith("没有候选人")
