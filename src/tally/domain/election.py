"""An election as its files describe it: what is elected, by which rules, with which settings, from which candidates."""

from collections.abc import Mapping
from dataclasses import field, fields
from datetime import date
from pathlib import Path
from typing import Annotated, Any, Literal

from tally.domain.frozen import frozen
from tally.domain.kinds import Kind, Stage
from tally.domain.legend import Legend
from tally.domain.people import Candidate, Person, TeamMember
from tally.domain.previous import Previous
from tally.domain.problem import Problem
from tally.domain.setting import Setting, Version
from tally.domain.unit_facts import PaperFacts, UnitFacts

Layout = Literal[
    "matrix",
    "transposed",
    "three-columns",
    "side-by-side",
    "stacked",
    "names",
    "exceptions",
    "tally-sheet",
    "long",
    "form",
]
BallotOrder = Literal["leaders-first", "strokes", "given"]


@frozen
class Attendance:
    """Who was there; `leave` is None where nothing is said of it."""

    entitled: Annotated[int, Setting("应到人数，人大选举里可以不写", least=1, required=False)]
    present: Annotated[int | None, Setting("实到有选举权人数")] = None
    voted: Annotated[int | None, Setting("投票人数；不写时取发出选票和实到人数中少的一个")] = None
    everyone: Annotated[int | None, Setting("全体代表（选民）人数", "all", least=1)] = None
    proxies: Annotated[int, Setting("委托投票的人数，只用于选民直接选举")] = 0
    leave: Annotated[int | None, Setting("没有到会的人里，请了假的人数")] = None


@frozen
class Method:
    """The adopted election method (选举办法): every setting, defaults filled in.

    `writein_unmarked` is None where the file does not say what a name without a sign counts as, and nobody had to know.
    `public_count`: figures may be shown while ballots are counted (公开唱票). `quorum_exact`: whether exactly four
    fifths present were accepted as enough, which the rules of 1990 leave open (Q2); None until people are asked.
    Without a `majority_base` each contest has that of its rules.
    """

    legend: Annotated[Legend, Setting("画票符号的含义：L1、L2、L3，或自己写明各个符号", required=False, written=object)]
    writein_unmarked: Annotated[
        Literal["approve", "abstain", "void"] | None,
        Setting(
            "另选他人只写姓名、没有画符号：算赞成、算弃权、该部分无效；有票这样写时才要用到", blank=True, required=False
        ),
    ] = "void"
    writein_needs_oppose: Annotated[bool, Setting("不赞成几名候选人，才能另选几名；不写时按规则")] = True
    unclear: Annotated[Literal["partial", "abstain"], Setting("看不清的符号：该部分无效，或算弃权")] = "partial"
    foreign_marks: Annotated[Literal["void", "read"], Setting("规定以外的符号：该部分无效，或照意思认")] = "void"
    majority_base: Annotated[
        Literal["present", "entitled", "voted", "all"] | None, Setting("过半数的基数；不写时按规则，只能改得更严")
    ] = None
    ballot_order: Annotated[BallotOrder, Setting("选票排列：书记、副书记在前，全部按笔画，照名单")] = "leaders-first"
    report_order: Annotated[Literal["votes", "strokes"], Setting("报告单的次序：按得票，按笔画")] = "votes"
    elected_order: Annotated[
        Literal["strokes", "approved", "votes"] | None, Setting("当选名单的次序：按笔画，按批准的顺序，按得票")
    ] = None
    single_given: Annotated[
        Literal["blank-first", "compare"], Setting("同姓的单名：排在前面，或和双名一样比第二个字")
    ] = "blank-first"
    valid_limit: Annotated[Literal["voted", "issued"], Setting("收回的选票不能多于：投票人数，或发出的选票")] = "voted"
    tie: str = "codepoint"
    public_count: Annotated[bool, Setting("公开唱票：计票时可以显示票数")] = False
    quorum_exact: Annotated[bool | None, Setting("到会恰为五分之四，算不算达到（1990年的规则）")] = None

    def as_json(self) -> dict[str, object]:
        """Return every setting in force, as the record keeps it."""
        settings = {key.name: getattr(self, key.name) for key in fields(self) if key.name != "legend"}
        settings |= {"quorum_exact": bool(self.quorum_exact)}
        return settings | {"legend": self.legend.as_json(), "typed": dict(self.legend.typed)}

    def order_of_elected(self, kind: Kind) -> str:
        """Return how the list of the elected is ordered (R3): by strokes, secretaries in the approved order."""
        return self.elected_order or ("approved" if kind is Kind.ZW else "strokes")


@frozen
class ReducedSeats:
    """A decision of people to leave missing seats empty (W9)."""

    to: Annotated[int, Setting("减少到几名", least=1)]
    by: Annotated[Literal["presidium", "electors"], Setting("谁决定的：主席团，或有选举权的人表决")]
    votes: Annotated[int | None, Setting("同意减少的人数，表决的要写")] = None
    document: Annotated[str, Setting("决定的文号")] = ""


