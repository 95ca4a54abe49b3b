"""What a heading or a form's question says of the names under it: approved of (赞成), or opposed (不赞成).

No list has all the ways to say no. So a negation that is not known to belong to an instruction leaves it open.
"""

from __future__ import annotations

from tally.ballots.layouts.layout import ABSTAIN, APPROVE, OPPOSE
from tally.domain.regex import regex

_APPROVED = regex("赞成|同意|支持|approve")
_WITH_APPROVING = regex(f"{_APPROVED.pattern}|[我最是]|[画划打][○圈√勾钩]|表示|意见|差额(?=候选)|[A-Za-z]")
_CHOSEN = regex(
    r"赞成|同意|选出|推选|选举|投票|投给|勾选|选择|请选|[多单]选|最多|支持|vote|select|choose|elect|approve|pick"
)
_OPPOSED = regex(
    r"不赞成|反对|不同意|不支持|差额?掉|淘汰|落选|[划去]掉|划去|不选(?!择?[的者则]?(视|算|按|即|为|表示).{0,2}弃权)|[画划打][×叉]|oppose|against|reject"
    r"|不(宜|适合|应该?|该|希望|想让?)[他其]?(当选|担任|入选)|不称职|不(适合|合适|投)|差额(人[选员]|对象)|有异议|排除|剔除|未[画划打][○圈√勾钩]"
    r"|((不(予以?|太|能|愿意?)?|无法|[很较]?难[以于]?|拒绝)(赞[同成]|同意|支持|认[可同]|推[荐选]|满意|信任)|否[决定]|(?<![能可得法勿])删[去除掉])"
    r"(?![的人者,，请可则就]{0,4}(不|勿|无需|留空|空着))"
    r"|not ?(be ?)?(elect|approve|support)|disapprove"
)
_OF_NO_NAME = regex(  # these say what becomes of the question, of a ballot or of the last
    "[(（]已删除[)）]|不选.{0,3}(无效|作废|废票)|得票[最较]?[少低]的?[者人]?被?(落选|淘汰|差额?掉)"
)
_ABSTAINED = regex("弃权票?的?(候选人|姓名|名单|人[选员]?)?")
_NEGATION = regex(
    r"[不未没非勿掉×✗✘]|弃权|放弃|出局|除名|(赞成|同意|所选)的?[以之]外|除了?[谁哪]|(?<!\d)0[=＝为是表示代]*(赞成|同意)|"
    r"(赞成|同意)(谁|哪\w{0,3})?(差额(?!选举|候选)|退出|让出|[拿换]下|调整下)|暂缓|被差|差下|差额的|\b(not|no|un[a-z]+ed|abstain)\b|n't"
)
_INSTRUCTION = regex(
    r"[不未][得能可要应]?(超|多|少|过|重复|修改|更改|记名|署名|分先后|限|满(?!意)|足|删除|撤回|为空|定项)|非必[填答选]|非常|勿[多超重]"
    r"|[不未没][^,，;；()（）]{1,12}?(不[要用必需]?[勾选填画划打]|勿|无需|留空|空着|(视|算|按|即|为|表示).{0,2}弃权)"
    r"|(可以?|视为|[少多]选或)(弃权|不[填勾])|弃权.{0,3}(不[要用必需]?[勾选填画划打]|留空)|(not|no) (more|fewer|less)"
)
_ONLY_AN_ELECTION = regex(
    r".*(?:大会|党代会)|.{0,12}(?:镇|乡|街道)|第.{1,3}[届次轮]|[党纪]工?委|纪律检查|委员会?|副?书记|代表|候选人|人选|名[单额]|姓名|同志"
    r"|差额选举|再次|另行|重新|正式|新一届|下列|以[下上]|认为|合适|适合|担任|满意|心目中|推[荐选]|选[举择出项]|[最至][多少]|排名"
    r"|[请您你从在中的为只可能要应限当补预勾单多选投票给名人位个项题必填答过于谁哪一二两三四五六七八九十]|[^\u4e00-\u9fff]"
)
_LONGEST = 400  # characters


def asked_for(question: str, *, ticked: bool) -> str:
    """Return what the names under a question are; "" where it does not say. Names that were `ticked` need no verb.

    >>> [asked_for(text, ticked=True) for text in ("党委委员（不得超过7人）", "反对谁", "没有赞成的")]
    ['赞成', '不赞成', '']
    """
    asked = "".join(question.split()).lower()
    if _ABSTAINED.fullmatch(asked):
        return ABSTAIN
    asked = _OF_NO_NAME.sub("", asked)
    rest = _OPPOSED.sub("", asked)
    if rest != asked:
        return "" if _APPROVED.search(rest) else OPPOSE
    return APPROVE if (ticked or _CHOSEN.search(asked)) and not is_negated(question) else ""


def is_negated(heading: str) -> bool:
    """Whether a heading has a negation that is no part of an instruction such as 不得多选."""
    return _NEGATION.search(_INSTRUCTION.sub("", heading[:_LONGEST].lower())) is not None


def says_more(question: str, office: str) -> bool:
    """Whether a question that does not speak of approving has any words besides those of every election.

    >>> [says_more(text, "党委委员") for text in ("请选出党委委员（不得多选）", "党委委员末位人选", "我最支持的")]
    [False, True, False]
    """
    asked = question[:_LONGEST].replace(office, "")
    return not _APPROVED.search(asked) and bool(_ONLY_AN_ELECTION.sub("", _INSTRUCTION.sub("", asked)))


def approves_of_more(question: str, office: str) -> bool:
    """Whether a question speaks of approving and has such words too: what is approved of may be that somebody goes.

    >>> [approves_of_more(text, "党委委员") for text in ("您同意谁先放一放", "我最支持的", "您同意谁当选党委委员")]
    [True, False, False]
    """
    asked = _INSTRUCTION.sub("", question[:_LONGEST].replace(office, ""))
    return _APPROVED.search(asked) is not None and says_more(_WITH_APPROVING.sub("", asked), office)
