"""The desk as people use it: started by its command, typed at by keys in a real browser."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from openpyxl import load_workbook

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
PATIENCE = 15_000  # milliseconds; on a busy machine a page takes its time


class Started:
    """A desk that runs, and the addresses that it printed."""

    def __init__(self, folder: Path, *options: str) -> None:
        line = [sys.executable, "-m", "tally", "desk", "--election", str(folder), "--json", *options]
        self.process = subprocess.Popen(line, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env={**os.environ})
        assert self.process.stdout is not None
        self.folder, said = folder, self.process.stdout.readline()
        assert said.startswith(b'{"desk"'), said + b"".join(self.process.communicate())
        self.addresses: dict[str, Any] = json.loads(said)

    def entry(self, contest: str, typist: str = "甲") -> str:
        return str(self.addresses["entry"][contest][typist])

    def stop(self, how: signal.Signals = signal.SIGINT) -> tuple[int, str]:
        """End the desk; return its exit status and what it said."""
        self.process.send_signal(how)
        _, err = self.process.communicate(timeout=PATIENCE)
        return self.process.returncode, err.decode()


def few(congress: Path, voters: int = 3) -> Path:
    """Let as many people vote as there are ballots to type here."""
    file = congress / "election.toml"
    text = file.read_text(encoding="utf-8").replace("152", str(voters)).replace("148", str(voters))
    only_one, _, rest = text.partition('[[contest]]\nid            = "discipline"')
    file.write_text(only_one + rest[rest.index("[officers]") :], encoding="utf-8")
    return congress


def wait_for(page: Any, name: str, value: object) -> None:
    """Wait until the page says that so many ballots are kept (`saved`), or which one is next."""
    # the first figures come with the page, before its script listens to keys
    said = "([name, value]) => document.readyState === 'complete' && document.body.dataset[name] === value"
    page.wait_for_function(said, arg=[name, str(value)], timeout=PATIENCE)


def type_ballot(page: Any, number: int, keys: Sequence[str]) -> None:
    """Press keys for a ballot and wait until it is kept."""
    for key in keys:
        press(page, key)
    wait_for(page, "saved", number)


def press(page: Any, key: str) -> None:
    """Press a key, or type a name where one is asked for."""
    if len(key) > 1 and not key.isascii():
        page.locator("#asked").wait_for(timeout=PATIENCE)
        page.keyboard.insert_text(key)
    else:
        page.keyboard.press(key)


# What becomes of a request, as the page's script learns it: a broken connection is a `fetch` that throws.
FATES = {
    "lost": "throw new TypeError('Failed to fetch')",
    "unanswered": "await send(); throw new TypeError('Failed to fetch')",
    "held": "await new Promise((release) => (window.release = release)); return send()",
}


def next_request(page: Any, fate: str) -> None:
    """Let the page's next request be `lost`, arrive `unanswered`, or be `held` until `release()` is called in it.

    Not by `page.route`: switched on in a page that is open, it now and then lets a request pass unseen.
    """
    page.evaluate(f"""() => {{
        const real = window.fetch;
        window.fetch = async (...request) => {{
            window.fetch = real;
            const send = () => fetch(...request);
            {FATES[fate]};
        }};
    }}""")


MARKS = {"○": "", "赞成": "", "×": "oppose", "不赞成": "oppose", "反对": "oppose", "弃权": "blank", "": "blank",
         "√": "*1", "○×": "*2", "?": "*3"}  # fmt: skip
VOID = ("无法辨认", "非本次选票", "有记号", "破损", "其他")


def ballots_of(path: Path, office: str) -> Iterator[list[str]]:
    """Yield the keys for each ballot of a workbook, as somebody types them who sees the paper."""
    from tally.domain.legend import fold

    headings, *rows = load_workbook(path)[office].iter_rows(values_only=True)
    first_name = headings.index("另选他人1")
    for row in rows:
        marks = [MARKS[fold(str(cell or ""))] for cell in row[1:first_name]]
        blank = marks.count("blank") > len(marks) / 2
        keys = ["0"] if blank else []
        for at, mark in enumerate(marks, start=1):
            if mark.startswith("*"):
                keys += ["*", str(at), mark[1]]
            elif mark == ("" if blank else "oppose"):
                keys.append(str(at))
            elif blank and mark == "oppose":
                raise ValueError("no ballot of the sample is mostly blank and has a ×")
        if not blank and "blank" in marks:
            keys += [".", *(str(at) for at, mark in enumerate(marks, start=1) if mark == "blank")]
        written = dict(zip(headings[first_name:], row[first_name:], strict=True))
        for position in (1, 2):
            if name := written[f"另选他人{position}"]:
                keys += ["+", name, *([] if written[f"另选他人{position}符号"] else ["*"]), "Enter"]
        if written["整票无效"]:
            keys += ["/", str(VOID.index(written["整票无效"]) + 1)]
        chosen = marks.count("") + sum(bool(written[f"另选他人{position}符号"]) for position in (1, 2))
        yield [*keys, "Enter", *(str(chosen) if "/" not in keys and chosen > SEATS[office] else "")]


SEATS = {"党委委员": 7, "纪委委员": 5}
