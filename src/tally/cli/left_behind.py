"""What lies beside the files that `init --from` copies (没有带过去的文件): no count in the new folder will see it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date
from pathlib import Path

from tally.ballots.rulings.rulings_file import SHEETS
from tally.cli.ballots_alone import BallotsAlone
from tally.counting.canvass import Canvass
from tally.counting.trial import trial_election
from tally.documents.folders.scaffold import NewElection
from tally.domain.election import Election
from tally.domain.legend import Legend, fold
from tally.domain.message import say
from tally.domain.problem import FEW, Problem, Problems, warning
from tally.domain.recorded import Record
from tally.records.afterwards.second_thoughts import not_counted
from tally.records.beside.notes import hand_counts_left_behind, notes_left_behind, teams_left_behind
from tally.records.beside.other_files import called_corrections
from tally.records.beside.recorded_count import MOST_FILES, UNREAD
from tally.records.beside.tables import has_marks_under_names
from tally.records.beside.unused_ballots import MOST_BALLOTS, MOST_BESIDE
from tally.records.beside.workbooks import too_wide
from tally.records.count_election import count_election
from tally.records.lying_about import TEXTS, put_by_people, rooms, unread_texts
from tally.records.questions.not_on_the_ballot import added_last, empty_columns, hardly_chosen, not_printed
from tally.records.questions.withheld_approvals import is_of_bare_names, withheld_approvals
from tally.records.vote_chain import seen_from
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook

_TAKEN_TO_ABSTAIN = say(
    'election.toml 里暂写了 writein_unmarked = "abstain"（算弃权）。只写姓名算什么，计票以前照选举办法核对这一行'
)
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
    counted = _counted_somehow(trial, [str(file) for file in found.files])
    if counted is None:  # the count in the folder will refuse the same, and by then these files are out of its sight
        beside = _not_compared(trial)
    else:
        beside = iter(not_counted(counted[0].election, counted[1], said=counted[0].remarks))
    for one in beside:
        if _file(one).is_file() and _file(one).resolve() not in told:
            behind = say("{found}；这个文件没有复制到选举目录", found=one.found)
            yield replace(one, found=behind, remedy=_TAKE_IT_ALONG if one.code == "T873" else one.remedy)
    if counted is not None:
        canvass, asked = counted[0], {one.found.values.get("name") for one in found.doubts if one.code == "T281"}
        people = (
            *not_printed(canvass),
            *empty_columns(canvass),
            *hardly_chosen(canvass),
            *added_last(canvass, trial=True),
        )
        yield from {name: one for one in people if (name := one.found.values["name"]) not in asked}.values()
        yield from (one for one in canvass.remarks if one.code == "T878")
        yield from (
            replace(one, remedy=_TAKEN_TO_ABSTAIN) for one in withheld_approvals(canvass) if is_of_bare_names(one)
        )
        pictures = (path for path in called_corrections(canvass) if path.suffix.lower() not in SHEETS | TEXTS)
        for path in (path for path in pictures if path.resolve() not in told):
            behind = say("{found}；这个文件没有复制到选举目录", found=say("名称像是对选票的更正"))
            yield warning("T873", path.as_posix(), behind, say("是这次选举的，照它改好录入表再计；用不着的，不用管"))


def _counted_somehow(trial: Election, files: Sequence[str]) -> tuple[Canvass, Record] | None:
    """Count as people have said, else as most mean 1 and 0, and a few cells that nobody can read as empty. That serves
    for questions alone: no figure is kept."""
    legend = trial.method.legend
    usual = replace(legend, typed=(("0", legend.oppose[0]), ("1", legend.approve[0])))
    for signs in (legend,) if legend.typed else (legend, usual):
        try:
            return _counted_with(signs, trial, files)
        except Problems as refused:
            unread = [str(one.found.values.get("text")) for one in refused.problems if one.code == "T339"]
        if 0 < len(unread) <= FEW:
            with suppress(Problems):
                empty = ((fold(text), "") for text in unread)
                return _counted_with(replace(signs, typed=(*signs.typed, *empty)), trial, files)
    return None


def _counted_with(signs: Legend, trial: Election, files: Sequence[str]) -> tuple[Canvass, Record]:
    return count_election(replace(trial, method=replace(trial.method, legend=signs)), files)


def _not_compared(trial: Election) -> Iterator[Problem]:
    """Yield the notes and the other entries that lie about, where there is no count to hold them against."""
    yield from (one for one in unread_texts(trial, (), list) if one.code == "T889")
    books = sorted(put_by_people(trial.folder, rooms(trial.folder), SHEETS))[:MOST_BESIDE]
    small = [path for path in books if is_small(path)]
    wide = too_wide(small)
    for path in (path for path in small if path not in wide):
        with suppress(Problems, OSError):
            book = open_workbook(path, shown := seen_from(path, trial.folder))
            if any(has_marks_under_names(book.grid(sheet), trial) for sheet in book.sheet_names[:MOST_FILES]):
                yield warning("T873", shown, UNREAD, _TAKE_IT_ALONG)


def _file(problem: Problem) -> Path:
    return Path(problem.place.partition(" › ")[0])
