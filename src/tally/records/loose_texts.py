"""Whether a text or a Word document beside the ballots (计票记录、唱票结果) may be meant to bear on the count.

Its votes are never read. The usual papers of a meeting name candidates anyway, and are told by their names.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.by_hand.which_ballots import may_state, other_statements
from tally.ballots.notes.other_seats import other_seats_in
from tally.ballots.notes.spread_notes import lists_void
from tally.ballots.remarks import speaks_of_ballots
from tally.ballots.weighty_words import UNDOES, bears_on_the_count, weight
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.kinds import Stage
from tally.domain.problem import Problem, Problems
from tally.domain.regex import regex
from tally.folder.seats_said import settles_seats
from tally.sheets.grid import grid_of_rows
from tally.sheets.markup.archive import Archive
from tally.sheets.paths import SheetPath

_MOST_BYTES, _MOST_LETTERS = 1 << 24, 1 << 18
_MOST_LINES = 500  # a hall signs in on so many
A_BALLOT_PAPER = regex(r"(?!.*(预选|旧|上届|再次|另行))(\w*委员?(选举)?)?(正式)?(选票|票样)(样式|定稿)?")  # its name
_OTHER_PAPERS = regex(
    "[议日流]程|名[册单]|签到|主持|办法|须知|座[位次]|简[历介]|分工|讲话|致辞|[开闭]幕|新闻|简报|请示|批复|通知|工作报告|票样|样[票张]"
)
_RULED_ANEW = regex(
    r"\d号选?票[^，。；]{0,8}有效|(撤销|撤回|收回)[^，。；]{0,8}裁定|裁定[^，。；]{0,4}(撤销|撤回|作废)"
)
_OF_A_COUNT = regex("[当落]选|票箱|[唱得选]票(?![人员])|复[核点]|问题|补[投计充]|调整|变更")
_AFTERWARDS = regex(r"\d号?(选?票)?(作废|无效|不[算计]|有记号)|[录填抄][反错串]|[漏少多][录计]")  # no method says so
_LISTED_AS_VOID = regex(r"\d([\d、,，]*\d)?(整?票?(作废|无效)|废票|有记号|撕毁|破损)+\W*")
_EARLIER = regex("推荐|预选|测评|上[届次]")  # the same people had other votes there


def is_a_usual_paper(path: Path) -> bool:
    """Whether a file is called one of the papers that every meeting has."""
    return _OTHER_PAPERS.search(path.stem) is not None and not bears_on_the_count(path.stem)


def need_not_be_named(path: Path) -> bool:
    """Whether such a paper need not be named beside the result: neither its name nor its words take up a count."""
    if not is_a_usual_paper(path) or _OF_A_COUNT.search(path.stem):
        return False
    return not _AFTERWARDS.search(text_of(path))


def concerns_the_count(path: Path, election: Election) -> bool:
    """Whether a file corrects single ballots or names a candidate; one of the usual papers, with votes or as gone."""
    text = _bare(path)
    names = _any_candidate(election)
    if _EARLIER.search(path.stem) and election.stage is Stage.FORMAL:
        return False
    printed = path.suffix.lower() != ".txt" and A_BALLOT_PAPER.fullmatch(path.stem)
    named = rf"({names})\D{{0,8}}\d+票|{_gone(names)}" if is_a_usual_paper(path) or printed else names
    if not (names and re.search(named, text)):
        if not is_a_usual_paper(path) and any(map(_corrects_by_number, text.splitlines())):
            return True
        lines = [line for line in text.splitlines() if "票" in line]
        return any(
            speaks_of_ballots(line[:200]) or lists_void(line) or _RULED_ANEW.search(line[:200]) for line in lines
        )
    # An entry saved as text is held against the count like any other.
    return path.suffix.lower() != ".txt" or not read_ballot_file(election, SheetPath(path), entry=True).piles


def _corrects_by_number(line: str) -> bool:
    """Whether a line takes something back of numbered things, which in this folder are ballots.

    >>> [*map(_corrects_by_number, ("7、27号何陈录反了", "3号箱在二楼", "录反了的要重录"))]
    [True, False, False]
    >>> [*map(_corrects_by_number, ("5有记号无效", "5、9作废", "1、无效票的认定"))]  # rows of a table, without spaces
    [True, True, False]
    """
    numbered = re.search(r"\d号(?![文箱楼桌])", line[:200]) is not None and weight(line) == UNDOES
    return numbered or _LISTED_AS_VOID.fullmatch(line[:200]) is not None


def on_leaving(path: Path, election: Election) -> list[str]:
    """Return the clauses of a file in which a candidate is said to leave."""
    clauses = re.split("[，。；\n]", _bare(path))
    return [*filter(re.compile(_gone(_any_candidate(election))).search, clauses)]


def _bare(path: Path) -> str:
    """Return a file's text without spaces, and without the reason that stands between a person and their leaving."""
    return re.sub(r"因[^，。；\n]{1,12}，(?=不再?作为|退出)", "", re.sub(r"[^\S\n]", "", text_of(path)))


def _any_candidate(election: Election) -> str:
    return "|".join(re.escape("".join(who.name.split())) for one in election.contests for who in one.candidates)


def _gone(names: str) -> str:
    return rf"取消.{{0,4}}({names})|({names})(同志)?[^，。\n]{{0,6}}(退出|不再作为|不作为候选|资格.{{0,2}}取消)"


def other_figures_in(
    path: Path, shown: str, election: Election, counted: Callable[[], Sequence[AnyPile]]
) -> list[Problem]:
    """Warn where a text has other numbers of ballots or people (T857); of the usual papers, only a sign-in list."""
    if is_a_usual_paper(path) and "签到" not in path.stem:  # written beforehand, often over those of last time
        return []
    lines = [line for line in text_of(path).splitlines()[:_MOST_LINES] if line.strip()]
    grid = grid_of_rows(shown, "", [line.split("\t")[:_MOST_LINES] for line in lines])
    with suppress(Problems):
        return [*other_statements([grid], counted(), election)] if may_state(grid) else []
    return []


def another_method(path: Path, shown: str, election: Election) -> Iterator[Problem]:
    """Warn where this election's 选举办法 or 批复 has other seats than the count (T878)."""
    if settles_seats(path.stem) and not _EARLIER.search(path.stem):
        yield from other_seats_in([text_of(path).replace(" ", "")], shown, election)


def text_of(path: Path) -> str:
    """Return the words of a file, a line for each paragraph or row of a table; none of one that cannot be read."""
    with suppress(OSError, Problems):
        content = path.read_bytes() if path.stat().st_size <= _MOST_BYTES else b""
        if content.startswith(b"PK"):
            part = "content.xml" if path.suffix.lower() == ".odt" else "word/document.xml"
            xml = Archive(content, path.name).small(part).decode("utf-8", "ignore")
            lines = re.sub("</(w:p|w:tr|text:p)>", "\n", xml.replace("</w:p></w:tc>", "\t"))
            return re.sub("<[^<>]*>", "", lines)[:_MOST_LETTERS]
        for encoding in (
            ("utf-8-sig", "gb18030") if path.suffix.lower() in (".txt", ".md") and b"\0" not in content else ()
        ):
            with suppress(UnicodeError):
                return content.decode(encoding)[:_MOST_LETTERS]
        # The older Word formats keep Chinese as Notepad's "Unicode" does.
        words = content.decode("utf-16" if content.startswith(b"\xfe\xff") else "utf-16-le", "ignore")
        return re.sub("[\0\r]+", "\n", words)[:_MOST_LETTERS]
    return ""
