"""What some on-line forms (网上表单) write their own way, put as the layout *form* knows it.

A sentence for each candidate (您是否同意甲一同志担任党委委员？), and ticked names as a list of JSON (["甲一", "乙二"]).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

import numpy as np

from tally.ballots.layouts.arranging import headed
from tally.domain.regex import regex
from tally.sheets.grid import Grid, Texts

_SENTENCE = regex(
    r"(?:[Qq]?\d{1,3}[.．、_])?[您你]?是否(?:赞成|同意)(?:选举)?(?P<name>[^不未没]{2,16}?)(?:同志)?(?:担任|当选为?|为)"
    r"(?:新一届)?(?P<office>[党纪]工?委委员)[?？]?(?:[(（\[【](?:单选题?|必[填答])[)）\]】])*"
)
_ANSWERS = {
    "是": "赞成",
    "同意": "赞成",
    "否": "不赞成",
    "不同意": "不赞成",
    "反对": "不赞成",
    "(空)": "",
    "(跳过)": "",
}
_QUOTED = regex(r"""["']([\u4e00-\u9fff][^"'\\]{0,40})["']""")
_A_LIST = regex(rf"\[\s*{_QUOTED.pattern}(\s*,\s*{_QUOTED.pattern})*\s*\]")


def in_a_forms_words(grid: Grid) -> Grid:
    """Return a sheet with 党委委员:甲一 for each such sentence in its first row, and 甲一┋乙二 for each such list."""
    headings = enumerate(grid.row_texts(0)) if grid.rows else ()
    asked = {at: one for at, text in headings if "是否" in text and (one := _SENTENCE.fullmatch("".join(text.split())))}
    if len(asked) > 1:
        grid = headed(
            _reworded(grid, asked, _ANSWERS), 0, {at: one.expand(r"\g<office>:\g<name>") for at, one in asked.items()}
        )
    texts = (text for code in grid.texts.words if (text := grid.texts[code]).startswith("["))
    lists = {text: "┋".join(_QUOTED.findall(text)) for text in texts if _A_LIST.fullmatch(text)}
    return _reworded(grid, range(grid.columns), lists | {"[]": "(空)"}) if lists else grid


def _reworded(grid: Grid, columns: Iterable[int], words: Mapping[str, str]) -> Grid:
    texts = Texts((*grid.texts, *sorted({*words.values()}.difference(grid.texts))))
    code_of = {text: code for code, text in reversed([*enumerate(texts)])}
    meant = np.array([code_of[words.get(text, text)] for text in grid.texts], dtype=np.int32)
    codes, chosen = grid.codes.copy(), [*columns]
    codes[chosen] = meant[codes[chosen]]
    return replace(grid, codes=codes, texts=texts)
