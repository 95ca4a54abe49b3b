"""The table of a season (换届季): a line for each election folder and a sum, on the screen and as files."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence

from tally.documents.layout import grid, headed
from tally.documents.printed_sheets import rule
from tally.documents.workbooks import fit, workbook_bytes
from tally.domain.message import Message, Translate, say
from tally.records.seasons.line import Line
from tally.records.seasons.make_up import MakeUp
from tally.records.seasons.season import Season
from tally.sheets.arrow_columns import texts, whole_numbers

HEADINGS: Mapping[str, Message] = {
    "unit": say("单位"),
    "folder": say("选举目录"),
    "seats": say("应选"),
    "elected": say("当选"),
    "status": say("状态"),
    "women": say("女性"),
    "young": say("35岁及以下"),
    "minority": say("少数民族"),
    "unknown": say("情况不详"),
    "problems": say("问题"),
    "check_code": say("核验码"),
}
STATUS: Mapping[str, Message] = {
    "complete": say("完成"),
    "revote": say("再次投票"),
    "further_vote": say("另行选举"),
    "void": say("重新选举"),
    "refused": say("未计票"),
}
NUMBERS = frozenset({"seats", "elected", "women", "young", "minority", "unknown"})
PROBLEM_HEADINGS = (say("选举目录"), say("代码"), say("位置"), say("问题"), say("处理"))

Row = dict[str, int | str]


def season_table(season: Season, translate: Translate) -> str:
    """Return the table for the screen, and what the sum means."""
    rows = [_row(line, translate) for line in season.lines] + [_sum(season, translate)]
    headings = [heading.render(translate) for heading in HEADINGS.values()]
    text = grid(headings, [[str(row[key]) for key in HEADINGS] for row in rows], [key in NUMBERS for key in HEADINGS])
    return f"{text}\n\n{say('女性、35岁及以下、少数民族按当选人次计；年龄算到选举当月。').render(translate)}"


def season_workbook(season: Season, translate: Translate) -> bytes:
    """Return the table as a workbook, with all problems on a second sheet."""
    from openpyxl import Workbook

    workbook = Workbook()
    sheet = workbook.worksheets[0]
    sheet.title = say("换届选举汇总").render(translate)
    sheet.append([headed(heading.render(translate)) for heading in HEADINGS.values()])
    for row in [*(_row(line, translate) for line in season.lines), _sum(season, translate)]:
        sheet.append([row[key] for key in HEADINGS])
    sheet.freeze_panes = "A2"
    problems = workbook.create_sheet(say("问题").render(translate))
    problems.append([headed(heading.render(translate)) for heading in PROBLEM_HEADINGS])
    for folder, said in [*((line.folder, line.problems) for line in season.lines), ("", season.problems)]:
        for problem in said:
            found, remedy = problem.found.render(translate), problem.remedy.render(translate)
            problems.append(list(map(fit, (folder, problem.code, problem.place, found, remedy))))
    rule(sheet, 1)
    rule(problems, 1)
    return workbook_bytes(workbook)


def season_parquet(season: Season) -> bytes:
    """Return the table as Parquet: the keys as column names, statuses as in records, without the sum."""
    import pyarrow
    import pyarrow.parquet

    rows = season_rows(season)
    columns = {
        key: whole_numbers(int(row[key]) for row in rows) if key in NUMBERS else texts(str(row[key]) for row in rows)
        for key in HEADINGS
    }
    columns["sealed"] = whole_numbers(line.sealed for line in season.lines).cast(pyarrow.bool_())
    written = io.BytesIO()
    pyarrow.parquet.write_table(pyarrow.table(columns), written)
    return written.getvalue()


def season_rows(season: Season) -> list[Row]:
    """Return the lines as plain values, statuses as in records."""
    return [_plain(line) for line in season.lines]


def _plain(line: Line) -> Row:
    return {
        "unit": fit(line.unit),
        "folder": fit(line.folder),
        "seats": line.seats,
        "elected": line.elected,
        "status": line.status,
        **_figures(line.make_up),
        "problems": _codes(line),
        "check_code": line.check_code,
        "sealed": line.sealed,
    }


def _row(line: Line, translate: Translate) -> Row:
    status = STATUS[line.status]
    if line.doubtful:
        status = say("待裁定：{status}", status=status)
    if line.preliminary:
        status = say("预选：{status}", status=status)
    if line.rehearsal:
        status = say("演练：{status}", status=status)
    if line.sealed:
        status = say("已封存：{status}", status=status)
    return {**_plain(line), "status": status.render(translate)}


def _sum(season: Season, translate: Translate) -> Row:
    refused = sum(line.refused for line in season.lines)
    people = sum(line.needs_people for line in season.lines)
    words = say(
        "{folders}个，未计票{refused}个，待处理{people}个", folders=len(season.lines), refused=refused, people=people
    )
    return {
        "unit": say("合计").render(translate),
        "folder": "",
        "seats": sum(line.seats for line in season.lines),
        "elected": sum(line.elected for line in season.lines),
        "status": words.render(translate),
        **_figures(season.make_up),
        "problems": "",
        "check_code": "",
    }


def _figures(figures: MakeUp) -> Row:
    return {
        "women": figures.women,
        "young": figures.young,
        "minority": figures.minority,
        "unknown": figures.unknown,
    }


def _codes(line: Line) -> str:
    codes: Sequence[str] = sorted({problem.code for problem in line.problems})
    return " ".join(codes)
