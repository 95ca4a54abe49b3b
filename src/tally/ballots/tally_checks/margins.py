"""What stands in the margin of a team's figures on a tally sheet (计票单): a second count, a checker's word.

Both may be there for one team or one person only, so each cell is held against the figures of its own row.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from tally.ballots.by_hand.results import REMEDY
from tally.ballots.hand_spellings import in_figures
from tally.ballots.heading_words import folded
from tally.ballots.layouts.tallies.tally_blocks import FIGURES, IN_STROKES
from tally.ballots.layouts.tallies.tally_cells import figure_in
from tally.ballots.layouts.tallies.team_names import COUNTED_AGAIN
from tally.ballots.tally_checks.check_figures import out_of_step
from tally.ballots.tally_checks.summary import Cell, cells_by_place, summary_of
from tally.ballots.tally_checks.team_figures import team_figures
from tally.ballots.unfollowed.harmless import is_harmless
from tally.ballots.unfollowed.routine_words import is_routine
from tally.domain.count import Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.names.brackets import describes
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

Row = Mapping[str, Cell]
"""Where one candidate's figures stand, by answer."""

_AGAIN = regex(f"{COUNTED_AGAIN}|唱票|正字|[划画]记|核对|手工")
_NO_APPROVALS = regex("不赞成|不同意|反对|弃权|无效|序|名次|排名|率|比|累|[合总共]计|汇总|年|龄")
_FOR_REMARKS = regex(f"|备注|说明|意见|核对|{COUNTED_AGAIN}")
_OUTCOME = regex("[当落入候]选|差额?[下掉]?|淘汰|过半|[连新留]任|递补|[是否无]|[-—－/√✓✔★]+")
_WITHDRAWS, _TICKS = regex("退[出选]|放弃|取消"), frozenset("√✓✔是")
_DOUBT = regex("[?？!！×✗↔⇄⇆*＊]")
_PARKED = regex(r"(待\w{1,2}|存疑|有疑|疑[问难义]|争议|未[定计唱录]入?|暂\w{1,2})的?(?:选?票)?(?:张?数)?[:：]?(\d*)张?")
_NOT_VOID = regex(r"(?<!部分)(?:无效|废)票?数?\W*\d+张?\W*(其中\W*(?:部分无效|另选|弃权)\w{0,3}?\W*[1-9]\d*)")
_RULED_VALID = regex(r"(无效|废)票?\W?[1-9一二两三四五]\d*张[^。;；\d]{0,16}(裁定|认定|复[核议]|改判)均?都?[为是]?有效")
_VOTES_OF = regex(
    r"([^\W\d]{2,8}?)(?:的?(?:赞成票?|得票?)数?)?(?:应?[为是]|改为)?[:：]?(\d{1,6})(?:票|(?<=[:：]\d\d)$)"
)
_LONGEST = 200  # characters of a note
_SHORT = 2  # characters; what is longer is a note, which `unread_words` shows


