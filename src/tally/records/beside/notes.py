"""Notes outside the ballot files (别处的话) that speak of a ballot, or against somebody who is elected.

People write where they happen to be: into a text file, behind `#` in the settings, round the list of candidates.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.by_hand.figures import noted_for_each
from tally.ballots.by_hand.labels import VOTES, is_other_list
from tally.ballots.by_hand.results import REMEDY
from tally.ballots.layouts.layout import kind_of
from tally.ballots.other_team import teams_named
from tally.ballots.remarks import speaks_of_ballots
from tally.ballots.rulings.rulings_file import looks_like_rulings
from tally.ballots.unfollowed.pointed_notes import of_a_ballot
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.regex import regex
from tally.folder.bars import bar
from tally.folder.roster import ROSTER
from tally.names.normalise import name_key
from tally.records.beside.other_candidates import A_LIST, OF_OTHERS, is_against, short_lines
from tally.records.beside.recorded_count import MOST_FILES
from tally.records.vote_chain import seen_from
from tally.sheets.grid import Grid
from tally.sheets.small_files import is_small
from tally.sheets.table import Flaw
from tally.sheets.workbook import open_workbook

_ROWS, _HEADINGS = 1000, 5
_A_RULING = regex(  # a line of rulings.toml that has kept its #, or one in words
    r"\s*(ballot\s*=|[A-Za-z甲乙丙丁]?-?\d+([、，,]\w?-?\d+)*号?\W?(作废|无效|不[算计]|有记号|撕))"
)
_A_ROSTER = regex(r"(roster|(?!.*候选).*名册).*\.xls.?")
_README, _A_NUMBER = "README.md", regex(r"(?<!\d)\d{1,6}(?=[、，,\d]{0,40}号)")
_STILL_TO_DO = regex(  # in a comment
    r"\d号?(选?票)?(也?一样|同上|同样处理)|还有\d+([、,，]\d+)*号?\s*$|张[^。]{0,8}还没有?[写录]|[少多]算了?\d+票"
)
_NOT_TO_COUNT = regex(r"\d号.{0,20}(不算|不计|作废|无效|废票)")


def notes_beside(record: Mapping[str, Any], folder: Path, *, outside: bool = False) -> Iterator[Problem]:
    """Warn of the first such note in each file and of another list that lacks or strikes out somebody elected
    (T885), and of somebody elected whose row is hidden (T279). Only whoever counts looks `outside` the folder."""
    elected = ["".join(name.split()) for contest in record["contests"] for name in contest["outcome"]["elected"]]
    ruled = {str(ruling["ballot"]) for ruling in record.get("rulings", ())}
    roles = {folder / file["path"]: file["role"] for file in record["inputs"]}
    texts = sorted({*folder.glob("*.txt")} - {*roles})[:MOST_FILES] + sorted(folder.glob("*.toml"))
    for path in (*texts, *(_beside_the_ballots(roles, folder) if outside else ())):
        with suppress(OSError):
            notes = (line for line in short_lines(path) if ruled.isdisjoint(re.findall(r"\d+", line)))
            told = [note for note in notes if is_against(note, elected) or of_a_ballot(note) or _A_RULING.match(note)]
            told = told or [*filter(_STILL_TO_DO.search, short_lines(path) if path.suffix == ".toml" else ())]
            yield from _said(path.name if path in texts else seen_from(path, folder), told)
    with suppress(OSError):
        yield from _said(_README, _added_to_the_readme(record, folder, elected, ruled))
    for path in sorted(folder.glob("*号*票*")):  # a photograph of a ballot, with what is wrong with it for a name
        named = any(name in path.stem for name in elected) or speaks_of_ballots(path.stem)
        if named and ruled.isdisjoint(re.findall(r"\d+", path.stem)) and of_a_ballot(path.stem):
            yield from _said(path.name, [path.stem])
    for name in (path.name for path, role in roles.items() if role == "ballots" and _NOT_TO_COUNT.search(path.stem)):
        yield from _said(name, [name] if "箱" not in name and ruled.isdisjoint(re.findall(r"\d+", name)) else [])
    rosters = dict.fromkeys(sorted(folder.glob("*名册*.xls*"))[:MOST_FILES], "")  # only roster.xlsx is read as one
    rosters |= dict.fromkeys(folder.glob(ROSTER), "")  # which is no input while it has only the sheet 班子
    lists = (path for path in sorted(folder.glob("[!~.]*")) if A_LIST.fullmatch(path.name) and path not in roles)
    rosters |= dict.fromkeys([*lists][:MOST_FILES], "candidates")
    for path, role in (rosters | roles).items():
        with suppress(Problems, OSError):
            if (role in ("candidates", "roster") or path not in roles) and is_small(path):
                yield from _in_a_list(path, elected, record["contests"] if role == "candidates" else ())


def _added_to_the_readme(record: Mapping[str, Any], folder: Path, elected: Sequence[str], ruled: set[str]) -> list[str]:
    """Return the lines on single ballots, or on somebody's leaving, in the text that came with the folder."""
    names = [who["name"] for contest in record["contests"] for who in contest["candidates"]]
    lines = (line for line in short_lines(folder / _README) if ruled.isdisjoint(_A_NUMBER.findall(line)))
    return [
        line
        for line in lines
        if "`tally count" not in line  # the program's own, in which a file may be called 1号票箱
        if is_against(line, elected) or (_A_NUMBER.search(line) and any(word in line for word in ("票", *names)))
    ]


