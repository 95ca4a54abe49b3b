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
from tally.documents.read_alike import Alike, read_alike
from tally.documents.reprint import reprinted
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info, warning
from tally.records import paper_index, understood
from tally.records.atomic import SEAL
from tally.records.printed_values import EARLIER_SEALS, replaced_codes
from tally.records.publish import REPLACED
from tally.records.seal import sealing_figures
from tally.records.store import FILE, read_record


def uncompared(record: Mapping[str, Any], out: Path) -> Iterator[Problem]:
    """Name records that were never replaced here (T696, a warning), and the files that no check reads (T697).

    A sealing record whose seal no longer stands is compared with the manifests that were kept (T693, a warning).
    """
    replaced = replaced_codes(out)
    earlier = [path.parent for path in sorted(out.glob(f"{REPLACED}/*/{FILE}"))]
    for folder in earlier:
        with suppress(Problems):  # one that cannot be read is named with its papers
            if not read_record(folder / FILE)["check_code"] == folder.name in replaced:
                found = say("工作日志里没有替换过这份记录：它和旁边的文书不能当作这次选举从前的结果")
                yield warning("T696", f"{REPLACED}/{folder.name}", found, say("问清它从哪里来；与签了字的纸对照"))
    compared = {out / SEAL, out / paper_index.FILE}
    compared |= {folder / name for folder in (out, *earlier) for name in understood.EXPORTS}
    compared |= {out.parent / file["path"] for file in record["inputs"]}
    if (out / SEAL).is_file():  # sealing makes these itself
        compared |= {out / "proof.xlsx", *out.glob(f"*{SEALING}*")}
    for folder in (one for one in (out, *earlier) if not (one / SEAL).is_file()):
        with suppress(Problems):
            for path, same in _sealing_records(folder, out).items():
                compared.add(path)
                if not same:
                    found = say("这份封存单与历次封存的清单印出来的都不同：填写、改动过，或是别的版本打印的")
                    yield warning("T693", path.relative_to(out).as_posix(), found, say("与签了字的纸对照"))
    paths = (path for folder in (out, *earlier) for path in sorted(folder.iterdir()) if path not in compared)
    if names := tuple(path.relative_to(out).as_posix() for path in paths if _passes_by_its_name(path)):
        yield info("T697", out.name, say("这些文件的内容没有与记录核对，不能当作结果：{files}", files=names))


def _sealing_records(folder: Path, out: Path) -> dict[Path, bool]:
    """Tell of each sealing record beside a record whether it is the empty form, or that of an earlier seal."""
    files, record = sorted(filter(Path.is_file, folder.glob(f"*{SEALING}*"))), read_record(folder / FILE)
    seals = [sealing_figures(out, f"{REPLACED}/{path.name}") for path in out.glob(EARLIER_SEALS)] if files else []
    own = (one for one in seals if one["journal"] and one["check_code"] == record["check_code"])
    same: dict[Path, bool] = {}
    for figures in (*own, sealing_figures(folder)):
        left = [path for path in files if not same.get(path)]
        made = reprinted(record, left, out.parent, {"sealed": figures})
        for path in (path for path in left if path.name in made):
            same[path] = read_alike(path.suffix, path.read_bytes(), made[path.name][0]) is Alike.WHOLLY
    return same


def _passes_by_its_name(path: Path) -> bool:
    if path.suffix == ".json":
        return path.name not in (FILE, *paper_index.papers_of_a_count(path.parent)) and not is_consulted(path)
    return path.name in WRITTEN or SEALING in path.name or path.is_symlink()  # no walk follows a link
