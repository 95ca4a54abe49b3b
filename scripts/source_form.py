"""How the source is written, where ruff and mypy have no word for it; a part of `make check`.

No number of a regulation stands in the code, values are handed on frozen, every rule id that is cited is explained.
"""

from __future__ import annotations

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from tally.rules.explanations import explained

ROOT = Path(__file__).parents[1]
SOURCE = ROOT / "src" / "tally"
DECIDING = (
    "canvass",
    "decide",
    "doubt_bounds",
    "doubtful",
    "identities",
    "kernel",
    "outcome_problems",
    "rulings",
    "stages",
    "writeins",
)
"""The modules of the count that decide something; of the rules all do. The others only read, search and keep."""

NUMBERS = {
    "counting/outcome_problems.py": {3: "ballots, or one in ten, from which", 10: "the seats are asked about"},
    "counting/kernel.py": {2: "a column", 3: "a column", 4: "figures a candidate has", 17: "a shift", 256: "one byte"},
    "counting/doubtful.py": {3: "the marks that a ruling may name"},
    "counting/odd_rulings.py": {4: "rows above the ballots in a sheet"},
    "counting/rulings.py": {6: "piles that a message names"},
    "rules/checks/ballot.py": {2: "characters of a name, names of a pair"},
    "rules/checks/meeting.py": {2: "the day in a date"},
    "rules/opinion.py": {2: "month and day", 40: "letters shown"},
    "rules/share.py": {2: "a pair"},
}  # fmt: skip
"""Numbers above one by file, and what they are: none is a regulation's. Those stand in the rule books."""

COMPARED_WITH_ONE = {
    "rules/checks/ballot.py": "a name of two characters has one given one",
    "rules/checks/result.py": "the tied have one number of votes",
    "rules/checks/programme.py": "one of the two committees is here",
    "rules/checks/team.py": "one person of that name on the roster",
}
SHARES = re.compile(r"[二三四五六七八九十百]+(名|岁|人|条)|分之|半数以上|\d+\s*(%|名|岁|人|条)|\d+\s*/\s*\d+")

RULE_ID = re.compile(r"(?<![\w.#!:&-])(?:TJ|CP|HS|DJ|QD|ZS|[EQMDBOVWRIKLsbcw])\d{1,2}(?![\w:!.])")
PAPER = re.compile(r"D([5-9]|\d\d)")  # papers are numbered from D3 on, rules to D4


def main() -> int:
    """Say what is wrong, a line each."""
    found = [*cited_rules(), *first_lines()]
    for path in (*sorted((SOURCE / "rules").rglob("*.py")), *sorted((SOURCE / "counting").rglob("*.py"))):
        name, tree = path.relative_to(SOURCE).as_posix(), ast.parse(path.read_text(encoding="utf-8"))
        found += changing_values(name, tree)
        if not path.is_relative_to(SOURCE / "counting") or path.stem in DECIDING:
            found += [*unknown_numbers(name, tree), *numbers_in_sentences(name, tree)]
        if path.parent.name == "checks":
            found += own_limits(name, tree)
    sys.stdout.writelines(f"{line}\n" for line in found)
    return 1 if found else 0


def cited_rules() -> Iterator[str]:
    """Yield the rule ids that code, rule books and papers cite and docs/rules does not explain."""
    for root, kinds in ((SOURCE, ("*.py", "*.toml")), (ROOT / "templates" / "papers", ("*.*",))):
        for path in sorted(file for kind in kinds for file in root.rglob(kind)):
            for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
                for rule in RULE_ID.findall(line):
                    if rule not in explained() and not PAPER.fullmatch(rule):
                        place = path.relative_to(ROOT).as_posix()
                        yield f"{place}:{number}: rule {rule} is not explained in src/tally/rules/explained/"


def first_lines() -> Iterator[str]:
    """Yield the modules whose first line breaks off: in a list of files it is all that is read of them."""
    for path in sorted(SOURCE.rglob("*.py")):
        line = path.read_text(encoding="utf-8").partition("\n")[0]
        if not line.removesuffix('"""').endswith((".", "?", "…", "。")):
            yield f"{path.relative_to(ROOT).as_posix()}:1: say what the file is for in one whole line"


def changing_values(name: str, tree: ast.Module) -> Iterator[str]:
    """Yield the dataclasses that something could change after they were made."""
    for node in ast.walk(tree):
        if isinstance(node, ast.ClassDef) and not _frozen(node):
            yield f"src/tally/{name}:{node.lineno}: {node.name} is a dataclass: make it @frozen (domain/frozen.py)"


def unknown_numbers(name: str, tree: ast.Module) -> Iterator[str]:
    """Yield the numbers that nobody has said to be none of a regulation, and those said of numbers that are gone."""
    known = NUMBERS.get(name, {})
    found = {value: node.lineno for node in ast.walk(tree) if (value := _number(node)) not in (0, 1)}
    for value in found.keys() - known.keys():
        rest = "a regulation's belongs in the rule books, any other in NUMBERS of scripts/source_form.py"
        yield f"src/tally/{name}:{found[value]}: the number {value}: {rest}"
    for value in known.keys() - found.keys():
        yield f"scripts/source_form.py: {name} holds no {value} any more"


def numbers_in_sentences(name: str, tree: ast.Module) -> Iterator[str]:
    """Yield the sentences that say a number of a regulation instead of the rule book's value."""
    for node in ast.walk(tree):
        said = isinstance(node, ast.Call) and getattr(node.func, "id", "") == "say" and node.args
        text = str(node.args[0].value) if said and isinstance(node.args[0], ast.Constant) else ""
        if SHARES.search(text):
            yield f"src/tally/{name}:{node.lineno}: the sentence says a number; give it the rule book's value"


def own_limits(name: str, tree: ast.Module) -> Iterator[str]:
    """Yield the comparisons of a check with a number of its own."""
    for node in ast.walk(tree):
        limited = isinstance(node, ast.Compare) and any(map(_number, (node.left, *node.comparators)))
        if limited and name not in COMPARED_WITH_ONE:
            yield f"src/tally/{name}:{node.lineno}: compares with a number of its own, not with the rule book's"


def _number(node: ast.AST) -> float:
    """Return the number that stands in the code here, 0 for anything else."""
    value = node.value if isinstance(node, ast.Constant) else None
    return value if isinstance(value, int | float) and not isinstance(value, bool) else 0


def _frozen(node: ast.ClassDef) -> bool:
    """Whether a class is no plain dataclass."""
    return not any("dataclass" in ast.unparse(decorator) for decorator in node.decorator_list)


if __name__ == "__main__":
    sys.exit(main())
