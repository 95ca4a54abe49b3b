"""Which pages the files of a scanner or telephone hold."""

from __future__ import annotations

from pathlib import Path

from PIL import Image

from tally.scanning.pages import _document, find_pages

PAGE = Image.linear_gradient("L")


def test_a_preview_in_a_photograph_and_a_hidden_file_are_no_pages(tmp_path: Path) -> None:
    PAGE.save(tmp_path / "a.jpg", "MPO", save_all=True, append_images=[PAGE.reduce(2)])
    (tmp_path / "._a.jpg").write_bytes(b"what a Mac leaves on a stick")
    pages, problems = find_pages([str(tmp_path)])
    assert (len(pages), problems) == (1, ())


def test_a_cut_tiff_is_named_and_the_other_files_are_read(tmp_path: Path) -> None:
    PAGE.save(tmp_path / "a.tif", save_all=True, append_images=[PAGE.copy(), PAGE.copy()], compression="tiff_lzw")
    whole = (tmp_path / "a.tif").read_bytes()
    (tmp_path / "b.tif").write_bytes(whole[: len(whole) // 2])
    pages, problems = find_pages([str(tmp_path)])
    assert (len(pages), [problem.code for problem in problems]) == (3, ["T821"])


def test_a_stack_scanned_under_the_name_of_the_last_is_read_anew(tmp_path: Path) -> None:
    for sheets in (2, 3):
        PAGE.save(tmp_path / "scan.pdf", save_all=True, append_images=[PAGE.copy() for _ in range(sheets - 1)])
        assert len(find_pages([str(tmp_path)])[0]) == sheets
    _document.cache_clear()  # closes it
