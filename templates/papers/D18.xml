{% import "papers/common.xml" as common with context %}
<paper form="slip">
<title name="{{ common.of(contest, _("选区计票结果报告")) }}">{{ paper.title }}</title>
<to>{{ _("选举委员会：") }}</to>
<p>{{ _("本选区选民{everyone}名，参加投票{voted}名，其中委托投票{proxies}名。应选代表{seats}名，正式候选人{candidates}名。", everyone=paper.everyone, voted=contest.voted, proxies=paper.proxies, seats=contest.seats, candidates=contest.candidates) }}</p>
{% if contest.void %}
<p role="loud">{{ contest.collection_sentence }}</p>
{% else %}
<p>{{ _("发出选票{issued}张，收回选票{collected}张，其中有效票{valid}张，废票{invalid}张。", issued=contest.issued, collected=contest.collected, valid=contest.valid, invalid=contest.invalid) }}</p>
{{ common.withdrawn(contest) }}
{{ common.numbers(paper, contest) }}
{{ common.figures(contest) }}
{{ common.written_in(contest) }}
{% if contest.piles | length > 1 %}
<table widths="52 16 16 16">
<tr role="head"><td>{{ _("投票站、流动票箱") }}</td><td>{{ _("收回") }}</td><td>{{ _("有效票") }}</td><td>{{ _("废票") }}</td></tr>
{% for pile in contest.piles %}
<tr><td>{{ pile.name }}</td><n>{{ pile.drawn }}</n><n>{{ pile.valid }}</n><n>{{ pile.invalid }}</n></tr>
{% endfor %}
</table>
{% endif %}
<p>{{ contest.majority_sentence }}</p>
<p>{{ contest.passed_sentence }}</p>
<p>{{ _("以上为计票结果，选举是否有效、代表当选，待选举委员会确认。") }}</p>
{% endif %}
<p>{% if contest.void %}{{ _("须重新选举。") }}{% elif contest.following %}{{ contest.following }}{% else %}{{ _("不需要另行选举。") }}{% endif %}</p>
{% if corrections %}
<heading>{{ _("更正") }}</heading>
{% endif %}
{% for correction in corrections %}
<p>{{ _("{sentence}", sentence=correction) }}</p>
{% endfor %}
{{ common.signed(paper) }}
</paper>
