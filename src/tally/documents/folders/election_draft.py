"""A draft of the election folder for ballots that came without one: what `tally inspect` saw, as an election file."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Mapping, Sequence, Set
from datetime import date

from tally.ballots.exports.ranked import PROFILE as RANKS
from tally.ballots.inspection.contests_seen import ContestSeen, ballots_seen, contests_seen, signs_seen
from tally.ballots.inspection.files_seen import FileSeen
from tally.documents.templates import environment
from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import verify_margin
from tally.rules.rulebook import load_rule_book
from tally.sheets.inert import inert

BOOK = "jiceng-2020"
LEGENDS: Sequence[tuple[frozenset[str], str]] = (
    (frozenset({"○", "×"}), '"L1"'),
    (frozenset({"√", "×"}), '"L2"'),
    (frozenset({"1", "0"}), '{ approve = ["1"], oppose = ["×"], abstain = ["0", ""] }'),
    (frozenset({"approve", "oppose"}), '{ approve = ["approve"], oppose = ["oppose"], abstain = [""] }'),
    (frozenset({"yes", "no"}), '{ approve = ["yes"], oppose = ["no"], abstain = [""] }'),
    (frozenset({"是", "否"}), '{ approve = ["是"], oppose = ["否"], abstain = [""] }'),
)


def draft(files: Sequence[FileSeen], day: date) -> Mapping[str, str]:
    """Return the files of the folder by name: election.toml, and a list of candidates for each contest; none when no
    ballots were recognised without an election."""
    parts = ballots_seen(files)
    if not parts:
        return {}
    contests, book = contests_seen(parts), load_rule_book(BOOK)
    sandbox = environment(str, markup=False)
    sandbox.globals["quoted"] = lambda text: json.dumps(text, ensure_ascii=False)
    context = {
        "date": day,
        "book": BOOK,
        "people": max(contest.ballots for contest in contests),
        "legend": legend_of(signs_seen(parts)),
        "ordered": any(part.ordered for part in parts),
        "several": len(files) > 1 or any(contest.teams > 1 for contest in contests),
        "profile": next((part.profile for part in parts if part.profile == RANKS), ""),
        "contests": contests,
        "waived": [contest.id for contest in contests if _lacks_candidates(book, contest)],
    }
    toml = sandbox.get_template("init/draft.toml").render(context)
    return {"election.toml": toml, **{f"{contest.id}.csv": _list(contest.candidates) for contest in contests}}


def as_files(drafted: Mapping[str, str], folder: str) -> Mapping[str, bytes]:
    """Return the draft to be written; raises `Problems` (T353) when no ballots were recognised."""
    if not drafted:
        found, remedy = say("没有认出选票，写不出选举文件的草稿"), say("用 tally init 新建选举目录")
        raise Problems([error("T353", folder, found, remedy)])
    return {name: text.encode("utf-8") for name, text in drafted.items()}


def legend_of(signs: Set[str]) -> str:
    """Return the legend that all signs agree with, as the election file writes it; "" when nobody can tell."""
    return next((legend for known, legend in LEGENDS if signs <= known), "")


def _lacks_candidates(book: RuleBook, contest: ContestSeen) -> bool:
    return contest.seats > 0 and not verify_margin(book, contest.kind, contest.seats, len(contest.candidates)).holds


def _list(names: Sequence[str]) -> str:
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows([["姓名"], *([inert(name)] for name in names)])
    return text.getvalue()
