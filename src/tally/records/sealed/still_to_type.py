"""What the values typed from paper leave unvouched (还没有打的码).

Check code and figure codes are of the record alone. Whoever has the folder can make journal and manifest anew so that
they fit each other; only the two values on the signed sealing record (D16) tell.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.records import journal
from tally.records.seal import sealing_figures


def still_to_type(out: Path, typed: Collection[str]) -> Message | None:
    """Say what of an out folder no paper vouches for, though these values were confirmed, and what to type next.

    The value itself is never shown: it would be copied from the screen.
    """
    with suppress(Problems):
        sealed = sealing_figures(out)
        if not sealed["manifest"] and typed:
            return say(
                "这个文件夹现在没有封存，工作日志和其余文件没有人担保；手里有封存单（D16）的，再打上面的校验值。"
            )
        if not sealed["lines"]:
            return None
        # A line's hash holds all lines before it, and the line that seals holds the manifest.
        upto = max((at for at, line in enumerate(journal.read(out), 1) if line.get("hash") in typed), default=0)
        if upto >= sealed["lines"]:
            return None
        if upto:
            return say(
                "打的校验值只担保到工作日志第{upto}行，现在的封存记在第{lines}行，还没有与纸对照："
                "向组织方要最后签的封存单（D16）；那以后改了什么，打手里这张上封存清单的校验值",
                upto=upto,
                lines=sealed["lines"],
            )
        if sealed["manifest"] in typed:
            return say(
                "还没有与纸对照：工作日志。被人整个重做过的，这里看不出；"
                "请照签了字的封存单（D16）再打：tally verify 工作日志末行的校验值"
            )
        return say(
            "还没有与纸对照：工作日志、封存清单和随同封存的文件。被人整个重做过的，这里看不出；"
            "请照签了字的封存单（D16）再打：tally verify 封存清单的校验值 工作日志末行的校验值"
        )
    return None
