"""What stands behind an equals sign, as people type it (“样板镇”, 9名, 2026年12月9日, 甲、乙), put into TOML."""

from __future__ import annotations

import json
import re
import tomllib
import unicodedata
from datetime import datetime

from tally.domain.message import Message, say
from tally.domain.numerals import number_in_words
from tally.domain.regex import regex

DOUBLE, SINGLE = '"“”„‟＂〝〞「」『』', "'‘’‚‛＇`"
OPEN, CLOSE, COMMAS, EQUALS, REMARK = "[［【〔", "]］】〕", ",，、;；", "=＝:：", "#＃"
_AFTER_A_TEXT = f"{CLOSE}}}｝{COMMAS}{EQUALS}{REMARK}。"
_NEXT_TEXT = regex(rf"[ \u3000]+[{DOUBLE}]\w")  # of a list that lacks a comma
_BARE_KEY = regex(r"[\w.-]+", re.ASCII)
_DATE = regex(
    r"(\d{4})\s*[-/.年]\s*(\d{1,2})\s*[-/.月]\s*(\d{1,2})\s*[日号]?[T\s]*"
    r"(?:(上午|下午|晚上)?\s*(\d{1,2})\s*[:时点]\s*(\d{1,2})?\s*分?(?::(\d{1,2}))?|[上下]午|\(?(?:星期|周)[一二三四五六日天]\)?)?"
)
_DATE_IN_WORDS = regex(
    "^([〇零○Oo0一二三四五六七八九]{4})年([一二三四五六七八九十]{1,2})月([一二三四五六七八九十]{1,3})[日号]"
)
_DIGITS = str.maketrans("〇零○Oo一二三四五六七八九", "00000123456789")
_PART_OF_A_DATE = regex(r"(?!\d{3}-|[3-9]\d-\d+$)\d{1,4}(?:[-年月]\d{1,2})+[日号]?(?:[T ][\d:]*)?")
_COUNTED = regex(r"(\d{1,3}(?:,\d{3})+|\d+)\s*(?:[名人位个张票席岁年]|人次)?\.?")
_COUNTED_IN_WORDS = regex(r"([一二两三四五六七八九十]+)\s*[名人位个张票席岁年]")
_A_WORKBOOK = regex(r"(?i)[.。](xls[xmb]?|et|ods)$")
_WORDS = regex(r"[^\W\d一二两三四五六七八九十〇]{2}")  # as no number and no date begins
_FLAGS = {"true": "true", "是": "true", "真": "true", "false": "false", "否": "false", "假": "false"}


class AskError(Exception):
    """A statement could mean several things, or lacks something; `meant` is what it may mean."""

    def __init__(self, fault: Message, meant: str = "", date: str = "") -> None:
        super().__init__(fault, meant, date)
        self.fault, self.meant, self.date = fault, meant, date


def is_toml(text: str) -> bool:
    """Whether a text is TOML as it stands."""
    try:
        tomllib.loads(text)
    except (ValueError, RecursionError):
        return False
    return True


def key_of(written: str, *, quoted: bool = False) -> str:
    """Return a key as TOML wants it: full-width letters folded, the dash that a Chinese keyboard has for _ too."""
    name = re.sub("—+", "_", unicodedata.normalize("NFKC", written)).strip()
    return name if _BARE_KEY.fullmatch(name) and not quoted else json.dumps(name, ensure_ascii=False)


