"""Whatever a seal does not hold is named, and none of it makes an honest folder false."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from building import a_whole_folder
from running import tally
from tally.records import journal
from trust.test_answers import announce, said

pytestmark = pytest.mark.long

MAC, FORGED = b"\x00\x05\x16\x07" + bytes(20), "丁四9票当选".encode()


@pytest.fixture(scope="module")
def sealed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    town = a_whole_folder(tmp_path_factory.mktemp("sealed") / "town")
    assert tally("report", "--only", "D4,D6", "--format", "txt", cwd=town).status == 0
    announce(town)
    assert tally("seal", cwd=town).status == 0
    return town


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    return shutil.copytree(sealed, tmp_path / "town")


def named(town: Path) -> set[str]:
    verified, checked = (tally(*words, "--json", cwd=town) for words in (["verify"], ["seal", "--check"]))
    assert (verified.status, verified.findings, checked.status) == (0, [], 0)
    places = [{one["place"] for one in run.json["problems"]} for run in (verified, checked)]
    assert places[0] == places[1]
    return places[0]


def test_an_untouched_folder_has_nothing_to_name_however_often_it_is_verified(town: Path) -> None:
    assert named(town) == named(town) == set()


def test_what_passes_for_a_program_s_file_is_named(town: Path) -> None:
    files = {
        "out/._更正公布单.txt": MAC + FORGED,
        "Thumbs.db": FORGED,
        "out/.DS_Store": FORGED,
        ".ding-si-won.lock": b"",
        "~$公布单.doc": b"\x05\0" + FORGED,
        "out/.journal.lock": FORGED,
        "out/seal.json.sig": FORGED,
        "丁四当选.lock/.a.lock.db": b"",
        "entry/更正.json": FORGED,
    }
    for name, content in files.items():
        (town / name).parent.mkdir(exist_ok=True)
        (town / name).write_bytes(content)
    (town / "out/更正：丁四9票当选").mkdir()
    assert named(town) == {*[*files][:-2], "丁四当选.lock/", "entry/", "out/更正：丁四9票当选/"}


def test_a_copy_from_a_mac_is_said_in_short(town: Path) -> None:
    files = list((town / "out").iterdir())
    (town / "__MACOSX/out").mkdir(parents=True)
    for path in files:
        for folder in ("out", "__MACOSX/out"):
            (town / folder / f"._{path.name}").write_bytes(MAC)
    assert named(town) == {"__MACOSX/", f"out/._* ×{len(files)}"}


def test_words_in_the_journal_after_the_seal_are_named(town: Path) -> None:
    assert journal.append(town / "out", [journal.Act("verified", {}, {"reason": FORGED.decode()})]) is None
    number = journal.length(town / "out")
    assert named(town) == {f"journal.jsonl › {number}行"}


def test_a_second_line_of_the_same_seal_covers_nothing(town: Path) -> None:
    seal = {"manifest": journal.sha256(town / "out/seal.json")}
    acts = [journal.Act("reopened", {}, seal | {"reason": FORGED.decode()}), journal.Act("sealed", {}, seal)]
    assert journal.append(town / "out", acts) is None
    reopened = journal.length(town / "out") - 1
    assert f"journal.jsonl › {reopened}行" in said(town)


@pytest.mark.parametrize("entry", [{"说明": {}}, {"D22-丁四当选.txt": {}}, {"D4.txt": {"says": "丁四当选"}}])
def test_words_sealed_in_the_index_of_papers_are_quoted(entry: dict[str, object], town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    index = town / "out/papers.json"
    index.write_text(json.dumps(json.loads(index.read_bytes()) | entry), "utf-8")
    assert "T697  papers.json" in said(town)
