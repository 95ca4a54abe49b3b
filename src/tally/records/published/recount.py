"""独立复核：不用计票软件，把选票重新数一遍，与公布的计票记录逐项对照。
用法：python recount.py，放在 result.json 旁边；别处的记录：python recount.py 记录.json 选举目录
只要有 Python（3.10 以上），不用另装什么；与计票软件没有一行共用的代码。名额、需要的票数、画票符号取自记录，每一张票
怎样算、谁当选，由这里自己得出，并由数出的表算出结果码：与签了字的报告单上的相同，数的才是公布的结果。"""

import sys

if sys.hexversion < 0x030A0000:
    sys.exit("复核没有做：这个脚本要 Python 3.10 以上。")
if __name__ == "__main__" and sys.path and not sys.flags.isolated:
    del sys.path[0]  # 放在旁边的 json.py 之类，不当作标准库

import csv
import hashlib
import json
import re
import unicodedata
import zipfile
from collections import Counter
from contextlib import nullcontext, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace as Ballot  # 一张票：票号、文件、各候选人的符号、另选他人、整票无效的原因
from typing import Any
from xml.etree import ElementTree

SAME = {x: own[0] for own in ("○〇◯⭕Oo", "×✕✖✗✘╳Xx", "√✓✔", "△▵", "□☐", "●⚫") for x in own}  # 形状相近的算同一个
TRUTH, NO = {"true": "true", "false": "false"}, ("", "否", "false", "□")  # 复选框不分大小写；整票无效一列，同空着一样的
SEEN, BOTH, FOREIGN, PART = "看不清", "两个符号", "别的符号", "部分无效"  # 前三种存疑；裁定以前都不算选了谁
WORDS = {"赞成": "赞成", "不赞成": "不赞成", "反对": "不赞成", "弃权": "弃权", "模糊": SEEN, "无法辨认": SEEN}
WORDS |= {one: one for one in (SEEN, BOTH, FOREIGN, PART)} | {"?": SEEN}
AGREE, DISAGREE, OTHER = ["√", "同意", "打勾", "打钩"], ["×", "不同意", "划掉"], [*"○△▲□■●☆★", "画圈", "打圈"]
VOID = {"无法辨认": "unreadable", "非本次选票": "wrong_form", "有记号": "marked", "破损": "damaged", "其他": "other"}
VOID |= dict.fromkeys(("超选", "多选", "所选人数多于应选名额", "所选人数多于应选人数"), "overvote")
HEADINGS = {"票号": "票號|选票[编序]?号|编号|ballot(no|#|id)?", "整票无效": "void", "备注": "remarks?"}
HEADINGS["张数"] = ".*[张份]数|(同样|相同|一样|同类|重复|代表).*票数|重复次数|几张|copies"  # 一行代表几张同样的票
HEADINGS |= {"说明": "(核对)?情况|情况说明|附注", "序号": "no|选票|票型"}  # 没有“备注”“票号”一列时，当作它们
CHOSEN = ("赞成", "计入", "不计入")  # 另选他人旁边写着这些的，算选了这个人
NUMBER = re.compile(r"(?i)^\s*(第|no\.?|[#'‘’`]|选?票号?[:：]?)?[0０ ]*|(?<=\d)\s*([号张]票?|补录?|重录?)(?=/|$)")
ENGLISH = {"赞成": "approve", "不赞成": "oppose", "弃权": "abstain", PART: "unclear"}
NOTE = re.compile(r"[（(\[【〔]([^（）()\[\]【】〔〕]*)[）)\]】〕]")
BOX, LEAD = re.compile(r"(另选他?人|另推他人|推荐人选)(\d*)"), re.compile(r"^(\d[^—]*—+|\d+\W?|[a-z]、?(?=[一-鿿]))")
TOLD = set[tuple[str, str]]()  # 记录里同名而分得清的人，如 李明（镇政府）
UNREAD = "与计票时的不同，脚本读不了它：是否只是重新保存过，用 tally verify 看"
ALIEN = re.compile(r"(?!.*(/spreadsheetml/(2006/)?main|Drawing)})(.*})?(sst|si|is|r|t|sheetData|row|c|v)")
Part = dict[str, Any]


