"""Texts in a table that speak of the table itself (标题、合计、签名和说明): no person, no ballot, no candidate.

Whoever reads rows asks here, so that 合计 is nobody in a list of candidates, on a roster and under the ballots alike,
and 计小满 is somebody everywhere.
"""

from __future__ import annotations

import unicodedata
from functools import lru_cache

from tally.domain.regex import regex
from tally.sheets.set_phrases import counts_people, signs_or_closes

_NUMBER = r"[\d〇零一二两三四五六七八九十百千壹贰叁肆伍陆柒捌玖拾]+"
_SUM = r"(合计|小计|总计|共计|累计|总数|总和|汇总|总共|一共|合共|求和|计数)"
_OF = r"(本页|本表|本组|本团|以上|全部|全体|全场|各组|各团|第.{1,3}[页组团]|.{1,8}(组|团|支部))"
NO_MORE = regex(r"[^\w○×√]*(以下|下面)均?为?(空白|余白|无内容|无正文)[^\w○×√]*")
_TOTAL = regex(
    rf"{_OF}?{_SUM}得?票?(数|张数|票数|人数|名额)?:?(共?{_NUMBER}[人名位张票页行个]?)?"
    rf"|({_OF}?(共有?|计|应选|实有)|以上)?{_NUMBER}[人名位]|(其中:?)?男{_NUMBER}[人名]?[,、]?女{_NUMBER}[人名]?"
    rf"|总?人数:?({_NUMBER}[人名位]?)?|承[前上]页|过[次下]页|(上页|前页|本页)?结转|(sub|grand)?total|sum"
    rf"|其中:?(女性?|妇女|[男女](同志|干部|代表)|男性|少数民族):?({_NUMBER}[人名]?)?"
)
_UNIT = regex(r"(?<=.)[(\[【/](单位:)?[人名位张票个][)\]】]?$")
_NOTE = regex(r"(?<=.)\([^()]*\):?$")
WORK = (
    "制表|填表|填报|填写|录入|复核|核对|校对|审核|审定|审签|总计票|计票|总监票|监票|唱票|记票|经办|统计|登记|汇总"
    "|负责|联系|联络|报送|呈报|签发|承办|上报|审批|经手|见证|证明|接收|移交|保管|拟稿|起草"
)
OTHER_WORK = "记录|[批核]准|主持|审[阅查议]|编制|制单|整理|打印|核[定实验]|检查|[抄誊]写|签[收署]|申报|报告"
_LABEL = "注|备注|附注|附|说明|单位|日期|时间|地点|电话|签名|签字|签章|盖章|公章|note|date|signature|signed"
_REMARK = regex(
    rf"({WORK}|{_LABEL})[^:]{{0,6}}:|({WORK})(人|员|者)|({WORK}|{_LABEL})$"
    r"|[^:]{1,12}签[字名章]\)?:|[^:\d]{0,8}(监督[员人]|指导员|执行主席|主持人|团长|秘书长|召集人):|全票(当选|通过)\W?$|"
    r"经(复核|核对|审核|清点).{0,20}(?<![不未])(一致|无误|属实)\W*$"
    rf"|(本页|本表|全部)?共{_NUMBER}[张票页行]|第{_NUMBER}页|page\d|[-—–]\d{{1,3}}[-—–]$"
    r"|\W*(此页|本页|本表)?(以下|下面|下方|其余|余下|此行)均?为?(空[白格栏行]?|留[空白]|余白|无正文|无内容|无)\W*$"
    r"|\W*(此页|本页)(空白|无正文)\W*$|"
    rf"({OTHER_WORK})[人员](:\w{{0,12}})?$"
    rf"|\((单位|加盖)?({_LABEL})\)$|联系(电话|方式)|平均年龄"
    rf"|(以上|上述)?(数据|内容|情况|录入)?[经已]?(({WORK})(无误|一致|完毕)|真实准确|准确无误|属实)。?$|.{{0,12}}(秘书处|办公室)制$"
    r"|(\d\d)?_*年_*月_*日$|(另选他?人:?(无|没有)|(本次选举)?(无|没有)(另选他?人|废票|无效票))。?$"
    r"|(本[组箱表]|以上)共?(选票)?\d{1,9}张(选票)?(\W?(全部|均)为?有效票?)?\W?$"
    r"|(本[组箱表]|以上)(共?(选票)?\d{1,9}张(选票)?\W?)?(其中)?有?(无效票?|废票)\d{1,9}张\W?$"
    rf"|(发出|实发|领回|收回|实收|有效|无效|作废|空白|废|(选票)?总)选?票?数?((共|为|是|:)?{_NUMBER}张|:\d+(?![\d号]))"
    rf"|(当选|缺额|差额|应选|[应实]到)(人数|代表数?)?(:?{_NUMBER}[人名]|:\d)"
    r"|\W*(以[上下]|其余|候选人|名单|均)*([按以依]照?(姓[氏名]|得票)|排名不分先后)"
    r"|\w{2,24}\((盖章|公章|签章|章)\)$|(打印|导出|生成)(时间|日期):|(全部)?选票均?已(当场)?封存\W?$"
    r"|(单位|党委|支部|组织)?(盖章|公章|签章)处?$|\W*(以上|(全文|[本此][页表])?(完毕?|结束)|小结|(the)?end)\W*$"
    rf"|({WORK})(单位|时间|日期|说明)$|(书记|领导|党委)(签[字名]|意见)$|(分管|主要)领导$|注意事项$|\(?(附件|续表|[接续]上[页表]|[转接]下页)\d?\)?$|\(续\)$"
)
_RESULT = regex(
    r"((总|得票|票数)?(名次|排[名序])|(得票|赞成|同意)率|是否(当选|过半数?|一致|相符)|过半数?|当选(情况|与否)?|(选举)?结果"
    r"|平均[值数分]?|均值|最[大小]值"
    r"|(过?半数|过半|当选)(线|标准)|(过半数?|当选|所需)(所需|最低)?票数|半数):?"
)
_DAY = regex(rf"(?:{_NUMBER}年)?{_NUMBER}月{_NUMBER}日|20\d\d([./-])\d{{1,2}}\1\d{{1,2}}")
_COMMITTEE = r"(党委|党工委|纪委|纪工委|党的委员会|纪律检查委员会|委员会)"
_TITLE = regex(
    r"(\(?[一二三四五六七八九十]{1,3}\)?[、.]?)?"
    rf"(第?{_NUMBER}(代表团|代表组|团|组|小组|支部)"
    r"|.{1,20}(代表团|代表组|党支部|党总支|名单|名册|花名册|一览表|登记表|汇总表)"
    rf"|(中共|中国共产党)?(.{{0,12}}(乡|镇|街道|区|县|市))?{_COMMITTEE}(委员|常委|书记|副书记)?(正式|初步)?(候选人)?(人选)?"
    r"|(正式|初步)?(委员|代表|书记|副书记|主席|镇长|乡长)?候选人(初步)?(人选)?)"
    r"(\([^()]*\))?:?"
)
_SIGNED_OFF = regex(  # 落款: who has made a list, and in which month
    rf"((.{{0,24}}(代表大会|党代会)|大会|([乡镇]|街道|[县区市]委)?(党委|换届|选举|工作)*)"
    "(主席团|秘书处|办公室|筹备组|领导小组|组织[部办科组]|党[政建]办|换届办|委员会)(制|印|印制|编)?"
    r"|(中共|中国共产党)?\w{1,12}([乡镇]|街道)(党工?委|委员会))?"
    rf"({_NUMBER}年{_NUMBER}月({_NUMBER}日)?)?"
)
_WHO = r"(?!\D{0,3}\d{1,3}(-\d+)?[号张票]*(\s|$))\S{2,12}"  # 61 复核 may be a ballot
_MADE_BY = regex(  # only the space, or the length, tells it from a name
    rf"{_WHO}\s+(制|制表|填表|录入|整理|记录|核对|复核|审核)|({WORK}|{OTHER_WORK})\s+{_WHO}|[^\s\d]{{2,4}}\s*代[填录签]"
)
_AT_THE_FOOT = regex(
    rf"\W*({OTHER_WORK}|平均[值数分]?|均值|最[大小]值|得票数?|票数|[应实]到(人数|代表)?|全([镇乡场]|街道)"
    r"|实有(人数)?|(代表团)?副?团长|监督[人员]|(组织|纪检|宣传)(委员|干事)|(支部|党委|纪委)副?书记|秘书长|召集人"
    rf"|[后另]附|(上接|下转|下接)(第{_NUMBER}页)?|(未完\W?)?待续|详?见(附[表件页]|背面|[上下][页表])"
    r"|([机秘绝]密|内部(资料|文件))(\W{0,2}(注意保密|妥善保管|会后(销毁|收回)|(严禁|不得|请勿)外传)){0,3}"
    r"|(以上|上述|本表)?(数据|内容|情况)真实\W?(有效|准确|可靠)|本表一式[两二三四五]份(\W[\w、]{1,20}各?[执存留]?一份){0,4})\W*"
)
# Of totals and signatures only. A note (註、說明) stays refused: nothing would understand what it says.
_SIMPLIFIED = str.maketrans(
    "計總數匯彙頁組團場張額應選實製報寫錄複覆對審簽監記經辦統負責聯繫發見證員單時間點電話蓋餘為無內廢當黨紀書冊",
    "计总数汇汇页组团场张额应选实制报写录复复对审签监记经办统负责联系发见证员单时间点电话盖余为无内废当党纪书册",
)
LONGEST = 40


