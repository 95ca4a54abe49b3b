"""A ruling (裁定): what the scrutineers decided about one place on one ballot, by whom and why (b9)."""

from __future__ import annotations

import re
from dataclasses import field
from enum import StrEnum
from typing import Annotated

from tally.domain.ballot import VoidReason
from tally.domain.frozen import frozen
from tally.domain.setting import Setting


class ReadAs(StrEnum):
    """What a place is read as: a mark, a whole ballot, a written-in name, or whether a name counts (w3, w9)."""

    APPROVE = "approve"
    OPPOSE = "oppose"
    ABSTAIN = "abstain"
    UNCLEAR = "unclear"
    VALID = "valid"
    VOID = "void"
    NAME = "name"
    COUNT = "count"
    DROP = "drop"


MARKS = frozenset({ReadAs.APPROVE, ReadAs.OPPOSE, ReadAs.ABSTAIN, ReadAs.UNCLEAR})
OF_A_BALLOT = frozenset({ReadAs.VALID, ReadAs.VOID})
OF_A_NAME = MARKS | {ReadAs.NAME, ReadAs.COUNT, ReadAs.DROP}


@frozen
class Ruling:
    """One ruling. `candidate` (its index in ballot order) or `position` (of a write-in, from one) is the place;
    neither means the whole ballot.

    `ballot` is the 票号 as written; `file` tells piles apart that are numbered each by itself; `name` is what a written
    name is read as; `void` is the reason a ballot is void; `place` is where the ruling itself stands.
    """

    contest: Annotated[str, Setting("哪一种选票：编号或名称")]
    ballot: Annotated[str, Setting("票号", written=int | str)]
    column: Annotated[str, Setting("候选人姓名，或另选他人1 等；整张票写空文字", blank=True)]
    read_as: Annotated[ReadAs, Setting("认定为什么：approve、oppose、abstain、unclear、valid、void 等", written=str)]
    by: Annotated[str, Setting("谁裁定的")]
    reason: Annotated[str, Setting("理由")]
    file: Annotated[str, Setting("票在哪个文件里，各文件分别编号时写")] = ""
    candidate: int | None = None
    position: int | None = None
    name: str = ""
    void: VoidReason = VoidReason.OTHER
    place: str = ""
    note: str = field(default="", compare=False)  # what stood beside the `name`
    team: str = field(default="", compare=False)  # words round the ruling that name a team: 二组, 二组裁定.xlsx

    @property
    def whole(self) -> bool:
        """Whether the ruling is about the whole ballot."""
        return self.candidate is None and self.position is None

    @property
    def places(self) -> tuple[str, ...]:
        """Return the places that the ruling settles; a write-in position has a name and a sign beside it."""
        if self.position is None:
            return (f"candidate {self.candidate}",) if self.candidate is not None else ("ballot",)
        beside = self.column.endswith("符号")
        parts = (f"column {self.position} {beside}",)
        return parts if self.read_as is ReadAs.NAME else (*parts, f"sign {self.position}")

    def as_json(self) -> dict[str, str]:
        """Return the ruling as the record keeps it."""
        read_as = f"name:{self.name}" if self.read_as is ReadAs.NAME else self.read_as.value
        return {
            "contest": self.contest,
            "ballot": self.ballot,
            "file": self.file,
            "column": self.column,
            "read_as": read_as,
            "by": self.by,
            "reason": self.reason,
        }


def names_pile(file: str, pile: str) -> bool:
    """Whether a file, with or without its folder, or one sheet of it holds a pile; no name at all means any.

    >>> [names_pile(one, "票/甲.xlsx › 一组") for one in ("", "甲.xlsx", "甲.xlsx#一组", "甲.xlsx › 一", "乙.xlsx")]
    [True, True, True, False, False]
    """
    path, between, sheet = pile.partition(" › ")
    called = (f"{name}{between}{sheet} › " for name in (path, path.rpartition("/")[2]))
    return not file or any(name.startswith(f"{as_a_pile(file)} › ") for name in called)


def as_a_pile(file: str) -> str:
    """Return `file#sheet`, as commands take it, the way in which piles are called."""
    return re.sub(r"(\.[A-Za-z]{2,4})\s*[#＃›]\s*", r"\1 › ", file.strip(), count=1)
