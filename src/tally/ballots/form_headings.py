"""Columns that an on-line form (网上表单) adds and that say nothing of a ballot: time, source, who answered."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.regex import regex

_ADDED = regex(
    "(提交|答卷|答题|填写|开始|结束|完成|创建|修改|更新|作答|收集)+(时间|日期|用时|时长)|所用时间|用时|时间戳|时间戳记"
    "|来源(详情|渠道)?|(提交|填写|答题)?渠道|来自ip|ip(地址)?|地理位置|省份|城市|设备(类型|型号)?|浏览器|操作系统|总分|得分|(答卷)?状态"
    "|timestamp|(start|completion|submission|lastmodified|submit|created)time|source|totalpoints|score|quizfeedback"
)
WHO = regex(
    "(提交|填写|答题|作答|回答|填报)(者|人|用户)(id|昵称|姓名)?|用户(名|id|昵称)?|(微信)?(昵称|openid)|电子邮件(地址)?|邮箱(地址)?"
    "|姓名|名称|手机号?码?|电话|e?-?mail(address)?|name|respondent|username"
)
ACCOUNT = regex(
    r"\W*(q?\d+\W)?(请?(填写?|输入|选择(?=[您你本])))?([您你]的?|\w{2,6}[上到]的(?=.*[码号令]))?((提交|填[写报]|答题|作答|回答|投票|创建)(者|人|用户)(id|昵称|姓名)?"
    r"|(选举人|选民)(姓名|证?编?号码?)?|选票(验证|密)?码|(用户|设备|user|device)id|用户名|密码|(微信|用户)?(openid|昵称)|微信名"
    r"|手机号?码?|(邮箱|电子邮件)(地址)?|e-?mail(address)?|(代表|本人|真实)?(姓名|名字)|(投票|验证|邀请|答题|访问)(密?码|口令)"
    r"|(代表证?|身份证|党员证?|座位|工)编?号码?|联系(电话|方式)|电话号码|微信号|口令)(\W?的?([后末尾][\d四六]位数?|尾号))?(\W*必填)?\W*"
)
A_NUMBER, AFTER_A_NUMBER = regex(r"[Qq]?\d+|第\d+题"), "、.．,， "  # of a question
UNANSWERED = frozenset({"(空)", "(跳过)"})  # what an on-line form writes where nothing was ticked
NUMBERED = frozenset({"id", "答卷编号", "答卷序号", "提交序号", "答卷id", "提交编号", "responseid", "submissionid"})


def noted_columns(headings: Sequence[str]) -> frozenset[int]:
    """Return the columns, by their folded headings, that say nothing of a ballot. Who answered (姓名) is only such a
    column beside one that no sheet typed by hand has.

    >>> sorted(noted_columns(["序号", "提交时间", "姓名", "甲一"])), sorted(noted_columns(["姓名", "甲一"]))
    ([1, 2], [])
    """
    added = {at for at, heading in enumerate(headings) if _ADDED.fullmatch(heading)}
    who = (at for at, heading in enumerate(headings) if WHO.fullmatch(heading) or ACCOUNT.fullmatch(heading))
    return frozenset({*added, *who} if added else ())


def question_number(question: str) -> str:
    """Return what is left of a question over its second option and the later ones: its number, if it has one.

    >>> [question_number(text) for text in ("1、党委委员", "Q2. 纪委委员", "第3题 书记", "党委委员")]
    ['1', 'Q2', '第3题', '党委委员']
    """
    return number[0] if (number := A_NUMBER.match(question)) else question
