"""`tally --help`: every command in a line, in the order in which a congress needs them.

It is shown without the parser, which takes longer to load than all else on this page.
"""

from __future__ import annotations

from tally.cli.help import A_COMMAND, HELP, columns_of_terminal, prose, table, usage
from tally.domain.message import Translate, say

PURPOSE = """党代表大会选举计票：候选人名单、差额、计票、当选、报告单。

例：tally count ballots.xlsx --election my-congress

一条命令的帮助和例子：tally count --help
"""
STAGES = (
    (say("不用命令："), {
        "desk": say("计票台：在浏览器里录票、核对、裁定、计票、打印"),
    }),
    (say("会前："), {
        "plan": say("换届日程：各步骤的日期和期限"),
        "recommend": say("民主推荐：各职位的推荐票数和名次"),
        "appraise": say("民主测评：各等次的票数和比例"),
        "delegates": say("党代表选举：各选举单位的差额，代表构成"),
        "credentials": say("代表资格审查：名额、变动、现有人数"),
        "init": say("新建选举目录"),
        "candidates": say("候选人名单，按选票上的顺序"),
        "verify-margin": say("核对差额够不够"),
        "check": say("逐条核对选举规则"),
        "template": say("做出录入表"),
        "rehearse": say("用一副假票演练"),
        "doctor": say("看看准备好了没有"),
    }),
    (say("会上："), {
        "checkin": say("签到：应到、实到、请假、缺席"),
        "hands": say("举手表决：同意、不同意、弃权"),
        "scan": say("读出扫描的选票"),
        "reconcile": say("逐格核对两份录入"),
        "count": say("计票：得出票数和当选人"),
        "doubtful": say("列出待裁定的选票"),
        "merge": say("合并各计票点的结果"),
        "report": say("做出报告单、当选名单、公告"),
        "next": say("准备接下来的投票"),
    }),
    (say("复核和存档："), {
        "explain": say("某人为何当选，某张选票为何无效"),
        "verify": say("复核：重新计票，逐项对照"),
        "audit": say("差多少张票会变，抽哪些票核对"),
        "diff": say("比较两份记录：哪几张选票改了"),
        "journal": say("工作日志：何时、由谁、做了什么"),
        "seal": say("封存全部文件"),
        "export": say("把结果导出给别的程序"),
        "purge": say("届满销毁逐票的数据"),
    }),
    (say("随时可用："), {
        "inspect": say("看看文件里有什么，程序怎样读它"),
        "convert": say("把录入表存成别的格式"),
        "names": say("按姓氏笔画排名单、查名单"),
        "rules": say("有哪几套选举规则，各条出自哪里"),
    }),
)  # fmt: skip
COMMANDS = tuple(name for _, commands in STAGES for name in commands)
_OPTIONS = {
    "--version": say("版本"),
    "--lang zh|en": say("用哪种语言：zh 中文，en English"),
    "--install-completion": say("为当前的 shell 安装命令补全"),
    "--show-completion": say("显示当前的 shell 的命令补全脚本，供复制或修改"),
    "-h, --help": HELP,
}


def overview(translate: Translate, columns: int | None = None) -> str:
    """Return the page, so many columns wide or as wide as suits the terminal."""
    columns = columns or columns_of_terminal()
    lines = [usage("tally", [A_COMMAND.render(translate)], translate), *prose(PURPOSE, columns, translate)]
    widest = max(map(len, COMMANDS))
    for heading, named in (*STAGES, (say("选项："), _OPTIONS)):
        rows = [(name.ljust(widest), purpose.render(translate)) for name, purpose in named.items()]
        lines += ["", heading.render(translate), *table(rows, columns)]
    return "\n".join(lines)
