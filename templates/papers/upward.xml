{% macro votes_of(contest) %}
{% for person in contest.winners %}
<p>{{ _("{name}，得赞成票{votes}票，当选。", name=person.name | close_up, votes=person.votes) }}</p>
{% endfor %}
{% for line in contest.lines if not line.elected %}
<p>{{ _("{name}，得赞成票{votes}票{outcome}。", name=line.name | close_up, votes=line.approve, outcome="，" ~ line.outcome if line.outcome else "") }}</p>
{% endfor %}
{% endmacro %}
{% macro annexes(names) %}
{% for name in names %}
<p>{% if loop.first %}{{ _("附件：") }}{% else %}　　　{% endif %}{{ loop.index }}．{{ name }}</p>
{% endfor %}
{% endmacro %}
{% macro basis(paper) %}
<p role="plain">　</p>
<to>{{ paper.superior }}{{ _("：") }}</to>
<p>{{ _("经{approval}同意，{title}于{date}在{place}召开。现将选举情况报告如下。", approval=paper.approval, title=paper.title, date=paper.days, place=paper.place) }}</p>
{% endmacro %}
{% macro present(paper) %}
{% for vote in paper.votes %}
{% if loop.first %}
<p>{{ _("会议应到有选举权的{entitled}名，实到{present}名，占应到的{percent}，符合规定人数。", entitled=vote.entitled, present=vote.present, percent=vote.percent) }}</p>
{% else %}
<p>{{ _("{stage}时应到{entitled}名，实到{present}名，占应到的{percent}，符合规定人数。", stage=vote.stage, entitled=vote.entitled, present=vote.present, percent=vote.percent) }}</p>
{% endif %}
{% endfor %}
{% endmacro %}
{% macro signed(paper) %}
<signed by="{{ paper.signed_by }}">{{ paper.date }}</signed>
{% endmacro %}
{% macro plenary(body, members, deputies) %}
<p>{{ _("{body}第一次全体会议于{line}召开，应到委员{members}名，实到{line}名，以无记名投票方式选举{line}同志为书记（得赞成票{line}票），{deputies}同志为副书记（得赞成票{deputies}票）。", deputies=[line] * deputies, body=body, members=members, line=line) }}</p>
{% endmacro %}
{% macro elected(office, one) %}
<p>{{ _("{office}当选{named}：", office=office, named=one.named) }}</p>
<names>{% for name in one.names %}<li>{{ name }}</li>{% endfor %}</names>
{% endmacro %}
