"""The words of a sheet 裁定: those that rule, and those around them that say a ruling may not be meant to count."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.ballot_numbers import number_key
from tally.ballots.other_team import are_other_teams, teams_named
from tally.ballots.remarks import names_contest, says_void
from tally.ballots.unfollowed.harmless import is_harmless
from tally.ballots.unfollowed.routine_words import is_routine
from tally.domain.election import Election
from tally.domain.legend import Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, place, warning
from tally.domain.regex import regex
from tally.domain.ruling import MARKS, ReadAs, Ruling, names_pile
from tally.folder.columns import Row
from tally.names.namesakes import keys_of
from tally.names.normalise import find_person, name_key
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.looks.colours import UNDRESSED, is_greyed
from tally.sheets.table import Table

WORDS: Mapping[str, ReadAs] = {
    **{ReadA.value: ReadA for ReadA in ReadAs if ReadA is not ReadAs.NAME},
    "赞成": ReadAs.APPROVE,
    "不赞成": ReadAs.OPPOSE,
    "反对": ReadAs.OPPOSE,
    "弃权": ReadAs.ABSTAIN,
    "部分无效": ReadAs.UNCLEAR,
    "有效": ReadAs.VALID,
    "无效": ReadAs.VOID,
    "整票无效": ReadAs.VOID,
    "计入": ReadAs.COUNT,
    "不计入": ReadAs.DROP,
}
# Compiled when first needed. A 理由 speaks of the ballot, which may be 作废 too, unless it names the ruling.
_NONE = r"[(（]?(本次|此次)?(无|没有)(存疑票?|裁定)?[)）。]?"
_ANNULS = "撤[销消回]|取消|作废|删[除去]|不[算要用]|有误|改[判为]"
_RULES_TOO = regex(
    r"\d\s*号(?![票投]*箱)|票号\s*\d|第\w{1,3}张|张同上|裁定.{0,6}(撤[销消回]|作废|取消|不算)"
    r"|\d\s*(也|亦|同[样上此]|一并)|\d[、，,和]\d+\s*[两三四五]?张?[均都为]*(整票)?([有无]效|作废)"
)
_MORE_BALLOTS = regex(r"\w{0,4}(票号|张数|票数|份数|数量)|同[类样]\w{0,4}|[至到止]")  # a column of one's own
_NUMBERS = regex(r"\d{1,3}([、，, ]+\d{1,3})*")
_A_TEAM = regex(r"\w{1,6}[组团箱点](的票)?")
_TICKS = ("√", "✓", "是", "已", "1")
_NOT_IN_FORCE = regex("作废|[旧待]|示例|样[例表]|草[稿案]|撤销|不用")
_UPHOLDS = r"是|已?(通过|采纳|确认|签字|执行)|维持(原?裁定|原判)?|[\d\W]*"
_UNDECIDED = regex(".*[待未]定|(有?待|尚未|未经).{0,8}(确认|认定|裁定|决定|研究|复核|核实|签字)[。.]?")
_COUNTED_AS = regex(
    "(?<![不能可应得宜])(?:^|按|作|认定|[视改定记判]为|本?意[思图]?[为是]|(?<!不)应[计算为是]为?)"
    "(不?赞成|不?同意|反对|弃权)(?:票?[计算]|处理|票?[。.]?$)"
)
_STANDS = regex(
    r"([○×√])(?:更|较|是)?(?:清[楚晰]|有效|为准|在后|后画)|(?:保留|改[画为成]|[应实本][为是]|重新?画的?)([○×√])"
    r"|(?:改|后来?又?[画划打])了?([○×√])(?![为成])"
    r"|^(?:[原选]?票[面上]?)?(?:[画划打]的?[是了]?|确认?[是为]|是)([○×√])[。.]?$"
)
_NOT_AS = regex("不[能可应宜得]?[算计视认按][作为]?(不?赞成|反对|弃权)")
_STRUCK = regex(r"([○×√])(?:已经?|被|是)*(?:涂[掉改去黑抹]|[划擦][掉去]|作废|误画|画错)")
_VOIDS = regex(r"(^|\W)(整张?票|此票|该票|应)?(作废|无效|按废票[计算]|为废票|不予?计[票入])[。.]?$")
_COUNTS = regex(r"(?:^|\W)(?:应当?|可以?|准|(不[应能可得]?))?(?:予以?)?计入(得票|赞成票?)?[。.]?$")
_MADE_OUT = regex(r"(?:辨认|确认|认定|核实|应)[是为]\W?(\w{2,3})\W{0,2}$")
_DRAWN = str.maketrans("圈叉勾钩", "○×√√")
_ALIKE = regex(r"\d号票?(同此|同样|同上|照此|也|亦|均|一并)")
_DENIES = regex("[不未否]")
_TAKEN_BACK = rf"([此本该这上第].{{0,3}}条(裁定)?|[此本该](行|裁定)|裁定已)已?({_ANNULS}|无效)|(^|\W)已?撤[销消回]\W*$"


def said_around(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of sentences above or below the rulings that may be meant as rulings or take them back (T885), and of
    rulings on a sheet that calls itself old or not yet decided (T877),
    in hidden rows (T348) or grey ones (T882)."""
    ruled = {row.number for row in rows if not is_foot(table, row.number)}
    first = min(rows, key=lambda row: row.number, default=None)
    above = table.rows[: first.number] if first else ()
    more = {at for texts in above for at, text in enumerate(texts) if _MORE_BALLOTS.fullmatch(text.strip())}
    more -= {*first.columns.values()} if first else set()
    annulling = {at: text for texts in above[-1:] for at, text in enumerate(texts) if re.search(_ANNULS, text)}
    for number, texts in enumerate(table.rows):
        ticked = [f"{head}：{sign}" for at, head in annulling.items() if (sign := table.text(number, at)) in _TICKS]
        notes = (text for text in texts if _RULES_TOO.search(text))
        if number in ruled:
            notes = (text for at, text in enumerate(texts) if at in more and text.strip() not in ("", "1", "无"))
            ticked += _further_numbers(texts, above[-1] if above else ())
        for note in (*notes, *ticked):
            found = say("这里写着“{note}”，计票时没有照它改", note=note.strip()[:50])
            yield warning("T885", table.place(number), found, say("裁定每张票写一行；撤销的裁定，删去那一行再计票"))
    if hidden := [row.number for row in rows if row.number in table.hidden_rows and row["read_as"]]:
        found = say("有{count}行被隐藏，其中的裁定仍然算数", count=len(hidden))
        yield warning("T348", table.place(hidden[0]), found, say("撤销的裁定，删去那一行再计票"))
    cells = ((row.number, row.columns["read_as"]) for row in rows if row["read_as"])
    if grey := [cell[0] for cell in cells if is_greyed(table.colours.get(cell, UNDRESSED))]:
        found = say("有{count}行改成了灰色，其中的裁定仍然算数", count=len(grey))
        yield warning("T882", table.place(grey[0]), found, say("撤销的裁定，删去那一行再计票"))
    if _NOT_IN_FORCE.search(table.sheet) and any(row["read_as"] for row in rows):
        found = say("工作表叫“{sheet}”，里面的裁定都算数了", sheet=table.sheet)
        yield warning("T877", place(table.file, table.sheet), found, say("不算数的，删去这张工作表再计票"))


