"""Settings as people type them: signs of a Chinese keyboard, words without quotes, numbers and dates as they are said.

A statement that is TOML by itself is never touched. Any other one is read where it can mean one thing only, and that is
said; what could mean several things, or lacks something, is asked. The file itself stays as it is.
"""

from __future__ import annotations

import json
import re
import tomllib
import unicodedata
from collections import Counter
from datetime import datetime

from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, say
from tally.domain.numerals import number_in_words
from tally.domain.regex import regex
from tally.settings.keys import UNREAD
from tally.settings.two_tables import joined

TWICE = say("这一项前面已经有了，这里又写")
SAME_LINE = say("节名和设置写在了一行")
WHICH_CONTEST = say("看不出这一项是哪一种选票的")
DOUBLE, SINGLE = '"“”„‟＂〝〞「」『』', "'‘’‚‛＇`"
OPEN, CLOSE, COMMAS, EQUALS, REMARK = "[［【〔", "]］】〕", ",，、;；", "=＝:：", "#＃"
_AFTER_A_TEXT = f"{CLOSE}}}｝{COMMAS}{EQUALS}{REMARK}。"
_MOST = 100  # statements for each of which the whole text is parsed again
_UNSEEN = regex("[\u00ad\u200b-\u200f\u2060\ufeff]")
_IN_BRACKETS = regex(rf"([{re.escape(OPEN)}]{{1,2}})([^{re.escape(OPEN + CLOSE)}]+)([{re.escape(CLOSE)}]{{0,2}})")
_ONE_LINE = regex(r"[\[［【]([a-z_]+)[\]］】]\s*([a-z_]+\s*[=＝].*)")
_OF_A_CONTEST = regex(r"\s*[\[［【]{1,2}contest[\]］】]{1,2}\s*(?!(?:id|office)\b)[a-z_]+\s*[=＝]")
_BLANK_BEFORE = regex(r'\s*(?:""|\[\])(?=\s*\w)')
_WORDS_BEHIND = regex(rf'\s*("[^"]+")\s+([^{DOUBLE}{REMARK}=＝\s][^{DOUBLE}=＝]*)')
_BARE_KEY = regex(r"[\w.-]+", re.ASCII)
_DATE = regex(
    r"(\d{4})\s*[-/.年]\s*(\d{1,2})\s*[-/.月]\s*(\d{1,2})\s*日?[T\s]*"
    r"(?:(上午|下午|晚上)?\s*(\d{1,2})\s*[:时点]\s*(\d{1,2})?\s*分?(?::(\d{1,2}))?|[上下]午|\(?(?:星期|周)[一二三四五六日天]\)?)?"
)
_DATE_IN_WORDS = regex(
    "^([〇零○Oo0一二三四五六七八九]{4})年([一二三四五六七八九十]{1,2})月([一二三四五六七八九十]{1,3})日"
)
_DIGITS = str.maketrans("〇零○Oo一二三四五六七八九", "00000123456789")
_PART_OF_A_DATE = regex(r"(?!\d{3}-|[3-9]\d-\d+$)\d{1,4}(?:[-年月]\d{1,2})+日?(?:[T ][\d:]*)?")
_COUNTED = regex(r"(\d{1,3}(?:,\d{3})+|\d+)\s*(?:[名人位个张票席岁年]|人次)?\.?")
_COUNTED_IN_WORDS = regex(r"([一二两三四五六七八九十]+)\s*[名人位个张票席岁年]")
_FLAGS = {"true": "true", "是": "true", "真": "true", "false": "false", "否": "false", "假": "false"}


@frozen
class Slip:
    """A statement that is no TOML: its line and key, what stands there, and what it means or may mean.

    `fault` is nothing where it means one thing only; else it is what people are asked about. `date` is a day that does
    not exist or lacks its year.
    """

    line: int
    path: str
    written: str
    meant: str
    fault: Message = NOTHING
    date: str = ""


class _AskError(Exception):
    """A statement could mean several things, or lacks something; `meant` is what it may mean."""

    def __init__(self, fault: Message, meant: str = "", date: str = "") -> None:
        super().__init__(fault, meant, date)
        self.fault, self.meant, self.date = fault, meant, date


