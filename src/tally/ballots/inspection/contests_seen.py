"""Which contests (选票种类) ballot files hold, told from their headings where there is no election folder."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from pathlib import PurePath

from tally.ballots.guessing.people import candidates_named
from tally.ballots.inspection.files_seen import FileSeen, PartSeen, inspect_file
from tally.ballots.layouts.office_titles import committees_in, office_in
from tally.ballots.layouts.tallies.team_names import is_sum, sums_up
from tally.ballots.other_team import teams_named
from tally.domain.frozen import frozen
from tally.domain.kinds import Kind
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.offices import body_of, kind_named
from tally.domain.problem import Problem, error, place
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.names.variants import as_simplified
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import verify_margin
from tally.sheets.paths import SheetPath

_UNNAMED = regex(r"(Sheet|工作表) ?\d+|.*(续表?|[页箱]|副本|补录?|[上下]午[)）]?|[(（][续\d]+[)）]|委员?\d)\d*")
_OF_A_VOTE = regex("委|书记|长|主[席任]|代表(?!团)|[轮次]|预选|正式|演练")  # what else a sheet is called is a team
_OF_A_PAPER = regex("([党纪]委|票|(?<!代)表|单|录入|统计|候选人)$")  # nobody is elected 党委委员选票
_SOME_OF_IT = regex(  # a committee beside the name of a pile: 党委甲组, 纪委（会场）, 机关代表团党委
    r"^[党纪]工?委(委员|(?!委员))(?![会的候选人举票录入计登记统表单\W]*$|.*(另行|再|重|补选))|(?<=[组团箱场片点])\W?[党纪]工?委(委员)?"
)
_OTHER_BUSINESS = regex(r"(\w{0,4}(名册|[签报]到|联审|物资|分工)|工作人员|(举手)?表决|民主(测评|推荐))(情况)?[表单]?")
_CORRECTIONS = regex("[更改订纠]正|勘误|修改|抽查|复核")  # sheets
_FEWEST_OF_BOTH = 6  # seats: three and three
_MOST_LISTS = 50  # different headings that are compared
NAMED_ALWAYS = frozenset({"", "?", "？", "赞成", "不赞成", "弃权"})  # what a typist may write whatever the legend


@frozen
class ContestSeen:
    """One contest as all the files have it: its office, the candidates in the order of the headings, its ballots.

    `seats` is how many a ballot may choose, 0 where the files do not say; `teams` have a sheet each; `piles` are where
    the ballots stand, and how many in each place. The office is `by_title` where the sheets are called after none.
    """

    id: str
    office: str
    candidates: tuple[str, ...]
    ballots: int
    seats: int = 0
    teams: int = 0
    piles: tuple[tuple[str, int], ...] = ()
    by_title: bool = False

    @property
    def kind(self) -> Kind:
        """Return what is elected, as far as the office tells."""
        return kind_named(self.office) or body_of(self.office, None) or Kind.DW

    @property
    def names_an_office(self) -> bool:
        """Whether somebody can be elected to what the sheet is called: not to Sheet1, or 录入页."""
        return bool(_OF_A_VOTE.search(self.office)) and not _OF_A_PAPER.search(self.office)

    @property
    def is_of_people(self) -> bool:
        """Whether most candidates have Chinese names: other countries' exports have projects and numbers."""
        return 2 * sum(is_likely_name(name_key(name)) for name in self.candidates) > len(self.candidates)

    def may_be_both(self, seats: int) -> bool:
        """Whether these may be the candidates of both committees: each has an odd number of seats, so both together
        an even one, and the sheet is called after neither."""
        neither = ("党委" in self.office) == ("纪委" in self.office) and "代表" not in self.office
        return seats >= _FEWEST_OF_BOTH and not seats % 2 and (neither or self.by_title) and self.is_of_people

    def most_seats(self, book: RuleBook) -> int:
        """Return the greatest number of seats for which there are enough candidates (M1); 1 at least."""
        count = len(self.candidates)
        enough = (seats for seats in range(count, 1, -1) if verify_margin(book, self.kind, seats, count).holds)
        return next(enough, 1)


