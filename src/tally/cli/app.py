"""The commands of `tally`. Building them all costs more than most of them take, so a command line gets its own."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from importlib import import_module
from typing import Annotated, Any

import typer

from tally.cli.commands import Command, Group
from tally.cli.console import Lang
from tally.cli.overview import COMMANDS, PURPOSE

BEFORE_THE_VOTE = ("recommend", "appraise", "hands", "delegates", "credentials", "checkin", "plan")
GROUPS = ("names", "rules")


def app_for(words: Sequence[str]) -> typer.Typer:
    """Return the application for the words of a command line: where they name a command, it alone is loaded."""
    return make_app(words[:1] if words and words[0] in COMMANDS else COMMANDS)


def make_app(names: Sequence[str] = COMMANDS) -> typer.Typer:
    """Return an application with the commands of these names."""
    app = typer.Typer(
        name="tally",
        cls=Group,
        help=PURPOSE,
        no_args_is_help=True,
        pretty_exceptions_enable=False,
        context_settings={"help_option_names": ["-h", "--help"]},
    )
    for name in names:
        if name in GROUPS:
            app.add_typer(_module(name).app, name=name, cls=Group, callback=_group)
        else:
            app.command(name, cls=Command)(_command(name))
    app.callback()(_root)
    return app


def _module(name: str) -> Any:
    return import_module(f"tally.cli.{name.replace('-', '_')}")


def _command(name: str) -> Callable[..., None]:
    if name in BEFORE_THE_VOTE:
        from tally.cli.consult import consulting

        return consulting(name)
    command: Callable[..., None] = _module(name).command
    return command


def _version(asked: bool) -> None:
    if asked:
        from tally.domain.installed import VERSION

        typer.echo(f"tally {VERSION}")
        raise typer.Exit


def _root(
    version: Annotated[bool, typer.Option("--version", help="版本", callback=_version, is_eager=True)] = False,
    lang: Lang = "zh",
) -> None:
    """Give every command the same root."""


def _group(lang: Lang = "zh") -> None:
    """Give the commands of a group the same root."""