def mended(text: str) -> tuple[str, tuple[Slip, ...]]:
    """Return a text that is TOML, each statement where it stood, and what was not so in the one given.

    Raises `ValueError` or `RecursionError` of what nobody types: hundreds of doubles, digits or brackets.

    >>> toml, slips = mended("unit = “样板镇”\\nseats = 9名\\n【【contest】】\\ndate = 2026年12月9日，")
    >>> toml.splitlines()
    ['unit = "样板镇"', 'seats = 9', '[[contest]]', 'date = 2026-12-09']
    >>> mended("[attendance\\npresent = 148")[1][0].meant
    '[attendance]'
    """
    lines, read, slips = re.split("\r\n|\r|\n", text), list[str](), list[Slip]()
    section, times, paths = "", Counter[str](), dict[int, str]()
    apart: dict[int, tuple[str, str]] = {}
    while (at := len(read)) < len(lines):
        statement, taken = _statement(lines, at)
        meant, fault, date = statement, NOTHING, ""
        if _OF_A_CONTEST.match(statement):
            slips.append(Slip(at + 1, "contest", statement.strip(), "", WHICH_CONTEST))
            read.append("")
            continue
        if len(apart) < _MOST and (whole := _with_its_section(statement)):
            apart[at] = whole
            read.append("")
            continue
        if _says_nothing(statement) and not _is_toml(statement):
            meant = statement = ""
        elif not _is_toml(statement):
            try:
                meant = _read(statement)
            except _AskError as asked:
                meant, fault, date = asked.meant, asked.fault, asked.date
        header = re.match(r"\s*(\[\[?)([^\]]+)\]", meant)
        if header:
            section = header[2]
            times[section] += header[1] == "[["
            section += f"[{times[section]}]" if header[1] == "[[" else ""
        key = "" if header else meant.partition("=")[0].strip()
        paths[at] = ".".join(part for part in (section, key) if part)
        if meant is not statement:
            shown = "" if meant.endswith("=") else meant
            slips.append(Slip(at + 1, paths[at], statement.strip(), shown, fault, date))
        if fault is not NOTHING and not header:
            meant = f"{key} = {UNREAD.isoformat()}" if key else ""
        read += meant.split("\n") if meant is statement else [meant, *[""] * (taken - 1)]
    toml = _without_doubles(lines, read, paths, slips)
    for at, (section, setting) in apart.items():
        path, moved = f"{section}.{setting.partition('=')[0].strip()}", _below(toml, section, setting)
        toml, meant, fault = (moved, f"{section}.{setting}", NOTHING) if _is_toml(moved) else (toml, "", TWICE)
        slips.append(Slip(at + 1, path, lines[at].strip(), meant, fault))
    return toml, tuple(sorted(slips, key=lambda slip: slip.line))


def _with_its_section(line: str) -> tuple[str, str] | None:
    """Return section and setting of a line that has both, as messages and guides write them: `[input] distinct = …`.
    It may be pasted anywhere, so the lines after it stay in the section that they were in."""
    found = _ONE_LINE.fullmatch(line.strip())
    try:
        setting = found and (found[2] if _is_toml(found[2]) else _read(found[2]))
    except _AskError:
        return None
    return (found[1], setting) if found and setting else None


def _below(toml: str, section: str, setting: str) -> str:
    """Return a text with one more setting in a section, which is added where there is none."""
    head = re.search(rf"(?m)^[ \t]*\[ *{section} *\].*\n", toml)
    return f"{toml[: head.end()]}{setting}\n{toml[head.end() :]}" if head else f"{toml}[{section}]\n{setting}\n"


def _without_doubles(lines: list[str], read: list[str], paths: dict[int, str], slips: list[Slip]) -> str:
    """Leave out what stands twice, which TOML refuses as a whole: a key, or a section with all its keys. It is
    added to the `slips`."""
    told = {slip.line for slip in slips if slip.fault is SAME_LINE}
    for _ in range(_MOST):
        toml = "\n".join([*read, "# end"])
        try:
            tomllib.loads(toml)
        except (tomllib.TOMLDecodeError, RecursionError) as reason:
            line = re.search(r"at line (\d+)", str(reason))
            at = int(line[1]) - 1 if line else len(read) - 1
            while at and not read[at]:
                at -= 1
            first = next((line for line, path in paths.items() if path == paths.get(at)), at)
            if first < at and (both := joined(read[first], read[at])):
                read[first] = both
                slips.append(Slip(at + 1, paths[at], lines[at].strip(), both))
            elif at + 1 not in told:
                slips.append(Slip(at + 1, paths.get(at, ""), lines[at].strip(), "", TWICE))
            alone = not read[at].lstrip().startswith("[")
            read[at] = ""
            while not alone and at + 1 < len(read) and not read[at + 1].lstrip().startswith("["):
                at += 1
                read[at] = ""
        else:
            return toml.removesuffix("# end")
    raise ValueError(_MOST)


def _is_toml(text: str) -> bool:
    try:
        tomllib.loads(text)
    except (ValueError, RecursionError):
        return False
    return True


def _says_nothing(line: str) -> bool:
    """Whether a line is a remark, or holds nothing that anybody sees."""
    return (_UNSEEN.sub("", line).strip() or "#")[0] in REMARK


