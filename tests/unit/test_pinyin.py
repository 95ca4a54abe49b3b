"""Readings looked up in the text of pypinyin's table are those that the library gives."""

from __future__ import annotations

import pytest
from pypinyin import Style, pinyin

from tally.names import pinyin as ours

CHARACTERS = [*"吕绿略嗯呣重单〇a·𠀀", *map(chr, range(0x3400, 0x9FFF, 97))]


@pytest.mark.parametrize("tones", [False, True])
@pytest.mark.parametrize("table_found", [True, False])
def test_as_the_library_reads(tones: bool, table_found: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    if not table_found:
        monkeypatch.setattr(ours, "_table", bytes)
    for character in CHARACTERS:
        expected = pinyin(character, style=Style.TONE if tones else Style.NORMAL, heteronym=True)[0]
        assert ours.readings.__wrapped__(character, tones=tones) == tuple(expected)
