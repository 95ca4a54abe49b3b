"""A lock keeps out a second holder, be it of the same process, and is free again whatever became of the first."""

from __future__ import annotations

import importlib
import sys
from pathlib import Path

import pytest

from tally.records.locks import locked


@pytest.mark.parametrize("platform", [sys.platform, "win32"])
def test_one_holder_at_a_time(platform: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    importlib.import_module("filelock")  # before it is told of another system
    monkeypatch.setattr(sys, "platform", platform)
    file = tmp_path / "out" / ".lock"
    with pytest.raises(TimeoutError), locked(file, 0), locked(file, 0):
        pass
    with locked(file, 0):
        assert file.is_file()


@pytest.mark.skipif(sys.platform == "win32", reason="links need a privilege there")
def test_a_link_in_its_place_is_not_followed(tmp_path: Path) -> None:
    (tmp_path / ".lock").symlink_to(tmp_path / "elsewhere")
    with pytest.raises(OSError, match="link"), locked(tmp_path / ".lock", 0):
        pass
    assert not (tmp_path / "elsewhere").exists()