def _statement(lines: list[str], at: int) -> tuple[str, int]:
    """Return the statement that begins in a line, and how many lines it takes: a list may stand in several."""
    first = lines[at]
    if _is_toml(first) or _says_nothing(first) or first.lstrip()[0] in OPEN:
        return first, 1
    if re.search(rf"[{EQUALS}]\s*$", first) and re.match(
        rf"\s*[{re.escape(OPEN)}]\s*[{DOUBLE}{SINGLE}]", "".join(lines[at + 1 : at + 2])
    ):
        listed, taken = _to_its_end(lines, at + 1)  # a list of texts under its key
        return f"{first}\n{listed}", taken + 1
    return _to_its_end(lines, at)


def _to_its_end(lines: list[str], at: int) -> tuple[str, int]:
    """Return a line with those that follow until its brackets or long quotes are closed, and how many they are."""
    first = lines[at]
    closing = '"""' if first.count('"""') == 1 else "'''" if first.count("'''") == 1 else ""
    opened = 0
    for taken, line in enumerate(lines[at:], start=1):
        opened += sum(line.count(sign) for sign in f"{OPEN}{{｛") - sum(line.count(sign) for sign in f"{CLOSE}}}｝")
        if (
            taken > 1
            and not closing
            and re.match(rf"\s*([\w—-]+\s*[=＝]|[{re.escape(OPEN)}]+\w+[{re.escape(CLOSE)}])", line)
        ):
            return "\n".join(lines[at : at + taken - 1]), taken - 1  # another one begins: a bracket is missing
        if (taken > 1 and closing in line) if closing else opened <= 0:
            return "\n".join(lines[at : at + taken]), taken
    return first, 1


def _read(statement: str) -> str:
    """Return what a statement means as TOML; raises `_AskError`."""
    text = _UNSEEN.sub("", statement)
    if text.strip()[0] in OPEN:
        return _header(text.strip())
    key = re.match(rf"\s*([{DOUBLE}{SINGLE}]?)([^{EQUALS}{REMARK}]+?)[{DOUBLE}{SINGLE}]?(?:\s*[{EQUALS}])+", text)
    if key is None:
        name, _, value = text.strip().partition(" ")
        raise _AskError(say("没有等号"), f"{_name(name)} = {value.strip()}" if value.strip() else "")
    name = _name(key[2], quoted=bool(key[1]))
    blank = _BLANK_BEFORE.match(text, key.end())
    try:
        value = _Value(text, (blank or key).end()).whole()
        if blank and value:  # it may as well be a remark that has lost its #
            listed = "[" in blank[0] and not value.startswith("[")
            raise _AskError(say("写在了引号或括号的外面"), f"[{value}]" if listed else value)
    except _AskError as asked:
        if not blank and (behind := _WORDS_BEHIND.fullmatch(text, key.end())):
            remark = (
                f" {behind[1]}  # {behind[2]}" if behind[2].startswith("改：") else ""
            )  # else perhaps a second name
            raise _AskError(say("引号后面还有字"), f"{name} ={remark}") from None
        raise _AskError(asked.fault, f"{name} = {asked.meant}" if asked.meant else f"{name} =", asked.date) from None
    return f"{name} = {value}" if value else ""


def _header(text: str) -> str:
    found = _IN_BRACKETS.match(text)
    if found is None:
        raise _AskError(say("方括号没有成对"))
    brackets = max(len(found[1]), len(found[3]))
    names = ".".join(map(_name, unicodedata.normalize("NFKC", found[2]).replace("。", ".").split(".")))
    meant = "[" * brackets + names + "]" * brackets
    rest = text[found.end() :].strip()
    if len(found[1]) == len(found[3]) and rest[:1] not in REMARK and any(sign in rest for sign in "=＝"):
        raise _AskError(SAME_LINE, meant)
    if len(found[1]) != len(found[3]) or (rest and rest[0] not in REMARK):
        raise _AskError(say("方括号没有成对"), meant)
    return meant


def _name(written: str, *, quoted: bool = False) -> str:
    """Return a key as TOML wants it: full-width letters folded, the dash that a Chinese keyboard has for _ too."""
    name = re.sub("—+", "_", unicodedata.normalize("NFKC", written)).strip()
    return name if _BARE_KEY.fullmatch(name) and not quoted else json.dumps(name, ensure_ascii=False)


