"""The keys of a settings file, made from the fields that declare them (`tally.domain.setting`)."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping
from dataclasses import MISSING, Field, field, fields, is_dataclass, replace
from datetime import datetime
from enum import Enum
from functools import cache
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, TypeVar, Union, get_args, get_origin, is_typeddict

from tally.domain.frozen import frozen
from tally.domain.moment import Moment
from tally.domain.setting import Setting

Shape = TypeVar("Shape")
NO_SETTING = Setting("")
UNREAD = datetime(1, 1, 1, microsecond=1)
"""What stands in the tables for a value that could not be read and was told: nothing more is said of it."""


@frozen
class Key:
    """One key: the name of the field it fills, the type of what stands behind it, whether it must be there.

    A section that is only part of fields' paths (`input.numbering`) fills no field; `below` are its keys, and it must
    be there if one of them must.
    """

    fills: str = ""
    type: Any = dict
    setting: Setting = NO_SETTING
    required: bool = False
    default: Any = None
    below: dict[str, Key] = field(default_factory=dict)


@cache
def keys_of(shape: Any) -> Mapping[str, Key]:
    """Return the keys of a table that becomes a dataclass, or stays the dict that a `TypedDict` describes.

    A dataclass may name as `EACH_SECTION` another one whose keys stand in every section that is part of fields' paths.
    """
    in_each = getattr(shape, "EACH_SECTION", None)
    shared = {name: replace(key, fills="") for name, key in keys_of(in_each).items()} if in_each else {}
    keys: dict[str, Key] = {}
    for name, kind, setting, default in _settings(shape):
        required = default is MISSING if setting.required is None else setting.required
        *above, last = (setting.key or name).split(".")
        section = keys
        for part in above:
            before = section.get(part, Key(below=dict(shared)))
            section[part] = replace(before, required=before.required or required)
            section = section[part].below
        section[last] = Key(name, _without_none(setting.written or kind), setting, required, default)
    return keys


def _settings(shape: Any) -> Iterator[tuple[str, Any, Setting, Any]]:
    """Yield name, type, note and default of each field that has a note; most modules keep their types as texts."""
    usual = MISSING if getattr(shape, "__total__", True) else None
    defaults = {declared.name: _default(declared) for declared in (fields(shape) if is_dataclass(shape) else ())}
    for home in reversed(shape.__mro__):
        names = vars(sys.modules[home.__module__])
        for name, hint in vars(home).get("__annotations__", {}).items():
            text = getattr(hint, "__forward_arg__", hint)
            if isinstance(text, str):
                if not text.startswith(("Annotated[", "Version")):
                    continue
                hint = eval(text, names)
            if get_origin(hint) is Annotated:
                kind, *notes = get_args(hint)
                text = getattr(kind, "__forward_arg__", None)
                default = defaults.get(name, vars(home).get(name, usual))
                yield name, kind if text is None else eval(text, names), notes[-1], default


def _default(declared: Field[Any]) -> Any:
    made = declared.default_factory
    return declared.default if made is MISSING else made()


def _without_none(kind: Any) -> Any:
    """Return a type without its `None`, which tells a key that may be left out.

    >>> _without_none(int | None), _without_none(Moment | None) == Moment
    (<class 'int'>, True)
    >>> _without_none(Literal["a"] | None)
    typing.Literal['a']
    """
    if get_origin(kind) not in (UnionType, Union) or NoneType not in get_args(kind):
        return kind
    first, *rest = (part for part in get_args(kind) if part is not NoneType)
    return Moment if rest else first


def is_table(kind: Any) -> bool:
    """Whether a type is that of a table with keys of its own."""
    return is_typeddict(kind) or (is_dataclass(kind) and not reads_itself(kind))


def reads_itself(kind: Any) -> bool:
    """Whether a type is one that knows how it is written (`tally.domain.setting.Written`)."""
    return hasattr(kind, "EXPECTED")


def choices_of(kind: Any) -> tuple[Any, ...]:
    """Return the values that a type leaves to choose from, none where it is open.

    >>> choices_of(Literal["voted", "issued"]), choices_of(int)
    (('voted', 'issued'), ())
    """
    if get_origin(kind) is Literal:
        return get_args(kind)
    return tuple(member.value for member in kind) if isinstance(kind, type) and issubclass(kind, Enum) else ()


def build(shape: Callable[..., Shape], values: Mapping[str, Any], **others: Any) -> Shape:
    """Return what the sound values of a whole table make; `others` are fields read elsewhere or reckoned."""
    leaves = ((key, value) for key, value in _leaves(keys_of(shape), values) if key.fills not in others)
    return shape(**{key.fills: _built(key.type, value) for key, value in leaves}, **others)


def _leaves(keys: Mapping[str, Key], values: Mapping[str, Any]) -> Iterator[tuple[Key, Any]]:
    for name, key in keys.items():
        if name in values and key.below:
            yield from _leaves(key.below, values[name])
        elif name in values and key.fills:
            yield key, values[name]


def _built(kind: Any, value: Any) -> Any:
    """Return a value with the tables in it built; those that a `TypedDict` describes stay as they are."""
    if isinstance(value, dict) and is_table(kind):
        return value if is_typeddict(kind) else build(kind, value)
    inner = get_args(kind)[-1:]
    if isinstance(value, dict) and inner:
        return {key: _built(inner[0], item) for key, item in value.items()}
    if isinstance(value, tuple) and get_args(kind):
        return tuple(_built(get_args(kind)[0], item) for item in value)
    return value


def sections_with(name: str, keys: Mapping[str, Key], path: str = "", heading: str = "") -> Iterator[str]:
    """Yield the headings, as a file has them, under which a key may stand; the empty one is the file's top."""
    if name in keys:
        yield heading
    for own, key in keys.items():
        several = get_origin(key.type) is tuple
        kind, inner = get_args(key.type)[0] if several else key.type, f"{path}.{own}".lstrip(".")
        if key.below or is_table(kind):
            yield from sections_with(
                name, key.below or keys_of(kind), inner, f"[[{inner}]]" if several else f"[{inner}]"
            )