def _further_numbers(texts: Sequence[str], headings: Sequence[str]) -> list[str]:
    """Return, as one note, the numbers to the right of the last heading: more ballots that are to be ruled alike."""
    last = max((at for at, text in enumerate(headings) if text.strip()), default=len(texts))
    numbers = [text.strip() for text in texts[last + 1 :] if _NUMBERS.fullmatch(text.strip())]
    return ["、".join(numbers)] if numbers else []


def taken_back(table: Table, row: Row, election: Election) -> list[Problem]:
    """Warn of words in a line that take a ruling back, and of any beside it that may."""
    for column, text in enumerate(table.rows[row.number]):
        beside = column not in row.columns.values() and row["read_as"]
        names = beside and any(find_person(text, keys_of(one.candidates)) is not None for one in election.contests)
        if names or re.search(_TAKEN_BACK, text) or (beside and not _leaves_standing(text.strip(), row["read_as"])):
            found = say("写着“{text}”，表里的裁定仍然都算数", text=text.strip()[:20])
            return [warning("T885", table.place(row.number, column), found, say("撤销的裁定，删去那一行再计票"))]
    return []


def _leaves_standing(text: str, read_as: str) -> bool:
    """Tell whether words in a column of people's own are known to agree with the ruling beside them."""
    if says_void(text):  # 作废 may only repeat it
        return WORDS.get(read_as) in (ReadAs.VOID, ReadAs.DROP, ReadAs.UNCLEAR)
    if fold(text) in ("○", "×"):
        return WORDS.get(read_as) is (ReadAs.APPROVE if fold(text) == "○" else ReadAs.OPPOSE)
    if _RULES_TOO.search(text):
        return False
    if text == read_as or re.fullmatch(_UPHOLDS, text):
        return True
    if any(WORDS[word] is not WORDS.get(read_as) for word in re.findall("不?赞成|反对|弃权|有效|不?计入", text)):
        return False
    return not re.search(_ANNULS, text) and not _DENIES.match(text) and (is_harmless(text) or is_routine(text))


