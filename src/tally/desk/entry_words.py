"""What the typing page says (录入页的话); its script puts the values in."""

from __future__ import annotations

from collections.abc import Mapping

from tally.domain.legend import Legend, Mark
from tally.domain.message import Message, say

WORDS: Mapping[str, Message] = {
    "unread": say("还没有念"),
    "missing": say("没有录这张票"),
    "approve": say("赞成"),
    "oppose": say("不赞成"),
    "abstain": say("没有画"),
    "tick": say("打了√"),
    "two": say("两个符号"),
    "unreadable": say("看不清"),
    "unsigned": say("没有画符号"),
    "chosen": say("选了 {count} 名"),
    "called": say("念到 {count} 名"),
    "count": say("选票上赞成的有几名？数一遍，按那个数；录错了按 ⌫"),
    "doubted": say("上一张也多选了。有没有漏按一个键？按 ⌫ 重来，再按 - 看上一张；这张真的也多选，按 *"),
    "paper": say("拿出第 {number} 张选票，照着从头录一遍"),
    "rest": say("其余{count}名是：1 赞成　2 不赞成　3 没有画"),
    "idle": say("这张票还没有录，接着录就行。整张票都画得一样的，按 *"),
    "crosses": say("这一页按的是不赞成的人，不是赞成的人。按反了也是有效票，程序看不出来"),
    "place": say("哪一位的符号特别？按他的数字"),
    "which": say("{name}：1 打了√　2 两个符号　3 看不清"),
    "void": say("整票无效："),
    "is_void": say("整票无效：{reason}。按 Enter 存"),
    "bundle": say("已录 {count} 张。手里还有票的，接着录"),
    "done": say("录完了：{count} 张，和收回的一样多。手里还有票的，按 + 接着录"),
    "passed": say("刚才按的没有录进去：收回的 {count} 张已经录完。手里还有票的，按 + 接着录"),
    "beyond": say("比收回的多录了 {more} 张：看看有没有一张录了两遍，收回的张数数对没有"),
    "name": say("写上去的姓名，按 Enter；没有画符号的，姓名后面加 *"),
    "remark": say("无效的原因："),
    "wrapped": say("票号回到了第 {number} 张。只录后一段的：手里还有票，就是这一段里有一张录了两遍，先找出来删去"),
    "early": say("刚才按得太快，没有录进去，从这里接着按。"),
    "jump": say("第几张？"),
    "unsaved": say("第 {number} 张改了还没有存：按 + 存下，按 ⌫ 不改"),
    "kept": say("第 {number} 张，原来这样录的：只按要改的，整张重录先按 ⌫；改好按 Enter；录重了按两次 Delete"),
    "mended": say("改了：{changes}"),
    "strike": say("再按一次 Delete，删去第 {number} 张，后面的往前移一张；不删按 Enter"),
    "struck": say("第 {number} 张删去了，后面的往前移了一张"),
    "renumbered": say("票号刚才改过：第 {number} 张没有动。按 G 再找那一张"),
    "changed": say("第 {number} 张刚在另一页改过，这一次没有存。现在是这样的，对照选票，改好按 Enter"),
    "settled": say("第 {number} 张另一页已经核对过，录的不是这样。再看一眼选票：这一次的对，按 Enter；不对，按 F5"),
    "no_key": say("“{keys}”按得不对，这张票还没有存。按 ⌫ 重来"),
    "two_digits": say("“{keys}”不是哪一位：每人按两位数，第6位按 06。这张票还没有存，按 ⌫ 重来"),
    "no_box": say("另选他人的格不够，这张票还没有存。按 ⌫ 重来；选票上确实写了这么多人的，请主持人在“设置”里加格"),
    "was_saved": say("第 {number} 张断开以前已经存好，不用再录"),
    "was_lost": say("第 {number} 张断开时没有存，再录一次"),
    "was_not_changed": say("第 {number} 张的改动断开时没有存：按 G 找到它，再改一次"),
    "typed_since": say("第 {number} 张在另一页录过了，这一次没有存。从第 {next} 张接着录；不是同一张票的，再录一次"),
    "unheard": say("没有存好的时候按的键，都没有录进去：从第 {number} 张接着录"),
    "shifted": say("前面的票号改过：刚才那张存为第 {number} 张"),
    "moved": say("另一页也在录入：刚才那张存为第 {number} 张。录的是同一摞票的，停下：第二个人要用另一名录入员的页面"),
    "saved": say("第 {number} 张已存"),
    "closed": say("计票台重新启动过：第 {number} 张没有存。请用新地址打开，从那里接着录"),
    "lost": say("计票台没有回应：第 {number} 张没有存好。看看计票台是不是关了，再按 Enter，不会存重"),
    "against": say("{names}：甲和乙录的都不是这样。再看一眼选票，没有错就按 Enter"),
    "read_back": say("赞成{names}？这一页按的是赞成的人，与录入页相反。没有错就按 Enter，错了按 ⌫"),
    "pen_paper": say("赞成的；按两次是 ×"),
    "pen_read": say("念到的；按两次是 ×"),
    "pen_oppose": say("不赞成"),
    "pen_approve": say("赞成"),
    "pen_abstain": say("没有画"),
    "key_blank": say("接着的没有画"),
    "key_sparse": say("大多没有画"),
    "key_which": say("看不清"),
    "key_write": say("另选"),
    "key_void": say("无效"),
    "key_again": say("重来"),
    "key_before": say("上一张"),
    "key_jump": say("第几张"),
    "key_next": say("下一张"),
}
_BY_A_SIGN: Mapping[str, Message] = {
    "abstain": say("弃权"),
    "pen_abstain": say("弃权"),
    "key_blank": say("接着的画了弃权"),
    "key_sparse": say("大多画了弃权"),
    "rest": say("其余{count}名是：1 赞成　2 不赞成　3 画了弃权"),
}


def words_for(legend: Legend) -> Mapping[str, Message]:
    """Return the words by key. Where an empty space is a vote, the key for an abstention must not be called 没有画."""
    return WORDS if legend.empty is Mark.ABSTAIN else {**WORDS, **_BY_A_SIGN}
