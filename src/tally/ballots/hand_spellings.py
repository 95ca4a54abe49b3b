"""The short ways to note votes (得票的写法): strokes, words, sums; by surname, without names, or names alone."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from itertools import takewhile
from unicodedata import normalize

import numpy as np

from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.domain.numerals import in_digits, number_in_words
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

STROKES = {"正": 5, "止": 4, "下": 3, "丅": 2, "丁": 2, "T": 2, "一": 1}  # 画正字
_APPROVING = "(?:赞成|同意|得)票?数?"
_IN_WORDS = regex(
    rf"共?(?:{_APPROVING}|[○√])[:：\s]*(\d{{1,9}})[票张]?(?:[\s,，、;；/]*(?:反对|不赞成|不同意|弃权|[×xX]).*)?"
    rf"|(\d{{1,9}})(?:票{_APPROVING}|\s*[个票]?[○√](?:[\s,，、;；/]*\d+\s*个?[×xX].*)?|\s*(?:赞成|同意))"
)
_WITH_A_NOTE = regex(
    r"(?:共|[(（])?(\d{1,9})\s*(?:[)）]?[张票人]|(?<=\d\d)[)）])|(\d{1,3})\s*[票张]?\s*[(（][^()（）岁年]{1,12}[)）]"
)
_WORKED = regex(
    r"(\d{1,3})(?:\s*[/／]\s*\d{1,3}){2}|([0-9]{1,6}(?:\s*[+＋]\s*[0-9]{1,6})+)(?:\s*[=＝]\s*(\d{1,6}))?票?"
)
_RANK = regex(r"(?:并列)?(?:第|(?i:no)\.?)?\s*(\d{1,3}|[一二三四五六七八九十]{1,3})\s*[名位票.]?\s*[(]?(?:并列)?[)]?")
_LESS, _OUT_OF = regex(r"(\d{2,3})\s*[-－]\s*(\d)"), regex(r"(\d{1,3})\s*[/／]\s*(\d{2,3})")
_MONTHS, _DAYS = 12, 31  # up to these, two numbers may be a date
_AGAIN = regex("(复[核点查]|重[点数唱])(结果|后)?([:：]|$)")
_AN_OPTION = regex(r".{0,4}[党纪]工?委(?:委员)?(?:[(（]应选.{1,3}[)）])?[-_—:：(（\[\s]+(.{2,4}?)[)）\]]?")
_OF_A_SUM = regex(r"^(求和|计数)项[:：]|^[A-Z][.、](?=[^\x00-\x7f])|(?<=..)得票数?$")
_NUMBERED = regex(r"^[(（]?\d{1,3}号?[.．、)）\s]*(?=[^\W\d])")
_FIVES = regex(r"(?:[正5]\s*[×xX*＊]\s*(\d{1,4})|(\d{1,4})\s*个?正字?)\s*(?:[+＋加零]?\s*([1-4])[笔画划票]?)?")
_AFTER_A_SURNAME = regex(r"(?<![^\W\d票])([^\W\d])[:：(（]?(\d{1,6})(?![\d号组年月日])")
ELECTED, LOST, UNSAID = "当选", "列为落选", "?"
_LOST, _WON = regex("[未不没]有?当选|落选|差额(人员|掉|下)"), regex("当选|新一届|新任")
_WINS = r"(同志)?(以?\d+票)?[(（]?当选(?![需须的吗否])"
_UNDECIDED = regex("候选|建议|预备|上一?[届次]")
_OFFICE = regex("党委委员|纪委|副?书记")
_LINES, _LABELS, _NAME, _LONGEST = 100, 8, 20, 200
_ANSWERS = 3  # so many cells of strokes may be 赞成, 不赞成 and 弃权


def in_figures(text: str) -> str:
    """Return strokes, approvals in words, a sum, or the first of 赞成/反对/弃权 as a number; any other text as it is.

    >>> in_figures("正正 下"), in_figures("赞成70票"), in_figures("不赞成7票"), in_figures("正常")
    ('13票', '70票', '不赞成7票', '正常')
    >>> in_figures("正×4+3"), in_figures("4正3"), in_figures("4个正")
    ('23票', '23票', '20票')
    >>> in_figures("五十二"), in_figures("27+24"), in_figures("51/38/1"), in_figures("1975/3/1")
    ('52票', '51票', '51票', '1975/3/1')
    >>> in_figures("67张"), in_figures("67（55.8%）"), in_figures("45（周岁）")
    ('67票', '67票', '45（周岁）')
    >>> [in_figures(text) for text in ("○73 ×45", "73√ 45×", "77-4", "73/120", "12-4", "12/28")]
    ['73票', '73票', '73票', '73票', '12-4', '12/28']
    """
    if text.isdecimal() or len(text) > _LONGEST:
        return text
    digits = text if text.startswith("○") else in_digits(text)
    if said := _IN_WORDS.fullmatch(digits) or _WITH_A_NOTE.fullmatch(digits):
        return f"{said[1] or said[2]}票"
    if said := _WORKED.fullmatch(digits):
        return f"{said[1] or said[3] or sum(map(int, re.findall('[0-9]+', said[2])))}票"
    if (said := _LESS.fullmatch(digits)) and int(said[1]) > _MONTHS:
        return f"{int(said[1]) - int(said[2])}票"
    if (said := _OUT_OF.fullmatch(digits)) and int(said[2]) > _DAYS:
        return f"{said[1]}票"
    if said := _FIVES.fullmatch(digits):
        return f"{5 * int(said[1] or said[2]) + int(said[3] or 0)}票"
    if digits != text and digits.removesuffix("票").isdecimal():
        return f"{digits.removesuffix('票')}票"
    return f"{sum(STROKES.get(sign, 0) for sign in text)}票" if text and are_strokes(text) else text


def as_rank(text: str) -> str:
    """Return a rank as a number, any other text as it is.

    >>> [as_rank(text) for text in ("第7名", "第十二", "⑦", "并列第4", "4（并列）", "No.2", "落选")]
    ['7', '12', '7', '4', '4', '2', '落选']
    """
    said = _RANK.fullmatch(normalize("NFKC", text[:_NAME]))
    return str(number_in_words(said[1]) or said[1]) if said else text


def are_strokes(text: str) -> bool:
    """Tell whether a text has nothing but strokes (画正字), on however many lines."""
    return {*"".join(text.split())} <= {*STROKES}


def stroke_by_stroke(grid: Grid, contest: Contest) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the votes of a blackboard copied with one 正 in each cell, behind the names or below them."""
    if "正" not in grid.texts or max(grid.rows, grid.columns) > _LONGEST:
        return
    keys = [who.key for who in contest.candidates]
    for lines in (map(grid.row_texts, range(grid.rows)), map(grid.column_texts, range(grid.columns))):
        votes: dict[str, list[int]] = {}
        for texts in lines:
            key = next((key for text in texts if (key := bare_key(text[:_NAME])) in keys), "")
            strokes = (text for text in map(str.strip, texts) if text and {*text} <= {*STROKES})
            votes.setdefault(key, []).extend(sum(map(STROKES.__getitem__, text)) for text in strokes)
        if {*keys} <= {*votes} and max(len(votes[key]) for key in keys) > _ANSWERS:
            yield (0, 0), [f"{sum(votes[key])}票" for key in keys]


