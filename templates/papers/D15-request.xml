{% import "papers/common.xml" as common with context %}
{% import "papers/upward.xml" as upward with context %}
<paper form="official">
<title name="{{ _("关于{bodies}书记、副书记选举结果的请示", bodies=paper.leaders_of) }}"></title>
<p role="plain">　</p>
<to>{{ paper.superior }}{{ _("：") }}</to>
{% if paper.plenary %}
<p>{{ _("经{approval}同意，{title}于{date}在{place}召开。会议应到委员{entitled}名，实到{present}名，占应到的{percent}，符合规定人数。会议以无记名投票方式进行了选举：", approval=paper.approval, title=paper.title, date=paper.date, place=paper.place, entitled=paper.entitled, present=paper.present, percent=paper.percent) }}</p>
{% for contest in paper.contests if contest.kind == "ZW" %}
<p>{{ contest.vote_sentence }}</p>
{{ upward.votes_of(contest) }}
{% if contest.following %}<p>{{ contest.following }}</p>{% endif %}
{% endfor %}
{{ common.reservations(paper) }}
{% else %}
<p>{{ _("经{approval}同意，{title}于{date}在{place}召开，选举产生了{bodies}，已另文报告。", approval=paper.approval, title=paper.title, date=paper.days, place=paper.place, bodies=paper.bodies_elected) }}</p>
{% for body, members, deputies in paper.plenaries %}{{ upward.plenary(body, members, deputies) }}{% endfor %}
{% for contest in paper.contests if contest.kind == "ZW" %}
<p>{{ contest.vote_sentence }}</p>
{{ upward.votes_of(contest) }}
{% endfor %}
{% endif %}
<p>{{ _("以上书记、副书记的选举结果，请予批准。") }}</p>
<p>{{ _("当否，请批复。") }}</p>
{{ upward.annexes([_("全体会议选举结果报告单"), _("当选人登记表")]) }}
{{ upward.signed(paper) }}
</paper>
