"""Rows of a list of candidates that are none of its people: a specimen (样例), the compiler, another list."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import combinations, pairwise

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.columns import Row, month_of
from tally.folder.people import FULL_ROWS
from tally.names.normalise import name_key
from tally.names.similar import is_respelt, same_sound
from tally.names.titles import is_likely_name
from tally.sheets.annotations import NO_MORE, OTHER_WORK, WORK
from tally.sheets.table import Table

_LEADERS = 3
_A_PAGE = 16  # people
_OF_A_COMMITTEE = 40  # people; among the hundreds of a list of delegates some are called alike
_PARTICULARS = ("gender", "born", "position", "distinction")
_IDENTITY = regex(r"[1-9]\d{5}(19|20)\d{9}[\dXx]")
_OF_THE_STAFF = regex("(大会)?总?[监计唱记]票[人员]|[填制]表人|(大会|会务)工作人员|.{0,8}(指导|督导)组(副?组长|成员)")
_MADE_IT = regex(rf"(\w{{2,3}}?)({WORK}|{OTHER_WORK}|[制审填])")  # 罗白云填报, without a space
_OF_EXAMPLES = ("张三", "李四", "王五")
_NO_PERSON_S = {
    "gender": regex(r"\d{5}|男\W女|[Xx×＊*]{2}"),
    "ethnic_group": regex(r"\d{5}|[Xx×＊*某]+族|[Xx×＊*]{2}"),
    "born": regex(r"[Xx×＊*Yy]{2}|^1[3-9]\d{9}$|^20[2-9]\d\D"),
    "position": regex(r"^([Xx×＊*]{2,3}|某某)[乡镇街村县区]"),
}


def headed_again(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of headings that come again before a page is full, with no numbers that run on below them (T278): another
    list begins there. Where it has a title, that is what decides."""
    for before, row in pairwise(rows[:_A_PAGE]):
        unnumbered = not any(text.strip().isdecimal() for text in table.rows[row.number][: row.columns["name"]])
        for number in range(before.number + 1, row.number) if unnumbered else ():
            titled = number - 1 > before.number and "候选人" in "".join(table.rows[number - 1])
            if not titled and table.rows[number] == table.rows[rows[0].number - 1]:
                found = say("表头在这里又出现了一次，下面的人与上面的算作同一种选票的候选人")
                yield warning(
                    "T278", table.place(number), found, say("是另一张名单的，移到另一张工作表；是接着的一页的，不用改")
                )
                return


