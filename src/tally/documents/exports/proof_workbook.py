"""The sheets of the proof workbook (验算表): every ballot in a row, every figure a live COUNTIF beside the record's.

No figure is stored: whatever opens it, WPS, Excel or LibreOffice, has to add up by itself, and says 一致 or 不一致.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from tally.counting.writeins import WriteInRules
from tally.documents.exports import proof_of_teams
from tally.documents.exports.proof_of_teams import Teams
from tally.documents.printed_sheets import print_on_a4
from tally.documents.workbooks import fit, keep_text, workbook_bytes
from tally.domain.ballot import VOID_REASONS, Batch, Choice, Ruled, WriteIn
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.names.namesakes import written_in
from tally.records.comparing.plain_words import ruling_words, rulings_by_number
from tally.records.understood import MARK_WORDS, VOID_TEXTS, addresses
from tally.sheets.table import address

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

SUMMARY = "核对"
VALID, OVERVOTE, UNREADABLE = "有效", "超选", "无法辨认"
CHOSEN, WAITING, COUNTS, DROPPED = "选", "待裁定", "计入", "不计入"
REASONS = {"overvote": OVERVOTE, **{reason.value: word for reason, word in VOID_TEXTS.items()}}
_OF_TEAMS = {  # a tally sheet gives no reason for its void ballots
    "": (proof_of_teams.VALID, proof_of_teams.VOID),
    VALID: (proof_of_teams.VALID,),
    REASONS["other"]: (proof_of_teams.VOID,),
}
_FORBIDDEN = str.maketrans(dict.fromkeys("[]:*?/\\'", " "))


def proof_workbook(election: Election, record: Mapping[str, Any], piles: Mapping[str, Sequence[AnyPile]]) -> bytes:
    """Return the workbook of a record; `piles` are its ballots with the rulings applied."""
    from openpyxl import Workbook
    from openpyxl.worksheet.protection import SheetProtection

    workbook = Workbook()
    summary = workbook.worksheets[0]
    summary.title = SUMMARY
    _append(summary, ["全部"])
    _append(summary, [f"{record['election']['title']}　核验码 {record['check_code']}"])
    for number, (contest, kept) in enumerate(zip(election.contests, record["contests"], strict=True), start=1):
        if kept["outcome"]["status"] == "void":
            _append(summary, [f"{contest.office}：选举无效，不计票"])
            continue
        title, own = f"{number} {contest.office}".translate(_FORBIDDEN)[:31], piles.get(contest.id, ())
        typed, tallied = (
            [one for one in own if isinstance(one, Batch)],
            [one for one in own if isinstance(one, Tallied)],
        )
        spelt = {written_in(one["name"], contest).key: one["name"] for one in kept["write_ins"]}
        teams = proof_of_teams.teams(f"{title[:27]} 计票单", contest, tallied, spelt)
        columns = Columns(contest, typed)
        if typed or not tallied:
            _ballots(workbook.create_sheet(title), columns, election, typed, spelt)
        if tallied:
            _teams(workbook.create_sheet(teams.title), teams)
        _figures(summary, columns, title, teams, election, kept)
    _rulings(summary, record)
    last = summary.max_row
    checks = sum(cell.data_type == "f" and '"不一致"' in str(cell.value) for row in summary.iter_rows() for cell in row)
    summary["B1"] = f'=IF(COUNTIF(B3:I{last},"一致")={checks},"全部一致","有不一致")'  # an error value is not 一致
    summary.column_dimensions["A"].width, summary.column_dimensions["G"].width = 24, 16
    summary.protection = SheetProtection(sheet=True, formatColumns=False)  # sorting would tear its formulas apart
    print_on_a4(summary, "1:2")
    return workbook_bytes(workbook, formulas=True)


class Columns:
    """Where everything stands in a contest's sheet: letters of its columns, number of its rows."""

    def __init__(self, contest: Contest, piles: Sequence[Batch]) -> None:
        self.contest = contest
        self.ballots = sum(batch.ballots for batch in piles)
        self.positions = max((write_in.position for batch in piles for write_in in batch.write_ins), default=0)
        first_name = 2 + len(contest.candidates)
        self.first_sign = first_name + self.positions
        self.candidates = _span(2, first_name - 1)
        self.names = [_letters(first_name + position) for position in range(self.positions)]
        self.signs = [_letters(self.first_sign + position) for position in range(self.positions)]
        self.void, self.chosen, self.verdict, self.backed = (
            _letters(self.first_sign + self.positions + at) for at in range(4)
        )

    def column(self, letters: str, sheet: str) -> str:
        """Return a column's ballots as other sheets refer to them."""
        return f"'{sheet}'!${letters}$2:${letters}${max(2, self.ballots + 1)}"