def show(*words: str) -> None:
    """打印一行；记录、文件名里的控制字符能擦掉屏幕上的话，不照打。"""
    print(re.sub("[\0-\t\v-\x1f\x7f-\x9f\u202a-\u202e]", "?", "".join(words)))


def plain(text: str) -> str:
    """去掉空格，全角变半角，相近的符号变成同一个。"""
    bare = "".join(unicodedata.normalize("NFKC", re.sub("[\ufe0e\ufe0f]", "", text)).split())
    return TRUTH.get(bare.lower(), "".join(SAME.get(one, one) for one in bare) if len(bare) <= 4 else bare)


def person(text: str) -> str:
    """姓名只比字：空格、间隔点、看不见的字符都不算；括号里的说明只用来区分同名的人。"""
    bare = re.sub("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u206f\ufe00-\ufe0f\ufeff]", "", text)
    outside, notes = NOTE.sub("", bare), "，".join(map(str.strip, NOTE.findall(bare)))
    folded = unicodedata.normalize("NFKC", outside if outside.strip() else bare)
    key = re.sub(r"[\s·•‧∙⋅・･●˙．.。᛫ꞏ]|同志$", "", folded.strip()).casefold()
    return f"{key}（{notes}）" if (key, notes) in TOLD else key


def read_mark(text: str, method: Part) -> str:
    """一个符号是什么意思。顺序：录入员写的字，规定的符号，看不清，两个不同的符号，规定以外的符号。"""
    legend = {sign: word for word, key in ENGLISH.items() if word != PART for sign in method["legend"][key]}
    legend |= {plain(own): legend[sign] for own, sign in method.get("typed", {}).items()}  # 录入员自己的符号
    single = sign[0] if len(set(sign := plain(text))) == 1 else sign  # 同一个符号画两次，算一次
    if read := [to[one] for to, one in ((WORDS, sign), (legend, sign), (legend, single), (WORDS, single)) if one in to]:
        return read[0]
    if len(sign) > 1 and set(sign) <= {*SAME.values(), *OTHER, *legend} and len(set(sign)) > 1:
        return BOTH
    if single not in AGREE + DISAGREE + OTHER:
        raise SystemExit(f"读不懂的符号：“{repr(text)[1:-1]}”")
    return FOREIGN if method["foreign_marks"] == "void" or single in OTHER else "赞成" if single in AGREE else "不赞成"


def read_sheet(rows: list[list[str]], contest: Part, method: Part, file: str) -> list[Ballot]:
    """把一张工作表读成选票；写着候选人姓名最多的那一行是表头。"""
    names = [person(one["name"]) for one in contest["candidates"]]
    first = [[one if one in names else LEAD.sub("", one) for one in map(person, row)] for row in rows[:50]]
    top = max(range(len(first)), key=lambda at: (sum(one in names for one in first[at]), -at))
    heads = {at: one for row in first[: top + 1][-2:] for at, one in enumerate(row) if one}  # 表头可以占两行
    known = {one: own for one in {*heads.values()} - {*names} for own in HEADINGS if re.fullmatch(HEADINGS[own], one)}
    columns = {BOX.sub(lambda box: f"另选他人{int(box[2] or 1)}", known.get(one, one)): at for at, one in heads.items()}
    columns.setdefault("票号", columns.get("序号", len(rows[top])))
    boxes, remark = [*filter(BOX.fullmatch, columns)], "备注" if "备注" in columns else "说明"
    read, signs = {*names, "票号", "整票无效", remark, *boxes}, {"整票无效", *(f"{box}符号" for box in boxes)}
    ballots, empty = [], "赞成" if method["writein_unmarked"] == "approve" else "弃权"  # 另选他人没有符号时
    undrawn = {plain(own) for own, sign in method.get("typed", {}).items() if not sign}  # 表示没有画
    undrawn &= {*NO, "0", "未选"} if "" in method["legend"]["approve"] else undrawn  # 空白是赞成时，别的都是赞成
    for row in rows[top + 1 :]:
        cells = {heading: row[at].strip() if at < len(row) else "" for heading, at in columns.items()}
        nothing = {at: (*NO, "无") if at == "整票无效" else undrawn for at in signs}
        cells |= {at: "" for at in cells if plain(cells[at]) in nothing.get(at, ())}
        if not any(cells.get(at) for at in read) or plain(cells["票号"]) == "合计":
            continue  # 空行和合计行不是选票
        void, file = (VOID | {"": ""})[plain(cells.get("整票无效", ""))], cells.get("出处", file)
        times = 1 if "张数" in names else int(plain(cells.get("张数", "")).rstrip("张份") or 1)
        for nth in [f"/{one + 1}" for one in range(times)] if times > 1 else [""]:  # 7号这一行的第三张是 7/3
            others = {at: [cells[at], read_mark(cells.get(f"{at}符号") or empty, method)] for at in boxes if cells[at]}
            marks, number = [read_mark(cells[name], method) for name in names], NUMBER.sub("", cells["票号"]) + nth
            gist = number, marks, void, [(person(x), plain(x) in WORDS, sign in CHOSEN) for x, sign in others.values()]
            ballots.append(Ballot(number=number, source=file, marks=marks, others=others, void=void, gist=gist))
    return ballots


