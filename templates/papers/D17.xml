{% import "papers/common.xml" as common with context %}
{% import "papers/motions.xml" as motions with context %}
{% import "papers/slips.xml" as slips with context %}
{% set part = namespace(number=0) %}
{% macro heading(name) %}
{% set part.number = part.number + 1 %}
<heading>{{ _("{number}、{name}", number=part.number | ordinal, name=name) }}</heading>
{% endmacro %}
<paper form="script">
<title name="{{ _("主持词") }}">{{ paper.title }}</title>
{{ heading(_("报告到会人数")) }}
<p>{{ _("各位代表、同志们：本次会议应到有选举权的{entitled}名，今天实到{present}名，{away}，{quorum}，可以开会。", entitled=paper.entitled, present=paper.present, away=slips.away(sitting.total), quorum=_("符合规定人数") if paper.quorum_holds else _("不符合规定人数，不能进行选举")) }}</p>
{% for contest in paper.contests if contest.quorum %}
<p>{{ contest.quorum }}</p>
{% endfor %}
{% if not paper.later %}
{{ heading(_("通过选举办法")) }}
{% if "method" in hands %}
<p>{{ _("请宣读选举办法（草案）。（停顿）请审议。现在表决，同意的请举手；（停顿）不同意的请举手；（停顿）弃权的请举手。（停顿）{outcome}", outcome=motions.outcome(hands.method)) }}</p>
{% else %}
<p>{{ _("请宣读选举办法（草案）。（停顿）请审议。现在表决，同意的请举手；（停顿）不同意的请举手；（停顿）弃权的请举手。（停顿）同意{line}名，不同意{line}名，弃权{line}名，通过。", line=line) }}</p>
{% endif %}
{{ heading(_("通过监票人，宣布计票人")) }}
{% if "scrutineers" in hands %}
<p>{{ _("总监票人{chief}，监票人{scrutineers}。同意的请举手；（停顿）不同意的请举手；（停顿）弃权的请举手。（停顿）{outcome}计票人{counters}。", chief=paper.chief_scrutineer or line, scrutineers=paper.scrutineers or line, outcome=motions.outcome(hands.scrutineers), counters=paper.counters or line) }}</p>
{% else %}
<p>{{ _("总监票人{chief}，监票人{scrutineers}。同意的请举手。（停顿）通过。计票人{counters}。", chief=paper.chief_scrutineer or line, scrutineers=paper.scrutineers or line, counters=paper.counters or line) }}</p>
{% endif %}
{% endif %}
{{ heading(_("宣布候选人")) }}
{% for contest in paper.contests if contest.held %}
<p>{{ _("{office}应选{seats}名，候选人{candidates}名，{surplus}。候选人是：{names}。", office=contest.office, seats=contest.seats, candidates=contest.candidates, surplus=contest.surplus, names=contest.listed | map(attribute="name") | map("close_up") | list) }}</p>
{{ common.withdrawn(contest) }}
{% endfor %}
{{ heading(_("检查票箱，分发选票")) }}
<p>{{ _("请监票人检查票箱，当众加锁加封。（停顿）请分发选票。（停顿）多领、少领、没有盖章的请举手。（停顿）请总监票人报告分发选票情况。") }}</p>
{% for contest in paper.contests if contest.held %}
<p>{{ _("{office}选票发出{issued}张，剩余{left}张，已当众剪角作废。", office=contest.office, issued=contest.issued, left=contest.left) }}</p>
{% endfor %}
{{ heading(_("画票和投票")) }}
<p>{{ _("请总监票人说明画票方法。（停顿）请画票；画好后请核对，所选人数不要多于应选名额。（停顿）现在投票：先监票人，再主席台，后各代表团依次投票。（停顿）") }}</p>
{{ heading(_("清点选票")) }}
<p>{{ _("请监票人开箱清点选票，请总监票人报告。（停顿）") }}</p>
{% for contest in paper.contests %}
<p>{{ contest.collection_sentence }}</p>
{% endfor %}
{% if not paper.all_void %}
<p>{{ _("现在计票，休会。（停顿）") }}</p>
{{ heading(_("报告计票结果，宣布正式候选人") if paper.preliminary else _("报告计票结果，宣布当选")) }}
<p>{{ _("现在复会。请总监票人报告计票结果。（停顿）现在宣布：") }}</p>
{% for contest in paper.contests if not contest.void %}
{% if contest.elected %}
<p>{{ _("{announced}：{names}。", announced=contest.announced, names=contest.spoken) }}</p>
{% elif paper.before_count and paper.preliminary %}
<p>{{ _("{office}正式候选人{line}名，以姓氏笔画为序：{line}。", office=contest.office, line=line) }}</p>
{% elif paper.before_count %}
<p>{{ _("当选{office}的有{line}名，以姓氏笔画为序：{line}。", office=contest.office, line=line) }}</p>
{% endif %}
{% if contest.following %}
<p>{{ contest.following }}</p>
{% endif %}
{% endfor %}
{{ common.reservations(paper) }}
<p>{{ _("请监票人封存选票和计票单。") }}</p>
{% else %}
<p role="loud">{{ _("须重新选举。") }}</p>
{% endif %}
</paper>