class Value:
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
                raise AskError(say("引号没有成对"))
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
            raise AskError(say("等号后面没有写"))
        if sign in OPEN:
            return f"[{', '.join(self._items(CLOSE))}]"
        if sign in "{｛":
            return f"{{ {', '.join(self._items('}｝'))} }}"
        if sign in DOUBLE + SINGLE:
            return self._quoted(DOUBLE if sign in DOUBLE else SINGLE, alone=not closing)
        stop = f"{REMARK}\n{closing}{COMMAS if closing else ''}"
        start = self.at
        while self.at < len(self.text) and (self.text[self.at] not in stop or self._goes_on(start)):
            self.at += 1
        return _bare(self.text[start : self.at])

    def _goes_on(self, start: int) -> bool:
        """Whether the next sign is a # within the text from `start` on, and begins no remark: 名单.xlsx#党委, 3#楼."""
        before, after = self.text[start : self.at], self.text[self.at + 1 : self.at + 2].strip()
        if self.text[self.at] not in REMARK or not after or before != before.rstrip():
            return False
        numbered = before[-1:].isdecimal() or after.isdecimal()
        return _A_WORKBOOK.search(before) is not None or (numbered and _WORDS.match(before) is not None)

    def _items(self, closing: str) -> list[str]:
        items = []
        self.at += 1
        while not (sign := self._next()) or sign not in closing:
            if not sign:
                raise AskError(say("少了右边的括号"))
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
            raise AskError(say("没有等号"))
        self.at = key.end()
        return f"{key_of(key[2], quoted=bool(key[1]))} = {self._one(closing)}"

    def _quoted(self, quotes: str, *, alone: bool) -> str:
        """Return a text that ends with a quotation mark of any kind before a comma, a bracket or the line's end."""
        start, escaped = self.at + 1, self.text[self.at] == '"'
        end = (self.text + "\n").index("\n", start)
        for at in range(start, end):
            if self.text[at] in quotes and (
                self.text[at + 1 : end].strip()[:1] in _AFTER_A_TEXT
                or (not alone and _NEXT_TEXT.match(self.text, at + 1))
            ):
                content, self.at = self.text[start:at], at + 1
                break
        else:
            content, self.at = self.text[start:end].rstrip(), end
            if not alone or any(sign in content for sign in REMARK + COMMAS + DOUBLE):
                raise AskError(say("引号没有成对"))
        if '"' in content.replace('\\"', ""):
            raise AskError(say("引号没有成对"))
        if escaped and is_toml(f'text = "{content}"'):
            return f'"{content}"'
        return json.dumps(content, ensure_ascii=False)


def _bare(written: str) -> str:
    """Return what a word without quotes means: a date, a number, true or false, else a text."""
    text = written.strip().strip(f"{COMMAS}。 ")
    word = unicodedata.normalize("NFKC", re.sub("[–—−‐]", "-", text))
    if "=" in word:
        raise AskError(say("一行里写了两项"))
    if date := _DATE.fullmatch(_DATE_IN_WORDS.sub(_in_digits, word)):
        return _day(date, text)
    if _PART_OF_A_DATE.fullmatch(word):
        raise AskError(say("“{value}”不是一个完整的、存在的日期", value=text), date=text)
    if counted := _COUNTED.fullmatch(word):
        return str(int(counted[1].replace(",", "")))
    if (counted := _COUNTED_IN_WORDS.fullmatch(word)) and (number := number_in_words(counted[1])):
        return str(number)
    if word.casefold() in _FLAGS:
        return _FLAGS[word.casefold()]
    bare = text.strip(DOUBLE + SINGLE)
    if any(sign in bare for sign in DOUBLE):
        raise AskError(say("引号没有成对"))
    return json.dumps(bare, ensure_ascii=False)


def _in_digits(date: re.Match[str]) -> str:
    return f"{date[1].translate(_DIGITS)}年{number_in_words(date[2])}月{number_in_words(date[3])}日"


def _day(date: re.Match[str], written: str) -> str:
    year, month, day, half, hour, minute, second = date.groups()
    later = 12 if half in ("下午", "晚上") and int(hour) < 12 else 0
    try:
        moment = datetime(int(year), int(month), int(day), int(hour or 0) + later, int(minute or 0), int(second or 0))
    except ValueError:
        raise AskError(say("“{value}”不是一个完整的、存在的日期", value=written), date=written) from None
    return moment.isoformat() if hour else moment.date().isoformat()
