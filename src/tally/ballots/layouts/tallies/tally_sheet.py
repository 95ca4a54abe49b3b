"""Layout *tally sheet* (计票单, D10): a team's figures for each candidate, with 领回, 有效 and 无效.

Its single ballots were not seen: the figures are tested (I2, I3, I4), and the record says so.

The sums (合计、汇总) beside the teams they add up: compared with the teams, and then not counted once more.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, islice

from tally.ballots.about_candidates import PERSONAL
from tally.ballots.hand_spellings import in_figures
from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import WITHIN, Part, Setting, best_contest, hits, keys_of, kind_of, named_contest
from tally.ballots.layouts.tallies.tally_blocks import FIGURES, WRITE_INS, Block, blocks_of, figure_of, votes_column
from tally.ballots.layouts.tallies.tally_cells import has_numbers
from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.layouts.tallies.team_pile import called, candidates_of, team_pile
from tally.ballots.layouts.tallies.titled_teams import titled_twice
from tally.ballots.layouts.tallies.whose_figures import of_other_people
from tally.ballots.layouts.tallies.whose_write_ins import whose_teams, whose_write_ins
from tally.ballots.other_team import teams_named
from tally.ballots.suspicion import each
from tally.domain.count import Tallied
from tally.domain.election import Contest
from tally.domain.kinds import Kind
from tally.domain.legend import read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.names.normalise import find_person
from tally.sheets.grid import Grid

_KIT = "断电备用：手工计票用表"
_OF_THE_OUTCOME = regex("当选|结果|过半|率|比例|大写|备注|性别|单位|职务")  # headings beside votes
_TICKED = 8  # columns of 1 and 0: so many teams never have one ballot each
_BALLOTS = 3  # columns of signs


def tally_sheet(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find blocks of 候选人姓名 | 赞成 | 不赞成 | 弃权 | 部分无效 with 领回, 有效 and 无效 above or below them.

    Problems besides those of `team_pile`: T376 a candidate outside all blocks, T378 (a warning that stands in the
    record) single ballots were not seen, T319 a table of votes and nothing else, T322 a team that was there before.
    """
    blocks = blocks_of(grid)
    if not blocks:
        return _votes_alone(grid, contests, setting)
    if _behind_ballots(grid, blocks[0], setting):
        return []
    found: dict[str, tuple[Contest, list[Tallied], list[Problem]]] = {}
    read: list[tuple[Block, Contest]] = []
    for number, block in enumerate(blocks, start=1):
        label = block.team or (str(number) if len(blocks) > 1 else "")
        if is_sum(label) and len(blocks) == 1 and teams_named(grid.sheet) and not is_sum(grid.sheet):
            label = ""  # 计票汇总表 over one team's figures
        if is_sum(label) and not _filled(grid, block):
            continue
        people = [grid.text(row, block.columns["person"]) for row in range(block.row + 1, block.end)]
        if together := _of_several_posts(grid, block, people, setting.contests or contests):
            return together
        contest = _contest(grid, block, people, contests)
        if contest is None:
            return []
        parted = _parted_heading(grid, block) or _small_table(grid, block)
        if (
            parted := parted
            or next(of_other_people(grid, block, contest), None)
            or _in_halves(grid, blocks[number - 1 : number + 1], contest)
            or _numbers_once(grid, blocks[number - 1 :])
        ):
            return [Part(contest, "tally-sheet", problems=(parted,))]
        team = grid.sheet if label == contest.office and teams_named(grid.sheet) else label  # its contests side by side
        pile, problems = team_pile(grid, block, contest, place(setting.name, label), team)
        _, piles, said = found.setdefault(contest.id, (contest, [], []))
        if place(setting.name, label) in [pile.name for pile in piles]:
            said.append(_team_again(grid, block, label))
        read.append((block, contest))
        piles += [pile] if pile else []
        said += problems or _other_sum(grid, block)
    twice = (
        [] if any(one.code == "T322" for _, _, said in found.values() for one in said) else [*titled_twice(grid, read)]
    )
    lost = _outside(grid, blocks, [contest for contest, _, _ in found.values()])
    lost += (*whose_write_ins(grid, read, setting.contests or contests), *whose_teams(grid, read), *twice)
    return [
        Part(contest, "tally-sheet", tallied=tuple(piles), problems=(*dict.fromkeys(said), *lost, _unseen(grid)))
        for contest, piles, said in found.values()
    ]


def _of_several_posts(grid: Grid, block: Block, people: Sequence[str], contests: Sequence[Contest]) -> list[Part]:
    """Refuse one table for the posts of a plenary (T377): each is a ballot of its own, with its own valid ones."""
    named = [
        one
        for one in contests
        if one.kind is Kind.ZW and one.candidates and hits(people, keys_of(one)) == len(one.candidates)
    ]
    apart = len({who.key for one in named for who in one.candidates}) == sum(len(one.candidates) for one in named)
    if len(named) < 2 or not apart:  # secretaries stand for the standing committee too
        return []
    found = say("{offices}的票数写在同一张表里", offices=tuple(one.office for one in named))
    remedy = say("每种选票各用一张工作表，以所选职务为名，各写领回、有效、无效几张")
    problem = error("T377", grid.place(block.row), found, remedy)
    return [Part(one, "tally-sheet", problems=() if at else (problem,)) for at, one in enumerate(named)]