def files_seen(files: Sequence[SheetPath], typed: Mapping[str, str]) -> list[FileSeen]:
    """Look into the files of one count; those with a table that cannot be read by itself once more, with the
    candidates of the others. Each is shown with its folder, which may name the office."""
    seen = [inspect_file(file, typed=typed) for file in files]
    lists = [*dict.fromkeys(part.candidates for part in ballots_seen(seen))][:_MOST_LISTS]
    for at, file in enumerate(seen) if lists else ():
        if any(part.ballots is None for sheet in file.sheets for part in sheet.parts):
            seen[at] = inspect_file(files[at], typed=typed, lists=lists)
    return [replace(one, shown=str(file.file)) for one, file in zip(seen, files, strict=True)]


def ballots_seen(files: Sequence[FileSeen]) -> list[PartSeen]:
    """Return every part of the files that reads like ballots, its candidates told by its headings."""
    seen = [(file, part) for file in files if not file.apart for part in _of_the_vote(file)]
    parts = _told_apart(
        [(file.shown, part) for file, part in seen if part.guessed and part.ballots and part.candidates]
    )
    # Ballots that go on in a sheet without headings look like so many candidates called by their 票号.
    figures = [part for part in parts if "".join(part.candidates).isdecimal()]
    named = {part.office for part in parts if not "".join(part.candidates).isdecimal()}
    headed = [part for part in parts if not (part in figures and (_is_of_a_team(part) or part.office in named))]
    return headed or parts


def offices_without_ballots(files: Sequence[FileSeen]) -> list[str]:
    """Return the places of the sheets that are called after a committee and hold something, but nothing to count,
    where no other sheet has that committee's ballots."""
    sheets = [(file, sheet) for file in files for sheet in file.sheets]
    counted = {office_in(part.office)[:2] for _, sheet in sheets for part in sheet.parts if part.ballots}
    unread = ((file, sheet) for file, sheet in sheets if sheet.rows and not sheet.parts)
    return [place(file.shown, one.name) for file, one in unread if office_in(one.name)[:2] not in ("", *counted)]


def _of_the_vote(file: FileSeen) -> list[PartSeen]:
    """Return a file's parts but for other lists with ticks, and sums of its ballots; alone, either is all there is."""
    by_names = any(office_in(sheet.name) for sheet in file.sheets)  # the count then goes by these, and not by titles
    found = [
        (sheet.name, replace(part, place=place(file.shown, sheet.name), titled="" if by_names else part.titled))
        for sheet in file.sheets
        for part in sheet.parts
        if part.ballots
    ]
    found = [one for one in found if not _OTHER_BUSINESS.fullmatch(one[0])] or found
    found = [(name, part) for name, part in found if not (_CORRECTIONS.search(name) and _is_of_some(part, found))]
    sheets = dict.fromkeys(name for name, _ in found)
    sums = {name for name in sheets if sums_up(name, [other for other in sheets if not is_sum(other)])}
    piles = [part for name, part in found if not (part.layout == "tally-sheet" and name in sums)]
    return [
        part
        for _, part in found
        if any(part is pile for pile in piles)
        or not any(_mostly_the_same(part.candidates, pile.candidates) for pile in piles)
    ]


def _is_of_some(part: PartSeen, sheets: Sequence[tuple[str, PartSeen]]) -> bool:
    """Whether a part has some of another's people, and nobody else."""
    return any({*part.candidates} < {*other.candidates} for _, other in sheets)


def _told_apart(parts: Sequence[tuple[str, PartSeen]]) -> list[PartSeen]:
    """Call sheets after their files, or folders, where one name that is no office (Sheet1) stands over other people."""
    first = {part.office: part for _, part in reversed(parts)}
    unlike = (part for _, part in parts if not _mostly_the_same(part.candidates, first[part.office].candidates))
    # A short list of names need not name everybody.
    others = (part for part in unlike if part.layout != "names" or not _mostly_among(part, first[part.office]))
    twice = {part.office for part in others if _is_of_a_team(part)}
    paths = {file: PurePath(file) for file, part in parts if part.office in twice}
    by_stem = len({path.stem for path in paths.values()}) > 1
    names = {file: path.stem if by_stem else path.parent.name for file, path in paths.items()}
    return [replace(part, office=names[file] or part.office) if part.office in twice else part for file, part in parts]