def _ballots(
    sheet: Worksheet, columns: Columns, election: Election, piles: Sequence[Batch], spelt: Mapping[str, str]
) -> None:
    contest, positions = columns.contest, range(1, columns.positions + 1)
    headings = [
        "票号",
        "出处",
        *(candidate.name for candidate in contest.candidates),
        *(f"另选他人{position}" for position in positions),
    ]
    headings += [f"另选他人{position}认定" for position in positions]
    _append(sheet, [*headings, "整票无效", "选了几名", "整票认定", "另选他人能否计入"])
    rules = WriteInRules.of(contest, election.method, election.roster)
    row = 1
    for batch in piles:
        written: dict[int, list[WriteIn]] = {}
        for write_in in batch.write_ins:
            name = spelt.get(write_in.key, write_in.name)  # formulas know one spelling of a person
            written.setdefault(write_in.ballot, []).append(replace(write_in, name=name))
        for ballot, line in enumerate(addresses(batch)):
            row += 1
            names = _names(written.get(ballot, ()), columns.positions, rules)
            void = VOID_TEXTS[VOID_REASONS[int(batch.void[ballot]) - 1]] if batch.void[ballot] else None
            marks = [MARK_WORDS[int(mark)] for mark in batch.marks[:, ballot]]
            number = batch.numbers[ballot] if batch.numbers else None
            formulas = _row_formulas(columns, row, election)
            _append(sheet, [number, f"{batch.name} {line}", *marks, *names, void], formulas)
    sheet.freeze_panes = "C2"
    sheet.column_dimensions["B"].width = 24
    print_on_a4(sheet, "1:1")


def _teams(sheet: Worksheet, teams: Teams) -> None:
    for row in (proof_of_teams.HEADINGS, *teams.rows):
        _append(sheet, row)
    sheet.column_dimensions["A"].width, sheet.column_dimensions["B"].width, sheet.column_dimensions["C"].width = (
        48,
        18,
        12,
    )
    print_on_a4(sheet, "1:1")


def _names(written: Sequence[WriteIn], positions: int, rules: WriteInRules) -> list[str | None]:
    """Return the names on one ballot by position, then what each was taken for; a person named twice is named once."""
    names: list[str | None] = [None] * positions
    verdicts: list[str | None] = [None] * positions
    first: dict[str, int] = {}
    order = (COUNTS, CHOSEN, WAITING, DROPPED, "不选")
    for write_in in written:
        verdict = _verdict(write_in, rules)
        names[write_in.position - 1], verdicts[write_in.position - 1] = (
            write_in.name if write_in.key else "无法辨认",
            verdict,
        )
        if verdict in order:
            earlier = first.setdefault(write_in.key, write_in.position - 1)
            if earlier != write_in.position - 1:
                verdicts[earlier] = min((str(verdicts[earlier]), verdict), key=order.index)
                verdicts[write_in.position - 1] = "同一人"
    return [*names, *verdicts]


def _verdict(write_in: WriteIn, rules: WriteInRules) -> str:
    if not write_in.key:
        return "无法辨认"
    if write_in.key in rules.printed:
        return "票上已印"
    if rules.chooses(write_in) is not Choice.APPROVED:
        return "不选"
    if write_in.ruled is Ruled.COUNTS:
        return COUNTS
    if write_in.ruled is Ruled.DROPPED:
        return DROPPED
    return CHOSEN if rules.settled(write_in.key) else WAITING


def _row_formulas(columns: Columns, row: int, election: Election) -> list[str]:
    first, last = columns.candidates
    marks = f"{first}{row}:{last}{row}"
    chosen = f'COUNTIF({marks},"赞成")'
    needing = "0"
    names = "0"
    if columns.positions:
        signs = f"{columns.signs[0]}{row}:{columns.signs[-1]}{row}"
        chosen += "".join(f'+COUNTIF({signs},"{word}")' for word in (CHOSEN, WAITING, COUNTS, DROPPED))
        needing = "+".join(f'COUNTIF({signs},"{word}")' for word in (CHOSEN, WAITING, COUNTS))
        names = f"COUNTA({columns.names[0]}{row}:{columns.names[-1]}{row})"
    blind = f'AND(COUNTIF({marks},"看不清")={len(columns.contest.candidates)},{names}=0)'
    void, limit = f"{columns.void}{row}", columns.contest.seats
    verdict = (
        f'=IF({void}<>"",{void},IF({blind},"{UNREADABLE}",IF({columns.chosen}{row}>{limit},"{OVERVOTE}","{VALID}")))'
    )
    enough = f'COUNTIF({marks},"不赞成")>={needing}' if election.method.writein_needs_oppose else "TRUE"
    return [f"={chosen}", verdict, f'=IF(AND({columns.verdict}{row}="{VALID}",{enough}),1,0)']


