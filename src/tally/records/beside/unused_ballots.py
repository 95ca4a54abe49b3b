"""Ballots that lie in an election's folder and were not counted (没有用到的选票), whatever their file is called.

A file is passed over only where it is seen to be harmless: a whole entry that elects the same people, a part that is
among the ballots counted, or no ballots at all. Parts that cannot be compared one by one are added up.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import chain, islice
from pathlib import Path

from tally.ballots.ballot_columns import TO_VOID
from tally.ballots.by_hand.figures import noted_for_each
from tally.ballots.by_hand.which_ballots import other_result
from tally.ballots.other_team import teams_named
from tally.ballots.rulings.rulings_file import SHEETS, holds_rulings, read_rulings
from tally.counting.pile_count import PileCount
from tally.counting.piles import Counted, Scope, read_piles
from tally.counting.seen_numbers import doubles
from tally.domain.count import AnyPile
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, place, warning
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records.beside.other_lists import said_in_tables
from tally.records.beside.other_results import elects_others
from tally.records.beside.parts import Part, contradicts, is_a_version, is_among
from tally.records.beside.parts_together import against_the_parts
from tally.records.beside.recorded_count import MOST_FILES, OTHERS, REMEDY, UNREAD, RecordedCount, is_whole, total_of
from tally.records.beside.workbooks import HAND_COUNT, LATER, too_wide, workbooks_beside
from tally.records.count_election import count_election
from tally.records.lying_about import CORRECTED
from tally.records.store import ENTRIES, as_typed
from tally.records.typed_since import written
from tally.records.vote_chain import seen_from
from tally.sheets.grid import Grid
from tally.sheets.paths import SheetPath
from tally.sheets.workbook import open_workbook

# The hall waits, so only what it types by hand is looked into.
MOST_BALLOTS = 4096
MOST_BESIDE = 64  # workbooks: a secretariat keeps its agenda and seating plans in the same folder
NO_BALLOTS = frozenset({"T330", "T333", "T353", "T378"})  # how lists of names and printed results are refused
_OF_FIGURES = frozenset({"T319", "T378"})
_AGAINST_THE_MARKS = frozenset({"T340", "T509", "T511", "T857", "T878", "T879", "T882", "T807", "T885", "T887"})
_EARLIER = regex("推荐|预选|测评|酝酿|上[届次]|第.[轮次]投票")  # the same people had other votes there


def unused_ballots(
    record: Record, folder: Path, known: Collection[str], election: Election | None = None
) -> Iterator[Problem]:
    """Warn of workbooks round those counted (T873): a corrected copy, a second entry, a box that came late, rulings.
    Of files that are `known` something was said already."""
    counted = [file for file in record["inputs"] if file["role"] == "ballots"]
    if not 0 < sum(file.get("ballots", 0) for file in counted) <= MOST_BALLOTS:
        return
    beside, most = workbooks_beside(record, folder, known, outside=election is not None), MOST_BESIDE + len(counted)
    paths = beside[:most]
    if left := beside[most:]:
        found = say("选举目录里的表格太多，较早的{count}个没有看里面有没有选票", count=len(left))
        yield warning("T873", seen_from(left[0], folder), found, say("把与计票无关的表格移出选举目录，再计一次"))
    if wide := too_wide(paths):
        found = say("有{count}个表格在很远的格里有内容，读起来太慢，没有看里面有没有选票", count=len(wide))
        yield warning("T873", seen_from(wide[0], folder), found, say("把与计票无关的表格移出选举目录，再计一次"))
    with suppress(Problems, OSError):
        if paths := [path for path in paths if path not in wide]:
            count = _Count(record, election or as_counted(record, folder))
            said, each = set[str](), list[tuple[str, Problem]]()
            for path in paths:
                with suppress(Problems, OSError):
                    shown = seen_from(path, folder)
                    each += ((shown, one) for one in dict.fromkeys(count.against(SheetPath(path), shown)))
            harmless = count.adding_up()
            for shown, problem in each:
                if problem.found != OTHERS or shown not in harmless:
                    said.add(shown)
                    yield problem
            for problem in dict.fromkeys(against_the_parts(count, count.parts)):
                said.add(problem.place)
                yield problem
            for problem in count.against_the_hand_counts():
                yield from () if problem.code == "T879" and problem.place.partition(" › ")[0] in said else [problem]


def other_ballots(record: Record, election: Election, parts: Mapping[str, SheetPath]) -> list[Problem]:
    """Warn of the files or sheets, by name, that elect other people or may hold other ballots (T873), however old,
    and of teams' figures that contradict a sum (`against_the_sum`)."""
    count, found = _Count(record, election), list[Problem]()
    for shown, part in parts.items():
        with suppress(Problems, OSError):
            found += count.against(part, shown, however_old=True)
    versions = [part for part in count.strangers if part[1].seen]  # a team may have corrected its own sheet alone
    together = [
        one
        for one in against_the_parts(count, [*count.parts, *versions])
        if one.code != "T873" or "names" in one.found.values
    ]
    lists = {file["path"] for file in record["inputs"]}  # of candidates and electors: these cannot be read as ballots
    unread = (one for one in found if one.found == UNREAD and one.place not in lists)
    others = (one for one in found if one.found == OTHERS or "names" in one.found.values)
    return [*dict.fromkeys((*others, *together, *unread))]


