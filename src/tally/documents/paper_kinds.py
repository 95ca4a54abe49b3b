"""Every paper of an election by its number (D3 候选人名册 … D19 代表选举情况报告): what it is and when it is made.

**A new paper** is a template `templates/papers/NAME.xml` in the markup of `tally.documents.formats.blocks` and one
line in `PAPERS`: help, guide and expected papers follow. It sees `paper` (`tally.documents.context.View`) and, where
there is one for each contest, `contest`.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from tally.domain.frozen import frozen
from tally.domain.message import Message, Translate, say

if TYPE_CHECKING:
    from tally.documents.contest_view import ContestView
    from tally.documents.context import View

_NOT_IN_NAMES = re.compile(r'[\x00-\x1f\\/:*?"<>|]')  # what a file's name cannot hold on every system
BEFORE, MEETING, COUNTED, AFTER = say("会前"), say("会上"), say("计票后"), say("会后")


@frozen
class PaperKind:
    """One kind of paper: `code` is its number, which papers that come together share; `template` the template's name.

    `name` is what files in Chinese are called by, `nominating` after a 预选, `english` in English; `by` says who signs
    it or reads it out. `usual` papers are made when nothing is named. `applies` tells whether an election has this
    paper at all, `concerns` of which contests there is one. One that tells of the `whole` election over all its votes
    does not name the vote. What `certifies` figures or the elected carries their code.
    """

    template: str
    code: str
    name: Message
    english: str
    moment: Message
    by: Message
    nominating: Message | None = None
    per_contest: bool = False
    usual: bool = True
    certifies: bool = False
    whole: bool = False
    applies: Callable[[View], bool] = lambda paper: True
    concerns: Callable[[ContestView], bool] = lambda contest: True

    def title(self, paper: View) -> Message:
        """Return what the paper of an election is called; nobody is elected by a 预选."""
        return self.nominating if self.nominating is not None and paper.preliminary else self.name


def _counted(contest: ContestView) -> bool:
    return not contest.void


def _result_slip(contest: ContestView) -> bool:
    """A district reports its count to the election committee (D18) instead."""
    return not contest.void and contest.kind != "RD"


def _direct(contest: ContestView) -> bool:
    return contest.kind == "RD"


def _of_delegates(contest: ContestView) -> bool:
    return contest.kind == "DB" and contest.complete


def _plenary_of(discipline: bool) -> Callable[[View], bool]:
    return lambda paper: paper.plenary and paper.discipline == discipline


def _of_kind(*kinds: str) -> Callable[[View], bool]:
    return lambda paper: any(not contest.void and contest.kind in kinds for contest in paper.contests)


def _announced(paper: View) -> bool:
    """Deputies elected directly are announced by the election committee, not by this count (R6)."""
    return any(not contest.void and contest.kind != "RD" for contest in paper.contests)


def _given_out(paper: View) -> bool:
    """What is signed and given out at once names nobody who may turn out not to be eligible."""
    return _announced(paper) and paper.confirmed


def _a_meeting(paper: View) -> bool:
    """Voters of a district hold no meeting whose attendance is reported."""
    return any(contest.kind != "RD" for contest in paper.contests)


def _method(paper: View) -> bool:
    """A later vote follows the method that was adopted for the first; a plenary has one of its own (D13, D14)."""
    return bool(paper.method) and _a_meeting(paper) and not paper.later


def _with_a_script(paper: View) -> bool:
    """The script of a plenary is part of its own papers (D13, D14)."""
    return not paper.plenary


def _introduced(paper: View) -> bool:
    """Candidates are introduced where their list tells something of them."""
    return any(contest.introduced for contest in paper.contests)


def _planned(paper: View) -> bool:
    return paper.plan is not None and _of_kind("DW", "JW")(paper) and not paper.later


def _settled(paper: View) -> bool:
    """Papers that leave the hall wait for the last seat, and until everybody they name is known to be elected."""
    return not paper.preliminary and paper.decided and paper.confirmed and paper.sure


def _notice(paper: View) -> bool:
    return _announced(paper) and _settled(paper)


def _reported(paper: View) -> bool:
    return _of_kind("DW", "JW", "DB")(paper) and _settled(paper)


def _leaders_reported(paper: View) -> bool:
    """A plenary asks leave for whom it has elected, though another post may still be open."""
    elected = any(one.elected for one in paper.contests) and paper.confirmed and paper.sure
    if paper.plenary:
        return _of_kind("ZW")(paper) and elected
    return (bool(paper.plenaries) or _of_kind("ZW")(paper)) and _settled(paper)


CHIEF, TALLIERS, EVERYBODY = say("总监票人签字"), say("计票人、监票人签字"), say("监票人、计票人、总监票人签字")
GIVEN_OUT = say("签字后当场发出")
READ_OUT, POSTED, SENT = say("主持人宣读"), say("张贴"), say("盖章上报")
PAPERS: tuple[PaperKind, ...] = (
    PaperKind("D3", "D3", say("候选人名册"), "candidates", BEFORE, say("发给选举人"), usual=False),
    PaperKind("D4", "D4", say("选举办法（草案）"), "method", BEFORE, say("提请大会通过"), usual=False, applies=_method),
    PaperKind(
        "D5", "D5", say("监票人、计票人名单"), "officers", BEFORE, say("提请大会通过"), usual=False, applies=_a_meeting
    ),
    PaperKind("D6", "D6", say("选票"), "ballot", BEFORE, say("盖章后印发"), per_contest=True, usual=False),
    PaperKind(
        "D20", "D20", say("候选人简介"), "introduction", BEFORE, say("发给选举人"), usual=False, applies=_introduced
    ),
    PaperKind(
        "D21", "D21", say("人事安排方案说明"), "personnel", BEFORE, say("向大会说明"), usual=False, applies=_planned
    ),
    PaperKind("KIT", "KIT", say("断电备用表"), "forms", BEFORE, say("备用"), usual=False),
    PaperKind("D7", "D7", say("清点到会人数报告单"), "attendance", MEETING, CHIEF, applies=_a_meeting),
    PaperKind("D8", "D8", say("分发选票情况报告单"), "ballots-issued", MEETING, CHIEF),
    PaperKind("D9", "D9", say("清点选票报告单"), "ballots-collected", MEETING, CHIEF),
    PaperKind("D10", "D10", say("计票单"), "tally-sheet", COUNTED, TALLIERS, per_contest=True, concerns=_counted),
    PaperKind(
        "D11",
        "D11",
        say("选举结果报告单"),
        "result",
        COUNTED,
        EVERYBODY,
        nominating=say("预选结果报告单"),
        per_contest=True,
        certifies=True,
        concerns=_result_slip,
    ),
    PaperKind(
        "D12",
        "D12",
        say("当选名单"),
        "elected",
        COUNTED,
        READ_OUT,
        nominating=say("正式候选人名单"),
        certifies=True,
        whole=True,
        applies=_announced,
    ),
    PaperKind("D22", "D22", say("公布单"), "announcement", COUNTED, GIVEN_OUT, certifies=True, applies=_given_out),
    PaperKind("D12-notice", "D12", say("公告"), "notice", AFTER, POSTED, whole=True, applies=_notice),
    PaperKind("D13", "D13", say("纪委第一次全体会议用表"), "plenary", MEETING, READ_OUT, applies=_plenary_of(True)),
    PaperKind("D14", "D14", say("党委第一次全体会议用表"), "plenary", MEETING, READ_OUT, applies=_plenary_of(False)),
    PaperKind("D15", "D15", say("选举结果的报告"), "report", AFTER, SENT, whole=True, applies=_reported),
    PaperKind(
        "D15-request", "D15", say("选举结果的请示"), "request", AFTER, SENT, whole=True, applies=_leaders_reported
    ),
    PaperKind("D16", "D16", say("选票封存单"), "sealing", AFTER, EVERYBODY),
    PaperKind("D17", "D17", say("主持词"), "script", MEETING, READ_OUT, usual=False, applies=_with_a_script),
    PaperKind(
        "D18",
        "D18",
        say("选区计票结果报告"),
        "count",
        COUNTED,
        EVERYBODY,
        per_contest=True,
        certifies=True,
        concerns=_direct,
    ),
    PaperKind(
        "D19",
        "D19",
        say("代表选举情况报告"),
        "delegates",
        AFTER,
        SENT,
        per_contest=True,
        whole=True,
        concerns=_of_delegates,
    ),
)
CODES = tuple(dict.fromkeys(kind.code for kind in PAPERS))
BEFORE_THE_VOTE = frozenset(kind.code for kind in PAPERS if kind.moment is BEFORE)
BEFORE_THE_COUNT = BEFORE_THE_VOTE | {kind.code for kind in PAPERS if kind.moment is MEETING}


def in_chinese(translate: Translate) -> bool:
    """Whether papers in this language have Chinese file names."""
    return translate("zh-CN").startswith("zh")


def of_office(office: str, name: str) -> str:
    """Return what a paper on one office is called; words that both end and begin with are said once.

    >>> of_office("党委委员", "计票单"), of_office("出席县党代会代表", "代表选举情况报告")
    ('党委委员计票单', '出席县党代会代表选举情况报告')
    """
    return next(office + name[at:] for at in range(len(name), -1, -1) if office.endswith(name[:at]))


def file_name(kind: PaperKind, paper: View, contest: ContestView | None, translate: Translate) -> str:
    """Return what a paper's files are called, without the ending: its number first, then its name in the language.

    Of two contests for one office each has its id in the name.
    """
    if not in_chinese(translate):
        return "-".join((kind.code, *((contest.id,) if contest else ()), kind.english))
    office = "" if contest is None else contest.office
    alike = [other for other in paper.contests if other.office == office]
    parts = (
        kind.code,
        of_office(office, str(kind.title(paper))),
        *((contest.id,) if contest and len(alike) > 1 else ()),
    )
    return "-".join(_NOT_IN_NAMES.sub("", part) for part in parts)


def titles(code: str, translate: Translate) -> str:
    """Return what the papers of a number are called.

    >>> titles("D12", str), titles("D16", str)
    ('当选名单、公告', '选票封存单')
    """
    return say("{names}", names=tuple(kind.name for kind in PAPERS if kind.code == code)).render(translate)


def paper_list(translate: Translate) -> str:
    """Return every number with what it stands for, as the help of `tally report` says it."""
    return translate("，").join(f"{code} {titles(code, translate)}" for code in CODES)
