"""What lies in the folder of a vote that is prepared and not counted (还没有计过票的目录).

No seal holds it: it is made and worked in after the vote before it was sealed. So the folder is prepared once more, as
papers are printed once more, and each file that is not the program's is named.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path

from tally.documents.folders.next_folder import next_folders
from tally.documents.read_alike import Alike, read_alike
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.previous import Previous
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE as ELECTION
from tally.folder.previous import read_previous
from tally.messages import translator
from tally.records.following.next_election import next_elections
from tally.records.sealed.later_votes import read_handed_on
from tally.records.sealed.printed_values import replaced_codes
from tally.records.store import FILE
from tally.records.vote_chain import OUT, with_later


def not_as_prepared(root: Path, name: str) -> Iterator[Problem]:
    """Name each file of an uncounted vote's folder that `tally next` does not write so (T688, a warning)."""
    folder = root / name
    if (folder / OUT / FILE).is_file():
        return
    written = _prepared(folder, root)
    if not any(path.parent == folder for path, _ in written) and replaced_codes(root / OUT):
        found = say("更正以前为后来的投票准备的，不在封存之内，没有核对")
        yield warning("T688", name, found, say("还要投票的，移走它，重新运行 tally next"))
        return
    ours = {path for path, _ in written}
    remedy = say("问清是谁放的、改了什么；那次投票的候选人和结果，看它自己签了字的公布单")
    for path in sorted(folder.rglob("*")):
        if path.is_dir() and not path.is_symlink() and any(path.iterdir()):
            continue
        where = path.relative_to(root).as_posix()
        if path not in ours or not path.is_file():
            yield warning("T688", where, say("不是 tally next 写出的文件，也不在封存之内：不能当作结果"), remedy)
        elif (path, path.read_bytes()) not in written:
            alike = (read_alike(path.suffix, path.read_bytes(), content) for one, content in written if one == path)
            saved = say("重新保存过，内容与 tally next 写出的相同；不在封存之内")
            other = say("与 tally next 按现在的记录写出的不同，也不在封存之内")
            if replaced_codes(root / OUT):
                other = say("{found}；更正以前写出的，没有人动过也会这样", found=other)
            yield warning("T688", where, saved if Alike.WHOLLY in alike else other, remedy)


def _prepared(folder: Path, root: Path) -> set[tuple[Path, bytes]]:
    """Return what the vote round a folder has to be followed by, in either language; nothing where it cannot tell."""
    before = next((one for one in folder.parents if (one / ELECTION).is_file()), folder.parent)
    record = before / OUT / FILE
    with suppress(Problems):
        election = read_handed_on(before / ELECTION)
        previous, _ = read_previous(record, before, FILE)
        choices = (next_elections(election, previous, one) for one in chain([None], _other_votes(election, root)))
        following = next((votes for votes in choices if any(one.folder == folder.name for one in votes)), ())
        made = (
            next_folders(election, previous, record, following, folder.parent, translator(one)) for one in ("zh", "en")
        )
        return {(folder.parent / name, content) for files in made for name, content in files.items()}
    return set()


def _other_votes(election: Election, root: Path) -> Iterator[Previous]:
    """Yield the records that `tally next --discipline` may have been given."""
    beside = (
        (election.folder / path).parent.parent for path in (election.previous.beside if election.previous else ())
    )
    seen: set[Path] = set()
    for folder in (one for first in (root, *beside) for one in with_later(first.resolve(), seen)):
        with suppress(Problems):
            if (folder / OUT / FILE).is_file():
                yield read_previous(folder / OUT / FILE, election.folder, FILE)[0]
