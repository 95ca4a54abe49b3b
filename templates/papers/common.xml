{% macro of(contest, paper) %}{{ _("{office}{paper}", office=contest.office, paper=paper) }}{% endmacro %}
{% macro cells(values) %}{% for value in values %}{% if value is none %}<td>—</td>{% elif value is boolean %}<td>{% if value %}{{ _("是") }}{% endif %}</td>{% elif value is number %}<n>{{ value }}</n>{% else %}<td>{{ value }}</td>{% endif %}{% endfor %}{% endmacro %}
{% macro row(values) %}<tr>{{ cells(values) }}</tr>{% endmacro %}
{% macro head(labels) %}<tr role="head">{{ cells(labels) }}</tr>{% endmacro %}
{% macro attribute(name) %}{% set age = name.split("岁以下（含")[0] %}{% if name == age ~ "岁以下（含" ~ age ~ "岁）" %}{{ _("{age}岁以下（含{age}岁）", age=age) }}{% else %}{{ name | translated | headed }}{% endif %}{% endmacro %}
{% macro own_sheet(rows) %}{% if rows | length > 20 %}<break only="xlsx"/>{% endif %}{% endmacro %}
{% macro signed(paper, who="all") %}
<signatures>
{% if paper.chief_scrutineer or not paper.scrutineers %}
<sign label="{{ _("总监票人：") }}">{{ paper.chief_scrutineer }}</sign>
{% endif %}
{% if who != "chief" or not paper.chief_scrutineer %}
<sign label="{{ _("监票人：") }}">{{ paper.scrutineers }}</sign>
{% endif %}
{% if who == "all" %}
<sign label="{{ _("计票人：") }}">{{ paper.counters }}</sign>
{% endif %}
</signatures>
<date>{{ paper.date }}</date>
{% endmacro %}
{% macro chair(paper) %}
<to>{% if paper.plenary %}{{ _("会议主持人：") }}{% else %}{{ _("大会主持人：") }}{% endif %}</to>
{% endmacro %}
{% macro presidium(paper) %}
<to>{% if paper.plenary %}{{ _("会议主持人：") }}{% else %}{{ _("大会主席团：") }}{% endif %}</to>
{% endmacro %}
{% macro figures(contest) %}
<table widths="9 20 13 13 12 14 19">
<tr role="head"><td>{{ _("序号") }}</td><td>{{ _("候选人") }}</td><td>{{ _("赞成") }}</td><td>{{ contest.against }}</td><td>{{ _("弃权") }}</td><td>{{ _("部分无效") }}</td><td>{{ _("结果") }}</td></tr>
{% for line in contest.lines %}
<tr><n>{{ line.number }}</n><name>{{ line.name }}</name><n>{{ line.approve }}</n><n>{{ line.oppose }}</n><n>{{ line.abstain }}</n><n>{{ line.unclear }}</n><td>{{ line.outcome }}</td></tr>
{% endfor %}
</table>
{% endmacro %}
{% macro written_in(contest) %}
{% if contest.write_ins %}
<table widths="9 43 22 26">
<tr role="head"><td>{{ _("序号") }}</td><td>{{ _("另选他人") }}</td><td>{{ _("得票") }}</td><td>{{ _("结果") }}</td></tr>
{% for line in contest.write_ins %}
<tr><n>{{ line.number }}</n><name>{{ line.name }}</name><n>{{ line.approve }}</n><td>{{ line.outcome }}</td></tr>
{% endfor %}
</table>
{% endif %}
{% endmacro %}
{% macro numbers(paper, contest) %}
<table only="xlsx" widths="1 1 1 1 1 1 1 1 1 1">
<tr role="head"><td>{{ _("应到") }}</td><td>{{ _("实到") }}</td><td>{{ _("发出") }}</td><td>{{ _("收回") }}</td><td>{{ _("有效") }}</td><td>{{ _("无效") }}</td><td>{{ _("应选") }}</td><td>{{ _("候选") }}</td><td>{{ _("差额") }}</td><td>{{ _("当选需") }}</td></tr>
<tr><n>{{ paper.entitled }}</n><n>{{ paper.present }}</n><n>{{ contest.issued }}</n><n>{{ contest.collected }}</n><n>{{ contest.valid }}</n><n>{{ contest.invalid }}</n><n>{{ contest.seats }}</n><n>{{ contest.candidates }}</n><n>{{ contest.extra }}</n><n>{{ contest.need }}</n></tr>
</table>
{% endmacro %}
{% macro reservations(paper) %}
{% for sentence in paper.reservations %}
<p>{{ sentence }}</p>
{% endfor %}
{% endmacro %}
{% macro withdrawn(contest) %}
{% if contest.withdrawn %}
<p>{{ contest.withdrawn }}</p>
{% endif %}
{% endmacro %}
{% macro unsettled(paper) %}
{{ reservations(paper) }}
{% for contest in paper.contests if contest.void %}
<p>{{ contest.void_sentence }}</p>
{% endfor %}
{% if paper.still_open %}
<p>{{ _("{offices}还没有选满，选满后公布全部当选人。", offices=paper.still_open) if not paper.preliminary else _("{offices}的正式候选人还没有全部产生。", offices=paper.still_open) }}</p>
{% endif %}
{% endmacro %}
{% macro complete(bodies) %}
{% for body in bodies %}
<heading>{{ body.heading }}</heading>
<p role="order">{{ _("（{named}）", named=body.named) }}</p>
<names>{% for name in body.names %}<li>{{ name }}</li>{% endfor %}</names>
{% endfor %}
{% endmacro %}
