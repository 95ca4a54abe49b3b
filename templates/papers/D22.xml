{% import "papers/common.xml" as common with context %}
<paper form="slip">
<title name="{{ _("公布单") }}">{{ paper.title }}</title>
<p>{{ _("这张单子在公布其他材料以前签字、发出。以后看到的文件和数字，与它不符的，不是这次的结果。") }}</p>
{% for contest in paper.contests if not contest.void %}
<heading>{{ _("{office}　结果码 {code}", office=contest.office, code=contest.figure_code) }}</heading>
{% if contest.elected_with_votes %}
<p>{{ _("{announced}：{people}。", announced=contest.announced, people=contest.elected_with_votes) }}</p>
{% else %}
<p>{{ contest.announced }}{{ _("。") }}</p>
{% endif %}
<p>{{ _("收回选票{collected}张，有效票{valid}张，无效票{invalid}张{reasons}。", collected=contest.collected, valid=contest.valid, invalid=contest.invalid, reasons=contest.reasons) }}</p>
{% if contest.issued is number and contest.issued != contest.collected %}
<p>{{ _("发出选票{issued}张。", issued=contest.issued) }}</p>
{% endif %}
{% if contest.need is number and contest.need != contest.collected // 2 + 1 %}
<p>{{ contest.majority_sentence }}</p>
{% endif %}
{{ common.withdrawn(contest) }}
{% if contest.id in reduced %}
<p>{{ reduced[contest.id] }}</p>
{% endif %}
{% if contest.following %}
<p>{{ contest.following }}{{ _("那一次另有公布单。") }}</p>
{% endif %}
{% for sentence in contest.closeness %}
<p>{{ sentence }}</p>
{% endfor %}
{% for ruling in contest.rulings %}
<p>{{ _("裁定：{ruling}。", ruling=ruling) }}</p>
{% endfor %}
{% if contest.unruled %}
<p>{{ contest.unruled }}</p>
{% endif %}
{% endfor %}
{% if paper.contests|selectattr("void")|list and not paper.all_void %}
<heading>{{ _("其他情况") }}</heading>
{% endif %}
{{ common.unsettled(paper) }}
{% if looking_otherwise %}
<p>{{ _("计票时提醒过：{files} 有隐藏、格式或图形，看上去可能与计入的不同。", files=looking_otherwise) }}</p>
{% endif %}
<heading>{{ _("更正") }}</heading>
{% for correction in corrections %}
<p>{{ _("{sentence}", sentence=correction) }}</p>
{% else %}
<p>{{ _("这一次投票计票以后没有更正。") if paper.follows else _("计票以后没有更正。") }}</p>
{% endfor %}
{% if paper.follows %}
<p>{{ _("此前的投票有没有更正，见各次的公布单。") }}</p>
{% endif %}
<heading>{{ _("怎样核对") }}</heading>
{% for found in overruled %}
<p>{{ _("计票时提醒过：{found}。", found=found|replace("\n", " ")) }}</p>
{% endfor %}
{% for file, found in on_trust %}
<p>{{ _("{file}：{found}。", file=file, found=found) }}</p>
{% endfor %}
{% if profiles %}
<p>{{ _("录入表是照自备的格式说明 {files} 读的，它可以改变符号和姓名的意思：请在录入表里自己数一数。", files=profiles) }}</p>
{% endif %}
{% if parts_counted %}
<p>{{ _("只计了指定的工作表或范围：{parts}。", parts=parts_counted) }}</p>
{% endif %}
{% if not paper.all_void %}
<p>{{ _("{signs}。应与选票上的说明相同。", signs=paper.signs) }}</p>
{% if names_as_read %}
<p>{{ names_as_read }}</p>
{% endif %}
{% endif %}
{% if doubled %}
<p>{{ _("两人各录了一遍；两份如有不同，以核对单上核定的为准，单独的一份不是结果。") }}</p>
{% endif %}
{% if summed %}
<p>{{ _("有按计票单录入的票：计票软件和下面的脚本都没有看到这些选票，得票要与签了字的计票单对照。") }}</p>
{% elif listed %}
<p>{{ _("下面的脚本读不了的录入表，它数的是计票软件列出的每一票（out/ballots.csv），要照“出处”与录入表对照。") }}</p>
{% endif %}
{% if paper.follows %}
<p>{{ _("计票记录的核验码 {code}。这次投票另有自己的选举目录（通常在公布的文件夹的 next/ 里），在那里输入：", code=paper.check_code) }}</p>
{% else %}
<p>{{ _("计票记录的核验码 {code}。在公布的文件夹里输入：", code=paper.check_code) }}</p>
{% endif %}
<p role="plain">python out/recount.py</p>
{% if summed %}
<p>{{ _("它由得票重新判定谁当选；算出的结果码应与这张单子上的相同。装有计票软件的，可以核对任何一份签字文书上的码，如：") }}</p>
{% else %}
<p>{{ _("它自己数一遍选票，不用计票软件；数出的结果码应与这张单子上的相同。装有计票软件的，可以核对任何一份签字文书上的码，如：") }}</p>
{% endif %}
<p role="plain">tally verify {{ paper.check_code }}</p>
{{ common.signed(paper) }}
</paper>