@frozen
class Nomination:
    """One list of nominees (提名): whose it is, who signed it, whom it names (None where that is not given)."""

    by: Annotated[str, Setting("谁提名的：主席团，或联名提名的一份名单")]
    sponsors: Annotated[tuple[str, ...], Setting("签名联合提名的人", people=True)] = ()
    names: Annotated[tuple[str, ...] | None, Setting("这份名单提名了谁", people=True)] = None


@frozen
class Contest:
    """One body's election (一种选票): own ballots, own figures. `candidates` stand in ballot order.

    `withdrawn` are those who left the list before the vote, None where nothing is said of it (M15).
    `eligible` and `ineligible` are those written in (w9) or withdrawn of whom people said whether they may be elected.
    `deputies_only`: the post is filled from the deputies (W16). `electors` (应到) bounds the work of readers.
    `members` are those elected to the body whose plenary votes, name by key, where a record names them (W15);
    `heads` the posts that the first plenary of the body elected here will fill. `namesakes` are the keys of persons of
    one name who are told apart by a note, 李明（镇政府）, with the candidate (by index) each of them is, if any.
    """

    id: Annotated[str, Setting("编号，用字母、数字、汉字")]
    office: Annotated[str, Setting("选什么，如 党委委员")]
    kind: Annotated[Kind, Setting("选举种类；从名称看不出时要写", required=False)]
    seats: Annotated[int, Setting("应选名额", least=1)]
    candidates: Annotated[tuple[Candidate, ...], Setting("候选人名单：文件#工作表", written=str)]
    body: Annotated[str | None, Setting("选出的机构的全称")] = None
    leaders: Annotated[tuple[str, ...], Setting("排在选票最前面的拟任职务，按这个顺序", ending="书记")] = ()
    printed: Annotated[int | None, Setting("印制的选票")] = None
    spoiled: Annotated[int | None, Setting("写错换票收回的选票")] = None
    issued: Annotated[int | None, Setting("发出的选票")] = None
    collected: Annotated[int | None, Setting("票箱里收回的选票，由人清点")] = None
    writein_boxes: Annotated[int, Setting("选票上有几个另选他人的格；不写时同应选名额")] = 0
    fixed_margin: Annotated[int | None, Setting("选举办法定下的差额名数")] = None
    nominated: Annotated[int | None, Setting("提名了几人")] = None
    sponsors: Annotated[tuple[str, ...], Setting("签名联合提名的人", people=True)] = ()
    nominations: Annotated[tuple[Nomination, ...], Setting("各份提名名单", "nomination")] = ()
    withdrawn: Annotated[tuple[str, ...] | None, Setting("投票前退出的候选人；没有人退出写 []", people=True)] = None
    eligible: Annotated[
        tuple[str, ...], Setting("另选他人中，经核对有被选举权的；退出的人中，经决定得票算数的", people=True)
    ] = ()
    ineligible: Annotated[
        tuple[str, ...], Setting("另选他人中，经核对没有被选举权的；退出的人中，经决定得票不算数的", people=True)
    ] = ()
    pool: Annotated[str | None, Setting("全会选举：从哪一份记录的当选人里选")] = None
    reduce_seats: Annotated[ReducedSeats | None, Setting("选不足时，决定减少名额")] = None
    deputies_only: bool = False
    electors: int = field(default=0, compare=False)
    members: Mapping[str, str] | None = None
    heads: Annotated[Mapping[str, int], Setting("第一次全会要选的职务和人数，如 heads.书记 = 1", least=1)] = field(
        default_factory=dict
    )
    namesakes: Mapping[str, int | None] = field(default_factory=dict)


@frozen
class Waiver:
    """A competent body's leave to depart from a rule; it stands in the record and on every paper of the contest."""

    rule: Annotated[str, Setting("规则条目的编号，如 M1")]
    contest: Annotated[str, Setting("哪一种选票：[[contest]] 的 id")]
    by: Annotated[str, Setting("批准的机关")]
    document: Annotated[str, Setting("批准的文号")]


@frozen
class Officers:
    """总监票人, 监票人, 计票人."""

    chief_scrutineer: Annotated[str, Setting("总监票人")] = ""
    scrutineers: Annotated[tuple[str, ...], Setting("监票人", people=True)] = ()
    counters: Annotated[tuple[str, ...], Setting("计票人", people=True)] = ()


@frozen
class InputFile:
    """A file the result depends on, by the path users know it under and the hash of its bytes.

    `sheet` is set where one sheet of it alone was asked for (`file#sheet`).
    """

    role: str
    path: str
    sha256: str
    ballots: int | None = None
    sheet: str | None = None