def sheets_of(path: Path, asked: str | None = None, mark: str = "") -> dict[str, list[list[str]]]:
    """打开一个文件，返回每张工作表（或所指定的一张）的文字；文本文件（.csv）只有一张。"""
    if path.suffix.lower() in (".csv", ".tsv", ".txt"):
        data, text = path.read_bytes(), ""
        for code in ("utf-16",) if data[:2] in (b"\xff\xfe", b"\xfe\xff") else ("gb18030", "utf-8-sig"):
            with suppress(UnicodeDecodeError):
                text = data.decode(code)  # 两种都读得出时，以后一种 UTF-8 为准
        table = csv.reader(re.split("(?<=\n)", text), delimiter=max(",\t;", key=text.count))
        held = re.compile("'(?='*([=＝]|[+＋－@＠\t\r-].))", re.DOTALL)  # 文字前的撇号：表格软件不当公式运行它
        return {asked or path.stem: [[cell[held.match(cell) is not None :] for cell in row] for row in table]}
    with zipfile.ZipFile(path) as book:  # 工作簿（.xlsx）是一个压缩包，里面是几个 XML 文件
        xml = {at: ElementTree.XML(book.read(at)) for at in book.namelist() if re.search(r"(work|sharedS).*\.xml", at)}
    if any(ALIEN.fullmatch(one.tag) for part in xml.values() for one in part.iter()):
        raise ValueError(path.name)  # 名字相同、命名空间不同的元素，表格软件不显示
    computed = [one for part in xml.values() if mark for one in part.iterfind(".//{*}c[@r][{*}f]")]
    for day in (days := ["TODAY", "NOW"]):  # 当天的日期，和由它算出的格，每天不同：不比它们的结果
        for cell in [one for one in computed if re.search(rf"\b{day}\b", (one[0].text or "").replace("$", ""))]:
            days[:], cell[:] = [*days, cell.attrib["r"]], [ElementTree.Element("f")]  # 只留下“是公式”
    names = {link.get("Id"): link.get("Target", "") for link in xml["xl/_rels/workbook.xml.rels"]}
    shared, found = [written(text) for text in xml.get("xl/sharedStrings.xml", ())], dict[str, list[list[str]]]()
    for sheet in xml["xl/workbook.xml"].iterfind("{*}sheets/{*}sheet"):
        target = next(names[value] for key, value in sheet.attrib.items() if key.endswith("}id"))
        if asked in (None, sheet.attrib["name"]) and "worksheet" in target:
            found[sheet.attrib["name"]] = cells(xml[target[1:] if target[0] == "/" else f"xl/{target}"], shared, mark)
    return found


def written(text: ElementTree.Element) -> str:
    """一格里的文字，可能分成几段；注音不算。"""
    runs = "".join(one.text or "" for one in (*text.iterfind("{*}t"), *text.iterfind("{*}r/{*}t")))
    return re.sub("_x([0-9A-Fa-f]{4})_", lambda found: chr(int(found[1], 16)), runs).replace("\r\n", "\n")


