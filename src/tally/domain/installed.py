"""This program as it is installed: its version, and how a part that is missing gets in."""

from __future__ import annotations

import sys
from functools import cache
from hashlib import sha256
from pathlib import Path

PACKAGE = Path(__file__).parents[1]  # its data lie beside its code; importlib.resources takes a hundredth of a count
VERSION = "0.1.0"  # the package is built from this; to ask the installation for it takes a thirtieth of a count


@cache
def edition() -> str:
    """Return a short code of the program's sources: two of one version that say something otherwise differ in it."""
    known = sha256()
    for path in sorted(path for kind in ("*.py", "*.po") for path in PACKAGE.rglob(kind)):
        known.update(path.read_bytes())
    return known.hexdigest()[:12]


def installing(*packages: str) -> str:
    """Return what to type so that the Python that runs has these packages.

    >>> installing("typst", "fonttools").endswith("python -m pip install typst fonttools")
    True
    """
    python = f'"{sys.executable}"' if " " in sys.executable else sys.executable
    return f"{python} -m pip install {' '.join(packages)}"
