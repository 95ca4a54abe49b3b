"""`@frozen`: a dataclass with slots that nothing changes, made in a fifth of the time.

`dataclass(frozen=True)` compiles six methods for every class while it is imported, which was a fifth of a whole
`tally count`. Here all classes share five of them, and `__init__` is compiled when a class is first used.
`fields`, `replace`, `field` and pickling work as with any dataclass (docs/decisions/dependencies.md).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import MISSING, FrozenInstanceError, dataclass, field, fields
from operator import attrgetter
from typing import Any, TypeVar, dataclass_transform, overload

T = TypeVar("T")


@overload
def frozen(shape: type[T], /) -> type[T]: ...
@overload
def frozen(*, eq: bool = True, kw_only: bool = False) -> Callable[[type[T]], type[T]]: ...
@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def frozen(shape: Any = None, /, *, eq: bool = True, kw_only: bool = False) -> Any:
    """Make a class a value. Without `eq` each is equal to itself alone, as those must be that hold arrays.

    >>> @frozen
    ... class Seats:
    ...     office: str
    ...     number: int = 7
    >>> Seats("党委委员"), Seats("党委委员") == Seats("党委委员", 7)
    (Seats(office='党委委员', number=7), True)
    """
    if shape is None:
        return lambda shape: _as_value(shape, eq=eq, kw_only=kw_only)
    return _as_value(shape, eq=eq, kw_only=kw_only)


def _as_value(shape: type, *, eq: bool, kw_only: bool) -> type:
    shape.__doc__ = shape.__doc__ or shape.__name__  # or `dataclass` works out a signature to put there
    made: type = dataclass(init=False, repr=False, eq=False, kw_only=kw_only, slots=True)(shape)
    methods = {"init": _Constructor(made), "repr": _shown, "setattr": _refuse, "delattr": _refuse, "setstate": _restore}
    if eq:
        key = attrgetter("__class__.__name__", *(part.name for part in fields(made) if part.compare))
        methods["eq"] = lambda self, other: key(self) == key(other) if type(self) is type(other) else NotImplemented
        methods["hash"] = lambda self: hash(key(self)[1:])
    for name, method in methods.items():
        if f"__{name}__" not in vars(made):
            setattr(made, f"__{name}__", method)
    return made


class _Constructor:
    """Stands for a class's `__init__` until somebody asks for it."""

    def __init__(self, shape: Any) -> None:
        self._shape = shape

    def __get__(self, value: object, owner: type) -> Any:
        self._shape.__init__ = compiled = _compiled(self._shape)
        return compiled.__get__(value, owner)


def _compiled(shape: type) -> Any:
    known: dict[str, Any] = {"_MISSING": MISSING}
    positional, named, body = ["self"], ["*"], list[str]()
    for part in fields(shape):
        name, made = part.name, part.default_factory is not MISSING
        known |= {f"_set_{name}": getattr(shape, name).__set__, f"_{name}_": part.default}
        known[f"_make_{name}"] = part.default_factory
        parameter = f"{name}=_{name}_" if made or part.default is not MISSING else name
        (body if not part.init else named if part.kw_only else positional).append(parameter)
        body.append(f"_set_{name}(self, {f'_make_{name}() if {name} is _MISSING else ' if made else ''}{name})")
    if hasattr(shape, "__post_init__"):
        body.append("self.__post_init__()")
    parameters = positional + (named if len(named) > 1 else [])
    exec(f"def __init__({', '.join(parameters)}): {'; '.join(body) or 'pass'}", known)
    known["__init__"].__qualname__ = f"{shape.__qualname__}.__init__"
    return known["__init__"]


def _shown(self: Any) -> str:
    parts = (f"{part.name}={getattr(self, part.name)!r}" for part in fields(self) if part.repr)
    return f"{type(self).__qualname__}({', '.join(parts)})"


def _refuse(self: object, name: str, *value: object) -> None:
    raise FrozenInstanceError(f"cannot change field {name!r}")


def _restore(self: object, state: tuple[None, dict[str, object]]) -> None:
    for name, value in state[1].items():
        object.__setattr__(self, name, value)
