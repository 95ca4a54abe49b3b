"""A settings file checked against the keys it may have: every mistake is said at once, with its path."""

from __future__ import annotations

import datetime
import json
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import replace
from difflib import get_close_matches
from enum import Enum
from typing import Any, get_args, get_origin

from tally.domain.message import NOTHING, Message, say
from tally.domain.numerals import number_written_out, ordinal
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.domain.setting import Setting
from tally.settings.keys import UNREAD, Key, choices_of, is_table, keys_of, reads_itself, sections_with
from tally.settings.misplaced import merely_misplaced
from tally.settings.said_once import plain_path
from tally.settings.value_types import (
    EARLIEST,
    LATEST,
    as_meant,
    as_shown,
    day_in_digits,
    expected,
    is_of,
    no_digits,
    the_one_like,
    unquoted,
)

MOST = 2_000_000_000
_IN_CHINESE = {
    "赞成": "approve",
    "弃权": "abstain",  # 无效 may be said of a name or of its whole ballot
    "正式选举": "formal",
    "预选": "preliminary",
    "再次投票": "revote",
    "另行选举": "further",
    "第一次全体会议": "plenary",
    "乡镇": "town",
    "乡": "town",
    "镇": "town",
    "街道": "street",
}
_WRONG = object()
_NOBODY = regex(r"(?is).?|\W*|暂?[无没].*|待定|no(ne)?|.*\s.*")  # or not for certain one person
_BETWEEN_NAMES = regex("[、，,;；](?![^（(]*[）)])|”\\s*“")


class Table(dict[str, Any]):
    """The sound values of one table by key; `whole` unless something required is missing or was refused."""

    def __init__(self) -> None:
        super().__init__()
        self.written: set[str] = set()
        self.whole = True

    def lacks(self, key: str) -> bool:
        """Whether a key was not written at all, neither soundly nor so that it was refused."""
        return key not in self.written


