"""The vote that elected a committee (代表大会的记录), found again from a later vote of its first plenary.

A plenary's record tells nothing of the congress, but names the records that it was built on.
"""

from __future__ import annotations

from pathlib import Path

from tally.domain.election import InputFile
from tally.domain.kinds import Kind
from tally.domain.previous import Previous
from tally.folder.previous import read_previous


def is_of_posts(previous: Previous) -> bool:
    """Whether a vote filled posts, as a plenary does, and no seats of a committee."""
    return all(contest.kind is Kind.ZW for contest in previous.contests.values())


def congress_before(
    previous: Previous, record: Path, folder: Path, where: str
) -> tuple[Previous | None, list[InputFile]]:
    """Return the last vote before a plenary, None where it names none, and the files that lead there from `record`.

    Raises `Problems` as `read_previous`.
    """
    way, seen = [(previous, record.resolve(), list[InputFile]())], {record.resolve()}
    for vote, path, files in way:
        for earlier in ((path.parent.parent / name).resolve() for name in vote.built_on if is_of_posts(vote)):
            if earlier not in seen:
                seen.add(earlier)
                found, source = read_previous(earlier, folder, where)
                way.append((found, earlier, [*files, source]))
    # A revote is named along with the first vote, and knows more of the members.
    congress = [(vote, files) for vote, _, files in way if not is_of_posts(vote)]
    return max(congress, key=lambda one: len(one[0].votes), default=(None, []))
