"""Names that nobody has filled in yet (没有填好的名称): ××镇, 第×次, ____."""

from __future__ import annotations

from collections.abc import Mapping

from tally.domain.regex import regex

_UNIT = "镇|乡|街道|县|区|市|州|次|届"
_NEW_SHEET = regex(r"(Sheet|工作表) ?\d+|(选票|录入|计票|统计|原始|数据|明细)+[表单]?\d*")
_PLACEHOLDER = regex(
    f"[×✕✖╳＿_…]|(?<![A-Za-z])[xXｘＸ]+(?={_UNIT})|[○◯〇]{{2,}}(?={_UNIT})|[□■△＊*?？]+(?={_UNIT})"
    "|某某?(?=镇|乡|街道|县|区)|第[\\s（）()]*[次届]|[（(〔【\\[](?:镇|乡|街道|单位)(?:名称?)?[）)〕】\\]]"
)


def is_unnamed_sheet(name: str) -> bool:
    """Whether a name is a new sheet's, or only says what is on one (录入): `init --from` takes it for an office."""
    return _NEW_SHEET.fullmatch(name) is not None


def unfilled(names: Mapping[str, str]) -> dict[str, str]:
    """Return those of an election's names that still hold a placeholder, by the key they stand under.

    >>> unfilled({"title": "中国共产党××镇第×次代表大会", "unit": "中国共产党柳溪镇", "term": "第__届"})
    {'title': '中国共产党××镇第×次代表大会', 'term': '第__届'}
    >>> names = ("XX镇", "□□街道", "第 次代表大会", "第二〇次代表大会", "（镇名）")
    >>> list(unfilled({name: f"中共{name}" for name in names}))
    ['XX镇', '□□街道', '第 次代表大会', '（镇名）']
    """
    return {key: text for key, text in names.items() if _PLACEHOLDER.search(text)}
