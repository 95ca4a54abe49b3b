"""`tally verify [RECORD|CODE]…`: count again and compare every figure with the record, and values typed from paper."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated
from unicodedata import normalize

import typer

from tally.cli.console import Console, ElectionPath, with_console
from tally.cli.find_record import find_record
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, errors_among, warning

if TYPE_CHECKING:
    from tally.records.sealed.printed_values import PrintedValue
    from tally.records.verifying.verify import Verification

_NAMED = 8  # files
_GROUP = "[0-9A-Za-z]{4}"
_CODE = r"(\w{4}(-\w{4})+|[0-9A-Fa-f]{12,})"

Words = Annotated[
    list[str] | None,
    typer.Argument(
        metavar="[RECORD|CODE]…", help="计票记录（默认 out/result.json），或纸上的任何一个码", show_default=False
    ),
]


@with_console
def command(
    console: Console,
    record: Words = None,
    election: ElectionPath = None,
) -> None:
    """复核：由记录写明的文件重新计票，逐项对照，一句话说是否相符，或在哪一处不符。

    例：tally verify
        tally verify my-congress/out/result.json

    签字的文书上印的码和校验值，照着打，大小写都可以：tally verify 7K3M-Q9ZT

    退出状态：0 相符；1 不符。
    """
    from tally.before.record import is_consulted
    from tally.handover.verified_folder import left_to_type, values_on_papers, verify_folder
    from tally.records.sealed.typed_values import is_a_label, named

    words = [*(record or ())]
    words = words[2:] if words[:2] == ["tally", "verify"] else words  # the paper's whole line, behind one's own
    given_path = words.pop(0) if words and _is_path(words[0]) and not (words[1:] and is_a_label(words[0])) else None
    if given_path and is_consulted(Path(given_path)):
        _verify_consulted(Path(given_path), console)
        return
    path, given = find_record(given_path, election)
    result = verify_folder(path, given)
    # A replaced record that was put back would disown the codes of the present one.
    if any(problem.code == "T691" for problem in errors_among(result.problems)):
        _answer(console, result.record["check_code"], result.figures, result.problems)
    typed = named(words, list(values_on_papers(result, path, given))) if words else []
    unknown = _confirm(console, typed, result, merged=any(path.parent.glob("*.partial.json")))
    left = left_to_type(result, path, given, {one.value for _, one in typed if one})
    # A folder that does not know a signed code may agree with itself all the same.
    recounted = result.recounted and not any(problem.code == "T861" for problem in unknown)
    problems = (*result.problems, *unknown)
    _answer(console, result.record["check_code"], result.figures, problems, recounted=recounted, left=left)


def _is_path(word: str) -> bool:
    """Whether a word names a record or a folder. Where there is an election, what may be a code is one: else a folder
    of that name, with an honest copy in it, would answer for a forged one round it."""
    letters = "".join(filter(str.isalnum, normalize("NFKC", word)))
    like_a_code = re.fullmatch("([0-9A-Za-z]{4}){1,2}|[0-9A-Za-z]{16}|[0-9A-Fa-f]{2,}", letters) and not {*"./\\"} & {
        *word
    }
    if like_a_code and any(Path(name).exists() for name in ("election.toml", "out/result.json", "result.json")):
        return False
    if not Path(word).exists() and re.fullmatch(f"({_CODE}/)+{_CODE}|({_GROUP}/)+{_GROUP}", word):
        return False
    return Path(word).exists() or word.endswith(".json") or "/" in word or "\\" in word


def _confirm(
    console: Console, values: Sequence[tuple[str, PrintedValue | None]], result: Verification, *, merged: bool
) -> list[Problem]:
    """Say of each value typed what it is of; return a problem (T861) for one that is of nothing here."""
    from tally.records.corrected.ballot_changes import compared_with_now
    from tally.records.vote_chain import seen_from

    problems = []
    # The present announcement prints the codes that it replaces: whoever types its own code as well holds that paper.
    held = {value.value for _, value in values if value}
    for typed, value in values:
        if value is None:
            found = say("这个文件夹里没有这个码：它不是这份记录、它的文件或封存清单的")
            remedy = say(
                "照纸上再打一遍，核验码、结果码要打全；仍然没有的，纸和文件夹不是同一次计票的，或有一样被改动过"
            )
            if any(problem.code == "T632" for problem in result.problems):
                remedy = say("是工作日志的校验值的，要有封存时的日志才能核对；不是的，{remedy}", remedy=remedy)
            if result.record.get("previous"):
                remedy = say("是此前那次投票的文书上的，到那次的选举目录里打；不是的，{remedy}", remedy=remedy)
            if merged:
                remedy = say(
                    "计票点删去旧的结果、或换了文件夹重新计票的，以前的码不留在这里，向总监票人问清；不是的，{remedy}",
                    remedy=remedy,
                )
            problems.append(error("T861", typed, found, remedy))
        elif value.left_behind:
            found = say("这是{what}；它承接的那次投票后来重新计过", what=value.what)
            remedy = say("看那次改了什么：tally diff；结果没有变的，不必再投票，承接新的记录重新计票、签发文书")
            problems.append(error("T862", typed, found, remedy))
        elif value.of_a_place:
            remedy = say("向总监票人要这个计票点重新签字的纸，问清改了什么；那里的得票与原票对照")
            problems.append((warning if value.same_figures else error)("T862", typed, value.what, remedy))
        elif not value.current:
            found = say("这是重新计票以前的码（{what}）", what=value.what)
            if value.kept and (since := compared_with_now(value.kept)):
                found = say("{found}。与现在的相比，{changes}", found=found, changes=since)
            line = f"tally diff {seen_from(value.kept, Path.cwd())}" if value.kept else "tally diff"
            remedy = say(
                "签了字的仍然算数，除非后来又签发了新的公布单（D22）：上面写着改了哪张票；逐处列出：{line}", line=line
            )
            if value.same_figures:
                remedy = say(
                    "签了字的得票和当选人仍然算数；改动过的、新用的文件，这个码不担保，改了什么：{line}", line=line
                )
            # A hash is signed for the words of files, and those are others now; the check code, for the result.
            stands = (value.same_figures or value.successor in held) and value.kept and value.value == value.kept.name
            problems.append((warning if stands else error)("T862", typed, found, remedy))
        elif files := (*value.changed, *value.added):
            more = say("{changes}等{count}处", changes=files[:_NAMED], count=len(files))
            named_files = more if files[2 * _NAMED :] else files
            found = say(
                "这是{what}；那次封存以后增加、改动或重新保存过的有：{files}", what=value.what, files=named_files
            )
            remedy = say("这些文件要有新签的封存单（D16）才算数；谁启封、为什么：tally journal")
            problems.append(
                error("T862", typed, found, remedy) if value.changed else warning("T862", typed, found, remedy)
            )
        elif not console.as_json:
            console.show(say("纸上的 {typed} 是{what}。", typed=typed, what=value.what))
        if value and value.current and value.gone:
            found = say("那次封存的文件，有{count}个不在了：{files}", count=len(value.gone), files=value.gone[:_NAMED])
            problems.append(warning("T862", typed, found, say("向组织方要这些文件；谁启封、为什么：tally journal")))
        if value and value.current and value.besides is not None and not console.as_json:
            console.show(value.besides)
    return problems


def _verify_consulted(path: Path, console: Console) -> None:
    """Verify a record of what only informs: no journal, the election's or another, hears of it."""
    from tally.before.record import read_consulted, verify_consulted

    record = read_consulted(path)
    _answer(console, record["check_code"], len(record), verify_consulted(path))


