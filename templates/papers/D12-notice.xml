{% import "papers/common.xml" as common with context %}
<paper form="official">
<title name="{{ _("公　告") }}">{{ paper.title }}</title>
<p>{{ _("{title}于{date}举行。会议应到{entitled}名，实到{present}名，符合规定人数，以无记名投票方式选举产生了：", title=paper.title, date=paper.days, entitled=paper.votes[0].entitled, present=paper.votes[0].present) }}</p>
{{ common.complete(paper.complete_before | selectattr("first")) }}
{% for contest in paper.contests if contest.elected %}
<heading>{{ contest.heading }}</heading>
<p role="order">{{ _("（{named}）", named=contest.named) }}</p>
<names>{% for name in contest.names %}<li>{{ name }}</li>{% endfor %}</names>
{% endfor %}
{{ common.complete(paper.complete_before | rejectattr("first")) }}
{{ common.reservations(paper) }}
<p>{{ _("特此公告。") }}</p>
<signed by="{{ paper.title }}">{{ paper.date }}</signed>
</paper>
