"""Names and titles that tell of another occasion (演练、旧、第二轮、昨天) than the vote that is counted."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

import numpy as np

from tally.ballots.form_headings import noted_columns
from tally.ballots.heading_words import FILE_OF_ORIGIN, folded
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.kinds import Kind, Stage
from tally.domain.message import say
from tally.domain.numerals import number_in_words
from tally.domain.placeholders import unfilled
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import NOTE
from tally.sheets.grid import Grid

_TITLES, _MOST_ROWS = 2, 4096  # rows
_REHEARSED = regex("演练|彩排|模拟|练习|测试数据|预演|演习|试投票?$")
_BATCHES = ("批次", "批号", "票箱", "箱号", "组别", *FILE_OF_ORIGIN)  # columns that name a pile, and are not read
_SOUNDED = regex("(?<!经)(摸底|民主推荐|会议推荐|民主测评|意向性?投票)(?!.*(产生|确定|正式))")
_DISCARDED = regex(
    "(作废|勿用|弃用)(?!的?选?票)|(更正|改)前|未剔除|[未没]录完|待补|待重[录做]|需重录|[草初]稿|自动恢复|冲突副本"
)
_NOT_MEANT = regex(
    r"不要用|别用|(测试|示例|样[例表张票]|培训|试[录机]|假数据|预[测估]|有误|[错旧]的?|(?<![A-Za-z])(?i:test|old))[版稿表用]?[\d)）]*$"
    r"|^(旧|测试)(的|版)?(选票|录入|数据|文件)|上一?届|昨[天日]|^不用$"
)  # of a name, or of what a title has in brackets
_LATER_VOTE = regex(
    r"第[二三四234](轮(?!的?[录核复校])|次投票)|(?<![的，,则应行])(另行选举|再次投票|重新[投选][票举])(的?[选计]?票|录入|统计|[)）]|$)"
)
_NO_TEAM = regex(r"^(模板|填[写表]说明)$|重[投选]票?[)）]?$")
_NOT_THE_FORM = regex("(^|[，,、 ])(测试|试[投填]|旧|已?作废|勿用)[版用]?($|[，,、 ])")  # in brackets behind a question
_GUESTS = regex(r"\s*(列席|特邀|旁听|嘉宾|预备党员)(人员|代表团?|组|团)?的?(选?票)?\s*")
_OF_DELEGATES = regex("^(?!.*委员).*(出席.{1,20}会议?的?代表|[县区市旗级](党|人大|党代会)代表(?!大会|团))")
_DAY = regex(r"(?:(20\d\d)年)?(\d\d?)月(\d\d?)[日号]")
_OF_THE_FORM = regex(r"[制印]|通过|批[复准]|[日号]\s*[-—–~～至到]")  # when it was made; a congress of several days
_DATED = regex(r"(?:^(?=.{8,11}$)|(?<!出生|入党)(?:日期|时间)[:：]?)(20\d\d)[-./年](\d\d?)[-./月](\d\d?)")
_ROUND_IT, _WIDEST, _LONGEST = 4, 64, 200  # rows, cells, characters
WHOSE = say("核对是不是这次选举的票：不是的，换成正式的录入；是的，不用改")
_CONGRESS = "(?:党代会|人代会|(?:党员|人民)?代表大会|党员大会)"
_NTH = rf"第(\d{{1,2}}|[一二三四五六七八九十]{{1,3}})[次届]{_CONGRESS}"
_NAMED = r"[^\W\dA-Za-z全我本某乡年届次度]{2}(?:[镇乡]|街道)"  # the end of a township's name
_TOWN = rf"(?!.*(?:出席|参加))[^镇乡]*?({_NAMED})(?:第.{{1,3}}[次届])?{_CONGRESS}"


def not_for_counting(grid: Grid, file: str, election: Election) -> list[Problem]:
    """Warn where the ballots of an official count call themselves another vote's, or discarded (T877)."""
    if election.mode != "official":
        return [] if election.title else _two_votes(grid) or _later_on_trial(grid, file)
    words = [name for name in (file, grid.sheet) if _not_of_this_vote(name, election)]
    words += (text for text in grid.margins if _is_no_election(text, election))
    texts = (*grid.words_within(_TITLES), *_over_headings(grid))
    heads = [re.sub(r"(?<=\b\w)\s+(?=\w\b)", "", text) for text in texts]  # 预 选 计 票 表
    words += (text for text in heads if _is_no_election(text, election) or _of_another_vote(text, election))
    words += (text for batches in _batches(grid) for text in batches if _not_of_this_vote(text, election))
    questions = (text for text in grid.words_within(1) if "委员" in text)
    words += (text for text in questions if any(map(_NOT_THE_FORM.search, NOTE.findall(text))))
    for title in _titles(grid):
        marked = any(map(_NOT_MEANT.search, re.findall("[(（【]([^()（）【】]*)", title)))
        words += [title] if marked or _of_an_earlier_day(title, election) else []
    if not words and (days := [*_dated(grid)]) and all(_of_an_earlier_day(day, election) for day in days):
        found = say("表上的日期是{text}，早于选举日，却计入了正式选举", text=days[0])
        return [warning("T877", grid.place(), found, WHOSE)]
    return [_said(grid.place(), word) for word in words[:1]]


