"""What stands between two people of a list and says that the rest are others (后备人选名单); no title is read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.folder.bars import bar_of_all
from tally.folder.columns import Row
from tally.sheets.annotations import is_day
from tally.sheets.table import Table

TAKE_THEM_OUT = say(
    "下面的人不是候选人、没有选举权的，先把他们从名单里删去（名册也可以在“身份”一列写明），再删去这一行"
)
_OTHERS = "列席|特邀|旁听|预备党员|后备|[递替]补|备用|不再提名|退出|[监计]票[人员]|工作人员|出席.{1,16}代表"
_OF_OTHERS = regex(rf"(?!.*含)(?:.*以下.{{0,6}}(?:{_OTHERS})|.*(?:{_OTHERS}).{{0,8}}名[单册])")
_LONGEST = 40  # characters of a title
_TELLING = 3  # people one under another


def others_below(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of such a title unless it is the list's own, on a further page; and of a last name that stands apart from
    people who have no gaps between them, or over a day, as a signature does (T278)."""
    own = tuple(filter(None, ("".join(row).strip() for row in table.rows[: rows[0].number]))) if rows else ()
    for before, row in pairwise(rows):
        for number in range(before.number + 1, row.number):
            text = "".join(table.rows[number]).strip()
            others = _OF_OTHERS.match(text[:_LONGEST]) or (text.endswith(("名单", "名册")) and bar_of_all(text[:-2]))
            if others and not text.startswith(own) and not row["status"]:
                found = say("“{name}”像是小标题，不是姓名；它下面的人会当作与上面的一样", name=text[:30])
                yield warning("T278", table.place(number), found, TAKE_THEM_OUT)
    for before, last in pairwise(rows[-2:]):
        apart = last.number > before.number + 1 and not any(table.rows[last.number - 1])
        dated = any(is_day("".join(row)) for row in table.rows[last.number + 1 : last.number + 2])
        close = len(rows) > _TELLING and before.number - rows[0].number == len(rows) - 2
        if apart and (dated or close) and sum(map(bool, table.rows[last.number])) == 1:
            found = (
                say("“{name}”单独写在日期上面，像是签名，却算作了名单上的人", name=last["name"][:30])
                if dated
                else say("“{name}”隔着空行单独写在最后，像是签名，却算作了名单上的人", name=last["name"][:30])
            )
            yield warning(
                "T278", table.place(last.number, last.columns["name"]), found, say("不是名单上的人，删去这一行")
            )