def counted_again(grid: Grid, contest: Contest) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the figures behind the few names that follow the word 复核, in its row or in those below."""
    for row in grid.rows_with(_AGAIN.match, grid.rows, digits=False)[-_LABELS:]:
        if _AGAIN.match(grid.text(row, 0)):
            lines = (" ".join(grid.row_texts(at)[:_LABELS]) for at in range(row, min(row + _ANSWERS + 1, grid.rows)))
            words = "|".join(line[:_LONGEST] for line in lines)
            said = [re.search(rf"{re.escape(who.key)} ?(\d{{1,6}})(?![\d号])", words) for who in contest.candidates]
            if sum(map(bool, said)) > 1:
                yield (row, 0), [f"{one[1]}票" if one else UNSAID for one in said]


def by_surnames(grid: Grid, contest: Contest, words: str) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the figures behind surnames (何44，陈46), in a text or the next cell, of two people or more whom a
    surname tells from the others."""
    surnames = [who.key[:1] for who in contest.candidates]
    own = {surname for surname in surnames if surnames.count(surname) == 1}
    if len(own & {*words.split("|")}) > 1 and grid.rows <= _LINES:
        words = "|".join("".join(grid.row_texts(row)) for row in range(grid.rows))
        columns = (grid.column_texts(column, 0)[:2] for column in range(min(grid.columns, _LINES)))
        words += "".join(f"|{''.join(texts)}" for texts in columns if texts[0] in own and texts[-1].isdecimal())
    said = {(name, figure) for name, figure in _AFTER_A_SURNAME.findall(words) if name in own}
    if len(votes := dict(said)) == len(said) > 1:
        yield (0, 0), [f"{votes[surname]}票" if surname in votes else UNSAID for surname in surnames]