def _plain(text: str) -> str:
    """Return a text as it is compared: one width and one script of characters, no spaces, small letters."""
    return "".join(unicodedata.normalize("NFKC", text).split()).lower().translate(_SIMPLIFIED)


@lru_cache(maxsize=4096)
def is_total(text: str) -> bool:
    """Whether a text says that its row adds up others.

    >>> [is_total(text) for text in ("合 计：", "本页小计", "共五人", "10人", "共计：６名", "Total")]
    [True, True, True, True, True, True]
    >>> [is_total(text) for text in ("计小满", "共立夏", "赞成", "12")]
    [False, False, False, False]
    """
    if len(text) > LONGEST or text.isdecimal():
        return False
    return _TOTAL.fullmatch(_UNIT.sub("", _plain(text).rstrip(":"))) is not None


@lru_cache(maxsize=4096)
def is_remark(text: str) -> bool:
    """Whether a text is a remark on a table, its page number, or who made and signed it.

    >>> [is_remark(text) for text in ("填 表 人 ：甲", "审核", "（以下空白）", "共 9 张", "第1页 共2页", "年  月  日")]
    [True, True, True, True, True, True]
    >>> is_remark("有效票38张，无效票2张")
    True
    >>> [is_remark(text) for text in ("注霜降", "计小满", "甲一", "空白票")]
    [False, False, False, False]
    """
    if text.isdecimal():
        return False
    plain = _plain(text[:LONGEST])
    return _REMARK.match(plain) is not None or (1 < len(text) <= LONGEST and signs_or_closes(plain))


