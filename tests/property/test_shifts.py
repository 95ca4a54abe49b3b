"""Two entries that slipped apart come together on the true pile, if people answer what the papers show."""

from __future__ import annotations

from hypothesis import example, given
from hypothesis import strategies as st

from tally.desk.shift import first_shift, stories

BALLOT = st.sampled_from("aaaabbcd")  # most are alike
KEY = st.tuples(st.just("key"), st.integers(0, 99), BALLOT)
SLIPS = st.lists(st.tuples(st.sampled_from(("twice", "passed", "key")), st.integers(0, 99), BALLOT), max_size=3)


def mistyped(papers: list[str], slips: list[tuple[str, int, str]]) -> list[str]:
    entry = [*papers]
    for kind, at, other in slips:
        at %= len(entry)
        entry[at : at + 1] = {"twice": [entry[at]] * 2, "passed": [], "key": [other]}[kind]
    return entry[: len(papers)]  # the page stops at the number collected


def compared(papers: list[str], entries: list[list[str]]) -> None:
    """Answer every question about a shift by its paper, until there is none or neither story is true."""
    true = dict(enumerate(papers, start=1)).items()
    while shift := first_shift(*(numbered := [dict(enumerate(entry, start=1)) for entry in entries])):
        longer, shorter, at = shift.longer, 1 - shift.longer, shift.number - 1
        if at >= min(len(papers), *map(len, entries)):
            return
        passed, twice = stories(numbered[longer], numbered[shorter], shift.number)
        if passed.items() <= true:
            entries[shorter].insert(at, papers[at])
        elif twice.items() <= true:
            del entries[longer][at]
        else:
            return


@given(st.lists(BALLOT, min_size=8, max_size=30), SLIPS, st.booleans())
def test_a_faultless_entry_is_never_changed(papers: list[str], slips: list[tuple[str, int, str]], first: bool) -> None:
    entries = [faultless := [*papers], mistyped(papers, slips)]
    compared(papers, entries if first else entries[::-1])
    assert faultless == papers


def test_a_wrong_key_is_not_taken_for_a_ballot_passed_over() -> None:
    """Where the other has doubled a ballot that is like the next one, the first paper would fit that story."""
    entries = [[*"abbbcdabcda"], mistaken := [*"abdcdabcdab"]]
    compared([*"abbcdabcdab"], entries)
    assert "".join(mistaken) == "abdcdabcdab"


@given(st.lists(BALLOT, min_size=8, max_size=30), st.tuples(KEY, KEY))
@example([*"dcdccdcdabd"], (("key", 2, "c"), ("key", 0, "c")))
def test_a_wrong_key_of_each_is_not_made_to_agree(papers: list[str], keys: tuple[tuple[str, int, str], ...]) -> None:
    def unseen() -> int:
        return sum(one == other != paper for one, other, paper in zip(*entries, papers, strict=False))

    entries = [mistyped(papers, [key]) for key in keys]
    before = unseen()
    compared(papers, entries)
    assert unseen() <= before


@given(st.integers(0, 7), st.sampled_from(("twice", "passed")))
def test_one_slip_is_put_right(at: int, kind: str) -> None:
    papers = [*"abbcaaadabcdbadcabdc"]
    entries = [mistyped(papers, [(kind, at, "")]), [*papers]]
    compared(papers, entries)
    assert entries == [papers[:-1] if kind == "twice" else papers, papers]
