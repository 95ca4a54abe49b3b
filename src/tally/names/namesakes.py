"""Several persons of one name (同名的人): which of them 李明（镇政府） is (w8)."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import lru_cache
from itertools import combinations

from tally.domain.election import Contest, Standing
from tally.domain.frozen import frozen
from tally.domain.people import Candidate
from tally.names.normalise import Name, name_key, normalise
from tally.names.titles import with_title_in_brackets

_MOST_NOTES = 64
_SORTS = ("^[男女]性?$", "族$")  # notes that contradict only their like
People = Mapping[str, tuple[Standing, ...]]


def told_apart(key: str, note: str) -> str:
    """Return the name, or the key, of one of several persons of a name.

    >>> told_apart("李明", "镇政府")
    '李明（镇政府）'
    """
    return f"{key}（{note}）"


def with_namesakes(people: People, labels: Mapping[str, Sequence[str]]) -> dict[str, tuple[Standing, ...]]:
    """Add to a roster each person of several of one name under the name with what tells them apart; `labels` are those
    of the persons of each key, in order. One that nothing tells from another stays with the others alone."""
    apart: dict[str, tuple[Standing, ...]] = {}
    for key, persons in people.items():
        times = Counter(labels[key])
        for person, label in zip(persons, labels[key], strict=True):
            if len(persons) > 1 and label and times[label] == 1:
                apart[told_apart(key, label)] = (person,)
    return {**people, **apart}


def namesakes(
    candidates: Sequence[Candidate], people: Collection[str], declared: Iterable[str] = ()
) -> dict[str, int | None]:
    """Return the keys of persons of one name who are told apart, with the candidate each of them is, if any.

    Where a candidate stands on the ballot without a note, nobody knows whether a person of that name with a note is the
    candidate: the name stays the candidate's, and people rule, unless they have `declared` somebody of that name with
    a note that is not the candidate's, or the candidate's 区分 says which of the `people` he is.
    """
    plain = {candidate.key for candidate in candidates if candidate.key == name_key(candidate.name)}
    apart: dict[str, int | None] = {
        candidate.key: at for at, candidate in enumerate(candidates) if candidate.key != name_key(candidate.name)
    }
    own = {key for one in candidates if (key := told_apart(one.key, one.distinction)) in people}
    plain -= {*map(name_key, own)}
    for key in people:
        if key != name_key(key) and name_key(key) not in plain and key not in own:
            apart.setdefault(key, None)
    for name in map(normalise, declared):
        if name.note and is_anothers_note(name.key, name.note, candidates):
            apart.setdefault(told_apart(name.key, name.note), None)
    return apart


def on_the_roster(candidate: Candidate, people: People) -> tuple[Standing, ...]:
    """Return who a candidate may be: the one of several with the same 区分, else everybody of that name."""
    name = normalise(candidate.name)
    return people.get(told_apart(name.key, candidate.distinction or name.note)) or people.get(name.key, ())


def keys_meant(names: Iterable[str]) -> set[str]:
    """Return the keys that names in the settings may stand for: without their notes, and told apart by them.

    >>> sorted(keys_meant(["李明（西村）", "王芳"]))
    ['李明', '李明（西村）', '王芳']
    """
    read = [*map(normalise, names)]
    return {name.key for name in read} | {told_apart(name.key, name.note) for name in read if name.note}


def may_be_among(person: str, names: Iterable[str]) -> bool:
    """Whether somebody is one of some people: by name, and by what tells namesakes apart where both places say it.

    >>> [may_be_among("李明（东村）", [name]) for name in ("李明", "李明（东村）", "李明（西村）")]
    [True, True, False]
    """
    own = normalise(person)
    return any(not note or not own.note or note == own.note for note in _notes_by_key(tuple(names)).get(own.key, ()))


@lru_cache(maxsize=16)  # every candidate is looked for among the same people
def _notes_by_key(names: tuple[str, ...]) -> Mapping[str, Collection[str]]:
    notes: dict[str, set[str]] = {}
    for name in map(normalise, names):
        notes.setdefault(name.key, set()).add(name.note)
    return notes


def is_anothers_note(key: str, note: str, candidates: Sequence[Candidate]) -> bool:
    """Whether candidates have this name, and nothing that the list says of them holds this note."""
    known = [f"{one.name}{one.note}{one.distinction}{one.position}" for one in candidates if name_key(one.name) == key]
    return bool(known) and not any(note in words for words in known)


def keys_of(candidates: Sequence[Candidate]) -> Mapping[str, int]:
    """Return the candidates by key; one with a 区分 also with that note (and 女, the ethnic group): the same name with
    another note is another person.

    >>> from tally.names.normalise import find_person
    >>> keys = keys_of([Candidate("李明", "李明", distinction="镇政府")])
    >>> find_person("李明", keys), find_person("李明（镇政府）", keys), find_person("李明（一中）", keys)
    (0, 0, None)
    """
    return _keys_of(_ThisList(tuple(candidates)))


@frozen
class _ThisList:
    """A list of candidates known by its identity: readers ask for its keys at every heading, and hashing the people
    would take as long as making the keys again."""

    people: tuple[Candidate, ...]

    def __hash__(self) -> int:
        return id(self.people)


@lru_cache(maxsize=64)
def _keys_of(listed: _ThisList) -> Mapping[str, int]:
    candidates = listed.people
    keys = {candidate.key: at for at, candidate in enumerate(candidates)}
    for at, candidate in enumerate(candidates):
        if candidate.distinction and candidate.key == name_key(candidate.name):
            for note in (candidate.distinction, candidate.note, *candidate.note.split("，")):
                keys.setdefault(told_apart(candidate.key, note), at)
    return keys


def written_in(text: str, contest: Contest) -> Name:
    """Return a name written in: the one of several persons of that name whom its note means, else without the note.

    >>> from tally.domain.kinds import Kind
    >>> contest = Contest("c", "委员", Kind.DW, 1, (), namesakes={"李明（镇政府）": None})
    >>> written_in("李 明（镇政府）", contest).key, written_in("李明（女）", contest).key
    ('李明（镇政府）', '李明')
    """
    name = normalise(with_title_in_brackets(text))
    key = told_apart(name.key, name.note)
    if not name.note or key not in contest.namesakes:
        return name
    return Name(told_apart(name.written, name.note), key, name.note, name.changes)


def contrary_notes(notes: Iterable[str]) -> tuple[str, ...]:
    """Return two notes that need not be of one person.

    >>> contrary_notes(["大", "小"]), contrary_notes(["女", "男"]), contrary_notes(["女", "财政所", "财政所所长"])
    (('大', '小'), ('女', '男'), ())
    """
    sorts = {note: [bool(re.search(sort, note)) for sort in _SORTS] for note in sorted({*notes} - {""})[:_MOST_NOTES]}
    return next(
        ((a, b) for a, b in combinations(sorts, 2) if sorts[a] == sorts[b] and not (_within(a, b) or _within(b, a))), ()
    )


def _within(part: str, note: str) -> bool:
    """Whether a note says the same as a part of it, and more; 副镇长 is no 镇长, nor 十一组 一组."""
    return re.search(rf"(?<![副十\d]){re.escape(part)}", note) is not None
