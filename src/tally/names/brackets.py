"""What stands in brackets beside a name (括注): who somebody is, or something that a count would have to follow.

The second can be worded in endless ways, the first in few. So only what is known to describe a person is passed over.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from tally.domain.people import Candidate
from tally.domain.regex import regex
from tally.names.normalise import NOTE, name_key
from tally.names.titles import ends_as_post_or_unit

_LONGEST = 100  # characters that are looked at
_BETWEEN = regex(r"[，,、;；/\s]+")
_DESCRIBES = regex(
    r"[男女汉大小老甲乙丙丁兼A-Fa-f]|[一二三四五六七八九十]{1,2}|[男女]性?|.{1,6}族|(?!0$)\d[\d.年月日生岁号后-]*|[拟现连留新兼挂]任?职?"
    r"|新(进|增|提名)|单选题?|必[填答]|[差等]额|另选他?人?|(中共|正式)?党员|群众|无党派|[农牧渔]民|工人|教师|本科|大[专学]|研究生|[硕博]士|高中|中专"
    r"|(.*(书记|委员?|[长席]|主任|代表|常委|班子)|正式|推荐|(候选人)?预备|新?提名|[差等]额|新[进增]|[留连]任|继续提名|女性?|少数民族)?的?(候选人|人选)"
    r"|.*(干部|负责人|[支党纪团村居]委会?|支部|总支|街道|机关|银行|商行|[队场店馆园庄屯寨员]|企业|协会|[工商]会)"
)
_APART = regex(
    r"\s*([画划打]?(不赞成|不同意|反对|弃权|[×叉]|无效|作?废)[票的]?|(未画.\W?)?不计[票入]?|列席.{0,2}|第[二三23]轮|复[点计]"
    r"|全场|.{0,3}[合累]计)\s*"
)
_HAPPENED = regex(
    r"^(拟?[调转](?![解研业])|[已未没不非误错待疑仅只]|无(?!党派)|应(?!急)|改(?!革))"
    r"|[删撤]|请示|退[出选]|放弃|取消|[划涂勾][去掉改]|[多误错漏补][录选写]|[录选写]错|预备党员|不再?[参是作]|调[离往走出到]|(交流|提拔|借调|派)[到至]"
)


@lru_cache(maxsize=4096)
def describes(note: str, persons: tuple[Candidate, ...] = ()) -> bool:
    """Tell whether a note is known to say only who somebody is; of `persons` all that their list says is known.

    >>> [describes(note) for note in ("女，回族", "财政所", "党委副书记", "大", "划去", "已故", "调县农业局")]
    [True, True, True, True, False, False, False]
    """
    own = "，".join(
        f"{who.distinction}，{who.position}，{who.post}，{who.ethnic_group}，{who.born}，{who.nominated_by}"
        for who in persons
    )
    return all(
        part in _BETWEEN.split(own)
        or (not _HAPPENED.search(part) and (_DESCRIBES.fullmatch(part) or ends_as_post_or_unit(part) or part in own))
        for part in filter(None, _BETWEEN.split(note[:_LONGEST]))
    )


def sets_apart(heading: str) -> bool:
    """Tell whether the note in a heading or title says that what stands under it does not count like the rest.

    >>> [*map(sets_apart, ("另选他人（画×）", "选票（无效票）", "另选他人（全场）", "另选他人（画○或×）", "（续）"))]
    [True, True, True, False, False]
    """
    return any(map(_APART.fullmatch, NOTE.findall(heading[:_LONGEST])))


def notes_of(text: str, keys: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield each note of a text with the key of the name that it stands behind, or before.

    >>> [*notes_of("甲一（女）、（划去）乙 二、丙三", ["甲一", "乙二", "丙三"])]
    [('甲一', '女'), ('乙二', '划去')]
    """
    pieces, before = NOTE.split(text), ""
    for outside, note, behind in zip(pieces[::2], pieces[1::2], pieces[2::2], strict=False):
        before = name_key(outside[-_LONGEST:]).removesuffix("同志") or before
        whose = [*filter(before.endswith, keys)]
        if not whose and not re.search(r"\w$", outside):
            whose = [*filter(name_key(behind[:_LONGEST]).startswith, keys)]
        if whose:
            yield max(whose, key=len), note.strip()
