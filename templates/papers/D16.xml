{% import "papers/common.xml" as common with context %}
<paper form="slip">
<title name="{{ _("选票封存单") }}">{{ paper.title }}</title>
<p>{{ _("选举的选票、计票单已由监票人、计票人清点封存：") }}</p>
<table widths="22 13 13 13 17 22">
<tr role="head"><td>{{ _("选票") }}</td><td>{{ _("有效票") }}</td><td>{{ _("无效票") }}</td><td>{{ _("剩余票") }}</td><td>{{ _("计票单（张）") }}</td><td>{{ _("封袋编号") }}</td></tr>
{% for contest in paper.contests if contest.held %}
<tr height="11"><td>{{ contest.office }}</td><n>{{ contest.valid }}</n><n>{{ contest.invalid }}</n><n>{{ contest.left }}</n><td></td><td></td></tr>
{% endfor %}
</table>
<p role="plain">{{ _("封存时间：{line}　封存地点：{line}", line=line * 4) }}</p>
<p role="plain">{{ _("封条编号：{line}　保管人：{line}", line=line * 4) }}</p>
<table widths="16 24 60">
<tr role="head"><td>{{ _("类别") }}</td><td>{{ _("电子文件") }}</td><td>SHA-256</td></tr>
{% for one in paper.inputs %}
<tr><td>{{ one.role }}</td><td>{{ one.path }}</td><td>{{ one.digits }}</td></tr>
{% endfor %}
</table>
<p role="plain">{{ _("计票记录核验码：{code}", code=paper.check_code) }}</p>
{% if sealed.manifest %}
<p role="plain">{{ _("封存清单（{files}个文件）校验值：{manifest}", files=sealed.files, manifest=sealed.manifest | wordwrap(16, wrapstring=" ")) }}</p>
<p role="plain">{{ _("工作日志末行（第{lines}行）校验值：{journal}", lines=sealed.lines, journal=sealed.journal | wordwrap(16, wrapstring=" ")) }}</p>
<p role="plain">{{ _("复核脚本 recount.py 的 SHA-256：{script}", script=sealed.script | wordwrap(16, wrapstring=" ")) }}</p>
{% else %}
<p role="plain">{{ _("封存清单校验值：{line}", line=line) }}</p>
<p role="plain">{{ _("工作日志末行校验值：{line}", line=line) }}</p>
{% endif %}
{{ common.signed(paper) }}
{% if paper.contests | selectattr("code") | list %}
<code not="txt,md,xlsx">{% for contest in paper.contests if contest.code %}<li>{{ contest.code }}</li>{% endfor %}</code>
{% endif %}
</paper>