def _answer(
    console: Console,
    code: str,
    figures: int,
    problems: Sequence[Problem],
    *,
    recounted: bool = False,
    left: Sequence[Message] = (),
) -> None:
    """Say whether a record holds, and where not, and what is `left` to type; exit with 1 when it does not."""
    broken = len(errors_among(problems))
    if console.as_json:
        said = [problem.as_json(console.translate) for problem in problems]
        answer = {"holds": not broken, "check_code": code, "figures": figures, "problems": said}
        console.show_json(answer)
    console.tell(problems, remarks=True)
    if not console.as_json:
        for one in left:
            console.note(one)
        holds = say("相符：{count}项数字和核验码 {code} 与重新计票一致。", count=figures, code=code)
        if unchecked := tuple(dict.fromkeys(one.place for one in problems if one.code == "T687")):
            holds = say(
                "没有复核完：{count}项数字和核验码 {code} 与重新计票一致，但取自 {records} 的当选人没有复核，"
                "要与那次投票签了字的公布单对照。",
                count=figures,
                code=code,
                records=unchecked,
            )
        console.show(say("不符：有{count}处，见上。", count=broken) if broken else holds)
        if broken and recounted:
            console.show(say("核验码为 {code} 的记录，票数和当选人重数以后没有出入；这个码要与公布单对照。", code=code))
    if broken:
        raise typer.Exit(1)
