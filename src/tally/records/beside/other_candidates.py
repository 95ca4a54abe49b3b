"""Traces beside the list of candidates that fewer stand than it has (差额可能不够): a note, a later list.

Whoever leaves need not be a winner to matter. So these are asked wherever one candidate fewer would break the margin.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from tally.ballots.notes.other_seats import against_its_seats
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, place, warning
from tally.domain.regex import regex
from tally.folder.bars import surely_bars
from tally.folder.election import FILE
from tally.folder.leaving_words import speaks_against
from tally.folder.roster import ROSTER
from tally.folder.seats_said import out_of, to_elect
from tally.names.normalise import name_key
from tally.records.beside.lives import barred_in_lives
from tally.rules.candidate_surplus import Surplus, contest_surplus, still_standing, surplus_is_required
from tally.rules.rulebook import rule_book
from tally.sheets.annotations import annotates
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook

A_LIST = regex(r"(?i)(?!.*(初步|预备|推荐|预选|旧)).*(候选人|candidate).*\.(xlsx?|et|ods|csv)")
_ANY_LIST = regex(r"(?i)(?!.*(初步|预备|推荐|预选|旧|当选)).*(名单|批复|人选|选票|票样).*\.(xlsx?|et|ods|csv)")
_NO_LIST = regex("(?i)ballot|roster|ruling|录入|计票|[组箱点]|当选")  # in the name of a file
_A_DOCUMENT = regex("(?!.*(初步|预备|推荐|预选|旧|当选)).*候选人.*")  # that lists them
OF_OTHERS = regex("上一?届|[现连留]任|主席团|简[历介]")  # lists on which most candidates stand anyway
_EARLIER = regex("初步|预备|推荐|预选|[旧原]|前[)）]?$")
_FINAL = regex("定稿|终稿|最[终新]|正式|(调整|修改|批复)后")
_DROPPED = regex("withdrawn|不(选|参加)了|[去拿划删]掉")
_LEAVING = regex("退出|不再|取消")  # in the name of a file that may be of any kind: 某某退出选举的申请.pdf
_SEATS, _OF_THE_PAST = regex(r"(?m)^seats *= *(\d{1,6}) *#(.{1,80})"), regex("上[届次轮]|[原曾已]|此前|第.[次轮]")
_SHORT, _SMALL = 4096, 1 << 18  # bytes; a longer text is a speech or a method
_FILES, _FEW = 8, 2  # looked into; people whom a later list lacks
_HEADED_WITHIN = 8  # rows
_NAME = 20  # characters


def margin_in_doubt(election: Election, asked_about: Collection[str] = ()) -> Iterator[Problem]:
    """Warn of such traces (T885), but for people who are `asked_about` elsewhere, by key."""
    book, notes, lists = rule_book(election), dict(notes_in(election)), dict(_other_lists(election))
    keys = [name_key(who.name) for contest in election.contests for who in contest.candidates]
    texts = {name: "".join("".join(lines).split()) for name, lines in notes.items() if _A_DOCUMENT.fullmatch(name)}
    lists |= {name: {*filter(text.__contains__, keys)} for name, text in texts.items() if not OF_OTHERS.search(name)}
    if documents := sorted(election.folder.glob("[!~.]*.docx"))[:_FILES]:  # else no array library is loaded
        from tally.records.loose_texts import A_BALLOT_PAPER, on_leaving, text_of

        notes |= {path.name: on_leaving(path, election) for path in documents if not OF_OTHERS.search(path.stem)}
        final = [path for path in documents if _FINAL.search(path.stem) and _A_DOCUMENT.fullmatch(path.stem)]
        final += (path for path in documents if A_BALLOT_PAPER.fullmatch(path.stem))
        final += (path for path in documents if "批复" in path.stem and not OF_OTHERS.search(path.stem))
        lists |= {path.name: {*filter("".join(text_of(path).split()).__contains__, keys)} for path in final}
    for path in sorted(path for path in election.folder.glob("[!~.]*.*") if _LEAVING.search(path.stem))[:_FILES]:
        notes[path.name] = [*notes.get(path.name, ()), path.stem]
    yield from _seats_in_a_comment(election)
    for contest in election.contests:
        margin = contest_surplus(book, election, contest)
        if margin.holds and surplus_is_required(book, election, contest):
            spare = margin.candidates - margin.need_candidates
            yield from _fewer_nominated(contest, margin)
            row, words, by_their_lives = _by_their_lives(contest, election)
            barred = (ROSTER, _barred(contest, election)), (row, by_their_lives)
            for where, names in (*_gone(contest, notes, lists), *barred):
                if len(names) > spare and not any(name_key(name) in asked_about for name in names):
                    yield stands_no_longer(where, names, contest, margin, words if where == row else "")


def stands_no_longer(where: str, names: tuple[str, ...], contest: Contest, margin: Surplus, words: str = "") -> Problem:
    """Return that by a place, and perhaps by some `words` there, too few candidates are left (T885)."""
    found = say("照这里，{names}不再是{office}候选人，差额就不够了", names=names, office=contest.office)
    found = say("写着“{text}”：{found}", text=words, found=found) if words else found
    return warning("T885", where, found, say("退出的，写 withdrawn，再核对差额；没有退出的，不用改"), margin.rule)


def _fewer_nominated(contest: Contest, margin: Surplus) -> Iterator[Problem]:
    """Warn where the settings have fewer people nominated than are listed, and than the margin needs (T878)."""
    if (contest.nominated or margin.candidates) < min(margin.need_candidates, margin.candidates):
        facts = {"nominated": contest.nominated, "office": contest.office, "count": margin.candidates}
        found = say("写着提名了{nominated}人，{office}的名单上却有{count}名候选人", **facts)
        where = place(FILE, f"{contest.id}.nominated")
        yield warning("T878", where, found, say("对照选举办法，核对应选名额和候选人"))


def _seats_in_a_comment(election: Election) -> Iterator[Problem]:
    """Warn where the words behind `seats = 6` give other seats (T878): one of the two was mistyped."""
    with suppress(OSError):
        settings = (election.folder / FILE).read_text(encoding="utf-8-sig", errors="replace")[:_SMALL]
        tables = settings.split("[[contest]]")[1:]
        for contest, table in zip(election.contests, tables, strict=False):
            for seats, words in _SEATS.findall(table):
                if int(seats) == contest.seats and not _OF_THE_PAST.search(words):
                    yield from against_its_seats(
                        [*to_elect([words]), *out_of([words], len(contest.candidates))], FILE, contest
                    )


def lists_beside(
    ballots: Mapping[Path, Sequence[str]], election: Election, by_position: Sequence[Contest]
) -> Iterator[Problem]:
    """Warn where candidates were taken from the headings of `ballots`, and a list next to these has others (T894); or
    has in another order those whose marks may have been typed `by_position` (T219).

    With each file come its sheets without ballots; of the people in these the count itself speaks.
    """
    from tally.ballots.notes.other_people import other_list, other_order

    beside = {path for folder in {one.parent for one in ballots} for path in folder.glob("[!~.]*")} - {*ballots}
    lists = sorted(path for path in beside if A_LIST.fullmatch(path.name))[:_FILES]
    for path in (*lists, *[path for path, sheets in ballots.items() if sheets and by_position][:_FILES]):
        with suppress(Problems, OSError):
            if is_small(path):
                book, called = open_workbook(path, str(path)), "" if path in ballots else path.stem
                for grid in map(book.grid, ballots.get(path, book.sheet_names)[:_FILES]):
                    yield from other_list(grid, election, called) if called else ()
                    yield from (one for contest in by_position for one in other_order(grid, election, contest, called))


def _barred(contest: Contest, election: Election) -> tuple[str, ...]:
    """Return the candidates of whom the roster notes a bar where no rule reads it; a namesake may be another."""
    free = {who.key for who in election.people or () if not any(map(surely_bars, who.notes))}
    barred = {who.key for who in election.people or ()} - free - {*map(name_key, contest.eligible)}
    return tuple(who.name for who in still_standing(contest) if who.key in barred)


def _by_their_lives(contest: Contest, election: Election) -> tuple[str, str, tuple[str, ...]]:
    """Return the first row that bars its own candidate, its words, and all such candidates; not those whose remark
    was shown."""
    shown = {name_key(str(one.found.values.get("name"))) for one in election.remarks if one.code == "T279"}
    people = {who.key for who in still_standing(contest)} - shown - {*map(name_key, contest.eligible)}
    rows = {key: (where, words) for where, key, words in barred_in_lives(election, people)}
    return *next(iter(rows.values()), ("", "")), tuple(who.name for who in contest.candidates if who.key in rows)


def _gone(
    contest: Contest, notes: Mapping[str, Sequence[str]], lists: Mapping[str, Collection[str]]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each place with those who stand no longer by it. A list of no more people than seats is the team."""
    standing = [who.name for who in still_standing(contest)]
    for where, lines in notes.items():
        yield where, tuple(name for name in standing if any(is_against(line, [name]) for line in lines))
    for where, keys in lists.items():
        lacking = tuple(name for name in standing if name_key(name) not in keys)
        if (len(lacking) <= _FEW or _FINAL.search(where)) and len(standing) - len(lacking) > max(contest.seats, _FEW):
            yield where, lacking


