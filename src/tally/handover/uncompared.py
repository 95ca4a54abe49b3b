"""What lies in an out folder under a name of the program's and is compared with nothing (没有核对内容的文件).

A name alone vouches for no file: whoever reads "相符" is told where that ends.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.before.record import is_consulted
from tally.documents.printed_again import SEALING, WRITTEN
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, warning
from tally.records import paper_index, understood
from tally.records.atomic import SEAL
from tally.records.printed_values import replaced_codes
from tally.records.publish import REPLACED
from tally.records.store import FILE, read_record


def uncompared(record: Mapping[str, Any], out: Path) -> Iterator[Problem]:
    """Name records that were never replaced here (T696, a warning), and the files that no check reads (T697)."""
    replaced = replaced_codes(out)
    earlier = [path.parent for path in sorted(out.glob(f"{REPLACED}/*/{FILE}"))]
    for folder in earlier:
        with suppress(Problems):  # one that cannot be read is named with its papers
            if not read_record(folder / FILE)["check_code"] == folder.name in replaced:
                found = say("工作日志里没有替换过这份记录：它和旁边的文书不能当作这次选举从前的结果")
                yield warning("T696", f"{REPLACED}/{folder.name}", found, say("问清它从哪里来；与签了字的纸对照"))
    compared = {out / SEAL, out / paper_index.FILE, out / understood.FILE}
    compared |= {out.parent / file["path"] for file in record["inputs"]}
    if (out / SEAL).is_file():  # sealing makes these itself
        compared |= {out / "proof.xlsx", *out.glob(f"*{SEALING}*")}
    paths = (path for folder in (out, *earlier) for path in sorted(folder.iterdir()) if path not in compared)
    if names := tuple(path.relative_to(out).as_posix() for path in paths if _passes_by_its_name(path)):
        yield info("T697", out.name, say("这些文件的内容没有与记录核对，不能当作结果：{files}", files=names))


def _passes_by_its_name(path: Path) -> bool:
    if path.suffix == ".json":
        return path.name not in (FILE, *paper_index.papers_of_a_count(path.parent)) and not is_consulted(path)
    return path.name in WRITTEN or SEALING in path.name or path.is_symlink()  # no walk follows a link
