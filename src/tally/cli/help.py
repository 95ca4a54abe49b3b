"""The help of every command, in the language of the line and in columns that Chinese characters fit into."""

from __future__ import annotations

import inspect
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from shutil import get_terminal_size
from typing import TYPE_CHECKING

from tally.cli.language import translator_of
from tally.domain.message import say
from tally.domain.text_width import shortened, text_width, wrapped

if TYPE_CHECKING:
    from typer._click import Command, Context, Parameter

    from tally.domain.message import Translate

NARROWEST, WIDEST = 40, 80
NAMES_WIDEST = 26
_PROGRAM = "tally "
HELP, A_COMMAND = say("显示这段帮助"), say("命令 [参数]…")


def pieces(text: str) -> Iterator[list[tuple[str, str]]]:
    """Yield the paragraphs of a help. Lines run on; examples are lines by themselves: what for, and the command.

    >>> list(pieces("计票：读入选票，\\n核对人数。\\n\\n例：tally count a.xlsx\\n    tally count b.xlsx"))
    [[('计票：读入选票，核对人数。', '')], [('例：', 'tally count a.xlsx'), ('', 'tally count b.xlsx')]]
    """
    for paragraph in inspect.cleandoc(text).split("\n\n"):
        lines = [line.strip() for line in paragraph.splitlines()]
        label, program, _ = lines[0].partition(_PROGRAM)
        if program and (not label or label.endswith("：")):
            yield [(line[: line.index(_PROGRAM)], line[line.index(_PROGRAM) :]) for line in lines]
        else:
            yield [("".join(_running_on(lines)), "")]


def _running_on(lines: Sequence[str]) -> Iterator[str]:
    for line, following in pairwise([*lines, ""]):
        yield line if text_width(line[-1:]) > 1 or not following else line + " "


def usage(command: str, words: Iterable[str], translate: Translate) -> str:
    """Return the line that shows how a command is written."""
    written = " ".join([command, say("[选项]").render(translate), *words])
    return say("用法：{written}", written=written).render(translate)


def columns_of_terminal() -> int:
    """Return how wide a help is set."""
    return max(NARROWEST, min(WIDEST, get_terminal_size().columns))


def page(command: Command, context: Context, below: Sequence[Command] = ()) -> str:
    """Return the help of a command; of a group also the commands below it."""
    translate = translator_of(context)
    columns = context.terminal_width or columns_of_terminal()
    params = command.get_params(context)
    lines = [context.get_usage(), *prose(command.help or "", columns, translate)]
    for heading, kind in ((say("参数："), "argument"), (say("选项："), "option")):
        listed = [param for param in params if param.param_type_name == kind]
        if listed:
            rows = [(_written(option, context), _meaning(option, context, translate)) for option in listed]
            lines += ["", heading.render(translate), *table(rows, columns)]
    if below:
        purposes = [(command.name or "", translate(next(pieces(command.help or ""))[0][0])) for command in below]
        room = columns - max(text_width(name) for name, _ in purposes) - 4
        rows = [(name, shortened(purpose, room)) for name, purpose in purposes]
        lines += ["", say("命令：").render(translate), *table(rows, columns)]
    return "\n".join(lines)


def prose(text: str, columns: int, translate: Translate) -> Iterator[str]:
    """Yield the lines of a help's paragraphs, an empty one before each."""
    for piece in pieces(text):
        yield from ("", *_paragraph(piece, columns, translate))


def _paragraph(lines: Sequence[tuple[str, str]], columns: int, translate: Translate) -> Iterator[str]:
    """Yield a paragraph, indented; commands are never broken, and stand below each other."""
    label = ""
    for text, command in lines:
        if not command:
            yield from (f"  {part}" for part in wrapped(_filled(translate(text), translate), columns - 2))
            continue
        label = translate(text) if text else " " * text_width(label)
        yield f"  {label}{translate(command)}"


def _filled(text: str, translate: Translate) -> str:
    """Put in the list of papers where a help has a place for it."""
    if "{papers}" not in text:
        return text
    from tally.documents.paper_kinds import paper_list

    return text.format(papers=paper_list(translate))


def table(rows: Sequence[tuple[str, str]], columns: int) -> Iterator[str]:
    """Yield names and what they mean in two columns; a name too long for the first stands on a line of its own."""
    first = min(max(text_width(name) for name, _ in rows), NAMES_WIDEST)
    for name, meaning in rows:
        left = f"  {name}"
        if text_width(name) > first:
            yield left
            left = ""
        for part in wrapped(meaning, columns - first - 4):
            yield left + " " * (first + 4 - text_width(left)) + part
            left = ""


def _written(param: Parameter, context: Context) -> str:
    if param.param_type_name == "argument":
        return param.human_readable_name
    names = ", ".join(sorted(param.opts, key=len))
    return names if getattr(param, "is_flag", False) else f"{names} {param.make_metavar(context)}"


def _meaning(param: Parameter, context: Context, translate: Translate) -> str:
    """Return what a parameter is for, and after it what it is without being given and what it must be."""
    notes = []
    if param.required:
        notes.append(say("必填"))
    default = param.get_default(context, call=False) if getattr(param, "show_default", False) else None
    if default not in (None, False, ""):
        values = default if isinstance(default, tuple) else (default,)
        notes.append(say("默认 {value}", value=" ".join(map(str, values))))
    least = getattr(param.type, "min", None)
    if least is not None:
        notes.append(say("至少 {least}", least=least))
    text = HELP.render(translate) if param.name == "help" else translate(getattr(param, "help", "") or "")
    return text + (say("（{notes}）", notes=tuple(notes)).render(translate) if notes else "")
