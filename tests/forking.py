"""A Python that has loaded what the program loads and forks a child for every command asked of it.

Each child runs the real `main` with its own arguments, folder, environment and streams, and ends with its own status;
only the loading is done once. Requests and statuses are lines of JSON on the standard streams.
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
from typing import Any

LIBRARIES = (
    *("docx", "fastexcel", "filelock", "getpass", "jinja2.sandbox", "numpy.ma", "openpyxl", "pyarrow.compute"),
    *("pyarrow.csv", "pyarrow.parquet", "pwd", "python_calamine", "rapidfuzz.distance", "segno", "tabulate"),
    *("tomlkit", "xlrd", "PIL.Image", "pypdfium2", "zxingcpp", "typer._click.decorators"),
)
"""What commands import when they need it."""

SAMPLES = Path(__file__).parents[1] / "sample_ballots"


def serve() -> None:
    """Answer requests until the input ends."""
    _load()
    for line in sys.stdin:
        request = json.loads(line)
        child = os.fork()
        if not child:
            os._exit(_run(request))
        _, status = os.waitpid(child, 0)
        sys.stdout.write(f"{os.waitstatus_to_exitcode(status)}\n")
        sys.stdout.flush()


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
    for number, (path, flags) in enumerate(
        [(request["in"], os.O_RDONLY), (request["out"], os.O_WRONLY), (request["err"], os.O_WRONLY)]
    ):
        os.dup2(os.open(path, flags), number)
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
