"""Records of what came before the vote (recommend.json, appraise.json, …): made, kept, read again and recounted.

Each kind has one function from its settings file to its figures; a record is those figures and a check code. The same
function, run again, verifies a record.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from importlib import import_module
from pathlib import Path
from typing import Any

from tally.domain.check_code import canonical, check_code, is_whole
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, as_recorded, error
from tally.domain.text_file import json_as_written, recoded
from tally.records.atomic import write_atomically
from tally.records.comparing.differences import differences, is_rounding

Consult = Callable[[Path], tuple[dict[str, Any], tuple[Problem, ...]]]

KINDS: Mapping[str, tuple[str, str]] = {
    "recommend": ("tally.before.recommend_record", "recommend"),
    "appraise": ("tally.before.appraise_record", "appraise"),
    "hands": ("tally.before.hands", "hands"),
    "delegates": ("tally.before.delegates", "delegates"),
    "credentials": ("tally.before.credentials", "credentials"),
    "checkin": ("tally.before.checkin", "checkin"),
    "plan": ("tally.before.plan", "plan"),
}


def settings_file(kind: str) -> str:
    """Return the name of a kind's settings file.

    >>> settings_file("recommend")
    'recommend.toml'
    """
    return f"{kind}.toml"


def consult(kind: str, path: Path) -> tuple[dict[str, Any], tuple[Problem, ...]]:
    """Return the record of one kind, made from its settings file, and remarks; raises `Problems`."""
    module, function = KINDS[kind]
    run: Consult = getattr(import_module(module), function)
    figures, remarks = run(path)
    record = {**figures, "problems": as_recorded(remarks)}
    return {**record, "check_code": check_code(record)}, remarks


def write_consulted(record: Mapping[str, Any], directory: Path) -> Path:
    """Write a record into a folder, made when missing; raises `Problems` (T640)."""
    path = directory / f"{record['kind']}.json"
    write_atomically(path, canonical(record))
    return path


def is_consulted(path: Path) -> bool:
    """Whether a file is a record of one of these kinds, and not of an election."""
    try:
        data = json.loads(recoded(path.read_bytes()))
    except (OSError, ValueError, RecursionError):
        return False
    return isinstance(data, dict) and data.get("kind") in KINDS and "inputs" in data


def read_consulted(path: Path) -> dict[str, Any]:
    """Read a record; raises `Problems`: T796 it cannot be read or is none of these, T797 it was changed by hand."""
    try:
        content = json_as_written(path.read_bytes())
        record = json.loads(content)
    except (OSError, ValueError, RecursionError) as exception:
        raise _refused("T796", path, say("打不开这份记录"), say("核对文件名，或重新运行原来的命令")) from exception
    if not isinstance(record, dict) or record.get("kind") not in KINDS or not isinstance(record.get("inputs"), list):
        raise _refused("T796", path, say("这不是推荐、测评等的记录"), say("核对文件名，或重新运行原来的命令"))
    if not is_whole(record, content):
        raise _refused(
            "T797",
            path,
            say("核验码与内容不符，记录被改动过"),
            say("不要使用这份记录；重新运行原来的命令，或从备份取回"),
        )
    return record


def verify_consulted(path: Path, folder: Path | None = None) -> list[Problem]:
    """Recount a record from the inputs it names and compare field by field.

    `folder` holds the settings file; without it, the folder above the record's and the record's own are tried.
    Returns T798 for each field that differs (empty: everything agrees); what an older record lacks is not compared.
    Raises `Problems` of reading and counting.
    """
    record = read_consulted(path)
    kind = record["kind"]
    name = next((file["path"] for file in record["inputs"] if file.get("role") == "settings"), settings_file(kind))
    tried = [folder] if folder is not None else [path.parent.parent, path.parent]
    settings = next((path / name for path in tried if (path / name).is_file()), None)
    if settings is None:
        found = say("找不到记录所依据的 {file}", file=name)
        raise _refused("T799", path, found, say("把记录放回原来的 out 文件夹，或写明所在文件夹"))
    fresh, _ = consult(kind, settings)
    compared = {key: value for key, value in record.items() if key not in ("check_code", "problems")}
    parted = dict.fromkeys(
        difference.path[0]
        for difference in differences(compared, fresh, known_only=True)
        if not is_rounding(difference)
    )
    return [
        error(
            "T798",
            f"{path.name} › {key}",
            say("重新计算的结果与记录不同"),
            say("核对输入文件是否改动过；以重新核对无误的输入为准，重新出记录"),
        )
        for key in parted
    ]


def _refused(code: str, path: Path, found: Message, remedy: Message) -> Problems:
    return Problems([error(code, path.name, found, remedy)])
