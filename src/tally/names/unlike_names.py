"""Texts among the names of candidates that do not sound like one: 新提名, 机关支部, 已核.

One more candidate proves a margin. But any word may be somebody's name, so people are asked and nothing is refused.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.names.numbered_people import misnumbered_people
from tally.names.titles import is_likely_name

_ADORNED = regex(r"同志$|(?<![!-~])\W+$|^\W+(?![!-~])")  # 陈大雪*, △陈大雪
_FLAGGED = regex("[*＊△▲★☆※#]$")  # a reserve, or somebody of whom a footnote speaks
_LONGEST_LIST = 60  # characters
_FIRST = (  # surnames, and what names of other peoples begin with
    "赵钱孙李周吴郑王冯陈卫蒋沈韩杨朱秦尤许何吕施张孔曹严华金魏陶姜戚谢邹喻柏水章云苏潘葛范彭郎鲁韦昌马苗凤花方俞任袁"
    "柳鲍史唐费廉薛雷贺倪汤殷罗毕郝安常乐于时傅皮卞齐康伍余元卜顾孟平黄和穆萧尹姚邵湛汪祁毛禹狄米贝明计伏成戴谈宋茅庞"
    "熊纪舒屈项祝董梁杜阮蓝席季麻强贾路娄危江童颜郭梅盛林刁钟徐邱骆高夏蔡田樊胡凌霍虞万支柯管卢莫经房干解应宗丁宣邓郁"
    "单杭洪包诸左石崔吉钮龚程邢滑裴陆荣翁羊惠甄曲家封储靳汲糜松井段富巫乌焦巴弓牧山谷车侯蓬全班仰秋仲伊宫宁仇暴甘厉戎"
    "祖武符刘景詹束龙叶幸司韶黎蓟薄印宿白怀蒲从鄂索咸籍赖卓屠蒙池乔阴苍双闻党翟谭贡劳姬申扶堵冉宰雍桑桂牛寿通边燕冀浦"
    "尚农温别庄柴阎充慕连茹习宦艾鱼容向古易慎戈廖终居衡步都耿满弘匡国文寇广禄东欧沃利蔚越隆师巩聂勾敖融冷辛那简饶曾毋"
    "沙养鞠须丰巢关相查后荆红游权盖益桓公上皇尉太轩令宇长鲜端拓百呼南西门归海岳帅亢况琴商牟伯墨哈年爱阳言福肖付兰代涂"
    "苟揭植兑麦区招官丛迟隋初楚晋原苑展战来练楼粟漆敬卿但税盘银玉刀岩朴玄青才户修由宾衣矫逢信智豆鹿栗延折拜虎铁脱纳赛"
    "撒刚庆昂藏操承洛普自字茶木线母奉首贵英遇星多励忻斯过么寻随化阿扎次达格尼旦丹嘎德仁央拉措更土图吐买努热帕库依迪玛"
    "娜萨塔宝布朝额恩希亚再卡克如泽降旺顿赤珠吾奥肉开力乃孜色特照约俄杰加久甲乙丙戊己庚壬"
    "雪巨芦法朗辜千保汝资火宛根释占檀闭"
)
_WORDS = (  # of lists and meetings, that begin like a name
    "提名|人[选员数]|[党委成]员|党[委组政]|纪[委检]|常委|干部|支部|班子|代表|书记|[连留新现拟]任|[应当候落另差等][选额]|全[体部]"
    "|方案|[续附][表页]|[有无]效|盖章|签[字名]|赞成|同意|反对|弃权|全选|排[序名]|其[中他余]|社区|单位|名单|合格|通过|票"
    "|[镇乡部所站]长$|主[任席]$|..[镇乡村县区组部委办室处局员]$|街道|保[密留]|回避|任职"
    "|严禁|[禁勿]止|外传|[初终定草审见样]稿|^公[示告开章]|待[定补查]|[尚暂空]缺|从略|^[上下中]午|^谢谢|^.族$|某$|政府|内部|^张数$|资料|..[所站院]$"
    "|^(涂改|修改|更[正改]|代[写填笔投]|查[重验]|初[审核]|封存|折叠|符合|标[记注]|补[录发]|重[复录])$"
    "|^[全都]部?[不否废弃]|不[选投填]|任期|条件|审[核查批议定]$|考察|公示|^简[历介]$|^文书$|..省$"
)


def unlike_names(names: Sequence[str], places: Sequence[str]) -> Iterator[Problem]:
    """Ask about the few texts that are not like the Chinese names around them (T281, a warning).

    >>> [one.place for one in unlike_names(["王小满", "扎西", "计立冬", "欧阳雨", "机动", "连任", "外·力"], "ABCDEFG")]
    ['E', 'F']
    """
    keys = [normalise(name).written for name in names]
    strange = [at for at, key in enumerate(keys) if not is_like_a_name(key)]
    known = {*keys}
    yield from misnumbered_people(keys, places)
    for at, key in enumerate(keys):
        if key != (bare := _ADORNED.sub("", key)) and bare in known:
            found = say("“{name}”像是同一个人又写了一遍，已算作另一名候选人", name=names[at][:20])
            yield warning("T281", places[at], found, say("是同一个人的，删去一行"))
        elif _FLAGGED.search(key) and at not in strange:
            found = say("“{name}”后面带着记号，已算作一名候选人", name=names[at][:20])
            yield warning("T281", places[at], found, say("不是候选人的，删去这一行；是的，删去记号"))
        cuts = ((key[:cut], key[cut:].lstrip("·.+-和。")) for cut in range(2, min(len(key) - 1, 5)))
        for both in (both for both in cuts if known.issuperset(both)):
            found = say("“{name}”像是两个姓名连在了一起，已算作另一名候选人", name=names[at][:20])
            yield warning("T281", places[at], found, say("是两个人的，改成 {names}", names=both))
        if names[at].strip().endswith(("·", "•", "・")) and names[at + 1 :]:
            found = say("“{name}”像是半个姓名，下一行是另一半，已算作两名候选人", name=names[at][:20])
            yield warning("T281", places[at], found, say("是一个人的，把姓名写在一格里"))
        if _is_a_list(key):
            found = say("“{name}”像是几个姓名连在了一起，已算作一名候选人", name=names[at][:20])
            yield warning("T281", places[at], found, say("是几个人的，用“、”分开；是姓名的，不用改"))
    for at in strange if 2 * len(strange) < len(keys) else ():
        found = say("“{name}”不像姓名，已算作一名候选人", name=names[at][:20])
        yield warning("T281", places[at], found, say("不是人的，删去；是姓名的，不用改"))


def _is_a_list(key: str) -> bool:
    """Tell whether a text is three short names or more in a row, whatever stands between them."""
    letters = re.sub(r"[\W\d]", "", key)
    ends = {0}
    for at in range(min(len(letters), _LONGEST_LIST)):
        ends |= {at + length for length in (2, 3) if at in ends and is_likely_name(letters[at : at + length])}
    return len(letters) > 6 and len(letters) in ends and "·" not in key and not is_likely_name(letters)


def is_like_a_name(key: str) -> bool:
    """Tell whether a text begins as names do, and holds no everyday word."""
    rare = not key[:1].encode("gb2312", "ignore") or key[:1].encode("gb2312") >= b"\xd8"  # everyday words have none
    return "·" in key or (len(key) > 1 and (rare or key[0] in _FIRST) and re.search(_WORDS, key) is None)