def is_foot(table: Table, row: int) -> bool:
    """Tell whether a row holds nothing but who decided, a note, or that there is no ruling: a printed sheet's foot."""
    filled = [cell for cell in table.rows[row] if cell.strip()]
    return bool(filled) and all(is_remark(cell) or re.fullmatch(_NONE, cell.strip()) for cell in filled)


def on_anothers_sheet(table: Table, row: Row, election: Election) -> Iterator[Problem]:
    """Warn of a ruling for one contest on a sheet that is called after another: its rows were copied (T885)."""
    called = [one for one in election.contests if names_contest(table.sheet, one)]
    meant = [one for one in election.contests if row["contest"] in (one.id, one.office)]
    if called and meant and meant[0] not in called:
        found = say(
            "工作表叫“{sheet}”，这一行写的却是{office}；已照这一行计", sheet=table.sheet, office=meant[0].office
        )
        where = table.place(row.number, row.columns["contest"])
        yield warning("T885", where, found, say("问监票人，改正这条裁定；没有定的，先删去"))


def of_another_file(table: Table, row: Row, rows: Sequence[Row]) -> Iterator[Problem]:
    """Refuse a ruling that names no file, and so means its own workbook, where the sheet says otherwise (T393):
    by another team beside it or above all, or by another file that stands once for several lines."""
    titles = (text for texts in table.rows[: rows[0].number] for text in texts)
    beside = (text for at, text in enumerate(table.rows[row.number]) if at not in row.columns.values())
    teams = (text for text in (*beside, table.sheet, *titles) if are_other_teams(text, table.file))
    files = (one["file"] for one in rows if one.number < row.number and not names_pile(one["file"], table.file))
    if said := next(teams, "") or next(files, ""):
        found = say("表里写着“{text}”，这条裁定却没有写明是哪个文件里的票", text=said.strip()[:20])
        remedy = say("在“文件”一列逐行写明票所在的文件；是这个文件里的，写 {file}", file=table.file)
        yield error("T393", table.place(row.number), found, remedy)


def team_beside(table: Table, row: Row) -> str:
    """Return the nearest words that say which team's ballot a line is about; nothing where none do."""
    beside = (text for at, text in enumerate(table.rows[row.number]) if at not in row.columns.values())
    beside = (text for text in beside if _A_TEAM.fullmatch(text.strip()))  # 二组 张建国 has only checked the line
    around = () if row["file"] else (table.sheet, row["by"], table.file * ("裁定" in table.file))
    return next((text.strip() for text in (*beside, *around) if len(teams_named(text)) == 1), "")


