"""What `tally report` says when the papers are written: which to print now, in the order in which they are signed."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

from tally.documents.layout import grid
from tally.documents.paper_kinds import AFTER, BEFORE, COUNTED, MEETING
from tally.documents.papers import File, PrintedPaper
from tally.domain.message import Translate, say

_MOMENTS = (COUNTED, MEETING, BEFORE, AFTER)
_HEADINGS = (say("序号"), say("文书"), say("用处"), say("文件"))


def to_print(
    papers: Sequence[PrintedPaper], pictures: Sequence[File], directory: Path, translate: Translate, *, every: bool
) -> str:
    """Return the papers that this moment needs, after a count those of its result; `every` lists them all."""
    now = next((moment for moment in _MOMENTS if any(paper.kind.moment is moment for paper in papers)), None)
    wanted = [paper for paper in papers if every or paper.kind.moment is now]
    rows = [
        [str(number), paper.title, paper.kind.by.render(translate), str(directory / paper.files[0][0])]
        for number, paper in enumerate(wanted, start=1)
    ]
    rows += [["", "", "", str(directory / name)] for name, _ in pictures]
    headings = [heading.render(translate) for heading in _HEADINGS]
    parts = [say("现在打印，按签字的先后：").render(translate)] if not every else []
    parts.append(grid(headings, rows, [True, False, False, False]))
    if len(wanted) < len(papers):
        more = say("另有{count}份也已写好；全部列出：tally report --all", count=len(papers) - len(wanted))
        parts.append(more.render(translate))
    return "\n".join(parts)


def file_list(papers: Iterable[PrintedPaper], pictures: Iterable[File], directory: Path) -> list[dict[str, str | None]]:
    """Return every file for programs: number, contest, format and check code, null where it has none."""
    listed = [
        _entry(directory / name, paper.kind.code, paper.contest, paper.check_code)
        for paper in papers
        for name, _ in paper.files
    ]
    return [*listed, *(_entry(directory / name, None, None, None) for name, _ in pictures)]


def _entry(path: Path, number: str | None, contest: str | None, check_code: str | None) -> dict[str, str | None]:
    form = path.suffix.removeprefix(".")
    return {"file": str(path), "number": number, "contest": contest, "format": form, "check_code": check_code}
