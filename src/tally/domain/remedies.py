"""What people are asked to do about a slip of the typing (怎么办), where several checks ask the same.

Problems are grouped by their remedy, so each of these is written once.
"""

from __future__ import annotations

from tally.domain.message import say

CHECK_THESE_BALLOTS = say("对照这几张选票；录错的改正，没有错的不用改")
CHECK_THE_SIGNS = say("再看原票：符号漏录、录错的改正；与原票相同的，不用改")
CHECK_THE_COLUMNS = say("抽几张票对照表头和这几列；错位的，把列改正后重新计票；没有错的，不用改")
CHECK_THE_PILE = say(
    "抽几张票对照这一摞的表头和各列（只有两摞的都看）；录错的改正；另一个票箱、先分过类再分组的，不用改"
)
CHECK_THE_KEYS = say("抽几张票对照；录反的（如 1 和 0），把这一摞的符号对换后重新计票；没有录反的，不用改")
CHECK_THE_TALLY_SHEET = say("对照签了字的计票单，改正抄错的数")
CHECK_THE_SUMS = say(
    "对照选票核对这些票（或这些人）的符号；公式范围错了的，改正公式；是同样的票有几张的，表头改为“张数”"
)
LOOK_FOR_THE_MISSING = say("对照选票查找漏录的票，核对实到人数和收回张数")
CHECK_THE_TOTAL = say("对照选票，查找漏录、多录或录错的票；是合计错了的，改正它")
MORE_THAN_ISSUED = say("对照签了字的报告单：收回的票多于发出的、多于投票的人的，选举无效，把 issued、present 照实写上")
RECOUNT = say("对照选票，查找漏录或多录的票；是这句话写错的，改正它")
