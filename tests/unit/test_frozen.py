"""`@frozen` behaves as the frozen dataclass of the standard library that it stands for."""

from __future__ import annotations

import copy
import inspect
import pickle
from dataclasses import FrozenInstanceError, asdict, dataclass, field, replace
from typing import Any

import pytest

from tally.domain.frozen import frozen
from tally.names.normalise import Name


def shapes(decorator: Any) -> tuple[Any, Any]:
    @decorator
    class Pile:
        team: str
        ballots: int = 0
        notes: list[str] = field(default_factory=list, compare=False, kw_only=True)
        known: dict[str, int] = field(init=False, default_factory=dict, repr=False, compare=False)

        def __post_init__(self) -> None:
            if self.ballots < 0:
                raise ValueError(self.ballots)

    @decorator
    class Sealed(Pile):
        by: str = ""

    return Pile, Sealed


def answer(use: Any, decorator: Any) -> object:
    try:
        return use(*shapes(decorator))
    except (TypeError, ValueError, FrozenInstanceError) as refusal:
        return type(refusal)


@pytest.mark.parametrize(
    "use",
    [
        lambda pile, sealed: (repr(pile("甲")), repr(sealed("甲", 2, "乙", notes=["破损"]))),
        lambda pile, sealed: (repr(sealed("甲")), asdict(pile(ballots=3, team="甲"))),
        lambda pile, sealed: [
            pile("甲") == other for other in (pile("甲", notes=["a"]), pile("甲", 1), sealed("甲"), 0)
        ],
        lambda pile, sealed: (hash(pile("甲", 2)), sealed("甲", by="a") == sealed("甲", by="b")),
        lambda pile, sealed: (pile("甲").notes is pile("甲").notes, pile("甲").known is pile("甲").known),
        lambda pile, sealed: asdict(replace(sealed("甲", notes=["a"]), ballots=5)),
        lambda pile, sealed: asdict(copy.deepcopy(sealed("甲", 1, "乙"))),
        lambda pile, sealed: (sealed.__match_args__, [*inspect.signature(sealed).parameters]),
        lambda pile, sealed: pile(),
        lambda pile, sealed: pile("甲", -1),
        lambda pile, sealed: pile("甲", 1, []),
        lambda pile, sealed: pile("甲", known={}),
        lambda pile, sealed: setattr(sealed("甲"), "team", "乙"),
        lambda pile, sealed: delattr(pile("甲"), "team"),
    ],
)
def test_the_same_answer(use: Any) -> None:
    assert answer(use, frozen) == answer(use, dataclass(frozen=True, slots=True))


def test_a_value_reaches_another_process_as_it_is() -> None:
    name = Name("王 明", "王明", changes=("space",))
    assert pickle.loads(pickle.dumps(name)) == name
