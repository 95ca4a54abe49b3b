"""Recommendation slips (推荐票), read from their sheets as sets of names.

A sheet holds one post, a row one slip. Where there are several posts, the numbers given at the counting table join
the rows; they are used for that and forgotten: nothing later knows the order in which slips were entered.
"""

from __future__ import annotations

import hashlib
import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from tally.ballots.ballot_numbers import number_key
from tally.ballots.files.paths import SUFFIXES
from tally.ballots.of_one_name import counted_as_one
from tally.ballots.rulings.rulings_file import Rulings
from tally.before.groups import given_twice
from tally.before.recommend_file import FILE, Form, Recommendation
from tally.before.recommend_posts import Post
from tally.counting.piles import read_piles
from tally.domain.ballot import Batch, Choice, WriteIn
from tally.domain.election import Attendance, Contest, Election, Method
from tally.domain.frozen import frozen
from tally.domain.kinds import Kind, Stage
from tally.domain.legend import LEGENDS, Legend, Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, place
from tally.names.namesakes import contrary_notes
from tally.names.normalise import normalise
from tally.sheets.workbook import DELIMITED, open_workbook

TICK = Legend(approve=("○", "√"), oppose=(), abstain=("",))
_RETYPE = say("照推荐票改正这些格：推荐的填 √，没有推荐的留空；三种意见的照票上的符号填")
# Those of ballots name settings and rulings that only an election has.
_REMEDIES = {
    "T322": say("对照推荐票删去重复的行，补上漏录的那一摞"),
    "T339": _RETYPE,
    "T681": _RETYPE,
    "T512": say("是两个人的，把区别写进姓名里（如 大王建国、小王建国），再计一次"),
}
NOT_POSTS = frozenset({"说明", "填写说明", "裁定"})


@frozen
class Part:
    """What a slip says for one post: keys of those named and of those opposed, and whether it says anything at all."""

    named: frozenset[str] = frozenset()
    opposed: frozenset[str] = frozenset()
    marked: bool = False


@frozen
class Slip:
    """One slip: its parts in the order of the posts; `void` when a reason was written against the whole of it."""

    parts: tuple[Part, ...]
    void: bool = False


@frozen
class Pile:
    """The slips by group ("" without groups), how names are spelled, and everything to be said."""

    slips: Mapping[str, tuple[Slip, ...]]
    spellings: Mapping[str, str]
    files: tuple[str, ...]
    problems: tuple[Problem, ...]

    @property
    def collected(self) -> int:
        """Number of slips."""
        return sum(map(len, self.slips.values()))


def read_slips(recommendation: Recommendation, folder: Path) -> Pile:
    """Read the slips of every group.

    Problems besides those of ballot sheets: T351 a file given twice, T732 slips of several posts without numbers,
    T733 a slip that one post has and another lacks, T740 a sheet that is of no post, T741 a post without a sheet.
    """
    sources = {"": recommendation.form.slips} if recommendation.form.slips else {}
    sources |= {group.id: group.slips for group in recommendation.groups if group.slips}
    slips: dict[str, tuple[Slip, ...]] = {}
    spellings: dict[str, str] = {}
    files: list[str] = []
    written_in: list[WriteIn] = []
    problems = given_twice(folder, sources)
    for group, written in sources.items():
        paths = [str(folder / file) for file in written]
        try:
            problems += _strange_sheets(paths, recommendation.posts)
            read = read_piles(_questions(recommendation, folder), paths, keep=True, rulings=Rulings())
        except Problems as refused:
            problems += refused.problems
            continue
        files += [file.path for file in read.inputs]
        problems += [_of_slips(problem) for problem in read.problems]
        if errors_among(read.problems):
            continue
        batches = [[pile for pile in read.batches[post.id] if isinstance(pile, Batch)] for post in recommendation.posts]
        slips[group], found = _joined(batches, recommendation, spellings)
        written_in += (one for piles in batches for pile in piles for one in pile.write_ins)
        problems += found
    problems += () if any(one.code == "T512" for one in problems) else _of_one_name(written_in)
    return Pile(slips, spellings, tuple(sorted(files)), tuple(problems))


def _of_one_name(written_in: Iterable[WriteIn]) -> Iterator[Problem]:
    """Warn of a name whose notes may mean two people, 王建国（大） and 王建国（小） (T512)."""
    notes = defaultdict[str, set[str]](set)
    for one in written_in:
        notes[one.key].add(one.note)
    for key in sorted(notes):
        if contrary := contrary_notes(sorted(notes[key])):
            yield _of_slips(counted_as_one(FILE, key, contrary))


def digest(pile: Pile) -> str:
    """Return a hash of what all slips say together, the same in whatever order and groups they were entered."""
    lines = sorted(
        json.dumps(
            [slip.void, *([sorted(part.named), sorted(part.opposed), part.marked] for part in slip.parts)],
            ensure_ascii=False,
        )
        for slips in pile.slips.values()
        for slip in slips
    )
    return hashlib.sha256("\n".join(lines).encode("utf-8")).hexdigest()


def _of_slips(problem: Problem) -> Problem:
    """Return a problem of the ballots' reader as one of slips: the file it points to, and no word of ballots."""
    where = problem.place.replace("election.toml", FILE)
    if problem.code != "T352":
        return replace(problem, place=where, remedy=_REMEDIES.get(problem.code, problem.remedy))
    return error("T741", where, say("给出的文件里没有这个职位的工作表"), say("每个职位一张工作表，名称同 office 或 id"))


