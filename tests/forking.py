"""A Python that has loaded what the program loads, and runs the commands asked of it in children of its own.

Each command runs the real `main` with its own arguments, folder, environment and streams. Those of one file of tests
follow each other in one child, as they do behind the desk: a new process spends more time on copying pages of memory
than most commands take. Requests and statuses are lines of JSON on the standard streams; an empty line ends the child.
"""

from __future__ import annotations

import contextlib
import gc
import importlib
import json
import os
import pkgutil
import sys
import traceback
from pathlib import Path
from typing import Any, NoReturn

LIBRARIES = (
    *("docx", "fastexcel", "fcntl", "getpass", "jinja2.sandbox", "numpy.ma", "openpyxl", "pyarrow.compute"),
    *("pyarrow.csv", "pyarrow.parquet", "pwd", "python_calamine", "rapidfuzz.distance", "segno", "tabulate"),
    *("tomlkit", "xlrd", "PIL.Image", "pypdfium2", "zxingcpp", "typer._click.decorators"),
)
"""What commands import when they need it."""

SAMPLES = Path(__file__).parents[1] / "sample_ballots"


def serve() -> None:
    """Answer requests until the input ends. The status of a child that ends is an answer too."""
    _load()
    requests, answers = os.dup(0), os.dup(1)
    while os.read(requests, 1):  # the space before a request: no child is made before one is needed
        child = os.fork()
        if not child:
            _answer(requests, answers)
        _, status = os.waitpid(child, 0)
        os.write(answers, b"%d\n" % os.waitstatus_to_exitcode(status))


def _answer(requests: int, answers: int) -> NoReturn:
    with os.fdopen(requests, "rb") as lines:
        while line := lines.readline().strip():
            os.write(answers, b"%d\n" % _run(json.loads(line)))
    os._exit(0)


def _load() -> None:
    """Import the whole program and count and print once, so that all it keeps is kept: rules, words, templates."""
    os.environ["TYPER_USE_RICH"] = "0"  # as `main` does before typer is loaded
    import tally

    for name in (*LIBRARIES, *(module.name for module in pkgutil.walk_packages(tally.__path__, "tally."))):
        if not name.endswith("__main__"):
            importlib.import_module(name)
    town = SAMPLES / "congress"
    record = tally.count(tally.load(town), [town / "ballots.xlsx"])
    for language in ("zh", "en"):
        tally.report(record, formats=["txt", "docx"], lang=language)
    os.fsync = lambda file: None  # what a test writes need not outlive a power cut
    gc.freeze()  # nothing of it is looked over for garbage, and so copied, in a child


def _run(request: dict[str, Any]) -> int:
    from tally.cli import main

    os.chdir(request["cwd"])
    os.environ.clear()
    os.environ.update(request["environment"])
    for number, (name, mode) in enumerate([("in", "r"), ("out", "w"), ("err", "w")]):
        with Path(request[name]).open(f"{mode}b") as file:
            os.dup2(file.fileno(), number)
        setattr(sys, f"std{name}", os.fdopen(number, mode, encoding="utf-8", closefd=False))
    sys.argv = ["tally", *request["arguments"]]
    status: object = 0
    try:
        main()
    except SystemExit as end:
        status = end.code
    except BaseException:
        traceback.print_exc()
        status = 1
    with contextlib.suppress(OSError):
        sys.stdout.flush()
        sys.stderr.flush()
    return status if isinstance(status, int) else int(status is not None)


if __name__ == "__main__":
    serve()
