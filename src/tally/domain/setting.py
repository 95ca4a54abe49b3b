"""A setting (设置项): what a key of a settings file means and may hold, declared once, where the value is kept.

    present: Annotated[int | None, Setting("实到有选举权人数")] = None

is a key `present` with a whole number, which may be left out. What checks a file, the reference page and the schemas
for editors are made from such fields; a field without a note is no setting.
"""

from __future__ import annotations

from typing import Annotated, Any, ClassVar, Literal, Protocol

from tally.domain.frozen import frozen
from tally.domain.message import Message


@frozen
class Setting:
    """What is told of one setting besides its type.

    `meaning` is said where it is missing and on the reference page. `key` is its path in the file where that is not the
    field's name: `input.numbering`. `least` is the least number, of a list the least number of items. `blank` texts are
    nothing unless this is set. `required` is told only where the field does not tell it: one without a default must be
    there. `written` is the type in the file where something else is made of it. Of the key and the one called `instead`
    one must be there, and not both. `people` are names, which one text may hold several of. So it may of other
    things if each has the `ending`. `nth` is the word that a bare number counts: 5 is 第五届.
    """

    meaning: str
    key: str = ""
    least: int = 0
    blank: bool = False
    required: bool | None = None
    written: Any = None
    instead: str = ""
    people: bool = False
    ending: str = ""
    nth: str = ""


class Written(Protocol):
    """A type that knows how it is written in a file, as a share is: `[1, 5]`. It is told by its `EXPECTED`."""

    EXPECTED: ClassVar[Message]

    @classmethod
    def read(cls, written: object) -> Any:
        """Return what a value stands for, None when it is nothing of the kind."""


Version = Annotated[Literal[1], Setting("这种文件的版本")]
