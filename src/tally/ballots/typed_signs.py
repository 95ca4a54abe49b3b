"""Signs that typists use for those on the ballot (c7): what they usually mean, and the `typed` line that says so."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from json import dumps

from tally.ballots.form_headings import UNANSWERED
from tally.domain.legend import WORDS, Legend, Mark, fold
from tally.domain.message import say
from tally.domain.regex import regex

# What typists write for the three answers, in sets that are used together.
_SETS: Sequence[Sequence[tuple[str, Mark]]] = (
    (("1", Mark.APPROVE), ("2", Mark.OPPOSE), ("3", Mark.ABSTAIN)),
    (("1", Mark.APPROVE), ("-1", Mark.OPPOSE), ("0", Mark.ABSTAIN)),
    (("1", Mark.APPROVE), ("0", Mark.OPPOSE)),
    (("√", Mark.APPROVE), ("×", Mark.OPPOSE)),
    (("是", Mark.APPROVE), ("否", Mark.OPPOSE)),
    (("同意", Mark.APPROVE), ("不同意", Mark.OPPOSE)),
    (("Y", Mark.APPROVE), ("N", Mark.OPPOSE)),
    (("TRUE", Mark.APPROVE), ("FALSE", Mark.ABSTAIN)),  # a box that was ticked or not
    (("+", Mark.APPROVE), ("-", Mark.OPPOSE)),
    (("打勾", Mark.APPROVE), ("打叉", Mark.OPPOSE)),
    (("打钩", Mark.APPROVE), ("划掉", Mark.OPPOSE)),
    (("选", Mark.APPROVE), ("不选", Mark.ABSTAIN)),
    (("选中", Mark.APPROVE), ("未选中", Mark.ABSTAIN)),
    (("已选", Mark.APPROVE), ("未选", Mark.ABSTAIN)),
    (("勾", Mark.APPROVE), ("叉", Mark.OPPOSE)),
    (("对", Mark.APPROVE), ("错", Mark.OPPOSE)),
    (("赞", Mark.APPROVE), ("反", Mark.OPPOSE)),
    (("圈", Mark.APPROVE), ("叉", Mark.OPPOSE)),
    (("CHECKED", Mark.APPROVE), ("UNCHECKED", Mark.ABSTAIN)),
    (("V", Mark.APPROVE),),
    (("☑", Mark.APPROVE), ("□", Mark.ABSTAIN)),
    *((("✅", Mark.APPROVE),), (("❌", Mark.OPPOSE),)),
    (("弃", Mark.ABSTAIN),),
    *((("/", Mark.ABSTAIN),), (("—", Mark.ABSTAIN),), (("空", Mark.ABSTAIN),), (("无", Mark.ABSTAIN),)),
    *(((sign, Mark.ABSTAIN),) for sign in ("\\", *sorted(UNANSWERED))),
)
_OPTION = regex(r"^\(?[A-Da-d1-4][.、):]?|(?<=..)(票|\([○×√]\))$")  # round a form's answers: A.赞成, 赞成（○）
_ANSWERS = {**WORDS, "同意": Mark.APPROVE, "不同意": Mark.OPPOSE}
MANY = 5  # signs, or cells with one of them
MEANINGS = {Mark.APPROVE: say("赞成"), Mark.OPPOSE: say("不赞成"), Mark.ABSTAIN: say("弃权")}


def typed_signs(signs: Collection[str], legend: Legend) -> Mapping[str, Mark]:
    """Return what typists usually mean by signs that the legend does not have, and by those that go with them; nothing
    where anybody could only guess.

    >>> from tally.domain.legend import L1
    >>> [[*typed_signs(signs, L1)] for signs in (["1"], ["2", "1"], ["√", "×"], ["昨天"])]
    [['1', '0'], ['1', '2', '3'], ['√'], []]
    """
    own = {fold(sign) for sign in signs} - legend.meanings.keys() - WORDS.keys()
    known = {sign.upper(): sign for sign in own}
    found: dict[str, Mark] = {}
    for together in _SETS:
        seen = [known[sign] for sign, _ in together if sign in known and known[sign] not in found]
        if not seen or (len(together) == 3 and {*seen} <= {"0", "1"}):  # these do not tell 1, 0 from a set of three
            continue
        as_typed = str.lower if seen[0].islower() else str.title if seen[0].istitle() else str
        for upper, mark in together:
            sign = known.get(upper, as_typed(upper))
            if sign not in legend.meanings:
                found.setdefault(sign, mark)
    options = ((sign, _OPTION.sub("", sign)) for sign in sorted(own))
    return found | {sign: _ANSWERS[word] for sign, word in options if _ANSWERS.get(word) in MEANINGS}


def typed_line(signs: Collection[str], legend: Legend, meant: Mapping[str, str] | None = None) -> str:
    """Return the line of the election file that says what the typists' own signs stand for, those told before among
    them; "" where nobody knows. `meant` says of some for which sign of the ballot they stand; then no others go with
    these `signs`.

    >>> from tally.domain.legend import L1
    >>> typed_line(["√"], L1), typed_line(["0", "1"], L1)
    ('typed = { "√" = "○" }', 'typed = { "1" = "○", "0" = "×" }')
    """
    drawn = {mark: next((sign for sign, means in legend.meanings.items() if means is mark), "") for mark in MEANINGS}
    own = {sign: drawn[mark] for sign, mark in typed_signs(signs, legend).items() if meant is None or sign in signs}
    own |= meant or {}
    pairs = [
        f'{dumps(_spelt(sign), ensure_ascii=False)} = "{means}"' for sign, means in (dict(legend.typed) | own).items()
    ]
    return f"typed = {{ {', '.join(pairs)} }}" if own else ""


def _spelt(sign: str) -> str:
    """Return a word with the letter that was folded as if it were a ring.

    >>> _spelt(fold("off")), _spelt("○")
    ('off', '○')
    """
    word = sign.replace("○", "O" if sign.isupper() else "o")
    return word if word.isascii() and word.isalpha() and sign.strip("○") else sign
