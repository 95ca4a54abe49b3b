"""What speaks against a list of candidates (名单上的疑问), wherever its margin is shown as proved.

Most folders have nothing that the later checks look at, so these are loaded only when there is.
"""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.stages import plenary_posts
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.seats_said import settles_seats
from tally.folder.set_apart import gone_by_the_list
from tally.records.beside.fewer_in_the_entry import fewer_in_the_entry
from tally.records.beside.other_candidates import margin_in_doubt
from tally.rules.book import RuleBook
from tally.rules.officers import officer_problems
from tally.rules.plenary import several_secretaries


def against_the_list(election: Election, book: RuleBook) -> Iterator[Problem]:
    """Yield what speaks against the list whose margin is proved: other files, the roster, the rules, a lock."""
    yield from [*margin_in_doubt(election), *gone_by_the_list(election)] or fewer_in_the_entry(election, book)
    for contest in election.contests:
        yield from (one for post in plenary_posts(contest).items() for one in several_secretaries(*post, contest))
    for path in sorted(path for path in election.folder.glob("[!~.]*") if settles_seats(path.stem) and path.is_file()):
        from tally.records.loose_texts import another_method

        yield from another_method(path, path.name, election)
    if any(path.name != "election.toml" for path in election.folder.glob("election*")):
        from tally.ballots.files.versions import other_versions

        yield from (one for one in other_versions(election, ()) if one.place == "election.toml")
    for problem, _ in officer_problems(book, election.officers, election.contests):  # perhaps only a signature
        yield warning(
            problem.code,
            problem.place,
            problem.found,
            say("是名单下面的签名的，从名单里移走；否则{remedy}", remedy=problem.remedy),
            problem.rule,
        )
    if election.roster or election.unit.endswith((*book.not_for_units,)):  # another book asks another margin
        from tally.rules.checks.run import run

        found = run(election, book, after=False, only=("E1", "scope"))
        yield from (one.problem() for one in found if one.code in ("T279", "T434"))
    if any(election.folder.glob("*~*")):
        from tally.records.beside.superseded import unsaved

        yield from unsaved(election.folder, (file.path for file in election.inputs))
