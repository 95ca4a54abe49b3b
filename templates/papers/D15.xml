{% import "papers/common.xml" as common with context %}
{% import "papers/upward.xml" as upward with context %}
<paper form="official">
<title name="{{ _("关于{bodies}选举结果的报告", bodies=paper.bodies) }}"></title>
{{ upward.basis(paper) }}
<p role="section">{{ _("一、到会情况") }}</p>
{{ upward.present(paper) }}
<p role="section">{{ _("二、投票情况") }}</p>
{% for vote in paper.votes %}
{% if vote.nominated %}
<p>{{ vote.nominated }}</p>
{% endif %}
{% for sentence in vote.ballots.values() | list + vote.reduced | list %}
<p>{{ sentence }}</p>
{% endfor %}
{% endfor %}
{% for contest in paper.contests if contest.id in reduced %}
<p>{{ contest.office }}{{ _("：") }}{{ reduced[contest.id] }}</p>
{% endfor %}
<p role="section">{{ _("三、选举结果") }}</p>
{% for body in paper.complete_before if body.first %}{{ upward.elected(body.office, body) }}{% endfor %}
{% for contest in paper.contests %}{{ upward.elected(contest.office, contest) }}{{ common.withdrawn(contest) }}{% endfor %}
{% for body in paper.complete_before if not body.first %}{{ upward.elected(body.office, body) }}{% endfor %}
{{ common.reservations(paper) }}
<p>{{ _("以上当选人员，请予备案。书记、副书记的选举结果另行请示。") if paper.plenaries or paper.contests | selectattr("kind", "equalto", "ZW") | list else _("以上当选人员，请予备案。") }}</p>
<p>{{ _("特此报告。") }}</p>
{{ upward.annexes([_("选举结果报告单"), _("当选名单"), _("当选人登记表"), _("选举办法")]) }}
{{ upward.signed(paper) }}
</paper>
