"""All that is verified of an election's folder (复核): count, papers, script, journal, seal, the votes after it."""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.documents.reprinted.sealed_folder import script_findings, seal_findings
from tally.domain.command_line import argument
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, info, refuse, warning
from tally.folder.election import FILE as ELECTION
from tally.handover.counted_books import counted_books
from tally.handover.earlier_votes import earlier_votes
from tally.handover.election_papers import papers_not_ours
from tally.handover.free_words import free_words, own_readings, words_of_the_journal
from tally.handover.prepared_votes import not_as_prepared
from tally.handover.rival_entries import with_rival_entries
from tally.handover.sealed_ballots import with_ballots_compared
from tally.handover.side_words import side_words
from tally.handover.signed_values import signed_values
from tally.handover.uncompared import other_records, uncompared, words_in_the_index, words_in_the_manifest
from tally.records import journal
from tally.records.afterwards.after_the_count import corrected_elsewhere, replaced_since, with_later_signs
from tally.records.atomic import SEAL
from tally.records.beside.superseded import superseded
from tally.records.corrected.put_back import put_back
from tally.records.corrected.warned import parts_counted, taken_on_trust, warnings_of
from tally.records.noted_count import told_otherwise
from tally.records.places.partial import remark_of
from tally.records.printed.paper_index import said_before
from tally.records.publish import out_folder
from tally.records.questions.other_readings import other_settings
from tally.records.seal import SAMPLE, damaged_manifest, elections_below, files_beside
from tally.records.sealed.later_votes import (
    built_on,
    followed,
    not_handed_on,
    rivals,
    votes_after,
    with_votes_before,
)
from tally.records.sealed.printed_values import PrintedValue, of_record, replaced_codes, sealed_as_replaced
from tally.records.sealed.still_to_type import still_to_type
from tally.records.sealed.unsealed import passed_over
from tally.records.store import ENTRIES, FILE, REPLACED, parse_record, read_record
from tally.records.typed_since import open_at_the_desk
from tally.records.unpacked import without_originals
from tally.records.verifying.verify import Verification, verify
from tally.records.vote_chain import OUT, seen_from

_OTHER_ENCODING = "T313"  # how Excel saves a list in China; the names that were read stand on every paper


def verify_folder(path: Path, election: Path | None) -> Verification:
    """Verify the record at `path` with all round it, and note that in its journal. Raises `Problems` as `verify`."""
    result = _one_vote(path, election)
    code, out = result.record["check_code"], out_folder(path)
    gone = not result.figures and all(problem.code not in ("T606", "T607") for problem in result.problems)
    if gone or path.parent.resolve() != out.resolve():  # nothing follows one that is gone or replaced
        return result
    root = (election or out).parent
    chain = built_on(root, code)
    verified = {path.resolve(), *((root / name / OUT / FILE).resolve() for name in chain)}
    found = {name: _later_vote(root, name, verified, follows=name in chain) for name in votes_after(root, code)}
    later = {name: said for name, (said, *_) in found.items()}
    taken = (one for _, *others in found.values() for one in others)
    votes = {"": result.record, **chain}
    follows = followed(votes, root)
    twice = [one for name in chain for one in _held_twice(chain, name, rivals(chain, follows, name), root)]
    later |= {one.place: one for one in errors_among(twice) if later[one.place].severity is not Severity.ERROR}
    copies = [one for one in twice if one.severity is Severity.WARNING]
    left_behind = any(one.code == "T689" for name, one in later.items() if name not in chain)
    absent = not_handed_on(votes, follows, root) if result.recounted and not left_behind else ()
    told = {*later, *(problem.place for problem in result.problems)}
    apart = say("另一个选举目录，没有核对过，封存也不包括它：里面的文件不是这次的结果")
    strange = (info("T867", name, apart) for name in elections_below(root) if name not in told)
    own = (problem for problem in result.problems if problem.place not in later)
    unprepared = (problem for name in later for problem in not_as_prepared(root, name))
    return replace(result, problems=(*own, *later.values(), *taken, *copies, *unprepared, *absent, *strange))


