"""The command, run as users run it: its own arguments, folder, environment, streams and exit status."""

from __future__ import annotations

import atexit
import json
import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from threading import Lock
from typing import Any

TALLY = Path(sys.executable).with_name("tally")
_FORKING = Path(__file__).with_name("forking.py")
_ONE_AT_A_TIME = Lock()
_ACCOUNT = re.compile(r"(?m)^(?:表里另外写着这些|.*选举目录里还有这些文件).*\n(?:  .*\n)*")
_TEST = "PYTEST_CURRENT_TEST"


@dataclass(frozen=True)
class Run:
    """What a command came to. The `account` of unused words is kept out of `err`: it quotes them all, so that a test of
    which ones are warned of could not fail."""

    status: int
    out: str
    err: str
    account: str = ""

    @property
    def json(self) -> Any:
        return json.loads(self.out)

    @property
    def codes(self) -> set[str]:
        """Codes of the problems that a --json command refused with."""
        return {problem["code"] for problem in self.json["problems"]}

    @property
    def findings(self) -> list[Any]:
        """Problems of `verify` and `seal --check`, but for the files sealed along, which honest folders have too."""
        return [one for one in self.json["problems"] if (one["code"], one["severity"]) != ("T867", "info")]


def tally(*arguments: object, cwd: Path | None = None, stdin: bytes = b"", **environment: str) -> Run:
    """Run `tally`; a traceback fails the test whatever else happens.

    Where the environment says something to Python itself, and where there is no fork, the installed script runs.
    """
    words = [str(argument) for argument in arguments]
    anew = any(name.startswith("PYTHON") for name in environment) or not hasattr(os, "fork")
    run = _installed if anew else _forked
    done = run(words, str(cwd or Path.cwd()), stdin, {**os.environ, **environment})
    assert "Traceback" not in done.err + done.out, done.err
    assert "T909" not in done.err, done.err
    return Run(done.status, done.out, _ACCOUNT.sub("", done.err), "".join(_ACCOUNT.findall(done.err)))


def count_by_hand(*arguments: object, cwd: Path | None = None) -> Run:
    """Run `tally count … --json`; where it asks how many ballots were collected, people have counted those entered."""
    run = tally("count", *arguments, "--json", cwd=cwd)
    asked = run.json["problems"] if run.status == 1 else ()
    entered = [re.search(r"录入(\d+)张", problem["found"]) for problem in asked if problem["code"] == "T507"]
    contests = [problem["place"].rpartition(" › ")[2] for problem in asked if problem["code"] == "T507"]
    numbers = [f"--collected={contest}={found[1]}" for contest, found in zip(contests, entered, strict=True) if found]
    return tally("count", *arguments, "--json", *numbers, cwd=cwd) if numbers else run


def _installed(arguments: list[str], cwd: str, stdin: bytes, environment: dict[str, str]) -> Run:
    done = subprocess.run(
        [str(TALLY), *arguments], cwd=cwd, input=stdin, capture_output=True, check=False, env=environment
    )
    return Run(done.returncode, done.stdout.decode("utf-8"), done.stderr.decode("utf-8"))


def _forked(arguments: list[str], cwd: str, stdin: bytes, environment: dict[str, str]) -> Run:
    with tempfile.TemporaryDirectory() as folder, _ONE_AT_A_TIME:
        streams = {name: str(Path(folder) / name) for name in ("in", "out", "err")}
        for name, path in streams.items():
            Path(path).write_bytes(stdin if name == "in" else b"")
        tests = environment.get(_TEST, "").partition("::")[0]
        request = {"arguments": arguments, "cwd": cwd, "environment": {**environment, _TEST: tests}, **streams}
        status = _server().run(request)
        return Run(status, *(Path(streams[name]).read_bytes().decode("utf-8") for name in ("out", "err")))


class _Server:
    """The Python of `forking.py`. Another environment, or another file of tests, gets a new child of it."""

    def __init__(self) -> None:
        command = [sys.executable, str(_FORKING)]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self._environment: dict[str, str] | None = None
        atexit.register(self._process.communicate)

    def run(self, request: dict[str, Any]) -> int:
        if self._environment not in (None, request["environment"]):
            self._ask("")
        self._environment = request["environment"]
        return self._ask(json.dumps(request))

    def _ask(self, line: str) -> int:
        assert self._process.stdout
        print("", line, file=self._process.stdin, flush=True)
        return int(self._process.stdout.readline())


_server = cache(_Server)
