"""Whether the papers beside a record are what it says (文书与记录相符): each is printed again and compared."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import Any
from unicodedata import normalize
from xml.etree.ElementTree import ParseError

from tally.documents.own_templates import FOLDER as TEMPLATES
from tally.documents.own_templates import lines_of
from tally.documents.packing import same_parts
from tally.documents.pictures import PICTURES
from tally.documents.read_alike import DAMAGED, Alike, other_words, read_alike, text_of
from tally.documents.reprinted.exported_again import changed_exports
from tally.documents.reprinted.how_it_differs import how_it_differs
from tally.documents.reprinted.in_use import in_use
from tally.documents.reprinted.other_names import of_an_earlier_record, printed_and_gone, what_it_is
from tally.documents.reprinted.own_claims import false_claims, left_out, picked_out
from tally.documents.reprinted.own_looks import unusual_looks
from tally.documents.reprinted.reprint import again_by, code_of, reprinted
from tally.documents.reprinted.sealed_earlier import (
    SEALING,
    is_of_another_version,
    may_be_of_an_older_template,
    sources_gone,
)
from tally.documents.sources import font_file
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, error, warning
from tally.records.atomic import SEAL
from tally.records.left_by_programs import READ, is_for_people, is_left_by_a_program
from tally.records.originals import FILE as ORIGINALS
from tally.records.originals import not_originals
from tally.records.printed.paper_index import EARLY, is_as_noted, papers_before, papers_of_a_count, papers_of_others
from tally.records.publish import PROOF, RECOUNT, recount_script
from tally.records.resaved.saved_again import SEE_SIGNED
from tally.records.seal import as_sealed
from tally.records.sealed.cut_short import CUT_SHORT, is_cut_short
from tally.records.store import FILE as RECORD
from tally.records.store import REPLACED
from tally.sheets.markup.archive import BROKEN
from tally.sheets.shown.appearance import but_for, misleads, new_among, of_package

LIKE_OURS = re.compile(r"D\d|当选|公布|公告|结果|名单|名册|报告|选票|封存|得票", re.IGNORECASE)
# By other commands.
WRITTEN = frozenset({"proof.xlsx", "ballots.csv", "ballots-shuffled.csv", "agreed.xlsx", "audit-sample.xlsx"})
COPIED = say("内容与程序打印的一份文书完全相同，只是文件名或位置不同")
RENAME = say("多出的副本可以删去；名字在解压时变成乱码的，换一个解压软件再解压一次")
CODES_HOLD = say(
    "核验码和封存清单、日志、脚本的校验值都对；别处（张数、各文件的校验值）改动过，或是别的版本打印的，没有核对"
)
_TYPESET = (".pdf", ".svg", ".png")
_PACK_AGAIN = say("在压缩包里打开、又保存过的，也会这样：从备份取回；还没有封存的，再运行一次 tally count")
OTHER_LOOK = say("字与记录相符，页面样式不是程序打印的：可能有藏起的字，或显示出别的字")


def changed_papers(
    record: Mapping[str, Any],
    folder: Path,
    root: Path,
    extra: Mapping[str, Any],
    also: Mapping[str, Sequence[bytes]],
) -> list[Problem]:
    """Return a problem for each paper in `folder` that is not as the program prints it from the record: T692 one of
    another record, T693 one that was changed, T854 one that looks otherwise, T865 one that it never prints, or a
    false original; T884 (a warning) a copy under another name; T860 (a warning) one that was saved again; T869 (a
    warning) one from before the vote that was printed before something else was decided, T669 (a warning) those whose
    words are not all the program's, T859 (a warning) one that an earlier program printed and sealed.

    `root` is the election's folder, with its own Word templates; `extra` what was said in the hall; `also` are papers
    that come from other records there. Papers of the meeting may have been printed before there was a record.
    """
    sealed = (folder / SEAL).is_file()
    names = [name for name in papers_of_a_count(folder) if sealed or code_of(name) != SEALING] + papers_before(folder)
    known = {*papers_of_a_count(folder), *names, *also, *WRITTEN}
    names = [name for name in names if _alike(folder / name, also.get(name, ())) < Alike.WHOLLY]
    unset = _without_their_font(record, root, names) if sealed or folder.parent.name == REPLACED else {}
    names = [name for name in names if name not in unset]
    others = set(papers_of_others(folder, record["check_code"]))
    ours = [folder / name for name in names if name not in others]
    expected, problems = _printed(record, ours, root, extra, sealed=sealed)
    in_word = [folder / name for name in names if name in expected and name.endswith(".docx")]
    built_in = reprinted(record, in_word if (root / TEMPLATES).is_dir() else [], root, extra, own_templates=False)
    own = [path for path in in_word if path.name in built_in and built_in[path.name] != expected[path.name]]
    plain = {path.name: built_in[path.name] for path in own if _alike(path, built_in[path.name]) is Alike.WHOLLY}
    expected = {**expected, **plain}  # printed before there was a template
    ever = cache(lambda: {**also, **printed_and_gone(record, folder, root, extra), **expected})  # seldom needed
    if foreign := not_originals(record, folder):
        found = say("这些不是计票时的原件：{files}", files=foreign)
        broken = (folder / ORIGINALS).is_file() and is_cut_short(folder / ORIGINALS)
        problems.append(error("T865", ORIGINALS, CUT_SHORT if broken else found, _PACK_AGAIN))
    for name in names:
        again = again_by(folder / name)
        if name in others and (earlier := of_an_earlier_record(folder / name, folder)):
            problems.append(error("T692", name, earlier, again))
        elif name in others:
            found = say("这份文书是另一次计票的，核验码与现在的记录不同")
            problems.append(error("T692", name, found, again))
        elif name not in expected and any(
            _alike(folder / name, expected[one]) is Alike.WHOLLY for one in expected if code_of(one) == code_of(name)
        ):
            problems.append(warning("T884", name, COPIED, RENAME))
        elif name not in expected:
            what = what_it_is(folder / name, folder, ever())
            problems.append(error("T865", name, what, say("移到 out/ 以外；签字的扫描件也放在那里")))
        elif (alike := _alike(folder / name, expected[name])) < Alike.WHOLLY and _is_early(folder / name):
            found = say(
                "这份会前文书与现在的候选人名单、设置不符，不能当作结果；打印以后改过名单、设置的，就会这样。它多出的话：{words}",
                words=other_words(folder / name, expected[name]) or say("没有"),
            )
            problems.append(warning("T869", name, found, again))
        elif (
            alike < Alike.WHOLLY
            and (sealed or folder.parent.name == REPLACED or (name.endswith(".pdf") and alike is Alike.NOT))
            and (used := in_use(folder / name, expected))
        ):
            problems.append(used)
        elif alike < Alike.WHOLLY and is_of_another_version(folder / name, alike, extra):
            problems.append(_of_another_version(record, folder / name, expected[name]))
        elif alike < Alike.WHOLLY and may_be_of_an_older_template(folder / name, root):
            problems.append(_of_an_older_template(record, folder / name, expected[name]))
        elif alike < Alike.WHOLLY and (gone := sources_gone(folder / name, root, extra)):
            problems.append(warning("T859", name, gone, say("与签了字的纸对照")))
        elif code_of(name) == SEALING and not extra["sealed"]["journal"]:
            continue  # what it names stands in a journal that is gone, or knows of no seal: T632
        elif alike is Alike.IN_WORDS:
            problems.append(error("T854", name, OTHER_LOOK, again))
        elif alike is Alike.NOT:
            problems.append(error("T693", name, how_it_differs(folder / name, expected[name]), again))
        elif name.endswith((".docx", ".xlsx")) and not _untouched(folder / name, expected[name]):
            saved = _saved_again(folder / name, expected[name])
            # Its template may have been saved, and not the paper.
            problems += () if saved.code == "T860" and sources_gone(folder / name, root, extra) else (saved,)
    rooms = (room for room in folder.glob("*/") if room.name != REPLACED)
    moved = [room / name for room in rooms for name in (*papers_of_a_count(room), *papers_before(room))]
    printed = (
        *expected.values(),
        *(reprinted(record, moved, root, extra, own_templates=False).values() if moved else ()),
    )
    return [
        *problems,
        *unset.values(),
        *_of_other_records(folder, {name: made for name, made in also.items() if name not in names}),
        *changed_exports(record, folder, root),
        *_own_words(record, [path for path in own if path.name not in plain], expected, built_in),
        *_own_font(record, root, names),
        *_strangers(
            folder, known, {one for made in printed for one in made}, lambda path: what_it_is(path, folder, ever())
        ),
    ]


def _of_another_version(record: Mapping[str, Any], paper: Path, printed: Sequence[bytes]) -> Problem:
    """Quote what a paper says otherwise that the journal ascribes to another version (T859). Anybody can write that
    into a journal, so other votes or other people elected are an error all the same (T693)."""
    if code_of(paper.name) == SEALING:
        return warning("T859", paper.name, CODES_HOLD, say("与签了字的纸对照"))
    if false := _false_figures(record, paper, printed):
        return false
    words = other_words(paper, printed) or say("没有，但姓名和数字的位置可能不同，没有核对")
    found = say("与封存清单相符，与现在打印的不同；日志说是别的版本封存的。它多出的话：{words}", words=words)
    return warning("T859", paper.name, found, say("与签了字的纸对照；姓名和票数与记录对照：tally verify 核验码"))


def _of_an_older_template(record: Mapping[str, Any], paper: Path, printed: Sequence[bytes]) -> Problem:
    """Quote what a paper from before a correction says that today's template does not (T693, a warning unless it has
    other votes or other people elected)."""
    words = other_words(paper, printed) or say("没有，但姓名和数字的位置可能不同，没有核对")
    found = say(
        "这份更正以前的文书，与现在的自备模板印出的不同；后来改过模板的，就会这样。它多出的话：{words}", words=words
    )
    return _false_figures(record, paper, printed) or warning("T693", paper.name, found, say("与签了字的纸对照"))


def _false_figures(record: Mapping[str, Any], paper: Path, printed: Sequence[bytes]) -> Problem | None:
    with suppress(*DAMAGED):
        own, ours = (_said_in(paper.suffix, one) for one in (paper.read_bytes(), printed[0]))
        if false := tuple(f"“{line[:80]}”" for line in false_claims(sorted(own - ours), ours, record))[:3]:
            found = say("这份文书写的票数或当选情况与记录不符，不论是哪个版本打印的：{lines}", lines=false)
            return error("T693", paper.name, found, say("看记录里当选的是谁：tally verify 核验码"))
    return None


def _said_in(suffix: str, content: bytes) -> set[str]:
    """Return the lines of a Word file or a text; of other formats none, for their tables have no lines."""
    if suffix == ".docx":
        return {*lines_of(content)}
    return {*text_of(suffix, content).splitlines()} if suffix == ".txt" else set()


def _printed(
    record: Mapping[str, Any], papers: Sequence[Path], root: Path, extra: Mapping[str, Any], *, sealed: bool
) -> tuple[dict[str, list[bytes]], list[Problem]]:
    """Print papers again. A sealed folder gets its answer also where a template is of no use, which is warned of."""
    try:
        return reprinted(record, papers, root, extra), []
    except Problems as refused:
        if not sealed or {problem.code for problem in refused.problems} - {"T674", "T675"}:
            raise
        remedy = say("封存以后放进来或改过的模板：移走它，或从备份取回")
        told = [warning(problem.code, problem.place, problem.found, remedy) for problem in refused.problems]
        return reprinted(record, papers, root, extra, own_templates=False), told


def _of_other_records(folder: Path, printed: Mapping[str, Sequence[bytes]]) -> Iterator[Problem]:
    """Warn of papers of a show of hands, a plan or the like that are not as their record prints them (T693)."""
    for name, made in printed.items():
        if (folder / name).is_file() and _alike(folder / name, made) < Alike.WHOLLY:
            words = other_words(folder / name, made) or say("没有")
            found = say(
                "这份文书与它的记录印出来的不同：填写、改动过，或记录后来变了。它多出的话：{words}", words=words
            )
            yield warning("T693", name, found, say("与签了字的纸对照"))


def _untouched(path: Path, printed: Sequence[bytes]) -> bool:
    """Whether an office file is the one printed, be it by another Python before it was sealed."""
    content = path.read_bytes()
    return content in printed or (bool(as_sealed(path)) and any(same_parts(content, one) for one in printed))


def _saved_again(path: Path, printed: Sequence[bytes]) -> Problem:
    """Say of a paper with the same words in other bytes what is new in its appearance.

    Of a Word file that is the unknown fonts: all else has been followed to the letters, and unused styles are free.
    """
    try:
        new = new_among(of_package(path.read_bytes()), {trait for one in printed for trait in of_package(one)})
    except (*BROKEN, KeyError, ParseError):
        return error("T854", path.name, OTHER_LOOK, again_by(path))
    new = [trait for trait in new if path.suffix == ".xlsx" or not misleads([trait])]
    found = but_for(say("这份文书打印以后又保存过，字与记录相符"), new)
    if misleads(new):
        return error("T854", path.name, found, again_by(path))
    return warning("T860", path.name, found, SEE_SIGNED)


def _strangers(
    folder: Path, known: Collection[str], printed: Collection[bytes], what: Callable[[Path], Message]
) -> Iterator[Problem]:
    """Say of other documents in an out folder that the program did not write them: T865 where the name is that of a
    paper, else T867 (a warning); T884 (a warning) of a copy. What was replaced lies apart."""
    for path in sorted(folder.rglob("*")):
        name = path.relative_to(folder).as_posix()
        replaced = path.parent.parent == folder / REPLACED and path.with_name(RECORD).is_file()
        if not (is_for_people(path) and path.is_file()) or name in known or replaced:
            continue
        if is_left_by_a_program(path, folder):
            continue
        remedy = say("移到 out/ 以外；签字的扫描件也放在那里")
        if path.read_bytes() in printed:
            yield warning("T884", name, COPIED, RENAME)
        elif same := _copy_of(path, folder):
            yield warning("T884", name, say("与 {file} 完全相同，是它的副本，或改了名字", file=same), RENAME)
        elif (
            READ.fullmatch(path.suffix)
            and not name.startswith(REPLACED)
            and LIKE_OURS.search(normalize("NFKC", path.name))
        ):
            yield error("T865", name, what(path), remedy)
        else:
            yield warning("T867", name, say("这个名字的文件不是程序写的，里面说什么没有核对过"), remedy)


def _copy_of(path: Path, folder: Path) -> str:
    """Return the recount script, or the proof in an out folder, if a file has its very bytes; both are compared."""
    content, proof = path.read_bytes(), folder / PROOF
    if content == recount_script():
        return RECOUNT
    return PROOF if proof.is_file() and content == proof.read_bytes() else ""


def _own_words(
    record: Mapping[str, Any],
    papers: Sequence[Path],
    filled: Mapping[str, Sequence[bytes]],
    built_in: Mapping[str, Sequence[bytes]],
) -> Iterator[Problem]:
    """Quote all that the election's own templates make its papers say, and the program's do not (T669); T693 where the
    record says otherwise."""
    remedy = say("这些话由写模板的人负责；与程序自己的对照：tally report --format txt --out 别的文件夹")
    told = []
    for name in (path.name for path in papers):
        ours = {"".join(line.split()) for one in built_in[name] for line in lines_of(one)}
        lines = dict.fromkeys(line for one in filled[name] for line in lines_of(one))
        own = [line for line in lines if "".join(line.split()) not in ours]
        false = tuple(f"“{line}”" for line in false_claims(own, ours, record))
        if not false and code_of(name) in ("D11", "D12"):
            false = tuple(picked_out(list(lines_of(filled[name][0])), ours, record))
        if false:
            found = say("自备模板写的票数或当选情况与记录不符：{lines}", lines=false)
            yield error(
                "T693", name, found, say("改正或移走模板，重新打印：tally report --only {code}", code=code_of(name))
            )
        last = {*_last_word(record, [*lines])}
        other = tuple(f"“{line}”" for line in own if line not in last)
        alike = list(lines_of(filled[name][0])) == list(lines_of(built_in[name][0]))
        none = say("没有") if alike else say("没有，但各行的次序、多少或空格不同")
        told.append(say("{paper}：{lines}", paper=name, lines=other or none))
        if moved := _out_of_order(lines, lines_of(built_in[name][0])):
            found = say("与程序自己的这份文书相比，这两行的先后颠倒了：{lines}", lines=moved)
            yield warning("T669", name, found, say("得票和当选人以签了字的公布单（D22）为准"))
        if absent := left_out(lines, ours, record):
            found = say("程序自己的这份文书写着{names}，照自备模板打印的没有", names=absent)
            yield warning("T669", name, found, say("得票和当选人以签了字的公布单（D22）为准"))
        if looks := unusual_looks(filled[name][0], built_in[name][0]):
            found = say("自备模板里有{looks}：看到的字和数可能与核对过的不同", looks=looks)
            yield warning("T669", name, found, say("得票和当选人以签了字的公布单（D22）为准"))
    if told:
        found = say("这些文书照自备模板打印，与程序自己的文书不同的话是：{papers}", papers=tuple(told))
        yield warning("T669", TEMPLATES, found, remedy)


def _last_word(record: Mapping[str, Any], lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines with which the program itself ends a paper from a template: one for each figure code."""
    codes = {one["figure_code"] for one in record["contests"] if one.get("figure_code")}
    for line in reversed(lines):
        if not (named := {code for code in codes if code in line}):
            return
        codes -= named
        yield line


