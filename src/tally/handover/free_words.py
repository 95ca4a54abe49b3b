"""Words of people's own (人写的话) that are printed on the papers of a count and may be taken for its result.

No program can judge all wording. What has the form that belongs in its place passes; the rest is quoted, and since most
of it is honest, nobody is accused.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any
from unicodedata import normalize

from tally.documents.words.election_method import signs_as_read
from tally.domain.legend import L1
from tally.domain.message import say
from tally.domain.problem import Problem, info, place
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.names.variants import as_simplified
from tally.records.journal import FILE as JOURNAL

_OF_A_RESULT = regex("[当落胜入]选|选上|结果|票|[递候]补|更正|无效|作废|取消|[不未没]")
_LIKE_OUR_OWN = regex(r"票号\d+\w*认定为|[当落入]选|重新计票|[核结][验果]码|更正改变|\d票")
_OF_WINNERS = regex(r"[当落胜入]选|选上|递补|\d票")
_ENDING = regex(  # of what places, bodies, posts and letters are called
    r"(?:中国共产党|中共|街道|政府|中心|书记|主任|主席|代表|干事|经理|助理|人选|会计"
    r"|[省市州县区旗镇乡村届次会委团部办处室厅堂楼院校学所站局司组长员师民号])+"
)
_LONGEST = 6  # letters before such an ending
_NAME = regex(r"\w{0,4}|\w{1,7}(·\w{1,7}){1,2}")
_FORMS = {
    "gender": regex("[男女]?"),
    "born": regex(r"[-\d./:T年月日]*"),
    "approval": regex(r"\w{0,6}\W?\d{4}\W?\d+号"),
    "ethnic_group": regex(
        "([汉回藏苗彝壮满侗瑶白傣黎佤畲水土羌怒京]|蒙古|维吾尔|布依|朝鲜|土家|哈尼|哈萨克|傈僳|高山|拉祜|东乡|纳西|景颇|柯尔克孜|达斡尔|仫佬|布朗|撒拉"
        "|毛南|仡佬|锡伯|阿昌|普米|塔吉克|乌孜别克|俄罗斯|鄂温克|德昂|保安|裕固|塔塔尔|独龙|鄂伦春|赫哲|门巴|珞巴|基诺)族?"
    ),
}
_OF_A_PERSON = ("gender", "ethnic_group", "born", "post", "position", "remark")


def free_words(record: Mapping[str, Any]) -> Iterator[Problem]:
    """Quote settings, reasons of rulings and what is told of candidates, unless known to be ordinary (T697)."""
    names = voted_on(record)
    lists = "、".join(dict.fromkeys(file["path"] for file in record["inputs"] if file["role"] == "candidates"))
    people = (who for contest in record["contests"] for who in contest["candidates"])
    told = [(key, who.get(key)) for who in people for key in _OF_A_PERSON]
    rulings = next((file["path"] for file in record["inputs"] if file["role"] == "rulings"), "裁定")
    ruled = [("ruling", " ".join(one[key].split())) for one in record.get("rulings", ()) for key in ("by", "reason")]
    for where, texts in ((ELECTION, _settings(record)), (lists or ELECTION, told), (rulings, ruled)):
        odd = (f"“{text}”" for key, text in texts if text and not _is_ordinary(key, text, names))
        if quoted := tuple(dict.fromkeys(odd)):
            yield info("T697", where, say("印在文书上的这些话是人写的，不能当作结果：{texts}", texts=quoted))


def words_of_the_journal(lines: Iterable[Mapping[str, Any]]) -> Iterator[Problem]:
    """Quote who let a seal be opened and why, where that tells of a result (T697)."""
    told = (line.get("details") if line.get("act") == "reopened" else None for line in lines)
    texts = (str(one.get(key)) for one in told if isinstance(one, dict) for key in ("by", "reason"))
    odd = (f"“{text[:60]}”" for text in texts if _OF_WINNERS.search(letters(text)))
    if quoted := tuple(dict.fromkeys(odd)):
        yield info("T697", JOURNAL, say("这些话是人写的，不能当作结果：{texts}", texts=quoted))


def own_readings(record: Mapping[str, Any]) -> Iterator[Problem]:
    """Name the settings by which a cell counts as something else than it shows (T697)."""
    if record["method"]["legend"] != L1.as_json() or record["method"].get("foreign_marks") == "read":
        found = say("{signs}。应与选票上的说明相同。", signs=signs_as_read(record))
        yield info("T697", place(ELECTION, "method.legend"), found)
    signs = record["method"].get("typed", {}).items()
    if pairs := tuple(say("“{own}”按“{sign}”计", own=own, sign=sign) for own, sign in signs):
        yield info("T697", place(ELECTION, "input.typed"), say("录入表里的{pairs}", pairs=pairs))
    for file in (file for file in record["inputs"] if file["role"] == "profile"):
        found = say("选票是照这份自备的格式说明读的，它可以改变符号和姓名的意思：请打开看。计入的每一票见 proof.xlsx")
        yield info("T697", file["path"], found)


def voted_on(record: Mapping[str, Any]) -> set[str]:
    """Return the `letters` of everybody's name."""
    names = (letters(who["name"]) for one in record["contests"] for who in (*one["candidates"], *one["write_ins"]))
    return {name for name in names if len(name) > 1}


def letters(text: str) -> str:
    """Return a text as it is read: in one script, and without what stands between its letters."""
    return as_simplified("".join(filter(str.isalnum, normalize("NFKC", text))))


def _settings(record: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    yield from ((key, record["election"][key]) for key in ("title", "unit", "term"))
    yield from ((key, record.get("papers", {}).get(key)) for key in ("place", "superior", "approval", "signed_by"))
    yield from (("body", contest.get("body")) for contest in record["contests"])
    for held in record.get("officers", {}).values():
        yield from (("officer", name) for name in (held if isinstance(held, list) else [held]))


def _is_ordinary(key: str, text: str, names: Collection[str]) -> bool:
    bare, read = "".join(text.split()), letters(text)
    if key == "ruling":  # a reason speaks of ballots and candidates by right
        return not _LIKE_OUR_OWN.search(read)
    if key != "title" and _OF_A_RESULT.search(read):
        return False
    if key in ("signed_by", "officer") and _NAME.fullmatch(bare):
        return True
    if any(name in read for name in names):
        return False
    if key in _FORMS:
        return _FORMS[key].fullmatch(bare) is not None
    *called, rest = _ENDING.split(read)
    return key == "title" or (not rest and all(len(one) <= _LONGEST for one in called))  # the title is signed, on D22