@frozen
class Standing:
    """Whether a person on the roster may be elected (E1, E2): `reason` is empty when so; what else it tells of them."""

    name: str
    reason: str = ""
    note: str = ""
    gender: str = ""
    ethnic_group: str = ""
    born: str = ""
    status: str = ""
    delegation: str = ""

    @property
    def eligible(self) -> bool:
        """Whether the person may be elected."""
        return not self.reason


@frozen(kw_only=True)
class Election:
    """The whole election folder, read and checked. `roster` maps a name's key to all persons of that name.

    `numbering`, `layout`, `profile` and `choices` say how ballots are read, `distinct` names files that people have
    looked at and found to be piles of their own, however alike they are (`[input]`).
    `people` are the roster's lines, `team` the proposed team (班子), `deputies` the people's deputies listed in the
    same workbook. `finished`: a record says that all is typed, so unmarked ballots at the end are blank ones.
    """

    folder: Path
    schema: Annotated[Version, Setting("这种文件的版本", required=True)] = 1
    title: Annotated[str, Setting("大会的全称，印在文书上")]
    unit: Annotated[str, Setting("单位")]
    term: Annotated[str, Setting("第几届", nth="届")] = ""
    date: Annotated[date, Setting("选举日期")]
    rules: Annotated[str, Setting("选举规则的编号，或自己的规则文件")]
    stage: Annotated[Stage, Setting("哪一次投票：正式选举、预选、再次投票、另行选举、第一次全会")] = Stage.FORMAL
    mode: Annotated[Literal["official", "rehearsal"], Setting("正式选举，或演练")] = "official"
    attendance: Annotated[Attendance, Setting("会议人数")]
    method: Annotated[Method, Setting("大会通过的选举办法")]
    contests: Annotated[tuple[Contest, ...], Setting("每一种选票", "contest", least=1)]
    officers: Annotated[Officers, Setting("监票人和计票人")] = Officers()
    waivers: Annotated[tuple[Waiver, ...], Setting("经批准免除的规则条目", "waiver")] = ()
    by_election: Annotated[bool, Setting("是不是补选")] = False
    places: Annotated[tuple[str, ...], Setting("分几处计票时，各计票点的名称")] = ()
    numbering: Annotated[
        Literal["unique", "per-file"], Setting("票号：全部选票不重复，或各文件分别编号", "input.numbering")
    ] = "unique"
    layout: Annotated[str, Setting("录入表的格式；不写时由程序认", "input.layout", written=Layout)] = ""
    profile: Annotated[str, Setting("别的系统导出的选票：格式说明的名称或文件", "input.profile")] = ""
    choices: Annotated[
        str, Setting("排序投票的导出：只看第一选择，或选了就算", "input.count", written=Literal["first", "any"])
    ] = ""
    distinct: Annotated[
        tuple[str, ...], Setting("人看过的、确实是另一叠票的文件，再像也不算重复", "input.distinct")
    ] = ()
    stroke_file: Annotated[str, Setting("自己的笔画文件，写明生僻字的笔顺", "names.strokes")] = ""
    rule_file: str = ""
    roster: Mapping[str, tuple[Standing, ...]] | None = None
    inputs: tuple[InputFile, ...] = ()
    lists: frozenset[str] = field(default=frozenset(), compare=False)  # the sheets that the candidates stand in
    remarks: tuple[Problem, ...] = ()
    unit_facts: Annotated[Mapping[str, object], Setting("供 tally check 核对的情况", written=UnitFacts)] = field(
        default_factory=dict
    )
    papers: Annotated[Mapping[str, Any], Setting("文书上要印的", written=PaperFacts)] = field(default_factory=dict)
    previous: Previous | None = None
    people: tuple[Person, ...] | None = None
    team: tuple[TeamMember, ...] | None = None
    deputies: tuple[str, ...] | None = None
    finished: bool = False

    @property
    def preliminary(self) -> bool:
        """Whether the vote chooses formal candidates: a 预选, or a revote or rerun of one."""
        if self.stage is Stage.PRELIMINARY:
            return True
        later = self.stage in (Stage.REVOTE, Stage.FURTHER)
        return later and self.previous is not None and self.previous.preliminary

    def contest(self, contest_id: str) -> Contest:
        """Return the contest of that id; KeyError when there is none."""
        for contest in self.contests:
            if contest.id == contest_id:
                return contest
        raise KeyError(contest_id)

    def ballots_due(self, contest: Contest) -> int:
        """Return how many ballots the whole count of a contest is to have, nought where nobody has said."""
        return contest.collected or contest.issued or self.attendance.voted or self.attendance.present or 0

    def waived(self, rule: str, contest_id: str) -> Waiver | None:
        """Return the leave recorded for a rule in a contest."""
        return next((w for w in self.waivers if w.rule == rule and w.contest == contest_id), None)