def _out_of_order(lines: Iterable[str], ours: Iterable[str]) -> tuple[str, ...]:
    """Quote the first two lines of ours that a paper has the other way round: headings may have changed places."""
    places = {line: at for at, line in enumerate(dict.fromkeys("".join(one.split()) for one in ours))}
    known = [(places[bare], line) for line in lines if (bare := "".join(line.split())) in places]
    return next(((f"“{one[1]}”", f"“{other[1]}”") for one, other in pairwise(known) if one[0] > other[0]), ())


def _without_their_font(record: Mapping[str, Any], root: Path, names: Sequence[str]) -> dict[str, Problem]:
    """Name the papers that were set with a font which is not on this computer (T859): nothing prints them alike."""
    if (font := font_file(None, [record], root)) is None or font.is_file():
        return {}
    found = say("这份文书用自备字体 {font} 排成，这台电脑上没有它，不能再与记录核对", font=font.name)
    remedy = say("与签了字的纸对照；不要改 election.toml")
    return {
        name: warning("T859", name, found, remedy)
        for name in names
        if name.endswith(_TYPESET) or code_of(name) in PICTURES
    }


def _own_font(record: Mapping[str, Any], root: Path, names: Sequence[str]) -> Iterator[Problem]:
    """Say that PDFs are drawn with a font from the folder (T669): it can give any letter any shape."""
    if (font := font_file(None, [record], root)) and any(name.endswith(".pdf") for name in names):
        found = say("PDF 里的生僻字用这个自备字体画出：字形没有核对，看到的字可能与核对过的不同")
        yield warning("T669", font.name, found, say("得票和当选人以签了字的公布单（D22）为准"))


def _is_early(path: Path) -> bool:
    """Whether a paper from before the vote is still as it was printed: what it was printed from may have changed."""
    return code_of(path.name) in EARLY and is_as_noted(path)


def _alike(path: Path, printed: Sequence[bytes]) -> Alike:
    return max((read_alike(path.suffix, path.read_bytes(), one) for one in printed), default=Alike.NOT)
