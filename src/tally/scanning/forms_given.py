"""Which form each contest is read by: the empty ballot that was given (`--blank`), else the one that `tally` prints."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import combinations
from pathlib import Path

from tally.ballots.heading_words import WRITE_IN
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, warning
from tally.records.opening import opening_record
from tally.scanning.blank import blank_form, in_one_table
from tally.scanning.blank_names import words_on
from tally.scanning.blank_tables import page_for
from tally.scanning.form import BallotForm
from tally.scanning.pages import PageAt
from tally.scanning.printed import printed_forms


@frozen
class _Given:
    page: PageAt
    form: BallotForm
    said: tuple[Problem, ...]

    def is_parted_from(self, other: _Given) -> bool:
        """Whether two are on different pages, or each in tables of its own."""
        cells = zip(self.form.cells, other.form.cells, strict=False)
        return self.page != other.page or not any(
            (one.box and not two.foreign) or (two.box and not one.foreign) for one, two in cells
        )


def forms_of(election: Election, blanks: Sequence[str]) -> tuple[tuple[BallotForm, ...], list[Problem]]:
    """Return the form of each contest, and what to check of it. Raises `Problems` (T831) of a blank that is unfit."""
    own = {form.contest: form for form in printed_forms(opening_record(election))}
    given = {one.form.contest: one for blank in blanks for one in _forms_in(blank, election, own)}
    forms = own | {contest: one.form for contest, one in given.items()}
    for first, second in combinations(given.values(), 2):
        if not first.is_parted_from(second):
            raise Problems([in_one_table(first.page.shown)])
        if first.page == second.page and _may_share_places([first.form, second.form], election):
            found = say("两种选票里只有一种找到了另选他人栏，分不清是不是合用的")
            remedy = say("另一种确是没有的，给它写 writein_boxes = 0；有的，照票录入")
            raise Problems([error("T831", first.page.shown, found, remedy)])
        if first.page == second.page and not forms[second.form.contest].beside:
            forms[second.form.contest] = replace(second.form, beside=first.form.contest)
    said = dict.fromkeys(problem for one in given.values() for problem in (*one.said, *_alone(one, given.values())))
    legend = election.method.legend
    by_column = (legend.approve, legend.oppose, legend.abstain)
    return tuple(replace(form, by_column=by_column) for form in forms.values()), [*said]


def _may_share_places(forms: Sequence[BallotForm], election: Election) -> bool:
    """Whether one form has places for other people and another, which should, has none: they may follow both lists."""
    found = [f"{WRITE_IN}1" in form.boxes for form in forms if election.contest(form.contest).writein_boxes]
    return any(found) and not all(found)


def _alone(given: _Given, every: Collection[_Given]) -> Iterator[Problem]:
    """Warn of a page of which only one contest is read (T831): no page is read a second time."""
    if any(cell.foreign for cell in given.form.cells) and sum(one.page == given.page for one in every) == 1:
        remedy = say("是这次另一种选票的，--blank 后面只写文件名，加 --replace 一起读；是这一种的，改正名单")
        yield warning("T831", given.page.shown, say("这一页上还有一张印着别人姓名的表格，没有读"), remedy)


def _forms_in(blank: str, election: Election, own: Mapping[str, BallotForm]) -> list[_Given]:
    """Return the form of the contest that is named before the file, else of each that the file plainly has."""
    name, _, file = blank.rpartition("=")
    if not (path := Path(file)).is_file():
        remedy = say("写上空白选票的文件名，如 --blank 空白选票.pdf")
        raise Problems([error("T831", blank, say("没有这个文件"), remedy)])
    wanted = [one for one in election.contests if name.strip() in ("", one.id, one.office)]
    fitting, refused = list[_Given](), dict[str, tuple[Problem, ...]]()
    for contest in wanted:
        others = [one for one in election.contests if one is not contest]
        try:
            form, said = blank_form(path, contest, own[contest.id], others, exact=len(wanted) > 1)
            fitting.append(_Given(page_for(path.resolve(), contest), form, said))
        except Problems as problems:
            refused[contest.id] = problems.problems
    read = {who.key for one in fitting for who in election.contest(one.form.contest).candidates}
    meant = [key for key in refused if not fitting or _is_printed(election.contest(key), path, read)]
    if meant:
        raise Problems(dict.fromkeys(problem for key in meant for problem in refused[key]))
    if not fitting or not all(one.is_parted_from(other) for one, other in combinations(fitting, 2)):
        ids = tuple(contest.id for contest in election.contests)
        remedy = say("写明是哪一种：--blank ID={file}，ID 是 {ids}", file=file, ids=ids)
        raise Problems([error("T831", blank, say("看不出是哪一种选票的"), remedy)])
    return fitting


def _is_printed(contest: Contest, file: Path, read: Collection[str]) -> bool:
    """Whether a file names most of a contest's people, apart from those who are `read` for another."""
    words = words_on(page_for(file, contest))
    return 2 * sum(who.key in words and who.key not in read for who in contest.candidates) >= len(contest.candidates)
