{% macro sheet(paper, contest) %}
<title name="{{ _("选　票") }}">{{ contest.heading if contest.body else paper.title ~ contest.office }}</title>
{% if not contest.order_given %}
<p role="order">{{ _("（{order}）", order=contest.ballot_order) }}</p>
{% endif %}
{% if paper.ballot_layout == "B" %}
{{ columns(contest) }}
{% else %}
{{ bands(contest) }}
{% endif %}
<p role="plain">{{ _("填写说明：") }}</p>
{% for sentence in contest.instructions %}
<p{% if contest.listed | length > 27 %} role="small"{% endif %}>{{ loop.index }}．{{ sentence }}</p>
{% endfor %}
<date>{{ paper.date }}{{ _("（盖章）") }}</date>
{% endmacro %}
{% macro rest(contest, used) %}{% if contest.ballot_columns > used | length %}<td span="{{ contest.ballot_columns - used | length }}">{{ _("（空）") }}</td>{% endif %}{% endmacro %}
{% macro three(box) %}<td box="{{ box }}"></td><td box="{{ box }}"></td><td box="{{ box }}"></td>{% endmacro %}
{% macro code(contest, span) %}<td span="{{ span }}" code="{{ contest.ballot_code }}">{{ _("二维码每张相同，不含编号") }}</td>{% endmacro %}
{% macro bands(contest) %}
{% set free = -contest.writein_boxes % contest.ballot_columns %}
{% set sign, name = (13, 15) if contest.listed | length <= 18 else (9, 11) %}
{% for band in contest.listed | batch(contest.ballot_columns) %}
<table widths="16{{ " 11" * contest.ballot_columns }}">
<tr height="{{ sign }}"><td>{{ _("符　号") }}</td>{% for one in band %}<td box="{{ one.number }}"></td>{% endfor %}{{ rest(contest, band) }}</tr>
<tr height="{{ name }}"><td>{{ _("候选人") }}</td>{% for one in band %}<name note="{{ one.note }}">{{ one.name }}</name>{% endfor %}{{ rest(contest, band) }}</tr>
</table>
{% endfor %}
{% for box in range(1, contest.writein_boxes + 1) | batch(contest.ballot_columns) %}
<table widths="16{{ " 11" * contest.ballot_columns }}">
<tr height="{{ sign }}"><td>{{ _("符　号") }}</td>{% for one in box %}<td box="另选他人{{ one }}符号"></td>{% endfor %}{{ rest(contest, box) }}</tr>
<tr height="{{ name }}"><td>{{ _("另选他人") }}</td>{% for one in box %}<td box="另选他人{{ one }}"></td>{% endfor %}{% if loop.last and free > 1 %}{{ code(contest, free) }}{% else %}{{ rest(contest, box) }}{% endif %}</tr>
</table>
{% endfor %}
{% if free < 2 %}{{ code_alone(contest) }}{% endif %}
{% endmacro %}
{% macro code_alone(contest) %}
<table role="open" not="txt,md,xlsx"><tr height="14">{{ code(contest, 1) }}</tr></table>
{% endmacro %}
{% macro columns(contest) %}
{% set crowded = contest.listed | length + contest.listed | selectattr("note") | list | length + contest.writein_boxes > 20 %}
<table widths="{{ "43 19 19 19" if crowded else "31 23 23 23" }}">
<tr role="head"><td>{{ _("姓　名") }}</td><td>{{ _("赞成") }}</td><td>{{ contest.against }}</td><td>{{ _("弃权") }}</td></tr>
{% for one in contest.listed %}
<tr height="{{ 9 if crowded else 10 }}"><name note="{{ one.note }}"{% if crowded %} role="beside"{% endif %}>{{ one.name }}</name>{{ three(one.number) }}</tr>
{% endfor %}
{% if contest.writein_boxes %}
<tr height="8"><td span="4">{{ _("另选他人") }}</td></tr>
{% for one in range(1, contest.writein_boxes + 1) %}
<tr height="10"><td box="另选他人{{ one }}"></td>{{ three("另选他人" ~ one ~ "符号") }}</tr>
{% endfor %}
{% endif %}
</table>
{{ code_alone(contest) }}
{% endmacro %}
