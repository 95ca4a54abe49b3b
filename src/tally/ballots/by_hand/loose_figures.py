"""Numbers in the lines round the ballots that the count has no place for (对不上的数), however the line is worded.

People state who came, what was collected and what elects in endless ways, in one cell or over several. So a clause is
known by one word and its number. It is quoted where the number is near the count's own and yet not that: near, for a
far one is of something else. `stated_figures` reads the usual wordings more closely.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import pairwise
from pathlib import PurePath

from tally.ballots.by_hand.results import REMEDY, is_read
from tally.ballots.by_hand.void import perhaps_void
from tally.ballots.remarks import Pile
from tally.ballots.unfollowed.pointed_notes import rows_around
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.numerals import as_stated
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING, MORE_THAN_ISSUED
from tally.sheets.grid import Grid

_ALL_CAME = regex(r"应到(?=\D{0,4}\d+[名人]\W*(全部|全体|全员|均已?|全)(到|出席))")
_TEAMS = 3  # times the ballots typed
_LONGEST = 200  # characters of a line
_LABEL = 10  # characters of a cell whose number may stand in the next one
_CLAUSE = regex(  # the words before a number, which is no day or time, and those behind it that lead to no other
    r"([^\d,，;；。]*)(\d{1,6})(?![\d%％年月日时点分秒:：./／号页组届次岁-])([张份名人票]?[^\d\s,，;；。]*(?!.?\d))?"
)
_OF_SOMETHING_ELSE = regex(
    "应[到选]|候选|列席|印|备用|剩|剪角|销毁|未|其中|预选|推荐|测评|上[届次]|第.[轮次]|编号|票号|部分|每|另选"
    "|#[名人].{0,4}[有无]效"  # so many may be chosen
)
_A_QUESTION = ("#、整票无效", "#、是否废票", "#、是否有效", "#、是否无效")  # of a form, behind its number
_ELECTS = regex("半数|当选线|票及?以上|(得票|赞成票)数?[须需应要]?(超过|不少于|达到|[≥>])")
_VOID, _VALID = regex("无效|废|[多超]选票"), regex("有效")
_BLANK = regex("(白票|弃权票)[^#]{0,2}#(张|$)")
_COLLECTED = regex("收[回票到]|回收|实收|开箱")
_COULD_VOTE = regex("(实到|发出)[^#]{0,4}#")
_HAVE_A_VOTE = regex("(^|[:：])(代表|有选举权的?)#[名人]")  # whether they came or not
_CAME = regex("实到|到会|出席|参[加会]|投票|清点|[发领]票|发[出放]|选票总数|总票数|(^|[:：])共有?#[名人]")
_IN_ALL = regex("(共计?|(?<!空白)选票)[:：]?#[票份张]")


def loose_figures(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn of the first such number in a sheet, its margins or its file's name (T857). The `piles` are those of
    single ballots that it may speak of."""
    if election.previous or election.preliminary:
        return
    compared = cache(lambda words, number: _against(words, number, piles, election))
    names = [who.name for contest in election.contests for who in contest.candidates]
    for line in (line for line in _lines(grid, piles) if any(map(str.isalpha, line[:_LONGEST]))):
        if not any(map(str.isdecimal, line)) or any(name in line for name in names):
            continue
        for clause in _CLAUSE.finditer(as_stated(line[:_LONGEST])):
            words = f"{clause[1]}#{clause[3] or ''}"
            words = words.replace("应到", "到会") if _ALL_CAME.search(line[:_LONGEST]) else words
            if _OF_SOMETHING_ELSE.search(words) or words.endswith(_A_QUESTION):
                continue
            if against := compared(words, int(clause[2])):
                said = say("表里写着“{text}”，{own}", text=" ".join(clause[0].split())[-30:], own=against[0])
                yield warning("T857", grid.place(), said, against[1])
                return


def _against(words: str, number: int, piles: Sequence[Pile], election: Election) -> tuple[Message, Message] | None:
    """Return what the count has in place of a number, and what to do; None where it fits, or is of nothing known."""
    present, entitled = election.attendance.present or 0, election.attendance.entitled or 0
    wanted = [election.ballots_due(contest) for contest in election.contests]
    people = {present, *wanted, *(contest.issued or 0 for contest in election.contests)}
    if _ELECTS.search(words):
        halves = {hall // 2 + more for hall in (*people, entitled) for more in (0, 1)}
        if "超过#" in words:
            halves = {hall // 2 for hall in (*people, entitled)}
        odd = number not in halves and _is_near(number, present // 2 + 1)
        return (say("计票按实到{count}名", count=present), LOOK_FOR_THE_MISSING) if odd else None
    typed = sum(pile.batch.ballots for pile in piles)
    if _BLANK.search(words) and len(piles) == 1 and typed >= max(wanted):
        batch = piles[0].batch
        abstained = batch.marks == Mark.ABSTAIN
        blank = int((abstained.all(axis=0) | (batch.void != 0)).sum())
        of_cells = "弃权" in words and number in (abstained.sum(), abstained.any(axis=0).sum())
        odd = blank < number <= typed // 4 and not of_cells and election.method.legend.empty is Mark.ABSTAIN
        return (
            (say("录入的空白票是{count}张", count=int(abstained.all(axis=0).sum())), LOOK_FOR_THE_MISSING)
            if odd
            else None
        )
    if _VOID.search(words) or _VALID.search(words):
        said = number if _VOID.search(words) else typed - number
        whole, void = len(piles) == 1 and typed >= max(wanted), sum(map(perhaps_void, piles))
        odd = whole and void < said <= typed // 4
        return (say("录入的票里至多{count}张无效", count=void), REMEDY) if odd else None
    # A trial that knows the hall by its rows alone may lack whole teams; far more are votes, or both kinds of ballots.
    by_rows = not election.title and election.method.majority_base != "present"
    beyond = by_rows and number < _TEAMS * max(people) and number != sum(wanted)
    if _COLLECTED.search(words) or (by_rows and _IN_ALL.search(words)):
        odd = number > max(wanted) and (_is_near(number, max(wanted)) or beyond)
        return (say("要计的是{count}张", count=max(wanted)), LOOK_FOR_THE_MISSING) if odd else None
    if _COULD_VOTE.search(words) and len(piles) == 1 and number < typed >= max(wanted) and _is_near(number, typed):
        return say("要计的是{count}张", count=typed), MORE_THAN_ISSUED
    came = _CAME.search(words) or (number != entitled and _HAVE_A_VOTE.search(words))
    odd = bool(came) and number > max(people) and (_is_near(number, max(people)) or beyond)
    return (say("计票按实到{count}名", count=present), LOOK_FOR_THE_MISSING) if odd else None


def _is_near(number: int, own: int) -> bool:
    return 4 * abs(number - own) <= own


def _lines(grid: Grid, piles: Sequence[Pile]) -> Iterator[str]:
    """Yield the rows in which no ballot stands, each as one text, unless they are rows of figures."""
    own = [pile for pile in piles if is_read(grid, [pile.batch])]
    for row in () if any(pile.across for pile in own) else rows_around(grid, own):
        texts = [text for cell in grid.row_texts(row) if (text := cell.strip())]
        if not any(one.isdecimal() and following.isdecimal() for one, following in pairwise(texts)):
            yield "".join(text + "，" * (len(text) > _LABEL or any(map(str.isdecimal, text))) for text in texts)
    yield from (*grid.margins, PurePath(grid.file).stem)
