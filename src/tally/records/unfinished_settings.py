"""Lines of election.toml that somebody began and did not finish (没有改完的设置): the count stands on other figures."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any
from unicodedata import normalize

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, place, warning
from tally.domain.regex import regex
from tally.folder.election import FILE
from tally.names.normalise import name_key
from tally.settings.toml_file import decoded

_FROM_ROWS = regex(r"\s*present\s*=\s*(\d+)\s*#.*tally init\D*\1(?!\d)")
_NOTED = regex(r"\s*withdrawn\s*=\s*\[[^#]*#(.+)")
_REMARKED = regex(
    r"\s*(?:seats|entitled(?=.*(?:[改整正][为成到]|应为\d+\W*$))|present|voted|issued|collected)\s*=\s*(\d+)\s*[#＃](.+)"
)
_AMENDS = regex(
    r"(?:[改减增整正][为成到]|^\W*(?:[应实][为是]|实际是?|实到(?=\d+\W*[先暂])|开箱数的?是)"
    r"|(?:还[差缺]|又[来到])[^\d\W]{0,6})\s?(\d+)(?![\d:：点时月年]|.*已)"
)
_A_NUMBER = regex(r"\W*(\d+)")  # 61张, "61"
_BEHIND_A_HASH = regex(  # the number may stand behind the words that ask for it
    r"[^#＃]*[#＃]+\s*((collected|issued|withdrawn|ineligible)\s*[=＝:：]\s*(?:#\D*(?=\d+\W*张?$))?([^#\s][^#]*))"
)


def unfinished_settings(election: Election, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn where those present are still the rows that `tally init` saw, and nobody counted the ballots or there are
    more of them (T872); of a number of ballots or a withdrawal behind a # that would change the count (T885)."""
    by_hand = max(max(contest.issued or 0, contest.collected or 0) for contest in election.contests)
    section = 0
    for number, line in _lines(election):
        section += line.lstrip().startswith("[[contest]]")
        if (rows := _FROM_ROWS.match(line)) and not 0 < by_hand <= int(rows[1]):
            found = say("实到{count}名是照录入表的张数写的，没有人核对过：少录了票也看不出来", count=int(rows[1]))
            remedy = say("照清点的人数改正 present，删去它后面的说明；收回的张数写 collected")
            yield warning("T872", place(FILE, f"{number}行"), found, remedy)
        elif (noted := _NOTED.match(line)) and _matters("withdrawn", noted[1], election, record):
            found = say("“{line}”前面有 #，没有读入", line=noted[1].strip()[:50])
            remedy = say("退出的，把姓名写进方括号里，加上引号，再计票")
            yield warning("T885", place(FILE, f"{number}行"), found, remedy)
        elif (figure := _REMARKED.match(line)) and {*_AMENDS.findall(figure[2][:100])} - {figure[1]}:
            found = say("“{line}”前面有 #，没有读入", line=figure[2].strip()[:50])
            yield warning(
                "T885", place(FILE, f"{number}行"), found, say("要照它计的，改等号后面的数；只是记一笔的，不用改")
            )
        elif (unread := _BEHIND_A_HASH.match(line)) and _matters(
            unread[2], unread[3].strip(), election, record, section
        ):
            found = say("“{line}”前面有 #，没有读入", line=" ".join(unread[1].split())[:50])
            remedy = say("要照它计的，删去行首的 #，再计票")
            if line.lstrip()[0] not in "#＃" or "#" in unread[1]:
                remedy = say("要照它计的，另起一行写 {line}，再计票", line=f"{unread[2]} = {unread[3].strip()[:50]}")
            yield warning("T885", place(FILE, f"{number}行"), found, remedy)


def void_by_rows(election: Election, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Refuse a vote that is void only because more ballots were collected than `tally init` saw rows (T506)."""
    void = [contest for contest in record["contests"] if contest["outcome"]["status"] == "void"]
    for number, line in _lines(election) if void else ():
        rows = _FROM_ROWS.match(line)
        for contest in void if election.attendance.voted is None else ():
            if rows and (collected := contest["ballots"]["collected"]) > int(rows[1]):
                figures = {"office": contest["office"], "collected": collected, "rows": int(rows[1])}
                found = say("{office}收回{collected}张；实到{rows}名却只是照录入表的张数写的，可能少录了票", **figures)
                remedy = say("照清点的人数改正 present，删去它后面的说明，再对照选票查找漏录的票")
                yield error("T506", place(FILE, f"{number}行"), found, remedy, "I1")


def is_from_rows(election: Election) -> bool:
    """Whether those present are still the rows that `tally init` saw: then no figure shows that ballots lack."""
    return any(_FROM_ROWS.match(line) for _, line in _lines(election))


def unread_collected(election: Election) -> tuple[int, ...]:
    """Return the numbers of the lines that say behind a # how many ballots were collected."""
    unread = ((number, _BEHIND_A_HASH.match(line)) for number, line in _lines(election))
    return tuple(number for number, one in unread if one and one[2] == "collected" and _A_NUMBER.match(one[3]))


def _lines(election: Election) -> list[tuple[int, str]]:
    with suppress(OSError, Problems):
        return [*enumerate(decoded((election.folder / FILE).read_bytes(), FILE)[0].splitlines(), start=1)]
    return []


def without_effect(election: Election, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of names under `ineligible` that barred nobody: misspelt, or under another contest (T122)."""
    for contest, counted in zip(election.contests, record["contests"], strict=True):
        people = (*counted["candidates"], *counted["write_ins"])
        barred = {name_key(who["name"]) for who in people if who.get("eligible") is False}
        printed = {name_key(who.name) for who in contest.candidates}  # of these the settings have warned
        names = tuple(name for name in contest.ineligible if name_key(name) not in barred | printed)
        handed_on = election.previous and not any(who["elected"] for who in counted["write_ins"])  # by `tally next`
        if names and counted["ballots"]["valid"] is not None and not handed_on:
            found = say(
                "写着{names}，{office}得了票的另选他人和退出的人里却没有：没有起作用",
                names=names,
                office=contest.office,
            )
            remedy = say("核对姓名，和这一行在哪一节 [[contest]] 下面；候选人退出的，还要写 withdrawn")
            yield warning("T122", place(FILE, f"{contest.id}.ineligible"), found, remedy)


def _matters(key: str, value: str, election: Election, record: Mapping[str, Any], section: int = 0) -> bool:
    """Whether a line would change the count; it stands in the `section` of a contest, from one, or above all."""
    if key in ("withdrawn", "ineligible"):
        return any(name in value for contest in record["contests"] for name in contest["outcome"]["elected"])
    unsaid = any(getattr(contest, key) is None for contest in election.contests)
    own = record["contests"][section - 1 : section] if key == "collected" and section else record["contests"]
    said = _A_NUMBER.match(normalize("NFKC", value))
    return unsaid and said is not None and said[1] not in {str(contest["ballots"]["collected"]) for contest in own}