def piles_of(record: Record, election: Election) -> list[AnyPile]:
    """Read the ballots of a record again, as they were typed; none where the hall would have to wait for that."""
    counted = [file for file in record["inputs"] if file["role"] == "ballots"]
    if sum(file.get("ballots", 0) for file in counted) > MOST_BALLOTS:
        return []
    files = [as_typed(file, election.folder / file["path"]) for file in counted]
    return [pile for some in read_piles(election, files, scope=Scope.ENTRY).batches.values() for pile in some]


def as_counted(record: Record, folder: Path) -> Election:
    """Return the election in a folder with the numbers collected that a record was counted with."""
    from tally.records.as_recorded import as_collected

    return as_collected(read_election(folder / ELECTION), record)


class _Count(RecordedCount):
    """A count that other files are held against one by one; what tells only with the others is gathered."""

    def __init__(self, record: Record, election: Election) -> None:
        super().__init__(record, election)
        self.parts: list[Part] = []
        self.strangers: list[Part] = []  # parts that were not found among the ballots counted
        self._figures: list[Grid] = []  # sheets with a number beside each candidate, and no tally sheets

    def against(self, part: SheetPath, shown: str, *, however_old: bool = False) -> Iterator[Problem]:
        """Yield what another file has against the record."""
        other, path = read_piles(self.election, [str(part)], scope=Scope.ENTRY), part.file
        if not however_old and self._is_overtaken(other, path):
            return
        if any(one.code == "T112" for one in other.problems):  # nobody knows whom it would elect
            yield warning("T873", shown, UNREAD, REMEDY)
            return
        if self._lacks_our_rulings(other):
            other = read_piles(self.election, [str(part)], scope=Scope.ENTRY, rulings=self.counted.rulings)
        whole = "contests" in self.record  # one place elects nobody
        if found := list(self._of_file(other, path, shown) if whole else self._of_a_place(other, path, shown)):
            from tally.records.beside.no_entry import is_no_entry
            from tally.records.beside.tables import heads_counted

            listed = is_no_entry(path, refused=bool(other.refused))
            yield from heads_counted(path, shown, self.election, self.ruled) if listed else found

    def adding_up(self) -> set[str]:
        """Return the files of the `strangers` if the parts together have the very figures that were typed: teams' heaps
        beside one list of all ballots."""
        for kept in self.record.get("contests", ()):
            if any(pile.contest == kept["id"] for _, pile in self.strangers):
                parts = (pile for _, pile in (*self.parts, *self.strangers) if pile.contest == kept["id"])
                ours, theirs = total_of(kept, self.counted.piles[kept["id"]]), total_of(kept, parts)
                if (ours.candidates, ours.write_ins, ours.void) != (theirs.candidates, theirs.write_ins, theirs.void):
                    return set()
        return {shown for shown, _ in self.strangers}

    def _lacks_our_rulings(self, other: Counted) -> bool:
        """Whether an entry has only some of the record's rulings: those on a counted sheet hold for its ballots too."""
        own, applied = [one.as_json() for one in other.rulings.rulings], self.record.get("rulings", ())
        typed = any(pile.read for piles in other.piles.values() for pile in piles)
        return typed and len(own) < len(applied) and all(one in applied for one in own) and not self.away

    def _is_overtaken(self, other: Counted, path: Path) -> bool:
        """Whether a file is an entry from before two typists agreed; on a list or a hand count that is no last word."""
        counted = (self.election.folder / file["path"] for file in self.record["inputs"] if file["role"] == "ballots")
        if (
            self.record["entry"] != "double"
            or self.away
            or path.stat().st_mtime > min(file.stat().st_mtime for file in counted)
        ):
            return False
        if path.parent.name != ENTRIES and "sha256" in written(self.election.folder):
            return False  # the desk writes its workbook anew at every count: that is always the newest file
        typed = any(pile.read and pile.seen for piles in other.piles.values() for pile in piles)
        return typed or (bool(other.refused) and not {one.code for one in other.problems} & (NO_BALLOTS | _OF_FIGURES))

    def _of_a_place(self, other: Counted, path: Path, shown: str) -> Iterator[Problem]:
        """Yield what a file has against one place's count; the files of other places are only named."""
        if other.refused and len(self.files) == 1 and teams_named(shown) <= teams_named(Path(self.files[0]).name):
            self._note_figures(other, path, shown)
        if other.refused:  # an entry with slips may be another place's, a list of our own 票号 is not
            listed = {one.code for one in other.problems} & NO_BALLOTS
            yield from (one for one in said_in_tables(self, path, shown) if listed or one.code == "T511")
        piles = [] if _EARLIER.search(path.stem) else [pile for pile in chain(*other.piles.values()) if pile.read]
        new = [pile for pile in piles if not is_among(pile, self.counted.piles[pile.contest])]
        pairs = ((pile, own) for pile in piles for own in self.counted.piles[pile.contest])
        mends = self.election.numbering != "per-file" and CORRECTED.search(path.stem)  # ballots with our 票号
        if any(contradicts(pile, self.counted.piles[pile.contest]) for pile in piles) or any(
            is_a_version(one, own) or (mends and one in new and doubles([one.numbers, own.numbers]))
            for one, own in pairs
        ):
            yield warning("T873", shown, OTHERS, REMEDY)
        elif new:
            yield info("T873", shown, OTHERS)

    def against_the_hand_counts(self) -> Iterator[Problem]:
        """Yield what the lists of votes that were met have against the ballots (T857)."""
        piles = [pile for some in self.counted.batches.values() for pile in some] if self._figures else []
        return other_result(self._figures, piles, self.election)

    def _of_file(self, other: Counted, path: Path, shown: str) -> Iterator[Problem]:
        codes, earlier = {one.code for one in other.problems}, _EARLIER.search(path.stem)
        self._note_figures(other, path, shown)
        listed = codes & NO_BALLOTS or (codes & _OF_FIGURES and (earlier or HAND_COUNT.search(path.stem)))
        if other.inputs and other.refused and not listed:
            yield warning("T873", shown, UNREAD, REMEDY)
        elif any(pile.read for piles in other.piles.values() for pile in piles):
            valid = [(one, other.piles[one["id"]]) for one in self.record["contests"] if _is_valid(one)]
            said = [problem for kept, piles in valid for problem in self._of_contest(kept, piles, shown)]
            whole = any(is_whole(total_of(kept, piles), kept) for kept, piles in valid)  # counted with its rulings
            decides = any("names" in one.found.values for one in said)  # then its name need not speak for it
            said += (one for one in self._of_its_notes(other, shown) if not (decides and one.place == shown))
            yield from said or (() if whole else self._of_other_rulings(other, shown))
        elif any(holds_rulings(sheet.sheet) and len(sheet.rows) > 1 for sheet in other.sheets):
            if self.away:
                yield from self._of_other_rulings(other, shown)
                return
            ruled = count_election(self.election, [*self.files, str(path)], again=True)[1]
            yield from [*elects_others(self.record, ruled, shown)] or self._of_other_rulings(other, shown)
        elif other.refused:
            yield from said_in_tables(self, path, shown)

    def _note_figures(self, other: Counted, path: Path, shown: str) -> None:
        """Keep the sheets of a file that has votes beside the names, and no piles to compare."""
        codes, earlier = {one.code for one in other.problems}, _EARLIER.search(path.stem)
        lists = other.refused and (codes & _OF_FIGURES or (codes & NO_BALLOTS and path.suffix in SHEETS))
        later = not self.election.previous and LATER.search(path.stem)
        if not (earlier or later) and (lists or self._is_of_some_rows(other)):
            book = open_workbook(path, shown)
            grids = map(book.grid, book.sheet_names[:MOST_FILES])
            contests = self.election.contests
            if noted := [grid for grid in grids if any(_has_votes(grid, one) for one in contests)]:
                from tally.records.beside.no_entry import is_no_entry

                self._figures += () if is_no_entry(path, refused=False) else noted

    def _of_its_notes(self, other: Counted, shown: str) -> Iterator[Problem]:
        """Warn of an entry that has words or colours against its marks, which the files counted have not."""
        noted = [one for one in other.problems if one.code in _AGAINST_THE_MARKS or self._sets_aside(one, other)]
        known = {(one.code, str(one.found)) for one in self.counted.problems} if noted and not self.away else set()
        for one in [one for one in noted if (one.code, str(one.found)) not in known and not self.away][:1]:
            found = say("这一份没有用到，里面却有所计的那一份没有的：{found}", found=one.found)
            within = one.place.partition(" › ")[2]  # a file outside the folder may be called like the one counted
            yield warning("T873", place(shown, within), found, REMEDY)

    def _sets_aside(self, said: Problem, other: Counted) -> bool:
        """Whether copies of counted ballots are called the void or doubtful ones (T877), and not all were ruled on."""
        if said.code != "T877" or said.remedy != TO_VOID:
            return False
        piles = [pile for pile in chain(*other.piles.values()) if pile.read]
        ruled = {(one["contest"], str(one["ballot"])) for one in self.record.get("rulings", ())}
        return any(
            is_among(pile, self.counted.piles[pile.contest])
            and pile.count.valid > sum(pile.numbers.has(number) for contest, number in ruled if contest == pile.contest)
            for pile in piles
        )

    def _of_other_rulings(self, other: Counted, shown: str) -> Iterator[Problem]:
        """Warn of a sheet of rulings unless all were applied: several that decide nothing alone may do so together."""
        listed = read_rulings(self.election, other.sheets)
        if listed.problems or any(one.as_json() not in self.record.get("rulings", ()) for one in listed.rulings):
            yield warning("T511", shown, say("表头像是裁定，没有读入"), say("要照它计的，写进 rulings.toml"))

    def _is_of_some_rows(self, other: Counted) -> bool:
        """Whether a file has tally sheets that can only be of some of the rows of a greater pile."""
        sheets = [pile for piles in other.piles.values() for pile in piles if pile.read and not pile.seen]
        return bool(sheets) and all(
            own.seen and own.read > pile.read for pile in sheets for own in self.counted.piles.get(pile.contest, ())
        )

    def _of_contest(self, kept: Record, piles: Sequence[PileCount], shown: str) -> Iterator[Problem]:
        total = total_of(kept, piles)
        if is_whole(total, kept):
            yield from [*self.elects(kept, total, shown)] or islice(self.elects_in_part(kept, piles, shown), 1)
        elif total.ballots and not self.counted.refused:
            if all(is_among(pile, self.counted.piles[kept["id"]]) for pile in piles):
                self.parts += ((shown, pile) for pile in piles)
            else:
                self.strangers += ((shown, pile) for pile in piles)
                yield warning("T873", shown, OTHERS, REMEDY)


def _has_votes(grid: Grid, contest: Contest) -> bool:
    from tally.ballots.by_hand.corrected import corrections

    return any(noted_for_each(grid, contest)) or any(corrections(grid, contest))


def _is_valid(kept: Record) -> bool:
    return bool(kept["outcome"]["status"] != "void")
