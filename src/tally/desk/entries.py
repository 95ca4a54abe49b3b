"""One typist's ballots by number, as the lines of the typist's file (录入底账) leave them."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import field, replace
from itertools import zip_longest
from typing import Any, TypeVar

from tally.desk.typed import MOST_NUMBER, Form, Signs, TypedBallot
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.records.typing_doubts import changed_line

T = TypeVar("T")


@frozen
class Renumbering:
    """A ballot of the pile was passed over at a number (漏录), or one was typed twice (录重): those after it had the
    wrong numbers, and get the right ones; those beyond `through` are another part of the pile, and keep theirs.
    Or all of them were typed from the other end of a pile that was `turned` over (倒着录)."""

    number: int
    twice: bool
    through: int = MOST_NUMBER
    turned: bool = False

    @classmethod
    def parse(cls, line: Mapping[str, Any], lines: Mapping[int, int]) -> Renumbering | None:
        """Return what a line of the file says, None where it says no such thing of the ballots that stand."""
        number, struck = line.get("passed_over"), line.get("typed_twice")
        through = last if type(last := line.get("through")) is int else MOST_NUMBER
        if line.get("turned_over") == 1 and len(lines) == through == max(lines, default=0):
            return cls(1, False, through, turned=True)
        if type(struck) is int and struck in lines and lines[struck] == line.get("replaces"):
            return cls(struck, True, through)
        return cls(number, False, through) if type(number) is int and number in lines and through not in lines else None

    def as_json(self, lines: Mapping[int, int]) -> dict[str, int]:
        """Return the line that says it; a ballot that is struck out is named by its own line."""
        part = {"through": self.through} if self.through < MOST_NUMBER else {}
        return {self.why: self.number, **({"replaces": lines[self.number]} if self.twice else {}), **part}

    @property
    def why(self) -> str:
        """Return what the typist's file and the journal call it."""
        return "turned_over" if self.turned else "typed_twice" if self.twice else "passed_over"

    def of(self, number: int) -> int:
        """Return the number that a ballot has from now on, 0 for the one that is struck out."""
        if self.turned:
            return number and self.through + 1 - number
        if self.twice and number == self.number:
            return 0
        return number + (-1 if self.twice else 1) * (self.number <= number <= self.through)

    def over(self, by_number: Mapping[int, T]) -> dict[int, T]:
        """Return what is known by number under the new numbers."""
        return {self.of(number): one for number, one in by_number.items() if self.of(number)}


