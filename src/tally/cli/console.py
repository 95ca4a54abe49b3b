"""What every command shares: its options, how it answers and says problems, and that no traceback reaches a user."""

from __future__ import annotations

import errno
import inspect
import json
import re
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import wraps
from pathlib import Path
from typing import Annotated, Any

import typer

from tally.cli import interrupts
from tally.cli.extent import extent
from tally.cli.language import LANGUAGES
from tally.cli.long_lists import first_of_each_folder, in_all, with_few_files
from tally.cli.usage import MisuseError
from tally.domain.as_told import as_told
from tally.domain.failure import failure_problem
from tally.domain.message import Message, Translate, say
from tally.domain.problem import (
    FEW,
    SHOWN,
    Cause,
    Problem,
    Problems,
    Severity,
    causes,
    errors_among,
    leading,
    place,
    shared_place,
)


def _of_the_line(context: typer.Context, value: str) -> str:
    """Return the language that the line was found to be in; this option itself is left only where it is wrong."""
    if value not in LANGUAGES:
        raise MisuseError(say("只能是 {choices}", choices=LANGUAGES), "--lang")
    return context.obj or value


Lang = Annotated[
    str, typer.Option("--lang", help="用哪种语言：zh 中文，en English", metavar="zh|en", callback=_of_the_line)
]
Quiet = Annotated[bool, typer.Option("--quiet", help="只说错误")]
Verbose = Annotated[bool, typer.Option("--verbose", help="多说一些：怎样读懂了输入、内部错误的来由")]
Json = Annotated[bool, typer.Option("--json", help="输出 JSON，供程序使用")]
ElectionPath = Annotated[
    str | None, typer.Option("--election", help="选举目录或 election.toml", metavar="PATH", show_default=False)
]

