"""Which firm or utility a person acts for after login."""

from __future__ import annotations

from services.identity.people.rules.acting import Acting, initial_firm, initial_utility

HERE = Acting("bergen", "muffe")
ALSO_HERE = Acting("bergen", "kran")
ELSEWHERE = Acting("ovingsvann", "muffe")


def test_only_firm_at_the_login_utility_is_selected() -> None:
    assert initial_firm([ELSEWHERE, HERE], "bergen") == HERE


def test_only_firm_is_selected_even_at_another_utility() -> None:
    assert initial_firm([ELSEWHERE], "bergen") == ELSEWHERE


def test_with_several_the_person_chooses() -> None:
    assert initial_firm([HERE, ALSO_HERE], "bergen") == Acting("bergen")
    assert initial_firm([HERE, ALSO_HERE], "ovingsvann") == Acting("ovingsvann")


def test_staff_start_at_the_login_utility_or_their_first_position() -> None:
    assert initial_utility(["bergen", "ovingsvann"], "ovingsvann") == Acting("ovingsvann")
    assert initial_utility(["bergen"], "ovingsvann") == Acting("bergen")


def test_firm_chosen_before_login_is_preferred_if_a_member() -> None:
    assert initial_firm([HERE, ALSO_HERE], "bergen", "kran") == ALSO_HERE
    assert initial_firm([HERE, ELSEWHERE], "ovingsvann", "muffe") == ELSEWHERE
    assert initial_firm([HERE], "bergen", "kran") == HERE, "a wish is not a right"