def tally_margins(grid: Grid, piles: Sequence[Tallied], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of a second count that gives a candidate another figure (T857), of a short word beside one, and of ballots
    that still wait for a ruling (T885)."""
    cells = cells_by_place(grid)
    read = {cells[where][1] for pile in piles for (who, _), where in pile.places.items() if who and where in cells}
    for pile in piles:
        contest = next(contest for contest in contests if contest.id == pile.contest)
        people = contest.candidates
        places = {who.name: [(kind, pile.places.get((who.key, kind), "")) for kind in FIGURES] for who in people}
        others = {name: [("approve", pile.places[key, "approve"])] for key, name in pile.count.spellings.items()}
        places = others | places
        rows = {name: {kind: cells[at] for kind, at in own if at in cells} for name, own in places.items()}
        if all("approve" in row for row in rows.values()):
            head = min(row["approve"][0] for row in rows.values()) - 1
            margin = _margin(grid, head, rows.values(), read)
            yield from (
                team_figures(summary, contest.seats)
                if (summary := summary_of(grid, pile, contest, cells, margin))
                else ()
            )
            for column in margin:
                printed = {who.name: rows[who.name] for who in people}
                yield from [*_of_a_column(grid, rows, head, column)] or _worked_out(grid, printed, head, column, pile)
            yield from _other_strokes(grid, {name: rows[name]["approve"] for name in others})
    yield from (*_parked(grid), *_among_the_void(grid), *_ruled_valid(grid, piles), *_noted(grid, piles, contests))


def _other_strokes(grid: Grid, cells: Mapping[str, Cell]) -> Iterator[Problem]:
    """Warn where the strokes of somebody written in, who may have columns of their own, are not the figure read."""
    for name, (row, column) in cells.items():
        strokes = [in_figures(text.strip()) for text in grid.row_texts(row)[:column] if "正" in text and text != name]
        noted = [int(text[:-1]) for text in strokes if text[:-1].isdecimal()]
        if len(noted) == 1 and noted[0] != (typed := figure_in(grid.text(row, column))):
            found = say("这里{name}是{noted}票，录入的是{typed}票", name=name, noted=noted[0], typed=typed)
            yield warning("T857", grid.place(row, column), found, REMEDY)


def _margin(grid: Grid, head: int, rows: Iterable[Row], read: set[int]) -> list[int]:
    """Return the columns of a team that were not read. Where teams stand side by side, nobody can tell whose."""
    own = {column for row in rows for _, column in row.values()}
    return [column for column in range(grid.columns) if column not in own] if read <= own and head >= 0 else []


def _of_a_column(grid: Grid, rows: Mapping[str, Row], head: int, column: int) -> Iterator[Problem]:
    heading = folded(IN_STROKES.sub("正字", grid.text(head, column)))
    texts = {name: text for name, row in rows.items() if (text := grid.text(row["approve"][0], column).strip())}
    figures = {name: in_figures(text).removesuffix("票") for name, text in texts.items()}
    noted = {name: int(text) for name, text in figures.items() if text.isdecimal() and len(text) < 10}
    typed = {kind: {name: _figure(grid, rows[name], kind) for name in noted} for kind in FIGURES}
    if _counts_approvals(heading, noted, typed):
        for name in [name for name in noted if noted[name] != typed["approve"][name]][:1]:
            found = say(
                "这里{name}是{noted}票，录入的是{typed}票", name=name, noted=noted[name], typed=typed["approve"][name]
            )
            yield warning("T857", grid.place(rows[name]["approve"][0], column), found, REMEDY)
    for name in [name for name in texts if _WITHDRAWS.search(heading) and texts[name] in _TICKS][:1]:
        found = say("{name}的票数旁边写着“{text}”，照写的数计入", name=name, text=f"{heading}：{texts[name]}")
        where = grid.place(rows[name]["approve"][0], column)
        yield warning("T885", where, found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))
    if _FOR_REMARKS.fullmatch(heading):
        for name in [name for name, text in texts.items() if name not in noted and _objects(text)][:1]:
            found = say("{name}的票数旁边写着“{text}”，照写的数计入", name=name, text=texts[name])
            where = grid.place(rows[name]["approve"][0], column)
            yield warning("T885", where, found, say("对这个数有疑问的，重新数；没有的，不用改"))


def _worked_out(grid: Grid, rows: Mapping[str, Row], head: int, column: int, pile: Tallied) -> Iterator[Problem]:
    """Warn of a column that goes with the votes in all rows but one or two (T857), and of 序号 that were moved while
    the names stayed in the ballot's order (T219)."""
    lines, heading = [row["approve"][0] for row in rows.values()], folded(grid.text(head, column))
    texts = [in_figures(grid.text(line, column).strip()).removesuffix("票") for line in lines]
    in_order = [str(at + 1) for at in range(len(lines))]
    if heading == "序号" and lines == sorted(lines) and texts != in_order and {*texts} == {*in_order}:
        found = say("序号乱了，姓名还是选票上的次序；已照姓名计")
        yield warning("T219", grid.place(head, column), found, CHECK_THE_TALLY_SHEET)
    votes = {kind: {name: _figure(grid, row, kind) for name, row in rows.items()} for kind in FIGURES}
    votes["others"] = {name: pile.count.valid - got for name, got in votes["approve"].items()}
    if name := out_of_step(dict(zip(rows, texts, strict=True)), votes, pile.count.valid):
        found = say("这一列别人的数都与票数相符，{name}的不符", name=name)
        yield warning("T857", grid.place(rows[name]["approve"][0], column), found, CHECK_THE_TALLY_SHEET)


def _figure(grid: Grid, row: Row, kind: str) -> int:
    return figure_in(grid.text(*row[kind])) if kind in row else 0


def _counts_approvals(heading: str, noted: Mapping[str, int], typed: Mapping[str, Mapping[str, int]]) -> bool:
    """Whether figures are this team's approvals once more: most agree, or they are called so and are not far more,
    as those of all teams together are. One or two that equal the votes against may just show the slip."""
    same = {kind: sum(noted[name] == own[name] for name in noted) for kind, own in typed.items()}
    if _NO_APPROVALS.search(heading) or max(same.values()) > max(same["approve"], 2):
        return False
    near = same["approve"] > 0 or sum(noted.values()) < 2 * sum(typed["approve"].values())
    return 2 * same["approve"] > len(noted) or (near and _AGAIN.search(heading) is not None)


def _objects(text: str) -> bool:
    known = _OUTCOME.fullmatch(text) or describes(text) or is_routine(text) or is_harmless(text)
    return len(text) <= _SHORT and bool(_DOUBT.search(text) or not known)


def _parked(grid: Grid) -> Iterator[Problem]:
    """Warn of a number of ballots that are called undecided, in the label's cell, behind it or below it."""
    for row in grid.rows_with(lambda text: _PARKED.search(folded(text)) is not None, grid.rows):
        texts = [*map(folded, grid.row_texts(row)), ""]
        for column, said in enumerate(map(_PARKED.search, texts)):
            if said and said.end() == len(texts[column]):
                number = (said[2] or texts[column + 1] or grid.text(row + 1, column).strip()).removesuffix("张")
                if number.isdecimal() and number.strip("0"):
                    found = say("这里写着“{text}”：这些票还没有定", text=f"{said[1]} {number[:9]}")
                    remedy = say("由监票人裁定，有效的补计进各人的票数；已经计好的，不用改")
                    yield warning("T885", grid.place(row, column), found, remedy)
                    return


def _among_the_void(grid: Grid) -> Iterator[Problem]:
    """Warn where the void ballots are said to include such as count, wholly or for the other candidates."""
    if any("其中" in grid.texts[code] for code in grid.texts.words):
        whole = " ".join(text for row in range(grid.rows) for text in grid.row_texts(row) if text)
        if said := _NOT_VOID.search(whole):
            found = say("无效票后面写着“{text}”：这样的票一般不是整票无效", text=said[1][:20])
            remedy = say("由监票人裁定，有效的补计进各人的票数；已经计好的，不用改")
            yield warning("T885", grid.place(), found, remedy)


def _ruled_valid(grid: Grid, piles: Sequence[Tallied]) -> Iterator[Problem]:
    """Warn where ballots that stand as void are said to have been ruled valid."""
    words = map(grid.texts.__getitem__, grid.texts.words) if any(pile.count.invalid for pile in piles) else ()
    for text in [text for text in words if _RULED_VALID.search(text[:_LONGEST])][:1]:
        found = say("这里写着“{note}”，计票时没有照它改", note=text.strip()[:50])
        yield warning("T885", grid.place(), found, say("由监票人裁定，有效的补计进各人的票数；已经计好的，不用改"))


def _noted(grid: Grid, piles: Sequence[Tallied], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of a note that gives somebody a number of votes which is none of that person's on this sheet."""
    known: dict[str, set[int]] = defaultdict(set)
    for contest in contests:
        counts = [pile.count for pile in piles if pile.contest == contest.id]
        for count in (*counts, sum(counts[1:], counts[0])) if counts else ():
            for who, own in zip(contest.candidates, count.candidates, strict=True):
                known[who.key] |= {own.approve}
            for key, votes in count.write_ins.items():
                known[key] |= {votes}
    others = {who.key for contest in contests for who in contest.candidates} - {*known}
    most = sum(pile.count.valid for pile in piles)  # greater numbers are of all teams
    for text in map(grid.texts.__getitem__, grid.texts.words):
        for said in _VOTES_OF.finditer("".join(text[:_LONGEST].split())):
            named = [key for key in known if said[1].endswith(key)]
            name = said[1].rpartition("人")[2]
            stranger = ("另选" in text or said[0] == said.string) and is_likely_name(name) and name not in others
            if (
                (named or stranger)
                and 0 < int(said[2]) <= most
                and not any(int(said[2]) in known[key] for key in named)
            ):
                found = say("这里写着“{note}”，计票时没有照它改", note=text.strip()[:50])
                yield warning("T885", grid.place(), found, CHECK_THE_TALLY_SHEET)
                return