def contests_seen(parts: Sequence[PartSeen]) -> tuple[ContestSeen, ...]:
    """Return the contests in the order in which they first appear; sheets of one office are one contest."""
    found: dict[str, list[PartSeen]] = {}
    parts = [*_called_alike(parts)]
    named = [part for part in parts if not (_is_of_a_team(part) or PurePath(part.office).suffix)]
    offices = {part.office: set(part.candidates) for part in named}
    for part in (one for whole in parts for one in _parted(whole, offices)):
        alike = (office for office, theirs in offices.items() if _mostly_the_same(part.candidates, theirs))
        office = part.office if part.office in offices else next(alike, None) or _office(part, found)
        found.setdefault(office, []).append(part)
    contests = [
        _together(f"c{number}", _for_all_teams(office, found), found[office])
        for number, office in enumerate(found, start=1)
    ]
    return tuple(_as_titled(contests, [*found.values()]))


def _as_titled(contests: Sequence[ContestSeen], parts: Sequence[Sequence[PartSeen]]) -> Iterator[ContestSeen]:
    """Call a contest as its titles do, where its sheets (Sheet1, 一组) name no committee and no other has that one.

    Not where people stand in several contests: there only the sheet's name tells whose a ballot is.
    """
    titles = ["、".join({part.titled for part in own} - {""}) for own in parts]
    named = [committees_in(contest.office + title) for contest, title in zip(contests, titles, strict=True)]
    people = Counter(name_key(name) for contest in contests for name in contest.candidates)
    for contest, title, own in zip(contests, titles, named, strict=True):
        unnamed = not committees_in(contest.office) and (not contest.names_an_office or contest.office[:2] == "委员")
        apart = all(people[name_key(name)] == 1 for name in contest.candidates)
        alone = apart and sum(bool(own & other) for other in named) == 1
        yield replace(contest, office=title, by_title=True) if unnamed and office_in(title) and alone else contest


def _called_alike(parts: Sequence[PartSeen]) -> Iterator[PartSeen]:
    """Yield the parts with one name for a committee and its people, where teams say 党委, 党委选票 and 党委委员."""
    first: dict[str, PartSeen] = {}
    for part in parts:
        body = office_in(part.office).removesuffix("委员")
        earlier = first.setdefault(body, part) if body else part
        yield replace(part, office=earlier.office) if _mostly_the_same(part.candidates, earlier.candidates) else part


def _parted(part: PartSeen, offices: Mapping[str, set[str]]) -> list[PartSeen]:
    """Return a team's sheet that has just the people of several contests, which other sheets name, as one of each."""
    people = {*part.candidates}
    within = {office: theirs for office, theirs in offices.items() if theirs < people}
    if part.office in offices or people != set[str]().union(*within.values()):
        return [part]
    return [
        replace(part, office=office, candidates=tuple(name for name in part.candidates if name in theirs))
        for office, theirs in within.items()
    ]


def two_spellings(parts: Sequence[PartSeen]) -> Iterator[Problem]:
    """Refuse sheets whose headings are the same but for one name (T333): no list says which of the two is right."""
    tables = (part for part in parts if part.layout in ("matrix", "side-by-side", "stacked", "three-columns"))
    headed = {frozenset(map(name_key, part.candidates)): part for part in tables}
    for (first, one), (second, other) in combinations([*headed.items()][:_MOST_LISTS], 2):
        if (
            len(first) == len(second)
            and len(first - second) > 1
            and {*map(as_simplified, first)} == {*map(as_simplified, second)}
        ):
            found = say(
                "几张表的姓名有的用繁体字，有的用简体字：{names}",
                names=tuple(sorted(sorted(first ^ second), key=as_simplified)[:4]),
            )
            yield error("T333", f"{one.place}、{other.place}", found, say("对照选票，改正写错的那个表头；不要另加一列"))
        if len(first - second) == len(second - first) == 1 and len(first) > 3 and _is_same_vote(one, other):
            (mine,), (theirs,) = first - second, second - first
            found = say("几张表的表头只差一个姓名：有的写“{one}”，有的写“{two}”", one=mine, two=theirs)
            yield error("T333", f"{one.place}、{other.place}", found, say("对照选票，改正写错的那个表头；不要另加一列"))