class Reader:
    """Reads the tables of one file and gathers problems; what is wrong is left out of what it returns.

    `codes` replace the usual ones in a kind of file that has its own. `mistyped` are the paths of lines that were no
    TOML: whoever writes “7” does not mean by the quotation marks that this is a text.
    """

    def __init__(self, file: str, codes: Mapping[str, str] | None = None) -> None:
        self.file = file
        self.codes = codes or {}
        self.problems: list[Problem] = []
        self.mistyped = frozenset[str]()
        self._top: Mapping[str, Key] = {}
        self._meant: set[str] = set()  # paths of keys that seem to be misspelt

    def add(self, code: str, path: str, found: Message, remedy: Message, rule: str | None = None) -> None:
        """Note a problem at a path of the file. That a key lacks follows from its being misspelt."""
        problem = error(self.codes.get(code, code), place(self.file, path), found, remedy, rule)
        self.problems.append(replace(problem, follows=path in self._meant))

    def read(self, shape: Any, data: Mapping[str, Any], path: str = "") -> Table:
        """Return the values of a table that fit the keys which a dataclass or a `TypedDict` declares.

        Problems: T103 an unknown key, T104 one missing or empty, T105 a wrong type, T106 no such choice, T107 a number
        or date out of range.
        """
        self._top = self._top if path else keys_of(shape)
        table = self._table(keys_of(shape), data, path)
        self.problems[:] = merely_misplaced(self.problems)
        return table

    def missing(self, shape: Any, path: str, rule: str | None = None) -> None:
        """Note (T104) that the last key of a path, which `shape` declares, is not there although it must."""
        self._missing(path, keys_of(shape)[path.rpartition(".")[2]], rule)

    def _missing(self, path: str, key: Key, rule: str | None = None) -> None:
        name, meaning = path.rpartition(".")[2], key.setting.meaning
        found = (
            say("缺少“{key}”（{meaning}）", key=name, meaning=Message(meaning))
            if meaning
            else say("缺少“{key}”", key=name)
        )
        self.add("T104", path, found, say("补上：{key} = {expected}", key=name, expected=expected(key.type)), rule)

    def _table(self, keys: Mapping[str, Key], data: Mapping[str, Any], path: str) -> Table:
        table = Table()
        for typed, written in data.items():
            name = typed if typed in keys else the_one_like(typed, [key for key in keys if key not in data])
            if name is None:
                proposed = self._unknown(typed, keys, join(path, typed), data)
                self._meant |= {join(path, key) for key in proposed if key not in data}
                continue
            if name != typed:
                self.read_as(join(path, typed), typed, name)
            if keys[name].setting.blank and choices_of(keys[name].type) and not str(written).strip():
                continue  # a choice that may be left open
            table.written.add(name)
            if (value := self._value(keys[name], written, join(path, name))) is not _WRONG:
                table[name] = value
        for name, key in keys.items():
            other = key.setting.instead
            if key.required and table.lacks(name):
                self._missing(join(path, name), key)
            if other and table.lacks(name) == table.lacks(other):
                found = say("{keys} 要写一个，也只能写一个", keys=(name, other))
                self.add("T104", path, found, say("照文件原文，只写其中一个"))
        table.whole = all(name in table for name, key in keys.items() if key.required) and _are_whole(table.values())
        return table

    def _by_name(self, setting: Setting, inner: tuple[Any, ...], written: Mapping[str, Any], path: str) -> Table:
        """Return a table whose keys people choose, or take from those that its type has."""
        table, known = Table(), choices_of(inner[0])
        table.written |= written.keys()
        name_as = inner[0] if _is_enumeration(inner[0]) else str
        for name, item in written.items():
            if known and name not in known:
                self._unknown(name, known, join(path, name))
            elif (value := self._value(Key(type=inner[1], setting=setting), item, join(path, name))) is not _WRONG:
                table[name_as(name)] = value
        table.whole = _are_whole(table.values())
        return table

    def _unknown(self, name: str, known: Iterable[Any], path: str, written: Container[str] = ()) -> list[str]:
        """Note a key that is none (T103); return the one that is proposed for it, if any. One that is `written` beside
        it would then stand twice."""
        if where := self._proper_place(name):  # a line added at the end falls into the last section
            self.add("T103", path, say("“{key}”不能写在这里", key=name), where)
            return []
        names = tuple(sorted(map(str, known)))
        near = get_close_matches(name, names, n=1) or _meaning(name, known)
        usable = say("删去这一行；可用的有：{keys}", keys=names)
        remedy = say("是不是想写“{near}”？", near=near[0]) if near else usable
        if near and near[0] in written:
            remedy = say("{remedy}。“{near}”已经写着，要改就改那一行", remedy=usable, near=near[0])
        self.add("T103", path, say("不认识“{key}”", key=name), remedy)
        return near

    def _proper_place(self, name: str) -> Message | None:
        sections = tuple(sections_with(name, self._top))
        if "" in sections:
            return say("把这一行挪到文件开头，第一个 [ ] 以前")
        if sections == ("[[contest]]",):
            return say("把这一行挪到 [[contest]] 下面；每种选票各有一节，看清 office，放在它说的那一种里")
        if sections:
            return say("把这一行挪到 {sections} 下面；还没有这一节的，先加上", sections=" / ".join(sections[:3]))
        if name in ("ruling", "rulings", "裁定") and "ruling" not in self._top:
            return say("把这几行挪到旁边的 rulings.toml；还没有的，新建一个")
        return None

    def _value(self, key: Key, written: Any, path: str) -> Any:
        """Return what stands behind a key as its type has it, `_WRONG` after a problem."""
        if written == UNREAD or key.type is object:
            return _WRONG if written == UNREAD else written
        written = self._as_intended(key, written, path)
        if not is_of(key.type, written):
            meant = as_meant(name := path.rpartition(".")[2], key.type, written)
            found, remedy = say("这里写的是 {value}", value=as_shown(written)), meant or no_digits(key.type, written)
            if meant and isinstance(written, str) and key.type is not bool:  # there the spelling may be wrong too
                found = say("{line} 多了引号", line=f'{name} = "{written}"')
            self.add("T105", path, found, remedy or say("应为{expected}", expected=expected(key.type)))
            return _WRONG
        if isinstance(written, dict):
            if get_origin(key.type) is Mapping:
                return self._by_name(key.setting, get_args(key.type), written, path)
            return self._table(key.below or keys_of(key.type), written, path)
        if isinstance(written, list) and not reads_itself(key.type):
            return self._list(key, written, path)
        return self._single(key, written, path)

    def _as_intended(self, key: Key, written: Any, path: str) -> Any:
        """Return people named in one text as several, a section of which there may be more as a list, 五 as 5."""
        if (key.setting.people or key.setting.ending) and isinstance(written, str | list):
            texts = [written] if isinstance(written, str) else written
            people = [name.strip() for text in texts if isinstance(text, str) for name in _BETWEEN_NAMES.split(text)]
            people = people if people == texts else [*filter(None, people)] or people  # 甲一、
            alone = isinstance(written, str) and not _NOBODY.fullmatch(written)
            certain = all(name.endswith(key.setting.ending) for name in people)  # 副书记、镇长 is one person's
            if certain and all(isinstance(text, str) for text in texts) and (alone or people != texts):
                self.read_as(path, as_shown(written), json.dumps(people, ensure_ascii=False))
                return people
        if isinstance(written, dict) and get_origin(key.type) is tuple and is_table(get_args(key.type)[0]):
            self.read_as(path, f"[{path}]", f"[[{path}]]")
            return [written]
        if get_origin(key.type) is tuple and get_args(key.type)[0] is type(written) and type(written) is not str:
            self.read_as(path, as_shown(written), f"[{as_shown(written)}]")
            return [written]
        if key.type is str and isinstance(written, list) and [*map(type, written)] == [str]:
            self.read_as(path, as_shown(written), json.dumps(written[0], ensure_ascii=False))
            return written[0]
        if key.type is int and isinstance(written, str) and (number := number_written_out(written)):
            self.read_as(path, written, str(number))
            return number
        quoted = isinstance(written, str) and not is_of(key.type, written)
        in_words = not str(written).isascii()  # "9名", "2026年12月19日": TOML lets them stand only in quotes
        in_words |= key.type is datetime.date and "-" not in str(written)  # and so "2026/12/19"
        quoted = quoted and (plain_path(path) in self.mistyped or in_words)
        if quoted and (value := unquoted(written)) != UNREAD and is_of(key.type, value):
            self.read_as(path, f'"{written}"', as_shown(value))
            return value
        if key.type is datetime.date and (day := day_in_digits(written)):
            self.read_as(path, str(written), day.isoformat())
            return day
        if key.setting.nth and type(written) is int and 0 < written < 100:
            self.read_as(path, str(written), meant := f"第{ordinal(written)}{key.setting.nth}")
            return meant
        return written

    def as_known(self, path: str, written: Any, known: Sequence[Any]) -> Any:
        """Return a known word where only width, capitals, dashes or language differ, and say so; else what stands."""
        word = _IN_CHINESE.get(written.strip().removeprefix("算"), written) if isinstance(written, str) else written
        alike = None if written in known else the_one_like(word, known)
        if alike is None:
            return written
        self.read_as(path, as_shown(written), as_shown(alike))
        return alike

    def read_as(self, path: str, written: str, meant: str) -> None:
        """Say (T129) that something was not written as it should be, and how it was read."""
        found = say("{line} 按 {meant} 读", line=written, meant=meant)
        self.problems.append(warning(self.codes.get("T129", "T129"), place(self.file, path), found))

    def _list(self, key: Key, written: list[Any], path: str) -> Any:
        name = path.rpartition(".")[2]
        if len(written) < key.setting.least:
            tables = is_table(get_args(key.type)[0])
            remedy = say("至少写一节 [[{key}]]", key=name) if tables else say("请填写")
            self.add("T104", path, say("“{key}”是空的", key=name), remedy)
            return _WRONG
        item_key = Key(type=get_args(key.type)[0], required=not key.setting.blank)
        items = [
            self._value(item_key, item, nth(path, number, item) if isinstance(item, dict) else path)
            for number, item in enumerate(written, start=1)
        ]
        return _WRONG if _WRONG in items else get_origin(key.type)(items)

    def _single(self, key: Key, written: Any, path: str) -> Any:
        known = choices_of(key.type)
        written = self.as_known(path, written, known)
        if known and written not in known:
            meaning = Message(key.setting.meaning)
            remedy = (
                say("可以是：{choices}（{meaning}）", choices=known, meaning=meaning)
                if key.setting.meaning
                else NOTHING
            )
            self.add("T106", path, say("不能是“{value}”", value=as_shown(written)), remedy)
        elif key.type is int and not key.setting.least <= written <= MOST:
            remedy = say("应为 {least} 到 {most} 之间的整数", least=key.setting.least, most=MOST)
            self.add("T107", path, say("{value} 超出范围", value=written), remedy)
        elif isinstance(written, datetime.date) and not EARLIEST <= written.year <= LATEST:
            remedy = say("应为 {earliest} 到 {latest} 年之间的日期", earliest=EARLIEST, latest=LATEST)
            self.add("T107", path, say("{value} 超出范围", value=as_shown(written)), remedy)
        elif isinstance(written, str) and key.required and not key.setting.blank and not written.strip():
            self.add("T104", path, say("“{key}”是空的", key=path.rpartition(".")[2]), say("请填写"))
        elif reads_itself(key.type):
            return key.type.read(written)
        else:
            return key.type(written) if _is_enumeration(key.type) else written
        return _WRONG


def _is_enumeration(kind: Any) -> bool:
    return isinstance(kind, type) and issubclass(kind, Enum)


def _meaning(name: str, known: Iterable[Any]) -> list[str]:
    """Return the first key whose explanation has a word that somebody wrote in the place of a key: 退出, 实到."""
    keys = known if isinstance(known, Mapping) and len(name) > 1 and not name.isascii() else {}
    return [key for key, declared in keys.items() if name in declared.setting.meaning][:1]


def _are_whole(values: Iterable[Any]) -> bool:
    return all(_are_whole(value) if isinstance(value, tuple) else getattr(value, "whole", True) for value in values)


def join(path: str, key: str) -> str:
    """Join a key to a path.

    >>> join("contest[2] (discipline)", "seats"), join("", "title")
    ('contest[2] (discipline).seats', 'title')
    """
    return f"{path}.{key}" if path else key


def nth(name: str, number: int, item: Mapping[str, Any]) -> str:
    """Return the path of a table among several of one name, with its id where that is a text.

    >>> nth("step", 2, {"id": "talks"}), nth("step", 3, {})
    ('step[2] (talks)', 'step[3]')
    """
    label = item.get("id")
    return f"{name}[{number}] ({label})" if isinstance(label, str) else f"{name}[{number}]"
