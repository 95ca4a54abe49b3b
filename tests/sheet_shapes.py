"""The same ballots in the many shapes that people give to a table."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from random import Random

from openpyxl import Workbook

PRINTED, WRITTEN = ("王小满", "周谷雨", "马立春", "白露", "何秋分", "陈大雪"), ("钱夏至", "吴芒种")
SEATS, PRESENT = 4, 60
LEFT, ABOVE = "<", "^"  # a cell that may be merged with that neighbour
Rows = list[list[object]]
Ballots = Sequence[frozenset[str]]


def cast(random: Random) -> Ballots:
    liking = dict(zip((*PRINTED, *WRITTEN), (9, 8, 7, 6, 5, 4, 5, 3), strict=True))
    return [frozenset(sorted(liking, key=lambda who: liking[who] * random.random())[-SEATS:]) for _ in range(PRESENT)]


def people(random: Random) -> list[str]:
    shape = random.choice(["{1}", "{1}", "{0}.{1}", "{1}同志", "{1}（女）"])
    return [shape.format(*each) for each in enumerate(PRINTED, 1)]


def boxes(random: Random) -> list[str]:
    return random.choice(
        [
            "另选他人 符号 另选他人 符号",
            "另选人1 另选人1符号 另选人2 另选人2符号",
            "另选1 符号1 另选2 符号2",
            "另选人（一） 意见 另选人（二） 意见",
            "另选他人姓名1 另选他人符号1 另选他人姓名2 另选他人符号2",
            "另选他人1 画票符号 另选他人2 画票符号",
        ]
    ).split()


def written(ballot: frozenset[str]) -> list[str]:
    return [*(cell for who in WRITTEN if who in ballot for cell in (who, "○")), "", "", "", ""][:4]


def marks(ballot: frozenset[str]) -> list[str]:
    return [*("×○"[who in ballot] for who in PRINTED), *written(ballot)]


def matrix(random: Random, ballots: Ballots) -> Rows:
    head = [random.choice(["票号", "序号", "编号"]), *people(random), *boxes(random)]
    return [[*head], *([at, *marks(one)] for at, one in enumerate(ballots, 1))]


def two_rows(random: Random, ballots: Ballots) -> Rows:
    over = random.choice([["另选他人", LEFT, LEFT, LEFT], ["另选人1", LEFT, "另选人2", LEFT], ["另选他人"] * 4])
    upper, lower = random.choice([(people(random), [ABOVE] * 6), (["候选人", *[LEFT] * 5], people(random))])
    return [["票号", *upper, *over], [ABOVE, *lower, *["姓名", "符号"] * 2], *matrix(random, ballots)[1:]]


def turned(random: Random, ballots: Ballots) -> Rows:
    return [[*line] for line in zip(*matrix(random, ballots), strict=True)]


def folded(random: Random, ballots: Ballots) -> Rows:
    (head, *rows), gap = matrix(random, ballots), [""] * random.randrange(2)
    return [[*left, *gap, *right] for left, right in zip([head, *rows[:30]], [head, *rows[30:]], strict=True)]


def pages(random: Random, ballots: Ballots) -> Rows:
    head, *rows = matrix(random, ballots)
    return [head, *rows[:25], head, *rows[25:50], head, *rows[50:]]


def heaps(random: Random, ballots: Ballots) -> Rows:
    rows = enumerate(Counter(ballots).most_common(), 1)
    return [[*matrix(random, ())[0], "张数"], *([at, *marks(one), times] for at, (one, times) in rows)]


def ticks(random: Random, ballots: Ballots) -> Rows:
    upper = ["序号", *(cell for who in people(random) for cell in (who, LEFT, LEFT)), "另选他人", LEFT, LEFT, LEFT]
    cells = {True: ("√", "", ""), False: ("", "√", "")}
    rows = ([*(cell for who in PRINTED for cell in cells[who in one]), *written(one)] for one in ballots)
    lower = [ABOVE, *["赞成", "不赞成", "弃权"] * 6, *["姓名", "符号"] * 2]
    return [[*upper], [*lower], *([at, *row] for at, row in enumerate(rows, 1))]


def names(random: Random, ballots: Ballots) -> Rows:
    head = [random.choice(["票号", "序号"]), *random.choice([("同意", "不同意"), ("赞成票", "反对票")]), *boxes(random)]
    between = random.choice("、， ")
    lists = ([between.join(who for who in PRINTED if (who in one) == yes) for yes in (True, False)] for one in ballots)
    return [[*head], *([at + 1, *own, *written(ballots[at])] for at, own in enumerate(lists))]


def tally_sheet(random: Random, ballots: Ballots) -> Rows:
    votes = Counter(who for one in ballots for who in one)

    def table(head: Sequence[str], some: Sequence[str]) -> Rows:
        rows: Rows = [[*filter(None, head)]]
        for at, who in enumerate(some, 1):
            got, others = votes[who], PRESENT - votes[who]
            cells = {"序号": at, "单位": "东村", "年龄": 30 + at, "不赞成": others, "弃权": 0, "超过半数": got - 30}
            cells |= {"正字": "正" * (got // 5) + " 一丅下止"[got % 5].strip(), "反对率": f"{others / PRESENT:.1%}"}
            cells |= dict.fromkeys(("赞成", "票数", "得票数"), got)
            rows.append([cells.get(heading, who) for heading in head if heading])
        return rows

    def any_of(*columns: str) -> list[str]:
        return [random.choice(one.split("|")) for one in columns]

    printed = table(any_of("序号|", "姓名|候选人", "单位||", "赞成", "不赞成", "弃权", "反对率|超过半数|"), PRINTED)
    [label] = any_of("另选他人|二、另选他人得票情况|另选人：||")
    head = any_of("序号|", "姓名" if label else "另选他人|另选人姓名", "单位|年龄|正字|", "赞成|票数|得票数")
    gap: Rows = [[]] * random.randrange(2) + [[label, LEFT]] * bool(label)
    return [["领回60张，有效60张，无效0张"], *printed, *gap, *table(head, WRITTEN)]


def save(random: Random, rows: Rows, file: Path) -> None:
    book, merged = Workbook(), random.randrange(2)
    sheet = book.worksheets[0]
    sheet.title = random.choice(["党委委员", "Sheet1"])
    title, foot = random.choice([[], [["党委委员选举计票表"]]]), random.choice([[], [[], ["计票人：刘明"]]])
    areas = {}
    for row, cells in enumerate([*title, *rows, *foot], 1):
        sheet.append([None if cell in ("", LEFT, ABOVE) else cell for cell in cells])
        for column, cell in enumerate(cells, 1):
            if cell != LEFT:
                first = (row - (cell == ABOVE), column)
            if cell in (LEFT, ABOVE):
                areas[first] = (row, column)
    for first, last in areas.items() if merged else ():
        sheet.merge_cells(None, *first, *last)
    book.save(file)
