"""Traces in a workbook of ballots that other people stood than were counted, or for the other committee.

Headings are typed days before the vote. A late change reaches the list beside them, and a column is easily deleted.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby

from tally.ballots.layouts.layout import WITHIN, hits, keys_of, kind_of, rows_naming, stands
from tally.ballots.layouts.office_titles import OFFICE, office_in
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_A_LIST = regex("候选人(名[单册]|$)|^名单$|票样|^candidates$")
_OF_EARLIER = regex("初步|预备|建议|推荐|预选|酝酿|上一?届|^[原旧]|当选|书记")
_ASKS = regex(r"请.{0,6}选|选出|[多单]选|最多选|赞成的|^(\d+\W)?[党纪]工?委委员 ?[-_:：\[][^\W\d]{2,4}\]?$")
_ORDERED = regex(r"票样|[顺次排]序|笔[画划]|[序编]号|^1(\D|$)")
_FEW, _TITLES = 2, 3  # people, of whom more make another list; rows
_REMEDY = say("对照一张选票：候选人不同的，改好录入表和候选人名单再计；相同的，不用改")


def other_list(grid: Grid, election: Election, called: str = "") -> Iterator[Problem]:
    """Warn where a sheet that lists the candidates of a first vote has one or two more, or fewer (T894); its file may
    be `called` a list."""
    lists = _lists_in(grid, election, called)
    for contest in (one for one in election.contests if lists and not one.withdrawn):
        keys = keys_of(contest)
        listed = max(lists, key=lambda names: hits(names, keys))
        there = {find_person(name, keys) for names in lists for name in names}
        fewer = tuple(who.name for at, who in enumerate(contest.candidates) if at not in there)
        more = tuple(name for name in listed if not stands(name, election.contests))
        if hits(listed, keys) <= _FEW or len(fewer) > _FEW:
            continue
        if fewer:
            yield warning("T894", grid.place(), say("这份名单里没有{names}，计票时却是候选人", names=fewer), _REMEDY)
        elif 0 < len(more) <= _FEW:
            yield warning("T894", grid.place(), say("这份名单里还有{names}，计票时却不是候选人", names=more), _REMEDY)


def other_order(grid: Grid, election: Election, contest: Contest, called: str = "") -> Iterator[Problem]:
    """Warn of such a list that has the people of a contest's headings, in another order (T219). Bare names that are
    wholly in another order say nothing of the ballot's; a list that is numbered, or speaks of its order, does."""
    keys = keys_of(contest)
    listed = max(_lists_in(grid, election, called), key=lambda names: hits(names, keys), default=())
    order = [at for at in dict.fromkeys(find_person(name, keys) for name in listed) if at is not None]
    if len(order) == len(contest.candidates) and order != sorted(order) and _tells_an_order(grid, called, order):
        at = next(at for at, who in enumerate(order) if who != at)
        found = say(
            "这份名单的第{nth}名是{listed}，录入表里是{headed}：选票要是名单的次序，照位置录入就录错了人",
            nth=at + 1,
            listed=contest.candidates[order[at]].name,
            headed=contest.candidates[at].name,
        )
        yield warning("T219", grid.place(), found, say("拿几张原票对照：照位置录的，改正表头；照姓名录的，不用改"))


def _tells_an_order(grid: Grid, called: str, order: Sequence[int]) -> bool:
    kept = SequenceMatcher(None, order, sorted(order), autojunk=False).get_matching_blocks()
    moved = len(order) - sum(block.size for block in kept)
    top = (text.strip() for row in range(min(grid.rows, WITHIN)) for text in grid.row_texts(row)[: 4 * WITHIN])
    return (moved <= _FEW and 2 * moved < len(order)) or any(map(_ORDERED.search, (called, grid.sheet, *top)))


def _lists_in(grid: Grid, election: Election, called: str) -> list[list[str]]:
    """Return the runs of names in a sheet that lists the candidates of a first vote; none of any other sheet."""
    titles = (grid.sheet.strip(), grid.text(0, 0).strip(), called)
    listed = any(map(_A_LIST.search, titles)) and not any(map(_OF_EARLIER.search, titles))
    return (
        [*_runs_of_names(grid, election.contests)] if listed and not (election.previous or election.preliminary) else []
    )


def _runs_of_names(grid: Grid, contests: Sequence[Contest]) -> Iterator[list[str]]:
    """Yield the names that follow one another in a column or a row."""
    named = grid.told(lambda text: not kind_of(text) and (is_likely_name(text) or stands(text, contests)))
    corner = grid.codes[:WITHIN, : 4 * WITHIN]
    for line in (*corner.tolist(), *corner.T.tolist()):
        yield from ([grid.texts[code] for code in run] for names, run in groupby(line, named.__getitem__) if names)


def number_skipped(grid: Grid, contest: Contest, election: Election) -> Iterator[Problem]:
    """Warn where the headings of a first vote number the candidates and leave one or two numbers out (T894)."""
    keys, first_vote = keys_of(contest), not (election.previous or election.preliminary or contest.withdrawn)
    for row in rows_naming(grid, [contest])[:1] if first_vote else ():
        columns = [at for at, text in enumerate(grid.row_texts(row)) if find_person(text, keys) is not None]
        for line in (row, row - 1) if len(columns) == len(contest.candidates) > _FEW else ():
            begun = (re.match(r"\d{1,3}(?!\d)", grid.text(line, at)) for at in columns)
            numbers = [int(one[0]) for one in begun if one]
            if len(numbers) == len(columns) and numbers == sorted({*numbers}) and numbers[0] == 1:
                skipped = tuple(sorted({*range(1, numbers[-1])} - {*numbers}))
                found = say("候选人的序号里没有{numbers}，可能少了一列", numbers=skipped)
                yield from [warning("T894", grid.place(line), found, _REMEDY)] * (0 < len(skipped) <= _FEW)


def other_committee(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where one committee's ballots have a title, or a form's question, of the other one alone (T877)."""
    words = grid.words_within(_TITLES)
    titles = {office[0]: text for text in words if (office := office_in(text))}
    asked = {office[0][0]: text for text in words if _ASKS.search(text) for office in re.finditer(OFFICE, text)}
    titles |= asked
    own = office_in(contest.office)[:1]
    for text in titles.values() if own and own not in titles else ():
        if re.search("[票表]", text) or text in asked.values():  # else a post
            found = say("标题是“{text}”，却按{office}的选票计了", text=text.strip()[:30], office=contest.office)
            yield warning("T877", grid.place(), found, say("对照一张选票，改正工作表的名称或标题"))
