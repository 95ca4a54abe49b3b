{% import "papers/common.xml" as common with context %}
<paper form="wide">
{% for contest in paper.contests %}
{% if not loop.first %}<break/>{% endif %}
<title name="{{ common.of(contest, _("候选人名册")) }}">{{ paper.title }}</title>
<p role="order">{{ _("应选{seats}名，候选人{candidates}名，{surplus}{order}", seats=contest.seats, candidates=contest.candidates, surplus=contest.surplus, order="" if contest.candidates < 2 else _("；{order}", order=contest.ballot_order)) }}</p>
<table widths="6 11 6 9 12 13 30 13">
<tr role="head"><td>{{ _("序号") }}</td><td>{{ _("姓名") }}</td><td>{{ _("性别") }}</td><td>{{ _("民族") }}</td><td>{{ _("出生年月") }}</td><td>{{ _("拟任职务") }}</td><td>{{ _("单位及职务") }}</td><td>{{ _("备注") }}</td></tr>
{% for one in contest.listed %}
<tr><n>{{ one.number }}</n><name>{{ one.name }}</name><td>{{ one.gender }}</td><td>{{ one.ethnic_group }}</td><td>{{ one.born }}</td><td>{{ one.post }}</td><td>{{ one.position }}</td><td>{{ one.remark }}</td></tr>
{% endfor %}
</table>
{{ common.withdrawn(contest) }}
<date>{{ paper.date }}</date>
{% endfor %}
</paper>
