"""Keys to the signs (符号说明) as typists leave them in a workbook: a sentence, a small table, a hint at the cells.

In a vote between two nothing else shows that 0 stood for ○ and 1 for ×.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from unicodedata import normalize

import numpy as np

from tally.domain.legend import Legend, Mark, fold
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_EXPLAINS = regex("赞成|同意|反对|弃权|[×xX叉]的|[示表替为是=画打:：-][○×√]|[○×][录记填输用=]")
_KEY = regex(
    r"(?:^|[,;。:、(]|本表)[画划打填用]?(?P<sign>空白|空格|留空|不填|[^\u4e00-\u9fff])"
    r"(?:的?(?:表示|代表|视?为|是|=)|(?=\w{2,3}(?:[,;。、)]|$)))(?P<answer>不?赞成|不?同意|反对|弃权)"
)
_FOR_A_SIGN = r"(?<!\d)([\d√])(?:表示|代表|代替|为|是|=)([○×√])"
_OWN, _MEANT = r"(?P<own>[\d√]|空[白格]?)", "(?P<meant>[○×]|不?赞成|不?同意|反对)"
_LINK = "[-—→=>:的表示代替为是即画划打录入记作填写输用成]"
_PAIRS = (  # a whole clause; a bare figure behind an answer may be its votes, but nobody notes that none were for
    rf"{_LINK}*{_OWN}{_LINK}+{_MEANT}",
    rf"{_LINK}*{_MEANT}(?:的?[=→录记填输用]{_LINK}*|(?<=赞成|同意)(?<!不..)[-:]?(?=0)){_OWN}",
)
_KEY_BEHIND = (
    r"(?:^|[,;。:、(])(?P<answer>不?赞成|不?同意|反对|弃权)的?[画划打填录](?P<sign>[^\u4e00-\u9fff])(?![\d票张])"
)
_KEY_OVER = r"^(?P<answer>不?赞成|不?同意|反对|弃权)[票数,(画划打]*(?P<sign>[○×√])\)?$"  # a column of figures
_BLANK = "[不未没]有?[画划填作做]|空白(?!票|处|格)|留空|空着"
_OTHERWISE = "不(赞成|同意|算|计|是|作为)|反对|弃权|另选|无效"
_OPPOSED_ALONE = (  # compiled when first needed
    r"(?:^|[,;。:(]|本表|以下)((?:[只仅](?:录入?|[登记填][记录写]?)了?|(?:录入?|[登记填][记录写]?|统计|[打画划][勾钩圈])的都?[是为])"
    r"(?:不赞成|不同意|反对)票?|"
    r"\w{0,12}(?:不赞成|不同意|反对)票?(?:登记|统计|记录|录入)表|[打画划](?:[×xX叉]|掉)的(?:候选人|人)?\)|^(?:不赞成|反对)票$|[打画划][×xX叉]的[记录填])"
)
_FOR, _NOT_FOR = "(?<!不)(?:赞成|同意)|[○〇√]|圈|[勾钩]", "不赞成|不同意|反对|[×✕]|叉"
_CODE = r"(?<![\d.第])[012](?![\d.票张人名号组个])"
_TERMS = regex(f"(?P<approve>{_FOR})|(?P<oppose>{_NOT_FOR})|(?P<abstain>弃权|空白|无效)|(?P<code>{_CODE})|\\d+")
_AN_ANSWER = regex(f"[画划打]?(?:(?P<approve>{_FOR})|{_NOT_FOR})票?(?:\\(.\\))?")
_A_CODE = "=?(?:[输录填记][入写作]?)?([012])"
_A_KEY = 60  # characters
_BESIDE = ((0, -1), (0, 1), (-1, 0), (1, 0), (0, -2), (0, 2))  # where a table has the code of an answer


def keys_in(grid: Grid, name: str = "") -> Iterator[str]:
    """Yield what may explain signs in a sheet, in its name and in its file's `name`."""
    called = (re.sub(r"[_\s]|(?<=\D)-(?=\d\D)", ",", text) for text in (name, grid.sheet))
    words = (*called, *map(grid.texts.__getitem__, grid.texts.words))
    # 赞成 alone explains nothing.
    yield from (text for text in words if len(text) > 2 and (_EXPLAINS.search(text) or _paired(text)))
    yield from (*grid.margins, *grid.hints, *code_table(grid))


