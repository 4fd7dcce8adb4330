"""The order in which phones are paged for an unacknowledged incident."""

from __future__ import annotations

from datetime import timedelta

import pytest

from services.notify.on_call.rules.escalation import (
    MAX_STEPS,
    EscalationStep,
    Plan,
    Step,
    default_plan,
    escalation_steps,
    step_at,
)

PHONES = ["+4799900001", "+4799900002", "+4799900003"]
FIRST, SECOND, LEADER = "+4799900011", "+4799900012", "+4799900013"


@pytest.mark.parametrize(("severity", "minutes"), [(1, 5), (2, 15), (3, 60), (4, 60)])
def test_higher_severity_escalates_sooner(severity: int, minutes: int) -> None:
    waits = {
        ring.wait for ring in escalation_steps(default_plan(severity), {"first": FIRST}, PHONES)
    }
    assert waits == {timedelta(minutes=minutes)}


def phones_of(on_call: dict[str, str], phones: list[str]) -> list[str]:
    """Return the phones paged in one round of the default plan."""
    return [ring.phone for ring in escalation_steps(default_plan(1), on_call, phones)]  # type: ignore[arg-type] # tiers


def test_the_roster_comes_first_and_the_other_phones_after_it() -> None:
    on_call = {"first": FIRST, "second": SECOND, "leader": LEADER}
    assert phones_of(on_call, [SECOND, *PHONES]) == [FIRST, SECOND, LEADER, *PHONES]
    assert phones_of({"leader": LEADER}, PHONES[:1]) == [LEADER, PHONES[0]]
    assert phones_of({}, PHONES) == PHONES


def test_custom_plan_repeats_its_steps_and_can_be_sms_only() -> None:
    one, two = timedelta(minutes=1), timedelta(minutes=2)
    plan = Plan((Step("first", True, one), Step("second", False, two)), times=2)
    first, second = EscalationStep(FIRST, True, one), EscalationStep(SECOND, False, two)
    on_call = {"first": FIRST, "second": SECOND, "leader": LEADER}
    assert escalation_steps(plan, on_call, PHONES[:1]) == [  # type: ignore[arg-type] # tiers
        first,
        second,
        first,
        second,
        EscalationStep(PHONES[0], True, two),
    ]


@pytest.mark.parametrize("phones", [[], [SECOND]])
def test_on_call_officer_is_paged_even_if_the_plan_names_other_tiers(phones: list[str]) -> None:
    plan = Plan((Step("first", True, timedelta(minutes=1)),))
    assert [ring.phone for ring in escalation_steps(plan, {"second": SECOND}, phones)] == [SECOND]


def test_rounds_repeat_up_to_the_step_limit() -> None:
    round_ = escalation_steps(default_plan(1), {}, PHONES)
    rung = [step_at(round_, step) for step in (0, 1, 2, 3, MAX_STEPS - 1)]
    assert [ring and ring.phone for ring in rung] == [*PHONES, PHONES[0], PHONES[2]]
    assert step_at(round_, MAX_STEPS) is None
    assert step_at([], 0) is None
