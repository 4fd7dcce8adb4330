"""Three-way merge of draft edits: no answer is lost, and only real conflicts are reported."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.cases.domain.merging import merge

NAMES = ("a", "b", "c")
forms = st.dictionaries(st.sampled_from(NAMES), st.integers(0, 2), max_size=3)
sent = st.dictionaries(st.sampled_from(NAMES), st.none() | st.integers(0, 2), max_size=3)


@pytest.mark.parametrize(
    ("base", "mine", "theirs", "saved", "conflicts"),
    [
        ({"a": 1}, {"a": 1}, {"a": 2}, {}, ()),
        ({"a": 1}, {"a": 2}, {"a": 1}, {"a": 2}, ()),
        ({"a": 1}, {"a": 2}, {"a": 2}, {}, ()),
        ({"a": 1}, {"a": 2}, {"a": 3}, {}, ("a",)),
        ({"a": 1}, {"a": None}, {"a": 1}, {"a": None}, ()),
        ({"a": 1}, {"a": None}, {"a": 2}, {}, ("a",)),
        ({"a": 1}, {"a": 2}, {}, {}, ("a",)),
        ({}, {"a": 1, "b": 1}, {"b": 2, "c": 3}, {"a": 1}, ("b",)),
    ],
)
def test_each_field_takes_the_value_of_the_side_that_changed_it(
    base: dict[str, Any],
    mine: dict[str, Any],
    theirs: dict[str, Any],
    saved: dict[str, Any],
    conflicts: tuple[str, ...],
) -> None:
    merged = merge(base, mine, theirs)
    assert (merged.mine, merged.conflicts) == (saved, conflicts)


@pytest.mark.parametrize(
    ("base", "mine", "theirs", "saved"),
    [
        (["a"], ["a", "b"], ["a", "c"], ["a", "c", "b"]),
        (["a"], None, ["a", "c"], ["c"]),
        (["a", "b"], ["a"], ["b"], None),
        (None, ["b"], ["c"], ["c", "b"]),
        (["a"], ["a", "b"], None, ["b"]),
        (None, ["b", "c"], ["b"], ["b", "c"]),
    ],
)
def test_file_lists_merge_additions_and_removals_from_both_sides(
    base: Any, mine: Any, theirs: Any, saved: Any
) -> None:
    merged = merge({"photos": base}, {"photos": mine}, {"photos": theirs}, ["photos"])
    assert (merged.mine, merged.conflicts) == ({"photos": saved}, ())


@given(base=forms, mine=sent, theirs=forms)
def test_automatic_merge_never_overwrites_another_users_change(
    base: dict[str, Any], mine: dict[str, Any], theirs: dict[str, Any]
) -> None:
    merged = merge(base, mine, theirs)
    for name in merged.mine:
        assert theirs.get(name) == base.get(name)
    for name, value in mine.items():
        if value != base.get(name):
            assert name in merged.mine or name in merged.conflicts or theirs.get(name) == value