def is_a_spare_page(grid: Grid) -> bool:
    """Whether a sheet is a page of the forms for counting by hand (KIT) other than a team's figures, filled in."""
    if not grid.sheet.startswith(_KIT):
        return False
    return not any(block.in_strokes(grid) and _filled(grid, block) for block in blocks_of(grid))


def _parted_heading(grid: Grid, block: Block) -> Problem | None:
    """Refuse answers that each stand over strokes and figure, or over the teams (T372): all else follows from that."""
    below = grid.row_texts(block.row + 1) if block.row + 1 < grid.rows else ()
    figures = tuple(grid.address(block.row, at) for at, text in enumerate(below) if text.strip() in ("票数", "得票数"))
    teams = [text for text in below if teams_named(text)]
    if len(teams) > len({*teams}) > 1 and not below[block.columns["person"]].strip():
        remedy = say("改成每个组的“赞成、不赞成、弃权”挨在一起，组名写在它们上面一行；或一个组一张工作表")
        return error("T372", grid.place(block.row), say("“{heading}”的表头分成了两行", heading="赞成"), remedy)
    if len(figures) < 2 or below[block.columns["person"]].strip():
        return None
    remedy = say(
        "取消表头的合并，把“赞成”“不赞成”“弃权”移到票数那几列（{cells}），画正字的列表头写“正字”，再删去第{row}行",
        cells=figures,
        row=grid.row_number(block.row + 1),
    )
    return error("T372", grid.place(block.row), say("“{heading}”的表头分成了两行", heading="赞成"), remedy)


def _small_table(grid: Grid, block: Block) -> Problem | None:
    """Refuse names with approvals alone to the right of the last team (T376): they would count for nobody."""
    texts = grid.row_texts(block.row)
    names = max((at for at, text in enumerate(texts) if kind_of(text) == "person"), default=0)
    beside = texts[names:] if names > max(block.columns.values()) else ()
    if votes_column(beside) is None or "oppose" in map(figure_of, beside):
        return None
    remedy = say("是另选他人的，紧接着候选人写一行“另选他人”，下面每人一行；是另一个组的，补上“不赞成”一列")
    return error("T376", grid.place(block.row, names), say("计票单右边还有一张只有姓名和得票的表"), remedy)


def _in_halves(grid: Grid, blocks: Sequence[Block], contest: Contest) -> Problem | None:
    """Refuse one list of candidates that goes on beside itself (T376): it would be taken for two teams."""
    if len(blocks) < 2 or blocks[0].row != blocks[1].row:
        return None
    left, right = ({find_person(name, keys_of(contest)) for name in candidates_of(grid, one)} for one in blocks)
    if left & right or left | right != {*range(len(contest.candidates))} or not (left and right):
        return None
    where = grid.place(blocks[1].row, blocks[1].columns["person"])
    return error(
        "T376", where, say("候选人分成了左右两栏"), say("把右边一栏的各行移到左边最后一名候选人的下面，删去右边的表头")
    )


def _numbers_once(grid: Grid, blocks: Sequence[Block]) -> Problem | None:
    """Refuse teams side by side of which only the first seems to have numbers of ballots (T372), the hall's."""
    beside = [one for one in blocks[1:] if one.row == blocks[0].row and _filled(grid, one)]
    if not beside or not has_numbers(grid, blocks[0]) or any(has_numbers(grid, one) for one in beside):
        return None
    found = say("几个组并排，这一组起没有自己的领回、有效、无效张数，票数无法核对")
    remedy = say("在那三行里，每组“赞成”的一列填这个组的张数；只有全场张数的，只留合计的几列")
    return error("T372", grid.place(beside[0].row, beside[0].columns["approve"]), found, remedy, "I4")


def _behind_ballots(grid: Grid, block: Block, setting: Setting) -> bool:
    """Whether single ballots stand in the rows of the people and their figures, which then only add them up."""
    between = range(block.columns["person"] + 1, min(at for kind, at in block.columns.items() if kind != "person"))
    numbered = (at for at in range(between.stop, grid.columns) if any(map(str.isdecimal, grid.text(block.row, at))))
    rows = range(block.row + 1, block.end)[:WITHIN]
    columns = [{grid.text(row, at).strip() for row in rows} for at in islice(chain(between, numbered), WITHIN)]
    if sum({"1"} <= texts <= {"", "0", "1"} for texts in columns) >= _TICKED:
        return True
    legend, foreign = setting.method.legend, setting.method.foreign_marks
    signs = (
        any(text and not text.isdecimal() and read_mark(text, legend, foreign) is not None for text in texts)
        for texts in columns
    )
    return sum(signs) >= _BALLOTS


