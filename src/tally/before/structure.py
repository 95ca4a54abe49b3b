"""The make-up of a body of delegates (代表构成): women, minorities, the young, cadres, and the shares asked for.

The structure that a credentials report states (代表构成, ZS3): partitions that add up, attributes that overlap.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Annotated, Any

from tally.before.register import Delegate
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.percent import rate, share
from tally.domain.problem import Problem, place, warning
from tally.domain.setting import Setting
from tally.folder.settings_file import SettingsFile
from tally.settings.reader import join


def share_kept(part: int, number: int, whole_part: int, whole: int) -> bool:
    """Whether `part` of `number` is not below the share that `whole_part` has of `whole` (K14), cross-multiplied.

    >>> share_kept(11, 66, 264, 1500), share_kept(12, 66, 264, 1500)
    (False, True)
    """
    return part * whole >= number * whole_part


def structure_of(people: Sequence[Delegate], data: Mapping[str, Any]) -> dict[str, Any] | None:
    """Count the structure; attributes overlap and do not sum to anything (ZS2)."""
    if not people:
        return None
    number = len(people)
    young = data.get("young")
    parts: dict[str, int] = {
        "妇女": sum(person.woman for person in people),
        "少数民族": sum(person.minority for person in people),
    }
    if young is not None:
        parts[f"{young}岁以下（含{young}岁）"] = sum(
            person.age is not None and person.age <= young for person in people
        )
    parts |= {word: sum(person.attributes[word] for person in people) for word in data.get("attributes", ())}
    categories = Counter(person.category for person in people if person.category)
    return {
        "number": number,
        "attributes": [{"name": name, "count": count, "rate": rate(count, number)} for name, count in parts.items()],
        "categories": [
            {"name": name, "count": count, "rate": rate(count, number)} for name, count in sorted(categories.items())
        ],
    }


def share_problems(structure: Mapping[str, Any] | None, data: Mapping[str, Any], file: str) -> list[Problem]:
    """Warn (K14): T777 women below their share, T778 cadres above or young delegates below the wanted share."""
    if structure is None:
        return []
    number = structure["number"]
    counts = {part["name"]: part["count"] for part in (*structure["attributes"], *structure["categories"])}
    problems = []
    members, women = data.get("members"), data.get("women")
    if members and women is not None and not share_kept(counts["妇女"], number, women, members):
        problems.append(
            warning(
                "T777",
                place(file, "women"),
                say(
                    "妇女代表{count}名，占代表{number}名的比例低于女党员（{women}/{members}）",
                    count=counts["妇女"],
                    number=number,
                    women=women,
                    members=members,
                ),
                say("核对代表构成"),
                "K14",
            )
        )
    most, cadres = data.get("cadres_at_most"), counts.get(data.get("cadres", "领导干部"), 0)
    if most is not None and 100 * cadres > most * number:
        problems.append(_structure_problem(data.get("cadres", "领导干部"), cadres, number, say("高于"), most, file))
    least, young = data.get("young_at_least"), data.get("young")
    if least is not None and young is not None:
        name = f"{young}岁以下（含{young}岁）"
        if 100 * counts[name] < least * number:
            problems.append(_structure_problem(name, counts[name], number, say("低于"), least, file))
    return problems


def _structure_problem(name: str, count: int, number: int, than: Message, percent: int, file: str) -> Problem:
    return warning(
        "T778",
        place(file, name),
        say(
            "{name}{count}名，在代表{number}名中{than}{percent}%",
            name=name,
            count=count,
            number=number,
            than=than,
            percent=percent,
        ),
        say("核对代表构成"),
        "K14",
    )


@frozen
class Part:
    """One kind of delegates and how many they are."""

    name: Annotated[str, Setting("哪一类代表")]
    count: Annotated[int, Setting("人数")]


@frozen
class Partition:
    """A partition: every delegate is of exactly one kind."""

    name: Annotated[str, Setting("按什么分")]
    parts: Annotated[tuple[Part, ...], Setting("各类代表，合计等于代表人数", "part", least=1)]


@frozen
class Attribute(Part):
    """An attribute (其中): it may overlap with others."""

    of: Annotated[str | None, Setting("属于上面哪一项的“其中”")] = None


def _counted(data: Mapping[str, Any], people: Sequence[Delegate]) -> list[Delegate]:
    """Return the delegates that shares are taken over."""
    return [person for person in people if data.get("shares_over") == "elected" or not person.ended]


def partitions_of(
    data: Mapping[str, Any], base: int, people: Sequence[Delegate], settings: SettingsFile
) -> list[dict[str, Any]]:
    """Return the partitions given, else the register's categories if each delegate has one; T768 one that does not sum.

    `base` is the number that shares are taken over.
    """
    partitions = []
    for at, values in enumerate(data.get("partition", ()), start=1):
        if not values.whole:
            continue
        path, parts = f"partition[{at}]", values["part"]
        total = sum(part["count"] for part in parts)
        if total != base:
            settings.add(
                "T768",
                path,
                say("{name}各类合计{total}名，应为{base}名", name=values["name"], total=total, base=base),
                say("每名代表只归一类；核对各类人数，或把会重叠的改写成 [[attribute]]"),
                "K15",
            )
        partitions.append(
            {"name": values["name"], "parts": [_part(part["name"], part["count"], base) for part in parts]}
        )
    if not partitions and people and all(person.category for person in people):
        counts = Counter(delegate.category for delegate in _counted(data, people))
        parts = [_part(name, counts[name], base) for name in sorted(counts, key=lambda name: (-counts[name], name))]
        partitions.append({"name": "代表构成", "parts": parts})
    return partitions


def _part(name: str, count: int, base: int) -> dict[str, Any]:
    return {"name": name, "count": count, "share": share(count, base)}


def attributes_of(
    data: Mapping[str, Any],
    base: int,
    partitions: Sequence[Mapping[str, Any]],
    people: Sequence[Delegate],
    settings: SettingsFile,
) -> list[dict[str, Any]]:
    """Return the attributes (其中) given, else those that the register counts.

    Problems: T769 one greater than what it is part of, T781 one that is part of nothing.
    """
    given = []
    for at, values in enumerate(data.get("attribute", ()), start=1):
        given += [(f"attribute[{at}]", values)] if values.whole else []
    wholes = {part["name"]: part["count"] for partition in partitions for part in partition["parts"]}
    wholes |= {values["name"]: values["count"] for _, values in given}
    for path, values in given:
        _check_attribute(path, values, wholes, base, settings)
    _check_sum_of_parts(given, wholes, settings)
    attributes = [
        {**_part(attribute["name"], attribute["count"], base), "of": attribute.get("of")} for _, attribute in given
    ]
    if not given and people:
        counted = _counted(data, people)
        figures = {
            "妇女": sum(delegate.woman for delegate in counted),
            "少数民族": sum(delegate.minority for delegate in counted),
        }
        figures |= {word: sum(delegate.attributes[word] for delegate in counted) for word in data.get("attributes", ())}
        attributes = [{**_part(name, count, base), "of": None} for name, count in figures.items()]
    return attributes


def _check_attribute(
    path: str, values: Mapping[str, Any], wholes: Mapping[str, int], base: int, settings: SettingsFile
) -> None:
    whole = values.get("of")
    if whole is not None and (whole not in wholes or whole == values["name"]):
        settings.add(
            "T781",
            join(path, "of"),
            say("没有“{whole}”这一项", whole=whole),
            say("of 写这一项所属的那一项的名称"),
            "K15",
        )
        return
    most = base if whole is None else wholes[whole]
    if values["count"] > most:
        settings.add("T769", path, *_too_many(values["name"], values["count"], whole or "", most), "K15")


def _check_sum_of_parts(
    given: Sequence[tuple[str, Mapping[str, Any]]], wholes: Mapping[str, int], settings: SettingsFile
) -> None:
    """Ask where several 其中 of one whole together are more than it: they may overlap, or be of another whole (ZS3)."""
    for whole in dict.fromkeys(values["of"] for _, values in given if values.get("of") in wholes):
        inside = [(path, values) for path, values in given if values.get("of") == whole]
        total = sum(values["count"] for _, values in inside)
        if len(inside) > 1 and total > wholes[whole]:
            settings.add(
                "T769",
                inside[-1][0],
                *_too_many("、".join(values["name"] for _, values in inside), total, whole, wholes[whole]),
                "K15",
            )


def _too_many(name: str, count: int, whole: str, most: int) -> tuple[Message, Message]:
    return (
        say("{name}共{count}名，多于{whole}{most}名", name=name, count=count, whole=whole, most=most),
        say("核对人数；这一项不是它的“其中”的，改正 of 或删去 of"),
    )
