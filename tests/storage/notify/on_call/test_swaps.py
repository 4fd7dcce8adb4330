"""On-call shift swaps."""

from __future__ import annotations

from itertools import pairwise

from services.notify.contract.operations.roster import ListRosters, MakeOverride
from services.notify.contract.operations.swaps import AnswerSwap, AskSwap
from tests.storage.notify.driver import OTHER_UTILITY, Driver, staff
from tests.storage.notify.duty_roster import (
    ADA,
    BIRK,
    first_shifts,
    in_hours,
    know,
    officer,
    roster,
)

__all__ = ["roster"]


def birk_for_ada(driver: Driver) -> AskSwap:
    """Build Birk's request to swap his first shift for Ada's next one."""
    _, birks, adas, *_ = first_shifts(driver).items[0].shifts
    assert birks.ends_at is not None
    return AskSwap(
        line="first",
        starts_at=birks.starts_at,
        ends_at=birks.ends_at,
        person_id="ada",
        return_line="first",
        return_starts_at=adas.starts_at,
        return_ends_at=adas.ends_at,
    )


def test_a_swap_is_asked_for_and_accepted(roster: Driver) -> None:
    requested = birk_for_ada(roster)
    assert roster.refused(requested, officer("cato")) == "ShiftNotHeld"
    swap = roster.request(requested, officer("birk"))
    roster.deliver()
    assert "Birk tar vakten din fra" in roster.telephone.texts[-1][1]
    assert roster.telephone.texts[-1][0] == ADA
    yes = AnswerSwap(swap_id=swap.swap_id, answer="accept")
    assert roster.refused(yes, officer("cato")) == "RosterEntryNotFound"
    neighbour = officer("ada", OTHER_UTILITY)
    assert roster.request(ListRosters(), neighbour).swaps == []
    assert roster.refused(yes, neighbour) == "RosterEntryNotFound"
    for request in (requested, yes):
        assert roster.refused(request, staff("caseworker")) == "RoleMissing"
    roster.request(yes, officer("ada"))
    roster.deliver()
    assert roster.telephone.texts[-1][0] == BIRK
    people = [each.person and each.person.name for each in first_shifts(roster).items[0].shifts]
    assert people[:4] == ["Ada", "Ada", "Birk", "Birk"]
    assert roster.refused(yes, officer("ada")) == "RosterEntryNotFound"
    assert [
        (tag, facts["state"], facts["asked_by"], facts["asked"])
        for tag, facts in roster.audit_log("swap")
    ] == [("swap_asked", "asked", "birk", "ada"), ("swap_answered", "accept", "birk", "ada")]


def test_return_shift_cannot_go_to_a_former_officer(roster: Driver) -> None:
    whole = birk_for_ada(roster)
    requested = whole.model_copy(update={"return_ends_at": None})
    assert roster.refused(requested, officer("birk")) == "BadInterval"
    swap = roster.request(whole, officer("birk"))
    know(roster, "birk", 2, active=False)
    yes = AnswerSwap(swap_id=swap.swap_id, answer="accept")
    assert roster.refused(yes, officer("ada")) == "RosterEntryNotFound", "it ended with his role"


def test_shift_given_away_meanwhile_is_not_swapped(roster: Driver) -> None:
    birks = first_shifts(roster).items[0].shifts[1]
    assert birks.ends_at is not None
    span = {"line": "first", "starts_at": birks.starts_at, "ends_at": birks.ends_at}
    swap = roster.request(AskSwap(**span, person_id="ada"), officer("birk"))
    roster.request(MakeOverride(**span, person_id="cato"), officer("birk"))
    yes = AnswerSwap(swap_id=swap.swap_id, answer="accept")
    assert roster.refused(yes, officer("ada")) == "ShiftNotHeld"
    roster.request(AnswerSwap(swap_id=swap.swap_id, answer="withdraw"), officer("birk"))
    assert first_shifts(roster).swaps == []


def test_first_acceptance_wins_when_several_are_asked(roster: Driver) -> None:
    adas = first_shifts(roster).items[0].shifts[0]
    assert adas.ends_at is not None
    span = {"line": "first", "starts_at": adas.starts_at, "ends_at": adas.ends_at}
    birk, cato = (
        roster.request(AskSwap(**span, person_id=person), officer("ada"))
        for person in ("birk", "cato")
    )
    roster.request(AnswerSwap(swap_id=birk.swap_id, answer="accept"), officer("birk"))
    assert first_shifts(roster).swaps == []
    late = AnswerSwap(swap_id=cato.swap_id, answer="accept")
    assert roster.refused(late, officer("cato")) == "RosterEntryNotFound"


def test_double_booking_is_shown_before_the_swap_is_answered(roster: Driver) -> None:
    requested = birk_for_ada(roster)
    assert roster.request(requested, officer("birk")).double_booked == []
    to_cato = AskSwap(
        line="first", starts_at=requested.starts_at, ends_at=requested.ends_at, person_id="cato"
    )
    swap = roster.request(to_cato, officer("birk"))
    assert [each.name for each in swap.double_booked] == ["Cato"]
    assert swap in first_shifts(roster).swaps
    back = {
        "return_line": "second",
        "return_starts_at": requested.starts_at,
        "return_ends_at": requested.ends_at,
    }
    assert roster.request(to_cato.model_copy(update=back), officer("birk")).double_booked == []


def test_swap_interval_must_be_positive_and_within_a_year(roster: Driver) -> None:
    def until(hours: int) -> AskSwap:
        return AskSwap(
            line="second", starts_at=in_hours(2), ends_at=in_hours(hours), person_id="ada"
        )

    for hours in (1, 367 * 24):
        assert roster.refused(until(hours), officer("cato")) == "BadInterval"
    swap = roster.request(until(365 * 24), officer("cato"))
    assert first_shifts(roster).swaps == [swap]


def test_acceptance_leaves_requests_for_other_times_until_they_expire(roster: Driver) -> None:
    hours = [in_hours(count) for count in (2, 3, 4, 5)]
    earlier, taken, later = (
        roster.request(
            AskSwap(line="second", starts_at=starts, ends_at=ends, person_id="ada"), officer("cato")
        )
        for starts, ends in pairwise(hours)
    )

    roster.request(AnswerSwap(swap_id=taken.swap_id, answer="accept"), officer("ada"))

    assert [each.swap_id for each in first_shifts(roster).swaps] == [earlier.swap_id, later.swap_id]
    roster.later(hours=4)
    assert [each.swap_id for each in first_shifts(roster).swaps] == [later.swap_id]
