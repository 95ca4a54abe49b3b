"""Names written in (另选他人) on one ballot: which of them are choices, which of them count (w1–w11)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from tally.domain.ballot import Choice, Marks, Ruled, WriteIn
from tally.domain.election import Contest, Method, Standing
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.names.normalise import name_key


@frozen
class WriteInRules:
    """What decides about names in one contest. `printed` maps a key to the candidates of that name (by index)."""

    printed: Mapping[str, tuple[int, ...]]
    roster: Mapping[str, tuple[Standing, ...]] | None
    unmarked_chooses: bool
    needs_oppose: bool

    @classmethod
    def of(cls, contest: Contest, method: Method, roster: Mapping[str, tuple[Standing, ...]] | None) -> WriteInRules:
        """Gather the rules of one contest."""
        printed: dict[str, tuple[int, ...]] = {}
        for index, candidate in enumerate(contest.candidates):
            key = name_key(candidate.name)
            printed[key] = (*printed.get(key, ()), index)
        printed |= {key: (index,) for key, index in contest.namesakes.items() if index is not None}
        return cls(printed, roster, method.writein_unmarked == "approve", method.writein_needs_oppose)

    def chooses(self, written: WriteIn) -> Choice:
        """Return whether the sign beside a name chooses the person: APPROVED, OTHER (no) or DOUBTFUL (w4)."""
        if written.choice is Choice.UNMARKED:
            return Choice.APPROVED if self.unmarked_chooses else Choice.OTHER
        return written.choice

    def settled(self, key: str) -> bool:
        """Whether a name points at one known person; without a roster every name is taken as written (w8, w9)."""
        return self.roster is None or len(self.roster.get(key, ())) == 1


@frozen
class Written:
    """What the names on one ballot come to.

    `chosen` names use up a choice each (V3), `counted` ones get an approval. `possible` could still choose, `nameless`
    is the number of unreadable names that could, `again` the printed candidates written in once more although their own
    mark does not approve, whatever sign stands beside the name (w6). `backed` and `dropped` are the chosen names that a
    ruling lets count or not. `repeated` counts the further positions of a name that points at nobody known: they may be
    read as others. `unreadable` is the number of names that cannot be read, whatever their sign. `doubtful`
    tells whether people must rule.
    """

    chosen: tuple[str, ...]
    counted: tuple[str, ...]
    possible: tuple[str, ...]
    nameless: int
    again: tuple[int, ...]
    doubtful: bool
    backed: tuple[str, ...] = ()
    dropped: tuple[str, ...] = ()
    repeated: int = 0
    unreadable: int = 0


def judge(written: Sequence[WriteIn], marks: Marks, rules: WriteInRules) -> Written:
    """Judge the names on one ballot. `marks` are the ballot's own marks, one per candidate."""
    choices: dict[str, Choice] = {}
    ruled: dict[str, Ruled] = {}
    nameless, again, unreadable = 0, [], 0
    for write_in in written:
        choice = rules.chooses(write_in)
        if not write_in.key:  # w5
            unreadable += not write_in.ruled
            nameless += not write_in.ruled and choice is not Choice.OTHER
        elif write_in.key in rules.printed:  # w6
            if not write_in.ruled:
                again += [index for index in rules.printed[write_in.key] if marks[index] in (Mark.OPPOSE, Mark.ABSTAIN)]
        elif choice is choices.get(write_in.key):
            ruled[write_in.key] = _stronger(ruled[write_in.key], write_in.ruled)
        elif choice is not Choice.OTHER and choices.get(write_in.key) is not Choice.APPROVED:  # w7: the clearest sign
            choices[write_in.key], ruled[write_in.key] = choice, write_in.ruled
    chosen = tuple(sorted(key for key, choice in choices.items() if choice is Choice.APPROVED))
    possible = tuple(sorted(key for key, choice in choices.items() if choice is Choice.DOUBTFUL))
    backed = tuple(key for key in chosen if ruled[key] is Ruled.COUNTS)
    dropped = tuple(key for key in chosen if ruled[key] is Ruled.DROPPED)
    open_names = [key for key in chosen if key not in backed and key not in dropped]
    opposed = marks.tolist().count(Mark.OPPOSE)
    enough = not rules.needs_oppose or opposed >= len(backed) + len(open_names)
    unbacked = bool(open_names) and not enough and opposed > 0  # w3; without any × nothing is doubtful (w2)
    unsettled = enough and any(not rules.settled(key) for key in open_names)
    counted = {*backed, *(key for key in open_names if enough and rules.settled(key))}
    return Written(
        chosen=chosen,
        counted=tuple(key for key in chosen if key in counted),
        possible=possible,
        nameless=nameless,
        again=tuple(dict.fromkeys(again)),
        doubtful=bool(unreadable or again) or bool(possible) or unbacked or unsettled,
        backed=backed,
        dropped=dropped,
        repeated=_repeated(written, rules) if len(written) > 1 else 0,
        unreadable=unreadable,
    )


def _repeated(written: Sequence[WriteIn], rules: WriteInRules) -> int:
    positions = Counter(
        write_in.key
        for write_in in written
        if write_in.key and write_in.key not in rules.printed and not rules.settled(write_in.key)
        if not write_in.ruled and rules.chooses(write_in) is not Choice.OTHER
    )
    return positions.total() - len(positions)


def _stronger(first: Ruled, second: Ruled) -> Ruled:
    """Return the stronger of two rulings on one name: that it counts, then nothing, then that it does not."""
    return next(ruled for ruled in (Ruled.COUNTS, Ruled.NOT, Ruled.DROPPED, Ruled.SETTLED) if ruled in (first, second))
