{% import "papers/common.xml" as common with context %}
{% import "papers/upward.xml" as upward with context %}
{% macro units(record) %}
{% if record.form %}
<p>{{ record.form }}{{ _("。") }}</p>
{% endif %}
<p>{{ _("分配代表名额{allotted}名，选举单位{units}个，候选人{candidates}名，差额{rate}（占应选名额）。", allotted=record.allotted, units=record.total.units, candidates=record.total.candidates, rate=record.total.rate | percent) }}</p>
{% set short = record.units | selectattr("holds", "equalto", false) | map(attribute="name") | list %}
<p>{{ _("差额按每个选举单位核对，应不低于{percent}%。", percent=record.percent) }}{% if short %}{{ _("{units}不足。", units=short) }}{% else %}{{ _("各选举单位都符合。") }}{% endif %}</p>
{% if record.women_rate is not none %}
<p>{{ _("党员{members}名，其中女党员{women}名（{rate}）。", members=record.members, women=record.women_members, rate=record.women_rate | percent) }}</p>
{% endif %}
{% if record.overlap %}
<p>{{ _("代表中有人大代表{count}名：{names}。", count=record.overlap | length, names=record.overlap) }}</p>
{% endif %}
{% set people = record.delegates | length > 0 %}
<heading>{{ _("各选举单位") }}</heading>
<table widths="2 7 3 3 3 4 4 4 3{{ " 4 3" if people }}">
{{ common.head([_("序号"), _("选举单位"), _("党员数"), _("女党员数"), _("应选名额"), _("候选人数"), _("最少候选人数"), _("差额"), _("结果")] + ([_("代表"), _("其中带名额")] if people else [])) }}
{% for unit in record.units %}
{{ common.row([loop.index, unit.name, unit.members, unit.women, unit.seats, unit.candidates, unit.need, unit.rate | percent, _("符合") if unit.holds else _("不符合")] + ([unit.delegates, unit.allotted] if people else [])) }}
{% endfor %}
</table>
{% endmacro %}
{% macro composition(structure, reference_date) %}
<heading>{{ _("代表构成（共{number}名）", number=structure.number) }}</heading>
<table widths="8 3 4">
{{ common.head([_("项目"), _("人数"), _("占代表总数")]) }}
{% for part in structure.categories + structure.attributes %}
{{ common.row([common.attribute(part.name), line if part.count is none else part.count, line if part.rate is none else part.rate | percent]) }}
{% endfor %}
</table>
{% if reference_date %}
<p role="small">{{ _("年龄算到{day}。", day=reference_date | day) }}</p>
{% endif %}
<p role="small">{{ _("妇女、少数民族等各项会重叠，不相加。") }}</p>
{% endmacro %}
{% macro register(people) %}
{% set every = [("gender", _("性别"), 6), ("ethnic_group", _("民族"), 9), ("born", _("出生年月"), 11), ("unit", _("选举单位"), 20), ("position", _("单位及职务"), 24), ("category", _("类别"), 12), ("votes", _("得票"), 7), ("allotted", _("带名额"), 7)] %}
{% set shown = namespace(columns=[]) %}
{% for column in every if people | selectattr(column[0], "defined") | selectattr(column[0]) | list %}{% set shown.columns = shown.columns + [column] %}{% endfor %}
<table widths="7 11 {{ shown.columns | map(attribute=2) | join(" ") }}">
{{ common.head([_("序号"), _("姓名")] + shown.columns | map(attribute=1) | list) }}
{% for person in people %}
<tr>{{ common.cells([loop.index, person.name | spread]) }}{% for column in shown.columns %}{{ common.cells([person[column[0]]]) }}{% endfor %}</tr>
{% endfor %}
</table>
{% endmacro %}
{% set people = contest.members if contest else record.delegates %}
<paper form="{{ "official" if contest else "wide" }}">
{% if contest %}
<title name="{{ _("{office}选举情况报告", office=contest.office) }}">{{ paper.title }}</title>
<p role="plain">　</p>
<to>{{ paper.superior }}{{ _("：") }}</to>
<p>{{ _("{title}于{date}在{place}召开，以无记名投票的方式选举{office}。", title=paper.title, date=paper.days, place=paper.place, office=contest.office) }}</p>
{{ upward.present(paper) }}
{% for vote in paper.votes if contest.id in vote.ballots %}
<p>{{ vote.ballots[contest.id] }}</p>
{% endfor %}
<p>{{ _("{office}当选{count}名。", office=contest.office, count=contest.names | length) }}</p>
{{ common.reservations(paper) }}
{{ composition(contest.composition, none) }}
<p>{{ _("特此报告。") }}</p>
<signed by="{{ paper.signed_by }}">{{ paper.date }}</signed>
{% else %}
<title name="{% if record.stage == "formal" %}{{ _("代表选举情况报告") }}{% else %}{{ _("代表人选推荐提名情况") }}{% endif %}">{{ record.title }}</title>
<to>{{ record.unit }}{{ _("：") }}</to>
{{ units(record) }}
{% if record.structure %}
{{ composition(record.structure, record.reference_date) }}
{% endif %}
<p>{{ _("特此报告。") }}</p>
<signatures><sign label="{{ _("经办人：") }}"></sign><sign label="{{ _("负责人：") }}"></sign></signatures>
<date>{{ record.date | day }}</date>
{% endif %}
{% if people %}
<break/>
<title name="{{ _("当选代表名册") }}">{{ paper.title if contest else record.title }}</title>
<p role="order">{{ _("（{named}）", named=contest.named) if contest else _("（{order}）", order=_("以姓氏笔画为序")) }}</p>
{{ register(people) }}
{% endif %}
</paper>