def _beside_the_ballots(roles: Mapping[Path, str], folder: Path) -> list[Path]:
    """Return the texts beside ballots that lie outside the election's folder, as on a memory stick."""
    ballots = {path.resolve() for path, role in roles.items() if role == "ballots"}
    rooms = {path.parent for path in ballots if not path.is_relative_to(folder.resolve())}
    return sorted({path for room in rooms for path in room.glob("[!~.]*.txt")} - ballots)[:MOST_FILES]


def notes_left_behind(files: Collection[Path], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of rosters, and of notes on single ballots or against candidates, beside files that are copied into a new
    folder: no count will see them (T885)."""
    names = [who.key for contest in contests for who in contest.candidates]
    beside = sorted({path for file in files for path in file.parent.glob("[!~.]*")} - {*files})
    for path in [path for path in beside if path.suffix == ".txt"][:MOST_FILES]:
        with suppress(OSError):
            lines = [*short_lines(path)]
            yield from _said(str(path), [*filter(of_a_ballot, lines)])
            if any(is_against(line, names) for line in lines):  # it may tell of an illness, so it is not quoted
                yield _left_behind(path)
    for path in [path for path in beside if _A_ROSTER.fullmatch(path.name)][:1]:
        remedy = say("要照它核对被选举权的，把它作为第一张工作表放进选举目录的 roster.xlsx")
        yield warning("T885", str(path), say("这个文件像是名册，没有复制到选举目录"), remedy)
    for path in [path for path in beside if A_LIST.fullmatch(path.name)][:MOST_FILES]:
        with suppress(Problems, OSError):
            if is_small(path) and any(_in_a_list(path, names, ())):
                yield _left_behind(path)


def _left_behind(path: Path) -> Problem:
    found = say("这个文件可能写着有候选人退出，或划掉了他；它没有复制到选举目录")
    return warning("T885", str(path), found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))


def teams_left_behind(files: Collection[Path]) -> Iterator[Problem]:
    """Warn of files beside such files that are called after a team of which none was copied (T873)."""
    given = {team for file in files for team in teams_named(file.stem)}
    beside = {path for file in files if given for path in file.parent.glob(f"[!~.]*{file.suffix}")}
    for path in [path for path in sorted(beside) if teams_named(path.stem) - given][:MOST_FILES]:
        found = say("这个文件像是另一个组的录入表，没有复制到选举目录")
        yield warning("T873", str(path), found, say("是这次选举的，放进选举目录，和其他录入表一起计票"))


def hand_counts_left_behind(files: Collection[Path], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of workbooks with votes for each candidate, or with 票号, beside such files: no count will be held against
    them (T885)."""
    for path in sorted({path for file in files for path in file.parent.glob("[!~.]*.xls*")} - {*files})[:MOST_FILES]:
        with suppress(Problems, OSError):
            if is_small(path):
                book = open_workbook(path, str(path))
                grids = [grid for grid in map(book.grid, book.sheet_names[:MOST_FILES]) if not is_other_list(grid)]
                noted = (one for grid in grids for contest in contests for one in noted_for_each(grid, contest))
                if any(one.figures and (one.heading in VOTES or one.kind == "approve") for one in noted):
                    found = say("这个文件里有各人的票数，没有复制到选举目录")
                    yield warning("T885", str(path), found, say("是手工数的，放进选举目录，计票时就会核对"))
                elif any(map(_lists_ballots, grids)):
                    found = say("这个文件里列着票号，没有复制到选举目录")
                    remedy = say("是别的组的选票、更正或无效票登记的，放进选举目录，计票时就会核对")
                    yield warning("T885", str(path), found, remedy)


def _lists_ballots(grid: Grid) -> bool:
    """Whether a number stands under the heading 票号."""
    heads = grid.rows_with("票号".__eq__, _HEADINGS, digits=False)
    return any(grid.text(row + 1, grid.row_texts(row).index("票号")).strip().isdecimal() for row in heads)


def _in_a_list(path: Path, elected: Sequence[str], contests: Sequence[Mapping[str, Any]]) -> Iterator[Problem]:
    """Look through a workbook of people; `contests` are given where it holds their candidates."""
    workbook = open_workbook(path, path.name)
    for grid in map(workbook.grid, workbook.sheet_names[:MOST_FILES]):
        rows = [["".join(text.split()) for text in grid.row_texts(row) if text] for row in range(min(grid.rows, _ROWS))]
        notes = [" ".join([grid.sheet, *(text for text in row if len(row) < 3 or len(text) <= 20)]) for row in rows]
        against = [note for note in (*notes, *grid.margins) if is_against(note, elected)]
        yield from _said(grid.place(), against if contests else [_name_and_bar(note, elected) for note in against])
        if looks_like_rulings(grid):
            yield warning("T511", grid.place(), say("表头像是裁定，没有读入"), say("要照它计的，写进 rulings.toml"))
        hidden = tuple(text for at, row in enumerate(rows) if at in grid.hidden_rows for text in row if text in elected)
        if hidden and contests:
            found = say("{names}在名单里被隐藏了，仍算候选人，已经当选", names=hidden)
            yield warning("T279", grid.place(), found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))
        struck = ("".join(grid.text(*at).split()) for at, flaw in sorted(grid.flaws.items()) if flaw is Flaw.STRUCK)
        if names := tuple(name for name in struck if name in elected and not OF_OTHERS.search(grid.sheet)):
            found = say("{names}在这张表里被划掉了；计票没有照它，已经当选", names=names)
            yield warning("T885", grid.place(), found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))
        yield from (one for contest in contests for one in _other_votes(grid, contest))
        if not OF_OTHERS.search(grid.sheet) and (gone := _left_out({text for row in rows for text in row}, contests)):
            found = say("这张表也列着候选人，却没有{names}；计票没有照它，已经当选", names=gone)
            yield warning("T885", grid.place(), found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))


