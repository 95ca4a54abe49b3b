"""How names and tables are set on Chinese papers: two-character names spread to three, five names in a row."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import combinations, pairwise

from tally.domain.regex import regex
from tally.domain.text_width import text_width

IDEOGRAPHIC_SPACE = "\u3000"
NAMES_A_ROW = 5


_LABELLED = regex("([^（]+)（([^）]+)）")


def name_and_notes(name: str, note: str = "") -> tuple[str, str]:
    """Return a name by itself, and in one text all that stands behind it: who it is, and which of several of that name.

    >>> name_and_notes("张伟（芙蓉社区）", "女，土家族"), name_and_notes("李明（女）", "女"), name_and_notes("白露")
    (('张伟', '女，土家族，芙蓉社区'), ('李明', '女'), ('白露', ''))
    """
    labelled = _LABELLED.fullmatch(name)
    bare, label = labelled.groups() if labelled else (name, "")
    return bare, "，".join(dict.fromkeys(part for text in (note, label) for part in text.split("，") if part))


def spread(name: str) -> str:
    """Spread a name of two characters to the width of three.

    >>> spread("王芳"), spread("欧阳文"), spread("Li"), spread("张伟（芙蓉社区）")
    ('王\u3000芳', '欧阳文', 'Li', '张\u3000伟（芙蓉社区）')
    """
    bare, label = name_and_notes(name)
    if label:
        return f"{spread(bare)}（{label}）"
    if len(name) == 2 and text_width(name) == 4:
        return name[0] + IDEOGRAPHIC_SPACE + name[1]
    return name


def close_up(name: str) -> str:
    """Return a name as it stands in a sentence, where nothing is spread.

    >>> close_up("王\u3000芳")
    '王芳'
    """
    return name.replace(IDEOGRAPHIC_SPACE, "")


def with_note(name: str, note: str) -> str:
    """Return a spread name with what stands behind it in lists of the elected, all in one bracket.

    >>> with_note("王芳", "女，回族"), with_note("张伟（芙蓉社区）", "女")
    ('王\u3000芳（女，回族）', '张\u3000伟（女，芙蓉社区）')
    """
    bare, notes = name_and_notes(name, note)
    return f"{spread(bare)}（{notes}）" if notes else spread(bare)


def in_rows(names: Sequence[str], count: int = NAMES_A_ROW) -> tuple[tuple[str, ...], ...]:
    """Put names so many to a row.

    >>> in_rows(["一", "二", "三", "四", "五", "六"])[1]
    ('六',)
    """
    return tuple(tuple(names[start : start + count]) for start in range(0, len(names), count))


def name_columns(names: Iterable[str], line: int) -> int:
    """Return how many names stand to a row of `line` half-width characters: five, fewer where they are long.

    The columns are equal. A longer note stands below its name, and a long name a little smaller.

    >>> name_columns(["王\u3000芳", "黄小满（女，土家族）"], 64), name_columns(["阿卜杜热合曼·买买提"], 56)
    (5, 3)
    """
    usual = max((min(12, text_width(name)) for name in names), default=6)
    longest = max((text_width(name.partition("（")[0]) for name in names), default=6)
    return max(1, min(NAMES_A_ROW, line // max(usual, -(-4 * longest // 5))))


def note_below(name: str, room: int) -> str:
    r"""Put what stands behind a name on a line of its own where both do not fit into the room.

    >>> note_below("黄小满（女，土家族）", 13), note_below("马立春（女）", 13)
    ('黄小满\n（女，土家族）', '马立春（女）')
    """
    return name if text_width(name) <= room else name.replace("（", "\n（", 1)


def team_order(name: str) -> tuple[tuple[int, str], ...]:
    """Return the key by which teams stand in the order in which people count.

    >>> sorted(["十组", "三组", "二组", "一组", "十一组"], key=team_order), sorted(["第10组", "第2组"], key=team_order)
    (['一组', '二组', '三组', '十组', '十一组'], ['第2组', '第10组'])
    """
    parts = re.findall(r"\d+|[一二三四五六七八九十]+|[^\d一二三四五六七八九十]+", name)
    return tuple((_number(part), "" if _number(part) >= 0 else part) for part in parts)


def _number(part: str) -> int:
    if part.isdecimal():
        return int(part)
    tens, ten, ones = part.rpartition("十")
    if not set(part) <= set(_DIGITS):
        return -1
    return 10 * (_DIGITS.find(tens[-1:]) if tens else 1) * bool(ten) + (_DIGITS.find(ones[-1:]) if ones else 0)


_DIGITS = "零一二三四五六七八九十"


def right_of_body(body: str, date: str) -> float:
    """Return how many characters in from the right the signing body stands, to be centred over a date four in.

    >>> right_of_body("中共示例县委", "2026年11月20日"), right_of_body("中国共产党示例县样板镇第五次代表大会", "2026年")
    (4.5, 0)
    """
    return max(0, 4 - (text_width(body) - text_width(date)) / 4)


_SENSE = regex(
    "(?<=、)|(?=第[一二三四五六七八九十百〇零0-9]+[次届])|(?<=委员会)(?![委、])|(?<=代表大会)|(?<=全体会议)"
    "|(?=选举结果|选举情况|候选人名册)|(?<!副)(?=书记)"
)


_PLACES = regex("(?<=[县市州旗盟])(?=[\u3400-\u9fff]{2})|(?<=关于)|(?<=中国共产党)")


def title_lines(text: str, room: int) -> tuple[str, ...]:
    """Break a title where the sense does, into as few and as even lines as `room` half-width characters allow.

    Only where a unit's name is longer than a line does it break inside, after the county.

    >>> title_lines("中国共产党示例县样板镇第五次代表大会代表选举", 40)
    ('中国共产党示例县样板镇', '第五次代表大会代表选举')
    >>> title_lines("选\u3000票", 40)
    ('选\u3000票',)
    >>> title_lines("关于中国共产党云岭苗族土家族自治县花石街道第九届委员会选举结果的报告", 40)
    ('关于中国共产党云岭苗族土家族自治县', '花石街道第九届委员会选举结果的报告')
    """
    phrases = [part for part in _SENSE.split(text) if part]
    if max(map(text_width, phrases), default=0) > room:
        phrases = [part for phrase in phrases for part in _PLACES.split(phrase) if part]
    for count in range(1, len(phrases) + 1):
        broken = [
            tuple("".join(phrases[start:end]) for start, end in pairwise((0, *cuts, len(phrases))))
            for cuts in combinations(range(1, len(phrases)), count - 1)
        ]
        fitting = [lines for lines in broken if max(map(text_width, lines)) <= room]
        if fitting:
            return min(fitting, key=lambda lines: max(map(text_width, lines)))
    return (text,)


_LINE, _LONGEST = 76, 120  # half-width characters of a line that any window shows, and of one that holds five names


def in_columns(people: Sequence[str], listed: Sequence[str]) -> list[str]:
    """Return names as lines of a fixed-width font, in columns equal for all `listed` on the paper: five to a line,
    fewer where long names or notes would make it too long.

    >>> in_columns(names := ["马立春（女，回族）", "白　露", "Li Ming"], names)
    ['马立春（女，回族）　白　露　　　　　　　Li Ming']
    """
    room = 2 + max(map(text_width, listed))
    room += room % 2
    rows = in_rows(people, NAMES_A_ROW if NAMES_A_ROW * room <= _LONGEST else max(1, _LINE // room))
    return ["".join(padded(name, room) for name in row).rstrip() for row in rows]


def table(headings: Sequence[str], lines: Iterable[object], fields: Sequence[str]) -> str:
    """Return lines as a table in plain text: figures to the right, Chinese counted as wide as it is."""
    rows = [[getattr(line, field) for field in fields] for line in lines]
    right = [all(isinstance(row[at], int) for row in rows) for at in range(len(headings))]
    return grid(headings, [list(map(str, row)) for row in rows], right)


def headed(words: str) -> str:
    """Return words as they stand above a column: with a capital, where their script has one.

    >>> headed("entitled"), headed("应到")
    ('Entitled', '应到')
    """
    return f"{words[:1].upper()}{words[1:]}"


def grid(headings: Sequence[str], rows: Sequence[Sequence[str]], right: Sequence[bool]) -> str:
    """Return texts as a table whose columns are even to the eye; `right` says which are set to the right.

    It is tabulate's "simple" table. One with a heading over every column and one line in every cell is set here: to
    load the library takes a tenth of a count.

    >>> print(grid(["姓名", "votes"], [["白露", "12"]], [False, True]))
    姓名      Votes
    ------  -------
    白露         12
    """
    heads = [headed(heading) for heading in headings]
    if {*map(len, rows)} != {len(heads)} or re.search("[\r\n]", "".join(map("".join, (heads, *rows)))):
        from tabulate import tabulate

        sides = ["right" if one else "left" for one in right] if rows else None
        return tabulate(rows, heads, "simple", colalign=sides, disable_numparse=True, preserve_whitespace=True)
    columns = []
    for head, texts, to_the_right in zip(heads, zip(*rows, strict=True), right, strict=True):
        room = max(text_width(head) + 2, *map(text_width, texts))
        even = str.rjust if to_the_right else str.ljust
        columns.append([even(text, room + len(text) - text_width(text)) for text in (head, "-" * room, *texts)])
    return "\n".join("  ".join(line).rstrip() for line in zip(*columns, strict=True))


def padded(text: str, width: int) -> str:
    """Return a text as wide as so many half-width characters, with spaces of the width of the script."""
    missing = width - text_width(text)
    return text + " " * (missing % 2) + IDEOGRAPHIC_SPACE * (missing // 2)
