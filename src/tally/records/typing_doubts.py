"""What the typists' files leave open (录入时的疑问): the workbook that the desk writes from them shows none of it.

The desk keeps these beside the workbook, as facts and not as sentences, so that every command that counts, prints,
seals or verifies it asks the same, in its own language.
"""

from __future__ import annotations

from enum import StrEnum

from tally.ballots.ballot_numbers import in_short
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS


class Open(StrEnum):
    """What may be open about some ballots. Each is kept as a word that begins with the code of its warning."""

    OTHER_ORDER = "T219"  # typed on a screen with another order than the ballot's
    TWO_PAGES = "T322"  # typed on two pages at once, and by nobody a second time
    CHANGED_SINCE = "T613"  # changed after it was settled from the paper
    AGAINST_BOTH = "T613-settled"  # settled so that others are elected than by both entries
    BY_HAND = "T840"  # a line of the file was changed
    TWO_COMPUTERS = "T852"
    OVERWRITTEN = "T852-overwritten"  # another file was copied over the one here
    OTHER_BLANKS = "T869"  # typed while an empty space meant something else


@frozen
class TypingDoubt:
    """What is open about some ballots, by 票号, and where and by whom they were typed."""

    kind: Open
    place: str
    numbers: tuple[int, ...]
    typist: str = ""

    @classmethod
    def parse(cls, kept: object) -> TypingDoubt | None:
        """Return the doubt that the desk has kept, None where it is none.

        >>> TypingDoubt.parse(["T852", "a", [3], "甲"]).numbers, TypingDoubt.parse(["T852", "a", ["3"], "甲"])
        ((3,), None)
        """
        match kept:
            case [str(kind), str(place), list(numbers), str(typist)] if kind in {*Open}:
                return cls(Open(kind), place, (*numbers,), typist) if all(type(one) is int for one in numbers) else None
        return None

    @property
    def code(self) -> str:
        """The code of its warning."""
        return self.kind.partition("-")[0]

    def problem(self) -> Problem:
        """Return the warning."""
        numbers = in_short([*map(str, self.numbers)], len(self.numbers))
        match self.kind:
            case Open.OTHER_ORDER:
                values = {"typist": self.typist, "numbers": numbers}
                found = say("录入员{typist}录第{numbers}张时，屏幕上候选人的次序与现在的选票不同；已按姓名计", **values)
                return warning("T219", self.place, found, say("是照选票上的位置按键的，重录这几张；照姓名录的，不用改"))
            case Open.TWO_PAGES:
                values = {"typist": self.typist, "numbers": numbers}
                found = say(
                    "第{numbers}张是两个页面同时录的，都算作录入员{typist}：两人录的是同一些票的，就算了两遍", **values
                )
                remedy = say(
                    "问两人各录了哪一摞。各录一部分的，不用改；是同一摞的，把 entry 文件夹移出选举目录，甲、乙各录一遍"
                )
                return warning("T322", self.place, found, remedy)
            case Open.OTHER_BLANKS:
                found = say("录第{numbers}张以后画法改过：没有画的格，仍照原来的意思计", numbers=numbers)
                return warning("T869", self.place, found, say("对照这几张选票，有空格的重录"))
            case Open.AGAINST_BOTH:
                found = say("两份录入本来选出同样的人，核对第{numbers}张以后却变了", numbers=numbers)
                remedy = say(
                    "票堆的次序变过的，照票号拿出的就不是那一张，有的票算了两遍：把 entry 文件夹移出选举目录，"
                    "先在票上编号，再录；票上有编号、核对时没有按错的，不用改"
                )
                return warning("T613", self.place, found, remedy)
            case Open.CHANGED_SINCE:
                found = say("第{number}张核对以后又有人改过，所计的与核对时录的不同", number=numbers)
                return warning("T613", self.place, found, CHECK_THESE_BALLOTS)
            case Open.OVERWRITTEN:
                found = say("这份录入底账被另一份盖掉了；第{numbers}张原来录的不是这样", numbers=numbers)
                return warning("T852", self.place, found, say("在录入页按 G 对照这几张选票，按 Enter 存好"))
            case Open.TWO_COMPUTERS:
                found = say("这几个票号两台电脑各录过，只算了这里的：{numbers}", numbers=numbers)
                remedy = say(
                    "先看两台电脑各录的一段里有没有一张录了两遍，有就删去，再取回一次；"
                    "没有，在录入页按 G 对照这几张选票，按 Enter 存好"
                )
                return warning("T852", self.place, found, remedy)
        return changed_line(self.place, *self.numbers[:1])


def changed_line(place: str, number: int | None = None) -> Problem:
    """Return that a line of a typist's file was changed by hand and counts no longer (T840)."""
    if number is None:
        return warning("T840", place, say("这一行被改动过，不再算数"), say("看哪个号码空着，找出那张票重新录入"))
    found = say("第{number}张的这一行被改动过，不再算数", number=number)
    return warning("T840", place, found, say("从票堆里找出第{number}张，重新录入", number=number))
