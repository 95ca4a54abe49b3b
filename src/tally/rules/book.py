"""What a rule book (选举规则) holds: one regulation's numbers as values, each with the article it was read in."""

from collections.abc import Iterable, Mapping
from dataclasses import field, replace
from datetime import date
from typing import Annotated, Any, ClassVar, Literal

from tally.domain.frozen import frozen
from tally.domain.kinds import Kind
from tally.domain.problem import Problem
from tally.domain.setting import Setting
from tally.rules.share import Range, Share

Table = Mapping[str, Any]
Taken = Literal["present", "entitled", "voted", "all"]
Base = Literal[Taken, "collected"]
Order = Literal["strokes", "approved", "votes"]
Next = Literal["revote", "further_vote"]
Duty = Literal["scrutineers_not_candidates", "counters_not_candidates", "plenary_scrutineers", "relatives"]


@frozen
class Source:
    """Where a rule was read: an article (第五条), a chapter, 实践 or 未读到, and how far that is to be trusted.

    `grade`: S the article was read, T two or more secondary texts, P practice that varies, U weak.
    """

    article: Annotated[str, Setting("第几条、第几章，或 实践、未读到")]
    grade: Annotated[Literal["S", "T", "P", "U"], Setting("S 读过原文，T 两种以上转述，P 各地做法不一，U 不可靠")]

    def __str__(self) -> str:
        return f"{self.article}（{self.grade}）"


@frozen
class Rule:
    """One rule of the catalogue and where it was read; every section of a book says both."""

    rule: Annotated[str, Setting("规则条目的编号，如 M1")]
    source: Annotated[Source, Setting("在哪里读到")]


@frozen(kw_only=True)
class Part:
    """A share of a number of people, to be reached or exceeded."""

    of: Annotated[Base, Setting("基数：实到、应到、参加投票、全体、收回的选票")]
    at_least: Annotated[Share | None, Setting("不少于几分之几", instead="more_than")] = None
    more_than: Annotated[Share | None, Setting("超过几分之几")] = None

    @property
    def share(self) -> Share:
        """The share, which is strict where it must be exceeded."""
        return self.at_least or replace(self.more_than or NOTHING, strict=True)


NOTHING = Share(0, 1, strict=False)


@frozen(kw_only=True)
class Threshold(Part):
    """A share of one number in another that a rule asks for: `part` and `of` name the numbers."""

    rule: Annotated[str, Setting("规则条目的编号，如 M1")]
    source: Annotated[Source, Setting("在哪里读到")]
    part: str = "approve"


@frozen(kw_only=True)
class Quorum(Threshold):
    """How many must be there (法定人数)."""

    part: Annotated[Base, Setting("谁要达到这个数：到会的，或参加投票的")]
    exact: Annotated[Literal["exceed", "ask"], Setting("恰为这一份额时：不够，或由人决定（quorum_exact）")] = "exceed"


@frozen(kw_only=True)
class Majority(Threshold):
    """How many approvals elect (过半数); `stricter` are the bases that a method may take instead."""

    stricter: Annotated[frozenset[Taken], Setting("选举办法可以改用的更严的基数")]


@frozen(kw_only=True)
class Further(Threshold):
    """What a further vote (另行选举) asks: the least approvals, and whether the margin is tested again (W10–W12).

    `by_votes`: its candidates are those next in order of the vote before; elsewhere others may be nominated.
    """

    margin: Annotated[bool, Setting("是否重新核对差额")]
    by_votes: Annotated[bool, Setting("候选人只能按上一次的得票次序产生")]


@frozen
class MarginRule(Rule):
    """How many more candidates than seats (差额) a kind of election wants.

    `at_least` and `at_most` are shares of the seats; `extra` is a range of numbers; `seats` the range of seats that one
    contest may fill. `equal_if_nominated`: no margin at all only when so many were nominated. `fixed`: the election
    method names one number within `extra`. `named` is the rule for offices whose name holds one of its `words` (副职,
    常委).
    """

    at_least: Annotated[Share | None, Setting("差额不少于应选名额的几分之几", instead="extra")] = None
    at_most: Annotated[Share | None, Setting("差额不多于应选名额的几分之几")] = None
    extra: Annotated[Range | None, Setting("候选人多几名")] = None
    seats: Annotated[Range | None, Setting("一种选票可以选几名")] = None
    equal_if_nominated: Annotated[int | None, Setting("只提名了这么多人时，可以等额")] = None
    fixed: Annotated[bool, Setting("选举办法在范围里定一个数")] = False
    words: Annotated[tuple[str, ...], Setting("名称里有这些字的职务，用这一条")] = ()
    named: Annotated["MarginRule | None", Setting("另有规定的职务")] = None


