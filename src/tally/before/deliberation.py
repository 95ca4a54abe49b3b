"""Deliberation of a list by delegation (酝酿, HS4): who is for it, and which other names were put forward."""

from __future__ import annotations

from collections import Counter
from typing import Annotated, Any

from tally.before.privacy import by_strokes
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.setting import Setting
from tally.folder.settings_file import SettingsFile
from tally.names.normalise import normalise
from tally.settings.reader import Table


@frozen
class OtherName:
    """A name that somebody put forward besides the list."""

    name: Annotated[str, Setting("另提的人")]
    backers: Annotated[int, Setting("附议人数", least=1)]


@frozen
class Opinion:
    """What one delegation thinks of the list."""

    name: Annotated[str, Setting("代表团")]
    present: Annotated[int, Setting("实到人数")]
    for_list: Annotated[int, Setting("赞成名单的人数")]
    others: Annotated[tuple[OtherName, ...], Setting("另提的人", "other")] = ()


@frozen
class Deliberation:
    """One deliberation of a list."""

    subject: Annotated[str, Setting("酝酿什么")]
    delegations: Annotated[tuple[Opinion, ...], Setting("各代表团", "delegation", least=1)]


def deliberation(values: Table, path: str, entitled: int | None, settings: SettingsFile) -> dict[str, Any]:
    """Add up the delegations of one `[[deliberation]]`.

    Problems: T763 more for the list or behind a name than present, T764 more present than entitled, T765 a delegation,
    or a name within one, twice.
    """
    delegations = [
        _delegation(delegation, f"{path}.delegation[{number}]", settings)
        for number, delegation in enumerate(values["delegation"], start=1)
    ]
    _refuse_twice([delegation["name"] for delegation in delegations], path, settings)
    present = sum(delegation["present"] for delegation in delegations)
    if entitled is not None and present > entitled:
        found = say("实到{present}名，多于应到{entitled}名", present=present, entitled=entitled)
        settings.add("T764", path, found, say("核对应到和实到人数"), "HS4")
    backers: Counter[str] = Counter()
    for delegation in delegations:
        backers.update({other["name"]: other["backers"] for other in delegation["others"]})
    return {
        "subject": values["subject"],
        "present": present,
        "for_list": sum(delegation["for_list"] for delegation in delegations),
        "others": [
            {"name": name, "backers": backers[name]}
            for name in sorted(backers, key=lambda name: (-backers[name], by_strokes(name)))
        ],
        "delegations": delegations,
    }


def _delegation(values: Table, path: str, settings: SettingsFile) -> dict[str, Any]:
    backed = [
        {"name": normalise(other["name"]).written, "backers": other["backers"]} for other in values.get("other", ())
    ]
    figures = [(say("赞成名单"), values["for_list"]), *((other["name"], other["backers"]) for other in backed)]
    for what, number in figures:
        if number > values["present"]:
            found = say("{what}的{number}名，多于实到{present}名", what=what, number=number, present=values["present"])
            settings.add("T763", path, found, say("核对这个代表团的数"), "HS4")
    _refuse_twice([other["name"] for other in backed], path, settings)
    return {"name": values["name"], "present": values["present"], "for_list": values["for_list"], "others": backed}


def _refuse_twice(names: list[str], path: str, settings: SettingsFile) -> None:
    for name, times in Counter(names).items():
        if times > 1:
            settings.add("T765", path, say("“{name}”写了两次", name=name), say("只留一处"), "HS4")