def _held_twice(
    chain: Mapping[str, Mapping[str, Any]], name: str, others: Sequence[str], root: Path
) -> Iterator[Problem]:
    """Say that a later vote lies in other folders too (T689); a warning where all tell the same of it."""
    remedy = say("只有与签了字的公布单相同的算数；其余的移出选举目录")
    codes = tuple(replaced_codes(root / name / OUT))
    if different := tuple(other for other in others if chain[other] != chain[name]):
        code = chain[name]["check_code"]
        found = say("同一次投票有不同的记录：这里的核验码是 {code}，另外的在 {others}", code=code, others=different)
        yield error("T689", name, found, remedy)
    elif different := tuple(other for other in others if tuple(replaced_codes(root / other / OUT)) != codes):
        found = say(
            "同一次投票，这里写的更正与 {others} 的不同。{history}",
            others=different,
            history=_history(root / name / OUT),
        )
        yield error("T689", name, found, remedy)
    elif others:
        found = say("同一次投票的记录在 {others} 里还有一份；这里打的码只担保其中一个目录", others=tuple(others))
        yield warning("T689", name, found, say("到每个目录里，照它的封存单（D16）再打一遍；多出的副本移出选举目录"))


def left_to_type(result: Verification, path: Path, election: Path | None, typed: Collection[str]) -> list[Message]:
    """Say what of a vote, and of the sealed votes after it, is not vouched for by the values that were confirmed."""
    out = out_folder(path)
    root = (election or out).parent
    sealed = (name for name in built_on(root, result.record["check_code"]) if (root / name / OUT / SEAL).is_file())
    left = {name: still_to_type(root / name / OUT, typed) for name in sealed}
    own, later = still_to_type(out, typed), tuple(filter(left.get, left))
    own = say("这个目录自己的那次投票（不是 next/ 里的）：{left}", left=own) if own and len(later) < len(left) else own
    more = say("后来的投票（{folders}）另有封存单，还没有与纸对照：请再打那上面工作日志末行的校验值", folders=later)
    return [*filter(None, [own, more if later else None])]


def values_on_papers(result: Verification, path: Path, election: Path | None) -> Iterator[PrintedValue]:
    """Yield the values on the papers of a verified vote, and on those of the votes after it that were counted."""
    out = out_folder(path)
    root = (election or out).parent
    for one in signed_values(result.record, out, root):
        present = one.value == result.record["check_code"] and path.parent == out
        yield replace(one, besides=_as_recorded(result.record, out) if present else _printed_since(one, out))
    if path.parent != out:
        with suppress(Problems):
            now = read_record(out / FILE)
            yield from (
                replace(one, what=say("现在的{what}，不是这份旧记录的", what=one.what)) for one in of_record(now)
            )
    valid = built_on(root, result.record["check_code"])
    for name, record in built_on(root, result.record["check_code"], ever=True).items():
        for one in signed_values(record, root / name / OUT, root / name):
            what = say("后来的投票（{folder}）里{what}", folder=name, what=one.what)
            told = (
                say("{folder}：{history}", folder=name, history=_as_recorded(record, root / name / OUT))
                if one.value == record["check_code"]
                else _printed_since(one, root / name / OUT)
            )
            yield replace(
                one, what=what, current=one.current and name in valid, besides=told, left_behind=name not in valid
            )


def _printed_since(value: PrintedValue, out: Path) -> Message | None:
    """Say to whoever typed the code from before a harmless recount that it does not vouch for the papers there now."""
    if value.kept is None or value.kept.name != value.value or not value.current:
        return value.besides
    return say(
        "{saved}。out/ 里现在的公布单（D22）是那以后印的，“更正”一栏没有人担保，以签了字的为准；"
        "按这个文件夹，替换过的记录依次是 {codes}。",
        saved=value.besides,
        codes=tuple(replaced_codes(out)),
    )


def _as_recorded(record: Mapping[str, Any], out: Path) -> Message:
    """Say what was corrected and whom a record elects: a paper can be made to carry its code beside other names."""
    if all(contest["outcome"]["status"] == "void" for contest in record["contests"]):
        void = say("按这份记录，选举无效，没有人当选，也没有公布单：与签了字的清点选票报告单（D9）对照。")
        codes = sealed_as_replaced(out) or tuple(replaced_codes(out))
        return say("{void}此前的记录有 {codes}；改了什么：tally diff", void=void, codes=codes) if codes else void
    told = say("{above}\n按这份记录，入选的是这些人，应与公布单相同：", above=_history(out))
    for contest in record["contests"]:
        people = (one for one in (*contest["candidates"], *contest["write_ins"]) if one.get("elected"))
        names = tuple(say("{name}{votes}票", name=one["name"], votes=one["approve"]) for one in people)
        nobody = say("选举无效") if contest["outcome"]["status"] == "void" else say("没有")
        told = say("{above}\n　　{office}：{names}", above=told, office=contest["office"], names=names or nobody)
    if all(contest.get("kind") == "RD" for contest in record["contests"]):
        return say("{above}\n直接选举由选举委员会公布，没有公布单：与签了字的选区计票结果报告（D18）对照。", above=told)
    return told