def cells(sheet: ElementTree.Element, shared: list[str], mark: str) -> list[list[str]]:
    """一张工作表的文字，一行一行的；整数不带小数点。公式明天可能算出别的符号，要标出；TRUE 有的软件存成公式。"""
    rows = list[list[str]]()
    for row in sheet.iterfind("{*}sheetData/{*}row"):
        rows += [[] for _ in range(int(row.get("r", len(rows) + 1)) - len(rows))]
        for cell in row.iterfind("{*}c"):
            letters, formula = re.sub(r"\d", "", cell.get("r", "")), cell.findtext("{*}f")  # A 是第 1 列，AA 是第 27 列
            at = sum((ord(letter) - 64) * 26**place for place, letter in enumerate(reversed(letters)))
            value, kind, inline = cell.findtext("{*}v") or "", cell.get("t", "n"), cell.find("{*}is")
            if inline is not None or kind == "s":
                value = shared[int(value)] if inline is None else written(inline)
            elif kind in "nb" and value[-1:].isdigit():  # 时间的末几位，各软件存得不同；复选框存成 1、0
                value = repr(round(float(value), 6)).removesuffix(".0") if kind == "n" else str(value == "1").lower()
            rows[-1] += [""] * (at - 1 - len(rows[-1])) + [value + mark * (formula not in (None, "TRUE()", "FALSE()"))]
    return rows


def ballots_of(record: Part, contest: Part, inputs: dict[str, Path], path: Path) -> list[Ballot]:
    """取一种选票的全部选票。录入表直接读；读不了的格式读 ballots.csv，那里写着每一票读成了什么、出自哪里。"""
    ballots, titles, understood = [], (plain(contest["office"]), plain(contest["id"])), path.with_name("ballots.csv")
    files = [one for one in record["inputs"] if one["role"] == "ballots"]
    with suppress(Exception, SystemExit) if understood.exists() else nullcontext():
        for entry in files if contest["ballots"]["valid"] is not None else ():  # 选举无效的，不读选票
            for title, rows in sheets_of(inputs[entry["path"]], entry.get("sheet")).items():
                ballots += read_sheet(rows, contest, record["method"], entry["path"]) if plain(title) in titles else []
    if not understood.exists():
        return ballots
    header, *lines = sheets_of(understood)[understood.stem]
    listed = read_sheet([header, *(one for one in lines if contest["id"] in one[:1])], contest, record["method"], "")
    odd = [b.number for a, b in zip(ballots, listed, strict=False) if a.gist != b.gist]
    other = "少了票是没有拷完" if len(listed) < contest["ballots"]["collected"] else "本程序读不全它"
    if why := other * (len(ballots) != len(listed)) or (odd and f"本程序读到的，票号{odd[0]}就不同"):
        show(f"\n{contest['office']}的选票取自 ballots.csv：那是计票软件读成的，请照“出处”对照录入表；{why}")
    return listed


def rule(ballots: list[Ballot], contest: Part, method: Part, rulings: list[Part]) -> None:
    """把监票人的裁定写到票上：另选他人的姓名、一格的意思、另选他人计不计入，或整张票有效、无效。"""
    meaning = {key: word for word, key in ENGLISH.items()} | {"count": "计入", "drop": "不计入"}
    places = {person(one["name"]): at for at, one in enumerate(contest["candidates"])}
    blind = [one for one in ballots if {*one.marks} == {SEEN} and not one.others]
    for one in sorted(rulings, key=lambda one: (not one["read_as"].startswith("name:"), not one["column"])):
        key, box, file = one["read_as"], "另选他人" + (re.sub(r"\D", "", one["column"]) or "1"), f"/{one['file']} "
        meant = (own := plain(NUMBER.sub("", one["ballot"])).lower(), re.sub(r"[-/](\d+)$", r"月\1日", own))  # 存成日期
        for ballot in (x for x in ballots if plain(x.number).lower() in meant and file in f"/{x.source} / "):
            if not one["column"] or one["column"].startswith("整票"):
                blind = [one for one in blind if one is not ballot]
                ballot.void = "" if key == "valid" else VOID.get(plain(one["reason"]), "other")
                settled = {SEEN: PART if method["unclear"] == "partial" else "弃权", BOTH: PART, FOREIGN: PART}
                ballot.marks = [settled.get(mark, mark) for mark in ballot.marks]
            elif (at := places.get(name := person(one["column"]), places.get(LEAD.sub("", name)))) is not None:
                ballot.marks[at] = meaning[key]
            elif key.startswith("name:"):
                ballot.others[box][0] = key[5:]
            elif key != "drop" or ballot.others[box][1] in CHOSEN:
                ballot.others[box][1] = meaning[key]
    for ballot in blind:  # 逐格裁定以后仍然一格也认不出的，整张无效
        ballot.void = ballot.void or ("unreadable" if {*ballot.marks} <= {SEEN, PART} else "")


