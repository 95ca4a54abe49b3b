"""What a count warned of (计票时的提醒) and was told to leave out, for those who never saw the counters' screen."""

from __future__ import annotations

from tally.domain.recorded import Part

_OF_LOOKS = frozenset({"T317", "T348", "T803", "T805", "T808"})  # hidden, shown through a format, drawn over


def warnings_of(record: Part) -> list[Part]:
    """Return the warnings of a count, as its record keeps them."""
    return [said for said in record.get("problems", ()) if said["severity"] == "warning"]


def about_ballots(record: Part) -> list[Part]:
    """Return the warnings about files of ballots."""
    files = {file["path"].rpartition("/")[2] for file in record["inputs"] if file["role"] == "ballots"}
    return [said for said in warnings_of(record) if _file(said).rpartition("/")[2] in files]


def parts_counted(record: Part) -> tuple[str, ...]:
    """Return the sheets and ranges that were named of either entry: the rest of their files was not counted."""
    named = (file for file in record["inputs"] if file["role"] in ("ballots", "second") and file.get("sheet"))
    return tuple(f"{file['path']}#{file['sheet']}" for file in named)


def taken_on_trust(record: Part) -> list[Part]:
    """Return the remarks that rows stand for several ballots (T325), and that piles were declared no copies (T892)."""
    return [said for said in record.get("problems", ()) if said["code"] in ("T325", "T892")]


def about_rulings(record: Part) -> list[Part]:
    """Return the warnings that a ruling has changed what was clear (T397)."""
    return [said for said in warnings_of(record) if said["code"] == "T397"]


def looking_otherwise(record: Part, since: Part | None = None) -> tuple[str, ...]:
    """Return the files of ballots that may show something else than they hold, or do so `since` another record."""
    known = about_ballots(since) if since else []
    new = (said for said in about_ballots(record) if said["code"] in _OF_LOOKS and said not in known)
    return tuple(dict.fromkeys(map(_file, new)))


def _file(said: Part) -> str:
    return str(said["place"]).partition(" › ")[0]