def without_names(grid: Grid, contest: Contest, labels: Collection[str]) -> Iterator[tuple[Cell, list[str]]]:
    """Yield a row or column with as many figures as there are candidates: behind one of the `labels`, or all that a
    sheet has. It is given without its heading: only where most figures agree with the count is it known whose they
    are."""
    people, told = len(contest.candidates), grid.told(labels.__contains__)
    for column, row in np.argwhere(told[grid.codes])[:_LABELS].tolist() if told.any() else ():
        for down, right in ((0, 1), (1, 0)):
            texts = (grid.text(row + down * step, column + right * step) for step in range(1, _LINES))
            others = "姓名" in (grid.row_texts(row) if down else ()) and grid.text(row + people + 1, column)
            if len(figures := [*takewhile(str.isdecimal, texts)]) == people and not others:  # a longer list of names
                yield (row + down, column + right), figures
    if grid.filled() <= 2 * people + _LABELS:  # under or beside the candidates' numbers
        for column, row in np.argwhere(grid.told(("1", "1号").__contains__)[grid.codes]).tolist():
            for down, right in ((0, 1), (1, 0)):
                line = [(row + down * step, column + right * step) for step in range(people)]
                called = grid.text(row, column) == "1号" or "候选" in grid.text(
                    max(row - down, 0), max(column - right, 0)
                )
                numbered = all(grid.text(*cell).removesuffix("号") == str(nth) for nth, cell in enumerate(line, 1))
                figures = [grid.text(y + right, x + down) for y, x in line]
                if called and numbered and all(text.isdecimal() and len(text) < 10 for text in figures):
                    yield (row + right, column + down), figures
    if np.count_nonzero(grid.codes) == people:
        cells = [(row, column) for column, row in np.argwhere(grid.codes).tolist()]
        figures = [grid.text(*cell) for cell in cells]
        if all(text.isdecimal() and len(text) < 10 for text in figures) and max(map(int, figures)) > people:
            yield cells[0], figures


def listed_as_elected(
    titles: Sequence[str], contest: Contest, words: Sequence[str]
) -> Iterator[tuple[Cell, list[str]]]:
    """Yield who is elected by a sheet, or one text in it, that names just the winners or just the others."""
    for title, texts in (*((one, words) for one in titles), *((text, [text]) for text in words if "选" in text)):
        lost = _LOST.search(title)
        if lost and of_another_contest([title, *texts], contest):
            continue
        if (lost or _WON.search(title)) and not _UNDECIDED.search(title):
            keys = {bare_key(name[:_NAME]) for text in texts for name in re.split("[、，,:：。]", text)}
            named, other = (LOST, ELECTED) if lost else (ELECTED, "")
            listed = [named if who.key in keys else other for who in contest.candidates]
            short = title in titles and "当选" in title and listed.count(ELECTED) == contest.seats - 1 > 2
            if (short or listed.count(ELECTED) == contest.seats) and named in listed:
                yield (0, 0), listed
                return


def called_elected(sheet: str, contest: Contest, words: Sequence[str]) -> Iterator[tuple[Cell, list[str]]]:
    """Yield the single people of whom a sheet says that they are elected: 陈大雪以85票当选, 陈大雪（当选）."""
    texts = [text for text in words if "当选" in text and not of_another_contest([sheet, text], contest)]
    said = "|".join("".join(text.split()) for text in texts if not _UNDECIDED.search(text))
    called = [bool(said and re.search(rf"{re.escape(who.key)}{_WINS}", said)) for who in contest.candidates]
    if any(called):
        yield (0, 0), [ELECTED if one else UNSAID for one in called]


def rows_of_the_elected(grid: Grid, words: Sequence[str]) -> list[str]:
    """Return the rows that begin with a word such as 当选人, as one text each; `words` are those of the sheet."""
    labels = {text for text in words if len(text) <= _LABELS and (_WON.search(text) or _LOST.search(text))}
    rows = grid.rows_with(labels.__contains__, grid.rows, digits=False)[:_LABELS] if labels else ()
    cells = ([*filter(None, grid.row_texts(row)[:_LINES])] for row in rows)
    return [f"{label}：{'、'.join(names)}" for label, *names in cells if label in labels and names]


def of_another_contest(words: Sequence[str], contest: Contest) -> bool:
    """Whether a sheet names another office: whoever stands for both has other votes there."""
    offices = {office for text in words for office in _OFFICE.findall(text)}
    return any(office not in contest.office for office in offices)


def bare_key(text: str) -> str:
    """Return the key of a name, be it written with its number, its office, 同志 or a colon, or without."""
    text = option[1] if "委" in text and (option := _AN_OPTION.fullmatch(text.strip())) else text
    text = _OF_A_SUM.sub("", text)
    return name_key(_NUMBERED.sub("", text.strip()).rstrip(":：").removesuffix("同志"))
