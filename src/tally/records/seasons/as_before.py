"""What an earlier count of a folder was told on its command line, for `count --all`, which has none for one folder."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tally.counting.missing import with_collected
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records import journal
from tally.records.store import FILE, as_typed, leads_out, read_record
from tally.records.vote_chain import OUT


def ballots_before(folder: Path) -> list[str]:
    """Return the ballot files of a folder's last count, where they and their second entry lie in it."""
    with suppress(Problems, OSError, KeyError, TypeError):
        files = [file for file in read_record(folder / OUT / FILE)["inputs"] if file["role"] in ("ballots", "second")]
        if all(not leads_out(file["path"]) and (folder / file["path"]).is_file() for file in files):
            return [as_typed(file, folder / file["path"]) for file in files if file["role"] == "ballots"]
    return []


def as_before(election: Election) -> tuple[Election, list[str], list[Problem]]:
    """Return the election with the numbers that were counted at the box, while none of that count's files has changed;
    the second entry as far as it lies in the folder; and a warning (T873) where such a number is not that issued."""
    with suppress(Problems, OSError, KeyError, TypeError):  # no record, or not as it was written
        record = read_record(election.folder / OUT / FILE)
        files = [(file, election.folder / file["path"]) for file in record["inputs"] if file["role"] != "previous"]
        here = [(file, path) for file, path in files if not leads_out(file["path"]) and path.is_file()]
        same = here == files and all(journal.sha256(path) == file["sha256"] for file, path in files)
        unsaid = {
            one.id: one.issued or election.attendance.present for one in election.contests if one.collected is None
        }
        ballots = {one["id"]: one["ballots"] for one in record["contests"] if one["id"] in unsaid}
        given = {key: one["collected"] for key, one in ballots.items() if one["collected_from"] == "given"}
        odd = tuple(f"{key}={number}" for key, number in given.items() if number != unsaid[key])
        found = say("沿用了上一次计票时用 --collected 给的收回张数：{numbers}", numbers=odd)
        if not same:
            found, given = (
                say("上一次计票时用 --collected 给过收回张数 {numbers}；文件改过了，没有沿用", numbers=odd),
                {},
            )
        remedy = say("把清点的张数写在这个目录的 election.toml 里：collected = 张数")
        second = [as_typed(file, path) for file, path in here if file["role"] == "second"]
        return with_collected(election, given), second, [warning("T873", f"{OUT}/{FILE}", found, remedy)] if odd else []
    return election, [], []
