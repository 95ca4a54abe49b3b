"""A lock on a file, which the system gives up when its holder ends, however that ends.

Where the system has `flock` it is asked directly: loading filelock was a twentieth of a whole count, and its
bookkeeping as much again of each folder of a season. Windows, and disks that know no such locks, are left to filelock.
"""

from __future__ import annotations

import errno
import os
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

_PAUSE = 0.02  # seconds between two tries
_UNKNOWN = (errno.ENOSYS, errno.EOPNOTSUPP)


@contextmanager
def locked(file: Path, seconds: float) -> Iterator[None]:
    """Hold the lock of a file against other processes and threads; the file and its folder are made, and stay.

    Raises `TimeoutError` when another still holds it after so many seconds, another `OSError` where none can be made.
    """
    if not file.parent.is_dir():
        file.parent.mkdir(parents=True, exist_ok=True)
    if sys.platform != "win32":
        descriptor = os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o666)
        try:
            if _flocked(descriptor, time.monotonic() + seconds):
                yield
                return
        finally:
            os.close(descriptor)
    from filelock import FileLock

    with FileLock(file, timeout=seconds):
        yield


def _flocked(descriptor: int, until: float) -> bool:
    """Wait for the lock of an open file; False where its disk has none."""
    import fcntl

    while True:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            if time.monotonic() >= until:
                raise TimeoutError from None
            time.sleep(_PAUSE)
        except OSError as failure:
            if failure.errno in _UNKNOWN:
                return False
            raise
        else:
            return True
