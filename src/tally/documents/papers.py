"""Papers, printed: a template filled with the values of a record, as a file in every format asked for."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from html import unescape
from pathlib import Path
from typing import Any

from tally.documents.contest_view import ContestView
from tally.documents.context import View, view
from tally.documents.formats.blocks import NUMBERED_ALONE, Block, Paper, Title, read
from tally.documents.own_templates import fill, own_template, refuse_written_names, with_result
from tally.documents.paper_kinds import PAPERS, PaperKind, file_name, of_office
from tally.documents.templates import environment
from tally.documents.words.election_method import names_as_read
from tally.documents.words.outcome_words import outcome
from tally.domain.frozen import frozen
from tally.domain.message import Translate, say
from tally.domain.problem import Problems, error
from tally.messages import translator
from tally.records.corrected.warned import about_rulings, looking_otherwise, parts_counted, taken_on_trust
from tally.records.understood import needs_list

REHEARSAL = "演练-"
FORMATS = ("docx", "xlsx", "pdf", "html", "md", "txt")
DEFAULT_FORMATS = ("docx", "html", "txt")
File = tuple[str, bytes]


NOT_SEALED: Mapping[str, Any] = {"manifest": "", "journal": "", "files": 0, "lines": 0, "script": ""}
OF_A_VOID_VOTE = frozenset({"D9"})


@frozen
class PrintedPaper:
    """One paper of an election, printed: a file for each format.

    `contest` is the id of its contest if there is a paper for each; `check_code` that of the record of a count.
    """

    kind: PaperKind
    title: str
    contest: str | None
    check_code: str | None
    files: tuple[File, ...]


def render_all(
    record: Mapping[str, Any],
    codes: Iterable[str] | None,
    formats: Sequence[str],
    lang: str,
    folder: Path | None = None,
    extra: Mapping[str, Any] | None = None,
    font: Path | None = None,
) -> list[File]:
    """Return file names and contents, papers in their order, formats in theirs; the rest as `print_papers`."""
    papers = print_papers(record, codes, formats, translator(lang), folder=folder, font=font, extra=extra)
    return [file for paper in papers for file in paper.files]


def print_papers(
    record: Mapping[str, Any],
    codes: Iterable[str] | None,
    formats: Sequence[str],
    translate: Translate,
    *,
    folder: Path | None = None,
    font: Path | None = None,
    extra: Mapping[str, Any] | None = None,
) -> list[PrintedPaper]:
    """Print the papers of a record that `codes` name, in their order; None means the usual ones.

    A void contest has no result slip: nothing of it was counted; a void vote has the collection slip alone. Raises
    `Problems`: T670 a broken template, T673 nothing of what was named applies, T905 a missing extra, T651 a character
    that no font holds. `folder` is the election's, for its own Word templates; `extra` are further values for the
    templates (`sealed`: the figures of `tally.records.seal.sealing_figures`, on D16; `hands` and `sitting`: what was
    said in the hall, on D17 and D7; `planned`: the steps before it, on D21; `corrections`, on D22, D18).
    """
    shown = view(record, translate)
    wanted = set(codes) if codes is not None else usual_codes(shown)
    papers = []
    for kind in PAPERS:
        if kind.code in wanted and kind.applies(shown):
            for contest in _contests(kind, shown):
                context: dict[str, Any] = {"paper": shown, "contest": contest, "sealed": NOT_SEALED, "hands": {}}
                context |= {"planned": (), "corrections": (), **_unusual(record, translate)}
                context |= {"sitting": shown.sitting, **(extra or {})}
                files = print_paper(
                    kind.template,
                    context,
                    file_name(kind, shown, contest, translate),
                    formats,
                    translate,
                    foot=_with_figure_codes(kind, shown, contest, translate),
                    leaves=shown.leaves,
                    rehearsal=shown.rehearsal,
                    vote="" if kind.whole else shown.votes[-1].stage,
                    folder=folder,
                    font=font,
                )
                title = kind.title(shown)
                if contest:
                    rest = of_office(contest.office, title.render(translate)).removeprefix(contest.office)
                    title = say("{office}{paper}", office=contest.office, paper=rest)
                code = None if shown.before_count else shown.check_code
                papers.append(
                    PrintedPaper(kind, title.render(translate), contest.id if contest else None, code, tuple(files))
                )
    if wanted and not papers:
        found = say("这份记录里没有这些文书：{codes}", codes=tuple(sorted(wanted)))
        remedy = say(
            "D13、D14 用于全体会议，D19 用于选举党代表；直接选举人大代表用 D18，没有 D11、D12、D22；选举无效的只有 D9；"
            "D4、D21 用于第一次投票；D20 要在候选人名单里有简历等栏；D15、D19、D22 要等选满、核对以后"
        )
        raise Problems([error("T673", "--only", found, remedy)])
    return papers


def _with_figure_codes(
    kind: PaperKind, shown: View, contest: ContestView | None, translate: Translate
) -> tuple[str, ...]:
    """Return the foot of a paper; one that certifies figures or who is elected has their codes (结果码) before all.

    Before the count there is no record that a code could lead to.
    """
    if shown.before_count:
        return shown.leaves
    codes = tuple(
        say("{office}：{code}", office=one.office, code=one.figure_code)
        for one in ((contest,) if contest else shown.contests)
        if one.figure_code and kind.certifies
    )
    first, *others = shown.foot
    return (say("结果码 {codes}　{foot}", codes=codes, foot=first).render(translate), *others) if codes else shown.foot


def print_paper(
    template: str,
    context: Mapping[str, Any],
    name: str,
    formats: Sequence[str],
    translate: Translate,
    *,
    foot: tuple[str, ...] = (),
    leaves: tuple[str, ...] = (),
    rehearsal: bool = False,
    vote: str = "",
    folder: Path | None = None,
    font: Path | None = None,
) -> list[File]:
    """Return one paper in several formats as (file name, bytes); `name` is the file's without suffix.

    `foot` stands at the foot of slips and lists, `leaves` (what was waived, and by whom) even of official papers.
    `vote` names a revote or another later vote, whose papers would else look like those of the first.
    The Word file comes from the election's own template when `folder` has `templates/TEMPLATE.docx`.

    Raises `Problems` as `print_papers`.
    """
    markup = _markup(template, context, translate)
    stem = f"{REHEARSAL}{name}" if rehearsal else name
    banner = say("演练，不作为选举结果").render(translate) if rehearsal else ""
    files = []
    own = own_template(folder, template)
    for extension in formats:
        if own is not None and extension == "docx":
            filled = fill(own, {**context, "banner": banner, "foot": foot})
            refuse_written_names(own, filled, unescape(markup), _voted_on(context["paper"]))
            if template.startswith(("D11", "D12", "D15")):  # those that tell who is elected
                filled = with_result(filled, _on_record(context, translate))
            files.append((f"{stem}.docx", filled))
            continue
        blocks, attributes = read(markup, f"{template}.xml", extension)
        blocks = tuple(
            titled(block, vote, translate) if vote and isinstance(block, Title) else block for block in blocks
        )
        paper = Paper(
            title=next((block.name for block in blocks if isinstance(block, Title)), name).replace("　", ""),
            blocks=blocks,
            form=attributes.get("form", "slip"),
            foot=leaves if attributes.get("form") in NUMBERED_ALONE else foot,
            banner=banner,
            colour=attributes.get("colour", ""),
            lang=translate("zh-CN"),
        )
        files.append((f"{stem}.{extension}", render(paper, extension, font)))
    return files


def _on_record(context: Mapping[str, Any], translate: Translate) -> list[str]:
    """Return a line for each contest of a paper: who is elected, and the figure code."""
    return [
        say(
            "以计票记录为准（结果码 {code}）：{said} {names}", code=one.figure_code, said=one.announced, names=one.names
        ).render(translate)
        if one.figure_code
        else one.void_sentence
        for one in ([context["contest"]] if context.get("contest") else context["paper"].contests)
    ]


def _voted_on(paper: View) -> list[str]:
    """Return everybody who stood or was written in, in any contest."""
    lines = [one.name for contest in paper.contests for one in contest.lines]
    return lines + [one.name for contest in paper.contests for one in contest.write_ins]


def titled(title: Title, vote: str, translate: Translate) -> Title:
    """Return a title that names the vote, in the brackets that it has or in its own.

    >>> [titled(Title("大会", name), "再次投票", str).name for name in ("公布单", "计票单（汇总）")]
    ['公布单（再次投票）', '计票单（汇总，再次投票）']
    """
    if vote in title.name:
        return title
    if title.name.endswith("）"):
        return replace(title, name=f"{title.name[:-1]}，{vote}）")
    return replace(title, name=say("{name}（{vote}）", name=title.name, vote=vote).render(translate))


def ballots_as_laid_out(record: Mapping[str, Any], translate: Translate) -> dict[str, tuple[Block, ...]]:
    """Return by contest what its printed ballot (D6) is made of, for who looks for its boxes on a scan."""
    shown = view(record, translate)
    return {
        contest.id: read(_markup("D6", {"paper": shown, "contest": contest}, translate), "D6.xml", "pdf")[0]
        for contest in shown.contests
    }


def render(paper: Paper, extension: str, font: Path | None = None) -> bytes:
    """Return a paper in one format; only that format's library is loaded."""
    match extension:
        case "txt":
            from tally.documents.formats.plain import as_text

            return as_text(paper).encode("utf-8")
        case "md":
            from tally.documents.formats.plain import as_markdown

            return as_markdown(paper).encode("utf-8")
        case "html":
            from tally.documents.formats.web import as_html

            return as_html(paper).encode("utf-8")
        case "docx":
            from tally.documents.formats.word import as_word

            return as_word(paper)
        case "xlsx":
            from tally.documents.formats.excel import as_workbook

            return as_workbook(paper)
        case "pdf":
            from tally.documents.formats.pdf import as_pdf

            return as_pdf(paper, font)
    raise ValueError(extension)


