"""What else a list of candidates says (名单里另外写着的), for whoever proves a margin with it before the vote."""

from __future__ import annotations

from collections.abc import Container, Iterator
from dataclasses import replace

from tally.ballots.notes.unused_text import Unused, beside_candidates, headings_of_few, remarks_on_candidates
from tally.domain.election import Election
from tally.domain.regex import regex
from tally.sheets.annotations import NO_MORE

_ON_EVERY_LIST = regex(
    r"\W*(按?姓氏笔[画划]\w{0,3}|(填[报表写]|制表|审核|联系|报送|负责)?(人|单位|日期|时间|电话)"
    r"(\W?盖章\W?)?[:：][^\s，。；]{0,24}|[-\d年月日]{8,11})\W*"
)


def beside_lists(election: Election, sheets: Container[str]) -> Iterator[Unused]:
    """Yield the remarks on candidates, and the lines of the lists' own `sheets` (places) that not every list has.
    Other sheets of their workbooks may tell of kin or health."""
    yield from remarks_on_candidates(election, election.remarks)
    yield from headings_of_few(election)
    for one in beside_candidates(election):
        if one.place in sheets and (texts := tuple(text for text in one.texts if not _is_on_every_list(text))):
            yield replace(one, texts=texts, count=len(texts))


def _is_on_every_list(line: str) -> bool:
    words = line.replace("： ", "：").split()
    return bool(NO_MORE.fullmatch("".join(words))) or all(map(_ON_EVERY_LIST.fullmatch, words))
