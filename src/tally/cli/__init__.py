"""The command line: one module for each command, which parses, calls and prints.

No rule, no arithmetic and no file format lives here.
"""

from __future__ import annotations

import gc
import os
import sys

from tally.cli import interrupts
from tally.cli.language import spoken

_NEW_OBJECTS = 250_000  # between two searches for garbage: more than a command loads, all of which stays


def main() -> None:
    """Run `tally`. The rich console costs a quarter of the start-up and is left out."""
    os.environ.setdefault("TYPER_USE_RICH", "0")
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # numpy's idle threads spin, on cores that count
    gc.disable()  # what is loaded until a command runs stays: nothing in it is looked over for garbage
    _speak_utf8()
    language, sys.argv[1:] = spoken(sys.argv[1:])  # the parser reads them there; on Windows it expands patterns
    try:
        interrupts.end_at_once(language)
        if sys.argv[1:] in (["--help"], ["-h"]):
            sys.exit(_show_overview(language))
        from tally.cli.app import app_for
        from tally.cli.usage import run

        app = app_for(sys.argv[1:])
        gc.freeze()
        gc.set_threshold(_NEW_OBJECTS)
        gc.enable()
        sys.exit(run(app, language))
    except KeyboardInterrupt:
        sys.stderr.write(interrupts.STOPPED[language])
        sys.exit(interrupts.STATUS)
    finally:
        gc.freeze()  # or Python looks everything over once more before it ends


def _show_overview(language: str) -> int:
    from tally.cli.overview import overview
    from tally.messages import translator

    try:
        print(overview(translator(language)), flush=True)
    except OSError:  # nobody reads on; what is left must not be tried again at the end
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 1
    return 0


def _speak_utf8() -> None:
    """Write UTF-8 whatever the locale says, and never fail for a character a console cannot show."""
    for stream in (sys.stdout, sys.stderr):
        reconfigure = getattr(stream, "reconfigure", None)
        if reconfigure is not None:
            to_a_file = {} if stream.isatty() else {"encoding": "utf-8", "newline": "\n"}  # the same bytes on Windows
            reconfigure(errors="replace", **to_a_file)