def code_table(grid: Grid) -> Iterator[str]:
    """Yield as a sentence a table that has one cell for approving and one for opposing, each beside its code."""
    said = {code: found for code in grid.texts.words if (found := _AN_ANSWER.fullmatch(fold(grid.texts[code][:12])))}
    cells = np.argwhere(grid.among([*said])[grid.codes])[:5].tolist() if 1 < len(said) < 5 else []
    answers = {(row, column): said[grid.codes[column, row]] for column, row in cells} if len(cells) < 5 else {}
    for down, right in _BESIDE:
        codes = {at: _code_at(grid, at[0] + down, at[1] + right) for at in answers}
        pairs = {(code, bool(answers[at]["approve"])) for at, code in codes.items() if code}
        # Behind a heading more figures follow: it is one of votes.
        goes_on = down + right > 0 and any(
            _code_at(grid, row + 2 * down, at + 2 * right, r"(\d+)") for row, at in codes
        )
        top, column = min(answers, default=(0, 0))
        numbered = not down and top > 0 <= column + right and grid.text(top - 1, column + right).strip() == "序号"
        if not numbered and len(pairs) == len({*dict(pairs)}) == len({*dict(pairs).values()}) == 2 and not goes_on:
            yield ",".join(f"{code}={'赞成' if approves else '不赞成'}" for code, approves in sorted(pairs))


def _code_at(grid: Grid, row: int, column: int, written: str = _A_CODE) -> str:
    found = re.fullmatch(written, fold(grid.text(row, column)[:12])) if min(row, column) >= 0 else None
    return found[1] if found else ""


def _paired(note: str) -> dict[str, bool]:
    """Return whether each code approves, where a note has answers and codes by turns, whatever stands between them.

    >>> _paired("同意为0，不同意为1"), _paired("0、1分别是○和×"), _paired("赞成0，反对12"), _paired("1号票圈改为叉")
    ({'0': True, '1': False}, {'0': True, '1': False}, {}, {})
    """
    terms = [*_TERMS.finditer(normalize("NFKC", note).replace("、", ","))] if len(note) <= _A_KEY else []
    codes = [term[0] for term in terms if term["code"]]
    answers = [term.lastgroup for term in terms if term.lastgroup not in ("code", None)]
    whole = len(terms) == 2 * len(codes) == 2 * len({*codes}) == 2 * len({*answers}) == 2 * len(answers)
    if not whole or not {"approve", "oppose"} <= {*answers}:
        return {}
    return {code: answer == "approve" for code, answer in zip(codes, answers, strict=True)}


def against_the_legend(note: str, legend: Legend) -> Iterator[str]:
    """Yield the words of a note by which a sign approves that does not by the legend, or the other way round."""
    bare = re.sub("[“”\"‘’'「」]", "", normalize("NFKC", ",".join(note.split())))
    if legend.empty is not Mark.APPROVE and not set(bare).isdisjoint("只仅是为表的"):
        yield from re.findall(_OPPOSED_ALONE, bare)
    for clause in re.split("[,;。:()]", bare) if legend.empty is not Mark.APPROVE else ():
        if re.search(_BLANK, clause) and re.search("赞成|同意", clause) and not re.search(_OTHERWISE, clause):
            yield clause
    for key in re.finditer(_FOR_A_SIGN, bare):
        own, drawn = (legend.meanings.get(fold(sign)) for sign in key.groups())
        yield from [key[0]] if own is not None and drawn is not None and own is not drawn else ()
    for key in (key for pair in _PAIRS for key in re.finditer(rf"(?<![^,;。、:(]){pair}(?![^,;。、)])", bare)):
        own = legend.empty if key["own"][0] == "空" else legend.meanings.get(key["own"])
        approves = key["meant"] in ("赞成", "同意") or legend.meanings.get(key["meant"]) is Mark.APPROVE
        known = own is not None and (len(key["meant"]) > 1 or key["meant"] in legend.meanings)
        yield from [key[0]] if known and (own is Mark.APPROVE) != approves else ()
    for key in (*_KEY.finditer(bare), *re.finditer(_KEY_BEHIND, bare), *re.finditer(_KEY_OVER, bare)):
        read = legend.empty if len(key["sign"]) > 1 else legend.meanings.get(fold(key["sign"]))
        if read is not None and (read is Mark.APPROVE) != (key["answer"] in ("赞成", "同意")):
            yield key.string[key.start(1) : key.end()]
    typed = {code: approves for code, approves in _paired(note).items() if code in legend.meanings}
    if any((legend.meanings[code] is Mark.APPROVE) != approves for code, approves in typed.items()):
        yield note.strip()
