"""A paper ballot as one typist typed it: a sign for each candidate, names written in, a reason why it is void."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, TypeGuard

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING, VOID_HEADING, VOID_WORDS
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.remarks import BLANK_BALLOT
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.legend import Legend

MOST_NUMBER, LONGEST = 999_999, 60
Signs = Mapping[str, str]
"""What each of a typist's keys writes, as `signs_of` gives it."""


@frozen
class Form:
    """What the paper asks: the ballot of one contest, as it stood when ballots were typed."""

    candidates: tuple[str, ...]
    positions: int

    @classmethod
    def of(cls, contest: Contest) -> Form:
        """Return the form of a contest's ballots."""
        return cls(tuple(candidate.name for candidate in contest.candidates), contest.writein_boxes)

    @classmethod
    def parse(cls, values: object) -> Form | None:
        """Return the form that a line of an entry file holds, None when it holds none."""
        names, positions = (values.get("candidates"), values.get("positions")) if isinstance(values, dict) else ((), 0)
        return cls(tuple(names), positions) if _texts(names) and type(positions) is int else None

    def has_people_of(self, other: Form | None) -> bool:
        """Whether another form has the same people, in whatever order."""
        return other is None or sorted(self.candidates) == sorted(other.candidates)

    def respells(self, other: Form | None) -> tuple[str, str] | None:
        """Return the other form's name and this one's, where one name is all that they differ in.

        >>> Form(("贺秋分", "甲一"), 1).respells(Form(("甲一", "何秋分"), 1))
        ('何秋分', '贺秋分')
        """
        if other is None:
            return None
        old, new = set(other.candidates) - set(self.candidates), set(self.candidates) - set(other.candidates)
        return (old.pop(), new.pop()) if len(old) == len(new) == 1 else None

    def respelt(self, names: object) -> Form | None:
        """Return the form with the first of two names spelt as the second, None where they are no such two."""
        if not _texts(names) or len(names) != 2 or names[0] not in self.candidates or names[1] in self.candidates:
            return None
        return replace(self, candidates=tuple(names[1] if name == names[0] else name for name in self.candidates))

    def as_json(self) -> dict[str, Any]:
        """Return the form as a line of an entry file keeps it."""
        return {"candidates": list(self.candidates), "positions": self.positions}


@frozen
class TypedBallot:
    """One ballot. `signs` are those on the paper, candidates in ballot order; `names` pairs of a name and its sign."""

    number: int
    signs: tuple[str, ...]
    names: tuple[tuple[str, str], ...] = ()
    void: str = ""
    remark: str = ""

    @classmethod
    def parse(cls, values: Mapping[str, Any], form: Form, signs: frozenset[str]) -> TypedBallot | None:
        """Return the ballot that a page sent or a line holds; None when it is not one of this form."""
        number, marks, names = values.get("number"), values.get("signs"), values.get("names", [])
        void, remark = values.get("void", ""), values.get("remark", "")
        if type(number) is not int or not 1 <= number <= MOST_NUMBER:
            return None
        if not _texts(marks) or len(marks) != len(form.candidates) or not signs.issuperset(marks):
            return None
        if not isinstance(names, list) or len(names) > form.positions or not all(map(_texts, names)):
            return None
        if any(len(pair) != 2 or not pair[0].strip() or pair[1] not in ("", *signs) for pair in names):
            return None
        if void not in ("", *VOID_WORDS) or not _texts([void, remark]):
            return None
        return cls(number, tuple(marks), tuple((name.strip(), sign) for name, sign in names), void, remark.strip())

    def moved(self, old: Form | None, new: Form) -> TypedBallot:
        """Return the ballot with its signs in the order of another form of the same people."""
        if old is None or old == new:
            return self
        signs = dict(zip(old.candidates, self.signs, strict=True))
        return replace(self, signs=tuple(signs[name] for name in new.candidates))

    def in_signs(self, old: Signs | None, new: Signs) -> TypedBallot:
        """Return the ballot as the same keys write it under other signs; a name without a sign stays without.

        >>> from tally.domain.legend import L1, L3
        >>> TypedBallot(1, ("○", "")).in_signs(signs_of(L1), signs_of(L3)).signs
        ('赞成', '○')
        """
        if old is None or old == new:
            return self
        now = {str(sign): new.get(key, str(sign)) for key, sign in reversed([*old.items()])}
        names = tuple((name, sign and now.get(sign, sign)) for name, sign in self.names)
        return replace(self, signs=tuple(now.get(sign, sign) for sign in self.signs), names=names)

    def may_differ(self, old: Signs | None, new: Signs) -> bool:
        """Whether the paper would be typed otherwise under `new` signs, by which an empty space means another thing."""
        if old is None or self.void or bool(old.get("abstain")) == bool(new.get("abstain")):
            return False
        return bool(old.get("abstain")) or "" in self.signs  # where an empty space approved, no key was pressed for it

    def as_json(self) -> dict[str, Any]:
        """Return the ballot as pages and entry files hold it."""
        return {
            "number": self.number,
            "signs": list(self.signs),
            "names": [list(pair) for pair in self.names],
            "void": self.void,
            "remark": self.remark,
        }

    def cells(self, form: Form) -> dict[str, str]:
        """Return the row of an entry workbook by heading; a ballot without any mark says so."""
        row = {NUMBER_HEADING: str(self.number), **dict(zip(form.candidates, self.signs, strict=True))}
        for position, (name, sign) in enumerate(self.names, start=1):
            row |= {f"{WRITE_IN}{position}": name, f"{WRITE_IN}{position}{SIGN}": sign}
        unmarked = not any(self.signs) and not self.names and not self.void
        return row | {VOID_HEADING: self.void, REMARK_HEADING: self.remark or (BLANK_BALLOT if unmarked else "")}


def rows(ballots: Sequence[TypedBallot], form: Form) -> list[list[str]]:
    """Return an entry as the rows of a sheet, its headings first."""
    boxes = max([form.positions, *(len(ballot.names) for ballot in ballots)])  # there may have been more at first
    written = [f"{WRITE_IN}{at}{what}" for at in range(1, boxes + 1) for what in ("", SIGN)]
    headings = [NUMBER_HEADING, *form.candidates, *written, VOID_HEADING, REMARK_HEADING]
    return [headings, *([ballot.cells(form).get(heading, "") for heading in headings] for ballot in ballots)]


def signs_of(legend: Legend) -> dict[str, str]:
    """Return what each of the typist's keys writes into the sheet: the adopted signs, and what else electors draw.

    Where an empty space approves, the sheet says so in words: an empty row would be a blank ballot.

    >>> from tally.domain.legend import L1, L3
    >>> signs_of(L1)["approve"], signs_of(L3)["approve"], signs_of(L1)["two"]
    ('○', '赞成', '○×')
    """
    approve, oppose = legend.approve[0], legend.oppose[0]
    return {
        "approve": approve or "赞成",
        "oppose": oppose or "不赞成",
        "abstain": "" if "" in legend.abstain else legend.abstain[0],
        "tick": "√",
        "two": f"{approve or '√'}{oppose or '×'}",
        "unreadable": "？",
    }


def _texts(values: object) -> TypeGuard[list[str]]:
    return isinstance(values, list) and all(isinstance(text, str) and len(text) <= LONGEST for text in values)
