"""Write what the docs take from the program: commands, codes, settings, and the list of papers.

python scripts/reference.py [--check]
"""

from __future__ import annotations

import ast
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from settings_pages import reference_page

from tally.before import settings
from tally.rules import opinion, rulebook

ROOT = Path(__file__).parents[1]
PAPERS = ROOT / "docs" / "guide" / "papers.md"
PROFILES = ROOT / "docs" / "guide" / "workbooks.md"
OWN_CODES = (
    rulebook.CODES,
    opinion.CODES,
    settings.CODES,
)  # what these files have in place of the codes of every settings file
CODE = re.compile(r"T\d{3}")
FAMILIES = {
    "T1": "选举文件 · election file",
    "T2": "候选人与姓名 · candidates and names",
    "T3": "录入表 · ballot workbooks",
    "T4": "规则与判定 · rules and decisions",
    "T5": "恒等式 · identities of a count",
    "T6": "记录与报告单 · records and papers",
    "T7": "选举以前，计票台 · before the vote, the desk",
    "T8": "看到的与读到的 · what is seen and what is read",
    "T9": "机器 · the machine",
}


def main() -> None:
    """Write the pages; with `--check` tell which is not what the program says."""
    docs = ROOT / "docs"
    pages = {
        docs / "commands.md": commands_page(),
        docs / "problems.md": problems_page(),
        docs / "settings.md": reference_page(),
        PAPERS: papers_page(),
    }
    stale = [path for path, text in pages.items() if not path.is_file() or path.read_text(encoding="utf-8") != text]
    if "--check" in sys.argv[1:]:
        found = [f"{path.relative_to(ROOT)} is not what the program says: make renew" for path in stale]
        found += [f"{PROFILES.relative_to(ROOT)} does not name {word}" for word in unnamed_words()]
        unlisted = unlisted_codes(pages[docs / "problems.md"])
        found += [f"docs/problems.md lacks {code}: write it beside its sentence" for code in unlisted]
        sys.exit("\n".join(found) or 0)
    for path in stale:
        path.write_text(pages[path], encoding="utf-8")


def unnamed_words() -> list[str]:
    """Return the profiles of exports that the guide, which is written by hand, does not mention."""
    from tally.folder.profiles import shipped

    guide = PROFILES.read_text(encoding="utf-8")
    named = " ".join([*re.findall(r"`[^`\n]+`", guide), *re.findall(r"```toml\n(.*?)```", guide, re.DOTALL)])
    words = set(re.findall(r"\w+(?:-\w+)*", named))
    profiles = {profile.id for profile in shipped()}
    return sorted(profiles - words)


def commands_page() -> str:
    """Return the help of the program and of every command, in Chinese and in English, as `tally` says it."""
    os.environ["TYPER_USE_RICH"] = "0"  # read when typer is imported
    import typer
    from typer.main import get_command

    from tally.cli.app import make_app

    root = get_command(make_app())
    pages: dict[str, list[str]] = {}
    for language in ("zh", "en"):
        top = typer.Context(root, info_name="tally", obj=language, terminal_width=80, **root.context_settings)
        for context in _contexts(top):
            pages.setdefault(context.command_path, []).append(f"```\n{context.get_help()}\n```\n")
    head = ["# 命令 · Commands\n", "由程序自己的帮助生成：`python scripts/reference.py`。英文用 `--lang en`。\n"]
    return "\n".join([*head, *(f"## {path}\n\n" + "\n".join(texts) for path, texts in pages.items())])


def _contexts(context: Any) -> Iterator[Any]:
    """Yield a command and all below it, each in its place on the command line."""
    import typer

    yield context
    for name, command in getattr(context.command, "commands", {}).items():
        yield from _contexts(typer.Context(command, info_name=name, parent=context))


def papers_page() -> str:
    """Return the guide to the papers with their list as the program has it, each with its picture if there is one."""
    from tally.documents.paper_kinds import PAPERS as KINDS

    rows = ["| 编号 | 文书 | 什么时候做 |", "|---|---|---|"]
    for kind in KINDS:
        names = (f"{kind.template}-1.png", f"{kind.template}-committee-1.png")
        picture = next((name for name in names if (ROOT / "docs" / "gallery" / name).is_file()), "")
        shown = f"[{kind.name}](../gallery/{picture})" if picture else str(kind.name)
        rows.append(f"| {kind.code} | {shown} | {kind.moment} |")
    above, start, rest = PAPERS.read_text(encoding="utf-8").partition("| 编号 |")
    return above + "\n".join(rows) + "\n\n" + (start + rest).partition("\n\n")[2]


