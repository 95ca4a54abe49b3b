"""The two bodies that a Party congress elects (两委), as a new folder and a trial count call them."""

from __future__ import annotations

from tally.domain.election import Contest
from tally.domain.kinds import Kind

BODIES = (Contest("committee", "党委委员", Kind.DW, 7, ()), Contest("discipline", "纪委委员", Kind.JW, 5, ()))