_STEERING = re.compile("\r(?!\n)|[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
_SEVERITY = {Severity.ERROR: say("错误"), Severity.WARNING: say("注意"), Severity.INFO: say("说明")}


@dataclass(slots=True)
class Console:
    """Where one command answers: results on stdout, all that is said beside them on stderr, in the language asked for.

    With `as_json` stdout holds one JSON document, for programs.
    """

    language: str
    translate: Translate
    as_json: bool = False
    quiet: bool = False
    verbose: bool = False
    written: list[Path] = field(default_factory=list)
    """The files that the command wrote, in order."""
    _answered: bool = False

    def text(self, message: Message) -> str:
        """Return a message in the language asked for."""
        return _harmless(message.render(self.translate))

    def show(self, result: str | Message) -> None:
        """Print a result to stdout."""
        self._answered = True
        text = result if isinstance(result, str) else self.text(result)
        text = text if self.as_json else _harmless(text)  # JSON spells them out itself
        sys.stdout.write(text if text.endswith("\n") else text + "\n")

    def show_json(self, answer: object) -> None:
        """Print a result to stdout for programs."""
        self.show(json.dumps(answer, ensure_ascii=False, indent=2))

    def note(self, message: Message) -> None:
        """Say something beside the result, on stderr, unless asked to be quiet."""
        if not self.quiet:
            sys.stderr.write(self.text(message) + "\n")

    def wrote(self, path: str | Path, message: Message | None = None) -> None:
        """Say that a file was written, with `message` where there is more to say about it."""
        self.written += [] if Path(path) in self.written else [Path(path)]
        self.note(message or say("已写入 {path}", path=path))

    def close(self) -> None:
        """Answer a program with the files written, where the command has no other result."""
        if self.as_json and not self._answered:
            self.show_json({"written": list(map(str, self.written))})

    def tell(self, problems: Iterable[Problem], *, remarks: bool = False) -> None:
        """Say problems on stderr: errors always, warnings unless quiet, remarks if asked for or part of the answer.

        Where they are, files are named by the dozen in each folder: a forged one would hide behind five others.
        """
        shown = {
            Severity.ERROR: True,
            Severity.WARNING: not self.quiet,
            Severity.INFO: self.verbose or (remarks and not self.quiet),
        }
        said = [one for one in (problems if self.verbose else leading(problems)) if shown[one.severity]]
        for cause in causes(said) if self.verbose else as_told(said):
            files = remarks and len({problem.place.partition(" › ")[0] for problem in cause.listed}) > 1
            sys.stderr.write(self._lines(cause, files=files))

    def _lines(self, cause: Cause, *, files: bool) -> str:
        """Return one cause: where it shows, what was found, what to do; more of its places if they are `files`."""
        first, listed = cause.first, cause.listed
        few = first_of_each_folder(listed) if files else listed[:SHOWN]
        some = listed if self.verbose or len(listed) <= FEW else few
        where, cells = shared_place([problem.place for problem in some])
        if len({*cells}) == 1 and not where:
            where, cells = cells[0], [""] * len(cells)
        found = [self.text(one.found if self.verbose else with_few_files(one.found)) for one in some]
        rule = f"（{first.rule}）" if first.rule else ""
        end = in_all(cause.cells) if files else say("……共{count}处", count=cause.cells)
        more = self.text(end) if cause.cells > len(some) else ""
        if len(set(found)) == 1:
            at = (self.translate("、").join(cells) + more) if any(cells) else more
            where, lines = place(where, at), [found[0] + rule]
        else:
            lines = [
                f"{cell}  {text}{rule}" if cell else f"{text}{rule}" for cell, text in zip(cells, found, strict=True)
            ]
            lines += [more] if more else []
        lines += map(self.text, (*extent(cause, some), *cause.traces))
        remedy = self.text(cause.remedy)
        lines += [f"→ {remedy}"] if remedy else []
        head = f"{self.text(_SEVERITY[first.severity])} {first.code}  {where}"
        return _harmless("\n    ".join([head, *lines])) + "\n"

    def refuse(self, problems: Iterable[Problem]) -> None:
        """Say why nothing was done; with --json also as JSON on stdout."""
        gathered = list(problems)
        if self.as_json:
            self.show_json({"problems": [problem.as_json(self.translate) for problem in gathered]})
        self.tell(gathered)
        told = gathered if self.verbose else leading(gathered)
        errors = errors_among(told)
        count = sum(problem.cells for problem in errors)
        said = say("共{count}处错误，没有写入任何文件。", count=count)
        if self.written:
            said = say("共{count}处错误；出错以前已写入 {files}。", count=count, files=(*map(str, self.written[:FEW]),))
        sys.stderr.write(self.text(said) + "\n")
        spared = {one.code for one in gathered if one.severity is not Severity.INFO} - {one.code for one in told}
        if spared:
            sys.stderr.write(self.text(say("连带的问题（{codes}）：加 --verbose", codes=(*sorted(spared),))) + "\n")
        elif not self.verbose and any(len(cause.listed) > FEW for cause in causes(errors)):
            sys.stderr.write(self.text(say("每一处的位置：加 --verbose")) + "\n")


def _harmless(text: str) -> str:
    r"""Return a text without what steers a terminal: a name in a stranger's folder could wipe the answer off it.

    >>> _harmless("甲\x1b[2J\r乙\n")
    '甲�[2J�乙\n'
    """
    return _STEERING.sub("�", text)


def with_console(command: Callable[..., None]) -> Callable[..., None]:
    """Give a command the options that all have, --json --lang --quiet --verbose, as the console it takes first."""

    @wraps(command)
    def run(*, as_json: bool, lang: str, quiet: bool, verbose: bool, **own: Any) -> None:
        with open_console(lang, as_json=as_json, quiet=quiet, verbose=verbose) as console:
            command(console, **own)

    # typer reads the options from what the signature and the annotations say
    _, *own = inspect.signature(command, eval_str=True).parameters.values()
    run.__signature__ = inspect.Signature([*own, *_SHARED])  # type: ignore[attr-defined]  # typer reads it
    run.__annotations__ = {parameter.name: parameter.annotation for parameter in (*own, *_SHARED)}
    return run


_SHARED = tuple(
    inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY, default=default, annotation=annotation)
    for name, default, annotation in (
        ("as_json", False, Json),
        ("lang", "zh", Lang),
        ("quiet", False, Quiet),
        ("verbose", False, Verbose),
    )
)


@contextmanager
def open_console(lang: str, *, as_json: bool = False, quiet: bool = False, verbose: bool = False) -> Iterator[Console]:
    """Yield the console of one command; whatever goes wrong is said there in sentences, with an exit status."""
    from tally.messages import translator

    console = Console(lang, translator(lang), as_json, quiet, verbose)
    try:
        interrupts.raise_again()
        yield console
        console.close()
    except MisuseError:
        raise
    except typer.Exit:
        console.close()
        raise
    except Problems as refused:
        console.refuse(refused.problems)
        raise typer.Exit(1) from None
    except KeyboardInterrupt:
        sys.stderr.write(interrupts.STOPPED[lang])
        raise typer.Exit(interrupts.STATUS) from None
    except Exception as failure:
        if isinstance(failure, OSError) and failure.errno == errno.EPIPE:
            raise
        if verbose and not isinstance(failure, (MemoryError, OSError)):
            import traceback

            traceback.print_exc()
        console.refuse([failure_problem(failure)])
        raise typer.Exit(1) from None
