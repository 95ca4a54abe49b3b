"""People written in (另选他人) where nothing is read: below a gap, above the headings, on another sheet."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from functools import cache
from itertools import islice, takewhile

import numpy as np

from tally.ballots.layouts.layout import kind_of
from tally.ballots.notes.unread_votes import VOTES, UnreadVotes
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import LONGEST_TOLD, is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_MOST = 600  # names of a sheet that are looked at
_WORDS = 5_000
_LONGEST = 200  # characters of a cell that are looked through
_LABEL = regex(r"\s*(?:[党纪]工?委(?:委员)?的?|[一二三四\d][、.])?另选")
_OTHER_LABEL = regex("(另提|其[他它]|票外)人选|自选人|非候选人|候选人以外")  # only beside votes do these mean the same
_WITH_VOTES = regex(r"([一-鿿·]{2,12}?)(?:同志)?[\s:：(（]*得?票?\s*(?:([1-9]\d{0,2})(?![\d.号年月日张名人])|$)")
_BEFORE_A_NAME = regex(r"另选(?:他?人员?)?|[及和与](?=[一-鿿]{2})")
_OF_VOTES, _NO_NAME = regex(r"\d\s*票|得票|另选"), regex("[票组数选]")  # 计票组 begins with a surname
_A_LINE = regex(r"\s*[一-鿿]{2,4}[\s:：]*[1-9]\d{0,2}\s*")  # 某某 10, and nothing else
_VERBS = "各获共计以为仅"  # between a name and its votes
_IN_ALL = regex("合计|汇总|统计|总计|全场")
_A_FEW = 3  # names
_A_NOTE = 8  # cells: a sheet with so few is no list of people with their ages


def stray_names(
    grid: Grid,
    piles: Sequence[AnyPile],
    contests: Sequence[Contest],
    *,
    figures: bool = False,
    said: Sequence[Problem] = (),
) -> Iterator[Problem]:
    """Warn of a name that none of the `piles` has, beside or under the word 另选, or in a sheet of `figures` before
    some (T887). A cell with one name and its votes is passed over where that was `said` already."""
    here = [one for one in piles if isinstance(one, Tallied) and f"{one.name} › ".startswith(f"{grid.place()} › ")]
    if not here and "另选" in grid.sheet and not any(isinstance(one, Batch) for one in piles):
        here = [one for one in piles if isinstance(one, Tallied)]
    # On a tally sheet a name is accounted for where its figure was read, whatever other teams have for it.
    written = cache(lambda: {key for pile in piles for key in keys_written(pile) if not here})
    standing = [{who.key for who in contest.candidates} for contest in contests]
    printed = set[str]().union(*standing)
    foreign = _of_another_ballot(grid, standing) if here or "另选" in grid.sheet or announces(grid) else set()
    known = set.intersection(*standing) if here else printed - foreign

    def is_somebody(text: str) -> bool:
        key = name_key(text)
        named = key not in known and not kind_of(text) and (key in printed or is_likely_name(key))
        return named and written().isdisjoint((text, key))

    names = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and text not in known and is_somebody(text))
    cells = np.argwhere(names[grid.codes])[:_MOST].tolist() if names.any() else ()
    below = min(grid.rows_with(lambda text: "另选" in text, grid.rows) if here else (), default=grid.rows)
    listed = cache(lambda: _columns_of(grid, printed))
    unread = UnreadVotes(grid, here)
    for column, row in cells:
        in_line = bool(here) and column in listed()  # under the candidates, wherever their figures stand
        if here and _was_read(grid, row, column, here, in_line=in_line):
            continue
        name = grid.text(row, column).strip()
        announced = "另选" in name or _is_announced(grid, row, column)
        votes = unread.behind(row, column, wide=row >= below or in_line)
        if not is_remark(grid.text(row, column - 1)):  # a signature may stand beside another team's figures
            labelled = any(_LABEL.match(text) or _OTHER_LABEL.match(text) for text in grid.row_texts(row)[:column])
            across = labelled or (bool(here) and not any(map(is_remark, grid.row_texts(row)[:column])))
            votes |= (in_line and unread.under_approvals(row)) or (across and unread.at(row + 1, column))
            votes |= bool(here or announced) and unread.headed(row, column)
            announced |= labelled and votes
        if name_key(name) in printed and not (announced or (here and name_key(name) in foreign)):
            continue
        alone = len(cells) <= _A_FEW and _is_a_line_of_its_own(grid, row, piles)
        if votes if figures else announced or (votes and (alone or grid.filled() <= _A_NOTE)):
            yield _not_counted(grid.place(row, column), name)
    yield from _in_one_cell(grid, piles, here, printed, " ".join(str(one.found) for one in said))


def _not_counted(where: str, name: str) -> Problem:
    found = say("“{name}”像是另选的人，写在这里没有计入", name=name)
    remedy = say("逐票录入的，写在那张票的“另选他人1”一列；计票单上，紧接着候选人写一行“另选他人”，下面每人一行")
    return warning("T887", where, found, remedy)


def _is_announced(grid: Grid, row: int, column: int) -> bool:
    labels = (grid.sheet, grid.text(row, column - 1), *(grid.text(row - up, column) for up in (1, 2)))
    return any(_LABEL.match(label) and not is_remark(label) for label in labels)


def _figures_by_name(piles: Sequence[AnyPile]) -> dict[str, set[int]]:
    """Return for all who are written in the figures that a sentence may repeat: a team's, a namesake's, the sums."""
    figures = {name_key(key): set[int]() for pile in piles for key in keys_written(pile)}
    sums = Counter[tuple[str, ...]]()
    for pile in (pile for pile in piles if isinstance(pile, Tallied)):
        for key, votes in pile.count.write_ins.items():
            name = name_key(key)
            sums.update({(name, pile.contest): votes, (name, pile.contest, key): votes})
            figures[name].add(votes)
    for (name, *_), votes in sums.items():
        figures[name].add(votes)
    return figures


def _is_a_name(text: str) -> bool:
    return is_likely_name(text) and not _NO_NAME.search(text) and not is_remark(text)


def _columns_of(grid: Grid, printed: Container[str]) -> set[int]:
    """Return the columns in which the candidates are listed."""
    named = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and name_key(text) in printed)
    return {*np.flatnonzero(named[grid.codes].sum(axis=1) > 1).tolist()}


def _in_one_cell(
    grid: Grid, piles: Sequence[AnyPile], here: Sequence[Tallied], printed: Collection[str], quoted: str
) -> Iterator[Problem]:
    """Warn of people who stand in one cell with their votes, or with the word 另选."""
    tallied = any(isinstance(pile, Tallied) for pile in piles) and (here or grid.filled() <= _A_NOTE)
    if not piles or not (tallied or "另选" in grid.sheet or announces(grid)):
        return
    known = _figures_by_name(piles)
    told = {*known, *printed}

    def people(text: str) -> list[tuple[str, str]]:
        found = _WITH_VOTES.findall(_BEFORE_A_NAME.sub("、", text[:_LONGEST]))
        bare = ((name[:-1] if name[-1] in _VERBS and name[:-1] in told else name, votes) for name, votes in found)
        return [(name, votes) for name, votes in bare if _is_a_name(name) and name not in printed]

    def is_open(name: str, votes: str, text: str) -> bool:
        return name not in known or (bool(here) and int(votes) not in known[name] and not _IN_ALL.search(text))

    several = grid.told(lambda text: len(text) > _A_FEW and ("另选" in text or any(votes for _, votes in people(text))))
    for column, row in np.argwhere(several[grid.codes])[:_MOST].tolist() if several.any() else ():
        text, beside = grid.text(row, column), grid.text(row, column + 1).strip()
        entries = people(text)
        if (
            len(entries) == 1
            and not entries[0][1]
            and VOTES.fullmatch(beside)
            and beside[0].isdecimal()
            and _LABEL.match(text)
        ):
            entries = [(entries[0][0], beside.removesuffix("票"))]
        elif (len(entries) < 2 and f"{grid.address(row, column)}“" in quoted) or not (
            _OF_VOTES.search(text) or _is_announced(grid, row, column) or (tallied and _A_LINE.fullmatch(text))
        ):
            continue
        if not any(grid.place(row, column + 1) in pile.places.values() for pile in here):
            names = (name for name, votes in entries if votes and is_open(name, votes, text))
            yield from (_not_counted(grid.place(row, column), name) for name in islice(names, 1))


def _is_a_line_of_its_own(grid: Grid, row: int, piles: Sequence[AnyPile]) -> bool:
    """Whether a row has two cells and no more, in a sheet of ballots."""
    of_ballots = any(f"{one.name} › ".startswith(f"{grid.place()} › ") for one in piles)
    return of_ballots and np.count_nonzero(grid.codes[:, row]) == 2


def announces(grid: Grid) -> bool:
    """Whether a sheet has a label or a heading for names written in."""
    return any(_LABEL.match(text) for text in map(grid.texts.__getitem__, grid.texts.words) if "另选" in text)


def _of_another_ballot(grid: Grid, standing: Sequence[set[str]]) -> set[str]:
    """Return the candidates whom a sheet does not list with their rivals: who stands for one committee may be written
    in for the other."""
    if len(standing) < 2:
        return set()
    named = {name_key(text) for code in grid.texts.words[:_WORDS] if len(text := grid.texts[code]) <= LONGEST_TOLD}
    listed = (keys for keys in standing if 2 * len(keys & named) > len(keys))
    return set.union(*standing).difference(*listed)


def _was_read(grid: Grid, row: int, column: int, piles: Sequence[Tallied], *, in_line: bool) -> bool:
    """Whether the figure in a name's row was read, or only repeats all that were. `in_line` with the candidates it
    may be that of a team which has none for this name, and happen to be the same."""
    name, beside = name_key(grid.text(row, column)), grid.text(row, column + 1).strip().removesuffix("票")
    own = [(pile, key) for pile in piles for key in pile.count.write_ins if name in key]
    again = [at for at, text in enumerate(grid.row_texts(row)) if text == grid.text(row, column)]
    first, last = column * (column > again[0]), min((at for at in again if at > column), default=grid.columns)
    line = {grid.place(row, at) for at in range(first, last)}  # teams side by side may each have the name
    total = sum(pile.count.write_ins[key] for pile, key in own)
    read = (where for pile in piles for (who, _), where in pile.places.items() if name in who)
    its_own = [grid.text(row - up, column) for up in (1, 2)] == ["", "另选他人"]  # a team's, after a line left free
    lacking = in_line and len({id(pile) for pile, _ in own}) < sum(
        pile.contest == own[0][0].contest for pile in piles if own
    )
    upwards = takewhile(bool, ("".join(grid.row_texts(at)) for at in range(row, -1, -1)[:_A_NOTE]))
    its_own |= lacking and not any(map(_IN_ALL.search, upwards))
    return (beside == str(total) and not its_own) or not line.isdisjoint(read)


def keys_written(pile: AnyPile) -> Iterable[str]:
    """Return the keys of all who are written in on a pile's ballots."""
    if isinstance(pile, Batch):
        return (key for name in pile.write_ins for key in (name.key, name_key(name.name)))
    return pile.count.write_ins