def _history(out: Path) -> Message:
    """Say which corrections a folder tells of: no code of the record holds them, only the signed announcement does."""
    if codes := sealed_as_replaced(out):
        return say("工作日志不在了；按封存清单，此前的记录有 {codes}：与公布单的“更正”一栏对照。", codes=codes)
    if codes := tuple(replaced_codes(out)):
        return say("按这个文件夹，此前的记录依次是 {codes}：公布单的“更正”一栏要与此相同。", codes=codes)
    if codes := tuple(sorted(path.parent.name for path in out.glob(f"{REPLACED}/*/{FILE}"))):
        return say("工作日志里没有更正，out/replaced/ 里却有 {codes}：与公布单的“更正”一栏对照。", codes=codes)
    return say("按这个文件夹，计票以后没有更正：公布单的“更正”一栏要与此相同。")


def _one_vote(path: Path, election: Path | None, verified: Collection[Path] = ()) -> Verification:
    """Return what is found of one vote; of a replaced record that was put back, that alone. The records that are
    `verified` along with it answer for themselves."""
    refuse(journal.renamed(out_folder(path)))
    if stale := put_back(path):
        record = parse_record(path)[0]
        act = journal.Act("verified", {}, {"check_code": record["check_code"], "holds": False})
        return Verification(record, 0, (stale, *filter(None, [journal.append(path.parent, [act])])))
    with with_votes_before(parse_record(path)[0], path.parent, election) as (folder, given, absent):
        result, out = verify(folder / path.name, given), out_folder(folder / path.name)
        act = journal.Act("verified", {}, {"check_code": result.record["check_code"], "holds": result.holds})
        unwritten = journal.append(out_folder(path), [act])
        root = (given or out).parent
        damaged = damaged_manifest(out)
        try:
            papers = [*damaged] or papers_not_ours(result.record, folder, root, out)
        except (Problems, LookupError, ValueError, TypeError, AttributeError):
            if result.holds:
                raise
            papers = []  # an input is gone or the record was changed, which is said: nothing can be printed
        problems = [
            *filter(None, [unwritten]),
            *absent,
            *(replaced_since(path) if result.record["check_code"] in replaced_codes(out) else ()),
            *with_ballots_compared(result.problems, result.record, root, folder),
            *_told_apart(papers, out, root),
            *script_findings(out),
        ]
        problems += journal.against(out, result.record["check_code"])
        problems += words_of_the_journal(journal.read(out)) if journal.head(out) else ()
        problems += told_otherwise(result.record, out) if result.holds else ()
        if (folder / SEAL).is_file() and (root / ELECTION).is_file() and not damaged:
            problems += _untold(seal_findings(result.record, out, root / ELECTION, papers)[1], problems, out.name, root)
            # What was sealed along may hold ballots that elect others; what came later, the seal has named.
            along = {one.place for one in problems if one.code == "T867"}
            beside = superseded(result.record, root) if result.holds else ()
            problems += (one for one in beside if one.place.partition(" › ")[0].removeprefix(f"{OUT}/") in along)
            problems += (one for one in beside if one.place == ENTRIES)
            problems += open_at_the_desk(root, [file["path"] for file in result.record["inputs"]])
        elif result.holds and not replaced_since(path):
            problems += with_later_signs(corrected_elsewhere(result.record, root), result.record, root)
        if result.holds and folder == out and not damaged:
            problems = with_rival_entries(problems, result.record, root, out)
            problems += uncompared(result.record, out, {one.place for one in problems})
            problems += (*other_records(result.record, out), *words_in_the_index(result.record, out))
            problems += words_in_the_manifest(result.record, out)
            problems += other_settings(said_before(out), result.record)
        if result.holds:
            problems += (*_warned_of(result), *free_words(result.record), *own_readings(result.record))
            # A correction may have put a false record right: the one that it replaced is only said to be replaced.
            problems += earlier_votes(result.record, out_folder(path).parent, verified) if folder == out else ()
            problems += (*counted_books(result.record, root, folder), *side_words(result.record, root))
        problems = [*without_originals(problems, result.record, out, root)]
    return replace(result, problems=tuple(problems), recounted=result.holds or result.recounted)


def _told_apart(papers: Sequence[Problem], out: Path, root: Path) -> Iterator[Problem]:
    """Give papers their folder where a file of the same name lies beside it: nothing vouches for that one."""
    both = {one.place for one in papers if all(os.path.lexists(home / one.place) for home in (out, root))}
    return (replace(one, place=f"{out.name}/{one.place}") if one.place in both else one for one in papers)