def _name_and_bar(note: str, elected: Sequence[str]) -> str:
    """Return no more of a roster's row than these, where it has a bar."""
    return " ".join([*(name for name in elected if name in note), words]) if (words := bar(note)) else note


def _heads_votes(text: str) -> bool:
    return text in VOTES or kind_of(text.removesuffix("数")) == "approve"


def _other_votes(grid: Grid, contest: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn where a list has about as many votes as were counted, and more for a loser than for a winner (T857)."""
    for head in () if "酝酿" in grid.sheet else grid.rows_with(_heads_votes, _HEADINGS, digits=False)[:1]:
        column = next(at for at, text in enumerate(grid.row_texts(head)) if _heads_votes(text))
        rows = (
            row for row in range(head + 1, min(grid.rows, _ROWS)) if re.fullmatch(r"\d{1,9}", grid.text(row, column))
        )
        noted = {name_key(text[:20]): int(grid.text(row, column)) for row in rows for text in grid.row_texts(row)}
        people = [(noted.get(name_key(who["name"]), -1), who) for who in contest["candidates"]]
        counted = sum(who["approve"] for _, who in people)
        least = min((votes for votes, who in people if who["elected"]), default=0)
        if least >= 0 and 10 * abs(sum(votes for votes, _ in people) - counted) <= counted:
            for votes, who in [(votes, who) for votes, who in people if votes > least > 0 and not who["elected"]][:1]:
                figures = {"name": who["name"], "noted": votes, "typed": who["approve"]}
                found = say("这里{name}是{noted}票，录入的是{typed}票", **figures)
                yield warning("T857", grid.place(head, column), found, REMEDY)


def _left_out(listed: set[str], contests: Sequence[Mapping[str, Any]]) -> tuple[str, ...]:
    """Return who is elected and not on a list of nearly all candidates, enough for the seats, that is no contest's."""
    keys = {name_key(text) for text in listed if len(text) <= 20} if contests else ()
    lacking = [
        [who["name"] for who in contest["candidates"] if name_key(who["name"]) not in keys] for contest in contests
    ]
    return tuple(
        name
        for contest, names in zip(contests, lacking, strict=True)
        if all(lacking) and len(names) <= min(2, len(contest["candidates"]) - max(3, contest["places"]))
        for name in names
        if name in contest["outcome"]["elected"]
    )


def _said(where: str, notes: Sequence[str]) -> Iterator[Problem]:
    for note in notes[:1]:
        found = say("这里写着“{note}”，计票时没有照它改", note=note.strip()[:50])
        remedy = say(
            "关系到票怎样算的，改录符号、张数、另选他人或整票无效；有人退出的，写 withdrawn；只是记一笔的，不用改"
        )
        yield warning("T885", where, found, remedy)
