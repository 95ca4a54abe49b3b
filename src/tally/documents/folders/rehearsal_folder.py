"""The rehearsal folder: the election marked as one, the deck on paper forms, the typed workbook, what must come out.

What is typed is the entry workbook of `tally template`, as on the day. For a trial of the office scanner there are the
ballots themselves, to be printed, and a workbook that says how to fill in thirty of them. The record of the vote before
is left behind: an official record and a rehearsal never mix. Layout and profile are too, for they tell of other
workbooks than this one.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from tally.documents.entries.entry_workbook import entry_workbook
from tally.documents.papers import render_all
from tally.domain.election import Contest, Election
from tally.records.atomic import write_atomically
from tally.records.opening import opening_record
from tally.records.rehearsal import Ballot, deck, deck_size, expected, rows
from tally.settings.toml_file import toml_text

EXPECTED, TYPED, ENTRY, DECK = "expected.json", "typed.xlsx", "entry.xlsx", "deck.html"
TO_SCAN, SCANNED = "to-scan.xlsx", 30
POOL = "pool-{contest}.json"


def write_rehearsal(election: Election, source: Path, folder: Path) -> list[Path]:
    """Write a rehearsal of the election whose file is `source` into a folder; return what was written.

    Raises `Problems` (T640).
    """
    from tally.folder.election import read_election

    files = {source.name: _election_file(election, source), **_pools(election)}
    for file in election.inputs:
        if file.role not in ("election", "previous", "rulings") and not (
            file.role == "roster" and _other_number(election)
        ):
            files[file.path] = (election.folder / file.path).read_bytes()
    if election.stroke_file:
        files[election.stroke_file] = (election.folder / election.stroke_file).read_bytes()
    for name, content in files.items():
        write_atomically(folder / name, content)
    read = read_election(folder / source.name)  # as the rehearsal itself will be read
    decks = {contest.id: deck(read, contest) for contest in read.contests}
    wanted = [expected(read, contest, decks[contest.id]) for contest in read.contests]
    made = {
        EXPECTED: (json.dumps(wanted, ensure_ascii=False, indent=1) + "\n").encode("utf-8"),
        TYPED: entry_workbook(read, {contest.id: rows(contest, decks[contest.id]) for contest in read.contests}),
        ENTRY: entry_workbook(
            read, {contest.id: rows(contest, decks[contest.id], filled=False) for contest in read.contests}
        ),
        DECK: _deck(read, decks).encode("utf-8"),
        TO_SCAN: entry_workbook(
            read, {contest.id: _plain(read, contest, decks[contest.id]) for contest in read.contests}
        ),
        **dict(render_all(opening_record(read), ["D6"], ("docx", "pdf"), "zh")),
    }
    for name, content in made.items():
        write_atomically(folder / name, content)
    return [folder / name for name in (*files, *made)]


def _plain(election: Election, contest: Contest, ballots: Sequence[Ballot]) -> list[list[str]]:
    """Return rows of ballots that bear nothing but signs of the legend: what a scanner must read without help."""
    signs = set(election.method.legend.meanings)
    plain = [one for one in ballots if not one.void and not one.names and any(one.signs) and set(one.signs) <= signs]
    return rows(contest, plain[:SCANNED])


def _other_number(election: Election) -> bool:
    """Whether the deck has another number of ballots than the roster has electors."""
    return deck_size(election) != election.attendance.entitled


def _election_file(election: Election, source: Path) -> bytes:
    import tomlkit

    document: Any = tomlkit.parse(toml_text(source))
    size = deck_size(election)
    document["mode"] = "rehearsal"
    document.pop("previous", None)
    attendance = document["attendance"]
    for key in ("entitled", "present", "voted", "all"):
        if key in attendance or key in ("entitled", "present"):
            attendance[key] = size
    attendance.pop("proxies", None)
    for key in ("layout", "profile"):
        document.get("input", {}).pop(key, None)
    for contest in document["contest"]:
        for key in ("issued", "collected"):
            contest[key] = size
        for key in ("printed", "spoiled", "reduce_seats"):
            contest.pop(key, None)
        if "pool" in contest:
            _, mark, wanted = str(contest["pool"]).rpartition("#")
            contest["pool"] = POOL.format(contest=contest["id"]) + (mark + wanted if mark else "")
    return tomlkit.dumps(document).encode("utf-8")


def _pools(election: Election) -> dict[str, bytes]:
    """Return the records of the bodies whose plenaries vote (W15), by their names in the rehearsal."""
    named = {contest.id: contest.pool for contest in election.contests if contest.pool is not None}
    return {
        POOL.format(contest=contest): (election.folder / (pool.rpartition("#")[0] or pool)).read_bytes()
        for contest, pool in named.items()
    }


def _deck(election: Election, decks: Mapping[str, Sequence[Ballot]]) -> str:
    """Return the deck on paper forms, a made-up ballot a box, to be printed and cut."""
    from tally.documents.templates import environment
    from tally.documents.words.ballot_words import columns
    from tally.messages import translator

    contests = [
        {
            "office": contest.office,
            "names": [candidate.name for candidate in contest.candidates],
            "seats": contest.seats,
            "columns": columns([candidate.name for candidate in contest.candidates]),
            "ballots": decks[contest.id],
        }
        for contest in election.contests
    ]
    template = environment(translator("zh")).get_template("rehearsal/deck.html")
    return template.render(title=election.title, contests=contests)
