"""What the docs say of settings files, from the fields that declare them: the reference page and a JSON Schema."""

from __future__ import annotations

import datetime
from collections.abc import Iterator, Mapping
from typing import Any, get_args, get_origin

from tally.ballots.rulings.rulings_file import RulingsFile
from tally.before.appraise_file import Appraisal
from tally.before.checkin import CheckIn
from tally.before.credentials import Credentials
from tally.before.delegates import Delegates
from tally.before.hands import Hands
from tally.before.plan_file import Plan
from tally.before.recommend_file import Recommendation
from tally.domain.message import Message
from tally.domain.moment import Moment
from tally.folder.election_settings import ElectionFile, LegendTable
from tally.folder.profiles import Profile
from tally.messages import translator
from tally.rules.book import RuleBook
from tally.rules.opinion import Opinion
from tally.settings.keys import Key, choices_of, is_table, keys_of, reads_itself
from tally.settings.reader import MOST
from tally.settings.value_types import expected

FILES: Mapping[str, Any] = {
    "election.toml": ElectionFile,
    "election.toml [method] legend": LegendTable,
    "rulings.toml": RulingsFile,
    "recommend.toml": Recommendation,
    "appraise.toml": Appraisal,
    "hands.toml": Hands,
    "delegates.toml": Delegates,
    "credentials.toml": Credentials,
    "checkin.toml": CheckIn,
    "plan.toml": Plan,
    "选举规则 · a rule book": RuleBook,
    "选举规则 · a rule book [opinion]": Opinion,
    "格式说明 · a profile of an export": Profile,
}
SCALARS: Mapping[Any, dict[str, Any]] = {
    str: {"type": "string"},
    int: {"type": "integer"},
    bool: {"type": "boolean"},
    datetime.date: {"type": "string", "format": "date"},
    Moment: {"type": "string"},
}
ENGLISH = translator("en")
HEAD = """# 设置 · Settings

由程序里的声明生成：`python scripts/reference.py`。每个文件里可以写什么，写错了程序会一次说全。**粗体**的必须写。

符号用英文半角，文字写在引号里。中文引号、全角符号、没有引号的文字、
`9名`、`2026年12月19日` 也能读，程序会说明按什么读了；
可能有别的意思的，会指出是哪一行，请您改。文件本身不会被改动。

Made from the declarations in the program. Keys in **bold** must be there. What is typed otherwise than TOML wants it is
read where it can mean one thing only, and said; the rest is asked, each with its line.
"""


def reference_page() -> str:
    """Return a table for each file and for each section in it: keys, what to write, what it means."""
    parts = [HEAD]
    for title, shape in FILES.items():
        parts.append(f"## {title}\n")
        parts += _tables(keys_of(shape), "", seen=())
    return "\n".join(parts)


def _tables(keys: Mapping[str, Key], path: str, seen: tuple[Any, ...]) -> Iterator[str]:
    rows = [f"| {_name(name, key)} | {_value(name, key)} | {_meaning(key)} |" for name, key in keys.items()]
    yield "\n".join(["| 键 · key | 写什么 · value | 意思 · meaning |", "|---|---|---|", *rows, ""])
    for name, key in keys.items():
        below, inner = key.below or _keys_below(key.type), f"{path}.{name}" if path else name
        if below and key.type not in seen:
            several = get_origin(key.type) is tuple
            inner = f"{inner}.…" if get_origin(key.type) is Mapping else inner
            yield f"### {f'[[{inner}]]' if several else f'[{inner}]'}\n"
            yield from _tables(below, inner, (*seen, key.type))


def _keys_below(kind: Any) -> Mapping[str, Key]:
    """Return the keys of the tables that a type holds: itself, each of a list, or each by name."""
    shape = kind if is_table(kind) else next((part for part in get_args(kind) if is_table(part)), None)
    return {} if shape is None else keys_of(shape)


def _name(name: str, key: Key) -> str:
    return f"**`{name}`**" if key.required else f"`{name}`"


def _value(name: str, key: Key) -> str:
    if key.below or _keys_below(key.type):
        return f"`[[{name}]]`" if get_origin(key.type) is tuple else f"`[{name}]`"
    known = choices_of(key.type)
    text = "、".join(f"`{_toml(choice)}`" for choice in known) if known else str(expected(key.type))
    usual = key.default if key.setting.required is None and "不写时" not in key.setting.meaning else None
    return f"{text}；不写时 `{_toml(usual)}`" if usual and isinstance(usual, str | int) else text


def _toml(value: object) -> str:
    return str(value).lower() if isinstance(value, bool) else f'"{value}"' if isinstance(value, str) else str(value)


def _meaning(key: Key) -> str:
    meaning = Message(key.setting.meaning)
    return f"{meaning}<br>{meaning.render(ENGLISH)}" if key.setting.meaning else ""


def json_schema(shape: Any, title: str) -> dict[str, Any]:
    """Return what a file may hold as a JSON Schema (2020-12), for editors."""
    tables: dict[str, Any] = {}
    whole = _table_schema(keys_of(shape), tables)
    return {"$schema": "https://json-schema.org/draft/2020-12/schema", "title": title, **whole, "$defs": tables}


def _table_schema(keys: Mapping[str, Key], tables: dict[str, Any]) -> dict[str, Any]:
    schema = {
        "type": "object",
        "properties": {
            name: _table_schema(key.below, tables) if key.below else _schema(key.type, key.setting.least, tables)
            for name, key in keys.items()
        },
        "required": [name for name, key in keys.items() if key.required],
        "additionalProperties": False,
    }
    pairs = [(name, key.setting.instead) for name, key in keys.items() if key.setting.instead]
    return schema | ({"oneOf": [{"required": [name]} for name in pairs[0]]} if pairs else {})


def _schema(kind: Any, least: int, tables: dict[str, Any]) -> dict[str, Any]:
    """Return the schema of a type; tables with a name of their own are put among `tables` and referred to."""
    if reads_itself(kind):
        return {"type": "array", "items": {"type": "integer", "minimum": 0}, "minItems": 2, "maxItems": 2}
    if is_table(kind):
        if kind.__name__ not in tables:
            tables[kind.__name__] = {}
            tables[kind.__name__] = _table_schema(keys_of(kind), tables)
        return {"$ref": f"#/$defs/{kind.__name__}"}
    if get_origin(kind) in (tuple, frozenset):
        return {"type": "array", "items": _schema(get_args(kind)[0], 0, tables), "minItems": least}
    if get_origin(kind) is Mapping:
        names = choices_of(get_args(kind)[0])
        held = {"additionalProperties": _schema(get_args(kind)[1], least, tables)}
        return {"type": "object", **held} | ({"propertyNames": {"enum": list(names)}} if names else {})
    if known := choices_of(kind):
        return {"enum": list(known)}
    return SCALARS.get(kind, {}) | ({"minimum": least, "maximum": MOST} if kind is int else {})
