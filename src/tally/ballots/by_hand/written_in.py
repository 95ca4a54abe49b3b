"""People written in (另选他人) in a hand count: typists overlook the foot of a ballot, and callers do not.

A column that has the very votes of most candidates is a count of those ballots, so its other figures are as well.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice, product

from tally.ballots.by_hand.answered import unless_counted
from tally.ballots.by_hand.cut_off import approvals_written_in
from tally.ballots.by_hand.labels import LINES, is_other_list
from tally.ballots.by_hand.results import REMEDY, all_approvals
from tally.ballots.heading_words import WRITE_IN
from tally.ballots.layouts.arranging import turned
from tally.ballots.layouts.layout import keys_of
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import find_person, name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_LINE = regex(r"(?P<label>[(（]?另选他?人?\W*)?(?P<name>\D{0,20}?)[:： ]*(?:得?(?P<votes>\d{1,6})票)?")
_MANY = 4  # ballots for each vote of somebody who may be elected
_TEAMS, _ALIKE = 16, 4  # piles; columns with the votes of the same ballots


def written_in_by_hand(grid: Grid, piles: Sequence[AnyPile], contest: Contest, election: Election) -> Iterator[Problem]:
    """Warn where somebody with many votes has others than on the ballots of all `piles`, or of one (T857)."""
    if max(grid.rows, grid.columns) > LINES or is_other_list(grid):
        return
    teams = [[pile] for pile in piles[:_TEAMS]] if piles[1:] else []
    for sheet in (grid, turned(grid)):
        rows = [[text.strip() for text in sheet.row_texts(row)] for row in range(sheet.rows)]
        standing = [*_candidates(rows, contest)]
        for some in (piles, *teams) if standing else ():
            for row, column in islice(_counts_of(some, rows, standing, contest), _ALIKE):
                noted = [*_others(rows, row, column, contest, election)]
                for line, name, votes, typed in _differences(noted, some, contest, election):
                    found = say("这里{name}是{noted}票，录入的是{typed}票", name=name, noted=votes, typed=typed)
                    yield unless_counted(
                        warning("T857", sheet.place(line, column), found, REMEDY), contest.id, name, votes
                    )


def _differences(
    noted: Sequence[tuple[int, str, int]], piles: Sequence[AnyPile], contest: Contest, election: Election
) -> Iterator[tuple[int, str, int, int]]:
    ballots, (least, most) = sum(pile.ballots for pile in piles), _typed(piles, contest, election)
    spare = contest.seats * ballots - sum(all_approvals(piles, contest)[0])
    # More votes than the ballots have room for are those of a contest that is counted in another folder.
    fit = sum(votes for _, name, votes in noted if name != WRITE_IN) <= spare + ballots // _MANY
    for row, name, votes in (one for one in noted if fit or most[one[1]]):
        fewer = votes < least[name] and name != WRITE_IN  # that may be a number of people
        if (fewer or votes > most[name]) and votes <= ballots < _MANY * max(votes, least[name]):
            yield row, name, votes, least[name]


def _candidates(rows: Sequence[Sequence[str]], contest: Contest) -> Iterator[tuple[int, int]]:
    """Yield the rows that name one candidate, each with that candidate."""
    keys = keys_of(contest)
    for row, texts in enumerate(rows):
        named = {who for text in texts if not text.isascii() and (who := find_person(text, keys)) is not None}
        yield from product([row], named) if len(named) == 1 else ()


def _counts_of(
    piles: Sequence[AnyPile], rows: Sequence[Sequence[str]], standing: Sequence[tuple[int, int]], contest: Contest
) -> Iterator[tuple[int, int]]:
    """Yield where each column begins that has the votes of these piles, but for a slip or two."""
    votes, people = all_approvals(piles, contest)[0], len(contest.candidates)
    for column, first in product(range(len(rows[0])), range(0, len(standing), people)):
        table = standing[first : first + people + 1]
        agree = [row for row, who in table if rows[row][column].removesuffix("票") == str(votes[who])]
        yield from [(agree[0], column)] if 3 * len(agree) > 2 * people else ()


def _others(
    rows: Sequence[Sequence[str]], first: int, column: int, contest: Contest, election: Election
) -> Iterator[tuple[int, str, int]]:
    """Yield row, key and votes of those in a table who are no candidates; 另选他人 stands for all of them."""
    own, seen, announced = keys_of(contest), set[int](), False
    elsewhere = {who.key for one in election.contests for who in one.candidates}
    for row, texts in enumerate(rows[first:], first):
        if (who := next((one for text in texts if (one := find_person(text, own)) is not None), None)) is not None:
            if who in seen:
                return  # another team's table
            seen.add(who)
            continue
        lines = [line for text in texts[: column + 1] if text and (line := _LINE.fullmatch(text))]
        names = [key for line in lines if is_likely_name(key := name_key(line["name"])) or key in elsewhere]
        if not elsewhere.isdisjoint(names) and not (announced or "另选" in "".join(texts)):
            return  # the other committee's
        cell = "".join(texts[column + 1 :][:1]) if texts[column] in names else texts[column]  # behind label and name
        votes = next((line["votes"] for line in lines if line["votes"]), cell.removesuffix("票"))
        bare = any(line["label"] for line in lines) and not any(line["name"] for line in lines)
        announced = bare and not votes
        if votes.isdecimal() and len(votes) < 7 and (names or bare):
            yield row, [*names, WRITE_IN][0], int(votes)


def _typed(piles: Sequence[AnyPile], contest: Contest, election: Election) -> tuple[Counter[str], Counter[str]]:
    """Return each one's votes, and on how many ballots each stands at all."""
    least, most = Counter[str](), Counter[str]()
    for pile in piles:
        for key, votes in approvals_written_in(election, contest, [pile]).items():
            least[name_key(key)] += votes
            most[name_key(key)] += 0 if isinstance(pile, Batch) else votes
        most.update(name_key(name.key) for name in (pile.write_ins if isinstance(pile, Batch) else ()))
    least[WRITE_IN], most[WRITE_IN] = least.total(), most.total()
    return least, most
