"""Comparing what two people typed, and counting (核对, 计票): the same files and steps as the commands use."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import product
from typing import TYPE_CHECKING, Any

from tally.ballots.notes.beside_lists import beside_candidates
from tally.ballots.notes.unused_account import account
from tally.desk.access import TYPISTS
from tally.desk.announcement import has_open_seats
from tally.desk.answers import Answers, go_to, with_answers
from tally.desk.ballots_file import is_foreign, mend_it_there, pass_over, standing, write_ballots
from tally.desk.desk import FIRST, SECOND, SETTLED
from tally.desk.entries import Renumbering
from tally.desk.entry_log import NumberTakenError
from tally.desk.entry_pages import EntryPages
from tally.desk.outdated import count_again
from tally.desk.prepared_votes import FOLDER as LATER_VOTES
from tally.desk.renumbering import renumber
from tally.desk.scanned import scan_left_out, scanned_and_typed, scanned_ballots
from tally.desk.shift import stories
from tally.desk.spellings import with_its_ballots
from tally.desk.wire import as_sent
from tally.documents.context import view
from tally.documents.screens.screen import is_entered_once, rulings_followed, to_check
from tally.documents.sources import OUT
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error
from tally.folder.election import FILE, read_election
from tally.records.afterwards.after_the_count import ballots_changed
from tally.records.afterwards.second_thoughts import after_counting
from tally.records.beside.other_files import not_made_use_of
from tally.records.count_election import count_election
from tally.records.publish import publish
from tally.records.questions.look_first import look_first, shared_by_typists
from tally.records.questions.one_slip import under_their_slips
from tally.records.questions.other_readings import printed_as_listed
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.records.typed_since import BALLOTS
from tally.records.verifying.named_inputs import located
from tally.records.verifying.verify import recount
from tally.records.vote_chain import outdated_problems

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from tally.counting.canvass import Canvass
    from tally.desk.desk import Desk, Slipped
    from tally.desk.pages import Pages
    from tally.domain.election import Contest, Election


ROLE_OF = {typist: role for role, typist in TYPISTS.items()}


class CountPages:
    """Whoever leads the count settles what the typists have otherwise, and presses one button."""

    def __init__(self, desk: Desk, pages: Pages) -> None:
        self.desk, self.pages = desk, pages
        self._told: dict[str, tuple[Problem, ...]] = {}  # by check code; a second press has no papers left to move

    def routes(self) -> list[BaseRoute]:
        """Return where each page stands."""
        from starlette.routing import Route

        return [
            Route("/compare", self.compare),
            Route("/compare", with_answers(self.renumber), methods=["POST"]),
            Route("/count", self.ready),
            Route("/count", with_answers(self.count), methods=["POST"]),
        ]

    def compare(self, request: Request) -> Response:
        """Show the first ballot on which the two typists differ, and below them a third one, empty."""
        election = self.desk.election()
        double = [contest for contest in election.contests if self.desk.is_double(contest)]
        for contest in double:
            if self.desk.is_turned_over(contest):
                return self.pages.show("turned.html", contest=contest, first=FIRST, second=SECOND)
            slipped = self.desk.slipped(contest)
            if slipped and request.query_params.get("neither") != f"{contest.id}:{slipped.number}":
                return self._slipped(contest, slipped)
        differing = [(contest, number) for contest in double for number in self.desk.differing(contest)]
        if not differing:
            both = [len(self.desk.both(contest)) for contest in double]
            missing = [(contest, typist, numbers) for contest in (election.contests if double else ())
                       for typist, numbers in self.desk.missing(contest).items() if numbers]  # fmt: skip
            return self.pages.show("agree.html", double=double, both=sum(both), missing=missing, roles=ROLE_OF)
        contest, number = differing[0]
        pair = {typist: self._typed(election, contest, typist, number) for typist in (FIRST, SECOND)}
        values = {"start": "", "typed": 0, "next": number, "pair": pair}
        form = EntryPages(self.desk, self.pages).form(election, contest, SETTLED, **values)
        return self.pages.show("compare.html", contest=contest, number=number, left=len(differing), form=form)

    def _slipped(self, contest: Contest, slipped: Slipped) -> Response:
        """Ask how two papers look; beyond the other typist's last ballot, whether there is such a paper."""
        number = slipped.number
        mine, theirs = (self.desk.marks(contest, typist) for typist in (slipped.longer, slipped.shorter))
        passed, twice = stories(mine, theirs, number)
        shown = [passed, twice] if number in theirs else [{number: mine[number]} if number in mine else {}]
        return self.pages.show("slipped.html", contest=contest, slipped=slipped, stories=shown, trailing=not shown[1:])

    def renumber(self, request: Request, answers: Answers) -> Response:
        """Leave room for the ballot that one typist passed over, strike out the one that the other typed twice, or
        turn the second typist's pile over."""
        for contest in self.desk.election().contests:
            if contest.id == answers.get("turned") and self.desk.is_turned_over(contest):
                entries = self.desk.typed(contest, SECOND)
                with suppress(NumberTakenError):
                    change = Renumbering(1, twice=False, through=len(entries.ballots), turned=True)
                    renumber(self.desk, contest, SECOND, change, entries.renumbered)
                self.pages.changed()
            slipped = self.desk.slipped(contest) if contest.id == answers.get("contest") else None
            if slipped and [slipped.longer, str(slipped.number)] == [answers.get("longer"), answers.get("number")]:
                twice = "twice" in answers
                typist = slipped.longer if twice else slipped.shorter
                change = self.desk.typed(contest, typist).within_its_part(slipped.number, twice=twice)
                with suppress(NumberTakenError):  # pressed on two pages at once
                    renumber(self.desk, contest, typist, change)
                self.pages.changed()
        return go_to("/host/compare")

    def _typed(self, election: Election, contest: Contest, typist: str, number: int) -> dict[str, object] | None:
        entries = self.desk.typed(contest, typist)
        ballot = entries.ballots.get(number)
        return None if ballot is None or entries.form is None else as_sent(ballot, election, contest, entries.form)

    def ready(self, request: Request) -> Response:
        """Show the button, below the result of the last count and what was asked about it."""
        path = self.desk.folder / OUT / RECORD
        if not path.exists():
            return self._shown(None)
        record = read_record(path)
        if outdated := outdated_problems(record, self.desk.folder) or count_again(self.desk, record):
            return self._shown(record, outdated)
        folder, changed = self.desk.folder, ballots_changed(record, self.desk.folder)
        files = {at: located(file, folder, path.parent) for at, file in enumerate(record["inputs"])}
        if record["entry"] != "none" and all(files.values()):
            with suppress(Problems):  # whoever prints need not be who pressed the button
                canvass, _ = recount(record, folder / FILE, files)
                said = (*canvass.remarks, *after_counting(canvass, record), *changed, *self._of_the_typing())
                return self._shown(record, said, canvass)
        return self._shown(record, changed)

    def count(self, request: Request, answers: Answers) -> Response:
        """Count, and show what the command would say."""
        election = read_election(self.desk.folder / FILE)
        typed = (standing(self.desk, contest) for contest in election.contests)
        if is_foreign(self.desk.folder) and answers.get("name") and any(typed):
            self._move_away(answers["name"].strip())
        paths = [str(self.desk.folder / BALLOTS)] if "theirs" in answers else write_ballots(self.desk, election)
        try:
            canvass, record = count_election(election, paths)
        except Problems as refused:
            if "theirs" in answers:
                raise Problems([*refused.problems, mend_it_there()]) from None
            why = scanned_and_typed(self.desk, election, refused.problems)
            raise Problems([*why, *scan_left_out(self.desk, election)]) from None
        thoughts = after_counting(canvass, record)
        _, told = publish(record, self.desk.folder / OUT, election, paths, typed=canvass.typed, asked=bool(thoughts))
        lasting = (one for one in told if not one.place.startswith(f"{LATER_VOTES}/"))  # those are put right here
        self._told = {record["check_code"]: (*self._told.get(record["check_code"], ()), *lasting)}
        if "theirs" in answers:
            pass_over(self.desk, election)
        self.pages.changed()
        said = (*canvass.remarks, *told, *thoughts, *self._of_the_typing())
        return self._shown(record, said, canvass, needs_people=canvass.needs_people)

    def _of_the_typing(self) -> Iterator[Problem]:
        """Yield what is wrong with the typists' files themselves; the count has the doubts about ballots."""
        for contest, typist in product(self.desk.election().contests, (FIRST, SECOND, SETTLED)):
            yield from self.desk.typed(contest, typist).problems

    def _shown(
        self,
        record: Mapping[str, Any] | None,
        remarks: Sequence[Problem] = (),
        canvass: Canvass | None = None,
        *,
        needs_people: bool = False,
    ) -> Response:
        contests, foreign = [] if record is None else record["contests"], is_foreign(self.desk.folder)
        told = self._told.get(record["check_code"], ()) if record else ()
        remarks = [with_its_ballots(self.desk, one) for one in (*told, *remarks)]
        lines = [*to_check(record, look_first(canvass, remarks) if canvass else ())] if record else []
        double = record and record["entry"] == "double"
        asked = (*(shared_by_typists(canvass, remarks) if double else printed_as_listed(canvass)),) if canvass else ()
        unused = (
            (*not_made_use_of(canvass, remarks, record), *beside_candidates(canvass.election))
            if canvass and record
            else ()
        )
        warned = [one for one in dict.fromkeys(remarks) if one.severity is not Severity.INFO]
        return self.pages.show(
            "count.html",
            result=None if record is None else view(record, self.pages.translate),
            problems=self.pages.problems(under_their_slips(canvass, warned) if canvass else warned),
            to_check=[one.render(self.pages.translate) for one in lines],
            once=record is not None and is_entered_once(record),
            typed_here=canvass is not None and not foreign and not scanned_ballots(self.desk, canvass.election),
            asked=[self.pages.text(one) for one in asked if one not in lines],
            ruled="".join(rulings_followed(record, self.pages.translate) if record else ()).splitlines(),
            unused=[one.render(self.pages.translate) for one in account(unused, whole=True)],
            needs_people=needs_people,
            open_doubts=any(contest["doubtful"]["could_change_result"] for contest in contests),
            again=has_open_seats(record or {}),
            foreign=foreign,
            theirs_alone=foreign and not self._has_ballots(),
            name=self._free_name(),
        )

    def _has_ballots(self) -> bool:
        """Whether anything was typed here or scanned."""
        election = self.desk.election()
        return bool(scanned_ballots(self.desk, election)) or any(standing(self.desk, one) for one in election.contests)

    def _free_name(self) -> str:
        names = (f"ballots-{number}.xlsx" for number in range(1, 1000))
        return next(name for name in names if not (self.desk.folder / name).exists())

    def _move_away(self, name: str) -> None:
        """Give a `ballots.xlsx` that the desk did not write another name; raises `Problems` (T849)."""
        target = self.desk.folder / name
        if not name.endswith(".xlsx") or target.parent != self.desk.folder or target.exists():
            found = say("不能改名为“{name}”", name=name[:60])
            raise Problems([error("T849", BALLOTS, found, say("写一个还没有用过的名称，以 .xlsx 结尾"))])
        (self.desk.folder / BALLOTS).rename(target)
