"""`tally scan` as a whole: pages in, workbook and pictures out, and what people have to do next."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from hashlib import sha256
from pathlib import Path
from typing import Any

from tally.ballots.rulings.rulings_file import FILE as RULINGS
from tally.counting.engine import chosen
from tally.domain.command_line import argument
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, Translate, say
from tally.domain.problem import Problem, Problems, error, errors_among
from tally.records.atomic import refuse_sealed, write_together
from tally.records.store import REPLACED, SCANS
from tally.records.vote_chain import OUT
from tally.scanning.earlier import (
    decided_elsewhere,
    new_pages,
    of_other_scans,
    other_rulings,
    read_earlier,
    traced,
    traces_of,
)
from tally.scanning.forms_given import forms_of
from tally.scanning.pages import PageAt, find_pages
from tally.scanning.pictures import WORKBOOK, packed, pictures_beside, read_pictures
from tally.scanning.reading import PageKind
from tally.scanning.remarks import remarks_on
from tally.scanning.stack import Stack, read_stack
from tally.scanning.workbook import Sheets, pictures_of, scan_workbook, sheets_of

Watch = Callable[[int, int], None]


@frozen
class ScanResult:
    """What a scan came to. `open_boxes` wait for a person; `waiting` says whether anything does.

    `replaced` is where the workbook of an earlier scan went, with what people had decided in it.
    """

    election: Election
    stack: Stack
    sheets: Sheets
    problems: tuple[Problem, ...]
    workbook: Path
    replaced: Path | None = None
    decided: int = 0  # of the boxes that are open in the workbook, in rulings.toml

    @property
    def readable(self) -> bool:
        """Whether at least one page could be read."""
        return any(page.kind is not PageKind.ASIDE for page in self.stack.pages)

    @property
    def open_boxes(self) -> int:
        """How many boxes a person must still see, those of earlier scans too."""
        return sum(not line[3].strip() for line in self.sheets.rulings) - self.decided

    @property
    def waiting(self) -> bool:
        """Whether people must act before the count."""
        pages = self.stack.of(PageKind.ASIDE) or self.doubled
        return bool(self.open_boxes or pages or errors_among(self.problems) or self.numbers_off)

    @property
    def doubled(self) -> bool:
        """Whether some sheet may have been scanned twice."""
        return any(problem.code == "T834" for problem in self.problems)

    @property
    def numbers_off(self) -> list[tuple[str, int, int]]:
        """The contests of which another number of ballots was read than collected: office, read, collected."""
        return [
            (contest.office, read, contest.collected)
            for contest in self.election.contests
            if contest.collected is not None and (read := len(self.sheets.rows[contest.id]) - 1) != contest.collected
        ]

    def summary(self) -> Iterator[Message]:
        """Yield what a person is told: pages, ballots, doubts, and the next step."""
        blank, aside = len(self.stack.of(PageKind.BLANK)), len(self.stack.of(PageKind.ASIDE))
        ballots = len(self.stack.of(PageKind.BALLOT))
        yield say(
            "共{pages}页：选票{ballots}张，空白背面{blank}页，搁置{aside}页",
            pages=self.stack.length, ballots=ballots, blank=blank, aside=aside,
        )  # fmt: skip
        for contest in self.election.contests:
            read = len(self.sheets.rows[contest.id]) - 1
            yield say("{office}：{ballots}张", office=contest.office, ballots=read)
        for office, read, collected in self.numbers_off:
            figures = {"office": office, "read": read, "collected": collected, "gap": abs(read - collected)}
            if read < collected:
                yield say(
                    "{office}读出{read}张，收回{collected}张，相差{gap}张：补扫用 --add，搁置的照原票补录", **figures
                )
            else:
                yield say("{office}读出{read}张，收回{collected}张，多{gap}张：找扫了两次的和没有投的票", **figures)
        if not aside and any(read < collected for _, read, collected in self.numbers_off):
            yield say("不知道漏了哪一张的（两张一起进了纸），不要猜：整摞重扫，用 --replace")
        if self.replaced:
            yield say("上次扫描的录入表和裁定留在 {path}", path=self.replaced)
        if self.open_boxes:
            yield say("有{count}处要人看图认定：“裁定”表，或 tally desk", count=self.open_boxes)
        elif self.doubled:
            yield say(
                "先对照原票，看上面说的几张是不是同一张；然后计票：tally count {path}", path=argument(self.workbook)
            )
        else:
            yield say("没有要人认定的格子。计票：tally count {path}", path=argument(self.workbook))

    def as_json(self) -> dict[str, Any]:
        """Return the figures for programs."""
        return {
            "pages": self.stack.length,
            "ballots": {key: len(rows) - 1 for key, rows in self.sheets.rows.items()},
            "blank": len(self.stack.of(PageKind.BLANK)),
            "aside": len(self.stack.of(PageKind.ASIDE)),
            "open": self.open_boxes,
            "workbook": str(self.workbook),
            "problems": [problem.as_json(str) for problem in self.problems],
        }


def scan(
    election: Election,
    scans: Sequence[str],
    blanks: Sequence[str],
    out: Path | None,
    watch: Watch,
    translate: Translate,
    *,
    add: bool = False,
    replace: bool = False,
    accept_bw: bool = False,
) -> ScanResult:
    """Read the pages and write the workbook, whatever was set aside; nothing where no page could be read.

    Raises `Problems`: T832 there is a workbook already, T634 the election is sealed, and those of `find_pages`
    where they leave no page, of `--blank` and of the earlier workbook.
    """
    path = out or election.folder / SCANS / WORKBOOK
    if path.resolve().is_relative_to(election.folder.resolve()):
        refuse_sealed(election.folder / OUT)
    earlier = _earlier(election, path, add=add, replace=replace)
    forms, of_blanks = forms_of(election, blanks)
    pages, problems = find_pages(scans)
    new, known = new_pages(_cast(pages, scans, blanks), earlier, again=bool(blanks) or accept_bw)
    if not new:
        raise Problems([*problems, *known, *([] if errors_among(problems) else [_nothing_new()])])
    kept = read_pictures(pictures_beside(path)) if add and path.exists() else {}
    others, read_before = of_other_scans(election, path, new)
    stack = read_stack(
        new,
        forms,
        chosen(None),
        lambda done: watch(done, len(new)),
        accept_bw=accept_bw,
        numbered={contest.id: earlier.last_number(contest) for contest in election.contests},
        before=(*traced(kept), *others),
    )
    sheets = sheets_of(election, stack, earlier)
    before = _kept_apart(election, path) if replace else {}
    said = [*of_blanks, *problems, *known, *read_before, *remarks_on(election, stack, earlier, translate)]
    said += other_rulings(election, path, moved=election.folder / RULINGS in before) if before else ()
    if len(stack.of(PageKind.ASIDE)) < len(stack.pages):
        kept |= pictures_of(election, stack) | traces_of(stack.of(PageKind.BALLOT))
        write_together({**before, path: scan_workbook(election, sheets, kept), pictures_beside(path): packed(kept)})
    return ScanResult(
        election, stack, sheets, (*said,), path, next(iter(before), None), decided_elsewhere(election, path)
    )


def _cast(pages: Sequence[PageAt], scans: Sequence[str], blanks: Sequence[str]) -> list[PageAt]:
    """Return the pages but for an empty ballot that merely lies in a folder of scans: nobody has cast it."""
    empty = {Path(given.rpartition("=")[2]).resolve() for given in blanks} - {Path(given).resolve() for given in scans}
    return [page for page in pages if not empty or page.file.resolve() not in empty]


def _nothing_new() -> Problem:
    return error("T829", "SCANS", say("没有新的页，什么也没写"), say("给出还没有读过的扫描件"))


def _kept_apart(election: Election, workbook: Path) -> dict[Path, bytes | None]:
    """Return what an earlier scan left, workbook first, and where it goes when it is replaced: nobody decides twice."""
    files = [path for path in (workbook, pictures_beside(workbook)) if path.is_file()]
    files += [election.folder / RULINGS] if decided_elsewhere(election, workbook) else []
    contents = [path.read_bytes() for path in files]
    apart = workbook.parent / REPLACED / sha256(b"".join(contents)).hexdigest()[:12]
    moved = {apart / path.name: content for path, content in zip(files, contents, strict=True)}
    return {**moved, **dict.fromkeys(files)}


def _earlier(election: Election, path: Path, *, add: bool, replace: bool) -> Sheets:
    if not path.exists() or replace:
        return Sheets()
    if add:
        return read_earlier(election, path)
    found, remedy = (
        say("已经有上次扫描的结果，没有覆盖"),
        say("加到后面：--add；从头读起：--replace；另写一个文件：--out"),
    )
    raise Problems([error("T832", str(path), found, remedy)])
