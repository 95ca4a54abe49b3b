"""What every ballot sheet says around its ballots (套话): titles, signatures, days, numbers, the key to the signs.

Corrections can be worded in endless ways, these in few. A word that is missing here costs a warning, never a vote.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from unicodedata import normalize

from tally.domain.election import Election
from tally.names.titles import is_likely_name
from tally.sheets.annotations import OTHER_WORK, WORK

ON_THE_FORM = "每得一票画一笔，五笔一个“正”字；部分无效指该栏无法辨认。一名候选人四项相加应等于有效票数。"  # KIT
HELP = (  # on the cover of the entry workbook
    "每张选票一行，票号照点票时编的号填写；灰色的列和“合计”行由表格自己算，不会读入。",
    "符号从下拉列表里选；选票上怎样画就怎样录：两个符号都录（如 ○×），看不清的录“无法辨认”。",
    "空白票在备注写“空白票”；整票无效的选一个原因，原因是“其他”的在备注写明。",
    "另选他人：姓名和符号各填一格，姓名看不清的录“无法辨认”。",
    "红色的一行选得太多；“提示”一列说明这一行还要看什么。",
    "存疑的票由监票人裁定，写在“裁定”表里；不要改动录入的内容。",
)
VERDICTS = ("待填收回", "录入与收回不符", "待填有效、无效", "有效＋无效≠收回", "收回多于实到")  # of its formula
# Compiled when first needed: most sheets have no note.
_UNIT = r"^[^没未不了错漏]{0,24}(镇|乡|街道|[县市区]委?|村|支部|代表团|大会|礼堂|会议室)"
_WORK = f"{WORK}|{OTHER_WORK}|录"
_WHO = rf"由?([^\W\d号由]{{2,3}})(?={_WORK})|(?:{_WORK})[人员](\w{{2,3}})$"
_SIGNED = (
    rf"((?:{_WORK})[人员]|[制填]表|(?:录入|复核)(?=:\s*[老小]))(\(?签[字名]\)?)?:\s*\w{{2,3}}(、\w{{2,3}})*\b"
    r"|组长:?\w{2,3}(?=\s+领回)|(总?监票人|领导|党委|[审复]核)意见:\s*(同意|无异议|无)\W?$"
)
_OBJECTS = (  # usual words but for one: a checker disagrees, or some ballots are not among the rows, or twice
    r"[不未]一致|不相?符(?!号)|不属实|不准确|得票应[为是]|[拒未]签|另选他人(未|没有?|另)[录计]|\d张票?(重复|未[计录]|没有?[计录])"
    r"|(列席\w{0,3}|缺少?|[还尚]?剩下?|另|少|差|漏|(?:^|[,:;。])流动票箱)\d+张(?!备用|未[发用使])"
    r"|(以下|\d[-—、,]\d+|箱的票)均?[为是](无效|废)票|[未没]有?统计|^\W*(注:)?本次选举无效|得票[中里]?含无效|本表[为是]预选"
    r"|(?<!\d)[1-9]\d*[张号](选?票)?[未没无]有?加?盖?[公印]?章|列席[^,;。不未没]{0,8}参加[投选]"
    r"|以下\w{0,4}(?<!无)(无效|作废|不[计算])|(无效|废)票如下|[箱组团](的选?票)?[还尚暂]?(未|没有?|不|另)[计录算表]|不(含|包[括含])\w{0,4}[箱组团]"
)
_WORDS = (
    "候选人多于应选名额时 以得票多的当选 "
    "中国共产党 中共 党员 党委 党工委 纪委 纪律检查 委员会 委员 副书记 书记 代表 党代会 会议 全体 换届 选举 正式 "
    "候选人 人选 另选 他人 名单 名册 姓名 当选 应选 差额 名额 应到 实到 发出 实发 收回 实收 领回 印制 剩余 备用 "
    "选票 有效 无效 部分 整票 废票 空白 余白 不赞成 赞成 不同意 同意 反对 弃权 符号 表示 不填 不画 留空 其余 全部 以下 "
    "录入 复核 审核 核对 校对 监票 唱票 记票 制表 填表 填报 统计 负责 经办 登记 记录 汇总 明细 结果 报告 情况 清点 "
    "合计 小计 累计 签名 签字 盖章 单位 日期 时间 地点 联系 电话 上午 下午 备注 说明 附件 无误 一致 流动 编号 序号 "
    "开始 批复 组名 组别 小组 类别 笔画 姓氏 排序 为序 办法 内部 资料 保密 正文 其中 按照 以上 "
    "公章 党建办 党政办 组织办 办公室 任何 上方 下方 空格内 空格 在其 排列 一式两份 一式 存档 备查 每张 每行 一行 填写 "
    "预选 另行 投票 得票 因病 因事 请假 缺席 列席 出席 参加 到会 认真 仔细 不要改动表头 请勿修改 数据 真实 准确 "
    "全场 之和 应等于 等于 红色 白色 黑色 蓝色 黄色 粉色 领导 工作 签字后 生效 手工 人工 黑板 "
    "同志 发放 领取 回收 交回 参会 比例 法定 符合 两委 组长 组员 支书 星期 不少于 少于 不低于 五分之四 三分之二 一半 "
    "可以进行 有选举权 实到会 女代表 女性 实际 达到 收到 相等 方可 始得 最低 所需 项目 基本 "
    "原票 如下 多少 校验 正确 决议 顺序 数值 电脑 指导 监督 风气 执行主席 过程 全程 当场 封存 "
    "属实 完毕 组织部 秘书处 上报 留存 选填 必填 原因 注明 写明 如有 名次 排名 是否 超过 过半 半数 相符 主持 主席团 "
    "承前页 承上页 过次页 过下页 结转 得赞成票 主要 分管 平均值 平均 最大值 最小值 "
    "原始 机密 秘密 会后销毁 会后收回 注意保密 妥善保管 严禁外传 不得外传 一式三份 各一份 后交 "
    "表决意见 投票意见 画票意见 选举意见 表决情况 行标签 列标签 计数项 求和项 true false "
    "ballots ballot sheet page of total date signature signed entry election committee approve oppose abstain note"
)
_A_STEP = (  # of every congress, as a log or a programme has it: the whole clause, with nothing before or behind
    "(大会)?((宣读|通过|表决通过|审议)(大会)?(选举办法|议程|(总监票人和?)?(总?监票人|计票人|候选人)(建议)?名单|(计票|选举)结果)"
    "|(检查|密封|加封|开启|打开|封存|清点|分发|发放|填写|整理)(票箱|选票|(到会)?人数)(并?(加封|加锁|密封|封存))?"
    "|(宣布|报告)(计票|选举|清点)结果|宣布当选人?名单|奏?唱?国际?歌|(代表)?(签到|入场|投票|写票)|开幕|闭幕|复会|开箱"
    "|休[会息]([一二两三五十0-9]{1,3}分钟)?|打印)"
)
_LETTERS = (
    "〇零一二三四五六七八九十百甲乙丙丁"
    "第届次轮年月日时分号页张份名人员组团箱票表单数共计总本此注经请报率的为和与及由从至按画打已无点制"
)


def own_names(election: Election) -> list[str]:
    """Return what an election calls itself, its offices and its candidates."""
    names = [election.title, election.unit, *(("演练", "彩排", "模拟") if election.mode == "rehearsal" else ())]
    for contest in election.contests:
        names += [contest.id, contest.office, contest.body, *(who.name for who in contest.candidates)]
    return [name for name in names if name]


def is_routine(text: str, names: Iterable[str] = ()) -> bool:
    """Tell whether a text has nothing but the usual words, people's names and these `names`.

    >>> [is_routine(text) for text in ("柳溪镇党委委员选票录入表", "计票人：罗白云", "计票人：罗白云 后两列弄拧了")]
    [True, True, False]
    """
    if text.lstrip("0123456789. ") in HELP or text in (*VERDICTS, ON_THE_FORM):
        return True
    text = text.replace("_", "")  # the blank lines of a form
    for name in sorted(names, key=len, reverse=True):
        text = text.replace(name, ",")
    if objects(text):
        return False
    text = re.sub(r"(?<=\b\w)\s+(?=\w\b)", "", normalize("NFKC", text).lower())  # 计 票 人
    text = re.sub(_SIGNED, ",", text)
    return all(map(_is_usual, re.findall(r"[^\W_]+", text)))


def objects(text: str) -> bool:
    """Tell whether a text, however usual its words, speaks against the rows.

    >>> [objects(text) for text in ("共144张，缺6张", "复核人：江月明 不一致", "共150张，含流动票箱6张", "剩余6张")]
    [True, True, False, False]
    """
    return re.search(_OBJECTS, normalize("NFKC", text)) is not None


def _is_usual(clause: str) -> bool:
    if len(clause) == 1 or (len(clause) <= 4 and is_likely_name(clause)) or re.fullmatch(_A_STEP, clause):
        return True
    words = rf"{_UNIT}|({WORK})[人员]|{_WORDS.replace(' ', '|')}|[\d{_LETTERS}]"
    unsigned = re.sub(_WHO, lambda who: "" if is_likely_name(who[1] or who[2]) else who[0], clause)
    return any(len(re.sub(words, "", text)) < 2 for text in (clause, unsigned))
