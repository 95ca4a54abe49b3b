"""A settings file as it lies on the disk: its encoding, its tables, and each line that is no TOML."""

from __future__ import annotations

import tomllib
import unicodedata
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.domain.failure import reason_of
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, info, place, warning
from tally.domain.regex import regex

if TYPE_CHECKING:
    from tally.settings.mistyped import Slip

_OF_AN_OFFICE = (".xlsx", ".xlsm", ".xlsb", ".xls", ".et", ".ods", ".docx", ".doc", ".wps")
NOT_TEXT = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"{\\rtf")
"""How files begin that a word processor saved."""
_KEPT_ASIDE = ("~", ".bak", ".old", ".orig", ".swp")
LONGEST_LINE = 60
MOST_FAULTS = 20
_ENDLESS_KEY = regex(r"""(?:\.[ \t]*+(?:[\w-]++|"[^"\n]*+"|'[^'\n]*+')[ \t]*+){64}""")  # parsed in squared time
_ONE_A_LINE = say("核对文件名；设置文件每行写一项：名称 = 值")
_CHECK = say("检查这一行的引号、等号和括号（应为英文半角）")
_TWICE = say("同一项只留一处；同名的两节（如 [input]）并成一节，只有 [[contest]] 这样两层括号的可以写几节")


def read_toml(path: Path, codes: Mapping[str, str] | None = None) -> tuple[bytes, dict[str, Any], list[Problem]]:
    """Return a file's bytes, its tables, and what is no TOML in it.

    Problems: T129 (warning) something mistyped that means one thing only and was read so, T102 what could mean several,
    T120 a date that is none; there `UNREAD` stands, so that the rest can be looked at too. Raises `Problems` (T102)
    when nothing can be read. `codes` replace the usual ones in a kind of file that has its own.
    """
    own = codes or {}
    try:
        content, tables, problems = _read(path)
    except Problems as refused:
        problems = [replace(problem, code=own.get(problem.code, problem.code)) for problem in refused.problems]
        raise Problems(problems) from None
    return content, tables, [replace(problem, code=own.get(problem.code, problem.code)) for problem in problems]


def toml_text(path: Path) -> str:
    """Return a file that was read without a fault as TOML, whatever was mistyped in it."""
    from tally.settings.mistyped import mended

    text, _ = decoded(path.read_bytes(), path.name)
    return text if _tables(text) is not None else mended(text)[0]


def misnamed(path: Path, *mistaken: str) -> Problem | None:
    """Return the problem (T127) that a file which is not there lies there under a name that some program gave it.

    Notepad saves plan.toml.txt and hides the ending, messengers send plan(1).toml, a copy is called plan - 副本.toml.
    `mistaken` are names that people give it.
    """
    if not (like := called_like(path, *mistaken)) or path.exists():
        return None
    found = say("没有 {file}，却有 {names}", file=path.name, names=like)
    return error("T127", str(path), found, say("把它改名为 {file}，不要多出 .txt", file=path.name))


def called_like(path: Path, *mistaken: str) -> tuple[str, ...]:
    """Return the names beside a file that may be meant for it; see `misnamed`."""
    stem, ending = path.stem.casefold(), path.suffix.casefold()
    names = sorted(entry.name for entry in path.parent.iterdir()) if path.parent.is_dir() else []
    plain = {name: unicodedata.normalize("NFKC", name).replace("。", ".").casefold() for name in names}
    return tuple(
        name
        for name, folded in plain.items()
        if ((folded.startswith(stem) and ending in folded) or folded.startswith(mistaken))
        and not folded.endswith(_KEPT_ASIDE)
    )


def _read(path: Path) -> tuple[bytes, dict[str, Any], list[Problem]]:
    try:
        if path.exists() and not path.is_file():  # a pipe would be waited for without end
            raise Problems([error("T102", path.name, say("不是文件"), say("检查文件是否存在、是否有读取权限"))])
        content = path.read_bytes()
    except (OSError, ValueError) as exception:  # ValueError: a name with a nought byte
        reason = reason_of(exception)
        found = say("打不开这个文件：{reason}", reason=reason)
        raise Problems([error("T102", path.name, found, say("检查文件是否存在、是否有读取权限"))]) from None
    text, problems = decoded(content, path.name)
    excessive = error("T102", path.name, say("这不像设置文件：层次、位数或重复的项多得出奇"), _ONE_A_LINE)
    if _ENDLESS_KEY.search(text):
        raise Problems([excessive])
    tables = _tables(text)
    if tables is None:
        from tally.settings.mistyped import mended

        try:
            toml, slips = mended(text)
        except (RecursionError, ValueError):
            raise Problems([excessive]) from None
        asked = sum(slip.fault.template != "" for slip in slips)
        if asked > MOST_FAULTS and 2 * asked > len(text.splitlines()):
            found = say("这不是设置文件：{count}行都读不懂", count=asked)
            raise Problems([error("T102", path.name, found, _ONE_A_LINE)])
        tables, problems = tomllib.loads(toml), [*problems, *_told(slips, path.name)]
    return content, tables, problems


