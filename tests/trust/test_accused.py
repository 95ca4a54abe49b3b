"""Of what honest people do with a folder nothing untrue is said."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from building import HEADER, NAMES, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import tally
from tally.records import journal
from tally.records.afterwards.after_the_count import corrected_elsewhere
from tally.records.corrected.corrections import corrections
from tally.records.sampling.audit import TITLE
from tally.records.store import read_record
from trust.test_answers import ANNOUNCEMENT, announce, said
from trust.test_corrections import TEN, B, numbered
from trust.test_later_votes import answer, code

pytestmark = pytest.mark.long

RULING = (
    '[[ruling]]\ncontest = "committee"\nballot = 2\ncolumn = "甲一"\nread_as = "oppose"\nby = "甲"\nreason = "乙"\n'
)


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory) -> Path:
    town = a_whole_folder(tmp_path_factory.mktemp("corrected") / "town")
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*[B] * 5, *TEN[5:])})
    announce(town)
    announce(town, B)
    for words in ("export --format csv,ballots", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    return town


@pytest.fixture
def town(corrected: Path, tmp_path: Path) -> Path:
    return shutil.copytree(corrected, tmp_path / "town")


def earlier(town: Path) -> Path:
    return next(town.glob("out/replaced/*/result.json"))


def recount(town: Path) -> int:
    return subprocess.run(
        [sys.executable, "-S", "out/recount.py"], cwd=town, capture_output=True, check=False
    ).returncode


def saved(path: Path) -> None:
    with ZipFile(path, "a") as book:
        book.comment = b"saved"


def test_own_tables_and_running_text_are_no_ballots(town: Path) -> None:
    head = ("票号", *NAMES[:4])
    a_workbook(town / "样本.xlsx", {"党委委员": [(TITLE,), head, (2,), (5,)]})
    for name in ("figures.csv", "ballots.csv", "proof.xlsx"):
        shutil.copy(town / "out" / name, town / f"公开{name}")
    (town / "记事.txt").write_text("上午,开会\n下午,票号3作废\n", "utf-8")
    (town / "名单.txt").write_text(f"候选人\n{','.join(NAMES[:4])}\n下午开会\n", "utf-8")
    (town / "补录.txt").write_text(f"{','.join(head)}\n11,○,○,甲,×\n", "utf-8")
    for name in ("ballots.xlsx", "candidates.xlsx"):
        os.utime(town / name, (0, 0))
    found = corrected_elsewhere(read_record(town / "out/result.json"), town)
    assert [one.place for one in found if one.code == "T873"] == ["补录.txt"]


def test_a_contest_under_another_id_keeps_its_ballots_and_rulings(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "rulings.toml").write_text(RULING, "utf-8")
    announce(tmp_path, B)
    for path in tmp_path.glob("*.toml"):
        path.write_text(path.read_text("utf-8").replace('"committee"', '"dw"'), "utf-8")
    announce(tmp_path)
    paper, notice = (tmp_path / ANNOUNCEMENT).read_text("utf-8"), tally("diff", cwd=tmp_path).out
    assert [words in paper for words in ("选票没有改动", "committee→dw", "撤回")] == [True, True, False]
    assert [words in notice for words in ("10张选票都没有改动", "committee→dw", "甲一")] == [True, True, False]


def test_replaced_ballots_that_were_saved_in_their_archive(town: Path, tmp_path: Path) -> None:
    shutil.unpack_archive(earlier(town).with_name("counted.zip"), tmp_path / "counted")
    saved(tmp_path / "counted/ballots.xlsx")
    shutil.make_archive(str(earlier(town).with_name("counted")), "zip", tmp_path / "counted")
    assert answer(town, "verify")[1] & {"T635", "T693", "T859"} == {"T635", "T859"}
    assert "每个数都与记录相同" in said(town, str(earlier(town)))


def test_originals_that_were_packed_again_with_their_folder(town: Path, tmp_path: Path) -> None:
    shutil.unpack_archive(town / "out/counted.zip", tmp_path / "counted")
    shutil.make_archive(str(town / "out/counted"), "zip", tmp_path, "counted")
    saved(town / "ballots.xlsx")
    assert (answer(town, "verify")[1], recount(town)) == ({"T635", "T860"}, 0)


def test_a_ruling_after_the_seal_does_not_overrule_what_was_signed(town: Path) -> None:
    (town / "rulings.toml").write_text(RULING, "utf-8")
    told = said(town)
    assert [words in told for words in ("不符", "没有读这个文件。用留存的原件", "以重新计票为准")] == [
        True,
        True,
        False,
    ]


def test_the_present_record_is_no_rival_of_the_one_it_replaced(town: Path) -> None:
    assert answer(town, "verify", earlier(town)) == (0, {"T691"})


def test_papers_sorted_into_a_folder_are_still_the_programs(town: Path) -> None:
    (town / "out/已签字").mkdir()
    moved = Path(shutil.move(town / ANNOUNCEMENT, town / "out/已签字"))
    assert answer(town, "verify") == (0, {"T635", "T884"})
    moved.write_text("丁四当选", "utf-8")
    assert "T865" in answer(town, "verify")[1]


def test_a_record_that_is_damaged_or_out_of_its_place(town: Path) -> None:
    (town / "out/result.json").write_text("{", "utf-8")
    assert "副本里启封" in said(town)
    for path in list(town.glob("out/*")):
        shutil.move(path, town)
    assert "放回 out/" in said(town)


def test_an_export_saved_as_gbk_is_neither_changed_nor_the_same_file(town: Path) -> None:
    path = town / "out/ballots.csv"
    path.write_bytes(path.read_text("utf-8-sig").encode("gbk", "replace"))
    assert "1个另有说明" in tally("seal", "--check", cwd=town).out


def test_the_script_reads_a_record_with_escaped_letters(town: Path) -> None:
    path = town / "out/result.json"
    path.write_text(json.dumps(read_record(path), indent=4), "utf-8")
    assert recount(town) == 0


def test_a_lost_journal_undoes_no_correction(town: Path) -> None:
    (town / "out/journal.jsonl").unlink()
    told = said(town, code(town), earlier(town).parent.name) + tally("diff", cwd=town).err
    assert [words in told for words in ("重新计票以前的码", "没有更正", "没有这个码")] == [True, False, False]


def test_the_hash_of_a_lost_manifest_is_known(town: Path) -> None:
    digest = sha256((town / "out/seal.json").read_bytes()).hexdigest()
    (town / "out/seal.json").unlink()
    assert answer(town, "verify", digest)[1] & {"T632", "T861"} == {"T632"}


def test_a_hash_is_typed_with_the_name_before_it(town: Path) -> None:
    assert answer(town, "verify", "ballots.xlsx", sha256((town / "ballots.xlsx").read_bytes()).hexdigest())[0] == 0


def test_a_record_deleted_before_the_recount_was_corrected_all_the_same(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path), TEN[0])
    old = code(tmp_path)
    (tmp_path / "out/result.json").unlink()
    announce(tmp_path, B)
    assert f"{old} 改为" in (tmp_path / ANNOUNCEMENT).read_text("utf-8")
    assert answer(tmp_path, "verify", old) == (1, {"T862", "T697"})  # its ballots lie there without it
    assert "从备份取回" in tally("diff", cwd=tmp_path).err


def test_the_ballots_of_a_deleted_record_are_kept(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path), TEN[0])
    there, ballots = tmp_path / "out/replaced" / code(tmp_path), (tmp_path / "out/counted.zip").read_bytes()
    backup = (tmp_path / "out/result.json").rename(tmp_path / "backup")
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": numbered(B, *TEN[1:])})
    assert "记录不在了" in tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (there / "counted.zip").read_bytes() == ballots
    backup.rename(there / "result.json")
    assert "票号1" in tally("diff", cwd=tmp_path).out


def test_a_contest_and_officers_that_were_added_change_no_ballot(tmp_path: Path) -> None:
    announce(a_whole_folder(tmp_path), B)
    settings = (tmp_path / "election.toml").read_text("utf-8")
    added = settings[settings.index("[[contest]]") :].split("\n[")[0]
    added = added.replace("committee", "discipline").replace("党委", "纪委").replace("candidates.", "others.")
    (tmp_path / "election.toml").write_text(f'{settings}\n{added}\n[officers]\ncounters = ["罗白云"]\n', "utf-8")
    names = ("赵一", "钱二", "孙三", "李四")
    a_workbook(tmp_path / "others.xlsx", {"纪委委员": [("姓名",), *zip(names, strict=True)]})
    sheets = {"党委委员": numbered(B, *TEN[1:]), "纪委委员": [("票号", *names), *numbered(*TEN)[1:]]}
    a_workbook(tmp_path / "ballots.xlsx", sheets)
    announce(tmp_path)
    paper = (tmp_path / ANNOUNCEMENT).read_text("utf-8")
    assert all(words in paper for words in ("选票没有改动", "→党委委员、纪委委员", "→罗白云"))


def test_a_damaged_earlier_record_leaves_the_recount(town: Path) -> None:
    earlier(town).write_text("{", "utf-8")
    told = said(town)
    assert [words in told for words in ("out/replaced/", "没有出入", "T693")] == [True, True, False]


def test_what_was_collected_is_a_setting_and_what_follows_is_none(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": numbered(*["○×××"] * 10)})
    tally("count", "ballots.xlsx", cwd=tmp_path)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": numbered(*["○○××"] * 9)})
    tally("count", "ballots.xlsx", "--collected", "9", cwd=tmp_path)
    _, _, *settings, result = map(str, corrections(tmp_path / "out", read_record(tmp_path / "out/result.json")))
    assert settings == ["改过的设置：党委委员的“收回” 10→9。"]
    assert result.endswith("不再当选的：没有；新当选的：乙二。")


def test_words_added_beside_the_ballots_leave_them_unchanged(town: Path) -> None:
    for cell, value, unchanged in (("A14", "注：存档", True), ("B2", "？", False)):
        book = load_workbook(town / "ballots.xlsx")
        book["党委委员"][cell] = value
        book.save(town / "ballots.xlsx")
        assert ("T607" in said(town), "逐张读下来，10张选票没有变化" in said(town)) == (True, unchanged)


def test_a_paper_that_was_saved_does_not_vouch_for_its_namesake_beside_the_folder(town: Path) -> None:
    name = Path(ANNOUNCEMENT).name
    shutil.copy(town / ANNOUNCEMENT, town / "out" / f"抄 {name}")
    (town / f"抄 {name}").write_text("丁四当选", "utf-8")
    places = {one["place"] for one in tally("verify", "--json", cwd=town).findings}
    assert places >= {f"out/抄 {name}", f"抄 {name}"}


@pytest.mark.parametrize(("removed", "told"), [(ANNOUNCEMENT, "不在了"), ("out/replaced/seal-*", "没有这个码")])
def test_what_was_taken_away_between_two_seals(town: Path, removed: str, told: str) -> None:
    signed = sha256((town / "out/seal.json").read_bytes()).hexdigest()
    tally("seal", "--reopen", "--by=主席团", "--reason=整理", cwd=town)
    next(town.glob(str(removed))).unlink()
    assert tally("seal", cwd=town).status == 0
    assert told in said(town, signed)


def test_the_notice_of_a_correction_has_the_reason_for_which_the_seal_was_opened(town: Path) -> None:
    assert "票号3录错" not in tally("diff", cwd=town).out
    tally("seal", "--reopen", "--by=主席团", "--reason=票号3录错", cwd=town)
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*TEN)})
    tally("count", "ballots.xlsx", cwd=town)
    assert "更正的理由：票号3录错\n决定更正的是：主席团" in tally("diff", cwd=town).out


def test_the_script_knows_a_time_that_was_saved_with_fewer_digits(tmp_path: Path) -> None:
    def typed(time: float) -> None:
        rows = [(*row, time if at else "录入时间") for at, row in enumerate(ballot_rows(["○○○×"] * 10, HEADER[:5]))]
        a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})

    a_whole_folder(tmp_path)
    typed(46346.42361111111)
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0
    for time, status in ((46346.4236111111, 0), (46346.5, 1)):
        typed(time)
        assert recount(tmp_path) == status


def test_a_saved_workbook_is_known_without_its_original(town: Path) -> None:
    (town / "out/counted.zip").unlink()
    saved(town / "ballots.xlsx")
    assert answer(town, "verify")[0] == 0
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*reversed(TEN))})
    assert "T607" in answer(town, "verify")[1]


def test_rows_sorted_and_filtered_are_hidden_and_no_more(town: Path) -> None:
    book = load_workbook(town / "ballots.xlsx")
    sheet = book["党委委员"]
    for first, last in zip(sheet[2], sheet[11], strict=True):
        first.value, last.value = last.value, first.value
    sheet.row_dimensions[5].hidden = True
    book.save(town / "ballots.xlsx")
    assert "（党委委员）；ballots.xlsx 各行的次序不是计票时的；只是有1行被筛选或隐藏了，打开时看不到：第5行" in said(
        town
    )


def test_an_earlier_code_is_answered_with_the_ballots_that_changed(town: Path) -> None:
    assert re.search("与现在的相比，当选人[^票]*[得不].*党委委员 票号", said(town, earlier(town).parent.name))


@pytest.mark.parametrize(("ruled", "told"), [((), "得票和当选人都相同"), ((1, 2, 3, 4, 5), "当选人不同")])
def test_unchanged_ballots_are_not_said_to_be_an_unchanged_result(
    ruled: tuple[int, ...], told: str, town: Path
) -> None:
    signed = read_record(town / "out/result.json")["check_code"]
    tally("seal", "--reopen", "--by=主席团", "--reason=重数", cwd=town)
    saved(town / "ballots.xlsx")
    (town / "rulings.toml").write_text("".join(ruling(number, "", "void") for number in ruled), "utf-8")
    tally("count", "ballots.xlsx", cwd=town)
    assert f"与现在的相比，{told}；党委委员：10张选票都没有改动" in said(town, signed)


def test_a_damaged_line_of_the_journal_sets_no_clock_back(town: Path) -> None:
    lines = town / "out" / journal.FILE
    lines.write_bytes(lines.read_bytes()[:-40])
    assert "T922" not in answer(town, "journal", "--check")[1]


def test_a_folder_named_like_the_code_does_not_answer_for_the_one_round_it(town: Path, tmp_path: Path) -> None:
    signed = read_record(town / "out/result.json")["check_code"]
    for name in (signed, signed[:4]):
        shutil.copytree(shutil.copytree(town, tmp_path / name, ignore=shutil.ignore_patterns(signed)), town / name)
    (town / ANNOUNCEMENT).write_text("丁四当选", "utf-8")
    assert answer(town, "verify", signed)[0] == answer(town, "verify", *signed.split("-"))[0] == 1
    assert answer(town, "verify", f"./{signed}")[0] == 0


def test_how_the_signs_were_read_stands_where_the_reader_looks(tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path) / "election.toml"
    legend = 'legend = { approve = ["○", ""], oppose = ["×"], abstain = ["△"] }'
    settings.write_text(settings.read_text("utf-8").replace('legend = "L1"', legend), "utf-8")
    for words in ("count ballots.xlsx", "report --only D22 --format txt"):
        tally(*words.split(), cwd=tmp_path)
    script = subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, capture_output=True, check=False)
    assert "空白 赞成" in script.stdout.decode()
    assert "赞成 ○、空白" in said(tmp_path)
    assert "赞成 ○、空白" in (tmp_path / ANNOUNCEMENT).read_text("utf-8")


def test_no_name_in_a_folder_steers_the_terminal(town: Path) -> None:
    wipe = "\x1b[2J相符"
    record = town / "out/result.json"
    record.write_text(record.read_text("utf-8").replace('"title": "', f'"title": {json.dumps(wipe)[:-1]}'), "utf-8")
    script = subprocess.run([sys.executable, "out/recount.py"], cwd=town, capture_output=True, check=False)
    assert (b"\x1b" in script.stdout, "[2J相符" in script.stdout.decode()) == (False, True)
    assert "�[2J" in said(town, wipe)


def test_who_let_the_seal_be_opened_is_sealed_too(town: Path, tmp_path: Path) -> None:
    other = shutil.copytree(town, tmp_path / "other")
    for folder, by in ((town, "主席团"), (other, "丁四")):
        tally("seal", "--reopen", f"--by={by}", "--reason=更正", cwd=folder)
        assert tally("seal", cwd=folder).status == 0
    assert "T861" in answer(other, "verify", sha256((town / "out/seal.json").read_bytes()).hexdigest())[1]
    lines = journal.read(town / "out")
    acts = (journal.Act(one["act"], one["inputs"], one["details"] | {"by": "丁四"}) for one in lines)
    (town / "out" / journal.FILE).unlink()
    journal.append(town / "out", [*acts])
    assert "谁批准启封" in said(town)


@pytest.mark.skipif(sys.platform == "win32", reason="links need a privilege there")
def test_a_link_to_a_folder_is_named(town: Path, tmp_path: Path) -> None:
    (tmp_path / "elsewhere").mkdir()
    (town / "更正后的结果").symlink_to(tmp_path / "elsewhere")
    assert "更正后的结果\n    这是指向别处的链接" in said(town)
    tally("seal", "--reopen", "--by=主席团", "--reason=更正", cwd=town)
    assert tally("seal", cwd=town).status == 0


def test_originals_that_a_reader_unpacked_are_known_and_no_others(town: Path) -> None:
    with ZipFile(town / "out/counted.zip") as kept:
        kept.extract("ballots.xlsx", town / "out/counted")
    assert "与计票时的原件完全相同" in said(town)
    a_workbook(town / "out/counted/ballots.xlsx", {"党委委员": numbered(*TEN[::-1])})
    assert "不是程序写的" in said(town)


def test_ballots_outside_the_folder(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    (town / "ballots.xlsx").rename(tmp_path / "ballots.xlsx")
    tally("count", "../ballots.xlsx", cwd=town)
    assert "T606" in tally("seal", cwd=town).err
    (tmp_path / "ballots.xlsx").unlink()
    assert "用留存的原件重数，与记录没有出入" in said(town)


def test_papers_and_exports_put_out_after_the_seal_are_not_of_unknown_origin(town: Path) -> None:
    for words in ("report --only D22 --format txt --out 重印", "export --format csv --out 公开"):
        assert tally(*words.split(), cwd=town).status == 0
    answer = said(town)
    assert ("日志说是用--out打印、导出的" in "".join(answer.split()), "核对它从哪里来" in answer) == (True, False)
    (town / "重印" / "另一份.txt").write_text("丁四当选", "utf-8")
    assert "核对它从哪里来" in said(town)


def test_the_script_names_an_export_that_ends_inside_a_sign(town: Path) -> None:
    text = (town / "out/ballots.csv").read_text("utf-8")
    (town / "out/ballots.csv").write_text(text[: text.rindex(",赞成") + 2], "utf-8")
    done = subprocess.run([sys.executable, "-S", "out/recount.py"], cwd=town, capture_output=True, check=False)
    assert (done.returncode, "out/ballots.csv" in done.stdout.decode()) == (1, True)