@frozen
class Entries:
    """A typist's ballots of one contest as they stood when the file was read.

    `ballots` go by number, `form` is the one that the newest is on, `problems` say what was found in the file: T840 (a
    warning) a line that was changed by hand, whose ballot is typed again, or one that was cut off.
    """

    file: str
    signs: Signs
    ballots: Mapping[int, TypedBallot] = field(default_factory=dict)
    form: Form | None = None
    problems: tuple[Problem, ...] = ()
    slips: Mapping[str, int] = field(default_factory=dict)
    lines: Mapping[int, int] = field(default_factory=dict)
    settles: Mapping[int, object] = field(default_factory=dict)
    """Of settled ballots, by their own lines: which lines of the two typists they were settled between."""
    written_in: Signs | None = None
    """The signs of the last lines. Typists press what a mark means: under other `signs` it means the same."""
    typed_on: Mapping[int, Form | None] = field(default_factory=dict)
    """By line, the form that the screen showed; None where another computer showed one that is not known here."""
    left_blank: frozenset[int] = frozenset()
    """The lines that may have an empty space, typed while that meant something else than under the `signs` of now."""
    shared: frozenset[int] = frozenset()
    """The lines that were typed while another page typed for the same typist."""
    brought: frozenset[str] = frozenset()
    """The marks of the ballots that came from another computer."""
    latest: int = 0
    """The number that was typed last."""
    renumbered: int = 0
    """How often ballots were given other numbers: what a page knew of numbers before that is old."""
    count: int = 0
    end: int = 0
    last: str = ""
    """How many lines there are, how many bytes of them count, and the hash of the last."""

    @property
    def slip(self) -> str:
        """Return the page's own mark of the ballot typed last."""
        return self.last_slips.get(self.latest, "")

    @property
    def last_slips(self) -> dict[int, str]:
        """Return by number the mark under which each ballot was last saved; `slips` has the earlier ones too."""
        return {number: slip for slip, number in self.slips.items() if number}

    def free(self, after: int | None = None, *, most: int | None = None) -> int:
        """Return the next number that no ballot has, above the one typed last or `after` another; when that is more
        than there are ballots, the lowest that was left out."""
        number = self._above(self.latest if after is None else after)
        return number if most is None or number <= most else self._above(0)

    def _above(self, number: int) -> int:
        while (number := number + 1) in self.ballots:
            pass
        return number

    @property
    def numbered(self) -> list[TypedBallot]:
        """Return the ballots in the order of their numbers."""
        return [self.ballots[number] for number in sorted(self.ballots)]

    def within_its_part(self, number: int, *, twice: bool) -> Renumbering:
        """Return the renumbering from a ballot up to where another computer's part of the pile begins; room for one
        that was passed over is made beyond that only where the part has none."""
        brought = {self.slips[slip] for slip in self.brought}
        beyond = (one for one in self.ballots if one > number and (one in brought) != (number in brought))
        end = min(beyond, default=MOST_NUMBER + 1) - 1
        return Renumbering(number, twice, end if twice or end not in self.ballots else MOST_NUMBER)

    def in_another_order(self, form: Form) -> list[int]:
        """Return the numbers of the ballots that were typed while the screen had the candidates in another order."""
        shown = ((number, self.typed_on[line]) for number, line in self.lines.items())
        return sorted(number for number, then in shown if then is None or then.candidates != form.candidates)

    def typed_otherwise(self, slip: str) -> dict[str, bool]:
        """Return what a ballot's line must say in another file, whose own forms do not tell it."""
        line = self.lines.get(self.slips.get(slip, 0), 0)
        then = self.typed_on.get(line, self.form)
        reordered = then is None or self.form is None or then.candidates != self.form.candidates
        return {key: True for key, so in (("reordered", reordered), ("left_blank", line in self.left_blank)) if so}

    def is_copy_of(self, other: Entries) -> bool:
        """Whether some of these ballots are another typist's: no two pages give a ballot the same mark."""
        return bool(self.slips.keys() & other.slips.keys() - {""})

    def marks(self, form: Form) -> dict[int, TypedBallot]:
        """Return what stands on each ballot, its own number and remark left out, with the signs in the order of a
        form."""
        return {
            number: replace(ballot.moved(self.form, form), number=0, remark="")
            for number, ballot in self.ballots.items()
        }

    def agrees(self, other: Entries, number: int) -> bool:
        """Whether another typist has a ballot alike, whatever the order of the candidates when each was typed."""
        if self.form is None or other.form is None:
            return False
        mine, theirs = self.ballots[number], other.ballots[number].moved(other.form, self.form)
        return replace(mine, remark="") == replace(theirs, remark="")

    def with_lines(self, content: bytes) -> Entries:
        """Return the entries with the lines that come next."""
        whole, _, torn = content.rpartition(b"\n")
        texts = whole.split(b"\n") if whole else []
        hashes = [hashlib.sha256(text).hexdigest() for text in texts]
        parsed = [_parsed(text) for text in texts]
        ballots, lines, slips = dict(self.ballots), dict(self.lines), dict(self.slips)
        form, latest, problems = self.form, self.latest, list(self.problems)
        renumbered, settles, typed_on = self.renumbered, dict(self.settles), dict(self.typed_on)
        left_blank, brought, shared = {*self.left_blank}, {*self.brought}, {*self.shared}
        written_in, allowed = self.written_in, frozenset(self.signs.values())
        for at, (line, after) in enumerate(zip_longest(parsed, parsed[1:]), start=1):
            broken = after is not None and after.get("before") != hashes[at - 1]
            change = Renumbering.parse(line, lines) if line and not broken else None
            if change is not None:
                ballots = {number: replace(typed, number=number) for number, typed in change.over(ballots).items()}
                lines, latest, renumbered = change.over(lines), change.number - 1, renumbered + 1
                slips = {slip: change.of(number) for slip, number in slips.items()}
                continue
            if line and form and not broken and (respelt := form.respelt(line.get("respelt"))):
                typed_on = {one: then and then.respelt(line["respelt"]) for one, then in typed_on.items()}
                form = respelt
                continue
            known = Form.parse(line["form"]) if line and "form" in line and not broken else None
            if known is not None and (not ballots or known.has_people_of(form)):
                ballots = {number: typed.moved(form, known) for number, typed in ballots.items()}
                written_in = line.get("signs") if line and isinstance(line.get("signs"), dict) else None
                form = known
                continue
            ballot = (
                TypedBallot.parse(line, form, allowed.union(map(str, (written_in or {}).values())))
                if line and form and not broken
                else None
            )
            if line is None or ballot is None or lines.get(ballot.number) != line.get("replaces"):
                problems.append(_changed(self.file, self.count + at, line))
                continue
            ballots[ballot.number], lines[ballot.number] = ballot.in_signs(written_in, self.signs), self.count + at
            problems = [one for one in problems if one.found.values.get("number") != ballot.number]  # typed again
            typed_on[self.count + at] = None if line.get("reordered") else form
            if line.get("shared"):
                shared.add(self.count + at)
            if line.get("brought"):
                brought.add(str(line.get("slip", "")))
            if line.get("left_blank") or ballot.may_differ(written_in, self.signs):
                left_blank.add(self.count + at)
            settles |= {self.count + at: line["settles"]} if "settles" in line else {}
            slips[str(line.get("slip", ""))] = latest = ballot.number
        return replace(
            self,
            ballots=ballots,
            lines=lines,
            slips=slips,
            settles=settles,
            typed_on=typed_on,
            brought=frozenset(brought),
            shared=frozenset(shared),
            left_blank=frozenset(left_blank),
            written_in=written_in,
            form=form,
            latest=latest,
            renumbered=renumbered,
            problems=(*problems, *([_cut_off(self.file)] if torn else [])),
            count=self.count + len(texts),
            end=self.end + (len(whole) + 1 if texts else 0),
            last=hashes[-1] if hashes else self.last,
        )


def _parsed(text: bytes) -> dict[str, Any] | None:
    try:
        line = json.loads(text)
    except (ValueError, RecursionError):
        return None
    return line if isinstance(line, dict) else None


def _changed(name: str, at: int, line: Mapping[str, Any] | None) -> Problem:
    number = line.get("number") if line else None
    return changed_line(place(name, f"{at}行"), number if type(number) is int else None)


def _cut_off(name: str) -> Problem:
    found = say("最后一行没有写完，那张票没有存下来")
    return warning("T840", name, found, say("手里的票从屏幕上的号码接着录"))
