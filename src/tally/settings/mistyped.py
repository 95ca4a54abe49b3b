"""Settings as people type them: signs of a Chinese keyboard, words without quotes, numbers and dates as they are said.

A statement that is TOML by itself is never touched. Any other one is read where it can mean one thing only, and that is
said; what could mean several things, or lacks something, is asked. The file itself stays as it is.
"""

from __future__ import annotations

import re
import tomllib
import unicodedata
from collections import Counter

from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, say
from tally.domain.regex import regex
from tally.settings.keys import UNREAD
from tally.settings.mistyped_values import CLOSE, DOUBLE, EQUALS, OPEN, REMARK, SINGLE, AskError, Value, is_toml, key_of
from tally.settings.two_tables import joined

TWICE = say("这一项前面已经有了，这里又写")
SAME_LINE = say("节名和设置写在了一行")
WHICH_CONTEST = say("看不出这一项是哪一种选票的")
_MOST = 100  # statements for each of which the whole text is parsed again
_UNSEEN = regex("[\u00ad\u200b-\u200f\u2060\ufeff]")
_IN_BRACKETS = regex(rf"([{re.escape(OPEN)}]{{1,2}})([^{re.escape(OPEN + CLOSE)}]+)([{re.escape(CLOSE)}]{{0,2}})")
_OF_A_TEAM = regex(r"\s*([0-9]{1,4}(?:-[0-9]{1,4})+)\s*(?:#.*)?")  # a 票号
_ONE_LINE = regex(r"[\[［【]([a-z_]+)[\]］】]\s*([a-z_]+\s*[=＝].*)")
_OF_A_CONTEST = regex(r"\s*[\[［【]{1,2}contest[\]］】]{1,2}\s*(?!(?:id|office)\b)[a-z_]+\s*[=＝]")
_BLANK_BEFORE = regex(r'\s*(?:""|\[\])(?=\s*\w)')
_WORDS_BEHIND = regex(rf'\s*("[^"]+")\s+([^{DOUBLE}{REMARK}=＝\s][^{DOUBLE}=＝]*)')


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
        if _says_nothing(statement) and not is_toml(statement):
            meant = statement = ""
        elif not is_toml(statement):
            try:
                meant = _read(statement)
            except AskError as asked:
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
        toml, meant, fault = (moved, f"{section}.{setting}", NOTHING) if is_toml(moved) else (toml, "", TWICE)
        slips.append(Slip(at + 1, path, lines[at].strip(), meant, fault))
    return toml, tuple(sorted(slips, key=lambda slip: slip.line))


def _with_its_section(line: str) -> tuple[str, str] | None:
    """Return section and setting of a line that has both, as messages and guides write them: `[input] distinct = …`.
    It may be pasted anywhere, so the lines after it stay in the section that they were in."""
    found = _ONE_LINE.fullmatch(line.strip())
    try:
        setting = found and (found[2] if is_toml(found[2]) else _read(found[2]))
    except AskError:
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


def _says_nothing(line: str) -> bool:
    """Whether a line is a remark, or holds nothing that anybody sees."""
    return (_UNSEEN.sub("", line).strip() or "#")[0] in REMARK


def _statement(lines: list[str], at: int) -> tuple[str, int]:
    """Return the statement that begins in a line, and how many lines it takes: a list may stand in several."""
    first = lines[at]
    if is_toml(first) or _says_nothing(first) or first.lstrip()[0] in OPEN:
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
    """Return what a statement means as TOML; raises `AskError`."""
    text = _UNSEEN.sub("", statement)
    if text.strip()[0] in OPEN:
        return _header(text.strip())
    key = re.match(rf"\s*([{DOUBLE}{SINGLE}]?)([^{EQUALS}{REMARK}]+?)[{DOUBLE}{SINGLE}]?(?:\s*[{EQUALS}])+", text)
    if key is None:
        name, _, value = text.strip().partition(" ")
        raise AskError(say("没有等号"), f"{key_of(name)} = {value.strip()}" if value.strip() else "")
    name = key_of(key[2], quoted=bool(key[1]))
    blank = _BLANK_BEFORE.match(text, key.end())
    try:
        value = Value(text, (blank or key).end()).whole()
        if blank and value:  # it may as well be a remark that has lost its #
            listed = "[" in blank[0] and not value.startswith("[")
            raise AskError(say("写在了引号或括号的外面"), f"[{value}]" if listed else value)
    except AskError as asked:
        if name == "ballot" and (number := _OF_A_TEAM.fullmatch(text, key.end())):  # 2-17 is no day there
            return f'{name} = "{number[1]}"'
        if not blank and (behind := _WORDS_BEHIND.fullmatch(text, key.end())):
            remark = (
                f" {behind[1]}  # {behind[2]}" if behind[2].startswith("改：") else ""
            )  # else perhaps a second name
            raise AskError(say("引号后面还有字"), f"{name} ={remark}") from None
        raise AskError(asked.fault, f"{name} = {asked.meant}" if asked.meant else f"{name} =", asked.date) from None
    return f"{name} = {value}" if value else ""


def _header(text: str) -> str:
    found = _IN_BRACKETS.match(text)
    if found is None:
        raise AskError(say("方括号没有成对"))
    brackets = max(len(found[1]), len(found[3]))
    names = ".".join(map(key_of, unicodedata.normalize("NFKC", found[2]).replace("。", ".").split(".")))
    meant = "[" * brackets + names + "]" * brackets
    rest = text[found.end() :].strip()
    if len(found[1]) == len(found[3]) and rest[:1] not in REMARK and any(sign in rest for sign in "=＝"):
        raise AskError(SAME_LINE, meant)
    if len(found[1]) != len(found[3]) or (rest and rest[0] not in REMARK):
        raise AskError(say("方括号没有成对"), meant)
    return meant