def _questions(recommendation: Recommendation, folder: Path) -> Election:
    """Return the posts as the reader of ballot sheets takes its questions; it elects nobody."""
    form = recommendation.form
    return Election(
        folder=folder,
        title=recommendation.title,
        unit=recommendation.unit,
        term="",
        date=recommendation.when,
        rules="",
        stage=Stage.FORMAL,
        mode="official",
        attendance=Attendance(recommendation.circle.entitled, recommendation.circle.present),
        method=Method(_legend(form), writein_unmarked="approve", writein_needs_oppose=False, ballot_order="given"),
        contests=tuple(
            Contest(
                post.id,
                post.office,
                Kind.DW,
                post.seats,
                post.listed,
                writein_boxes=0 if form.form == "list" else post.limit,
            )
            for post in recommendation.posts
        ),
    )


def _legend(form: Form) -> Legend:
    return LEGENDS[form.legend] if form.marks == "three" else TICK


def strange_sheets(
    file: str, sheets: Iterable[str], posts: Sequence[Post], known: Collection[str] = ()
) -> list[Problem]:
    """Refuse (T740) sheets that are of no post: what was recommended there would be lost without a word."""
    words = {word for post in posts for word in ("".join(post.office.split()), post.id)} | NOT_POSTS | set(known)
    return [
        error(
            "T740",
            place(file, sheet),
            say("没有“{sheet}”这个职位", sheet=sheet),
            say("改成 recommend.toml 里的职位名称：{offices}；不是推荐票的工作表请移走", offices=_offices(posts)),
        )
        for sheet in sheets
        if "".join(sheet.split()) not in words
    ]


def _strange_sheets(paths: Iterable[str], posts: Sequence[Post]) -> list[Problem]:
    return [
        problem
        for path in map(Path, paths)
        if path.is_file() and path.suffix.lower() in SUFFIXES - DELIMITED
        for problem in strange_sheets(path.name, open_workbook(path, path.name).sheet_names, posts)
    ]


def _offices(posts: Sequence[Post]) -> tuple[str, ...]:
    return tuple(post.office for post in posts)


def _joined(
    batches: Sequence[Sequence[Batch]], recommendation: Recommendation, spellings: dict[str, str]
) -> tuple[tuple[Slip, ...], list[Problem]]:
    """Join the rows of the posts' sheets to slips."""
    posts = recommendation.posts
    by_post: list[dict[int | str, tuple[Part, bool]]] = []
    problems = []
    for post, piles in zip(posts, batches, strict=True):
        rows: dict[int | str, tuple[Part, bool]] = {}
        for batch in piles:
            if batch.numbers is None and len(posts) > 1:
                problems.append(
                    error(
                        "T732",
                        batch.name,
                        say("几个职位分表录入，却没有“票号”一列"),
                        say("清点时给每张推荐票临时编号，各表都填“票号”；编号只用来对齐，不保留"),
                    )
                )
                continue
            for at, row in enumerate(_rows(batch, post, spellings)):
                key = f"{batch.name}#{at}" if batch.numbers is None else number_key(batch.numbers[at])
                rows[key] = row
        by_post.append(rows)
    if problems:
        return (), problems
    numbers = {number for rows in by_post for number in rows}
    for post, rows in zip(posts, by_post, strict=True):
        if missing := sorted(map(str, numbers - rows.keys())):
            problems.append(
                error(
                    "T733",
                    place(FILE, post.office),
                    say("{office}的录入表里没有票号：{numbers}", office=post.office, numbers=tuple(missing[:20])),
                    say("每张推荐票在每个职位的表里都占一行；这个职位空白的，备注写“空白票”"),
                )
            )
    if problems:
        return (), problems
    slips = [
        Slip(tuple(rows[number][0] for rows in by_post), any(rows[number][1] for rows in by_post)) for number in numbers
    ]
    return tuple(slips), []


def _rows(batch: Batch, post: Post, spellings: dict[str, str]) -> list[tuple[Part, bool]]:
    keys = [candidate.key for candidate in post.listed]
    spellings.update({candidate.key: candidate.name for candidate in post.listed})
    named: list[set[str]] = [set() for _ in range(batch.ballots)]
    opposed: list[set[str]] = [set() for _ in range(batch.ballots)]
    marked = [False] * batch.ballots
    for key, marks in zip(keys, batch.marks.tolist(), strict=True):
        for slip, mark in enumerate(marks):
            if mark == Mark.APPROVE:
                named[slip].add(key)
            elif mark == Mark.OPPOSE:
                opposed[slip].add(key)
            marked[slip] |= mark != Mark.ABSTAIN
    for write_in in batch.write_ins:
        marked[write_in.ballot] = True
        if write_in.key and write_in.choice in (Choice.UNMARKED, Choice.APPROVED):
            named[write_in.ballot].add(write_in.key)
            spelled = normalise(write_in.name).written
            spellings[write_in.key] = min(spelled, spellings.get(write_in.key, spelled))
    return [
        (Part(frozenset(names), frozenset(against), said), bool(void))
        for names, against, said, void in zip(named, opposed, marked, batch.void.tolist(), strict=True)
    ]
