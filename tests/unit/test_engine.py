"""Where counting runs is chosen by the load alone, and a pool or a cluster is left as it was found."""

from __future__ import annotations

import concurrent.futures
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Executor, Future, ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any, ClassVar

import pytest

from tally.counting import engine as room
from tally.counting import processes
from tally.counting.engine import (
    InThisProcess,
    Load,
    chosen,
    here,
    processors,
    run,
)
from tally.counting.processes import in_processes
from tally.domain.problem import Problems

MANY = 1 << 40


@pytest.mark.parametrize(
    ("load", "threads"),
    [(Load(1, MANY, True), 0), (Load(2, 0, True), 2), (Load(3, 0, True), 3), (Load(9, 0, True), 4),
     (Load(9, MANY), 0), (Load(0, 0, True), 0)],
)  # fmt: skip
def test_blocks_in_columns_are_counted_in_threads_and_nothing_else_is(
    load: Load, threads: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(room, "processors", lambda: 4)
    with here(load) as executor:
        if threads:
            assert isinstance(executor, ThreadPoolExecutor)
            assert executor._max_workers == threads
        else:
            assert isinstance(executor, InThisProcess)


@pytest.fixture
def pools(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """Which pools of processes were started."""
    started: list[int] = []

    @contextmanager
    def start(workers: int, ready: Executor | None = None) -> Iterator[Executor]:
        started.append(workers)
        yield ready or InThisProcess()

    monkeypatch.setattr(room, "in_processes", start)
    monkeypatch.setattr(room, "start_processes", lambda workers: InThisProcess())
    monkeypatch.delattr(room, "on_cluster")
    monkeypatch.setattr(room, "processors", lambda: 3)
    return started


@pytest.mark.parametrize(
    ("load", "processes"),
    [(Load(1, MANY), []), (Load(2, MANY), [2]), (Load(3, MANY), [3]), (Load(9, MANY), [3]), (Load(9, 0), []),
     (Load(9, MANY, True), []), (Load(2, room.WORTH_A_POOL), [2]), (Load(2, room.WORTH_A_POOL - 1), [])],
)  # fmt: skip
def test_a_pool_is_started_when_the_load_is_worth_it(load: Load, processes: list[int], pools: list[int]) -> None:
    with chosen()(load) as executor:
        assert isinstance(executor, ThreadPoolExecutor if load.columnar else InThisProcess)
    assert pools == processes


@pytest.mark.parametrize(("there", "processes"), [(1, []), (2, [2])])
def test_one_processor_needs_no_pool(
    there: int, processes: list[int], pools: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(room, "processors", lambda: there)
    with chosen()(Load(9, MANY)):
        assert pools == processes


def test_processes_start_while_the_election_is_read_where_there_are_processors(
    pools: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    early: list[int] = []
    pool = InThisProcess()
    monkeypatch.setattr(room, "start_processes", lambda workers: early.append(workers) or pool)
    engines = {workers: chosen(workers) for workers in (1, 2, 3, 4)}  # of three processors
    assert early == [2, 3]
    with engines[2](Load(9, 0)) as first, engines[2](Load(9, 0)) as second, engines[4](Load(9, 0)) as third:
        assert first is pool
        assert second is not pool
        assert third is not pool
    assert (early, pools) == ([2, 3], [2, 2, 4])


def test_a_pool_that_nobody_came_to_use_ends_with_the_program() -> None:
    code = "from tally.counting.engine import chosen, processors; chosen(min(2, max(2, processors())))"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stdout, done.stderr) == (0, "", "")


@pytest.mark.parametrize(("workers", "processes"), [(1, []), (2, [2]), (5, [5])])
def test_as_many_workers_as_were_asked_for(workers: int, processes: list[int], pools: list[int]) -> None:
    with chosen(workers)(Load(9, 0)):
        assert pools == processes


@pytest.mark.parametrize(("pieces", "processes"), [(0, 1), (1, 1), (3, 3)])
def test_no_process_is_started_that_would_have_nothing_to_do(pieces: int, processes: int, pools: list[int]) -> None:
    with chosen(4)(Load(pieces, 0)):
        assert pools == [processes]


def test_a_cluster_asked_for_is_asked_whatever_the_workers(monkeypatch: pytest.MonkeyPatch, pools: list[int]) -> None:
    asked: list[str] = []

    @contextmanager
    def cluster(address: str) -> Iterator[Executor]:
        asked.append(address)
        yield InThisProcess()

    monkeypatch.setattr(room, "on_cluster", cluster, raising=False)
    with chosen(2, "tcp://a:1")(Load(1, 0)):
        assert (asked, pools) == (["tcp://a:1"], [])


def test_columns_are_not_taken_for_granted() -> None:
    assert Load(1, 1) == Load(1, 1, columnar=False)


@pytest.mark.parametrize(("count", "expected"), [(7, 7), (None, 1)])
def test_how_many_processors_there_are(count: int | None, expected: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "cpu_count", lambda: count)
    monkeypatch.setattr(os, "sched_getaffinity", lambda process: {0: {1, 2, 5}}[process], raising=False)
    assert processors() == 3
    monkeypatch.delattr(os, "sched_getaffinity")
    assert processors() == expected


def doubled(number: int) -> int:
    if number > 90:
        raise ValueError(number)
    return 2 * number


@pytest.mark.parametrize("start", [InThisProcess, lambda: ThreadPoolExecutor(2)])
def test_every_result_is_told_once_and_they_come_in_order(start: Callable[[], Executor]) -> None:
    told: list[int] = []
    with start() as executor:
        assert run(executor, doubled, [(3,), (1,), (2,)], told.append) == [6, 2, 4]
        assert sorted(told) == [2, 4, 6]
        with pytest.raises(ValueError, match="99"):
            run(executor, doubled, [(99,)], told.append)


@pytest.mark.parametrize("pieces", [0, 1, 63, 64, 130, 1100])
def test_many_small_pieces_are_sent_together_and_none_is_lost(pieces: int) -> None:
    told: list[int] = []
    with ThreadPoolExecutor(2) as executor:
        results = run(executor, abs, [(-number,) for number in range(pieces)], told.append)
    assert results == sorted(told) == list(range(pieces))


class Pool(Executor):
    """A pool that only writes down what is asked of it."""

    made: ClassVar[list[Pool]] = []

    def __init__(self, workers: int, context: Any, initializer: Callable[[], None]) -> None:
        self.workers, self.way, self.begins_with = workers, context.get_start_method(), initializer
        self.heard: list[object] = []
        Pool.made.append(self)

    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        self.heard.append(signal.SIGINT in signal.pthread_sigmask(signal.SIG_BLOCK, []))
        return Future()

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        self.heard.append((wait, cancel_futures))


@pytest.fixture
def pool(monkeypatch: pytest.MonkeyPatch) -> type[Pool]:
    monkeypatch.setattr(concurrent.futures, "ProcessPoolExecutor", Pool)
    monkeypatch.setattr(Pool, "made", [])
    return Pool


ENDED = (True, True)  # what is pending is dropped, and no process is left behind


def test_beside_a_thread_processes_start_afresh_while_interrupts_wait_and_are_waited_for(pool: type[Pool]) -> None:
    with ThreadPoolExecutor(1) as threads, threads.submit(in_processes, 3).result() as started:
        assert signal.SIGINT not in signal.pthread_sigmask(signal.SIG_BLOCK, [])
    (one,) = pool.made
    assert started is one
    assert (one.workers, one.way, one.heard) == (3, "spawn", [True, True, True, ENDED])


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux tells of all threads")
def test_a_program_of_one_thread_forks_and_its_processes_have_what_it_has_loaded() -> None:
    program = (
        "import colorsys; from tally.counting.processes import in_processes\n"
        'with in_processes(1) as pool: print(pool.submit(eval, \'"colorsys" in __import__("sys").modules\').result())'
    )
    assert subprocess.run([sys.executable, "-c", program], capture_output=True, check=True).stdout == b"True\n"


def test_after_a_failure_nothing_is_waited_for_but_the_end_of_the_processes(pool: type[Pool]) -> None:
    with pytest.raises(KeyboardInterrupt), in_processes(2):
        raise KeyboardInterrupt
    assert pool.made[0].heard == [True, True, (False, True), ENDED]


def test_a_process_that_dies_is_told(pool: type[Pool]) -> None:
    with pytest.raises(Problems) as refused, in_processes(2):
        raise concurrent.futures.process.BrokenProcessPool
    assert [problem.code for problem in refused.value.problems] == ["T910"]
    assert pool.made[0].heard == [True, True, ENDED]


def test_where_signals_have_no_mask_nothing_is_launched_beforehand(
    pool: type[Pool], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delattr(signal, "pthread_sigmask")
    with in_processes(2):
        assert pool.made[0].heard == []


def test_an_interrupt_that_another_thread_gets_waits_until_all_are_started() -> None:
    go = threading.Event()
    other = threading.Thread(target=lambda: (go.wait(), signal.raise_signal(signal.SIGINT)))
    other.start()  # before the interrupt is blocked here: like a library's thread it blocks nothing
    done = []

    def launch() -> None:
        with processes._interrupts_held_back():
            go.set()
            other.join()
            done.append(True)

    before = signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's background jobs ignore interrupts
    try:
        with pytest.raises(KeyboardInterrupt):
            launch()
    finally:
        signal.signal(signal.SIGINT, before)
    assert done


_SLOW_TO_CLOSE = """
import time, threading
from concurrent.futures import process
from tally.counting.processes import in_processes, start_processes
wakeup, close = process._ThreadWakeup, process._ThreadWakeup.close
def closed_before_it_is_noted(self):
    self._writer.close(); closing.set(); time.sleep(0.3); close(self)
wakeup.close, closing = closed_before_it_is_noted, threading.Event()
try:
    {}
except KeyboardInterrupt:
    pass
closing.wait(1)
"""


@pytest.mark.long
@pytest.mark.parametrize("use", ["with in_processes(2): raise KeyboardInterrupt", "start_processes(2)"])
def test_no_pool_is_still_closing_when_the_program_ends(use: str) -> None:
    """Python then writes to the pool's closed pipe and prints a traceback. The moment is drawn out here."""
    done = subprocess.run([sys.executable, "-c", _SLOW_TO_CLOSE.format(use)], capture_output=True, timeout=120)
    assert (done.returncode, done.stderr) == (0, b"")
