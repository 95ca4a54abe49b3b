{% import "papers/common.xml" as common with context %}
<paper form="official">
{% for contest in paper.contests if contest.introduced %}
{% if not loop.first %}<break/>{% endif %}
<title name="{{ common.of(contest, _("候选人简介")) }}">{{ paper.title }}</title>
{% if not contest.order_given %}
<p role="order">{{ _("（{order}）", order=contest.ballot_order) }}</p>
{% endif %}
{{ common.withdrawn(contest) }}
{% for one in contest.listed %}
<table widths="16 16 9 8 9 12 14 16">
<tr><td>{{ _("姓名") }}</td><name>{{ one.name }}</name><td>{{ _("性别") }}</td><td>{{ one.gender }}</td><td>{{ _("民族") }}</td><td>{{ one.ethnic_group }}</td><td>{{ _("出生年月") }}</td><td>{{ one.born }}</td></tr>
<tr><td>{{ _("现任职务") }}</td><td span="7" role="prose">{{ one.position }}</td></tr>
{% for key, heading, height in contest.introduced %}
<tr height="{{ height }}"><td>{{ heading }}</td><td span="7" role="prose">{{ one.introduction.get(key) or line }}</td></tr>
{% endfor %}
</table>
{% endfor %}
{% endfor %}
</paper>
