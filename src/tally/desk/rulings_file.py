"""Rulings given at the desk: written into `rulings.toml`, where every command reads them, and taken out again."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.ballots.rulings.rulings_file import FILE
from tally.domain.message import say
from tally.domain.problem import Problems, error, refuse
from tally.records.atomic import refuse_sealed, write_atomically
from tally.records.vote_chain import OUT
from tally.settings.toml_file import read_toml, toml_text

if TYPE_CHECKING:
    from tomlkit import TOMLDocument

PLACE = ("contest", "ballot", "column")


def rulings_in(folder: Path) -> list[Mapping[str, Any]]:
    """Return the rulings of an election's file as they stand, the newest last."""
    return list(_document(folder).get("ruling", ()))


def add_ruling(folder: Path, ruling: Mapping[str, str]) -> None:
    """Write one more ruling below those that stand in the file; raises `Problems` (T846) when its place has one."""
    import tomlkit

    document = _document(folder)
    given = document.get("ruling")
    there = next((one for one in given or () if _place(one) == _place(ruling)), None)
    if there is not None and there["read_as"] != ruling["read_as"]:
        found = say("第{ballot}张的“{column}”已经裁定过", ballot=ruling["ballot"], column=ruling["column"])
        raise Problems([error("T846", FILE, found, say("要改的，先在“裁定”页把原来的收回"))])
    if there is not None:  # a key pressed twice
        return
    table = tomlkit.table()
    table.update(ruling)
    if given is None:
        given = tomlkit.aot()
        document.add("ruling", given)
    given.append(table)
    _write(folder, document)


def take_back(folder: Path, place: Mapping[str, str]) -> None:
    """Take the ruling of a place out of the file, so that it is asked again."""
    document = _document(folder)
    given = document.get("ruling", [])
    for at in reversed(range(len(given))):
        if _place(given[at]) == _place(place):
            del given[at]
    if not given:  # `ruling = []` would forbid a [[ruling]] written below it by hand
        document.pop("ruling", None)
    _write(folder, document)


def _place(ruling: Mapping[str, Any]) -> tuple[str, ...]:
    return tuple(str(ruling.get(part, "")) for part in PLACE)


def _document(folder: Path) -> TOMLDocument:
    import tomlkit

    path = folder / FILE
    if not path.exists():
        return tomlkit.document()
    refuse(read_toml(path)[2])
    return tomlkit.parse(toml_text(path))


def _write(folder: Path, document: TOMLDocument) -> None:
    refuse_sealed(folder / OUT)
    write_atomically(folder / FILE, document.as_string().encode("utf-8"))