def notes_in(election: Election) -> Iterator[tuple[str, list[str]]]:
    """Yield the short texts of the folder and the comments of its settings, by the name of their file."""
    for path in (*sorted(election.folder.glob("*.txt"))[:_FILES], election.folder / FILE):
        with suppress(OSError):
            yield path.name, short_lines(path)


def _other_lists(election: Election) -> Iterator[tuple[str, set[str]]]:
    """Yield the sheets beside those of the candidates, and those of other files so called, with their texts as keys."""
    own = {election.folder / file.path for file in election.inputs if file.role == "candidates"}
    others = sorted(path for path in election.folder.glob("[!~.]*") if A_LIST.fullmatch(path.name))
    read = {contest.office for contest in election.contests}
    perhaps = {*_perhaps_lists(election.folder)[:_FILES]} - own - {*others}
    perhaps |= (unnamed := {*_called_anything(election.folder)[:_FILES]} - own - {*others} - perhaps)
    people = {name_key(who.name) for contest in election.contests for who in contest.candidates}
    for path in sorted({*own, *others[:_FILES], *perhaps}):
        with suppress(Problems, OSError):
            if not is_small(path):
                continue
            shown = path.relative_to(election.folder).as_posix() if path in perhaps else path.name
            book = open_workbook(path, shown)
            for sheet in book.sheet_names[:_FILES]:
                if not (OF_OTHERS.search(sheet) or _EARLIER.search(sheet) or (path in own and sheet in read)):
                    rows = book.table(sheet).rows
                    called = path not in unnamed and _is_of_candidates(path.stem, sheet, rows, read)
                    if path not in perhaps or called or _is_a_version(path, rows, people):
                        texts = (text for row in rows for text in row if len(text) <= _NAME)
                        yield place(shown, sheet), {*map(name_key, texts)}


