"""Where counting runs: any `concurrent.futures.Executor`. In this process, in threads, in processes, or on a cluster.

The work is "one file, or one block of a file → its Count"; what comes back adds up, so that the choice changes nothing
but the time it takes.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from concurrent.futures import Executor, Future
from contextlib import AbstractContextManager
from typing import Any, TypeVar

from tally.counting.cluster import on_cluster
from tally.counting.processes import in_processes, start_processes
from tally.domain.frozen import frozen

R = TypeVar("R")

MOST_AT_ONCE, FEWEST_TASKS = 16, 128  # pieces sent together, which saves sending; tasks there shall be all the same
WORTH_A_POOL = 12 << 20  # bytes of workbooks; a pool takes half a second to start


class InThisProcess(Executor):
    """Runs a piece of work the moment it is handed in: nothing to start, nothing to wait for."""

    def submit(self, fn: Callable[..., R], /, *args: Any, **kwargs: Any) -> Future[R]:
        """Run `fn` and return its outcome."""
        future: Future[R] = Future()
        try:
            future.set_result(fn(*args, **kwargs))
        except Exception as failure:
            future.set_exception(failure)
        return future


@frozen
class Load:
    """How much work there is: pieces, their bytes, and whether all are columns (which threads read side by side)."""

    pieces: int
    size: int
    columnar: bool = False


Engine = Callable[[Load], AbstractContextManager[Executor]]


def here(load: Load) -> AbstractContextManager[Executor]:
    """Count in this process; blocks of large files in columns in a thread for each processor."""
    if load.columnar and load.pieces > 1:
        from concurrent.futures import ThreadPoolExecutor

        return ThreadPoolExecutor(min(processors(), load.pieces))
    return InThisProcess()


def chosen(workers: int | None = None, cluster: str | None = None) -> Engine:
    """Return the engine asked for: `workers` processes, a Dask `cluster`; None lets the load decide.

    Processes for which there are processors start at once: they get ready while the election is read.
    """
    if cluster is not None:
        return lambda load: on_cluster(cluster)
    if workers is None:
        return _by_load
    if workers == 1:
        return lambda load: InThisProcess()
    ready = [start_processes(workers)] if workers <= processors() else []
    return lambda load: in_processes(max(1, min(workers, load.pieces)), ready.pop() if ready else None)


def _by_load(load: Load) -> AbstractContextManager[Executor]:
    if load.columnar or load.pieces < 2 or load.size < WORTH_A_POOL or processors() < 2:
        return here(load)
    return in_processes(min(processors(), load.pieces))


def processors() -> int:
    """Return how many processors this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def _nothing(at: int) -> None: ...


def run(
    executor: Executor,
    work: Callable[..., R],
    arguments: Sequence[Sequence[Any]],
    done: Callable[[R], None],
    before: Callable[[int], None] = _nothing,
    after: Callable[[int], None] = _nothing,
) -> list[R]:
    """Run `work` on each of `arguments`; return the results in the order of the arguments.

    `done` is told each result as it arrives, whatever order that is. `before` is called for each of the arguments
    before it is handed in, `after` once it and all before it are done: both in order, here, while others are at work.
    """
    from concurrent.futures import as_completed

    if isinstance(executor, InThisProcess):
        results = []
        for at, argument in enumerate(arguments):
            before(at)
            results.append(executor.submit(work, *argument).result())
            done(results[-1])
            after(at)
        return results
    size = max(1, min(MOST_AT_ONCE, len(arguments) // FEWEST_TASKS))
    tasks = [range(start, min(start + size, len(arguments))) for start in range(0, len(arguments), size)]
    futures: list[Future[list[R]]] = []
    for task in tasks:
        for at in task:
            before(at)
        futures.append(executor.submit(_each, work, [arguments[at] for at in task]))
    ended = 0
    for future in as_completed(futures):
        for result in future.result():
            done(result)
        while ended < len(tasks) and futures[ended].done():
            for at in tasks[ended]:
                after(at)
            ended += 1
    return [result for future in futures for result in future.result()]


def _each(work: Callable[..., R], arguments: Sequence[Sequence[Any]]) -> list[R]:
    try:
        return [work(*argument) for argument in arguments]
    except SystemExit:
        os._exit(1)  # a pool would go on with the next task
