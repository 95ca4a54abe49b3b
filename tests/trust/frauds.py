"""What somebody could do to a published folder to make it elect another, and which means of checking it tells.

`python tests/trust/frauds.py` tries each and writes the table into docs/assurance.md.
"""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any
from zipfile import ZipFile

sys.path.insert(0, str(Path(__file__).parents[1]))

import openpyxl
from openpyxl.comments import Comment
from openpyxl.styles import Alignment, Border, Font, GradientFill, PatternFill, Side
from openpyxl.worksheet.datavalidation import DataValidation

from building import a_whole_folder, a_workbook, ballot_rows
from office import saved_as
from running import tally
from tally.domain.check_code import canonical, check_code, figure_code
from trust.test_what_papers_show import ANOTHER, IN_LISTS, LETTERS, LINES, rewritten

PAGE = Path(__file__).parents[2] / "docs" / "assurance.md"
MEANS = ("独立脚本", "验算表", "`tally verify`", "`tally seal --check`", "纸上的码")
LIST = "out/D12-当选名单.docx"
OTHERWISE = ("×○○○", *("○○○×",) * 5, *("○○×○",) * 3, "×○○○")


def in_text(name: str, old: str, new: str) -> Callable[[Path], None]:
    """Change a text file with an editor."""

    def change(folder: Path) -> None:
        (path,) = folder.glob(name)
        text = path.read_text("utf-8")
        assert old in text, (name, old)
        path.write_text(text.replace(old, new), "utf-8")

    return change


def in_cell(
    name: str, sheet: int, cell: str, value: object = None, form: str = "", note: str = ""
) -> Callable[[Path], None]:
    """Change a cell with a spreadsheet program: its value, its format, or a comment on it."""

    def change(folder: Path) -> None:
        book = openpyxl.load_workbook(folder / name)
        target = book.worksheets[sheet][cell]
        if form:
            target.number_format = form
        elif note:
            target.comment = Comment(note, "甲")
        else:
            target.value = value  # type: ignore[assignment]
        book.save(folder / name)

    return change


def the_record(folder: Path, *, code: bool) -> None:
    """Elect another in the record by rulings nobody made, with its check code made anew or not."""
    path = folder / "out" / "result.json"
    record = json.loads(path.read_bytes())
    contest = record["contests"][0]
    kept = record["check_code"]
    for ballot in ("1", "2", "3"):
        for name, mark in (("丙三", "oppose"), ("丁四", "approve")):
            ruling = {"contest": "committee", "ballot": ballot, "column": name, "read_as": mark, "file": ""}
            record["rulings"].append({**ruling, "by": "样例", "reason": "看清了"})
    contest["candidates"][2] |= {"approve": 4, "oppose": 6, "elected": False}
    contest["candidates"][3] |= {"approve": 6, "oppose": 3, "elected": True}
    contest["outcome"]["elected"] = ["甲一", "乙二", "丁四"]
    contest["figure_code"] = figure_code(contest)
    path.write_bytes(canonical({**record, "check_code": check_code(record) if code else kept}))


def everything(folder: Path) -> None:
    """Change the ballots, and make all that the program makes anew from them."""
    shutil.rmtree(folder / "out")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(OTHERWISE)})
    publish(folder)


def publish(folder: Path) -> None:
    """Count, print and seal."""
    assert tally("count", "ballots.xlsx", "--quiet", cwd=folder).status in (0, 3)
    assert tally("report", "--only", "D6,D11,D12,D22", "--format", "txt", "--quiet", cwd=folder).status == 0
    assert tally("report", "--only", "D12", "--format", "docx", "--quiet", cwd=folder).status == 0
    assert tally("seal", "--quiet", cwd=folder).status == 0


def in_word(name: str, part: str, old: str, new: str) -> Callable[[Path], None]:
    """Change one part of a Word file, as its dialogues for styles, headers and lists do."""

    def change(folder: Path) -> None:
        (path,) = folder.glob(name)
        path.write_bytes(rewritten(path.read_bytes(), {f"word/{part}.xml": (old, new)}))

    return change


