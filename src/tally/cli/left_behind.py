"""What lies beside the files that `init --from` copies (没有带过去的文件): no count in the new folder will see it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from pathlib import Path

from tally.cli.ballots_alone import BallotsAlone
from tally.counting.trial import trial_election
from tally.documents.folders.scaffold import NewElection
from tally.domain.message import say
from tally.domain.problem import Problem, Problems
from tally.records.afterwards.second_thoughts import not_counted
from tally.records.beside.notes import hand_counts_left_behind, notes_left_behind, teams_left_behind
from tally.records.beside.unused_ballots import MOST_BALLOTS
from tally.records.count_election import count_election
from tally.records.questions.not_on_the_ballot import added_last, empty_columns, hardly_chosen, not_printed

_TAKE_IT_ALONG = say("是这次选举的，放进选举目录，计票时就会核对；用不着的，不用管")


def left_behind(
    found: BallotsAlone, election: NewElection, copied: Collection[Path], at_hand: Collection[Path]
) -> list[Problem]:
    """Warn once of each file that stays behind and bears on the count; those `at_hand` the folder will have as well.
    To be asked before the copies are written, which would otherwise pass for second entries."""
    teams = [*teams_left_behind(copied)]
    books = hand_counts_left_behind(copied, election.contests)
    said = [
        *notes_left_behind(copied, election.contests),
        *(one for one in books if one.place not in {team.place for team in teams}),
        *teams,
    ]
    return [*said, *_as_a_trial_would(found, election, [*copied, *map(_file, said), *at_hand])] if copied else said


def _as_a_trial_would(found: BallotsAlone, new: NewElection, known: Sequence[Path]) -> Iterator[Problem]:
    """Yield what a trial count says of other files than those `known`, and of who is a candidate: the list that
    proves the margin is made from the headings. Who skips the trial is to be told no less."""
    if any(contest.ballots > MOST_BALLOTS for contest in found.contests):
        return
    present = None if new.from_rows else new.present
    trial = trial_election(
        found.contests, found.seats, found.signs, present, date.today(), several_files=found.in_piles
    )
    trial = replace(trial, attendance=replace(trial.attendance, entitled=new.entitled))
    told = {path.resolve() for path in known}
    with suppress(Problems):  # the count in the folder will refuse the same
        canvass, record = count_election(trial, [str(file) for file in found.files])
        for one in not_counted(trial, record, said=canvass.remarks):
            if _file(one).is_file() and _file(one).resolve() not in told:
                behind = say("{found}；这个文件没有复制到选举目录", found=one.found)
                yield replace(one, found=behind, remedy=_TAKE_IT_ALONG if one.code == "T873" else one.remedy)
        asked = {one.found.values.get("name") for one in found.doubts if one.code == "T281"}
        people = (
            *not_printed(canvass),
            *empty_columns(canvass),
            *hardly_chosen(canvass),
            *added_last(canvass, trial=True),
        )
        yield from {name: one for one in people if (name := one.found.values["name"]) not in asked}.values()
        yield from (one for one in canvass.remarks if one.code == "T878")


def _file(problem: Problem) -> Path:
    return Path(problem.place.partition(" › ")[0])
