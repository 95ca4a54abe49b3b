"""What some on-line forms (网上表单) write their own way, put as the layout *form* knows it.

A sentence for each candidate (您是否同意甲一同志担任党委委员？), ticked names as a list of JSON (["甲一", "乙二"]),
options with a post (甲一 镇长), and a blank that was filled in (其他：钱夏至).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.form_headings import UNANSWERED
from tally.ballots.layouts.arranging import headed
from tally.domain.regex import regex
from tally.names.brackets import describes
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid, Texts

_SENTENCE = regex(
    r"(?:[Qq]?\d{1,3}[.．、_])?[您你]?是否(?:赞成|同意)(?:选举)?(?P<name>[^不未没]{2,16}?)(?:同志)?"
    r"(?:(?:继续)?[担连出]任|当选为?|[成作]为|(?<=同志)为)"
    r"(?:新一届)?(?:[镇乡]|街道)?(?P<office>[党纪]工?委委员)[?？]?(?:[(（\[【](?:单选题?|必[填答])[)）\]】])*"
)
_ASKS, _TITLES = regex("(?s)是否.{0,40}委员"), 4  # rows
_ANSWERS = {
    "是": "赞成",
    "同意": "赞成",
    "否": "不赞成",
    "不同意": "不赞成",
    "反对": "不赞成",
    "(空)": "",
    "(跳过)": "",
}
_QUOTED = regex(r"""["']((?:\w{1,2}\.)?[\u4e00-\u9fff][^"'\\]{0,40})["']""")
_A_LIST = regex(rf"\[\s*{_QUOTED.pattern}(\s*,\s*{_QUOTED.pattern})*\s*\]")
_HANDED_IN = regex("(提交|答卷|填写|开始|完成)+时间|时间戳记?")
_BRACKETED, _BETWEEN = regex(r"\[[^][]*\]"), regex(r"[;；,，、](?![^（(〖]{0,40}[）)〗])")
_A_BAR = regex("[┋|]")
_FILLED_IN = regex(r"(?:其[他它]|另选他?人)\s?[:：]\s?(\w{2,4})")
_WITH_A_POST = regex(r"(\w{2,4})[\s\-—－，,]{1,3}([\w、，,]{2,40}|[男女])")
_NOBODY = regex("〖|^弃权$")
_QUESTIONS, _MOST = 8, 4096  # columns; different answers in one


def in_a_forms_words(grid: Grid) -> Grid:
    """Return a sheet with 党委委员:甲一 for each such sentence among its headings, and 甲一┋乙二 for each such list."""
    for row in (row for row in range(grid.rows)[:_TITLES] if "是否" in "".join(grid.row_texts(row))):
        asked = {at: _option(text) for at, text in enumerate(grid.row_texts(row)) if _ASKS.search(text)}
        if len(asked) > 1 and all(asked.values()):  # without one of them a trial would lack a candidate
            grid = headed(_reworded(grid, asked, _ANSWERS), row, asked)
    texts = (text for code in grid.texts.words if (text := grid.texts[code]).startswith("["))
    lists = {text: "┋".join(_QUOTED.findall(text)) for text in texts if _A_LIST.fullmatch(text)}
    grid = _reworded(grid, range(grid.columns), lists | {"[]": ""}) if lists else grid
    for row in grid.rows_with(_HANDED_IN.fullmatch, _TITLES, digits=False)[:1]:
        for column in [at for at, text in enumerate(grid.row_texts(row)) if "委" in text][:_QUESTIONS]:
            if words := _plain_options([grid.texts[code] for code in grid.used(grid.codes[column, row + 1 :])]):
                grid = _reworded(grid, [column], words)
    return grid


def _plain_options(answers: Sequence[str]) -> dict[str, str]:
    """Return the answers to one question that need other words. A post is known by standing behind every option, and
    behind each name always the same: a form prints it, and nobody types it.

    >>> _plain_options(["[王伟 镇长, 李娜 东村支书]", "[王伟 镇长, 其他：钱夏至]"]).popitem()[1]
    '王伟（镇长）┋其他〖钱夏至〗'
    """
    answers = [text for text in answers if text and text not in UNANSWERED]
    if len(answers) > _MOST:
        return {}
    bracketed = all(map(_BRACKETED.fullmatch, answers))
    between = _A_BAR if any(map(_A_BAR.search, answers)) else _BETWEEN  # then 、 may stand within a post
    ticked = {text: [*map(str.strip, between.split(text[1:-1] if bracketed else text))] for text in answers}
    options = {option for some in ticked.values() for option in some if option and not _NOBODY.search(option)}
    filled_in = filter(None, map(_FILLED_IN.fullmatch, options))
    words = {one[0]: f"其他〖{one[1]}〗" for one in filled_in if is_likely_name(one[1])}
    posts = [one for one in map(_WITH_A_POST.fullmatch, options) if one and describes(one[2])]
    names = {one[1] for one in posts if not is_likely_name(one[2].removesuffix("同志"))}
    if len(names) == len(options) - len(words) > 1:
        words |= {one[0]: f"{one[1]}（{one[2]}）" for one in posts}
    changed = {text: some for text, some in ticked.items() if bracketed or words.keys() & some}
    return {text: "┋".join(words.get(option, option) for option in some) for text, some in changed.items()}


def _option(question: str) -> str:
    sentence = _SENTENCE.fullmatch("".join(question.split()))
    key = name_key(sentence["name"]) if sentence else ""  # a longer one may have taken words of the sentence along
    return "{office}:{name}".format_map(sentence) if sentence and (len(key) < 4 or is_likely_name(key)) else ""


def _reworded(grid: Grid, columns: Iterable[int], words: Mapping[str, str]) -> Grid:
    texts = Texts((*grid.texts, *sorted({*words.values()}.difference(grid.texts))))
    code_of = {text: code for code, text in reversed([*enumerate(texts)])}
    meant = np.array([code_of[words.get(text, text)] for text in grid.texts], dtype=np.int32)
    codes, chosen = grid.codes.copy(), [*columns]
    codes[chosen] = meant[codes[chosen]]
    return replace(grid, codes=codes, texts=texts)
