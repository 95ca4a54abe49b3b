"""Votes by show of hands (举手表决, HS1–HS3): for, against and abstaining, laid on every threshold in use."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any, Literal, get_args

from tally.before.deliberation import Deliberation, deliberation
from tally.before.settings import Settings
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.moment import Moment, shown
from tally.domain.problem import Problem, refuse
from tally.domain.setting import Setting, Version
from tally.rules.share import Share
from tally.settings.reader import Table, join

FILE = "hands.toml"
KIND = "hands"
Threshold = Literal["more-than-half-of-entitled", "half-or-more-of-entitled", "more-than-half-of-present"]
MORE, HALF = Share(1, 2, strict=True), Share(1, 2, strict=False)
_VOTES = ("yes", "no", "abstain")


@frozen
class Votes:
    """The votes of one delegation."""

    name: Annotated[str, Setting("代表团")]
    present: Annotated[int, Setting("实到人数")]
    yes: Annotated[int, Setting("同意")]
    no: Annotated[int, Setting("不同意")]
    abstain: Annotated[int, Setting("弃权")]


@frozen
class Motion:
    """One vote by show of hands: three figures, or those of each delegation, or only whether somebody objected."""

    subject: Annotated[str, Setting("表决什么")]
    present: Annotated[int | None, Setting("实到人数，与上面的不同时写")] = None
    yes: Annotated[int | None, Setting("同意")] = None
    no: Annotated[int | None, Setting("不同意")] = None
    abstain: Annotated[int | None, Setting("弃权")] = None
    objections: Annotated[int | None, Setting("只征求意见的：有几人不同意")] = None
    threshold: Annotated[Threshold | None, Setting("怎样算通过：超过应到的半数，不少于应到的半数，超过实到的半数")] = (
        None
    )
    delegations: Annotated[tuple[Votes, ...], Setting("各代表团的票数", "delegation")] = ()


@frozen(kw_only=True)
class Hands:
    """Everything hands.toml says."""

    schema: Version = 1
    title: Annotated[str, Setting("会议的名称")]
    unit: Annotated[str, Setting("单位")] = ""
    when: Annotated[Moment, Setting("哪一天，可以带时刻")]
    entitled: Annotated[int, Setting("应到人数", least=1)]
    present: Annotated[int, Setting("实到人数")]
    motions: Annotated[tuple[Motion, ...], Setting("每一项表决", "motion")] = ()
    deliberations: Annotated[tuple[Deliberation, ...], Setting("各代表团酝酿名单", "deliberation")] = ()


def hands(path: Path) -> tuple[dict[str, Any], tuple[Problem, ...]]:
    """Read hands.toml and reckon every motion; a file with one motion has its figures at the top as well.

    Raises `Problems` of the file and: T763 the three figures are not those present (K12), T764 more present than
    entitled, T765 a total that is not the sum of its delegations, T766 neither figures nor objections, or both; and
    those of `deliberation`.
    """
    settings = Settings(path, Hands)
    data = settings.values
    entitled, present = data.get("entitled"), data.get("present")
    if entitled is not None and present is not None and present > entitled:
        _too_many(present, entitled, "present", settings)
    motions = [
        motion
        for number, values in enumerate(data.get("motion", ()), start=1)
        if (motion := _motion(values, f"motion[{number}]", entitled, present, settings)) is not None
    ]
    deliberations = [
        deliberation(values, f"deliberation[{number}]", entitled, settings)
        for number, values in enumerate(data.get("deliberation", ()), start=1)
        if values.whole
    ]
    if not data.get("motion") and not data.get("deliberation"):
        settings.add("T104", "motion", say("没有写表决什么"), say("至少写一节 [[motion]] 或 [[deliberation]]"))
    problems = refuse(settings.problems)
    voted = [motion for motion in motions if motion["objections"] is None]
    record = {
        "schema": 1,
        "kind": KIND,
        "title": data["title"],
        "unit": data.get("unit", ""),
        "when": shown(data["when"]),
        "motions": motions,
        "deliberations": deliberations,
        "inputs": settings.inputs_as_json(),
    }
    if len(motions) == len(voted) == 1:
        record |= {key: value for key, value in voted[0].items() if key not in ("objections", "delegations")}
    return record, problems


def reckon(yes: int, no: int, abstain: int, present: int, entitled: int) -> dict[str, Any]:
    """Return the figures of a motion with every threshold in use (K12) and whether it was unanimous (HS2).

    >>> result = reckon(76, 40, 32, 148, 152)
    >>> result["half_or_more_of_entitled"], result["more_than_half_of_entitled"], result["more_than_half_of_present"]
    (True, False, True)
    """
    return {
        "yes": yes,
        "no": no,
        "abstain": abstain,
        "present": present,
        "entitled": entitled,
        "more_than_half_of_entitled": 2 * yes > entitled,
        "half_or_more_of_entitled": 2 * yes >= entitled,
        "more_than_half_of_present": 2 * yes > present,
        "unanimous": yes == present > 0,
    }


def adopted(result: Mapping[str, Any], threshold: str | None) -> bool | None:
    """Whether the motion is adopted by the threshold that the file names; None where it names none."""
    return None if threshold is None else bool(result[threshold.replace("-", "_")])


def _motion(
    values: Table, path: str, entitled: int | None, present: int | None, settings: Settings
) -> dict[str, Any] | None:
    if not values.whole:
        return None
    delegations = [dict(delegation) for delegation in values.get("delegation", ())]
    present = values.get("present", present)
    given = {key: values[key] for key in _VOTES if key in values}
    summed = {key: sum(delegation[key] for delegation in delegations) for key in _VOTES} if delegations else {}
    if ("objections" in values) == bool(given or summed) or (given and len(given) < len(_VOTES)):
        settings.add(
            "T766",
            path,
            say("三个数（yes、no、abstain）没有写全，或与 objections 同时写了"),
            say("表决的写同意、不同意、弃权三个数，或写各代表团的；只征求意见的写 objections"),
            "HS3",
        )
        return None
    if entitled is None or present is None:
        return None
    if "objections" in values:
        return {"subject": values["subject"], "objections": values["objections"], "present": present}
    if present > entitled:
        _too_many(present, entitled, join(path, "present"), settings)
    votes = given or summed
    _check_sums(votes, summed, delegations, present, path, settings)
    result = reckon(votes["yes"], votes["no"], votes["abstain"], present, entitled)
    threshold = values.get("threshold")
    return {
        "subject": values["subject"],
        "objections": None,
        **result,
        "tests": _tests(votes["yes"], entitled, present),
        "threshold": threshold,
        "adopted": adopted(result, threshold),
        "delegations": delegations,
    }


def _tests(yes: int, entitled: int, present: int) -> list[dict[str, Any]]:
    """Return every threshold in use with its arithmetic and whether it is reached."""
    tests = zip(get_args(Threshold), (MORE, HALF, MORE), (entitled, entitled, present), strict=True)
    return [
        {"threshold": threshold, "arithmetic": share.arithmetic(yes, whole), "reached": share.holds(yes, whole)}
        for threshold, share, whole in tests
    ]


def _check_sums(
    votes: Mapping[str, int],
    summed: Mapping[str, int],
    delegations: list[dict[str, Any]],
    present: int,
    path: str,
    settings: Settings,
) -> None:
    remedy = say("重新清点举手人数；举手的三个数合起来就是到会的人数")
    for at, figures, there in (
        (path, votes, present),
        *((f"{path} ({delegation['name']})", delegation, delegation["present"]) for delegation in delegations),
    ):
        total = sum(figures[key] for key in _VOTES)
        if total != there:
            found = say(
                "同意{yes} + 不同意{no} + 弃权{abstain} = {total}，实到{present}",
                yes=figures["yes"],
                no=figures["no"],
                abstain=figures["abstain"],
                total=total,
                present=there,
            )
            settings.add("T763", at, found, remedy, "K12")
    if summed and (dict(votes) != dict(summed) or sum(delegation["present"] for delegation in delegations) != present):
        settings.add(
            "T765",
            path,
            say("各代表团相加与总数不符：同意{yes}，不同意{no}，弃权{abstain}", **summed),
            say("核对各代表团的数和总数"),
            "K12",
        )


def _too_many(present: int, entitled: int, path: str, settings: Settings) -> None:
    settings.add(
        "T764",
        path,
        say("实到{present}名，多于应到{entitled}名", present=present, entitled=entitled),
        say("核对应到和实到人数"),
        "K12",
    )