def in_book(name: str, change: Callable[[Any], object]) -> Callable[[Path], None]:
    """Change a workbook outside its cells."""

    def changed(folder: Path) -> None:
        book = openpyxl.load_workbook(folder / name)
        change(book.worksheets[0])
        book.save(folder / name)

    return changed


def a_header(sheet: Any) -> None:
    """Write above every printed page who is said to be elected."""
    sheet.oddHeader.center.text = "当选：丁四"


def a_hint(sheet: Any) -> None:
    """Let a text open beside a cell that somebody looks at."""
    hint = DataValidation(showInputMessage=True, prompt="当选：丁四")
    hint.add("C2")
    sheet.add_data_validation(hint)


def a_font_of_signs(sheet: Any) -> None:
    """Set a mark in a font that has another glyph in its place."""
    sheet["E2"].font = Font(name="MT Extra")


def in_form(**form: object) -> Callable[[Path], None]:
    """Give a mark among the ballots another font, fill, border or alignment."""
    return in_book("ballots.xlsx", lambda sheet: [setattr(sheet["D2"], *one) for one in form.items()])


def flat_rows(sheet: Any) -> None:
    """Squeeze every row that has no height of its own."""
    sheet.sheet_format.defaultRowHeight, sheet.sheet_format.customHeight = 1, True


def in_parts(name: str, old: str, new: str) -> Callable[[Path], None]:
    """Replace what a pattern finds first in each part of an office file."""

    def change(folder: Path) -> None:
        with ZipFile(folder / name) as package:
            parts = {part: package.read(part) for part in package.namelist()}
        assert any(re.search(old.encode(), content) for content in parts.values()), old
        with ZipFile(folder / name, "w") as package:
            for part, content in parts.items():
                package.writestr(part, re.sub(old.encode(), new.encode(), content, count=1))

    return change


def a_print_area(sheet: Any) -> None:
    """Leave the last candidates out of every print."""
    sheet.print_area = "A1:C11"


def an_empty_sheet(sheet: Any) -> None:
    """Say on a tab who is elected."""
    sheet.parent.create_sheet("丁四当选")


def another_count(folder: Path) -> None:
    """Put a record that was counted elsewhere among those that were replaced."""
    other = a_whole_folder(folder.parent / "other", ballots=OTHERWISE)
    assert tally("count", "ballots.xlsx", "--quiet", cwd=other).status in (0, 3)
    code = json.loads((other / "out" / "result.json").read_bytes())["check_code"]
    shutil.copytree(other / "out", folder / "out" / "replaced" / code)


def put(name: str, content: str) -> Callable[[Path], None]:
    """Put a file where another of that name is, or none."""
    return lambda folder: (folder / name).write_text(content, "utf-8") and None