def usual_codes(shown: View) -> set[str]:
    """Return the papers made when none is named."""
    usual = {kind.code for kind in PAPERS if kind.usual}
    return usual & OF_A_VOID_VOTE if shown.all_void else usual


def _contests(kind: PaperKind, shown: View) -> tuple[ContestView | None, ...]:
    if not kind.per_contest:
        return (None,)
    return tuple(contest for contest in shown.contests if kind.concerns(contest))


_sandbox = cache(environment)


def _markup(template: str, context: Mapping[str, Any], translate: Translate) -> str:
    from jinja2 import TemplateError

    try:
        return _sandbox(translate).get_template(f"papers/{template}.xml").render(context)
    except TemplateError as failure:
        line = getattr(failure, "lineno", None)
        found = say("模板写得不对：{detail}", detail=f"{failure}{f' (line {line})' if line else ''}")
        remedy = say("按模板的写法改正，或用程序自带的模板")
        raise Problems([error("T670", f"{template}.xml", found, remedy)]) from failure


def _unusual(record: Mapping[str, Any], translate: Translate) -> dict[str, object]:
    """Return what the announcement tells besides the result, where there is any of it."""
    reduced = (contest for contest in record["contests"] if contest.get("reduce_seats"))
    return {
        "looking_otherwise": looking_otherwise(record),
        "overruled": [said["found"] for said in about_rulings(record)],
        "names_as_read": names_as_read(record).render(translate),
        "doubled": record["entry"] == "double",
        "summed": any(said["code"] == "T378" for said in record.get("problems", ())),
        "listed": "inputs" in record and needs_list(record),
        "profiles": tuple(file["path"] for file in record.get("inputs", ()) if file["role"] == "profile"),
        "parts_counted": parts_counted(record),
        "on_trust": [(said["place"].rpartition(" › ")[0], said["found"]) for said in taken_on_trust(record)],
        "reduced": {contest["id"]: outcome(contest, record).render(translate) for contest in reduced},
    }