@frozen
class DelegateNumber(Rule):
    """How many delegates a Party congress has: a range as a rule, `most` at most (D2)."""

    usual: Annotated[Range, Setting("一般多少名")]
    most: Annotated[int, Setting("最多多少名")]


@frozen
class DeputyNumber(Rule):
    """How many deputies a people's congress has: `base` and one more per so many people, at most `most` (D4)."""

    base: Annotated[int, Setting("基数")]
    per: Annotated[int, Setting("每多少人增加一名")]
    most: Annotated[int, Setting("最多多少名")]


@frozen
class OfficerRule(Rule):
    """What a rule asks of scrutineers and counters, and how a departure is taken."""

    level: Annotated[Literal["error", "warning", "info"], Setting("违反时：错误、提醒、只说明")]


@frozen(kw_only=True)
class RuleBook:
    """One regulation. `tightened` are the paths in which a local book is stricter than the regulation it `extends`.

    `remarks` are what people should know of how its file was read.
    """

    EACH_SECTION: ClassVar = Rule

    id: Annotated[str, Setting("编号")]
    title: Annotated[str, Setting("名称")]
    issued: Annotated[date, Setting("施行日期")]
    until: Annotated[date | None, Setting("从这一天起被新规则代替")] = None
    party: Annotated[bool, Setting("是不是党内选举")]
    kinds: Annotated[frozenset[Kind], Setting("适用于哪些种类的选举", least=1)]
    scope: Annotated[str, Setting("适用于哪些组织")]
    words: Annotated[Mapping[Literal["oppose", "electors"], str], Setting("文书上的用语：反对票、选举人怎么称")]
    quorums: Annotated[Mapping[Kind, Quorum], Setting("法定人数", "quorum")]
    margins: Annotated[Mapping[Kind, MarginRule], Setting("差额", "margin")]
    majorities: Annotated[Mapping[Kind, Majority], Setting("过半数", "majority")]
    further: Annotated[Mapping[Kind, Further], Setting("另行选举")] = field(default_factory=dict)
    statuses: Annotated[tuple[str, ...], Setting("谁有选举权", "electors.statuses")]
    standing: Annotated[tuple[str, ...], Setting("谁有被选举权；不写时同上", "electors.stand")] = ()
    by_deputies: Annotated[frozenset[Kind], Setting("只由代表投票的选举", "electors.by_deputies")] = frozenset()
    adult: Annotated[int | None, Setting("几岁起有选举权", "electors.adult")] = None
    suspending: Annotated[frozenset[str], Setting("停止选举权和被选举权的处分、措施", "suspended.measures")]
    exclusions: Annotated[tuple[str, ...], Setting("可以不计入应到的理由", "exclusions.reasons")] = ()
    proxies: Annotated[bool, Setting("能不能委托投票", "proxies.allowed")]
    proxies_for: Annotated[frozenset[Kind], Setting("哪些选举能委托；不写时都能", "proxies.kinds")] = frozenset()
    max_proxies: Annotated[int | None, Setting("一人最多受几人委托", "proxies.max_per_holder")] = None
    writein_needs_oppose: Annotated[bool, Setting("不赞成候选人，才能另选他人", "write_in.needs_oppose")]
    writein_from: Annotated[
        Literal["members", "voters", "deputies"], Setting("可以另选谁：党员、代表或选民、代表", "write_in.from")
    ]
    deputies_for: Annotated[tuple[str, ...], Setting("只能由代表担任的职务", "write_in.deputies_for")] = ()
    not_for_units: Annotated[tuple[str, ...], Setting("哪些单位不用这套规则", "units.not_for")] = ()
    officers: Annotated[Mapping[str, OfficerRule], Setting("监票人、计票人", written=Mapping[Duty, OfficerRule])]
    may_reduce: Annotated[bool, Setting("选不足时能不能减少名额", "reduce_seats.allowed")]
    reducing: Annotated[Part | None, Setting("多少人同意才能减少", "reduce_seats.by_electors")] = None
    equal_by_election: Annotated[bool, Setting("补选可以等额", "by_election.equal")] = False
    pre_election: Annotated[Rule | None, Setting("候选人过多时先预选")] = None
    tie: Annotated[Next, Setting("最后的名额上票数相等时怎么办", "tie.then")]
    winner: Annotated[Literal["most"], Setting("再次投票时谁当选：票多的", "tie.wins")]
    gap: Annotated[Next, Setting("选不足时怎么办", "gap.then")]
    ballot_names: Annotated[Order, Setting("选票上姓名的次序", "ballot_order.names")]
    ballot_leaders: Annotated[Order, Setting("选票上书记、副书记的次序", "ballot_order.leaders")]
    elected_order: Annotated[Order | None, Setting("当选名单的次序", "elected_order.names")] = None
    congress_members: Annotated[int | None, Setting("党员多少名可以开代表大会", "congress.members")] = None
    term_shift: Annotated[int | None, Setting("换届提前、延期不超过几年", "term.shift")] = None
    delegates: Annotated[DelegateNumber | None, Setting("党代表名额")] = None
    sponsors: Annotated[int | None, Setting("几人以上可以联名提名", "sponsors.at_least")] = None
    deputies: Annotated[Mapping[Literal["town", "county"], DeputyNumber], Setting("人大代表名额")] = field(
        default_factory=dict
    )
    extends: Annotated[str | None, Setting("自己的规则：在哪一套规则上从严")] = None
    opinion: Annotated[
        Mapping[str, Any], Setting("自己的规则：当地换届工作意见的数字，写法同 opinion.toml", written=object)
    ] = field(default_factory=dict)
    sources: Annotated[Mapping[str, Source], Setting("没有数字的条目在哪里读到", "articles", required=False)]
    raw: Mapping[str, Any]
    extends_title: str = ""
    tightened: tuple[str, ...] = ()
    remarks: tuple[Problem, ...] = ()

    @property
    def standing_statuses(self) -> tuple[str, ...]:
        """Return the roster's statuses that may be elected."""
        return self.standing or self.statuses

    @property
    def proxy_kinds(self) -> frozenset[Kind]:
        """Return the kinds of election in which people may vote for others."""
        return (self.proxies_for or self.kinds) if self.proxies else frozenset()

    @property
    def reduce_by_electors(self) -> Share | None:
        """Return how many must agree to leave seats empty, None where that is not allowed (W9)."""
        return self.reducing.share if self.may_reduce and self.reducing else None

    @property
    def full_title(self) -> str:
        """Return the title as papers print it: a local book names the regulation it is stricter than."""
        if self.extends is None:
            return self.title
        return f"{self.title}（在《{self.extends_title}》上从严）"

    def quorum(self, kind: Kind) -> Quorum | None:
        """Return the quorum for a kind of election; None where the regulation has none."""
        return self.quorums.get(kind)

    def majority(self, kind: Kind) -> Threshold:
        """Return how many approvals elect in a kind of election this book knows."""
        return self.majorities[kind]

    def margin(self, kind: Kind, office: str = "") -> MarginRule | None:
        """Return the margin for a kind of election and an office, None when the book does not know the kind."""
        rule = self.margins.get(kind)
        if rule is not None and rule.named is not None and any(word in office for word in rule.named.words):
            return rule.named
        return rule

    def voting_statuses(self, kinds: Iterable[str]) -> tuple[str, ...]:
        """Return the roster's statuses that vote in these kinds of election; a person without one has the first."""
        if self.by_deputies & set(kinds):
            return ("代表",)
        return self.statuses

    def bars(self, status: str, measure: str) -> str:
        """Return why a person of this status, under this measure, may not be elected (E1, E2); "" when they may."""
        if status not in self.standing_statuses:
            return status
        return measure if measure in self.suspending else ""

    def rule_of(self, officers: str) -> str:
        """Return the rule behind a key of [officers]."""
        return self.officers.get(officers, self.officers["scrutineers_not_candidates"]).rule

    def bases(self, kind: Kind) -> frozenset[str]:
        """Return every majority base that a method may name for a kind of election."""
        threshold = self.majorities[kind]
        return threshold.stricter | {threshold.of}

    def article(self, rule: str, kind: Kind) -> str:
        """Return the article that holds a rule for a kind of election, as papers name it; "" where none was read.

        What a local book asks for beyond its regulation is its own.
        """
        for path in self.tightened:
            section: Any = self.raw
            for key in (keys := path.split("."))[:-1]:
                section = section.get(key, {})
            if section.get("rule") == rule and (keys[1] == kind or keys[1] not in set(Kind)):
                return f"《{self.title}》"
        source = self.source(rule)
        title = self.extends_title if self.extends else self.title
        return f"《{title}》{source.article}" if source is not None and source.grade == "S" else ""

    def source(self, rule: str) -> Source | None:
        """Return where a rule (M1, W6, …) was read, None when this book does not hold it.

        >>> from tally.rules.rulebook import load_rule_book
        >>> str(load_rule_book("jiceng-2020").source("M1")), str(load_rule_book("jiceng-2020").source("W1"))
        ('第十三条（S）', '第四章（T）')
        """
        return self.sources.get(rule)
