"""Words on candidates and columns that came with the ballots, in a file's name or in a list on another sheet."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.notes.unused import Unused, quoted_line
from tally.ballots.remarks import says_faulty
from tally.ballots.unfollowed.routine_words import is_routine
from tally.ballots.unfollowed.unread_words import of_votes
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.folder.leaving_words import speaks_against
from tally.names.normalise import NOTE, name_key
from tally.sheets.grid import Grid

_UNFINISHED = (
    "(?<!没)有错|待改|还没[录改]|[未没][录改]完|未核对|不要(这|用)|^(?!.*已).*([列行](对调|[弄录写]?反了)|未[扣剔]除)"
)
_OF_A_PILE = regex(
    r"(?a:[\w\s.~-]*)号?|(?!.*([含不缺少漏差没未除半]|部分))(.{0,2}|.{1,5}[组团箱片村镇乡页版稿遍份日]|已核对|\d+选\d+|.{1,3}录入?|.*委员)"
)
_OF_ANY_PILE = regex(r"([组团箱片村点场]|社区|机关|\d|数据|[答问]卷星?|(收集|导出)(结果)?|底稿)$")
_LONGEST, _MOST = 20, 50  # characters of a remark; remarks that are looked at


def note_in_name(file: str, stem: str, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn where a file or a sheet is called after what is wrong in it (T885)."""
    if not stem.isascii() and (re.search(_UNFINISHED, stem) or says_faulty(stem) or of_votes(stem, contests, set())):
        found = say("名称里写着“{note}”，计票时没有照它改", note=stem[:50])
        yield warning("T885", file, found, CHECK_THESE_BALLOTS)


def unusual_names(grid: Grid, stem: str, own: Sequence[str]) -> Iterator[Unused]:
    """Yield the names of a counted sheet and of its file where they have more in brackets than a team or a version,
    and the sheet's where it has other words than every count has, and the election's `own`: 落选, 初录."""
    for name in (stem, grid.sheet):
        bare = NOTE.sub("", name)
        strange = name != stem and not (bare.isascii() or _OF_ANY_PILE.search(bare) or is_routine(bare, own))
        if strange or any(not _OF_A_PILE.fullmatch(note) for note in NOTE.findall(name)):
            yield Unused(grid.file, (quoted_line([name]),), 1)


def withdrawn_in_list(grid: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of a candidate beside whose name a sheet without ballots says that they stand no longer (T279)."""
    against = grid.told(lambda text: len(text) <= _LONGEST and speaks_against(text))
    gone = {name_key(name) for contest in contests for name in contest.withdrawn or ()}
    standing = {who.key: who.name for contest in contests for who in contest.candidates if who.key not in gone}
    for column, row in np.argwhere(against[grid.codes])[:_MOST].tolist() if against.any() else ():
        for key in sorted(standing.keys() & {name_key(text[:_LONGEST]) for text in grid.row_texts(row)}):
            name = standing[key]
            found = say(
                "{name}的备注写着“{remark}”，名单上仍算候选人", name=name, remark=grid.text(row, column).strip()
            )
            remedy = say('退出的，在 [[contest]] 写 withdrawn = ["{name}"]；没有退出的，不用改', name=name)
            yield warning("T279", grid.place(row, column), found, remedy)
