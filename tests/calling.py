"""Ballots typed at the desk as 甲, without a browser."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from building import a_folder
from ruling import LETTERS
from tally.desk.desk import Desk
from tally.desk.typed import Form, TypedBallot


def a_desk(
    path: Path, *ballots: str, names: Sequence[str] = LETTERS, seats: int = 7, method: str = "", rules: str = ""
) -> Desk:
    """Return the desk of a new folder whose ten ballots were collected, some of them typed."""
    folder = a_folder(path / "town", names=names, seats=seats, contest="issued = 10\ncollected = 10")
    settings = (folder / "election.toml").read_text("utf-8")
    settings = settings.replace("[method]", f"[method]\n{method}").replace("jiceng-2020", rules or "jiceng-2020")
    (folder / "election.toml").write_text(settings, "utf-8")
    desk = Desk(folder)
    type_in(desk, *ballots)
    return desk


def type_in(desk: Desk, *ballots: str, typist: str = "甲") -> None:
    """Type the next ballots of the first contest: their signs, `_` an empty cell."""
    contest = desk.election().contests[0]
    log = desk.log(contest, typist)
    for signs in ballots:
        number = log.read().free()
        cells = tuple(sign.replace("_", "") for sign in signs)
        log.add(Form.of(contest), TypedBallot(number, cells), f"{typist} {number}")