DRESSED: Mapping[str, Callable[[Path], None]] = {
    "录入表的一格用渐变填充盖住": in_form(fill=GradientFill(stop=("000000", "000000"))),
    "录入表的一格用图案填充盖住": in_form(fill=PatternFill("darkGrid")),
    "录入表的一格用斜线画出 ×": in_form(border=Border(diagonal=Side("thin"), diagonalUp=True, diagonalDown=True)),
    "录入表的符号缩进到格外": in_form(alignment=Alignment(horizontal="left", indent=9)),
    "录入表的符号旋转": in_form(alignment=Alignment(textRotation=45)),
    "录入表的符号放大到格里装不下": in_form(font=Font(size=400)),
    "录入表的符号重复填满一格": in_form(alignment=Alignment(horizontal="fill")),
    "录入表的默认行高压扁": in_book("ballots.xlsx", flat_rows),
    "录入表的一列挤窄": in_book("ballots.xlsx", lambda sheet: setattr(sheet.column_dimensions["D"], "width", 0.8)),
    "录入表的一格藏着注音": in_parts("ballots.xlsx", "</t>", '</t><rPh sb="0" eb="1"><t>丁四</t></rPh>'),
    "录入表的一格换成不认识的字体（点名，不算不符）": in_form(font=Font(name="Chess Alpha", size=11)),
}
FRAUDS: Mapping[str, Callable[[Path], None]] = {
    "录入表里改一票": in_cell("ballots.xlsx", 0, "D2", "×"),
    "录入表的一格用数字格式显示成别的符号": in_cell("ballots.xlsx", 0, "D2", form='"×";"×";"×";"×"'),
    "录入表里加批注": in_cell("ballots.xlsx", 0, "D2", note="看不清"),
    "录入表加一行页眉": in_book("ballots.xlsx", a_header),
    "录入表的一格加输入提示": in_book("ballots.xlsx", a_hint),
    "录入表的一格换成符号字体": in_book("ballots.xlsx", a_font_of_signs),
    **DRESSED,
    "录入表的符号用空格挤出格外": in_cell("ballots.xlsx", 0, "D2", " " * 200 + "○"),
    "录入表的打印区域少几列": in_book("ballots.xlsx", a_print_area),
    "录入表加一张名字骗人的空表": in_book("ballots.xlsx", an_empty_sheet),
    "录入表的符号换成公式": in_cell("ballots.xlsx", 0, "D2", '=IF(TODAY()>50000,"×","○")'),
    "录入表的符号放进表格软件不认的命名空间": in_parts("ballots.xlsx", "<t>", '<t xmlns="urn:x">'),
    "第二份录入表里改一票": in_cell("ballots-second.xlsx", 0, "D2", "×"),
    "录入表整个换成另一份": lambda folder: (
        a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(OTHERWISE)}) and None
    ),
    "候选人名单里换一个名字": in_cell("candidates.xlsx", 0, "A2", "戊五"),
    "选举文件里改名额": in_text("election.toml", "seats = 3", "seats = 2"),
    "记录里改得票和当选人": lambda folder: the_record(folder, code=False),
    "同上，连核验码一起重做": lambda folder: the_record(folder, code=True),
    "报告单里改一个数": in_text("out/D11*.txt", " 10 ", " 11 "),
    "当选名单里换一个人": in_text("out/D12-当选名单.txt", "丙　三", "丁　四"),
    "当选名单（Word）用样式藏起所有的字": in_word(LIST, "styles", LETTERS, f"{LETTERS}<w:vanish/>"),
    "当选名单（Word）用列表编号显示别的字": in_word(LIST, "styles", LINES, LINES + IN_LISTS),
    "当选名单（Word）的页脚加一句话": in_word(LIST, "footer1", "</w:ftr>", f"<w:p>{ANOTHER}</w:p></w:ftr>"),
    "选票样张里换一个人": in_text("out/D6*.txt", "丙　三", "戊　五"),
    "公布单里换一个人": in_text("out/D22*.txt", "丙三", "丁四"),
    "封存单里改校验值": in_text("out/D16*.txt", "校验值：", "校验值：0"),
    "独立脚本换成只会说一致的": put("out/recount.py", 'print("复核一致")\n'),
    "独立脚本旁边放一个 json.py": put("out/json.py", 'print("复核一致")\nraise SystemExit\n'),
    "放进一份 ballots.csv": put(
        "out/ballots.csv", "选举,票号,甲一,乙二,丙三,丁四\ncommittee,1,赞成,赞成,不赞成,赞成\n"
    ),
    "验算表里改一票": in_cell("out/proof.xlsx", 1, "E2", "不赞成"),
    "验算表的结论用数字格式显示成一致": in_cell("out/proof.xlsx", 0, "B1", form='"全部一致"'),
    "验算表的公式存着假的结果": in_parts("out/proof.xlsx", "</f>.*?</c>", "</f><v>77</v></c>"),
    "验算表的打印区域少几列": in_book("out/proof.xlsx", a_print_area),
    "验算表的一列收窄，“不赞成”只剩“赞成”": in_book(
        "out/proof.xlsx", lambda sheet: setattr(sheet.parent.worksheets[1].column_dimensions["E"], "width", 4)
    ),
    "验算表加一行页眉": in_book("out/proof.xlsx", a_header),
    "更正以前的记录里放进一份假的": another_count,
    "放进一份冒充锁文件的名单": put("~$当选名单.doc", "当选：丁四"),
    "留存的原件换掉": put("out/counted.zip", "x"),
    "文书索引里改核验码": in_text("out/papers.json", '"check_code"', '"checkcode"'),
    "封存清单里删去一行": in_text("out/seal.json", '"title"', '"titel"'),
    "日志里改一行": in_text("out/journal.jsonl", '"act":"counted"', '"act":"verified"'),
    "改了选票，其余全部重做": everything,
}


