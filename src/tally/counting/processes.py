"""Processes of this machine that count: begun at once, deaf to interrupts, and gone when the program is."""

from __future__ import annotations

import atexit
import os
import sys
from collections.abc import Iterator
from concurrent.futures import Executor
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

from tally.domain.message import say
from tally.domain.problem import Problems, error

_NEW_OBJECTS = 100_000  # between two searches for garbage; Python's 700 set off several for each file
ENDED_WITHIN = 5  # seconds, for a process to take away what it has half-written


def start_processes(workers: int) -> Executor:
    """Return a pool of processes on their way."""
    import multiprocessing
    from concurrent.futures import ProcessPoolExecutor

    pool = ProcessPoolExecutor(workers, multiprocessing.get_context("fork" if _is_one_thread() else "spawn"), _serve)
    atexit.register(pool.shutdown)  # one that is dropped unused would begin to close by itself: see `_stop`
    _launch(pool, workers)
    return pool


def _is_one_thread() -> bool:
    """Whether Linux says that no other thread runs, of Python or of a library: beside one a fork may hang.

    A fork has all that is loaded already, which a process started afresh takes half a second to load again.
    """
    try:
        return sys.platform == "linux" and len([*Path("/proc/self/task").iterdir()]) == 1
    except OSError:
        return False


@contextmanager
def in_processes(workers: int, ready: Executor | None = None) -> Iterator[Executor]:
    """Run a pool of processes, one that is `ready` or a new one; raises `Problems` (T910) when one of them dies."""
    from concurrent.futures.process import BrokenProcessPool

    pool = ready or start_processes(workers)
    try:
        yield pool
    except BrokenProcessPool:
        raise Problems(
            [
                error(
                    "T910",
                    "--workers",
                    say("一个计票进程中途退出（可能是内存不足），没有得出结果"),
                    say("减少 --workers 再试，或用 --workers 1 在一个进程里计票"),
                )
            ]
        ) from None
    except BaseException:
        _stop(pool)
        raise
    finally:
        pool.shutdown(wait=True, cancel_futures=True)
        atexit.unregister(pool.shutdown)


def _stop(pool: Executor) -> None:
    """End a pool's processes in the middle of their work.

    A pool that was told not to wait forgets its own thread. If that is closing its pipe just as the program ends,
    Python writes to the pipe and prints a traceback; so the thread is waited for here.
    """
    import multiprocessing
    import threading

    pool.shutdown(wait=False, cancel_futures=True)
    children = multiprocessing.active_children()
    for child in children:
        child.terminate()
    for child in children:
        child.join(ENDED_WITHIN)
        child.kill()
    for thread in threading.enumerate():
        if type(thread).__module__ == type(pool).__module__:
            thread.join(ENDED_WITHIN)


def _launch(pool: Executor, workers: int) -> None:
    """Start all of a pool's processes, which leave interrupts to the parent from their very first moment."""
    import signal

    if not hasattr(signal, "pthread_sigmask"):
        return
    with _interrupts_held_back():
        for _ in range(workers):  # one is started for each, none having come to its first task yet
            pool.submit(_leave_interrupts_to_the_parent)


@contextmanager
def _interrupts_held_back() -> Iterator[None]:
    """Let an interrupt wait until the processes being started have all that they need, and are born blocking it.

    Blocked in this thread alone, it would go to a thread of some library and be raised here all the same.
    """
    import signal
    import threading

    main = threading.current_thread() is threading.main_thread()
    noted: list[int] = []
    handler = signal.signal(signal.SIGINT, lambda number, frame: noted.append(number)) if main else None
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)
        if main:
            signal.signal(signal.SIGINT, handler)
    if noted:
        signal.raise_signal(signal.SIGINT)


def _serve() -> None:
    """Begin a process of a pool: it ends when its parent does, however that ends, and loads what counting takes."""
    import gc
    import importlib
    import signal
    from threading import Thread

    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)  # nothing is half-written yet, and the pool would print an exit
    Thread(target=_end_with_the_parent, daemon=True).start()
    gc.set_threshold(_NEW_OBJECTS)
    importlib.import_module("tally.counting.pieces")
    gc.freeze()
    _leave_interrupts_to_the_parent()


def _end_with_the_parent() -> None:
    """Do for a parent that is gone what it would have done in `_stop`: ask this process to end, then end it.

    Asking is not enough: a pool takes an exit that falls into its own code for a failed task, and waits for the next.
    """
    import signal
    import time
    from multiprocessing import parent_process

    parent = parent_process()
    if parent is not None:
        parent.join()
        os.kill(os.getpid(), signal.SIGTERM)
        time.sleep(ENDED_WITHIN)
        os._exit(1)


def _leave_interrupts_to_the_parent() -> None:
    """Ignore interrupts; end, when the parent says so, only after taking away what is half-written."""
    import signal

    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, _end)


def _end(*signal: object) -> NoReturn:
    raise SystemExit