def not_meant(election: Election, rulings: Sequence[Ruling]) -> Iterator[Problem]:
    """Warn of rulings that call themselves undecided, or whose reason is of another decision or candidate (T885)."""
    for one in rulings:
        reasoned = _COUNTED_AS.findall(one.reason) if one.read_as in MARKS else ()
        if _UNDECIDED.fullmatch(one.by.strip()) or _UNDECIDED.fullmatch(one.reason.strip()):
            found = say("这条裁定写着还没有定，已照它计")
        elif reasoned and one.read_as not in (WORDS[word.replace("同意", "赞成")] for word in reasoned):
            found = say("理由写着按“{word}”计，与认定的不同；已照认定的计", word=reasoned[-1])
        elif (
            _voids(one)
            or _counts_otherwise(one)
            or _reads_another_name(one)
            or one.read_as in map(WORDS.get, _NOT_AS.findall(one.reason))
            or _of_another_sign(one, election)
            or _of_another(one, election)
        ):
            found = say("理由写着“{reason}”，与认定的不同；已照认定的计", reason=one.reason[:20])
        elif _ALIKE.search(one.reason) and {*re.findall(r"(\d+)号", one.reason)} - {other.ballot for other in rulings}:
            found = say("理由写着“{reason}”；每张票要各写一条裁定，这里只裁定了一张", reason=one.reason[:30])
        else:
            continue
        yield warning("T885", one.place, found, say("问监票人，改正这条裁定；没有定的，先删去"))


def _voids(ruling: Ruling) -> bool:
    """Whether the reason voids a ballot that the ruling lets count."""
    said = _VOIDS.search(ruling.reason)
    return said is not None and (ruling.read_as is ReadAs.VALID or (ruling.read_as in MARKS and "票" in said[0]))


def _counts_otherwise(ruling: Ruling) -> bool:
    """Whether the reason ends by saying that a vote counts which the ruling takes, or the other way round."""
    said = _COUNTS.search(ruling.reason)
    if said is None or said[1]:  # of a mark, 不计入 may be said of the sign that was drawn by mistake
        return said is not None and ruling.read_as is ReadAs.COUNT
    return ruling.read_as is ReadAs.DROP or (ruling.read_as is ReadAs.UNCLEAR and bool(said[2]))


def _reads_another_name(ruling: Ruling) -> bool:
    """Whether the reason ends by making out another name than the ruling gives."""
    said = _MADE_OUT.search(ruling.reason) if ruling.read_as is ReadAs.NAME else None
    return said is not None and is_likely_name(said[1]) and name_key(ruling.name) not in name_key(ruling.reason)


def _of_another_sign(ruling: Ruling, election: Election) -> bool:
    """Whether the reason says that the sign ruled for was struck out, or that another one stands."""
    ruled = {ReadAs.APPROVE: Mark.APPROVE, ReadAs.OPPOSE: Mark.OPPOSE, ReadAs.ABSTAIN: Mark.ABSTAIN}.get(ruling.read_as)
    reason, means = "".join(map(fold, ruling.reason)).translate(_DRAWN), election.method.legend.meanings
    stands = {means.get("".join(sign)) for sign in _STANDS.findall(reason)} - {None}
    struck = {means.get(sign) for sign in _STRUCK.findall(reason)}
    return ruled is not None and ruled not in stands and (bool(stands) or struck == {ruled})


def _of_another(ruling: Ruling, election: Election) -> bool:
    """Whether a ruling on one candidate's cell gives a reason that speaks of another one's, and not of that."""
    named = [at for at, who in enumerate(election.contest(ruling.contest).candidates) if who.name in ruling.reason]
    of_a_cell = re.search("一格|[○×√圈叉勾]|符号", ruling.reason) is not None
    return ruling.candidate is not None and bool(named) and ruling.candidate not in named and of_a_cell


def left_over(rulings: Sequence[Ruling]) -> list[Problem]:
    """Warn of a file whose rulings are word for word those of another, from which it may have been saved (T885)."""
    by_file: dict[str, set[object]] = defaultdict(set)
    for one in rulings:
        by_file[one.file].add((one.contest, number_key(one.ballot), one.column, one.read_as, one.reason))
    own = {one.file for one in rulings if len(by_file[one.file]) > 1 or one.place.startswith(f"{one.file} › ")}
    first: dict[object, str] = {}
    copies = ((file, first.setdefault(frozenset(ruled), file)) for file, ruled in by_file.items() if file in own)
    remedy = say("另存时带过来的，删去；确是这一摞票的裁定，不用改")
    return [
        warning("T885", file, say("裁定与 {first} 的一字不差，都已照办", first=other), remedy)
        for file, other in copies
        if other != file
    ]