def _votes_alone(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Refuse candidates with a number of votes beside each: neither single ballots nor all that is to be tested."""
    for row in grid.rows_with(lambda text: kind_of(text) == "person", WITHIN, digits=False):
        kinds = [*map(kind_of, grid.row_texts(row))]
        person = kinds.index("person")
        if "number" in kinds[:person]:  # figures beside ballots
            continue
        people = grid.column_texts(person, row + 1)
        contest = best_contest(people, contests)
        if contest is None:
            continue
        keys = keys_of(contest)
        lines = [at for at, text in enumerate(people, row + 1) if find_person(text, keys) is not None]
        beside = [at for at in range(person + 1, grid.columns) if not _OF_THE_OUTCOME.search(grid.text(row, at))]
        beside = [at for at in beside if grid.text(row, at).strip() not in PERSONAL]
        cells = {text.strip() for at in lines for text in map(grid.row_texts(at).__getitem__, beside) if text.strip()}
        cells = {(in_figures(text) if "正" in text else text).removesuffix("票").strip() for text in cells}
        legend, foreign = setting.method.legend, setting.method.foreign_marks
        numbers = [text for text in cells if len(text) < 10 and text.isdecimal()]
        mostly = figure_of(grid.text(row, person + 1)) == "approve" and 2 * len(numbers) > len(cells)  # one may be 30+2
        if (mostly or len(numbers) == len(cells)) and any(
            int(number[:20]) > 1 and read_mark(number, legend, foreign) is None for number in numbers
        ):
            return [Part(contest, "tally-sheet", problems=(_only_votes(grid, row, person),))]
    return []


def _outside(grid: Grid, blocks: Sequence[Block], contests: Sequence[Contest]) -> list[Problem]:
    """Refuse rows of candidates that are no team's, because nobody reads the headings over them."""
    inside = {row for block in blocks for row in range(block.row, block.end)}
    people = {block.columns["person"] for block in blocks}
    keys = {key: 0 for contest in contests for key in keys_of(contest)}
    lost = [
        (row, column)
        for row in range(blocks[0].row, grid.rows)
        for column in people
        if row not in inside and find_person(grid.text(row, column), keys) is not None
    ]
    found, remedy = say("这一行是候选人，却不在哪一组的表里"), say("这一组的表头写：候选人姓名、赞成、不赞成、弃权")
    return each(lost, lambda at: error("T376", grid.place(*at), found, remedy))


def _team_again(grid: Grid, block: Block, team: str) -> Problem:
    return error(
        "T322",
        grid.place(block.row),
        say("{team}的计票单在 {first} 已有一份", team=team, first=grid.place()),
        say("是副本的，删去；是另一个组的，改正组别"),
    )


def _only_votes(grid: Grid, row: int, person: int) -> Problem:
    return error(
        "T319",
        grid.place(row, person),
        say("这张表是各人的票数：不是逐张选票，也认不出计票单的“赞成”“不赞成”两列，无法核对"),
        say("录入逐张选票；或用计票单：表头写 候选人姓名、赞成、不赞成、弃权，再写明每组领回、有效、无效几张"),
        "I2",
    )


def _other_sum(grid: Grid, block: Block) -> list[Problem]:
    """Warn where a row 合计 under the people nearly adds up their approvals (T857): one was mistyped or left out."""
    column = block.columns.get("approve")
    added, candidates = 0, None
    for row in range(block.row + 1, min(block.end + 2, grid.rows)) if column is not None else ():
        text = grid.text(row, column or 0).strip()
        figure = int(text) if text.isdecimal() and len(text) < 10 else 0
        if is_sum(called(grid, block, row)):
            of_others = candidates is not None and 0 < 2 * figure < candidates  # it adds up those written in
            added -= (candidates or 0) if of_others else 0
            near = -added <= 20 * (figure - added) <= (3 if candidates is None else 1) * added
            if figure != added and (of_others or near) and not grid.formulas:
                found = say("合计写的是{told}，上面各人的赞成票加起来是{total}", told=figure, total=added)
                return [warning("T857", grid.place(row, column), found, CHECK_THE_TALLY_SHEET)]
            break
        if candidates is None and WRITE_INS.fullmatch(folded(called(grid, block, row))):
            candidates = added
        else:
            added += figure
    return []


def _filled(grid: Grid, block: Block) -> bool:
    columns = [at for kind, at in block.columns.items() if kind in FIGURES]
    return any(grid.text(row, at).strip() for row in range(block.row + 1, block.end) for at in columns)


def _contest(grid: Grid, block: Block, people: Sequence[str], contests: Sequence[Contest]) -> Contest | None:
    for row in range(block.top, block.row):
        for text in block.own(grid.row_texts(row)):
            if (found := named_contest(text, contests)) is not None:
                return found
    return best_contest(people, contests) or (contests[0] if len(contests) == 1 else None)


def _unseen(grid: Grid) -> Problem:
    return warning(
        "T378",
        grid.place(),
        say("这是计票单，只有各组的合计数；程序没有看到逐张选票，超选和存疑的票没有核对"),
        say("请监票人保存各组选票和计票单，以备复核"),
    )
