{% import "papers/common.xml" as common with context %}
<paper form="slip">
<title name="{% if paper.preliminary %}{{ _("正式候选人名单") }}{% else %}{{ _("当选名单") }}{% endif %}">{{ paper.title }}</title>
{{ common.complete(paper.complete_before | selectattr("first")) }}
{% for contest in paper.contests if not contest.void %}
<heading>{{ contest.heading }}</heading>
{% if contest.names %}
<p role="order">{{ _("（{named}）", named=contest.named) }}</p>
<names>{% for name in contest.names %}<li>{{ name }}</li>{% endfor %}</names>
{% else %}
<p>{{ contest.announced }}{{ _("。") }}</p>
{% endif %}
{% if contest.following %}
<p>{{ contest.following }}</p>
{% endif %}
{% endfor %}
{{ common.complete(paper.complete_before | rejectattr("first")) }}
{{ common.unsettled(paper) }}
<date>{{ paper.date }}</date>
</paper>
