"""The result as the command line shows it: one table for each contest, and what it means."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from tally.ballots.ballot_numbers import in_short
from tally.documents.contest_view import ContestView
from tally.documents.context import view
from tally.documents.layout import table
from tally.documents.words.closeness import closeness
from tally.domain.message import Message, Translate, say
from tally.domain.regex import regex
from tally.records.comparing.plain_words import ruling_words, rulings_by_number

CANDIDATES = (say("序号"), say("候选人"), say("赞成"), say("不赞成"), say("弃权"), say("部分无效"), say("结果"))
_ONCE = say(
    "只录入了一遍：录串一格、错一行，一份录入自己看不出来。宣布以前由另一人再录一遍，用 --second 核对；"
    "来不及的，抽查原票：tally audit"
)
_PILES = _RULINGS = 12  # that are named
_WRITTEN = 50  # people written in who are listed; more would push the result off the screen
_OF_A_RULING = ("contest", "file", "column", "read_as", "by", "reason")
_NUMERALS = regex(r"[\d一二三四五六七八九十百]")
_SLIP = 10  # one ballot in so many: fewer may be dragged, pasted or mistyped without a trace
WRITE_INS = (say("序号"), say("另选他人"), say("得票"), say("结果"))


def result_table(record: Mapping[str, Any], translate: Translate, to_look_at: Iterable[Message] = ()) -> str:
    """Return the result of every contest and the check code; of a single entry also which ballots `to_look_at`."""
    shown = view(record, translate)
    blocks = [f"{shown.title}\n{shown.attendance}"]
    blocks += [_contest(contest, translate) for contest in shown.contests]
    blocks += rulings_followed(record, translate)
    blocks.append(say("核验码 {code}　{entry}", code=shown.check_code, entry=shown.entry).render(translate))
    if is_entered_once(record) and not shown.rehearsal:
        blocks.append("\n".join(line.render(translate) for line in (_ONCE, *to_check(record, to_look_at))))
    elif not shown.rehearsal and (close := to_check(record)):
        blocks.append("\n".join(line.render(translate) for line in close))
    if shown.rehearsal:
        blocks.append(say("演练，不作为选举结果").render(translate))
    return "\n\n".join(blocks)


def rulings_followed(record: Mapping[str, Any], translate: Translate) -> list[str]:
    """Return the block that tells what was ruled and why, like rulings once; none without rulings. Only those who ruled
    see at a glance that a reason says one thing and the line another."""
    rulings = rulings_by_number(record)
    alike: dict[object, list[Mapping[str, Any]]] = {}
    for one in rulings:
        alike.setdefault(tuple(one.get(key) for key in _OF_A_RULING), []).append(one)
    head = say("已照{count}条裁定计：票号{numbers}", count=len(rulings), numbers=_of_all_piles(rulings))
    lines = [ruling_words({**some[0], "ballot": _numbers(some)}) for some in alike.values()]
    if len(lines) > _RULINGS:
        lines[_RULINGS:] = [say("……另有{count}条，列在公布单上", count=sum(map(len, [*alike.values()][_RULINGS:])))]
    return ["\n  ".join(line.render(translate) for line in (head, *lines))] if rulings else []


def _numbers(rulings: Iterable[Mapping[str, Any]]) -> str:
    return in_short([*dict.fromkeys(str(one["ballot"]) for one in rulings)])


def _of_all_piles(rulings: Sequence[Mapping[str, Any]]) -> str:
    """Piles that are numbered each by itself may all have a ballot 11."""
    files = dict.fromkeys(one.get("file", "") for one in rulings)
    numbers = ((file, _numbers(one for one in rulings if one.get("file", "") == file)) for file in files)
    return "；".join(f"{own}（{file}）" if file and len(files) > 1 else own for file, own in numbers)


def to_check(record: Mapping[str, Any], to_look_at: Iterable[Message] = ()) -> list[Message]:
    """Return whom, and which ballots, to compare with the paper first; nothing where two entries agree. A machine
    makes none of a typist's slips, but it too reads once."""
    if record["entry"] == "scanned":
        return [*close_seats(record)]
    return [*close_seats(record), *to_look_at] if is_entered_once(record) else []