def _batches(grid: Grid) -> Iterator[list[str]]:
    """Yield the different texts of each column that names piles."""
    for head in grid.rows_with(_BATCHES.__contains__, _ROUND_IT, digits=False)[:1]:
        for at in (at for at, text in enumerate(grid.row_texts(head)) if text in _BATCHES):
            beside = np.count_nonzero(grid.codes[:, head + 1 :], axis=0) > 1  # a note has its row to itself
            texts = (grid.texts[code] for code in grid.used(grid.codes[at, head + 1 :][beside])[:_MOST_ROWS])
            of_teams = grid.text(head, at) == "组别"  # of a team called 演练 `made_up` speaks
            yield [text for text in texts if not (of_teams and re.search("演练|模拟|练习|测试", text))]


def _two_votes(grid: Grid) -> list[Problem]:
    """Warn where a trial count adds the rows of a rehearsal or of another round to the rest."""
    for batches in _batches(grid):
        other = [text for text in batches if "预选" in text or _REHEARSED.search(text) or _LATER_VOTE.search(text)]
        if 0 < len(other) < len(batches):
            found = say("写着“{text}”的行与其余各行加在了一起", text=other[0].strip()[:30])
            return [warning("T877", grid.place(), found, say("不是同一次投票的，各存一个文件，分别计票"))]
    return []


def added_on_trial(piles: Sequence[str]) -> Iterator[Problem]:
    """Warn where a trial count adds a file or sheet that is called a rehearsal, an example or a draft to others."""
    kinds = (_REHEARSED, _SOUNDED, _DISCARDED, _NOT_MEANT, _NO_TEAM)
    steps = {pile: {PurePosixPath(step).stem for step in pile.split(" › ")} for pile in piles}
    words = {
        pile: sorted(step for step in own if any(kind.search(step) for kind in kinds)) for pile, own in steps.items()
    }
    for pile, called in words.items() if not all(words.values()) else ():
        for text in called[:1]:
            found = say("叫“{text}”的这一摞与其余各摞加在了一起", text=text[:30])
            yield warning("T877", pile, found, say("不是同一次投票的，各存一个文件，分别计票"))


def _later_on_trial(grid: Grid, file: str) -> list[Problem]:
    """Warn that a trial count knows nothing of the vote before, which decides how many votes elect in a later one."""
    for text in filter(_LATER_VOTE.search, (file, grid.sheet, *_titles(grid))):
        found = say("名称或标题是“{text}”；试算只按第一次投票的规则，再次投票不一定要过半数", text=text.strip()[:30])
        return [warning("T877", grid.place(), found, say("在上一次投票的选举目录里输入 tally next，再计这些票"))]
    return []


def _dated(grid: Grid) -> Iterator[str]:
    """Yield the days that stand above or below a table, alone or behind a label, as 2026年11月19日."""
    for row in sorted({*range(grid.rows)[:_ROUND_IT], *range(grid.rows)[-_ROUND_IT:]}):
        if not grid.text(row, 0).isdecimal():
            line = "".join(grid.row_texts(row)[:_WIDEST])[:_LONGEST].replace(" ", "")
            if "20" in line and (day := _DATED.search(line)) and not _OF_THE_FORM.search(line):
                yield "{}年{}月{}日".format(*map(int, day.groups()))


def of_guests(grid: Grid, file: str, piles: Sequence[AnyPile]) -> list[Problem]:
    """Warn where a file, a sheet, a delegation or a sender is called after people who have no vote (列席): T877."""
    teams = sorted({team for pile in piles for team in (pile.teams if isinstance(pile, Batch) else [pile.team])})
    titled = (part for title in _over_headings(grid) for part in re.split("[()（）]", title))
    senders = noted_columns([*map(folded, grid.row_texts(0))]) if grid.rows else ()
    signed = (grid.texts[code] for at in sorted(senders) for code in grid.used(grid.codes[at]))
    noted = (note for text in signed for note in (*NOTE.findall(text), text[:2]))  # 某某（列席）, 列席某某
    for word in filter(_GUESTS.fullmatch, (file, grid.sheet, *teams, *titled, *noted) if piles else ()):
        found = say("有选票写着“{text}”，也已计入；列席的人没有选举权", text=word.strip())
        return [warning("T877", grid.place(), found, say("不是选举人的票，不要录入；是选举人的，不用改"))]
    return []