def problems_page() -> str:
    """Return every code with the sentences said under it."""
    parts = ["# 问题代码 · Problem codes\n", "由源代码生成：`python scripts/reference.py`。代码的意思不再改变。\n"]
    found = problem_codes()
    for family, title in FAMILIES.items():
        codes = {code: sentences for code, sentences in sorted(found.items()) if code.startswith(family)}
        if codes:
            rows = [f"| {code} | {'<br>'.join(sentences)} |" for code, sentences in codes.items()]
            parts.append("\n".join([f"## {title}\n", "| 代码 | 说什么 |", "|---|---|", *rows, ""]))
    return "\n".join(parts)


def problem_codes() -> dict[str, list[str]]:
    """Return what each call or tuple that names a code says first, by code, in the order of the sources."""
    found: dict[str, list[str]] = {}
    for path in sorted((ROOT / "src").rglob("*.py")):
        for scope in _scopes(ast.parse(path.read_text(encoding="utf-8"))):
            said, before = _assigned(scope), 0
            calls = [node for node in _own_nodes(scope) if isinstance(node, ast.Call | ast.Tuple)]
            for call in sorted(calls, key=lambda call: call.lineno):
                parts = call.args if isinstance(call, ast.Call) else call.elts
                codes = [code for part in parts for code in _codes(part)]
                since = {name: _since(lines, before, call.lineno) for name, lines in said.items()} if codes else {}
                sentences = next((texts for one in parts if (texts := _texts(one, since))), [])
                for code in codes:
                    known = found.setdefault(code, [])
                    known += [text for text in sentences if text not in known]
                before = call.lineno if codes and isinstance(call, ast.Call) else before
    for usual, own in (pair for codes in OWN_CODES for pair in codes.items()):
        found.setdefault(own, []).append(f"同 {usual}")
    return found


def _codes(node: ast.expr) -> list[str]:
    if isinstance(node, ast.IfExp):
        return [*_codes(node.body), *_codes(node.orelse)]
    return [str(node.value)] if isinstance(node, ast.Constant) and CODE.fullmatch(str(node.value)) else []


def unlisted_codes(page: str) -> list[str]:
    """Return the codes that the source has and the page has not: somebody would take them for free."""
    source = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "src").rglob("*.py"))
    return sorted({code for code in re.findall(f'"({CODE.pattern})"', source) if f"| {code} |" not in page})


def _scopes(tree: ast.Module) -> Iterator[ast.AST]:
    yield tree
    yield from (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef))


def _own_nodes(scope: ast.AST) -> Iterator[ast.AST]:
    """Yield the nodes of a scope without those of the functions inside it."""
    waiting = list(ast.iter_child_nodes(scope))
    while waiting:
        node = waiting.pop()
        if not isinstance(node, ast.FunctionDef):
            yield node
            waiting += ast.iter_child_nodes(node)


def _assigned(scope: ast.AST) -> dict[str, dict[int, list[str]]]:
    """Return the sentences that names of a scope are set to, by line."""
    said: dict[str, dict[int, list[str]]] = {}
    for node in _own_nodes(scope):
        if not isinstance(node, ast.Assign):
            continue
        for target in node.targets:
            names = target.elts if isinstance(target, ast.Tuple) else [target]
            values = node.value.elts if isinstance(node.value, ast.Tuple) else [node.value]
            for name, value in zip(names, values, strict=False):
                if isinstance(name, ast.Name) and (texts := _texts(value, {})):
                    said.setdefault(name.id, {})[node.lineno] = texts
    return said


def _since(lines: dict[int, list[str]], before: int, until: int) -> list[str]:
    """Return what a name was set to since the last code was named, else the last that it was set to."""
    above = [line for line in sorted(lines) if line <= until]
    return [text for line in above if line > before for text in lines[line]] or (lines[above[-1]] if above else [])


def _texts(node: ast.expr, said: dict[str, list[str]]) -> list[str]:
    if isinstance(node, ast.Name):
        return said.get(node.id, [])
    if isinstance(node, ast.IfExp):
        return [*_texts(node.body, said), *_texts(node.orelse, said)]
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "say" and node.args:
        text = node.args[0]
        return [str(text.value).replace("|", "\\|").replace("\n", " ")] if isinstance(text, ast.Constant) else []
    return []


if __name__ == "__main__":
    main()
