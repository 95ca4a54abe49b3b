"""The words with which somebody is said to stand no longer, or not to be allowed to (退出、取消资格的各种说法).

They only ever lead to a question; who has withdrawn is said by `withdrawn` alone. The farther from a list of candidates
a text stands, the fewer words are taken to mean it: beside a name on the list nearly any, in another sheet a few.
"""

from __future__ import annotations

from tally.domain.regex import regex
from tally.folder.bars import surely_bars

# On the list itself.
_NO_CANDIDATE = "不[再宜愿予]?([作做当]为?|担?任|列[为入])(正式)?(候选人|人选)"
LEAVES = regex(
    f"{_NO_CANDIDATE}|退出(?!现役)|放弃|撤回提名|已调离|去世|病故"
    "|取消.{0,6}资格|资格已?被?取消|退选|不再?参加[本这]次(换届)?选举"
)
STRUCK_OFF = regex(
    f"{_NO_CANDIDATE}|"
    "取消(.{0,3}(候选人|参选|提名))?资格|撤回提名|(不再?参加[本这]次|退出([本这]次)?)(换届)?选举(?!委员会)"
)  # under any heading
_MAY_NOT = regex("得票无效|不再?参(选|加选举)|预备党员|留党[察查]看|[无没]有?被选举权")
DENIES = regex(
    "^[否×✕✗✘╳xX?？]$|[改转][为作].{0,8}候选|取消|票无效|不[再参作列予能宜符选当是合同通愿想称]|未[通获]|无法|[撤删]|辞去|请辞|离任|暂缓|[替换拿]下|立案|了$"
    "|(?<![上往历一]届)预选中?(落选|未当选)|^党外|^候补(委员)?$|[(（](候补|备选)[)）]|^原候选人$|被差|差额?[掉下]|淘汰|非(正式)?候选|死亡|列席|备用|[替递]补|(候补|后备|备选)的?(候选人|人选)|(权|资格|正式.{0,2}|转正)：[无没否×0]"
    "|预备(党员|期)|非.{0,2}党员|[无没].{0,4}(权|资格)|调[离往走出]|调[任至到][县市区省](?!.*(现职|现任.{0,4}[镇乡村]|调回))|已调(?![研解入])|转[出往]|免[去职]|停[职止]|留置|逮捕|不提名|察看|留党查看|开除|接受.{0,4}[审调]查"
)
GONE = regex(  # behind a post, or in its place
    "([(（][^)）]{0,8}|^(?=已))(已被?[免撤停]职|已故|调离|已调(?![研解入])|不再?参[加选]|立案|留置|党外(干部|人士)?[)）])"
    "|[(（](候补|备选|替补|列席|不提名|到龄退出|预备党员)[)）]|^(留置中?|预备党员)$|被(留置|逮捕)|开除党籍"
    "|[，,；;、 ](已?退[出选]|不[再予]提名|弃选|资格(不符|审查[不未]通过))。?$"
    "|(^|[，,；;、 ])(本人|个人|自愿|主动|已){0,3}(放弃(参选|提名)?|退选|不再?愿?参选|(?<=[人愿动])退出)。?$"
)
TAKEN_OFF = regex(  # in brackets
    "不愿|^已?(取消|作废|删[除去]|(预选)?落选)$|[换撤拿][掉下]|^已?换[成为]|退[出选]$|弃选|不[再予]?(参选|提名$|参加选举)|^资格不符"
    "|另有任用|^已(退休|[改转]任)|^预选[未没]|[未没]获?批(准|复)?$|^不上[会票]$"
)
_DESCRIBES = regex(
    "[任员长族岁届村镇乡县区局办所站校男女兼]|(支部|社区)$|书记|主席|干部|人选|候选|提名|推荐|[差等]额|新[进增提]|提拔|交流|挂职|选调"
    "|学[历士位]|[本专正副]科|大[专学]|研究生|[硕博]士|现役|退[役伍]|转业|代表|得票|另选|同名|[分主]管|负责|年轻|[0-9]后"
    r"|优秀|(?<!基本)称职|先进|模范|合格|通过|同意|正常|在[职编岗]|班子|[考审][察查核]|^[\W\d]*(无|是|参选)?$"
)
_NOT_HERE = regex(  # these hold the words of posts and units, and describe nobody
    "[不未没]有?[经予被]?(批准|批复|批$|同意|上会|提名|列入|转[入来]|到任|[在属归]于?[本我该])|^[已拟]?调[县市区省]|^[只仅](选|参[选加]|作为|列[为入]|是)"
)
_ATTENDS = regex(
    r"已?([签报]?到会?|出席|参会|领票)|(因[病事公])?([请病事]假|缺席)([，,]?未[到参]会)?|[初高]中|中专|小学|[农牧渔]民|工人|教师|医生"
)
_CLEARS = regex(
    r"((无|没有|未受过?)(违纪|违法|处分|异议|问题)+(情况|记录)?[，,。]?|已公示[，,]?|\d{4}年转正)+"
    r"|曾用名[:： ]?\w{2,3}|(任职)?试用期([一1]年)?|不再兼任\w{1,6}(长|主任|主席)"
)
FAILS = regex(
    "[不未](通过|合格|同意|批准)|不[再予](提名|参选|列入)|列席|拟?另有任用"
    "|群众|(共青)?团员|非党员?|党外|无党派|未入党|待转正|(民[盟革建进]|农工党|致公党|九三学社)([盟党会社]员| .{0,8})?"
)  # under any heading