def _perhaps_lists(folder: Path) -> list[Path]:
    """Return the files that may list anybody, and those of candidates in a folder below that is no election's."""
    below = (path for path in folder.glob("[!~.]*/[!~.]*") if A_LIST.fullmatch(path.name) and path.parent.name != "out")
    named = (path for path in folder.glob("[!~.]*") if _ANY_LIST.fullmatch(path.name))
    return sorted((*named, *(path for path in below if not path.with_name(FILE).exists())))


def _called_anything(folder: Path) -> list[Path]:
    """Return the workbooks that are not called after ballots or the roster: a list is saved anew under any name."""
    return sorted(path for path in folder.glob("[!~.]*.xlsx") if not _NO_LIST.search(path.name))


def _is_a_version(path: Path, rows: Sequence[Sequence[str]], people: Collection[str]) -> bool:
    """Whether a sheet has a column 姓名 with nobody in it but some of the `people` (keys)."""
    head = next((at for at, row in enumerate(rows[:_HEADED_WITHIN]) if "姓名" in row), None)
    if head is None or OF_OTHERS.search(path.stem) or _EARLIER.search(path.stem) or "代表" in path.stem:
        return False
    cells = (text for row in rows[head + 1 :] for text in row[rows[head].index("姓名") :][:1])
    return all(name_key(text) in people or annotates(text) for text in cells if text.strip())


def _is_of_candidates(file: str, sheet: str, rows: Sequence[Sequence[str]], offices: Collection[str]) -> bool:
    """Whether a sheet is called a list of candidates, or its `file` the last list or their approval."""
    if ("名单" in file and _FINAL.search(file)) or ("批复" in file and not OF_OTHERS.search(file)):
        return True
    title = "".join(rows[0]) if rows else ""
    own = sheet in offices and "票" not in file  # a sheet so called there holds the ballots
    return (own or "候选人" in sheet + title) and not _EARLIER.search(title)


def short_lines(path: Path) -> list[str]:
    """Return the lines of a short text, and of settings the comments."""
    settings = path.suffix == ".toml"
    content = path.read_bytes() if path.is_file() and path.stat().st_size <= (_SMALL if settings else _SHORT) else b""
    for encoding in ("utf-8-sig", "gb18030", "utf-16"):
        with suppress(UnicodeError):
            return re.findall("#(.+)" if settings else ".+", content.decode(encoding))
    return []


def is_against(note: str, names: Sequence[str]) -> bool:
    """Whether a note says of one of these people that they stand no longer, or may not."""
    return any(name in note for name in names) and bool(_DROPPED.search(note) or speaks_against(note))
