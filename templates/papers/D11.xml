{% import "papers/common.xml" as common with context %}
<paper form="slip">
<title name="{{ common.of(contest, _("预选结果报告单") if paper.preliminary else _("选举结果报告单")) }}">{{ paper.title }}</title>
{{ common.presidium(paper) }}
<p>{{ contest.attendance }}</p>
<p>{{ contest.ballots_sentence }}</p>
<p>{{ contest.seats_sentence }}</p>
{{ common.withdrawn(contest) }}
{{ common.numbers(paper, contest) }}
{{ common.figures(contest) }}
{{ common.written_in(contest) }}
<p>{{ contest.majority_sentence }}</p>
{% for sentence in contest.decision %}
<p>{{ sentence }}</p>
{% endfor %}
<p>{{ _("特此报告。") }}</p>
{{ common.signed(paper) }}
<break/>
<title name="{{ common.of(contest, _("得票（宣读用）")) }}">{{ paper.title }}</title>
<p>{{ contest.attendance_aloud }}</p>
<p>{{ contest.ballots_sentence }}</p>
{% if contest.by_half %}
<p>{{ _("应选{seats}名，候选人{candidates}名，{surplus}；得赞成票{need}票以上的，超过半数。", seats=contest.seats, candidates=contest.candidates, surplus=contest.surplus, need=contest.need) }}</p>
{% else %}
<p>{{ _("应选{seats}名，候选人{candidates}名，{surplus}。", seats=contest.seats, candidates=contest.candidates, surplus=contest.surplus) }}</p>
<p>{{ contest.majority_sentence }}</p>
{% endif %}
{{ common.withdrawn(contest) }}
<table widths="3 2" role="open">
{% for line in contest.lines %}
<tr><td>{{ line.name }}</td><td>{{ _("{votes}票", votes=line.approve) }}</td></tr>
{% endfor %}
{% for line in contest.write_ins %}
<tr><td>{{ _("另选他人：") }}{{ line.name }}</td><td>{{ _("{votes}票", votes=line.approve) }}</td></tr>
{% endfor %}
</table>
{{ common.signed(paper, "chief") }}
<code not="txt,md,xlsx">{{ contest.code }}</code>
</paper>