def count(ballots: list[Ballot], contest: Part, method: Part, roster: Counter[str] | None) -> Any:
    """数一种选票：每名候选人的四个数、另选他人的赞成、有效票、无效票及其原因。"""
    names, listed = ([person(one["name"]) for one in contest.get(key, ())] for key in ("candidates", "write_ins"))
    figures, invalid, others = [Counter[str]() for _ in names], Counter[str](), Counter[str]()
    printed = {*names, *(one.partition("（")[0] for one in names)}
    for ballot in ballots:
        marks, chosen = ballot.marks, dict[str, set[str]]()  # 另选的人 → 旁边的符号；写两次算一个人
        for name, sign in ballot.others.values():
            one, legible = person(name), WORDS.get(plain(name)) != SEEN  # 票上已印的人不算另选
            if sign in CHOSEN and legible and one not in printed and (one in listed or one.split("（")[0] not in names):
                chosen.setdefault(one, set()).add(sign)
        blind = all(mark == SEEN for mark in marks) and not ballot.others  # 全部无法辨认
        over = marks.count("赞成") + len(chosen) > contest["seats"]  # 选的人多于应选名额
        if reason := ballot.void or ("unreadable" if blind else "overvote" if over else ""):
            invalid[reason] += 1
            continue
        for figure, mark in zip(figures, marks, strict=True):
            doubt = mark in (BOTH, FOREIGN) or (mark == SEEN and method["unclear"] == "partial")
            figure[PART if doubt else "弃权" if mark == SEEN else mark] += 1
        ruled = {key for key, signs in chosen.items() if "计入" in signs}
        rest = {key for key, signs in chosen.items() if signs != {"不计入"}} - ruled
        if not method["writein_needs_oppose"] or marks.count("不赞成") >= len(ruled | rest):  # 不赞成几名，才能另选几名
            ruled |= {key for key in rest if roster is None or roster[key] == 1}  # 名册上没有或同名的，待裁定
        others.update(ruled)
    return figures, others, len(ballots) - invalid.total(), invalid


def decide(approvals: dict[str, int], seats: int, need: int | None) -> tuple[set[str], set[str], int]:
    """谁当选：达到需要的票数，按票多少取足名额；最后的名额上票数相等的，谁也不当选，再次投票。"""
    bar = int(len(approvals) <= seats) if need is None else need  # 再次投票：票多的当选，不要求过半数
    passed = {one: votes for one, votes in approvals.items() if votes >= bar}
    elected = {one for one in passed if sum(votes >= passed[one] for votes in passed.values()) <= seats}
    rest = {one: passed[one] for one in passed if one not in elected and len(elected) < seats}
    return elected, {one for one in rest if rest[one] == max(rest.values())}, seats - len(elected)


def crockford(text: str, length: int) -> str:
    """一段文字的校验码：SHA-256 的开头若干字节，用不会认错的三十二个数字和字母写出，四个一组。"""
    number = int.from_bytes(hashlib.sha256(text.encode()).digest()[:length], "big")
    letters = ["0123456789ABCDEFGHJKMNPQRSTVWXYZ"[number >> at & 31] for at in range(length * 8 - 5, -1, -5)]
    return "-".join("".join(letters[at : at + 4]) for at in range(0, len(letters), 4))


