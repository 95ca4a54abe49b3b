"""Teams that only a loosely worded title names (三组计票单, 第三组计票结果).

Such figures are numbered as they stand, and their record calls them so. The title serves to ask whether a team is
there twice, or not at all.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tally.ballots.layouts.tallies.tally_blocks import Block
from tally.ballots.layouts.tallies.team_names import COUNTED_AGAIN
from tally.ballots.other_team import in_one_spelling
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NUMERAL, _AND = r"[\d一二三四五六七八九十]", "、和至~～—-"
_TITLE = regex(  # no sentence, and of no place or box, which may each have a team 1
    rf"^(?!.*([注。，,团片箱点]|村(?![镇乡街])|社区|支部|会场|说明|以上|组\s*[{_AND}]\s*第?.组)).*([计唱]票|统计)([单表]|结果)"
)
_TEAMS = regex(
    rf"(?<![共分为成前后第人每场{_AND}])(?<!{_NUMERAL})(?:第|(?:{_NUMERAL}[{_AND}]){{0,8}}){_NUMERAL}{{1,2}}(?:计票)?组(?!织)"
)
_SPACE_IN_WORDS = regex(r"(?<!\d)\s+|\s+(?!\d)")
_OF_THE_SAME = regex(rf"{COUNTED_AGAIN}|副本|[更改订修]正后?|([计唱]票|统计)([单表]|结果)?|[\s()（）]")
_LONGEST = 60  # characters


def team_in_title(text: str) -> str:
    """Return the team, or the teams together, that a tally sheet's title names.

    >>> [*map(team_in_title, ("一组（共4组）计票单", "第3组复点计票结果", "二、三组计票单", "计票单 12.5 1组"))]
    ['一组', '第3组', '二、三组', '1组']
    >>> {*map(team_in_title, ("东片一组计票单", "以上第一组计票结果属实", "第一至三组计票单"))}
    {''}
    """
    bare = re.sub(COUNTED_AGAIN, "", _SPACE_IN_WORDS.sub("", text)) if len(text) <= _LONGEST else ""
    found = _TEAMS.findall(bare) if _TITLE.search(bare) else []
    return found[0] if len(found) == 1 else ""


def _title_over(grid: Grid, block: Block) -> str:
    """Return the title nearest above some figures that names a team."""
    texts = (text for row in reversed(range(block.top, block.row)) for text in block.own(grid.row_texts(row)))
    return next(filter(team_in_title, texts), "")


def titled_twice(grid: Grid, read: Sequence[tuple[Block, Contest]]) -> Iterator[Problem]:
    """Warn of figures under the title of earlier ones, or that of their copy or second count (T322)."""
    first: dict[tuple[str, str], Block] = {}
    for block, contest in read:
        title = _title_over(grid, block)
        team, whose = team_in_title(title), in_one_spelling(_OF_THE_SAME.sub("", title))
        if team and (other := first.setdefault((contest.id, whose), block)).row != block.row:
            found = say("{team}的计票单在 {first} 已有一份", team=team, first=grid.place(other.row))
            yield warning("T322", grid.place(block.row), found, say("是副本的，删去；是另一个组的，改正组别"))
