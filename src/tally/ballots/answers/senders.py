"""Who handed in the answers of an on-line form (提交者), and whether somebody did so twice, or without a vote."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import field
from statistics import mode

from tally.ballots.answers.same_second import Answer, answer_of, beyond_chance
from tally.ballots.form_headings import ACCOUNT, NUMBERED, WHO, noted_columns
from tally.ballots.heading_words import folded
from tally.domain.election import Standing
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import NOTE, name_key
from tally.names.titles import ends_as_post_or_unit
from tally.names.unlike_names import is_like_a_name
from tally.sheets.grid import Grid

ONCE = say("一个人交了两次的，由监票人决定算哪一次，删去另一行")
ONLY_ELECTORS = say("不是选举人的票，不要录入；是选举人的，不用改")
# 138****1234 is somebody.
_NOBODY = r"^(\W*|微信用户|无|没有|N/A|直接访问)$|匿名|[游访]客|未登录|空\W|^(?!1\d\d\*{4}\d{4}$).*\*|(?i:anonym)"
_SENDS = regex("提交|投票|微信|昵称|用户|手机|代表")  # 姓名 alone may head the candidates
_STAFF = regex(  # scrutineers are delegates
    "[计唱]票[员人]|工作人员|管理员|秘书处|会务|测试|调试|演示|试一下|技术员|(组织|党政|党建|换届)办|组织部|(指导|督导)组"
)
_FOR_ANOTHER = regex(r"\W?[代替](?!表)(\w\w|[投填]|\W?$)")  # behind a name
_A_GUEST = regex("[游访]客|未登录")
_ANONYMOUS = regex("(?i)匿名|anonym")
NAMED, _MOST = 6, 20_000  # rows
_FEW = 8  # one in so many answers
_A_SERIES = 100  # cards that may have been printed for however few
_MOSTLY = 4  # answers with a sender for each without
_TYPISTS = 4  # more who each answered once are electors, however often another did
COUNTING = frozenset({*NUMBERED, "序号", "编号", "票号"})
TOOK = regex("用时|所用时间|时长|开始时间|starttime")
_TIMED = regex("用时|时间|时长|time")
_AN_ID = regex(  # headings
    r"[帐账]号|(用户|设备)标识|设备[号码]|(qq|钉钉|企业微信)号?$|(union|open|user|u|用户|钉钉|设备)id$"
)
_A_CODE = regex(r"(?a)(?=.*\d)(?!\d{1,4}[-/.]\d+\b)[\w@.+=-]{4,64}")  # no day, fraction or network address
# 007 and 第7号 are 7; a telephone is one with or without the country's code.
_PADDING = regex(r"^(\(?\+?86\)?-?(?=1\d{10}$)|第?0*(?=\d+号?$))|(?<=\d)号$")
_ADDED = regex(r"(?<=\w\w)\W*([(（][^()（）]{1,30}[)）]|(?<!\d)1\d{10})$")  # to a name: a village, a telephone
_NARROW = str.maketrans("０１２３４５６７８９", "0123456789")
_A_CARD = regex(r"(\D{0,4})\d{1,6}")
_A_SEAT = regex(r"第?\d+排\d+[座号]?")
_FREE = regex("来源详情|自定义|附加参数")  # headings: the link that was sent to somebody may fill these
_NO_CODES = regex("委|选|赞成|同意|反对|弃权|年|月|日|时|time|分|ip|[编序]号|渠道")  # headings
_MANY, _AGAIN = 10, 3  # answers; how often one person may have sent them
_LONGEST = 64  # characters of a sender
_A_NAME = 4  # characters; a list of those who were ticked has more
_TO_THE_SECOND, _IN_A_ROW = r"\d:\d\d:(?!00)\d\d", 3


@frozen
class Senders:
    """A column of accounts on a sheet of some contests' ballots: where it is, and the address of each account's row.

    The ballot is secret: accounts are compared, and never shown or kept.
    """

    place: str
    contests: frozenset[str]
    rows: Mapping[str, str]
    by_time: bool = False  # there is no account: an answer is known by all its cells
    guests: tuple[str, ...] = ()  # addresses of the rows that came from somebody who had not signed in
    answers: Mapping[Answer, str] = field(default_factory=dict)  # by time: each row alone


def accounts(grid: Grid) -> Iterator[tuple[int, dict[int, str]]]:
    """Yield each column of a form's export that says who answered, with the accounts by row; none where few people
    typed all of it."""
    headings = [*map(folded, grid.row_texts(0))]
    exported = noted_columns(headings)
    for column, heading in enumerate(headings):
        sends = ACCOUNT.fullmatch(heading) and (exported or _SENDS.search(heading))
        may_send = exported and (WHO.fullmatch(heading) or _AN_ID.search(heading))
        who = _senders(grid, column) if sends or may_send else {}
        times = Counter(who.values())
        electors = 2 * len(times) > len(who) or [*times.values()].count(1) > _TYPISTS
        shared = "设备" in heading  # a tablet goes from hand to hand
        if electors or (not shared and _all_came_again(grid, who, sorted({column, *exported}))):
            yield column, who


def own_codes(grid: Grid) -> Iterator[tuple[int, dict[int, str]]]:
    """Yield like `accounts` the other columns of an export in which nearly every answer has its own code or name.

    No list of headings ends. Another export may give out the same codes, so these tell of one sheet only.
    """
    headings = [*map(folded, grid.row_texts(0))]
    for column, heading in enumerate(headings) if noted_columns(headings) and grid.rows <= _MOST else ():
        if heading in COUNTING or _NO_CODES.search(heading) or len(grid.used(grid.codes[column])) < _MANY:
            continue
        who = _senders(grid, column)
        times = Counter(who.values())
        written = (grid.text(row, column).strip() for row in who)  # with the noughts of 0007
        coded = _FREE.search(heading) or _are_names(times)
        coded = coded or all(map(_A_CODE.fullmatch, times)) or all(map(_A_CODE.fullmatch, written))
        coded = coded or all(map(_A_SEAT.fullmatch, times))
        if coded and 4 * len(times) > 3 * len(who):  # what many have is the form's word for nobody
            yield column, {row: text for row, text in who.items() if times[text] <= _AGAIN}


def _are_names(texts: Collection[str]) -> bool:
    return 4 * sum(len(text) <= _A_NAME and is_like_a_name(text) for text in texts) > 3 * len(texts)


def _senders(grid: Grid, column: int) -> dict[int, str]:
    texts = ("".join(text.split()).translate(_NARROW) for text in grid.column_texts(column, 1))
    bare = enumerate((text.upper() if text[-1:].isdecimal() else text for text in texts), 1)  # d003 is D003
    return {row: _PADDING.sub("", text) for row, text in bare if not re.search(_NOBODY, text)}


def without_additions(who: Mapping[int, str]) -> dict[int, str]:
    """Return senders by row; one who added a village or a telephone to a name that also stands alone, as that name.

    >>> [*without_additions(dict(enumerate(("吴建国", "吴建国（东村）", "王芳（东村）", "王芳（西村）")))).values()]
    ['吴建国', '吴建国', '王芳（东村）', '王芳（西村）']
    """
    known = {*who.values()}
    return {row: bare if (bare := _ADDED.sub("", text[:_LONGEST])) in known else text for row, text in who.items()}


def _all_came_again(grid: Grid, who: Mapping[int, str], noted: Sequence[int]) -> bool:
    """Whether many people have each answered two or three times. The rows of one answer would share what is `noted`."""
    people = len({*who.values()})
    repeated = people > _MANY and _AGAIN * people >= len(who)
    return repeated and len({grid.codes[[*noted], row].tobytes() for row in who}) == len(who)


def of_nobody(grid: Grid, roster: Container[str]) -> Iterator[Problem]:
    """Warn of the few answers among names that bear none (试一下, 计票员), or another answer's with something before
    or behind it (T886). Their rows are named, and never what they say."""
    for column, who in accounts(grid) if grid.rows <= _MOST else ():
        names = {row: name_key(text) for row, text in who.items()}
        known, asked = {*names.values()}, "姓名" in grid.text(0, column)  # else a nickname is as good as a name
        odd = [
            grid.address(row)
            for row, name in (names.items() if asked or _are_names(known) else ())
            if name not in roster
            and (_STAFF.search(name) or _is_made_from(name, known) or (asked and not is_like_a_name(name)))
        ] or [  # in brackets, which are no part of a key
            grid.address(row) for row, text in who.items() if any(map(_FOR_ANOTHER.match, NOTE.findall(text)))
        ]
        if 0 < _FEW * len(odd) <= len(names):
            found = say(
                "有{count}行的提交者不像姓名，或是别人的姓名添了字，都已计入：{rows}",
                count=len(odd),
                rows=(*odd[:NAMED],),
            )
            yield warning("T886", grid.place(0, column), found, ONLY_ELECTORS)


def unnamed_among_named(grid: Grid, roster: Container[str]) -> Iterator[Problem]:
    """Warn of the few answers sent without signing in, where the others say who sent them (T886): whoever has answered
    may answer so once more, and nobody can tell. With a `roster`, guests are told of as being `without_a_vote`."""
    for column, who in accounts(grid) if grid.rows <= _MOST else ():
        texts, sent = enumerate(grid.column_texts(column, 1), 1), _sent(grid)
        rows = [
            grid.address(row)
            for row, text in texts
            if _ANONYMOUS.search(text) or (not roster and _A_GUEST.search(text)) or (row in sent and not text.strip())
        ]
        if 0 < _MOSTLY * len(rows) <= len(who):
            found = say(
                "别的行都写着提交者，有{count}行却是匿名交的，看不出是不是又交了一次，都已计入：{rows}",
                count=len(rows),
                rows=(*rows[:NAMED],),
            )
            yield warning("T886", grid.place(0, column), found, say("照签到的名单，核对没有具名的是不是正好这么多人"))


def _sent(grid: Grid) -> set[int]:
    """Return the rows that came through the form: paper ballots that were typed below them have no second."""
    timed = grid.told(lambda text: re.search(_TO_THE_SECOND, text))
    return {*timed[grid.codes].nonzero()[1].tolist()}


def of_another_series(grid: Grid) -> Iterator[Problem]:
    """Warn of the few answers whose card is lettered otherwise than all the rest (T886): LX001 among DB001, DB002;
    or has a number that a hall of this size does not reach."""
    for column, who in accounts(grid) if grid.rows <= _MOST else ():
        cards = {row: _A_CARD.fullmatch(text) for row, text in who.items()}
        series = {row: card[1] for row, card in cards.items() if card}
        usual = mode(series.values()) if series and len(series) == len(cards) else None
        odd = [grid.address(row) for row, letters in series.items() if usual is not None and letters != usual]
        odd = odd or [grid.address(row) for row in _far_beyond(who) if usual is not None]
        if 0 < _FEW * len(odd) <= len(series):
            found = say("有{count}行的证号与其余的不是一个编法，都已计入：{rows}", count=len(odd), rows=(*odd[:NAMED],))
            yield warning("T886", grid.place(0, column), found, ONLY_ELECTORS)


def _far_beyond(cards: Mapping[int, str]) -> list[int]:
    """Return the rows whose card has a number above a short series, and above twice as many as have answered: four in
    five must be present."""
    numbers = {row: said[0] for row, text in cards.items() if (said := re.search(r"\d{1,6}$", text))}
    return [row for row, number in numbers.items() if int(number) > max(2 * len(cards), _A_SERIES)]


def _is_made_from(name: str, known: Container[str]) -> bool:
    """Whether a name is a `known` one with more. 王芳 and 王芳华 are two people, and so are 扎西 and 扎西顿珠.

    >>> [_is_made_from(name, {"王芳", "唐永明"}) for name in ("王芳2", "新唐永明", "东村王芳", "王芳华", "唐永明")]
    [True, True, True, False, False]
    """
    parts = (part for size in range(2, min(len(name), _A_NAME + 1)) for part in (name[:size], name[-size:]))
    rests = ((part, name.replace(part, "", 1)) for part in parts if part in known)
    return any(
        rest.isascii() or ends_as_post_or_unit(rest) or _FOR_ANOTHER.match(rest) or (part[2:] and name.endswith(part))
        for part, rest in rests
    )


def senders_of(grid: Grid, contests: Iterable[str]) -> list[Senders]:
    """Return the columns of accounts on a sheet that holds ballots of these contests."""
    of = frozenset(contests)
    known = [
        Senders(
            grid.place(0, column),
            of,
            {text: grid.address(row) for row, text in who.items()},
            guests=_guests(grid, column),
        )
        for column, who in accounts(grid)
    ]
    if all(2 * len(one.rows) < grid.rows - 1 for one in known) and (rows := _timed(grid)):  # few have said who they are
        known.append(Senders(grid.place(0, 0), of, rows, by_time=True, answers=_answers(grid)))
    return known


def _guests(grid: Grid, column: int) -> tuple[str, ...]:
    return tuple(grid.address(row) for row, text in enumerate(grid.column_texts(column, 1), 1) if _A_GUEST.search(text))


def _timed(grid: Grid) -> dict[str, str]:
    """Return the address of each answer by its cells, where these tell the second it came in and how long it took.

    Where they tell only the second, two typists may share one: so a row is known together with the two that follow.
    """
    headings = [*map(folded, grid.row_texts(0))]
    run = 1 if any(map(TOOK.search, headings)) else _IN_A_ROW
    if grid.rows > _MOST or not any(map(_TIMED.search, headings)):
        return {}
    told = [at for at, heading in enumerate(headings) if heading not in COUNTING]
    rows = ["\n".join(grid.text(row, at) for at in told) for row in range(grid.rows)]
    answers = {"\n".join(rows[row : row + run]): grid.address(row) for row in range(1, grid.rows)}
    second = _TO_THE_SECOND if run > 1 else r"\d:\d\d:\d\d"
    return {cells: address for cells, address in answers.items() if len({*re.findall(second, cells)}) >= run}


def _answers(grid: Grid) -> dict[Answer, str]:
    told = [at for at, heading in enumerate(grid.row_texts(0)) if folded(heading) not in COUNTING]
    rows = ((row, answer_of([grid.text(row, at) for at in told])) for row in range(1, grid.rows))
    return {answer: grid.address(row) for row, answer in rows if answer}


def sent_twice(columns: Iterable[Senders]) -> Iterator[Problem]:
    """Warn once of each sheet in which accounts answer for a contest again that did so in an earlier one (T886)."""
    first: dict[tuple[str, str], str] = {}
    answered: dict[frozenset[str], dict[Answer, str]] = {}
    told = set()
    for column in columns:
        sheet, earlier = column.place.rpartition(" › ")[0], answered.setdefault(column.contests, {})
        where = {who: first.setdefault((key, who), sheet) for key in sorted(column.contests) for who in column.rows}
        again = [(row, where[who]) for who, row in column.rows.items() if where[who] != sheet]
        again = again or [(column.answers[one], earlier[one]) for one in beyond_chance(column.answers, earlier)]
        earlier |= dict.fromkeys(column.answers, sheet)
        if again and sheet not in told:
            told.add(sheet)
            facts = {"count": len(again), "other": again[0][1], "rows": tuple(row for row, _ in again[:NAMED])}
            found = say("有{count}行的提交者在 {other} 里也交过，都已计入：{rows}", **facts)
            if column.by_time:
                found = say("至少{count}行在 {other} 里也有，连时间都相同，都已计入：{rows}", **facts)
            yield warning("T886", column.place, found, ONCE)


def without_a_vote(columns: Iterable[Senders], roster: Mapping[str, Sequence[Standing]] | None) -> Iterator[Problem]:
    """Warn of answers from people who are not on the roster, or barred by it, where most senders are on it (T886)."""
    for column in columns:
        if roster and not column.by_time:
            listed = {row: roster.get(name_key(who), ()) for who, row in column.rows.items()}
            listed |= dict.fromkeys(column.guests if 2 * len(column.guests) < len(listed) else (), ())
            rows = [row for row, people in listed.items() if not any(one.eligible for one in people)]
            if 0 < 2 * len(rows) < len(listed):
                found = say(
                    "有{count}行的提交者不在名册上，或没有选举权，都已计入：{rows}",
                    count=len(rows),
                    rows=(*rows[:NAMED],),
                )
                yield warning("T886", column.place, found, ONLY_ELECTORS)