def figure_code(contest: Part, figures: list[Counter[str]], others: Counter[str], elected: set[str]) -> str:
    """由自己数出的表算结果码：选票类别、姓名、每人的四个数、另选他人的票、当选人；记录只定姓名的写法和先后。"""
    written = {person(one["name"]): one["name"] for one in contest["write_ins"]}
    first = [one for one in contest["outcome"]["elected"] if person(one) in elected]
    printed = [[one["name"], *(figures[at][word] for word in ENGLISH)] for at, one in enumerate(contest["candidates"])]
    added = [[written.get(one, one), others[one]] for one in {**written, **others}]
    table = [contest["id"], printed, added, [*first, *sorted(elected - {*map(person, first)})]]
    return crockford(json.dumps(table, ensure_ascii=False, separators=(",", ":")), 5)


def check(record: Part, contest: Part, ballots: list[Ballot], roster: Counter[str] | None) -> list[str]:
    """数一种选票，打印，并返回与记录不同的每一处。"""
    kept, outcome, method, wrong = contest["ballots"], contest["outcome"], record["method"], []

    def same(what: str, here: object, there: object) -> None:
        if here != there:
            here, there = (re.sub(r"[][{}']", "", str(one)).replace(", ", "、") or "无" for one in (here, there))
            wrong.append(f"{contest['office']} {what}：复核 {here}，记录 {there}")

    title = f"\n{contest['office']}  应选{contest['seats']}名"
    limit = kept["issued"] if method["valid_limit"] == "issued" and kept["issued"] is not None else kept["voted"]
    there = kept["voted"] if record["attendance"]["present"] is None else record["attendance"]["present"]
    if (too_few := there < (contest.get("quorum", {}).get("need") or 0)) or kept["collected"] > limit:  # 无效，不计票
        show(title, " 没有达到法定人数" if too_few else f" 收回{kept['collected']}张，多于{limit}张", " ：选举无效")
        return [] if outcome["status"] == "void" else [f"{contest['office']}：应为选举无效"]
    rule(ballots, contest, method, [one for one in record.get("rulings", []) if one["contest"] == contest["id"]])
    figures, others, valid, invalid = count(ballots, contest, method, roster)
    if summed := len(ballots) < kept["collected"] and any(one["code"] == "T378" for one in record["problems"]):
        title += "（按计票单录入，没有逐票重数：得票取自记录，只核对谁当选；请与签了字的计票单对照）"
        figures = [Counter({word: one[key] for word, key in ENGLISH.items()}) for one in contest["candidates"]]
        others = Counter({person(one["name"]): one["approve"] for one in contest["write_ins"]})
        valid, invalid = figures[0].total(), Counter(kept["invalid_reasons"])
    same("收回、有效票", [valid + invalid.total(), valid], [kept["collected"], kept["valid"]])
    for word, key in VOID.items():
        same(f"无效票（{word}）", invalid[key], kept["invalid_reasons"].get(key, 0))
    need, base = contest["majority"]["need"], contest["majority"]["base_count"]
    least = (base + 2) // 3 if contest["majority"]["base"] == "collected" else base // 2 + 1  # 三分之一；超过半数
    own = any(one["role"] == "rules" for one in record["inputs"])  # 当地自己的规则可以要求更多的票，不能更少
    same("当选需要的票数", None if need is None else max(least, need) if own else least, need)
    early = record["election"]["stage"] == "preliminary" or (record.get("previous") or {}).get("preliminary")
    won, title = "列为正式候选人" if early else "当选", f"{title}  有效{valid}张，无效{invalid.total()}张，"
    show(title + (f"票多的{won}" if need is None else f"{won}需{need}票"))
    approvals, written = dict[str, int](), {person(one["name"]): one for one in contest["write_ins"]}
    for one, figure in zip(contest["candidates"], figures, strict=True):
        approvals |= {} if one.get("eligible") is False else {person(one["name"]): figure["赞成"]}  # 退出而不算数的
        show(f"  {one['name']}  " + "  ".join(f"{word}{figure[word]}" for word in ENGLISH))
        for word, key in ENGLISH.items():
            same(f"{one['name']} {word}", figure[word], one[key])
    same("另选他人", dict(others), {key: one["approve"] for key, one in written.items()})
    for key, votes in others.most_common():
        show(f"  另选他人 {key}  赞成{votes}")
        approvals |= {} if written.get(key, {}).get("eligible") is False else {key: votes}  # 没有被选举权的不排名
    elected, tied, left = decide(approvals, contest.get("places") or contest["seats"], need)  # 预选取候选人名额
    left = 0 if (contest.get("reduce_seats") or {}).get("to") == len(elected) and not tied else left  # 经同意减少名额
    show(f"  {won}：{'、'.join(sorted(elected)) or '无'}；空缺{left}名；票数相等：{'、'.join(sorted(tied)) or '无'}")
    show(f"  结果码 {figure_code(contest, figures, others, elected)}（由上面{'抄来' if summed else '数出'}的表算得）")
    same("当选人", sorted(elected), sorted(map(person, outcome["elected"])))
    same("票数相等的人、空缺", [*sorted(tied), left], [*sorted(map(person, outcome["tied"])), outcome["open_seats"]])
    return wrong