def in_other_folders(election: Election, files: Sequence[str]) -> Iterator[Problem]:
    """Warn, once for each, of folders so called on the way to the ballot `files` of an official count (T877). The
    election's own folder is called anything, so of it only a rehearsal's name is."""
    if election.mode == "official" and files:
        folders = {folder: file for file in reversed(files) for folder in PurePosixPath(file).parts[:-1]}
        named = {file: folder for folder, file in folders.items() if _not_of_this_vote(folder, election)}
        if not named and _REHEARSED.search(own := election.folder.absolute().name):
            named = {files[0]: own} if _is_no_election(own, election) else {}
        yield from (_said(file, f"{folder}/") for file, folder in sorted(named.items()))


def _said(where: str, text: str) -> Problem:
    found = say("名称或标题是“{text}”，却计入了正式选举", text=text.strip()[:30])
    return warning("T877", where, found, WHOSE)


def _titles(grid: Grid) -> list[str]:
    """Return the texts of the first rows if these are titles: the first has one, which no heading row has."""
    titled = grid.rows > _TITLES and np.count_nonzero(grid.codes[:, 0]) == 1
    return grid.words_within(_TITLES) if titled else []


def _over_headings(grid: Grid) -> Iterator[str]:
    """Yield the titles right above each row of headings, wherever it stands; sentences there tell of other things."""
    for head in grid.rows_with("票号".__eq__, _MOST_ROWS, digits=False)[:_WIDEST]:
        for row in reversed(range(head)[-_ROUND_IT:]):
            if len(texts := [*filter(None, grid.row_texts(row))]) > 1:
                break
            yield from (text for text in texts if not re.search("[，。：；,:经]|产生", text))


def _not_of_this_vote(name: str, election: Election) -> bool:
    """Whether the name of a file, a sheet or a folder tells of another occasion, day or township."""
    if _DISCARDED.search(name) or _NOT_MEANT.search(name) or _is_no_election(name, election):
        return True
    if name.endswith(("镇", "乡", "街道")) and len(name) < 5 and of_another_congress(f"{name}党代会", election):
        return True
    return _of_another_vote(name, election) or _of_an_earlier_day(name, election)


def _is_no_election(text: str, election: Election) -> bool:
    return any(words.search(text) and not words.search(election.title) for words in (_REHEARSED, _SOUNDED))


def _of_an_earlier_day(text: str, election: Election) -> bool:
    """Whether all days that a text names are before the vote, when no ballot had been marked."""
    days = _DAY.findall(text) if "月" in text and not _OF_THE_FORM.search(text) else ()
    own = election.date.timetuple()[:3]
    return bool(days) and all((int(year or own[0]), int(month), int(day)) < own for year, month, day in days)


def _of_another_vote(title: str, election: Election) -> bool:
    """Whether a title names a preliminary vote where this is none, the first vote in a later one or a later one in
    the first, another congress, or a day of the last term."""
    for contest in election.contests:  # 出席县第十五次党代会代表 names another congress, and is this one's business
        title = title.replace(contest.office, "") if "会" in contest.office else title
    if "会" in title and election.title and of_another_congress("".join(title.split()), election):
        return True
    of_delegates = (one.kind is Kind.DB or "代表" in one.office for one in election.contests)
    if _OF_DELEGATES.search(title) and election.title and not any(of_delegates):
        return True
    if "预选" in title and "正式" not in title and election.stage is Stage.FORMAL and election.title:
        return True
    if election.previous and re.search("第一次(投票|选举)|(第一|首)轮(投票|选举|选票|计票)", title):
        return True
    first = election.stage is Stage.FORMAL and not (election.previous or election.preliminary)
    title = re.sub("书记另行选举(?=[)）])", "", title) if "委员" in title or "另选" in title else title  # an aside
    if first and not title.isascii() and _LATER_VOTE.search(title) and not _LATER_VOTE.search(election.title):
        return True
    years = re.findall(r"(20\d\d)年[\d选]", title) if "年" in title and "票" in title and election.title else ()
    return bool(years) and int(max(years)) < election.date.year - 1


def of_another_congress(title: str, election: Election) -> bool:
    """Whether a title gives the congress another number, or another township, than the settings do."""
    if title.startswith(election.title):
        return False
    own, said = ({*map(_ordinal, re.findall(_NTH, text))} for text in (election.title, title))
    if own and said and own.isdisjoint(said):
        return True
    town = re.match(_TOWN, title) if re.search("[镇乡]|街道", election.title) else None
    named = not unfilled({"town": election.title.partition("第")[0]})  # ××镇 is no other township
    return bool(town and named and town[1] not in election.title + election.unit)


def _ordinal(text: str) -> int:
    return int(text) if text.isdecimal() else number_in_words(text)
