"""Candidates (候选人), the people of the roster (选举人名册) and of the proposed team (班子), as sheets have them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field
from datetime import date

from tally.domain.frozen import frozen

YEAR = 12


@frozen
class Month:
    """A month as sheets give it, `day` 1 where only the month is known.

    >>> Month(1991, 11, 20).until(date(2026, 11, 20)), Month(1991, 12).until(date(2026, 11, 20))
    (420, 419)
    """

    year: int
    month: int
    day: int = 1

    def until(self, day: date) -> int:
        """Return the whole months from here to a day."""
        months = (day.year - self.year) * YEAR + day.month - self.month
        return months - (day.day < self.day)


@frozen
class Candidate:
    """A candidate (候选人) as printed: `name` cleaned for print, `key` for comparing, `note` in brackets after it.

    `nominated_by` names whose list put them forward: 主席团, or one joint nomination (M12, M13). `introduction` is what
    electors are told of them (候选人简介), by heading; `listed` where they stand in their list, from nought.
    """

    name: str
    key: str
    gender: str = ""
    ethnic_group: str = ""
    born: str = ""
    post: str = ""
    position: str = ""
    remark: str = ""
    distinction: str = ""
    nominated_by: str = ""
    introduction: Mapping[str, str] = field(default_factory=dict, compare=False, kw_only=True)
    listed: int = field(default=0, compare=False, kw_only=True)

    @property
    def note(self) -> str:
        """Return what stands in brackets after the name: 女 first, then a non-Han ethnic group."""
        group = self.ethnic_group.removesuffix("族")
        parts = ("女" if self.gender == "女" else "", f"{group}族" if group and group != "汉" else "")
        return "，".join(part for part in parts if part)


@frozen
class Person:
    """One line of the roster. `excluded` is why the person is left out of 应到, `leave` who approved it (E3).

    `proxy` is who casts this voter's ballot (受委托人, E7). `birth` is `born` as a month. `party_age` (党龄), `in_post`
    and `in_towns` are months on the reference day, None where the sheet does not say, negative for a day after it.
    """

    name: str
    key: str
    status: str = ""
    measure: str = ""
    delegation: str = ""
    gender: str = ""
    ethnic_group: str = ""
    born: str = ""
    excluded: str = ""
    leave: str = ""
    proxy: str = ""
    post: str = ""
    birth: Month | None = None
    party_age: int | None = None
    in_post: int | None = None
    in_towns: int | None = None
    notes: tuple[str, ...] = ()  # what may speak against this person where nothing reads it
    lacking_in: str = ""  # a sheet beside the roster that has most of the others
    put_out: bool = False  # whether the line is grey or red, as few are


@frozen
class TeamMember:
    """One line of the sheet 班子: a person proposed for the leading team.

    Time served is in months, None where the sheet does not say; so are the answers of yes-or-no columns.
    """

    name: str
    key: str
    posts: tuple[str, ...] = ()
    gender: str = ""
    born: Month | None = None
    in_post: int | None = None
    in_team: int | None = None
    in_towns: int | None = None
    full_time: bool | None = None
    moved: bool | None = None
    street_experience: bool | None = None
    file_examined: bool | None = None
    discipline_heard: bool | None = None
    reports_checked: bool | None = None