def lines_of(path: Path) -> dict[str, str]:
    """一个文件里写着什么，一行一行的；只是重新保存过的，这些都不变。"""
    text = path.read_text("utf-8-sig") if path.suffix.lower() in (".toml", ".json") else ""
    text = re.sub('"(sha256|check_code)": "[-0-9A-Za-z]+"', "", text)  # 此前那次投票重新计过而结果未变，只有这些不同
    sheets = {"": [[one] for one in text.splitlines()]} if text else sheets_of(path, mark="（公式）")
    rows = ((f"{title} 第{at}行", row) for title in sheets for at, row in enumerate(sheets[title], 1))
    return {place: "|".join(map(str.strip, row)).rstrip("|") for place, row in rows if any(map(str.strip, row))}


def in_any_order(lines: dict[str, str], offices: str) -> Counter[tuple[str, str, str]]:
    """排序不改变的：有哪些行，各在哪张工作表、哪种选票的标题下面。“行”一列不必带着排。"""
    number, title = r"^\d+\b" if any(line.startswith("行|") for line in lines.values()) else "^", ""
    under = [title := x if re.fullmatch(rf"\|*[^|]*({offices})[^|]*", plain(x)) else title for x in lines.values()]
    return Counter((at.rpartition(" ")[0] or at, under[n], re.sub(number, "", lines[at])) for n, at in enumerate(lines))


def as_counted(entry: Part, folder: Path, kept: Path, record: Part) -> tuple[Path | None, str]:
    """返回计票时的那个文件，和它若变了要说的话；后来变了的，数留存在 counted.zip 里的原件。"""
    name, now, inside = entry["path"], folder / entry["path"], entry["path"].replace("../", "__/")
    files = [one for one in (now, kept / inside, kept / "counted" / inside) if one.is_file()]  # 或连文件夹重新压缩过
    same = [one for one in files if hashlib.sha256(one.read_bytes()).hexdigest() == entry["sha256"]]
    if not same or same[0] == now:
        return now if now.is_file() else None, "" if same else f"文件 {name} 没有找到，或与计票时的不同"
    with suppress(OSError, ValueError, KeyError, ElementTree.ParseError, zipfile.BadZipFile):
        if entry["role"] == "previous" and (not now.is_file() or lines_of(now) == lines_of(same[0])):
            show(f"此前的记录 {name} {'变过，结果相同' if now.is_file() else '没有一起拷来'}：这里只复核这一次")
            return same[0], ""
        old, new = lines_of(same[0]), lines_of(now)
        offices = "|".join(re.escape(plain(one[key])) for one in record["contests"] for key in ("office", "id"))
        then, rows = in_any_order(old, offices), in_any_order(new, offices)
        like = {at: re.sub(r"(?<![^|])(?=（公式）)", "[^|]*", re.escape(old[at])) for at in old}  # 保存时才算出的公式
        if changed := [at for at in old | new if then != rows and not re.fullmatch(like.get(at, ""), new.get(at, ""))]:
            return same[0], f"文件 {name} 计票以后改动过：{'、'.join(changed[:9])}；上面数的是留存的原件"
        show(f"文件 {name} 重新保存过，每一格的字都没有变化；次序和显示的样子没有核对，要看就看 counted.zip 里的原件")
        return same[0], ""
    return same[0], f"文件 {name} {UNREAD if now.is_file() else '没有找到；上面数的是留存的原件'}"