class _Value:
    """What stands behind the equals sign, read from left to right."""

    def __init__(self, text: str, at: int) -> None:
        self.text, self.at = text, at

    def whole(self) -> str:
        """Return the value of a statement, "" where none was written; several values are a list."""
        values = list[str]()
        while (sign := self._next()) and sign not in REMARK:
            if sign in f"{COMMAS}。":
                self.at += 1
            elif values and self.text[self.at - 1] not in f"{COMMAS} \t":
                raise _AskError(say("引号没有成对"))
            else:
                values.append(self._one(""))
        return values[0] if len(values) == 1 else f"[{', '.join(values)}]" if values else ""

    def _next(self) -> str:
        """Return the next sign that is no space, "" at the end."""
        while self.at < len(self.text) and self.text[self.at].isspace():
            self.at += 1
        return self.text[self.at : self.at + 1]

    def _one(self, closing: str) -> str:
        """Return one value; `closing` are the signs that end what it stands in."""
        sign = self._next()
        if not sign:
            raise _AskError(say("等号后面没有写"))
        if sign in OPEN:
            return f"[{', '.join(self._items(CLOSE))}]"
        if sign in "{｛":
            return f"{{ {', '.join(self._items('}｝'))} }}"
        if sign in DOUBLE + SINGLE:
            return self._quoted(DOUBLE if sign in DOUBLE else SINGLE, alone=not closing)
        stop = f"{REMARK}\n{closing}{COMMAS if closing else ''}"
        start = self.at
        while self.at < len(self.text) and self.text[self.at] not in stop:
            self.at += 1
        return _bare(self.text[start : self.at])

    def _items(self, closing: str) -> list[str]:
        items = []
        self.at += 1
        while not (sign := self._next()) or sign not in closing:
            if not sign:
                raise _AskError(say("少了右边的括号"))
            if sign in REMARK:
                self.at = (self.text + "\n").index("\n", self.at)
            elif sign in COMMAS:
                self.at += 1
            elif closing == CLOSE:
                items.append(self._one(closing))
            else:
                items.append(self._pair(closing))
        self.at += 1
        return items

    def _pair(self, closing: str) -> str:
        key = re.compile(rf"([{DOUBLE}{SINGLE}]?)([^{EQUALS}{closing}]+?)[{DOUBLE}{SINGLE}]?\s*[{EQUALS}]").match(
            self.text, self.at
        )
        if key is None:
            raise _AskError(say("没有等号"))
        self.at = key.end()
        return f"{_name(key[2], quoted=bool(key[1]))} = {self._one(closing)}"

    def _quoted(self, quotes: str, *, alone: bool) -> str:
        """Return a text that ends with a quotation mark of any kind before a comma, a bracket or the line's end."""
        start, escaped = self.at + 1, self.text[self.at] == '"'
        end = (self.text + "\n").index("\n", start)
        for at in range(start, end):
            if self.text[at] in quotes and self.text[at + 1 : end].strip()[:1] in _AFTER_A_TEXT:
                content, self.at = self.text[start:at], at + 1
                break
        else:
            content, self.at = self.text[start:end].rstrip(), end
            if not alone or any(sign in content for sign in REMARK + COMMAS + DOUBLE):
                raise _AskError(say("引号没有成对"))
        if '"' in content.replace('\\"', ""):
            raise _AskError(say("引号没有成对"))
        if escaped and _is_toml(f'text = "{content}"'):
            return f'"{content}"'
        return json.dumps(content, ensure_ascii=False)


def _bare(written: str) -> str:
    """Return what a word without quotes means: a date, a number, true or false, else a text."""
    text = written.strip().strip(f"{COMMAS}。 ")
    word = unicodedata.normalize("NFKC", re.sub("[–—−‐]", "-", text))
    if "=" in word:
        raise _AskError(say("一行里写了两项"))
    if date := _DATE.fullmatch(_DATE_IN_WORDS.sub(_in_digits, word)):
        return _day(date, text)
    if _PART_OF_A_DATE.fullmatch(word):
        raise _AskError(say("“{value}”不是一个完整的、存在的日期", value=text), date=text)
    if counted := _COUNTED.fullmatch(word):
        return str(int(counted[1].replace(",", "")))
    if (counted := _COUNTED_IN_WORDS.fullmatch(word)) and (number := number_in_words(counted[1])):
        return str(number)
    if word.casefold() in _FLAGS:
        return _FLAGS[word.casefold()]
    bare = text.strip(DOUBLE + SINGLE)
    if any(sign in bare for sign in DOUBLE):
        raise _AskError(say("引号没有成对"))
    return json.dumps(bare, ensure_ascii=False)


def _in_digits(date: re.Match[str]) -> str:
    return f"{date[1].translate(_DIGITS)}年{number_in_words(date[2])}月{number_in_words(date[3])}日"


def _day(date: re.Match[str], written: str) -> str:
    year, month, day, half, hour, minute, second = date.groups()
    later = 12 if half in ("下午", "晚上") and int(hour) < 12 else 0
    try:
        moment = datetime(int(year), int(month), int(day), int(hour or 0) + later, int(minute or 0), int(second or 0))
    except ValueError:
        raise _AskError(say("“{value}”不是一个完整的、存在的日期", value=written), date=written) from None
    return moment.isoformat() if hour else moment.date().isoformat()
