{% import "papers/common.xml" as common with context %}
{% import "papers/ballot.xml" as ballot with context %}
{% import "papers/tallying.xml" as tallying with context %}
{% import "papers/upward.xml" as upward with context %}
{% macro pack(paper) %}
<paper form="script">
<title name="{{ _("主持词") }}">{{ paper.title }}</title>
<p>{{ _("同志们：现在开会。本次全体会议应到委员{entitled}名，实到{present}名，{quorum}。", entitled=paper.entitled, present=paper.present, quorum=_("符合规定人数") if paper.quorum_holds else _("不符合规定人数，不能进行选举")) }}</p>
{% if paper.votes[-1].stage %}
<p>{{ _("现在{vote}，选举{offices}。", vote=paper.votes[-1].stage, offices=paper.contests | map(attribute="office") | list) }}</p>
{% else %}
<p>{{ _("会议的任务是选举{offices}。先宣读选举办法（草案），请审议。（停顿）现在表决：同意的请举手；不同意的请举手；弃权的请举手。（报告结果）通过。", offices=paper.contests | map(attribute="office") | list) }}</p>
<p>{{ _("监票人{scrutineers}，计票人{counters}，同意的请举手。（停顿）通过。", scrutineers=paper.scrutineers or line, counters=paper.counters or line) }}</p>
{% endif %}
{% for contest in paper.contests %}
<p>{{ _("{office}应选{seats}名，候选人{candidates}名：{names}。", office=contest.office, seats=contest.seats, candidates=contest.candidates, names=contest.listed | map(attribute="name") | map("close_up") | list) }}</p>
{{ common.withdrawn(contest) }}
{% endfor %}
<p>{{ _("现在分发选票。（停顿）请填写选票。（停顿）请依次投票。（停顿）请清点选票、计票。（休会）") }}</p>
{% for contest in paper.contests %}
{% if contest.lines or contest.void %}
<p>{{ contest.collection_sentence }}</p>
{{ upward.votes_of(contest) }}
{% if contest.following %}<p>{{ contest.following }}</p>{% endif %}
{% else %}
<p>{{ _("现在宣布结果：{office}得赞成票{line}票，当选。", office=contest.office, line=line) }}</p>
{% endif %}
{% endfor %}
{{ common.reservations(paper) }}
<p>{{ _("选举结果按规定报上级党委。散会。") }}</p>
{% if not paper.votes[-1].stage %}
<break/>
<title name="{{ _("选举办法（草案）") }}">{{ paper.title }}</title>
<p>{{ _("一、根据《中国共产党章程》和《{rules}》，制定本办法。", rules=paper.rules) }}</p>
<p>{{ _("二、本次会议选举{offices}，实行{way}，采用无记名投票方式。", offices=paper.contests | map(attribute="office") | list, way=_("等额选举") if paper.equal else _("差额选举")) }}</p>
{% for contest in paper.contests %}
<p>{{ _("{office}应选{seats}名，候选人{candidates}名。", office=contest.office, seats=contest.seats, candidates=contest.candidates) }}</p>
{% endfor %}
<p>{{ _("三、应到会委员{entitled}名，有{need}名以上到会，方可进行选举。", entitled=paper.entitled, need=paper.quorum_need) }}</p>
<p>{{ _("四、画票办法：") }}</p>
{% for sentence in paper.marking %}
<p>{{ loop.index }}．{{ sentence }}</p>
{% endfor %}
<p>{{ _("五、收回的选票等于或少于投票人数，选举有效；多于投票人数，选举无效，重新选举。") }}</p>
{% if paper.contests | selectattr("by_half") | list %}
<p>{{ _("六、得赞成票超过{base}半数的，始得当选。", base=paper.contests[0].base) }}</p>
{% else %}
<p>{{ _("六、{sentence}", sentence=paper.contests[0].majority_sentence) }}</p>
{% endif %}
<p>{{ _("七、设监票人、计票人，由不是候选人的委员担任，举手表决通过。") }}</p>
<p>{{ _("八、本办法经会议通过后生效；未尽事宜由会议决定。") }}</p>
{% endif %}
{% for contest in paper.contests %}
<break/>
{{ ballot.sheet(paper, contest) }}
<break/>
{{ tallying.strokes(paper, contest, "") }}
{% endfor %}
</paper>
{% endmacro %}