def _figures(
    summary: Worksheet, columns: Columns, sheet: str, teams: Teams, election: Election, kept: Mapping[str, Any]
) -> None:
    def total(counted: Iterable[str], *labels: str, figure: int = 0) -> str:
        terms = [*(counted if columns.ballots or not teams.rows else ()), *teams.sums(*labels, figure=figure)]
        return "=" + ("+".join(terms) or "0")

    verdict = columns.column(columns.verdict, sheet)
    _append(summary, [])
    _append(summary, [kept["office"], "本表算得", "记录", "与记录"])
    for word, figure in _ballot_figures(kept):
        row = summary.max_row + 1
        counted = f'COUNTIF({verdict},"{word}")' if word else f"COUNTA({columns.column('B', sheet)})"
        _append(
            summary,
            [word or "录入票数"],
            [total([counted], *_OF_TEAMS.get(word, ())), figure, _agree(f"B{row}=C{row}")],
        )
    _append(summary, ["候选人", "赞成", "不赞成", "弃权", "部分无效", "与记录", "记录的四个数", "谁当选", "与记录"])
    first = summary.max_row + 1
    unclear = ("两个符号", "别的符号", "部分无效", *(("看不清",) if election.method.unclear == "partial" else ()))
    abstain = ("弃权", *(("看不清",) if election.method.unclear == "abstain" else ()))
    for at, candidate in enumerate(kept["candidates"]):
        column, row = columns.column(_letters(2 + at), sheet), summary.max_row + 1
        figures = [candidate[key] for key in ("approve", "oppose", "abstain", "unclear")]
        formulas = [
            total((f'COUNTIFS({column},"{word}",{verdict},"{VALID}")' for word in words), candidate["name"], figure=one)
            for one, words in enumerate((("赞成",), ("不赞成",), abstain, unclear))
        ]
        test = ",".join(f"{letter}{row}={figure}" for letter, figure in zip("BCDE", figures, strict=True))
        chosen = _elected(row, first, kept, candidate)
        _append(summary, [candidate["name"]], [*formulas, _agree(f"AND({test})"), " ".join(map(str, figures)), *chosen])
    for one in kept["write_ins"]:
        row, label = summary.max_row + 1, proof_of_teams.WRITTEN_IN + one["name"]
        rest = ["", "", "", _agree(f"B{row}={one['approve']}"), one["approve"]]
        chosen = _elected(row, first, kept, one)
        _append(summary, [label], [total(_of_name(one["name"], columns, sheet, verdict), label), *rest, *chosen])
    if teams.rows:
        _append(summary, [proof_of_teams.NOTE.format(sheet=teams.title)])


def _elected(row: int, first: int, kept: Mapping[str, Any], one: Mapping[str, Any]) -> list[str]:
    """Return two formulas: whether a person is elected by the votes of this sheet, and whether the record agrees.

    Whoever reaches the number of votes is elected, unless more people than there are seats have as many or more.
    Those who cannot be elected are nobody's rivals.
    """
    people = dict(enumerate((*kept["candidates"], *kept["write_ins"]), start=first))
    struck = [at for at, person in people.items() if person.get("eligible") is False]
    if row in struck:
        return []
    ahead = f'COUNTIF(B${first}:B${max(people)},">="&B{row})' + "".join(f"-(B${at}>=B{row})" for at in struck)
    seats, need = kept.get("places") or kept["seats"], kept["majority"]["need"]
    bar = int(len(people) - len(struck) <= seats) if need is None else need
    test = f"AND(B{row}>={bar},{ahead}<={seats})"
    return [f'=IF({test},"当选","")', _agree(f'H{row}="{"当选" if one["elected"] else ""}"')]


def _rulings(summary: Worksheet, record: Mapping[str, Any]) -> None:
    """Name the rulings that the sheets of ballots hold already."""
    _append(summary, [])
    rulings = rulings_by_number(record)
    _append(summary, [f"裁定{len(rulings)}处，已写到各张票上" if rulings else "没有作过裁定"])
    for ruling in rulings:
        office = next((one["office"] for one in record["contests"] if one["id"] == ruling["contest"]), "")
        _append(summary, [f"{office} {ruling_words(ruling)}"])


def _append(sheet: Worksheet, texts: Sequence[object], formulas: Sequence[object] = ()) -> None:
    """Add a row: texts, which stay texts even where they start with `=`, then formulas and figures."""
    sheet.append([fit(one) if isinstance(one, str) else one for one in (*texts, *formulas)] or [None])
    for cell in sheet[sheet.max_row][: len(texts)]:
        keep_text(cell)


def _of_name(name: str, columns: Columns, sheet: str, verdict: str) -> Iterator[str]:
    quoted = name.replace('"', '""')
    backed = columns.column(columns.backed, sheet)
    for names, signs in zip(columns.names, columns.signs, strict=True):
        here, sign = columns.column(names, sheet), columns.column(signs, sheet)
        same = f'({here}="{quoted}")'
        yield f'SUMPRODUCT({same}*({sign}="{CHOSEN}")*({backed}=1))'
        yield f'SUMPRODUCT({same}*({sign}="{COUNTS}")*({verdict}="{VALID}"))'


def _ballot_figures(kept: Mapping[str, Any]) -> Iterator[tuple[str, int]]:
    ballots = kept["ballots"]
    yield "", ballots["collected"]
    yield VALID, ballots["valid"]
    for reason, word in REASONS.items():
        if reason in ballots["invalid_reasons"]:
            yield word, ballots["invalid_reasons"][reason]


def _agree(test: str) -> str:
    return f'=IF({test},"一致","不一致")'


def _letters(column: int) -> str:
    return address(0, column).rstrip("0123456789")


def _span(first: int, last: int) -> tuple[str, str]:
    return _letters(first), _letters(last)
