"""Peers of `count --all`, on two processes: the least that any program must do, and an office's own script.

`bare` opens what a count opens with the fastest reader and puts as many files on the disk. It counts nothing.
"""

import os
import sys
import tomllib
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path


def bare(folder: Path) -> None:
    from python_calamine import load_workbook

    settings = tomllib.loads((folder / "election.toml").read_text("utf-8"))
    books = [load_workbook(folder / f"{name}.xlsx") for name in ("candidates", "roster", "ballots")]
    cells = [[book.get_sheet_by_name(sheet).to_python() for sheet in book.sheet_names] for book in books]
    (folder / "out").mkdir()
    for at, content in enumerate((settings, *cells)):
        with (folder / "out" / str(at)).open("wb", buffering=0) as file:
            file.write(repr(content).encode())
            os.fsync(file.fileno())


def plain(folder: Path) -> None:
    from plain_script import main

    settings = tomllib.loads((folder / "election.toml").read_text("utf-8"))
    for contest in settings["contest"]:
        main(str(folder / "ballots.xlsx"), contest["office"], contest["seats"], settings["attendance"]["present"])


if __name__ == "__main__":
    with ProcessPoolExecutor(2) as pool:
        folders = sorted(file.parent for file in Path(sys.argv[2]).glob("*/election.toml"))
        list(pool.map({"bare": bare, "plain": plain}[sys.argv[1]], folders, chunksize=10))
