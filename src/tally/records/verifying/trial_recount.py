"""The stand-alone recount, tried before it is sealed (试运行): who publishes a folder hears first what it says of it.

The program reads more ways of writing a sheet than a script can that people are to read through. No list of those ways
would stay complete, so the script itself is asked.
"""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.records import understood
from tally.records.as_recorded import as_recorded
from tally.records.atomic import write_atomically
from tally.records.publish import RECOUNT, recount_script
from tally.records.store import FILE
from tally.records.verifying.named_inputs import ballot_files


def try_recount(election: Election, record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Run the recount on a record that verifies. Where it disagrees, list the ballots for it as they were read, and say
    what it said (T609, a warning): it may be right."""
    if sum(file.get("ballots", 0) for file in record["inputs"]) > understood.MOST_BALLOTS:
        return []
    said = _objection(folder, election.folder)
    if said or (folder / understood.FILE).exists():  # ballots may have been exchanged in it, with the same sums
        files = ballot_files(record, election.folder, folder)
        piles = understood.piles_as_read(as_recorded(election, record), files)
        write_atomically(folder / understood.FILE, understood.as_csv(election, piles))
    if not said:
        return []
    if still := _objection(folder, election.folder):
        found = say("复核脚本不会说“复核一致”，它说：{said}", said=still)
        remedy = say("公布以前查明这一处，与验算表 proof.xlsx 对照；公布时一并说明")
    else:
        found = say("复核脚本起初说：{said}。已把读成的每一票写在 ballots.csv，它照这份数，一致", said=said)
        remedy = say("把 ballots.csv 与录入表对照，看这一处读得对不对")
    return [warning("T609", RECOUNT, found, remedy)]


def _objection(folder: Path, root: Path) -> str:
    """Return the last line of a recount that does not agree, "" where it does. Nothing in the folder is run."""
    command = [sys.executable, "-I", "-S", "-X", "utf8", "-", str(folder / FILE), str(root)]
    done = subprocess.run(command, input=recount_script(), capture_output=True, check=False)
    last = (done.stdout + done.stderr).decode(errors="replace").strip().rpartition("\n")[2]
    return last if done.returncode else ""