def main(arguments: list[str]) -> int:
    """找到记录和计票时留存的原件（counted.zip），复核；更正以前的记录（replaced），文件只在原件里。"""
    path = Path(arguments[0] if arguments else Path(__file__).with_name("result.json")).resolve()
    with TemporaryDirectory() as kept:
        folder = Path(arguments[1] if arguments[1:] else kept if path.parts[-3] == "replaced" else path.parents[1])
        with suppress(OSError, zipfile.BadZipFile), zipfile.ZipFile(path.with_name("counted.zip")) as originals:
            originals.extractall(kept)
        wrong = compare(path, folder, Path(kept))
    agreed = "再把上面的结果码与签了字的报告单对照（没有码的对张数）：相同，数的才是公布的结果。\n\n复核一致"
    head = "数出的与记录相同，但有的文件无法判断：" if all(UNREAD in one for one in wrong) else "复核不一致："
    show("\n" + "\n".join([head, *wrong] if wrong else [agreed]))
    return len(wrong[:1])


def compare(path: Path, folder: Path, kept: Path) -> list[str]:
    """核对记录的核验码和每个文件，再逐种选票复核；返回每一处不同。"""
    record, wrong, files, roster = json.loads(text := path.read_text("utf-8-sig")), list[str](), dict[str, Path](), None
    whole = {"".join(json.dumps(record, ensure_ascii=coded, sort_keys=True).split()) for coded in (False, True)}
    own = json.dumps({k: record[k] for k in record if k != "check_code"}, ensure_ascii=False, sort_keys=True, indent=2)
    show(record["election"]["title"], "\n核验码 ", code := crockford(own + "\n", 10), "（由记录的内容算得）")
    if "".join(text.split()) not in whole or code != record["check_code"]:
        wrong.append(f"记录被改动过：里面写的核验码 {record['check_code']} 与内容不符")
    stood, people = ({x["name"] for one in record["contests"] for x in one[key]} for key in ("candidates", "write_ins"))
    people |= {one for one in stood if person(one) in map(person, stood - {one})}  # 票上没有同名的，括号可写可不写
    TOLD.update((person(NOTE.sub("", one)), NOTE.findall(one)[-1]) for one in people if NOTE.search(one))
    signs = ((word, one) for word in [*ENGLISH][:3] for one in record["method"]["legend"][ENGLISH[word]])
    show("符号照记录这样计，请与选票上的说明对照：", "、".join(f"{one or '空白'} {word}" for word, one in signs))
    for entry, (found, problem) in ((one, as_counted(one, folder, kept, record)) for one in record["inputs"]):
        wrong, files = wrong + ([problem] if problem else []), files | ({entry["path"]: found} if found else {})
        sheets = sheets_of(found) if found is not None and entry["role"] == "roster" else {}
        for rows in [rows for at, rows in sheets.items() if at not in ("班子", "人大代表") and any(map(any, rows))][:1]:
            every = ((top, at, person(one)) for top, row in enumerate(rows) for at, one in enumerate(row))
            top, at = next((top, at) for top, at, one in every if one.strip(":*") in ("姓名", "name"))
            roster = Counter(person(row[at]).split("（")[0] for row in rows[top + 1 :] if row[at:] and row[at].strip())
            roster.update(f"{key}（{note}）" for key, note in TOLD)
    for contest in record["contests"] if len(files) == len({one["path"] for one in record["inputs"]}) else ():
        try:
            wrong += check(record, contest, ballots_of(record, contest, files, path), roster)
        except (KeyError, ValueError, TypeError, IndexError, SystemExit) as failure:
            wrong.append(f"{contest['office']} 数不下去（{failure}）：录入表、out/ballots.csv 或记录改过，或没有拷完")
    return wrong


if __name__ == "__main__":
    sys.stdout.reconfigure(errors="replace")  # type: ignore[union-attr]  # 有的窗口显示不了生僻字
    try:
        sys.exit(main(sys.argv[1:]))
    except (Exception, KeyboardInterrupt) as reason:
        missing = repr(str(getattr(reason, "filename", "") or "记录或它所用的文件"))[1:-1]
        sys.exit(f"复核没有做完：{missing} 不在、写坏了，或没有读完。命令后不用写码。")
