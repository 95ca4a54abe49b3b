"""Who takes part in a recommendation or appraisal (参加范围): how many should, came, and handed in a slip (K1, K2)."""

from __future__ import annotations

from typing import Annotated, Literal

from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error, place, warning
from tally.domain.setting import Setting
from tally.folder.settings_file import SettingsFile
from tally.settings.keys import build
from tally.settings.reader import Table

Base = Literal["entitled", "present", "collected", "valid"]


@frozen
class Category:
    """One kind of people in the circle with their heads, never with names."""

    name: Annotated[str, Setting("哪一类人员")]
    heads: Annotated[int, Setting("人数")]


@frozen
class Circle:
    """Who ought to take part; `valid` and `invalid` slips where they were given and not counted here."""

    entitled: Annotated[int, Setting("应参加人数")]
    present: Annotated[int, Setting("实到人数")]
    issued: Annotated[int, Setting("发出的票")]
    collected: Annotated[int, Setting("收回的票")]
    valid: Annotated[int | None, Setting("有效票；逐票录入时由程序得出")] = None
    invalid: Annotated[int | None, Setting("无效票；逐票录入时由程序得出")] = None
    categories: Annotated[tuple[Category, ...], Setting("各类人员，合计等于应参加人数")] = ()

    def as_json(self, valid: int | None, invalid: int | None) -> dict[str, int | None]:
        """Return the six figures as records write them."""
        return {
            "entitled": self.entitled,
            "present": self.present,
            "issued": self.issued,
            "collected": self.collected,
            "valid": valid,
            "invalid": invalid,
        }

    def base(self, name: str, valid: int) -> int:
        """Return the number behind a base of rates; `valid` is that of the post or subject."""
        return valid if name == "valid" else int(getattr(self, name))


def read_circle(settings: SettingsFile) -> Circle | None:
    """Return the circle; None when a figure is missing. The heads of `categories` must sum to `entitled` (T716)."""
    values: Table | None = settings.values.get("circle")
    if values is None:
        return None
    heads, entitled = sum(category.get("heads", 0) for category in values.get("categories", ())), values.get("entitled")
    if heads and entitled is not None and heads != entitled:
        found = say("各类人员合计{heads}名，应参加{entitled}名", heads=heads, entitled=entitled)
        settings.add("T716", "circle.categories", found, say("核对各类人员的人数和应参加人数"), "TJ7")
    return build(Circle, values) if values.whole else None


def circle_problems(circle: Circle, file: str, path: str = "circle") -> list[Problem]:
    """Test the figures against each other.

    Problems: T710 collected is not valid and invalid together, T711 more slips came back than went out, T712 another
    number went out than people came (warning), T713 more came than ought to.
    """
    where = place(file, path)
    problems = []
    if circle.valid is not None and circle.invalid is not None and circle.valid + circle.invalid != circle.collected:
        problems.append(
            error(
                "T710",
                where,
                say(
                    "收回{collected}张，有效{valid}张加无效{invalid}张与之不等",
                    collected=circle.collected,
                    valid=circle.valid,
                    invalid=circle.invalid,
                ),
                say("核对收回、有效和无效的张数"),
                "K1",
            )
        )
    if circle.collected > circle.issued:
        problems.append(
            error(
                "T711",
                where,
                say(
                    "收回{collected}张，多于发出{issued}张，这一轮无效",
                    collected=circle.collected,
                    issued=circle.issued,
                ),
                say("核对张数；确实多于发出的，重新组织"),
                "K1",
            )
        )
    if circle.issued != circle.present:
        problems.append(
            warning(
                "T712",
                where,
                say("发出{issued}张，实到{present}名，两数不等", issued=circle.issued, present=circle.present),
                say("核对发出张数和实到人数"),
                "K1",
            )
        )
    if circle.present > circle.entitled:
        problems.append(
            error(
                "T713",
                where,
                say("实到{present}名，多于应参加{entitled}名", present=circle.present, entitled=circle.entitled),
                say("核对应参加和实到人数"),
                "K1",
            )
        )
    return problems


def counted_problems(circle: Circle, valid: int, invalid: int, file: str, path: str = "circle") -> list[Problem]:
    """Refuse (T710) valid or invalid slips that were written down and are not those counted."""
    counted = {"valid": valid, "invalid": invalid}
    written = {"valid": circle.valid, "invalid": circle.invalid}
    return [
        error(
            "T710",
            place(file, f"{path}.{key}"),
            say("这里写的是{written}张，逐票录入得出{counted}张", written=written[key], counted=number),
            say("核对录入，或删去这一行"),
            "K1",
        )
        for key, number in counted.items()
        if written[key] not in (None, number)
    ]


def collected_problem(circle: Circle, entered: int, file: str) -> list[Problem]:
    """Refuse (T715) another number of slips entered than came back."""
    if entered == circle.collected:
        return []
    found = say("录入{entered}张，收回{collected}张", entered=entered, collected=circle.collected)
    remedy = say("核对是否漏录、重录，或改正 collected")
    return [error("T715", place(file, "circle.collected"), found, remedy, "K1")]


def two_thirds(present: int, entitled: int) -> bool:
    """Whether at least two thirds of the circle came (K2).

    >>> two_thirds(48, 72), two_thirds(47, 72)
    (True, False)
    """
    return 3 * present >= 2 * entitled


def attendance_problem(circle: Circle, file: str, path: str = "circle") -> list[Problem]:
    """Warn (T714) when fewer than two thirds of the circle came; no text says the round is void."""
    if two_thirds(circle.present, circle.entitled):
        return []
    return [
        warning(
            "T714",
            place(file, path),
            say(
                "实到{present}名，不足应参加{entitled}名的三分之二（3×{present} < 2×{entitled}），结果不宜采用",
                present=circle.present,
                entitled=circle.entitled,
            ),
            say("是否重新组织，由主持单位决定"),
            "K2",
        )
    ]