# In other sheets, of the candidacy alone: what is said of health or discipline must not reach the hall's screen.
_HEADS_LEAVERS = regex(
    "不再?(参选|参加选举|予?提名|作为?候选|列[为入])|退出(?!现役)|[退弃]选|放弃|撤回|剔除|删除|取消.{0,6}资格|辞去候选"
)
_MAY_LEAVE = regex("淘汰|落选|被差|差额?[掉下]|调[离出]")  # or did so years ago
OF_A_LIFE = regex("[上历往]一?届|曾|原单位|原岗")
STANDS_NO_MORE = (
    "不再?(参选|参加(本次)?选举|予?提名(?!为)|(作为|是)候选人)|放弃(参选|提名)|(会前)?[换撤拿][掉下]|退出(本次)?(候选|选举)|退选|撤回提名"
    "|取消(提名|候选人?资格)|另有任用|退出$"
)
BEHIND_A_NAME = regex(f"(本人|自愿|申请|表示|已|因.{{1,8}}?，?){{0,3}}(?P<words>{STANDS_NO_MORE})")
ROUND_A_NAME = regex(r"(?<![不未没予有])(?P<words>取消)\w{2,12}?(候选人?|提名|参选)资格")  # round a name
A_VERDICT = regex("(?P<words>[不未](同意|通过|批准)|不合格)(，.*)?$")


def speaks_against(text: str) -> bool:
    """Whether a text, which may be about anything, is known to say that somebody does not stand or may not."""
    return bool(LEAVES.search(text) or _MAY_NOT.search(text))


def denies(text: str) -> bool:
    """Whether a text has any of the words with which somebody's right to stand is denied."""
    return speaks_against(text) or DENIES.search(text) is not None


def puts_in_doubt(note: str) -> bool:
    """Whether a note is not known merely to describe a person."""
    return is_no_description(note) or (bool(_NOT_HERE.search(note)) and not _CLEARS.fullmatch(note))


def is_no_description(note: str) -> bool:
    """Whether a note denies something, or has none of the words that describe a person."""
    if _CLEARS.fullmatch(note):
        return False
    if LEAVES.search(note) or DENIES.search(note) or FAILS.fullmatch(note) or surely_bars(note):
        return True
    return not (_DESCRIBES.search(note) or _ATTENDS.fullmatch(note))


def leaving(text: str) -> str:
    """Return the words of a heading or a title that say that those below it stand no longer.

    >>> [*map(leaving, ("是否撤回", "上届委员不再提名", "调离时间", "上届是否落选", "不同意票", "处分撤销时间"))]
    ['撤回', '不再提名', '调离', '', '', '']
    """
    said = _HEADS_LEAVERS.search(text) or (None if OF_A_LIFE.search(text) else _MAY_LEAVE.search(text))
    return said[0] if said else ""
