"""Sheets whose last few ballots stand apart, as they do after a break or a sort, and may look like a table of votes."""

from __future__ import annotations

import json
from collections import Counter
from pathlib import Path
from random import Random

from building import a_workbook
from running import tally

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明")
TITLES = (
    "第二组",
    "流动票箱",
    "补录",
    "第2页",
    "计票人：钱夏至",
    "第二计票组",
    "小计",
    "以下空白",
    "续表",
    "第二组计票结果",
)


def parted(random: Random) -> tuple[list[list[object]], list[list[str]], int]:
    """Return a sheet, whom each of its ballots chooses, and the seats."""
    people = PEOPLE[: random.choice((2, 3, 5))]
    seats, first = len(people) - 1, random.randint(14, 25)
    layout = random.choice(("signs", "words", "names", "cells", "marks", "form", "ticks"))
    last = random.choice((0, 1, seats) if layout in ("words", "names") else (1, seats))
    ballots = [
        random.sample(people, seats if at < first else last) for at in range(first + random.choice((1, 2, 4, 12)))
    ]
    head = {
        "signs": people,
        "words": people,
        "names": ("赞成的候选人",),
        "cells": tuple(f"赞成{at + 1}" for at in range(seats)),
        "form": ("提交时间", "党委委员（多选）"),
        "ticks": tuple(f"党委委员-{who}" for who in people),
        "marks": ("候选人", "符号"),
    }[layout]
    team = random.choice(([], [], ["组别"]))
    times = random.choice(([], [], ["张数"], ["行"])) if layout != "marks" else []
    rows: list[list[object]] = [[*team, random.choice(("票号", "序号")), *head, *times]]
    start, form = random.choice((first + 1, first + 1, first + 5, 101, 1)), random.choice(("{}", "{}", "{:03}", "A{}"))
    for at, chosen in enumerate(ballots):
        if at == first:
            rows += [*[[]] * random.randint(0, 2), *random.choice(([], [[random.choice(TITLES)]]))]
            rows += [[]] * random.choice((0, 0, 1))
            rows += random.choice(([], [], rows[:1]))
        signs = ["○" if who in chosen else "×" for who in people]
        lines = {
            "signs": [signs],
            "words": [[("赞成" if who in chosen else "不赞成") if chosen else "弃权" for who in people]],
            "names": [["、".join(chosen) or "弃权"]],
            "cells": [[*chosen, *[""] * (seats - len(chosen))]],
            "form": [[f"2026/12/19 10:{at:02}", "┋".join(chosen)]],
            "ticks": [[int(who in chosen) for who in people]],
            "marks": [[*pair] for pair in zip(people, signs, strict=True)],
        }[layout]
        number = form.format(at + 1 if at < first else start + at - first)
        rows += ([*[1 + (at >= first)] * len(team), number, *line, *[1] * len(times)] for line in lines)
    if layout != "marks" and last and not random.randrange(6):  # the last ones go on to the right, without headings
        more, rows = rows[first - len(ballots) :], rows[: first + 1]
        rows[1 : len(more) + 1] = ([*row, "", *beside] for row, beside in zip(rows[1:], more, strict=False))
    return rows, ballots, seats


def verdict(folder: Path, seed: int) -> str:
    """Return what a trial count, which knows no number of ballots, makes of such a sheet."""
    rows, ballots, seats = parted(Random(seed))
    a_workbook(folder / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", f"--seats={seats}", "--json", cwd=folder)
    if run.status == 1:
        return "refused"
    [contest] = json.loads(run.out)["contests"]
    votes = Counter({who["name"]: who["approve"] for who in contest["candidates"]})
    whole = contest["ballots"]["collected"] == len(ballots)
    return "right" if whole and votes == Counter(who for chosen in ballots for who in chosen) else "misread"