def _tables(text: str) -> dict[str, Any] | None:
    try:
        return tomllib.loads(text)
    except (ValueError, RecursionError):
        return None


def decoded(content: bytes, file: str) -> tuple[str, list[Problem]]:
    """Return the text of a file, with a warning (T129) when it is not UTF-8; Notepad has others to choose from."""
    if content.startswith(NOT_TEXT) and Path(file).suffix.lower() in _OF_AN_OFFICE:  # saved over, it would be lost
        found, remedy = (
            say("这里要的是设置文件（.toml），不是表格或文档"),
            say("写明设置文件或它所在的文件夹；--help 里有例子"),
        )
        raise Problems([error("T102", file, found, remedy)])
    if content.startswith(NOT_TEXT):
        found = say("这是 Word、WPS 或写字板的文件，不是纯文本")
        raise Problems([error("T102", file, found, say("把内容复制到记事本，另存为 {file}，编码选 UTF-8", file=file))])
    wide = content.startswith((b"\xff\xfe", b"\xfe\xff"))
    for encoding, name in (("utf-16", "UTF-16"),) if wide else (("utf-8-sig", ""), ("gb18030", "GB 18030")):
        try:
            text = content.decode(encoding)
        except UnicodeDecodeError:
            continue
        if not name:
            return text, []
        if "\0" not in text and not any("\ue000" <= sign <= "\uf8ff" for sign in text):
            found = say("按 {encoding} 编码读入", encoding=name)
            return text, [warning("T129", file, found, say("核对名称、姓名显示是否正确"))]
    remedy = say("用记事本“另存为”，编码选 UTF-8")
    raise Problems([error("T102", file, say("文字编码读不出：既不是 UTF-8，也不是 GB 18030 或 UTF-16"), remedy)])


def _told(slips: tuple[Slip, ...], file: str) -> Iterator[Problem]:
    """Yield a problem for each statement that is no TOML, with its line and the signs that are to blame."""
    from tally.settings.mistyped import SAME_LINE, TWICE, WHICH_CONTEST

    for slip in slips:
        where = place(file, slip.path, say("第{number}行", number=slip.line))
        line = slip.written if len(slip.written) <= LONGEST_LINE else slip.written[:LONGEST_LINE] + "…"
        if slip.date:
            yield error("T120", where, slip.fault, say("写年-月-日，如 2026-03-01；2月29日只有闰年才有"))
        elif slip.fault.template:
            found = say("{fault}：{line}", fault=slip.fault, line=line)
            remedy = say("写成：{meant}", meant=slip.meant) if slip.meant else _TWICE if slip.fault is TWICE else _CHECK
            if slip.fault is SAME_LINE:
                remedy = say(
                    "{section} 单独占一行，设置另起一行写在它下面；已经有这一节的，写到那一节里", section=slip.meant
                )
            elif slip.fault is WHICH_CONTEST:
                remedy = say("删去开头的节名，把这一行移到那种选票的 seats 下面")
            yield error("T102", where, found, remedy)
        elif slip.written.startswith("[") and slip.written[1:].replace("] ", ".", 1) == slip.meant:
            yield info("T129", where, _reading(line, slip.meant))  # pasted just as a message gives it
        else:
            yield warning("T129", where, _reading(line, slip.meant))


def _reading(line: str, meant: str) -> Message:
    if not meant:
        return say("{line} 没有填，当作没有写", line=line)
    if "#" not in meant:
        line = line.partition("#")[0].strip() or line  # a comment may have whatever signs
    signs = "".join(sign for sign in dict.fromkeys(line) if not (sign.isalnum() or sign.isspace() or sign in meant))
    if unseen := tuple(f"U+{ord(sign):04X}" for sign in signs if not sign.isprintable()):
        return say("这一行有看不见的字符（{signs}）；按 {meant} 读", signs=unseen, meant=meant)
    if not signs.isascii():
        return say("{signs} 不是英文半角符号；按 {meant} 读", signs=signs, meant=meant)
    if wide := "".join(sign for sign in dict.fromkeys(line) if _is_wide(sign) and sign not in meant):
        named = tuple(say("全角空格") if sign.isspace() else sign for sign in wide)
        return say("{line} 里的 {signs} 不是半角的；按 {meant} 读", line=line, signs=named, meant=meant)
    return say("{line} 按 {meant} 读", line=line, meant=meant)


def _is_wide(sign: str) -> bool:
    """Whether a digit, a letter or a space is the full-width one of a Chinese keyboard."""
    return unicodedata.east_asian_width(sign) == "F"
