"""Typer's commands and groups of commands, with this program's own help and error messages."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from difflib import get_close_matches
from typing import TYPE_CHECKING

from typer._click.exceptions import UsageError
from typer.core import TyperCommand, TyperGroup

from tally.cli.help import A_COMMAND, page, usage
from tally.cli.language import translator_of
from tally.cli.overview import overview
from tally.cli.several_files import option_repeated
from tally.cli.spaced_codes import codes_joined
from tally.cli.usage import MisuseError, unknown, visible
from tally.domain.message import say

if TYPE_CHECKING:
    from typer import _click
    from typer._click import Context, Parameter

_WITH_CODES = ("verify", "diff")
_ONCE = ("--seats", "--present", "--entitled")  # the parser would take the last without a word
_WITH_FILES = {"count": "--second", "init": "--from"}


class Command(TyperCommand):
    """A command whose help and errors are the project's own."""

    allow_extra_args = True  # refused below, in the language of the line

    def get_usage(self, ctx: Context) -> str:
        """Return the line that shows how the command is written."""
        arguments = [_argument(param) for param in self.params if param.param_type_name == "argument"]
        return usage(ctx.command_path, arguments, translator_of(ctx))

    def get_help(self, ctx: Context) -> str:
        """Return the page of the command."""
        return page(self, ctx)

    def parse_args(self, ctx: Context, args: list[str]) -> list[str]:
        """Parse as typer does; what is wrong is said of this command, and words too many are."""
        args = option_repeated(args, _WITH_FILES[self.name]) if self.name in _WITH_FILES else args
        for option in (name for param in self.params if not param.multiple for name in param.opts if name in _ONCE):
            if sum(word.partition("=")[0] == option for word in args) > 1 and not ctx.resilient_parsing:
                raise MisuseError(
                    say("只能写一次；几种选票的应选人数写在一起，如 --seats 7,5")
                    if option == "--seats"
                    else say("只能写一次"),
                    option,
                    ctx,
                )
        with _of(ctx):
            left = super().parse_args(ctx, codes_joined(args) if self.name in _WITH_CODES else args)
        if ctx.params.get("typed") and any("=" in word for word in (*left, ctx.params.get("folder") or "")):
            raise MisuseError(say("--typed 的几项之间要写逗号，不留空格"), "", ctx)
        if left and not ctx.resilient_parsing:
            raise MisuseError(say("多余的参数：{words}", words=tuple(map(visible, left))), "", ctx)
        return left


class Group(TyperGroup):
    """Commands under one word, with the project's own help and errors."""

    def get_usage(self, ctx: Context) -> str:
        """Return the line that shows how a command of the group is written."""
        return usage(ctx.command_path, [A_COMMAND.render(translator_of(ctx))], translator_of(ctx))

    def get_help(self, ctx: Context) -> str:
        """Return the page of the group: its commands, each with what it is for."""
        if ctx.parent is None:
            return overview(translator_of(ctx), ctx.terminal_width)
        return page(self, ctx, list(self.commands.values()))

    def parse_args(self, ctx: Context, args: list[str]) -> list[str]:
        """Parse as typer does; what is wrong is said of this group."""
        with _of(ctx):
            return super().parse_args(ctx, args)

    def resolve_command(self, ctx: Context, args: list[str]) -> tuple[str | None, _click.Command | None, list[str]]:
        """Return the command of that name; one that is not there is answered with those like it."""
        if args[0] not in self.commands and not ctx.resilient_parsing:
            what = say("没有命令 {word}", word=visible(args[0]))
            raise MisuseError(unknown(what, get_close_matches(args[0], self.commands)), "", ctx)
        return super().resolve_command(ctx, args)


@contextmanager
def _of(context: Context) -> Iterator[None]:
    """Let an error of the parser know which command it is about."""
    try:
        yield
    except UsageError as wrong:
        wrong.ctx = wrong.ctx or context
        raise


def _argument(argument: Parameter) -> str:
    return argument.human_readable_name if argument.required else f"[{argument.human_readable_name}]"
