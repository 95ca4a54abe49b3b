"""What a command has recorded, as JSON holds it: whoever prints, compares or verifies only reads it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Record = Mapping[str, Any]  # 计票记录 (result.json), or the record of a step before the vote
Part = Mapping[str, Any]  # one table inside a record, most often a contest's