def _warned_of(result: Verification) -> Iterator[Problem]:
    """Repeat the count's warnings, and which parts of files it was given (T879): who verifies has never seen the
    counters' screen."""
    remedy = say("问监票人是怎样核对的；有疑问的，抽查原票：tally audit")
    for said in (remark_of(one) for one in warnings_of(result.record) if one["code"] != _OTHER_ENCODING):
        yield replace(said, found=say("计票时就提醒过：{found}", found=said.found), remedy=remedy)
    for said in result.asked:
        yield replace(said, found=say("照这些选票计票，会这样提醒：{found}", found=said.found), remedy=remedy)
    for said in map(remark_of, taken_on_trust(result.record)):
        yield replace(said, remedy=remedy)
    if parts := parts_counted(result.record):
        found = say("只计了指定的工作表或范围：{parts}；文件里别处的内容没有计入", parts=parts)
        yield warning("T879", parts[0].partition("#")[0], found, say("对照原票，要看这里写的工作表和范围"))


def _later_vote(root: Path, name: str, verified: Collection[Path], *, follows: bool) -> list[Problem]:
    """Say whether a later vote holds (T688), or not (T689; a warning where it `follows` another record); then which
    records it takes up from elsewhere (T687, T898), what other entries and hand counts have against it, and what is
    asked about its ballots."""
    if not (root / name / OUT / FILE).is_file():
        return [info("T688", name, say("为后来的投票准备的目录，没有计票记录：里面的文件都不是结果"))]
    remedy = say("看是哪一处：tally verify {folder}", folder=argument((root / name).as_posix()))
    try:
        result = _one_vote(root / name / OUT / FILE, None, verified)
        problems = result.problems
    except Problems as refused:
        problems = tuple(refused.problems)
    broken = errors_among(problems)
    if {one.code for one in broken} == {"T453"} or not (follows or broken):
        return [warning("T689", name, say("这次投票承接的不是现在的记录：它的记录和文书不能用"), remedy)]
    if broken:
        found = say("后来的这次投票不符：{place}，{found}", place=broken[0].place, found=broken[0].found)
        return [error("T689", name, found, remedy)]
    found = say(
        "后来的投票也与重新计票一致；它的核验码 {code} 要与它自己的公布单对照", code=result.record["check_code"]
    )
    along = [
        one.place for one in problems if (one.code, one.severity) == ("T867", Severity.INFO) or one.place == SAMPLE
    ]
    if beside := (*along, *_unsealed_beside(root / name, result)):
        found = say("{found}。这些文件的内容没有与记录核对，不能当作结果：{files}", found=found, files=beside)
    noted = [one for one in problems if one.severity is Severity.WARNING or one.code == "T697"]
    entries = {file["path"] for file in result.record["inputs"] if file["role"] == "ballots"}
    taken = [
        replace(one, place=seen_from(root / name / one.place, root))
        for one in problems
        if one.code in ("T219", "T615", "T687", "T857", "T873", "T889", "T898")
        or (one in noted and one.place.partition(" › ")[0] in entries)
    ]
    if places := tuple(dict.fromkeys(one.place for one in noted)):
        return [warning("T688", name, say("{found}。要注意的有：{places}", found=found, places=places), remedy), *taken]
    return [info("T688", name, found), *taken]


def _unsealed_beside(root: Path, result: Verification) -> Iterator[str]:
    """Yield what lies round the out folder of a vote without a seal, which would name it, and is none of its inputs."""
    inputs = {file["path"] for file in result.record["inputs"]}
    if not (root / OUT / SEAL).is_file():
        yield from (path for path in files_beside(root, root / OUT) if path not in inputs)
        yield from passed_over(root, root / OUT, inputs)


def _untold(sealed: Sequence[Problem], told: Sequence[Problem], out: str, root: Path) -> list[Problem]:
    """Return what the seal has against files that nobody said yet, or only warned of; a copy may leave files out, which
    is no error."""
    places, wrong = {one.place for one in told}, {one.place for one in errors_among(told)}
    left_out = say("封存时有这个文件，现在不在这里；其余的照常核对")
    there = [
        one
        if one.code != "T635" or (root / one.place).is_file()
        else warning("T635", one.place, left_out, say("要看它的，从备份或封存的文件夹取回"))
        for one in sealed
    ]
    broken = errors_among(there)

    def is_said(one: Problem) -> bool:
        name = one.place.removeprefix(f"{out}/")  # as papers are called, and as a file beside the settings is
        if one.code == "T636" and (root / name).exists():  # a warning may be of something else that is called so
            a_copy = name != one.place and ("T884", one.place) in ((said.code, said.place) for said in told)
            return one.place in wrong or (a_copy and not (root / out / one.place).exists())
        return bool({one.place, name} & (wrong if one in broken else places))

    return [one for one in there if not is_said(one)]
