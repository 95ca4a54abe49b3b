"""Whether a question matters is told as the count itself would decide, by every reading."""

from __future__ import annotations

from collections import Counter
from itertools import product
from types import SimpleNamespace
from typing import Any

from hypothesis import given, settings
from hypothesis import strategies as st

from tally.counting.decide import decide
from tally.domain.outcome import Ranked
from tally.records.questions.at_stake import Votes, concerned, decided_by
from tally.records.questions.withholding import Withholding, hanging_on

PEOPLE = "甲乙丙丁"
SOME = st.frozensets(st.sampled_from(PEOPLE), max_size=2)
VOTES = st.fixed_dictionaries(dict.fromkeys(PEOPLE, st.integers(3, 7))).map(Counter)
RESULTS = st.builds(SimpleNamespace, places=st.integers(1, 3), need=st.none() | st.integers(3, 6), struck_out=SOME)


def decided(result: Any, votes: Votes) -> tuple[set[int | str], set[int | str]]:
    standing = [Ranked(who, got) for who, got in votes.items() if who not in result.struck_out]
    outcome = decide(standing, result.places, result.need)
    return {*outcome.elected}, {*outcome.tied}


@given(RESULTS, VOTES, VOTES)
def test_somebody_is_concerned_just_where_the_decision_differs(result: Any, votes: Votes, other: Votes) -> None:
    assert bool(concerned(result, votes, other)) == (decided(result, votes) != decided(result, other))


@given(RESULTS, VOTES, st.dictionaries(st.sampled_from(f"{PEOPLE}戊"), st.integers(-3, 6)))
@settings(max_examples=500)
def test_nobody_is_passed_over_whose_gain_or_loss_decides(result: Any, votes: Votes, gains: dict[str, int]) -> None:
    each = (concerned(result, votes, votes + Counter({who: gain})) for who, gain in gains.items())
    assert {*decided_by(result, votes, Counter(gains), singly=True)} == {name for names in each for name in names}


@given(RESULTS, VOTES, st.lists(st.tuples(SOME, SOME), max_size=4))
def test_somebody_hangs_on_ballots_just_where_any_reading_decides_otherwise(
    result: Any, votes: Votes, drawn: Any
) -> None:
    ballots = [Withholding(0, "", "", would, would | perhaps) for would, perhaps in drawn]
    readings = product(*([(), one.would, *(one.would | {who} for who in one.might)] for one in ballots))
    outcomes = (decided(result, votes + Counter(who for one in reading for who in one)) for reading in readings)
    assert bool(hanging_on(result, votes, ballots)) == any(one != decided(result, votes) for one in outcomes)