def says_how_many(text: str) -> bool:
    """Whether a text in a list of people is their total, in whatever words: 候选人总数, 以上候选人共9名."""
    if is_total(text):
        return True
    return 3 < len(text) <= LONGEST and (counts_people(plain := _plain(text)) or is_total(_NOTE.sub("", plain)))


def is_result(text: str) -> bool:
    """Whether a text heads what follows from the votes: ranks, rates, who is elected.

    >>> [is_result(text) for text in ("名次：", "得票率", "是否 当选", "得票")]
    [True, True, True, False]
    """
    return len(text) <= LONGEST and _RESULT.fullmatch(_plain(text)) is not None


def is_title(text: str) -> bool:
    """Whether a text in a list of people heads a part of it: a delegation, a committee, the list itself.

    >>> [is_title(text) for text in ("第一代表团（25人）", "一、党委委员候选人", "候选人名单", "柳溪镇党委委员")]
    [True, True, True, True]
    >>> [is_title(text) for text in ("李明（镇党委）", "王小满党委委员", "团小满")]
    [False, False, False]
    """
    return len(text) <= LONGEST and _TITLE.fullmatch(_plain(text)) is not None


def annotates(text: str) -> bool:
    """Whether a text in a list of people is anything but a person: a total, a remark, a title, a day.

    >>> annotates("合计：5人"), annotates("计小满")
    (True, False)
    >>> [annotates(text) for text in ("大会主席团", "镇组织办 2026年12月", "二〇二六年十二月", "王小满 镇党政办")]
    [True, True, True, False]
    >>> annotates("柳青青 制"), annotates("王 小 制")
    (True, False)
    """
    return is_remark(text) or is_title(text) or is_foot_line(text)


def is_foot_line(text: str) -> bool:
    """Whether a text that has a row to itself closes a table or a page of it: who made it, when, how many it lists.

    >>> [is_foot_line(text) for text in ("大会秘书处", "审核 柳青青", "候选人总数", "下转第2页", "纪委委员", "61 复核")]
    [True, True, True, True, False, False]
    """
    return (
        says_how_many(text)
        or is_day(text)
        or (2 < len(text.strip()) <= LONGEST and bool(_SIGNED_OFF.fullmatch(_plain(text))))
        or bool(_MADE_BY.fullmatch(text.strip()))
        or bool(len(text) <= LONGEST and _AT_THE_FOOT.fullmatch(_plain(text)))
    )


def is_day(text: str) -> bool:
    """Whether a text is a day alone, as it stands under a signature.

    >>> is_day("2026年11月20日"), is_day("二〇二六年十一月二十日"), is_day("2026.11.20"), is_day("11月")
    (True, True, True, False)
    """
    return _DAY.fullmatch(_plain(text)) is not None
