"""A congress's own Word templates: `templates/D12.docx` in the election folder, filled in place of the built-in paper.

Placeholders are `{{ paper.title }}`; loops over rows `{%tr for line in contest.lines %}` (docxtpl). Values are escaped
and an unknown field is an error; `tally report --list-fields` shows every field with its present value.
"""

from __future__ import annotations

import io
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import fields, is_dataclass
from itertools import chain
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, ParseError, fromstring
from zipfile import ZipFile

from tally.documents.packing import without_times
from tally.documents.words.sentences import BLANK
from tally.domain.installed import installing
from tally.domain.message import Message, say
from tally.domain.problem import Problems, error
from tally.sheets.markup.archive import BROKEN
from tally.sheets.shown.word_seen import seen

FOLDER = "templates"
NEVER_OWN = ("D16", "D22")  # the papers by which all others are checked


def own_template(folder: Path | None, name: str) -> Path | None:
    """Return the election's own Word template of a paper, if there is one."""
    path = folder / FOLDER / f"{name}.docx" if folder and name not in NEVER_OWN else None
    return path if path is not None and path.is_file() else None


def fill(path: Path, context: Mapping[str, Any]) -> bytes:
    """Return an own template filled with a paper's context.

    Raises `Problems`: T907 docxtpl is not installed, T674 no Word file, T675 an unknown field or broken placeholder,
    T676 a rehearsal whose template does not say so.
    """
    try:
        from docxtpl import DocxTemplate
    except ImportError as absent:
        found = say("没有安装填写自备模板用的 docxtpl")
        remedy = say("安装：{line}；或移走这个模板", line=installing("docxtpl"))
        raise Problems([error("T907", path.name, found, remedy)]) from absent
    from jinja2 import StrictUndefined, TemplateError
    from jinja2.exceptions import SecurityError
    from jinja2.sandbox import ImmutableSandboxedEnvironment

    sandbox = ImmutableSandboxedEnvironment(undefined=StrictUndefined, autoescape=True)
    written = io.BytesIO()
    try:
        template = DocxTemplate(path)
        template.render({**context, "line": BLANK}, sandbox, autoescape=True)
        template.save(written)
    except (TemplateError, SecurityError) as failure:
        remedy = say("用 tally report --list-fields 查看可用的字段；检查 {{{{ }}}} 和 {{% %}} 是否成对")
        raise _refused("T675", path, say("模板里的占位符有误：{detail}", detail=str(failure)), remedy) from failure
    except Exception as failure:
        found = say("这不是能用的 Word 模板：{reason}", reason=str(failure) or type(failure).__name__)
        raise _refused("T674", path, found, say("用 Word 另存为 .docx，或移走这个模板")) from failure
    banner = context.get("banner")
    if banner and banner not in _text(template):
        found = say("这是演练，自备模板里没有演练字样")
        raise _refused("T676", path, found, say("在模板页眉里写上 {{{{ banner }}}}；正式选举时它是空的"))
    return without_times(written.getvalue())


def with_result(filled: bytes, lines: Sequence[str]) -> bytes:
    """Return a paper that ends with the result in the program's words: no program can judge all words of others."""
    from docx import Document
    from docx.shared import Pt, RGBColor

    document, written = Document(io.BytesIO(filled)), io.BytesIO()
    for line in lines:
        font = document.add_paragraph().add_run(line).font
        font.hidden, font.size, font.color.rgb = False, Pt(9), RGBColor(0, 0, 0)  # whatever the template's styles say
    document.save(written)
    return without_times(written.getvalue())


def refuse_written_names(path: Path, filled: bytes, built_in: str, people: Iterable[str]) -> None:
    """Refuse a template that names somebody by itself (T668): names come from the record alone.

    `built_in` is the text of the program's own paper, `people` everybody who was voted on. Whoever stands in the
    template itself, or in the paper `filled` from it and not in the program's, was put there by hand.
    """
    try:
        written, printed = (_bare("".join(chain(*seen(one).words))) for one in (path.read_bytes(), filled))
    except (*BROKEN, LookupError, ParseError) as failure:
        found = say("这不是能用的 Word 模板：{reason}", reason=str(failure) or type(failure).__name__)
        raise _refused("T674", path, found, say("用 Word 另存为 .docx，或移走这个模板")) from failure
    own = _bare(built_in)
    bare = [*map(_bare, people)]
    if names := tuple(name for name in bare if name in written):
        found = say("模板自己写着候选人的姓名：{names}", names=names)
        raise _refused("T668", path, found, say("姓名只能由占位符填入：tally report --list-fields；或移走这个模板"))
    if names := tuple(name for name in bare if name in printed and name not in own):
        found = say("照模板会印出{names}；程序自己的这份文书不写这些人", names=names)
        raise _refused("T668", path, found, say("只列这份文书本来就有的人；每个人的得票印在报告单（D11）上"))


def lines_of(paper: bytes) -> Iterator[str]:
    """Yield what a Word file says, line by line. A row of a table is one: a figure belongs to the name beside it."""
    with ZipFile(io.BytesIO(paper)) as package:
        for name in (name for name in package.namelist() if name.endswith(".xml")):
            yield from filter(None, _lines(fromstring(package.read(name))))


def _lines(part: Element) -> Iterator[str]:
    inner = (line for one in part for line in _lines(one))
    if part.tag.endswith("}p"):
        yield "".join(text.text or "" for text in part.iterfind(".//{*}t")).strip()
    elif part.tag.endswith("}tr"):
        yield "｜".join(inner).strip("｜")
    else:
        if part.tag.endswith("}tbl"):
            _fill_merged(part)
        yield from inner


def _fill_merged(table: Element) -> None:
    """Let a cell that reaches down over several rows speak in each of them, as it does to the eye."""
    above: dict[int, Element] = {}
    for row in table.iterfind("{*}tr"):
        column = 0
        for cell in row.iterfind("{*}tc"):
            merged, span = cell.find("{*}tcPr/{*}vMerge"), cell.find("{*}tcPr/{*}gridSpan")
            if merged is not None and "restart" not in merged.attrib.values():
                cell[:] = list(above.get(column, cell))
            above[column] = cell
            wide = "" if span is None else "".join(span.attrib.values())[:3]
            column += int(wide) if wide.isdecimal() else 1


def _bare(text: str) -> str:
    return "".join(text.split())


def list_fields(context: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield every field of a context with its present value, lists by their items counted from nought."""
    for name, value in context.items():
        yield from _walk(name, value)


def _walk(path: str, value: Any) -> Iterator[tuple[str, str]]:
    if is_dataclass(value):
        for field in fields(value):
            yield from _walk(f"{path}.{field.name}", getattr(value, field.name))
    elif isinstance(value, tuple):
        for at, item in enumerate(value):
            yield from _walk(f"{path}[{at}]", item)
    elif value is not None:
        yield path, str(value).replace("\n", "⏎")


def _text(template: Any) -> str:
    document = template.get_docx()
    parts = [document.element.body, *(section.header._element for section in document.sections)]
    return "".join(text for part in parts for text in part.itertext())


def _refused(code: str, path: Path, found: Message, remedy: Message) -> Problems:
    return Problems([error(code, path.name, found, remedy)])