def _is_same_vote(one: PartSeen, other: PartSeen) -> bool:
    return one.office == other.office or _is_of_a_team(one) or _is_of_a_team(other)


def signs_seen(parts: Sequence[PartSeen]) -> frozenset[str]:
    """Return the signs that mark the ballots, look-alikes as one, without what every legend knows."""
    signs = {sign.strip() for part in parts if not part.profile for sign in part.signs}
    return frozenset(fold(sign) if len(sign) == 1 else sign.casefold() for sign in signs) - NAMED_ALWAYS


def _together(contest_id: str, office: str, parts: Sequence[PartSeen]) -> ContestSeen:
    said = [part.seats or (1 if part.ordered else 0) for part in parts]
    spelt = tuple(dict.fromkeys(name for part in parts for name in part.candidates))
    people = tuple(who.name for who in candidates_named(spelt))  # one team writes 王芳, another 王 芳（女）
    return ContestSeen(
        id=contest_id,
        office=office,
        candidates=people if parts[1:] and len(people) < len(spelt) else spelt,
        ballots=sum(part.ballots or 0 for part in parts),
        seats=next((seats for seats in reversed(said) if seats), 0),
        teams=_teams_among(parts),
        piles=tuple((part.place, part.ballots or 0) for part in parts),
    )


def _for_all_teams(office: str, found: Mapping[str, Sequence[PartSeen]]) -> str:
    """Return what a contest is called; never after a team (一组纪委), whose sheet would pass for the only one."""
    offices, (first, *others) = [*found], found[office]
    halves = _is_of_a_team(first) and first.office == office and any(part.office != office for part in others)
    if not (
        teams_named(office) or (_teams_among(found[office]) > 1 and any(map(_is_of_a_team, found[office]))) or halves
    ):
        return office
    for body in ("党委", "纪委"):
        if [other for other in offices if body in other] == [office]:
            return f"{body}委员"
    return "委员" if len(offices) == 1 else f"委员{offices.index(office) + 1}"


def _teams_among(parts: Sequence[PartSeen]) -> int:
    """Return how many sheets are called after teams: by number, or each otherwise (A组, 张三, 东片)."""
    called = {part.office for part in parts if _is_of_a_team(part) and not _UNNAMED.fullmatch(part.office)}
    numbered = sum(bool(teams_named(part.office) or teams_named(part.place.partition(" › ")[2])) for part in parts)
    return len(called) if len(called) > max(1, numbered) else numbered


def _mostly_the_same(people: Collection[str], others: Collection[str]) -> bool:
    mine, theirs = ({*map(name_key, some)} for some in (people, others))
    return 2 * len(mine & theirs) > len(mine | theirs)


def _mostly_among(one: PartSeen, other: PartSeen) -> bool:
    """Whether half of the shorter list is in the longer: somebody may stand for both committees. Lists of exceptions
    name few, so there one is enough."""
    mine, theirs = ({*map(name_key, part.candidates)} for part in (one, other))
    return 2 * len(mine & theirs) >= (1 if one.by_exception or other.by_exception else min(len(mine), len(theirs)))


def _is_of_a_team(part: PartSeen) -> bool:
    nobodys = not (PurePath(part.office).suffix or _OF_A_VOTE.search(_SOME_OF_IT.sub("", part.office)))
    return bool(nobodys or teams_named(part.office) or _UNNAMED.fullmatch(part.office))


def _office(part: PartSeen, found: Mapping[str, Collection[PartSeen]]) -> str:
    """Return what a contest is called: where no heading says so after its file, or as another file with its people.

    A sheet called after a team (二组), or not named at all, is a pile of the contest that has the same people, but
    for a name misspelt.
    """
    people = set(part.candidates)
    if _is_of_a_team(part):
        alike = (office for office, (first, *_) in found.items() if _mostly_the_same(people, first.candidates))
        return next(alike, part.office)
    same = (office for office, parts in found.items() if any(_mostly_among(part, other) for other in parts))
    return next(same, PurePath(part.office).stem)
