"""The ranking of a firm's usual case types."""

from __future__ import annotations

from services.cases.search.rules import rank_types

ALLOWED = ["A", "B", "C", "D", "Q"]


def test_the_latest_type_wins_a_tie() -> None:
    assert rank_types(["D", "C", "B", "B", "A"], [], ALLOWED, []) == ["B", "D", "C"]


def test_a_one_page_form_takes_the_last_place_unless_it_ranks_higher() -> None:
    assert rank_types(["A", "B", "C"], [], ALLOWED, ["Q"]) == ["A", "B", "Q"]
    assert rank_types(["Q", "B", "C"], [], ALLOWED, ["Q"]) == ["Q", "B", "C"]