def after_the_end(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of the first person below a row 以下空白 (T278): whoever closed the list there did not mean them."""
    for before, row in pairwise(rows):
        between = ("".join(table.rows[at]) for at in range(before.number + 1, row.number))
        if any(NO_MORE.search("".join(text.split())) for text in between):
            found = say("“{name}”写在“以下空白”的下面，仍算候选人", name=quoted(row["name"]))
            remedy = say("不是候选人的，删去这一行；是的，删去“以下空白”")
            yield warning("T278", table.place(row.number, row.columns["name"]), found, remedy)
            return


def after_a_gap(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn where several empty rows part a list into two that could each be a committee's, or park somebody
    below it (T281). Leaders, who are often set apart so, are three at most: above, or all three below."""
    for above, (before, row) in enumerate(pairwise(rows), 1) if len(rows) <= _OF_A_COMMITTEE else ():
        between = table.rows[before.number + 1 : row.number]
        if len(between) > 1 and not any(map(any, between)) and above > _LEADERS != len(rows) - above:
            facts = {"name": quoted(row["name"]), "count": len(rows) - above}
            found = say("从“{name}”起的{count}人与上面隔着几个空行，像是另一张名单，也算作了候选人", **facts)
            remedy = say("是另一张名单的，移到别的工作表；不是的，删去空行")
            yield warning("T281", table.place(row.number, row.columns["name"]), found, remedy)
            return


def signers(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of somebody at the end of a list who is of the staff, or made it (T281): that is who signed it."""
    for row in rows[-_LEADERS:]:
        if said := _as_a_signer(row):
            found = say("{name}写着是“{role}”，像是签名，却算作了候选人", name=quoted(said[0]), role=said[1])
            where = table.place(row.number, row.columns["name"])
            yield warning("T281", where, found, say("不是名单上的人，删去这一行"))


def _as_a_signer(row: Row) -> tuple[str, str] | None:
    """Return the name and the role, be that in its column or run together with the name."""
    if _OF_THE_STAFF.fullmatch(role := row["position"].strip() or row["post"].strip()):
        return row["name"], role
    made = _MADE_IT.fullmatch(row["name"].strip())
    return (made[1], made[2]) if made and not is_likely_name(made[0]) else None


def beyond_the_numbers(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of a last person who has no 序号 where all others are numbered through (T281): a reserve is noted so."""
    for at in range(rows[-1].columns["name"]) if _LEADERS < len(rows) <= _OF_A_COMMITTEE else ():
        last = rows[-1]
        if [table.text(row.number, at).strip() for row in rows] == [*map(str, range(1, len(rows))), ""]:
            found = say("前面的人都有序号，最后的“{name}”没有，也算作了候选人", name=quoted(last["name"]))
            remedy = say("不是候选人的，删去这一行；是的，补上序号")
            yield warning("T281", table.place(last.number, last.columns["name"]), found, remedy)


def not_printed(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of the people outside a list's print area (T281): the list that was approved and signed lacks them. An area
    that holds half of them or fewer was set for one page, or for something else."""
    outside = [row for row in rows if not any(row.number in printed for printed in table.printed)]
    if 0 < 2 * len(outside) < len(rows):
        names = quoted("、".join(row["name"] for row in outside))
        found = say("{names}在打印区域以外：印出来的名单上没有，却算作了候选人", names=names)
        remedy = say("不是候选人的，删去那几行；是的，取消打印区域（页面布局 › 打印区域）")
        yield warning("T281", table.place(outside[0].number, outside[0].columns["name"]), found, remedy)


def listed_twice(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of two names with one number of an identity card (T281); the number itself is never shown."""
    known: dict[str, Row] = {}
    for row in rows:
        for number in filter(_IDENTITY.fullmatch, map(str.strip, table.rows[row.number])):
            if (first := known.setdefault(number.upper(), row))["name"] != row["name"]:
                found = say("{name}与{other}的身份证号相同，却算作两名候选人", name=row["name"], other=first["name"])
                remedy = say("是同一个人的，删去一行；是两个人的，改正号码")
                yield warning("T281", table.place(row.number, row.columns["name"]), found, remedy)
                break


def _sound_alike(key: str, other: str) -> bool:
    return len(key) == len(other) and all(map(same_sound, key, other))


def spelt_twice(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of two rows that nothing in the list tells apart but a character of the name (T281): one that sounds the
    same, or any, or all that sound the same, where birth and position are given and are the same. Lists of two hands
    were put together."""
    people = [(row, name_key(row["name"])) for row in rows if len(rows) <= _OF_A_COMMITTEE]
    for (first, key), (row, other) in combinations(people, 2):
        given = (column for column in _PARTICULARS if first[column] and row[column])
        differing = {column for column in given if _differ(column, first[column], row[column])}
        if key == other or differing - {"position"}:
            continue
        if differing:  # two hands word a post in two ways
            born = first["born"] and row["born"]
            if is_respelt(key, other) and (born or _is_abridged(first["position"], row["position"])):
                names = {"name": row["name"], "other": first["name"]}
                found = (
                    say("{name}与{other}读音和出生年月都相同，算作了两名候选人", **names)
                    if born
                    else say("{name}与{other}读音相同，职务也像是同一个，算作了两名候选人", **names)
                )
                remedy = say("是同一个人的，删去一行；是两个人的，不用改")
                yield warning("T281", table.place(row.number, row.columns["name"]), found, remedy)
            continue
        described = all(one["born"] and one["position"] for one in (first, row))
        alike = len({*key} & {*other}) >= max(len(key), len(other)) - 1
        if is_respelt(key, other) or (described and (alike or _sound_alike(key, other))):
            found = say(
                "{name}与{other}只有写法不同，名单上没有别的区别，算作了两名候选人",
                name=row["name"],
                other=first["name"],
            )
            remedy = say("是同一个人的，删去一行；是两个人的，各写上出生年月或单位及职务")
            yield warning("T281", table.place(row.number, row.columns["name"]), found, remedy)


def _is_abridged(*posts: str) -> bool:
    """Whether one post is the other with some characters left out.

    >>> _is_abridged("陈村党支部书记", "陈村书记"), _is_abridged("陈村书记", "东村书记"), _is_abridged("镇长", "副镇长")
    (True, False, False)
    """
    short, long = sorted(posts, key=len)
    rest = iter(long)
    return short.count("副") == long.count("副") and all(letter in rest for letter in short)


def _differ(column: str, one: str, other: str) -> bool:
    """Whether two cells say different things of their people. A birth may be written in many ways, and with or
    without its day, which is then the first."""
    ours, theirs = (month_of(text) if column == "born" else None for text in (one, other))
    if ours and theirs and 1 in (ours.day, theirs.day):
        return (ours.year, ours.month) != (theirs.year, theirs.month)
    return (ours or one) != (theirs or other)


def specimens(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of one or two names that blank forms use as examples, among many that are not (T278)."""
    left = [row for row in rows if name_key(row["name"]) in _OF_EXAMPLES]
    for row in left if len(left) <= 2 and len(rows) - len(left) >= FULL_ROWS else ():
        yield like_a_specimen(table, row)


def like_a_specimen(table: Table, row: Row) -> Problem:
    """Return that a row may be the example of a blank form (T278)."""
    found = say("“{name}”像是空表里留下的样例，已算作一名候选人", name=row["name"])
    return warning("T278", table.place(row.number, row.columns["name"]), found, say("不是人的，删去；是姓名的，不用改"))


def odd_rows(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of one or two rows whose sex, people, birth or place is a blank to fill in, a telephone number or the day of
    signing (T278)."""
    odd = {row.number: (row, key) for row in rows for key, unfit in _NO_PERSON_S.items() if unfit.search(row[key])}
    for row, key in odd.values() if len(odd) <= 2 and len(rows) - len(odd) >= FULL_ROWS else ():
        found = say("“{name}”这一行写着“{text}”，不像候选人的情况", name=quoted(row["name"]), text=quoted(row[key]))
        yield warning("T278", table.place(row.number, row.columns[key]), found, say("核对是不是人；不是的，删去这一行"))