def is_entered_once(record: Mapping[str, Any]) -> bool:
    """Whether ballots were counted that nobody has typed a second time (单人录入)."""
    return record["entry"] == "single" and any(one["outcome"]["status"] != "void" for one in record["contests"])


def close_seats(record: Mapping[str, Any]) -> Iterator[Message]:
    """Yield where so few ballots decide a seat that one slip of a typist may, which no search for slips can find."""
    for contest in record["contests"]:
        most = contest["ballots"]["collected"]
        # Reaching half of those present changes nothing for somebody behind a full committee.
        gaps = ("lead", "less", "lacks") if contest["outcome"]["open_seats"] else ("lead", "less")
        sentences = closeness(contest, record)
        close = [one for one in sentences if _is_close(one, gaps, most)]
        named = {one.values.get(key) for one in close for key in ("last", "next")}
        if close:
            yield say("{office}差得很少，录错几格结果就不同，先对照原票核对这几个人：", office=contest["office"])
            yield from (one for one in sentences if one in close or one.values.get("name", "") in named)


def _is_close(sentence: Message, gaps: Iterable[str], ballots: int) -> bool:
    """Whether a sentence of `closeness` speaks of a tie for a seat, or of a small distance of one of these kinds."""
    values = sentence.values
    tie = "names" in values and "name" not in values
    return tie or any(isinstance(apart := values.get(key), int) and _SLIP * apart <= ballots for key in gaps)


def _contest(contest: ContestView, translate: Translate) -> str:
    about = say("【{about}】", about=contest.office).render(translate)
    sentences = (contest.ballots_sentence, *piles_counted(contest, translate), contest.seats_sentence)
    head = "\n".join(part for part in (about, *sentences, contest.withdrawn) if part)
    if contest.void:
        return "\n".join([head, *contest.decision])
    return "\n".join([head, contest.majority_sentence, "", *figures(contest, translate), *contest.waivers])


def piles_counted(contest: ContestView, translate: Translate) -> list[str]:
    """Return the line that names a contest's piles, if there are several; of many, those that are called otherwise
    than the rest. A file that does not belong there may be known by nothing but its name."""
    if len(contest.piles) < 2:
        return []
    kinds = [_NUMERALS.sub("", pile.name) for pile in contest.piles]
    times = Counter(kinds)
    named = sorted(sorted(range(len(kinds)), key=lambda at: times[kinds[at]])[:_PILES])
    piles = [say("{pile} {count}张", pile=contest.piles[at].name, count=contest.piles[at].drawn) for at in named]
    more = ("…",) if len(named) < len(kinds) else ()
    return [say("计入{count}摞：{piles}。", count=len(kinds), piles=(*piles, *more)).render(translate)]


def figures(contest: ContestView, translate: Translate) -> list[str]:
    """Return the lines of a contest's tables, with what they decide below them."""
    candidates = table(
        _words(CANDIDATES, translate),
        contest.lines,
        ("number", "name", "approve", "oppose", "abstain", "unclear", "outcome"),
    )
    lines = [candidates]
    if contest.write_ins:
        decided = (at for at, line in enumerate(contest.write_ins, 1) if line.outcome)
        shown = contest.write_ins[: max(_WRITTEN, *decided, 0)]  # they stand by their votes
        lines += ["", table(_words(WRITE_INS, translate), shown, ("number", "name", "approve", "outcome"))]
        if rest := contest.write_ins[len(shown) :]:
            more = say("……另有{count}人，各得{votes}票或更少（--json 列全）", count=len(rest), votes=rest[0].approve)
            lines.append(more.render(translate))
    return [*lines, "", *contest.decision]


def _words(messages: Iterable[Message], translate: Translate) -> list[str]:
    return [message.render(translate) for message in messages]