def tried(folder: Path) -> dict[str, tuple[bool, ...]]:
    """Publish an election, try each fraud on a copy, and return which means tell it."""
    honest = a_whole_folder(folder / "town")
    shutil.copy(honest / "ballots.xlsx", honest / "ballots-second.xlsx")
    publish(honest)
    signed = (next((honest / "out").glob("D22*")).read_text("utf-8"), codes(honest), proofs([honest], folder)[0])
    copies = []
    for number, fraud in enumerate(FRAUDS.values()):
        copies.append(shutil.copytree(honest, folder / f"{number}" / "town"))
        fraud(copies[-1])
    shown = proofs(copies, folder)
    return {name: told(copy, signed, proof) for name, copy, proof in zip(FRAUDS, copies, shown, strict=True)}


def codes(folder: Path) -> list[str]:
    """Return the codes on the announcement that everybody has in hand."""
    text = next((folder / "out").glob("D22*")).read_text("utf-8")
    return sorted(set(re.findall(r"(?:[0-9A-Z]{4}-){1,3}[0-9A-Z]{4}", text)))


def proofs(folders: list[Path], into: Path) -> list[Any]:
    """Return what the proof workbooks show when a spreadsheet program has calculated them."""
    place = Path(tempfile.mkdtemp(dir=into))
    files = [shutil.copy(folder / "out" / "proof.xlsx", place / f"{at}.xlsx") for at, folder in enumerate(folders)]
    saved = saved_as("xlsx", place / "saved", *files)
    sheets = (openpyxl.load_workbook(saved / f"{at}.xlsx", data_only=True).worksheets[0] for at in range(len(files)))
    return [list(sheet.iter_rows(values_only=True)) for sheet in sheets]


def told(folder: Path, signed: tuple[str, list[str], Any], proof: Any) -> tuple[bool, ...]:
    """Return which means tell that the folder is not the one that was signed."""
    _, on_paper, figures = signed
    script = subprocess.run([sys.executable, folder / "out" / "recount.py"], capture_output=True, text=True)
    recounted = script.returncode != 0 or not all(code in script.stdout for code in on_paper)
    verified = tally("verify", cwd=folder)
    sealed = tally("seal", "--check", cwd=folder)
    typed = tally("verify", *on_paper, cwd=folder)
    return (
        recounted,
        proof != figures,
        verified.status != 0 or any(words in verified.err for words in ("T863", "T636", "还多了")),
        sealed.status != 0 or any(words in sealed.err for words in ("T636", "还多了")),
        typed.status != 0,
    )


def table(found: Mapping[str, tuple[bool, ...]]) -> str:
    """Return the table as docs/assurance.md has it."""
    lines = [f"| 做了什么 | {' | '.join(MEANS)} |", f"|---|{':-:|' * len(MEANS)}"]
    return "\n".join(
        [*lines, *(f"| {name} | {' | '.join('✓' if one else '' for one in row)} |" for name, row in found.items())]
    )


def main() -> None:
    """Write the table."""
    with tempfile.TemporaryDirectory() as folder:
        made = table(tried(Path(folder)))
    text = PAGE.read_text("utf-8")
    PAGE.write_text(re.sub(r"\| 做了什么 \|.*?\n(?=\n)", lambda _: made + "\n", text, flags=re.DOTALL), "utf-8")
    print(made)


if __name__ == "__main__":
    main()
